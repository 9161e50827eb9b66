/* SPDX-License-Identifier: Apache-2.0 */
/* Expectations: what is expected, of whom, when. */
#include "sim/document/document_parts.h"
#include "sim/expected_window.h"
#include "sim/scenario/load/load_filter.h"

#include "core/base/text.h"
#include "core/health/health.h"

#include <assert.h>
#include <string.h>

#define EXPECTATIONS_MAX 4096
#define KEYS_MAX         24

static const char *const modes[] = {"PRIMARY", "HEURISTIC", "SAFE", NULL};
static const char *const breakers[] = {"CLOSED", "HALF_OPEN", "OPEN", NULL};
#define X(id, text) text,
static const char *const results[] = {MUSTER_RESULTS(X) NULL};
#undef X

static const struct muster_field not_fields[] = {
    FIELD("not", WHO, "one selector that must not match the leader"),
    {0},
};

#define COUNT_MOST .most = (MUSTER_ANY - 1)
static const struct muster_field after_fields[] = {
    FIELD("event", TEXT, "the event that starts the window", .required = true, .example = "crash"),
    FIELD("of", WHO, "one selector that the event's node must match", .otherwise = "any node"),
    FIELD("nth", NUMBER, "which of the matching events it is", .least = 1, COUNT_MOST,
          .otherwise = "the first, with a warning if there are more"),
    FIELD("action", TEXT, "with an event of an action: its name"),
    FIELD("subject", WHO, "with an event of an action: the node that it is for"),
    {0},
};

const struct muster_field muster_expect_fields[] = {
    FIELD("by", TIME, "must hold at some point up to this time; limits cover the whole window",
          .otherwise = "the end"),
    FIELD("after", TIME, "with `by`: start of the window"),
    FIELD("after", TEXT, "an event that must happen; `by`, `at` and `during` count from it",
          .example = "crash"),
    FIELD("after", MAPPING, "the same, for a particular event", .fields = after_fields,
          .example = "{event: crash, of: old}"),
    FIELD("at", TIME, "must hold at this time"),
    FIELD("during", TIME, "must hold throughout this window", .form = MUSTER_FIELD_LIST,
          .least = 2, .most = 2, .example = "[10s, 20s]"),
    FIELD("leader", WHO, "one selector that must match the leader, `any` or `none`"),
    FIELD("leader", MAPPING, "exclude a leader", .fields = not_fields, .example = "{not: old}"),
    FIELD("leaders", TEXT, "the winners of all elections, in order",
          .form = MUSTER_FIELD_LIST, .example = "[n1, n3, n1]"),
    FIELD("event", TEXT, "count this event"),
    FIELD("mode", WORD, "the fallback mode", .words = modes),
    FIELD("result", WORD, "count musterd's recovery actions and work items with this result",
          .words = results),
    FIELD("target", TEXT, "count the effects that this target accepts"),
    FIELD("state", SCALAR, "values that the process reports", .form = MUSTER_FIELD_BY_NAME,
          .example = "{lease: leading}"),
    FIELD("counter", TEXT,
          "how often something happens: `elections`, `store_commands`, one of your "
          "own (see `muster docs lua-models`)"),
    FIELD("leaderless", MAPPING, "limits on time without a leader",
          .fields = muster_leaderless_fields, .example = "{longest: 21s}"),
    FIELD("recovery", MAPPING, "limits on recovery time", .fields = muster_recovery_fields,
          .example = "{longest: 40s}"),
    FIELD("of", WHO,
          "one selector, with `event`, `result`, `counter`, `mode` or `state`; or `cluster`, with "
          "`mode` or `state: {breaker: …, mode: …}`, for what the votes have decided",
          .otherwise = "any node; with `mode` and `state` all running nodes"),
    FILTER_FIELDS,
    FIELD("accepted", NUMBER, "with `target`: this many effects", COUNT_MOST),
    FIELD("count", NUMBER, "exact count", COUNT_MOST),
    FIELD("at_least", NUMBER, "minimum count; 0 with only `at_most`", COUNT_MOST, .otherwise = "1"),
    FIELD("at_most", NUMBER, "maximum count", COUNT_MOST, .otherwise = "no limit"),
    {0},
};

/* Which of them go together. */
static const char *const timing_keys[] = {"by", "at", "during", "after", NULL};
static const char *const bound_keys[] = {"count", "at_least", "at_most", NULL};

/* ---- when ---- */

