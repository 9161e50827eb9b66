/* SPDX-License-Identifier: Apache-2.0 */
/* Checks list-append transactions against an isolation level.
 *
 * A read of a list shows the order of its appends (Kingsbury and Alvaro 2020). That gives the
 * dependency graph, in which each level forbids some cycles. Snapshot isolation forbids those
 * without two rw edges in a row (Cerone and Gotsman 2016). A transaction is known by its index in
 * the history, and messages call the first one T1. */
#include "sim/history/anomaly.h"
#include "sim/history/checkers.h"
#include "sim/history/notation.h"
#include "sim/history/transaction_steps.h"
#include "sim/history/trie.h"

#define SHOWN(bytes) (int)((bytes).size < 60 ? (bytes).size : 60), (const char *)(bytes).at

struct append {
    struct append *next;    /* to its key, by transaction and step */
    struct append *earlier; /* the previous one of its transaction to that key, or null */
    uint32_t transaction;
    uint32_t position; /* in the key's longest read, from 1; 0: absent */
    struct muster_bytes key, item;
    const struct read *reader; /* the last one that was found to have it */
    bool is_in_final_read;
};

struct read {
    struct read *next; /* of its key */
    uint32_t transaction;
    uint32_t length, foreign; /* of its list, and of the part before its own appends */
    struct muster_bytes list;
    const struct append *own;    /* its transaction's last append to the key before it, or null */
    const struct append *update; /* likewise the first after it, if `own` is null */
};

struct key {
    struct muster_bytes name;
    uint32_t node; /* in the trie, of the name and a comma; an item follows */
    struct append *appends, *last_append;
    struct read *reads, *last_read;
    const struct read *longest, *final;
};

struct analysis {
    struct key_check *c;
    enum muster_isolation level; /* without "strict" */
    struct muster_trie names;    /* 1 + the index of a key or an append */
    struct key *key;
    struct append *append;
    uint32_t keys, appends;
    uint32_t *committed_by; /* by transaction: the first event that proves its commit; 0: none */
    bool is_exercised;
    struct dependency_graph graph;
};

static void *take(struct analysis *a, size_t count, size_t size)
{
    return muster_memory_take(&a->c->memory, count * size);
}

static bool is_decided(const struct analysis *a)
{
    return a->c->result.verdict != MUSTER_HISTORY_VALID;
}

/* ---- steps by key ---- */

static void add_append(struct analysis *a, struct key *k, uint32_t t, struct transaction_step step)
{
    const struct muster_bytes both = {step.key.at, step.key.size + 1 + step.value.size};
    uint32_t *number = muster_trie_value(&a->names, both);
    if (*number > 0) {
        history_conclude(a->c, MUSTER_HISTORY_MODEL_ERROR,
                         "T%u and T%u both append %.*s to key %.*s; each item must be unique",
                         a->append[*number - 1].transaction + 1, t + 1, SHOWN(step.value),
                         SHOWN(step.key));
        a->c->result.culprit = a->c->op[t];
        return;
    }
    *number = ++a->appends;
    struct append *x = &a->append[*number - 1];
    *x = (struct append){.transaction = t, .key = step.key, .item = step.value};
    if (k->last_append && k->last_append->transaction == t)
        x->earlier = k->last_append;
    else if (k->last_read && k->last_read->transaction == t)
        k->last_read->update = x;
    if (!k->appends)
        k->node = muster_trie_add(&a->names, (struct muster_bytes){both.at, step.key.size + 1});
    *(k->last_append ? &k->last_append->next : &k->appends) = x;
    k->last_append = x;
}

static void add_read(struct analysis *a, struct key *k, uint32_t t, struct muster_bytes list)
{
    struct read *r = take(a, 1, sizeof *r);
    *r = (struct read){.transaction = t, .list = list};
    r->own = k->last_append && k->last_append->transaction == t ? k->last_append : NULL;
    *(k->last_read ? &k->last_read->next : &k->reads) = r;
    k->last_read = r;
    if (!k->longest || list.size > k->longest->list.size)
        k->longest = r;
    if (a->c->op[t]->final)
        k->final = r;
}

