/* SPDX-License-Identifier: Apache-2.0 */
/* See condition_parts.h. */
#include "sim/musterd/coverage/condition_parts.h"

/* The steps from `first` until before `end`, as a condition. */
static struct muster_condition slice(const struct muster_condition *c, uint32_t first, uint32_t end)
{
    struct muster_condition part = *c;
    memmove(part.step, c->step + first, (end - first) * sizeof *c->step);
    part.step_count = end - first;
    return part;
}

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
            const struct muster_condition leaf = slice(c, i, i + 1);
            stack[++top] = muster_condition_holds(&leaf, facts) ? TRUTH_TRUE : TRUTH_FALSE;
        } else {
            stack[++top] = TRUTH_UNKNOWN;
        }
    }
    return stack[top];
}

/* The first step of the operand that ends before `end`. */
static uint32_t start_of(const struct muster_condition *c, uint32_t end)
{
    for (uint32_t missing = 1; missing > 0;) {
        const struct muster_condition_step *s = &c->step[--end];
        if (!is_operator(s))
            missing--;
        else if (s->kind != MUSTER_CONDITION_NOT)
            missing++;
    }
    return end;
}

static void add_parts(const struct muster_condition *c, struct condition_parts *parts,
                      struct muster_condition *unrecorded)
{
    const uint32_t last = c->step_count - 1;
    if (c->step[last].kind == MUSTER_CONDITION_OR) {
        const uint32_t middle = start_of(c, last);
        const struct muster_condition left = slice(c, 0, middle), right = slice(c, middle, last);
        add_parts(&left, parts, unrecorded);
        add_parts(&right, parts, unrecorded);
        return;
    }
    bool is_recorded = true;
    for (uint32_t i = 0; i <= last; i++)
        is_recorded &= is_known(&c->step[i], RECORDED);
    if (is_recorded) {
        parts->at[parts->count++] = *c;
    } else if (unrecorded->step_count == 0) {
        *unrecorded = *c;
    } else {
        memcpy(unrecorded->step + unrecorded->step_count, c->step, c->step_count * sizeof *c->step);
        unrecorded->step_count += c->step_count;
        unrecorded->step[unrecorded->step_count++].kind = MUSTER_CONDITION_OR;
    }
}

void condition_split(const struct muster_condition *c, struct condition_parts *ret)
{
    struct muster_condition unrecorded = {0};
    ret->count = 0;
    if (c->step_count > 1 || (c->step_count == 1 && c->step[0].kind != MUSTER_CONDITION_ALWAYS))
        add_parts(c, ret, &unrecorded);
    if (unrecorded.step_count > 0)
        ret->at[ret->count++] = unrecorded;
}

bool condition_part_holds(const struct condition_parts *parts, uint32_t part,
                          const struct muster_condition_facts *facts, uint32_t known)
{
    const enum truth own = condition_truth(&parts->at[part], facts, known);
    for (uint32_t i = 0; i < parts->count; i++)
        if (i != part && condition_truth(&parts->at[i], facts, known) >= own)
            return false;
    return own != TRUTH_FALSE;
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
