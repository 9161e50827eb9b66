/* SPDX-License-Identifier: Apache-2.0 */
/* See condition_operands.h. */
#include "config/node/condition_operands.h"

#include "core/health/member_status.h"

#include <string.h>

#define CASES_MAX  20000
#define VALUES_MAX (2 * MUSTER_CONDITION_NUMBERS_MAX + 12)

uint32_t muster_condition_operand_start(const struct muster_condition *c, uint32_t last)
{
    uint32_t at = last + 1;
    for (uint32_t missing = 1; missing > 0;) {
        const uint8_t kind = c->step[--at].kind;
        if (kind == MUSTER_CONDITION_AND || kind == MUSTER_CONDITION_OR)
            missing++;
        else if (kind != MUSTER_CONDITION_NOT)
            missing--;
    }
    return at;
}

struct muster_condition muster_condition_operand(const struct muster_condition *c, uint32_t last)
{
    struct muster_condition part = *c;
    const uint32_t first = muster_condition_operand_start(c, last);
    part.step_count = last + 1 - first;
    memmove(part.step, c->step + first, part.step_count * sizeof *c->step);
    return part;
}

/* ---- operands that are never true ---- */

/* The values of a variable that give different results, in the unit of its fact. */
struct values {
    uint64_t at[VALUES_MAX];
    uint32_t count;
    uint64_t least, most, ppm_per_unit;
};

static void add_value(struct values *v, uint64_t value)
{
    for (uint32_t i = 0; i < v->count; i++)
        if (v->at[i] == value)
            return;
    if (value >= v->least && value <= v->most)
        v->at[v->count++] = value;
}

/* Between two numbers of the condition, one value stands for all. */
static void find_values(struct values *v, const struct muster_condition *c, uint32_t variable)
{
    add_value(v, v->least);
    for (const struct muster_condition_step *s = c->step; s < c->step + c->step_count; s++) {
        if (s->kind == MUSTER_CONDITION_NUMBER && s->variable == variable) {
            add_value(v, c->number_ppm[s->operand] / v->ppm_per_unit);
            add_value(v, c->number_ppm[s->operand] / v->ppm_per_unit + 1);
        }
        if (s->kind == MUSTER_CONDITION_LEVEL && variable == MUSTER_VARIABLE_SEVERITY)
            for (uint32_t ppm = 0; ppm < MUSTER_PPM; ppm += MUSTER_PPM / 10) /* with their bounds */
                add_value(v, ppm);
    }
}

/* Deal the lowest bits of *number out to those of a mask. */
static uint64_t take_bits(uint64_t *number, uint64_t mask)
{
    uint64_t bits = 0;
    for (; mask != 0; mask &= mask - 1, *number >>= 1)
        bits |= *number & 1 ? mask & -mask : 0;
    return bits;
}

static uint64_t take_value(uint64_t *number, const struct values *v)
{
    const uint64_t value = v->at[*number % v->count];
    *number /= v->count;
    return value;
}

uint32_t muster_condition_find_impossible(const struct muster_condition *c,
                                          struct muster_condition_place place)
{
    const bool has_step = place.step != MUSTER_FACT_UNKNOWN;
    struct values v[MUSTER_VARIABLE_COUNT] = {
        [MUSTER_VARIABLE_SEVERITY] = {.least = place.least_severity, MUSTER_PPM, 1},
        [MUSTER_VARIABLE_CONFIDENCE] = {.least = 0, MUSTER_PPM, 1},
        [MUSTER_VARIABLE_RECURRENCE] = {.least = 0, UINT32_MAX - 1, MUSTER_PPM},
        [MUSTER_VARIABLE_DURATION] = {.least = 0, MUSTER_NEVER / MUSTER_MICROSECOND - 1, 1},
        [MUSTER_VARIABLE_STEP] = {.least = has_step ? place.step : 0,
                                  has_step ? place.step : UINT32_MAX - 1, MUSTER_PPM},
        [MUSTER_VARIABLE_SIMULTANEOUS] = {.least = 1, MUSTER_ANOMALIES_MAX, MUSTER_PPM}};
    uint64_t failed = 0, active = 0, never_true = (UINT64_C(1) << c->step_count) - 1;
    for (const struct muster_condition_step *s = c->step; s < c->step + c->step_count; s++) {
        if (s->kind == MUSTER_CONDITION_VARIABLE) /* no number shows where its result changes */
            return MUSTER_NAME_NONE;
        failed |= s->kind == MUSTER_CONDITION_FAILED ? UINT64_C(1) << s->operand : 0;
        active |= s->kind == MUSTER_CONDITION_ACTIVE ? UINT64_C(1) << s->operand : 0;
    }
    for (uint32_t i = 0; i < MUSTER_VARIABLE_COUNT; i++) {
        find_values(&v[i], c, i);
        if (i <= MUSTER_VARIABLE_RECURRENCE && v[i].least == 0) /* a report may leave it out */
            v[i].at[v[i].count++] = MUSTER_FACT_UNKNOWN;
    }
    for (uint64_t number = 0; number < CASES_MAX && never_true != 0; number++) {
        uint64_t rest = number;
        struct muster_condition_facts f;
        f.severity_ppm = (uint32_t)take_value(&rest, &v[MUSTER_VARIABLE_SEVERITY]);
        f.confidence_ppm = (uint32_t)take_value(&rest, &v[MUSTER_VARIABLE_CONFIDENCE]);
        f.recurrence_count = (uint32_t)take_value(&rest, &v[MUSTER_VARIABLE_RECURRENCE]);
        f.duration = take_value(&rest, &v[MUSTER_VARIABLE_DURATION]) * MUSTER_MICROSECOND;
        f.step = (uint32_t)take_value(&rest, &v[MUSTER_VARIABLE_STEP]);
        f.simultaneous_faults = (uint32_t)take_value(&rest, &v[MUSTER_VARIABLE_SIMULTANEOUS]);
        f.failed = take_bits(&rest, failed & place.may_fail);
        f.active = take_bits(&rest, active);
        if (rest > 0)
            return (uint32_t)__builtin_ctzll(never_true);
        never_true &= ~muster_condition_values(c, &f);
    }
    return MUSTER_NAME_NONE;
}
