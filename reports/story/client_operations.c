/* SPDX-License-Identifier: Apache-2.0 */
/* The client operations of a trace. */
#include "reports/printable.h"
#include "reports/story/teller.h"
#include "reports/traffic/deliveries.h"
#include "sim/history/transaction_steps.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>

#define OPERATIONS_MAX 4000 /* besides those that conflict */
#define VALUE_SHOWN    60   /* bytes */

/* Empty for a missing value. */
static const char *value_words(struct teller *t, const json_t *value, bool quoted)
{
    char room[VALUE_SHOWN + 1];
    struct muster_text text = muster_text_in(room, sizeof room);
    char *json = json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT);
    const char *all = !quoted && json_is_string(value) ? json_string_value(value) : json;
    muster_printable_add(&text, muster_text_bytes(all ? all : ""), ' ');
    free(json);
    return tell(t, "%s%s", room, muster_text_is_cut(&text) ? "…" : "");
}

/* Null unless the value is a list-append transaction. */
static const char *transaction_words(struct teller *t, const struct muster_record *r,
                                     const json_t *value)
{
    char room[400];
    struct muster_text text = muster_text_in(room, sizeof room);
    char *json = json_dumps(value, JSON_COMPACT | JSON_ENSURE_ASCII);
    if (json && !transaction_validate(json, NULL))
        transaction_describe(json, r->kind == MUSTER_EVENT_OP_OK, &text);
    free(json);
    return text.length > 0 ? tell(t, "T%" PRIu64 ": %s", r->op_ok.op, room) : NULL;
}

const char *operation_words(struct teller *t, const struct muster_record *r, const char **ret_key)
{
    json_t *data = json_loadb((const char *)r->data.at, r->data.size, 0, NULL);
    const json_t *value = json_object_get(data, "value"), *error = json_object_get(data, "error");
    const char *f = value_words(t, json_object_get(data, "f"), false);
    *ret_key = value_words(t, json_object_get(data, "key"), false);
    const char *words = **ret_key ? tell(t, "%s %s", f, *ret_key) : f;
    const bool reads = strcmp(f, "read") == 0 || strcmp(f, "get") == 0 || strcmp(f, "dequeue") == 0;
    const char *steps = strcmp(f, "txn") == 0 ? transaction_words(t, r, value) : NULL;
    if (steps)
        words = steps;
    else if (reads && r->kind == MUSTER_EVENT_OP_OK)
        words = tell(t, "%s → %s", words, value ? value_words(t, value, true) : "null");
    else if (value && !json_is_null(value))
        words = tell(t, "%s %s", words, value_words(t, value, true));
    if (error)
        words = tell(t, "%s (%s)", words, value_words(t, error, false));
    json_decref(data);
    return words;
}

/* A node that has operations itself is a peer, whose traffic says nothing about who answered. */
static bool may_answer(const struct teller *t, uint64_t end)
{
    const struct muster_story *s = t->story;
    for (size_t i = 0; end < t->trace->members && i < s->operation_count; i++)
        if (s->operation[i].lane == MUSTER_LANE_OF_MEMBER(end))
            return false;
    return !muster_peer_is_dns(t->trace, end);
}

const char *operation_peers(struct teller *t, const struct muster_story_operation *x)
{
    const struct muster_kinds received = muster_kinds_of(MUSTER_EVENT_NET_RECEIVED);
    const char *last = NULL;
    bool has_others = false;
    for (size_t i = x->invoked; (i = muster_trace_find(t->trace, &received, i)) < x->ended; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        if (MUSTER_LANE_OF_MEMBER(r->process) != x->lane || !may_answer(t, r->net_received.peer))
            continue;
        const char *peer = end_name(t, r->net_received.peer);
        has_others |= last && strcmp(last, peer) != 0;
        last = peer;
    }
    if (!last)
        return "";
    return tell(t, has_others || x->outcome != MUSTER_EVENT_OP_OK ? "last heard from %s"
                                                                  : "answered by %s", last);
}

static int compare_id(const void *id, const void *operation)
{
    const uint64_t a = *(const uint64_t *)id;
    const uint64_t b = ((const struct muster_story_operation *)operation)->id;
    return (a > b) - (a < b);
}

struct conflicts {
    struct muster_record *at;
    size_t count;
};

/* last: the highest id to keep, apart from conflicts. */
static void add_operation(struct teller *t, const struct muster_record *r,
                          const struct conflicts *c, uint64_t last)
{
    struct muster_story *s = t->story;
    struct muster_story_operation x = {
        r->op_invoke.op, r->op_invoke.client, MUSTER_LANE_OF_MEMBER(r->process),
        r->number - 1,   r->number - 1,       .words = "",
        .key = ""};
    for (size_t i = 0; i < c->count; i++) {
        x.conflicts |= c->at[i].op_conflict.op == x.id;
        x.is_culprit |= c->at[i].op_conflict.op == x.id && c->at[i].op_conflict.culprit;
    }
    s->operations_in_all++;
    if (x.conflicts || (x.id <= last && last - x.id < OPERATIONS_MAX))
        memcpy(grow(t->memory, (void **)&s->operation, &s->operation_count, sizeof x), &x,
               sizeof x);
}

void find_operations(struct teller *t)
{
    struct muster_story *s = t->story;
    struct conflicts c = {0};
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_OP_INVOKE);
    const struct muster_kinds conflict = muster_kinds_of(MUSTER_EVENT_OP_CONFLICT);
    const size_t newest = muster_trace_find_back(t->trace, &kinds, t->trace->count);
    if (newest == MUSTER_NO_RECORD)
        return;
    uint64_t last = muster_trace_at(t->trace, newest)->op_invoke.op;
    for (size_t i = 0; (i = muster_trace_find(t->trace, &conflict, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        memcpy(grow(t->memory, (void **)&c.at, &c.count, sizeof *r), r, sizeof *r);
        if (r->op_conflict.culprit && r->op_conflict.op + OPERATIONS_MAX / 2 < last)
            last = r->op_conflict.op + OPERATIONS_MAX / 2;
    }
    for (int kind = MUSTER_EVENT_OP_OK; kind <= MUSTER_EVENT_OP_INFO; kind++)
        muster_kinds_add(&kinds, (uint16_t)kind);
    for (size_t i = 0; (i = muster_trace_find(t->trace, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        if (r->kind == MUSTER_EVENT_OP_INVOKE && r->process != MUSTER_NOBODY)
            add_operation(t, r, &c, last);
        struct muster_story_operation *x =
            s->operation ? bsearch(r->arg, s->operation, s->operation_count, sizeof *x, compare_id)
                         : NULL;
        if (!x)
            continue;
        x->ended = i;
        x->outcome = r->kind;
        x->words = operation_words(t, r, &x->key);
    }
}
