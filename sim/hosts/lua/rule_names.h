/* SPDX-License-Identifier: Apache-2.0 */
/* The names that Lua properties use on their event: a misspelled one makes a rule that cannot
 * fail. rule_names.c finds them in the bytecode, and rule_name_checks.c checks them. */
#ifndef MUSTER_SIM_HOSTS_LUA_RULE_NAMES_H
#define MUSTER_SIM_HOSTS_LUA_RULE_NAMES_H

#include "sim/hosts/lua/machine.h"
#include "sim/hosts/lua/script.h"

enum rule_name_use {
    RULE_READS,          /* e.FIELD */
    RULE_WRITES,         /* e.FIELD = … */
    RULE_READS_ARGUMENT, /* e[1].FIELD */
    RULE_COMPARES,       /* e.FIELD == "VALUE" */
    RULE_LISTS_NODES,    /* ipairs(nodes) or #nodes */
};

struct rule_name {
    struct rule_name *next;
    const char *property;
    enum rule_name_use use;
    const char *field, *value; /* the latter is "" unless it is compared */
    struct muster_mark mark;
    bool is_in_module;
};

/* The distinct uses in a loaded script's properties, and in the functions to which they pass the
 * event. The list lives in *m. May raise a Lua error. */
const struct rule_name *rule_names_find(lua_State *l, const struct muster_lua_script *script,
                                        const struct muster_script_text *text,
                                        struct muster_memory *m);

/* At the end of a run, note the names of the property being judged that only runs can confirm.
 * actions: the union of rule_action_bits for all the records that it has seen. */
void rule_names_finish(struct muster_world *w, uint64_t actions);
uint64_t rule_action_bits(const struct muster_world *w, const struct muster_record *r);

#endif
