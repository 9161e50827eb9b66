/* SPDX-License-Identifier: Apache-2.0 */
/* The life of an intent: one decision to run a recovery action, from the call for it to its one
 * terminal record. Both orchestrators act through here.
 *
 * An intent makes up to 1 + max_retries attempts, all under the epoch in which it was decided. It
 * has exactly one ACTION_ENDED, from which the action's cooldown runs. Until then, the members that
 * share that cooldown wait for its last attempt, and for one cooldown more. The limits count it
 * once, at the end of its last attempt. An intent that ends while it is PREPARED has never run, so
 * it costs neither a cooldown nor a limit. All attempts of an action, whatever member they are for,
 * pass one circuit breaker (health/breaker.h). Each attempt that fails, times out or ends unknown
 * counts against it once.
 *
 *   state      event                               next       and
 *   -          a rule stops the action             -          counted, recorded, noted as skipped
 *   -          no rule stops it                    RUNNING    ACTION_STARTED, first attempt
 *   -            the same, a cluster action that   PREPARED   ACTION_PREPARED; the next version of
 *                must wait for the ledger                     the ledger tells of it
 *   PREPARED   that version is stored              RUNNING    ACTION_STARTED, first attempt
 *   PREPARED     the same, a rule stops it now     -          ACTION_ENDED cancelled
 *   PREPARED   not stored within the timeout,      -          ACTION_ENDED cancelled
 *                leadership ended, shutting down,
 *                its anomaly is over
 *   RUNNING    failed or timed out, may be retried RUNNING    next attempt
 *   RUNNING      the same, and it backs off        WAITING    for as long as health/retry.h says
 *   WAITING    the wait is over, may be retried    RUNNING    next attempt
 *   WAITING    the wait is over, a rule stops it   -          ACTION_ENDED as the last attempt did
 *   WAITING    leadership ended, shutting down     WAITING    the wait is over at once
 *   RUNNING    success, of an action that repairs  VERIFYING  looks again after verify_delay
 *   RUNNING    every other end                     -          ACTION_ENDED
 *   VERIFYING  the fault is gone                   -          ACTION_ENDED success
 *   VERIFYING  it persists, or nobody knows        VERIFYING  up to verify_attempts looks
 *   VERIFYING  and that was the last look          -          ACTION_ENDED unverified
 *   RUNNING    leadership ended (cluster action)   RUNNING    CANCEL; its end still comes
 *   VERIFYING  the same, or shutting down          -          ACTION_ENDED unverified
 *
 * The rules are in rules.h. An action that a rule stops is counted each time. It is noted as
 * ACTION_SKIPPED when the rule or its `until` changes, or when the fault comes back after it was
 * gone or unknown.
 *
 * Files, each calls only those after it: decisions.c (start or skip), intents.c (states),
 * attempts.c (one attempt after the other), intents_under_way.c (counts), rules.c. Beside them,
 * ledger_contents.c writes and reads the ledger.
 */
#ifndef MUSTER_CORE_RECOVERY_INTENTS_H
#define MUSTER_CORE_RECOVERY_INTENTS_H

#include "core/base/effect_ids.h"
#include "core/base/text.h"
#include "core/config.h"
#include "core/health/breaker.h"
#include "core/health/retry.h"
#include "core/port.h"
#include "core/recovery/claimed_periods.h"
#include "core/recovery/history.h"
#include "core/recovery/orchestrator.h"
#include "core/recovery/policy_state.h"
#include "core/recovery/recent_runs.h"
#include "core/recovery/rules.h"

