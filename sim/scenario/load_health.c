/* SPDX-License-Identifier: Apache-2.0 */
/* Scripted health: changes, from which each member's whole state at each point is summed up as
 * text. */
#include "sim/scenario/scenario_inside.h"

#include "core/base/text.h"

#include <stdio.h>
#include <string.h>

#define COMPONENTS_MAX 8

static const char *const systems[] = {"HEALTHY", "DEGRADED", "FAILED", "UNKNOWN", NULL};
static const char *const circuits[] = {"CLOSED", "OPEN", "HALF_OPEN", "UNKNOWN", NULL};
static const char *const retries[] = {"STABLE", "ELEVATED", "CRITICAL", "UNKNOWN", NULL};
static const char *const fallbacks[] = {"PRIMARY", "HEURISTIC", "SAFE", NULL};

struct component {
    const char *name;
    uint32_t status;
};

struct state {
    uint32_t system, circuit, retry, fallback;
    uint64_t failed, degraded, total, failures;
    bool failed_given, degraded_given, has_open, has_accuracy;
    muster_dur open;
    uint32_t accuracy;
    struct component component[COMPONENTS_MAX];
    uint32_t components;
};

#define COUNT_FIELDS                                                                               \
    FIELD("failed_components", NUMBER, "so many", INTO(state, failed),                             \
          .otherwise = "counted from `components`"),                                               \
        FIELD("degraded_components", NUMBER, "so many", INTO(state, degraded),                     \
              .otherwise = "counted from `components`"),                                           \
        FIELD("total_components", NUMBER, "so many", INTO(state, total), .otherwise = "3")

static const struct muster_field system_fields[] = {
    FIELD("status", WORD, "as `system`", INTO(state, system), .words = systems),
    COUNT_FIELDS,
    {0},
};
static const struct muster_field circuit_fields[] = {
    FIELD("state", WORD, "as `circuit_breaker`", INTO(state, circuit), .words = circuits),
    FIELD("open_duration_seconds", SECONDS, "how long it has been open", INTO(state, open),
          .otherwise = "counted by the world"),
    {0},
};
static const struct muster_field retry_fields[] = {
    FIELD("state", WORD, "as `retry`", INTO(state, retry), .words = retries),
    FIELD("failures_1h", NUMBER, "failed retries of the last hour"),
    {0},
};
static const struct muster_field component_fields[] = {
    FIELD("status", WORD, "of the component", .words = systems),
    {0},
};

const struct muster_field muster_health_fields[] = {
    FIELD("at", TIME, "from then on; not in a timeline, where the entry says when",
          .example = "20s"),
    FIELD("healthy", BOOLEAN, "`true`: all is well again"),
    FIELD("system", WORD, "the system as a whole", .words = systems, .otherwise = "`HEALTHY`"),
    FIELD("system", MAPPING, "the same with its counts", .fields = system_fields),
    FIELD("circuit_breaker", WORD, "of the system", .words = circuits, .otherwise = "`CLOSED`"),
    FIELD("circuit_breaker", MAPPING, "the same with its age", .fields = circuit_fields),
    FIELD("retry", WORD, "how retries go", .words = retries, .otherwise = "from `failures_1h`"),
    FIELD("retry", NUMBER, "the same as `failures_1h`"),
    FIELD("retry", MAPPING, "both", .fields = retry_fields),
    FIELD("failures_1h", NUMBER, "failed retries of the last hour"),
    COUNT_FIELDS,
    FIELD("fallback", WORD, "the mode that the system is in", INTO(state, fallback),
          .words = fallbacks, .otherwise = "`PRIMARY`"),
    FIELD("accuracy", SHARE, "of the anomaly detector", INTO(state, accuracy),
          .otherwise = "not reported"),
    FIELD("components", WORD, "the status of each", .form = MUSTER_FIELD_BY_NAME, .words = systems),
    FIELD("components", MAPPING, "the same", .form = MUSTER_FIELD_BY_NAME,
          .fields = component_fields),
    {0},
};

