/* SPDX-License-Identifier: Apache-2.0 */
/* The notes of the core: one table for the trace, the triggers of scenarios, the properties and the
 * log. */
#ifndef MUSTER_CORE_NOTES_H
#define MUSTER_CORE_NOTES_H

#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* A row: identifier, name, its integers (at most four), what happened. HEX: prints as hexadecimal;
 * NONE: has no integers. Of a record (trace/record.h) `r->leader_lost.reason` is one of them. The
 * names and the order are part of the trace format: append, never insert or rename. */
#define MUSTER_NOTE_TABLE(X, HEX, NONE)                                                            \
    X(STARTED, started, (NONE), "a musterd member took its first input")                           \
    X(JOINED, joined, (NONE), "no duplicate node was seen; the member publishes as active")        \
    X(DUPLICATE_ID, duplicate_id, (HEX(high), HEX(low)),                                           \
      "another incarnation with this id is alive; this one refuses")                               \
    X(BOOTSTRAPPED, bootstrapped, (NONE), "first durable voter state written")                     \
    X(BOOTSTRAP_REFUSED, bootstrap_refused, (epoch),                                               \
      "the cluster already has an epoch; this voter lost its state")                               \
    X(VOTER_UNFIT, voter_unfit, (NONE), "no valid durable state: neither promises nor echoes")     \
    X(PROMISED, promised, (epoch, HEX(attempt)), "a promise became durable")                       \
    X(PROMISE_FAILED, promise_failed, (epoch, HEX(attempt), status),                               \
      "a promise could not be stored")                                                             \
    X(CAMPAIGN, campaign, (epoch, HEX(attempt)),                                                   \
      "asks the store for the leader record; epoch is the floor it knows")                         \
    X(ACQUIRED, acquired, (epoch, HEX(attempt)), "holds the leader record, not yet confirmed")     \
    X(ATTEMPT_RELEASED, attempt_released, (epoch, HEX(attempt)),                                   \
      "an attempt was given up before it led")                                                     \
    X(LEADER_ELECTED, leader_elected, (epoch, HEX(attempt), until),                                \
      "leads; a lease, if it reports one, ends at `until` on its own clock (with `authority: "     \
      "voters`, a majority promised this pair)")                                                   \
    X(LEASE_EXTENDED, lease_extended, (epoch, HEX(attempt), until, counter),                       \
      "a renewal succeeded (with `authority: voters`, a majority echoed it)")                      \
    X(LEADER_LOST, leader_lost, (epoch, HEX(attempt), reason), "stepped down (enum muster_lost)")  \
    X(RELEASED, released, (epoch, HEX(attempt)),                                                   \
      "left a tombstone in the leader record, or released the legacy lock")                        \
    X(ZOMBIE_RELEASED, zombie_released, (epoch, HEX(attempt)),                                     \
      "will release a record of its own that came too late")                                       \
    X(STALLED, stalled, (late),                                                                    \
      "the process stalled or its clock jumped; cluster effects wait for a lease renewal")         \
    X(STORE_ERROR, store_error, (reaction),                                                        \
      "Redis returned an error (text), with the reaction (enum muster_reaction)")                  \
    X(STORE_LOST, store_lost, (NONE), "no successful reply from the store for a renew_deadline")   \
    X(STORE_BACK, store_back, (NONE), "the store answers again")                                   \
    X(CONSENSUS, consensus, (epoch, sequence, outcome, votes),                                     \
      "a new decision was computed (enum muster_outcome)")                                         \
    X(CONSENSUS_APPLIED, consensus_applied, (epoch, sequence, circuit, mode),                      \
      "the leader's decision was applied (legacy protocol: its own)")                              \
    X(MEMBER_LIVE, member_live, (member), "the member became live: its sequence advanced twice")   \
    X(MEMBER_SUSPECT, member_suspect, (member),                                                    \
      "the member was silent for over three heartbeat_every")                                      \
    X(MEMBER_GONE, member_gone, (member), "no advance for a vote's lifetime")                      \
    X(HEALTH, health, (score, MUSTER_CLASS, failed, circuit),                                      \
      "health was sampled and has changed")                                                        \
    X(FALLBACK, fallback, (mode, from, cause), "the fallback mode changed, with its reason")       \
    X(ACTION_STARTED, action_started, (intent, epoch, action, subject),                            \
      "an action was dispatched")                                                                  \
    X(ACTION_ENDED, action_ended, (intent, epoch, result, action),                                 \
      "the terminal record of an intent (enum muster_result)")                                     \
    X(ACTION_SKIPPED, action_skipped, (result, action, until, subject),                            \
      "an action was blocked: by which rule, and until when on the local clock (text: what "       \
      "clears it)")                                                                                \
    X(HISTORY_DURABLE, history_durable, (intent, records),                                         \
      "the disk acknowledged this history record")                                                 \
    X(DRAINING, draining, (NONE), "refuses new work and finishes running work")                    \
    X(STOPPED, stopped, (restart_after),                                                           \
      "shut down: nothing more comes from this process (text: why); in the simulator it starts "   \
      "again after this many ns, unless that is 0")                                                \
    X(TWO_VOTERS, two_voters, (NONE),                                                              \
      "two voters: with `authority: voters`, they tolerate no loss")                               \
    X(ANOMALY, anomaly, (decision, severity, confidence, recurrence),                              \
      "an anomaly was reported, and what was decided (text: its type, and why)")                   \
    X(PHASE, phase, (phase, from),                                                                 \
      "the phase changed (text: its name, and any others still obeyed)")                           \
    X(PHASE_REFUSED, phase_refused, (phase, from),                                                 \
      "the phase (text) is not a valid transition, already current, or unknown")                   \
    X(DRY_RUN, dry_run, (on), "dry run was switched on or off")                                    \
    X(STORM, storm, (storm, healthy, needed),                                                      \
      "the blast radius blocks, or is free again (enum muster_storm)")                             \
    X(HANDOVER, handover, (epoch, HEX(attempt), planned),                                          \
      "an operator or a failure ends this leadership (planned: drains first; text: who "           \
      "is to follow)")                                                                             \
    X(HANDOVER_REFUSED, handover_refused, (reason),                                                \
      "no handover takes place (enum muster_refusal; text, if any: who was to follow)")            \
    X(PAUSE_ASKED, pause_asked, (on, epoch, count),                                                \
      "an operator pauses the cluster's recovery, or resumes it (text: why, except with the "      \
      "local coordinator); not durable yet")                                                       \
    X(PAUSE_DURABLE, pause_durable, (on, epoch, count),                                            \
      "a majority of the voters (`authority: store`: all) stored the command: it now holds under " \
      "any leader")                                                                                \
    X(PAUSE_REFUSED, pause_refused, (on, reason),                                                  \
      "not taken, or not known to be durable (enum muster_refusal)")                               \
    X(UNSEALED, unsealed, (epoch, action, result),                                                 \
      "a target could not be told of the new epoch (text: the action)")                            \
    X(SEALED, sealed, (epoch, sealed, unsealed),                                                   \
      "the targets, except the `unsealed`, were told of the new epoch: cluster actions may start") \
    X(VOTER_INITIALISED, voter_initialised, (epoch),                                               \
      "a new durable state on an operator command: no epoch up to this one is promised")           \
    X(VOTER_INIT_REFUSED, voter_init_refused, (reason, floor, known),                              \
      "no new durable state (enum muster_init_refusal)")                                           \
    X(AUTHORITY_STORE, authority_store, (voters),                                                  \
      "the store says who leads: no promises (R3), no wait (R5), no durable votes (R7), no "       \
      "electorate (R8), and no safety if it splits or loses recent writes")                        \
    X(ELECTORATE_HELD, electorate_held, (generation, HEX(digest)),                                 \
      "the voter has the next electorate on its disk, and votes in no other from here")            \
    X(ELECTORATE_SETTLED, electorate_settled, (generation, HEX(digest)),                           \
      "both electorates elected a leader; the previous one is retired")                            \
    X(WORK_ACCEPTED, work_accepted, (intent, idempotent, restated),                                \
      "a work item is in the submitter's journal (text: its id), or was found there")              \
    X(WORK_REFUSED, work_refused, (reason),                                                        \
      "a submission was refused (enum muster_work_refusal; text: id, and why)")                    \
    X(WORK_ASSIGNED, work_assigned, (intent, number, epoch, member),                               \
      "the leader asks the store to give an item to a member")                                     \
    X(WORK_GRANTED, work_granted, (intent, number, epoch, member),                                 \
      "the submitter has journaled an assignment: the member may run it")                          \
    X(WORK_STARTED, work_started, (intent, number, epoch), "a run was dispatched")                 \
    X(WORK_RAN, work_ran, (intent, number, result, highest),                                       \
      "a run has ended (enum muster_result)")                                                      \
    X(WORK_ENDED, work_ended, (intent, number, result, restated),                                  \
      "the terminal record of a work item is durable, or was found in the journal")                \
    X(WORK_ALERT, work_alert, (intent, number),                                                    \
      "an item's outcome is unknown and needs investigation")                                      \
    X(BULK_CIRCUIT, bulk_circuit, (circuit),                                                       \
      "nonessential Redis traffic (text) is stopped, probed or resumed")                           \
    X(WIRE_ASTRA, wire_astra, (voters),                                                            \
      "the legacy protocol: no epochs in the store (R1, R2), promises (R3), echoes (R4), wait "    \
      "(R5), durable state (R7), electorate (R8), incarnations (R9), fences (R14), attempts "      \
      "(R15), and its own times for the lease (R6)")                                               \
    X(WIRE_BRIDGE, wire_bridge, (voters),                                                          \
      "both protocols: until wire_settled, leading needs the lease and the legacy lock")           \
    X(WIRE_SETTLED, wire_settled, (voters),                                                        \
      "every configured voter speaks the native protocol: the legacy one is left, its lock "       \
      "released")                                                                                  \
    X(ORIGIN_LOCK, origin_lock, (held, until),                                                     \
      "beside the lease: the legacy lock was taken, or is gone")                                   \
    X(ACTION_PREPARED, action_prepared, (intent, epoch, action, subject),                          \
      "a cluster action waits for `ledger_durable`")                                               \
    X(LEDGER_DURABLE, ledger_durable, (epoch, count),                                              \
      "a majority of the voters has this ledger version on disk (`authority: store`: the leader "  \
      "and Redis have it)")                                                                        \
    X(LEDGER_INHERITED, ledger_inherited, (epoch, count, passed),                                  \
      "a new leader continues with this version of the ledger, read this long ago")                \
    X(DRY_RUN_REFUSED, dry_run_refused, (on),                                                      \
      "the value (text) is neither on nor off; nothing changes")                                   \
    X(ORDERS_KEPT, orders_kept, (dry_run, phase),                                                  \
      "this member stored dry run and phase (text); they survive a restart")                       \
    X(ORDERS_HELD, orders_held, (dry_run, phase, epoch, verb),                                     \
      "the voters have stored this member's command (verb), which is now confirmed (text: the "    \
      "phase)")                                                                                    \
    X(ORDERS_LOST, orders_lost, (dry_run, phase),                                                  \
      "the stored commands are unreadable, or name a phase that this config lacks; this member "   \
      "is in dry run for as long as that lasts")                                                   \
    X(STORE_ERROR_OVER, store_error_over, (NONE),                                                  \
      "the error reported by store_error (text) has cleared")                                      \
    X(SETTING_DIFFERS, setting_differs, (member),                                                  \
      "another member has an incompatible setting (text: which, and its effect)")                  \
    X(NEWCOMER_WAITS, newcomer_waits, (listed_by, needed),                                         \
      "this member has no vote yet: the disks of the others must remember it first (text: for "    \
      "whom it waits)")                                                                            \
    X(VOTER_ADMITTED, voter_admitted, (epoch),                                                     \
      "the others remember this new member: it votes from here on, above this epoch")              \
    X(FOREIGN_CLUSTER, foreign_cluster, (refuses),                                                 \
      "another cluster has this one's name in the same Redis (text: one of its members)")          \
    X(SETTING_AGREES, setting_agrees, (member),                                                    \
      "another member's settings are compatible again; clears setting_differs, except for "        \
      "`database`")                                                                                \
    X(COUNTED, counted, (counter, amount), "a custom process counts something (text: what)")       \
    X(LOCAL_COOLDOWNS_LOST, local_cooldowns_lost, (NONE),                                          \
      "the file with the cooldowns of local actions is damaged: they may run again at once")       \
    X(STUCK, stuck, (epoch, hands_over, successor),                                                \
      "this leader cannot act (text: why, and whether another member takes over)")                 \
    X(PROGRAM_STARTED, program_started, (epoch, run),                                              \
      "the program of while_leading was handed to its guard")                                      \
    X(PROGRAM_STOPPING, program_stopping, (epoch, reason),                                         \
      "the program is to get TERM, then KILL (enum muster_stop_reason)")                           \
    X(PROGRAM_ENDED, program_ended, (epoch, how, code),                                            \
      "all tracked processes of the program are gone (enum muster_program_end; code: as in a "     \
      "shell)")                                                                                    \
    X(PROGRAM_FAILED, program_failed, (epoch, failures, delay, gives_up),                          \
      "the program ended by itself: it starts again after the delay, unless the member gives up "  \
      "and another one can take over")                                                             \
    X(ROLE_CHANGED, role_changed, (leads, epoch),                                                  \
      "on_change is to be told of a new role or leader (text: the leader, if known)")              \
    X(ON_CHANGE_FAILED, on_change_failed, (how, code),                                             \
      "on_change failed or was killed (enum muster_program_end); it is not called again for this") \
    X(OP_REPORTED, op_reported, (NONE),                                                            \
      "a custom process reports a client operation (text: JSON)")                                  \
    X(ELIGIBILITY, eligibility, (state),                                                           \
      "whether this member may succeed an unhealthy leader has changed (text: the state)")         \
    X(UNHEALTHY, unhealthy, (epoch, hands_over, successor),                                        \
      "this leader is unhealthy (text: whether another member takes over)")                        \
    X(POLICY_STATE, policy_state, (lost),                                                          \
      "the policy's state has changed or was lost (text: its fields that are not 0, or why)")      \
    X(POLICY_FAULT, policy_fault, (NONE),                                                          \
      "an invalid or nondeterministic decision of the policy was dropped (text: why)")             \
    X(ANOMALY_FORWARDED, anomaly_forwarded, (decision, severity, confidence, subject),             \
      "the leader has decided on another member's anomaly (text: its type, and why)")              \
    X(RECORD_RESTORED, record_restored, (epoch, HEX(attempt)),                                     \
      "Redis lost the leader record, and the leader has written it again")                         \
    X(POLICY_ACCEPTED, policy_accepted, (number),                                                  \
      "the policy has accepted an operator's request or message (text)")                           \
    X(POLICY_REFUSED, policy_refused, (by_policy, number),                                         \
      "an operator's request or message was refused (text: the command, and why)")                 \
    X(POLICY_STORED, policy_stored, (number),                                                      \
      "the ledger durably holds the policy's state after an accepted command (text)")              \
    X(POLICY_UNCONFIRMED, policy_unconfirmed, (number),                                            \
      "the leadership ended before an accepted command (text) was known to be stored")             \
    X(PREDECESSOR_RELEASED, predecessor_released, (epoch, HEX(attempt)),                           \
      "has released the lease of its previous incarnation, which has exited")                      \
    X(ACTION_DELEGATED, action_delegated, (intent, epoch, attempt, not_after),                     \
      "the leader asks a subject to run an attempt (text: the action and the subject)")            \
    X(DELEGATION_ACCEPTED, delegation_accepted, (intent, epoch, attempt, action),                  \
      "this member runs the leader's action for itself (text: the reason)")                        \
    X(DELEGATION_ENDED, delegation_ended, (intent, result, attempt, epoch),                        \
      "the leader has the result of a delegated attempt (text: why, if no command reported it)")  \
    X(CLUSTER_IDENTITY, cluster_identity, (HEX(identity)),                                         \
      "this member knows the identity of its cluster, and takes part in no other")                 \
    X(WRONG_CLUSTER, wrong_cluster, (HEX(own), HEX(other)),                                        \
      "Redis belongs to a cluster with another identity, so this member takes no part "            \
      "(text: why)")                                                                               \
    X(DELEGATION_DECLINED, delegation_declined, (intent, epoch, attempt, action),                  \
      "this member does not run the leader's action for itself, because it is in dry run")     \
    X(MODE_VOTE, mode_vote, (circuit, mode),                                                       \
      "this member's vote on the cluster's breaker and mode has left CLOSED and PRIMARY, has "     \
      "changed, or has returned there")                                                            \
    X(JOB_FORGOTTEN, job_forgotten, (entries),                                                     \
      "an operator has removed a job's entries from the ledger (text: its key)")                   \
    X(CONDITION_VALUES, condition_values, (step, rule, HEX(values), intent),                       \
      "the value of each operand in the condition of a step or of a phase's rule")

