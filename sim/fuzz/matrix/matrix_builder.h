/* SPDX-License-Identifier: Apache-2.0 */
/* What the files that derive a matrix's rows share. matrix_builder.h, matrix.h and patterns.h are
 * one mechanism. */
#ifndef MUSTER_SIM_FUZZ_MATRIX_MATRIX_BUILDER_H
#define MUSTER_SIM_FUZZ_MATRIX_MATRIX_BUILDER_H

#include "sim/fuzz/patterns.h"

#define ROUTINE_COUNT 3 /* fewer occurrences on a node are rare */

struct builder {
    struct muster_matrix *m;
    struct aim a;
    const struct muster_operations *seen;
    struct muster_left_out left_out[MUSTER_PLAN_REASONS];
    struct muster_random random; /* of `a`; no row or cell depends on it */
    bool is_own;                 /* no other shard knows its rows */
};

/* ---- matrix_rows.c ---- */

bool rows_have(const struct muster_matrix *m, const char *label);
/* Nothing happens if the label exists. A row without cells stays, for the search and for that. */
void rows_add(const struct builder *b, struct muster_matrix_row row, const char *label);
/* The node may be MUSTER_PEER_STORE. */
bool rows_may_hit(const struct builder *b, uint32_t node);

/* ---- call_rows.c ---- */

bool calls_only_runs_commands(const struct muster_plan_frame *f, uint32_t node);
bool calls_is_routine(const struct builder *b, const struct muster_call_kind *call);
/* Servers that a program uses, and that the workload does not address itself. */
struct muster_member_set calls_find_dependencies(const struct builder *b);
/* A call's row without its timing, and its label. */
struct muster_matrix_row calls_row_of(const struct builder *b, const struct muster_call_kind *call);
struct plan_scalar calls_label_of(const struct builder *b, const struct muster_call_kind *call);
/* These add the rows of the baseline. */
void calls_add_links(const struct builder *b);
void calls_add_routine(const struct builder *b);
void calls_add_first(const struct builder *b);

#endif
