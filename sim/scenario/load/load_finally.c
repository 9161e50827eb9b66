/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the keys `finally` and `recovery`. */
#include "sim/scenario/load/load_finally.h"

#include "sim/document/search_keys.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/scenario/stored/migration.h"

#include <ctype.h>

const struct muster_field muster_finally_fields[] = {
    FIELD("on", WHO, "nodes or groups that run the command, one after another",
          .otherwise = "the first node", .example = "n1"),
    FIELD("run", SCALAR, "the program and its arguments", .form = MUSTER_FIELD_LIST,
          .otherwise = "the program of an idle group", .example = "[pytest, checks/]"),
    FIELD("run", TEXT, "the name of one of `cluster.commands`"),
    FIELD("within", TIME, "a failing command is retried for this long",
          INTO(muster_entry, lasts), .least = 1, .most = TIME_MAX, .otherwise = "one attempt"),
    FIELD("timeout", TIME, "an attempt is killed, and has failed, after this time",
          INTO(muster_entry, exec.timeout), .least = 1, .most = TIME_MAX,
          .otherwise = "the time for `recovery`, and at least `within`"),
    {0},
};

const struct muster_doc *load_command_words(struct loader *l, const struct muster_doc *run)
{
    const struct muster_doc *words =
        run->kind == MUSTER_NODE_SCALAR ? muster_field_value(l->commands, run->text) : run;
    if (!words)
        COMPLAIN(l, run->mark,
                 "'%.60s' is not in 'cluster.commands'; write a command as a list, such as "
                 "[./migrate, up]",
                 run->text);
    return words;
}

/* A role could match no node, or another one at each attempt. */
void load_fixed_nodes(struct loader *l, const struct muster_doc *on, const char *subject,
                      struct muster_selection *who)
{
    *who = selection_of(l, (struct muster_selector){MUSTER_SELECT_MEMBER, 0});
    if (!on || !load_selection(l, on, false, who))
        return;
    for (uint32_t i = 0; i < who->count; i++) {
        const enum muster_select_kind kind = who->at[i].selector.kind;
        if (kind != MUSTER_SELECT_MEMBER && kind != MUSTER_SELECT_GROUP &&
            kind != MUSTER_SELECT_ALL)
            COMPLAIN(l, on->mark, "%s runs on nodes, groups or 'all', not on a role", subject);
    }
}

static void load_check(struct loader *l, const struct muster_doc *item, struct muster_entry *e)
{
    *e = (struct muster_entry){.mark = item->mark, .text = render(l, item), .verb = MUSTER_DO_EXEC};
    if (!muster_fields_read(muster_finally_fields, item,
                            "a mapping such as {on: n1, run: [./check]}", e, l->d))
        return;
    const struct muster_doc *run = muster_field_value(item, "run");
    e->exec.words = run ? load_command_words(l, run) : NULL;
    if (e->exec.timeout == 0)
        e->exec.timeout = muster_time_max(e->lasts, recovery_wait_limit(l->s));
    load_fixed_nodes(l, muster_field_value(item, "on"), "a final check", &e->who);
}

/* A time begins with a digit, and no name does. Returns whether the node is meant as one. */
static bool load_time_to_recover(struct loader *l, const struct muster_doc *node)
{
    muster_dur time = 0;
    if (!node->text || !isdigit((unsigned char)node->text[0]) ||
        find_member(l->s, node->text) != MUSTER_ANY)
        return false;
    if (muster_doc_duration(node, MUSTER_SECOND, TIME_MAX, false, &time, l->d) == 0)
        l->s->recovery_within = time;
    return true;
}

static void load_survivors(struct loader *l, const struct muster_doc *list)
{
    uint32_t count = 0;
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        struct muster_selection who = {};
        if (load_time_to_recover(l, one))
            continue;
        count++;
        if (load_selection(l, one, false, &who) &&
            (!one->text || (who.at->selector.kind != MUSTER_SELECT_MEMBER &&
                            who.at->selector.kind != MUSTER_SELECT_GROUP)))
            COMPLAIN(l, list->mark, "'recovery' lists nodes or groups by name, or is true");
    }
    if (count == 0)
        COMPLAIN(l, list->mark, "list at least one node, or write 'recovery: false'");
}

static void load_recovery(struct loader *l, const struct muster_doc *root)
{
    struct muster_scenario *s = l->s;
    const struct muster_doc *node = muster_field_value(root, "recovery");
    const bool applies = muster_recovery_applies(root);
    bool is_required = true;
    s->recovery_within = muster_old_recovery_time(s);
    if (node && node->kind == MUSTER_NODE_SEQUENCE)
        load_survivors(l, node);
    else if (node && !load_time_to_recover(l, node) &&
             muster_doc_boolean(node, &is_required, &(struct muster_diagnostics){}) != 0)
        COMPLAIN(l, node->mark, "'recovery' is a time such as 10m, false, or a list of nodes");
    const bool is_default = applies && !muster_only_runs_suite(root) &&
                            muster_host_of(s)->capabilities & MUSTER_HOST_VIRTUAL_TIME;
    if (!node && !s->tolerance && !is_default)
        return;
    s->recovery = is_required ? MUSTER_RECOVERY_REQUIRED : MUSTER_RECOVERY_WAIVED;
    if (node && is_required && !applies && !muster_host_of(s)->script_suffix && !s->rules)
        COMPLAIN(l, node->key_mark,
                 "'recovery' needs 'process: command', a Lua script, or a 'workload' with "
                 "'clients'; otherwise name a property under 'eventually'");
}

void load_finally(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *list =
        muster_field_part(muster_scenario_fields, root, "finally", l->d);
    load_recovery(l, root); /* for the default timeout */
    if (list && list->first && !muster_host_of(l->s)->check_recovery) {
        COMPLAIN(l, list->key_mark, "'finally' needs 'process: command' with 'time: virtual'");
    } else if (list && list->first) {
        struct muster_entry *all = muster_memory_take(&l->memory, list->children * sizeof *all);
        for (const struct muster_doc *item = list->first; item; item = item->next)
            load_check(l, item, &all[l->s->final_count++]);
        l->s->finals = all;
    }
}
