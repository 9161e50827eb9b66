/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the events that a scenario waits for with those that its nodes can emit. */
#include "sim/expected_window.h"
#include "sim/hosts/command/command_process.h"

#include "config/yaml/fields.h"
#include "sim/history/workload.h"
#include "sim/world.h"
#include "trace/line.h"

/* The key that a config lacks to emit the expected event, or null. */
static const char *missing_key(const struct muster_scenario *s,
                               const struct muster_service_config *c,
                               const struct muster_expectation *x)
{
    const int note = x->event - MUSTER_EVENT_NOTE;
    if (note == MUSTER_NOTE_LEADER_ELECTED || note == MUSTER_NOTE_LEADER_LOST)
        return muster_service_can_lead(c) || !x->has_who ? NULL : "leads"; /* else it is linted */
    if (note == MUSTER_SERVICE_JOB_DONE)
        return c->acts ? NULL : "acts";
    if (note == MUSTER_SERVICE_READY)
        return muster_service_is_virtual(s) ? NULL : "time: virtual";
    const char *name =
        note >= MUSTER_SERVICE_EVENT ? muster_line_note(s->process->note_names, x->event) : NULL;
    return name && !muster_field_value(c->events, name) ? "events" : NULL;
}

static bool may_select(const struct muster_scenario *s, const struct muster_expectation *x,
                       uint32_t group)
{
    if (x->has_who && x->who.kind == MUSTER_SELECT_MEMBER)
        return muster_group_of(s, x->who.index) == group;
    return !x->has_who || x->who.kind != MUSTER_SELECT_GROUP || x->who.index == group;
}

static void check_expectation(const struct muster_scenario *s, const struct muster_expectation *x,
                              struct muster_diagnostics *d)
{
    const struct muster_service_config *c;
    const char *key = NULL;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++) {
        if (!may_select(s, x, c->group))
            continue;
        key = missing_key(s, c, x);
        if (!key)
            return;
    }
    assert(key);
    muster_refuse(d, x->mark,
                  "these nodes never emit this event; set '%s' in their config or group", key);
}

void service_check_expectations(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    for (uint32_t i = 0; i < s->expect_count; i++)
        if (s->expect[i].kind == MUSTER_EXPECT_EVENT)
            check_expectation(s, &s->expect[i], d);
}

/* who: null stands for any node. */
static bool awaits(const struct muster_scenario *s, const struct muster_selector *who,
                   uint32_t node)
{
    if (who && who->kind == MUSTER_SELECT_MEMBER)
        return who->index == node;
    if (who && who->kind == MUSTER_SELECT_GROUP)
        return who->index == muster_group_of(s, node);
    for (uint32_t i = 0; muster_service_config_at(s, i); i++)
        if (muster_service_config_at(s, i)->ready.is_given)
            return false;
    return true;
}

bool service_awaits_ready(const struct muster_world *w, uint32_t node, muster_time now)
{
    const uint16_t kind = MUSTER_EVENT_NOTE + MUSTER_SERVICE_READY;
    const struct muster_scenario *s = muster_world_scenario(w);
    const struct muster_doc *script =
        muster_field_value(muster_doc_get(s->root, "cluster"), "script");
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->when == kind && e->at <= now && awaits(s, e->has_of ? &e->of : NULL, node))
            return true;
    }
    for (uint32_t i = 0; i < s->expect_count; i++) {
        const struct muster_expectation *x = &s->expect[i];
        if (x->window && x->window->event == kind &&
            awaits(s, x->window->has_who ? &x->window->who : NULL, node))
            return true;
        if (x->kind == MUSTER_EXPECT_EVENT && x->event == kind &&
            awaits(s, x->has_who ? &x->who : NULL, node))
            return true;
    }
    return ((s->workload && s->workload->when == kind) ||
            (script && strstr(script->text, "node_ready"))) &&
           awaits(s, NULL, node);
}
