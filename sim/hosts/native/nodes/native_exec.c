/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the commands of `exec` entries, `prepare`, `workload` and `finally`. One starts once the
 * node's own program has, with the same environment, directory and files. If the node goes down,
 * its commands end without a result. */
#include "sim/hosts/native/load/native_workload.h"

#include "config/yaml/path_beside.h"
#include "core/base/crc32c.h"
#include "sim/history/http_request.h"
#include "sim/hosts/command/child.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/native/load/native_items.h"
#include "sim/hosts/native/load/native_preparation.h"
#include "sim/hosts/native/watch/native_replies.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/shrink/symptom.h"
#include "sim/world/world_inside.h"

#include <signal.h>
#include <sys/wait.h>

#define SHOWN_SIZE 80 /* of a command in a message; the entry's own record has more */

#define LINES_KEPT    (sizeof((struct native_command *)0)->line_hash / sizeof(uint32_t))
#define LINE_COMPARED 256 /* bytes */
#define TIME_TO_REPORT MUSTER_SECOND

/* An entry without words runs the program of an idle node. */
static struct muster_service_command command_of(const struct native_node *n,
                                                const struct muster_entry *e,
                                                struct muster_memory *m)
{
    if (!e->exec.words)
        return n->config->run;
    if (muster_is_request(e->exec.words)) { /* only to describe it */
        const char **words = muster_memory_take(m, 3 * sizeof *words);
        words[0] = muster_request_method(e->exec.words);
        words[1] = muster_doc_get(e->exec.words, "url")->text;
        return (struct muster_service_command){words};
    }
    struct muster_service_command command = muster_service_command_of(e->exec.words, m);
    command.file = n->config->run.file;
    return command;
}

/* The command in quotes. */
static const char *describe(const struct native_node *n, const struct muster_entry *e,
                            char text[SHOWN_SIZE])
{
    struct muster_memory m = {0};
    const struct muster_service_command command = command_of(n, e, &m);
    struct muster_text t = muster_text_in(text, SHOWN_SIZE);
    for (const char *const *word = command.word; *word; word++) {
        const bool is_long = t.length == 0 && strlen(*word) + sizeof "  ...'" > SHOWN_SIZE;
        const char *shown = is_long ? muster_path_name(*word) : *word;
        const bool fits = t.length + strlen(shown) + sizeof "  ...'" <= SHOWN_SIZE;
        muster_text_add(&t, t.length == 0 ? "'" : " ");
        muster_text_add(&t, fits ? shown : "...");
        if (!fits)
            break;
    }
    muster_text_add(&t, "'");
    muster_memory_free(&m);
    return text;
}

static struct native_worker *load_worker_of(const struct native_node *n,
                                            const struct muster_entry *e)
{
    struct native_worker *worker = native_worker_of(n->run, e);
    return worker && worker->role == WORKER_LOAD ? worker : NULL;
}

static void record(struct native_node *n, uint16_t kind, const struct muster_entry *e,
                   const char *text)
{
    struct muster_record r = {.kind = kind, .data = muster_text_bytes(text)};
    const struct native_worker *worker = native_worker_of(n->run, e);
    if (worker) { /* each has three events in the same order */
        r.kind += MUSTER_EVENT_WORKLOAD_STARTED - MUSTER_EVENT_EXEC_STARTED;
        r.workload_failed.command = worker->command;
        r.workload_failed.allowed = kind == MUSTER_EVENT_EXEC_FAILED && e->exec.may_fail;
    } else if (final_check_is(n->run->world, e)) {
        r.kind += MUSTER_EVENT_FINAL_STARTED - MUSTER_EVENT_EXEC_STARTED;
        r.final_started.check = (uint64_t)(e - n->run->scenario->finals);
    } else if (native_step_number(n->run, e)) {
        r.kind += MUSTER_EVENT_STEP_STARTED - MUSTER_EVENT_EXEC_STARTED;
        r.step_started.step = native_step_number(n->run, e);
    } else {
        r.exec_failed.entry = (uint64_t)(e - n->run->scenario->timeline); /* first in all three */
        r.exec_failed.allowed = kind == MUSTER_EVENT_EXEC_FAILED && e->exec.may_fail;
    }
    (void)native_record(n, r);
}

