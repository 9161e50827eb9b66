/* SPDX-License-Identifier: Apache-2.0 */
/* Finds failed tests in JUnit XML, which may come in pieces of any size. It does not validate: a
 * report may be cut off, or be surrounded by other text. The encoding is UTF-8. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_JUNIT_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_JUNIT_H

#include "sim/hosts/command/output/command_failed_tests.h"

#define SERVICE_JUNIT_TEXT_SIZE 512 /* more than a test keeps, so that it marks the cut */

/* At the start when zeroed. All fields but `depth` are private. */
struct service_junit {
    uint32_t depth; /* of <testsuites> and <testsuite> elements */
    uint8_t state, element;
    char quote;     /* around the current attribute value */
    char recent[2]; /* the previous two bytes */
    bool in_failure, is_error; /* the element is <error> */
    bool is_skipped, has_failed; /* the current test case */
    char word[16], entity[12]; /* a name in a tag; a reference from its "&" on */
    char class_name[SERVICE_TEST_NAME_SIZE], name[SERVICE_TEST_NAME_SIZE];
    char message[SERVICE_JUNIT_TEXT_SIZE], body[SERVICE_JUNIT_TEXT_SIZE];
    char line[SERVICE_JUNIT_TEXT_SIZE]; /* of the body, which may be a stack frame */
    bool has_line;                      /* it is complete */
    bool in_group;                      /* see python_group.h */
};

/* Add each test case with a <failure> or <error> to *tests, and count all in its totals. */
void service_junit_add(struct service_junit *j, struct service_tests *tests, const char *bytes,
                       size_t size);

#endif
