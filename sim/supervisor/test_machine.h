/* SPDX-License-Identifier: Apache-2.0 */
/* What is different on a node that runs a test suite: it has the user's home directory, a clock
 * reading takes a microsecond, and an interpreter pauses once before its first test. */
#ifndef MUSTER_SIM_SUPERVISOR_TEST_MACHINE_H
#define MUSTER_SIM_SUPERVISOR_TEST_MACHINE_H

#include <stdint.h>

/* Call this before the suite starts. home: for /etc/passwd, copied. on_begin: gets a whole
 * millisecond within the pause, unless threads could have been stalled earlier; it must not call
 * the supervisor. Both may be null. */
void muster_supervisor_prepare_tests(int node, const char *home, void (*on_begin)(int64_t at));

struct sv_thread;
/* The thread has created another. */
void sv_test_thread_created(const struct sv_thread *t);
/* An interpreter has finished its start-up. Returns its pause in ns, or 0. */
int64_t sv_tests_begin(const struct sv_thread *t);

#endif