/* What was said of a member, at a time. Points and timeline meet here. */
struct health_change {
    muster_time at, last; /* it comes between these; mostly they are the same */
    bool passing;         /* ends again by `for`: later states do not build on it */
    uint32_t member;
    const struct muster_doc *state;
    const char **ret_text;
};

static const struct state healthy = {.total = 3};

/* The values that a table has members for, and which counts were given. */
static void load_values(struct loader *l, const struct muster_field *fields,
                        const struct muster_doc *mapping, struct state *s)
{
    muster_fields_load(fields, mapping, s, l->d);
    s->failed_given = s->failed_given || muster_field_value(mapping, "failed_components");
    s->degraded_given = s->degraded_given || muster_field_value(mapping, "degraded_components");
}

/* A word, or a mapping of a table; true when it is the latter. */
static bool is_mapping(struct loader *l, const struct muster_doc *node,
                       const struct muster_field *fields, const char *const *words, uint32_t *word)
{
    if (node->kind == MUSTER_NODE_MAPPING)
        muster_fields_check(&(struct muster_field_tables){{fields}}, node, l->d);
    else
        muster_doc_word(node, words, word, l->d);
    return node->kind == MUSTER_NODE_MAPPING;
}

static void load_system(struct loader *l, const struct muster_doc *node, struct state *s)
{
    if (is_mapping(l, node, system_fields, systems, &s->system))
        load_values(l, system_fields, node, s);
}

static void load_circuit(struct loader *l, const struct muster_doc *node, struct state *s)
{
    s->has_open = muster_field_value(node, "open_duration_seconds") != NULL;
    if (is_mapping(l, node, circuit_fields, circuits, &s->circuit))
        load_values(l, circuit_fields, node, s);
}

/* As a health source counts: below 5 STABLE, below 20 ELEVATED, else CRITICAL. */
static uint32_t retry_of(uint64_t failures)
{
    return failures < 5 ? 0 : failures < 20 ? 1 : 2;
}

static void load_failures(struct loader *l, const struct muster_doc *node, struct state *s)
{
    if (muster_doc_integer(node, 0, MUSTER_INTEGER_MAX, &s->failures, l->d) == 0)
        s->retry = retry_of(s->failures);
}

static void load_retry(struct loader *l, const struct muster_doc *node, struct state *s)
{
    if (node->kind == MUSTER_NODE_SCALAR && strspn(node->text, "+0123456789") > 0) {
        load_failures(l, node, s);
        return;
    }
    if (!is_mapping(l, node, retry_fields, retries, &s->retry))
        return;
    if (muster_field_value(node, "failures_1h"))
        load_failures(l, muster_field_value(node, "failures_1h"), s);
    load_values(l, retry_fields, node, s);
}

static bool is_component(const char *name)
{
    size_t good = strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-");
    return good > 0 && good <= MUSTER_NAME_MAX && !name[good];
}

static void load_component(struct loader *l, const struct muster_doc *one, struct state *s)
{
    uint32_t i = 0, status = 0;
    while (i < s->components && strcmp(s->component[i].name, one->key) != 0)
        i++;
    if (!is_component(one->key) || i == COMPONENTS_MAX) {
        COMPLAIN(l, one->key_mark,
                 i == COMPONENTS_MAX ? "more than 8 components; '%.40s' is one too many"
                                     : "'%.40s' is no name of a component",
                 one->key);
        return;
    }
    const struct muster_doc *word = one;
    if (one->kind == MUSTER_NODE_MAPPING) {
        muster_fields_check(&(struct muster_field_tables){{component_fields}}, one, l->d);
        word = muster_field_value(one, "status");
    }
    if (!word || muster_doc_word(word, systems, &status, l->d) != 0)
        return;
    s->component[i] = (struct component){one->key, status};
    if (i == s->components)
        s->components++;
}

