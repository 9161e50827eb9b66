/* SPDX-License-Identifier: Apache-2.0 */
/* See finding_file.h. */
#include "sim/campaign/finding_file.h"

#include "config/yaml/document_write.h"
#include "config/yaml/inert_text.h"
#include "sim/campaign/nearby_search.h"
#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/stored/origin.h"
#include "sim/scenario/stored/secret_values.h"
#include "sim/shrink/search_inside.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <string.h>

#define ENDING ".yaml"

static const char *name_of(const struct muster_finding_file *f)
{
    return f->path ? f->path : MUSTER_SHRINK_PATH;
}

void muster_finding_describe(struct muster_finding_file *f, const char *command,
                             const struct muster_doc *input, const char *name,
                             const struct muster_doc *own)
{
    struct muster_memory *m = f->memory;
    const struct muster_run_result *r = &f->failure;
    const struct muster_finding key = {
        .scenario = name, .property = r->property, .message = r->text, .identity = r->identity,
        .evidence = r->evidence};
    char why[sizeof r->text], head[sizeof *r];
    memcpy(why, r->text, sizeof why);
    for (char *c = why; *c; c++)
        *c = (unsigned char)*c < ' ' ? ' ' : *c;
    snprintf(head, sizeof head, "Found by muster %s: %s\n%s%s%s", command, r->property, why,
             r->difference[0] ? "\n" : "", r->difference);
    muster_inert_comment(head);
    f->text = muster_document_write(muster_finding_set(input, &key, own, m),
                                    &(struct muster_document_style){.head = head}, m, &(size_t){0});
}

/* ---- names ---- */

const char *muster_finding_nth_path(const char *stem, uint32_t n, struct muster_memory *m)
{
    assert(n > 0);
    return n == 1 ? muster_text_joined(stem, ENDING, m)
                  : muster_tool_format(m, "%s-%u" ENDING, stem, (unsigned)n);
}

const char *muster_finding_unused_path(const char *stem, struct muster_memory *m)
{
    uint32_t n = 1;
    while (!muster_atomic_claim(muster_finding_nth_path(stem, n, m)))
        n++;
    return muster_finding_nth_path(stem, n, m);
}

const char *muster_finding_trace_path(const char *path, struct muster_memory *m)
{
    const char *dot = strrchr(path, '.');
    const size_t stem = dot && strcasecmp(dot, ENDING) == 0 ? (size_t)(dot - path) : strlen(path);
    return muster_tool_format(m, "%.*s.jsonl", (int)stem, path);
}

/* ---- saving ---- */

struct muster_scenario *muster_finding_load(const struct muster_finding_file *f)
{
    struct muster_sources sources = {0};
    muster_source_add(&sources, name_of(f), f->stored, strlen(f->stored));
    struct muster_scenario *s =
        muster_scenario_load(name_of(f), &sources, f->registry, &(struct muster_diagnostics){0});
    muster_sources_free(&sources);
    if (!s && strstr(f->stored, MUSTER_SECRET_PLACEHOLDER)) /* no origin has that secret */
        s = muster_scenario_of_text(name_of(f), f->text, f->registry, NULL);
    return s;
}

/* s: f->text, loaded. */
static const char *stored_text(const struct muster_finding_file *f, const struct muster_scenario *s)
{
    struct muster_memory *m = f->memory;
    struct muster_finding key = muster_finding_of(s->root);
    const struct muster_doc *root = muster_scenario_flat(s, m);
    if (!key.property) /* a merged scenario that is no finding, or one of 0.4.0 */
        key.scenario = f->origin ? f->origin->name : s->name;
    key.property = f->failure.property;
    key.message = f->failure.text;
    key.identity = f->failure.identity;
    key.evidence = f->failure.evidence;
    key.variables = f->variables ? f->variables : key.variables;
    if (key.search_runs == 0)
        root = muster_nearby_search_plan(f, s, root, &key);
    const struct muster_finding_draft draft = {
        .root = muster_finding_set(root, &key, muster_finding_own_entries(root, m), m),
        .text = f->text,
        .file = f->path,
        .origin = f->origin,
        .is_copy = f->is_copy};
    return muster_finding_store(&draft, m);
}

static void store(struct muster_finding_file *f)
{
    struct muster_scenario *s = muster_scenario_of_text(name_of(f), f->text, f->registry, NULL);
    if (f->path)
        muster_make_parents(f->path);
    f->stored = s ? stored_text(f, s) : muster_stored_scenario(f->text, f->path, NULL, f->memory);
    muster_scenario_free(s);
}

int muster_finding_save(struct muster_finding_file *f)
{
    store(f);
    if (!f->path || muster_atomic_write(f->path, f->stored))
        return 0;
    f->say("cannot write '%s': %s", f->path, strerror(errno));
    return MUSTER_EXIT_IO;
}

