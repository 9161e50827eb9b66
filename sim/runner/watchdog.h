/* SPDX-License-Identifier: Apache-2.0 */
/* Ends a process that hangs: the code under test may loop for ever, and its worker cannot report
 * that. */
#ifndef MUSTER_SIM_RUNNER_WATCHDOG_H
#define MUSTER_SIM_RUNNER_WATCHDOG_H

#include "sim/arena.h"
#include "sim/os/subprocess.h"
#include "sim/trace/player.h"

/* Watch the world in this arena until muster_watchdog_end. One at a time. */
void muster_watchdog_begin(const struct muster_arena *a);
/* Watch the processes of a trace, likewise. */
void muster_watchdog_play(const struct muster_player *player);
void muster_watchdog_end(void);

/* Watch the loading of a file until muster_watchdog_end: loading runs a script up to its first
 * wait. If it hangs, the program ends with a message and the exit code of an invalid file. */
void muster_watchdog_load(const char *path);

/* Wait only 2 s from now on, to repeat a run that is known to hang. */
void muster_watchdog_shorten(void);

#endif
