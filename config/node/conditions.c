/* SPDX-License-Identifier: Apache-2.0 */
/* Conditions of steps and rules: compiled, with complaints at the very word where that is to be
 * seen in the file. */
#include "config/node/action_fields.h"
#include "config/node/condition_operands.h"
#include "config/node/enhanced_parts.h"
#include "config/yaml/source_text.h"
#include "config/yaml/utf8.h"

#include <stdio.h>
#include <string.h>

#define NAMES_MAX      160
#define CANDIDATES_MAX (NAMES_MAX + MUSTER_LEVEL_COUNT)

static_assert(NAMES_MAX > MUSTER_ACTIONS_MAX + MUSTER_ANOMALY_TYPES_MAX + 32,
               "every word that may be offered has room");

/* The source's text from a mark to the end; null when it has no position. */
static const char *source_at(struct muster_mark mark, size_t *ret_left)
{
    if (!mark.source || mark.line == 0)
        return NULL;
    const char *at = muster_mark_character(mark);
    *ret_left = strlen(at);
    return at;
}

/* Where a byte of a scalar's text stands, if the scalar stands in the file as it reads; else where
 * the scalar begins: it is folded, escaped, or came out of a variable. */
static struct muster_mark mark_of(const struct muster_doc *node, size_t offset)
{
    size_t left = 0, size = strlen(node->text);
    struct muster_mark mark = node->mark;
    const char *at = source_at(mark, &left);
    size_t quote = at && left > 0 && (*at == '"' || *at == '\'');
    if (!at || left < quote + size || memcmp(at + quote, node->text, size) != 0)
        return mark;
    mark.column += (uint32_t)quote;
    for (size_t i = 0; i < offset; mark.column++)
        i += muster_utf8_length(node->text + i, size - i);
    return mark;
}

/* Report an error of the compiler, with the words that may stand there. */
static void complain_of_word(struct enhanced_load *e, const struct muster_doc *node,
                             const struct muster_condition_names *names,
                             const struct muster_condition_error *error)
{
    char room[CANDIDATES_MAX][MUSTER_CONDITION_WORD_MAX];
    const char *at[CANDIDATES_MAX + 1], *text = node->text;
    char word[MUSTER_CONDITION_WORD_MAX];
    uint32_t n = 0;
    size_t size = error->length;
    text += error->offset;
    if (size > 1 && (*text == '"' || *text == '\'')) {
        text++;
        size -= 2;
    }
    size = size < sizeof word ? size : 0;
    memcpy(word, text, size);
    word[size] = 0;
    while (n < NAMES_MAX && muster_condition_candidate(names, error->offer, n, room[n]))
        n++;
    for (uint32_t i = 0; n > 0 && i < MUSTER_LEVEL_COUNT; i++) /* it may have been one of them */
        snprintf(room[n++], sizeof room[0], "%s", muster_level_text(i));
    for (uint32_t i = 0; i < n; i++)
        at[i] = room[i];
    at[n] = NULL;
    const char *meant = word;
    for (uint32_t i = 0; i < n; i++) /* an action by its mere name */
        if (strncmp(at[i], word, size) == 0 && strcmp(at[i] + size, "_failed") == 0)
            meant = at[i];
    muster_complain_of_word(e->d, MUSTER_SEVERITY_ERROR, mark_of(node, error->offset), meant, at,
                            "%s", error->text);
}

/* Whether a word is "ACTION_failed" of an action that exists, and is no part of this config. */
static bool is_idle_action(const char *text, const struct muster_condition_error *error)
{
    static const char failed[] = "_failed";
    const size_t ending = sizeof failed - 1;
    char stem[MUSTER_CONDITION_WORD_MAX];
    if (error->length <= ending || error->length >= sizeof stem ||
        error->offer != MUSTER_CONDITION_OFFER_NAMES ||
        memcmp(text + error->offset + error->length - ending, failed, ending) != 0)
        return false;
    snprintf(stem, sizeof stem, "%.*s", (int)(error->length - ending), text + error->offset);
    return fields_action_is_known(stem);
}

/* A type of anomaly that has no policy, and looks like one that has, is probably misspelt. */
static void warn_of_type(struct enhanced_load *e, const struct muster_doc *node, const char *type)
{
    const char *with_policy[MUSTER_POLICIES_MAX + 1];
    const struct muster_enhanced_config *c = e->enhanced;
    for (uint32_t i = 0; i < c->policy_count; i++)
        with_policy[i] = c->policy[i].type;
    with_policy[c->policy_count] = NULL;
    const char *near = muster_suggest(type, with_policy), *at = strstr(node->text, type);
    if (near)
        LOAD_WARNING(e, mark_of(node, at ? (size_t)(at - node->text) : 0),
                     "no policy is for '%s', did you mean '%s'?", type, near);
}

