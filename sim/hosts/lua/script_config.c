/* SPDX-License-Identifier: Apache-2.0 */
/* `cluster.config` of a script: three keys are ours, all of it is the script's. */
#include "sim/hosts/lua/script_config.h"

#include "config/yaml/fields.h"
#include "config/yaml/plain_scalar.h"

#include <string.h>

#define MEMORY_LEAST (64 * 1024)
#define MEMORY_MOST  (64 * 1024 * 1024)
#define STEPS_LEAST  10000
#define STEPS_MOST   1000000000

static const struct muster_field fields[] = {
    FIELD("request_timeout", TIME, "the time limit of a Redis request",
          INTO(muster_script_config, request_timeout), .usual = MUSTER_SECOND,
          .least = MUSTER_MILLISECOND, .most = 3600 * MUSTER_SECOND),
    FIELD("memory_kib", NUMBER, "Lua memory per node", INTO(muster_script_config, memory),
          .usual = MUSTER_SCRIPT_MEMORY / 1024, .least = MEMORY_LEAST / 1024,
          .most = MEMORY_MOST / 1024),
    FIELD("lua_steps", NUMBER, "instructions that a script may execute without waiting",
          INTO(muster_script_config, steps), .usual = MUSTER_SCRIPT_STEPS, .least = STEPS_LEAST,
          .most = STEPS_MOST),
    {0},
};

const struct muster_field_tables script_config_keys = {{fields}};

/* A length, a whole number or a text; which of them is seen by how it is written. */
static int take_value(struct muster_script_config *c, const struct muster_doc *node,
                      struct muster_diagnostics *d)
{
    struct muster_diagnostics unheard = {0};
    struct muster_script_value *v = &c->value[c->count];
    if (c->count == MUSTER_SCRIPT_VALUES_MAX)
        return muster_refuse(d, node->key_mark, "more than %d values", MUSTER_SCRIPT_VALUES_MAX);
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a length, a number or a text", d) != 0)
        return MUSTER_E_INVALID;
    if (muster_doc_is_null(node))
        return 0; /* the script sees nil */
    *v = (struct muster_script_value){.key = node->key, .is_quoted = node->quoted};
    v->is_length = !node->quoted &&
                   muster_doc_duration(node, 0, MUSTER_NEVER / 4, false, &v->number, &unheard) == 0;
    if (!v->is_length && (node->quoted || muster_doc_integer(node, 0, MUSTER_INTEGER_MAX,
                                                             &v->number, &unheard) != 0))
        v->text = muster_doc_truth(node) ? muster_doc_truth(node) : node->text;
    c->count++;
    return 0;
}

int script_config_load(void *config, const struct muster_doc *mapping, struct muster_diagnostics *d)
{
    struct muster_script_config *c = config;
    const uint32_t errors = d->errors;
    *c = (struct muster_script_config){0};
    muster_fields_default(fields, c);
    muster_fields_load(fields, mapping, c, d);
    c->memory *= 1024; /* the key counts KiB */
    int error = d->errors == errors ? 0 : MUSTER_E_INVALID;
    for (const struct muster_doc *n = mapping ? mapping->first : NULL; n && !error; n = n->next)
        error |= take_value(c, n, d);
    return error;
}
