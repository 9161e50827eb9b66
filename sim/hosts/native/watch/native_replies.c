/* SPDX-License-Identifier: Apache-2.0 */
/* See native_replies.h. */
#include "sim/hosts/native/watch/native_replies.h"

#include "sim/document/document_parts.h"
#include "sim/hosts/native/load/native_workload.h"
#include "sim/judge/allowed.h"
#include "sim/judge/programs/load_rules.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/http_status.h"
#include "sim/supervisor/node_files.h"

#include <stdio.h>
#include <string.h>

/* 0 unless the data begins a final response. */
static uint32_t status_of(const struct muster_supervisor_event *e)
{
    const unsigned status = http_status_of(e->data, e->size);
    if (status == 301 || status == 307 || status == 308)
        return HTTP_NOT_SERVED; /* unlike 302 and 303, these never report a result */
    return status >= 200 && status <= 599 ? status : 0;
}

/* A shell goes on after these, and a test that it cannot evaluate is just false. */
static bool is_script_error(const char *line)
{
    static const char *const errors[] = {": not found", ": command not found", ": Illegal number",
                                         ": unexpected operator", " operator expected",
                                         ": integer expression expected", NULL};
    for (const char *const *error = errors; *error; error++)
        if (strstr(line, *error))
            return true;
    return false;
}

static void see_obstacle(struct native_run *run, const struct muster_supervisor_event *e)
{
    const bool is_error = e->kind == MUSTER_SV_PRINTED && e->output.stream == MUSTER_STREAM_STDERR;
    if ((!is_error && e->kind != MUSTER_SV_REFUSED) || (uint32_t)e->node >= run->scenario->members)
        return;
    struct native_node *n = &run->node[e->node];
    for (struct native_command *c = n->command; c < n->command + n->now.slots_used; c++) {
        if (c->program && !is_error) /* the event does not say whose connection it was */
            c->was_refused = true;
        else if (c->program && c->program == e->output.program)
            c->has_script_error |= is_script_error(e->data);
    }
}

void native_replies_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    see_obstacle(run, e);
    const uint32_t status = e->kind == MUSTER_SV_RECEIVED ? status_of(e) : 0;
    const bool is_request = e->kind == MUSTER_SV_SENT && e->thread;
    if ((!status && !is_request) || !e->net.is_client ||
        (uint32_t)e->node >= run->scenario->members)
        return;
    struct native_node *n = &run->node[e->node];
    for (struct native_command *c = n->command; c < n->command + n->now.slots_used; c++) {
        uint64_t *slot = &c->connections[e->net.connection % NATIVE_COMMAND_CONNECTIONS];
        if (!c->program)
            continue;
        if (is_request && muster_supervisor_program_of(e->node, e->thread) == c->program) {
            *slot = e->net.connection;
            c->has_sent = true;
        }
        if (status && *slot == e->net.connection && (!c->status || status < c->status))
            c->status = status;
    }
}

static void add_success(struct native_run *run, const struct native_command *c,
                        const struct muster_doc *item, bool is_load, const char *name)
{
    const struct command_facts *known = run->facts.commands;
    while (known && known->item != item)
        known = known->next;
    struct command_facts *x = (struct command_facts *)(uintptr_t)known;
    if (!x) {
        x = muster_memory_take(&run->memory, sizeof *x);
        *x = (struct command_facts){run->facts.commands, item,
                                    muster_memory_copy(&run->memory, name, strlen(name)),
                                    is_load, .lowest_status = UINT32_MAX};
        run->facts.commands = x;
    }
    x->has_connected |= c->has_sent || !c->was_refused;
    x->has_run_cleanly |= !c->has_script_error;
    if (c->status && c->status < x->lowest_status)
        x->lowest_status = c->status;
}

const char *native_replies_judge(const struct native_node *n, const struct native_command *c)
{
    struct native_run *run = n->run;
    const struct native_worker *worker = native_worker_of(run, c->entry);
    const bool is_load = worker && worker->role == WORKER_LOAD;
    if (!is_load && !final_check_is(run->world, c->entry))
        return NULL;
    const uint32_t index = is_load ? worker->command : (uint32_t)(c->entry - run->scenario->finals);
    const struct muster_doc *item =
        is_load ? item_of_workload_command(run->scenario->root, index)
                : muster_doc_child(muster_doc_get(run->scenario->root, "finally"), index);
    char name[32];
    (void)snprintf(name, sizeof name, "%s %u", is_load ? "workload command" : "final check",
                   index + 1);
    const struct muster_evidence e =
        allow_command_evidence(ALLOW_ERROR_REPLIES, name, c->entry->text, n->name);
    if (!item || allow_covers(run->scenario, &e))
        return NULL;
    if (c->status >= 500)
        return muster_tool_format(
            &run->memory, "exited with 0, but got only server errors (HTTP %u)%s", c->status,
            allow_advice_for_command(run->scenario, ALLOW_ERROR_REPLIES, name).text);
    add_success(run, c, item, is_load, name);
    return NULL;
}
