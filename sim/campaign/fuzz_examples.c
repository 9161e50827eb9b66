/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps an input for each note that a run's log explains. Any later run may refute the note, so the
 * files are written only at the end. */
#include "sim/campaign/fuzz.h"

#include "sim/judge/all_runs/check_tally.h"

#include <stdlib.h>

void muster_fuzz_list_shown(struct muster_fuzz_observations *seen, const struct muster_world *w)
{
    uint32_t count = 0;
    memset(seen->shown, 0, sizeof seen->shown);
    for (const struct muster_goal *g = muster_world_goals(w); g; g = g->next)
        if (g->is_shown && !g->reached && count < MUSTER_EXAMPLES_MAX)
            seen->shown[count++] = g->hash;
}

static void keep(struct muster_fuzz *x, uint32_t input, uint64_t hash)
{
    struct muster_goal_example *all = x->tallies[x->frame_of[input]]->goals.example;
    struct muster_plan **plans = x->baselines[x->frame_of[input]].example;
    uint32_t i = 0;
    while (i < MUSTER_EXAMPLES_MAX && all[i].hash != 0 && all[i].hash != hash)
        i++;
    if (i == MUSTER_EXAMPLES_MAX || all[i].hash == hash)
        return;
    all[i].hash = hash;
    plans[i] = muster_memory_need(sizeof *plans[i]);
    muster_plan_copy(plans[i], &x->plans[input]);
}

void muster_fuzz_keep_examples(struct muster_fuzz *x, uint32_t input)
{
    const uint64_t *shown = x->seen[input].shown;
    for (uint32_t i = 0; x->tallies && i < MUSTER_EXAMPLES_MAX && shown[i] != 0; i++)
        keep(x, input, shown[i]);
}

static bool is_refuted(const struct muster_goals *all, uint64_t hash)
{
    for (const struct muster_goal *g = NULL; (g = muster_goals_next_missed(all, g));)
        if (g->hash == hash)
            return false;
    return true;
}

static void save(struct muster_fuzz *x, struct muster_goals *goals, struct muster_plan **plans)
{
    struct muster_memory m = {0};
    const char *path[MUSTER_EXAMPLES_MAX] = {NULL};
    for (uint32_t i = 0; i < MUSTER_EXAMPLES_MAX; i++) {
        if (!plans[i] || is_refuted(goals, goals->example[i].hash))
            continue;
        for (uint32_t k = 0; k < i; k++) /* one input may show several */
            path[i] = path[k] && plans[k]->seed == plans[i]->seed ? path[k] : path[i];
        path[i] = path[i] ? path[i] : muster_fuzz_save_plan_aside(x, plans[i], "note", &m);
        (void)snprintf(goals->example[i].path, sizeof goals->example[i].path, "%s",
                       path[i] ? path[i] : "");
    }
    muster_memory_free(&m);
}

void muster_fuzz_save_examples(struct muster_fuzz *x)
{
    for (uint32_t frame = 0; x->tallies && frame < x->frame_count; frame++) {
        struct muster_plan **plans = x->baselines[frame].example;
        if (plans[0] && !muster_fuzz_has_first_failure(x))
            save(x, &x->tallies[frame]->goals, plans);
        for (uint32_t i = 0; i < MUSTER_EXAMPLES_MAX; i++) {
            free(plans[i]);
            plans[i] = NULL;
        }
    }
}
