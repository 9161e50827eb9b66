/* SPDX-License-Identifier: Apache-2.0 */
/* See crash_points.h. A baseline run lists the operations. Waiting for an event does not change a
 * run, so a timeline entry with `nth` finds each of them again. */
#include "sim/search/crash_points.h"

#include "config/yaml/document_write.h"
#include "config/yaml/fields.h"
#include "sim/document/document_parts.h"
#include "sim/history/workload.h"
#include "sim/judge/all_runs/check_tally.h"
#include "sim/judge/all_runs/exercised.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/entry_trigger.h"
#include "sim/secrets/redaction.h"
#include "sim/world/outside.h"

#include <string.h>

#define FILE_KINDS   (MUSTER_EVENT_FILE_REMOVED - MUSTER_EVENT_FILE_CREATED + 1)
#define SOON_MAX     (250 * MUSTER_MILLISECOND)
#define SOON_MARGIN  (100 * MUSTER_MICROSECOND)
#define SNAPSHOT_EVERY 16 /* points */

/* Until the next operation the disk stays the same, but the node may acknowledge more. SOON comes
 * before LAST because its findings survive small changes in the program's timing. */
enum instant { AT_ONCE, SOON, LAST };
enum file_system { XFS, EXT4, EITHER };

/* The crashes that are tried at each point, until one fails. */
static const struct variant {
    enum instant instant;
    const char *disk, *keeps; /* as in a `crash` entry; null: the default */
    enum file_system file_system;
    bool needs_loss; /* it adds nothing if all data is synced */
} variants[] = {
    {SOON},
    {AT_ONCE, "torn", "metadata", .needs_loss = true},
    {AT_ONCE, "torn", "metadata", EXT4, .needs_loss = true},
    {AT_ONCE, "cached"},
    {AT_ONCE, "torn", NULL, EITHER, .needs_loss = true},
    {LAST, .needs_loss = true},
    {LAST, "cached"},
};

struct point {
    struct muster_crash_operation operation;
    uint32_t nth;
    muster_time snapshot; /* from which it can run */
    uint32_t skipped;     /* of the `nth` operations, those before that */
    muster_time end;      /* of the disk's state: the node's next operation, or a limit */
    muster_time active;   /* the run's last event before that */
    const struct variant *variant; /* the last one tried */
};

/* Written by the workers. */
struct points {
    uint32_t count; /* may exceed MUSTER_CRASH_POINTS_MAX */
    struct muster_crash_runs runs;
    struct point at[MUSTER_CRASH_POINTS_MAX];
};

struct node_watch {
    uint32_t seen[FILE_KINDS], skipped[FILE_KINDS];
    struct point *last;
};

struct muster_crash_search {
    struct muster_crash_options options;
    const struct muster_scenario *scenario;
    const struct muster_doc *root;
    bool picks_model; /* each variant names XFS or ext4, instead of leaving that to the seed */
    struct muster_memory memory;
    struct muster_runner runner;
    struct points *points;
    struct node_watch *node;
    const struct muster_run_result **failure; /* by job: the baseline, then each point */
    struct muster_crash_totals totals;
    muster_time last_operation, snapshot; /* while points are listed */
    uint32_t next_snapshot;               /* the number of a point */
    bool counts_from_snapshot;            /* in the entry of a point */
};

/* ---- scenarios ---- */

/* From the operation to the crash. */
static muster_dur delay_of(const struct muster_crash_search *x, const struct point *p,
                           enum instant instant)
{
    const muster_dur gap = p->end - p->operation.time;
    const muster_dur rest = x->scenario->duration - p->operation.time;
    const muster_dur soon = muster_time_min(gap, muster_time_min(SOON_MAX, rest / 4));
    if (instant != SOON)
        return instant == LAST ? muster_time_since(gap, 1) : 0;
    return muster_time_max(soon / 2, muster_time_since(soon, SOON_MARGIN)) / MUSTER_MICROSECOND *
           MUSTER_MICROSECOND;
}

