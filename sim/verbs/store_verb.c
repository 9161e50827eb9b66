/* SPDX-License-Identifier: Apache-2.0 */
/* store: crash, failover, loss, errors, and how the store comes back. */
#include "sim/redis/keyspace.h"
#include "sim/verbs/verb_helpers.h"
#include "sim/world/store_client.h"

#include <stdio.h>

#define OPERATOR(w) (2 * (w)->process_capacity) /* client number of the scenario itself */

#define X(id, name, what) name,
static const char *const store_faults[] = {MUSTER_STORE_FAULTS(X) NULL};
#undef X
static const char *const answers[] = {"READONLY", "LOADING",    "MASTERDOWN", "MISCONF",
                                      "OOM",      "BUSY",       "NOREPLICAS", "NOAUTH",
                                      "NOPERM",   "UNKILLABLE", "MOVED",      "ASK",
                                      NULL};

/* ---- reading ---- */

static const struct muster_field store_fields[] = {
    FIELD("replica", NUMBER, "with `failover` and `demote`: the one that is promoted", .least = 1,
          .most = MUSTER_REPLICAS_MAX, .otherwise = "the first that follows"),
    FIELD("master", NUMBER, "of several: the one that it happens to", .least = 1,
          .most = MUSTER_MASTERS_MAX, .otherwise = "all"),
    FIELD("stay", WHO, "with `failover`: who keeps the old master"),
    FIELD("error", WORD, "with `answer`: the error", .words = answers),
    FIELD("key", TEXT, "with `set`: the key; with `evict`: a part of its name"),
    FIELD("value", TEXT, "with `set`: what is written"),
    FIELD("latency", TIME, "with `slow`: of every command", INTO(muster_entry, store.latency)),
    FIELD("on", WHO,
          "with `lose_reply`: whose reply; `of` does as well, where the entry waits for "
          "no event",
          .otherwise = "`all`"),
    {0},
};

/* What each fault cannot do without. */
static void check_store(struct loader *l, const struct muster_doc *node,
                        const struct muster_entry *e)
{
    enum muster_store_fault fault = e->store.fault;
    bool promotes = fault == MUSTER_STORE_FAILOVER || fault == MUSTER_STORE_DEMOTE;
    if (promotes && l->s->store.replicas == 0)
        COMPLAIN(l, node->mark, "'%s' needs a replica; give the scenario store: {replicas: 1}",
                 store_faults[fault]);
    if (fault == MUSTER_STORE_REJOIN && l->s->store.masters > 1)
        COMPLAIN(l, node->mark, "'rejoin' needs replicas, and several masters have none");
    if (fault == MUSTER_STORE_ANSWER && !muster_field_value(node, "error"))
        COMPLAIN(l, node->mark, "'answer' needs 'error', such as error: READONLY");
    if (fault == MUSTER_STORE_SET &&
        !(muster_field_value(node, "key") && muster_field_value(node, "value")))
        COMPLAIN(l, node->mark, "'set' needs 'key' and 'value', such as key: a, value: '{}'");
    if (fault == MUSTER_STORE_EVICT && !muster_field_value(node, "key"))
        COMPLAIN(l, node->mark, "'evict' needs 'key'");
    if (fault == MUSTER_STORE_SLOW && !muster_field_value(node, "latency"))
        COMPLAIN(l, node->mark, "'slow' needs 'latency', such as latency: 200ms");
}

