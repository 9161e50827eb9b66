/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are programs of the user's: starts them, reads their output, notices their end. */
#include "sim/hosts/real/service.h"

#include "sim/hosts/command/config/command_daemon.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/real/playable.h"
#include "sim/hosts/real/service_state.h"
#include "sim/world/limit_reached.h"
#include "sim/world/observe/mistakes.h"
#include "sim/world/outside.h"
#include "trace/failure_evidence.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <unistd.h>

#define WAKING_MAX    (250 * MUSTER_MILLISECOND) /* real time */
#define STALLED       (100 * MUSTER_MILLISECOND) /* real time without the rest of a line */
/* More output is a flood, which would keep muster from all else. */
#define LINES_A_SECOND 10000
#define BYTES_A_SECOND (1 << 20)
#define BURST          (2 * MUSTER_SECOND)

static const char *name_of(const struct service_member *m)
{
    return m->service->run->scenario->names[m->index];
}

static void service_note(struct service_member *m, uint16_t note, struct muster_bytes text)
{
    struct muster_record r = {.kind = (uint16_t)(MUSTER_EVENT_NOTE + note),
                              .process = (uint16_t)m->index,
                              .data = text};
    (void)run_record(m->service->run, &r);
}

static __attribute__((format(printf, 3, 4))) void
fail(struct service_member *m, const struct muster_evidence *e, const char *format, ...)
{
    char text[256];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    muster_outside_report(m->service->run->world, e);
    service_note(m, MUSTER_SERVICE_FAILED, muster_text_bytes(text));
    muster_outside_report(m->service->run->world, NULL);
}

/* ---- starting ---- */

static muster_time read_time(void *run)
{
    return run_now(run);
}

static void *open_service(struct real_run *run)
{
    struct service *s = muster_memory_take(&run->memory, sizeof *s);
    s->run = run;
    s->leaders = (struct leader_tracker){.world = run->world, .now = read_time, .cookie = run};
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        s->member[p] = (struct service_member){.service = s, .index = p};
        s->member[p].life.kill_at = s->member[p].life.restart_at = MUSTER_NEVER;
        s->member[p].port = run_reserve_port(run);
    }
    service_clocks_open(s);
    return s;
}

static void end_life(struct service_member *m)
{
    watch_close(&m->life.probe.socket);
    m->life = (struct life){.config = m->life.config,
                            .kill_at = MUSTER_NEVER,
                            .restart_at = MUSTER_NEVER};
    m->key_commands.used = m->last_key_command = 0;
    leader_forget(&m->service->leaders, m->index);
}

static void begin_life(struct service_member *m, const struct muster_service_config *config)
{
    service_matcher_open(&m->matcher, config, m->service->run->world, m->index);
    end_life(m);
    m->life.config = config;
}

static void put_own_variables(const struct service_member *m, struct service_environment *e)
{
    struct real_run *run = m->service->run;
    const struct real_member *member = &run->member[m->index];
    const char *urls = "", *members = "";
    for (uint32_t i = 0; i < run->scenario->store.masters; i++)
        urls = run_text(run, "%s%sredis://127.0.0.1:%u", urls, i ? "," : "", member->store_port[i]);
    for (uint32_t p = 0; p < run->scenario->members; p++)
        members = run_text(run, "%s%s%s=%u", members, p ? "," : "", run->scenario->names[p],
                           m->service->member[p].port);
    const char *const own[] = {
        run_text(run, "REDIS_URL=redis://127.0.0.1:%u", member->store_port[0]),
        run_text(run, "REDIS_URLS=%s", urls),
        "REDIS_HOST=127.0.0.1",
        run_text(run, "REDIS_PORT=%u", member->store_port[0]),
        "MUSTER_ADDRESS=127.0.0.1",
        run_text(run, "MUSTER_PORTS=%s", members),
        run_text(run, "MUSTER_STATE=%s", member->folder),
        run_text(run, "MUSTER_SEED=%" PRIu64, run->seed),
        run_text(run, "TMPDIR=%s", member->folder),
        "PYTHONUNBUFFERED=1",
    };
    for (size_t i = 0; i < sizeof own / sizeof *own; i++)
        service_environment_put(e, own[i]);
    if (m->life.config->sets_port)
        service_environment_put(e, run_text(run, "PORT=%u", m->port));
}

