/* SPDX-License-Identifier: Apache-2.0 */
/* The host of Lua scripts. */
#include "sim/hosts/lua/script.h"

#include "sim/hosts/lua/script_config.h"

extern const struct muster_property muster_check_reported_tokens;

#define RULES_MEMORY (2 << 20) /* of each property */

static bool runs(const struct muster_scenario *s)
{
    return muster_process_is_script(s->process);
}

static void load(struct muster_scenario *s, const struct muster_script_text *text,
                 struct muster_memory *memory, struct muster_diagnostics *d)
{
    for (uint32_t i = 0; i < s->config_count; i++)
        ((struct muster_script_config *)s->configs[i])->masters = s->store.masters;
    const struct muster_lua_script *script =
        muster_script_load(text, s->config, &s->place[0], memory, d);
    if (!script)
        return;
    s->process = &script->process;
    for (uint32_t i = 0; i < s->config_count; i++)
        ((struct muster_script_config *)s->configs[i])->script = script;
}

void muster_script_load_rules(struct muster_scenario *s, const struct muster_script_text *text,
                              struct muster_memory *memory, struct muster_diagnostics *d)
{
    struct muster_script_config *c = muster_memory_take(memory, sizeof *c);
    *c = (struct muster_script_config){.memory = RULES_MEMORY,
                                       .has_fixed_limits = true,
                                       .steps = MUSTER_SCRIPT_STEPS,
                                       .masters = s->store.masters};
    c->script = muster_script_load(text, c, &s->place[0], memory, d);
    if (!c->script)
        return;
    if (!c->script->property[0])
        muster_refuse(d, (struct muster_mark){text->file, text->line, 1},
                      "beside a program, 'script' must declare a property with always(); to run it "
                      "on the nodes, write 'process: lua'");
    s->rules_script = c;
    s->rules = c->script->property;
}

static const struct muster_property *const *properties(const struct muster_scenario *s)
{
    const struct muster_script_config *c = s->config;
    return c->script ? c->script->property : NULL;
}

static bool emits(const struct muster_scenario *, uint16_t kind)
{
    const int effect = kind - MUSTER_EVENT_EFFECT, note = kind - MUSTER_EVENT_NOTE;
    if (note < 0)
        return effect != MUSTER_OUT_CANCEL && effect != MUSTER_OUT_PROGRAM &&
               effect != MUSTER_OUT_EXTEND;
    return note == MUSTER_NOTE_LEADER_ELECTED || note == MUSTER_NOTE_LEADER_LOST ||
           note == MUSTER_NOTE_STOPPED || note == MUSTER_NOTE_COUNTED ||
           note == MUSTER_NOTE_OP_REPORTED;
}

const struct muster_host muster_host_lua = {
    .runs = runs,
    .capabilities = MUSTER_HOST_SIMULATED,
    .process = &muster_process_script,
    .script_suffix = ".lua",
    .config_keys = &script_config_keys,
    .load = load,
    .lint = lint_script,
    .lint_override = warn_of_lost_unit,
    .properties = properties,
    .token_property = &muster_check_reported_tokens,
    .error_property = &muster_script_runs,
    .emits = emits,
    .records_expiry = true,
    .locate = muster_script_place,
    .waiting_line = muster_script_line,
    .has_token = muster_script_has_token,
};
