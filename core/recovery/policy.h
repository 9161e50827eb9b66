/* SPDX-License-Identifier: Apache-2.0 */
/* Your own recovery policy: one pure function that decides which action to run for which member.
 *
 * It replaces the built-in `thresholds`. Leases, fencing, cooldowns, retries, limits, the history,
 * the API and reload work beneath it. Register the policy, then call muster_main (sim/process.h) or
 * muster_daemon_main (live/daemon_main.h). A config selects it with `policy: {name: NAME, …}`.
 * `muster docs policies` is the guide. All times are in ns.
 *
 * The simulator checks the bounds below at every decision (situation_is_true). They allow for
 * `max_clock_drift`. A "beat" is `heartbeat_every`, and a member takes a health sample every beat
 * or `poll_interval`, whichever is shorter. */
#ifndef MUSTER_CORE_RECOVERY_POLICY_H
#define MUSTER_CORE_RECOVERY_POLICY_H

#include "core/base/field.h"
#include "core/health/member_status.h"
#include "core/port.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_POLICY_STATE_MAX 64 /* bytes of your struct for the cluster, or for a member */
#define MUSTER_NO_ACTION        UINT32_MAX
#define MUSTER_NO_MESSAGE       UINT32_MAX
#define MUSTER_NO_MEMBER        UINT32_MAX

#define MUSTER_POLICY_LABELS_MAX 4
#define MUSTER_COMMAND_TEXT_MAX  255 /* bytes of an operator's text, or of a refusal */

#define MUSTER_POLICY_CLOCK_LEASES 4 /* see `now` */
#define MUSTER_POLICY_SAMPLE_BEATS 4 /* see `published_ago` */

/* A run of one of the policy's actions, under any leader. An operator may have triggered it. */
struct muster_policy_run {
    uint32_t action; /* index into the policy's `actions` */
    uint32_t member; /* index into the situation's `members` */
    bool running;
    /* MUSTER_RESULT_UNKNOWN while it runs, and if its leader was lost before it stored a result.
     * A run with any result may have had an effect, unless it `never_started`. */
    enum muster_result result;
    muster_dur ago; /* since its end; 0 while it runs. A failover can lower it. */
    /* It was granted, and ended as MUSTER_RESULT_CANCELLED before its start, at no cooldown. */
    bool never_started;
};

/* A member's part in elections. */
enum muster_member_role {
    MUSTER_MEMBER_VOTER,
    MUSTER_MEMBER_NON_VOTER,
    /* Also while it is down. One that the leader has never heard from, with its present state
     * directory, counts as a voter. */
    MUSTER_MEMBER_WITNESS,
};

struct muster_policy_member {
    const char *name;
    /* That of `health`. While Redis answers in time, it follows a change within four samples. It is
     * SILENT within eight beats of the daemon's end, and until two samples after its restart at
     * most; then UNKNOWN for two more. A leader that has just started or lost Redis sees UNKNOWN.
     * A restart counts from when the daemon has read its disk, for it publishes nothing earlier.
     * A member that runs no policy is known only by its number of failed components. */
    enum muster_member_health status;
    muster_dur status_for;              /* how long the leader's daemon has seen that status */
    const struct muster_health *health; /* its last sample; never null */
    const struct muster_active_anomaly *anomalies;
    uint32_t anomaly_count;
    /* Its newest run in `history`. Without one: MUSTER_NO_ACTION, and MUSTER_NEVER ago. */
    struct muster_policy_run last;
    void *state; /* your struct for `member_state`, which the decision may change */
    enum muster_member_role role;
    const char *const *labels; /* by index into the policy's `labels`; "" if the config has none */
    const struct muster_health_number *numbers; /* by index into the policy's `numbers` */
    /* The member read `health` and `numbers` from its source at most this long ago, which is at
     * most MUSTER_POLICY_SAMPLE_BEATS beats. Otherwise this is MUSTER_NEVER, and the numbers are
     * unknown. A probe may have measured the numbers one `interval` and `timeout` earlier.
     * Only a Redis that goes back to older data can exceed this. */
    muster_dur published_ago;
};

/* An operator's request for an action, or message. Its names are valid. */
struct muster_policy_command {
    uint32_t action;  /* index into the policy's `actions`; MUSTER_NO_ACTION for a message */
    uint32_t message; /* index into the policy's `messages`; MUSTER_NO_MESSAGE for a request */
    uint32_t member;  /* index into `members`; MUSTER_NO_MEMBER for a message without one */
    const char *text; /* the reason of a request, or the text of a message; may be "" */
};

