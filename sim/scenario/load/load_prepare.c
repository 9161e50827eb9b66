/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the key `prepare`: see load_prepare.h. */
#include "sim/scenario/load/load_prepare.h"

#include "sim/history/http_request.h"
#include "sim/scenario/load/load_finally.h"
#include "sim/stretch.h"

/* A preparation takes an unknown part of `duration`, so faults end a fixed time before that. */
#define AFTER_FAULTS (4 * MUSTER_SECOND)

const struct muster_field muster_prepare_fields[] = {
    FIELD("on", WHO, "nodes or groups that run the step, one after another",
          .otherwise = "the first node", .example = "n1"),
    FIELD("run", SCALAR, "the program and its arguments", .form = MUSTER_FIELD_LIST,
          .otherwise = "the program of an idle group", .example = "[sh, create-user.sh]"),
    FIELD("run", TEXT, "the name of one of `cluster.commands`"),
    FIELD("run", MAPPING, "an HTTP request", .fields = muster_request_fields),
    FIELD("timeout", TIME, "an attempt is killed, and repeated, after this time",
          INTO(muster_entry, exec.timeout), .least = 1, .most = TIME_MAX, .otherwise = "none"),
    {0},
};

static void load_step(struct loader *l, const struct muster_doc *item, struct muster_entry *e)
{
    *e = (struct muster_entry){.mark = item->mark, .text = render(l, item), .verb = MUSTER_DO_EXEC};
    if (!muster_fields_read(muster_prepare_fields, item,
                            "a mapping such as {on: n1, run: [sh, -ec, COMMAND]}", e, l->d))
        return;
    const struct muster_doc *run = muster_field_value(item, "run");
    e->exec.words = run ? load_command_words(l, run) : NULL;
    if (muster_is_request(run))
        muster_request_check(run, l->d);
    load_fixed_nodes(l, muster_field_value(item, "on"), "a set-up step", &e->who);
}

static void load_steps(struct loader *l, const struct muster_doc *list)
{
    struct muster_entry *all = muster_memory_take(&l->memory, (list->children + 1) * sizeof *all);
    for (const struct muster_doc *item = list->first; item; item = item->next)
        load_step(l, item, &all[l->s->step_count++]);
    l->s->steps = all;
}

void load_prepare(struct loader *l, const struct muster_doc *root)
{
    struct muster_scenario *s = l->s;
    const struct muster_doc *node = muster_field_value(root, "prepare");
    if (!node || (node->text && strcmp(node->text, "false") == 0))
        return;
    if (node->kind == MUSTER_NODE_SEQUENCE || (node->text && strcmp(node->text, "true") == 0))
        load_steps(l, node);
    else
        COMPLAIN(l, node->mark, "'prepare' is true, false, or a list of steps such as "
                                "[{on: n1, run: [sh, -ec, COMMAND]}]");
    if (!muster_host_of(s)->check_recovery)
        COMPLAIN(l, node->key_mark, "'prepare' needs 'process: command' with 'time: virtual'");
    const struct muster_stretch stretch = muster_stretch_of(root);
    const muster_dur duration = muster_stretch_undo(stretch, s->duration);
    if (s->fuzz.until == 0 && duration > 3 * AFTER_FAULTS)
        s->fuzz.until = muster_stretch_apply(stretch, duration - AFTER_FAULTS);
}
