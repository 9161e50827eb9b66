/* SPDX-License-Identifier: Apache-2.0 */
/* The tests that a program has reported as failed, with their assertions. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_FAILED_TESTS_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_FAILED_TESTS_H

#include "sim/hosts/command/output/test_identity.h"
#include "sim/hosts/command/output/test_totals.h"

#include <stddef.h>
#include <stdint.h>

#define SERVICE_TESTS_MAX      8
#define SERVICE_TEST_NAME_SIZE 160
#define SERVICE_ASSERTION_SIZE 200

struct service_test {
    char name[SERVICE_TEST_NAME_SIZE];
    char assertion[SERVICE_ASSERTION_SIZE];
    char earlier[SERVICE_ASSERTION_SIZE]; /* a Go test's other messages, the latest first */
    bool has_failed; /* false: the result is unknown; `go test -v` prints messages before it */
};

/* Empty when zeroed. */
struct service_tests {
    struct service_test at[SERVICE_TESTS_MAX + 1]; /* the last one stands for all that do not fit */
    uint32_t count;
    struct test_identity identity;
    struct test_totals totals;
};

/* Find or add a test. This may displace one that has not failed, and invalidates other pointers. */
struct service_test *service_tests_get(struct service_tests *all, const char *name);
/* Add a line to the assertion. White space becomes single spaces. */
void service_test_explain(struct service_test *test, const char *line);

bool service_tests_failed(const struct service_tests *all);
/* Append "NAME: ASSERTION; also failed: NAME, NAME" as service_text_append does. The others are
 * named so that a known failure of one test does not hide a new failure of another. */
void service_tests_describe(const struct service_tests *all, char *buffer, size_t size);
/* Append the earlier messages of the first of them, if it has any. */
void service_tests_describe_earlier(const struct service_tests *all, char *buffer, size_t size);

#endif
