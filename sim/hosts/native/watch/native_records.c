/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the world what programs do. */
#include "sim/hosts/native/native_run.h"

#include "config/yaml/path_beside.h"
#include "sim/hosts/native/faults/native_failpoints.h"
#include "sim/hosts/native/load/native_preparation.h"
#include "sim/hosts/native/load/native_workload.h"
#include "sim/hosts/native/watch/native_census.h"
#include "sim/hosts/native/watch/native_coverage.h"
#include "sim/hosts/native/watch/native_deployment.h"
#include "sim/hosts/native/watch/native_facts.h"
#include "sim/hosts/native/watch/native_log_files.h"
#include "sim/hosts/native/watch/native_replies.h"
#include "sim/judge/programs/readiness.h"
#include "sim/world/observe/goals.h"
#include "sim/world/observe/mistakes.h"
#include "sim/world/outside.h"
#include "trace/failure_evidence.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>
#include <sys/stat.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#define CACHED_FILES 256

muster_time native_now(void)
{
    return (muster_time)muster_supervisor_now();
}

void native_wake_at(struct native_run *run, muster_time at)
{
    run->due = muster_time_min(run->due, at);
}

uint64_t native_record(struct native_node *n, struct muster_record r)
{
    r.process = (uint16_t)n->index;
    muster_outside_advance(n->run->world, native_now());
    return muster_outside_record(n->run->world, &r);
}

void native_note(struct native_node *n, uint16_t note, const char *text)
{
    (void)native_record(n, (struct muster_record){.kind = (uint16_t)(MUSTER_EVENT_NOTE + note),
                                                  .data = muster_text_bytes(text)});
}

void native_warn(struct native_node *n, const char *text)
{
    char cause[sizeof((struct muster_mistake *)0)->text];
    (void)snprintf(cause, sizeof cause, "%.*s", (int)strcspn(text, ";"), text);
    native_note(n, MUSTER_SERVICE_WARNING, text);
    (void)mistake_add(n->run->world, MUSTER_MISTAKE_UNSUPPORTED, cause, 0);
}

static void remark(struct native_node *n, const char *text)
{
    native_note(n, MUSTER_SERVICE_WARNING, text);
    muster_remark(n->run->world, false, "%s", text);
}

void native_record_obstacles(struct native_node *n)
{
    for (const char *const *text = muster_supervisor_obstacles((int)n->index); *text; text++)
        (void)native_record(n, (struct muster_record){.kind = MUSTER_EVENT_OBSTACLE,
                                                      .data = muster_text_bytes(*text)});
}

