/* SPDX-License-Identifier: Apache-2.0 */
/* The search: runs the tries in batches, and decides the order of the steps. */
#include "sim/shrink/search_inside.h"

#include "config/yaml/document_write.h"
#include "sim/hosts.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/time_option.h"
#include "trace/failure_evidence.h"

#include <signal.h>
#include <assert.h>
#include <stdio.h>
#include <string.h>

#define ROUNDS_MAX   12
#define EVENTS_LEAST 200000

/* ---- tries ---- */

/* Whether an expectation fails as it did first, and the same decides who leads. */
static bool same_way(const struct goal *goal, const struct muster_shrink_outcome *o)
{
    return strcmp(o->way, goal->way) == 0 &&
           ((o->limits ^ goal->limits) & MUSTER_SHRINK_NEVER_CHANGE) == 0;
}

/* Whether the cluster has had as good a chance to recover as in the first run. */
static bool ends_as_calm(const struct goal *goal, const struct muster_shrink_outcome *o)
{
    return o->quiet >= goal->quiet && o->down * goal->members <= goal->down * o->members;
}

static bool is_wanted(const void *cookie, const struct muster_shrink_outcome *o)
{
    const struct goal *goal = cookie;
    if (!muster_shrink_fails(o) || o->code != goal->code ||
        strcmp(o->property, goal->property) != 0 || o->warnings > goal->warnings)
        return false;
    if ((!goal->is_free || goal->is_named_crash) && o->symptom != goal->symptom)
        return false;
    if (goal->code == MUSTER_RUN_UNMET && o->changes < goal->changes)
        return false;
    if (o->hits_first_start && !goal->may_hit_first_start)
        return false;
    if (goal->at_end && !ends_as_calm(goal, o))
        return false;
    if (goal->expectation && (o->down > goal->down || o->cut > goal->cut || !same_way(goal, o)))
        return false;
    return !goal->script_error || strcmp(o->way, goal->way) == 0;
}

/* Write the text of a try. Its limit on events stops runs that take much longer than the first one.
 */
static void set_try(const struct search *s, struct candidate *c, uint64_t seed)
{
    const struct muster_document_style style = {0};
    c->try.events_max = s->goal.events_max;
    c->try.limits = s->goal.limits;
    c->try.until = s->goal.until;
    c->try.shortcuts = s->goal.shortcuts;
    if (s->outcome.code != MUSTER_RUN_PASSED)
        c->try.shortcuts |= muster_shortcuts_to_repeat(&s->outcome.evidence);
    c->try.seed = seed;
    c->try.text = muster_document_write(c->root, &style, &c->memory, &c->try.size);
}

bool shrink_is_full(const struct search *s)
{
    return s->count == MUSTER_SHRINK_BATCH_MAX;
}

static void offer_copy(struct search *s, const struct muster_doc *root,
                       const struct muster_doc_edit *edits, size_t count, uint64_t seed)
{
    assert(!shrink_is_full(s));
    struct candidate *c = &s->batch[s->count++];
    *c = (struct candidate){0};
    c->root = muster_doc_copy(root, edits, count, &c->memory);
    assert(c->root);
    set_try(s, c, seed);
}

void shrink_offer_root(struct search *s, const struct muster_doc *root, uint64_t seed)
{
    offer_copy(s, root, NULL, 0, seed);
}

void shrink_offer(struct search *s, const struct muster_doc_edit *edits, size_t count,
                  uint64_t seed)
{
    offer_copy(s, s->best.root, edits, count, seed);
}

void shrink_offer_edit(struct search *s, const struct muster_doc *at, const struct muster_doc *with)
{
    const struct muster_doc_edit edit = {at, with};
    if (!shrink_is_full(s))
        shrink_offer(s, &edit, 1, s->best.try.seed);
}

static void free_batch(struct search *s)
{
    for (uint32_t i = 0; i < s->count; i++)
        muster_memory_free(&s->batch[i].memory);
    s->count = 0;
}

/* ---- failed tries, which later rounds would repeat ---- */

static uint64_t hash_of(const struct muster_shrink_try *t)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325) ^ t->seed ^
                    (uint64_t)(t->shortcuts & MUSTER_SHORT_WAITS) << 63;
    for (size_t i = 0; i < t->size; i++)
        hash = (hash ^ (uint8_t)t->text[i]) * UINT64_C(0x100000001b3);
    return hash != 0 ? hash : 1;
}

