/* SPDX-License-Identifier: Apache-2.0 */
/* The table of `process: command`, and the properties of such members. */
#include "sim/hosts/command/command_process.h"

#include "sim/document/document_parts.h"
#include "sim/history/workload.h"
#include "sim/hosts/command/command_late_jobs.h"
#include "sim/shared_machines.h"
#include "sim/world.h"
#include "sim/world/limit_reached.h"
#include "sim/world/observe/private_traits.h"
#include "sim/world/outside.h"
#include "trace/failure_evidence.h"
#include "trace/inline_xxhash.h"

#include <inttypes.h>

#define NOTE(id)  (MUSTER_EVENT_NOTE + (id))
#define JOB_SLOTS (UINT32_C(1) << 19)
#define JOBS_MAX  (JOB_SLOTS / 2)

/* ---- the process ---- */

static size_t member_size(const void *config, const struct muster_place *place)
{
    (void)config, (void)place;
    return 0;
}

static void member_init(void *self, const void *config, const struct muster_place *place)
{
    (void)self, (void)config, (void)place;
}

/* Only a simulated world calls this, and it has no program to run. */
static void member_handle(void *, const struct muster_input *in, struct muster_effects *out)
{
    if (in->kind == MUSTER_IN_START)
        muster_put_note_text(out, MUSTER_SERVICE_FAILED,
                             "the members are real programs, which only `muster run` can start", 0);
}

static muster_time member_deadline(const void *)
{
    return MUSTER_NEVER;
}

static const char *const note_names[] = {"service_failed",   "printed",
                                         "job_done",         "node_ready",
                                         "executable",       "unsupported",
                                         "system_calls",     "assertion_held",
                                         "assertion_failed", NULL};

const struct muster_process muster_process_command = {
    .name = "command",
    .summary = "a program in any language, unmodified, in virtual or real time",
    .config_size = sizeof(struct muster_service_config),
    .config_load = muster_service_config_load,
    .size = member_size,
    .init = member_init,
    .handle = member_handle,
    .deadline = member_deadline,
    .note_names = note_names,
};

/* The evidence that the host has given with a record; or else its data, as the program's words. */
static struct muster_evidence evidence_of(const struct muster_world *w, enum muster_reason reason,
                                          const struct muster_record *r)
{
    const struct muster_evidence *given = muster_outside_reported(w);
    struct muster_evidence e = given ? *given : (struct muster_evidence){reason};
    (void)snprintf(e.node, sizeof e.node, "%s", muster_world_name(w, r->process));
    if (!given)
        (void)snprintf(e.quote, sizeof e.quote, "%.*s", (int)r->data.size,
                       (const char *)r->data.at);
    return e;
}

static void violate(struct muster_world *w, enum muster_reason reason,
                    const struct muster_record *r)
{
    const struct muster_evidence e = evidence_of(w, reason, r);
    muster_violated_with(w, &e, "%.*s", (int)r->data.size, (const char *)r->data.at);
}

/* ---- service_runs ---- */

static void on_failure(void *self, struct muster_world *w, const struct muster_record *r)
{
    (void)self;
    if (r->kind == NOTE(MUSTER_SERVICE_FAILED))
        violate(w, MUSTER_REASON_CANNOT_RUN, r);
}

static void judge_at_end(void *, struct muster_world *w)
{
    muster_judged(w);
}

static const uint16_t failures[] = {NOTE(MUSTER_SERVICE_FAILED), 0};

const struct muster_property muster_service_runs = {
    .name = "service_runs",
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN | MUSTER_ONLY_RUNS,
    .rule = "every member starts, runs until it is told to stop (unless it may exit), and then "
            "stops (if `slow_stop: fail`)",
    .explain = "A member could not be started, "
               "exited by itself, or ignored its stop signal.",
    .class = MUSTER_SAFETY,
    .by_default = true,
    .kinds = failures,
    .see = on_failure,
    .end = judge_at_end,
};

/* ---- no_job_twice ---- */

struct jobs {
    uint32_t count;
    struct job {
        uint64_t name; /* its hash, never 0; 0: the slot is free */
        muster_time at;
        uint64_t record : 48, member : 16;
    } slot[JOB_SLOTS];
};

