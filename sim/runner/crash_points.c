/* SPDX-License-Identifier: Apache-2.0 */
/* See crash_points.h. A baseline run lists the operations. Waiting for an event does not change a
 * run, so a timeline entry with `nth` finds each of them again. */
#include "sim/runner/crash_points.h"

#include "config/yaml/document_write.h"
#include "config/yaml/fields.h"
#include "config/yaml/inert_text.h"
#include "sim/hosts/command/command_process.h"
#include "sim/runner/atomic_file.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/document_parts.h"
#include "sim/scenario/relocate.h"
#include "sim/shrink/known_finding.h"
#include "sim/world/merge_mistakes.h"
#include "tools/muster/failure.h"
#include "tools/muster/found_warnings.h"
#include "tools/muster/paths.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define POINTS_MAX   50000
#define LISTED_MAX   10 /* failing points, and findings */
#define FILE_KINDS   (MUSTER_EVENT_FILE_REMOVED - MUSTER_EVENT_FILE_CREATED + 1)
#define DOWNTIME     (100 * MUSTER_MILLISECOND)
#define WAIT_MAX     (250 * MUSTER_MILLISECOND)
#define WAIT_MARGIN  (100 * MUSTER_MICROSECOND)
#define SNAPSHOT_EVERY 16 /* points */

/* The states that are tried at each point, until one fails. */
enum variant { ONLY_SYNCED, METADATA, METADATA_ON_EXT4, RANDOM, VARIANTS };

struct point {
    uint16_t kind, node;
    uint32_t nth;
    muster_time snapshot; /* from which it can run */
    uint32_t skipped;     /* of the `nth` operations, those before that */
    muster_time time;
    muster_dur gap; /* until the node's next operation */
    char path[160];
    enum variant variant; /* the last one tried */
    bool is_unexercised;  /* a property had nothing to judge */
};

/* Written by the workers. */
struct points {
    uint32_t count; /* may exceed POINTS_MAX */
    struct point at[POINTS_MAX];
};

struct node_watch {
    bool is_selected, is_setting_up;
    uint64_t first_pid;
    uint32_t seen[FILE_KINDS], skipped[FILE_KINDS];
    struct point *last;
};

struct search {
    struct muster_explore_options options;
    const struct muster_registry *registry;
    const struct muster_scenario *scenario;
    const struct muster_doc *root;
    const char *program;
    bool picks_model; /* each variant names XFS or ext4, instead of leaving that to the seed */
    struct muster_memory memory;
    struct muster_runner runner;
    struct points *points;
    struct node_watch *node;
    const struct muster_run_result **failure; /* by job: the baseline, then each point */
    struct muster_mistakes mistakes;
    uint32_t done, failed, unexercised;
    muster_time deadline, shown_at;
    muster_time last_operation, snapshot; /* while points are listed */
    uint32_t next_snapshot;               /* the number of a point */
    bool counts_from_snapshot;            /* in the entry of a point */
};

/* ---- scenarios ---- */

static const struct muster_doc *crash_entry(const struct search *x, const struct point *p,
                                            struct muster_memory *m)
{
    const struct muster_doc *node = muster_doc_scalar(x->scenario->names[p->node], false, m);
    struct muster_doc *e = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    /* Just before the next operation, the disk is the same but more has been acknowledged. */
    const muster_dur wait = muster_time_max(p->gap / 2, muster_time_since(p->gap, WAIT_MARGIN)) /
                            MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    const muster_time after = x->counts_from_snapshot ? p->snapshot : x->options.bound.from;
    const uint32_t nth = p->nth - (x->counts_from_snapshot ? p->skipped : 0);
    muster_doc_append_text(e, "when", muster_event_type(p->kind)->name, m);
    muster_doc_append(e, "of", node, m);
    if (after > 0)
        muster_doc_append(e, "after", muster_doc_of_duration(after, m), m);
    muster_doc_append(e, "nth", muster_doc_of_number(nth, m), m);
    if (p->variant == ONLY_SYNCED && wait > 0)
        muster_doc_append(e, "then", muster_doc_of_duration(wait, m), m);
    muster_doc_append(e, "crash", node, m);
    if (p->variant != ONLY_SYNCED)
        muster_doc_append_text(e, "disk", "torn", m);
    if (p->variant == METADATA || p->variant == METADATA_ON_EXT4)
        muster_doc_append_text(e, "keeps", "metadata", m);
    muster_doc_append(e, "for", muster_doc_of_duration(x->options.bound.length[0], m), m);
    return e;
}