/* Fixed at init. The basic orchestrator has the defaults of muster_intents_options_basic. */
struct muster_intents_options {
    uint32_t concurrent_max;  /* 1..MUSTER_RUNS_MAX */
    uint32_t timeout_ppm;     /* factor of every timeout; MUSTER_PPM: as configured */
    muster_dur verify_delay;  /* 0: nothing is verified */
    uint32_t verify_attempts; /* looks, at least 1 when something is verified */
    bool limited;             /* `limits` apply */
    bool bounded;             /* `blast` applies */
    bool backs_off;           /* waits between attempts; else they follow at once */
    bool breaks;              /* every action is behind a breaker */
    bool takes_turns;         /* the recent runs decide which member is served next */
    struct muster_limits_config limits;
    struct muster_blast_config blast;
    struct muster_history_bounds history;
    struct muster_retry_config retry;     /* max_attempts is not read: each action has its own */
    struct muster_breaker_config breaker; /* probe_timeout 0: the action's own ends every probe */
};

/* The states of the table above. */
enum muster_run_state {
    MUSTER_RUN_NONE, /* a free place */
    MUSTER_RUN_PREPARED,
    MUSTER_RUN_RUNNING,
    MUSTER_RUN_WAITING,
    MUSTER_RUN_VERIFYING,
};

/* An intent under way. */
struct muster_run {
    enum muster_run_state state;
    muster_time
        due; /* PREPARED: it is given up; WAITING: the next attempt; VERIFYING: the next look;
                        RUNNING: MUSTER_NEVER */
    struct muster_history_record record;    /* becomes the terminal record */
    char params[MUSTER_PARAMS_MAX + 1];     /* of the config; may be empty */
    char metadata[MUSTER_METADATA_MAX + 1]; /* of the anomaly, as it was then; may be empty */
    muster_dur timeout;
    muster_time since;       /* VERIFYING: the success, or the last look */
    uint64_t ledger_version; /* PREPARED: it starts when this version is stored */
    muster_time counted;     /* for the limits: its start, or the end of its last attempt */
    struct muster_retry retry;
    uint64_t ticket; /* the breaker's, of the newest attempt */
    bool probe;      /* the newest attempt is the breaker's probe */
    bool cancelled;
    bool is_cause_dropped; /* its anomaly was dropped to make room; the orchestrator sets this */
    uint32_t looks;        /* taken so far */
};

/* The open intents of the inherited ledger count as having run, until their leader withdraws them.
 * This is the state that is needed to undo that. */
struct muster_assumed_runs {
    uint32_t actions;                  /* bit i: the cooldown of action i is only assumed */
    struct muster_cooldowns cooldowns; /* without that ledger */
    struct muster_limits limits;       /* the same */
};

#define MUSTER_COMMAND_LINE_MAX                                                                    \
    (MUSTER_NAME_MAX + 1 + MUSTER_NODE_NAME_MAX + 1 + MUSTER_COMMAND_TEXT_MAX)

#define MUSTER_COMMANDS_WAITING_MAX 32

/* The commands to a policy that are not finished (policy_commands.h). */
struct muster_policy_inbox {
    /* The current command. It waits for a decision, and then for the ledger. */
    uint64_t verb; /* 0: none waits for a decision */
    char line[MUSTER_COMMAND_LINE_MAX + 1];
    uint64_t number;           /* for its notes */
    bool is_due;               /* a decision has been asked for */
    uint64_t epoch, version;   /* of the ledger that it waits for; version 0: it does not */
    muster_time awaited_until; /* a handover waits for that ledger until then; 0: it does not */

    uint64_t received; /* the number of the newest command: 1, 2, … in each incarnation */
    uint32_t queued;
    struct muster_queued_command {
        uint64_t verb, number;
        char line[MUSTER_COMMAND_LINE_MAX + 1];
    } queue[MUSTER_COMMANDS_WAITING_MAX - 1]; /* behind the current one, oldest first */
};

/* Part of its orchestrator's block. Queries and tests read the fields; only intents write them, but
 * for `restrictions` and the policy, which the orchestrator sets, and work's `periods`. */
