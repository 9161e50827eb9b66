/* SPDX-License-Identifier: Apache-2.0 */
/* program: how the programs of `while_leading` and `on_change` behave on a machine from now on. */
#include "sim/verbs/verb_helpers.h"

static const struct muster_field program_fields[] = {
    FIELD("exits_after", TIME, "each run ends by itself when it has lasted this long",
          INTO(muster_entry, program.exits_after), .otherwise = "never"),
    FIELD("code", NUMBER, "its exit code then", INTO(muster_entry, program.code), .most = 255,
          .otherwise = "1"),
    FIELD("stops_in", TIME, "from TERM to its end, unless KILL comes first",
          INTO(muster_entry, program.stops_in),
          .otherwise = "sampled for each run, up to 1.25 × `stop_timeout`"),
    FIELD("on_change_takes", TIME, "each call of `on_change`",
          INTO(muster_entry, program.on_change_takes), .otherwise = "sampled, up to 200ms"),
    {0},
};

static uint32_t read_program(struct loader *l, const struct muster_doc *node,
                             const struct muster_doc *value, struct muster_entry *e)
{
    e->program = (struct muster_program_way)MUSTER_PROGRAM_WAY_USUAL;
    muster_fields_load(program_fields, node, e, l->d);
    if (!muster_field_value(node, "exits_after") && !muster_field_value(node, "stops_in") &&
        !muster_field_value(node, "on_change_takes"))
        COMPLAIN(l, node->mark,
                 "'program' needs 'exits_after', 'stops_in' or 'on_change_takes', such as "
                 "exits_after: 2s");
    if (muster_field_value(node, "code") && !muster_field_value(node, "exits_after"))
        WARN(l->d, muster_field_value(node, "code")->key_mark,
             "'code' has no effect without 'exits_after'");
    return read_subjects(l, node, value, e);
}

static uint32_t change_way(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const struct muster_program_way *way = &e->program;
    const uint64_t code = way->exits_after == MUSTER_NEVER ? MUSTER_NEVER : way->code;
    const struct setting settings[] = {
        {NODE_PROGRAM_EXITS_AFTER, way->exits_after, MUSTER_NEVER, NULL},
        {NODE_PROGRAM_CODE, code, MUSTER_NEVER, NULL},
        {NODE_PROGRAM_STOPS_IN, way->stops_in, MUSTER_NEVER, NULL},
        {NODE_PROGRAM_CALL_TAKES, way->on_change_takes, MUSTER_NEVER, NULL},
    };
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++)
        if (settings[i].value != MUSTER_NEVER)
            layers_add(w, &w->process[p].layers, e, settings[i]);
    programs_arm(w, p);
    return p;
}

static void restore_way(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    layers_remove(w, &w->process[p].layers, e);
    programs_arm(w, p);
}

const struct muster_timeline_verb muster_verb_program = {
    .field = FIELD("program", WHO,
                   "changes how `while_leading` or `on_change` behaves; `for` ends it"),
    .fields = program_fields,
    .read = read_program,
    .fault = MUSTER_FAULT_PROGRAM,
    .act = change_way,
    .undo = restore_way,
    .idle = "no program of 'while_leading' or 'on_change' did that there meanwhile",
};
