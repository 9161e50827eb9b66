/* SPDX-License-Identifier: Apache-2.0 */
/* Creates the frames of a campaign: from scenarios, or from a number of members and stock configs.
 */
#include "tools/muster/cli/stock.h"
#include "tools/muster/fuzz/fuzz_command.h"
#include "tools/muster/run/run_real.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The shares of the time; that of a scenario or a stock config is 1. No other frame runs the
 * coordinator of the legacy wire alone, so its stock config gets more. */
#define DRAWN_WEIGHT  36
#define LEGACY_WEIGHT 4
#define LEGACY_STOCK  "astra"

const char *muster_fuzz_label_of(const struct muster_fuzz_command *c,
                                 const struct muster_scenario *s)
{
    const char *name = s->name;
    bool has_namesake = false;
    for (uint32_t i = 0; i < c->suite.count; i++) {
        const struct muster_suite_entry *e = &c->suite.at[i];
        name = e->scenario == s && e->name ? e->name : name;
        has_namesake |=
            strcmp(e->scenario->name, s->name) == 0 && strcmp(e->scenario->path, s->path) != 0;
    }
    return has_namesake ? name : s->name;
}

static void print_left_out(const char *who, const struct muster_left_out *left)
{
    const struct muster_fault_words words =
        muster_fault_list_words((struct muster_fault_list){left->faults, left->variants});
    if (!words.at[0])
        return;
    printf("%s leaves out", who);
    for (const char *const *word = words.at; *word; word++)
        printf(" %s", *word);
    printf(" (%s)\n", left->reason);
    fflush(stdout);
}

void muster_fuzz_print_excluded(const struct muster_fuzz_command *c)
{
    for (uint32_t i = 0; i < MUSTER_PLAN_EXCLUDED_MAX; i++)
        print_left_out("the campaign", &c->excluded[i]);
    for (uint32_t i = 0; c->lists_left_out && i < c->campaign.frame_count; i++) {
        const struct muster_plan_frame *f = &c->campaign.frames[i];
        const struct muster_turns *t = &c->campaign.turns[i];
        if (f->real_programs)
            print_left_out(muster_fuzz_label(&c->campaign, i),
                           &(struct muster_left_out){f->base->allowed & t->unused,
                                                     "the programs did not use what they act on"});
    }
}

static void note_left_out(struct muster_fuzz_command *c, const struct muster_scenario *s)
{
    struct muster_left_out left[MUSTER_PLAN_REASONS];
    muster_plan_left_out(s, left);
    for (uint32_t i = 0; i < MUSTER_PLAN_REASONS; i++) {
        if (c->lists_left_out)
            print_left_out(muster_fuzz_label_of(c, s), &left[i]);
        else if (i < MUSTER_PLAN_EXCLUDED_MAX && (left[i].faults & s->fuzz.kinds))
            c->excluded[i] = left[i];
    }
}

/* Add the frame of a scenario. One that expects a failure is left out: it would only fail. */
static void add_frame(struct muster_fuzz_command *c, const char *path,
                      const struct muster_scenario *s, uint32_t weight)
{
    const char *problem = "it expects a failure";
    struct muster_plan_frame *f = &c->campaign.frames[c->campaign.frame_count];
    struct muster_plan *base = &c->bases[c->campaign.frame_count];
    if (!s->expect_failure && muster_plan_frame_of(f, base, s, &problem)) {
        const char *label = muster_fuzz_label_of(c, s);
        c->campaign.subjects[c->campaign.frame_count] = (struct muster_fuzz_subject){
            label == s->name ? NULL : label, s->sources.sealed ? 0 : muster_fuzz_own_origin(s)};
        c->campaign.turns[c->campaign.frame_count++].weight = weight;
        note_left_out(c, s);
        return;
    }
    if (!s->expect_failure && c->lists_left_out)
        note_left_out(c, s);
    const bool error = !s->expect_failure && (c->suite.count > 0 || c->stock);
    if (error)
        c->campaign.code = MUSTER_EXIT_INVALID; /* the others are still fuzzed */
    if (error || !c->quiet)
        muster_options_say("'%s' is left out: %s", path, problem);
}

/* ---- stock configs ---- */

static uint32_t stock_count(void)
{
    uint32_t n = 0;
    while (muster_stocks[n].name)
        n++;
    return n;
}

/* True if a list of names separated by commas has this name. */
static bool is_listed(const char *list, const char *name)
{
    const size_t size = strlen(name);
    for (const char *at = list; at; at = strchr(at, ',')) {
        at += *at == ',';
        if (strncmp(at, name, size) == 0 && (at[size] == ',' || at[size] == 0))
            return true;
    }
    return false;
}

/* Check that every name in a list is known. */
static int check_names(const char *list)
{
    uint32_t wanted = 1, found = is_listed(list, "none");
    for (const char *c = list; *c; c++)
        wanted += *c == ',';
    for (uint32_t i = 0; muster_stocks[i].name; i++)
        found += is_listed(list, muster_stocks[i].name);
    if (found == wanted)
        return 0;
    muster_options_say("'%s' is not a list of built-in configs, like 'policies,work'; known are:",
                       list);
    for (uint32_t i = 0; muster_stocks[i].name; i++)
        muster_options_say("    %s", muster_stocks[i].name);
    return MUSTER_EXIT_USAGE;
}

