/* SPDX-License-Identifier: Apache-2.0 */
/* Nodes with `test: true`: the run ends with their programs, and one that hangs is reported with
 * the stacks of its threads. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NODES_NATIVE_TEST_NODES_H
#define MUSTER_SIM_HOSTS_NATIVE_NODES_NATIVE_TEST_NODES_H

#include "sim/hosts/native/native_run.h"

extern const struct muster_test_support native_test_support;

/* The node is about to start its suite, with the finished environment *e. */
void native_test_prepare(struct native_node *n, const struct native_view *view,
                         const struct service_environment *e);
/* The node's program has ended with a wait status other than 0. Returns whether that is only due to
 * `ignored_tests`; if not, they are left out of its quote. */
bool native_test_excuses(struct native_node *n, int status);
/* Call this before the supervisor closes. */
void native_test_close(void);
/* native_stale_binaries.c: as `find_stale_binary` in struct muster_test_support. */
const char *native_find_stale_binary(const struct muster_scenario *s, const char **ret_doubt,
                                     struct muster_memory *m);

/* Add the caller's variables, as a shell would pass them on. */
void native_test_inherit(struct service_environment *e);
/* The node's program has exited with 0. */
void native_test_passed(const struct native_node *n);
/* A node's program has exited with 0. If it is a suite, demand that it has run a test. */
void native_test_count(struct native_node *n, int program);
/* Fail the run if a test waits, and nothing can happen any more. Returns whether it did. */
bool native_test_find_deadlock(struct native_run *run);
/* The run has reached its end: fail it if the node has a test that still runs. */
void native_test_finish(struct native_node *n);
/* The SERVICE_LINE_* bits for a line that the node has printed. */
uint64_t native_test_line_flags(const struct native_node *n, enum muster_supervisor_stream stream);
/* Record a line of a thread dump as output of a struct native_node. */
void native_record_stack_line(void *node, const char *line);

#endif