static const struct muster_doc *crash_entry(const struct muster_crash_search *x,
                                            const struct point *p, struct muster_memory *m)
{
    const char *node = x->scenario->names[p->operation.node];
    struct muster_doc *e = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    const struct muster_entry_trigger trigger = {
        .event = p->operation.kind,
        .of = (uint16_t)(1 + p->operation.node),
        .at = x->counts_from_snapshot ? p->snapshot : x->options.from,
        .nth = p->nth - (x->counts_from_snapshot ? p->skipped : 0),
        .then = delay_of(x, p, p->variant->instant)};
    muster_trigger_append(e, &trigger, muster_event_type(trigger.event)->name, node, m);
    muster_doc_append_text(e, "crash", node, m);
    if (p->variant->disk)
        muster_doc_append_text(e, "disk", p->variant->disk, m);
    if (p->variant->keeps)
        muster_doc_append_text(e, "keeps", p->variant->keeps, m);
    muster_doc_append(e, "for", muster_doc_of_duration(x->options.downtime, m), m);
    return e;
}

static struct muster_doc *without(const struct muster_doc *mapping, const char *key,
                                  struct muster_memory *m)
{
    return mapping ? muster_doc_without(mapping, (const char *const[]){key, NULL}, m)
                   : muster_doc_collection(MUSTER_NODE_MAPPING, m);
}

/* `p` null: the baseline. */
static const struct muster_doc *document_of(const struct muster_crash_search *x,
                                            const struct point *p, struct muster_memory *m)
{
    const bool picks_model = p && x->picks_model;
    const char *const replaced[] = {"seeds", "timeline", "expect_failure",
                                    picks_model ? "disk" : NULL, NULL};
    const struct muster_doc *old = muster_doc_get(x->root, "timeline");
    struct muster_doc *root = muster_doc_without(x->root, replaced, m);
    if (p && p->operation.time > x->options.expect_until)
        root = without(root, "expect", m);
    struct muster_doc *timeline = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    muster_doc_append(root, "seeds", muster_doc_of_number(x->options.seed, m), m);
    if (picks_model) {
        struct muster_doc *disk = without(muster_doc_get(x->root, "disk"), "model", m);
        const bool is_ext4 = p->variant->file_system == EXT4 ||
                             (p->variant->file_system == EITHER && p->nth % 2);
        muster_doc_append_text(disk, "model", is_ext4 ? "ext4" : "xfs", m);
        muster_doc_append(root, "disk", disk, m);
    }
    for (const struct muster_doc *e = old ? old->first : NULL; e; e = e->next) {
        struct muster_doc *optional = without(e, "optional", m);
        muster_doc_append_text(optional, "optional", "true", m);
        /* The crash may get in its way. But a time from a range depends on the entry's text. */
        const struct muster_doc *at = muster_field_value(e, "at");
        muster_doc_append(timeline, NULL, at && strstr(at->text, "..") ? e : optional, m);
    }
    if (p)
        muster_doc_append(timeline, NULL, crash_entry(x, p, m), m);
    muster_doc_append(root, "timeline", timeline, m);
    return root;
}

static const char *scenario_text(const struct muster_crash_search *x, const struct point *p,
                                 struct muster_memory *m)
{
    size_t size;
    return muster_document_write(document_of(x, p, m), &(struct muster_document_style){0}, m,
                                 &size);
}

/* Null after a message. */
static struct muster_scenario *load_point(const struct muster_crash_search *x,
                                          const struct point *p)
{
    struct muster_memory m = {0};
    struct muster_diagnostics *d = muster_memory_take(&m, sizeof *d);
    struct muster_sources sources = {.sealed = true};
    const char *text = scenario_text(x, p, &m);
    muster_source_add(&sources, x->options.path, text, strlen(text));
    struct muster_scenario *s =
        muster_scenario_load(x->options.path, &sources, x->options.registry, d);
    if (!s)
        muster_diagnostics_print(d, stderr);
    muster_sources_free(&sources);
    muster_memory_free(&m);
    return s;
}

/* ---- in a worker ---- */

/* An operation is about to be counted. Snapshots fall between two of them. */
static void advance_snapshot(struct muster_crash_search *x, muster_time time)
{
    const muster_time rounded = time / MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    if (rounded > muster_time_max(x->last_operation, x->options.from) &&
        (x->points->count == 0 || x->points->count >= x->next_snapshot)) {
        x->snapshot = rounded;
        x->next_snapshot = x->points->count + SNAPSHOT_EVERY;
        for (struct node_watch *n = x->node; n < x->node + x->scenario->members; n++)
            memcpy(n->skipped, n->seen, sizeof n->seen);
    }
    x->last_operation = time;
}