static bool take_time(struct loader *l, const struct muster_doc *node, muster_time *value)
{
    char end[32];
    if (muster_doc_duration(node, 0, TIME_MAX, false, value, l->d) != 0)
        return false;
    if (*value <= l->s->duration)
        return true;
    struct muster_text t = muster_text_in(end, sizeof end);
    muster_text_add_duration(&t, l->s->duration);
    COMPLAIN(l, node->mark, "'%.40s' is after the end; the scenario lasts %s", node->text, end);
    return false;
}

static void load_during(struct loader *l, const struct muster_doc *during,
                        struct muster_expectation *x)
{
    x->timing = MUSTER_EXPECT_DURING;
    if (muster_doc_expect(during, MUSTER_NODE_SEQUENCE, "two times such as [10s, 20s]", l->d) != 0)
        return;
    if (during->children != 2) {
        COMPLAIN(l, during->mark, "expected two times such as [10s, 20s]");
        return;
    }
    if (take_time(l, during->first, &x->from) && take_time(l, during->first->next, &x->at) &&
        x->from > x->at)
        COMPLAIN(l, during->mark, "'during' ends before it begins");
}

/* value: the name of an event, or a mapping. The times that `x` has move into its window. */
static void load_window(struct loader *l, const struct muster_doc *value, bool has_end,
                        struct muster_expectation *x)
{
    const bool is_mapping = value->kind == MUSTER_NODE_MAPPING;
    if (is_mapping && !muster_fields_read(after_fields, value, "an event", NULL, l->d))
        return;
    const struct muster_doc *event = is_mapping ? muster_field_value(value, "event") : value;
    const struct muster_doc *of = muster_field_value(value, "of");
    struct muster_window *window = muster_memory_take(&l->memory, sizeof *window);
    if (!event)
        return;
    window->event = load_event(l, event);
    window->filter = load_filter(l, value, window->event);
    window->has_who = of && load_selector(l, of, &window->who);
    take_count(l, value, "nth", 1, MUSTER_ANY - 1, &window->nth);
    window->from = x->from;
    window->at = has_end ? x->at : MUSTER_NEVER;
    x->from = 0;
    x->at = l->s->duration;
    x->window = window;
}

static bool is_event(const struct muster_doc *after)
{
    return after->kind == MUSTER_NODE_MAPPING ||
           (after->text && after->text[0] >= 'a' && after->text[0] <= 'z');
}

static void load_timing(struct loader *l, const struct muster_doc *node,
                        struct muster_expectation *x)
{
    const struct muster_doc *by = muster_field_value(node, "by"),
                            *at = muster_field_value(node, "at");
    const struct muster_doc *during = muster_field_value(node, "during"),
                            *after = muster_field_value(node, "after");
    x->at = l->s->duration;
    x->timing = MUSTER_EXPECT_BY;
    x->after_start = after || during;
    x->has_deadline = by != NULL;
    if ((by != NULL) + (at != NULL) + (during != NULL) > 1)
        COMPLAIN(l, node->mark, "'by', 'at' and 'during' exclude each other");
    if (during) {
        load_during(l, during, x);
    } else if (at) {
        x->timing = MUSTER_EXPECT_AT;
        take_time(l, at, &x->at);
    } else if (by) {
        take_time(l, by, &x->at);
    } else if (muster_field_value(node, "at_most")) {
        x->timing = MUSTER_EXPECT_DURING;
    }
    if (!after)
        return;
    if (is_event(after))
        load_window(l, after, by || at || during, x);
    else if (at || during)
        COMPLAIN(l, after->key_mark, "'after' goes with 'by'");
    else if (take_time(l, after, &x->from) && x->from > x->at)
        COMPLAIN(l, after->mark, "'after' lies behind 'by'; both count from the start of the run");
}

/* How often: at least once when nothing is said. */
static void load_bounds(struct loader *l, const struct muster_doc *node,
                        struct muster_expectation *x)
{
    const uint32_t most = MUSTER_ANY - 1;
    const struct muster_doc *count = muster_field_value(node, "count"),
                            *least = muster_field_value(node, "at_least");
    const struct muster_doc *limit = muster_field_value(node, "at_most");
    x->min = limit && !least ? 0 : 1;
    x->max = MUSTER_ANY;
    take_count(l, node, "at_least", 0, most, &x->min);
    take_count(l, node, "at_most", 0, most, &x->max);
    if (count && (least || limit))
        COMPLAIN(l, count->key_mark,
                 "'count' is exact; leave it out beside 'at_least' and 'at_most'");
    else if (count) {
        take_count(l, node, "count", 0, most, &x->min);
        x->max = x->min;
    } else if (x->min > x->max) {
        COMPLAIN(l, node->mark, "'at_least' is more than 'at_most'");
    }
}

