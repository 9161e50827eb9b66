/* SPDX-License-Identifier: Apache-2.0 */
/* See config_coverage.h. */
#include "reports/config_coverage.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/memory_format.h"
#include "core/base/crc32c.h"
#include "sim/musterd/coverage/rule_timeline.h"
#include "sim/os/subprocess.h"
#include "sim/scenario/stored/relocate.h"
#include "sim/scenario/stored/short_finding.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

/* ---- the rules ---- */

static int compare(const void *left, const void *right)
{
    const struct muster_covered_rule *a = left, *b = right;
    const int by_path = strcmp(a->path, b->path);
    const int by_file = by_path != 0 ? by_path : strcmp(a->file, b->file);
    if (by_file != 0 || a->line != b->line)
        return by_file != 0 ? by_file : a->line < b->line ? -1 : 1;
    return a->kind != b->kind ? (int)a->kind - (int)b->kind : strcmp(a->name, b->name);
}

/* Each rule of a scenario as a covered one. `file` is null if it is in none. */
static struct muster_covered_rule *locate(const struct muster_config_rules *rules,
                                          struct muster_memory *m)
{
    struct muster_covered_rule *all = muster_memory_take(m, (rules->count + 1) * sizeof *all);
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct muster_config_rule *r = &rules->at[i];
        const struct muster_source *source = r->mark.source;
        char real[PATH_MAX];
        if (i > 0 && source == r[-1].mark.source) {
            all[i] = all[i - 1];
        } else if (source && realpath(muster_source_file(source), real)) {
            all[i].file = muster_memory_copy(m, real, strlen(real));
            all[i].path = muster_project_path(all[i].file, m);
            all[i].checksum = muster_crc32c(0, source->text, source->size);
        }
        all[i].line = r->mark.line;
        all[i].name = r->name;
        all[i].kind = r->id.kind;
        all[i].parent = MUSTER_ANY;
    }
    return all;
}

static uint32_t *look_up(const struct muster_config_coverage *c,
                         const struct muster_covered_rule *rules, uint32_t count,
                         struct muster_memory *m)
{
    uint32_t *index = muster_memory_take(m, (count + 1) * sizeof *index);
    for (uint32_t i = 0; i < count; i++) {
        const struct muster_covered_rule *found =
            rules[i].file ? bsearch(&rules[i], c->at, c->count, sizeof *c->at, compare) : NULL;
        index[i] = found ? (uint32_t)(found - c->at) : MUSTER_ANY;
    }
    return index;
}

struct muster_scenario_rules muster_config_coverage_match(const struct muster_config_coverage *c,
                                                          const struct muster_scenario *s,
                                                          struct muster_memory *m)
{
    const struct muster_config_rules rules = muster_config_rules_of(s, m);
    return (struct muster_scenario_rules){rules, look_up(c, locate(&rules, m), rules.count, m)};
}

/* Fill c->at with the distinct rules. */
static void unite(struct muster_config_coverage *c, struct muster_covered_rule *const *located)
{
    size_t total = 0;
    for (uint32_t i = 0; i < c->scenario_count; i++)
        total += c->scenarios[i].rules.count;
    c->at = muster_memory_take(&c->memory, (total + 1) * sizeof *c->at);
    total = 0;
    for (uint32_t i = 0; i < c->scenario_count; i++)
        for (uint32_t k = 0; k < c->scenarios[i].rules.count; k++)
            if (located[i][k].file)
                c->at[total++] = located[i][k];
    qsort(c->at, total, sizeof *c->at, compare);
    for (size_t i = 0; i < total; i++)
        if (c->count == 0 || compare(&c->at[c->count - 1], &c->at[i]) != 0)
            c->at[c->count++] = c->at[i];
}

struct muster_config_coverage *muster_config_coverage_open(
    const struct muster_scenario *const *scenarios, uint32_t count)
{
    struct muster_config_coverage *c = muster_memory_need(sizeof *c);
    *c = (struct muster_config_coverage){.scenario_count = count};
    struct muster_memory *m = &c->memory;
    struct muster_covered_rule **located = muster_memory_take(m, (count + 1) * sizeof(void *));
    c->scenarios = muster_memory_take(m, (count + 1) * sizeof *c->scenarios);
    for (uint32_t i = 0; i < count; i++) {
        if (scenarios[i])
            c->scenarios[i].rules = muster_config_rules_of(scenarios[i], m);
        located[i] = locate(&c->scenarios[i].rules, m);
    }
    unite(c, located);
    for (uint32_t i = 0; i < count; i++) {
        struct muster_scenario_rules *s = &c->scenarios[i];
        s->index = look_up(c, located[i], s->rules.count, m);
        for (uint32_t k = 0; k < s->rules.count; k++)
            if (s->index[k] != MUSTER_ANY && s->rules.at[k].parent != MUSTER_ANY)
                c->at[s->index[k]].parent = s->index[s->rules.at[k].parent];
    }
    c->reach = muster_subprocess_share(c->count + 1);
    if (!c->reach)
        muster_memory_short();
    return c;
}