/* The latest crash after an operation that leaves time to recover, and precedes the final reads. */
static muster_time latest_crash(const struct muster_crash_search *x, muster_time time)
{
    const struct muster_workload *load = x->scenario->workload;
    const muster_time reads = load ? muster_time_add(load->until, load->settle) : 0;
    const muster_time end =
        muster_time_max(time, muster_time_since(x->scenario->duration, x->options.downtime));
    const muster_time latest = muster_time_max(muster_time_min(end, x->scenario->duration / 5 * 4),
                                               time + (end - time) / 4);
    return time < reads ? muster_time_min(latest, reads) : latest;
}

static void follow_last_points(struct muster_crash_search *x, const struct muster_record *r)
{
    const bool ends = muster_event_is_file(r->kind) || r->kind == MUSTER_EVENT_CRASH ||
                      r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_STOPPED;
    for (uint32_t node = 0; node < x->scenario->members; node++) {
        struct point *p = x->node[node].last;
        if (p && r->time < p->end)
            *(ends && node == r->process ? &p->end : &p->active) = r->time;
    }
}

static void list_point(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct muster_crash_search *x = cookie;
    follow_last_points(x, r);
    if (r->process >= x->scenario->members)
        return;
    struct node_watch *n = &x->node[r->process];
    if (!muster_event_is_file(r->kind) || r->time < x->options.from)
        return;
    advance_snapshot(x, r->time);
    const uint32_t nth = ++n->seen[r->kind - MUSTER_EVENT_FILE_CREATED];
    if (!x->options.is_selected[r->process] || muster_outside_is_setting_up(w, r->process) ||
        r->time > x->options.until ||
        x->points->count++ >= MUSTER_CRASH_POINTS_MAX)
        return;
    n->last = &x->points->at[x->points->count - 1];
    *n->last = (struct point){
        .operation = {.kind = r->kind, .node = r->process, .time = r->time}, .nth = nth,
        .snapshot = x->snapshot, .skipped = n->skipped[r->kind - MUSTER_EVENT_FILE_CREATED],
        .end = latest_crash(x, r->time)};
    snprintf(n->last->operation.path, sizeof n->last->operation.path, "%.*s", (int)r->data.size,
             r->data.at);
    muster_redact_text(x->scenario->redaction, n->last->operation.path);
}

struct aftermath {
    bool has_lost; /* anything, in any run of this point */
    bool exercised[MUSTER_JUDGED_MAX]; /* by the last run; indexed as in the original scenario */
};

static void watch_crash(void *cookie, const struct muster_world *, const struct muster_record *r)
{
    struct aftermath *a = cookie;
    a->has_lost |= r->kind == MUSTER_EVENT_DISK_DAMAGED;
}

static void run_once(struct muster_crash_search *x, const struct point *p,
                     struct muster_shared_start *start, struct aftermath *after,
                     struct muster_run_result *result)
{
    struct muster_scenario *s = load_point(x, p);
    struct muster_mistakes earlier = result->mistakes;
    struct muster_verdict verdict;
    const muster_record_sink sink = p ? watch_crash : list_point;
    void *cookie = p ? (void *)after : x;
    struct muster_arena *a = start ? start->arena : &x->runner.first;
    const struct muster_run_order order = {s, x->options.seed, a, start, 0, sink, cookie,
                                           .purpose = MUSTER_FOR_INPUT};
    if (s && muster_run_seed(&order, &verdict, result)) {
        muster_check_tally_add_variant(x->options.tally, a);
        for (uint32_t i = 0; i < x->scenario->property_count; i++) {
            const uint32_t own =
                muster_scenario_property_index(s, x->scenario->properties[i].property->name);
            after->exercised[i] =
                own < s->property_count && muster_exercised_has(verdict.judged, own);
        }
    } else if (!s) {
        muster_run_result_fail(result, MUSTER_CAUSE_INTERNAL, "scenario", "it cannot be run");
    }
    muster_mistakes_merge(&result->mistakes, &earlier);
    muster_scenario_free(s);
}

struct branch_job {
    struct muster_crash_search *search;
    const struct point *point;
    struct aftermath after;
    struct muster_run_result result;
};

static void run_variant(void *data, const char *, struct muster_shared_start *start)
{
    struct branch_job *job = data;
    job->search->counts_from_snapshot = start != NULL;
    run_once(job->search, job->point, start, &job->after, &job->result);
}

