/* SPDX-License-Identifier: Apache-2.0 */
/* Commands of an operator: a FIFO named `tell` in the state folder, one command a line.
 *
 *   echo phase NOMINAL_OPS > /var/lib/muster/n1/tell
 *
 * A line is one of the words in MUSTER_TELL_VERBS, then the text that enum muster_verb describes. A
 * line ends with a line break or when the FIFO is empty: a missing line break does not swallow the
 * next command, but a line written in pieces may become several. The folder belongs to the daemon,
 * and whoever may write to it may give commands. The log says what became of each. Without a
 * running daemon the writer blocks.
 */
#ifndef MUSTER_LIVE_OPERATOR_FIFO_H
#define MUSTER_LIVE_OPERATOR_FIFO_H

#include "live/os/ports.h"

/* Bytes without the line break: room for an anomaly with its metadata or a work item with
 * parameters. */
#define MUSTER_TELL_LINE_MAX 1023

#define MUSTER_TELL_VERBS(X)                                                                       \
    X(TRIGGER, "trigger")                                                                          \
    X(ANOMALY, "anomaly")                                                                          \
    X(PHASE, "phase")                                                                              \
    X(DRY_RUN, "dry_run")                                                                          \
    X(ACKNOWLEDGE, "acknowledge")                                                                  \
    X(STEP_DOWN, "step_down")                                                                      \
    X(SWITCHOVER, "switchover")                                                                    \
    X(PAUSE, "pause")                                                                              \
    X(RESUME, "resume")                                                                            \
    X(VOTER_INIT, "voter_init")                                                                    \
    X(REQUEST, "request")                                                                          \
    X(TELL, "tell")                                                                                \
    X(WORK, "work")

struct muster_live_tell;

struct muster_live_fifo_sink {
    /* A command has come. text: valid during the call. */
    void (*told)(void *cookie, uint64_t verb, const char *text);
    void (*say)(void *cookie, enum muster_live_level level, const char *event, const char *text);
    void *cookie;
};

/* Create the FIFO in an existing folder, unless it exists, and listen. Null if that fails: `say`
 * has got the reason, and the daemon can run without it. */
struct muster_live_tell *muster_live_fifo_open(uv_loop_t *loop, const char *folder,
                                               const struct muster_live_fifo_sink *sink);
/* Stop listening. The loop frees it later. t may be null. */
void muster_live_fifo_close(struct muster_live_tell *t);

/* The verb that a line begins with, and the text after it. 0 if the line begins with no known verb.
 */
uint64_t muster_live_fifo_verb(const char *line, const char **ret_text);

#endif