static void load_state(struct loader *l, const struct muster_doc *mapping, struct state *s)
{
    bool good = false;
    const struct muster_doc *node = muster_field_value(mapping, "healthy");
    if (node && muster_doc_boolean(node, &good, l->d) == 0) {
        if (good)
            *s = healthy;
        else
            COMPLAIN(l, node->mark, "'healthy' can only be true; say what fails instead");
    }
    load_values(l, muster_health_fields, mapping, s);
    s->has_accuracy = s->has_accuracy || muster_field_value(mapping, "accuracy");
    if ((node = muster_field_value(mapping, "system")))
        load_system(l, node, s);
    if ((node = muster_field_value(mapping, "circuit_breaker")))
        load_circuit(l, node, s);
    if ((node = muster_field_value(mapping, "failures_1h")))
        load_failures(l, node, s);
    if ((node = muster_field_value(mapping, "retry")))
        load_retry(l, node, s);
    node = muster_field_part(muster_health_fields, mapping, "components", l->d);
    for (const struct muster_doc *one = node ? node->first : NULL; one; one = one->next)
        if (!muster_doc_is_null(one))
            load_component(l, one, s);
}

static uint64_t count_components(const struct state *s, uint32_t status)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < s->components; i++)
        n += s->component[i].status == status;
    return n;
}

static void add_number(struct muster_text *t, const char *token, uint64_t value)
{
    muster_text_add(t, token);
    muster_text_add_u64(t, value);
}

static const char *state_text(struct loader *l, const struct state *s, struct muster_mark mark)
{
    char room[MUSTER_HEALTH_TEXT_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add(&t, "system=");
    muster_text_add(&t, systems[s->system]);
    add_number(&t, " failed=", s->failed_given ? s->failed : count_components(s, 2));
    add_number(&t, " degraded=", s->degraded_given ? s->degraded : count_components(s, 1));
    add_number(&t, " total=", s->total > s->components ? s->total : s->components);
    muster_text_add(&t, " circuit=");
    muster_text_add(&t, circuits[s->circuit]);
    if (s->has_open)
        add_number(&t, " open_s=", s->open / MUSTER_SECOND);
    muster_text_add(&t, " retry=");
    muster_text_add(&t, retries[s->retry]);
    add_number(&t, " failures_1h=", s->failures);
    muster_text_add(&t, " fallback=");
    muster_text_add(&t, fallbacks[s->fallback]);
    if (s->has_accuracy)
        add_number(&t, " accuracy_ppm=", s->accuracy);
    for (uint32_t i = 0; i < s->components; i++) {
        muster_text_add(&t, " component.");
        muster_text_add(&t, s->component[i].name);
        muster_text_add(&t, "=");
        muster_text_add(&t, systems[s->component[i].status]);
    }
    if (muster_text_is_cut(&t))
        COMPLAIN(l, mark, "too much health to say: more than %d bytes", MUSTER_HEALTH_TEXT_MAX - 1);
    struct muster_bytes text = muster_text_written(&t);
    return muster_memory_copy(&l->memory, (const char *)text.at, text.size);
}

void add_health_change(struct loader *l, muster_time at, muster_dur spread, bool passing,
                       uint32_t member, const struct muster_doc *state, const char **ret_text)
{
    static const struct muster_field_tables keys = {{muster_health_fields}};
    *ret_text = "";
    if (muster_doc_expect(state, MUSTER_NODE_MAPPING, "a mapping such as {circuit_breaker: OPEN}",
                          l->d) != 0)
        return;
    muster_fields_check(&keys, state, l->d);
    if (l->change_count == l->change_capacity) {
        uint32_t more = l->change_capacity > 0 ? 2 * l->change_capacity : 64;
        struct health_change *moved = muster_memory_take(&l->memory, more * sizeof *moved);
        if (l->change_count > 0)
            memcpy(moved, l->changes, l->change_count * sizeof *moved);
        l->changes = moved;
        l->change_capacity = more;
    }
    l->changes[l->change_count++] =
        (struct health_change){at, at + spread, passing, member, state, ret_text};
}

/* Order by time, ties as in the file: insertion from the back, as files are mostly in order. */
static void order_changes(struct loader *l)
{
    for (uint32_t i = 1; i < l->change_count; i++) {
        struct health_change one = l->changes[i];
        uint32_t to = i;
        for (; to > 0 && l->changes[to - 1].at > one.at; to--)
            l->changes[to] = l->changes[to - 1];
        l->changes[to] = one;
    }
}

static void load_points(struct loader *l, const struct muster_doc *list, uint32_t member,
                        struct muster_health_point *points)
{
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        struct muster_health_point *point = &points[l->s->health_count];
        const struct muster_doc *at = muster_field_value(one, "at");
        if (muster_doc_expect(one, MUSTER_NODE_MAPPING, "a mapping such as {at: 20s, retry: 60}",
                              l->d) != 0)
            continue;
        if (!at) {
            COMPLAIN(l, one->mark, "a point of health needs 'at', such as at: 20s");
            continue;
        }
        if (muster_doc_duration(at, 0, TIME_MAX, false, &point->at, l->d) != 0)
            continue;
        point->member = member;
        add_health_change(l, point->at, 0, false, member, one, &point->text);
        l->s->health_count++;
    }
}