static bool was_tried(const struct search *s, const struct muster_shrink_try *t)
{
    uint64_t hash = hash_of(t);
    return s->failed_try[hash % FAILED_TRIES_MAX] == hash;
}

/* Two tries may share a place; then one of them may run again, which does no harm. */
static void remember_failed_try(struct search *s, const struct muster_shrink_try *t)
{
    uint64_t hash = hash_of(t);
    s->failed_try[hash % FAILED_TRIES_MAX] = hash;
}

/* Run the batch, and keep it. Returns the index of the first try that fails as wanted, or `count`.
 */
static uint32_t run_batch(struct search *s, struct muster_shrink_outcome *o)
{
    struct muster_shrink_try tries[MUSTER_SHRINK_BATCH_MAX];
    uint32_t index[MUSTER_SHRINK_BATCH_MAX], count = 0;
    const struct muster_shrink_ops *ops = s->request->ops;
    s->over = s->over || ops->over(ops->cookie);
    if (s->over && (s->count > 1 || s->is_in_rounds))
        return s->count;
    for (uint32_t i = 0; i < s->count; i++) {
        if (was_tried(s, &s->batch[i].try))
            continue;
        index[count] = i;
        tries[count++] = s->batch[i].try;
    }
    if (count == 0)
        return s->count;
    uint32_t found = ops->run(ops->cookie, tries, count, is_wanted, &s->goal, o, &s->stats.runs);
    for (uint32_t i = 0; i < found; i++)
        remember_failed_try(s, &tries[i]);
    return found < count ? index[found] : s->count;
}

/* A control that cannot load or finish proves nothing, so it counts as failed. */
static bool is_unexcused(const void *cookie, const struct muster_shrink_outcome *o)
{
    const struct goal *goal = cookie;
    if (muster_shrink_fails(o))
        return strcmp(o->property, goal->excused) != 0;
    return !o->loaded || (o->code != MUSTER_RUN_PASSED && o->cause != MUSTER_CAUSE_UNEXERCISED);
}

/* The control run. If that is wanted, *o has its outcome; if there is no time for it, the result is
 * true and *o is unchanged. Most steps change only faults, so the caller need simulate their
 * control only once. */
static bool run_control(struct search *s, const struct candidate *c,
                        bool (*wanted)(const void *goal, const struct muster_shrink_outcome *o),
                        struct muster_shrink_outcome *o)
{
    struct muster_memory m = {0};
    const struct muster_shrink_ops *ops = s->request->ops;
    const struct muster_finding key = {"control", s->goal.property, "control"};
    const struct muster_doc *root = muster_finding_set(c->root, &key, s->bounds.own_entries, &m);
    struct muster_shrink_try try = {
        .seed = c->try.seed, .limits = MUSTER_SHRINK_ANY, .is_control = true};
    try.text = muster_document_write(root, &(struct muster_document_style){0}, &m, &try.size);
    const uint64_t runs = s->stats.runs;
    const bool fails =
        ops->run(ops->cookie, &try, 1, wanted, &s->goal, o, &s->stats.runs) == 0 ||
        (s->stats.runs == runs && ops->over(ops->cookie));
    muster_memory_free(&m);
    return fails;
}

/* The same as run_batch, but what needed a fault to fail must still need one. */
static uint32_t run_checked(struct search *s, struct muster_shrink_outcome *o)
{
    struct muster_shrink_outcome control;
    uint32_t found = run_batch(s, o);
    while (found < s->count && s->goal.needs_fault &&
           run_control(s, &s->batch[found], is_unexcused, &control)) {
        remember_failed_try(s, &s->batch[found].try);
        found = run_batch(s, o);
    }
    return found;
}

int shrink_take_first(struct search *s)
{
    struct muster_shrink_outcome o;
    const struct muster_shrink_ops *ops = s->request->ops;
    uint32_t found = run_checked(s, &o);
    if (found == s->count) {
        free_batch(s);
        return -1;
    }
    struct candidate taken = s->batch[found];
    s->batch[found].memory = s->best.memory; /* freed with the batch */
    s->best = taken;
    s->outcome = o;
    s->goal.warnings = o.warnings;
    free_batch(s);
    s->stats.accepted++;
    s->stats.entries = shrink_items(s);
    s->stats.nodes = o.members;
    if (ops->progress)
        ops->progress(ops->cookie, &s->stats);
    return (int)found;
}

