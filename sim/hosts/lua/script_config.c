/* SPDX-License-Identifier: Apache-2.0 */
/* `cluster.config` of a script: three keys are ours, all of it is the script's. */
#include "sim/hosts/lua/script_config.h"

#include "config/yaml/plain_scalar.h"

#include <string.h>

#define MEMORY_LEAST (64 * 1024)
#define MEMORY_MOST  (64 * 1024 * 1024)
#define STEPS_LEAST  10000
#define STEPS_MOST   1000000000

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
    uint64_t kib = MUSTER_SCRIPT_MEMORY / 1024;
    int error = 0;
    *c = (struct muster_script_config){.request_timeout = MUSTER_SECOND,
                                       .steps = MUSTER_SCRIPT_STEPS};
    const struct muster_doc *timeout = muster_doc_get(mapping, "request_timeout");
    const struct muster_doc *memory = muster_doc_get(mapping, "memory_kib");
    const struct muster_doc *steps = muster_doc_get(mapping, "lua_steps");
    if (steps)
        error |= muster_doc_integer(steps, STEPS_LEAST, STEPS_MOST, &c->steps, d);
    if (timeout)
        error |= muster_doc_duration(timeout, MUSTER_MILLISECOND, 3600 * MUSTER_SECOND, false,
                                     &c->request_timeout, d);
    if (memory)
        error |= muster_doc_integer(memory, MEMORY_LEAST / 1024, MEMORY_MOST / 1024, &kib, d);
    c->memory = kib * 1024;
    for (const struct muster_doc *n = mapping ? mapping->first : NULL; n && !error; n = n->next)
        error |= take_value(c, n, d);
    return error;
}