/* A failure counts only from scratch, with the entry that its finding will have. */
static bool has_failed(const void *data)
{
    return ((const struct branch_job *)data)->result.code != 0;
}

/* The hashes differ, because the entries do. */
static bool agrees(void *data, const void *from_snapshot)
{
    const struct branch_job *a = data, *b = from_snapshot;
    return memcmp(&a->after, &b->after, sizeof a->after) == 0 && a->result.code == b->result.code &&
           a->result.events == b->result.events && a->result.failed_at == b->result.failed_at;
}

static void run_point(struct muster_crash_search *x, const struct point *p, struct aftermath *after,
                      struct muster_run_result *result)
{
    struct muster_memory m = {0};
    struct branch_job branch = {.search = x, .point = p, .after = *after, .result = *result};
    x->counts_from_snapshot = true;
    struct muster_scenario *s = p->snapshot ? load_point(x, p) : NULL;
    const struct muster_snapshot_job job = {.scenario = s,
                                            .text = scenario_text(x, p, &m),
                                            .seed = x->options.seed,
                                            .until = p->snapshot,
                                            .run = run_variant,
                                            .data = &branch,
                                            .size = sizeof branch,
                                            .needs_repeat = has_failed,
                                            .agrees = agrees,
                                            .purpose = MUSTER_FOR_INPUT};
    x->counts_from_snapshot = false;
    (void)muster_snapshots_run(&job);
    *after = branch.after;
    *result = branch.result;
    muster_scenario_free(s);
    muster_memory_free(&m);
}

static bool open_worker(void *cookie)
{
    return muster_runner_open(&((struct muster_crash_search *)cookie)->runner);
}

/* Whether a variant can differ from those before it. */
static bool is_new(const struct muster_crash_search *x, const struct point *p,
                   const struct variant *v, const struct aftermath *after)
{
    const muster_time tried = p->operation.time + delay_of(x, p, v->disk ? AT_ONCE : SOON);
    return (after->has_lost || !v->needs_loss) && (x->picks_model || v->file_system != EXT4) &&
           (v->instant != LAST || p->active >= tried);
}

/* A run that checks nothing is no finding: the crash may have hit the only operation. */
static void count_run(struct muster_crash_search *x, const struct aftermath *after,
                      struct muster_run_result *result)
{
    struct muster_crash_runs *runs = &x->points->runs;
    __atomic_fetch_add(&runs->all, 1, __ATOMIC_RELAXED);
    for (uint32_t i = 0; i < x->scenario->property_count; i++)
        __atomic_fetch_add(&runs->exercised[i], after->exercised[i], __ATOMIC_RELAXED);
    if (result->cause == MUSTER_CAUSE_UNEXERCISED || result->cause == MUSTER_CAUSE_TIMELINE) {
        __atomic_fetch_add(&runs->idle, 1, __ATOMIC_RELAXED);
        *result = (struct muster_run_result){.mistakes = result->mistakes};
    }
}

static void run_job(void *cookie, uint64_t job, struct muster_run_result *result)
{
    struct muster_crash_search *x = cookie;
    struct aftermath after = {0};
    *result = (struct muster_run_result){0};
    if (job == 0) {
        x->points->count = 0;
        run_once(x, NULL, NULL, &after, result);
        if (result->cause == MUSTER_CAUSE_UNEXERCISED) /* a crash may exercise it */
            *result = (struct muster_run_result){.mistakes = result->mistakes};
    }
    for (size_t i = 0; job > 0 && i < sizeof variants / sizeof *variants && !result->code; i++) {
        if (!is_new(x, &x->points->at[job - 1], &variants[i], &after))
            continue;
        x->points->at[job - 1].variant = &variants[i];
        run_point(x, &x->points->at[job - 1], &after, result);
        count_run(x, &after, result);
    }
    result->seed = job;
}

/* ---- in the parent ---- */

static void take_result(void *cookie, const struct muster_run_result *result)
{
    struct muster_crash_search *x = cookie;
    muster_mistakes_merge(&x->totals.mistakes, &result->mistakes);
    if (result->code != 0) {
        struct muster_run_result *failure = muster_memory_take(&x->memory, sizeof *failure);
        *failure = *result;
        failure->seed = x->options.seed;
        x->failure[result->seed] = failure;
    }
    if (result->seed == 0)
        return;
    x->totals.done++;
    x->totals.failed += result->code != 0;
    x->options.progress(x->options.cookie, &x->totals);
}

