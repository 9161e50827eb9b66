/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the message of a test's failed assertion from that of an error, such as a refused
 * connection. Each function takes one line, without its indentation. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_TEST_OUTCOME_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_TEST_OUTCOME_H

#include "sim/hosts/command/output/test_identity.h"

/* For a runner that prints the exception of a failed test: whether it is that of an assertion. */
enum test_outcome test_outcome_of_exception(const char *text);
/* For a runner that prints only a message: an assertion, unless it has a known error. */
enum test_outcome test_outcome_of_message(const char *text);

#endif
