/* SPDX-License-Identifier: Apache-2.0 */
/* The table of all checks of one run. Its order ranks their outcomes: the first row that has not
 * passed gives the verdict. So a system that has lost data and also hangs fails for the lost data,
 * and a full disk of the host is not blamed on a program. */
#ifndef MUSTER_SIM_JUDGE_ROWS_H
#define MUSTER_SIM_JUDGE_ROWS_H

#include "sim/judge/rule.h"

enum judge_row : uint8_t {
    ROW_HOST_TROUBLE,     /* the machine lacks disk space or memory */
    ROW_MACHINE_PROBLEM,  /* it forbids something that programs need */
    ROW_SPIN,             /* a thread spins, but not without faults */
    ROW_SUPERVISOR,       /* it could not simulate what a program did */
    ROW_MISSING_FEATURE,  /* a program failed after it met one */
    ROW_RUN,              /* the first report of a property, an expectation or the host */
    ROW_START_HOOK,       /* a `post_start` hook has not finished */
    ROW_RESTART,          /* a node is not ready after its restart */
    ROW_FIRST_START,      /* a node has never been ready */
    ROW_NO_REQUEST,       /* no request has reached a server */
    ROW_REPLIES,          /* a command succeeds, but gets only errors */
    ROW_LOAD,             /* the load mostly fails before the faults */
    ROW_LOG_FILE,         /* `never` cannot see what a program logs */
    ROW_BLOCKED_MEMBER,   /* an application keeps its member from running */
    ROW_IGNORED_CANCEL,   /* an application goes on with a cancelled action */
    ROW_SINGLETON,        /* the program of `while_leading` keeps failing */
    ROW_PREPARATION,      /* `prepare` has not ended */
    ROW_LOST_ITEMS,       /* `read` misses items even without faults */
    ROW_PROPERTY,         /* the first that fails when the run ends */
    ROW_NOT_RECOVERED,    /* the wait for recovery was in vain */
    ROW_DEFERRED,         /* a failure that was kept for the end */
    ROW_REQUESTS,         /* requests still fail, but not without faults */
    ROW_ENDLESS_LOOP,     /* a program still loops, likewise */
    ROW_LASTING_DAMAGE,   /* see programs/damage_signs.h */
    ROW_PROPERTY_LIMIT,   /* a property has reached a limit when the run ends */
    ROW_UNEXERCISED,      /* a named property had nothing to judge */
    ROW_TIMELINE,         /* an entry has never fired */
    ROW_STRICT,           /* the run has a warning */
    ROW_EXPECTED_FAILURE, /* `expect_failure` is met, or is not */
    JUDGE_ROWS,
    /* An outcome up to this row stops the run, and so spares it all further checks. */
    LAST_ROW_THAT_STOPS = ROW_PROPERTY,
};

/* When a row is evaluated, in this order. */
enum judge_stage : uint8_t {
    STAGE_REPORTED, /* it has no rule: a property or a host reports its outcome */
    /* The host of real programs begins these, the first three for each node of a complete run. */
    STAGE_NODE_STOPS,
    STAGE_NODE_HAS_STOPPED,
    STAGE_NODE_IS_FLUSHED, /* its last output has been matched */
    STAGE_CLOSING,
    STAGE_CLOSED,
    STAGE_QUESTIONS, /* the programs are gone, so other runs can take place */
    STAGE_END,       /* of any run, after its expectations and properties */
    STAGE_LAST,
};

struct judge_row_entry {
    enum judge_stage stage;
    void (*rule)(const struct judge_case *c);
};
extern const struct judge_row_entry judge_rows[JUDGE_ROWS];

/* The row that decides. failed: a bit for each that has not passed. JUDGE_ROWS if there is none. */
enum judge_row judge_rank(uint32_t failed);

/* end_rules.c */
void rule_not_recovered(const struct judge_case *c);
void rule_deferred(const struct judge_case *c);
void rule_unexercised(const struct judge_case *c);
void rule_timeline(const struct judge_case *c);
void rule_strict(const struct judge_case *c);
void rule_machine_problem(const struct judge_case *c);
void rule_expected_failure(const struct judge_case *c);
/* programs/readiness.c */
void rule_start_hook(const struct judge_case *c);
void rule_restart(const struct judge_case *c);
void rule_first_start(const struct judge_case *c);
void rule_singleton(const struct judge_case *c);
/* programs/load_rules.c */
void rule_no_request(const struct judge_case *c);
void rule_replies(const struct judge_case *c);
void rule_load(const struct judge_case *c);
void rule_log_file(const struct judge_case *c);
void rule_blocked_member(const struct judge_case *c);
void rule_ignored_cancel(const struct judge_case *c);
void rule_preparation(const struct judge_case *c);
void rule_lost_items(const struct judge_case *c);
/* programs/missing_features.c */
void rule_missing_feature(const struct judge_case *c);
/* programs/request_rules.c */
void rule_requests(const struct judge_case *c);
/* programs/loop_rules.c */
void rule_spin(const struct judge_case *c);
void rule_endless_loop(const struct judge_case *c);
/* programs/lasting_damage.c */
void rule_lasting_damage(const struct judge_case *c);

#endif
