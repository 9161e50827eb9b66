/* SPDX-License-Identifier: Apache-2.0 */
/* work: items are submitted. */
#include "sim/musterd/musterd.h"
#include "sim/verbs/verb_helpers.h"

#include <string.h>

#define WORD "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

static const struct muster_field item_fields[] = {
    FIELD("id", TEXT, "letters, digits, '_', '-', '.' and ':'", .required = true),
    FIELD("action", TEXT, "what runs", .required = true),
    FIELD("idempotent", BOOLEAN, "may be rerun if its outcome is unknown",
          INTO(muster_entry, work.idempotent)),
    FIELD("params", TEXT, "handed to the action"),
    {0},
};

static const struct muster_field work_fields[] = {
    FIELD("on", WHO, "where it is submitted", .otherwise = "`leader`"),
    {0},
};

static uint32_t read_work(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_doc *id = muster_field_value(value, "id"),
                            *action = muster_field_value(value, "action");
    if (!muster_fields_read(item_fields, value, "an item such as {id: a, action: safe_mode}", e,
                            l->d))
        return 1;
    e->work.id = take_line(l, id, "");
    e->work.action = take_line(l, action, "");
    e->work.params = take_line(l, muster_field_value(value, "params"), NULL);
    if (e->work.id[strspn(e->work.id, WORD "-.:")])
        COMPLAIN(l, id->mark, "'%.40s' is no id of an item: letters, digits, '_', '-', '.', ':'",
                 e->work.id);
    else if (action)
        check_action(l, action, NULL);
    take_subjects(l, node, "on", MUSTER_SELECT_LEADER, &e->who);
    return 1;
}

static void warn_of_work(const struct muster_scenario *s, uint32_t entry,
                         struct muster_diagnostics *d)
{
    if (own_config(s) && own_config(s)->work_items == 0)
        WARN(d, s->timeline[entry].mark,
             "the nodes take no work; give them config: {work_items: 64}");
}

/* Ids are told apart by the round, and by the node where one entry is for several. */
static uint32_t submit(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const struct entry_state *state = &w->entry[e - w->scenario->timeline];
    char text[512];
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_text_add(&t, "id=");
    muster_text_add(&t, e->work.id);
    if (e->count > 1)
        muster_text_add_number(&t, ".", state->rounds);
    if (state->count > 1) {
        muster_text_add(&t, ".");
        if (t.length - strlen("id=") + strlen(w->process[p].name) <= MUSTER_NAME_MAX)
            muster_text_add(&t, w->process[p].name);
        else
            muster_text_add_u64(&t, p + 1);
    }
    muster_text_add(&t, " action=");
    muster_text_add(&t, e->work.action);
    muster_text_add(&t, e->work.idempotent ? " idempotent=yes" : " idempotent=no");
    tell_process(w, p, MUSTER_VERB_WORK, text, e->work.params);
    return p;
}

const struct muster_timeline_verb muster_verb_work = {
    .field = FIELD(
        "work", MAPPING,
        "submits a work item (needs `config: {work_items: N}`); repeats add `.1`, "
        "`.2`, … to the id, and an entry for several nodes adds the node's name, "
                   "or its number if that is too long",
        .fields = item_fields, .example = "{id: a, action: safe_mode}"),
    .fields = work_fields,
    .read = read_work,
    .warn = warn_of_work,
    .fault = MUSTER_FAULT_WORK,
    .hits = MUSTER_HITS_RUNNING,
    .act = submit,
};
