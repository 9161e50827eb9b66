/* SPDX-License-Identifier: Apache-2.0 */
/* The names by which timeline entries and records refer to a scenario's configs. */
#ifndef MUSTER_SIM_MATCH_CONFIG_NAMES_H
#define MUSTER_SIM_MATCH_CONFIG_NAMES_H

#include "sim/scenario.h"

static inline const char *config_name(const struct muster_scenario *s, uint32_t index)
{
    return index == 0 ? "first" : s->config_names[index];
}

/* The index of a config; MUSTER_ANY if none has that name. */
static inline uint32_t config_named(const struct muster_scenario *s, struct muster_bytes name)
{
    for (uint32_t i = 0; i < s->config_count; i++)
        if (muster_text_equal(name, config_name(s, i)))
            return i;
    return MUSTER_ANY;
}

/* The config that a process must be given before this input; MUSTER_ANY: it keeps its own. */
static inline uint32_t config_reloaded_by(const struct muster_scenario *s,
                                          const struct muster_input *in)
{
    const bool is_reload = in->kind == MUSTER_IN_COMMAND && in->command.verb == MUSTER_VERB_RELOAD;
    return is_reload && s->process->reconfigure ? config_named(s, in->data) : MUSTER_ANY;
}

#endif
