/* SPDX-License-Identifier: Apache-2.0 */
/* See impossible_read.h. */
#include "reports/story/impossible_read.h"

#include "reports/story/clue_time.h"
#include "sim/history/operations.h"
#include "sim/os/external_tool.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

struct operation {
    uint64_t number;
    char text[320]; /* such as `n1 read "k" -> 5` */
    muster_time began, ended; /* 0: it has not succeeded */
    bool is_read;
    char value[256]; /* as JSON, that it has read or written; of a `cas`, the new one */
};

/* The operations of the events `op_conflict`. */
struct conflict {
    struct operation op[MUSTER_CONFLICTS_MAX];
    uint32_t count;
    const struct operation *culprit; /* may be null */
};

static void read_result(struct operation *op, const struct muster_record *r)
{
    json_t *json = json_loadb((const char *)r->data.at, r->data.size, JSON_ALLOW_NUL, NULL);
    const char *function = json_string_value(json_object_get(json, "f"));
    const json_t *value = json_object_get(json, "value");
    if (function && strcmp(function, "cas") == 0)
        value = json_array_get(value, 1);
    char *text = value ? json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT) : NULL;
    op->is_read = function && strcmp(function, "read") == 0;
    if (text)
        (void)snprintf(op->value, sizeof op->value, "%s", text);
    free(text);
    json_decref(json);
}

static void read_times(const struct muster_trace *t, struct conflict *c)
{
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_OP_INVOKE);
    muster_kinds_add(&kinds, MUSTER_EVENT_OP_OK);
    for (size_t i = 0; (i = muster_trace_find(t, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        for (struct operation *op = c->op; op < c->op + c->count; op++)
            if (op->number == r->op_invoke.op) {
                *(r->kind == MUSTER_EVENT_OP_OK ? &op->ended : &op->began) = r->time;
                read_result(op, r);
            }
    }
}

static void read_conflict(const struct muster_trace *t, struct conflict *c)
{
    const struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_OP_CONFLICT);
    *c = (struct conflict){0};
    for (size_t i = 0; c->count < MUSTER_CONFLICTS_MAX &&
                       (i = muster_trace_find(t, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        struct operation *op = &c->op[c->count++];
        op->number = r->op_conflict.op;
        (void)snprintf(op->text, sizeof op->text, "%.*s", (int)r->data.size,
                       (const char *)r->data.at);
        char *times = strstr(op->text, ", from ");
        if (times)
            *times = 0;
        c->culprit = r->op_conflict.culprit ? op : c->culprit;
    }
    if (c->culprit)
        read_times(t, c);
}

/* A cycle of transactions has no single last one. */
muster_time muster_time_of_failure(const struct muster_trace *t)
{
    struct conflict c;
    read_conflict(t, &c);
    const bool is_cycle = t->property && strcmp(t->property, "isolation") == 0;
    return c.culprit && c.culprit->ended > 0 && !is_cycle ? c.culprit->ended : MUSTER_NEVER;
}

static bool says_more(const struct operation *a, const struct operation *b)
{
    return a->is_read == b->is_read ? a->ended > b->ended : !a->is_read;
}

const char *muster_missed_write(const struct muster_trace *t, struct muster_memory *m)
{
    struct conflict c;
    const struct operation *missed = NULL;
    read_conflict(t, &c);
    if (!c.culprit || !c.culprit->is_read || strcmp(t->property, "linearizable") != 0)
        return NULL;
    for (const struct operation *op = c.op; op < c.op + c.count; op++)
        if (op->ended > 0 && op->ended <= c.culprit->began &&
            strcmp(op->value, c.culprit->value) != 0 && (!missed || says_more(op, missed)))
            missed = op;
    if (!missed)
        return NULL;
    return muster_tool_format(m, "the read began at %s, and missed %s, which had %s at %s",
                              muster_clue_time(c.culprit->began, m), missed->text,
                              missed->is_read ? "ended" : "been acknowledged",
                              muster_clue_time(missed->ended, m));
}
