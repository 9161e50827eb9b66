/* SPDX-License-Identifier: Apache-2.0 */
/* See kept_record.h. */
#include "sim/run/kept_record.h"

#include <string.h>

static const char *keep_text(struct muster_memory *m, const char *text)
{
    return text ? muster_memory_copy(m, text, strlen(text)) : NULL;
}

struct muster_record muster_record_keep(struct muster_memory *m, const struct muster_record *r)
{
    struct muster_record kept = *r;
    if (r->data.size > 0)
        kept.data.at = memcpy(muster_memory_take(m, r->data.size), r->data.at, r->data.size);
    kept.stack = keep_text(m, r->stack);
    kept.call = keep_text(m, r->call);
    kept.whole_entry = keep_text(m, r->whole_entry);
    kept.alias = keep_text(m, r->alias);
    if (r->action) {
        struct muster_action_label *label = muster_memory_take(m, sizeof *label);
        label->name = keep_text(m, r->action->name);
        label->subject = keep_text(m, r->action->subject);
        kept.action = label;
    }
    return kept;
}

void muster_record_drop_labels(struct muster_record *r)
{
    r->stack = r->call = r->whole_entry = r->alias = NULL;
    r->action = NULL;
}
