/* SPDX-License-Identifier: Apache-2.0 */
/* The executor on a real machine runs each action as a command, under a guard (live/os/guarded.h),
 * or hands it to the application as a task (live/actions/action_task.h).
 *
 * Every ACTION effect ends in exactly one ACTION input. The executor reads the lease clock once
 * more before it starts a command. It drops a cluster action that is late and reports FENCED with
 * epoch 0 (R14). A command is an argument vector; no shell is involved. Its environment is the
 * daemon's, plus
 *   MUSTER_ACTION MUSTER_SUBJECT MUSTER_REASON   the action, the member it is for, and why
 *   MUSTER_PARAMS                                parameters from the config; often empty
 *   MUSTER_METADATA                              the anomaly's metadata, a JSON object; often empty
 *   MUSTER_EPOCH MUSTER_INTENT MUSTER_ATTEMPT    decimal; epoch 0: a local action
 *   MUSTER_NOT_AFTER                             ns of CLOCK_BOOTTIME: the latest start
 *   MUSTER_TIMEOUT_MS MUSTER_NODE MUSTER_CLUSTER
 *   MUSTER_RESULT_FD                             the descriptor of the result pipe: 3
 * Standard input is /dev/null. If the command does not succeed, the log gets the last 2 KiB of its
 * standard output and error. The command may write lines of at most 256 bytes to the result pipe:
 * `epoch=N` is the highest epoch that the target knows, at most MUSTER_INTEGER_MAX, and
 * `result=success|failed|fenced|unknown` overrides the exit code. The highest epoch and the last
 * result count; any other line goes to the log.
 *
 *   exit 0 -> SUCCESS; 76 -> FENCED; any other exit code, or a signal -> FAILED
 *   attempt 0 seals the target: for a command `muster-fence --state FILE …` the executor runs
 *   `muster-fence --state FILE --seal EPOCH`; no other command can be sealed -> FAILED
 *   unknown action, too many commands at once, or a failed start -> FAILED, with a line in the log
 *   failed after its timeout -> TIMED_OUT; failed after a cancel -> CANCELLED
 * The guard cancels a cluster action at the end of its lease, even if this process hangs or dies.
 * A timeout and a cancel stop every descendant: SIGTERM, then SIGKILL after half of stop_time. A
 * command that reports success, fenced or unknown all the same keeps that result: it tells more
 * than the fact that the command was cancelled.
 *
 * The result comes when those processes are gone. If the first process exits in time, its children
 * have 200 ms to leave its group (setsid), as daemons do; then the group alone is stopped. Pipes
 * that a daemon keeps open are not waited for.
 */
#ifndef MUSTER_LIVE_ACTION_H
#define MUSTER_LIVE_ACTION_H

#include "live/os/ports.h"

#define MUSTER_LIVE_RUNNING_MAX   24 /* 8 actions, 8 work items and 8 seals */
#define MUSTER_LIVE_EXIT_FENCED   76

/* The command that runs an action: its own, or "default". Null if there is neither. */
const struct muster_live_command *muster_live_command_for(
    const struct muster_live_executor_config *config, const char *action);

struct muster_live_executor;
struct muster_task;

/* Copies *config but not its strings, which must outlive the executor. Never null. */
struct muster_live_executor *muster_live_executor_new(
    uv_loop_t *loop, const struct muster_live_executor_config *config,
    const struct muster_live_sink *sink);
/* Use these commands for the actions that start from now on. Copies as above. */
void muster_live_executor_configure(struct muster_live_executor *x,
                                    const struct muster_live_executor_config *config);
/* A claim (core/work/work_claim.h) runs `grant` instead of a command, and succeeds if that has told
 * a caller to start its job. While `grant` is null, claims fail. */
void muster_live_executor_on_claim(struct muster_live_executor *x,
                                   bool (*grant)(void *cookie, uint64_t intent), void *cookie);
/* Set where tasks go, as in struct muster_task_sink. It is needed if a command is empty. */
void muster_live_executor_on_task(struct muster_live_executor *x,
                                  void (*tell)(void *cookie, struct muster_task *task,
                                               bool cancels),
                                  void *cookie);
/* Start an action. e: an ACTION effect, whose data is a flat array of action, subject, reason and,
 * optionally, parameters and metadata. */
void muster_live_executor_begin(struct muster_live_executor *x, const struct muster_effect *e);
/* Let cluster actions run longer. e: an EXTEND effect. It cannot revive one that is overdue. */
void muster_live_executor_extend(struct muster_live_executor *x, const struct muster_effect *e);
/* Cancel the run of an intent. Does nothing if no command runs for that intent. */
void muster_live_executor_cancel(struct muster_live_executor *x, uint64_t intent);
/* Cancel every command and report nothing more. The loop calls `closed` when
 * the executor has been freed. */
void muster_live_executor_close(struct muster_live_executor *x, void (*closed)(void *cookie),
                                void *cookie);

#endif
