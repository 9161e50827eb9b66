/* SPDX-License-Identifier: Apache-2.0 */
/* The fault matrix of a frame of real programs. Its rows are what the system does, its columns are
 * patterns (patterns.h), and a cell is one fault for one row.
 *
 * A cell is done only if its fault took effect. A run that tries several cells can pass them all,
 * but after a failure each runs alone. A matrix changes only when an input is made or merged, so it
 * does not depend on the number of workers. It holds no memory of its own. */
#ifndef MUSTER_SIM_FUZZ_MATRIX_MATRIX_H
#define MUSTER_SIM_FUZZ_MATRIX_MATRIX_H

#include "sim/fuzz/strategy.h"

#include <stdio.h>

#define MUSTER_MATRIX_ROWS  320
#define MUSTER_MATRIX_CELLS 4096
#define MUSTER_MATRIX_STEPS 96 /* of all handshakes */

enum muster_row_kind : uint8_t {
    MUSTER_ROW_NONE,
    MUSTER_ROW_DEPLOYMENT, /* its `node` is the busiest service */
    MUSTER_ROW_ACTION,     /* of the deployment's daemons; `call` is its name */
    MUSTER_ROW_NODES,      /* of one kind, or the simulated Redis */
    MUSTER_ROW_LEADER,
    MUSTER_ROW_LINK, /* from the callers of one kind to the callees of one kind */
    MUSTER_ROW_CALL,
    MUSTER_ROW_FILE, /* a kind of file operation */
    MUSTER_ROW_KINDS,
};
/* The cells of such rows are drills. They precede all others. */
static inline bool muster_row_has_drills(uint8_t kind)
{
    return kind == MUSTER_ROW_DEPLOYMENT || kind == MUSTER_ROW_ACTION;
}
extern const char *const muster_row_kind_names[MUSTER_ROW_KINDS + 1]; /* ends with null */

/* When a call or file operation occurs. An action is routine if it starts soon after `cause`, and
 * rare if it needs more time. */
enum muster_row_timing {
    MUSTER_ROUTINELY,
    MUSTER_RARELY,
    MUSTER_AT_START,    /* the first of its kind after its node has started */
    MUSTER_AFTER_CAUSE, /* only after a fault */
};

struct muster_matrix_row {
    char label[160]; /* unique in the matrix; one line without tabs */
    uint8_t kind;
    /* The rest is not stored. */
    uint8_t timing;
    /* Its cells are less urgent: the node or disk of a dependency, or traffic that is not between
     * a program and its dependency. */
    bool is_secondary;
    bool comes_first;    /* a call that changes something in a dependency, or may do so */
    bool is_repeat;      /* a call that is not the first of its name in a request */
    bool is_minor;       /* a call that a driver makes by itself, or a repeated read */
    uint8_t first_step, steps; /* a handshake's calls, in the matrix's `step`; else no steps */
    uint8_t master;      /* the only one of Redis that fails, from 1; 0: all do */
    bool is_load;        /* `node` only runs commands */
    bool is_of_leader;   /* only the leader makes this call */
    bool has_connection; /* as opposed to datagrams */
    bool opens;          /* its calls are the first on their connections */
    bool gets_reply;     /* on its connection */
    bool stays_open;     /* that does, after the reply */
    bool is_http;
    bool recurs;         /* a link or a first call: there are such calls after start-up */
    uint16_t node;       /* one of its kind; the caller; MUSTER_PEER_STORE for Redis's own row */
    uint16_t peer, port; /* the callee, or MUSTER_PEER_STORE; for Redis's own row, a caller */
    char call[MUSTER_CALL_SIZE];
    struct muster_file_site site;
    struct muster_plan_entry cause;
};

/* Where two reports about a cell differ, the later state in this list holds. */
enum muster_cell_state {
    MUSTER_CELL_ELSEWHERE, /* it belongs to another shard */
    MUSTER_CELL_DUE,
    MUSTER_CELL_RUNNING,
    MUSTER_CELL_OFF,
    MUSTER_CELL_NO_EFFECT, /* in any of its tries */
    MUSTER_CELL_UNJUDGED,  /* a check could not decide, or a drill's demand did not apply */
    MUSTER_CELL_PASSED,
    MUSTER_CELL_FAILED,
    MUSTER_CELL_STATES,
};

/* Cells run in this order. The search gets no input during the first tier, the "first pass". */
enum muster_cell_tier {
    MUSTER_OPENING,
    MUSTER_ROUTINE,
    MUSTER_SECONDARY,
    MUSTER_RARE,
    MUSTER_LAST, /* a dependency's own files, and what would probably repeat a failure */
    MUSTER_TIERS,
};

/* One fault of a run can repair the damage of another, or break the call that would show it. So a
 * cell that has passed together with others runs once more alone, when no cell is due. */
enum muster_cell_repeat { MUSTER_REPEAT_NONE, MUSTER_REPEAT_DUE, MUSTER_REPEAT_RUNNING };