struct muster_intents {
    const struct muster_recovery_config *cfg;
    const struct muster_place *place;
    struct muster_intents_options options;
    struct muster_restrictions restrictions;
    const struct muster_policy *policy; /* null: the built-in thresholds decide */
    const void *policy_settings;
    const struct muster_labels *labels; /* may be null */
    muster_dur handover_wait;           /* at most, for an accepted command to be stored */
    muster_dur clock_save_every;        /* the policy's clock goes into the ledger that often */
    muster_time clock_saved;            /* its reading at the last such time */
    /* A simulator's property sees each situation before the policy does. `see` may be null. */
    struct muster_situation_observer {
        void (*see)(void *cookie, const struct muster_situation *s);
        void *cookie;
    } observer;

    uint64_t next_intent;
    bool news;      /* the ledger must be written again */
    bool withdrawn; /* the newest ledger may tell of a prepared action that was given up since */
    /* An action was given up because its ledger was not stored in time: nothing of the cluster is
     * prepared in this epoch until this version is stored. 0: no such action. */
    uint64_t unstored_epoch, unstored;
    uint64_t local_version; /* of the local ledger: how often it has changed */
    uint32_t cooling;       /* bit i: the newest ledger says that action i cools down */
    bool is_empty;          /* all places of `run` are free; false says nothing */
    struct muster_run run[MUSTER_RUNS_MAX];
    struct muster_cooldowns cooldowns;
    struct muster_limits limits;
    struct muster_limits local_runs; /* the local actions of `limits` that have ended */
    struct muster_assumed_runs assumed;
    struct muster_blast blast;
    struct muster_breaker breaker[MUSTER_ACTIONS_MAX]; /* by action */
    struct muster_why_not latest[MUSTER_ACTIONS_MAX];  /* by action: what stopped it last */
    uint64_t counts[MUSTER_RESULT_COUNT];              /* results: ends and refusals */
    struct muster_history history;
    struct muster_recent_runs recent; /* only kept for a policy, or for cooldowns per member */
    struct muster_policy_state policy_state;
    struct muster_policy_inbox inbox;
    struct muster_claimed_periods periods;
};

/* One action at a time, retried at once, no limits, nothing verified, all history kept. */
void muster_intents_options_basic(struct muster_intents_options *o);

/* cfg and place outlive it; options are copied. intent_base: drawn at random below 2^52 for each
 * incarnation. Intents are numbered from there, and around without 0, so that no two members or
 * incarnations give the same number. */
void muster_intents_init(struct muster_intents *intents, const struct muster_recovery_config *cfg,
                         const struct muster_place *place,
                         const struct muster_intents_options *options, uint64_t intent_base);

/* ---- decisions ---- */

/* A call for an action, with what was measured. Texts are the caller's and may be null. */
struct muster_trigger {
    uint32_t action;
    uint32_t subject; /* the member it is for */
    bool is_true;     /* false: nothing calls for the action */
    enum muster_cause cause;
    uint64_t value;       /* as in a history record */
    const char *text;     /* an operator's reason, or the type of the anomaly */
    const char *params;   /* for the action, at most MUSTER_PARAMS_MAX bytes */
    const char *metadata; /* of the anomaly, at most MUSTER_METADATA_MAX bytes */
    const char *remedy;   /* what would clear what stops it, when that is no rule of rules.h */
    muster_dur timeout;   /* 0: the action's own */
};

/* Start the action that a trigger calls for, unless a rule stops it. block: what stopped this
 * trigger last time, kept by the caller. Returns SUCCESS when the action has started, runs already,
 * or is not called for; else the rule. */
enum muster_result muster_intents_consider(struct muster_intents *intents, struct muster_turn *t,
                                           const struct muster_trigger *trigger,
                                           struct muster_why_not *block);
/* The same for an operator's trigger: what stops it is noted and recorded each time. An action that
 * the config does not have is CONDITION_NOT_MET, and so is a trigger with a `remedy`. */
