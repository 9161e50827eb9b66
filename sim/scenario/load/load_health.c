/* SPDX-License-Identifier: Apache-2.0 */
/* Reads changes of health, from the section `health` and from the timeline. */
#include "sim/scenario/load/scenario_inside.h"

#include "sim/world/machines/health_state.h"

#include <stdio.h>
#include <string.h>

#define TOO_MANY  "more than 8 components; '%.40s' is one too many"
#define VALUE(id) INTO(muster_health_state, value[HEALTH_##id])

#define COUNT_FIELDS                                                                               \
    FIELD("failed_components", NUMBER, "number of such components", VALUE(FAILED),                 \
          .otherwise = "counted from `components`"),                                               \
        FIELD("degraded_components", NUMBER, "number of such components", VALUE(DEGRADED),         \
              .otherwise = "counted from `components`"),                                           \
        FIELD("total_components", NUMBER, "number of components, at least those in `components`",  \
              VALUE(TOTAL), .otherwise = "3")

static const struct muster_field system_fields[] = {
    FIELD("status", WORD, "as `system`", VALUE(SYSTEM), .words = muster_system_words),
    COUNT_FIELDS,
    {0},
};
static const struct muster_field circuit_fields[] = {
    FIELD("state", WORD, "as `circuit_breaker`", VALUE(CIRCUIT), .words = muster_circuit_words),
    FIELD("open_duration_seconds", SECONDS, "how long it has been open", VALUE(OPEN),
          .otherwise = "counted by the world"),
    {0},
};
static const struct muster_field retry_fields[] = {
    FIELD("state", WORD, "as `retry`", VALUE(RETRY), .words = muster_retry_words,
          .otherwise = "from `failures_1h`"),
    FIELD("failures_1h", NUMBER, "failed retries of the last hour"),
    {0},
};
static const struct muster_field component_fields[] = {
    FIELD("status", WORD, "component status", .words = muster_system_words),
    {0},
};

const struct muster_field muster_health_fields[] = {
    FIELD("at", TIME, "from then on; not in a timeline, where the entry says when",
          .example = "20s"),
    FIELD("healthy", BOOLEAN, "only `true`: all is well again"),
    FIELD("system", WORD, "the system as a whole", .words = muster_system_words,
          .otherwise = "`HEALTHY`"),
    FIELD("system", MAPPING, "the same with its counts", .fields = system_fields),
    FIELD("circuit_breaker", WORD, "circuit breaker state", .words = muster_circuit_words,
          .otherwise = "`CLOSED`"),
    FIELD("circuit_breaker", MAPPING, "the same with its age", .fields = circuit_fields),
    FIELD("retry", WORD, "retry state", .words = muster_retry_words,
          .otherwise = "from `failures_1h`"),
    FIELD("retry", NUMBER, "the same as `failures_1h`"),
    FIELD("retry", MAPPING, "both", .fields = retry_fields),
    FIELD("failures_1h", NUMBER, "failed retries of the last hour"),
    COUNT_FIELDS,
    FIELD("fallback", WORD, "the mode that the system is in", VALUE(FALLBACK),
          .words = muster_fallback_words, .otherwise = "`PRIMARY`"),
    FIELD("accuracy", SHARE, "anomaly detector accuracy", VALUE(ACCURACY),
          .otherwise = "not reported"),
    FIELD("components", WORD, "the status of each", .form = MUSTER_FIELD_BY_NAME,
          .words = muster_system_words),
    FIELD("components", MAPPING, "the same", .form = MUSTER_FIELD_BY_NAME,
          .fields = component_fields),
    FIELD("numbers", SCALAR, "a whole number or `UNKNOWN` for each name that a policy reads",
          .form = MUSTER_FIELD_BY_NAME, .example = "{lag: 5}"),
    {0},
};

/* What was said of a member, at a time. Points and timeline meet here. */
struct health_change {
    muster_time at;
    bool passing;         /* ends again by `for`: later states do not build on it */
    uint32_t member;
    struct muster_mark mark;
    const struct muster_health_state *sets;
    bool is_point;
    const char **ret_text;
};

/* A word, or a mapping of a table; true when it is the latter. */
static bool is_mapping(struct loader *l, const struct muster_doc *node,
                       const struct muster_field *fields, const char *const *words, uint64_t *word)
{
    uint32_t index = 0;
    if (node->kind == MUSTER_NODE_MAPPING)
        muster_fields_check(&(struct muster_field_tables){{fields}}, node, l->d);
    else if (muster_doc_word(node, words, &index, l->d) == 0)
        *word = index;
    return node->kind == MUSTER_NODE_MAPPING;
}

