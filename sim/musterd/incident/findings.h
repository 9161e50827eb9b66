/* SPDX-License-Identifier: Apache-2.0 */
/* What the evidence says has happened: faults, each with its reason, and who was elected. */
#ifndef MUSTER_TOOLS_INCIDENT_FINDINGS_H
#define MUSTER_TOOLS_INCIDENT_FINDINGS_H

#include "sim/musterd/incident/evidence.h"

enum finding_kind {
    FOUND_INSTANT, /* it happens at `at` */
    FOUND_LASTING, /* it is undone at `until`: the entry has a `for` */
    FOUND_STATE,   /* it is so from `at`, until another entry replaces it at `until` */
};

/* What else a fault makes members see, which later finders must not take for another fault. */
enum side_effect {
    SIDE_NONE,
    SIDE_AWAY,   /* its member is down or paused */
    SIDE_SLOW,   /* its member takes every answer late */
    SIDE_OUTAGE, /* all connections to Redis end */
    SIDE_SPLIT,  /* some connections end when it begins and when it ends, and keys change */
};

/* An entry of the timeline. Times are those of the evidence. */
struct finding {
    enum finding_kind kind;
    muster_time at, until; /* until MUSTER_NEVER: to the end */
    const char *what;      /* its keys as YAML; the last '@' stands for the member, if it has one */
    const char *why;       /* the evidence, in sentences */
    uint16_t member;       /* whom it hits; MUSTER_NOBODY: Redis, or several */
    enum side_effect side_effect;
    uint32_t breaks; /* MUSTER_ASSUME_* that the scenario has to give up */
    bool is_setup;   /* it happens at time 0 of the scenario */
    bool is_crash;
    /* The keys of the event that it follows, from `when` to `then`; null: it comes at `at`. */
    const char *trigger;
    muster_dur every;       /* FOUND_STATE: the entry repeats at this interval; 0: it does not */
    muster_time not_before; /* for that event; 0: from the start */
    size_t number;   /* in the order of finding; decides ties */
};

struct election {
    muster_time at;
    uint64_t attempt;
    uint16_t member;
    bool earlier;    /* it leads already when the incident begins */
    bool is_hearsay; /* known only from what other members read in Redis */
};

struct span {
    muster_time from, to;
};

struct seen_target {
    const char *action;
    const char *behaviour; /* at first, as keys of a target */
    bool dies;             /* a crash has interrupted its action */
};

/* A run of an action, with all its attempts. */
struct recorded_run {
    muster_time at;
    const char *action;
    uint16_t subject;
    bool is_first;           /* of this action for this subject */
    muster_dur killed_after; /* a crash interrupted it this long after its start; 0: none did */
    muster_dur takes;        /* with that: a length that the crash interrupts */
};

struct findings {
    struct evidence *e;
    muster_time begin, end;          /* of the incident */
    bool from_start;                 /* the cluster starts at `begin`; else it is running by then */
    muster_dur start_spread;         /* members start within so long */
    uint32_t config;                 /* the one that members have unless an entry names another */
    LIST_OF(uint32_t) other_configs; /* entries name these as `config2`, `config3`, … */
    uint32_t replicas;               /* that Redis needs for the entries */
    muster_dur latency_min, latency_max;
    LIST_OF(struct seen_target) targets;
    LIST_OF(struct finding) timeline;      /* by time */
    LIST_OF(struct election) elections;    /* by time */
    LIST_OF(struct recorded_run) runs;     /* by time */
    uint32_t accepted;                     /* requests and messages, by the policy */
    muster_dur time_to_retry;              /* for the interrupted runs; 0: there are none */
    LIST_OF(struct span) leaderless;       /* from the first leader on */
    bool knows_leaderless;                 /* false: a leader's own recording is missing */
    uint32_t results[MUSTER_RESULT_COUNT]; /* attempts of actions, by how they ended */
};

/* Find what happened between two times of aligned evidence. Free it with findings_free. */
void findings_make(struct findings *f, struct evidence *e, muster_time begin, muster_time end);
void findings_free(struct findings *f);

/* ---- for the finders ---- */

/* The finders, in the order in which they run. Each may look at what the earlier ones found. */
void find_elections(struct findings *f);
void find_process_faults(struct findings *f);
void find_split_store(struct findings *f);
void find_store_trouble(struct findings *f);
void find_slow_links(struct findings *f);
void find_lost_keys(struct findings *f);
void find_disk_trouble(struct findings *f);
void find_unrecorded_step_downs(struct findings *f);
void find_health(struct findings *f);
void find_orders(struct findings *f);
void find_anomalies(struct findings *f);
void find_runs(struct findings *f);
void find_action_results(struct findings *f);
void find_program_exits(struct findings *f);
void find_leaderless_times(struct findings *f);

/* Add a finding without a member. The result is valid until the next one is added. */
struct finding *findings_add(struct findings *f, enum finding_kind kind, struct span when,
                             const char *what, const char *why);
struct finding *findings_add_instant(struct findings *f, muster_time at, const char *what,
                                     const char *why);
/* The first finding with this side effect on a member that reaches into a span; null: none does. */
const struct finding *findings_with(const struct findings *f, enum side_effect effect,
                                    uint32_t member, struct span within);
/* True if a member is known to be down or paused at a time. */
bool findings_is_away(const struct findings *f, uint32_t member, muster_time t);
/* The members that are recorded at a time, and neither down nor paused. */
struct muster_member_set findings_witnesses(const struct findings *f, muster_time t);
/* "n1", "n1, n2": the members of a set. */
const char *findings_names(struct findings *f, struct muster_member_set members);
/* "from 18:24:03.120 to 18:24:05.000", or "from 18:24:03.120 on". */
const char *findings_span_text(struct findings *f, struct span s);

static inline const struct muster_config *findings_config(const struct findings *f)
{
    return &f->e->configs.at[f->config].values;
}

/* For so long a member that works may seem silent to those who poll. */
static inline muster_dur findings_silence_limit(const struct findings *f)
{
    const struct muster_config *c = findings_config(f);
    return c->heartbeat_every + 2 * c->poll_every + c->request_timeout;
}

/* By how much the time of an election varies: a fault comes at any point between two renewals, and
 * each member polls and waits at random. */
static inline muster_dur findings_election_spread(const struct findings *f)
{
    const struct muster_config *c = findings_config(f);
    return c->renew_every + c->poll_every + c->jitter;
}

static inline muster_time time_between(muster_time a, muster_time b)
{
    return a / 2 + b / 2;
}

static inline bool spans_overlap(struct span a, struct span b)
{
    return a.from <= b.to && b.from <= a.to;
}

#endif
