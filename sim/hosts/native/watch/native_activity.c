/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the supervisor's network, file and process events into records. */
#include "sim/hosts/native/native_run.h"

#include "sim/secrets/redaction.h"
#include "sim/world/observe/event_filter.h"
#include "sim/world/timeline/faults_end.h"

#include <string.h>
#include <sys/wait.h>

static const uint16_t record_kinds[] = {
    [MUSTER_SV_STARTED] = MUSTER_EVENT_PROCESS_STARTED,
    [MUSTER_SV_EXECUTED] = MUSTER_EVENT_PROCESS_EXECUTED,
    [MUSTER_SV_EXITED] = MUSTER_EVENT_PROCESS_EXITED,
    [MUSTER_SV_OPENED] = MUSTER_EVENT_NET_OPENED,
    [MUSTER_SV_REFUSED] = MUSTER_EVENT_NET_REFUSED,
    [MUSTER_SV_RESET] = MUSTER_EVENT_NET_RESET,
    [MUSTER_SV_TIMED_OUT] = MUSTER_EVENT_NET_TIMED_OUT,
    [MUSTER_SV_CLOSED] = MUSTER_EVENT_NET_CLOSED,
    [MUSTER_SV_HALF_CLOSED] = MUSTER_EVENT_NET_HALF_CLOSED,
    [MUSTER_SV_SENT] = MUSTER_EVENT_NET_SENT,
    [MUSTER_SV_RECEIVED] = MUSTER_EVENT_NET_RECEIVED,
    [MUSTER_SV_LOST] = MUSTER_EVENT_NET_LOST,
    [MUSTER_SV_CREATED] = MUSTER_EVENT_FILE_CREATED,
    [MUSTER_SV_WRITTEN] = MUSTER_EVENT_FILE_WRITTEN,
    [MUSTER_SV_TRUNCATED] = MUSTER_EVENT_FILE_TRUNCATED,
    [MUSTER_SV_SYNCED] = MUSTER_EVENT_FILE_SYNCED,
    [MUSTER_SV_RENAMED] = MUSTER_EVENT_FILE_RENAMED,
    [MUSTER_SV_REMOVED] = MUSTER_EVENT_FILE_REMOVED,
    [MUSTER_SV_DISK_REFUSED] = MUSTER_EVENT_DISK_REFUSED,
    [MUSTER_SV_DISK_DAMAGED] = MUSTER_EVENT_DISK_DAMAGED,
    [MUSTER_SV_LOOKED_UP] = MUSTER_EVENT_DNS_LOOKUP,
    [MUSTER_SV_ENTERED] = MUSTER_EVENT_CODE_ENTERED,
};

static void describe_net(struct native_run *run, const struct muster_supervisor_event *e,
                         struct muster_record *r)
{
    r->connection = e->net.connection;
    r->offset = e->net.offset;
    r->is_partial = e->net.request.is_partial;
    r->net_sent.peer = native_endpoint_of(run, e->net.peer, e->node);
    r->net_sent.local_port = e->net.local_port;
    r->net_sent.peer_port = e->net.peer_port;
    if (e->kind == MUSTER_SV_OPENED)
        r->net_opened.accepted = !e->net.is_client;
    else
        r->net_sent.size = e->net.size;
    if (e->kind == MUSTER_SV_RECEIVED && r->net_received.peer < run->scenario->members)
        r->data.size = 0; /* the sender's record has the payload */
}

/* *r then points into *names. */
static void describe_call(struct native_run *run, const struct muster_supervisor_event *e,
                          struct muster_supervisor_request *names, struct muster_record *r)
{
    struct native_node *n = &run->node[e->node];
    const muster_time now = (muster_time)e->time, fault = world_faults_changed_at(run->world);
    *names = e->net.request;
    if (names->name[0]) {
        muster_redact_call(run->scenario->redaction, names->name);
        r->call = names->name;
        r->position = call_bursts_count(&n->bursts, r->call, e->net.peer_port, now, fault);
    }
    if (names->alias[0]) {
        muster_redact_call(run->scenario->redaction, names->alias);
        r->alias = names->alias;
    }
    if (r->call || r->alias) /* it counts among the calls that have it as their only name, too */
        r->alias_position = call_bursts_count(&n->alias_bursts, r->alias ? r->alias : r->call,
                                              e->net.peer_port, now, fault);
}

static void describe_process(const struct muster_supervisor_event *e, struct muster_record *r)
{
    const int status = e->process.status;
    r->process_started.pid = (uint64_t)e->process.id;
    if (e->kind == MUSTER_SV_STARTED)
        r->process_started.parent = (uint64_t)e->process.parent;
    else if (e->kind == MUSTER_SV_EXECUTED) /* its directory differs between checkouts */
        r->data.size = strcspn(e->data, "/");
    else if (WIFEXITED(status))
        r->process_exited.code = WEXITSTATUS(status);
    else
        r->process_exited.signal = WTERMSIG(status);
}

static bool matches_pattern(const void *pattern, const char *path)
{
    return event_path_matches(pattern, (const uint8_t *)path, strlen(path));
}

bool native_path_matches(uint32_t node, const char *pattern, struct muster_bytes path, bool follows)
{
    const struct muster_supervisor_files files = {.matches = matches_pattern, .cookie = pattern};
    return muster_supervisor_selects((int)node, &files, (const char *)path.at, path.size, follows);
}

void native_record_activity(struct native_run *run, const struct muster_supervisor_event *e)
{
    if (e->kind >= sizeof record_kinds / sizeof *record_kinds || record_kinds[e->kind] == 0 ||
        (uint32_t)e->node >= run->scenario->members)
        return;
    struct muster_record r = {.kind = record_kinds[e->kind],
                              .process = (uint16_t)e->node,
                              .thread = (uint64_t)e->thread,
                              .stack = e->stack,
                              .data = {(const uint8_t *)e->data, e->size}};
    struct muster_supervisor_request request;
    if (e->kind == MUSTER_SV_SENT)
        describe_call(run, e, &request, &r);
    if (muster_event_is_net(r.kind))
        describe_net(run, e, &r);
    else if (muster_event_is_file(r.kind))
        r.file_written.size = e->file.size;
    else if (e->kind == MUSTER_SV_LOOKED_UP)
        native_describe_lookup(run, e, &r);
    else if (e->kind == MUSTER_SV_DISK_REFUSED)
        r.disk_refused.error = e->file.size;
    else if (e->kind != MUSTER_SV_DISK_DAMAGED && e->kind != MUSTER_SV_ENTERED)
        describe_process(e, &r);
    muster_outside_advance(run->world, (muster_time)e->time);
    const uint64_t number = muster_outside_record(run->world, &r);
    if (e->thread) {
        run->node[e->node].last_call.record = number;
        run->node[e->node].last_call.thread = e->thread;
        run->node[e->node].last_call.stack = e->stack;
    }
}