static void load_of(struct loader *l, const struct muster_doc *node, struct muster_expectation *x)
{
    const struct muster_doc *of = muster_field_value(node, "of");
    x->has_who = of && load_selector(l, of, &x->who);
}

/* ---- what ---- */

/* One kind: fills x[0], or more of them; returns how many. */
typedef uint32_t (*kind_reader)(struct loader *l, const struct muster_doc *node,
                                const struct muster_doc *value, struct muster_expectation *x);

static uint32_t read_leader(struct loader *l, const struct muster_doc *node,
                            const struct muster_doc *value, struct muster_expectation *x)
{
    const struct muster_doc *who = value;
    (void)node;
    x->kind = MUSTER_EXPECT_LEADER;
    if (value->kind == MUSTER_NODE_MAPPING) {
        muster_fields_check(&(struct muster_field_tables){{not_fields}}, value, l->d);
        x->negate = true;
        who = muster_field_value(value, "not");
        if (!who) {
            COMPLAIN(l, value->mark, "expected a node, any, none or {not: NODE}");
            return 1;
        }
    } else if (value->kind == MUSTER_NODE_SCALAR) {
        x->any = strcmp(value->text, "any") == 0;
        x->none = strcmp(value->text, "none") == 0;
    }
    x->has_who = !x->any && !x->none && load_selector(l, who, &x->who);
    return 1;
}

static uint32_t read_leaders(struct loader *l, const struct muster_doc *node,
                             const struct muster_doc *value, struct muster_expectation *x)
{
    x->kind = MUSTER_EXPECT_LEADERS;
    if (x->timing == MUSTER_EXPECT_AT)
        COMPLAIN(l, node->mark, "'leaders' is about a length of time; write 'by' or 'during'");
    if (muster_doc_expect(value, MUSTER_NODE_SEQUENCE, "a list such as [n1, n3, n1]", l->d) != 0)
        return 1;
    struct muster_selector *all = muster_memory_take(&l->memory, value->children * sizeof *all);
    for (const struct muster_doc *one = value->first; one; one = one->next)
        load_selector(l, one, &all[x->leader_count++]);
    x->leaders = all;
    return 1;
}

static uint32_t read_event(struct loader *l, const struct muster_doc *node,
                           const struct muster_doc *value, struct muster_expectation *x)
{
    x->kind = MUSTER_EXPECT_EVENT;
    x->event = load_event(l, value);
    x->filter = load_filter(l, node, x->event);
    load_of(l, node, x);
    load_bounds(l, node, x);
    return 1;
}

/* A node, a group or an `as` name may be called `cluster`, too. */
static bool is_of_cluster(struct loader *l, const struct muster_doc *node)
{
    const struct muster_doc *of = muster_field_value(node, "of");
    const struct muster_scenario *s = l->s;
    bool is = of && of->text && strcmp(of->text, "cluster") == 0;
    for (uint32_t i = 0; is && i < s->members; i++)
        is = strcmp(s->names[i], of->text) != 0;
    for (uint32_t i = 0; is && i < s->group_count; i++)
        is = strcmp(s->groups[i].name, of->text) != 0;
    for (uint32_t i = 0; is && i < s->binding_count; i++)
        is = strcmp(s->bindings[i], of->text) != 0;
    return is;
}

static uint32_t read_decision(struct loader *l, const struct muster_doc *mode,
                              const struct muster_doc *breaker, struct muster_expectation *x)
{
    uint32_t word = 0;
    x->kind = MUSTER_EXPECT_CLUSTER;
    if (mode && muster_doc_word(mode, modes, &word, l->d) == 0)
        x->value = MUSTER_MODE_PRIMARY + word;
    if (breaker && muster_doc_word(breaker, breakers, &word, l->d) == 0)
        while (strcmp(muster_circuit_text(x->breaker), breakers[word]) != 0)
            x->breaker++;
    return 1;
}

static uint32_t read_mode(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_expectation *x)
{
    uint32_t mode = 0;
    if (is_of_cluster(l, node))
        return read_decision(l, value, NULL, x);
    x->kind = MUSTER_EXPECT_MODE;
    if (muster_doc_word(value, modes, &mode, l->d) == 0)
        x->value = MUSTER_MODE_PRIMARY + mode;
    load_of(l, node, x);
    return 1;
}

