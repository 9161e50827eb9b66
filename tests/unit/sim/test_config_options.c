/* SPDX-License-Identifier: Apache-2.0 */
/* Generated clusters try every config key, and every pair of options that a config may have. */
#include "sim/musterd/config_options.h"
#include "sim/musterd/musterd.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define CLUSTERS 4000 /* a campaign generates so many in about 40,000 inputs */
#define OPTIONS  (MUSTERD_KEYS_MAX * MUSTERD_VALUES_MAX)

static struct musterd_options options;
static bool together[OPTIONS][OPTIONS];
static char text[MUSTER_PLAN_HEAD_MAX];

static struct musterd_key *key_of(uint32_t option)
{
    return &options.key[option / MUSTERD_VALUES_MAX];
}

/* Null if there is no such option. */
static const char *value_of(uint32_t option)
{
    return option / MUSTERD_VALUES_MAX < options.count
               ? key_of(option)->sample.values[option % MUSTERD_VALUES_MAX]
               : NULL;
}

/* ---- the smallest config with some options ---- */

static void require(const char *condition)
{
    struct musterd_key *k = &options.key[musterd_options_find(&options, condition)];
    if (k->chosen > 0)
        return;
    for (k->chosen = 1; !musterd_options_meet(&options, condition); k->chosen++)
        assert_true(k->chosen < k->value_count);
}

static void add_what_is_needed(void)
{
    for (const struct musterd_key *k = options.key; k < options.key + options.count; k++) {
        const struct musterd_key *parent = k->parent < options.count ? &options.key[k->parent] : 0;
        if (k->chosen > 0 && parent)
            require(parent->path);
        if (k->chosen > 0 && k->is_enhanced)
            require("orchestrator=enhanced");
        if (k->field->required && parent && parent->chosen > 0)
            require(k->path);
    }
    for (const struct musterd_option_rule *rule = musterd_option_rules; rule->option; rule++)
        if (rule->needs[0] != '!' && musterd_options_meet(&options, rule->option))
            require(rule->needs);
}

/* The first error or warning about the chosen options; null if there is none. */
static const char *complaint(uint32_t members)
{
    static struct muster_diagnostics d;
    struct muster_plan_frame f;
    struct plan_line line = {text, sizeof text, 0};
    struct muster_sources sources = {.sealed = true};
    muster_plan_frame_empty(&f, members);
    plan_append(&line, "version: 2\nname: pair\nduration: 1m\n");
    musterd_options_write(&options, &f, &line);
    memset(&d, 0, sizeof d);
    muster_source_add(&sources, "pair.yaml", text, line.used);
    struct muster_scenario *s =
        muster_scenario_load("pair.yaml", &sources, &muster_registry_builtin, &d);
    if (s)
        muster_scenario_lint(s, &d);
    muster_scenario_free(s);
    muster_sources_free(&sources);
    for (uint32_t i = 0; i < d.count; i++)
        if (d.at[i].severity != MUSTER_SEVERITY_NOTE)
            return d.at[i].text;
    return NULL;
}

/* Whether the loader takes both options, with what they need. */
static bool loads(uint32_t a, uint32_t b)
{
    for (uint32_t i = 0; i < options.count; i++)
        options.key[i].chosen = 0;
    key_of(a)->chosen = 1 + a % MUSTERD_VALUES_MAX;
    key_of(b)->chosen = 1 + b % MUSTERD_VALUES_MAX;
    for (uint32_t depth = 0; depth < 4; depth++)
        add_what_is_needed();
    return !complaint(musterd_options_meet(&options, "coordinator.type=local") ? 1 : 3);
}

/* ---- tests ---- */

TEST(every_key_has_values_or_a_reason)
{
    musterd_options_init(&options);
    for (const struct musterd_key *k = options.key; k < options.key + options.count; k++)
        if (k->value_count == 0 && !k->sample.left_out)
            fail_msg("'%s' needs a row in sim/musterd/config_samples.c", k->path);
    for (const struct musterd_sample *row = musterd_samples; row->path; row++)
        assert_string_equal(options.key[musterd_options_find(&options, row->path)].path, row->path);
}

TEST(every_option_loads_alone)
{
    musterd_options_init(&options);
    for (uint32_t a = 0; a < OPTIONS; a++)
        if (value_of(a) && !loads(a, a))
            fail_msg("this does not load:\n%s", text);
}

static void note_pairs(void)
{
    uint32_t chosen[MUSTERD_KEYS_MAX], count = 0;
    for (uint32_t i = 0; i < options.count; i++)
        if (options.key[i].chosen > 0)
            chosen[count++] = i * MUSTERD_VALUES_MAX + options.key[i].chosen - 1;
    for (uint32_t a = 0; a < count; a++)
        for (uint32_t b = a + 1; b < count; b++)
            together[chosen[a]][chosen[b]] = true;
}

/* The local coordinator is for a cluster of one, and all else must occur with three members. */
TEST(every_pair_that_loads_is_generated)
{
    uint32_t seen = 0, refused = 0, missing = 0;
    musterd_options_init(&options);
    for (uint64_t seed = 1; seed <= 2 * CLUSTERS; seed++) {
        struct muster_random r = plan_generator(seed);
        const uint32_t members = seed <= CLUSTERS ? 3 : 1;
        musterd_options_draw(&options, members, &r);
        if (members == 3 || musterd_options_meet(&options, "coordinator.type=local"))
            note_pairs();
        if (seed % 8 == 0 && complaint(members))
            fail_msg("%s\n%s", complaint(members), text);
    }
    for (uint32_t a = 0; a < OPTIONS; a++) {
        for (uint32_t b = a + 1; b < OPTIONS; b++) {
            if (!value_of(a) || !value_of(b) || key_of(a) == key_of(b))
                continue;
            const bool is_missing = !together[a][b] && loads(a, b);
            if (is_missing)
                print_message("never together: %s=%s and %s=%s\n", key_of(a)->path, value_of(a),
                              key_of(b)->path, value_of(b));
            seen += together[a][b];
            missing += is_missing;
            refused += !together[a][b] && !is_missing;
        }
    }
    print_message("%u keys; %u pairs occur, and the loader refuses %u\n", options.count, seen,
                  refused);
    assert_int_equal(missing, 0);
}

TEST(most_generated_clusters_combine_options)
{
    static struct muster_plan plan;
    struct muster_plan_frame f;
    uint32_t mixed = 0;
    muster_plan_frame_empty(&f, 3);
    for (uint64_t seed = 1; seed <= 300; seed++) {
        muster_plan_draw(&plan, &f, seed);
        mixed += strstr(plan.head, "coordinator: {") != NULL;
    }
    assert_in_range(mixed, 170, 230);
}