static struct muster_doc *without(const struct muster_doc *mapping, const char *key,
                                  struct muster_memory *m)
{
    return mapping ? muster_doc_without(mapping, (const char *const[]){key, NULL}, m)
                   : muster_doc_collection(MUSTER_NODE_MAPPING, m);
}

/* `p` null: the baseline. `head`: a comment, or null. */
static const char *scenario_text(const struct search *x, const struct point *p, const char *head,
                                 struct muster_memory *m)
{
    const bool picks_model = p && x->picks_model;
    const char *const replaced[] = {"seeds", "timeline", "expect_failure",
                                    picks_model ? "disk" : NULL, NULL};
    const struct muster_doc *old = muster_doc_get(x->root, "timeline");
    struct muster_doc *root = muster_doc_without(x->root, replaced, m);
    struct muster_doc *timeline = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    size_t size;
    muster_doc_append(root, "seeds", muster_doc_of_number(x->options.seed, m), m);
    if (picks_model) {
        struct muster_doc *disk = without(muster_doc_get(x->root, "disk"), "model", m);
        const bool is_ext4 = p->variant == METADATA_ON_EXT4 || (p->variant == RANDOM && p->nth % 2);
        muster_doc_append_text(disk, "model", is_ext4 ? "ext4" : "xfs", m);
        muster_doc_append(root, "disk", disk, m);
    }
    for (const struct muster_doc *e = old ? old->first : NULL; e; e = e->next) {
        struct muster_doc *optional = without(e, "optional", m);
        muster_doc_append_text(optional, "optional", "true", m);
        /* The crash may get in its way. But a time from a range depends on the entry's text. */
        const struct muster_doc *at = muster_field_value(e, "at");
        muster_doc_append(timeline, NULL, p && !(at && strstr(at->text, "..")) ? optional : e, m);
    }
    if (p)
        muster_doc_append(timeline, NULL, crash_entry(x, p, m), m);
    muster_doc_append(root, "timeline", timeline, m);
    return muster_document_write(root, &(struct muster_document_style){.head = head}, m, &size);
}

/* Null after a message. */
static struct muster_scenario *load_point(const struct search *x, const struct point *p)
{
    struct muster_memory m = {0};
    struct muster_diagnostics *d = muster_memory_take(&m, sizeof *d);
    struct muster_sources sources = {.sealed = true};
    const char *text = scenario_text(x, p, NULL, &m);
    muster_source_add(&sources, x->options.input, text, strlen(text));
    struct muster_scenario *s = muster_scenario_load(x->options.input, &sources, x->registry, d);
    if (!s)
        muster_diagnostics_print(d, stderr);
    muster_sources_free(&sources);
    muster_memory_free(&m);
    return s;
}

/* ---- in a worker ---- */

/* An operation is about to be counted. Snapshots fall between two of them. */
static void advance_snapshot(struct search *x, muster_time time)
{
    const muster_time rounded = time / MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    if (rounded > muster_time_max(x->last_operation, x->options.bound.from) &&
        (x->points->count == 0 || x->points->count >= x->next_snapshot)) {
        x->snapshot = rounded;
        x->next_snapshot = x->points->count + SNAPSHOT_EVERY;
        for (struct node_watch *n = x->node; n < x->node + x->scenario->members; n++)
            memcpy(n->skipped, n->seen, sizeof n->seen);
    }
    x->last_operation = time;
}

