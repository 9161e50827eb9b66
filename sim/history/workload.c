/* SPDX-License-Identifier: Apache-2.0 */
/* Generates the operations of a workload. Each written value is the id of its operation: unique
 * values expose stale reads, and keep the search short. */
#include "sim/history/lua_model.h"
#include "sim/history/notation.h"
#include "sim/history/recorder_inside.h"
#include "sim/world/overtime.h"

#define WRONG_ONE_IN 8 /* for each kind of request that a correct system must reject */
#define BACKOFF_DIVISOR 16

static struct muster_random next_random(struct muster_world *w, uint32_t client)
{
    struct history_client *c = &w->recorder->client[client];
    const uint64_t slot = client % w->scenario->workload->concurrency;
    return muster_random_named(w->seed, w->process[c->node].name, (slot + 1) << 32 | c->draws++);
}

static void wake_at(struct muster_world *w, uint32_t client, muster_time at)
{
    const uint32_t slot = world_event(w, EV_WORKLOAD, MUSTER_NOBODY);
    world_at(w, slot)->tag = client;
    w->recorder->client[client].due = at;
    world_push(w, at, MUSTER_CLASS_FAULT, slot);
}

static void pause_from(struct muster_world *w, uint32_t client, muster_time from)
{
    const struct muster_workload *load = w->scenario->workload;
    struct muster_random r = next_random(w, client);
    wake_at(w, client, from + muster_random_between(&r, load->pause_min, load->pause_max));
}

bool workload_start(struct muster_world *w)
{
    const struct muster_workload *load = w->scenario->workload;
    struct recorder *r = w->recorder;
    for (uint32_t node = 0; node < w->scenario->members; node++) {
        for (uint32_t i = 0; load->is_client[node] && i < load->concurrency; i++) {
            if (!recorder_add_client(w, node, NULL))
                return false;
            pause_from(w, r->clients - 1, load->from);
        }
    }
    r->history.marks_final = r->clients > 0;
    r->values = muster_arena_take(w->arena, load->keys * sizeof *r->values);
    if (!r->values || r->clients == 0 || load->model.kind != MUSTER_MODEL_LUA)
        return r->values;
    r->lua = muster_arena_take(w->arena, sizeof *r->lua);
    void *span = muster_arena_take(w->arena, MUSTER_LUA_GENERATOR_SIZE);
    return r->lua && muster_lua_model_open(r->lua, &load->model, span, MUSTER_LUA_GENERATOR_SIZE);
}

/* ---- choosing an operation ---- */

static enum muster_function draw_function(const struct muster_workload *load,
                                          struct muster_random *r)
{
    uint64_t total = 0;
    for (size_t i = 0; i < MUSTER_F_COUNT; i++)
        total += load->weight[i];
    enum muster_function f = MUSTER_F_READ;
    for (uint64_t left = muster_random_below(r, total); left >= load->weight[f]; f++)
        left -= load->weight[f];
    return f;
}

/* A store that does not compare shows only when the expected value is stale, or never existed. */
static uint64_t draw_expected(const struct key_values *v, uint32_t id, struct muster_random *r)
{
    const uint64_t choice = muster_random_below(r, WRONG_ONE_IN);
    return choice == 0 ? v->previous : choice == 1 ? id : v->latest;
}

/* A lock that does not check its owner shows only when someone else releases it. */
static enum muster_function draw_lock_function(const struct history_client *c,
                                               struct muster_random *r)
{
    const bool acquires = c->lock == LOCK_FREE && muster_random_below(r, WRONG_ONE_IN) > 0;
    return acquires ? MUSTER_F_ACQUIRE : MUSTER_F_RELEASE;
}

