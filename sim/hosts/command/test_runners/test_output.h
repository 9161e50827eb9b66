/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the output of test runners, line by line: pytest, unittest, Go (also with -json), Cargo,
 * JUnit, Surefire, GoogleTest, CTest, Jest, Vitest, Mocha, `node --test` and TAP. Each has one
 * parser in this directory, which emits tests, frames, assertions and totals (test_reading.h). */
#ifndef MUSTER_SIM_HOSTS_COMMAND_TEST_RUNNERS_TEST_OUTPUT_H
#define MUSTER_SIM_HOSTS_COMMAND_TEST_RUNNERS_TEST_OUTPUT_H

#include "sim/hosts/command/output/command_failed_tests.h"

/* Who learns of a test: the identity of a failure, and the quote in its message. Bits. */
enum test_reader { TEST_IDENTITY = 1, TEST_QUOTE = 2 };

/* Where a line means something that it would not mean elsewhere. */
enum test_section {
    TEST_ANYWHERE,
    TEST_CARGO_FAILURES,
    TEST_JUNIT_FAILURES,
    TEST_MOCHA_FAILURES,
    TEST_NODE_FAILURES,
    TEST_PYTEST_FAILURES, /* from here on, a section has a last line */
    TEST_PYTEST_SUMMARY,
    TEST_UNITTEST_FAILURE,
    TEST_GO_TEST,
    TEST_GO_TIMEOUT,
    TEST_JEST_FILE,
};

/* At the start when zeroed. Private to the parsers, apart from `in_group`. */
struct test_output {
    enum test_section section;
    uint32_t explained; /* 1 + the index of the quoted test that assertions belong to; 0: none */
    bool in_traceback, in_assertion; /* of that test; the latter may go on in the next line */
    bool awaits_message;             /* its assertion is the next line … */
    bool in_diagnostics;             /* … or the key `error` of TAP */
    bool has_details;                /* so a final list of names would only repeat them */
    bool in_group;                   /* see python_group.h */
    struct {
        bool is_marked, in_traceback; /* the previous line of a Python test */
        bool has_no_exceptions;       /* a point of TAP that is not Node's */
        uint32_t panicked;            /* the hash of the Rust test whose message is next; or 0 */
    } outcome;
    bool may_resume;                 /* a heading of pytest is that of another failure */
    struct {
        uint64_t started;
        bool follows_rule; /* the previous line was a row of "=" */
        bool awaits_result, has_passed_one;
    } unittest;
    struct {
        uint64_t passed, skipped; /* in the current binary */
        bool has_ended, has_passed, has_failed_package;
        bool marks_errors, is_log; /* -json does so since Go 1.27; the current line has no mark */
        char panic[160];
    } go;
    char mocha_title[TEST_IDENTITY_NAME_SIZE]; /* that goes on in the next line */
    struct {
        char suites[2 * TEST_IDENTITY_NAME_SIZE]; /* that are open, a line for each */
        struct nested_test {
            uint32_t line_hash; /* of its result, which Node repeats without suites; 0: unused */
            char suites[TEST_IDENTITY_NAME_SIZE];
        } nested[TEST_IDENTITY_KEPT];
    } node;
};

/* Take a line without color codes, flattened with o->in_group, and add what it says to *tests,
 * which must be the same in all calls. Returns the readers for which it is part of a report. */
unsigned test_output_read(struct test_output *o, struct service_tests *tests, const char *line);
/* Whether the runner uses this exit code for failed tests, as opposed to a crash or an abort. */
bool test_output_explains_exit(const struct test_output *o, int code);

#endif
