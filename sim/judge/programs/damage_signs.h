/* SPDX-License-Identifier: Apache-2.0 */
/* The five signs of lasting damage, and how each shows in a census (census.h). In this header,
 * *usual is the census of a run without faults. */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_DAMAGE_SIGNS_H
#define MUSTER_SIM_JUDGE_PROGRAMS_DAMAGE_SIGNS_H

#include "sim/judge/programs/stopped_work.h"

#define DAMAGE_SIGNS_MAX 256 /* of one run; with more, it cannot be judged */

/* A run reports the first that lasts, so a likely cause comes before its effects. */
enum damage_kind { SIGN_THREAD, SIGN_THROWING, SIGN_FLOODING, SIGN_LEADERLESS, SIGN_STOPPED_WORK };

/* It has no pointers. */
struct damage_sign {
    enum damage_kind kind;
    uint32_t node;
    uint32_t habit; /* its name */
    uint32_t level; /* the old threads that the node should have, or its calls in a window */
    enum habit_kind habit_kind;
    bool is_demanded; /* by `recurs`, so `allow` cannot cover it */
    char text[CENSUS_TEXT_SIZE]; /* the call, line or error; may be empty, like the next */
    char thread[48];
};

struct damage_signs {
    uint32_t count;
    bool has_more;
    struct damage_sign at[DAMAGE_SIGNS_MAX];
};

/* The question to a run that follows up signs, and then its answer. It has no pointers. */
struct sign_watch {
    muster_time from, until; /* the census's mark, or 0; the least length of this run */
    bool has_load;           /* from the mark on, the workload runs for a moment now and then */
    struct damage_signs signs;
    struct sign_outcome {
        enum { SIGN_WATCHED, SIGN_RESTARTED, SIGN_CLEARED, SIGN_LASTED } state;
        muster_time deadline; /* of that state, or when it was reached */
    } outcome[DAMAGE_SIGNS_MAX];
    struct census census; /* as the question: the usual one; as the answer: before any restart */
    bool has_restarted;
};

/* lasting_damage.c: take a current census of such a run into account. Returns whether the run must
 * go on. *ret_restarts gets the nodes that the host must restart first. */
bool sign_watch_advance(struct sign_watch *x, const struct sign_facts *run,
                        struct muster_member_set *ret_restarts);
/* Whether the workload of such a run is on at that time. */
bool sign_watch_runs_load(const struct sign_watch *x, muster_time now);

/* Set *ret to the signs of a run that has just ended, except those that `allow` covers. If usual is
 * null, they include those that need no fault, and lack stopped work (see work_is_in_doubt). */
void damage_signs_find(const struct sign_facts *run, const struct census *usual,
                       struct damage_signs *ret);
/* In a longer run, with a current census: whether a sign has gone. */
bool damage_sign_has_cleared(const struct sign_facts *run, const struct damage_sign *sign,
                             const struct census *usual);
/* Whether a run without faults does no better than the one that shows the sign. */
bool damage_sign_is_usual(const struct sign_facts *run, const struct damage_sign *sign,
                          const struct census *usual);
struct muster_evidence damage_evidence(const struct muster_scenario *s,
                                       const struct damage_sign *sign);

#endif
