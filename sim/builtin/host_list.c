/* SPDX-License-Identifier: Apache-2.0 */
/* The hosts that ship with muster. */
#include "sim/hosts/command/command_process.h"
#include "sim/hosts/lua/script.h"

/* C state machines and wrapped libraries need nothing beyond their struct muster_process. */
static const struct muster_host state_machines = {.capabilities = MUSTER_HOST_SIMULATED,
                                                  .load = muster_script_load_rules,
                                                  .lint = rule_names_lint};

const struct muster_host *const muster_hosts[] = {&muster_host_lua, &muster_host_command, NULL};

static const struct muster_host *registered[3]; /* null-terminated */

void muster_host_register(const struct muster_host *host)
{
    assert(!registered[1]);
    registered[registered[0] != NULL] = host;
}

const struct muster_host *muster_host_of(const struct muster_scenario *s)
{
    for (const struct muster_host *const *h = registered; *h; h++)
        if ((*h)->runs(s))
            return *h;
    for (const struct muster_host *const *h = muster_hosts; *h; h++)
        if ((*h)->runs(s))
            return *h;
    return &state_machines;
}

const struct muster_host *muster_host_named(const char *process)
{
    const char *suffix = strrchr(process, '.');
    for (const struct muster_host *const *h = muster_hosts; *h; h++)
        if (strcmp(process, (*h)->process->name) == 0 ||
            (suffix && suffix != process && (*h)->script_suffix &&
             strcmp(suffix, (*h)->script_suffix) == 0))
            return *h;
    return &state_machines;
}
