/* SPDX-License-Identifier: Apache-2.0 */
/* Generates the operations of a workload. Each written value is the id of its operation: unique
 * values expose stale reads, and keep the search short. */
#include "sim/history/key_rotation.h"
#include "sim/history/lua_model.h"
#include "sim/history/notation.h"
#include "sim/history/variation.h"

#define WRONG_ONE_IN 8 /* for each kind of request that a correct system must reject */
#define STEPS_MAX       4
#define COMMITS_PER_KEY 8
#define FINAL_STEPS     16

struct muster_random workload_random(struct muster_world *w, uint32_t client)
{
    struct history_client *c = &w->recorder->client[client];
    const uint64_t slot = client % w->scenario->workload->concurrency;
    return muster_random_named(w->seed, w->process[c->node].name, (slot + 1) << 32 | c->draws++);
}

static enum muster_function draw_function(const struct muster_world *w, struct muster_random *r)
{
    uint64_t weight[MUSTER_F_COUNT], total = 0;
    for (enum muster_function f = 0; f < MUSTER_F_COUNT; f++) {
        weight[f] = variation_weight(w, f);
        total += weight[f];
    }
    enum muster_function f = MUSTER_F_READ;
    for (uint64_t left = muster_random_below(r, total); left >= weight[f]; f++)
        left -= weight[f];
    return f;
}

/* A store that does not compare shows only when the expected value is stale, or never existed. */
static uint64_t draw_expected(const struct key_values *v, uint32_t id, struct muster_random *r)
{
    const uint64_t choice = muster_random_below(r, WRONG_ONE_IN);
    return choice == 0 ? v->previous : choice == 1 ? id : v->latest;
}

/* A lock that does not check its owner shows only when someone else releases it. */
void workload_generate_lock(struct muster_world *w, uint32_t client, bool final)
{
    const struct history_client *c = &w->recorder->client[client];
    struct muster_random r = workload_random(w, client);
    const bool acquires = c->lock == LOCK_FREE && muster_random_below(&r, WRONG_ONE_IN) > 0;
    char owner[MUSTER_NODE_NAME_MAX + 48];
    snprintf(owner, sizeof owner, "\"%s/%" PRIu32 "\"", w->process[c->node].name,
             client % w->scenario->workload->concurrency + 1);
    const struct muster_op op = {acquires ? "acquire" : "release", .value = owner, .final = final};
    (void)recorder_invoke(w, client, op, 0);
}

/* Returns the number in the name of the key; 0: the run has failed. It may change *f. */
static uint32_t choose_key(struct muster_world *w, struct history_client *c,
                           enum muster_function *f, bool final, struct muster_random *r)
{
    const uint32_t keys = w->scenario->workload->keys;
    c->key = final ? c->finals_done : (uint32_t)muster_random_below(r, keys);
    if (!w->recorder->rotation)
        return c->key + 1;
    const bool audits = c->key >= keys;
    c->key = audits ? 0 : c->joins > 0 && !final ? c->joins - 1 : c->key;
    c->target = audits ? key_rotation_unaudited(w->recorder)
                       : key_rotation_choose(w, c->key, *f == MUSTER_F_WRITE);
    assert(c->target || w->failed);
    if (!c->target)
        return 0;
    if (!final && c->target->writes == 0) /* a read would show nothing, and may fail */
        *f = MUSTER_F_WRITE;
    return c->target->number;
}

void workload_generate_mix(struct muster_world *w, uint32_t client, bool final)
{
    const struct muster_workload *load = w->scenario->workload;
    const enum muster_model_kind model = load->model.kind;
    const uint32_t id = w->recorder->history.count + 1;
    struct history_client *c = &w->recorder->client[client];
    struct muster_random r = workload_random(w, client);
    char key[16], value[48] = "null";
    enum muster_function f = model == MUSTER_MODEL_QUEUE ? MUSTER_F_DRAIN : MUSTER_F_READ;
    /* A `drain` need not remove its items, so a later `dequeue` could return one again. */
    if (!final && model == MUSTER_MODEL_QUEUE && workload_follows_finals(w))
        f = MUSTER_F_ENQUEUE;
    else if (!final)
        f = draw_function(w, &r);
    const uint32_t number = choose_key(w, c, &f, final, &r);
    if (number == 0)
        return;
    snprintf(key, sizeof key, "\"k%" PRIu32 "\"", number);
    if (f == MUSTER_F_CAS)
        snprintf(value, sizeof value, "[%" PRIu64 ",%" PRIu32 "]",
                 draw_expected(&w->recorder->values[c->key], id, &r), id);
    else if (f == MUSTER_F_APPEND || (f == MUSTER_F_WRITE && load->weight[MUSTER_F_APPEND] > 0))
        snprintf(value, sizeof value, "\"%" PRIu32 ";\"", id);
    else if (f == MUSTER_F_ADD && load->write)
        snprintf(value, sizeof value, "\"" MUSTER_ITEM_FORMAT "\"", (unsigned)id);
    else if (f == MUSTER_F_WRITE || f == MUSTER_F_ADD || f == MUSTER_F_ENQUEUE)
        snprintf(value, sizeof value, "%" PRIu32, id);
    const struct muster_op op = {.f = muster_function_names[f],
                                 .key = model == MUSTER_MODEL_KV ? key : NULL,
                                 .value = value,
                                 .final = final};
    (void)recorder_invoke(w, client, op, 0); /* fails only with the run */
}

