/* SPDX-License-Identifier: Apache-2.0 */
/* The host of virtual time on platforms without the supervisor: every run fails when it opens. */
#include "sim/hosts/native/native.h"

#include "sim/hosts/command/command_process.h"
#include "sim/scenario/time_option.h"
#include "sim/world/outside.h"

static void refuse(struct muster_world *w)
{
    muster_outside_fail(w, MUSTER_CAUSE_SUPERVISOR, "supervisor",
                        "virtual time for real programs needs Linux on x86-64 or arm64; run "
                        "muster on such a machine, or use 'time: real'");
}

/* Never called. With it, scenarios that use `exec` load, and can be linted. */
static void exec(void *self, uint32_t node, const struct muster_entry *e)
{
    (void)self, (void)node, (void)e;
}

static bool runs_programs(const struct muster_scenario *s)
{
    return muster_service_is_virtual(s);
}

static bool runs_daemons(const struct muster_scenario *s)
{
    return !muster_host_command.runs(s) && muster_runs_daemons(s);
}

void muster_native_register(void)
{
    static const struct muster_host daemons = {
        .runs = runs_daemons, .capabilities = MUSTER_HOST_VIRTUAL_TIME, .open = refuse};
    static struct muster_host programs;
    programs = muster_host_command;
    programs.runs = runs_programs;
    programs.capabilities = MUSTER_HOST_VIRTUAL_TIME;
    programs.exec = exec;
    programs.open = refuse;
    muster_host_register(&programs);
    muster_host_register(&daemons);
}
