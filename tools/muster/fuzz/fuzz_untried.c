/* SPDX-License-Identifier: Apache-2.0 */
/* Says which faults and events a campaign has not reached, so that a pass is not taken for more
 * than it is. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/inert_text.h"
#include "reports/coverage_report.h"
#include "sim/hosts.h"

static uint32_t note_count(const struct muster_process *process)
{
    uint32_t count = 0;
    while (process && process->note_names && process->note_names[count])
        count++;
    return count;
}

/* For real programs, the line of the fault matrix says what is left. */
static void print_faults(const struct muster_plan_frame *f, const char *name,
                         const struct muster_turns *seen, bool is_verbose)
{
    const muster_fault_set all = f->base->allowed & ~seen->unused, left = all & ~seen->tried;
    const struct muster_matrix *m = muster_fuzz_matrix_of(f);
    char label[256];
    snprintf(label, sizeof label, "%s: never took effect:", name);
    if (is_verbose)
        muster_coverage_list_faults(stdout, label, left);
    else if (left && !(m && m->cell_count > 0))
        muster_inert_printf(stdout, "%s: %u of %u kinds of fault took effect; -v lists the rest\n",
                            name, (unsigned)muster_fault_set_size(all & ~left),
                            (unsigned)muster_fault_set_size(all));
}

static void print_events(const struct muster_plan_frame *f, const char *name,
                         const struct muster_turns *seen)
{
    const struct muster_scenario *s = f->scenario;
    const char *names[MUSTER_TURNS_NOTES + 1];
    char label[256];
    uint32_t count = 0;
    for (uint32_t i = note_count(muster_host_of(s)->process);
         i < note_count(s->process) && i < MUSTER_TURNS_NOTES; i++)
        if (!seen->notes[i])
            names[count++] = s->process->note_names[i];
    names[count] = NULL;
    snprintf(label, sizeof label, "%s: never seen:", name);
    muster_coverage_list(stdout, label, names);
}

void muster_fuzz_print_untried(const struct muster_fuzz_command *c)
{
    const struct muster_fuzz *x = &c->campaign;
    for (uint32_t i = 0; c->suite.count > 0 && i < x->frame_count; i++) {
        if (x->turns[i].runs == 0)
            continue;
        print_faults(&x->frames[i], muster_fuzz_label(x, i), &x->turns[i], c->verbose);
        print_events(&x->frames[i], muster_fuzz_label(x, i), &x->turns[i]);
    }
}
