/* SPDX-License-Identifier: Apache-2.0 */
/* The conductor of a run: see conductor.h. */
#include "sim/hosts/real/conductor.h"

#include "sim/hosts/command/checker.h"
#include "sim/hosts/command/guard.h"
#include "sim/hosts/command/host_trouble.h"
#include "sim/hosts/real/playable.h"
#include "sim/hosts/real/relay.h"
#include "sim/hosts/real/service.h"
#include "sim/hosts/real/stores.h"
#include "sim/judge/all_runs/check_tally.h"
#include "sim/judge/all_runs/exercised.h"
#include "sim/trace/trace.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#define ARENA_SIZE ((size_t)256 << 20)
#define SLEEP_MAX  (100 * MUSTER_MILLISECOND) /* real time */

struct conductor {
    struct real_run run;             /* first, so that one pointer serves for both */
    struct muster_scenario scenario; /* as real processes play it */
    struct muster_arena arena;
    const struct muster_real_request *request;
    struct muster_trace_writer *trace;
    struct muster_trace_writer *whole; /* for `check`, if `trace` has its secrets masked */
    char whole_path[PATH_MAX];
    uint64_t hash;                    /* of the records as they are written */
    const struct muster_entry *entry; /* the one that has fired last */
    const struct muster_entry *reroutes; /* it has changed the master; null: none has */
    bool child_has_changed;           /* SIGCHLD has come */
    uv_timer_t timer;
    uv_signal_t children;
    muster_time due; /* when the timer is to come */
    muster_dur late;
};

/* ---- from the world to the processes ---- */

static void start_member(void *self, uint32_t p, const struct muster_input *in)
{
    struct real_run *run = self;
    struct real_member *m = &run->member[p];
    (void)child_kill(&m->child); /* it may have said that it stops, and not be gone yet */
    m->paused = m->is_stopping = false;
    run->member_kind->start(run->members, p, in->start.flags);
}

static void deliver_command(void *self, uint32_t p, const struct muster_input *in)
{
    struct real_run *run = self;
    struct real_member *m = &run->member[p];
    assert(in->kind == MUSTER_IN_COMMAND);
    if (in->command.verb == MUSTER_VERB_SHUTDOWN && !m->is_stopping)
        child_signal(&m->child,
                     service_config_of(run->scenario)
                         ? muster_service_stop_signal(muster_service_config_of(run->world, p))
                         : SIGTERM);
    m->is_stopping = m->is_stopping || in->command.verb == MUSTER_VERB_SHUTDOWN;
    run->member_kind->command(run->members, p, in);
}

static void pause_member(void *self, uint32_t p, bool paused)
{
    struct real_run *run = self;
    run->member[p].paused = paused;
    child_signal(&run->member[p].child, paused ? SIGSTOP : SIGCONT);
}

static void kill_member(void *self, uint32_t p, enum muster_disk_crash disk)
{
    struct real_run *run = self;
    (void)child_kill(&run->member[p].child);
    if (disk == MUSTER_DISK_GONE) {
        remove_folder(run->member[p].folder);
        run_make_folder(run, run->member[p].folder);
    }
}

static void reset_member(const struct conductor *c, struct real_run *run,
                         const struct muster_record *r)
{
    struct relay_reset which = {.member = r->process, .instance = MUSTER_ANY};
    if (r->cause == 0)
        return; /* a relay has done it, and tells of it */
    if (c->entry->verb == MUSTER_DO_RESET) {
        which.subscriptions_only = c->entry->reset.connection != 0;
        which.silent = c->entry->reset.silent;
    } else if (run->scenario->store.masters > 1) {
        which.instance = (uint32_t)r->reset.endpoint - muster_outside_store_endpoint(run->world, 0);
    }
    which.by_exit =
        c->entry->verb == MUSTER_DO_STORE && c->entry->store.fault != MUSTER_STORE_RESET;
    if (relays_reset(run, &which))
        muster_outside_acted(run->world, c->entry);
}

static void strike_member(void *self, const struct muster_record *r)
{
    struct conductor *c = self;
    struct real_run *run = &c->run;
    if (r->process == MUSTER_NOBODY)
        return;
    if (r->kind == MUSTER_EVENT_RESET)
        reset_member(c, run, r);
    run->member_kind->on_record(run->members, r);
}

static bool changes_master(const struct muster_entry *e)
{
    return e->verb == MUSTER_DO_STORE &&
           (e->store.fault == MUSTER_STORE_FAILOVER || e->store.fault == MUSTER_STORE_REJOIN);
}

