/* SPDX-License-Identifier: Apache-2.0 */
/* partition, heal: which ways through the network are blocked. */
#include "sim/verbs/verb_helpers.h"
#include "sim/world/observe/goals.h"
#include "sim/world/timeline/fault_targets.h"

#define SIDES_MAX 16

static const struct muster_field partition_fields[] = {
    FIELD("one_way", BOOLEAN, "only what the first side sends to the others is lost",
          INTO(muster_entry, partition.one_way)),
    {0},
};

static uint32_t read_partition(struct loader *l, const struct muster_doc *node,
                               const struct muster_doc *value, struct muster_entry *e)
{
    static const char example[] = "a list of sides such as [[n1], [n2, n3, store]]";
    muster_fields_load(partition_fields, node, e, l->d);
    if (muster_doc_expect(value, MUSTER_NODE_SEQUENCE, example, l->d) != 0)
        return 1;
    if (value->children < 2 || value->children > SIDES_MAX) {
        COMPLAIN(l, value->mark, "a partition has 2 to %d sides, such as [[n1], [n2, n3, store]]",
                 SIDES_MAX);
        return 1;
    }
    e->partition.side = muster_memory_take(&l->memory, value->children * sizeof *e->partition.side);
    for (const struct muster_doc *side = value->first; side; side = side->next)
        load_selection(l, side, true, &e->partition.side[e->partition.sides++]);
    return 1;
}

/* ---- warnings ---- */

/* Whether a selection has a member in it: all traffic begins or ends at one. */
static bool has_member(const struct muster_selection *side)
{
    for (uint32_t i = 0; i < side->count; i++) {
        if (!side->at[i].is_endpoint || side->at[i].endpoint.kind == MUSTER_AT_MEMBER)
            return true;
    }
    return false;
}

static bool has_replica(const struct muster_selection *side)
{
    for (uint32_t i = 0; i < side->count; i++) {
        if (side->at[i].is_endpoint && side->at[i].endpoint.kind == MUSTER_AT_STORE)
            return true;
    }
    return false;
}

/* Traffic runs between members, from members to all else, and between the store's instances. */
static bool sides_talk(const struct muster_scenario *s, const struct muster_selection *a,
                       const struct muster_selection *b)
{
    if (has_member(a) || has_member(b))
        return true;
    return s->store.replicas > 0 && has_replica(a) && has_replica(b);
}

static void warn_of_partition(const struct muster_scenario *s, uint32_t entry,
                              struct muster_diagnostics *d)
{
    const struct muster_entry *e = &s->timeline[entry];
    bool talk = false, overlap = false;
    for (uint32_t i = 0; i < e->partition.sides; i++) {
        for (uint32_t j = i + 1; j < e->partition.sides; j++) {
            talk = talk || sides_talk(s, &e->partition.side[i], &e->partition.side[j]);
            overlap = overlap || selections_overlap(&e->partition.side[i], &e->partition.side[j]);
        }
    }
    if (!talk)
        WARN(d, e->mark, "this partition separates nothing: its sides have no traffic");
    if (overlap)
        WARN(d, e->mark,
             "one name stands on two sides of this partition, which cannot separate it");
}

/* ---- doing and undoing ---- */

/* A machine whose nodes stand on several sides, as with [[leader], [followers]], is on the side
 * with the fewest nodes, or else the first. */
static uint32_t select_side(struct muster_world *w, const struct muster_entry *e, uint32_t side,
                            uint16_t found[SIDE_MAX])
{
    uint32_t n = select_endpoints(w, &e->partition.side[side], found), nodes[SELECTION_MAX];
    if (!w->scenario->machine)
        return n;
    const uint32_t size = select_processes(w, &e->partition.side[side], nodes);
    for (uint32_t other = 0; other < e->partition.sides; other++) {
        const uint32_t count = select_processes(w, &e->partition.side[other], nodes);
        for (uint32_t i = 0; i < count && (count != size ? count < size : other < side); i++)
            for (uint32_t k = n; k-- > 0;)
                if (found[k] == muster_machine_of(w->scenario, nodes[i]))
                    found[k] = found[--n];
    }
    return n;
}

static void set_sides(struct muster_world *w, const struct muster_entry *e)
{
    uint16_t found[SIDE_MAX];
    uint32_t store_group = UINT32_MAX;
    uint8_t *side =
        w->scratch; /* all sides are resolved before any is set: a selector may ask for them */
    memset(side, UINT8_MAX, w->process_capacity);
    for (uint32_t i = 0; i < e->partition.sides; i++) {
        uint32_t n = select_side(w, e, i, found);
        for (uint32_t k = 0; k < n; k++) {
            if (found[k] < w->process_count)
                side[found[k]] = (uint8_t)i;
            else if (found[k] == endpoint_of_store(w, w->store.master))
                store_group = i;
        }
    }
    for (uint32_t p = 0; p < w->process_capacity; p++)
        w->side[p] = side[muster_machine_of(w->scenario, p)];
    w->sides = e->partition.sides;
    w->store_group = store_group;
}

