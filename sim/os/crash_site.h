/* SPDX-License-Identifier: Apache-2.0 */
/* Names the source line at which this process crashes. */
#ifndef MUSTER_SIM_OS_CRASH_SITE_H
#define MUSTER_SIM_OS_CRASH_SITE_H

/* From now on, a fault such as SIGSEGV first prints a line such as "in repair at drain.c:19" on
 * standard error. That needs glibc, and addr2line on PATH. Does nothing if SIGSEGV has a handler,
 * such as a sanitizer's. */
void muster_crash_site_watch(void);

#endif