static void list_point(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct search *x = cookie;
    if (r->process >= x->scenario->members)
        return;
    struct node_watch *n = &x->node[r->process];
    if (r->kind == MUSTER_EVENT_PROCESS_STARTED && !n->first_pid) {
        n->first_pid = r->process_started.pid;
        n->is_setting_up = muster_service_config_of(w, r->process)->setup.word[0] != NULL;
    }
    if (r->kind == MUSTER_EVENT_CRASH ||
        (r->kind == MUSTER_EVENT_PROCESS_EXITED && r->process_exited.pid == n->first_pid))
        n->is_setting_up = false;
    if (!muster_event_is_file(r->kind) || r->time < x->options.bound.from)
        return;
    advance_snapshot(x, r->time);
    const uint32_t nth = ++n->seen[r->kind - MUSTER_EVENT_FILE_CREATED];
    if (n->last)
        n->last->gap = muster_time_min(n->last->gap, r->time - n->last->time);
    if (!n->is_selected || n->is_setting_up || r->time > x->options.bound.until ||
        x->points->count++ >= POINTS_MAX)
        return;
    n->last = &x->points->at[x->points->count - 1];
    *n->last = (struct point){
        .kind = r->kind, .node = r->process, .nth = nth, .time = r->time,
        .snapshot = x->snapshot, .skipped = n->skipped[r->kind - MUSTER_EVENT_FILE_CREATED],
        .gap = muster_time_min(WAIT_MAX, (x->scenario->duration - r->time) / 4)};
    snprintf(n->last->path, sizeof n->last->path, "%.*s", (int)r->data.size, r->data.at);
}

struct aftermath {
    bool has_lost;   /* anything, in any run of this point */
    bool is_serving; /* an operation has succeeded since the last crash */
};

static void watch_crash(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct aftermath *a = cookie;
    (void)w;
    a->has_lost |= r->kind == MUSTER_EVENT_DISK_DAMAGED;
    if (r->kind == MUSTER_EVENT_CRASH || r->kind == MUSTER_EVENT_OP_OK)
        a->is_serving = r->kind == MUSTER_EVENT_OP_OK;
}

static void run_once(struct search *x, const struct point *p, struct muster_shared_start *start,
                     muster_record_sink sink, void *cookie, struct muster_run_result *result)
{
    struct muster_scenario *s = load_point(x, p);
    struct muster_mistakes earlier = result->mistakes;
    struct muster_verdict verdict;
    struct muster_arena *a = start ? start->arena : &x->runner.first;
    struct muster_world *w =
        s ? muster_world_start(a, 0, s, x->options.seed, start, sink, cookie) : NULL;
    if (w) {
        muster_runner_finish(a, w, &verdict);
        muster_run_result_set(result, &verdict);
    } else {
        muster_run_result_fail(result, MUSTER_REPORT_INTERNAL, "scenario", "it cannot be run");
    }
    muster_mistakes_merge(&result->mistakes, &earlier);
    muster_scenario_free(s);
}

struct branch_job {
    struct search *search;
    const struct point *point;
    struct aftermath after;
    struct muster_run_result result;
};

static void run_in_branch(void *data, const char *text, struct muster_shared_start *start)
{
    struct branch_job *job = data;
    (void)text;
    job->search->counts_from_snapshot = true;
    run_once(job->search, job->point, start, watch_crash, &job->after, &job->result);
}

/* A failure counts only from scratch, with the entry that its finding will have. */
static void run_point(struct search *x, const struct point *p, struct aftermath *after,
                      struct muster_run_result *result)
{
    struct muster_memory m = {0};
    struct branch_job branch = {.search = x, .point = p, .after = *after, .result = *result};
    x->counts_from_snapshot = true;
    struct muster_scenario *s = p->snapshot ? load_point(x, p) : NULL;
    const struct muster_snapshot_job job = {.scenario = s,
                                            .text = scenario_text(x, p, NULL, &m),
                                            .seed = x->options.seed,
                                            .until = p->snapshot,
                                            .run = run_in_branch,
                                            .data = &branch,
                                            .size = sizeof branch};
    x->counts_from_snapshot = false;
    const bool has_branched = s && muster_snapshots_run(&job);
    if (has_branched && branch.result.code == 0 && !muster_snapshots_want_check()) {
        *after = branch.after;
        *result = branch.result;
    } else {
        run_once(x, p, NULL, watch_crash, after, result);
        if (has_branched) /* the hashes differ, because the entries do */
            muster_snapshots_compared(s, memcmp(after, &branch.after, sizeof *after) == 0 &&
                                             result->code == branch.result.code &&
                                             result->events == branch.result.events &&
                                             result->failed_at == branch.result.failed_at);
    }
    muster_scenario_free(s);
    muster_memory_free(&m);
}