static uint32_t read_store(struct loader *l, const struct muster_doc *node,
                           const struct muster_doc *value, struct muster_entry *e)
{
    uint32_t fault = 0, answer = 0;
    const struct muster_doc *key = muster_field_value(node, "key"),
                            *stay = muster_field_value(node, "stay");
    const struct muster_doc *value_of = muster_field_value(node, "value");
    if (muster_doc_word(value, store_faults, &fault, l->d) != 0)
        return 1;
    e->store.fault = (enum muster_store_fault)fault;
    check_store(l, node, e);
    e->store.instance = fault == MUSTER_STORE_DEMOTE ? MUSTER_ANY : fault == MUSTER_STORE_FAILOVER;
    uint32_t replicas = l->s->store.replicas;
    take_count(l, node, "replica", 1, replicas > 0 ? replicas : 1, &e->store.instance);
    e->store.master = 0; /* 1… in the file, 0: all of them */
    take_count(l, node, "master", 1, l->s->store.masters, &e->store.master);
    e->store.master = e->store.master > 0 ? e->store.master - 1 : MUSTER_ANY;
    if (stay)
        load_selection(l, stay, false, &e->store.stay);
    if (muster_field_value(node, "error") &&
        muster_doc_word(muster_field_value(node, "error"), answers, &answer, l->d) == 0)
        e->store.word = answers[answer];
    if (key && muster_doc_expect(key, MUSTER_NODE_SCALAR, "a key of the store", l->d) == 0)
        e->store.word = key->text;
    if (value_of && muster_doc_expect(value_of, MUSTER_NODE_SCALAR, "a text", l->d) == 0)
        e->store.value = value_of->text;
    muster_fields_load(store_fields, node, e, l->d);
    take_owners(l, node, e);
    return 1;
}

static enum muster_fault store_kind(const struct muster_entry *e)
{
#define X(id, name, what) [MUSTER_STORE_##id] = MUSTER_FAULT_STORE_##id,
    static const enum muster_fault faults[] = {MUSTER_STORE_FAULTS(X)};
#undef X
    return faults[e->store.fault];
}

static bool has_fault(const struct muster_scenario *s, enum muster_store_fault fault)
{
    for (uint32_t i = 0; i < s->entry_count; i++) {
        if (s->timeline[i].verb == MUSTER_DO_STORE && s->timeline[i].store.fault == fault)
            return true;
    }
    return false;
}

static void warn_of_store(const struct muster_scenario *s, uint32_t entry,
                          struct muster_diagnostics *d)
{
    const struct muster_entry *e = &s->timeline[entry];
    if (e->store.fault == MUSTER_STORE_RESTORE && !has_fault(s, MUSTER_STORE_DUMP))
        WARN(d, e->mark, "'restore' without a 'dump' before it brings back an empty store");
    if (e->store.fault == MUSTER_STORE_STALE_ADDRESS && !has_fault(s, MUSTER_STORE_DEMOTE))
        WARN(d, e->mark, "'stale_address' without a 'demote' has no other server to miss");
    if (e->store.fault == MUSTER_STORE_REJOIN && !has_fault(s, MUSTER_STORE_FAILOVER))
        WARN(d, e->mark, "'rejoin' without a 'failover' before it has no old master");
}

/* ---- doing ---- */

static bool has_keys(struct muster_redis *r)
{
    uint32_t keys = 0;
    for (uint32_t i = 0; i < MUSTER_REDIS_DATABASES; i++)
        keys += muster_keyspace_keys(muster_redis_keyspace(r), muster_database(i));
    return keys > 0;
}

/* Break the connections to an instance. False if none was open. */
static bool disconnect_all(struct muster_world *w, uint32_t instance)
{
    bool any = false;
    for (uint32_t p = 0; p < w->process_count; p++) {
        struct process *x = &w->process[p];
        const uint32_t master = store_master_of(w, instance);
        if (!x->running || (w->scenario->store.masters == 1 && x->instance != instance))
            continue;
        world_say(w, MUSTER_EVENT_RESET, (uint16_t)p, endpoint_of_store(w, instance), 0, 0, 0,
                  NULL);
        any |= x->to[master].step != CONNECTION_CLOSED;
        store_disconnect(w, p, master, w->now + MUSTER_MILLISECOND, w->numbers);
    }
    return any;
}

/* Break every connection, also those to a former master. */
static bool reset(struct muster_world *w)
{
    bool any = false;
    if (w->scenario->store.masters > 1)
        return disconnect_all(w, w->store.master);
    for (uint32_t i = 0; i < w->store.count; i++)
        any |= disconnect_all(w, i);
    return any;
}

