/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out which entries of the timeline have an effect: see entry_effects.h. */
#include "core/base/text.h"
#include "sim/verb.h"
#include "sim/world/timeline/entry_effects.h"

/* The number of packets that an entry could touch so far. */
static uint64_t packets_of(const struct muster_world *w, uint32_t entry)
{
    const struct muster_entry *e = &w->scenario->timeline[entry];
    return muster_verbs[e->verb]->touched(w, e, &w->entry[entry]);
}

void entry_count_from(struct muster_world *w, uint32_t entry)
{
    struct entry_state *state = &w->entry[entry];
    if (!muster_verbs[w->scenario->timeline[entry].verb]->touched)
        return;
    state->counting = true;
    state->before = packets_of(w, entry);
}

void entry_count_to(struct muster_world *w, uint32_t entry)
{
    struct entry_state *state = &w->entry[entry];
    if (!state->counting)
        return;
    state->counting = false;
    state->acted |= packets_of(w, entry) != state->before;
}

void entry_phase_refused(struct muster_world *w, const struct muster_record *r)
{
    const struct muster_scenario *s = w->scenario;
    struct entry_state *latest = NULL;
    for (uint32_t i = 0; i < s->expect_count; i++)
        if (s->expect[i].kind == MUSTER_EXPECT_EVENT && s->expect[i].event == r->kind &&
            s->expect[i].min > 0)
            return;
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (w->entry[i].orders > 0 && muster_text_equal(r->data, s->timeline[i].order.text) &&
            (!latest || w->entry[i].record > latest->record))
            latest = &w->entry[i];
    if (latest)
        latest->acted = --latest->orders > 0;
}

void muster_world_entries(const struct muster_arena *a, uint8_t *deeds)
{
    const struct muster_world *w = (const struct muster_world *)(const void *)a->base;
    assert(a->used >= sizeof *w && w->arena == a);
    for (uint32_t i = 0; i < w->scenario->entry_count; i++) {
        const struct entry_state *state = &w->entry[i];
        bool acted = state->acted || (state->counting && packets_of(w, i) != state->before);
        uint8_t deed = (state->fired ? MUSTER_ENTRY_FIRED : 0) | (acted ? MUSTER_ENTRY_ACTED : 0);
        const struct muster_entry *e = &w->scenario->timeline[i];
        deed |= state->cut_short ? MUSTER_ENTRY_CUT_SHORT : 0;
        deed |= state->skipped ? MUSTER_ENTRY_SKIPPED : 0;
        deed |= e->when && e->count > 1 && state->rounds >= e->count ? MUSTER_ENTRY_REPEATED : 0;
        if (deed & ~deeds[i]) /* other workers add theirs to the same byte */
            __atomic_fetch_or(&deeds[i], deed, __ATOMIC_RELAXED);
    }
}

const char *muster_entry_idle(const struct muster_scenario *s, uint32_t entry, bool fired)
{
    const struct muster_entry *e = &s->timeline[entry];
    const struct muster_timeline_verb *verb = muster_verbs[e->verb];
    if (!fired)
        return e->when ? "its event never happened" : "every run ended before it";
    return verb->idle_of ? verb->idle_of(s, e) : verb->idle;
}

const char *muster_entry_shortfall(const struct muster_entry *e, uint8_t deeds)
{
    const bool moves = e->verb == MUSTER_DO_DNS && e->dns.fault == MUSTER_DNS_MOVE;
    if (deeds & MUSTER_ENTRY_CUT_SHORT && (e->verb == MUSTER_DO_STORE || moves))
        return "cut short: a later change sets the same parameter and replaces this one while it "
               "lasts";
    if (deeds & MUSTER_ENTRY_CUT_SHORT)
        return e->verb == MUSTER_DO_PAUSE
                   ? "cut short: a node starts during this pause, and a new process is not "
                     "paused"
                   : "cut short: a later change sets the same parameter and replaces this one";
    if (deeds & MUSTER_ENTRY_SKIPPED)
        return "events were skipped: an entry does not fire again until its 'for' has ended";
    if (e->when && e->count > 1 && deeds & MUSTER_ENTRY_FIRED && !(deeds & MUSTER_ENTRY_REPEATED))
        return "every run ended before this entry had fired 'count' times";
    return NULL;
}
