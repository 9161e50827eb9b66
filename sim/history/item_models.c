/* SPDX-License-Identifier: Apache-2.0 */
/* Lost, duplicated and unexpected items of a set or a queue. The order of items is not checked. */
#include "sim/history/checkers.h"
#include "sim/history/notation.h"
#include "sim/history/trie.h"

#define ITEM_SHOWN 60

struct item {
    const struct muster_op *added;   /* the first attempt, preferably one that did not fail */
    const struct muster_op *seen_by; /* the latest operation that returned it */
    uint32_t attempts;               /* that did not fail */
    uint32_t seen;                   /* in a queue: by all operations; in a set: by `seen_by` */
    /* Of a queue, which needs an attempt for each delivery: */
    uint32_t unused;     /* 1 + the index of the first attempt that is left; 0: none */
    uint32_t seen_until; /* the latest completion among the deliveries */
};

struct items {
    struct key_check *c;
    bool is_queue;
    struct muster_trie index;
    struct item *item; /* item[0] stands for all that were never added */
    uint32_t *next_attempt; /* by operation, like `unused` */
    const struct muster_op **missing; /* the additions that a final read lacks */
};

static bool adds(const struct muster_op *op)
{
    return op->function == MUSTER_F_ADD || op->function == MUSTER_F_ENQUEUE;
}

static struct item *find(struct items *s, struct muster_bytes value)
{
    return &s->item[*muster_trie_value(&s->index, value)];
}

static void index_additions(struct items *s)
{
    for (uint32_t i = 0; i < s->c->count; i++) {
        const struct muster_op *op = s->c->op[i];
        if (!adds(op))
            continue;
        uint32_t *index = muster_trie_value(&s->index, muster_text_bytes(op->value));
        *index = *index > 0 ? *index : i + 1;
        struct item *item = &s->item[*index];
        item->added = item->attempts > 0 ? item->added : op;
        item->attempts += op->type != MUSTER_OP_FAIL;
    }
    for (uint32_t i = s->c->count; s->is_queue && i-- > 0;) {
        if (!adds(s->c->op[i]) || s->c->op[i]->type == MUSTER_OP_FAIL)
            continue;
        struct item *item = find(s, muster_text_bytes(s->c->op[i]->value));
        s->next_attempt[i] = item->unused;
        item->unused = i + 1;
    }
}

/* Account for a delivery. False if there have been more than enqueues by then. */
static bool use_attempt(struct items *s, struct item *item, const struct muster_op *op)
{
    if (item->unused == 0)
        return false;
    const uint32_t attempt = item->unused - 1;
    item->unused = s->next_attempt[attempt];
    item->seen_until = op->completed > item->seen_until ? op->completed : item->seen_until;
    return s->c->op[attempt]->invoked < item->seen_until;
}

static void see(struct items *s, const struct muster_op *op, struct muster_bytes value,
                enum muster_history_rule rule)
{
    struct item *item = find(s, value);
    const struct muster_op *earlier = s->is_queue ? item->seen_by : NULL;
    const char *problem = NULL;
    item->seen = s->is_queue || item->seen_by == op ? item->seen + 1 : 1;
    item->seen_by = op;
    if (rule == MUSTER_RULE_NO_DUPLICATE && item->attempts > 0 &&
        !(s->is_queue && use_attempt(s, item, op)) && item->seen > 1)
        problem = "a duplicate";
    if (rule == MUSTER_RULE_NO_UNEXPECTED && (!item->added || item->added->invoked > op->completed))
        problem = "which no client had added";
    else if (rule == MUSTER_RULE_NO_UNEXPECTED && item->attempts == 0)
        problem = "although adding it failed";
    if (!problem || s->c->result.culprit)
        return;
    history_conclude(s->c, MUSTER_HISTORY_VIOLATED, "a %s by %s returned %.*s%s, %s", op->f,
                     op->who, value.size > ITEM_SHOWN ? ITEM_SHOWN : (int)value.size,
                     (const char *)value.at, value.size > ITEM_SHOWN ? "..." : "", problem);
    history_name_anomaly(s->c, rule == MUSTER_RULE_NO_DUPLICATE ? "duplicate item"
                               : item->added && !item->attempts ? "aborted read"
                                                                : "garbage read");
    s->c->result.item = rule == MUSTER_RULE_NO_DUPLICATE ? item->added->value : nullptr;
    s->c->result.culprit = op;
    history_involve(s->c, op);
    history_involve(s->c, earlier);
    history_involve(s->c, item->added);
}

static void see_result(struct items *s, const struct muster_op *op, enum muster_history_rule rule)
{
    struct muster_bytes value;
    if (op->function != MUSTER_F_DEQUEUE)
        for (const char *cursor = op->result; muster_notation_item(&cursor, &value);)
            see(s, op, value, rule);
    else if (strcmp(op->result, "null") != 0)
        see(s, op, muster_text_bytes(op->result), rule);
}

/* Look for the items that were acknowledged before a final read began; returns their number.
 * excused: how many may be missing, because dequeues of unknown outcome may have taken them. */