/* The scenario's own commands: no connection, no reply, but the replicas follow. */
static void operate_with(struct muster_world *w, const char *const *words)
{
    uint8_t room[1024];
    uint32_t count = 0;
    while (words[count])
        count++;
    struct muster_flat_writer argv = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&argv, count);
    for (uint32_t i = 0; i < count; i++)
        muster_flat_text(&argv, MUSTER_FLAT_BULK, words[i]);
    struct muster_redis_out out;
    out.reply = muster_flat_writer_in(w->scratch, SCRATCH / 2);
    out.stream = muster_flat_writer_in(w->scratch + SCRATCH / 2, SCRATCH / 4);
    out.pushes = muster_flat_writer_in(w->scratch + SCRATCH / 4 * 3, SCRATCH / 4);
    uint64_t now_ms = store_wall_ms(w);
    struct store *st = &w->store;
    struct muster_redis *master = st->at[st->master].redis;
    muster_redis_execute(master, now_ms, OPERATOR(w), muster_flat_written(&argv), &out);
    if (out.stream.used > 0)
        store_stream(w, st->master, muster_flat_written(&out.stream), w->numbers);
}

static void operate(struct muster_world *w, const char *command, const char *argument)
{
    operate_with(w, (const char *const[]){command, argument, NULL});
}

/* Somebody writes a key, which ends with the entry when that lasts. */
static void set(struct muster_world *w, const struct muster_entry *e)
{
    char left[24];
    snprintf(left, sizeof left, "%" PRIu64, muster_time_max(1, e->lasts / MUSTER_MILLISECOND));
    operate_with(w, (const char *const[]){"SET", e->store.word, e->store.value,
                                          e->lasts > 0 ? "PX" : NULL, left, NULL});
}

/* Whether processes talk to a server, or did last. */
static bool has_clients(const struct muster_world *w, uint32_t instance)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (w->process[p].running && w->process[p].instance == instance)
            return true;
    return false;
}

/* Every replica that follows starts over from the master's keys, and so does the AOF. */
static void resync(struct muster_world *w)
{
    struct store *st = &w->store;
    st->generation++;
    for (uint32_t i = 0; i < st->count; i++) {
        if (i == st->master || st->at[i].detached)
            continue;
        const struct muster_keyspace *keys = muster_redis_keyspace(st->at[st->master].redis);
        if (has_clients(w, i))
            muster_redis_resync(st->at[i].redis, keys);
        else
            muster_redis_restart(st->at[i].redis, keys);
        muster_redis_set_mode(st->at[i].redis, MUSTER_REDIS_REPLICA);
    }
    if (st->image)
        muster_redis_restart(st->image, muster_redis_keyspace(st->at[st->master].redis));
}

/* The keys that a restart of the master keeps; null: none. */
static const struct muster_keyspace *kept_by_restart(const struct muster_world *w)
{
    const struct store *st = &w->store;
    switch (w->scenario->store.persistence) {
    case MUSTER_PERSIST_NONE:
        return NULL;
    case MUSTER_PERSIST_EVERYSEC:
        return muster_redis_keyspace(st->image);
    case MUSTER_PERSIST_ALWAYS:
        break;
    }
    return muster_redis_keyspace(st->at[st->master].redis);
}

/* False if that changed nothing. */
static bool restart(struct muster_world *w)
{
    struct store *st = &w->store;
    struct store_instance *m = &st->at[st->master];
    const bool changes = !m->up || has_keys(m->redis);
    const bool breaks = m->up && disconnect_all(w, st->master);
    m->up = true;
    const struct muster_keyspace *kept = kept_by_restart(w);
    if (kept)
        muster_keyspace_copy(st->spare, kept);
    muster_redis_restart(m->redis, kept ? st->spare : NULL);
    muster_redis_set_mode(m->redis, MUSTER_REDIS_MASTER);
    resync(w);
    return changes || breaks;
}