/* The same table as texts: X(identifier, "name", four times "integer", "what happened"). An integer
 * that is not there is "", one that prints as hexadecimal ends in ":x". */
#define MUSTER_NOTES(X)                                                                            \
    MUSTER_EXPAND(MUSTER_NOTE_TABLE(X MUSTER_TEXT_ROW, MUSTER_HEX_TEXT, /* nothing */))

#define MUSTER_EXPAND(...) __VA_ARGS__
/* clang-format off */
#define MUSTER_HEX_TEXT(integer) integer:x
/* clang-format on */
#define MUSTER_TEXT_ROW(id, name, integers, what) (id, #name, MUSTER_FOUR_TEXTS integers, what)
#define MUSTER_FOUR_TEXTS(...)                    MUSTER_FIRST_FOUR(__VA_ARGS__, , , , , )
#define MUSTER_FIRST_FOUR(a, b, c, d, ...)        #a, #b, #c, #d

enum muster_note {
    MUSTER_NOTE_NONE = 0,
#define X(id, name, integers, what) MUSTER_NOTE_##id,
    MUSTER_NOTE_TABLE(X, MUSTER_HEX_TEXT, /* nothing */)
#undef X
        MUSTER_NOTE_COUNT,
    /* Processes of your own number their notes from here. The name is the text up to its first
     * blank. */
    MUSTER_NOTE_CUSTOM = 256,
};

