/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a shrunk failure of real programs into a regression test.
 *
 * Any edit to a program changes what each seed does, so the scenario must fail on many seeds. If
 * the smallest one does not, variants of it and the stages before it are compared on other seeds.
 * Unless the winner fails on nearly all, its rate is then measured on yet other seeds.
 *
 * A `setup` may cost more than the rest of a run. So the other seeds may take over when it is done,
 * and the rate then says so. */
#include "sim/shrink/search_inside.h"

#include "config/yaml/document_write.h"
#include "sim/scenario/entry_trigger.h"
#include "sim/shrink/failure_rate.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define BATCH    MUSTER_RATE_FAILURES /* seeds that are run together */
#define MEASURED MUSTER_RATE_RUNS

#define COMPARED    12   /* seeds on which variants are compared */
#define MARGIN      3    /* a variant must fail on so many more of them */
#define FEW         (2 * MARGIN - 1) /* seeds that show whether most pass */
#define SEED_STRIDE 1000 /* between compared seeds, so that none is among the measured ones */
#define START_DELAY (83 * MUSTER_MILLISECOND)
#define NARROW      (50 * MUSTER_MILLISECOND) /* a window that an edit easily moves */

struct sample {
    uint32_t runs, failed;
    uint64_t seed[MEASURED]; /* that failed */
    bool shares_setup;
};

static bool fails_alike(const void *cookie, const struct muster_shrink_outcome *o)
{
    const struct goal *goal = cookie;
    return muster_shrink_fails(o) && strcmp(o->property, goal->property) == 0 &&
           (goal->is_free || o->symptom == goal->symptom);
}

static const char *text_of(const struct muster_doc *root, struct muster_memory *m)
{
    size_t size;
    return muster_document_write(root, &(struct muster_document_style){0}, m, &size);
}

/* A copy of a mapping in which a key has this value. */
static const struct muster_doc *with_key(const struct muster_doc *mapping, const char *key,
                                         const struct muster_doc *value, struct muster_memory *m)
{
    struct muster_doc *copy = muster_doc_without(mapping, (const char *const[]){key, NULL}, m);
    muster_doc_append(copy, key, value, m);
    return copy;
}

/* An edit also changes how long a program takes to start, which seeds hardly do. */
static const struct muster_doc *delayed(const struct muster_doc *root, muster_dur delay,
                                        struct muster_memory *m)
{
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    if (delay == 0 || muster_doc_get(cluster, "start"))
        return root;
    return with_key(root, "cluster",
                    with_key(cluster, "start", muster_doc_of_duration(delay, m), m), m);
}

/* The time from which fresh seeds decide; 0: from the start, as they must if a fault hits that. */
static muster_time end_of_shared_setup(const struct search *s)
{
    for (uint32_t i = 0; i < shrink_items(s) && i < MUSTER_SHRINK_ITEMS_MAX; i++)
        if (s->outcome.item[i].at < s->outcome.set_up)
            return 0;
    return s->outcome.set_up;
}

static const struct muster_doc *reseeded(const struct muster_doc *root, muster_time at,
                                         uint64_t seed, struct muster_memory *m)
{
    struct muster_doc *schedule = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    struct muster_doc *change = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append(change, "at", muster_doc_of_duration(at, m), m);
    muster_doc_append(change, "seed", muster_doc_of_number(seed, m), m);
    muster_doc_append_text(change, "startup", "true", m);
    muster_doc_append(schedule, NULL, change, m);
    return with_key(root, "schedule", schedule, m);
}

static bool is_movable(const struct search *s, const struct muster_doc *item)
{
    return shrink_may_edit(s, item) && !shrink_waits(item) && shrink_duration_of(item, "at") > 0;
}

/* In place of `delayed`, which would change the shared start: the faults come earlier, but not
 * before `least`. */
static const struct muster_doc *hastened(const struct search *s, const struct muster_doc *root,
                                         muster_dur by, muster_time least, struct muster_memory *m)
{
    const struct muster_doc *timeline = muster_doc_get(root, "timeline");
    if (!timeline)
        return root;
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const struct muster_doc *one = timeline->first; one; one = one->next)
        if (is_movable(s, one))
            by = muster_time_min(by, muster_time_since(shrink_duration_of(one, "at"), least));
    for (const struct muster_doc *one = timeline->first; one; one = one->next) {
        const muster_time at = muster_time_since(shrink_duration_of(one, "at"), by);
        muster_doc_append(
            list, NULL,
            is_movable(s, one) ? with_key(one, "at", muster_doc_of_duration(at, m), m) : one, m);
    }
    return with_key(root, "timeline", list, m);
}