static size_t jobs_size(const struct muster_world *)
{
    return sizeof(struct jobs);
}

static void on_job(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct jobs *jobs = self;
    if (r->kind != NOTE(MUSTER_SERVICE_JOB_DONE) || r->data.size == 0)
        return;
    const uint64_t name = XXH64(r->data.at, r->data.size, 0) | 1;
    uint32_t i = (uint32_t)(name >> 32) % JOB_SLOTS;
    while (jobs->slot[i].name != 0 && jobs->slot[i].name != name)
        i = (i + 1) % JOB_SLOTS;
    struct job *job = &jobs->slot[i];
    muster_judged(w);
    if (job->name == name) {
        struct muster_evidence both = {MUSTER_REASON_JOB_REPEATED, {job->record, r->number}};
        (void)snprintf(both.node, sizeof both.node, "%s", muster_world_name(w, r->process));
        muster_violated_with(
            w, &both,
            "%s repeated job '%.*s', which %s had already done at %" PRIu64 ".%03" PRIu64 " s",
            muster_world_name(w, r->process), (int)r->data.size, (const char *)r->data.at,
            job->member == r->process ? "it" : muster_world_name(w, job->member),
            job->at / MUSTER_SECOND, job->at / MUSTER_MILLISECOND % 1000);
    }
    else if (jobs->count++ == JOBS_MAX)
        muster_limit_reached(w, "more than %" PRIu32 " jobs cannot be told apart; shorten the run",
                             JOBS_MAX);
    else
        *job = (struct job){name, r->time, r->number & (UINT64_MAX >> 16), r->process};
}

static const uint16_t done[] = {NOTE(MUSTER_SERVICE_JOB_DONE), 0};

static const struct muster_property no_job_twice = {
    .name = "no_job_twice",
    .traits = MUSTER_HOLDS_IN_LONGER_RUN,
    .rule = "no two lines that `acts` matches name the same job",
    .explain = "The name of a job is what the "
               "first group of the pattern in `acts` matches.",
    .class = MUSTER_SAFETY,
    .by_default = true,
    .kinds = done,
    .size = jobs_size,
    .see = on_job,
};

/* ---- assertions_hold ---- */

static void on_assertion(void *self, struct muster_world *w, const struct muster_record *r)
{
    const bool failed = r->kind == NOTE(MUSTER_SERVICE_ASSERTION_FAILED);
    (void)self;
    if (failed || r->kind == NOTE(MUSTER_SERVICE_ASSERTION_HELD))
        muster_judged(w);
    if (failed)
        muster_violated_with(w,
                             (struct muster_evidence[]){
                                 evidence_of(w, MUSTER_REASON_ASSERTION, r)},
                             "an assertion of %s failed: %.*s", muster_world_name(w, r->process),
                             (int)r->data.size, (const char *)r->data.at);
}

static const uint16_t assertions[] = {NOTE(MUSTER_SERVICE_ASSERTION_HELD),
                                      NOTE(MUSTER_SERVICE_ASSERTION_FAILED), 0};

static const struct muster_property assertions_hold = {
    .name = "assertions_hold",
    .rule = "no `always` assertion is false, and no `unreachable` one is reached",
    .explain = "Programs in virtual time report these through an Antithesis SDK.",
    .class = MUSTER_SAFETY,
    .by_default = true,
    .kinds = assertions,
    .see = on_assertion,
};

/* ---- commands_succeed ---- */

static bool has_invariants(const struct muster_world *w, uint64_t command)
{
    const struct muster_workload *load = muster_world_scenario(w)->workload;
    return load && command < load->command_count &&
           muster_doc_child(load->commands[command].invariants, 0);
}

static void on_command_end(void *, struct muster_world *w, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_EXEC_SUCCEEDED || r->kind == MUSTER_EVENT_WORKLOAD_SUCCEEDED) {
        if (r->kind == MUSTER_EVENT_EXEC_SUCCEEDED || has_invariants(w, r->workload_failed.command))
            muster_judged(w);
    } else if (!r->exec_failed.allowed) { /* `workload_failed` has the same fields */
        violate(w, MUSTER_REASON_COMMAND_FAILED, r);
    }
}

