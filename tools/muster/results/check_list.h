/* SPDX-License-Identifier: Apache-2.0 */
/* The checks and requested faults of a scenario, after all of a command's runs. Each is exercised,
 * not exercised, or off with a reason. Every command judges and prints them here, so that a pass
 * means the same in all. check_list.c and check_rows.c are one mechanism. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_CHECK_LIST_H
#define MUSTER_TOOLS_MUSTER_RESULTS_CHECK_LIST_H

#include "reports/json_text.h"
#include "sim/judge/check_tally.h"
#include "tools/muster/results/warning_list.h"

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
    bool is_minor;     /* … but only in JSON */
    uint64_t runs;
};

/* Empty when zeroed. */
struct muster_check_list {
    struct muster_check *first, *last;
    struct muster_memory memory;
    bool is_brief;   /* it is printed without counts and details */
    bool has_failed; /* muster_checks_judge has found that one fails */
};

/* A tally in memory that workers share. Closing accepts null, and needs the scenario. */
struct muster_check_tally *muster_check_tally_open(const struct muster_scenario *s);
void muster_check_tally_close(struct muster_check_tally *t);

/* check_rows.c: fill an empty list. */
void muster_checks_collect(struct muster_check_list *list, const struct muster_check_runs *runs);

/* Fill an empty list, and add its warnings, which a search also prints. Returns the check that
 * fails the command, or null. */
const struct muster_check *muster_checks_judge(struct muster_check_list *list,
                                               const struct muster_check_runs *runs,
                                               struct muster_warnings *warnings);
/* Print what a search has exercised, what is off, and the notes. name: of the scenario; null
 * indents instead. */
void muster_checks_print(FILE *out, const struct muster_check_list *list, const char *name);
/* Print the notes, and whether `expect_failure` is off, which may be why a run has failed. */
void muster_checks_print_beside_failure(FILE *out, const struct muster_check_list *list);
/* The names of those that are off, ending with null. They are copies in *m. */
const char *const *muster_checks_off(const struct muster_check_list *list, struct muster_memory *m);
/* Likewise, the texts of the notes. */
const char *const *muster_checks_notes(const struct muster_check_list *list,
                                       struct muster_memory *m);
/* Write both as the keys "dropped" and "notes" of a JSON object. */
void muster_checks_write_off(json_t *object, const struct muster_check_list *list);
/* Likewise, with the key "exercised". */
void muster_checks_write(json_t *object, const struct muster_check_list *list);
void muster_checks_free(struct muster_check_list *list);

#endif