static void collect_steps(struct analysis *a)
{
    struct transaction_step step;
    size_t appends = 0;
    for (uint32_t t = 0; t < a->c->count; t++) {
        for (const char *at = a->c->op[t]->value; transaction_next_step(&at, &step);) {
            uint32_t *number = muster_trie_value(&a->names, step.key);
            *number = *number > 0 ? *number : ++a->keys;
            appends += step.appends;
        }
    }
    a->key = take(a, a->keys, sizeof *a->key);
    a->append = take(a, appends, sizeof *a->append);
    a->committed_by = take(a, a->c->count, sizeof *a->committed_by);
    for (uint32_t t = 0; t < a->c->count && !is_decided(a); t++) {
        const struct muster_op *op = a->c->op[t];
        const char *at = op->result ? op->result : op->value;
        a->committed_by[t] = op->type == MUSTER_OP_OK ? op->completed : 0;
        while (transaction_next_step(&at, &step)) {
            struct key *k = &a->key[*muster_trie_value(&a->names, step.key) - 1];
            k->name = step.key;
            if (step.appends)
                add_append(a, k, t, step);
            else if (op->type == MUSTER_OP_OK)
                add_read(a, k, t, step.value);
        }
    }
}

static struct append *find_append(const struct analysis *a, const struct key *k,
                                  struct muster_bytes item)
{
    const uint32_t number = a->names.node[muster_trie_follow(&a->names, k->node, item)].value;
    return number > 0 ? &a->append[number - 1] : NULL;
}

/* ---- anomalies of one read ---- */

/* "NAME: T3 read key 1 with ITEM, which T2 appended REST" */
static void blame_read(struct analysis *a, const struct read *r, const struct append *x,
                       const char *name, const char *rest)
{
    if (is_decided(a))
        return;
    history_conclude(a->c, MUSTER_HISTORY_VIOLATED,
                     "%s: T%u read key %.*s %s %.*s, which T%u appended%s", name,
                     r->transaction + 1, SHOWN(x->key), x->reader == r ? "with" : "without",
                     SHOWN(x->item), x->transaction + 1, rest);
    history_name_anomaly(a->c, name);
    a->c->result.culprit = a->c->op[r->transaction];
    history_involve(a->c, a->c->result.culprit);
    history_involve(a->c, a->c->op[x->transaction]);
}

/* previous: the item before it, or null. */
static void check_item(struct analysis *a, struct read *r, struct append *x,
                       const struct append *previous)
{
    const bool is_own = x->transaction == r->transaction;
    if (x->reader == r)
        blame_read(a, r, x, "duplicate item", " once, but the list has it twice");
    x->reader = r;
    x->is_in_final_read |= a->c->op[r->transaction]->final;
    a->is_exercised |= !is_own;
    r->length++;
    r->foreign += !is_own;
    if (is_own && (!r->own || x > r->own))
        blame_read(a, r, x, "future read", " only later");
    if (a->level < MUSTER_READ_COMMITTED)
        return;
    const uint32_t proof = a->c->op[r->transaction]->completed;
    if (!a->committed_by[x->transaction] || proof < a->committed_by[x->transaction])
        a->committed_by[x->transaction] = proof;
    if (a->c->op[x->transaction]->type == MUSTER_OP_FAIL)
        blame_read(a, r, x, "G1a (aborted read)", " before it failed");
    if (x->earlier && x->earlier->reader != r)
        blame_read(a, r, x, "reordered appends", " after an item that does not precede it");
    if (!is_own && previous && previous->transaction == r->transaction)
        blame_read(a, r, x, "G0 (dirty write)", " after the reader's own uncommitted item");
}