static const uint16_t command_ends[] = {MUSTER_EVENT_EXEC_SUCCEEDED, MUSTER_EVENT_EXEC_FAILED,
                                        MUSTER_EVENT_WORKLOAD_SUCCEEDED,
                                        MUSTER_EVENT_WORKLOAD_FAILED, 0};

const struct muster_property muster_service_commands_succeed = {
    .name = "commands_succeed",
    .traits = MUSTER_JUDGES_COMMANDS,
    .rule = "every command of an `exec` entry or a test template exits with 0, unless it may fail, "
            "and no workload command breaks one of its `invariants`",
    .explain = "A one-off command failed or timed out, which `may_fail: true` allows. Or a "
               "workload command failed in a way that its `invariants` forbid even during a fault.",
    .class = MUSTER_SAFETY,
    .by_default = true,
    .kinds = command_ends,
    .see = on_command_end,
};

/* ---- check ---- */

/* The program has run by now, and has failed the run if it had to. */
static void judge_checked(void *, struct muster_world *w)
{
    const struct muster_service_config *c = muster_world_config(w);
    if (c->check.word[0])
        muster_judged(w);
}

const struct muster_property muster_service_check = {
    .name = "check",
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN, /* without the key; a search looks for that itself */
    .rule = "the program in `check` exits with 0",
    .explain = "That program gets the path of the trace as its last argument when the run is over.",
    .class = MUSTER_SAFETY,
    .by_default = true,
    .end = judge_checked,
};

const struct muster_property *const muster_service_properties[] = {
    &muster_service_runs, &no_job_twice, &muster_service_check, &muster_service_no_stale_holder,
    &assertions_hold, &muster_service_commands_succeed, &muster_service_no_fatal_signal,
    &muster_services_recover, &muster_service_brief_overlap, &muster_service_jobs_within_lease,
    NULL};

/* ---- the host, as far as loading needs it; conductor.c runs the programs ---- */

static bool runs(const struct muster_scenario *s)
{
    return s->process && s->process->config_load == muster_service_config_load;
}

bool muster_service_is_virtual(const struct muster_scenario *s)
{
    const struct muster_service_config *c = s->config;
    return runs(s) && c && c->timing == MUSTER_SERVICE_VIRTUAL_TIME;
}

static void load_properties(struct muster_scenario *s, const struct muster_script_text *text,
                            struct muster_memory *memory, struct muster_diagnostics *d)
{
    muster_script_load_rules(s, text, memory, d);
    if (s->rules)
        muster_service_add_properties(s->config, s->rules, memory);
}

static const struct muster_property *const *properties(const struct muster_scenario *s)
{
    return ((const struct muster_service_config *)s->config)->properties;
}

static bool emits(const struct muster_scenario *s, uint16_t kind)
{
    bool can_lead = false, sends = false, has_daemon = false;
    for (uint32_t i = 0; muster_service_config_at(s, i); i++) {
        can_lead |= muster_service_can_lead(muster_service_config_at(s, i));
        has_daemon |= muster_doc_get(muster_service_config_at(s, i)->keys, "daemon") != NULL;
        sends |= muster_service_config_at(s, i)->protocol == MUSTER_SERVICE_MAELSTROM;
    }
    if (kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND)
        return sends;
    const int note = kind - MUSTER_EVENT_NOTE;
    if (note == MUSTER_NOTE_LEADER_ELECTED || note == MUSTER_NOTE_LEADER_LOST)
        return can_lead;
    if (note >= 0 && (muster_event_has_action(kind) || muster_daemon_reports(kind)))
        return has_daemon;
    return note == MUSTER_NOTE_STOPPED || kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST;
}

const struct muster_host muster_host_command = {
    .records_activity = true,
    .runs = runs,
    .process = &muster_process_command,
    .config_keys = &muster_service_config_keys,
    .group_keys = &muster_service_group_keys,
    .embed_files = muster_service_embed_files,
    .load = load_properties,
    .lint = rule_names_lint,
    .configure = muster_service_configure,
    .pin_paths = muster_service_pin_paths,
    .properties = properties,
    .implies_one_leader = service_implies_one_leader,
    .election_of = service_election_of,
    .emits = emits,
    .validate = service_check_expectations,
};