/* Everything that a decision may depend on. Pointers and member indices hold for one call only. */
struct muster_situation {
    const void *settings; /* your struct for `settings` */
    const struct muster_policy_member *members;
    uint32_t member_count;
    uint32_t leader; /* index of the member that decides */
    /* The last run of each action for each member, newest first. The oldest make room for new ones,
     * but none is missing that ended less than `history_span` ago. */
    const struct muster_policy_run *history;
    uint32_t history_count;
    muster_dur history_span;
    /* A clock that passes from leader to leader, so the state can hold its readings. It never runs
     * fast. A new leader whose machine has booted can miss the time without a leader, and set the
     * clock back by MUSTER_POLICY_CLOCK_LEASES times `lease_ttl` (a minute by default), but not to
     * before the last change of the state. The time 0 is years ago. */
    muster_time now;
    void *state; /* your struct for `state`, which the decision may change */
    /* Some or all of the state is missing and reads as 0: the ledger was damaged, or a leader
     * without this policy wrote it. Put safe values into the state, then set this to false. A
     * decision that requests an action and leaves it true is invalid. */
    bool state_lost;
    /* Usually null. Exactly one decision sees each command, and refuses it unless it calls
     * muster_policy_accept, or is granted the requested action for that member. */
    const struct muster_policy_command *command;
};

/* Request an action for a member, from `decide`. reason: for the log and the history, which keep 31
 * ASCII characters; may be null.
 *
 * True: granted. A majority of the voters stores the new state, and only then does the action
 * start. It may be cancelled before that, so a grant does not mean that it ran. Every decision that
 * sees the new state also sees the run in `history`, and eventually its result.
 * False: a rule such as a cooldown stops it, one of the policy's actions is running for that
 * member, or this decision already has its one grant. */
bool muster_policy_request(struct muster_situation *s, uint32_t action, uint32_t member,
                           const char *reason);
/* The same with parameters, which the action gets in MUSTER_PARAMS: at most MUSTER_PARAMS_MAX
 * bytes, or null. Both strings are copied. */
bool muster_policy_request_with(struct muster_situation *s, uint32_t action, uint32_t member,
                                const char *reason, const char *params);

/* Answer s->command, from `decide`; without a command the decision is invalid. The last answer
 * counts. The operator learns of an acceptance once the new state is stored. A refusal undoes
 * nothing else of the decision. why: is copied; beyond MUSTER_COMMAND_TEXT_MAX it ends in "...". */
void muster_policy_accept(struct muster_situation *s);
void muster_policy_refuse(struct muster_situation *s, const char *why);

/* A key under `numbers` in each member's health. */
struct muster_policy_number {
    const char *name;
    uint64_t fuzz_max; /* the fuzzer reports values from 0 to this; 0: it leaves the number alone */
};

/* `musterctl tell NAME [MEMBER] [TEXT]` */
struct muster_policy_message {
    const char *name;
    bool has_member; /* it must name a member */
    bool has_text;   /* it may have a text */
};

struct muster_parts;

/* Names have 1 to 31 of a-z, 0-9 and _. Lists end with null, and tables of fields with {0}. A
 * policy needs `name`, and either `decide` and `actions`, or `parts`. */
struct muster_policy {
    const char *name; /* the state belongs to the name, whatever the version */
    uint32_t version; /* raise it when decisions change: a recording needs the same version */
    const char *const *actions;   /* cluster actions; `recovery_actions` configures them */
    const char *const *anomalies; /* the types that it reacts to, which the fuzzer then reports */
    /* Its config keys: BOOLEAN, NUMBER, TIME, SECONDS, DAYS, SHARE, WORD, or TEXT in a char array.
     * The struct has at most MUSTER_POLICY_SETTINGS_MAX bytes. */
    const struct muster_field *settings;
    /* Its durable state, for the cluster and for each member: BOOLEAN, NUMBER in a uint32_t or
     * uint64_t, WORD, or TIME for a reading of `now`. Fields start at 0 and are stored by key, so
     * a later version can add or reorder them. */
    const struct muster_field *state, *member_state;
    /* The leader calls it twice every `poll_interval`, with equal situations. If the two decisions
     * differ or are invalid, nothing of them counts, and `policy_fault` is logged. It runs on the
     * thread that renews the lease, so it must not block. */
    void (*decide)(struct muster_situation *s);
    /* Whole parts to replace (core/node/node.h). An orchestrator excludes `decide`. */
    const struct muster_parts *parts;
    /* At most MUSTER_HEALTH_NUMBERS_MAX, and then {0}. */
    const struct muster_policy_number *numbers;
    /* Keys of each member under `labels` in the config; at most MUSTER_POLICY_LABELS_MAX. */
    const char *const *labels;
    /* Those of `actions` that an operator may request. With this list, even an empty one,
     * `musterctl trigger` cannot run any of `actions` behind the policy's back. */
    const char *const *requests;
    const struct muster_policy_message *messages; /* ends with {0} */
    /* The keys in `state` and `member_state` that mean unfinished work unless they are 0, or
     * "key=word" for one value of a WORD; may be empty. The simulator then demands that, once the
     * faults are over, this work ends and actions stop (policy_settles). Null: not checked. */
    const char *const *unfinished;
};

/* Make a policy available to all configs of this program. Call it before either main function.
 * *policy and its tables must live until the program ends. If it is invalid, this prints the reason
 * on standard error and returns false. */
bool muster_policy_register(const struct muster_policy *policy);

#ifdef __cplusplus
}
#endif

#endif
