/* SPDX-License-Identifier: Apache-2.0 */
/* `muster replay --at` and `--step`: the states of the processes in a trace, at any record. */
#ifndef MUSTER_TOOLS_TRAVEL_H
#define MUSTER_TOOLS_TRAVEL_H

#include "sim/trace/player.h"

#include <stdio.h>

/* The options. */
struct muster_replay_wish {
    const char *at;    /* a time or the number of a record; null: the end, for --step the start */
    const char *state; /* names with commas between, or "all"; null: all, for --step none */
    bool step;
};

/* A trace and the current position in it. */
struct muster_replay_view {
    const struct muster_trace *trace;
    struct muster_player *player;
    bool shown[MUSTER_PROCESSES_MAX];  /* processes whose state is printed */
    bool walks;                        /* it will be at further positions */
    struct muster_replay_rerun *rerun; /* of replay_store.c; null: not needed so far */
};

/* Print the requested states, or step through the trace. Returns an exit code. Errors go to
 * standard error, those of loading into *d. */
int muster_replay_run(const struct muster_replay_wish *wanted, const struct muster_trace *t,
                      const struct muster_registry *registry, struct muster_diagnostics *d);

/* A player of the trace under a watchdog, which ends the program when a member's code does not come
 * back. Null after a complaint. */
struct muster_player *muster_replay_open(const struct muster_trace *t,
                                         const struct muster_registry *registry,
                                         struct muster_diagnostics *d);
void muster_replay_close(struct muster_player *player);

/* ---- between replay_options.c, replay_instant.c and replay_step.c ---- */

/* Parse a position: after a record ("812"), or after everything up to a time ("12.5s"; "+2s": since
 * the first record). False, with an explanation in `problem`, if it is invalid or outside of the
 * run. */
bool muster_replay_position(const struct muster_replay_view *x, const char *word, size_t *position,
                            char *problem, size_t size);
/* Find the index of a process by its name. False, with an explanation in `problem`, if it is
 * unknown. */
bool muster_replay_process(const struct muster_trace *t, const char *name, uint16_t *process,
                           char *problem, size_t size);
/* Move to a position. Prints a divergence. Returns an exit code. */
int muster_replay_go(struct muster_replay_view *x, size_t position);
/* Step through the trace by commands from standard input, or by single keys in a terminal. Returns
 * an exit code. */
int muster_replay_step(struct muster_replay_view *x);

/* Print the last record before the current position. */
void muster_instant_record(const struct muster_replay_view *x);
/* Print the state of a process; the datagrams on their way and the active faults. */
void muster_instant_process(const struct muster_replay_view *x, uint16_t process);
void muster_instant_world(const struct muster_replay_view *x);
/* Print the keys in Redis, if the run can be repeated from its seed. */
void muster_instant_store(struct muster_replay_view *x);
void muster_replay_rerun_free(struct muster_replay_rerun *rerun); /* may be null */

#endif