static void check_read(struct analysis *a, const struct key *k, struct read *r)
{
    const struct append *previous = NULL, *foreign = NULL;
    struct muster_bytes item;
    for (const char *at = (const char *)r->list.at;
         !is_decided(a) && muster_notation_item(&at, &item);) {
        struct append *x = find_append(a, k, item);
        if (!x) {
            history_conclude(a->c, MUSTER_HISTORY_VIOLATED,
                             "garbage read: T%u read key %.*s with %.*s, which nobody appended",
                             r->transaction + 1, SHOWN(k->name), SHOWN(item));
            history_name_anomaly(a->c, "garbage read");
            a->c->result.culprit = a->c->op[r->transaction];
            history_involve(a->c, a->c->result.culprit);
            return;
        }
        check_item(a, r, x, previous);
        x->position = r == k->longest ? r->length : x->position;
        foreign = x->transaction == r->transaction ? foreign : x;
        previous = x;
    }
    if (a->level < MUSTER_READ_COMMITTED)
        return;
    if (foreign && foreign->next && foreign->next->earlier)
        blame_read(a, r, foreign->next, "G1b (intermediate read)", " along with what was read");
    if (r->own && r->own->reader != r)
        blame_read(a, r, r->own, "internal inconsistency", " itself");
}

/* ---- anomalies of one key ---- */

static void check_reads(struct analysis *a, const struct key *k)
{
    for (struct read *r = k->reads; r && !is_decided(a); r = r->next)
        check_read(a, k, r);
}

/* If only some final reads lack an item, they are stale, which the strict levels forbid. */
static void check_durability(struct analysis *a, const struct key *k)
{
    for (const struct append *x = k->appends; x && k->final; x = x->next) {
        const uint32_t proof = a->committed_by[x->transaction];
        if (!x->is_in_final_read && proof > 0 && proof < a->c->op[k->final->transaction]->invoked)
            blame_read(a, k->final, x, MUSTER_LOST_WRITE, " and committed; no final read has it");
    }
}

/* Aborted appends may show under read uncommitted, so lists may differ there. */
static void check_order(struct analysis *a, const struct key *k)
{
    for (const struct read *r = k->reads; r && a->level >= MUSTER_READ_COMMITTED; r = r->next) {
        const char *mine = (const char *)r->list.at, *theirs = (const char *)k->longest->list.at;
        struct muster_bytes x, y;
        for (uint32_t i = 1; muster_notation_item(&mine, &x) && muster_notation_item(&theirs, &y);
             i++) {
            if (x.size == y.size && memcmp(x.at, y.at, x.size) == 0)
                continue;
            history_conclude(a->c, MUSTER_HISTORY_VIOLATED,
                             "incompatible order: item %u of key %.*s is %.*s for T%u, but %.*s "
                             "for T%u",
                             i, SHOWN(k->name), SHOWN(x), r->transaction + 1, SHOWN(y),
                             k->longest->transaction + 1);
            history_name_anomaly(a->c, "incompatible order");
            a->c->result.culprit = a->c->op[r->transaction];
            history_involve(a->c, a->c->result.culprit);
            history_involve(a->c, a->c->op[k->longest->transaction]);
            return;
        }
    }
}

/* ---- cycles ---- */

static void blame_cycle(struct analysis *a, struct graph_cycle cycle, const char *remark)
{
    struct muster_history_result *result = &a->c->result;
    struct muster_text t = muster_text_in(result->text, sizeof result->text);
    history_name_anomaly(a->c, anomaly_name(cycle, &t));
    muster_text_add(&t, remark);
    if (cycle.length > MUSTER_CYCLE_MAX)
        muster_text_add_number(&t, ", the start of a cycle of ", cycle.length);
    for (uint32_t i = 0; i < cycle.length && i < MUSTER_CYCLE_MAX; i++) {
        const struct append *x = cycle.edge[i]->reason;
        struct muster_dependency *d = &result->cycle[result->cycle_length++];
        d->from = cycle.edge[(i > 0 ? i : cycle.length) - 1]->to;
        d->to = cycle.edge[i]->to;
        d->relation = cycle.edge[i]->relation;
        if (x) {
            d->key = x->key;
            d->item = x->item;
        }
        muster_text_add(&t, i == 0 ? ": " : i + 1 < cycle.length ? ", " : ", but ");
        muster_dependency_describe(d, &t);
        history_involve(a->c, a->c->op[d->from]);
    }
    if (muster_text_is_cut(&t))
        memcpy(result->text + sizeof result->text - sizeof "...", "...", sizeof "...");
    result->culprit = result->conflict[result->conflicts - 1];
    result->verdict = MUSTER_HISTORY_VIOLATED;
}