static bool is_prompted(const struct muster_world *w, uint32_t client)
{
    return w->now > 0 && w->recorder->client[client].prompted == w->now;
}

/* The keys in use move on, so that lists stay short and first inserts keep racing. */
void workload_generate_transaction(struct muster_world *w, uint32_t client, bool final)
{
    struct recorder *r = w->recorder;
    struct muster_random random = workload_random(w, client);
    char value[FINAL_STEPS * 32];
    struct muster_text t = muster_text_in(value, sizeof value);
    /* Servers often have a shortcut for a single read, and a write would bring a new leader up to
     * date. */
    const bool is_probe = !final && is_prompted(w, client) && muster_random_below(&random, 2) == 0;
    const uint64_t steps =
        final ? FINAL_STEPS : muster_random_between(&random, 1, is_probe ? 1 : STEPS_MAX);
    for (uint32_t i = 0; i < steps; i++) {
        const uint32_t offset = (uint32_t)muster_random_below(&random, w->scenario->workload->keys);
        const uint32_t key = final ? r->client[client].finals_done * FINAL_STEPS + i
                                   : r->commits / COMMITS_PER_KEY + offset;
        const bool appends = !final && !is_probe && muster_random_below(&random, 2) == 0;
        if (key / FINAL_STEPS >= r->finals && !workload_follows_finals(w))
            r->finals = key / FINAL_STEPS + 1;
        muster_text_add(&t, i == 0 ? "[" : "],");
        muster_text_add_number(&t, appends ? "[\"append\"," : "[\"r\",", key + 1);
        if (appends)
            muster_text_add_number(&t, ",", (r->history.count + UINT64_C(1)) * 10 + i);
        else
            muster_text_add(&t, ",null");
    }
    muster_text_add(&t, "]]");
    assert(!muster_text_is_cut(&t));
    (void)recorder_invoke(w, client, (struct muster_op){"txn", .value = value, .final = final}, 0);
}

/* Of several nodes that claim to lead, the client's own comes first. */
static struct muster_lua_context context_of(struct muster_world *w, uint32_t node)
{
    struct muster_lua_context c = {w->process[node].name, .world = w, .choose = variation_choose};
    const uint32_t victim = variation_victim(w);
    c.is_late = w->now >= w->scenario->workload->until;
    if (victim != MUSTER_ANY)
        c.victim = w->process[victim].name;
    for (uint32_t p = 0; p < w->scenario->members; p++)
        if (w->process[p].running && w->process[p].claim.leads && (!c.leader || p == node))
            c.leader = w->process[p].name;
    return c;
}

void workload_generate_lua(struct muster_world *w, uint32_t client, bool final)
{
    struct recorder *r = w->recorder;
    struct muster_random random = workload_random(w, client);
    const struct history_client *c = &r->client[client];
    const struct muster_lua_context context = context_of(w, c->node);
    const char *json =
        muster_lua_model_generate(r->lua, r->history.count + 1, final ? c->finals_done + 1 : 0,
                                  is_prompted(w, client), &context, &random);
    if (!json) {
        recorder_reject(w, "%s", r->lua->error);
        return;
    }
    struct muster_notation n = muster_notation_open(muster_text_bytes(json));
    const bool is_map = muster_notation_map(&n);
    const struct muster_op op = {n.field[MUSTER_OP_F], n.field[MUSTER_OP_KEY],
                                 n.field[MUSTER_OP_VALUE], .final = final};
    if (!is_map || recorder_invoke(w, client, op, 0))
        recorder_reject(w, "the model generated %.80s; expected {f = NAME, value = ...}", json);
    muster_notation_close(&n);
}
