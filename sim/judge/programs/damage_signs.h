/* SPDX-License-Identifier: Apache-2.0 */
/* The five signs of lasting damage, and how each shows in a census (census.h). */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_DAMAGE_SIGNS_H
#define MUSTER_SIM_JUDGE_PROGRAMS_DAMAGE_SIGNS_H

#include "sim/judge/programs/program_facts.h"
#include "sim/judge/recovery/harmless_signs.h"

#define DAMAGE_SIGNS_MAX 16 /* of one run */

/* A run reports the first that lasts, so a likely cause comes before its effects. */
enum damage_kind { SIGN_THREAD, SIGN_THROWING, SIGN_FLOODING, SIGN_LEADERLESS, SIGN_SILENT };

/* It has no pointers. */
struct damage_sign {
    enum damage_kind kind;
    uint32_t node;
    uint32_t habit;    /* the name of the call or trace */
    uint32_t level;    /* the threads that the node had, or its calls in the latest window */
    uint32_t key;      /* equal for the same sign of the same program in another run */
    muster_time since; /* it has shown, but at least since the last fault */
    char subject[48];  /* the thread or call; may be empty, like the next */
    char error[CENSUS_TEXT_SIZE];
};

struct damage_signs {
    uint32_t count;
    struct damage_sign at[DAMAGE_SIGNS_MAX];
};

struct sign_facts {
    const struct muster_scenario *scenario;
    const struct census *census;
    const struct node_kin *kin; /* by node */
    muster_time faults_ended;
};

/* The question to a run that follows up signs, and then its answer. It has no pointers. */
struct sign_watch {
    muster_time from, until; /* the end of the first run; the least length of this one */
    struct damage_signs signs;
    struct sign_outcome {
        enum { SIGN_WATCHED, SIGN_RESTARTED, SIGN_CLEARED, SIGN_LASTED } state;
        muster_time deadline; /* of that state, or when it was reached */
    } outcome[DAMAGE_SIGNS_MAX];
    struct census census; /* before any restart */
    bool has_restarted;
};

/* lasting_damage.c: take a current census of such a run into account. Returns whether the run must
 * go on. *ret_restarts gets the nodes that the host must restart first. */
bool sign_watch_advance(struct sign_watch *x, const struct sign_facts *run,
                        struct muster_member_set *ret_restarts);

/* The word for a kind in `may_stay` and in evidence. */
const char *damage_kind_name(enum damage_kind kind);
/* Add the signs in the census of a run that has just ended, unless a key waives them, or they are
 * covered by *harmless, which may be null. */
void damage_signs_find(const struct sign_facts *run, const struct harmless_signs *harmless,
                       struct damage_signs *ret);
/* In a longer run, with a current census: whether a sign that showed at `from` has gone. */
bool damage_sign_has_cleared(const struct sign_facts *run, const struct damage_sign *sign,
                             muster_time from);
/* Whether a run without faults does no better than the one that has shown the sign. `until` is the
 * time up to which programs are expected to send; MUSTER_NEVER: the end of each census. */
bool damage_sign_is_usual(const struct sign_facts *run, const struct damage_sign *sign,
                          const struct census *seen, const struct census *control,
                          muster_time until);
/* Add the rates of the frequent calls in a run without faults to *harmless, which may be null. A
 * run whose load begins with its faults has no usual rates of its own. */
void damage_signs_learn_rates(const struct sign_facts *run, const struct census *control,
                              struct harmless_signs *harmless);
/* When the workload stops, after which a server may have nothing to send; or MUSTER_NEVER. */
muster_time damage_end_of_load(const struct muster_scenario *s);

#endif
