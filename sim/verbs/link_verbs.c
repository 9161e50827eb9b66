/* SPDX-License-Identifier: Apache-2.0 */
/* link, reset: how a link behaves, and connections that break. */
#include "sim/document/document_parts.h"
#include "sim/reply_faults.h"
#include "sim/verbs/verb_helpers.h"
#include "sim/world/machines/store_client.h"
#include "sim/world/observe/event_filter.h"

#include <string.h>

/* Which parts of a link an entry speaks of. */
static uint32_t parts_of(const struct muster_doc *node)
{
    static const char *const keys[] = {"latency",   "tail",    "loss",
                                       "duplicate", "reorder", "bandwidth"};
    uint32_t says = 0;
    for (uint32_t i = 0; i < sizeof keys / sizeof *keys; i++)
        says |= muster_field_value(node, keys[i]) ? 1u << i : 0;
    return says;
}

/* Whether an end is a role that one member has. */
static bool is_one(const struct muster_selection *end)
{
    enum muster_select_kind kind = end->at[0].selector.kind;
    return !end->at[0].is_endpoint &&
           (kind == MUSTER_SELECT_LEADER || kind == MUSTER_SELECT_NAMED ||
            kind == MUSTER_SELECT_FOLLOWER || kind == MUSTER_SELECT_ANY ||
            kind == MUSTER_SELECT_SUBJECT || kind == MUSTER_SELECT_SERVICE);
}

/* A link such as leader-store: its ends are found when the entry fires. `link` gets the kinds of
 * the ends, for warnings. */
static bool read_roles(struct loader *l, const struct muster_doc *node,
                       const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_selection *ends = load_link_roles(l, value->text);
    struct muster_endpoint_ref kind[2];
    if (!ends)
        return false;
    for (uint32_t i = 0; i < 2; i++) {
        bool role = !ends[i].at[0].is_endpoint;
        kind[i].kind = role ? MUSTER_AT_MEMBER : ends[i].at[0].endpoint.kind;
        kind[i].index = MUSTER_ANY;
    }
    if (is_one(&ends[0]) && is_one(&ends[1]) &&
        ends[0].at[0].selector.kind == ends[1].at[0].selector.kind &&
        ends[0].at[0].selector.index == ends[1].at[0].selector.index)
        COMPLAIN(l, value->mark, "'%.60s' is no link: both ends are the same", value->text);
    e->link.a = kind[0];
    e->link.b = kind[1];
    e->ends = ends;
    load_link(l, node, &e->link.link);
    return true;
}

static uint32_t read_link(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_entry *e)
{
    e->says = parts_of(node);
    if (muster_doc_expect(value, MUSTER_NODE_SCALAR, "two ends such as n1-store", l->d) != 0 ||
        read_roles(l, node, value, e) ||
        !load_link_ends(l, value->text, value->mark, true, &e->link))
        return 1;
    e->link.link = link_before(l->s, &e->link);
    load_link(l, node, &e->link.link);
    return 1;
}

static void warn_of_link(const struct muster_scenario *s, uint32_t entry,
                         struct muster_diagnostics *d)
{
    lint_link(&s->timeline[entry].link, s->timeline[entry].mark, d);
}

/* The endpoints that an end stands for now, as pairs with those of the other end. A health source
 * talks to its own member only. Returns how many numbers that are. */
static uint32_t find_pairs(struct muster_world *w, const struct muster_entry *e, uint16_t *pairs)
{
    uint16_t a[SIDE_MAX], b[SIDE_MAX];
    struct muster_selected fixed[] = {{.is_endpoint = true, .endpoint = e->link.a},
                                      {.is_endpoint = true, .endpoint = e->link.b}};
    const struct muster_selection fixed_ends[] = {{&fixed[0], 1}, {&fixed[1], 1}};
    const struct muster_selection *ends = e->ends ? e->ends : fixed_ends;
    uint32_t na = select_endpoints(w, &ends[0], a);
    uint32_t nb = select_endpoints(w, &ends[1], b), count = 0;
    const uint32_t sources = endpoint_of_health(w, 0);
    for (uint32_t i = 0; i < na; i++) {
        for (uint32_t j = 0; j < nb; j++) {
            uint32_t low = a[i] < b[j] ? a[i] : b[j], high = a[i] < b[j] ? b[j] : a[i];
            if (low == high || (high >= sources && (low >= w->process_count ||
                                                    w->process[low].member != high - sources)))
                continue;
            pairs[count++] = a[i];
            pairs[count++] = b[j];
        }
    }
    return count;
}