/* Whether muster cannot see if a real member notices an entry. It then counts as effective. */
static bool is_unobservable(const struct muster_entry *e)
{
    return e->verb == MUSTER_DO_HEALTH || e->verb == MUSTER_DO_TARGET;
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct conductor *c = cookie;
    struct muster_record written = *r;
    if (r->kind == MUSTER_EVENT_FIRED || r->kind == MUSTER_EVENT_ENDED) {
        c->entry = &c->scenario.timeline[r->fired.entry];
        if (changes_master(c->entry))
            c->reroutes = c->entry;
        if (is_unobservable(c->entry))
            muster_outside_acted(c->run.world, c->entry);
        if (r->kind == MUSTER_EVENT_ENDED && c->entry->verb == MUSTER_DO_STORE)
            end_store_fault(&c->run, c->entry);
    } else if (r->kind == MUSTER_EVENT_STORE) {
        strike_store(&c->run, c->entry, &written);
    }
    c->hash = muster_record_hash(c->hash, &written);
    if (c->trace) {
        muster_trace_record(c->trace, w, &written);
        (void)muster_trace_writer_flush(c->trace); /* it must survive an interrupt */
    }
    if (c->whole)
        muster_trace_record_whole(c->whole, w, &written);
    if (c->request->sink)
        c->request->sink(c->request->cookie, w, &written);
}

/* ---- the loop ---- */

static void on_timer(uv_timer_t *timer)
{
    uv_stop(timer->loop);
}

static void on_child(uv_signal_t *handle, int)
{
    struct conductor *c = handle->data;
    c->child_has_changed = true;
}

static void reap_members(struct conductor *c)
{
    struct real_run *run = &c->run;
    for (uint32_t p = 0; c->child_has_changed && p < run->scenario->members; p++) {
        struct child *child = &run->member[p].child;
        if (!child_has_ended(child))
            continue;
        child_signal(child, SIGKILL); /* the rest of its group */
        run->member_kind->observe(run->members);
        run->member_kind->observe(run->members); /* a last line without an end */
        run->member_kind->ended(run->members, p, child_kill(child));
    }
    c->child_has_changed = false;
}

/* Take in what has happened, then do what is due. False when the run is over. */
static bool take_turn(struct conductor *c)
{
    struct real_run *run = &c->run;
    const muster_time now = run_now(run);
    c->late = muster_time_max(c->late, muster_time_since(now, c->due) / run->speed);
    run->member_kind->observe(run->members);
    reap_members(c);
    if (!muster_outside_run(run->world, muster_time_max(now, muster_world_now(run->world))))
        return false;
    run->store_kind->follow(run->store);
    if (c->reroutes && relays_reroute(run))
        muster_outside_acted(run->world, c->reroutes);
    c->reroutes = NULL;
    c->due = muster_time_min(now + SLEEP_MAX * run->speed, run->member_kind->tend(run->members));
    c->due = muster_time_min(c->due, relays_forward(run));
    c->due = muster_time_min(c->due, muster_outside_next(run->world));
    return !muster_outside_has_failed(run->world);
}

/* Let time 0 be now. */
static void start_clock(struct real_run *run)
{
    struct timespec wall;
    (void)clock_gettime(CLOCK_REALTIME, &wall);
    run->began_wall_ms = (uint64_t)wall.tv_sec * 1000 + (uint64_t)wall.tv_nsec / MUSTER_MILLISECOND;
    run->began = boot_time();
    muster_outside_set_clocks(run->world, run->began);
}

static void play(void *self, muster_time until)
{
    struct conductor *c = self;
    struct real_run *run = &c->run;
    assert(until == run->scenario->duration); /* real time cannot be suspended */
    start_clock(run);
    if (run->member_kind->wait_for_start && muster_outside_run(run->world, 0)) {
        run->member_kind->wait_for_start(run->members);
        start_clock(run);
    }
    while (take_turn(c)) {
        const muster_dur left = muster_time_since(c->due, run_now(run)) / run->speed;
        uv_update_time(&run->loop);
        (void)uv_timer_start(&c->timer, on_timer,
                             (left + MUSTER_MILLISECOND - 1) / MUSTER_MILLISECOND, 0);
        (void)uv_run(&run->loop, UV_RUN_ONCE);
    }
}

/* ---- before and after ---- */

static void choose_kinds(struct real_run *run)
{
    const struct muster_service_config *service = service_config_of(run->scenario);
    run->member_kind = member_kind_of(run->scenario);
    run->store_kind = uses_redis_server(run->scenario) ? &redis_servers : &fake_store;
    run->speed = service ? service->speed : 1;
}

static void close_run(void *self)
{
    struct conductor *c = self;
    struct real_run *run = &c->run;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        (void)child_kill(&run->member[p].child);
    host_trouble_check(run->world, run->folder, NULL);
    if (!muster_outside_has_failed(run->world) && run->member_kind->finish)
        run->member_kind->finish(run->members);
    if (!muster_outside_has_failed(run->world) && c->trace &&
        muster_trace_writer_flush(c->whole ? c->whole : c->trace) == 0)
        run_checker(run->world, c->whole ? c->whole_path : c->request->trace);
}