static bool has_time(void *cookie, const struct muster_jobs_range *range)
{
    const struct muster_crash_search *x = cookie;
    return range->first == 0 || (muster_runner_now() < x->options.deadline &&
                                 muster_jobs_cpu() < x->options.cpu_deadline);
}

static bool run_jobs(struct muster_crash_search *x, uint32_t first, uint32_t count)
{
    struct muster_jobs_range *ranges = muster_memory_take(&x->memory, count * sizeof *ranges);
    for (uint32_t i = 0; i < count; i++)
        ranges[i] = (struct muster_jobs_range){.first = first + i, .last = first + i};
    const uint32_t workers = x->options.workers;
    const struct muster_jobs jobs = {.workers = count < workers ? count : workers,
                                     .ranges = ranges,
                                     .count = count,
                                     .say = x->options.say,
                                     .cookie = x,
                                     .open = open_worker,
                                     .work = run_job,
                                     .wanted = has_time,
                                     .done = take_result};
    return muster_jobs_run(&jobs) != MUSTER_JOBS_FAILED;
}

struct muster_crash_search *muster_crash_search_open(const struct muster_crash_options *options)
{
    struct muster_scenario *s = options->scenario;
    struct muster_memory memory = {0};
    struct muster_crash_search *x = muster_memory_take(&memory, sizeof *x);
    *x = (struct muster_crash_search){.options = *options,
                                      .scenario = s,
                                      .memory = memory,
                                      .picks_model = s->disk_model == MUSTER_MODEL_LINUX,
                                      .points = muster_subprocess_share(sizeof *x->points)};
    struct muster_diagnostics *d = muster_memory_take(&x->memory, sizeof *d);
    for (uint32_t i = 0; i < s->entry_count; i++) /* these must have the baseline's outcome */
        if (s->timeline[i].verb == MUSTER_DO_CRASH || s->timeline[i].verb == MUSTER_DO_DISK)
            x->picks_model = false;
    x->node = muster_memory_take(&x->memory, s->members * sizeof *x->node);
    x->failure = muster_memory_take(&x->memory, (MUSTER_CRASH_POINTS_MAX + 1) * sizeof(void *));
    x->root = muster_scenario_resolve(options->path, &s->sources, &x->memory, d);
    if (!x->points || !x->root || !run_jobs(x, 0, 1)) {
        muster_crash_search_close(x);
        return NULL;
    }
    x->totals.points = x->points->count;
    return x;
}

void muster_crash_search_close(struct muster_crash_search *x)
{
    if (!x)
        return;
    struct muster_memory memory = x->memory;
    muster_subprocess_unshare(x->points, sizeof *x->points);
    muster_memory_free(&memory);
}

bool muster_crash_search_run(struct muster_crash_search *x)
{
    assert(x->totals.points > 0 && x->totals.points <= MUSTER_CRASH_POINTS_MAX);
    const bool has_snapshots =
        muster_snapshots_open(x->options.workers, x->options.registry, x->options.say);
    const bool has_run = run_jobs(x, 1, x->totals.points);
    if (has_snapshots)
        muster_snapshots_close();
    x->totals.runs = x->points->runs;
    return has_run;
}

/* ---- results ---- */

const struct muster_crash_totals *muster_crash_search_totals(const struct muster_crash_search *x)
{
    return &x->totals;
}

static const struct point *point_of(const struct muster_crash_search *x, uint32_t point)
{
    assert(point <= x->totals.points && point <= MUSTER_CRASH_POINTS_MAX);
    return point ? &x->points->at[point - 1] : NULL;
}

const struct muster_crash_operation *muster_crash_operation(const struct muster_crash_search *x,
                                                            uint32_t point)
{
    assert(point > 0);
    return &point_of(x, point)->operation;
}

const struct muster_run_result *muster_crash_failure(const struct muster_crash_search *x,
                                                     uint32_t point)
{
    assert(point <= MUSTER_CRASH_POINTS_MAX);
    return x->failure[point];
}

const struct muster_doc *muster_crash_input(struct muster_crash_search *x, uint32_t point,
                                            const struct muster_doc **ret_own)
{
    *ret_own = muster_doc_get(x->root, "timeline");
    return document_of(x, point_of(x, point), &x->memory);
}

struct muster_scenario *muster_crash_scenario(const struct muster_crash_search *x, uint32_t point)
{
    return load_point(x, point_of(x, point));
}
