/* SPDX-License-Identifier: Apache-2.0 */
/* Goes through the records of a trace once, and finds out who led, who was down, paused or cut off,
 * which faults struck whom, and which actions ran.
 *
 * Nearly all records of a long trace are routine: timers, commands, replies, renewals. They are
 * passed over, so that their pages are not read. Of each member only the last input and the last
 * renewal matter, and these are looked up. */
#include "core/flat.h"
#include "core/health/health.h"
#include "reports/story/teller.h"
#include "sim/crash_modes.h"

#include <stdlib.h>
#include <string.h>

#define STORE_CRASH "crash"
#define RENEWAL     (MUSTER_EVENT_NOTE + MUSTER_NOTE_LEASE_EXTENDED)

/* The spans of a member that are open; NONE: that state does not last now. */
struct member {
    size_t up, down, paused, slow, stalled, ill, lead;
    muster_time clock, clock_at; /* its lease clock at its last input, and the true time then … */
    size_t clock_until;          /* … of the records before this index */
};

struct scan {
    struct teller *t;
    struct member member[MUSTER_PROCESSES_MAX];
    size_t store_down, store_trouble, store_empty, store_knows;
    uint64_t store_fault_at, store_up_at; /* records: the last fault, the last to end crashes */
    uint32_t store_crashes;               /* that are active */
    bool comes_back_empty; /* the store is down, and has kept nothing */
    struct partitions *partitions;
    bool partition_changed;
    muster_time now;
    size_t next_renewal; /* index of the first one that has not been followed; NONE: none */
};

/* ---- growing arrays ---- */

#define ADD(t, array, count)                                                                       \
    grow((t)->memory, (void **)&(t)->array, &(t)->count, sizeof *(t)->array)

static void close_span(struct scan *f, size_t *span, muster_time at)
{
    if (*span != NONE)
        f->t->story->span[*span].to = at;
    *span = NONE;
}

/* Begin a span whose end is not known yet, in place of any that is open in `span`. */
static void open_span(struct scan *f, size_t *span, enum muster_span_kind kind, uint32_t lane,
                      const struct muster_record *r, const char *words)
{
    close_span(f, span, r->time);
    add_span(f->t, kind, lane, r->time, MUSTER_NEVER, r->number - 1, words);
    *span = f->t->story->span_count - 1;
}

/* ---- faults ---- */

/* The fault that began with a record; null: none did. Faults are in the order of their records. */
static struct fault *fault_at(const struct teller *t, size_t record)
{
    size_t low = 0, high = t->fault_count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (t->fault[middle].record < record)
            low = middle + 1;
        else
            high = middle;
    }
    return low < t->fault_count && t->fault[low].record == record ? &t->fault[low] : NULL;
}

struct fault *fault_of(const struct teller *t, const struct muster_record *r)
{
    bool fired = r->kind == MUSTER_EVENT_FIRED, ended = r->kind == MUSTER_EVENT_ENDED;
    if (fired || r->cause > 0)
        return fault_at(t, (fired ? r->number : r->cause) - 1);
    /* Version 0.1.0 did not write the causes of these records. */
    for (size_t i = t->fault_count; i-- > 0;)
        if (ended ? t->fault[i].index == r->ended.entry : t->fault[i].from == r->time)
            return &t->fault[i];
    return NULL;
}

static void on_fired(struct scan *f, const struct muster_record *r)
{
    struct fault *x = ADD(f->t, fault, fault_count);
    *x = (struct fault){.record = r->number - 1,
                        .index = r->fired.entry,
                        .from = r->time,
                        .to = r->time};
    read_entry(f->t, x, r->whole_entry ? muster_text_bytes(r->whole_entry) : r->data);
    /* An optional entry that finds no target causes no record, and never ends. */
    const struct muster_record *next = muster_trace_at(f->t->trace, r->number);
    x->is_active = muster_doc_get(x->entry, "for") &&
                   (!muster_doc_get(x->entry, "optional") || (next && next->cause == r->number));
}

