/* SPDX-License-Identifier: Apache-2.0 */
/* See blame.h.
 *
 * The result only explains a failure, and never changes its verdict. */
#include "reports/story/blame.h"

#include "reports/story/suspect_files.h"
#include "sim/runner/budget.h"
#include "sim/runner/experiment.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/spared_files.h"
#include "sim/shrink/symptom.h"

#define USUAL_RUNS 3 /* if the first suspect is to blame */

struct search {
    struct muster_scenario scenario;
    const struct muster_trace *trace;
    muster_message_sink say;
    struct muster_blame_text text;
    struct muster_memory memory;
    struct muster_damaged_files files;
    uint32_t *group, groups; /* by file: those of one name form a group, numbered by their rank */
    bool *is_needed;         /* by file */
    char symptom[MUSTER_SYMPTOM_SIZE];
    muster_dur cost, left;
    muster_time after; /* all files survive later crashes; 0: no such time */
    enum muster_spared_part part;
    bool has_passed; /* the latest run */
    bool is_over; /* a run was left out or had no verdict, so no result holds */
};

/* Replicas lose the same file, and then each of them fails by itself. */
static void find_groups(struct search *x)
{
    const struct muster_damaged_file *all = x->files.at;
    x->group = muster_memory_take(&x->memory, x->files.count * sizeof *x->group);
    x->is_needed = muster_memory_take(&x->memory, x->files.count * sizeof *x->is_needed);
    for (uint32_t i = 0; i < x->files.count; i++) {
        uint32_t first = 0;
        while (strcmp(all[first].name, all[i].name) != 0)
            first++;
        x->group[i] = first < i ? x->group[first] : x->groups++;
    }
}

static void write_symptom(const struct search *x, const char *property,
                          const struct muster_evidence *e, char symptom[static MUSTER_SYMPTOM_SIZE])
{
    const struct muster_failure f = {MUSTER_CAUSE_VIOLATION, property, NULL, e};
    muster_symptom_write(&x->scenario, f, symptom);
}

enum spare { ALL_OTHERS, ONLY_THESE };

/* Whether the run fails as it did. The files in question are those that are needed or in the first
 * so many groups. */
static bool fails_if_spared(struct search *x, enum spare how, uint32_t groups)
{
    struct muster_spared_files spared = {
        muster_memory_take(&x->memory, x->files.count * sizeof *spared.listed),
        .spares_listed = how == ONLY_THESE, .after = x->after, .part = x->part};
    const struct muster_experiment e = {&x->scenario, x->trace->seed, MUSTER_FOR_REPORT,
                                        muster_shortcuts_to_repeat(&x->trace->evidence),
                                        .options.spared = &spared,
                                        .snapshot = {x->text.text, x->text.registry,
                                                     muster_snapshots_time_for(&x->scenario)},
                                        .say = x->say};
    struct muster_run_result result = {0};
    char symptom[MUSTER_SYMPTOM_SIZE];
    x->is_over |= x->cost > x->left || x->cost >= muster_budget_left();
    if (x->is_over)
        return false;
    for (uint32_t i = 0; i < x->files.count; i++)
        if (x->is_needed[i] || x->group[i] < groups)
            spared.listed[spared.count++] =
                (struct muster_node_file){x->files.at[i].node, x->files.at[i].name};
    const muster_dur began = muster_jobs_cpu();
    x->is_over =
        muster_experiment_run(&e, &result) != MUSTER_JOBS_DONE || result.code > MUSTER_REPORT_UNMET;
    x->cost = muster_time_since(muster_jobs_cpu(), began);
    x->left = muster_time_since(x->left, x->cost);
    write_symptom(x, result.property, &result.evidence, symptom);
    x->has_passed = result.code == MUSTER_REPORT_PASSED;
    return !x->has_passed && strcmp(symptom, x->symptom) == 0;
}

/* The least number of groups whose damage causes the failure, together with that of the needed
 * files. No groups do not, and `most` are taken to. The likeliest come first, so this doubles. */
static uint32_t count_groups(struct search *x, uint32_t most)
{
    uint32_t too_few = 0;
    for (uint32_t tried = 1; most - too_few > 1 && !x->is_over;) {
        if (fails_if_spared(x, ALL_OTHERS, tried))
            most = tried;
        else
            too_few = tried;
        tried = (uint32_t)muster_time_min(2 * too_few, (too_few + most) / 2);
    }
    return most;
}

/* Whether the damage of the needed files alone causes the failure. */
static bool find_needed_groups(struct search *x)
{
    for (uint32_t most = x->groups, found = 0; most > 0 && found < MUSTER_BLAMED_MAX; found++) {
        const bool is_tried = most > 1;
        most = count_groups(x, most) - 1;
        for (uint32_t i = 0; i < x->files.count; i++)
            x->is_needed[i] |= x->group[i] == most;
        if ((most == 0 && is_tried) || fails_if_spared(x, ALL_OTHERS, 0))
            return !x->is_over;
    }
    return false;
}

static bool has_namesake(const struct search *x, uint32_t file)
{
    for (uint32_t i = 0; i < x->files.count; i++)
        if (i != file && x->is_needed[i] && x->group[i] == x->group[file])
            return true;
    return false;
}

