/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the scenario that a trace carries in its header. */
#include "core/banned.h"

#include "core/base/text.h"
#include "sim/scenario/stored/relocate.h"
#include "sim/trace/trace.h"

/* Let messages refer to the sources in the trace, because the loader's copies are freed. */
static void keep_marks(const struct muster_trace *t, struct muster_diagnostics *d)
{
    for (uint32_t i = 0; i < d->count; i++) {
        const struct muster_source **at = &d->at[i].mark.source;
        if (*at && (*at)->is_secret) { /* the trace does not have it */
            struct muster_text place = muster_text_in(d->at[i].place, sizeof d->at[i].place);
            muster_text_add(&place, (*at)->path);
            muster_text_add(&place, ":");
            muster_text_add_u64(&place, d->at[i].mark.line);
            *at = NULL;
        }
        for (const struct muster_source *s = t->sources.first; *at && s; s = s->next) {
            if (strcmp(s->path, (*at)->path) == 0) {
                *at = s;
                break;
            }
        }
    }
}

static struct muster_scenario *load_scenario(const struct muster_trace *t,
                                             const struct muster_registry *registry,
                                             struct muster_diagnostics *d)
{
    struct muster_sources sources = {0};
    struct muster_scenario *s = muster_locations_restore(&sources, &t->sources, t->path, d)
                                    ? muster_scenario_load(t->scenario, &sources, registry, d)
                                    : NULL;
    keep_marks(t, d);
    muster_sources_free(&sources); /* empty if the scenario was loaded */
    return s;
}

/* The header must match the scenario. */
static bool header_fits(const struct muster_trace *t, const struct muster_scenario *s,
                        struct muster_diagnostics *d)
{
    bool fits = strcmp(t->process, s->process->name) == 0 && t->members == s->members &&
                t->voters == s->voters;
    for (uint32_t i = 0; fits && i < s->members; i++)
        fits = strcmp(t->names[i], s->names[i]) == 0;
    if (!fits)
        muster_complain_of(
            d, MUSTER_SEVERITY_ERROR, t->path, 1,
            "the header does not match the scenario in the trace: process, members or "
            "voters differ");
    return fits;
}

struct muster_scenario *muster_trace_scenario(const struct muster_trace *t,
                                              const struct muster_registry *registry,
                                              struct muster_diagnostics *d)
{
    struct muster_scenario *s = load_scenario(t, registry, d);
    if (!s || header_fits(t, s, d))
        return s;
    muster_scenario_free(s);
    return NULL;
}
