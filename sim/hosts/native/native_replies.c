/* SPDX-License-Identifier: Apache-2.0 */
/* See native_replies.h. */
#include "sim/hosts/native/native_replies.h"

#include "sim/supervisor/http_status.h"
#include "sim/supervisor/node_files.h"
#include "sim/world/faults_end.h"
#include "sim/world/goals.h"

#include <string.h>

#define NOT_SERVED 400

/* The successes of one command, on all its nodes. */
struct native_evidence {
    struct native_evidence *next;
    const struct muster_doc *words;
    const char *name;
    muster_time served_at, failed_at; /* the latest end with a status below 500, and without */
    uint32_t last_error, lowest_status;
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

void native_replies_note_success(struct native_run *run, const struct native_command *c,
                                 const char *name)
{
    struct native_evidence *x = run->evidence;
    while (x && x->words != c->entry->exec.words)
        x = x->next;
    if (!x) {
        x = muster_memory_take(&run->memory, sizeof *x);
        *x = (struct native_evidence){run->evidence, c->entry->exec.words,
                                      muster_memory_copy(&run->memory, name, strlen(name)),
                                      .lowest_status = UINT32_MAX};
        run->evidence = x;
    }
    x->has_connected |= c->has_sent || !c->was_refused;
    x->has_run_cleanly |= !c->has_script_error;
    if (!c->status)
        return;
    if (c->status < x->lowest_status)
        x->lowest_status = c->status;
    if (c->status < 500) {
        x->served_at = native_now();
    } else {
        x->failed_at = native_now();
        x->last_error = c->status;
    }
}

void native_replies_finish(struct native_run *run)
{
    const muster_time calm = world_undisturbed_since(run->world);
    for (const struct native_evidence *x = run->evidence; x; x = x->next) {
        muster_remark(run->world, x->has_connected,
                      "%s succeeded, but all its connections were refused; check its port",
                      x->name);
        muster_remark(run->world, x->has_run_cleanly,
                      "%s succeeded, but always printed an error such as 'not found'; `muster "
                      "logs` shows it", x->name);
        if (x->failed_at > calm && x->served_at <= calm)
            muster_remark(run->world, false,
                          "%s succeeded, but got only server errors (HTTP %u)%s; make it fail on "
                          "them, as `curl -f` does",
                          x->name, x->last_error, run->saw_fault ? " after the last fault" : "");
        if (x->lowest_status < 500)
            muster_remark(run->world, x->lowest_status < 400,
                          "%s succeeded, but all its requests were redirected or rejected (HTTP "
                          "4xx); check its URL and credentials", x->name);
    }
}
