/* SPDX-License-Identifier: Apache-2.0 */
/* See avoidance.h. */
#include "sim/fuzz/avoidance.h"

#include "sim/fuzz/plan/plan_inside.h"

#define CERTAIN 65536 /* a probability of 1 */
/* A setting with so many false starts is hardly drawn any more, unless all settings fail. Waiting
 * for each of its runs would then leave a campaign with one worker. */
#define TRIALS_MAX 8

static uint32_t victim_of(const struct muster_plan_entry *e, const struct muster_plan_frame *f)
{
    return entry_first_name(e, f->names, f->members);
}

/* The failure rate of some runs. One imagined pass favors the larger sample. */
static int risk_of(const struct muster_avoidance *a, uint64_t runs)
{
    return CERTAIN * __builtin_popcountll(runs & a->failed) / (__builtin_popcountll(runs) + 1);
}

/* Suspect the fault with the highest risk among these runs, if that is over a half. Returns the
 * runs that had it, or 0. */
static uint64_t add_suspect(struct muster_avoidance *a, uint32_t any, uint64_t among)
{
    uint32_t victim = 0, kind = MUSTER_FAULT_NONE;
    int highest = CERTAIN / 2;
    for (uint32_t v = 0; v <= any; v++) {
        for (uint32_t k = 0; k < MUSTER_FAULT_COUNT; k++) {
            const int risk = risk_of(a, a->had[v][k] & among);
            if (risk <= highest)
                continue;
            highest = risk;
            victim = v;
            kind = k;
        }
    }
    a->suspects[victim] |= muster_fault_only(kind);
    return a->had[victim][kind] & among;
}

static void learn_settings(struct muster_avoidance *a, const struct muster_plan *p,
                           bool is_false_start)
{
    a->false_starts += is_false_start;
    for (uint32_t key = 0; key < MUSTER_FUZZ_CHOICES_MAX && p->setting[key] > 0; key++) {
        struct muster_setting_runs *runs = &a->settings[key][p->setting[key]];
        ++*(is_false_start ? &runs->false_starts : &runs->others);
    }
}

/* All settings of a false start are suspects, so each gets further chances to clear itself. */
bool muster_avoidance_rejects(const struct muster_avoidance *a, uint32_t key, uint8_t class,
                              struct muster_random *r)
{
    assert(key < MUSTER_FUZZ_CHOICES_MAX && class <= MUSTER_SETTING_CLASSES);
    const struct muster_setting_runs *runs = &a->settings[key][class];
    return runs->false_starts > runs->others &&
           muster_random_below(r, 2 * (runs->false_starts - runs->others) + 1) > 0;
}

bool muster_avoidance_doubts(const struct muster_avoidance *a, const struct muster_plan *p)
{
    for (uint32_t key = 0; key < MUSTER_FUZZ_CHOICES_MAX && p->setting[key] > 0; key++) {
        const struct muster_setting_runs *runs = &a->settings[key][p->setting[key]];
        if (runs->others <= runs->false_starts && runs->false_starts < TRIALS_MAX)
            return true;
    }
    return false;
}

void muster_avoidance_learn(struct muster_avoidance *a, const struct muster_plan *p,
                            const struct muster_plan_frame *f, uint64_t effective, bool failed)
{
    const uint64_t run = UINT64_C(1) << a->runs++ % MUSTER_AVOIDANCE_RUNS;
    const uint32_t any = f->members + 1;
    learn_settings(a, p, failed && effective == 0);
    for (uint32_t victim = 0; victim <= any; victim++) {
        a->suspects[victim] = 0;
        for (uint32_t kind = 0; kind < MUSTER_FAULT_COUNT; kind++)
            a->had[victim][kind] &= ~run;
    }
    a->failed = failed ? a->failed | run : a->failed & ~run;
    for (; effective != 0; effective &= effective - 1) {
        const struct muster_plan_entry *e = &p->entry[__builtin_ctzll(effective)];
        a->had[victim_of(e, f)][e->fault] |= run;
        a->had[any][e->fault] |= run;
    }
    /* A suspect explains its runs, so the faults that merely accompany it get no blame. */
    for (uint64_t left = UINT64_MAX, explained = a->failed; explained != 0; left &= ~explained)
        explained = add_suspect(a, any, left);
}

static bool is_suspect(const struct muster_avoidance *a, const struct muster_plan_entry *e,
                       const struct muster_plan_frame *f)
{
    return a->failed != 0 &&
           ((a->suspects[victim_of(e, f)] | a->suspects[f->members + 1]) >> e->fault & 1);
}

/* Returns whether there were any. */
static bool remove_suspects(const struct muster_avoidance *a, struct muster_plan *p,
                            const struct muster_plan_frame *f)
{
    const uint32_t before = p->count;
    for (uint32_t i = p->count; i-- > 0;)
        if (is_suspect(a, &p->entry[i], f))
            plan_remove_entries(p, i, i + 1);
    return p->count < before;
}

bool muster_avoidance_apply(const struct muster_avoidance *a, struct muster_plan *p,
                            const struct muster_plan_frame *f, struct muster_random *r)
{
    if (!remove_suspects(a, p, f))
        return true;
    if (p->count == 0 || p->keeps_seed)
        return false;
    for (uint32_t i = 0; i < MUSTER_PLAN_ENTRIES_MAX && p->count < f->bounds.low; i++) {
        plan_add_drawn(p, f, draw_bit(r, p->allowed), r);
        (void)remove_suspects(a, p, f);
    }
    return p->count >= f->bounds.low;
}