/* Why a leadership ended, in LEADER_LOST. */
#define MUSTER_LOST(X)                                                                             \
    X(EXPIRED, "lease ran out on its own clock")                                                   \
    X(DEADLINE, "no majority echo within renew_deadline")                                          \
    X(RECORD_GONE, "leader record missing or another's")                                           \
    X(PROMISED_HIGHER, "promised a higher epoch")                                                  \
    X(FENCED, "a target knows a higher epoch")                                                     \
    X(SHUTDOWN, "asked to shut down")                                                              \
    X(DUPLICATE, "a twin with this id leads its life")                                             \
    X(STEP_DOWN, "an operator asked it to step down")                                              \
    X(SWITCHOVER, "an operator named a successor")                                                 \
    X(ORIGIN_LOCK, "the origin's lock is held no more")                                            \
    X(STALLED, "stalls all the time, and could begin nothing")                                     \
    X(GAVE_UP, "gave up")                                                                          \
    X(STUCK, "could not act, and another member can")                                              \
    X(PROGRAM, "its program kept failing")                                                         \
    X(UNHEALTHY, "was unhealthy")                                                                  \
    X(REELECTION, "takes a new epoch, which all voters can back")                                  \
    X(NO_PROGRAM, "lacks the singleton service that another voter has")

enum muster_lost {
#define X(name, text) MUSTER_LOST_##name,
    MUSTER_LOST(X)
#undef X
        MUSTER_LOST_COUNT
};

