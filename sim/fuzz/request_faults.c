/* SPDX-License-Identifier: Apache-2.0 */
/* Goes through every combination of a kind of request and a fault of the server that has it. */
#include "sim/fuzz/aimed_faults.h"

#define PER_RUN 4 /* more would leave too little time to outlast a timeout, and to recover */

static const struct interruption {
    uint8_t fault;
    const char *error; /* of `answer` */
} interruptions[] = {
    {MUSTER_FAULT_RESET},         {MUSTER_FAULT_ANSWER, "504"},     {MUSTER_FAULT_PAUSE},
    {MUSTER_FAULT_ANSWER, "503"}, {MUSTER_FAULT_PARTITION_ONE_WAY}, {MUSTER_FAULT_CRASH},
    {MUSTER_FAULT_ANSWER, "429"}, {MUSTER_FAULT_SHORT_READS},       {MUSTER_FAULT_RESET_SILENT},
    {MUSTER_FAULT_PARTITION},
};

static bool suits(const struct aim *a, const struct muster_operation *op, uint8_t fault)
{
    return op->is_request && (a->p->allowed >> fault & 1) &&
           muster_member_set_has(plan_members(a->f), op->sample.node) &&
           (fault != MUSTER_FAULT_ANSWER ||
            muster_member_set_has(muster_proxied_nodes(a->f->scenario), op->sample.node));
}

/* Triggers cannot tell the kinds of request on a port apart. The baseline's order does. */
static uint32_t rank_of(const struct muster_operations *all, const struct muster_operation *op)
{
    uint32_t rank = 1;
    for (const struct muster_operation *other = all->at; other < op; other++)
        rank += other->is_request && other->sample.site == op->sample.site;
    return rank;
}

static bool write_keys(const struct aim *a, struct muster_plan_entry *e,
                       const struct muster_occurrence *o, const char *error)
{
    const char *server = a->f->names[o->node];
    switch (e->fault) {
    case MUSTER_FAULT_PARTITION:
    case MUSTER_FAULT_PARTITION_ONE_WAY:
        return entry_partition(e, plan_names(a->f, plan_only(o->node), NULL).at,
                               plan_names(a->f, plan_kind_of(a->f, o->peer), NULL).at);
    case MUSTER_FAULT_RESET_SILENT:
        return ENTRY_SET(e, WORD("reset", server), FLAG("silent", true));
    case MUSTER_FAULT_SHORT_READS:
        return entry_draw_what(e, a->p, a->f, a->r);
    default:
        return ENTRY_SET(e, WORD(muster_fault_names[e->fault], server), WORD("error", error));
    }
}

static void interrupt(const struct aim *a, const struct muster_operation *op,
                      const struct interruption *how)
{
    const muster_dur turn = a->span / PER_RUN;
    const struct plan_period period = {a->from + a->p->count * turn,
                                       draw_length(a->r, turn / 3, turn / 4 * 3)};
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, how->fault, period, a->r);
    struct muster_occurrence o = op->sample;
    if (!e || !write_keys(a, e, &o, how->error))
        return;
    o.after = e->when.at;
    /* These two act on the requests that begin later, and so start one earlier. */
    o.nth = rank_of(&a->g->routine, op) - (STREAM_FAULTS >> how->fault & 1);
    if (o.nth > 0)
        e->when = aim_trigger(&o);
    a->p->count++;
}

bool aim_interrupt_requests(const struct aim *a, uint32_t *next)
{
    const struct muster_operations *all = &a->g->routine;
    const uint32_t kinds = sizeof interruptions / sizeof *interruptions, total = all->count * kinds;
    /* Answers have a pass of their own, because a client that hangs in an earlier fault sends no
     * request to answer. */
    for (; *next < 2 * total && a->p->count < PER_RUN && plan_spare(a->p, a->f) > 0; ++*next) {
        const struct muster_operation *op = &all->at[*next % all->count];
        /* Diagonally, so that a server with many kinds of request soon gets every fault. */
        const struct interruption *how =
            &interruptions[(*next / all->count + rank_of(all, op) - 1) % kinds];
        if ((how->fault == MUSTER_FAULT_ANSWER) == (*next < total) && suits(a, op, how->fault))
            interrupt(a, op, how);
    }
    return a->p->count > 0;
}