static void on_struck(struct scan *f, const struct muster_record *r)
{
    struct fault *x = r->process < MUSTER_MEMBERS_MAX ? fault_of(f->t, r) : NULL;
    if (x)
        muster_member_set_add(&x->struck, r->process);
}

/* ---- leaders ---- */

/* The true time for a time on the clock of a record's process; `past` if that is not after the
 * clock of its last input. Records must be asked for in their order. */
static muster_time true_time(struct scan *f, const struct muster_record *r, muster_time time,
                             muster_time past)
{
    struct member *m = &f->member[r->process];
    for (size_t i = (size_t)r->number; i-- > m->clock_until;) {
        const struct muster_record *x = muster_trace_at(f->t->trace, i);
        const bool is_state = x->kind == MUSTER_EVENT_STATE;
        if (x->process != r->process || (x->kind >= MUSTER_EVENT_EFFECT && !is_state))
            continue;
        m->clock = is_state ? x->state.clock : x->clock;
        m->clock_at = x->time;
        break;
    }
    m->clock_until = (size_t)r->number;
    return time > m->clock ? m->clock_at + (time - m->clock) : past;
}

/* The true time at which the lease of a record ends. Version 0.1.0 wrote only its end on the clock
 * of the process. */
static muster_time lease_end(struct scan *f, const struct muster_record *r)
{
    return r->ends > 0 ? r->ends : true_time(f, r, r->leader_elected.until, MUSTER_NEVER);
}

static void end_lead(struct scan *f, uint32_t p, muster_time at, size_t record)
{
    struct member *m = &f->member[p];
    if (m->lead == NONE)
        return;
    struct leadership *x = &f->t->lead[m->lead];
    x->to = at < x->ends ? at : x->ends;
    x->lost = record;
    m->lead = NONE;
}

static void on_elected(struct scan *f, const struct muster_record *r)
{
    const size_t held = f->member[r->process].lead;
    const muster_time ends = lease_end(f, r);
    if (held != NONE && f->t->lead[held].epoch == r->leader_elected.epoch &&
        f->t->lead[held].ends == MUSTER_NEVER && ends == MUSTER_NEVER)
        return; /* a leader without a lease has only repeated its claim */
    end_lead(f, r->process, r->time, NONE);
    struct leadership *x = ADD(f->t, lead, lead_count);
    *x = (struct leadership){.process = r->process,
                             .record = r->number - 1,
                             .epoch = r->leader_elected.epoch,
                             .from = r->time,
                             .to = MUSTER_NEVER,
                             .ends = ends,
                             .renewed = r->time,
                             .last_renewal = r->number - 1,
                             .lost = NONE};
    x->length = x->ends != MUSTER_NEVER && x->ends > x->from ? x->ends - x->from : 0;
    f->member[r->process].lead = f->t->lead_count - 1;
}

static int compare_with_lead(const void *record, const void *lead)
{
    const size_t a = *(const size_t *)record, b = ((const struct leadership *)lead)->record;
    return (a > b) - (a < b);
}

bool repeats_claim(const struct teller *t, const struct muster_record *r)
{
    const size_t record = r->number - 1;
    return r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED && t->lead_count > 0 &&
           !bsearch(&record, t->lead, t->lead_count, sizeof *t->lead, compare_with_lead);
}

/* Follow the last renewal of each leader before a record. */
static void follow_renewals(struct scan *f, size_t before)
{
    const struct muster_trace *t = f->t->trace;
    const struct muster_kinds renewals = muster_kinds_of(RENEWAL);
    if (f->next_renewal >= before)
        return;
    uint32_t waiting = 0;
    bool waits[MUSTER_PROCESSES_MAX];
    for (uint32_t p = 0; p < t->name_count; p++)
        waiting += waits[p] = f->member[p].lead != NONE;
    for (size_t i = before; waiting > 0 && i-- > f->next_renewal;) {
        const struct muster_record r = *muster_trace_at(t, i);
        if (r.kind != RENEWAL || r.process == MUSTER_NOBODY || !waits[r.process])
            continue;
        struct leadership *x = &f->t->lead[f->member[r.process].lead];
        x->ends = lease_end(f, &r);
        x->renewed = r.time;
        x->last_renewal = i;
        waits[r.process] = false;
        waiting--;
    }
    f->next_renewal = muster_trace_find(t, &renewals, before);
}

