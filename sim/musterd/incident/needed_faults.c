/* SPDX-License-Identifier: Apache-2.0 */
/* Shrinks the scenario of an incident: see muster_incident_shrink in incident.h. An incident is no
 * failure, so the goal is the opposite of sim/shrink's: the expectations must go on holding. Times,
 * members and settings stay as they were recorded; only entries go. */
#include "sim/musterd/incident/incident.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/document_write.h"
#include "core/config.h"
#include "sim/musterd/incident/trial.h"
#include "sim/runner/run_scenario.h"

#include <inttypes.h>
#include <string.h>

#define OTHER_SEEDS 60 /* without an entry the members draw other waits, and another may win */

struct shrinking {
    const struct muster_shrink_request *request;
    struct muster_memory *memory;
    struct trials trials;
    muster_time deadline;
    const struct muster_doc *best;
    uint64_t seed;
    struct trial_outcome *first; /* of the scenario as it was given; null: it has not run yet */
};

static bool expects_leaders(const struct muster_doc *root)
{
    const struct muster_doc *expect = muster_doc_get(root, "expect");
    for (const struct muster_doc *one = expect ? expect->first : NULL; one; one = one->next)
        if (muster_doc_get(one, "leaders"))
            return true;
    return false;
}

static uint32_t count_entries(const struct muster_doc *root)
{
    const struct muster_doc *timeline = muster_doc_get(root, "timeline");
    return timeline ? timeline->children : 0;
}

static bool is_over(const struct shrinking *x)
{
    return muster_runner_now() >= x->deadline;
}

/* With another fault the same leader may come at another time; that is another incident. */
static bool is_same_incident(struct shrinking *x, const struct muster_scenario *s, uint64_t seed)
{
    const struct trial_outcome *o = trial_run(&x->trials, s, seed);
    const struct muster_config *c = strcmp(s->process->name, "muster") == 0 ? s->config : NULL;
    if (!x->first)
        x->first = memcpy(muster_memory_take(x->memory, sizeof *o), o, sizeof *o);
    for (uint32_t i = 0; c && i < o->elections && i < x->first->elections; i++) {
        const muster_time now = o->election[i].at, before = x->first->election[i].at;
        if (muster_time_max(now, before) - muster_time_min(now, before) > c->lease_ttl / 2)
            return false;
    }
    return o->passed;
}

/* Make the edited scenario the best one if it passes with the present seed, or one of 1..others. */
static bool try_edits(struct shrinking *x, const struct muster_doc_edit *edits, size_t count,
                      uint64_t others)
{
    const struct muster_document_style style = {0};
    struct muster_memory m = {0};
    size_t size;
    const struct muster_doc *root = muster_doc_copy(x->best, edits, count, &m);
    struct muster_scenario *s =
        trial_load(muster_document_write(root, &style, &m, &size), x->request->registry, NULL);
    bool passed = s && is_same_incident(x, s, x->seed);
    for (uint64_t seed = 1; s && !passed && seed <= others && !is_over(x); seed++) {
        passed = is_same_incident(x, s, seed);
        x->seed = passed ? seed : x->seed;
    }
    if (passed) {
        x->best = root;
        muster_memory_join(x->memory, &m);
    }
    muster_scenario_free(s);
    muster_memory_free(&m);
    return passed;
}

static bool try_without(struct shrinking *x, uint32_t first, uint32_t count, uint64_t others)
{
    struct muster_memory m = {0};
    struct muster_doc_edit *edits = muster_memory_take(&m, count * sizeof *edits);
    const struct muster_doc *timeline = muster_doc_get(x->best, "timeline");
    uint32_t i = 0, used = 0;
    for (const struct muster_doc *one = timeline->first; one && used < count; one = one->next)
        if (i++ >= first)
            edits[used++].at = one;
    if (used == timeline->children) {
        edits[0].at = timeline;
        used = 1;
    }
    const bool passed = try_edits(x, edits, used, others);
    muster_memory_free(&m);
    return passed;
}

