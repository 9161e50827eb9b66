/* SPDX-License-Identifier: Apache-2.0 */
/* See native_replies.h. */
#include "sim/hosts/native/native_replies.h"

#include "sim/supervisor/node_files.h"
#include "sim/world/calm.h"
#include "sim/world/goals.h"

#include <stdlib.h>
#include <string.h>

#define STATUS_AT (sizeof "HTTP/1.1 " - 1)

/* The successes of one command that had HTTP replies, on all its nodes. */
struct native_evidence {
    struct native_evidence *next;
    const struct muster_doc *words;
    const char *name;
    muster_time served_at, failed_at; /* the latest end with a status below 500, and without */
    uint32_t last_error, lowest_status;
};

/* 0 unless the data begins a final response. */
static uint32_t status_of(const struct muster_supervisor_event *e)
{
    if (e->size < STATUS_AT + 3 || strncmp(e->data, "HTTP/1.", strlen("HTTP/1.")) != 0)
        return 0;
    const unsigned long status = strtoul(e->data + STATUS_AT, NULL, 10);
    return status >= 200 && status <= 599 ? (uint32_t)status : 0;
}

void native_replies_see(struct native_run *run, const struct muster_supervisor_event *e)
{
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
        if (is_request && muster_supervisor_program_of(e->node, e->thread) == c->program)
            *slot = e->net.connection;
        if (status && *slot == e->net.connection && (!c->status || status < c->status))
            c->status = status;
    }
}

void native_replies_note_success(struct native_run *run, const struct native_command *c,
                                 const char *name)
{
    struct native_evidence *x = run->evidence;
    if (!c->status)
        return;
    while (x && x->words != c->entry->exec.words)
        x = x->next;
    if (!x) {
        x = muster_memory_take(&run->memory, sizeof *x);
        *x = (struct native_evidence){run->evidence, c->entry->exec.words,
                                      muster_memory_copy(&run->memory, name, strlen(name)),
                                      .lowest_status = c->status};
        run->evidence = x;
    }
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
        if (x->failed_at > calm && x->served_at <= calm)
            muster_remark(run->world, false,
                          "%s succeeded, but got only server errors (HTTP %u)%s; make it fail on "
                          "them, as `curl -f` does",
                          x->name, x->last_error, run->saw_fault ? " after the last fault" : "");
        if (x->lowest_status < 500)
            muster_remark(run->world, x->lowest_status < 400,
                          "%s succeeded, but all its requests were rejected (HTTP 4xx); check its "
                          "URL and credentials", x->name);
    }
}
