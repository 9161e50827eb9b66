/* SPDX-License-Identifier: Apache-2.0 */
/* See lost_item.h. */
#include "reports/story/lost_item.h"

#include "reports/printable.h"
#include "reports/story/clue_time.h"
#include "sim/history/workload.h"
#include "sim/os/external_tool.h"
#include "trace/clue_topics.h"

#include <string.h>

#define REPLY_SHOWN 70 /* bytes */

/* The value of the lost item as JSON, or null. */
static const char *find_value(const struct muster_trace *t)
{
    const struct muster_evidence *e = &t->evidence;
    return e->reason == MUSTER_REASON_LOST_ITEMS && e->subject[0] ? e->subject : NULL;
}

/* Null unless that is an id which muster has made. */
static const char *find_id(const struct muster_trace *t, struct muster_memory *m)
{
    static const char start[] = "\"" MUSTER_ITEM_PREFIX;
    const char *value = find_value(t);
    if (!value || strncmp(value, start, strlen(start)) != 0)
        return NULL;
    return muster_memory_copy(m, value + 1, strcspn(value + 1, "\""));
}

static bool contains(const struct muster_record *r, const char *text)
{
    return r->data.size > 0 && memmem(r->data.at, r->data.size, text, strlen(text));
}

static const char *excerpt(const struct muster_record *r, struct muster_memory *m)
{
    const size_t size = (size_t)muster_time_min(REPLY_SHOWN, r->data.size);
    struct muster_text text = muster_text_in(muster_memory_take(m, size + 1), size + 1);
    muster_printable_add(&text, (struct muster_bytes){r->data.at, size}, ' ');
    return muster_tool_format(m, "%s%s", text.at, size < r->data.size ? "…" : "");
}

/* A client may read several replies, and send on several connections. The one to show is the first
 * that follows its last message with the id, on that connection. */
static const char *find_reply(const struct muster_trace *t, const char *id, size_t end,
                              struct muster_memory *m)
{
    const struct muster_kinds sent = muster_kinds_of(MUSTER_EVENT_NET_SENT);
    const uint32_t client = muster_trace_at(t, end)->process;
    size_t i = end;
    while ((i = muster_trace_find_back(t, &sent, i)) != MUSTER_NO_RECORD &&
           !(muster_trace_at(t, i)->process == client && contains(muster_trace_at(t, i), id)))
        continue;
    if (i == MUSTER_NO_RECORD)
        return NULL;
    const uint64_t connection = muster_trace_at(t, i)->connection;
    while ((i = muster_trace_find(t, &sent, i + 1)) < end) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->connection == connection && r->process != client && r->process < t->members)
            return muster_tool_format(m, "%s replied: %s", t->names[r->process], excerpt(r, m));
    }
    return NULL;
}

/* The first success of an operation whose record has that text, or MUSTER_NO_RECORD. */
static size_t find_success(const struct muster_trace *t, const char *text)
{
    const struct muster_kinds successes = muster_kinds_of(MUSTER_EVENT_OP_OK);
    size_t i = 0;
    while ((i = muster_trace_find(t, &successes, i)) != MUSTER_NO_RECORD &&
           !contains(muster_trace_at(t, i), text))
        i++;
    return i;
}

/* What the run has recorded about the response to a `write` that is a request, or null. */
static const char *find_response(const struct muster_trace *t, const char *id,
                                 struct muster_memory *m)
{
    const char *start = muster_tool_format(m, MUSTER_CLUE_REPLY "%s was acknowledged", id);
    const struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_OBSTACLE);
    const size_t skipped = strlen(start);
    for (size_t i = t->count; (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (muster_record_is_clue(r, start))
            return muster_memory_copy(m, (const char *)r->data.at + skipped,
                                      r->data.size - skipped);
    }
    return NULL;
}

/* Of a workload with `operations`, whose items are any JSON values. */
static const char *describe_value(const struct muster_trace *t, struct muster_memory *m)
{
    const char *value = find_value(t);
    const size_t i =
        value ? find_success(t, muster_tool_format(m, "\"value\":%s}", value)) : MUSTER_NO_RECORD;
    if (i == MUSTER_NO_RECORD || muster_trace_at(t, i)->process >= t->members)
        return NULL;
    return muster_tool_format(m, "item %s was acknowledged at %s, when %s reported success", value,
                              muster_clue_time(muster_trace_at(t, i)->time, m),
                              t->names[muster_trace_at(t, i)->process]);
}

const char *muster_lost_item_acknowledgment(const struct muster_trace *t, struct muster_memory *m)
{
    const char *id = find_id(t, m);
    if (!id)
        return describe_value(t, m);
    const size_t i = find_success(t, id);
    if (i == MUSTER_NO_RECORD)
        return NULL;
    const char *response = find_response(t, id, m);
    const char *reply = response ? response : find_reply(t, id, i, m);
    return muster_tool_format(m, "%s was acknowledged at %s%s%s", id,
                              muster_clue_time(muster_trace_at(t, i)->time, m),
                              reply && !response ? ", after " : "", reply ? reply : "");
}