static uint32_t find_lost(struct items *s, const struct muster_op *final, uint32_t excused)
{
    struct key_check *c = s->c;
    uint32_t lost = 0, due = 0;
    for (uint32_t i = 0; i < c->count; i++) {
        const struct muster_op *op = c->op[i];
        if (!adds(op) || op->type != MUSTER_OP_OK || op->completed > final->invoked)
            continue;
        struct item *item = find(s, muster_text_bytes(op->value));
        due++;
        if (s->is_queue ? item->seen > 0 : item->seen_by == final)
            item->seen -= s->is_queue;
        else
            s->missing[lost++] = op;
    }
    if (lost <= excused)
        return due;
    history_conclude(c, MUSTER_HISTORY_VIOLATED,
                     "the final %s by %s lacks %" PRIu32 " of %" PRIu32
                     " acknowledged items, such as %.60s",
                     final->f, final->who, lost, due, s->missing[0]->value);
    history_name_anomaly(c, "lost item");
    c->result.item = s->missing[0]->value;
    c->result.culprit = final;
    history_involve(c, final);
    for (uint32_t i = 0; i < lost && i < MUSTER_CONFLICTS_MAX / 2; i++)
        history_involve(c, s->missing[i]);
    for (uint32_t i = 0; i < lost && c->history->is_lost; i++)
        c->history->is_lost[s->missing[i] - c->history->op] = true;
    return due;
}

/* The position by which all successful drains have completed. */
static uint32_t end_of_drains(const struct key_check *c)
{
    uint32_t end = 0;
    for (uint32_t i = 0; i < c->count; i++)
        if (c->op[i]->function == MUSTER_F_DRAIN && c->op[i]->result && c->op[i]->completed > end)
            end = c->op[i]->completed;
    return end;
}

/* A final read of a client that answered none, or null. Jepsen retries as a new process, so an
 * answer from a client that starts afterwards counts too. */
static const struct muster_op *find_unanswered_final(const struct key_check *c)
{
    struct muster_trie starts = {0}, answers = {0};
    const struct muster_op *unanswered = NULL;
    uint32_t latest_start = 0; /* of a client that answered */
    for (uint32_t i = 0; i < c->count; i++) {
        const struct muster_op *op = c->op[i];
        const struct muster_bytes client = {(const uint8_t *)&op->client, sizeof op->client};
        uint32_t *start = muster_trie_value(&starts, client);
        *start = *start > 0 ? *start : op->invoked;
        if (op->final && muster_op_is_answered(op)) {
            *muster_trie_value(&answers, client) = 1;
            latest_start = *start > latest_start ? *start : latest_start;
        }
    }
    for (uint32_t i = 0; i < c->count && !unanswered; i++) {
        const struct muster_op *op = c->op[i];
        const struct muster_bytes client = {(const uint8_t *)&op->client, sizeof op->client};
        const bool is_retried = op->type == MUSTER_OP_INFO && op->completed < latest_start;
        if (op->final && !is_retried && !*muster_trie_value(&answers, client))
            unanswered = op;
    }
    muster_trie_free(&starts);
    muster_trie_free(&answers);
    return unanswered;
}

void history_check_items(struct key_check *c)
{
    const enum muster_history_rule rule = c->rule;
    struct items s = {.c = c, .is_queue = c->model->kind == MUSTER_MODEL_QUEUE};
    const bool each_final = !s.is_queue && c->marks_final;
    const struct muster_op *last = NULL;
    const char *gap = NULL;
    const uint32_t deadline = rule == MUSTER_RULE_NO_LOST ? end_of_drains(c) : UINT32_MAX;
    uint32_t excused = 0, checked = 0;
    s.item = muster_memory_take(&c->memory, (c->count + 1) * sizeof *s.item);
    s.next_attempt = muster_memory_take(&c->memory, c->count * sizeof *s.next_attempt);
    s.missing = muster_memory_take(&c->memory, c->count * sizeof *s.missing);
    index_additions(&s);
    for (uint32_t i = 0; i < c->count && !c->result.culprit; i++) {
        const struct muster_op *op = c->op[i];
        if (adds(op) || op->type == MUSTER_OP_FAIL ||
            (op->function == MUSTER_F_DEQUEUE && op->invoked > deadline))
            continue;
        if (op->type != MUSTER_OP_OK) {
            excused += op->function == MUSTER_F_DEQUEUE;
            if (op->function == MUSTER_F_DRAIN && rule == MUSTER_RULE_NO_LOST)
                gap = "a drain of unknown outcome may have taken any item";
            continue;
        }
        see_result(&s, op, rule);
        last = op->function == MUSTER_F_DEQUEUE ? last : op;
        if (rule != MUSTER_RULE_NO_LOST)
            checked++;
        else if (each_final && op->final)
            checked += find_lost(&s, op, 0);
    }
    if (rule == MUSTER_RULE_NO_LOST && !each_final && last && !gap)
        checked += find_lost(&s, last, excused);
    if (!gap)
        gap = rule == MUSTER_RULE_NO_LOST ? "no final read succeeded after an item was acknowledged"
                                          : "no read succeeded";
    if (checked == 0)
        history_conclude(c, MUSTER_HISTORY_UNEXERCISED, "%s", gap);
    else if (rule == MUSTER_RULE_NO_LOST && !c->result.culprit && (last = find_unanswered_final(c)))
        history_conclude(c, MUSTER_HISTORY_UNEXERCISED, "no final read was answered by %s",
                         last->who);
    muster_trie_free(&s.index);
}