static bool failover(struct muster_world *w, const struct muster_entry *e)
{
    struct store *st = &w->store;
    uint32_t old = st->master, next = e->store.instance;
    assert(next < st->count);
    if (next == old)
        return false;
    uint32_t stay[SELECTION_MAX];
    uint32_t staying = select_processes(w, &e->store.stay, stay);
    st->at[old].detached = true;
    st->at[next].detached = false;
    st->master = st->address = next;
    muster_redis_set_mode(st->at[next].redis, MUSTER_REDIS_MASTER);
    for (uint32_t p = 0; p < w->process_count; p++) {
        bool stays = false;
        for (uint32_t i = 0; i < staying; i++)
            stays |= stay[i] == p;
        if (w->process[p].instance != old)
            continue;
        w->process[p].stays = stays;
        if (stays)
            continue;
        if (w->process[p].running)
            store_disconnect(w, p, 0, w->now + MUSTER_MILLISECOND, w->numbers);
        w->process[p].instance = next;
    }
    resync(w);
    return true;
}

/* The replica that is promoted: the one that is named, or the first that follows the master. */
static uint32_t choose_replica(const struct store *st, uint32_t named)
{
    for (uint32_t i = 0; i < st->count && named == MUSTER_ANY; i++)
        if (i != st->master && st->at[i].up && !st->at[i].detached)
            named = i;
    return named;
}

/* A failover as operators do it: the old master follows the new one, and keeps its connections. */
static bool demote(struct muster_world *w, uint32_t named)
{
    struct store *st = &w->store;
    uint32_t next = choose_replica(st, named);
    if (next == MUSTER_ANY || next == st->master || !st->at[next].up)
        return false;
    st->at[next].detached = false;
    st->master = next;
    if (st->stale == 0)
        st->address = next;
    muster_redis_set_mode(st->at[next].redis, MUSTER_REDIS_MASTER);
    resync(w);
    return true;
}

/* Former masters discard what they have and follow. False if there was none. */
static bool rejoin(struct muster_world *w)
{
    struct store *st = &w->store;
    bool any = false;
    st->address = st->master;
    for (uint32_t i = 0; i < st->count; i++) {
        if (i == st->master)
            continue;
        any |= st->at[i].detached;
        st->at[i].detached = false;
    }
    for (uint32_t p = 0; p < w->process_count; p++) {
        w->process[p].stays = false;
        if (w->process[p].instance == st->master)
            continue;
        if (w->process[p].running)
            store_disconnect(w, p, 0, w->now + MUSTER_MILLISECOND, w->numbers);
        w->process[p].instance = st->master;
    }
    resync(w);
    return any;
}

/* Remove up to eight keys. False if none matches. */
static bool evict(struct muster_world *w, const char *key)
{
    char pattern[128];
    snprintf(pattern, sizeof pattern, "*%s*", key);
    operate(w, "KEYS", pattern);
    struct muster_flat_value v;
    char name[8][128];
    uint32_t n = 0;
    struct muster_flat_reader r =
        muster_flat_reader_of((struct muster_bytes){w->scratch, SCRATCH / 2});
    if (muster_flat_next(&r, &v) != 0)
        return false;
    for (uint32_t left = v.count; left > 0 && n < 8 && muster_flat_next(&r, &v) == 0; left--)
        snprintf(name[n++], sizeof name[0], "%.*s", (int)v.bytes.size, (const char *)v.bytes.at);
    for (uint32_t i = 0; i < n; i++)
        operate(w, "DEL", name[i]);
    return n > 0;
}

static void lose_reply(struct muster_world *w, const struct muster_entry *e)
{
    uint32_t found[SELECTION_MAX];
    uint32_t n = select_processes(w, &e->who, found);
    for (uint32_t i = 0; i < n; i++) {
        struct connection *c = &w->process[found[i]].to[store_master_of(w, w->store.master)];
        c->lose_reply = true;
        c->lose_by = entry_number(w, e);
    }
}

static bool crash(struct muster_world *w, const struct muster_entry *e)
{
    struct store *st = &w->store;
    if (st->at[st->master].up)
        st->at[st->master].down_by = entry_number(w, e);
    st->at[st->master].up = false;
    st->generation++; /* what is on its way to disk and replicas is lost */
    bool loses = w->scenario->store.persistence != MUSTER_PERSIST_ALWAYS &&
                 has_keys(st->at[st->master].redis);
    return disconnect_all(w, st->master) || loses;
}

