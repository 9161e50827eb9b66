/* SPDX-License-Identifier: Apache-2.0 */
/* See failure_evidence.h. */
#include "trace/failure_evidence.h"

#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

/* A cut falls between two characters. */
static void copy(char *to, size_t room, const char *from)
{
    size_t size = from ? strlen(from) : 0;
    if (size >= room)
        for (size = room - 1; size > 0 && (from[size] & 0xc0) == 0x80;)
            size--;
    (void)snprintf(to, room, "%.*s", (int)size, from ? from : "");
}

struct muster_evidence muster_evidence_make(struct muster_evidence_parts parts)
{
    struct muster_evidence e = {.reason = parts.reason,
                                .has_status = parts.status,
                                .status = parts.status ? *parts.status : 0,
                                .count = parts.count};
    copy(e.node, sizeof e.node, parts.node);
    copy(e.detail, sizeof e.detail, parts.detail);
    copy(e.subject, sizeof e.subject, parts.subject);
    copy(e.quote, sizeof e.quote, parts.quote);
    return e;
}

enum muster_reason muster_reason_named(const char *name)
{
    for (enum muster_reason i = 0; name && i < MUSTER_REASON_COUNT; i++)
        if (strcmp(name, muster_reason_name(i)) == 0)
            return i;
    return MUSTER_REASON_NONE;
}

int muster_evidence_signal(const struct muster_evidence *e)
{
    int status = e->status;
    return e->has_status && WIFSIGNALED(status) ? WTERMSIG(status) : 0;
}

bool muster_evidence_has_finished(const struct muster_evidence *e)
{
    return muster_reason_traits(e->reason).excusable == MUSTER_EXCUSABLE_IF_FINISHED &&
           e->has_status && e->status == 0;
}

bool muster_evidence_is_excusable(const struct muster_evidence *e, bool is_unmet)
{
    const enum muster_excusable when = muster_reason_traits(e->reason).excusable;
    return when == MUSTER_EXCUSABLE_ALWAYS || (when == MUSTER_EXCUSABLE_IF_UNMET && is_unmet) ||
           muster_evidence_has_finished(e);
}
