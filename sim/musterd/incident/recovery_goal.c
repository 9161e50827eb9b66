/* SPDX-License-Identifier: Apache-2.0 */
/* The recovery that a scenario must repeat: see recovery_goal.h. */
#include "sim/musterd/incident/recovery_goal.h"

#define RUNS_MAX     200 /* later ones are not expected, so that a trial has space for all */
#define COMMANDS_MAX 400
#define EXACT_MAX    2 /* more runs than these are repetitions, whose number depends on timing */

static bool is_left_out(muster_time t, const struct span *left_out, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (left_out[i].from < t && t < left_out[i].to)
            return true;
    return false;
}

static bool is_step(const struct goal_step *step, const char *action, uint16_t subject)
{
    return step->subject == subject && strcmp(step->action, action) == 0;
}

static void count_run(struct recovery_goal *g, const struct recorded_run *run)
{
    size_t i = 0;
    while (i < g->steps.count && !is_step(&g->steps.at[i], run->action, run->subject))
        i++;
    if (i == g->steps.count)
        *LIST_ADD(&g->steps) = (struct goal_step){run->action, run->subject};
    g->steps.at[i].count++;
}

void recovery_goal_make(struct recovery_goal *g, const struct findings *f,
                        const struct span *left_out, size_t left_out_count)
{
    for (size_t i = 0; i < f->runs.count && i < RUNS_MAX; i++)
        if (!is_left_out(f->runs.at[i].at, left_out, left_out_count))
            count_run(g, &f->runs.at[i]);
    for (size_t i = 0; i < g->steps.count; i++)
        if (g->steps.at[i].count > EXACT_MAX)
            g->steps.at[i].count = (g->steps.at[i].count + 1) / 2;
    if (f->accepted > 0)
        *LIST_ADD(&g->steps) =
            (struct goal_step){"", 0, f->accepted < COMMANDS_MAX ? f->accepted : COMMANDS_MAX};
}

struct goal_fit recovery_goal_fit(const struct recovery_goal *g, const struct trial_outcome *o)
{
    struct goal_fit fit = {0};
    for (size_t i = 0; i < g->steps.count; i++) {
        const struct goal_step *step = &g->steps.at[i];
        uint32_t count = 0, k = 0;
        for (; k < o->steps && count < step->count; k++)
            count += is_step(step, o->step[k].action, o->step[k].subject);
        if (count == step->count)
            fit.reached = muster_time_max(fit.reached, o->step[k - 1].at);
        else if (fit.missing++ == 0)
            fit.first = step;
    }
    return fit;
}

const char *recovery_goal_text(struct evidence *e, const struct goal_step *step)
{
    if (!*step->action)
        return evidence_text(e, "%u accepted command%s", (unsigned)step->count,
                             step->count > 1 ? "s" : "");
    const char *text = evidence_text(e, "%s for %s", step->action, e->names[step->subject]);
    return step->count > 1 ? evidence_text(e, "%s (%u times)", text, (unsigned)step->count) : text;
}

void recovery_goal_write(const struct recovery_goal *g, const struct evidence *e, FILE *out)
{
    for (size_t i = 0; i < g->steps.count; i++) {
        const struct goal_step *step = &g->steps.at[i];
        if (*step->action)
            fprintf(out, "  - {event: action_started, action: %s, subject: %s", step->action,
                    e->names[step->subject]);
        else
            fputs("  - {event: policy_accepted", out);
        fprintf(out, ", at_least: %u}\n", (unsigned)step->count);
    }
}