/* A sample is complete once it has so many runs, or so many that failed or passed. */
struct sample_size {
    uint32_t runs, failed, passed;
};

static bool is_complete(const struct sample *x, struct sample_size size)
{
    return x->runs >= size.runs || x->failed >= size.failed || x->runs - x->failed >= size.passed;
}

/* With a shorter `within`, a seed whose check or item is only late would count as failing. Final
 * checks follow the reads, so for lost items they need no retries. */
static uint8_t prepare_sample(const struct search *s, const struct muster_doc **root,
                              struct muster_memory *m)
{
    const enum muster_reason reason = s->outcome.evidence.reason;
    const struct muster_doc *check = muster_doc_child(muster_doc_get(*root, "finally"), 0);
    struct muster_doc *checks = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (; check && reason == MUSTER_REASON_LOST_ITEMS; check = check->next)
        muster_doc_append(checks, NULL,
                          muster_doc_without(check, (const char *const[]){"within", NULL}, m), m);
    if (checks->first)
        *root = with_key(*root, "finally", checks, m);
    *root = with_key(*root, "lenient", muster_doc_scalar("true", false, m), m); /* as the result */
    const bool retries =
        reason == MUSTER_REASON_LOST_ITEMS || reason == MUSTER_REASON_COMMAND_FAILED;
    return s->goal.shortcuts & (retries ? ~MUSTER_SHORT_WAITS : ~0);
}

/* Add a batch of seeds to an incomplete sample. False if time ran out. */
static bool add_batch(struct search *s, const struct muster_doc *root, struct sample_size size,
                      bool is_final, struct sample *x)
{
    const struct muster_shrink_quota quota = {size.failed - x->failed,
                                              size.passed - (x->runs - x->failed)};
    const uint32_t count = size.runs - x->runs < BATCH ? size.runs - x->runs : BATCH;
    const struct muster_shrink_ops *ops = s->request->ops;
    struct muster_memory m = {0};
    struct muster_shrink_try tries[BATCH];
    bool hits[BATCH];
    uint64_t seeds[BATCH] = {0};
    const muster_time set_up = end_of_shared_setup(s);
    x->shares_setup |= set_up > 0;
    const uint8_t shortcuts = prepare_sample(s, &root, &m);
    for (uint32_t i = 0; i < count; i++) {
        const uint64_t offset = (uint64_t)(x->runs + i + 1) * (is_final ? 1 : SEED_STRIDE);
        const muster_dur delay = is_final ? 0 : (x->runs + i) % BATCH * START_DELAY;
        seeds[i] = (s->best.try.seed + offset) % MUSTER_INTEGER_MAX;
        const char *text = text_of(
            set_up > 0 ? reseeded(hastened(s, root, delay, set_up, &m), set_up, seeds[i], &m)
                       : delayed(root, delay, &m),
            &m);
        tries[i] = (struct muster_shrink_try){
            .text = text,
            .size = strlen(text),
            .seed = set_up > 0 ? s->best.try.seed : seeds[i],
            .events_max = s->goal.events_max,
            .limits = s->goal.limits,
            .shortcuts = shortcuts,
            .shares_setup = set_up > 0};
    }
    const uint32_t ran =
        ops->sample(ops->cookie, tries, count, fails_alike, &s->goal, quota, is_final, hits);
    for (uint32_t i = 0; i < ran; i++)
        if (hits[i])
            x->seed[x->failed++] = seeds[i];
    x->runs += ran;
    s->stats.runs += ran;
    muster_memory_free(&m);
    return ran == count || is_complete(x, size);
}

/* Complete a sample. False if time ran out. */
static bool extend(struct search *s, const struct muster_doc *root, struct sample_size size,
                   bool is_final, struct sample *x)
{
    while (!is_complete(x, size))
        if (!add_batch(s, root, size, is_final, x))
            return false;
    return true;
}

/* Whether at least `needed` of `runs` compared seeds fail. Runs no more than it takes to know.
 * False if time ran out. */
static bool fails_on(struct search *s, const struct muster_doc *root, uint32_t needed,
                     uint32_t runs, struct sample *x)
{
    assert(needed > 0 && needed <= runs);
    return extend(s, root, (struct sample_size){runs, needed, runs - needed + 1}, false, x) &&
           x->failed >= needed;
}

/* ---- variants: each returns what replaces item i of the timeline ---- */

typedef const struct muster_doc *(*item_rewrite)(const struct search *s,
                                                 const struct muster_doc *item, uint32_t i,
                                                 struct muster_memory *m);