static uint64_t value_of(const struct muster_link_config *c, uint32_t parameter)
{
    const uint64_t values[LINK_PARAMETERS] = {c->loss_ppm,         c->duplicate_ppm,
                                              c->reorder_ppm,      c->latency.min,
                                              c->latency.max,      c->latency.tail_ppm,
                                              c->latency.tail_max, c->bandwidth};
    return values[parameter];
}

static void update_link(struct muster_world *w, uint32_t from, uint32_t to)
{
    const struct muster_link_config usual = network_usual(w, from, to);
    uint64_t v[LINK_PARAMETERS];
    for (uint32_t i = 0; i < LINK_PARAMETERS; i++)
        v[i] = layers_value(*network_layers(w, from, to), i, value_of(&usual, i));
    if (v[LINK_BANDWIDTH] != w->link[way(w, from, to)].bandwidth) /* a new queue */
        w->traffic[way(w, from, to)].busy_until = w->traffic[way(w, to, from)].busy_until = 0;
    w->link[way(w, from, to)] = w->link[way(w, to, from)] = (struct muster_link_config){
        .latency = {v[LINK_LATENCY_MIN], v[LINK_LATENCY_MAX], (uint32_t)v[LINK_TAIL_SHARE],
                    v[LINK_TAIL_MAX]},
        .loss_ppm = (uint32_t)v[LINK_LOSS],
        .duplicate_ppm = (uint32_t)v[LINK_DUPLICATE],
        .reorder_ppm = (uint32_t)v[LINK_REORDER],
        .bandwidth = v[LINK_BANDWIDTH],
    };
}

static bool change_link(struct muster_world *w, const struct muster_entry *e,
                        struct entry_state *state)
{
    static const uint32_t part[LINK_PARAMETERS] = {MUSTER_LINK_LOSS,    MUSTER_LINK_DUPLICATE,
                                                   MUSTER_LINK_REORDER, MUSTER_LINK_LATENCY,
                                                   MUSTER_LINK_LATENCY, MUSTER_LINK_TAIL,
                                                   MUSTER_LINK_TAIL,    MUSTER_LINK_BANDWIDTH};
    uint16_t *pairs = (uint16_t *)(void *)w->scratch;
    const struct muster_latency *latency = &e->link.link.latency;
    entry_remember(w, state, pairs, find_pairs(w, e, pairs));
    for (uint32_t i = 0; i < state->count; i += 2) {
        const uint32_t from = state->found[i], to = state->found[i + 1];
        const struct muster_link_config usual = network_usual(w, from, to);
        for (uint32_t k = 0; k < LINK_PARAMETERS; k++)
            if (e->says & part[k])
                layers_add(w, network_layers(w, from, to), e,
                           (struct setting){k, value_of(&e->link.link, k), value_of(&usual, k),
                                            NULL});
        update_link(w, from, to);
        latency = &w->link[way(w, from, to)].latency;
        if (e->ends)
            world_say(w, MUSTER_EVENT_LINK, MUSTER_NOBODY, from, to, latency->min, latency->max,
                      NULL);
    }
    if (!e->ends)
        world_say(w, MUSTER_EVENT_LINK, MUSTER_NOBODY, e->link.a.index, e->link.b.index,
                  latency->min, latency->max, NULL);
    return !e->ends || state->count > 0;
}