static bool open_worker(void *cookie)
{
    return muster_runner_open(&((struct search *)cookie)->runner);
}

static void run_job(void *cookie, uint64_t job, struct muster_run_result *result)
{
    struct search *x = cookie;
    struct aftermath after = {0};
    *result = (struct muster_run_result){0};
    if (job == 0) {
        x->points->count = 0;
        run_once(x, NULL, NULL, list_point, x, result);
    }
    for (enum variant v = ONLY_SYNCED; job > 0 && v < VARIANTS && result->code == 0; v++) {
        if ((v != ONLY_SYNCED && !after.has_lost) || (v == METADATA_ON_EXT4 && !x->picks_model))
            continue;
        x->points->at[job - 1].variant = v;
        run_point(x, &x->points->at[job - 1], &after, result);
        /* The crash may have hit the only operation. A recovery that hangs still fails. */
        if (result->kind == MUSTER_FAILURE_NOT_EXERCISED && after.is_serving &&
            strcmp(result->property, "timeline") != 0) {
            x->points->at[job - 1].is_unexercised = true;
            *result = (struct muster_run_result){.mistakes = result->mistakes};
        }
    }
    result->seed = job;
}

/* ---- in the parent ---- */

static void take_result(void *cookie, const struct muster_run_result *result)
{
    struct search *x = cookie;
    const bool is_terminal = isatty(STDERR_FILENO);
    muster_mistakes_merge(&x->mistakes, &result->mistakes);
    x->done += result->seed > 0;
    x->unexercised +=
        result->seed > 0 && result->code == 0 && x->points->at[result->seed - 1].is_unexercised;
    x->failed += result->code != 0;
    if (result->code != 0)
        x->failure[result->seed] =
            memcpy(muster_memory_take(&x->memory, sizeof *result), result, sizeof *result);
    if (is_terminal || muster_runner_now() - x->shown_at >= 10 * MUSTER_SECOND) {
        x->shown_at = muster_runner_now();
        fprintf(stderr, "%u of %u crash points tried, %u failed%c", x->done, x->points->count,
                x->failed, is_terminal ? '\r' : '\n');
    }
}

static bool has_time(void *cookie, const struct muster_jobs_range *range)
{
    return range->first == 0 || muster_runner_now() < ((struct search *)cookie)->deadline;
}

static bool run_jobs(struct search *x, uint32_t first, uint32_t count)
{
    struct muster_jobs_range *ranges = muster_memory_take(&x->memory, count * sizeof *ranges);
    for (uint32_t i = 0; i < count; i++)
        ranges[i] = (struct muster_jobs_range){.first = first + i, .last = first + i};
    const struct muster_jobs jobs = {.workers = count < x->options.jobs ? count : x->options.jobs,
                                     .ranges = ranges,
                                     .count = count,
                                     .say = muster_options_say,
                                     .cookie = x,
                                     .open = open_worker,
                                     .work = run_job,
                                     .wanted = has_time,
                                     .done = take_result};
    const enum muster_jobs_end end = muster_jobs_run(&jobs);
    if (isatty(STDERR_FILENO))
        fputs("\033[K", stderr);
    return end != MUSTER_JOBS_FAILED;
}

static void print_story(const struct search *x, uint32_t job, const char *path)
{
    struct muster_run_result run = *x->failure[job];
    struct muster_scenario *s = load_point(x, job ? &x->points->at[job - 1] : NULL);
    const struct muster_failure_request request = {
        .scenario = s, .path = path, .program = x->program};
    const struct muster_story_look look = {.width = muster_story_width(stdout)};
    run.seed = x->options.seed;
    struct muster_report_failure *f = s ? muster_failure_make(&run, &request) : NULL;
    muster_inert_printf(stdout, "\nFAILED  %s%s: %s\n", run.property,
                        muster_failure_kind_note(run.kind), run.text);
    if (f) {
        muster_failure_repeat(f, run.seed, s, NULL, false, &look);
        printf("\n%s\n  again:  %s\n", f->story, f->command);
    }
    muster_failure_free(f);
    muster_scenario_free(s);
}