/* Two transactions that read the same list and append to it form a cycle in either order, so it
 * does not matter whether anyone has read that order. */
static void check_updates(struct analysis *a, const struct key *k)
{
    if (!k->longest || a->level < MUSTER_SNAPSHOT)
        return;
    const struct append **update = take(a, k->longest->length + 1, sizeof(void *));
    for (const struct read *r = k->reads; r && !is_decided(a); r = r->next) {
        const struct append *x = update[r->length], *y = r->update;
        update[r->length] = x ? x : y;
        if (!x || !y)
            continue;
        const bool is_reversed = y->position > 0 && (x->position == 0 || y->position < x->position);
        const struct append *first = is_reversed ? y : x, *second = is_reversed ? x : y;
        const struct graph_edge follows = {NULL, second->transaction, MUSTER_WRITE_WRITE, second};
        const struct graph_edge misses = {NULL, first->transaction, MUSTER_READ_WRITE, first};
        const struct graph_edge *edges[] = {&follows, &misses};
        blame_cycle(a, (struct graph_cycle){edges, 2},
                    first->position > 0 ? " (lost update)" : " (lost update, in either order)");
    }
}

/* A committed append that nobody has read follows the whole list, if not directly. */
static void precede_unread(struct analysis *a, const struct key *k, uint32_t from,
                           enum muster_relation relation)
{
    for (const struct append *x = k->appends; x; x = x->next)
        if (x->position == 0 && a->committed_by[x->transaction])
            dependency_graph_add(&a->graph, from, x->transaction, relation, x);
}

static bool updates_key(const struct read *r)
{
    while (!r->update && r->next && r->next->transaction == r->transaction)
        r = r->next;
    return r->update;
}

static void add_key_edges(struct analysis *a, const struct key *k)
{
    struct dependency_graph *g = &a->graph;
    if (!k->longest)
        return;
    const uint32_t length = k->longest->length, unread = a->c->count + (uint32_t)(k - a->key);
    const struct append **order = take(a, length + 2, sizeof(void *)), *last = NULL;
    for (const struct append *x = k->appends; x; x = x->next)
        if (x->position > 0 && a->committed_by[x->transaction])
            order[x->position] = x;
    for (uint32_t i = 1; i <= length; i++) {
        if (order[i] && last)
            dependency_graph_add(g, last->transaction, order[i]->transaction, MUSTER_WRITE_WRITE,
                                 order[i]);
        last = order[i] ? order[i] : last;
    }
    if (last)
        precede_unread(a, k, last->transaction, MUSTER_WRITE_WRITE);
    precede_unread(a, k, unread, MUSTER_READ_WRITE);
    for (const struct read *r = k->reads; r && a->level >= MUSTER_READ_COMMITTED; r = r->next) {
        const struct append *seen = order[r->foreign], *missed = order[r->foreign + 1];
        if (seen)
            dependency_graph_add(g, seen->transaction, r->transaction, MUSTER_WRITE_READ, seen);
        if (a->level < MUSTER_SNAPSHOT)
            continue;
        if (!missed && updates_key(r)) /* the junction would lead back to it */
            precede_unread(a, k, r->transaction, MUSTER_READ_WRITE);
        else
            dependency_graph_add(g, r->transaction, missed ? missed->transaction : unread,
                                 MUSTER_READ_WRITE, missed);
    }
}