/* Why the program of `while_leading` is stopped, in PROGRAM_STOPPING. */
enum muster_stop_reason {
    MUSTER_STOP_LEADER_LOST,
    MUSTER_STOP_SHUTDOWN,
    MUSTER_STOP_HANDOVER,
};

/* Why an operator's command about the leadership was refused, in HANDOVER_REFUSED and
 * PAUSE_REFUSED. */
#define MUSTER_REFUSALS(X)                                                                         \
    X(NOT_LEADER, "this member does not lead")                                                     \
    X(ALONE, "this member is its own cluster")                                                     \
    X(NO_MEMBER, "no member has that name")                                                        \
    X(NO_VOTER, "it has no vote, and cannot lead")                                                 \
    X(LEADS_ALREADY, "it leads already")                                                           \
    X(NOT_LIVE, "it is not live")                                                                  \
    X(NOT_READY, "it has not promised this leadership, and could not follow at once")              \
    X(ENDED, "leadership ended before")                                                            \
    X(NO_WIRE, "the legacy wire has no place for it")                                              \
    X(WITNESS, "it is a witness, and never leads")                                                 \
    X(NO_PROGRAM, "it lacks the singleton service that other voters have")

enum muster_refusal {
#define X(name, text) MUSTER_REFUSAL_##name,
    MUSTER_REFUSALS(X)
#undef X
        MUSTER_REFUSAL_COUNT
};

