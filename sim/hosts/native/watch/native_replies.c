/* SPDX-License-Identifier: Apache-2.0 */
/* See native_replies.h. */
#include "sim/hosts/native/watch/native_replies.h"

#include "sim/hosts/native/load/native_workload.h"
#include "sim/os/external_tool.h"
#include "sim/document/document_parts.h"
#include "sim/supervisor/http_status.h"
#include "sim/supervisor/node_files.h"
#include "sim/world/observe/goals.h"
#include "sim/judge/recovery/recovery_wait.h"

#include <string.h>

#define NOT_SERVED 400
#define WAIVER     "; if that is intended, add `expects_errors: true` to it"

/* The successes of one command, on all its nodes. */
struct native_evidence {
    struct native_evidence *next;
    const struct muster_doc *item;
    const char *name;
    bool is_load;                         /* and no final check */
    uint32_t lowest_status;               /* UINT32_MAX: it has had no reply */
    bool has_connected, has_run_cleanly; /* in at least one of them */
};

/* 0 unless the data begins a final response. */
static uint32_t status_of(const struct muster_supervisor_event *e)
{
    const unsigned status = http_status_of(e->data, e->size);
    if (status == 301 || status == 307 || status == 308)
        return NOT_SERVED; /* unlike 302 and 303, these never report a result */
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
    struct native_command *commands = run->node[e->node].now.command;
    for (struct native_command *c = commands; c < commands + NATIVE_COMMANDS; c++) {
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
    struct native_command *commands = run->node[e->node].now.command;
    for (struct native_command *c = commands; c < commands + NATIVE_COMMANDS; c++) {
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

bool native_expects_errors(const struct muster_doc *item)
{
    const struct muster_doc *key = muster_doc_get(item, "expects_errors");
    struct muster_diagnostics ignored = {0};
    bool value = false;
    return key && muster_doc_boolean(key, &value, &ignored) == 0 && value;
}

const struct muster_doc *native_workload_item(const struct native_run *run, uint32_t command)
{
    const struct muster_doc *workload = muster_doc_get(run->scenario->root, "workload");
    return muster_doc_child(muster_doc_get(workload, "commands"), command);
}

static void add_success(struct native_run *run, const struct native_command *c,
                        const struct muster_doc *item, bool is_load, uint32_t index)
{
    struct native_evidence *x = run->evidence;
    while (x && x->item != item)
        x = x->next;
    if (!x) {
        x = muster_memory_take(&run->memory, sizeof *x);
        const char *kind = is_load ? "workload command" : "final check";
        *x = (struct native_evidence){run->evidence, item,
                                      muster_tool_format(&run->memory, "%s %u", kind, index + 1),
                                      is_load, .lowest_status = UINT32_MAX};
        run->evidence = x;
    }
    x->has_connected |= c->has_sent || !c->was_refused;
    x->has_run_cleanly |= !c->has_script_error;
    if (c->status && c->status < x->lowest_status)
        x->lowest_status = c->status;
}

const char *native_replies_judge(struct native_run *run, const struct native_command *c)
{
    const struct native_worker *worker = native_worker_of(run, c->entry);
    const bool is_load = worker && worker->role == WORKER_LOAD;
    if (!is_load && !final_check_is(run->world, c->entry))
        return NULL;
    const uint32_t index = is_load ? worker->command : (uint32_t)(c->entry - run->scenario->finals);
    const struct muster_doc *item =
        is_load ? native_workload_item(run, index)
                : muster_doc_child(muster_doc_get(run->scenario->root, "finally"), index);
    if (!item || native_expects_errors(item))
        return NULL;
    if (c->status >= 500)
        return muster_tool_format(&run->memory,
                                  "exited with 0, but got only server errors (HTTP %u)" WAIVER,
                                  c->status);
    add_success(run, c, item, is_load, index);
    return NULL;
}

/* A final check may well verify that a port is closed, or that an item is gone. */
void native_replies_finish(struct native_run *run)
{
    for (const struct native_evidence *x = run->evidence; x; x = x->next) {
        void (*const say)(struct muster_world *, bool, const char *, ...) =
            x->is_load ? muster_fail_unless : muster_remark;
        const char *waiver = x->is_load ? WAIVER : "";
        say(run->world, x->has_connected,
            "%s exited with 0, but all its connections were refused%s", x->name, waiver);
        if (x->lowest_status != UINT32_MAX)
            say(run->world, x->lowest_status < NOT_SERVED,
                "%s exited with 0, but all its requests were redirected or rejected (HTTP 4xx)%s",
                x->name, waiver);
        muster_fail_unless(run->world, x->has_run_cleanly,
                           "%s exited with 0, but always printed an error such as 'not found', "
                           "which `muster logs` shows" WAIVER, x->name);
    }
}