static const struct muster_shrink_context *context_of(const struct search *s, uint32_t i)
{
    static const struct muster_shrink_context none;
    return i < MUSTER_SHRINK_CONTEXTS_MAX ? &s->outcome.context[i] : &none;
}

/* Give item i another trigger. It waits only while the fault can still end within the bounds.
 * filter: its `path` and `nth`. */
static const struct muster_doc *triggered(const struct search *s, const struct muster_doc *item,
                                          uint32_t i, const struct muster_shrink_trigger *from,
                                          struct muster_entry_trigger filter,
                                          struct muster_memory *m)
{
    /* Without an event, `of` and `path` say what the fault hits. */
    const bool has_targets =
        !shrink_waits(item) && (muster_doc_get(item, "of") || muster_doc_get(item, "path"));
    if (!from->event[0] || has_targets || muster_doc_get(item, "every"))
        return item;
    const muster_dur lasts = shrink_duration_of(item, "for");
    const muster_time latest =
        muster_time_max(s->outcome.item[i].at, muster_time_since(s->bounds.until, lasts));
    struct muster_entry_trigger t = filter;
    t.at = muster_time_max(from->after, s->bounds.from);
    t.until = muster_time_since(latest, from->then);
    t.then = from->then;
    if (t.until <= t.at)
        return item;
    struct muster_doc *one = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_trigger_append(one, &t, from->event, s->outcome.name[from->process], m);
    for (const struct muster_doc *child = item->first; child; child = child->next)
        if (!muster_word_is_one_of(child->key, muster_trigger_keys))
            muster_doc_append(one, child->key, child, m);
    return one;
}

static const struct muster_entry_trigger unfiltered;

static const struct muster_doc *on_note(const struct search *s, const struct muster_doc *item,
                                        uint32_t i, struct muster_memory *m)
{
    return shrink_waits(item) ? item
                              : triggered(s, item, i, &context_of(s, i)->note, unfiltered, m);
}

static const struct muster_doc *on_activity(const struct search *s, const struct muster_doc *item,
                                            uint32_t i, struct muster_memory *m)
{
    return shrink_waits(item) ? item
                              : triggered(s, item, i, &context_of(s, i)->activity, unfiltered, m);
}

/* Whether only a time or a delay makes the item fire just after a file operation. A database always
 * has one, which matters only to a fault that can interrupt or undo it. */
static bool follows_file(const struct muster_shrink_context *c, const struct muster_doc *item)
{
    const bool affects_files = muster_doc_get(item, "crash") || muster_doc_get(item, "disk") ||
                               muster_doc_get(item, "restart");
    return affects_files && c->file_name[0] && c->file.then > 0 && c->file.then < NARROW &&
           !muster_doc_get(item, "whenever") && !muster_doc_get(item, "every") &&
           !muster_doc_get(item, "calls") &&
           (muster_doc_get(item, "at") || muster_doc_get(item, "then"));
}

static const struct muster_doc *on_file(const struct search *s, const struct muster_doc *item,
                                        uint32_t i, struct muster_memory *m)
{
    const struct muster_shrink_context *c = context_of(s, i);
    struct muster_shrink_trigger t = c->file;
    struct muster_entry_trigger filter = {.nth = c->file_nth};
    t.then = 0;
    snprintf(filter.path, sizeof filter.path, "%s", c->file_name);
    return follows_file(c, item) ? triggered(s, item, i, &t, filter, m) : item;
}

static const struct muster_doc *past_file(const struct search *s, const struct muster_doc *item,
                                          uint32_t i, struct muster_memory *m)
{
    const struct muster_doc *one = on_file(s, item, i, m);
    return one == item ? item : with_key(one, "then", muster_doc_of_duration(NARROW, m), m);
}

/* Other seeds elect another node. */
static const struct muster_doc *by_role(const struct search *s, const struct muster_doc *item,
                                        uint32_t i, struct muster_memory *m)
{
    const struct muster_shrink_context *c = context_of(s, i);
    const struct renaming role = {(const char *const[]){s->outcome.name[c->leader], NULL},
                                  (const char *const[]){"leader", NULL}};
    return c->has_leader && !s->bounds.spares_nodes ? shrink_rename_in(item, &role, m) : item;
}

static const struct muster_doc *rewritten(const struct search *s, item_rewrite rewrite,
                                          struct muster_memory *m)
{
    const struct muster_doc *timeline = shrink_timeline(s);
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    uint32_t i = 0;
    for (const struct muster_doc *one = timeline ? timeline->first : NULL; one; one = one->next) {
        muster_doc_append(list, NULL, shrink_may_edit(s, one) ? rewrite(s, one, i, m) : one, m);
        i++;
    }
    const struct muster_doc_edit edit = {timeline, list->first ? list : NULL};
    return muster_doc_copy(s->best.root, &edit, 1, m);
}

