/* SPDX-License-Identifier: Apache-2.0 */
/* `exec`: runs a one-off command on a node, beside its program. The host does the work. */
#include "sim/history/workload.h"
#include "sim/scenario/load/load_finally.h"
#include "sim/verbs/verb_helpers.h"

static const struct muster_field exec_fields[] = {
    FIELD("run", SCALAR, "the program and its arguments", .form = MUSTER_FIELD_LIST,
          .required = true, .example = "[./migrate, up]"),
    FIELD("run", TEXT,
          "the name of one of `cluster.commands`; `workload.write`, or `workload.1` for the first "
          "of its commands, adds a request to the load"),
    FIELD("may_fail", BOOLEAN, "the run goes on if the command fails",
          INTO(muster_entry, exec.may_fail)),
    FIELD("timeout", TIME, "the command is killed, and has failed, after this time",
          INTO(muster_entry, exec.timeout), .least = 1, .otherwise = "none"),
    FIELD("size", NUMBER, "with `workload.write`: its `$ID` is padded to so many bytes",
          INTO(muster_entry, exec.size), .least = 1, .most = MUSTER_REQUEST_ID_MAX,
          .otherwise = "no padding"),
    {0},
};

static bool names_request(const struct loader *l, const struct muster_doc *run)
{
    return run->kind == MUSTER_NODE_SCALAR && !muster_field_value(l->commands, run->text) &&
           strncmp(run->text, MUSTER_EXTRA_REQUEST, strlen(MUSTER_EXTRA_REQUEST)) == 0;
}

/* By node: whether the workload sends this request from there. Null if it has no such request. */
static const bool *senders_of(const struct muster_workload *load, const char *name)
{
    if (!load)
        return NULL;
    if (strcmp(name, MUSTER_EXTRA_WRITE) == 0)
        return load->write ? load->is_client : NULL;
    const uint32_t command = muster_workload_command_named(load, name);
    return command < load->command_count ? load->commands[command].runs_on : NULL;
}

static bool selects_senders(const struct muster_scenario *s, struct muster_selector who,
                            const bool *sends)
{
    if (who.kind == MUSTER_SELECT_MEMBER)
        return sends[who.index];
    for (uint32_t p = 0; p < s->members; p++)
        if (!sends[p] && (who.kind != MUSTER_SELECT_GROUP || muster_group_of(s, p) == who.index))
            return false;
    return true;
}

static void check_request(struct loader *l, const struct muster_entry *e)
{
    const struct muster_doc *run = e->exec.words;
    const bool *sends = senders_of(l->s->workload, run->text);
    if (!sends)
        COMPLAIN(l, run->mark,
                 "there is no '%.60s'; 'workload.write' needs 'write', and 'workload.1' is the "
                 "first of 'commands'", run->text);
    else if (!e->exec.may_fail || e->exec.timeout > 0)
        COMPLAIN(l, run->mark, "a request of the workload needs 'may_fail: true', and takes its "
                               "'timeout' from there");
    for (uint32_t i = 0; sends && i < e->who.count; i++)
        if (!selects_senders(l->s, e->who.at[i].selector, sends))
            COMPLAIN(l, run->mark, "'exec' must name nodes on which '%.60s' runs", run->text);
}

static void check_size(struct loader *l, struct muster_mark mark, const struct muster_entry *e)
{
    if (!muster_is_extra_request(e) || strcmp(e->exec.words->text, MUSTER_EXTRA_WRITE) != 0)
        COMPLAIN(l, mark, "'size' needs 'run: workload.write'");
    else if (e->exec.size > muster_workload_id_max(l->s->workload))
        COMPLAIN(l, mark, "a command's $ID has at most %d bytes; lower 'size'",
                 MUSTER_COMMAND_ID_MAX);
}

static uint32_t read_exec(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_doc *run = muster_field_value(node, "run");
    if (!muster_host_of(l->s)->exec)
        COMPLAIN(l, value->key_mark, "'exec' needs 'process: command' with 'time: virtual'");
    muster_fields_load(exec_fields, node, e, l->d);
    if (!run)
        return 1; /* the value is probably the command, and not worth more errors */
    e->exec.words = names_request(l, run) ? run : load_command_words(l, run);
    const uint32_t count = read_subjects(l, node, value, e);
    if (names_request(l, run))
        check_request(l, e);
    if (e->exec.size > 0 && l->d->errors == 0)
        check_size(l, muster_doc_get(node, "size")->mark, e);
    return count;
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