/* ---- the life of a member ---- */

static void on_started(struct scan *f, const struct muster_record *r)
{
    struct member *m = &f->member[r->process];
    close_span(f, &m->down, r->time);
    end_lead(f, r->process, r->time, r->number - 1);
    open_span(f, &m->up, MUSTER_SPAN_UP, MUSTER_LANE_OF_MEMBER(r->process), r, "up");
    f->t->up_since[r->process] = r->time;
}

/* A recording begins in the middle, unless the one before it is there, too. */
static void on_state(struct scan *f, const struct muster_record *r)
{
    struct member *m = &f->member[r->process];
    if (m->up == NONE)
        on_started(f, r);
    if (m->lead == NONE && r->state.epoch > 0)
        on_elected(f, r);
}

static void on_gone(struct scan *f, const struct muster_record *r, const char *words)
{
    struct member *m = &f->member[r->process];
    close_span(f, &m->up, r->time);
    close_span(f, &m->paused, r->time);
    close_span(f, &m->slow, r->time);
    close_span(f, &m->stalled, r->time);
    close_span(f, &m->ill, r->time);
    end_lead(f, r->process, r->time, r->number - 1);
    open_span(f, &m->down, MUSTER_SPAN_DOWN, MUSTER_LANE_OF_MEMBER(r->process), r, words);
    f->t->up_since[r->process] = MUSTER_NEVER;
}

static void on_crashed(struct scan *f, const struct muster_record *r)
{
    on_gone(f, r, "crashed");
    if (muster_trace_has_programs(f->t->trace) && r->crash.disk != MUSTER_DISK_CACHED)
        f->t->story->span[f->member[r->process].down].more =
            r->crash.disk == MUSTER_DISK_GONE ? "the disk is lost" : "a power failure";
}

static void on_stall(struct scan *f, const struct muster_record *r)
{
    struct member *m = &f->member[r->process];
    on_struck(f, r);
    close_span(f, &m->stalled, r->time);
    if (r->kind == MUSTER_EVENT_THREAD_STALLED)
        open_span(f, &m->stalled, MUSTER_SPAN_SLOW, MUSTER_LANE_OF_MEMBER(r->process), r,
                  "a thread is stalled");
}

static void on_health(struct scan *f, const struct muster_record *r)
{
    struct member *m = &f->member[r->process];
    close_span(f, &m->ill, r->time);
    if (is_good_health(r))
        return;
    const char *words = "unhealthy";
    if (r->health.failed > 0 && r->health.failed != MUSTER_COUNT_UNKNOWN)
        words = tell(f->t, "%llu components failed", (unsigned long long)r->health.failed);
    open_span(f, &m->ill, MUSTER_SPAN_ILL, MUSTER_LANE_OF_MEMBER(r->process), r, words);
}

/* ---- the store ---- */

