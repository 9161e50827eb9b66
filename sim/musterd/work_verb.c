/* SPDX-License-Identifier: Apache-2.0 */
/* work: items are submitted. */
#include "sim/musterd/claims.h"
#include "sim/musterd/musterd.h"
#include "sim/verbs/verb_helpers.h"

#include <string.h>

#define ID_BYTES "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

static const struct muster_field item_fields[] = {
    FIELD("id", TEXT, "letters, digits, '_', '-', '.' and ':'", .required = true),
    FIELD("action", TEXT, "what runs", .required = true),
    FIELD("idempotent", BOOLEAN, "may be rerun if its outcome is unknown",
          INTO(muster_entry, work.idempotent)),
    FIELD("params", TEXT, "handed to the action"),
    FIELD("wait", TIME,
          "with `action: " MUSTER_WORK_CLAIM "` (a call of `musterctl once`, whose id is the same "
          "on every node): the caller leaves after this long",
          INTO(muster_entry, work.wait), .least = MUSTER_MICROSECOND, .most = 300 * MUSTER_SECOND,
          .otherwise = "no limit"),
    FIELD("period", TIME,
          "with `action: " MUSTER_WORK_CLAIM "`: the job's period, in whole seconds, counted from "
          "the start of the run",
          INTO(muster_entry, work.period), .least = MUSTER_SECOND,
          .most = 100 * 86400 * MUSTER_SECOND, .otherwise = "a single period"),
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
    if (e->work.id[strspn(e->work.id, ID_BYTES "-.:")])
        COMPLAIN(l, id->mark, "'%.40s' is no id of an item: letters, digits, '_', '-', '.', ':'",
                 e->work.id);
    else if (action)
        check_action(l, action, MUSTER_WORK_CLAIM);
    if (musterd_submits_claim(e) && (e->work.idempotent || e->work.params))
        COMPLAIN(l, value->mark, "a claim takes neither 'idempotent' nor 'params'");
    else if (!musterd_submits_claim(e) && (e->work.wait > 0 || e->work.period > 0))
        COMPLAIN(l, value->mark, "'%s' needs 'action: " MUSTER_WORK_CLAIM "'",
                 e->work.wait > 0 ? "wait" : "period");
    else if (e->work.period > 0 && (e->work.period % MUSTER_SECOND || strchr(e->work.id, ':')))
        COMPLAIN(l, value->mark, "'period' needs whole seconds, and an id without ':'");
    take_subjects(l, node, "on", MUSTER_SELECT_LEADER, &e->who);
    return 1;
}

/* The daemon's API refuses such a claim before the core sees it. */
static bool is_refused_claim(const struct muster_config *c, const struct muster_entry *e)
{
    return musterd_submits_claim(e) && c->local;
}

static void warn_of_work(const struct muster_scenario *s, uint32_t entry,
                         struct muster_diagnostics *d)
{
    if (own_config(s) && own_config(s)->work_items == 0)
        WARN(d, s->timeline[entry].mark,
             "the nodes take no work; give them config: {work_items: 64}");
    else if (own_config(s) && is_refused_claim(own_config(s), &s->timeline[entry]))
        WARN(d, s->timeline[entry].mark, "the nodes refuse this claim; it needs Redis");
}

/* Ids are told apart by the round, and by the node where one entry is for several. Claims
 * compete for one id. */
static uint32_t submit(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const struct entry_state *state = &w->entry[e - w->scenario->timeline];
    const bool is_claim = musterd_submits_claim(e);
    if (own_config(w->scenario) && is_refused_claim(muster_world_config_of(w, p), e))
        return p;
    char text[512];
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_text_add(&t, "id=");
    muster_text_add(&t, e->work.id);
    if (e->count > 1)
        muster_text_add_number(&t, ".", state->rounds);
    if (state->count > 1 && !is_claim) {
        muster_text_add(&t, ".");
        if (t.length - strlen("id=") + strlen(w->process[p].name) <= MUSTER_NAME_MAX)
            muster_text_add(&t, w->process[p].name);
        else
            muster_text_add_u64(&t, p + 1);
    }
    if (e->work.period > 0) {
        muster_text_add(&t, ":");
        muster_text_add_hex(&t, e->work.period / MUSTER_SECOND, 0);
        muster_text_add(&t, ":");
        muster_text_add_hex(&t, w->now / e->work.period, 0);
    }
    muster_text_add(&t, " action=");
    muster_text_add(&t, e->work.action);
    muster_text_add(&t, e->work.idempotent ? " idempotent=yes" : " idempotent=no");
    if (is_claim)
        musterd_write_caller(w, p, e->work.wait, &t);
    tell_process(w, p, MUSTER_VERB_WORK, text, e->work.params);
    return p;
}

const struct muster_timeline_verb muster_verb_work = {
    .field = FIELD(
        "work", MAPPING,
        "submits a work item (needs `config: {work_items: N}`); `every` adds `.1`, "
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
