/* SPDX-License-Identifier: Apache-2.0 */
/* Expectations about the numbers of a run (sim/numbers.h): counters, and times with a limit. */
#include "sim/scenario/load/scenario_inside.h"

#include <string.h>

/* ---- counters ---- */

/* Fill a list with the names of all counters that the scenario can name. */
static void list_counters(const struct muster_scenario *s, const char *names[MUSTER_NUMBER_COUNT])
{
    uint32_t n = 0;
    struct muster_number_type type;
    for (uint32_t i = 0; i < MUSTER_NUMBER_COUNT; i++)
        if (muster_number_describe(i, s->process->counter_names, &type) && !type.is_time)
            names[n++] = type.name;
    names[n] = NULL;
}

uint32_t load_counter(struct loader *l, const struct muster_doc *value)
{
    struct muster_number_type type;
    const char *names[MUSTER_NUMBER_COUNT + 1];
    if (muster_doc_expect(value, MUSTER_NODE_SCALAR, "the name of a counter", l->d) != 0 ||
        !l->s->process)
        return 0;
    for (uint32_t i = 0; i < MUSTER_NUMBER_COUNT; i++)
        if (muster_number_describe(i, l->s->process->counter_names, &type) && !type.is_time &&
            strcmp(type.name, value->text) == 0)
            return i;
    if (strcmp(value->text, "leaderless") == 0 || strcmp(value->text, "recovery") == 0) {
        COMPLAIN(l, value->mark, "'%s' is a time; give it a limit: {%s: {longest: 21s}}",
                 value->text, value->text);
        return 0;
    }
    list_counters(l->s, names);
    complain_unknown(l, value, "counter", names);
    return 0;
}

/* ---- times ---- */

#define LIMIT(key, what, sample)                                                                   \
    FIELD(key, RANGE, what, .otherwise = "no limit", .example = (sample))

const struct muster_field muster_leaderless_fields[] = {
    LIMIT("longest", "without a break", "21s"),
    LIMIT("in_all", "all such times together", "20s..40s"),
    LIMIT("start", "until the first leader, which the others omit without `after` or `during`",
          "20s"),
    {0},
};
const struct muster_field muster_recovery_fields[] = {
    LIMIT("longest", "from a `health` fault to its recovery", "40s"),
    {0},
};

/* "21s": at most; "20s..40s": at least and at most. */
static void take_limits(struct loader *l, const struct muster_doc *node,
                        struct muster_expectation *x)
{
    struct muster_doc low, high;
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a time such as 21s or 20s..40s", l->d) != 0)
        return;
    bool range = split_range(l, node, &low, &high) && low.text != high.text;
    if (muster_doc_duration(&high, 0, TIME_MAX, false, &x->limit, l->d) != 0 || !range ||
        muster_doc_duration(&low, 0, TIME_MAX, false, &x->least, l->d) != 0)
        return;
    if (x->least > x->limit)
        COMPLAIN(l, node->mark, "'%.40s' ends before it begins", node->text);
}

static void complain_of_timing(struct loader *l, const struct muster_doc *node, bool has_start)
{
    const struct muster_doc *at = muster_field_value(node, "at"),
                            *after = muster_field_value(node, "after");
    after = after ? after : muster_field_value(node, "during");
    if (at)
        COMPLAIN(l, at->key_mark,
                 "a time is measured up to an instant or during another one; "
                 "write 'by' or 'during'");
    if (after && has_start)
        COMPLAIN(l, after->key_mark,
                 "'start' is the time from 0s to the first leader; it goes "
                 "with 'by' alone");
}

uint32_t load_time_limits(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_expectation *x)
{
    const bool leaderless = strcmp(value->key, "leaderless") == 0;
    const struct {
        const char *key;
        uint32_t number;
    } parts[] = {
        {"longest", leaderless ? MUSTER_NUMBER_LEADERLESS_LONGEST : MUSTER_NUMBER_RECOVERY_LONGEST},
        {"in_all", MUSTER_NUMBER_LEADERLESS},
        {"start", MUSTER_NUMBER_FIRST_LEADER},
    };
    uint32_t used = 0, errors = l->d->errors;
    x->kind = MUSTER_EXPECT_TIME;
    const struct muster_expectation first = *x;
    if (!muster_fields_read(leaderless ? muster_leaderless_fields : muster_recovery_fields, value,
                            "a mapping such as {longest: 21s}", NULL, l->d))
        return 1;
    complain_of_timing(l, node, muster_field_value(value, "start"));
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        const struct muster_doc *limit = muster_field_value(value, parts[i].key);
        if (!limit)
            continue;
        x[used] = first;
        x[used].value = parts[i].number;
        take_limits(l, limit, &x[used++]);
    }
    if (used == 0 && l->d->errors == errors)
        COMPLAIN(l, value->mark, "'%s' says no limit, such as {longest: 21s}", value->key);
    return used > 0 ? used : 1;
}