static void on_store(struct scan *f, const struct muster_record *r)
{
    struct fault *x = fault_of(f->t, r);
    const char *what = x && x->value && x->value->text ? x->value->text : "";
    const bool crash = strcmp(what, STORE_CRASH) == 0;
    const bool comes_back = strcmp(what, "restart") == 0 || strcmp(what, "restore") == 0 ||
                            strcmp(what, "failover") == 0;
    if (hits_replica(x))
        return;
    if (comes_back) {
        close_span(f, &f->store_down, r->time);
        f->store_crashes = 0;
        f->store_up_at = r->cause;
    }
    f->store_crashes += crash && f->store_fault_at != r->cause; /* one record for each master */
    f->store_fault_at = r->cause;
    if (crash && f->store_down == NONE)
        open_span(f, &f->store_down, MUSTER_SPAN_STORE_DOWN, MUSTER_LANE_STORE, r, "down");
    if (strcmp(what, "answer") == 0 || strcmp(what, "slow") == 0) {
        bool slow = what[0] == 's';
        open_span(f, &f->store_trouble, slow ? MUSTER_SPAN_STORE_SLOW : MUSTER_SPAN_STORE_ERRORS,
                  MUSTER_LANE_STORE, r, slow ? "slow" : fault_words(f->t, x));
    }
    const bool empty = r->store.counted && r->store.keys == 0;
    if (crash) {
        f->comes_back_empty = empty;
        close_span(f, &f->store_knows, r->time);
    } else if (empty) {
        close_span(f, &f->store_knows, r->time);
        open_span(f, &f->store_empty, MUSTER_SPAN_STORE_EMPTY, MUSTER_LANE_STORE, r, "empty");
    } else if (comes_back) {
        close_span(f, &f->store_knows, r->time); /* what it kept is seen at the next election */
    }
}

static void on_ended(struct scan *f, const struct muster_record *r)
{
    struct fault *x = fault_of(f->t, r);
    if (!x)
        return;
    x->to = r->time;
    x->is_active = false;
    if (is_store_fault(x, STORE_CRASH) && !hits_replica(x) && r->cause > f->store_up_at &&
        --f->store_crashes == 0) {
        close_span(f, &f->store_down, r->time);
        if (f->comes_back_empty)
            open_span(f, &f->store_empty, MUSTER_SPAN_STORE_EMPTY, MUSTER_LANE_STORE, r, "empty");
    } else if (is_store_fault(x, "answer") || is_store_fault(x, "slow")) {
        close_span(f, &f->store_trouble, r->time);
    }
}

/* Whether a command only reads, so that an empty store stays empty. */
static bool only_reads(const struct muster_trace *t, const struct muster_record *executed)
{
    static const char *const readers[] = {"GET",   "MGET",      "EXISTS", "PING", "INFO",
                                          "ROLE",  "SUBSCRIBE", "TIME",   "PTTL", "TTL",
                                          "HELLO", "PUBLISH",   "SCRIPT", "HGET", "HGETALL"};
    if (executed->cause == 0 || executed->cause > t->count)
        return true;
    const struct muster_bytes name =
        muster_flat_first(muster_trace_at(t, executed->cause - 1)->data);
    for (size_t i = 0; i < sizeof readers / sizeof *readers; i++)
        if (muster_text_equal(name, readers[i]))
            return true;
    return name.size == 0;
}

static void on_named(struct scan *f, const struct muster_record *r)
{
    close_span(f, &f->store_knows, r->time);
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACQUIRED)
        open_span(f, &f->store_knows, MUSTER_SPAN_STORE_KNOWS, MUSTER_LANE_STORE, r,
                  member_name(f->t, r->process));
}

/* ---- actions ---- */

static struct job *find_job(struct teller *t, const struct muster_record *r, uint64_t intent)
{
    for (size_t i = t->job_count; i-- > 0;)
        if (t->job[i].process == r->process && t->job[i].intent == intent)
            return &t->job[i];
    return NULL;
}

/* An action may run on another member than the one that has decided on it. */
static struct job *find_running_job(struct teller *t, const struct muster_record *r)
{
    struct job *x = find_job(t, r, r->target_started.intent);
    for (size_t i = t->job_count; !x && i-- > 0;)
        if (t->job[i].intent == r->target_started.intent)
            x = &t->job[i];
    return x;
}

static void on_action(struct scan *f, const struct muster_record *r)
{
    struct job *x = find_job(f->t, r, r->action_started.intent);
    if (!x) {
        x = ADD(f->t, job, job_count);
        *x = (struct job){.process = r->process,
                          .intent = r->action_started.intent,
                          .action = r->action_started.action,
                          .subject = r->action_started.subject,
                          .record = r->number - 1,
                          .from = r->time,
                          .to = MUSTER_NEVER};
    }
    /* Real daemons tell nothing of targets: what a member started has run. */
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED &&
        (muster_trace_is_recording(f->t->trace) || muster_trace_has_programs(f->t->trace)))
        x->ran = true;
}

