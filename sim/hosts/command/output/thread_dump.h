/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a deadlock in the stacks that Go or a JVM prints at SIGQUIT. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_THREAD_DUMP_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_THREAD_DUMP_H

#include "core/base/text.h"

/* Append the threads and locks of a deadlock to *t, or return false. dump: any text. */
bool thread_dump_find_deadlock(const char *dump, struct muster_text *t);
/* Whether the dump shows a cycle of locks that no timeout or interrupt can break. */
bool thread_dump_is_certain(const char *dump);

#endif
