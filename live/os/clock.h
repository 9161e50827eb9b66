/* SPDX-License-Identifier: Apache-2.0 */
/* The clocks of a real machine. Depends on libc alone, so that tools without an event loop can use
 * it. */
#ifndef MUSTER_LIVE_OS_CLOCK_H
#define MUSTER_LIVE_OS_CLOCK_H

#include "core/types.h"

/* Bytes, with the final 0. */
#define MUSTER_LIVE_BOOT_ROOM 40
#define MUSTER_LIVE_WALL_ROOM 40

/* The lease clock in ns: CLOCK_BOOTTIME, which keeps running while the machine sleeps (R6). Ends
 * the program if the system has no such clock. */
muster_time muster_live_clock(void);
/* The wall clock in ms since 1970. For display only. */
uint64_t muster_live_wall(void);
/* A time of the wall clock in ISO 8601, in UTC: "2026-11-25T10:20:31.123Z". The latest possible
 * text is the last millisecond of the year 9999. */
void muster_live_wall_text(uint64_t wall, char text[MUSTER_LIVE_WALL_ROOM]);
/* The id of this boot of this machine. Times of the lease clock can be compared only within one
 * boot. Empty if the system does not provide an id. */
void muster_live_boot(char id[MUSTER_LIVE_BOOT_ROOM]);

#endif