bool shrink_runs_programs(const struct muster_doc *cluster)
{
    const struct muster_doc *process = muster_doc_get(cluster, "process");
    if (muster_cluster_has_daemons(cluster))
        return true;
    return process && process->text &&
           !(muster_host_named(process->text)->capabilities & MUSTER_HOST_SNAPSHOTS);
}

uint64_t shrink_other_seeds(const struct search *s)
{
    if (shrink_runs_programs(muster_doc_get(s->best.root, "cluster")))
        return 1;
    uint64_t affordable = SEEDS_COST / (s->outcome.events + 1);
    return affordable < 3 ? 3 : affordable < SEEDS ? affordable : SEEDS;
}

static bool shrink_smaller_seed(struct search *s)
{
    for (uint64_t seed = 1; seed <= SEEDS && seed < s->best.try.seed; seed++)
        shrink_offer(s, NULL, 0, seed);
    return shrink_take_first(s) >= 0;
}

/* ---- helpers of the steps ---- */

const struct muster_doc *shrink_timeline(const struct search *s)
{
    const struct muster_doc *timeline = muster_doc_get(s->best.root, "timeline");
    return timeline && timeline->kind == MUSTER_NODE_SEQUENCE ? timeline : NULL;
}

uint32_t shrink_items(const struct search *s)
{
    const struct muster_doc *timeline = shrink_timeline(s);
    return timeline ? timeline->children : 0;
}

bool shrink_waits(const struct muster_doc *item)
{
    return muster_doc_get(item, "when") || muster_doc_get(item, "whenever");
}

bool shrink_read_duration(const struct muster_doc *node, muster_dur *ret_value)
{
    struct muster_diagnostics unheard = {0};
    if (!node || node->kind != MUSTER_NODE_SCALAR || strstr(node->text, ".."))
        return false;
    struct muster_doc unplaced = *node; /* a complaint reads the source, which may be freed */
    unplaced.mark.source = NULL;
    return muster_doc_duration(&unplaced, 0, MUSTER_NEVER - 1, false, ret_value, &unheard) == 0;
}

muster_dur shrink_duration_of(const struct muster_doc *mapping, const char *key)
{
    const struct muster_doc *node = muster_doc_get(mapping, key);
    char low[48];
    muster_dur value = 0;
    if (!node || node->kind != MUSTER_NODE_SCALAR)
        return 0;
    const char *dots = strstr(node->text, "..");
    size_t size = dots ? (size_t)(dots - node->text) : strlen(node->text);
    while (size > 0 && node->text[size - 1] == ' ')
        size--;
    snprintf(low, sizeof low, "%.*s", (int)size, node->text);
    const struct muster_doc scalar = {.kind = MUSTER_NODE_SCALAR, .text = low};
    return shrink_read_duration(&scalar, &value) ? value : 0;
}

muster_time shrink_start_of(const struct muster_doc *item)
{
    return muster_time_max(shrink_duration_of(item, "at"), shrink_duration_of(item, "after"));
}

/* ---- the search ---- */

/* Repeat the steps that need only a few runs, until they find nothing more. */
static bool quick_steps(struct search *s)
{
    bool took = false, more = true;
    for (uint32_t round = 0; more && round < ROUNDS_MAX && !s->over; round++) {
        more = shrink_less_time(s); /* first, because a try that passes runs to the end */
        more |= shrink_fewer_repetitions(s);
        more |= shrink_smaller_counts(s);
        more |= shrink_fewer_entries(s);
        more |= shrink_fewer_keys(s);
        more |= shrink_at_for_when(s);
        more |= shrink_earlier(s);
        more |= shrink_simpler_values(s);
        more |= shrink_in_order(s); /* the steps before may have changed times */
        took |= more;
    }
    return took;
}

/* One round of all steps. Steps with other seeds need up to twenty runs per try, so they come after
 * all others. Only the steps that remove nodes and entries with other seeds come earlier, because
 * they make all later runs shorter. */