static void load_system(struct loader *l, const struct muster_doc *node,
                        struct muster_health_state *s)
{
    if (is_mapping(l, node, system_fields, muster_system_words, &s->value[HEALTH_SYSTEM]))
        muster_fields_load(system_fields, node, s, l->d);
}

static void load_circuit(struct loader *l, const struct muster_doc *node,
                         struct muster_health_state *s)
{
    s->value[HEALTH_OPEN] = HEALTH_ABSENT;
    if (is_mapping(l, node, circuit_fields, muster_circuit_words, &s->value[HEALTH_CIRCUIT]))
        muster_fields_load(circuit_fields, node, s, l->d);
}

/* As a health source counts: below 5 STABLE, below 20 ELEVATED, else CRITICAL. */
static uint32_t retry_of(uint64_t failures)
{
    return failures < 5 ? 0 : failures < 20 ? 1 : 2;
}

static void load_failures(struct loader *l, const struct muster_doc *node,
                          struct muster_health_state *s)
{
    if (muster_doc_integer(node, 0, MUSTER_INTEGER_MAX, &s->value[HEALTH_FAILURES], l->d) == 0)
        s->value[HEALTH_RETRY] = retry_of(s->value[HEALTH_FAILURES]);
}

static void load_retry(struct loader *l, const struct muster_doc *node,
                       struct muster_health_state *s)
{
    if (node->kind == MUSTER_NODE_SCALAR && strspn(node->text, "+0123456789") > 0) {
        load_failures(l, node, s);
        return;
    }
    if (!is_mapping(l, node, retry_fields, muster_retry_words, &s->value[HEALTH_RETRY]))
        return;
    if (muster_field_value(node, "failures_1h"))
        load_failures(l, muster_field_value(node, "failures_1h"), s);
    muster_fields_load(retry_fields, node, s, l->d);
}

static bool is_component(const char *name)
{
    size_t good = strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-");
    return good > 0 && good <= MUSTER_NAME_MAX && !name[good];
}

static void load_component(struct loader *l, const struct muster_doc *one,
                           struct muster_health_state *s)
{
    uint32_t status = 0;
    if (!is_component(one->key)) {
        COMPLAIN(l, one->key_mark, "'%.40s' is no name of a component", one->key);
        return;
    }
    const struct muster_doc *word = one;
    if (one->kind == MUSTER_NODE_MAPPING) {
        muster_fields_check(&(struct muster_field_tables){{component_fields}}, one, l->d);
        word = muster_field_value(one, "status");
    }
    if (!word || muster_doc_word(word, muster_system_words, &status, l->d) != 0)
        return;
    if (!health_state_put(s, one->key, status))
        COMPLAIN(l, one->key_mark, TOO_MANY, one->key);
}

static void put_number(struct loader *l, struct muster_mark mark, const char *name, uint64_t value,
                       struct muster_health_state *s)
{
    if (!health_state_put_number(s, name, value))
        COMPLAIN(l, mark, "more than %d numbers; '%s' is one too many", HEALTH_NUMBERS_MAX, name);
}

static void load_numbers(struct loader *l, const struct muster_doc *numbers,
                         struct muster_health_state *s)
{
    s->numbers_mark = numbers->mark;
    for (const struct muster_doc *one = numbers->first; one; one = one->next) {
        uint64_t value = HEALTH_ABSENT;
        const bool is_unknown =
            muster_doc_is_null(one) || (one->text && strcmp(one->text, "UNKNOWN") == 0);
        if (!is_component(one->key))
            COMPLAIN(l, one->key_mark, "'%.40s' is not the name of a number", one->key);
        else if (is_unknown || muster_doc_integer(one, 0, MUSTER_INTEGER_MAX, &value, l->d) == 0)
            put_number(l, one->key_mark, one->key, value, s);
    }
}