void muster_config_coverage_close(struct muster_config_coverage *c)
{
    if (!c)
        return;
    muster_subprocess_unshare(c->reach, c->count + 1);
    json_decref(c->others);
    muster_memory_free(&c->memory);
    free(c);
}

void muster_config_coverage_add(struct muster_config_coverage *c, uint32_t rule,
                                enum muster_rule_reach reach)
{
    if (rule != MUSTER_ANY)
        __atomic_fetch_or(&c->reach[rule], (uint8_t)reach, __ATOMIC_RELAXED);
}

/* A file may be part of several configs. A reason must hold in all of them. */
static void explain_rule(struct muster_config_coverage *c, uint32_t rule)
{
    const struct muster_dead_rule *why = NULL;
    c->at[rule].advice = "write a scenario in which it takes effect (muster docs coverage)";
    for (const struct muster_scenario_rules *s = c->scenarios; s < c->scenarios + c->scenario_count;
         s++) {
        for (uint32_t i = 0; i < s->rules.count; i++) {
            if (s->index[i] != rule)
                continue;
            const struct muster_config_rule *r = &s->rules.at[i];
            const struct muster_config *config = s->rules.scenario->configs[r->config];
            struct muster_rule_situation situation;
            if (muster_rule_situation(config, r->id, 0, &situation, &why)) {
                c->at[rule].advice = muster_rule_advice(config, r->id, &situation, &c->memory);
                return;
            }
            if (!why)
                return;
        }
    }
    if (why) {
        c->at[rule].reason = why->reason;
        c->at[rule].advice = why->remedy;
    }
}

void muster_config_coverage_explain(struct muster_config_coverage *c)
{
    for (uint32_t i = 0; i < c->count; i++)
        if (!c->reach[i] && !c->at[i].advice)
            explain_rule(c, i);
}

static uint32_t count_covered(const struct muster_config_coverage *c)
{
    uint32_t covered = 0;
    for (uint32_t i = 0; i < c->count; i++)
        covered += c->reach[i] != 0;
    return covered;
}

bool muster_config_coverage_reaches(struct muster_config_coverage *c, uint32_t percent,
                                    const char **ret_why)
{
    const uint32_t covered = count_covered(c);
    const uint32_t needed = (uint32_t)(((uint64_t)c->count * percent + 99) / 100);
    if (c->count == 0)
        *ret_why = "no scenario has a musterd config with rules, so there is no coverage to demand";
    else if (covered < needed)
        *ret_why = muster_tool_format(
            &c->memory, "config coverage is %u%% (%u of %u rules); %u%% needs %u more",
            (unsigned)((uint64_t)covered * 100 / c->count), (unsigned)covered, (unsigned)c->count,
            (unsigned)percent, (unsigned)(needed - covered));
    return c->count > 0 && covered >= needed;
}

/* ---- JSON ---- */

static bool has_text(const json_t *object, const char *key, const char *text)
{
    json_t *wanted = muster_json_string(text);
    const bool has = json_equal(json_object_get(object, key), wanted);
    json_decref(wanted);
    return has;
}

static bool has_number(const json_t *object, const char *key, uint32_t number)
{
    return json_integer_value(json_object_get(object, key)) == number;
}

enum stored_file { OTHER_FILE, CHANGED_FILE, SAME_FILE };

static enum stored_file file_of(const struct muster_config_coverage *c, const json_t *stored)
{
    enum stored_file result = OTHER_FILE;
    for (uint32_t i = 0; i < c->count && result != SAME_FILE; i++)
        if ((i == 0 || strcmp(c->at[i].file, c->at[i - 1].file) != 0) &&
            has_text(stored, "file", c->at[i].path))
            result = has_number(stored, "checksum", c->at[i].checksum) ? SAME_FILE : CHANGED_FILE;
    return result;
}

/* Until 0.10.0, alternatives that a run could not tell apart were one rule, "… if A or B". It says
 * nothing about either, and their own rules replace it. */
static bool is_joint_rule(const json_t *stored)
{
    const char *name = json_string_value(json_object_get(stored, "rule"));
    const char *at = name ? strstr(name, " if ") : NULL;
    for (int depth = 0; at && *at; at++) {
        depth += (*at == '(') - (*at == ')');
        if (depth == 0 && strncmp(at, " or ", strlen(" or ")) == 0)
            return true;
    }
    return false;
}