static void on_action_ended(struct scan *f, const struct muster_record *r)
{
    struct job *x = find_job(f->t, r, r->action_ended.intent);
    if (!x)
        return;
    x->to = r->time;
    x->result = r->action_ended.result;
}

static void on_skipped(struct scan *f, const struct muster_record *r)
{
    if (r->action_skipped.result == MUSTER_RESULT_SKIPPED_NOT_LEADER ||
        r->action_skipped.result == MUSTER_RESULT_CONDITION_NOT_MET)
        return; /* every follower says so */
    struct refusal *x = ADD(f->t, refusal, refusal_count);
    *x = (struct refusal){.process = r->process,
                          .action = r->action_skipped.action,
                          .subject = r->action_skipped.subject,
                          .result = r->action_skipped.result,
                          .record = r->number - 1,
                          .until = true_time(f, r, r->action_skipped.until, 0)};
}

/* ---- all records ---- */

static void on_note(struct scan *f, const struct muster_record *r)
{
    switch (r->kind - MUSTER_EVENT_NOTE) {
    case MUSTER_NOTE_LEADER_ELECTED:
        on_elected(f, r);
        break;
    case MUSTER_NOTE_LEADER_LOST:
        end_lead(f, r->process, r->time, r->number - 1);
        break;
    case MUSTER_NOTE_STOPPED:
        on_gone(f, r,
                r->data.size > 0
                    ? tell(f->t, "stopped: %.*s", (int)r->data.size, (const char *)r->data.at)
                    : "stopped");
        break;
    case MUSTER_NOTE_HEALTH:
        on_health(f, r);
        break;
    case MUSTER_NOTE_ACQUIRED:
    case MUSTER_NOTE_RELEASED:
    case MUSTER_NOTE_ZOMBIE_RELEASED:
    case MUSTER_NOTE_PREDECESSOR_RELEASED:
        on_named(f, r);
        break;
    case MUSTER_NOTE_ACTION_PREPARED:
    case MUSTER_NOTE_ACTION_STARTED:
        on_action(f, r);
        break;
    case MUSTER_NOTE_ACTION_ENDED:
        on_action_ended(f, r);
        break;
    case MUSTER_NOTE_ACTION_SKIPPED:
        on_skipped(f, r);
        break;
    default:
        break;
    }
}

static void on_world_event(struct scan *f, const struct muster_record *r)
{
    struct member *m = r->process != MUSTER_NOBODY ? &f->member[r->process] : NULL;
    const uint32_t lane = m ? MUSTER_LANE_OF_MEMBER(r->process) : MUSTER_LANE_FAULTS;
    struct job *job;
    if (m && (r->kind <= MUSTER_EVENT_HEALTH_SET || r->kind == MUSTER_EVENT_DNS_CHANGED))
        on_struck(f, r);
    switch (r->kind) {
    case MUSTER_EVENT_FIRED:
        on_fired(f, r);
        break;
    case MUSTER_EVENT_ENDED:
        on_ended(f, r);
        break;
    case MUSTER_EVENT_STATE:
        if (m)
            on_state(f, r);
        break;
    case MUSTER_EVENT_CRASH:
        if (m)
            on_crashed(f, r);
        break;
    case MUSTER_EVENT_PAUSE:
        if (m)
            open_span(f, &m->paused, MUSTER_SPAN_PAUSED, lane, r, "paused");
        break;
    case MUSTER_EVENT_RESUME:
        if (m)
            close_span(f, &m->paused, r->time);
        break;
    case MUSTER_EVENT_SLOW:
        if (m)
            close_span(f, &m->slow, r->time);
        if (m && r->slow.delay > 0)
            open_span(f, &m->slow, MUSTER_SPAN_SLOW, lane, r, "slow");
        break;
    case MUSTER_EVENT_THREAD_STALLED:
    case MUSTER_EVENT_THREAD_RESUMED:
        if (m)
            on_stall(f, r);
        break;
    case MUSTER_EVENT_CLOCK:
        if (m && m->lead != NONE && r->ends > 0)
            f->t->lead[m->lead].ends = r->ends;
        break;
    case MUSTER_EVENT_PARTITION:
    case MUSTER_EVENT_HEAL:
        partitions_record(f->partitions, r);
        f->partition_changed = true;
        break;
    case MUSTER_EVENT_STORE:
        on_store(f, r);
        break;
    case MUSTER_EVENT_EXECUTED:
        if (f->store_empty != NONE && !only_reads(f->t->trace, r))
            close_span(f, &f->store_empty, r->time);
        break;
    case MUSTER_EVENT_TARGET_STARTED:
        if ((job = find_running_job(f->t, r)))
            job->ran = true;
        break;
    default:
        break;
    }
}