/* ---- confirming ---- */

/* Replace a message word by word, so that the heading keeps its lines. */
static void replace_in_heading(struct muster_finding_file *f, const char *old, const char *now)
{
    struct muster_memory *m = f->memory;
    const char *why = strstr(f->text, "\n");
    for (size_t from = why ? (size_t)(why - f->text) : 0; *old && *now;) {
        const char *word = muster_memory_copy(m, old, strcspn(old, " \n"));
        const char *at = strstr(f->text + from, word);
        const size_t size = strcspn(now, " \n");
        if (at && at < f->text + strlen(muster_text_heading(f->text, m))) {
            from = (size_t)(at - f->text) + size;
            f->text = muster_tool_format(m, "%.*s%.*s%s", (int)(at - f->text), f->text, (int)size,
                                         now, at + strlen(word));
        }
        old += strlen(word) + strspn(old + strlen(word), " \n");
        now += size + strspn(now + size, " \n");
    }
}

static const char *message_and_time(const struct muster_run_result *r, struct muster_memory *m)
{
    char *text = muster_tool_format(m, "%s (at %" PRIu64 ".%03" PRIu64 " s)", r->text,
                                    r->failed_at / MUSTER_SECOND,
                                    r->failed_at / MUSTER_MILLISECOND % 1000);
    muster_inert_comment(text);
    return text;
}

/* The last run may name another line of a script, or have waited longer than a try. */
static void take_message(struct muster_finding_file *f)
{
    if (!f->rerun.timed)
        return;
    f->failure.evidence = f->rerun.evidence;
    if (strcmp(f->failure.text, f->rerun.text) == 0)
        return;
    replace_in_heading(f, message_and_time(&f->failure, f->memory),
                       message_and_time(&f->rerun, f->memory));
    memcpy(f->failure.text, f->rerun.text, sizeof f->failure.text);
    f->failure.failed_at = f->rerun.failed_at;
}

/* Only real programs start in new processes each time. A line in a quote or warning has moved. */
static bool has_had_last_run(const struct muster_finding_file *f,
                             const struct muster_scenario *text,
                             const struct muster_scenario *stored)
{
    const struct muster_run_result *r = &f->failure;
    return muster_runner_confirms(stored) && r->cause != MUSTER_CAUSE_DIVERGED &&
           r->mistakes.count == 0 && !strstr(r->evidence.quote, ".yaml:") &&
           muster_cache_share_trace(text, stored, r->seed);
}

/* a and b are equal otherwise, and may be null. */
static bool has_same_order(const struct muster_doc *a, const struct muster_doc *b)
{
    for (a = a ? a->first : NULL, b = b ? b->first : NULL; a && b; a = a->next, b = b->next)
        if ((a->key && b->key && strcmp(a->key, b->key) != 0) || !has_same_order(a, b))
            return false;
    return true;
}

bool muster_finding_confirm(struct muster_finding_file *f)
{
    if (muster_interrupted || muster_cause_traits(f->failure.cause).is_slow)
        return true;
    store(f);
    struct muster_scenario *text = muster_scenario_of_text(name_of(f), f->text, f->registry, NULL);
    struct muster_scenario *s = text ? muster_finding_load(f) : NULL;
    f->rerun = f->failure;
    const bool is_untried =
        s && !has_had_last_run(f, text, s) &&
        muster_run_last(s, f->failure.seed, &f->failure, f->say, &f->rerun) != MUSTER_JOBS_DONE;
    const bool fails = s && f->rerun.cause == f->failure.cause &&
                       strcmp(f->rerun.property, f->failure.property) == 0;
    if (fails && !is_untried) {
        take_message(f);
        (void)muster_cache_share_trace(s, text, f->failure.seed);
    }
    /* Merging a short finding can reorder keys, and order may matter, as for the first phase. */
    const bool needs_copy =
        s && !fails && !is_untried && !f->is_copy &&
        !has_same_order(muster_doc_get(s->root, "cluster"), muster_doc_get(text->root, "cluster"));
    muster_scenario_free(s);
    muster_scenario_free(text);
    f->is_copy |= needs_copy;
    return needs_copy ? muster_finding_confirm(f) : fails || is_untried;
}

void muster_finding_reject(struct muster_finding_file *f)
{
    muster_run_result_fail(
        &f->failure, MUSTER_CAUSE_DIVERGED, "determinism",
        muster_text_joined("this failure does not repeat: ", f->failure.text, f->memory));
    memcpy(f->failure.difference, f->rerun.difference, sizeof f->failure.difference);
    f->failure.timed = false;
}

/* ---- shrinking ---- */

