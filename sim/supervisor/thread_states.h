/* SPDX-License-Identifier: Apache-2.0 */
/* What the threads of a run are doing, for the report of a program that hangs. */
#ifndef MUSTER_SIM_SUPERVISOR_THREAD_STATES_H
#define MUSTER_SIM_SUPERVISOR_THREAD_STATES_H

#include <stdint.h>

/* Callbacks may call these three. The second leaves out the first thread of each process, and those
 * that began after a virtual time. */
unsigned muster_supervisor_count_threads(int node);
unsigned muster_supervisor_count_spawned(int node, int64_t born_by);
/* The virtual time at which a thread's latest system call returned; 0 if the thread has ended. */
int64_t muster_supervisor_thread_ran(int node, int thread);
/* Whether all threads of all nodes wait, and no timer or packet is left that could wake one. */
bool muster_supervisor_is_stuck(void);
/* Describe each thread of a node and its stack, line by line. Go, the JVM and Python know their
 * stacks better, so they get a signal instead, and print them when they next run. Go then exits. */
void muster_supervisor_dump_threads(int node, void (*print)(void *cookie, const char *line),
                                    void *cookie);
/* What Go and the JVM have printed since then. It does not go to their output, which a test runner
 * may hide. The caller may change the text, which lasts until the next step. */
char *muster_supervisor_dump(void);
/* Run a node alone until its JVMs, and perhaps its Go programs, have printed their stacks. Returns
 * those, until the next call. Events are dropped, so no step may follow. */
const char *muster_supervisor_last_dump(int node, bool includes_go);
/* Ask the JVMs of a node that is about to stop for their stacks, while the run goes on. */
void muster_supervisor_request_parting_dump(int node);
/* After that: the first 64 KiB of their report of deadlocks, or "". */
const char *muster_supervisor_parting_dump(int node);

struct sv_thread;
/* If the thread's call writes a part of that, take all its bytes. */
bool sv_take_dump(const struct sv_thread *t);

#endif