/* On other seeds the failure may come later. */
static const struct muster_doc *full_length(const struct search *s, struct muster_memory *m)
{
    const struct muster_doc_edit edit = {muster_doc_get(s->best.root, "duration"),
                                         muster_doc_get(s->request->root, "duration")};
    return muster_doc_copy(s->best.root, &edit, 1, m);
}

/* ---- choosing and measuring ---- */

static bool differs(const struct search *s, const struct muster_doc *root, struct muster_memory *m)
{
    return root && strcmp(text_of(root, m), s->best.try.text) != 0;
}

static bool adopt(struct search *s, const struct muster_doc *root, uint64_t seed)
{
    shrink_offer_root(s, root, seed);
    return shrink_take_first(s) >= 0;
}

static bool adopt_sampled(struct search *s, const struct muster_doc *root, const struct sample *x)
{
    assert(x->failed >= MARGIN);
    bool adopted = adopt(s, root, s->best.try.seed);
    for (uint32_t i = 0; i < MARGIN && !adopted; i++)
        adopted = adopt(s, root, x->seed[i]);
    return adopted;
}

static const item_rewrite rewrites[] = {by_role, on_note, on_activity};
#define VARIANTS (1 + sizeof rewrites / sizeof *rewrites)

static const struct muster_doc *variant(const struct search *s, size_t i, struct muster_memory *m)
{
    return i == 0 ? full_length(s, m) : rewritten(s, rewrites[i - 1], m);
}

/* Adopt a variant if it fails clearly more often than the best scenario, which fails on *failed of
 * the compared seeds. x: what is known of the variant. */
static bool compare(struct search *s, const struct muster_doc *root, struct sample x,
                    uint32_t *failed, struct muster_memory *m)
{
    const uint32_t needed = *failed + MARGIN;
    if (needed > COMPARED || !differs(s, root, m))
        return false;
    if (fails_on(s, root, *failed * BATCH / COMPARED + 1, BATCH, &x))
        extend(s, root, (struct sample_size){COMPARED, COMPARED, COMPARED - needed + 1}, false, &x);
    if (x.failed < needed || !adopt_sampled(s, root, &x))
        return false;
    *failed = x.failed;
    return true;
}

/* begun: a sample of each variant. */
static void raise_rate(struct search *s, uint32_t failed, const struct sample begun[VARIANTS],
                       struct muster_memory *m)
{
    static const struct sample none;
    bool has_changed = false;
    for (size_t i = 0; i < VARIANTS; i++)
        has_changed |= compare(s, variant(s, i, m), has_changed ? none : begun[i], &failed, m);
    /* A larger scenario is harder to read, which only a low rate justifies. */
    for (uint32_t i = STAGES; i-- > 0 && failed < COMPARED / 2;) {
        s->goal.warnings = UINT32_MAX; /* later steps may have removed some */
        compare(s, s->stage[i], none, &failed, m);
    }
}

/* Nothing beats a scenario that always fails, and one seed that passes rules that out. */
static bool adopt_certain(struct search *s, const struct muster_doc *root, struct sample *x,
                          struct muster_memory *m)
{
    if (!differs(s, root, m) || !fails_on(s, root, BATCH, BATCH, x) || !adopt_sampled(s, root, x))
        return false;
    shrink_fewer_idle_entries(s);
    return true;
}

/* Whether most of the first few seeds pass with the best scenario and with each variant. */
static bool is_rare(struct search *s, struct sample *x, struct sample begun[VARIANTS],
                    struct muster_memory *m)
{
    bool rare = !fails_on(s, s->best.root, MARGIN, FEW, x);
    for (size_t i = 0; rare && i < VARIANTS; i++) {
        const struct muster_doc *root = variant(s, i, m);
        rare = !differs(s, root, m) || !fails_on(s, root, MARGIN, FEW, &begun[i]);
    }
    return rare;
}