static void invoke_builtin(struct muster_world *w, uint32_t client, bool final)
{
    const struct muster_workload *load = w->scenario->workload;
    const enum muster_model_kind model = load->model.kind;
    const uint32_t id = w->recorder->history.count + 1;
    struct history_client *c = &w->recorder->client[client];
    struct muster_random r = next_random(w, client);
    char key[16], value[MUSTER_NODE_NAME_MAX + 48] = "null";
    enum muster_function f = model == MUSTER_MODEL_QUEUE ? MUSTER_F_DRAIN : MUSTER_F_READ;
    if (model == MUSTER_MODEL_MUTEX)
        f = draw_lock_function(c, &r);
    else if (!final)
        f = draw_function(load, &r);
    c->key = final ? c->finals_done : (uint32_t)muster_random_below(&r, load->keys);
    snprintf(key, sizeof key, "\"k%" PRIu32 "\"", c->key + 1);
    if (model == MUSTER_MODEL_MUTEX)
        snprintf(value, sizeof value, "\"%s/%" PRIu32 "\"", w->process[c->node].name,
                 client % load->concurrency + 1);
    else if (f == MUSTER_F_CAS)
        snprintf(value, sizeof value, "[%" PRIu64 ",%" PRIu32 "]",
                 draw_expected(&w->recorder->values[c->key], id, &r), id);
    else if (f == MUSTER_F_APPEND || (f == MUSTER_F_WRITE && load->weight[MUSTER_F_APPEND] > 0))
        snprintf(value, sizeof value, "\"%" PRIu32 ";\"", id);
    else if (f == MUSTER_F_WRITE || f == MUSTER_F_ADD || f == MUSTER_F_ENQUEUE)
        snprintf(value, sizeof value, "%" PRIu32, id);
    const struct muster_op op = {.f = muster_function_names[f],
                                 .key = model == MUSTER_MODEL_KV ? key : NULL,
                                 .value = value,
                                 .final = final};
    (void)recorder_invoke(w, client, op, 0); /* fails only with the run */
}

