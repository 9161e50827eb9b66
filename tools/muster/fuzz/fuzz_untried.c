/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the faults that never took effect, so that a pass is not taken for more than it is. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "reports/coverage_report.h"
#include "sim/hosts.h"

static uint32_t note_count(const struct muster_process *process)
{
    uint32_t count = 0;
    while (process && process->note_names && process->note_names[count])
        count++;
    return count;
}

static void print_frame(const struct muster_plan_frame *f, const struct muster_turns *seen)
{
    const struct muster_scenario *s = f->scenario;
    const char *names[MUSTER_TURNS_NOTES + 1];
    char label[256];
    uint32_t count = 0;
    snprintf(label, sizeof label, "%s: never took effect:", f->name);
    muster_coverage_list_faults(stdout, label, f->base->allowed & ~seen->tried & ~seen->unused);
    for (uint32_t i = note_count(muster_host_of(s)->process);
         i < note_count(s->process) && i < MUSTER_TURNS_NOTES; i++)
        if (!seen->notes[i])
            names[count++] = s->process->note_names[i];
    names[count] = NULL;
    snprintf(label, sizeof label, "%s: never seen:", f->name);
    muster_coverage_list(stdout, label, names);
}

void muster_fuzz_print_untried(const struct muster_fuzz_command *c)
{
    const struct muster_fuzz *x = &c->campaign;
    for (uint32_t i = 0; c->suite.count > 0 && i < x->frame_count; i++)
        if (x->turns[i].runs > 0)
            print_frame(&x->frames[i], &x->turns[i]);
}
