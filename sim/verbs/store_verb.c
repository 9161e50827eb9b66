/* SPDX-License-Identifier: Apache-2.0 */
/* store: crash, failover, loss, errors, and how the store comes back. */
#include "sim/verbs/verb_helpers.h"
#include "sim/world/machines/store_backend.h"

#define X(id, name, what) name,
static const char *const store_faults[] = {MUSTER_STORE_FAULTS(X) NULL};
#undef X
static const char *const answers[] = {"READONLY", "LOADING",    "MASTERDOWN", "MISCONF",
                                      "OOM",      "BUSY",       "NOREPLICAS", "NOAUTH",
                                      "NOPERM",   "UNKILLABLE", "MOVED",      "ASK",
                                      NULL};

/* ---- reading ---- */

static const struct muster_field store_fields[] = {
    FIELD("replica", NUMBER,
          "with `failover` and `demote`: the one that is promoted; with `crash` and `restart`: "
          "the one that is hit instead of the master",
          .least = 1, .most = MUSTER_REPLICAS_MAX,
          .otherwise = "the first that follows; `crash`, `restart`: none"),
    FIELD("master", NUMBER, "the affected master, if there are several", .least = 1,
          .most = MUSTER_MASTERS_MAX, .otherwise = "all"),
    FIELD("stay", WHO, "with `failover`: who keeps the old master"),
    FIELD("error", WORD, "with `answer`: the error", .words = answers),
    FIELD("key", TEXT,
          "with `set`: the key; with `evict`: a part of its name, or a pattern for one"),
    FIELD("value", TEXT, "with `set`: what is written"),
    FIELD("latency", TIME, "with `slow`: of every command", INTO(muster_entry, store.latency),
          .otherwise = "required"),
    FIELD("on", WHO,
          "with `answer`, `slow`, `reset` and `lose_reply`: the affected clients; `of` does as "
          "well, where the entry waits for no event",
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
    e->store.instance = MUSTER_ANY;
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
    if (key && muster_doc_expect(key, MUSTER_NODE_SCALAR, "a key of the store", l->d) == 0 &&
        fault != MUSTER_STORE_ANSWER)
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
    const bool names_replica = e->store.instance != MUSTER_ANY;
    if (names_replica && s->store.replicas == 0)
        WARN(d, e->mark, "'replica' is ignored; give the scenario store: {replicas: 1}");
    if (e->store.fault != MUSTER_STORE_FAILOVER || (e->count == 1 && !e->whenever) || e->optional)
        return;
    if (names_replica)
        WARN(d, e->mark, "repeating a 'failover' to one replica does nothing; remove 'replica'");
    else if (e->lasts == 0 && !has_fault(s, MUSTER_STORE_REJOIN) &&
             (e->whenever || e->count > s->store.replicas))
        WARN(d, e->mark,
             "this 'failover' runs out of replicas; add 'for', so that the old master rejoins");
}

/* ---- doing ---- */

static bool begin_fault(struct muster_world *w, const struct muster_entry *e,
                        struct entry_state *)
{
    return store_entry_begin(w, e);
}

static void end_fault(struct muster_world *w, const struct muster_entry *e,
                      struct entry_state *)
{
    store_entry_end(w, e);
}

const struct muster_timeline_verb muster_verb_store = {
    .field = FIELD("store", WORD, "injects a Redis fault", .words = store_faults),
    .fields = store_fields,
    .read = read_store,
    .warn = warn_of_store,
    .fault_of = store_kind,
    .begin = begin_fault,
    .end = end_fault,
    .idle_of = why_store_fault_is_idle,
};