static void restore_link(struct muster_world *w, const struct muster_entry *e,
                         struct entry_state *state)
{
    for (uint32_t i = 0; i < state->count; i += 2) {
        layers_remove(w, network_layers(w, state->found[i], state->found[i + 1]), e);
        update_link(w, state->found[i], state->found[i + 1]);
    }
}

/* ---- whether a change of a link does anything ---- */

enum link_change { NOTHING, CHANCE, TIME }; /* what it is that changes */

static bool is_same_latency(const struct muster_latency *a, const struct muster_latency *b)
{
    return a->min == b->min && a->max == b->max && a->tail_ppm == b->tail_ppm &&
           a->tail_max == b->tail_max;
}

static enum link_change change_of(const struct muster_scenario *s, const struct muster_entry *e)
{
    static const uint32_t chances = MUSTER_LINK_LOSS | MUSTER_LINK_DUPLICATE | MUSTER_LINK_REORDER;
    if (e->ends)
        return (e->says & ~chances) ? TIME : e->says ? CHANCE : NOTHING;
    const struct muster_link_config before = link_before(s, &e->link), *now = &e->link.link;
    if (!is_same_latency(&before.latency, &now->latency) || before.bandwidth != now->bandwidth)
        return TIME;
    bool less = now->loss_ppm < before.loss_ppm || now->duplicate_ppm < before.duplicate_ppm ||
                now->reorder_ppm < before.reorder_ppm;
    bool more = now->loss_ppm > before.loss_ppm || now->duplicate_ppm > before.duplicate_ppm ||
                now->reorder_ppm > before.reorder_ppm;
    return less ? TIME : more ? CHANCE : NOTHING;
}

static const char *why_link_is_idle(const struct muster_scenario *s, const struct muster_entry *e)
{
    const enum link_change change = change_of(s, e);
    if (change == NOTHING)
        return "the link behaves like that without it";
    if (change == CHANCE && link_is_stream(&e->link))
        return "loss, duplicate and reorder do nothing to a stream; only links between nodes "
               "carry datagrams";
    return change == CHANCE ? "no datagram was lost, duplicated or reordered meanwhile"
                            : "nothing was sent over this link meanwhile, or another fault applied";
}

const struct muster_timeline_verb muster_verb_link = {
    .field = FIELD("link", TEXT,
                   "changes a link named by its endpoints, which may be roles as in "
                   "`leader-store`; `for` ends it",
                   .example = "n1-store"),
    .fields = muster_link_fields,
    .read = read_link,
    .warn = warn_of_link,
    .fault = MUSTER_FAULT_LINK,
    .begin = change_link,
    .end = restore_link,
    .idle_of = why_link_is_idle,
};

/* ---- reset ---- */

static const char *const connections[] = {"all", "subscription", NULL};
#define X(id, word, ...) word,
static const char *const replies[] = {MUSTER_REPLY_FAULTS(X) NULL};
#undef X

static const struct muster_field reset_fields[] = {
    FIELD("endpoint", TEXT, "the other end: the `store` or, for programs in virtual time, a node",
          .otherwise = "any"),
    FIELD("connection", WORD,
          "the `subscription` connection can break alone; breaking the command connection breaks "
          "both",
          INTO(muster_entry, reset.connection), .words = connections),
    FIELD("silent", BOOLEAN,
          "drop all traffic without notifying either end, as when a firewall forgets the "
          "connection",
          INTO(muster_entry, reset.silent)),
    FIELD("reply", WORD,
          "with `calls`: only that call's connection is hit, and this becomes of its reply; `for` "
          "ends a silence",
          INTO(muster_entry, reset.reply), .words = replies, .otherwise = "all connections"),
    {0},
};

static void check_reply(struct loader *l, const struct muster_doc *node,
                        const struct muster_entry *e)
{
    static const char *const others[] = {"endpoint", "connection", "silent", "then", "every", NULL};
    const struct muster_mark mark = muster_doc_get(node, "reply")->key_mark;
    if (!muster_host_of(l->s)->stall)
        COMPLAIN(l, mark, "'reply' needs 'process: command' in virtual time");
    else if (!e->filter || !e->filter->calls)
        COMPLAIN(l, mark, "'reply' needs a call, as in 'when: net.sent, calls: SET'");
    for (const struct muster_doc *one = node->first; one; one = one->next)
        if (muster_word_is_one_of(one->key, others) && !muster_doc_is_null(one))
            COMPLAIN(l, one->key_mark, "'reply' hits the connection of one call; remove '%s'",
                     one->key);
}