/* A copy of *f with the result of shrinking, in f->memory. */
static struct muster_finding_file *shrunk_copy(const struct muster_finding_file *f,
                                               const struct muster_shrink_result *result)
{
    const struct muster_shrink_outcome *o = &result->outcome;
    struct muster_finding_file *shrunk = muster_memory_take(f->memory, sizeof *shrunk);
    *shrunk = *f;
    shrunk->shrunk = *result;
    shrunk->text = result->text;
    shrunk->failure.seed = result->seed;
    shrunk->failure.hash = result->shortcuts & MUSTER_SHORT_WAITS ? 0 : o->hash;
    shrunk->failure.failed_at = o->failed_at;
    memcpy(shrunk->failure.text, o->text, sizeof o->text);
    memcpy(shrunk->failure.identity, o->identity, sizeof o->identity);
    shrunk->failure.evidence = o->evidence;
    return shrunk;
}

/* A result that does not repeat is discarded, so it needs no rate. */
static bool on_shrunk(void *cookie, const struct muster_shrink_result *result)
{
    struct muster_finding_file *f = cookie;
    if (f->failure.hung && f->failure.cause == MUSTER_CAUSE_UNMET)
        return true; /* a spin takes too long to confirm twice */
    struct muster_finding_file *shrunk = shrunk_copy(f, result);
    const bool repeats = muster_finding_confirm(shrunk);
    f->early = repeats ? shrunk : NULL;
    if (repeats && !muster_interrupted)
        f->on_shrunk(f->cookie, shrunk);
    return repeats;
}

static enum muster_shrinking shrink_and_confirm(struct muster_finding_file *f,
                                                struct muster_shrink_pool *pool,
                                                const struct muster_shrink_request *request)
{
    f->early = NULL;
    pool->uses_snapshots = request->takes_shortcuts;
    const bool has_opened =
        pool->uses_snapshots && muster_snapshots_open(pool->jobs, pool->registry, pool->say);
    const int error = muster_shrink(request, f->memory, &f->shrunk);
    if (has_opened)
        muster_snapshots_close();
    if (error || pool->failed)
        return MUSTER_SHRINKING_FAILED;
    struct muster_finding_file *shrunk = shrunk_copy(f, &f->shrunk);
    const bool repeats = muster_finding_confirm(shrunk);
    if (f->early && f->early->shrunk.outcome.hash == f->shrunk.outcome.hash) {
        shrunk->rerun = f->early->rerun; /* which was its last run */
        take_message(shrunk);
    }
    f->rerun = shrunk->rerun;
    if (repeats)
        *f = *shrunk;
    return repeats ? MUSTER_SHRUNK : MUSTER_SHRUNK_DOES_NOT_REPEAT;
}

enum muster_shrinking muster_finding_shrink(struct muster_finding_file *f,
                                            struct muster_shrink_pool *pool, const char *from,
                                            const char *const *duplicates)
{
    struct muster_sources sources = {.sealed = true};
    struct muster_diagnostics unheard = {0};
    enum muster_shrinking end = MUSTER_SHRINKING_FAILED;
    if (!muster_cause_traits(f->failure.cause).is_bug)
        return end;
    pool->registry = f->registry;
    pool->say = f->say;
    muster_source_add(&sources, MUSTER_SHRINK_PATH, f->text, strlen(f->text));
    struct muster_shrink_request request = {
        .root = muster_scenario_resolve(MUSTER_SHRINK_PATH, &sources, f->memory, &unheard),
        .path = from,
        .output = f->path,
        .program = f->program,
        .seed = f->failure.seed,
        .property = f->failure.property,
        .registry = f->registry,
        .ops = muster_shrink_pool_open(pool),
        .duplicates = duplicates,
        .on_shrunk = f->on_shrunk ? on_shrunk : NULL,
        .cookie = f};
    request.takes_shortcuts = shrink_runs_programs(muster_doc_get(request.root, "cluster"));
    if (request.root && request.ops)
        end = shrink_and_confirm(f, pool, &request);
    /* It may be slow to recover rather than stuck, or have failed only from a snapshot. */
    while (end != MUSTER_SHRUNK && request.takes_shortcuts && request.ops && !pool->failed &&
           !muster_interrupted && f->rerun.cause != MUSTER_CAUSE_DIVERGED) {
        request.is_patient = f->shrunk.shortcuts & MUSTER_SHORT_WAITS;
        request.takes_shortcuts = request.is_patient;
        if (end == MUSTER_SHRUNK_DOES_NOT_REPEAT)
            f->say("the shrunk scenario fails only %s; shrinking it again without that",
                   request.is_patient ? "with a shorter wait" : "from a start-up snapshot");
        end = shrink_and_confirm(f, pool, &request);
    }
    muster_shrink_pool_close(pool);
    muster_sources_free(&sources);
    return end;
}
