/* SPDX-License-Identifier: Apache-2.0 */
/* See policy_work.h. */
#include "core/node/policy_work.h"

#include "core/node/node_state.h"
#include "core/recovery/basic_state.h"
#include "core/recovery/unfinished_work.h"

static void list_fields(const struct muster_policy *p, const struct muster_field *fields,
                        const char *owner, const void *values, struct muster_text *t)
{
    for (const struct muster_field *f = fields; f && f->key; f++) {
        for (const char *const *key = p->unfinished; *key; key++) {
            if (!muster_unfinished_covers(*key, f, muster_field_get(f, values)))
                continue;
            muster_text_add(t, t->length > 0 ? ", " : "");
            muster_text_add(t, owner);
            muster_text_add(t, ".");
            muster_text_add(t, *key);
        }
    }
}

bool muster_policy_work_list(const struct muster_node *n, char *room, size_t size)
{
    const struct muster_basic_recovery *r = n->orchestrator;
    const struct muster_policy *p = n->cfg.policy;
    struct muster_text t = muster_text_in(room, size);
    struct muster_policy_values values;
    assert(p && p->unfinished && size >= sizeof "...");
    (void)muster_policy_decode(p, &n->place, r->intents.policy_state.text, &values);
    list_fields(p, p->state, "cluster", values.cluster, &t);
    for (uint32_t i = 0; i < n->place.count; i++)
        list_fields(p, p->member_state, n->place.names[i], values.member[i], &t);
    if (muster_text_is_cut(&t))
        memcpy(room + size - sizeof "...", "...", sizeof "...");
    return t.length > 0;
}