static uint32_t read_reset(struct loader *l, const struct muster_doc *node,
                           const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_doc *endpoint = muster_field_value(node, "endpoint");
    muster_fields_load(reset_fields, node, e, l->d);
    if (muster_field_value(node, "reply") && l->d->errors == 0) {
        e->reset.reply++; /* past MUSTER_REPLY_ANY */
        check_reply(l, node, e);
    }
    e->reset.endpoint = (struct muster_endpoint_ref){MUSTER_AT_STORE, MUSTER_ANY};
    const uint32_t node_end = endpoint && endpoint->kind == MUSTER_NODE_SCALAR
                                  ? find_member(l->s, endpoint->text)
                                  : MUSTER_ANY;
    if (muster_host_of(l->s)->open && !e->reset.connection && (!endpoint || node_end != MUSTER_ANY))
        e->reset.endpoint = (struct muster_endpoint_ref){MUSTER_AT_MEMBER, node_end};
    else if (endpoint && muster_doc_expect(endpoint, MUSTER_NODE_SCALAR, "'store'", l->d) == 0 &&
             strcmp(endpoint->text, "store") != 0)
        COMPLAIN(l, endpoint->mark,
                 muster_host_of(l->s)->open
                     ? "expected 'store' or the name of a node, not '%.40s'"
                     : "only connections to 'store' last and can be reset, not to '%.40s'",
                 endpoint->text);
    return read_subjects(l, node, value, e);
}

/* For the record. The process itself stands for all of its peers. */
static uint32_t other_end(const struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    if (e->reset.endpoint.kind == MUSTER_AT_STORE)
        return endpoint_of_store(w, w->process[p].instance);
    return e->reset.endpoint.index == MUSTER_ANY ? p : e->reset.endpoint.index;
}

static uint32_t reset(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const struct process *x = &w->process[p];
    if (!x->running)
        return p;
    if (e->reset.reply) { /* the host says when that has an effect */
        (void)w->host->reset(w->outside, p, e);
        return p;
    }
    world_say(w, MUSTER_EVENT_RESET, (uint16_t)p, other_end(w, p, e), e->reset.silent, 0, 0, NULL);
    if (w->outside && w->host->reset && w->host->reset(w->outside, p, e))
        entry_acted(w, entry_number(w, e));
    for (uint32_t i = e->reset.connection == 0 ? 0 : SUBSCRIPTION; i < CONNECTIONS_MAX; i++) {
        if (x->to[i].step == CONNECTION_CLOSED)
            continue;
        entry_acted(w, entry_number(w, e));
        if (e->reset.silent)
            store_silence(w, p, i);
        else
            store_disconnect(w, p, i, w->now, w->numbers);
    }
    return p;
}

static enum muster_fault reset_fault(const struct muster_entry *e)
{
    if (muster_reply_is_held(e->reset.reply))
        return MUSTER_FAULT_NO_REPLY;
    return e->reset.silent ? MUSTER_FAULT_RESET_SILENT : MUSTER_FAULT_RESET;
}

static const char *why_reset_is_idle(const struct muster_scenario *, const struct muster_entry *e)
{
    if (e->reset.reply >= MUSTER_REPLY_COMPLETE)
        return "its call got no reply, or the connection ended before it was idle";
    return e->reset.reply ? "its call got no reply" : "no connection was open";
}

const struct muster_timeline_verb muster_verb_reset = {
    .field = FIELD("reset", WHO, "its connections break"),
    .fields = reset_fields,
    .read = read_reset,
    .fault_of = reset_fault,
    .act = reset,
    .idle_of = why_reset_is_idle,
};
