/* SPDX-License-Identifier: Apache-2.0 */
/* See verb_helpers.h. */
#include "sim/verbs/verb_helpers.h"

#include "sim/document/document_parts.h"
#include "sim/match/config_names.h"

#include <stdio.h>

#define TEXT_MAX 255

uint32_t read_subjects(struct loader *l, const struct muster_doc *,
                       const struct muster_doc *value, struct muster_entry *e)
{
    load_selection(l, value, false, &e->who);
    return 1;
}

void take_subjects(struct loader *l, const struct muster_doc *node, const char *key,
                   enum muster_select_kind otherwise, struct muster_selection *who)
{
    const struct muster_doc *named = muster_field_value(node, key);
    if (named) {
        load_selection(l, named, false, who);
        return;
    }
    *who = selection_of(l, (struct muster_selector){otherwise, 0});
}

void take_owners(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    bool waits = muster_field_value(node, "when") || muster_field_value(node, "whenever");
    take_subjects(l, node, muster_field_value(node, "on") || waits ? "on" : "of", MUSTER_SELECT_ALL,
                  &e->who);
}

const char *take_line(struct loader *l, const struct muster_doc *node, const char *otherwise)
{
    char text[TEXT_MAX + 1];
    if (!node || muster_doc_text(node, text, sizeof text, l->d) != 0)
        return otherwise;
    return node->text;
}

/* After an error in one config, the loader skips others. */
static bool is_skipped_config(const struct loader *l, const char *name)
{
    const struct muster_doc *cluster = l->cluster;
    const struct muster_doc *group = muster_doc_child(muster_doc_get(cluster, "groups"), 0);
    while (group && !muster_doc_get(muster_doc_get(group, "configs"), name))
        group = group->next;
    return l->d->errors > 0 && (group || muster_doc_get(muster_doc_get(cluster, "configs"), name));
}

uint32_t take_config(struct loader *l, const struct muster_doc *node)
{
    const struct muster_doc *config = muster_field_value(node, "config");
    char name[32] = "";
    if (!config || muster_doc_text(config, name, sizeof name, l->d) != 0)
        return 0;
    const uint32_t index = config_named(l->s, muster_text_bytes(name));
    if (index != MUSTER_ANY)
        return 1 + index;
    if (is_skipped_config(l, name))
        return 0;
    COMPLAIN(l, config->mark,
             "there is no config '%s'; give the scenario cluster: {configs: {%s: {…}}}", name,
             name);
    return 0;
}

bool has_before(const struct muster_scenario *s, uint32_t entry, enum muster_verb_kind verb)
{
    const struct muster_entry *later = &s->timeline[entry];
    const muster_time latest =
        later->when == 0 ? later->at : later->until > 0 ? later->until : MUSTER_NEVER;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (i != entry && e->verb == verb && e->at <= latest)
            return true;
    }
    return false;
}

void tell_process(struct muster_world *w, uint32_t p, enum muster_verb verb, const char *text,
                  const char *more)
{
    char data[512];
    struct muster_text t = muster_text_in(data, sizeof data);
    muster_text_add(&t, text ? text : "");
    if (more) {
        muster_text_add(&t, " ");
        muster_text_add(&t, more);
    }
    struct event *e = process_input(w, p, w->now, MUSTER_IN_COMMAND, 0, w->numbers);
    e->arg[0] = verb;
    world_data(w, e, muster_text_written(&t));
}

uint32_t tell_order(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    tell_process(w, p, e->order.verb, e->order.text, e->order.more);
    return p;
}
