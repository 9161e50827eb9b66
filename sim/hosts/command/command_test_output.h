/* SPDX-License-Identifier: Apache-2.0 */
/* Finds failed tests in the output of pytest, unittest, `go test` and Jest, line by line. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_COMMAND_TEST_OUTPUT_H
#define MUSTER_SIM_HOSTS_COMMAND_COMMAND_TEST_OUTPUT_H

#include "sim/hosts/command/command_failed_tests.h"

/* The part of a test runner's output that a line is in. */
enum service_section {
    SERVICE_SECTION_NONE,
    SERVICE_PYTEST_FAILURES,
    SERVICE_PYTEST_SUMMARY,
    SERVICE_UNITTEST_FAILURE,
    SERVICE_GO_TEST,
    SERVICE_GO_TIMEOUT,
    SERVICE_JEST_FILE,
};

/* At the start when zeroed. */
struct service_test_output {
    enum service_section section;
    uint32_t current;  /* 1 + the index of the test that lines are about; 0: none */
    bool follows_rule; /* the previous line was unittest's row of "=" */
    bool in_traceback;
    bool in_assertion; /* it may go on in the next line */
};

/* Take a line without color codes, and add what it says to *tests, which must be the same in all
 * calls. The line may be overwritten. Returns whether it names or explains a test. */
bool service_test_output_add(struct service_test_output *o, struct service_tests *tests,
                             char *line);

#endif