static void on_record(struct scan *f, const struct muster_record *r)
{
    if (f->partition_changed && r->time > f->now) {
        partitions_update(f->partitions, f->now, r->number - 1);
        f->partition_changed = false;
    }
    f->now = r->time;
    if (r->kind == MUSTER_IN_START)
        on_started(f, r);
    else if (r->kind == MUSTER_IN_COMMAND && r->in_command.verb != MUSTER_VERB_PREDECESSOR)
        on_struck(f, r);
    else if (r->kind >= MUSTER_EVENT_NOTE && r->process != MUSTER_NOBODY)
        on_note(f, r);
    else if (r->kind >= MUSTER_EVENT_WORLD && r->kind < MUSTER_EVENT_NOTE)
        on_world_event(f, r);
}

/* The kinds of records that are no routine: all that are more than traffic, and those kinds of
 * traffic that on_record needs. */
static struct muster_kinds kinds_of_changes(void)
{
    struct muster_kinds kinds = muster_story_kinds(MUSTER_DETAIL);
    muster_kinds_add(&kinds, MUSTER_EVENT_PARTITION);
    muster_kinds_add(&kinds, MUSTER_EVENT_HEAL);
    return kinds;
}

/* Routine matters in the instant of a fault or a partition, and while the store is empty. */
static bool needs_routine(const struct scan *f)
{
    const struct teller *t = f->t;
    return f->partition_changed || f->store_empty != NONE ||
           (t->fault_count > 0 && t->fault[t->fault_count - 1].from == f->now);
}

static void follow_changes(struct scan *f)
{
    const struct muster_trace *t = f->t->trace;
    const struct muster_kinds changes = kinds_of_changes(), renewals = muster_kinds_of(RENEWAL);
    f->next_renewal = muster_trace_find(t, &renewals, 0);
    for (size_t i = 0; i < t->count;
         i = needs_routine(f) ? i + 1 : muster_trace_find(t, &changes, i + 1)) {
        follow_renewals(f, i);
        const struct muster_record r = *muster_trace_at(t, i); /* looking back may drop its page */
        on_record(f, &r);
    }
    follow_renewals(f, t->count);
}

void follow_records(struct teller *t)
{
    struct scan *f = muster_memory_take(t->memory, sizeof *f);
    const struct muster_trace *trace = t->trace;
    *f = (struct scan){.t = t,
                       .store_down = NONE,
                       .store_trouble = NONE,
                       .store_empty = NONE,
                       .store_knows = NONE,
                       .partitions = partitions_create(t)};
    for (uint32_t i = 0; i < MUSTER_PROCESSES_MAX; i++) {
        f->member[i] = (struct member){NONE, NONE, NONE, NONE, NONE, NONE, NONE, 0, 0};
        t->up_since[i] = MUSTER_NEVER;
    }
    follow_changes(f);
    if (f->partition_changed)
        partitions_update(f->partitions, f->now, trace->count);
    partitions_finish(f->partitions);
    for (size_t i = 0; i < t->story->span_count; i++)
        if (t->story->span[i].to == MUSTER_NEVER)
            t->story->span[i].to = t->story->ended;
}