/* False if these scenarios do not have that rule, nor any that replace it. */
static bool read_rule(struct muster_config_coverage *c, const json_t *stored)
{
    for (uint32_t i = 0; i < c->count; i++) {
        const struct muster_covered_rule *r = &c->at[i];
        if (!has_number(stored, "line", r->line) || !has_number(stored, "checksum", r->checksum) ||
            !has_text(stored, "file", r->path))
            continue;
        if (is_joint_rule(stored))
            return true;
        if (!has_text(stored, "rule", r->name))
            continue;
        if (has_text(stored, "covered_by", "scenario"))
            muster_config_coverage_add(c, i, MUSTER_BY_SCENARIO);
        if (has_text(stored, "covered_by", "search"))
            muster_config_coverage_add(c, i, MUSTER_BY_SEARCH);
        return true;
    }
    return false;
}

void muster_config_coverage_read(struct muster_config_coverage *c, const json_t *stored)
{
    bool has_changed = false;
    json_decref(c->others);
    c->others = json_array();
    for (size_t i = 0; i < json_array_size(stored); i++)
        has_changed |= file_of(c, json_array_get(stored, i)) == CHANGED_FILE;
    for (size_t i = 0; i < json_array_size(stored); i++) {
        json_t *one = json_array_get(stored, i);
        if (has_changed ? file_of(c, one) == OTHER_FILE : !read_rule(c, one))
            muster_json_put(c->others, NULL, json_incref(one));
    }
    c->is_outdated |= has_changed;
}

json_t *muster_config_coverage_json(const struct muster_config_coverage *c, bool with_others)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < c->count; i++) {
        const struct muster_covered_rule *r = &c->at[i];
        json_t *o = muster_json_put(list, NULL, json_object());
        muster_json_put_text(o, "file", r->path);
        muster_json_put_integer(o, "checksum", r->checksum);
        muster_json_put_integer(o, "line", r->line);
        muster_json_put_text(o, "rule", r->name);
        if (c->reach[i]) {
            muster_json_put_text(o, "covered_by",
                                 c->reach[i] & MUSTER_BY_SCENARIO ? "scenario" : "search");
            continue;
        }
        muster_json_put_text(o, "missing", muster_rule_absence(r->kind));
        muster_json_put_if_any(o, "reason", r->reason);
        muster_json_put_if_any(o, "advice", r->advice);
    }
    for (size_t i = 0; with_others && i < json_array_size(c->others); i++)
        muster_json_put(list, NULL, json_incref(json_array_get(c->others, i)));
    return list;
}

/* ---- for people ---- */

/* The rule whose line stands for this one. A rule needs no line while its parent has one, unless it
 * has a reason of its own. */
static uint32_t shown_as(const struct muster_config_coverage *c, uint32_t rule)
{
    const uint32_t parent = c->at[rule].parent;
    if (parent == MUSTER_ANY || c->reach[parent] || (c->at[rule].reason && !c->at[parent].reason))
        return rule;
    return shown_as(c, parent);
}

static void print_rule(FILE *out, const struct muster_config_coverage *c, uint32_t rule)
{
    const struct muster_covered_rule *r = &c->at[rule];
    struct muster_memory m = {0};
    uint32_t inside = 0;
    for (uint32_t i = 0; i < c->count; i++)
        inside += i != rule && !c->reach[i] && shown_as(c, i) == rule;
    muster_inert_printf(out, "  %s:%u  %s: %s", muster_path_from("./file", r->file, &m),
                        (unsigned)r->line, r->name, muster_rule_absence(r->kind));
    if (inside > 0 && (r->kind == MUSTER_RULE_POLICY || r->kind == MUSTER_RULE_PHASE))
        fprintf(out, ", with %u %s in it", (unsigned)inside, inside == 1 ? "rule" : "rules");
    if (r->reason)
        fprintf(out, " (%s)", r->reason);
    fputc('\n', out);
    if (r->advice)
        muster_inert_printf(out, "      to do: %s\n", r->advice);
    muster_memory_free(&m);
}

void muster_config_coverage_print(FILE *out, const struct muster_config_coverage *c)
{
    uint32_t searched = 0;
    if (c->count == 0)
        return;
    for (uint32_t i = 0; i < c->count; i++)
        searched += c->reach[i] == MUSTER_BY_SEARCH;
    fprintf(out, "config coverage: %u of %u rules took effect", (unsigned)count_covered(c),
            (unsigned)c->count);
    if (searched > 0)
        fprintf(out, ", %u of them in no saved scenario", (unsigned)searched);
    fputs(c->is_outdated ? "; earlier runs do not count, because the config has changed\n" : "\n",
          out);
    for (uint32_t i = 0; i < c->count; i++)
        if (!c->reach[i] && shown_as(c, i) == i)
            print_rule(out, c, i);
}