static void invoke_lua(struct muster_world *w, uint32_t client, bool final)
{
    struct recorder *r = w->recorder;
    struct muster_random random = next_random(w, client);
    const char *json =
        muster_lua_model_generate(r->lua, r->history.count + 1,
                                  final ? r->client[client].finals_done + 1 : 0, &random);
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

/* ---- the life of a client ---- */

/* The first client of each node does the final reads. A lock is released instead. */
static bool has_final_work(const struct muster_world *w, uint32_t client)
{
    const struct muster_workload *load = w->scenario->workload;
    const struct recorder *r = w->recorder;
    if (load->model.kind == MUSTER_MODEL_MUTEX)
        return r->client[client].lock != LOCK_FREE;
    return client % load->concurrency == 0 &&
           r->client[client].finals_done < (r->lua ? r->lua->finals : load->keys);
}

void muster_workload_wake(struct muster_world *w, uint32_t client)
{
    const struct muster_workload *load = w->scenario->workload;
    const struct history_client *c = &w->recorder->client[client];
    if (c->due != w->now)
        return; /* the timeout of a completed operation */
    if (c->open > 0) {
        recorder_abandon(w, client, "\"timeout\"");
        return;
    }
    if (w->now >= load->until && !has_final_work(w, client))
        return;
    const bool final = w->now >= load->until && load->model.kind != MUSTER_MODEL_MUTEX;
    const muster_time settled =
        final ? muster_time_max(load->until, muster_world_calm_since(w)) + load->settle : 0;
    if (w->now < settled) {
        wake_at(w, client, settled);
    } else if (!w->process[c->node].running) {
        pause_from(w, client, w->now + MUSTER_MILLISECOND);
    } else {
        (w->recorder->lua ? invoke_lua : invoke_builtin)(w, client, final);
        if (c->open > 0)
            recorder_deliver(w, client);
        wake_at(w, client, w->now + load->timeout);
    }
}

static void remember_value(struct recorder *r, const struct muster_op *op)
{
    struct key_values *v = &r->values[r->client[op->client].key];
    uint64_t value = v->latest;
    if (op->function == MUSTER_F_READ)
        (void)muster_text_parse_u64(muster_text_bytes(op->result), &value);
    else
        value = (uint64_t)(op - r->history.op) + 1;
    if (value != v->latest)
        *v = (struct key_values){.latest = value, .previous = v->latest};
}

void workload_completed(struct muster_world *w, const struct muster_op *op)
{
    struct recorder *r = w->recorder;
    struct history_client *c = &r->client[op->client];
    const bool ok = op->type == MUSTER_OP_OK, failed = op->type == MUSTER_OP_FAIL;
    if (op->function == MUSTER_F_ACQUIRE && !failed)
        c->lock = ok ? LOCK_HELD : LOCK_UNKNOWN;
    else if (op->function == MUSTER_F_RELEASE && !(failed && c->lock == LOCK_HELD))
        c->lock = LOCK_FREE;
    else if (ok)
        remember_value(r, op);
    if (ok && w->overtime && w->overtime->first_fault == MUSTER_NEVER) {
        c->first_ok = c->first_ok ? c->first_ok : w->now;
        c->last_ok = w->now;
    }
    c->is_answered = op->final && muster_op_is_answered(op);
    if (ok && op->final) {
        if (c->finals_done++ == 0)
            c->finals_began = op->began;
        wake_at(w, op->client, w->now);
    } else { /* a run may wait for minutes, and each open operation slows the checker */
        pause_from(w, op->client,
                   w->now + muster_time_since(w->now, w->scenario->duration) / BACKOFF_DIVISOR);
    }
}

/* A lock service may take the lock from a dead holder at any time. */
void workload_orphan(struct muster_world *w, uint32_t client)
{
    if (w->recorder->client[client].lock == LOCK_FREE)
        return;
    invoke_builtin(w, client, false);
    recorder_abandon(w, client, "\"the node went down\"");
}

/* ---- recovery ---- */

/* Clients that the workload drives come first. Returns how many of them may do final reads. */
static uint32_t count_readers(const struct muster_world *w)
{
    const struct recorder *r = w->recorder;
    uint32_t count = 0;
    if (w->scenario->workload->model.kind == MUSTER_MODEL_MUTEX || (r->lua && r->lua->finals == 0))
        return 0;
    while (count < r->clients && !r->client[count].process)
        count++;
    return count;
}

bool workload_lacks_final_reads(const struct muster_world *w)
{
    const uint32_t readers = count_readers(w);
    for (uint32_t i = 0; i < readers; i += w->scenario->workload->concurrency)
        if (!has_final_work(w, i))
            return false;
    return readers > 0;
}

/* Followers may rightly reject everything. They do not if all nodes have served side by side. */
static bool do_all_serve(const struct muster_world *w, uint32_t readers)
{
    muster_time all_began = 0, first_ended = MUSTER_NEVER;
    for (uint32_t i = 0; i < readers; i += w->scenario->workload->concurrency) {
        all_began = muster_time_max(all_began, w->recorder->client[i].first_ok);
        first_ended = muster_time_min(first_ended, w->recorder->client[i].last_ok);
    }
    return all_began < first_ended;
}

void muster_workload_check_recovery(struct muster_world *w, struct recovery_status *status)
{
    const struct muster_workload *load = w->scenario->workload;
    const uint32_t readers = count_readers(w);
    const bool repeats = load->model.kind != MUSTER_MODEL_QUEUE; /* a drain leaves nothing */
    for (uint32_t i = 0; repeats && i < readers; i += load->concurrency) {
        struct history_client *c = &w->recorder->client[i];
        if (!has_final_work(w, i) && c->finals_began < muster_world_calm_since(w)) {
            c->finals_done = 0;
            c->is_answered = false;
            wake_at(w, i, w->now + 1);
        }
    }
    const bool must_succeed = workload_lacks_final_reads(w) || do_all_serve(w, readers);
    const bool must_answer = muster_model_has_rule(load->model.kind, MUSTER_RULE_NO_LOST);
    for (uint32_t i = 0; i < readers; i += load->concurrency) {
        const struct history_client *c = &w->recorder->client[i];
        if (has_final_work(w, i) && (must_succeed || (must_answer && !c->is_answered)) &&
            !layers_value(w->process[c->node].layers, NODE_DOWN, false))
            recovery_report(status, RECOVERY_STUCK, "the final read of %s still fails%s%s",
                            w->process[c->node].name, c->final_error ? ": " : "",
                            c->final_error ? c->final_error : "");
    }
}
