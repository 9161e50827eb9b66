/* SPDX-License-Identifier: Apache-2.0 */
/* See finding_file.h. */
#include "sim/runner/finding_file.h"

#include "config/yaml/document_write.h"
#include "config/yaml/inert_text.h"
#include "sim/runner/atomic_file.h"
#include "sim/runner/external_tool.h"
#include "sim/runner/nearby_search.h"
#include "sim/runner/shrink_snapshots.h"
#include "sim/scenario/finding_key.h"
#include "sim/scenario/origin.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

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
        .scenario = name, .property = r->property, .message = r->text, .identity = r->identity};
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

/* ---- confirming and shrinking ---- */

/* Frees s, which may be null. */
static bool fails_again(struct muster_finding_file *f, struct muster_scenario *s, uint64_t seed)
{
    const bool has_run =
        s && muster_run_alone(s, seed, &f->failure, f->say, &f->rerun) == MUSTER_JOBS_DONE;
    const bool is_untried = s && !has_run;
    f->is_confirmed = has_run && f->rerun.cause == f->failure.cause &&
                      strcmp(f->rerun.property, f->failure.property) == 0;
    muster_scenario_free(s);
    return f->is_confirmed || is_untried;
}

static bool confirm(struct muster_finding_file *f, const char *text, uint64_t seed)
{
    return muster_interrupted || muster_cause_traits(f->failure.cause).is_slow ||
           fails_again(f, muster_scenario_of_text(name_of(f), text, f->registry, NULL), seed);
}

bool muster_finding_confirm(struct muster_finding_file *f)
{
    return confirm(f, f->text, f->failure.seed);
}

void muster_finding_reject(struct muster_finding_file *f)
{
    muster_run_result_fail(
        &f->failure, MUSTER_CAUSE_DIVERGED, "determinism",
        muster_text_joined("this failure does not repeat: ", f->failure.text, f->memory));
    memcpy(f->failure.difference, f->rerun.difference, sizeof f->failure.difference);
    f->failure.timed = false;
}

enum muster_shrinking muster_finding_shrink(struct muster_finding_file *f,
                                            struct muster_shrink_pool *pool, const char *from,
                                            const char *const *duplicates)
{
    struct muster_sources sources = {.sealed = true};
    struct muster_diagnostics unheard = {0};
    const struct muster_shrink_outcome *o = &f->shrunk.outcome;
    if (!muster_cause_traits(f->failure.cause).is_bug)
        return MUSTER_SHRINKING_FAILED;
    pool->registry = f->registry;
    pool->say = f->say;
    muster_source_add(&sources, MUSTER_SHRINK_PATH, f->text, strlen(f->text));
    const struct muster_shrink_request request = {
        .root = muster_scenario_resolve(MUSTER_SHRINK_PATH, &sources, f->memory, &unheard),
        .path = from,
        .output = f->path,
        .program = f->program,
        .seed = f->failure.seed,
        .property = f->failure.property,
        .registry = f->registry,
        .ops = muster_shrink_pool_open(pool),
        .duplicates = duplicates};
    const bool is_shrunk = request.root && request.ops &&
                           muster_shrink_with_snapshots(pool, &request, f->memory, &f->shrunk) == 0;
    muster_shrink_pool_close(pool);
    muster_sources_free(&sources);
    if (!is_shrunk || pool->failed)
        return MUSTER_SHRINKING_FAILED;
    if (!confirm(f, f->shrunk.text, f->shrunk.seed))
        return MUSTER_SHRUNK_DOES_NOT_REPEAT;
    f->text = f->shrunk.text;
    f->failure.seed = f->shrunk.seed;
    memcpy(f->failure.text, o->text, sizeof o->text);
    memcpy(f->failure.identity, o->identity, sizeof o->identity);
    return MUSTER_SHRUNK;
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
    while (access(muster_finding_nth_path(stem, n, m), F_OK) == 0)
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

/* Take the message of the last rerun, word by word, so that the heading keeps its lines. */
static void take_message(struct muster_finding_file *f)
{
    struct muster_memory *m = f->memory;
    muster_inert_comment(f->rerun.text);
    for (const char *old = f->failure.text, *now = f->rerun.text; *old && *now;) {
        const char *word = muster_memory_copy(m, old, strcspn(old, " \n"));
        const char *at = strstr(f->text, word);
        const size_t size = strcspn(now, " \n");
        if (at && at > f->text && at < f->text + strlen(muster_text_heading(f->text, m)))
            f->text = muster_tool_format(m, "%.*s%.*s%s", (int)(at - f->text), f->text, (int)size,
                                         now, at + strlen(word));
        old += strlen(word) + strspn(old + strlen(word), " \n");
        now += size + strspn(now + size, " \n");
    }
    memcpy(f->failure.text, f->rerun.text, sizeof f->failure.text);
}

int muster_finding_save(struct muster_finding_file *f)
{
    struct muster_scenario *s = muster_scenario_of_text(name_of(f), f->text, f->registry, NULL);
    if (f->path)
        muster_make_parents(f->path);
    f->stored = s ? stored_text(f, s) : muster_stored_scenario(f->text, f->path, NULL, f->memory);
    /* A message may name a line of a script, which is elsewhere now. */
    if (s && f->is_confirmed && strstr(f->rerun.text, name_of(f)) &&
        fails_again(f, muster_finding_load(f), f->failure.seed)) {
        take_message(f);
        f->stored = stored_text(f, s);
    }
    muster_scenario_free(s);
    if (!f->path || muster_atomic_write(f->path, f->stored))
        return 0;
    f->say("cannot write '%s': %s", f->path, strerror(errno));
    return MUSTER_EXIT_IO;
}