/* Replace the keys by those of the last dump. */
static bool restore(struct muster_world *w)
{
    struct store *st = &w->store;
    struct muster_redis *master = st->at[st->master].redis;
    const bool changes = has_keys(master) || st->has_dump;
    const bool breaks = disconnect_all(w, st->master);
    entry_acted(w, st->dump_by);
    muster_redis_restart(master, st->has_dump ? st->dump : NULL);
    resync(w);
    return changes || breaks;
}

/* A crash ends: who is up already, after a restart or another crash that was shorter, stays as it
 * is. A former master comes back with what it had; nobody follows it. */
static void come_back(struct muster_world *w)
{
    struct store *st = &w->store;
    if (!st->at[st->master].up)
        restart(w);
    bool follows = false;
    for (uint32_t i = 0; i < st->count; i++) {
        if (w->scenario->store.masters > 1 && i != st->master)
            continue; /* another store */
        follows |= !st->at[i].up && !st->at[i].detached;
        st->at[i].up = true;
    }
    if (follows) /* it has missed what was written meanwhile */
        resync(w);
}

static uint32_t count_keys(const struct muster_world *w, const struct muster_keyspace *k)
{
    uint64_t now = store_wall_ms(w);
    uint32_t count = 0;
    for (uint32_t n = 1; k && n <= muster_keyspace_last(k); n++) {
        const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
        count += muster_entry_is_key(e) && (!e->expires || now <= e->expires);
    }
    return count;
}

/* Tell what is about to be done to the store. Where that may lose keys, tell how many are left: of
 * a crash those that it has when it is up again. */
static void tell_fault(struct muster_world *w, const struct muster_entry *e)
{
    const struct store *st = &w->store;
    const struct muster_keyspace *left = NULL;
    bool counted = true;
    uint32_t next = e->store.instance;
    char text[64];
    if (e->store.fault == MUSTER_STORE_RESTART || e->store.fault == MUSTER_STORE_CRASH)
        left = kept_by_restart(w);
    else if (e->store.fault == MUSTER_STORE_RESTORE)
        left = st->has_dump ? st->dump : NULL;
    else if (e->store.fault == MUSTER_STORE_FAILOVER && next < st->count)
        left = muster_redis_keyspace(st->at[next].redis);
    else
        counted = e->store.fault == MUSTER_STORE_FLUSHALL;
    bool answers_error = e->store.fault == MUSTER_STORE_ANSWER;
    snprintf(text, sizeof text, "%s%s%s", store_faults[e->store.fault], answers_error ? " " : "",
             answers_error ? e->store.word : "");
    world_say(w, MUSTER_EVENT_STORE, MUSTER_NOBODY, e->store.fault, st->master, count_keys(w, left),
              counted, text);
}

static void dump(struct store *st, uint32_t by)
{
    muster_keyspace_copy(st->dump, muster_redis_keyspace(st->at[st->master].redis));
    st->has_dump = true;
    st->dump_by = by;
}