static uint32_t cross(const uint16_t *a, uint32_t na, const uint16_t *b, uint32_t nb,
                      uint16_t *pairs, uint32_t count)
{
    for (uint32_t i = 0; i < na; i++)
        for (uint32_t j = 0; j < nb; j++) {
            pairs[count++] = a[i];
            pairs[count++] = b[j];
        }
    return count;
}

static bool begin_partition(struct muster_world *w, const struct muster_entry *e,
                            struct entry_state *state)
{
    uint16_t a[SIDE_MAX], b[SIDE_MAX];
    uint16_t *pairs = (uint16_t *)(void *)w->scratch;
    uint32_t count = 0;
    for (uint32_t i = 0; i < e->partition.sides; i++) {
        uint32_t na = select_side(w, e, i, a);
        for (uint32_t j = 0; j < e->partition.sides; j++) {
            if (i == j || (e->partition.one_way && i > 0))
                continue;
            uint32_t nb = select_side(w, e, j, b);
            assert((count + 2 * na * nb) * sizeof *pairs <= SCRATCH);
            count = cross(a, na, b, nb, pairs, count);
        }
    }
    entry_remember(w, state, pairs, count);
    uint32_t cut_off[SELECTION_MAX];
    const uint32_t victims = select_cut_off(w, e, cut_off);
    set_sides(w, e);
    if (victims > 0)
        entry_bind(w, e, cut_off[0]);
    if (victims > 1 && e->binding != MUSTER_ANY)
        muster_remark(w, false, "the partition in line %u cuts off %u nodes, and `as` names only "
                                "the first of them", e->mark.line, victims);
    for (uint32_t i = 0; i < state->count; i += 2)
        network_block(w, state->found[i], state->found[i + 1]);
    return count > 0;
}

static void end_partition(struct muster_world *w, const struct muster_entry *,
                          struct entry_state *state)
{
    for (uint32_t i = 0; i < state->count; i += 2)
        network_unblock(w, state->found[i], state->found[i + 1], false);
}

static uint64_t stopped_packets(const struct muster_world *w, const struct muster_entry *,
                                const struct entry_state *state)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < state->count; i += 2)
        sum += w->traffic[way(w, state->found[i], state->found[i + 1])].stopped;
    return sum;
}

static enum muster_fault partition_fault(const struct muster_entry *e)
{
    return e->partition.one_way ? MUSTER_FAULT_PARTITION_ONE_WAY : MUSTER_FAULT_PARTITION;
}

const struct muster_timeline_verb muster_verb_partition = {
    .field = FIELD("partition", WHO,
                   "partitions the network; unlisted nodes keep all links; `for` ends it",
                   .form = MUSTER_FIELD_LIST, .least = 2, .most = SIDES_MAX,
                   .example = "[[n1], [n2, n3, store]]"),
    .fields = partition_fields,
    .read = read_partition,
    .warn = warn_of_partition,
    .fault_of = partition_fault,
    .begin = begin_partition,
    .end = end_partition,
    .touched = stopped_packets,
    .idle = "nothing was sent from one side to another meanwhile",
};

/* ---- heal ---- */

static uint32_t read_heal(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_entry *e)
{
    bool heals = false;
    (void)node, (void)e;
    if (muster_doc_boolean(value, &heals, l->d) == 0 && !heals)
        COMPLAIN(l, value->mark, "'heal' can only be true");
    return 1;
}

static void warn_of_heal(const struct muster_scenario *s, uint32_t entry,
                         struct muster_diagnostics *d)
{
    if (!has_before(s, entry, MUSTER_DO_PARTITION))
        WARN(d, s->timeline[entry].mark, "'heal' with no partition before it");
}

static bool heal(struct muster_world *w, const struct muster_entry *, struct entry_state *state)
{
    state->acted |= w->blocked_ways > 0;
    for (uint32_t i = 0; i < w->scenario->entry_count; i++) {
        if (w->scenario->timeline[i].verb != MUSTER_DO_PARTITION)
            continue;
        entry_count_to(w, i);
        entry_remember(w, &w->entry[i], NULL, 0); /* its own end must not lift a later one */
    }
    for (uint32_t from = 0; from < w->endpoints; from++)
        for (uint32_t to = 0; to < w->endpoints; to++)
            network_unblock(w, from, to, true);
    return true;
}

const struct muster_timeline_verb muster_verb_heal = {
    .field = FIELD("heal", BOOLEAN, "`true`: every partition ends"),
    .read = read_heal,
    .warn = warn_of_heal,
    .fault = MUSTER_FAULT_HEAL,
    .begin = heal,
    .idle = "nothing was cut off",
};
