/* SPDX-License-Identifier: Apache-2.0 */
/* Faults that break what properties take for granted, where the scenario does not give it up. */
#include "sim/scenario/load/scenario_inside.h"
#include "sim/verb.h"

#include <stdio.h>

/* Whether an entry is about a member, as far as can be told: a role may be anybody's. */
static bool is_about(const struct muster_selection *who, uint32_t member)
{
    for (uint32_t i = 0; i < who->count; i++) {
        const struct muster_selector *one = &who->at[i].selector;
        if (one->kind != MUSTER_SELECT_MEMBER || one->index == member || member == MUSTER_ANY)
            return true;
    }
    return false;
}

bool drifts_too_far(const struct muster_scenario *s, uint32_t member, int32_t ppm)
{
    const struct muster_system *system = muster_system_of(s);
    if (!system->max_drift_ppm)
        return false;
    int64_t most = system->max_drift_ppm(s->config);
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->verb != MUSTER_DO_RESTART || e->restart.config == 0 || !is_about(&e->who, member))
            continue;
        const int64_t allowed = system->max_drift_ppm(s->configs[e->restart.config - 1]);
        most = allowed > most ? allowed : most;
    }
    return ppm > most || -(int64_t)ppm > most;
}

uint32_t target_breaks(const struct muster_target_config *t)
{
    return t->fences && t->deduplicates ? 0 : MUSTER_ASSUME_FENCING;
}

static uint32_t entry_breaks(const struct muster_scenario *s, const struct muster_entry *e)
{
    const struct muster_timeline_verb *v = muster_verbs[e->verb];
    return v->breaks ? v->breaks(s, e) : 0;
}

uint32_t muster_scenario_breaks(const struct muster_scenario *s)
{
    uint32_t broken = 0;
    for (uint32_t i = 0; i < s->entry_count; i++)
        broken |= entry_breaks(s, &s->timeline[i]);
    for (uint32_t i = 0; i < s->members; i++)
        broken |= drifts_too_far(s, i, s->clock[i].drift_ppm) ? MUSTER_ASSUME_DRIFT : 0;
    for (uint32_t i = 0; i < s->target_count; i++)
        broken |= target_breaks(&s->target[i]);
    return broken;
}

/* A property that is judged here and takes it for granted; null: it does not matter. */
static const struct muster_property *who_needs(const struct muster_scenario *s, uint32_t broken)
{
    for (uint32_t i = 0; i < s->property_count; i++) {
        const struct muster_property *p = s->properties[i].property;
        if ((p->assumes & broken) && (p->assumes & ~s->assumptions) == 0)
            return p;
    }
    return NULL;
}

/* Says it, unless the scenario has a word of its own on that assumption, whatever it is, or no
 * property here needs it. */
static void warn(const struct muster_scenario *s, uint32_t broken, struct muster_mark mark,
                 const char *what, struct muster_diagnostics *d)
{
#define X(id, name, what) name,
    static const char *const names[] = {MUSTER_ASSUMPTIONS(X)};
#undef X
    const struct muster_property *p = who_needs(s, broken & s->assumptions);
    uint32_t bit = 0;
    while (!(broken >> bit & 1))
        bit++;
    if (!p || s->expect_failure ||
        muster_doc_get(muster_doc_get(s->root, "assumptions"), names[bit]))
        return;
    muster_complain(
        d, MUSTER_SEVERITY_WARNING, mark,
        "%s breaks what '%s' takes for granted: it may be violated without a bug; write "
        "'assumptions: {%s: false}', or true if it is to hold all the same",
        what, p->name, names[bit]);
}

static struct muster_mark mark_in(const struct muster_scenario *s, const char *section,
                                  const char *key)
{
    const struct muster_doc *one = muster_doc_get(muster_doc_get(s->root, section), key);
    return one ? one->key_mark : (struct muster_mark){s->sources.first, 0, 0};
}

void lint_assumptions(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    static const char *const whats[] = {"this clock", "this loss", "this twin", "this target"};
    char what[80];
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const uint32_t broken = entry_breaks(s, &s->timeline[i]);
        for (uint32_t bit = 0; bit < sizeof whats / sizeof *whats; bit++) {
            if (broken >> bit & 1)
                warn(s, broken, s->timeline[i].mark, whats[bit], d);
        }
    }
    for (uint32_t i = 0; i < s->members; i++) {
        snprintf(what, sizeof what, "the drift of %s", s->names[i]);
        if (drifts_too_far(s, i, s->clock[i].drift_ppm))
            warn(s, MUSTER_ASSUME_DRIFT, mark_in(s, "clocks", s->names[i]), what, d);
    }
    for (uint32_t i = 0; i < s->target_count; i++) {
        snprintf(what, sizeof what, "target '%s'", s->target[i].name);
        if (target_breaks(&s->target[i]))
            warn(s, MUSTER_ASSUME_FENCING, mark_in(s, "targets", s->target[i].name), what, d);
    }
}
