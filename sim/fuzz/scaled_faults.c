/* SPDX-License-Identifier: Apache-2.0 */
/* Single faults that fit the baseline: its time scales, and the resources that it uses. */
#include "sim/fuzz/adaptive.h"
#include "sim/fuzz/plan/plan_inside.h"

#include <inttypes.h>

#define RATE_MIN       256 /* bytes a second */
#define REORDER_FACTOR 10 /* a reordered datagram takes up to so many times the latency */
#define LISTED_MAX     312 /* bytes of names that leave space for the other side of a partition */

muster_fault_set plan_relevant(const struct muster_plan *p, const struct muster_plan_frame *f)
{
    const struct muster_baseline *b = f->baseline;
    muster_fault_set unused = b->uses_health ? 0 : FAULT(HEALTH);
    if (!b->uses_store)
        unused |= STORE_FAULTS | (f->real_programs ? 0 : FAULT(RESET) | FAULT(RESET_SILENT));
    if (f->real_programs && !b->sends && !b->uses_store)
        unused |= NETWORK_FAULTS | STREAM_FAULTS;
    if (!b->uses_disk)
        unused |= DISK_FAULTS;
    if (muster_member_set_count(b->lookups.clients) == 0)
        unused |= FAULT(DNS);
    const muster_fault_set relevant = p->allowed & (~unused | f->bounds.often_kinds);
    return relevant ? relevant : p->allowed;
}

/* Nodes are of one kind if their names differ only in a final number, as those of a group do. */
static size_t stem_length(const char *name)
{
    size_t length = strlen(name);
    while (length > 0 && name[length - 1] >= '0' && name[length - 1] <= '9')
        length--;
    return length;
}

struct muster_member_set plan_kind_of(const struct muster_plan_frame *f, uint32_t node)
{
    struct muster_member_set kind = {{0}};
    const size_t length = stem_length(f->names[node]);
    for (uint32_t i = 0; i < f->members; i++)
        if (stem_length(f->names[i]) == length && memcmp(f->names[i], f->names[node], length) == 0)
            muster_member_set_add(&kind, i);
    return kind;
}

struct plan_scalar plan_name_kind(const struct muster_plan_frame *f, uint32_t node)
{
    if (node >= f->members)
        return plan_format("store");
    const bool is_alone = muster_member_set_count(plan_kind_of(f, node)) == 1;
    const char *group = f->scenario->groups[muster_group_of(f->scenario, node)].name;
    const int length = (int)stem_length(f->names[node]);
    if (is_alone)
        return plan_format("%s", f->names[node]);
    const bool is_group =
        group && strncmp(group, f->names[node], (size_t)length) == 0 && !group[length];
    return plan_format("%.*s%s", length, f->names[node], is_group ? "" : "*");
}

/* ---- time scales ---- */

muster_dur plan_round_trip(const struct muster_plan_frame *f)
{
    const struct muster_latency *usual = &f->scenario->datagram.latency;
    /* This is too low after a broadcast, whose first answer counts. */
    const muster_dur seen = muster_durations_median(&f->baseline->round_trips);
    return muster_time_max(muster_time_max(seen, usual->min + usual->max),
                           100 * MUSTER_MICROSECOND);
}

muster_dur draw_timeout(const struct muster_plan_frame *f, struct muster_random *r)
{
    const struct muster_durations *d = &f->baseline->timeouts;
    if (d->used == 0 || one_in(r, 8)) /* some timers are only set after a fault */
        return f->base->pace;
    const uint32_t a = draw_bit(r, d->used), b = draw_bit(r, d->used);
    return muster_time_max(d->longest[a > b ? a : b], plan_round_trip(f));
}

muster_dur draw_bounded(const struct muster_plan_frame *f, muster_dur low, muster_dur high,
                        struct muster_random *r)
{
    const muster_dur length = draw_length(r, low, high);
    if (!plan_sets(f, "length"))
        return length;
    return muster_time_min(muster_time_max(length, f->bounds.shortest), f->bounds.longest);
}

/* ---- the network ---- */

