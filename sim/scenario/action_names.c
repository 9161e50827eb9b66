/* SPDX-License-Identifier: Apache-2.0 */
/* Names of actions: an expectation of one that does not exist could never fail. */
#include "sim/judge/all_runs/idle_checks.h"
#include "sim/scenario/load/scenario_inside.h"

#include <string.h>

void check_action(struct loader *l, const struct muster_doc *node, const char *more)
{
    const struct muster_system *system = muster_system_of(l->s);
    if (may_run_action(l->s, node->text))
        return;
    const char *const *builtin = system->builtin_actions ? system->builtin_actions() : NULL;
    uint32_t n = 0, builtins = 0;
    while (system->action_name(l->s->config, n))
        n++;
    while (builtin && builtin[builtins])
        builtins++;
    const char **all = muster_memory_take(&l->memory, (n + builtins + 2) * sizeof *all);
    for (uint32_t i = 0; i < n; i++)
        all[i] = system->action_name(l->s->config, i);
    for (uint32_t i = 0; i < builtins; i++)
        if (!may_run_action(l->s, builtin[i]))
            all[n++] = builtin[i];
    if (more)
        all[n++] = more;
    for (uint32_t i = 0; i < n; i++) {
        if (strcmp(all[i], node->text) == 0)
            return;
    }
    complain_unknown(l, node, "action", all);
}
