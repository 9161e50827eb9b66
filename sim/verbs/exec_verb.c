/* SPDX-License-Identifier: Apache-2.0 */
/* `exec`: runs a one-off command on a node, beside its program. The host does the work. */
#include "sim/scenario/load_finally.h"
#include "sim/verbs/verb_helpers.h"

static const struct muster_field exec_fields[] = {
    FIELD("run", SCALAR, "the program and its arguments", .form = MUSTER_FIELD_LIST,
          .required = true, .example = "[./migrate, up]"),
    FIELD("run", TEXT, "the name of one of `cluster.commands`"),
    FIELD("may_fail", BOOLEAN, "the run goes on if the command fails",
          INTO(muster_entry, exec.may_fail)),
    FIELD("timeout", TIME, "the command is killed, and has failed, after this time",
          INTO(muster_entry, exec.timeout), .least = 1, .otherwise = "none"),
    {0},
};

static uint32_t read_exec(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_doc *run = muster_field_value(node, "run");
    if (!muster_host_of(l->s)->exec)
        COMPLAIN(l, value->key_mark, "'exec' needs 'process: command' with 'time: virtual'");
    muster_fields_load(exec_fields, node, e, l->d);
    if (!run)
        return 1; /* the value is probably the command, and not worth more errors */
    e->exec.words = load_command_words(l, run);
    return read_subjects(l, node, value, e);
}

static uint32_t start_command(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    assert(w->outside && w->host->exec);
    w->host->exec(w->outside, p, e);
    return p;
}

const struct muster_timeline_verb muster_verb_exec = {
    .field = FIELD("exec", WHO, "runs a one-off command beside an unmodified program"),
    .fields = exec_fields,
    .read = read_exec,
    .fault = MUSTER_FAULT_EXEC,
    .hits = MUSTER_HITS_RUNNING,
    .act = start_command,
};