enum muster_result muster_intents_consider_manual(struct muster_intents *intents,
                                                  struct muster_turn *t,
                                                  const struct muster_trigger *trigger);
/* Record that something other than a rule stopped a trigger: a condition, a threshold. Notes count
 * as in muster_intents_consider. */
void muster_intents_refuse(struct muster_intents *intents, struct muster_turn *t,
                           const struct muster_trigger *trigger, enum muster_result result,
                           struct muster_why_not *block);

/* ---- states ---- */

/* How an intent ended, or how it stands after a success. */
struct muster_end {
    uint32_t action, subject;
    enum muster_result result;
    uint64_t intent;
    enum muster_cause cause;
    muster_time began;                      /* first attempt */
    bool repairs;                           /* muster_action_repairs */
    char text[MUSTER_HISTORY_TEXT_MAX + 1]; /* of the record */
};

enum muster_stage {
    MUSTER_STAGE_RUNS,  /* it goes on, or is not an intent of this incarnation */
    MUSTER_STAGE_DONE,  /* success at the target; being verified from now on */
    MUSTER_STAGE_ENDED, /* it has its terminal record */
};

/* The input ACTION: an attempt ended. *ret_end is set when the result is DONE or ENDED. The node
 * reads in->action.epoch itself. */
enum muster_stage muster_intents_ended(struct muster_intents *intents, struct muster_turn *t,
                                       const struct muster_input *in, struct muster_end *ret_end);

/* Start each prepared intent whose version of the ledger is stored; one that a rule stops by now is
 * given up. */
void muster_intents_release(struct muster_intents *intents, struct muster_turn *t);

/* When the first wait of an intent is over; MUSTER_NEVER: none waits. */
muster_time muster_intents_again_at(const struct muster_intents *intents);
/* Make the next attempt of each intent whose wait is over. True: one of them has ended instead, and
 * there may be more: call again. */
bool muster_intents_retry(struct muster_intents *intents, struct muster_turn *t,
                          struct muster_end *ret_end);

/* When the first look at an intent that is being verified is due; MUSTER_NEVER: there is none. */
muster_time muster_intents_look_at(const struct muster_intents *intents);
enum muster_look { MUSTER_LOOK_GONE, MUSTER_LOOK_PERSISTS, MUSTER_LOOK_UNKNOWN };
/* An intent whose look is due; null: none. */
struct muster_run *muster_intents_to_verify(struct muster_intents *intents, muster_time now);
/* The result of a look at its fault. True when the intent has ended. */
bool muster_intents_look(struct muster_intents *intents, struct muster_turn *t,
                         struct muster_run *run, enum muster_look look, struct muster_end *ret_end);

/* Leadership ended. Cluster actions that run are cancelled, those being verified end as unverified.
 * Intents that wait or are prepared are due at once, and then end. */
void muster_intents_lost(struct muster_intents *intents, struct muster_turn *t);
/* Shutting down: end what is being verified and what waits. What runs ends by itself. */
void muster_intents_drain(struct muster_intents *intents, struct muster_turn *t);

/* ---- questions ---- */

/* The first rule that would stop this action for this subject if something called for it now. */
struct muster_why_not muster_intents_ask(const struct muster_intents *intents,
                                         const struct muster_turn *t, uint32_t action,
                                         uint32_t subject);
/* The way to clear the rule that stops this action, for people. */
const char *muster_intents_remedy(const struct muster_intents *intents, const struct muster_turn *t,
                                  uint32_t action, uint64_t result);
/* The intent under way of this action for this subject; 0: none. */
uint64_t muster_intents_runs(const struct muster_intents *intents, uint32_t action,
                             uint32_t subject);
/* The recent runs, in which those under way count as ended just now, with an unknown result. */
struct muster_recent_runs muster_intents_recent(const struct muster_intents *intents,
                                                muster_time now);
/* The epoch of an enter_safe_mode of the cluster that is under way and has not succeeded yet; 0:
 * there is none. */