struct muster_member_set plan_others(const struct muster_plan_frame *f, uint32_t node)
{
    const bool is_alone = muster_member_set_count(plan_members(f)) == 1;
    return muster_member_set_without(is_alone ? muster_member_set_first(f->members)
                                              : plan_members(f),
                                     plan_only(node));
}

static struct muster_member_set with_their_kinds(const struct muster_plan_frame *f,
                                                 struct muster_member_set nodes)
{
    struct muster_member_set all = {{0}};
    for (uint32_t node = 0; node < f->members; node++)
        if (muster_member_set_has(nodes, node) && !muster_member_set_has(all, node))
            all = muster_member_set_union(all, plan_kind_of(f, node));
    return all;
}

/* The other nodes that these talk to, or may once roles change. Only real programs have any. */
static struct muster_member_set partners_of(const struct muster_plan_frame *f,
                                            struct muster_member_set nodes)
{
    const struct muster_member_set alike = with_their_kinds(f, nodes);
    struct muster_member_set partners = {{0}};
    for (uint32_t node = 0; node < f->members; node++)
        if (muster_member_set_has(alike, node))
            partners = muster_member_set_union(partners, f->baseline->partners[node]);
    return muster_member_set_without(with_their_kinds(f, partners), nodes);
}

/* A cut of unused links would disturb nothing, so it moves to used ones. */
static struct muster_member_set find_far_side(const struct muster_plan_frame *f,
                                              struct muster_member_set side,
                                              struct muster_member_set others)
{
    if (!f->real_programs || f->baseline->uses_store)
        return others;
    const struct muster_member_set partners = partners_of(f, side);
    const struct muster_member_set hit = muster_member_set_common(partners, plan_members(f));
    if (muster_member_set_count(partners) == 0 ||
        muster_member_set_count(muster_member_set_common(partners, others)) > 0)
        return others;
    return muster_member_set_count(hit) > 0 ? hit : partners;
}

static struct plan_names name_far_side(const struct muster_plan_frame *f,
                                       struct muster_member_set nodes)
{
    const bool has_store = f->baseline->uses_store || muster_member_set_count(nodes) == 0;
    const char *store = has_store ? "store" : NULL;
    const struct plan_names far = plan_names(f, nodes, store);
    size_t size = 0;
    for (const char *const *name = far.at; *name; name++)
        size += strlen(*name) + 2;
    return size < LISTED_MAX ? far : (struct plan_names){{"all", store}};
}

bool entry_cut(struct muster_plan_entry *e, const struct muster_plan_frame *f,
               struct muster_member_set side, struct muster_member_set others, bool inbound)
{
    const struct plan_names near = plan_names(f, side, NULL);
    const struct plan_names far = name_far_side(f, find_far_side(f, side, others));
    return entry_partition(e, inbound ? far.at : near.at, inbound ? near.at : far.at);
}

bool entry_cut_leader(struct muster_plan_entry *e, const struct muster_plan_frame *f, bool inbound)
{
    const char *const near[] = {"leader", NULL};
    struct plan_names far = {{"followers", f->baseline->uses_store ? "store" : NULL}};
    if (!is_everybody(f)) { /* `followers` would include the spared nodes */
        const struct muster_member_set first = plan_only(f->baseline->leader);
        const struct muster_member_set others =
            find_far_side(f, first, plan_others(f, f->baseline->leader));
        far = name_far_side(f, muster_member_set_union(first, others));
    }
    return entry_partition(e, inbound ? far.at : near, inbound ? near : far.at);
}

/* Cut one link, isolate the node, or give it some company. */
static bool draw_cut(struct muster_plan_entry *e, const struct muster_plan_frame *f, uint32_t node,
                     uint32_t peer, struct muster_random *r)
{
    struct muster_member_set side = plan_only(node), others = plan_others(f, node);
    const unsigned shape = below(r, 4);
    if (shape == 0 && peer != MUSTER_NOBODY)
        others = plan_only(peer);
    for (uint32_t i = 0; shape >= 2 && i < f->members; i++) {
        if (i == peer || !muster_member_set_has(others, i) || !one_in(r, 3))
            continue;
        muster_member_set_remove(&others, i);
        if (shape == 2 && muster_member_set_has(plan_members(f), i)) /* else it reaches both */
            muster_member_set_add(&side, i);
    }
    return entry_cut(e, f, side, others, one_in(r, 2));
}