static bool round_of_steps(struct search *s)
{
    bool took = shrink_less_time(s);
    took |= shrink_fewer_repetitions(s);
    took |= shrink_smaller_counts(s);
    took |= shrink_fewer_entries(s);
    took |= shrink_fewer_nodes(s);
    took |= shrink_one_config(s);
    took |= shrink_fewer_keys(s);
    took |= shrink_fewer_entries_by_other_seeds(s);
    took |= quick_steps(s);
    took |= shrink_fewer_keys_by_other_seeds(s);
    took |= shrink_smaller_seed(s);
    return took;
}

/* For real programs: the steps that gain the most per run, once each. True if another pass is
 * worth its cost: simpler values often make more entries unnecessary. Event triggers stay, because
 * they follow a program whose timing changes. */
static bool few_steps(struct search *s)
{
    const uint64_t accepted = s->stats.accepted;
    shrink_less_time(s);
    shrink_fewer_entries(s);
    if (shrink_one_entry(s))
        shrink_less_time(s);
    shrink_fewer_nodes(s);
    shrink_fewer_repetitions(s);
    shrink_smaller_counts(s);
    shrink_fewer_keys(s);
    shrink_fewer_entries_by_other_seeds(s);
    shrink_simpler_values(s);
    shrink_fewer_entries(s);
    shrink_in_order(s);
    shrink_less_time(s);
    return s->stats.accepted > accepted && shrink_items(s) > 2;
}

/* Remove entries, and remember the scenario on either side, in case the rest goes too far. */
static void keep_stages(struct search *s, struct muster_memory *m)
{
    s->stage[0] = muster_doc_copy(s->best.root, NULL, 0, m);
    shrink_less_time(s);
    shrink_fewer_entries(s);
    s->stage[1] = muster_doc_copy(s->best.root, NULL, 0, m);
    shrink_sampled_stalls(s, m);
}

static bool is_duplicate(const struct search *s)
{
    return s->request->duplicates &&
           muster_word_is_one_of(s->outcome.signature, s->request->duplicates);
}

/* Take the goal from the first run. False if it does not fail as requested. */
static bool set_goal(struct search *s)
{
    struct muster_shrink_outcome *o = &s->outcome;
    struct goal *goal = &s->goal;
    if (!muster_shrink_fails(o))
        return false;
    if (s->request->property && strcmp(s->request->property, o->property) != 0)
        return false;
    memcpy(goal->property, o->property, sizeof goal->property);
    goal->code = o->code;
    goal->limits = o->limits;
    goal->warnings = o->warnings;
    goal->expectation = o->cause == MUSTER_CAUSE_EXPECTATION;
    goal->script_error = o->cause == MUSTER_CAUSE_SCRIPT_ERROR;
    goal->is_free = o->knows_its_limits && !goal->expectation;
    goal->symptom = o->symptom;
    goal->may_hit_first_start = o->hits_first_start;
    goal->down = o->down;
    goal->cut = o->cut;
    goal->at_end = o->at_end;
    goal->quiet = o->quiet;
    goal->members = o->members;
    goal->changes = o->changes;
    memcpy(goal->way, o->way, sizeof goal->way);
    if (o->cause != MUSTER_CAUSE_EVENTS_MAX)
        goal->events_max = 4 * o->events + EVENTS_LEAST;
    const bool says_why = o->evidence.quote[0] && muster_evidence_signal(&o->evidence) == SIGABRT;
    goal->is_named_crash = o->cause == MUSTER_CAUSE_CRASH && (says_why || o->identity[0]);
    return true;
}

static bool is_any(const void *, const struct muster_shrink_outcome *)
{
    return true;
}

static bool run_first(struct search *s)
{
    const struct muster_shrink_ops *ops = s->request->ops;
    const struct muster_doc *root = s->request->root;
    const struct muster_doc_edit without = {muster_doc_get(root, "expect_failure"), NULL};
    s->best.root = muster_doc_copy(root, &without, 1, &s->best.memory);
    set_try(s, &s->best, s->request->seed);
    if (ops->run(ops->cookie, &s->best.try, 1, is_any, NULL, &s->outcome, &s->stats.runs) != 0 ||
        !set_goal(s))
        return false;
    s->stats.entries_before = s->stats.entries = shrink_items(s);
    s->stats.nodes_before = s->stats.nodes = s->outcome.members;
    return true;
}

/* Remove the keys that do not affect the run. Entries may then have an `as` that only an
 * expectation used, which is a warning; later steps remove it. */
