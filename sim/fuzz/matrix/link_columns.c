/* SPDX-License-Identifier: Apache-2.0 */
/* The columns that put one fault on a whole link: see columns.h. */
#include "sim/fuzz/matrix/columns.h"
#include "sim/fuzz/services.h"

/* The workload's own link is the one that an isolated server loses. */
const char *check_partition(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(!row->is_load && row->peer != MUSTER_PEER_STORE && column_can_cut(a, row));
}

const char *check_stream(const struct aim *, const struct muster_matrix_row *row)
{
    return column_if(row->has_connection && row->peer != MUSTER_PEER_STORE);
}

const char *check_forgotten(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(row->stays_open && !row->is_load && column_can_cut(a, row));
}

const char *check_http(const struct aim *, const struct muster_matrix_row *row)
{
    return column_if(row->is_http && row->peer != MUSTER_PEER_STORE);
}

void add_link_fault(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    if (c->column->fault != MUSTER_FAULT_SHORT_READS) {
        (void)column_cut_link(a, c->row, c->column->fault, column_part_of_load(a, 2, 18));
        return;
    }
    struct muster_plan_entry *e =
        plan_next_entry(a->p, a->f, c->column->fault, (struct plan_period){a->from, a->span}, a->r);
    const struct muster_member_set ends = muster_member_set_union(
        plan_replicas(a->f, c->row->node), plan_replicas(a->f, c->row->peer));
    a->p->count += e && ENTRY_SET(e, NODES("short_reads", a->f, ends));
}

void add_proxy_errors(const struct cell_turn *c)
{
    static const char *const errors[] = {"503", "504", "429"};
    const struct aim *a = c->a;
    const struct muster_member_set servers = muster_member_set_common(
        plan_kind_of(a->f, c->row->peer), muster_proxied_nodes(a->f->scenario));
    for (uint32_t i = 0; i < sizeof errors / sizeof *errors; i++) {
        struct muster_plan_entry *e = plan_next_entry(
            a->p, a->f, MUSTER_FAULT_ANSWER, column_part_of_load(a, 1 + 6 * i, 6 + 6 * i), a->r);
        a->p->count += e && ENTRY_SET(e, NODES("answer", a->f, servers), WORD("error", errors[i]));
    }
}
