/* SPDX-License-Identifier: Apache-2.0 */
/* Some verdicts depend on what another run would do, such as one without the faults. A run never
 * starts another. It ends with open questions, and sim/runner/run_judge.h gets their answers. */
#ifndef MUSTER_SIM_JUDGE_QUESTION_H
#define MUSTER_SIM_JUDGE_QUESTION_H

#include "sim/shortcuts.h"
#include "sim/world.h"

/* A run asks at most one question on each. */
enum muster_topic : uint8_t {
    MUSTER_ASK_LOST_ITEMS,        /* do `write` and `read` go wrong without faults, too? */
    MUSTER_ASK_WITHOUT_FINALS,    /* would requests recover without the final checks? */
    MUSTER_ASK_REQUESTS_CONTROL,  /* do they fail without faults, too? */
    MUSTER_ASK_ROUNDS_CONTROL,    /* likewise, for what MUSTER_ASK_LONGER_ROUNDS has seen */
    MUSTER_ASK_LIGHT_LOAD,        /* do they fail in short rounds, below any rate limit? */
    MUSTER_ASK_LIGHT_CONTROL,     /* and without faults? */
    MUSTER_ASK_FULL_LOAD,         /* how many succeed if the load goes on? */
    MUSTER_ASK_FULL_LOAD_CONTROL, /* and without faults? */
    MUSTER_ASK_LATE_LOAD,         /* and if it goes on for all the time to recover? */
    MUSTER_ASK_LATE_LOAD_CONTROL, /* and without faults? */
    MUSTER_ASK_LONGER_ROUNDS,     /* did the round after a pause work only by chance? */
    MUSTER_ASK_PREPARATION,       /* does `prepare` end without faults? */
    MUSTER_ASK_LOOPS,             /* does a program spin, or loop for ever, without faults? */
    MUSTER_ASK_SIGNS_USUAL,       /* do the signs of lasting damage show without faults? */
    MUSTER_ASK_SIGNS_LAST,        /* do they outlast their wait? */
    MUSTER_ASK_SIGNS_CONTROL,     /* and do they show without faults by then? */
    MUSTER_TOPICS,
};

struct muster_topic_traits {
    uint8_t skipped_by;  /* the shortcut that leaves it out, besides MUSTER_NO_OTHER_RUNS; or 0 */
    bool is_order;       /* its data is a survey that orders samples of requests … */
    bool is_light;       /* … in short rounds, which stay below a rate limit, … */
    bool sustains_load;  /* … or under the unbroken load */
    bool repeats_survey; /* its answer is the survey that the other run takes by itself */
    bool is_about_signs; /* of lasting damage, which are no failure yet */
};
extern const struct muster_topic_traits muster_topics[MUSTER_TOPICS];

enum muster_answer {
    MUSTER_OPEN,
    MUSTER_ANSWERED,
    MUSTER_UNFINISHED, /* the other run has failed before its end, so it proves nothing */
    MUSTER_SKIPPED,    /* there was no other run; what this one has seen stands */
};

/* It belongs to the judge, and lives until the run's last question is settled. */
struct muster_question {
    enum muster_topic topic;
    struct muster_scenario scenario; /* to run, with the same seed */
    void *data;                      /* that run's input, and then its result; has no pointers */
    size_t size;
    enum muster_answer answer;
    char problem[256]; /* MUSTER_UNFINISHED: the failure */
};

/* End the nodes of a run, and return its next open question; null: there is none. The caller sets
 * `answer` and `data`, and calls this again. muster_world_finish skips what is still open. */
struct muster_question *muster_world_next_question(struct muster_world *w);
/* For a run that was started to answer *q, and has stopped: set the answer, and finish the run.
 * Returns the cause of its failure. */
enum muster_failure_cause muster_world_answer(struct muster_world *w, struct muster_question *q);

#endif
