/* SPDX-License-Identifier: Apache-2.0 */
/* The checks and requested faults of a scenario, after all of a command's runs. Each is exercised,
 * not exercised, or off with a reason. Some that were not exercised fail the command. */
#ifndef MUSTER_SIM_JUDGE_ALL_RUNS_CHECK_ROWS_H
#define MUSTER_SIM_JUDGE_ALL_RUNS_CHECK_ROWS_H

#include "config/yaml/memory.h"
#include "sim/judge/all_runs/check_tally.h"

enum muster_check_scope {
    MUSTER_CHECKS_OF_SEEDS, /* no search */
    MUSTER_CHECKS_OF_FUZZING,
    MUSTER_CHECKS_OF_CRASH_POINTS,
    MUSTER_CHECKS_OF_ORDERS, /* model checking */
};

/* What a command has done with a scenario. */
struct muster_check_runs {
    enum muster_check_scope scope;
    const struct muster_check_tally *tally;
    uint64_t count;
    const char *label;    /* tells it from other scenarios of its name; null: its name will do */
    bool is_complete;     /* nothing has cut the runs short, so it matters what they missed */
    bool has_failed;      /* one of them, which may be why they missed it */
    bool lacks_own_seeds; /* not all of the file's seeds ran as written */
    /* Without a search: */
    bool has_fewer_seeds;
    uint32_t unreached; /* the lowest muster_unreached of all seeds */
    bool was_searched;  /* it is a finding, and similar faults have passed too */
    const char *out_of_reach; /* its property, if only its scenario exercises that; else null */
    /* Of a search: */
    uint64_t exercised[MUSTER_JUDGED_MAX]; /* its runs, by property of the tally's scenario */
    bool is_idle;                          /* none of its runs could have failed */
    bool is_resumed;                       /* the tally lacks some of them */
    bool has_late_crashes;                 /* which run without `expect` */
};

enum muster_check_state {
    MUSTER_CHECK_EXERCISED,
    MUSTER_CHECK_UNEXERCISED,
    MUSTER_CHECK_OFF,
    MUSTER_CHECK_NOTE, /* information, which changes no exit code */
};

struct muster_check {
    struct muster_check *next;
    const char *name; /* of a property, a key or a kind of fault */
    enum muster_check_state state;
    const char *reason;              /* off: a clause that follows the name; otherwise a message */
    bool warns;                      /* with that message … */
    enum muster_failure_cause fails; /* … or fails a command that would pass */
    struct muster_mark mark;
    const char *entry; /* what stands at the mark, or advice; may be null */
    bool is_item;      /* of `timeline` or `expect` */
    bool is_fact;      /* a note that raises no doubt … */
    bool is_detail;    /* … and needs no action */
    bool is_counted;   /* a property whose `runs` a search reports … */
    bool is_minor;     /* … and that is listed only in JSON if it is one of musterd */
    uint64_t runs;
    const struct muster_property *property; /* null: it is none */
    bool is_pattern; /* its name is that of a pattern that has never matched */
};

/* Empty when zeroed. */
struct muster_check_list {
    struct muster_check *first, *last;
    struct muster_memory memory;
    bool is_brief;   /* it is printed without counts and details */
    bool has_failed; /* a command has found that one fails */
};

/* Fill an empty list. */
void muster_checks_collect(struct muster_check_list *list, const struct muster_check_runs *runs);
/* Append a check that points at the whole scenario. Secrets in its reason are masked. */
[[gnu::format(printf, 5, 6)]] struct muster_check *
muster_checks_add(struct muster_check_list *list, const struct muster_scenario *s,
                  enum muster_check_state state, const char *name, const char *format, ...);
/* The check that fails the command, or null. */
const struct muster_check *muster_checks_find_failure(const struct muster_check_list *list,
                                                      const struct muster_check_runs *runs);

#endif