/* Only the name given with -o replaces a file. */
static bool save_finding(struct search *x, uint32_t job, bool is_first)
{
    const struct muster_run_result *run = x->failure[job];
    const char *given = x->options.output;
    char path[PATH_MAX + 32], stem[PATH_MAX], head[sizeof run->property + sizeof run->text + 64];
    snprintf(stem, sizeof stem, given ? "%s" : "%s-counterexample.yaml",
             given ? given : x->scenario->name);
    snprintf(path, sizeof path, "%s", stem);
    char *suffix = strrchr(stem, '.');
    if (suffix && !strchr(suffix, '/'))
        *suffix = 0;
    for (unsigned n = 2; !(given && is_first) && access(path, F_OK) == 0; n++)
        snprintf(path, sizeof path, "%s-%u.yaml", stem, n);
    snprintf(head, sizeof head, "Found by muster explore: %s.\n%s", run->property, run->text);
    muster_inert_comment(head);
    const char *text = scenario_text(x, &x->points->at[job - 1], head, &x->memory);
    FILE *out = muster_atomic_open(path);
    if (out)
        fputs(muster_relocate_scenario(text, path, &x->memory), out);
    if (!muster_atomic_commit(out, path, false)) {
        muster_options_say("cannot write '%s': %s; the finding follows", path, strerror(errno));
        printf("\n%s", text);
        return false;
    }
    print_story(x, job, path);
    return true;
}

/* Saves the earliest point of each distinct failure. Returns the exit code. */
static int save_findings(struct search *x)
{
    struct muster_failure_key keys[LISTED_MAX + 1];
    uint32_t count = 0;
    int code = 0;
    for (uint32_t job = 1; job <= x->points->count; job++) {
        const struct muster_run_result *run = x->failure[job];
        uint32_t i = 0;
        if (!run)
            continue;
        code = muster_report_graver(code, run->code);
        muster_failure_key_make(x->scenario, run->property, run->text, &keys[count]);
        while (strcmp(keys[i].property, keys[count].property) != 0 ||
               strcmp(keys[i].message, keys[count].message) != 0)
            i++;
        if (i == count && count < LISTED_MAX && !save_finding(x, job, count++ == 0))
            code = muster_report_graver(code, MUSTER_EXIT_IO);
    }
    return code;
}

static int report(struct search *x)
{
    const uint32_t total = x->points->count;
    const int code = save_findings(x);
    char time[32];
    muster_mistakes_print(&x->mistakes);
    printf("\n%u crash point%s, %u fail%s\n", x->done, x->done == 1 ? "" : "s", x->failed,
           x->failed == 1 ? "s" : "");
    for (uint32_t i = 0, listed = 0; i < total; i++) {
        const struct point *p = &x->points->at[i];
        if (!x->failure[i + 1] || ++listed > LISTED_MAX)
            continue;
        muster_report_instant(p->time, time, sizeof time);
        muster_inert_printf(stdout, "  %s  %s  %s %s: %s\n", time, x->scenario->names[p->node],
                            muster_event_type(p->kind)->name, p->path, x->failure[i + 1]->property);
    }
    if (x->failed > LISTED_MAX)
        printf("  and %u more\n", x->failed - LISTED_MAX);
    if (x->unexercised > 0)
        printf("at %u of them a property was not exercised; a longer workload would help\n",
               x->unexercised);
    if (x->done < total)
        printf("not exhausted: %u were not tried\n", total - x->done);
    if (muster_interrupted)
        return MUSTER_EXIT_INTERRUPTED;
    return code ? code : x->done < total || x->unexercised == total ? MUSTER_REPORT_UNMET : 0;
}