/* Add a stock config. One that does not load does not suit this number of members; that is reported
 * only if it was asked for. */
static int add_stock(struct muster_fuzz_command *c, const struct muster_stock *stock,
                     uint32_t place)
{
    char path[64];
    static char text[MUSTER_PLAN_TEXT_MAX];
    struct muster_diagnostics *d = calloc(1, sizeof *d);
    if (!d)
        return MUSTER_EXIT_INTERNAL;
    snprintf(path, sizeof path, "%s.yaml", stock->name);
    snprintf(text, sizeof text, "%senv: {NODES: %u}\n", stock->text, (unsigned)c->nodes);
    c->loaded[place] = muster_scenario_of_text(path, text, c->campaign.registry, d);
    if (c->loaded[place])
        add_frame(c, path, c->loaded[place],
                  strcmp(stock->name, LEGACY_STOCK) == 0 ? LEGACY_WEIGHT : 1);
    else if (c->stock) /* the marks of the diagnostics point into a source that is freed */
        muster_options_say("'%s' does not work with --nodes %u: %s", stock->name,
                           (unsigned)c->nodes, d->at[0].text);
    free(d);
    return c->loaded[place] || !c->stock ? 0 : MUSTER_EXIT_INVALID;
}

static int add_stocks(struct muster_fuzz_command *c)
{
    const char *wanted = c->stock;
    int code = wanted ? check_names(wanted) : 0;
    for (uint32_t i = 0, place = 0; muster_stocks[i].name && code == 0; i++) {
        if (wanted && !is_listed(wanted, muster_stocks[i].name))
            continue;
        code = add_stock(c, &muster_stocks[i], place);
        place += c->loaded[place] != NULL;
    }
    return code;
}

/* ---- all frames ---- */

/* The program's own process, if it has one; else null. Without a scenario only muster's own core
 * can be fuzzed, which is not what such a program is for. */
static const struct muster_process *own_process(const struct muster_registry *registry)
{
    const struct muster_process *const *p = registry->processes;
    while (*p &&
           (*p == muster_default_system->process || *p == muster_host_named((*p)->name)->process))
        p++;
    return *p;
}

int muster_fuzz_make_frames(struct muster_fuzz_command *c)
{
    const uint32_t most = c->suite.count > 0 ? c->suite.count : 1 + stock_count();
    const struct muster_process *own = own_process(c->campaign.registry);
    uint32_t skipped = 0;
    int code = 0;
    if (own && c->suite.count == 0) {
        muster_options_say("give a scenario with 'cluster: {process: %s, nodes: 3}': without "
                           "one, muster's own core would be fuzzed",
                           own->name);
        return MUSTER_EXIT_USAGE;
    }
    for (uint32_t i = 0; i < c->suite.count; i++)
        if (muster_host_lacks(c->suite.at[i].scenario, MUSTER_HOST_VIRTUAL_TIME))
            return MUSTER_EXIT_USAGE;
    c->campaign.frames = calloc(most, sizeof *c->campaign.frames);
    c->bases = calloc(most, sizeof *c->bases);
    c->loaded = calloc(most, sizeof *c->loaded);
    c->campaign.turns = calloc(most, sizeof *c->campaign.turns);
    c->campaign.subjects = calloc(most, sizeof *c->campaign.subjects);
    if (!c->campaign.frames || !c->bases || !c->loaded || !c->campaign.turns ||
        !c->campaign.subjects)
        return MUSTER_EXIT_INTERNAL;
    for (uint32_t i = 0; i < c->suite.count; i++)
        if (muster_clock_applies(c->suite.at[i].scenario, c->shared.clock))
            add_frame(c, c->suite.at[i].path, c->suite.at[i].scenario, 1);
        else
            skipped++;
    if (c->suite.count == 0 && (!c->stock || is_listed(c->stock, "none"))) {
        muster_plan_frame_empty(&c->campaign.frames[c->campaign.frame_count], c->nodes);
        c->campaign.turns[c->campaign.frame_count++].weight = DRAWN_WEIGHT;
    }
    if (c->suite.count == 0)
        code = add_stocks(c);
    if (code || c->campaign.frame_count > 0)
        return code;
    muster_options_say("no scenario is left to fuzz");
    return skipped > 0 && skipped == c->suite.count ? MUSTER_EXIT_USAGE : MUSTER_EXIT_INVALID;
}

void muster_fuzz_free_frames(struct muster_fuzz_command *c)
{
    for (uint32_t i = 0; c->loaded && c->loaded[i]; i++)
        muster_scenario_free(c->loaded[i]);
    for (uint32_t i = 0; i < c->campaign.frame_count; i++)
        muster_plan_frame_free(&c->campaign.frames[i]);
    free(c->campaign.frames);
    free(c->bases);
    free(c->loaded);
    free(c->campaign.turns);
    free(c->campaign.subjects);
}