struct muster_matrix_cell {
    uint16_t row;
    uint8_t pattern, state, tier, repeat;
    bool is_retry;    /* its fault has had no effect once */
    bool runs_alone;
    bool is_costly;   /* its run was stopped for that, so it waits for all cheap cells */
    bool comes_first; /* like its row, and in a column that `opens` */
    bool is_of_first_pass; /* it has begun in the first tier, untried by earlier campaigns */
    uint32_t tried_in; /* the latest campaign of its corpus that has finished it; 0: none */
    uint32_t symptom; /* of its failure: see muster_fuzz_add_failure */
    uint64_t input;   /* the number of its latest; 0: none */
    char enable[96];  /* if it is off: what to write or remove; if it is not judged: why */
};

/* Empty when zeroed. */
struct muster_matrix {
    /* Set before muster_matrix_open: */
    uint64_t baseline; /* the identity of the programs and their checks, in a shard */
    uint32_t shard, shards;
    struct muster_skipped skipped;
    /* The cells that it has tried run last. Its results count only if it has the same `baseline`,
     * as an interrupted shard has. May be null. */
    const struct muster_matrix *earlier;

    bool is_open;
    uint32_t row_count, cell_count;
    uint32_t campaign; /* its number in its corpus, from 1 */
    uint32_t left_out; /* rows that did not fit */
    struct muster_key_set misfits;
    struct muster_member_set dependencies, sql_servers;
    uint32_t step_count;
    char step[MUSTER_MATRIX_STEPS][MUSTER_CALL_SIZE];
    uint64_t inputs;   /* that it has made */
    int64_t lead;      /* of those over its share: see schedule.c */
    uint32_t share;    /* of the latest turn that had any, in percent */
    uint32_t turns[MUSTER_TIERS][MUSTER_PATTERNS_MAX];
    struct muster_matrix_row row[MUSTER_MATRIX_ROWS];
    struct muster_matrix_cell cell[MUSTER_MATRIX_CELLS];
};

/* ---- matrix_rows.c ---- */

/* Add the rows of the baseline, which the guide has learned. */
void muster_matrix_open(struct muster_matrix *m, const struct muster_plan_frame *f,
                        const struct muster_guide *g, const struct muster_operations *seen);
/* Add rows for what the programs have done only after the faults of a plan that passed, and make
 * the drills of the actions that it has started due. Returns how many rows are new. */
uint32_t muster_matrix_learn(struct muster_matrix *m, const struct muster_plan_frame *f,
                             const struct muster_guide *g, const struct muster_plan *p,
                             const struct muster_operations *seen);

/* ---- matrix.c ---- */

/* The cell whose turn is next in t->frame's matrix; null if no cell or repeat is due. */
struct muster_matrix_cell *muster_matrix_next(const struct muster_strategy_turn *t);
/* Fill t->plan for that cell and those that can share its run. If that fails, the cell is no longer
 * due. The plan is repaired afterwards. */
bool muster_matrix_generate(const struct muster_strategy_turn *t, struct muster_matrix_cell *first);

/* Why a run has not judged what a drill may demand; empty if it has. */
struct muster_unjudged_demands {
    char repair[96], progress[96];
    char verdict[200]; /* what any run demands: see judge_abstain */
    bool has_hang; /* a service beside a daemon still had one when it was judged */
};
void muster_demands_review(struct muster_unjudged_demands *ret, const struct muster_world *w);

struct muster_cell_result {
    uint64_t effective; /* see muster_plan_effective; 0 if the run has no verdict */
    bool has_failed;
    bool is_too_costly; /* so the run was stopped */
    uint32_t symptom;
    const char *doubt; /* why it has neither passed nor failed; else empty or null */
    const struct muster_unjudged_demands *unjudged; /* null only if `effective` is 0 */
};
/* Judge the cells of any generated plan, once its run is over or it has been dropped. */
void muster_matrix_judge(struct muster_matrix *m, const struct muster_plan *p,
                         struct muster_cell_result result);

struct muster_matrix_totals {
    uint32_t cells[MUSTER_CELL_STATES];
    uint32_t earlier;     /* of those that are due: an earlier campaign has tried them */
    uint32_t first_pass, first_pass_left; /* without those of other shards, unless it is merged */
    uint32_t inputs_left; /* an estimate for those that are due or running, without the search */
    uint32_t costly_left; /* those of them that have been stopped before */
    uint16_t left_of[MUSTER_PATTERNS_MAX]; /* the others, by pattern */
};
struct muster_matrix_totals muster_matrix_total(const struct muster_matrix *m);

/* ---- matrix_text.c: a line for each cell, to resume a campaign and to merge shards ---- */

/* Null if there is none. */
const struct muster_matrix_cell *muster_matrix_find(const struct muster_matrix *m,
                                                    const char *label, uint32_t pattern);
/* scenario: any number that tells it from others in the same file. */
void muster_matrix_write(FILE *out, const struct muster_matrix *m, uint32_t scenario);
/* Add the cells of that scenario to a matrix that makes no more inputs, and set its `baseline`
 * unless it is open. Other lines are skipped, and so are the cells of unknown patterns. */
void muster_matrix_read(struct muster_matrix *m, const char *text, uint32_t scenario);
/* Make the cells of a matrix that was read from a corpus due. They only keep their turns. */
void muster_matrix_keep_order_only(struct muster_matrix *m);

#endif