uint64_t muster_intents_enters_safe_mode(const struct muster_intents *intents);
/* True if no action is running or waiting, and no accepted command is awaited. Verification does
 * not count. */
bool muster_intents_drained(const struct muster_intents *intents);
/* True if no cluster action is at its target, and no accepted command is awaited. A handover does
 * not wait for an action that is prepared or waits for its next attempt. */
bool muster_intents_idle(const struct muster_intents *intents);

/* True if no intent is under way: then time alone changes nothing. Remembers that until the next
 * intent begins. */
static inline bool muster_intents_rests(struct muster_intents *intents)
{
    if (intents->is_empty)
        return true;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (intents->run[i].state != MUSTER_RUN_NONE)
            return false;
    intents->is_empty = true;
    return true;
}

/* "running=… safe_mode=skipped_cooldown durable=…" for people; `between` is put before the
 * refusals. */
void muster_intents_describe(const struct muster_intents *intents, struct muster_text *t,
                             const char *between);

/* ---- the ledger: what the next leader must know (ledger_contents.c) ---- */

/* An action's name in the ledger and the number behind it: an age in ms, or an intent. */
#define MUSTER_LEDGER_TEXT_ENTRY_MAX (MUSTER_NAME_MAX + 18)
/* Ended, open, and limits; and 64 for the words between them, and the storm. */
#define MUSTER_LEDGER_TEXT_MAX                                                                     \
    ((MUSTER_ACTIONS_MAX + MUSTER_RUNS_MAX) * MUSTER_LEDGER_TEXT_ENTRY_MAX +                       \
     MUSTER_LIMITS_TEXT_MAX + 64)
/* Append the ledger's text, at most MUSTER_LEDGER_TEXT_MAX bytes besides the policy's state, the
 * recent runs and the claimed periods. False: nothing has changed since the last version. */
bool muster_intents_to_ledger(const struct muster_intents *intents, muster_time now,
                              struct muster_text *t);
/* Write a new version of a ledger when a cooldown is over. Without it a reboot of all machines
 * would begin that cooldown again. The same holds when a local action leaves a limit's window.
 * leads: also of cluster actions. Returns the next such time; MUSTER_NEVER: there is none. */
muster_time muster_intents_tell_free(struct muster_intents *intents, muster_time now, bool leads);
/* True if no ledger has news, and no cooldown runs whose end would be news. */
bool muster_intents_have_told_all(const struct muster_intents *intents, muster_time now);
/* That text was handed to the coordinator as this version. */
void muster_intents_entrusted(struct muster_intents *intents, uint64_t version);
/* For a former leader, whose ledger the next one goes on from: append a version without the actions
 * that were prepared and given up, so that they cost no cooldown there either. At most
 * MUSTER_LEDGER_TEXT_MAX bytes. False: no such action was given up since the last version. */
bool muster_intents_withdraw(struct muster_intents *intents, muster_time now,
                             struct muster_text *t);
/* Go on from a ledger that was read `passed` ago. A malformed text counts as if every action had
 * just ended. */
void muster_intents_take_over(struct muster_intents *intents, muster_time now,
                              struct muster_bytes text, muster_dur passed);
/* The same for a new leader (`inherit` of orchestrator.h). With `corrects` the text is a late
 * version of a former leader: it can only shorten what was assumed of its open intents, and makes a
 * new version due. */
void muster_intents_inherit(struct muster_intents *intents, const struct muster_turn *t,
                            struct muster_bytes text, muster_dur passed);

/* The local ledger: the same for the next life of this member (`local_ledger` and `recall` of
 * orchestrator.h). */
uint64_t muster_intents_local_ledger(const struct muster_intents *intents, muster_time now,
                                     struct muster_text *t);
bool muster_intents_recall(struct muster_intents *intents, muster_time now,
                           struct muster_bytes text, muster_dur passed);

#endif