bool entry_degrade(struct muster_plan_entry *e, const struct muster_plan_frame *f, const char *a,
                   const char *b, struct muster_random *r)
{
    /* Delayed packets must arrive early in the quiet period. */
    const muster_dur limit = f->base->duration / 12, trip = plan_round_trip(f);
    const muster_dur timeout = draw_timeout(f, r);
    const bool is_lossy = strcmp(b, "store") != 0, datagrams = is_lossy && !f->real_programs;
    /* On a fast link with stragglers, a whole exchange can overtake one message. */
    const bool has_stragglers = datagrams && !one_in(r, 4);
    const muster_dur high = muster_time_min(has_stragglers ? draw_length(r, trip / 8, trip)
                                                           : draw_length(r, trip, timeout),
                                            limit);
    bool fits =
        ENTRY_SET(e, FORMAT("link", "%s-%s", a, b),
                  FORMAT("latency", "%s..%s",
                         plan_length(high / 16 / MUSTER_MICROSECOND * MUSTER_MICROSECOND).text,
                         plan_length(high).text));
    if (has_stragglers || one_in(r, 2)) {
        const muster_dur tail = muster_time_min(draw_length(r, timeout / 3, 3 * timeout), limit);
        fits =
            ENTRY_ADD(e,
                      MAP("tail",
                          FORMAT("share", "%u%%", datagrams ? 10 + below(r, 50) : 1 + below(r, 5)),
                          LENGTH("max", tail)));
    }
    if (is_lossy && !one_in(r, 4))
        fits = ENTRY_ADD(e, FORMAT("loss", "%u%%", 1 + below(r, datagrams ? 30 : 10)));
    if (datagrams && one_in(r, 3))
        fits = ENTRY_ADD(e, FORMAT("duplicate", "%u%%", 1 + below(r, 40)));
    if (datagrams && high * REORDER_FACTOR <= limit && one_in(r, 3))
        fits = ENTRY_ADD(e, FORMAT("reorder", "%u%%", 1 + below(r, 50)));
    return fits;
}

bool entry_throttle(struct muster_plan_entry *e, const struct muster_plan_frame *f, uint32_t node,
                    const char *a, const char *b, struct muster_random *r)
{
    /* The rate is the sum over all its links and both directions. */
    const uint64_t rate = muster_time_max(f->baseline->rate[node], RATE_MIN);
    return ENTRY_SET(e, FORMAT("link", "%s-%s", a, b),
                     FORMAT("bandwidth", "%" PRIu64, draw_wide(r, rate / 4, 2 * rate)));
}

/* ---- any fault ---- */

bool entry_hit(struct muster_plan_entry *e, const struct muster_plan *p,
               const struct muster_plan_frame *f, uint32_t node, uint32_t peer,
               struct muster_random *r)
{
    const struct muster_baseline *b = f->baseline;
    const struct muster_member_set others = plan_others(f, node);
    const uint32_t count = muster_member_set_count(others);
    if (peer >= f->members || !muster_member_set_has(others, peer))
        peer = count > 0 ? muster_member_set_at(others, below(r, count)) : MUSTER_NOBODY;
    if (e->fault == MUSTER_FAULT_PARTITION || e->fault == MUSTER_FAULT_PARTITION_ONE_WAY)
        return draw_cut(e, f, node, peer, r);
    if (e->fault == MUSTER_FAULT_LINK) {
        const bool store = peer == MUSTER_NOBODY || (b->uses_store && (!b->sends || one_in(r, 2)));
        if (!store && b->rate[node] > 0 && one_in(r, 3))
            return entry_throttle(e, f, node, f->names[node], f->names[peer], r);
        return entry_degrade(e, f, f->names[node], store ? "store" : f->names[peer], r);
    }
    if (e->fault == MUSTER_FAULT_STORE_EVICT && b->key_count > 0)
        return ENTRY_SET(e, WORD("store", "evict"), QUOTED("key", b->key[below(r, b->key_count)]));
    struct muster_plan_frame aimed = *f;
    aimed.bounds.named = plan_only(node);
    return entry_draw_what(e, p, &aimed, r);
}
