/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the property situation_is_true, and its parts. Each part takes what really happens
 * from records, and checks some fields of a situation against it. Times are true time, unless a
 * comment says otherwise. */
#ifndef MUSTER_SIM_CHECK_SITUATION_TRUTH_H
#define MUSTER_SIM_CHECK_SITUATION_TRUTH_H

#include "sim/musterd/check/recovery/policy_memory.h"
#include "sim/scenario.h"
#include "sim/world.h"

#define ROUNDING (2 * MUSTER_MILLISECOND) /* of a time and an age in the ledger */

/* The samples that a process has taken, and its exchange of them with Redis. */
struct true_health {
    /* For a sample, a write, a read, and the state on disk; MUSTER_NEVER: not under way. */
    muster_time asked[4];
    uint64_t disk_requests;   /* that are under way for that state */
    muster_time first, last;  /* sample of this life; `first` is MUSTER_NEVER without one */
    muster_time former_first, former_last; /* the same of the life before */
    muster_time troubled;     /* when such a request was last late or has failed */
    uint64_t text, contents;  /* fingerprints of the last sample */
    muster_time changed;      /* when `status` last changed */
    enum muster_member_health status;
    /* By status: the first and the last sample of a period with only short interruptions. */
    muster_time began[MUSTER_IS_SILENT], ended[MUSTER_IS_SILENT];
};

/* The last decision of a process. Times are readings of the policy's clock. */
struct last_decision {
    uint64_t epoch; /* 0: none in this life */
    muster_time now, lease_clock;
    muster_time changed_state; /* that of the last one that did, in this epoch */
};

/* What the policy's clock must show under any later leader. */
struct clock_bounds {
    struct muster_ledger_version stored;
    muster_time floor;
    muster_time reading, read_at; /* it runs no faster than true time from here; 0: unknown */
};

struct true_member {
    struct muster_world *world;
    uint32_t process;
    struct true_health health;
    struct last_decision decision;
    struct clock_bounds clock; /* of the cluster with this number */
    bool is_witness, was_witness;
    bool has_bad_disk;
    uint32_t knows_roles; /* a bit for each voter whose present role it has had time to learn */
};

struct true_run {
    uint64_t intent, epoch;
    uint32_t process, action, subject; /* the last two are hashes of names */
    bool has_started, has_ended, has_succeeded; /* the last one at its target */
    enum muster_result result;
    muster_time started, ended;
};

struct true_cluster {
    muster_time disturbed_until; /* messages may be late or lost until then */
    muster_time rolled_back;     /* Redis may have gone back to older data until then */
    bool has_clock_step, has_lost_data;
    struct muster_check_table samples;   /* by member and contents: 1 + when it was last read */
    struct muster_check_table anomalies; /* by member and type: 1 + when it was last reported */
    struct muster_check_table commands;  /* by process and text: 1 + how many no decision saw */
    RING(struct true_run, 64) runs;
};

/* One decision. */
struct situation_check {
    struct muster_world *w;
    const struct muster_situation *s;
    uint32_t leader; /* its process */
    const struct muster_config *config;
    const struct muster_node *node;
    struct muster_standing standing;
    muster_time now;
};

/* "…" completes "n1 tells its policy that". */
#define DEMAND(x, holds, ...) ((holds) ? (void)0 : situation_violated(x, __VA_ARGS__))
void situation_violated(const struct situation_check *x, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* A length that one clock has measured, on another clock or in true time, at most. */
static inline muster_dur situation_stretch(const struct muster_config *c, muster_dur length)
{
    return muster_check_with_drift(c, muster_check_with_drift(c, length));
}

static inline struct true_member *situation_member(const struct muster_world *w, uint32_t process)
{
    return muster_state_of(w, process);
}

/* The first process with this name; the number of members if there is none. */
static inline uint32_t situation_process(const struct muster_world *w, const char *name)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    uint32_t p = 0;
    while (p < s->members && strcmp(s->names[p], name) != 0)
        p++;
    return p;
}

/* ---- situation_clock.c ---- */
void situation_check_clock(const struct situation_check *x);

/* ---- situation_health.c: status, samples, their ages, and anomalies ---- */
void situation_take_start(struct true_health *h);
/* A request to the disk, or its result. */
void situation_take_disk(struct muster_world *w, struct true_health *h,
                         const struct muster_record *r);
/* r: a request for a sample or of the status exchange, or its reply. */
void situation_take_request(struct true_health *h, const struct muster_record *r);
void situation_take_reply(struct muster_world *w, struct true_health *h,
                          const struct muster_record *r);
void situation_take_anomaly(struct muster_world *w, const struct muster_record *r);
void situation_check_health(const struct situation_check *x, const struct muster_policy_member *m);

/* ---- situation_history.c ---- */
/* r: an action was prepared or started, or has ended at its target or its leader. */
void situation_take_action(struct muster_world *w, const struct muster_record *r);
void situation_check_history(const struct situation_check *x);

/* ---- situation_members.c: names, roles, labels, settings and commands ---- */
void situation_take_role(struct muster_world *w, uint32_t process);  /* at its start */
void situation_learn_roles(struct muster_world *w, uint32_t process); /* now and then */
void situation_take_command(struct muster_world *w, const struct muster_record *r);
void situation_check_members(const struct situation_check *x);

#endif