static void compile(struct enhanced_load *e, const struct muster_doc *node,
                    struct muster_condition *condition)
{
    struct muster_anomaly_types *types = &e->enhanced->types;
    const struct muster_condition_names names = {fields_actions(e), types, true};
    struct muster_condition_error error;
    uint32_t before = types->count;
    if (!node) {
        muster_condition_always(condition);
        return;
    }
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a condition such as \"severity >= 0.7\"",
                          e->d) != 0)
        return;
    if (muster_condition_compile(muster_text_bytes(node->text), &names, condition, &error) == 0) {
        for (uint32_t i = before; i < types->count; i++)
            warn_of_type(e, node, types->name[i]);
        return;
    }
    if (is_idle_action(node->text, &error)) {
        muster_refuse(e->d, mark_of(node, error.offset), "%s: no step of this config runs it",
                      error.text);
        return;
    }
    complain_of_word(e, node, &names, &error);
}

void load_conditions(struct enhanced_load *e)
{
    struct muster_enhanced_config *c = e->enhanced;
    for (uint32_t i = 0; i < c->step_count; i++)
        compile(e, e->step_condition[i], &c->step[i].condition);
    for (uint32_t i = 0; i < c->phases.rule_count; i++)
        compile(e, e->rule_condition[i], &c->phases.rule[i].condition);
}

/* ---- conditions that cannot hold ---- */

static const char *why_impossible(const struct muster_condition_step *s)
{
    if (s->kind == MUSTER_CONDITION_FAILED)
        return "nothing runs that action for this type of anomaly; name one of its own chain";
    if (s->kind == MUSTER_CONDITION_AND)
        return "its operands contradict each other; correct one, or write `or`";
    if (s->kind != MUSTER_CONDITION_NUMBER)
        return "correct it, or remove it";
    if (s->variable == MUSTER_VARIABLE_SEVERITY || s->variable == MUSTER_VARIABLE_CONFIDENCE)
        return "compare with a number from 0 to 1";
    return "the variable never has such a value (muster docs conditions)";
}

static void check_condition(struct enhanced_load *e, const struct muster_doc *node,
                            const struct muster_condition *c, struct muster_condition_place place)
{
    const struct muster_condition_names names = {fields_actions(e), &e->enhanced->types};
    char room[2 * MUSTER_CONDITION_TEXT_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    struct muster_condition_place at_any_severity = place;
    at_any_severity.least_severity = 0;
    const uint32_t never = muster_condition_find_impossible(c, at_any_severity);
    const uint32_t last =
        never != MUSTER_NAME_NONE ? never : muster_condition_find_impossible(c, place);
    if (!node || last == MUSTER_NAME_NONE)
        return;
    const struct muster_condition operand = muster_condition_operand(c, last);
    muster_condition_write(&operand, &names, &t);
    const char *at = strstr(node->text, room);
    const struct muster_mark mark = mark_of(node, at ? (size_t)(at - node->text) : 0);
    if (never != MUSTER_NAME_NONE)
        LOAD_WARNING(e, mark, "'%.120s' can never be true: %s", room,
                     why_impossible(&c->step[last]));
    else /* a later report can lower the severity */
        muster_complain(e->d, MUSTER_SEVERITY_NOTE, mark,
                        "'%.120s' is never true at a severity that starts the chain; compare with "
                        "a higher one, or lower 'severity_threshold'", room);
}

static uint64_t bit_of(uint32_t action)
{
    return action < MUSTER_ACTIONS_MAX ? UINT64_C(1) << action : 0;
}

void check_conditions(struct enhanced_load *e)
{
    const struct muster_enhanced_config *c = e->enhanced;
    uint64_t answers = 0; /* the actions that a phase can choose for any anomaly */
    for (uint32_t i = 0; c->phases_decide && i < MUSTER_DECISION_COUNT; i++)
        answers |= bit_of(c->phases.action_of[i]);
    for (uint32_t i = 0; i < c->phases.rule_count; i++) {
        answers |= bit_of(c->phases.rule[i].response.action);
        check_condition(e, e->rule_condition[i], &c->phases.rule[i].condition,
                        (struct muster_condition_place){MUSTER_FACT_UNKNOWN, UINT64_MAX});
    }
    for (const struct muster_chain_policy *p = c->policy; p < c->policy + c->policy_count; p++) {
        struct muster_condition_place place = {0, answers, p->severity_threshold_ppm};
        for (uint32_t i = p->first; i < p->first + p->count; i++)
            place.may_fail |= bit_of(c->step[i].action);
        for (uint32_t i = p->first; i < p->first + p->count; i++) {
            place.step++;
            check_condition(e, e->step_condition[i], &c->step[i].condition, place);
        }
    }
}