static bool strike(struct muster_world *w, const struct muster_entry *e)
{
    struct store *st = &w->store;
    bool found = true;
    bool acts = false; /* at once; else code that meets the fault says so */
    const uint32_t number = entry_number(w, e);
    struct muster_redis *master = st->at[st->master].redis;
    tell_fault(w, e);
    switch (e->store.fault) {
    case MUSTER_STORE_FLUSHALL:
        acts = has_keys(master);
        operate(w, "FLUSHALL", NULL);
        break;
    case MUSTER_STORE_CRASH:
        acts = crash(w, e);
        break;
    case MUSTER_STORE_RESTART:
        acts = restart(w);
        break;
    case MUSTER_STORE_FAILOVER:
        acts = failover(w, e);
        break;
    case MUSTER_STORE_REJOIN:
        acts = rejoin(w);
        break;
    case MUSTER_STORE_DUMP:
        dump(st, number);
        break;
    case MUSTER_STORE_RESTORE:
        acts = restore(w);
        break;
    case MUSTER_STORE_ANSWER:
        muster_redis_set_mode(master, muster_redis_mode_that_answers(e->store.word));
        st->at[st->master].answers_by = number;
        break;
    case MUSTER_STORE_SLOW:
        st->slow = e->store.latency;
        st->slowed_by = number;
        break;
    case MUSTER_STORE_RESET:
        acts = reset(w);
        break;
    case MUSTER_STORE_EVICT:
        acts = evict(w, e->store.word);
        break;
    case MUSTER_STORE_LOSE_REPLY:
        lose_reply(w, e);
        break;
    case MUSTER_STORE_FORGET_SCRIPTS:
        acts = muster_redis_has_scripts(master);
        operate(w, "SCRIPT", "FLUSH");
        break;
    case MUSTER_STORE_SET:
        set(w, e);
        acts = true;
        break;
    case MUSTER_STORE_DEMOTE:
        acts = found = demote(w, e->store.instance);
        break;
    case MUSTER_STORE_STALE_ADDRESS:
        st->stale++;
        st->stale_by = number;
        break;
    case MUSTER_STORE_FAULT_COUNT:
        assert(false);
        break;
    }
    entry_acted(w, acts ? number : 0);
    return found;
}

/* Whoever is connected elsewhere stays there until it connects anew. */
static void renew_address(struct store *st)
{
    assert(st->stale > 0);
    if (--st->stale == 0)
        st->address = st->master;
}

static bool let_go(struct muster_world *w, const struct muster_entry *e)
{
    struct store *st = &w->store;
    if (e->store.fault == MUSTER_STORE_ANSWER) {
        muster_redis_set_mode(st->at[st->master].redis, MUSTER_REDIS_MASTER);
        st->at[st->master].answers_by = 0;
    } else if (e->store.fault == MUSTER_STORE_SLOW)
        st->slow = 0;
    else if (e->store.fault == MUSTER_STORE_FAILOVER)
        rejoin(w);
    else if (e->store.fault == MUSTER_STORE_CRASH)
        come_back(w);
    else if (e->store.fault == MUSTER_STORE_STALE_ADDRESS)
        renew_address(st);
    return true;
}

/* A store with several masters has as many stores: each fault is about one at a time. */
static bool each_master(struct muster_world *w, const struct muster_entry *e,
                        bool (*act)(struct muster_world *w, const struct muster_entry *e))
{
    bool found = false;
    const uint32_t masters = w->scenario->store.masters;
    for (uint32_t i = 0; i < masters; i++) {
        if (masters > 1 && e->store.master != MUSTER_ANY && e->store.master != i)
            continue;
        if (masters > 1)
            w->store.master = i;
        found |= act(w, e);
    }
    if (masters > 1)
        w->store.master = 0;
    return found;
}

static bool begin_fault(struct muster_world *w, const struct muster_entry *e,
                        struct entry_state *state)
{
    (void)state;
    return each_master(w, e, strike);
}

static bool replaces_fault(const struct muster_entry *later, const struct muster_entry *earlier)
{
    const enum muster_store_fault fault = later->store.fault;
    bool one = fault == MUSTER_STORE_CRASH || fault == MUSTER_STORE_ANSWER ||
               fault == MUSTER_STORE_SLOW; /* of the others each end undoes its own */
    return one && fault == earlier->store.fault &&
           (later->store.master == MUSTER_ANY || later->store.master == earlier->store.master);
}

static void end_fault(struct muster_world *w, const struct muster_entry *e,
                      struct entry_state *state)
{
    (void)state;
    if (!entry_is_replaced(w, e, MUSTER_NOBODY))
        (void)each_master(w, e, let_go);
}

const struct muster_timeline_verb muster_verb_store = {
    .field = FIELD("store", WORD, "something happens to Redis", .words = store_faults),
    .fields = store_fields,
    .read = read_store,
    .warn = warn_of_store,
    .fault_of = store_kind,
    .begin = begin_fault,
    .end = end_fault,
    .replaces = replaces_fault,
    .idle_of = why_store_fault_is_idle,
};