/* The junction of a transaction leads to it and to all that began later. */
static void add_real_time_edges(struct analysis *a)
{
    const uint32_t count = a->c->count, junctions = count + a->keys;
    for (uint32_t t = 0; t < count; t++) {
        uint32_t next = t + 1;
        dependency_graph_add(&a->graph, junctions + t, t, MUSTER_REAL_TIME, NULL);
        dependency_graph_add(&a->graph, junctions + t, junctions + next, MUSTER_REAL_TIME, NULL);
        if (a->c->op[t]->type != MUSTER_OP_OK)
            continue;
        for (uint32_t end = count; next < end;) {
            const uint32_t middle = next + (end - next) / 2;
            if (a->c->op[middle]->invoked < a->c->op[t]->completed)
                next = middle + 1;
            else
                end = middle;
        }
        dependency_graph_add(&a->graph, t, junctions + next, MUSTER_REAL_TIME, NULL);
    }
}

static struct cycle_rule forbidden_by(enum muster_isolation level, bool is_strict)
{
    return (struct cycle_rule){1U << MUSTER_WRITE_WRITE |
                                   (level >= MUSTER_READ_COMMITTED ? 1U << MUSTER_WRITE_READ : 0) |
                                   (level >= MUSTER_SNAPSHOT ? 1U << MUSTER_READ_WRITE : 0) |
                                   (is_strict ? 1U << MUSTER_REAL_TIME : 0),
                               level == MUSTER_SNAPSHOT};
}

static bool is_lost_update(struct graph_cycle cycle)
{
    const struct append *x = cycle.edge[0]->reason, *y = cycle.edge[1]->reason;
    const uint32_t relations = 1U << cycle.edge[0]->relation | 1U << cycle.edge[1]->relation;
    return cycle.length == 2 && relations == (1U << MUSTER_WRITE_WRITE | 1U << MUSTER_READ_WRITE) &&
           x->key.size == y->key.size && memcmp(x->key.at, y->key.at, x->key.size) == 0;
}

/* Of several anomalies, report the one that the weakest level forbids. */
static void check_cycles(struct analysis *a)
{
    const bool is_strict = a->c->model->isolation != a->level;
    if (is_strict)
        add_real_time_edges(a);
    if (dependency_graph_find_cycle(&a->graph, forbidden_by(a->level, is_strict), 0).length == 0)
        return;
    for (int strict = 0; strict < (is_strict ? 2 : 1); strict++) {
        for (enum muster_isolation level = 0; level <= a->level && !is_decided(a); level++) {
            const struct graph_cycle cycle = dependency_graph_find_cycle(
                &a->graph, forbidden_by(level, strict), a->c->model->steps);
            if (cycle.length > 0)
                blame_cycle(a, cycle, is_lost_update(cycle) ? " (lost update)" : "");
        }
    }
    assert(is_decided(a));
}

void history_check_transactions(struct key_check *c)
{
    /* Each pass relies on those before it having found nothing in any key. */
    static void (*const passes[])(struct analysis *, const struct key *) = {
        check_reads, check_durability, check_order, check_updates, add_key_edges};
    struct analysis a = {.c = c, .level = c->model->isolation};
    assert(c->count == c->history->count);
    if (a.level > MUSTER_SERIALIZABLE)
        a.level = a.level == MUSTER_STRICT_SNAPSHOT ? MUSTER_SNAPSHOT : MUSTER_SERIALIZABLE;
    collect_steps(&a);
    a.graph = (struct dependency_graph){&c->memory, c->count, .nodes = 2 * c->count + a.keys + 1};
    a.graph.edges = take(&a, a.graph.nodes, sizeof(void *));
    for (size_t pass = 0; pass < sizeof passes / sizeof *passes; pass++)
        for (uint32_t k = 0; k < a.keys && !is_decided(&a); k++)
            passes[pass](&a, &a.key[k]);
    if (!is_decided(&a))
        check_cycles(&a);
    if (!is_decided(&a) && !a.is_exercised)
        history_conclude(c, MUSTER_HISTORY_UNEXERCISED, "no transaction read another's append");
    muster_trie_free(&a.names);
}