static void start(void *self, uint32_t p, uint64_t flags)
{
    struct service *s = self;
    struct service_member *m = &s->member[p];
    struct real_run *run = s->run;
    const struct muster_service_config *config = muster_world_config_of(run->world, p);
    const char *clock[CLOCK_VARIABLES_MAX];
    struct service_environment e = {0};
    struct muster_record started = {.kind = MUSTER_IN_START, .process = (uint16_t)p};
    started.in_start.flags = flags;
    begin_life(m, config);
    for (char **inherited = environ; *inherited; inherited++)
        service_environment_put(&e, *inherited);
    put_own_variables(m, &e);
    for (uint32_t i = 0, count = service_clock_start(m, clock); i < count; i++)
        service_environment_put(&e, clock[i]);
    service_environment_finish(&e, run->scenario, config, p);
    const struct child_options options = {.words = service_expand_command(&e, &config->run),
                                          .variables = e.variable,
                                          .folder = muster_service_directory(config, &config->run,
                                                                             &run->memory)};
    (void)run_record(run, &started);
    service_matches_see(&s->leaders.matches, run->world, p, MUSTER_IN_START);
    service_incarnation_begin(&m->incarnations, run->world);
    struct child *child = &run->member[p].child;
    const int error =
        e.is_too_long ? -E2BIG : child_start(child, &run->loop, &run->memory, &options);
    if (error) {
        service_not_executed(run->world, p, "service_runs");
        fail(m, EVIDENCE(CANNOT_RUN), "cannot start '%s' in '%s': %s", options.words[0],
             options.folder, strerror(-error));
    }
    muster_memory_free(&e.memory);
}

/* ---- output ---- */

static void on_match(void *cookie, const struct muster_record *found)
{
    struct service_member *m = cookie;
    leader_take_match(&m->service->leaders, m->index, found);
}

/* Charge the member for a line. False if it floods. */
static bool is_within_rate(struct service_member *m, size_t size)
{
    const muster_time now = boot_time();
    const muster_dur cost =
        muster_time_max(MUSTER_SECOND / LINES_A_SECOND, size * MUSTER_SECOND / BYTES_A_SECOND);
    m->life.output_until = muster_time_max(m->life.output_until, now) + cost;
    return m->life.output_until <= now + BURST;
}

static void match_line(struct service_member *m, const char *line, bool is_unfinished)
{
    const struct service_line read = {line, 1, is_unfinished, run_now(m->service->run)};
    service_matcher_read(&m->matcher, read, on_match, m);
    if (m->matcher.warning)
        service_warn(m->service->run->world, "%s", m->matcher.warning);
    if (!m->matcher.is_ambiguous)
        return;
    m->matcher.is_ambiguous = false;
    service_note(m, MUSTER_SERVICE_WARNING,
                 muster_text_bytes(SERVICE_AMBIGUOUS SERVICE_AMBIGUOUS_REMEDY));
    (void)mistake_add(m->service->run->world, MUSTER_MISTAKE_UNSUPPORTED, SERVICE_AMBIGUOUS, 0);
}

static void on_line(void *cookie, const char *line)
{
    struct service_member *m = cookie;
    const struct muster_bytes text = muster_text_bytes(line);
    if (muster_outside_has_failed(m->service->run->world))
        return;
    if (!is_within_rate(m, text.size)) {
        muster_limit_reached(
            m->service->run->world,
            "%s floods its output: more than %d lines or 1 MiB a second, such as '%.60s%s'",
            name_of(m), LINES_A_SECOND, line, text.size > 60 ? "…" : "");
        return;
    }
    for (size_t at = 0; at == 0 || at < text.size; at += SERVICE_RECORDED_MAX)
        service_note(m, MUSTER_SERVICE_PRINTED, service_recorded_part(text, at));
    service_exit_quote_add(&m->life.quote, line, boot_time());
    match_line(m, line, false);
}