static void count_tests(struct native_node *n, struct native_command *c)
{
    char command[SHOWN_SIZE], subject[2 * SHOWN_SIZE];
    (void)snprintf(subject, sizeof subject, "final check %td, %s,",
                   1 + (c->entry - n->run->scenario->finals), describe(n, c->entry, command));
    native_test_reports_quote(n, c->program, &c->quote);
    (void)service_demand_tests(n->run->world, &c->quote, subject);
}

static void report_invariant(struct native_node *n, const struct native_command *c,
                             const char *problem, const int *status,
                             const struct broken_invariant *broken)
{
    struct muster_world *w = n->run->world;
    char command[SHOWN_SIZE], text[RECOVERY_TEXT_SIZE];
    const bool is_test = broken->quote[0];
    (void)snprintf(text, sizeof text, "%s on %s broke an invariant: %s%s%s",
                   describe(n, c->entry, command), n->name, is_test ? broken->quote : "it ",
                   is_test ? "" : problem, is_test ? "" : c->quote.text);
    if (is_test)
        world_identify(w, NULL, broken->identity);
    else
        service_identify(w, NULL, n->config, &c->quote, problem);
    const struct muster_evidence failure =
        *EVIDENCE(BROKEN_INVARIANT, .node = n->name, .subject = command,
                  .status = is_test ? NULL : status,
                  .quote = is_test ? broken->quote : c->quote.words);
    struct muster_record r = {.kind = MUSTER_EVENT_WORKLOAD_FAILED,
                              .data = muster_text_bytes(text)};
    r.workload_failed.command = load_worker_of(n, c->entry)->command;
    muster_outside_report(w, &failure);
    (void)native_record(n, r);
    muster_outside_report(w, NULL);
    world_identify(w, NULL, "");
}

/* The order of the lines, their number and their data do not count. */
static uint64_t hash_of_lines(const struct native_command *c)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < LINES_KEPT; i++)
        sum += c->line_hash[i];
    return sum;
}

/* Record the result and free the slot. problem: null if it has succeeded. status: null if it has
 * not ended by itself. */
static void conclude(struct native_node *n, struct native_command *c, const char *problem,
                     const int *status)
{
    char command[SHOWN_SIZE], text[RECOVERY_TEXT_SIZE];
    const struct muster_entry *e = c->entry;
    struct muster_evidence failure;
    struct broken_invariant broken;
    assert(e);
    struct native_worker *load = load_worker_of(n, e);
    if (!problem)
        problem = native_replies_judge(n, c);
    if (problem || load)
        native_test_reports_quote(n, c->program, &c->quote);
    if (problem)
        service_exit_quote_end(&c->quote, true);
    if (load && native_invariants_judge(load, c, status, &broken)) {
        report_invariant(n, c, problem, status, &broken);
        problem = "broke an invariant";
        (void)snprintf(text, sizeof text, "%s %s", describe(n, e, command), problem);
    } else if (problem) {
        (void)snprintf(text, sizeof text, "%s on %s %s%s", describe(n, e, command), n->name,
                       problem, c->quote.text);
        if (!e->exec.may_fail)
            native_record_obstacles(n);
        service_identify(n->run->world, NULL, n->config, &c->quote, problem);
        failure = *EVIDENCE(COMMAND_FAILED, .node = n->name, .subject = describe(n, e, command),
                            .status = status, .quote = c->quote.words, .count = hash_of_lines(c));
        muster_outside_report(n->run->world, &failure);
        record(n, MUSTER_EVENT_EXEC_FAILED, e, text);
        muster_outside_report(n->run->world, NULL);
        /* If that has not failed the run, only a final check still can. */
        service_identify(n->run->world, &muster_finally_property, n->config, &c->quote, problem);
    } else {
        record(n, MUSTER_EVENT_EXEC_SUCCEEDED, e, describe(n, e, command));
    }
    struct native_worker *worker = native_worker_of(n->run, e);
    if (final_check_is(n->run->world, e)) {
        if (!problem)
            count_tests(n, c);
        final_check_ended(n->run->world, n->index, problem ? text : NULL, &failure);
    } else if (native_step_number(n->run, e)) {
        native_step_ended(n->run, problem ? text : NULL);
    } else if (worker) {
        if (worker->role == WORKER_LOAD)
            requests_report(n->run->world, worker->command, n->index, c->started,
                            problem ? REQUEST_FAILED : REQUEST_SUCCEEDED, problem ? text : NULL);
        native_worker_ended(n->run, worker, !problem);
    } else if (world_is_prolonged(n->run->world) && !e->exec.may_fail && !e->optional) {
        n->run->world->recovery->waivers |= WAIVER_LATE_EXEC;
    }
    *c = (struct native_command){0};
}

