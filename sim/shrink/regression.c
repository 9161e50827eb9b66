/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a shrunk failure of real programs into a regression test.
 *
 * Any edit to a program changes what each seed does, so the scenario must fail on many seeds. If
 * the smallest one does not, variants of it and the stages before it are compared on other seeds.
 * The rate of the winner is then measured on seeds that the comparison did not use. */
#include "sim/shrink/search_inside.h"

#include "config/yaml/document_write.h"
#include "sim/scenario/entry_trigger.h"
#include "sim/shrink/failure_rate.h"

#include <stdio.h>
#include <string.h>

#define BATCH    MUSTER_RATE_FAILURES /* seeds that are run together */
#define MEASURED MUSTER_RATE_RUNS

#define COMPARED    12   /* seeds on which variants are compared */
#define MARGIN      3    /* a variant must fail on so many more of them */
#define SEED_STRIDE 1000 /* between compared seeds, so that none is among the measured ones */
#define START_DELAY (83 * MUSTER_MILLISECOND)
#define NARROW      (50 * MUSTER_MILLISECOND) /* a window that an edit easily moves */

struct sample {
    uint32_t runs, failed;
    uint64_t seed[MEASURED]; /* that failed */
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

/* Add a batch of seeds to a sample. False if time ran out. */
static bool extend(struct search *s, const struct muster_doc *root, bool is_final, struct sample *x)
{
    const struct muster_shrink_ops *ops = s->request->ops;
    struct muster_memory m = {0};
    struct muster_shrink_try tries[BATCH];
    bool hits[BATCH];
    root = with_key(root, "lenient", muster_doc_scalar("true", false, &m), &m); /* as the result */
    for (uint32_t i = 0; i < BATCH; i++) {
        const uint64_t offset = (uint64_t)(x->runs + i + 1) * (is_final ? 1 : SEED_STRIDE);
        const char *text = text_of(delayed(root, is_final ? 0 : i * START_DELAY, &m), &m);
        tries[i] = (struct muster_shrink_try){
            .text = text,
            .size = strlen(text),
            .seed = (s->best.try.seed + offset) % MUSTER_INTEGER_MAX,
            .events_max = s->goal.events_max,
            .limits = s->goal.limits,
            .is_impatient = s->goal.is_impatient,
            .skips_controls = s->goal.skips_controls};
    }
    const uint32_t ran =
        ops->sample(ops->cookie, tries, BATCH, fails_alike, &s->goal, is_final, hits);
    for (uint32_t i = 0; i < ran; i++)
        if (hits[i])
            x->seed[x->failed++] = tries[i].seed;
    x->runs += ran;
    s->stats.runs += ran;
    muster_memory_free(&m);
    return ran == BATCH;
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

/* Whether only a time or a delay makes the item fire just after a file operation. */
static bool follows_file(const struct muster_shrink_context *c, const struct muster_doc *item)
{
    return c->file_name[0] && c->file.then > 0 && c->file.then < NARROW &&
           !muster_doc_get(item, "whenever") && !muster_doc_get(item, "every") &&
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

/* Adopt a variant if it fails clearly more often than the best scenario, which fails on *failed of
 * the compared seeds. */
static void compare(struct search *s, const struct muster_doc *root, uint32_t *failed,
                    struct muster_memory *m)
{
    struct sample x = {0};
    if (*failed + MARGIN > COMPARED || !differs(s, root, m))
        return;
    if (extend(s, root, false, &x) && x.failed * COMPARED > *failed * BATCH)
        extend(s, root, false, &x);
    if (x.failed < *failed + MARGIN)
        return;
    bool adopted = adopt(s, root, s->best.try.seed);
    for (uint32_t i = 0; i < MARGIN && !adopted; i++)
        adopted = adopt(s, root, x.seed[i]);
    if (adopted)
        *failed = x.failed;
}

static void raise_rate(struct search *s, uint32_t failed, struct muster_memory *m)
{
    static const item_rewrite rewrites[] = {by_role, on_note, on_activity};
    compare(s, full_length(s, m), &failed, m);
    for (size_t i = 0; i < sizeof rewrites / sizeof *rewrites; i++)
        compare(s, rewritten(s, rewrites[i], m), &failed, m);
    /* A larger scenario is harder to read, which only a low rate justifies. */
    for (uint32_t i = STAGES; i-- > 0 && failed < COMPARED / 2;) {
        s->goal.warnings = UINT32_MAX; /* later steps may have removed some */
        compare(s, s->stage[i], &failed, m);
    }
}

/* A delay may hit a narrow window on every seed, and on none after an edit. A fix may remove the
 * file operation, however, so a fault that also works later is not tied to it. */
static void anchor_narrow_windows(struct search *s, struct muster_memory *m)
{
    const struct muster_doc *root = rewritten(s, on_file, m);
    struct sample exact = {0}, late = {0};
    if (differs(s, root, m) && extend(s, root, false, &exact) && exact.failed == BATCH &&
        extend(s, rewritten(s, past_file, m), false, &late) && late.failed <= BATCH - MARGIN)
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

void shrink_make_regression(struct search *s)
{
    struct muster_memory m = {0};
    struct sample x = {0};
    char signature[MUSTER_SIGNATURE_SIZE];
    memcpy(signature, s->outcome.signature, sizeof signature);
    shrink_fewer_idle_entries(s);
    anchor_narrow_windows(s, &m);
    extend(s, s->best.root, false, &x);
    if (x.failed < BATCH) {
        if (extend(s, s->best.root, false, &x))
            raise_rate(s, x.failed, &m);
        shrink_fewer_idle_entries(s);
        x = (struct sample){0};
        while (x.failed < BATCH && x.runs < MEASURED && extend(s, s->best.root, true, &x))
            continue;
    }
    excuse_idle_entries(s);
    s->rate = muster_rate_of(x.failed, x.runs);
    /* Duplicates are recognized by their smallest form. */
    memcpy(s->outcome.signature, signature, sizeof signature);
    muster_memory_free(&m);
}