static void read_output(struct service_member *m)
{
    struct child *c = &m->service->run->member[m->index].child;
    if (child_read(c, on_line, m) > 0)
        m->life.stalled_at = boot_time() + STALLED;
    if (c->used == 0 || m->life.stalled_at == 0 || boot_time() < m->life.stalled_at)
        return;
    m->life.stalled_at = 0;
    c->line[c->used] = 0;
    match_line(m, c->line, true);
}

static void add_unmatched(char *text, size_t size, const char *key, const char *pattern)
{
    const size_t used = strlen(text);
    if (pattern)
        (void)snprintf(text + used, size - used, "%s %s '%.60s'",
                       used ? ", nor" : "no line matched", key, pattern);
}

void service_name_unmatched(const void *self, char *text, size_t size)
{
    const struct service *s = self;
    const struct muster_service_config *config = s->run->scenario->config;
    text[0] = 0;
    if (!s->leaders.has_matched.leads)
        add_unmatched(text, size, "leads.output", config->leads.output);
    if (!s->leaders.has_matched.until)
        add_unmatched(text, size, "leads.until", config->leads.until);
    if (!s->leaders.has_matched.acts)
        add_unmatched(text, size, "acts.output", config->acts);
}

static void finish(void *self)
{
    struct service *s = self;
    struct muster_world *w = s->run->world;
    for (uint32_t p = 0; p < s->run->scenario->members; p++) {
        struct service_member *m = &s->member[p];
        service_incarnations_finish(&m->incarnations, w, p);
        if (service_matcher_is_stuck(&m->matcher, w->now))
            service_warn(w, SERVICE_STUCK);
        if (w->process[p].running && !s->run->member[p].paused)
            service_matcher_flush(&m->matcher, w->now, on_match, m);
    }
    service_matches_declare(&s->leaders.matches, w);
}

/* The pipes do not tell which line was first. Leaders are read first, so that a handover that has
 * happened since the last look does not seem to be two leaders. */
static void observe(void *self)
{
    struct service *s = self;
    const uint32_t members = s->run->scenario->members;
    bool led[MUSTER_MEMBERS_MAX];
    for (uint32_t p = 0; p < members; p++) {
        led[p] = s->leaders.node[p].leads;
        if (led[p])
            read_output(&s->member[p]);
    }
    for (uint32_t p = 0; p < members; p++)
        if (!led[p])
            read_output(&s->member[p]);
}

/* ---- Redis ---- */

static uint64_t on_request(void *self, struct muster_record *r)
{
    struct service *s = self;
    struct service_member *m = &s->member[r->process];
    if (!s->run->member[r->process].child.pid)
        return 0; /* the last bytes of a member that has died */
    service_key_on_command(m, r->data);
    if (!m->life.config->leads.url)
        leader_set_awake(&m->service->leaders, m->index);
    return run_record(s->run, r);
}

/* To the world a reply would begin the first step of a member that wakes up. */
static void on_reply(void *self, struct muster_record *r, uint32_t master)
{
    struct service *s = self;
    struct real_run *run = s->run;
    if (!run->member[r->process].child.pid || s->leaders.node[r->process].is_waking)
        return;
    muster_outside_advance(run->world, run_now(run));
    if (r->kind == MUSTER_IN_REPLY)
        run_record_executed(run, r, muster_outside_route(run->world, r->process, master));
    (void)run_record(s->run, r);
}

/* ---- stopping, and faults ---- */

static void command(void *self, uint32_t p, const struct muster_input *in)
{
    struct service *s = self;
    struct life *life = &s->member[p].life;
    struct muster_record told = {.kind = MUSTER_IN_COMMAND, .process = (uint16_t)p};
    assert(in->command.verb == MUSTER_VERB_SHUTDOWN);
    told.in_command.verb = in->command.verb;
    life->kill_at = muster_time_min(life->kill_at, run_now(s->run) + life->config->stop_timeout);
    if (!s->leaders.node[p].is_waking)
        (void)run_record(s->run, &told);
}