bool native_exec_has(const struct native_node *n, const struct muster_entry *e)
{
    for (size_t i = 0; i < n->now.slots_used; i++)
        if (n->command[i].entry == e)
            return true;
    return false;
}

void native_exec_kill(struct native_node *n, const struct muster_entry *e, const char *reason)
{
    for (struct native_command *c = n->command; c < n->command + n->now.slots_used; c++) {
        if (c->entry == e && c->program)
            native_command_kill(n, c->program);
        if (c->entry == e)
            conclude(n, c, reason, NULL);
    }
}

static void add_request(struct native_node *n, const struct muster_entry *e)
{
    const struct muster_workload *load = n->run->scenario->workload;
    const uint32_t command = muster_workload_command_named(load, e->exec.words->text);
    if (command == load->command_count) {
        const uint32_t operation = muster_workload_add_write(n->run->world, n->index);
        if (operation > 0)
            items_get(n->run, operation)->size = e->exec.size;
        return;
    }
    const struct native_worker once = {.entry = load->commands[command].entry,
                                       .node = n->index,
                                       .command = command,
                                       .role = WORKER_LOAD};
    native_worker_add(n->run, &once)->due = native_now();
    native_wake_at(n->run, 0);
}

void native_exec(void *self, uint32_t node, const struct muster_entry *e)
{
    struct native_node *n = &((struct native_run *)self)->node[node];
    char text[160];
    assert(e->verb == MUSTER_DO_EXEC);
    if (muster_is_extra_request(e)) {
        add_request(n, e);
        return;
    }
    if (native_preparation_adopts(n->run, node, e))
        return;
    for (uint32_t i = 0; i < NATIVE_COMMANDS; i++) {
        if (i == n->now.slots_used)
            n->command[n->now.slots_used++] = (struct native_command){0};
        if (n->command[i].entry)
            continue;
        n->command[i].entry = e;
        native_wake_at(n->run, 0);
        return;
    }
    (void)snprintf(text, sizeof text,
                   "%s has %d unfinished commands already; start fewer, or give them a `timeout`",
                   n->name, NATIVE_COMMANDS);
    world_fail(n->run->world, MUSTER_CAUSE_TIMELINE, "timeline", text, e->mark);
}

static void start(struct native_node *n, struct native_command *c)
{
    struct muster_memory m = {0};
    char text[SHOWN_SIZE];
    if (!c->entry->exec.words && !n->config->run.word[0]) {
        native_fail(n, "the image of %s has no command; add 'run' to %s", n->name, c->entry->text);
        return;
    }
    record(n, MUSTER_EVENT_EXEC_STARTED, c->entry, describe(n, c->entry, text));
    c->started = native_now();
    if (load_worker_of(n, c->entry))
        native_invariants_start(n->run, load_worker_of(n, c->entry), c);
    const struct muster_service_command command = command_of(n, c->entry, &m);
    c->program = muster_is_request(c->entry->exec.words)
                     ? native_http_start(n, c->entry->exec.words, NULL)
                     : native_launch(n, &command);
    muster_memory_free(&m);
}

void native_exec_tick(struct native_node *n)
{
    for (struct native_command *c = n->command; c < n->command + n->now.slots_used; c++) {
        if (c->entry && !c->program)
            start(n, c);
        if (!c->entry || !c->entry->exec.timeout)
            continue;
        const muster_time deadline =
            c->started + c->entry->exec.timeout + (c->is_interrupted ? TIME_TO_REPORT : 0);
        const struct native_worker *load = load_worker_of(n, c->entry);
        if (native_now() < deadline) {
            native_wake_at(n->run, deadline);
        } else if (load && !c->is_interrupted && native_invariants_count_assertions(load)) {
            c->is_interrupted = true; /* a runner then reports the tests that have failed so far */
            muster_supervisor_signal((int)n->index, c->program, SIGINT);
            native_wake_at(n->run, deadline + TIME_TO_REPORT);
        } else {
            native_command_kill(n, c->program);
            conclude(n, c, "timed out", NULL);
        }
    }
}