void native_fail_with(struct native_node *n, const struct muster_evidence *e, const char *format,
                      ...)
{
    char text[PATH_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    const struct node_facts facts = native_node_facts(n);
    if (readiness_has_not_begun(&facts))
        world_cannot_start(n->run->world);
    native_record_obstacles(n);
    muster_outside_report(n->run->world, e);
    native_note(n, MUSTER_SERVICE_FAILED, text);
    muster_outside_report(n->run->world, NULL);
}

void native_set_ready(struct native_node *n)
{
    if (n->now.is_ready)
        return;
    if (!n->was_ready)
        native_note_first_readiness(n);
    if (native_is_initializing(n))
        muster_supervisor_log_disk((int)n->index, !n->config->is_idle);
    n->now.is_ready = n->was_ready = n->is_initialized = true;
    if (n->run->workload)
        native_workload_note_ready(n);
    native_wake_at(n->run, 0);
    if (n->config->ready.is_given || service_awaits_ready(n->run->world, n->index, native_now()))
        native_note(n, MUSTER_SERVICE_READY, "");
}

/* 0 if the file cannot be read. */
static uint64_t hash_file(const char *path)
{
    uint8_t block[1 << 16];
    XXH64_state_t state;
    FILE *file = fopen(path, "rbe");
    if (!file)
        return 0;
    XXH64_reset(&state, 0);
    for (size_t size = sizeof block; size == sizeof block;) {
        size = fread(block, 1, sizeof block, file);
        XXH64_update(&state, block, size);
    }
    (void)fclose(file);
    return XXH64_digest(&state);
}

void native_record_file(struct native_node *n, const char *path)
{
    static struct {
        uint64_t version, hash;
    } cache[CACHED_FILES]; /* across runs: an interpreter can have 100 MB */
    struct muster_buffer *seen = &n->run->files;
    struct stat st;
    char text[NAME_MAX + 32];
    if (stat(path, &st) != 0 || !S_ISREG(st.st_mode))
        return;
    const uint64_t id = XXH64(path, strlen(path), 0);
    if (seen->used > 0 && memmem(seen->at, seen->used, &id, sizeof id))
        return;
    muster_buffer_append(seen, &id, sizeof id);
    const uint64_t version = XXH64(&st.st_ctim, sizeof st.st_ctim, id), slot = id % CACHED_FILES;
    if (cache[slot].version != version) {
        cache[slot].version = version;
        cache[slot].hash = hash_file(path);
    }
    (void)snprintf(text, sizeof text, "%s %016" PRIx64, muster_path_name(path), cache[slot].hash);
    native_note(n, MUSTER_SERVICE_EXECUTABLE, text);
}

/* Other exits of child processes, as in a wrapper's cleanup, must not replace a crash. */
static void identify_crash(struct native_node *n, const struct muster_supervisor_event *e)
{
    const int status = e->process.status;
    struct service_crash of_command = {0};
    struct service_crash *c =
        e->process.program == n->now.program ? &n->now.quote.crash : &of_command;
    const bool is_fatal = WIFSIGNALED(status) && service_is_fatal(status);
    if (e->process.id == n->now.reporter && status != 0)
        n->now.reporter_ended = native_now();
    if (is_fatal || (WIFEXITED(status) && e->stack) || e->process.id == e->process.program)
        service_crash_identify(c, status, e->stack);
    if (is_fatal)
        service_identify_fatal_signal(n->run->world, c);
}

static void child_ended(struct native_node *n, int status)
{
    if (!WIFSIGNALED(status) || !service_is_fatal(status) || native_disk_excuses(n, status))
        return;
    muster_outside_advance(n->run->world, native_now());
    const struct service_crash *crash = &n->now.quote.crash;
    service_child_exit(&n->incarnations, n->run->world, n->index,
                       service_matcher_status(&n->matcher, status, crash, n->run->world), crash);
    native_wake_at(n->run, 0);
}

void native_on_event(void *self, const struct muster_supervisor_event *e)
{
    struct native_run *run = self;
    run->event_thread = e->thread;
    if (e->kind == MUSTER_SV_SENT && (uint32_t)e->node < run->scenario->members)
        run->node[e->node].is_committed |=
            e->net.peer != e->node && e->net.peer != MUSTER_SUPERVISOR_DNS;
    if (e->kind == MUSTER_SV_EXECUTED)
        native_coverage_executed(&run->node[e->node], e);
    if (e->kind == MUSTER_SV_OPENED && (uint32_t)e->node < run->scenario->members &&
        run->node[e->node].config->restart.policy != RESTART_UNSTATED) /* see native_is_job */
        run->node[e->node].has_listened |= !e->net.is_client && e->net.peer != e->node;
    if (e->kind == MUSTER_SV_EXITED)
        identify_crash(&run->node[e->node], e);
    if (e->kind == MUSTER_SV_ENTERED)
        native_failpoint_entered(run, e);
    else
        native_record_activity(run, e);
    native_requests_see(run, e);
    native_clues_see(run, e);
    native_missing_see(run, e);
    native_services_see(run, e);
    native_replies_see(run, e);
    native_log_files_see(run, e);
    native_preparation_see(run, e);
    native_items_see(run, e);
    if (e->kind == MUSTER_SV_EXITED)
        native_items_ended(&run->node[e->node], e->process.id, e->process.status);
    if (e->kind == MUSTER_SV_PRINTED)
        native_printed(run, e->node, e->output.program, e->output.stream, e->data, e->size);
    else if (e->kind == MUSTER_SV_UNFINISHED &&
             !native_is_side_program(&run->node[e->node], e->output.program))
        native_unfinished(run, e->node, e->output.stream, e->data);
    else if (e->kind == MUSTER_SV_WRITTEN || e->kind == MUSTER_SV_RENAMED)
        native_test_reports_see(&run->node[e->node], e);
    else if (e->kind == MUSTER_SV_STALLED)
        native_stalled(&run->node[e->node], e);
    else if (e->kind == MUSTER_SV_WARNED)
        native_warn(&run->node[e->node < 0 ? 0 : e->node], e->data);
    else if (e->kind == MUSTER_SV_NOTED)
        remark(&run->node[e->node], e->data);
    else if (e->kind == MUSTER_SV_BUSY) /* no mistake by itself, but it may explain a failure */
        native_note(&run->node[e->node], MUSTER_SERVICE_WARNING, e->data);
    else if (e->kind == MUSTER_SV_EXECUTED)
        native_record_file(&run->node[e->node], strchrnul(e->data, '/'));
    else if (e->kind == MUSTER_SV_EXITED && e->process.id == e->process.program)
        native_ended(run, e->node, e->process.program, e->process.status);
    else if (e->kind == MUSTER_SV_EXITED && e->process.program == run->node[e->node].now.program)
        child_ended(&run->node[e->node], e->process.status);
    native_census_see(run, e);
}