/* Why an operator's voter-init was refused, in VOTER_INIT_REFUSED. */
#define MUSTER_INIT_REFUSALS(X)                                                                    \
    X(MALFORMED, "its text is not floor=N")                                                        \
    X(NEEDLESS, "no voter, or one with a valid state")                                             \
    X(UNREADABLE, "the disk cannot be read; an older state may be on it")                          \
    X(FLOOR_LOW, "the cluster knows an epoch above the floor")                                     \
    X(NO_MAJORITY, "no majority of the other voters has been heard")                               \
    X(DISK, "the disk did not take the new state")                                                 \
    X(NOT_NOW, "it has not read its disk yet, a twin lives, or it is shutting down")

enum muster_init_refusal {
#define X(name, text) MUSTER_INIT_##name,
    MUSTER_INIT_REFUSALS(X)
#undef X
        MUSTER_INIT_REFUSAL_COUNT
};

/* How a member reacts to an error of Redis (R10). */
#define MUSTER_REACTIONS(X)                                                                        \
    X(RETRY, "retry at the own pace")                                                              \
    X(LOAD_SCRIPT, "send the whole script")                                                        \
    X(RECONNECT, "treat as lost connection")                                                       \
    X(UNCERTAIN, "outcome unknown: read before writing again")                                     \
    X(OPERATOR, "retry at the own pace; only an operator can mend it")

enum muster_reaction {
#define X(name, text) MUSTER_REACTION_##name,
    MUSTER_REACTIONS(X)
#undef X
        MUSTER_REACTION_COUNT
};

#ifdef __cplusplus
}
#endif

#endif