/* Try without each half of the entries, then each quarter, and so on. True if any went. */
static bool remove_entries(struct shrinking *x, uint64_t others)
{
    const uint32_t before = count_entries(x->best);
    for (uint32_t size = before / 2 + 1; size > 0; size /= 2) {
        for (uint32_t first = 0; first < count_entries(x->best) && !is_over(x);)
            if (!try_without(x, first, size, size == 1 ? others : others / 4))
                first += size;
    }
    return count_entries(x->best) < before;
}

static void remove_sections(struct shrinking *x)
{
    static const char *const sections[] = {"targets", "store", "assumptions"};
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
        const struct muster_doc_edit edit = {muster_doc_get(x->best, sections[i]), NULL};
        if (edit.at)
            (void)try_edits(x, &edit, 1, 0);
    }
}

/* ---- the result ---- */

static const char *line_before(const char *text, const char *line)
{
    for (line--; line > text && line[-1] != '\n';)
        line--;
    return line;
}

/* The comment lines that stand above an entry in its file, without their '#'. */
static const char *comment_above(void *cookie, const struct muster_doc *node)
{
    struct shrinking *x = cookie;
    if (node->key || node->kind != MUSTER_NODE_MAPPING || !node->mark.source)
        return NULL;
    const char *text = node->mark.source->text, *end = text;
    for (uint32_t line = 1; line < node->mark.line && strchr(end, '\n'); line++)
        end = strchr(end, '\n') + 1;
    const char *from = end;
    while (from > text && line_before(text, from)[strspn(line_before(text, from), " ")] == '#')
        from = line_before(text, from);
    if (from == end)
        return NULL;
    char *comment = muster_memory_take(x->memory, (size_t)(end - from) + 1), *to = comment;
    for (; from < end; from = strchr(from, '\n') + 1) {
        const char *words = from + strspn(from, " #");
        const size_t size = strcspn(words, "\r\n");
        if (to > comment)
            *to++ = '\n';
        memcpy(to, words, size);
        to += size;
    }
    return comment;
}

static void write_result(struct shrinking *x, struct muster_shrink_result *ret)
{
    char seed[24], head[160];
    snprintf(seed, sizeof seed, "%" PRIu64, x->seed);
    snprintf(head, sizeof head,
             "An incident, shrunk: the same leaders and recovery with %u of its %u entries.",
             (unsigned)ret->stats.entries, (unsigned)ret->stats.entries_before);
    struct muster_doc *root = muster_doc_collection(MUSTER_NODE_MAPPING, x->memory);
    for (const struct muster_doc *one = x->best->first; one; one = one->next) {
        if (strcmp(one->key, "duration") == 0)
            muster_doc_append(root, "seeds", muster_doc_scalar(seed, false, x->memory), x->memory);
        if (strcmp(one->key, "seeds") != 0 && strcmp(one->key, "name") != 0)
            muster_doc_append(root, one->key, one, x->memory);
    }
    const struct muster_document_style style = {.head = head,
                                                .comment = comment_above,
                                                .cookie = x};
    ret->text = muster_document_write(root, &style, x->memory, &ret->size);
    ret->seed = x->seed;
}

int muster_incident_shrink(const struct muster_shrink_request *request, muster_time deadline,
                           struct muster_memory *memory, struct muster_shrink_result *ret)
{
    struct shrinking x = {.request = request,
                          .memory = memory,
                          .deadline = deadline,
                          .best = request->root,
                          .seed = request->seed};
    if (!expects_leaders(request->root) || muster_doc_get(request->root, "expect_failure"))
        return MUSTER_E_NOTFOUND;
    const bool passes = try_edits(&x, NULL, 0, 0);
    while (passes && (remove_entries(&x, 0) || remove_entries(&x, OTHER_SEEDS)))
        continue;
    if (passes) {
        ret->stats = (struct muster_shrink_stats){.entries_before = count_entries(request->root),
                                                  .entries = count_entries(x.best),
                                                  .complete = !is_over(&x)};
        remove_sections(&x);
        ret->stats.runs = x.trials.runs;
        write_result(&x, ret);
    }
    return passes ? 0 : MUSTER_E_NOTFOUND;
}