static uint32_t read_result(struct loader *l, const struct muster_doc *node,
                            const struct muster_doc *value, struct muster_expectation *x)
{
    const struct muster_doc *action = muster_field_value(node, "action");
    x->kind = MUSTER_EXPECT_RESULT;
    muster_doc_word(value, results, &x->value, l->d);
    if (!action)
        COMPLAIN(l, node->mark, "'result' needs 'action', such as action: safe_mode");
    else if (muster_doc_expect(action, MUSTER_NODE_SCALAR, "the name of an action", l->d) == 0) {
        x->word = action->text;
        x->filter = load_filter(l, node, MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_ENDED);
    }
    load_of(l, node, x);
    load_bounds(l, node, x);
    return 1;
}

static uint32_t read_target(struct loader *l, const struct muster_doc *node,
                            const struct muster_doc *value, struct muster_expectation *x)
{
    x->kind = MUSTER_EXPECT_TARGET;
    if (muster_doc_expect(value, MUSTER_NODE_SCALAR, "the name of a target", l->d) != 0)
        return 1;
    x->value = find_target(l, value->text);
    if (x->value == MUSTER_ANY)
        complain_of_target(l, value);
    load_bounds(l, node, x);
    if (!muster_field_value(node, "accepted"))
        return 1;
    uint32_t accepted = 0; /* other bounds apply as well */
    take_count(l, node, "accepted", 0, MUSTER_ANY - 1, &accepted);
    const bool has_min = muster_field_value(node, "count") || muster_field_value(node, "at_least");
    x->min = has_min && x->min > accepted ? x->min : accepted;
    x->max = x->max < accepted ? x->max : accepted;
    return 1;
}

static uint32_t read_counter(struct loader *l, const struct muster_doc *node,
                             const struct muster_doc *value, struct muster_expectation *x)
{
    x->kind = MUSTER_EXPECT_COUNTER;
    x->value = load_counter(l, value);
    load_of(l, node, x);
    load_bounds(l, node, x);
    return 1;
}

static uint32_t read_state(struct loader *l, const struct muster_doc *node,
                           const struct muster_doc *value, struct muster_expectation *x)
{
    size_t size = 1;
    x->kind = MUSTER_EXPECT_STATE;
    if (muster_doc_expect(value, MUSTER_NODE_MAPPING, "a mapping such as {role: leader}", l->d) !=
        0)
        return 1;
    if (value->children == 0)
        COMPLAIN(l, value->mark, "'state' names nothing that should hold");
    if (is_of_cluster(l, node)) {
        muster_doc_keys(value, (const char *const[]){"breaker", "mode", NULL}, l->d);
        return read_decision(l, muster_doc_get(value, "mode"), muster_doc_get(value, "breaker"), x);
    }
    load_of(l, node, x);
    if (l->s->process && !l->s->process->describe)
        COMPLAIN(l, value->mark, "process '%s' describes no state", l->s->process->name);
    for (const struct muster_doc *one = value->first; one; one = one->next) {
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "a word or a number", l->d) != 0)
            return 1;
        size += strlen(one->key) + strlen(one->text) + 2;
    }
    char *pairs = muster_memory_take(&l->memory, size);
    struct muster_text t = muster_text_in(pairs, size);
    for (const struct muster_doc *one = value->first; one; one = one->next) {
        muster_text_add(&t, one->key);
        muster_text_add(&t, "=");
        muster_text_add(&t, one->text);
        muster_text_add(&t, one->next ? "\n" : "");
    }
    x->word = pairs;
    return 1;
}

struct kind {
    const char *name;
    kind_reader read;
    bool counted;
    const char *keys[11];
};

static const struct kind kinds[] = {
    {"leader", read_leader, false, {0}},
    {"event", read_event, true,
     {"of", "peer", "port", "path", "function", "line", "stack", "action", "subject", "calls"}},
    {"mode", read_mode, false, {"of"}},
    {"result", read_result, true, {"action", "subject", "of"}},
    {"target", read_target, true, {"accepted"}}, {"state", read_state, false, {"of"}},
    {"counter", read_counter, true, {"of"}},     {"leaderless", load_time_limits, false, {0}},
    {"recovery", load_time_limits, false, {0}},  {"leaders", read_leaders, false, {0}},
};
#define KINDS (sizeof kinds / sizeof kinds[0])

