/* SPDX-License-Identifier: Apache-2.0 */
/* See forbidden_events.h. */
#include "sim/judge/expect/forbidden_events.h"

#include "sim/match/event_names.h"
#include "trace/failure_evidence.h"

static const struct muster_doc *first_name(const struct muster_scenario *s)
{
    const struct muster_doc *list = muster_doc_get(s->root, "never");
    return list ? list->first : NULL;
}

bool muster_event_is_forbidden(const struct muster_scenario *s, uint16_t kind)
{
    for (const struct muster_doc *name = first_name(s); name; name = name->next)
        if (scenario_event_kind(s, name->text) == kind)
            return true;
    return false;
}

/* The state is the list of kinds, which ends with 0. */
static size_t size(const struct muster_world *w)
{
    const struct muster_doc *list = muster_doc_get(muster_world_scenario(w)->root, "never");
    return ((list ? list->children : 0) + 1) * sizeof(uint16_t);
}

static void init(void *self, const struct muster_world *w)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    uint16_t *kind = self;
    for (const struct muster_doc *name = first_name(s); name; name = name->next)
        *kind++ = scenario_event_kind(s, name->text);
}

static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    const uint16_t *kind = self;
    if (*kind)
        muster_judged(w);
    while (*kind && *kind != r->kind)
        kind++;
    if (!*kind)
        return;
    const bool has_node = r->process != MUSTER_NOBODY;
    const bool has_text = r->kind >= MUSTER_EVENT_NOTE && r->data.size > 0;
    struct muster_evidence e =
        *EVIDENCE(FORBIDDEN_EVENT, .node = has_node ? muster_world_name(w, r->process) : NULL,
                  .subject = scenario_event_name(muster_world_scenario(w), r->kind));
    if (has_text)
        (void)snprintf(e.quote, sizeof e.quote, "%.*s", (int)r->data.size,
                       (const char *)r->data.at);
    muster_violated_with(w, &e, "the forbidden event %s occurred%s%s%s%.*s",
                         scenario_event_name(muster_world_scenario(w), r->kind),
                         has_node ? " on " : "", has_node ? muster_world_name(w, r->process) : "",
                         has_text ? ": " : "", (int)r->data.size,
                         has_text ? (const char *)r->data.at : "");
}

/* The state never changes. */
static void digest(const void *self, const struct muster_world *w, struct muster_digest *d)
{
    (void)self, (void)w, (void)d;
}

const struct muster_property muster_no_forbidden_event = {
    .name = "no_forbidden_event",
    .rule = "no event under `never` occurs",
    .explain = "Checked whenever a scenario has the key `never`, also under the faults that a "
               "search adds, and during the wait for recovery. In contrast, `count: 0` under "
               "`expect` applies only to the written timeline. To forbid a program's line, make "
               "it an event under `events`.",
    .class = MUSTER_SAFETY,
    .traits = MUSTER_HOLDS_IN_LONGER_RUN,
    .size = size,
    .init = init,
    .see = see,
    .digest = digest,
};