/* This is optional, so it may run out of time. */
static void drop_needless_nodes(struct search *x)
{
    for (uint32_t i = x->files.count; i-- > 0;) {
        if (!x->is_needed[i] || !has_namesake(x, i))
            continue;
        x->is_needed[i] = false;
        x->is_needed[i] = !fails_if_spared(x, ALL_OTHERS, 0) || fails_if_spared(x, ONLY_THESE, 0) ||
                          x->is_over;
    }
}

/* The time of the last damage to a needed file up to `until`; 0 if one of them has none. */
static muster_time find_last_damage(struct search *x, muster_time until)
{
    const struct muster_damaged_files all = muster_damaged_files_of(x->trace, until, &x->memory);
    muster_time last = 0;
    for (uint32_t i = 0; i < x->files.count; i++) {
        const struct muster_damaged_file *f =
            x->is_needed[i] ? muster_damaged_files_find(all, &x->files.at[i]) : NULL;
        if (x->is_needed[i] && !f)
            return 0;
        last = f ? muster_time_max(last, f->damaged) : last;
    }
    return last;
}

/* Several crashes may damage a file. Returns the time of the last one that the failure needs. An
 * experiment can shift a crash a little, so it draws the line halfway between two. */
static muster_time drop_needless_crashes(struct search *x)
{
    muster_time last = find_last_damage(x, MUSTER_NEVER), earlier;
    while (last > 0 && (earlier = find_last_damage(x, last - 1)) > 0) {
        x->after = earlier + (last - earlier) / 2;
        if (!fails_if_spared(x, ALL_OTHERS, 0) || x->is_over)
            break;
        last = earlier;
    }
    x->after = 0;
    return last;
}

/* must_pass: another failure does not count, because the run passes without any damage. */
static bool helps(struct search *x, enum muster_spared_part part, bool must_pass)
{
    x->part = part;
    const bool fails = fails_if_spared(x, ALL_OTHERS, 0);
    x->part = MUSTER_SPARE_NO_PART;
    return must_pass ? x->has_passed : !fails;
}

/* A lost name hides what has become of the content, and an earlier file may be back under that
 * name. So only experiments tell which sync is missing then. */
static uint32_t find_missing_syncs(struct search *x, bool must_pass)
{
    bool lost_content = false, lost_name = false;
    for (uint32_t i = 0; i < x->files.count; i++) {
        lost_content |= x->is_needed[i] && x->files.at[i].of_content;
        lost_name |= x->is_needed[i] && x->files.at[i].of_name;
    }
    if (!lost_name)
        return MUSTER_SYNC_OF_FILE;
    const uint32_t syncs = lost_content && helps(x, MUSTER_SPARE_CONTENTS, must_pass)
                               ? MUSTER_SYNC_OF_FILE
                           : helps(x, MUSTER_SPARE_NAMES, must_pass)
                               ? MUSTER_SYNC_OF_DIRECTORY
                               : MUSTER_SYNC_OF_FILE | MUSTER_SYNC_OF_DIRECTORY;
    return x->is_over ? 0 : syncs;
}

/* A file that survives can hide the failure behind another, as a stale lock file does. So the
 * experiments prove something only if one passes: that with all files spared, or with the needed
 * ones. If other damage is enough too, those are no cause, but they are the best suspects. */
static struct muster_blame find_blame(struct search *x)
{
    struct muster_blame blame = {MUSTER_BLAME_CONFIRMED};
    if (fails_if_spared(x, ALL_OTHERS, 0) && !x->is_over)
        return blame;
    const bool passes_without_damage = x->has_passed;
    bool is_enough = find_needed_groups(x);
    const bool goes_away = is_enough && !fails_if_spared(x, ONLY_THESE, 0) && !x->is_over;
    is_enough &= passes_without_damage || (goes_away && x->has_passed);
    if (!is_enough || !goes_away)
        blame.state = x->is_over ? MUSTER_BLAME_UNFINISHED : MUSTER_BLAME_INCONCLUSIVE;
    if (is_enough && goes_away) {
        blame.syncs = find_missing_syncs(x, passes_without_damage);
        drop_needless_nodes(x);
    }
    blame.until = is_enough ? drop_needless_crashes(x) : 0;
    for (uint32_t i = 0; is_enough && i < x->files.count && blame.count < MUSTER_BLAMED_MAX; i++)
        if (x->is_needed[i])
            blame.file[blame.count++] = i;
    return blame;
}

void muster_blame_files(const struct muster_scenario *s, struct muster_blame_text text,
                        const struct muster_trace *t, muster_dur cost, muster_dur limit,
                        muster_message_sink say)
{
    struct search x = {*s, t, say, text, .cost = cost, .left = limit};
    struct muster_blame blame = {0};
    if (!t->property || !t->text || limit == 0 || cost > limit / USUAL_RUNS ||
        muster_blame_recall(t, &blame))
        return;
    x.text.text = s->expect_failure ? NULL : text.text;
    x.scenario.expect_failure = NULL;
    x.files = muster_damaged_files_of(t, MUSTER_NEVER, &x.memory);
    find_groups(&x);
    write_symptom(&x, t->property, &t->evidence, x.symptom);
    if (x.files.count > 0) {
        blame = find_blame(&x);
        muster_blame_remember(t, &blame);
    }
    muster_memory_free(&x.memory);
}