static void ended(void *self, uint32_t p, int status)
{
    struct service *s = self;
    struct service_member *m = &s->member[p];
    const struct real_member *member = &s->run->member[p];
    const muster_dur restart_after = m->life.config->restart_after;
    char how[CHILD_END_ROOM];
    if (member->is_stopping && service_is_fatal(status)) {
        fail(m, EVIDENCE(EXITED, .detail = "stopping", .status = &status),
             "%s %s while it was stopping", name_of(m), child_end(status, how));
    } else if (member->is_stopping) {
        leader_set(&s->leaders, p, false, 0);
        service_note(m, MUSTER_NOTE_STOPPED, (struct muster_bytes){0});
        end_life(m);
    } else if (service_restarts_after(m->life.config, status)) {
        muster_outside_advance(s->run->world, run_now(s->run));
        service_crash_identify(&m->life.quote.crash, status, NULL);
        const struct service_crash *crash = &m->life.quote.crash;
        status = service_matcher_status(&m->matcher, status, crash, s->run->world);
        service_judge_restart(s->run->world, p, status, &m->life.quote,
                              service_matcher_abort_notice(&m->matcher, crash, s->run->world));
        muster_outside_died(s->run->world, p);
        service_incarnation_exit(&m->incarnations, s->run->world, status, true);
        m->life.restart_at = run_now(s->run) + restart_after;
    } else {
        if (status == SERVICE_NOT_EXECUTED)
            service_not_executed(s->run->world, p, "service_runs");
        fail(m, EVIDENCE(EXITED, .status = &status, .quote = m->life.quote.words),
             "%s %s by itself%s", name_of(m), child_end(status, how), m->life.quote.text);
    }
}

static void on_record(void *self, const struct muster_record *r)
{
    struct service *s = self;
    struct service_member *m = &s->member[r->process];
    if (r->kind == MUSTER_EVENT_CRASH)
        end_life(m);
    if (r->kind == MUSTER_EVENT_CLOCK)
        service_clock_step(m, (int64_t)r->clock_changed.step);
    if (r->kind == MUSTER_EVENT_PAUSE) {
        watch_close(&m->life.probe.socket);
        s->leaders.node[m->index].is_waking = true;
    }
    if (r->kind == MUSTER_EVENT_RESUME)
        m->life.awake_by = run_now(s->run) + WAKING_MAX * s->run->speed;
}

static muster_time tend_member(struct service_member *m, muster_time now)
{
    struct real_run *run = m->service->run;
    struct life *life = &m->life;
    char timeout[32];
    if (now >= life->restart_at) {
        life->restart_at = MUSTER_NEVER;
        muster_outside_restart(run->world, m->index);
    }
    if (!run->member[m->index].child.pid || run->member[m->index].paused)
        return life->restart_at;
    if (now >= life->kill_at && life->config->allows_slow_stop) {
        service_note(m, MUSTER_SERVICE_WARNING, muster_text_bytes(SERVICE_SLOW_STOP));
        service_warn(run->world, SERVICE_SLOW_STOP);
        life->kill_at = MUSTER_NEVER;
        child_signal(&run->member[m->index].child, SIGKILL);
    } else if (now >= life->kill_at) {
        struct muster_text t = muster_text_in(timeout, sizeof timeout);
        muster_text_add_duration(&t, life->config->stop_timeout);
        fail(m, EVIDENCE(NOT_STOPPED),
             "%s ignores %s: it still runs after its stop_timeout of %s, and is killed",
             name_of(m), muster_service_stop_signal_name(m->life.config), timeout);
    }
    if (life->config->leads.url)
        return muster_time_min(life->kill_at, service_probe_tend(m));
    if (now >= life->awake_by)
        leader_set_awake(&m->service->leaders, m->index);
    const bool is_waking = m->service->leaders.node[m->index].is_waking;
    return muster_time_min(life->kill_at, is_waking ? life->awake_by : MUSTER_NEVER);
}

static muster_time tend(void *self)
{
    struct service *s = self;
    muster_time next = service_key_tend(s);
    for (uint32_t p = 0; p < s->run->scenario->members; p++)
        next = muster_time_min(next, tend_member(&s->member[p], run_now(s->run)));
    return next;
}

const struct member_kind service_members = {
    .why_not = why_not_service,
    .open = open_service,
    .start = start,
    .command = command,
    .observe = observe,
    .tend = tend,
    .ended = ended,
    .finish = finish,
    .on_record = on_record,
    .on_request = on_request,
    .on_reply = on_reply,
};