static struct native_command *find(struct native_node *n, int program)
{
    for (struct native_command *c = n->command; c < n->command + n->now.slots_used; c++)
        if (c->entry && c->program == program)
            return c;
    return NULL;
}

static void remember_line(const struct muster_scenario *s, struct native_command *c,
                          const char *line)
{
    char start[LINE_COMPARED] = "", masked[LINE_COMPARED];
    struct muster_text t = muster_text_in(masked, sizeof masked);
    service_text_append(start, sizeof start, line);
    muster_message_mask(start, s->names, s, &t);
    const uint32_t hash = muster_crc32c(0, masked, strlen(masked));
    for (size_t i = 0; i < LINES_KEPT; i++)
        if (c->line_hash[i] == hash)
            return;
    c->line_hash[c->line_count++ % LINES_KEPT] = hash;
}

void native_exec_printed(struct native_node *n, int program, const char *line)
{
    struct native_command *c = find(n, program);
    if (!c)
        return;
    service_exit_quote_add(&c->quote, line, native_now());
    if (load_worker_of(n, c->entry))
        native_invariants_printed(load_worker_of(n, c->entry), line);
    else
        remember_line(n->run->scenario, c, line);
}

void native_exec_ended(struct native_node *n, int program, int status)
{
    char how[CHILD_END_ROOM], command[SHOWN_SIZE];
    struct native_command *c = find(n, program);
    if (c && status == SERVICE_NOT_EXECUTED && !c->entry->exec.may_fail) {
        struct muster_world *w = n->run->world;
        world_cannot_start(w);
        service_not_executed(w, n->index,
                             final_check_is(w, c->entry)            ? "finally"
                             : native_step_number(n->run, c->entry) ? MUSTER_UNPREPARED
                                                                    : "commands_succeed");
    } else if (c && status == SERVICE_NOT_EXECUTED && !native_worker_of(n->run, c->entry) &&
               !native_disk_excuses(n, status)) {
        service_warn(n->run->world, "%s could not be executed; check its path",
                     describe(n, c->entry, command));
    }
    if (c && c->is_interrupted) {
        native_command_kill(n, c->program);
        conclude(n, c, "timed out", NULL);
    } else if (c) {
        conclude(n, c, status == 0 ? NULL : native_command_end(program, status, how), &status);
    }
}

void native_exec_finish(struct native_node *n)
{
    char command[SHOWN_SIZE], text[256];
    const struct recovery_wait *wait = n->run->world->recovery;
    for (size_t i = 0; i < n->now.slots_used && !n->run->world->failed; i++) {
        const struct muster_entry *e = n->command[i].entry;
        if (!e || e->exec.may_fail || e->optional || native_worker_of(n->run, e) ||
            native_step_number(n->run, e) ||
            (wait->is_demanded && wait->stage != RECOVERY_WAIT_RULED_OUT))
            continue;
        (void)snprintf(text, sizeof text,
                       "%s on %s had not finished when the run ended; raise `duration`, or add "
                       "`may_fail: true`",
                       describe(n, e, command), n->name);
        world_fail(n->run->world, MUSTER_CAUSE_TIMELINE, "timeline", text, e->mark);
    }
}

void native_exec_check_recovery(const struct native_node *n, struct recovery_status *status)
{
    char command[SHOWN_SIZE];
    for (size_t i = 0; i < n->now.slots_used; i++) {
        const struct muster_entry *e = n->command[i].entry;
        if (e && !e->exec.may_fail && !native_worker_of(n->run, e) &&
            !native_step_number(n->run, e) && !muster_entry_says_optional(n->run->scenario, e))
            recovery_report(status, RECOVERY_STUCK,
                            EVIDENCE(COMMAND_FAILED, .node = n->name, .detail = "unfinished",
                                     .subject = describe(n, e, command)),
                            "%s on %s has still not finished", describe(n, e, command), n->name);
    }
}

struct native_command *native_final_check(struct native_node *n)
{
    for (struct native_command *c = n->command; c < n->command + n->now.slots_used; c++)
        if (c->entry && final_check_is(n->run->world, c->entry))
            return c;
    return NULL;
}

void native_exec_interrupt(struct native_node *n)
{
    struct native_command *c = native_final_check(n);
    if (c)
        conclude(n, c, "ended because the node's program exited", NULL);
}
