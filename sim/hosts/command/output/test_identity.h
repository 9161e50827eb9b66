/* SPDX-License-Identifier: Apache-2.0 */
/* The identity (sim/cause.h) of a failed test suite: the names of its failed tests, and the places
 * of their assertions. Unlike the quote in a message, it covers any number of tests, in any order,
 * and is not part of a run's hash. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_TEST_IDENTITY_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_TEST_IDENTITY_H

#include "core/base/text.h"

#define TEST_IDENTITY_KEPT      16
#define TEST_IDENTITY_NAME_SIZE 128
#define TEST_PLACE_SIZE         64
#define TEST_FAILURES_KEPT      12
#define TEST_MESSAGE_SIZE       160

/* Why a test has failed. */
enum test_outcome {
    TEST_ERROR, /* such as a refused connection */
    TEST_ASSERTION,
    TEST_UNCLEAR, /* its runner has left that out */
};

struct identified_test {
    char name[TEST_IDENTITY_NAME_SIZE];
    uint32_t name_hash; /* of the whole name, which may be cut */
    /* The outer frames in the user's code, as FILE:LINE. With a helper, one is the assertion, and
     * the other is its call in the test. */
    char first[TEST_PLACE_SIZE], last[TEST_PLACE_SIZE];
    /* The failures of a test that has several: the messages of a Go test, or the members of a
     * Python exception group. Each place comes once, and the last one stands for any further. */
    struct test_failure {
        char place[TEST_PLACE_SIZE];
        uint64_t wordings; /* a Bloom filter of its messages, without their data */
    } failure[TEST_FAILURES_KEPT];
    uint32_t failures, latest; /* their number, and the index of the one that words belong to */
    bool has_failed; /* false: the result is not known yet */
    /* Not part of the identity: */
    enum test_outcome outcome;
    char message[TEST_MESSAGE_SIZE]; /* that shows the outcome */
};

/* Failed tests that are not listed. Sums of hashes do not depend on their order. */
struct test_digest {
    uint32_t count, names, places;
    bool lacks_place;
};

/* Empty when zeroed. */
struct test_identity {
    struct identified_test at[TEST_IDENTITY_KEPT];
    uint32_t count;
    uint32_t current; /* 1 + the index of the test that frames belong to; 0: none */
    struct test_digest rest;
    /* Is asked about each failed test; true leaves it out. May be null. short_name: the same, or
     * without its suites. */
    bool (*ignores)(const void *cookie, const char *name, const char *short_name);
    const void *cookie;
    /* Is shown each failed test that leaves `at` for `rest`. May be null. */
    void (*displaces)(void *reader, const struct identified_test *test);
    void *reader;
    bool has_ignored;
    uint64_t named; /* reports of failed tests, ignored or not */
};

/* Find or add a test, and make it the current one. */
void test_identity_enter(struct test_identity *x, const char *name, bool has_failed);
/* Likewise for a failed test whose identity lacks its suites, as in stored findings. */
void test_identity_enter_nested(struct test_identity *x, const char *name, const char *short_name);
/* Write the first place in a text as FILE:LINE. If there is none, return false and leave `ret`. */
bool test_place_find(const char *text, char ret[static TEST_PLACE_SIZE]);
/* Likewise, but only if the text, without its indentation, is a stack frame in the user's code. */
bool test_place_of_frame(const char *text, char ret[static TEST_PLACE_SIZE]);
/* If a line is a stack frame in the user's code, add it to the current test and return true. */
bool test_identity_add_frame(struct test_identity *x, const char *line);
/* The last frame of the current test is the place of one of several failures. */
void test_identity_end_failure(struct test_identity *x);
/* Add a further line of the current test's latest message. */
void test_identity_add_words(struct test_identity *x, const char *text);
/* Set why the current test has failed, if there is one. */
void test_identity_set_outcome(struct test_identity *x, enum test_outcome outcome,
                               const char *message);
/* Whether a test has failed, and no subtest of it has. */
bool test_identity_is_innermost(const struct test_identity *x, const struct identified_test *test);
/* Append "NAME at FILE:LINE; …", or nothing if no test has failed. Returns false if one of them
 * lacks a place. The places of a Go test's messages end with "~" and a hash of their wording.
 * sources: a directory that may have the tests' source (go_source.h); may be null. */
bool test_identity_write(const struct test_identity *x, const char *sources, struct muster_text *t);

#endif
