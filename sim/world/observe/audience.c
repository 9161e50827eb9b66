/* SPDX-License-Identifier: Apache-2.0 */
/* Makes audiences and their lists of calls: see audience.h. */
#include "sim/world/observe/audience.h"

static void add_judge(struct judges *set, uint32_t use)
{
    set->bits[use / 64] |= UINT64_C(1) << use % 64;
}

/* ---- audiences ---- */

static void subscribe_property(struct muster_world *w, uint32_t use)
{
    const struct muster_property *p = w->use[use].property;
    for (uint32_t k = 0; p->on && p->on[k].record; k++)
        add_judge(&w->watch[kind_index(p->on[k].kind)], use);
    for (uint32_t k = 0; p->kinds && p->kinds[k]; k++)
        add_judge(&w->watch[kind_index(p->kinds[k])], use);
    for (uint32_t k = 0; !p->on && !p->kinds && k < WATCHED_KINDS; k++)
        add_judge(&w->watch[k], use);
}

/* Null if the arena is full. */
static struct audience *find_audience(struct muster_world *w, uint32_t process)
{
    struct judges judges = {0};
    for (uint32_t i = 0; i < w->use_count; i++) {
        const struct muster_property *p = w->use[i].property;
        if (p->on ? !p->applies || p->applies(w, process) : p->see && w->use[i].in_force)
            add_judge(&judges, i);
    }
    struct audience **a = &w->audience->next;
    while (*a && memcmp(&(*a)->judges, &judges, sizeof judges) != 0)
        a = &(*a)->next;
    if (!*a && (*a = muster_arena_take(w->arena, sizeof **a)))
        (*a)->judges = judges;
    return *a;
}

bool audiences_create(struct muster_world *w)
{
    w->audience = muster_arena_take(w->arena, sizeof *w->audience);
    if (!w->audience)
        return false;
    for (uint32_t i = 0; i < w->use_count; i++) {
        const struct muster_property *p = w->use[i].property;
        add_judge(&w->audience->judges, i);
        if ((p->see || p->on) && w->use[i].in_force)
            subscribe_property(w, i);
    }
    for (uint32_t p = 0; p < w->process_count; p++)
        if (!(w->process[p].audience = find_audience(w, p)))
            return false;
    return true;
}

void audience_renew(struct muster_world *w, uint32_t process)
{
    struct audience *a = find_audience(w, process);
    if (a)
        w->process[process].audience = a;
    else
        world_full(w, MUSTER_FULL_MEMORY, MUSTER_NOBODY, w->arena->size >> 20);
}

/* ---- lists of calls ---- */

static bool wants_tag(const struct muster_property *p, const struct muster_record *r)
{
    if (!p->tags || topic_of(r) < WATCHED_KINDS)
        return true;
    const uint8_t *tag = p->tags;
    while (*tag && *tag != r->tag % TOPIC_TAGS)
        tag++;
    return *tag != 0;
}

static void ask_by_kind(void *, struct muster_world *w, const struct muster_record *r)
{
    muster_property_ask(muster_world_judging(w), w, r);
}

static struct property_call call_of(const struct muster_world *w, uint32_t use,
                                    const struct muster_record *r)
{
    const struct muster_property *p = w->use[use].property;
    const uintptr_t self = (uintptr_t)w->use[use].self;
    if (!p->on)
        return (struct property_call){p->see, self, 0, use};
    const struct muster_on *row = muster_property_row(p, r->kind);
    if (!row || kind_index(r->kind) == WATCHED_KINDS - 1) /* that index stands for many kinds */
        return (struct property_call){ask_by_kind, self, 0, use};
    if (p->per_process == 0)
        return (struct property_call){row->record, self, 0, use};
    if (r->process == MUSTER_NOBODY)
        return (struct property_call){row->record, 0, 0, use};
    assert(p->per_process <= UINT32_MAX);
    return (struct property_call){row->record, self + muster_property_shared(p),
                                  (uint32_t)p->per_process, use};
}

const struct property_call *audience_list_calls(struct muster_world *w, struct audience *a,
                                                const struct muster_record *r)
{
    static const struct property_call none = {0};
    struct property_call found[MUSTER_JUDGED_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < MUSTER_JUDGED_MAX / 64; i++) {
        uint64_t left = w->watch[kind_index(r->kind)].bits[i] & a->judges.bits[i];
        for (; left != 0; left &= left - 1) {
            const uint32_t use = i * 64 + (uint32_t)__builtin_ctzll(left);
            if (wants_tag(w->use[use].property, r))
                found[count++] = call_of(w, use, r);
        }
    }
    if (count == 0)
        return &none;
    struct property_call *calls = muster_arena_take(w->arena, (count + 1) * sizeof *calls);
    if (!calls) {
        world_full(w, MUSTER_FULL_MEMORY, MUSTER_NOBODY, w->arena->size >> 20);
        return &none;
    }
    return memcpy(calls, found, count * sizeof *calls);
}
