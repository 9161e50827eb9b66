/* SPDX-License-Identifier: Apache-2.0 */
/* Judges how the incarnations of a node end, in virtual and in real time. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_COMMAND_VERDICTS_H
#define MUSTER_SIM_HOSTS_COMMAND_COMMAND_VERDICTS_H

#include "sim/hosts/command/command_process.h"
#include "sim/hosts/command/output/command_exit_quote.h"
#include "sim/judge/programs/uncaught_errors.h"

#include <sys/wait.h>

#define SERVICE_CRASH_LOOP 3 /* failed incarnations */
/* It names no node, so that it is reported once. */
#define SERVICE_SLOW_STOP "a node was killed because it did not stop in time; raise `stop_timeout`"

/* The incarnations of one node so far. Empty when zeroed. */
struct service_incarnations {
    muster_time started; /* the latest one; MUSTER_NEVER after it has exited by itself */
    uint64_t faults;     /* injected before it started, on any node */
    uint32_t failures;   /* consecutive exits with an error or unready, and no new fault */
    muster_dur longest;  /* lifetime among those */
    muster_time succeeded; /* the start of the last one to exit, if that has not failed; else 0 */
    struct {
        muster_time due; /* when it fails the run; 0: there is none */
        int status;
        char identity[MUSTER_IDENTITY_SIZE];
    } child; /* the first that has died of a fatal signal */
};

/* Add a warning of the form "CAUSE; REMEDY" to the verdict. Equal texts are reported once for all
 * runs. This adds no record, so any callback may call it. */
void service_warn(struct muster_world *w, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The program has been launched. */
void service_incarnation_begin(struct service_incarnations *x, const struct muster_world *w);
/* It has exited by itself, and `restart_after` will start it again. An exit that a fault justifies
 * need not be reported here. */
void service_incarnation_exit(struct service_incarnations *x, const struct muster_world *w,
                              int status, bool was_ready);
/* Call this at such an exit, before the node goes down. After a fatal signal, it fails the run.
 * status: from service_matcher_status. notice: from service_matcher_abort_notice. */
void service_judge_restart(struct muster_world *w, uint32_t node, int status,
                           const struct service_exit_quote *quote, const char *notice);
/* Call this at such an exit, too. It fails the run for an uncaught error that is not allowed. */
void service_judge_uncaught(struct muster_world *w, uint32_t node, const struct exit_facts *x,
                            const struct service_exit_quote *quote);
/* Another process of the program has ended. If it died of a fatal signal, call service_judge_child
 * at x->child.due. Until then, a wrapper script can pass the crash on as the node's own. */
void service_child_exit(struct service_incarnations *x, struct muster_world *w, uint32_t node,
                        int status, const struct service_crash *crash);
/* Fail the run for that crash, if there was one. */
void service_judge_child(struct service_incarnations *x, struct muster_world *w, uint32_t node);
/* Whether the latest incarnation has clearly outlived the failed ones. */
bool service_has_outlived_failures(const struct service_incarnations *x,
                                   const struct muster_world *w);
bool service_is_in_crash_loop(const struct service_incarnations *x, const struct muster_world *w);
/* The run is over: warn if the node is still in a crash loop. */
void service_incarnations_finish(const struct service_incarnations *x, struct muster_world *w,
                                 uint32_t node);

/* The wait status of a command that was not found. No restart will help. */
#define SERVICE_NOT_EXECUTED (127 << 8)
/* Call this before a missing program violates `property`, so that it cannot satisfy
 * `expect_failure`. */
void service_not_executed(struct muster_world *w, uint32_t node, const char *property);

/* Give the result of service_exit_identity to world_identify. c: of the node that has run it. */
void service_identify(struct muster_world *w, const struct muster_property *p,
                      const struct muster_service_config *c, const struct service_exit_quote *quote,
                      const char *how);
/* A process has died of a fatal signal. Call this before its record violates no_fatal_signal. */
void service_identify_fatal_signal(struct muster_world *w, const struct service_crash *crash);
/* A check has succeeded. If it is a test runner, the command fails unless it runs a test in some
 * run. subject: names it in that message. False if it has certainly run none now. */
bool service_demand_tests(struct muster_world *w, const struct service_exit_quote *quote,
                          const char *subject);

#endif
