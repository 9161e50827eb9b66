/* SPDX-License-Identifier: Apache-2.0 */
/* See condition_parts.h. */
#include "sim/musterd/coverage/condition_parts.h"

static bool is_operator(const struct muster_condition_step *s)
{
    return s->kind == MUSTER_CONDITION_NOT || s->kind == MUSTER_CONDITION_AND ||
           s->kind == MUSTER_CONDITION_OR;
}

static bool is_known(const struct muster_condition_step *s, uint32_t known)
{
    if (s->kind == MUSTER_CONDITION_FAILED || s->kind == MUSTER_CONDITION_ACTIVE)
        return false;
    if (s->kind == MUSTER_CONDITION_VARIABLE && !(known >> s->operand & 1))
        return false;
    return s->kind == MUSTER_CONDITION_ALWAYS || is_operator(s) || (known >> s->variable & 1);
}

enum truth condition_truth(const struct muster_condition *c,
                           const struct muster_condition_facts *facts, uint32_t known)
{
    enum truth stack[MUSTER_CONDITION_TOKENS_MAX + 1] = {TRUTH_FALSE};
    uint32_t top = 0;
    for (uint32_t i = 0; i < c->step_count; i++) {
        const struct muster_condition_step *s = &c->step[i];
        if (s->kind == MUSTER_CONDITION_NOT) {
            stack[top] = TRUTH_TRUE - stack[top];
        } else if (is_operator(s)) {
            const enum truth right = stack[top--];
            if ((right > stack[top]) == (s->kind == MUSTER_CONDITION_OR))
                stack[top] = right;
        } else if (is_known(s, known)) {
            const struct muster_condition leaf = muster_condition_operand(c, i);
            stack[++top] = muster_condition_holds(&leaf, facts) ? TRUTH_TRUE : TRUTH_FALSE;
        } else {
            stack[++top] = TRUTH_UNKNOWN;
        }
    }
    return stack[top];
}

/* List the operands inside the one that ends at `last`. */
static void add_parts(const struct muster_condition *c, uint32_t last, bool is_negated,
                      struct condition_parts *parts)
{
    const uint8_t kind = c->step[last].kind;
    const bool value = kind == MUSTER_CONDITION_OR;
    if (kind == MUSTER_CONDITION_NOT)
        add_parts(c, last - 1, !is_negated, parts);
    if (kind != MUSTER_CONDITION_AND && kind != MUSTER_CONDITION_OR)
        return;
    const uint32_t ends[] = {muster_condition_operand_start(c, last - 1) - 1, last - 1};
    for (uint32_t i = 0; i < 2; i++) {
        if (c->step[ends[i]].kind != kind)
            parts->at[parts->count++] =
                (struct condition_part){ends[i], value, value != is_negated};
        add_parts(c, ends[i], is_negated, parts);
    }
}

void condition_split(const struct muster_condition *c, struct condition_parts *ret)
{
    ret->count = 0;
    if (c->step_count == 0)
        return;
    const uint32_t last = c->step_count - 1;
    if (c->step[last].kind != MUSTER_CONDITION_OR && c->step[last].kind != MUSTER_CONDITION_ALWAYS)
        ret->at[ret->count++] = (struct condition_part){last, true, true};
    add_parts(c, last, false, ret);
}

/* Every operator above the part must pass its value on, so that operator's other operand must be
 * false in an `or`, and true in an `and`. */
bool condition_part_decides(const struct muster_condition *c, struct condition_part part,
                            uint64_t values)
{
    for (uint32_t i = part.last + 1; i < c->step_count; i++) {
        const uint8_t kind = c->step[i].kind;
        if ((kind != MUSTER_CONDITION_AND && kind != MUSTER_CONDITION_OR) ||
            muster_condition_operand_start(c, i) > part.last)
            continue;
        const uint32_t middle = muster_condition_operand_start(c, i - 1);
        const uint32_t other = part.last < middle ? i - 1 : middle - 1;
        if ((values >> other & 1) == (kind == MUSTER_CONDITION_OR))
            return false;
    }
    return (values >> part.last & 1) == part.value;
}

static void add_value(struct fact_values *v, uint64_t value, uint64_t least, uint64_t most)
{
    if (value < least || value > most)
        return;
    for (uint32_t i = 0; i < v->count; i++)
        if (v->at[i] == value)
            return;
    v->is_incomplete |= v->count == FACT_VALUES_MAX;
    if (v->count < FACT_VALUES_MAX)
        v->at[v->count++] = value;
}

void fact_values_add(struct fact_values *v, uint64_t value, uint64_t distance, uint64_t least,
                     uint64_t most)
{
    add_value(v, value, least, most);
    add_value(v, value + distance, least, most);
    add_value(v, value - distance, least, most);
}

void fact_values_of(struct fact_values *v, const struct muster_condition *c,
                    enum muster_variable variable, uint64_t distance, uint64_t least,
                    uint64_t most)
{
    for (const struct muster_condition_step *s = c->step; s < c->step + c->step_count; s++) {
        v->is_incomplete |= s->kind == MUSTER_CONDITION_VARIABLE;
        if (s->kind != MUSTER_CONDITION_NUMBER || s->variable != variable)
            continue;
        const uint64_t number = c->number_ppm[s->operand];
        v->is_incomplete |= most > MUSTER_PPM && number >= most;
        fact_values_add(v, number - number % distance, distance, least, most);
    }
}

uint64_t condition_operands(const struct muster_condition *c, enum muster_condition_kind kind)
{
    uint64_t bits = 0;
    for (uint32_t i = 0; i < c->step_count; i++)
        if (c->step[i].kind == kind)
            bits |= UINT64_C(1) << c->step[i].operand;
    return bits;
}