static bool remove_irrelevant_keys(struct search *s, struct muster_memory *m)
{
    const uint32_t warnings = s->goal.warnings;
    shrink_offer_root(s, shrink_strip(s, m), s->request->seed);
    s->goal.warnings = UINT32_MAX;
    bool took = shrink_take_first(s) >= 0;
    if (!took)
        s->goal.warnings = warnings;
    return took;
}

static void run_first_control(struct search *s)
{
    struct muster_shrink_outcome o = {0};
    if (run_control(s, &s->best, is_unexcused, &o) && muster_shrink_fails(&o))
        memcpy(s->goal.excused, o.property, sizeof o.property);
    s->goal.needs_fault = strcmp(s->goal.excused, s->goal.property) != 0 &&
                          !(s->goal.expectation && shrink_names_at_event(s));
    if (s->goal.needs_fault && s->request->takes_shortcuts) /* each try has a control of its own */
        s->goal.shortcuts |= MUSTER_NO_ITEM_CONTROL;
    if (s->outcome.hits_first_start && run_control(s, &s->best, is_any, &o) && o.prepared > 0 &&
        !o.hits_first_start)
        s->needs_first_start = !shrink_leave_first_start(s, o.prepared) && !s->over;
}

static void run_rounds(struct search *s, bool is_slow, struct muster_memory *m)
{
    bool more = true;
    s->is_in_rounds = true;
    if (is_slow)
        keep_stages(s, m);
    for (uint32_t round = 0; more && round < ROUNDS_MAX && !s->over; round++)
        more = is_slow ? few_steps(s) : round_of_steps(s);
    s->is_in_rounds = false;
}

/* Most of a hang's run is the wait for recovery, so only the caller's last run gets all of it. But
 * the symptom may show only late in that wait, and then no impatient try succeeds. */
static bool shrink_impatiently(struct search *s, struct muster_memory *m)
{
    const uint64_t accepted = s->stats.accepted;
    if (!s->request->takes_shortcuts || s->request->is_patient || !s->outcome.has_hung)
        return false;
    s->goal.shortcuts |= MUSTER_SHORT_WAITS;
    run_rounds(s, true, m);
    if (s->stats.accepted == accepted)
        s->goal.shortcuts &= ~MUSTER_SHORT_WAITS;
    return s->stats.accepted > accepted;
}

/* False if no step is safe. An expectation must fail by itself, and hold without faults: otherwise
 * it may demand a reaction to one, and would fail for a correct system once that is gone. */
static bool prepare_steps(struct search *s, struct muster_memory *m)
{
    const struct muster_doc *root = muster_doc_copy(s->best.root, NULL, 0, m);
    const uint32_t warnings = s->goal.warnings;
    if (!remove_irrelevant_keys(s, m) && s->goal.expectation)
        return false;
    if (!s->goal.is_free)
        run_first_control(s);
    if (!s->goal.expectation || s->goal.needs_fault)
        return true;
    if (s->goal.warnings > warnings) { /* the other expectations use a name */
        shrink_offer_root(s, root, s->request->seed);
        (void)shrink_take_first(s);
    }
    return false;
}

int muster_shrink(const struct muster_shrink_request *request, struct muster_memory *memory,
                  struct muster_shrink_result *ret)
{
    struct muster_memory own = {0};
    struct search *s = muster_memory_take(&own, sizeof *s);
    s->request = request;
    s->goal.limits = MUSTER_SHRINK_ANY; /* until the first run shows the limits of the scenario */
    bool fails = run_first(s);
    *ret = (struct muster_shrink_result){.seed = request->seed};
    if (fails) {
        s->bounds = shrink_bounds_of(s, &own);
        const bool more = prepare_steps(s, &own);
        const bool is_slow = shrink_runs_programs(muster_doc_get(s->best.root, "cluster"));
        if (more && !(is_slow && shrink_impatiently(s, &own)))
            run_rounds(s, is_slow, &own);
        s->stats.complete = !s->over && !request->ops->over(request->ops->cookie);
        s->goal.until = 0; /* other seeds may fail later */
        if (is_slow && request->ops->sample && !is_duplicate(s))
            shrink_make_regression(s);
        shrink_finish(s, memory, ret);
    } else {
        shrink_describe(s, ret);
    }
    muster_memory_free(&s->best.memory);
    muster_memory_free(&own);
    return fails ? 0 : MUSTER_E_INVALID;
}