static uint32_t add_keys(const char **all, uint32_t n, const char *const *more)
{
    for (; *more; more++)
        all[n++] = *more;
    all[n] = NULL;
    assert(n < KEYS_MAX);
    return n;
}

static bool has_misspelt_kind(const struct muster_doc *node, const char *const *names)
{
    for (const struct muster_doc *one = node->first; one; one = one->next)
        if (muster_suggest(one->key, names))
            return true;
    return false;
}

/* Reports the first key that only other kinds than `kind` take, which may be null. */
static bool complain_of_stray_key(struct loader *l, const struct muster_doc *node,
                                  const struct kind *kind)
{
    for (const struct muster_doc *one = node->first; one; one = one->next) {
        const char *owners[KINDS + 1] = {NULL};
        for (size_t i = 0, n = 0; i < KINDS; i++)
            if (muster_word_is_one_of(one->key, kinds[i].keys) ||
                (kinds[i].counted && muster_word_is_one_of(one->key, bound_keys)))
                owners[n++] = kinds[i].name;
        if (!owners[0] || (kind ? muster_word_is_one_of(kind->name, owners)
                                : has_misspelt_kind(node, owners)))
            continue;
        if (kind)
            muster_complain_of_word(l->d, MUSTER_SEVERITY_ERROR, one->key_mark, "", owners,
                                    "'%s' needs another key in place of '%s'", one->key,
                                    kind->name);
        else
            muster_complain_of_word(l->d, MUSTER_SEVERITY_ERROR, one->key_mark, "", owners,
                                    "'%s' needs another key that says what to expect", one->key);
        return true;
    }
    return false;
}

static void complain_of_kind(struct loader *l, const struct muster_doc *node)
{
    const char *all[KEYS_MAX];
    uint32_t n = add_keys(all, 0, timing_keys), errors = l->d->errors;
    for (size_t i = 0; i < KINDS; i++)
        all[n++] = kinds[i].name;
    all[n] = NULL;
    muster_doc_keys(node, all, l->d);
    if (l->d->errors == errors)
        COMPLAIN(l, node->mark,
                 "an expectation needs one of leader, event, mode, result, target, state, counter, "
                 "leaderless, recovery, leaders");
}

static uint32_t load_expectation(struct loader *l, const struct muster_doc *node,
                                 struct muster_expectation *x)
{
    if (muster_doc_expect(node, MUSTER_NODE_MAPPING,
                          "an expectation such as {by: 30s, leader: any}", l->d) != 0)
        return 0;
    const struct kind *kind = NULL;
    for (size_t i = 0; i < KINDS; i++) {
        if (!muster_doc_get(node, kinds[i].name))
            continue;
        if (kind)
            COMPLAIN(l, node->mark, "'%s' and '%s' in one expectation; make two of it", kind->name,
                     kinds[i].name);
        kind = kind ? kind : &kinds[i];
    }
    if (complain_of_stray_key(l, node, kind))
        return 0;
    if (!kind) {
        complain_of_kind(l, node);
        return 0;
    }
    const char *all[KEYS_MAX];
    uint32_t n = add_keys(all, 0, timing_keys);
    all[n++] = kind->name;
    n = add_keys(all, n, kind->keys);
    if (kind->counted)
        add_keys(all, n, bound_keys);
    muster_doc_keys(node, all, l->d);
    x->mark = node->mark;
    x->text = render(l, node);
    load_timing(l, node, x);
    return kind->read(l, node, muster_doc_get(node, kind->name), x);
}

void load_expectations(struct loader *l, const struct muster_doc *root)
{
    uint64_t most = 0;
    const struct muster_doc *list = muster_field_part(muster_scenario_fields, root, "expect", l->d);
    for (const struct muster_doc *one = list ? list->first : NULL; one; one = one->next) {
        const struct muster_doc *parts = muster_field_value(one, "leaderless");
        most += parts && parts->children > 1 ? parts->children : 1;
    }
    if (!list)
        return;
    if (most > EXPECTATIONS_MAX) {
        COMPLAIN(l, list->mark, "more than %d expectations", EXPECTATIONS_MAX);
        return;
    }
    struct muster_expectation *all = muster_memory_take(&l->memory, (size_t)most * sizeof *all);
    for (const struct muster_doc *one = list->first; one; one = one->next)
        l->s->expect_count += load_expectation(l, one, &all[l->s->expect_count]);
    l->s->expect = all;
}