static int search(struct search *x, const struct muster_options *o)
{
    char from[32], until[32];
    muster_report_instant(x->options.bound.from, from, sizeof from);
    muster_report_instant(x->options.bound.until, until, sizeof until);
    printf("%s: a power failure after each file operation from %s to %s\n", x->scenario->name,
           from, until);
    if (!x->points || !x->root || !run_jobs(x, 0, 1))
        return MUSTER_EXIT_INTERNAL;
    if (muster_interrupted)
        return MUSTER_EXIT_INTERRUPTED;
    if (x->failure[0]) {
        print_story(x, 0, x->options.input);
        printf("\nthe scenario fails without an added crash\n");
        return x->failure[0]->code;
    }
    if (x->points->count > POINTS_MAX)
        return muster_options_usage(o, "%u crash points are more than %d; narrow them with "
                                       "'--from' and '--until'", x->points->count, POINTS_MAX);
    if (x->points->count == 0) {
        printf("nothing was tested: there is no file operation in that time\n");
        return MUSTER_REPORT_UNMET;
    }
    const bool has_snapshots =
        muster_snapshots_open(x->options.jobs, x->registry, muster_options_say);
    const bool has_run = run_jobs(x, 1, x->points->count);
    if (has_snapshots)
        muster_snapshots_close();
    return has_run ? report(x) : MUSTER_EXIT_INTERNAL;
}

static int fit_options(struct search *x, const struct muster_options *o)
{
    const struct muster_scenario *s = x->scenario;
    struct muster_bound *b = &x->options.bound;
    const char *name = x->options.node;
    const muster_dur downtime = x->options.has_lengths ? b->length[0] : DOWNTIME;
    bool has_node = false;
    if (x->options.for_models)
        return muster_options_usage(o, "'%s' applies only to models", x->options.for_models);
    if (s->disk_model == MUSTER_MODEL_DURABLE)
        return muster_options_usage(o, "a crash loses nothing here; add 'disk: {model: linux}'");
    if (x->options.has_lengths && b->length_count != 1)
        return muster_options_usage(o, "'--for' needs one time, for which a node stays down");
    if (x->options.output && muster_is_same_file(x->options.output, x->options.input))
        return muster_options_usage(o, "'-o' names the scenario itself");
    for (uint32_t p = 0; p < s->members; p++) {
        const uint32_t group = muster_service_group_of(s, p);
        x->node[p].is_selected = !name || strcmp(name, s->names[p]) == 0 ||
                                 (group != MUSTER_ANY && strcmp(name, s->groups[group].name) == 0);
        has_node |= x->node[p].is_selected;
    }
    if (!has_node)
        return muster_options_usage(o, "there is no node or group '%s'", name);
    b->until = b->until == MUSTER_NEVER ? s->duration / 5 * 4 : b->until;
    if (muster_time_add(b->until, downtime) >= s->duration)
        return muster_options_usage(o, "a node needs time to recover; lower '--until' or '--for'");
    b->length_count = 0;
    const int code = muster_explore_options_fit(o, s, &x->options);
    b->length[0] = downtime;
    return code;
}

int muster_explore_crash_points(const struct muster_options *o,
                                const struct muster_explore_options *options,
                                const struct muster_registry *registry, struct muster_scenario *s)
{
    struct search x = {.options = *options,
                       .registry = registry,
                       .scenario = s,
                       .program = o->argv[0],
                       .picks_model = s->disk_model == MUSTER_MODEL_LINUX,
                       .points = muster_subprocess_share(sizeof *x.points),
                       .shown_at = muster_runner_now(),
                       .deadline = muster_time_add(muster_runner_now(), options->time)};
    struct muster_diagnostics *d = muster_memory_take(&x.memory, sizeof *d);
    for (uint32_t i = 0; i < s->entry_count; i++) /* these must have the baseline's outcome */
        if (s->timeline[i].verb == MUSTER_DO_CRASH || s->timeline[i].verb == MUSTER_DO_DISK)
            x.picks_model = false;
    x.node = muster_memory_take(&x.memory, s->members * sizeof *x.node);
    x.failure = muster_memory_take(&x.memory, (POINTS_MAX + 1) * sizeof(void *));
    x.root = muster_scenario_resolve(options->input, &s->sources, &x.memory, d);
    int code = fit_options(&x, o);
    if (code == 0)
        code = search(&x, o);
    muster_subprocess_unshare(x.points, sizeof *x.points);
    muster_memory_free(&x.memory);
    return code;
}