static void load_state(struct loader *l, const struct muster_doc *mapping,
                       struct muster_health_state *s)
{
    bool good = false;
    const struct muster_doc *node = muster_field_value(mapping, "healthy");
    if (node && muster_doc_boolean(node, &good, l->d) == 0) {
        if (good)
            *s = muster_healthy_state;
        else
            COMPLAIN(l, node->mark, "'healthy' can only be true; say what fails instead");
    }
    muster_fields_load(muster_health_fields, mapping, s, l->d);
    if ((node = muster_field_value(mapping, "system")))
        load_system(l, node, s);
    if ((node = muster_field_value(mapping, "circuit_breaker")))
        load_circuit(l, node, s);
    if ((node = muster_field_value(mapping, "failures_1h")))
        load_failures(l, node, s);
    if ((node = muster_field_value(mapping, "retry")))
        load_retry(l, node, s);
    if ((node = muster_field_part(muster_health_fields, mapping, "numbers", l->d)))
        load_numbers(l, node, s);
    node = muster_field_part(muster_health_fields, mapping, "components", l->d);
    for (const struct muster_doc *one = node ? node->first : NULL; one; one = one->next)
        if (!muster_doc_is_null(one))
            load_component(l, one, s);
}

const struct muster_health_state *add_health_change(struct loader *l, muster_time at, bool passing,
                                                    uint32_t member, const struct muster_doc *state,
                                                    const char **ret_text)
{
    static const struct muster_field_tables keys = {{muster_health_fields}};
    *ret_text = "";
    if (muster_doc_expect(state, MUSTER_NODE_MAPPING, "a mapping such as {circuit_breaker: OPEN}",
                          l->d) != 0)
        return NULL;
    muster_fields_check(&keys, state, l->d);
    struct muster_health_state *sets = muster_memory_take(&l->memory, sizeof *sets);
    for (uint32_t i = 0; i < HEALTH_COMPONENT; i++)
        sets->value[i] = HEALTH_UNCHANGED;
    load_state(l, state, sets);
    if (l->change_count == l->change_capacity) {
        uint32_t more = l->change_capacity > 0 ? 2 * l->change_capacity : 64;
        struct health_change *moved = muster_memory_take(&l->memory, more * sizeof *moved);
        if (l->change_count > 0)
            memcpy(moved, l->changes, l->change_count * sizeof *moved);
        l->changes = moved;
        l->change_capacity = more;
    }
    l->changes[l->change_count++] =
        (struct health_change){at, passing, member, state->mark, sets, false, ret_text};
    return sets;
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
        add_health_change(l, point->at, false, member, one, &point->text);
        l->changes[l->change_count - 1].is_point = true;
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

/* Apply a change, and check that the result can be reported. */
static void apply_change(struct loader *l, const struct health_change *change,
                         struct muster_health_state *s)
{
    const struct muster_health_state *sets = change->sets;
    char text[MUSTER_HEALTH_TEXT_MAX];
    if (sets->resets)
        s->components = 0;
    for (uint32_t i = 0; i < HEALTH_COMPONENT; i++)
        if (sets->value[i] != HEALTH_UNCHANGED)
            s->value[i] = sets->value[i];
    for (uint32_t i = 0; i < sets->components; i++)
        if (!health_state_put(s, sets->component[i].name, sets->component[i].status))
            COMPLAIN(l, change->mark, TOO_MANY, sets->component[i].name);
    for (uint32_t i = 0; i < sets->numbers; i++)
        put_number(l, change->mark, sets->number[i].name, sets->number[i].value, s);
    if (!health_state_write(s, text))
        COMPLAIN(l, change->mark, "too much health to say: more than %d bytes",
                 MUSTER_HEALTH_TEXT_MAX - 1);
    *change->ret_text = muster_memory_copy(&l->memory, text, strlen(text));
}

void sum_health(struct loader *l)
{
    struct muster_health_state *members =
        muster_memory_take(&l->memory, (l->s->members + 1) * sizeof *members);
    struct muster_health_state *points =
        muster_memory_take(&l->memory, (l->s->health_count + 1) * sizeof *points);
    l->s->health_changes = points;
    for (uint32_t i = 0; i < l->s->members; i++)
        members[i] = muster_healthy_state;
    order_changes(l);
    for (uint32_t i = 0; i < l->change_count; i++) {
        const struct health_change *change = &l->changes[i];
        const bool known = change->member != MUSTER_ANY;
        struct muster_health_state now = known ? members[change->member] : muster_healthy_state;
        apply_change(l, change, &now);
        if (known && !change->passing)
            members[change->member] = now;
        if (change->is_point)
            *points++ = *change->sets;
    }
    order_points(l->points, l->s->health_count); /* now that nothing points to them any more */
}