/* Make the best scenario one that fails on many seeds, and return a sample of it. */
static struct sample measure(struct search *s, struct muster_memory *m)
{
    struct sample x = {0}, begun[VARIANTS] = {0};
    const bool is_doubtful = !fails_on(s, s->best.root, BATCH - 1, BATCH, &x);
    for (size_t i = 0; is_doubtful && i < VARIANTS; i++)
        if (adopt_certain(s, variant(s, i, m), &begun[i], m))
            return begun[i];
    const uint32_t warnings = s->goal.warnings;
    for (uint32_t i = is_rare(s, &x, begun, m) ? STAGES : 0; i-- > 0;) {
        struct sample stage = {0};
        s->goal.warnings = UINT32_MAX; /* later steps may have removed some */
        if (adopt_certain(s, s->stage[i], &stage, m))
            return stage;
    }
    s->goal.warnings = warnings;
    if (fails_on(s, s->best.root, BATCH, BATCH, &x) ||
        fails_on(s, s->best.root, COMPARED - MARGIN + 1, COMPARED, &x))
        return x; /* no variant can be better by the margin */
    if (extend(s, s->best.root, (struct sample_size){COMPARED, COMPARED, COMPARED}, false, &x))
        raise_rate(s, x.failed, begun, m);
    shrink_fewer_idle_entries(s);
    x = (struct sample){0};
    extend(s, s->best.root, (struct sample_size){MEASURED, BATCH, MEASURED}, true, &x);
    return x;
}

/* A delay may hit a narrow window on every seed, and on none after an edit. A fix may remove the
 * file operation, however, so a fault that also works later is not tied to it. */
static void anchor_narrow_windows(struct search *s, struct muster_memory *m)
{
    const struct muster_doc *root = rewritten(s, on_file, m);
    struct sample exact = {0}, late = {0};
    const struct sample_size size = {BATCH, BATCH - MARGIN + 1, MARGIN};
    if (differs(s, root, m) && extend(s, rewritten(s, past_file, m), size, false, &late) &&
        late.failed < size.failed && fails_on(s, root, BATCH, BATCH, &exact))
        adopt(s, root, s->best.try.seed);
}

/* `must_reach` cannot demand an entry that not even the failing run reached. The result is lenient,
 * so `optional` changes nothing else. A command that was not due yet will run after the fix. */
static void excuse_idle_entries(struct search *s)
{
    struct muster_memory *m = &s->best.memory;
    struct muster_doc_edit edits[MUSTER_SHRINK_ITEMS_MAX];
    const struct muster_doc *yes = muster_doc_scalar("true", false, m);
    size_t count = 0;
    for (uint32_t i = 0; i < shrink_items(s) && i < MUSTER_SHRINK_ITEMS_MAX; i++) {
        const struct muster_doc *item = muster_doc_child(shrink_timeline(s), i);
        const bool runs_later = muster_doc_get(item, "exec") && !shrink_waits(item) &&
                                s->outcome.item[i].at == MUSTER_NEVER;
        if (s->outcome.idle[i] && !runs_later)
            edits[count++] = (struct muster_doc_edit){item, with_key(item, "optional", yes, m)};
    }
    s->best.root = muster_doc_copy(s->best.root, edits, count, m);
}

static void conclude(struct search *s, const struct sample *x)
{
    excuse_idle_entries(s);
    s->rate = muster_rate_limit(muster_rate_of(x->failed, x->runs), s->outcome.work);
    s->rate.shares_setup = x->shares_setup && s->rate.runs > 0;
    /* The sample had one file system, which only every other seed gets. */
    if (s->rate.shares_setup && (s->outcome.limits & MUSTER_SHRINK_POWER))
        s->rate.seeds = 2 * s->rate.seeds - 1;
}

/* Give the caller the result without a rate. Returns whether the caller wants one. */
static bool report_early(struct search *s)
{
    if (!s->request->on_shrunk)
        return true;
    struct muster_memory m = {0};
    struct muster_shrink_result *result = muster_memory_take(&m, sizeof *result);
    const struct muster_doc *root = s->best.root;
    char text[sizeof s->outcome.text];
    const struct muster_evidence evidence = s->outcome.evidence;
    memcpy(text, s->outcome.text, sizeof text);
    conclude(s, &(struct sample){0});
    shrink_finish(s, &m, result);
    const bool measures = s->request->on_shrunk(s->request->cookie, result);
    s->best.root = root;
    memcpy(s->outcome.text, text, sizeof text);
    s->outcome.evidence = evidence;
    muster_memory_free(&m);
    return measures;
}

void shrink_make_regression(struct search *s)
{
    struct muster_memory m = {0};
    struct sample x = {0};
    char signature[MUSTER_SIGNATURE_SIZE];
    memcpy(signature, s->outcome.signature, sizeof signature);
    shrink_fewer_idle_entries(s);
    if (report_early(s)) {
        anchor_narrow_windows(s, &m);
        x = measure(s, &m);
    }
    conclude(s, &x);
    /* Duplicates are recognized by their smallest form. */
    memcpy(s->outcome.signature, signature, sizeof signature);
    muster_memory_free(&m);
}