static void order_points(struct muster_health_point *points, uint32_t count)
{
    for (uint32_t i = 1; i < count; i++) {
        struct muster_health_point one = points[i];
        uint32_t to = i;
        for (; to > 0 && points[to - 1].at > one.at; to--)
            points[to] = points[to - 1];
        points[to] = one;
    }
}

void load_health(struct loader *l, const struct muster_doc *root)
{
    uint32_t most = 0;
    const struct muster_doc *health =
        muster_field_part(muster_scenario_fields, root, "health", l->d);
    for (const struct muster_doc *one = health ? health->first : NULL; one; one = one->next)
        most += one->children;
    if (!health)
        return;
    if (most > POINTS_MAX) {
        COMPLAIN(l, health->mark, "more than %d points of health", POINTS_MAX);
        return;
    }
    struct muster_health_point *points = muster_memory_take(&l->memory, most * sizeof *points);
    for (const struct muster_doc *one = health->first; one; one = one->next) {
        uint32_t member = 0;
        bool good = load_member(l, one, one->key, &member);
        if (!muster_doc_is_null(one) &&
            muster_doc_expect(one, MUSTER_NODE_SEQUENCE, "a list such as [{at: 20s, retry: 60}]",
                              l->d) == 0 &&
            good)
            load_points(l, one, member, points);
    }
    l->s->health = l->points = points;
}

/* A change builds on the changes before it, so their order must be known. */
static void check_order(struct loader *l, uint32_t change)
{
    const struct health_change *one = &l->changes[change];
    for (uint32_t i = change + 1; i < l->change_count && l->changes[i].at <= one->last; i++)
        if (l->changes[i].member == one->member && one->last > one->at)
            COMPLAIN(l, l->changes[i].state->mark,
                     "which comes first, this or the change of %s in line %u? Their times overlap",
                     l->s->names[one->member], (unsigned)one->state->mark.line);
}

void sum_health(struct loader *l)
{
    struct state *members = muster_memory_take(&l->memory, (l->s->members + 1) * sizeof *members);
    for (uint32_t i = 0; i < l->s->members; i++)
        members[i] = healthy;
    order_changes(l);
    for (uint32_t i = 0; i < l->change_count; i++) {
        const struct health_change *change = &l->changes[i];
        struct state now = members[change->member];
        check_order(l, i);
        load_state(l, change->state, &now);
        *change->ret_text = state_text(l, &now, change->state->mark);
        if (!change->passing)
            members[change->member] = now;
    }
    order_points(l->points, l->s->health_count); /* now that nothing points to them any more */
}