static const struct muster_host real_time_host = {
    .start = start_member,
    .deliver = deliver_command,
    .pause = pause_member,
    .kill = kill_member,
    .record = strike_member,
    .run = play,
    .close = close_run,
};

static void set_up(struct conductor *c)
{
    struct real_run *run = &c->run;
    muster_outside_attach(run->world, &real_time_host, c);
    (void)uv_timer_init(&run->loop, &c->timer);
    (void)uv_signal_init(&run->loop, &c->children);
    c->children.data = c;
    (void)uv_signal_start(&c->children, on_child, SIGCHLD);
    run_make_folder(run, run->folder);
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        struct real_member *m = &run->member[p];
        m->folder = run_text(run, "%s/member-%u", run->folder, p + 1);
        run_make_folder(run, m->folder);
        for (uint32_t i = 0; i < run->scenario->store.masters; i++)
            m->store_port[i] = relay_for_member(run, p, i);
    }
    run->store = run->store_kind->open(run);
    run->members = run->member_kind->open(run);
    if (!muster_outside_has_failed(run->world))
        run->store_kind->follow(run->store);
    muster_world_sink(run->world, on_record, c);
}

static void cannot_write_trace(struct muster_verdict *v, const char *path, int error)
{
    *v = (struct muster_verdict){.code = MUSTER_RUN_INTERNAL, .property = "trace"};
    (void)snprintf(v->text, sizeof v->text, "cannot write '%.400s': %s", path, strerror(error));
}

/* `judged` is to count the properties that real_adapt has left out, too. */
static void renumber_judged(struct muster_verdict *v, const struct muster_scenario *played,
                            const struct muster_scenario *whole)
{
    uint64_t judged[MUSTER_EXERCISED_WORDS] = {0};
    for (uint32_t i = 0, k = 0; k < played->property_count; i++)
        if (whole->properties[i].property == played->properties[k].property)
            judged[i / 64] |= (uint64_t)muster_exercised_has(v->judged, k++) << i % 64;
    memcpy(v->judged, judged, sizeof judged);
}

void conduct(const struct muster_real_request *request, const char *folder,
             struct muster_real_result *result)
{
    struct conductor *c = muster_memory_need(sizeof *c);
    struct real_run *run = &c->run;
    *c = (struct conductor){.run = {.scenario = &c->scenario,
                                    .seed = request->seed,
                                    .folder = folder},
                            .request = request,
                            .hash = MUSTER_HASH_START};
    real_adapt(&c->scenario, request->scenario, &run->memory);
    choose_kinds(run);
    if (uv_loop_init(&run->loop) != 0 || muster_arena_map(&c->arena, ARENA_SIZE, NULL) != 0 ||
        !(run->world = muster_world_create(&c->arena, &c->scenario, run->seed)))
        muster_memory_short();
    c->trace = request->trace ? muster_trace_create(request->trace, &c->scenario, run->seed) : NULL;
    if (request->trace && !c->trace) {
        cannot_write_trace(&result->verdict, request->trace, errno);
        return;
    }
    (void)snprintf(c->whole_path, sizeof c->whole_path, "%s.whole.jsonl", folder);
    if (c->trace && c->scenario.redaction &&
        muster_doc_get(muster_doc_get(muster_doc_get(c->scenario.root, "cluster"), "config"),
                       "check") &&
        !(c->whole = muster_trace_create(c->whole_path, &c->scenario, run->seed))) {
        cannot_write_trace(&result->verdict, c->whole_path, errno);
        return;
    }
    set_up(c);
    if (!muster_outside_has_failed(run->world))
        (void)muster_world_run(run->world, MUSTER_NEVER);
    muster_world_finish(run->world, &result->verdict);
    muster_check_tally_add(request->tally, &c->arena);
    result->verdict.hash = c->hash;
    renumber_judged(&result->verdict, &c->scenario, request->scenario);
    result->late = c->late;
    if (run->member_kind == &service_members && result->verdict.code != MUSTER_RUN_INTERNAL)
        service_name_unmatched(run->members, result->unmatched, sizeof result->unmatched);
    const int error = c->trace ? muster_trace_close(c->trace, &result->verdict) : 0;
    if (error)
        cannot_write_trace(&result->verdict, request->trace, -error);
    const int whole_error = c->whole ? muster_trace_writer_close(c->whole, NULL) : 0;
    if (whole_error)
        cannot_write_trace(&result->verdict, c->whole_path, -whole_error);
}
