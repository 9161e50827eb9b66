/* SPDX-License-Identifier: Apache-2.0 */
/* Orders between the members: see order_exchange.h. */
#include "core/node/order_exchange.h"

#include "core/anomalies/apply_orders.h"
#include "core/base/layout.h"
#include "core/coordinator/coordinator_view.h"
#include "core/coordinator/ledger_replication.h"
#include "core/flat.h"
#include "core/node/node_rest.h"
#include "core/orders/orders_text.h"
#include "core/records/store_key.h"

#define ANSWERS_MAX  32 /* the voters come first, and the others wait for their turn */
#define QUESTION_MAX ((UINT64_C(1) << 48) - 1)
#define RECORD_MAX   (32 + MUSTER_ORDERS_LONG_MAX + 16 * (1 + ANSWERS_MAX))

enum { TAG_READ = MUSTER_TAG_PHASE, TAG_WRITE, TAG_WAKE };

struct muster_order_exchange {
    uint64_t requests; /* so far */
    uint64_t tag;      /* of the read or write in flight; 0: none */
    muster_time read_at;
    muster_time waits_until; /* for the first read; 0: the disk has not answered yet */
    bool is_active;
    bool wakes;        /* the write in flight concerns the others now */
    uint64_t shown;    /* own_mark when the keys were last asked for */
    uint64_t question; /* the newest; it is published only while is_asking */
    uint64_t commands; /* of the orders, when that question was made */
    uint64_t epoch;    /* in which this leader waits for answers; 0: it does not */
    bool is_joint;     /* the former voters counted when this member last did not lead */
    uint32_t answered; /* a bit for each voter whose answer to that question was read */
    uint8_t phase_of[MUSTER_MEMBERS_MAX]; /* 1 + its index; 0: unknown */
    struct muster_bytes read;             /* the MGET, which lies behind this struct */
};

/* A member's key. All 0: there is none. */
struct key {
    struct muster_written_order of[MUSTER_ORDER_KINDS];
    uint64_t is_stored, question;
    struct muster_bytes answers;
};

static size_t read_size(const struct muster_place *place)
{
    return (MUSTER_FLAT_HEAD + MUSTER_KEY_MAX) * ((size_t)place->count + 1);
}

size_t node_exchange_size(const struct muster_place *place)
{
    return sizeof(struct muster_order_exchange) + read_size(place);
}

static void put_key(struct muster_flat_writer *w, const struct muster_config *cfg, const char *name,
                    const char *member)
{
    struct muster_store_key key;
    muster_store_key_init(&key, cfg->cluster, name, member);
    muster_store_key_put(&key, w);
}

void node_exchange_init(struct muster_order_exchange *x, const struct muster_config *cfg,
                        const struct muster_place *place)
{
    struct muster_flat_writer w = muster_flat_writer_in(x + 1, read_size(place));
    muster_flat_array(&w, 1 + place->count);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "MGET");
    for (uint32_t i = 0; i < place->count; i++)
        put_key(&w, cfg, "phase", place->names[i]);
    assert(!w.full);
    x->read = muster_flat_written(&w);
}

/* The orders may have changed while the member was down. They can forbid local actions only with
 * the enhanced orchestrator, which therefore waits for the keys, but at most heartbeat_every. */
void node_exchange_start(struct muster_node *n, const struct muster_input *in)
{
    n->exchange->question = in->start.incarnation_low;
    n->exchange->is_active = n->orders.is_awaited = n->cfg.enhanced != NULL;
}

/* 0: unknown. */
static uint64_t identity_of(const struct muster_node *n)
{
    const bool is_redis = n->kind->init == muster_coordinator_redis.init;
    return is_redis ? muster_view_of_redis.members(n->coordinator)->identity : 0;
}

/* A member uses the keys only while it is sure that they are its own cluster's. */
static bool may_use_store(const struct muster_standing *s)
{
    return !s->must_not_write && !s->refused && !s->leaving;
}

/* ---- questions and quorums ---- */

static bool is_asking(const struct muster_node *n)
{
    bool is_open = false;
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        is_open |= muster_orders_is_open(&n->orders, kind);
    return is_open || n->orders.is_lost || n->exchange->epoch != 0;
}

static void renew_question(struct muster_node *n)
{
    n->exchange->question++;
    n->exchange->commands = n->orders.commands;
    n->exchange->answered = 0;
}

static uint64_t own_question(const struct muster_node *n)
{
    return is_asking(n) ? 1 + n->exchange->question % QUESTION_MAX : 0;
}

/* Whether these voters are enough to store an order, or else to include one that has stored it. */
static bool are_enough_of(const struct muster_node *n, enum muster_electorate which,
                          uint32_t voters, bool to_store)
{
    const uint32_t size = muster_electorate_size(&n->place, which);
    const uint32_t storing = muster_config_trusts_store(&n->cfg) ? size : size / 2 + 1;
    uint32_t count = 0;
    for (uint32_t i = 0; i < n->place.voters; i++)
        count += (voters >> i & 1) && muster_electorate_has(&n->place, which, i);
    return to_store ? count >= storing : count > size - storing;
}

static bool are_enough(const struct muster_node *n, uint32_t voters, bool to_store, bool is_joint)
{
    return are_enough_of(n, MUSTER_ELECTORATE_NOW, voters, to_store) &&
           (!is_joint || are_enough_of(n, MUSTER_ELECTORATE_BEFORE, voters, to_store));
}

static uint32_t own_bit(const struct muster_node *n)
{
    return n->place.index < n->place.voters ? UINT32_C(1) << n->place.index : 0;
}

bool node_exchange_catch_up(struct muster_node *n, uint64_t epoch)
{
    struct muster_order_exchange *x = n->exchange;
    uint32_t known = own_bit(n) | (x->epoch == epoch ? x->answered : 0);
    for (uint32_t i = 0; i < n->place.voters; i++) {
        const struct muster_member_view m = n->kind->member(n->coordinator, n->now, i);
        const bool has_left = m.gone && !muster_electorate_has(&n->place, MUSTER_ELECTORATE_NOW, i);
        known |= (uint32_t)((m.backs && !m.has_orders) || has_left) << i;
    }
    if (are_enough(n, known, false, x->is_joint)) {
        x->epoch = 0;
        return true;
    }
    if (x->epoch != epoch)
        renew_question(n);
    x->epoch = epoch;
    return false;
}

/* ---- requests ---- */

static struct muster_effect *add_request(struct muster_node *n, uint8_t kind,
                                         struct muster_effects *out)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_REQUEST);
    e->tag = ++n->exchange->requests << 8 | kind;
    e->request.endpoint = MUSTER_ENDPOINT_STORE;
    e->request.timeout = n->cfg.request_timeout;
    return e;
}

static void write_record(const struct muster_node *n, struct muster_text *t)
{
    const struct muster_phase_config *phases = n->cfg.enhanced ? &n->cfg.enhanced->phases : NULL;
    char initial[MUSTER_NAME_MAX + 2];
    struct muster_text shown = muster_text_in(initial, sizeof initial);
    muster_text_add(&shown, phases ? " " : "");
    muster_text_add(&shown, phases ? phases->phase[phases->initial].name : "");
    muster_text_add_number(t, "P ", identity_of(n));
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++) {
        const struct muster_standing_order *o = &n->orders.of[kind];
        const bool is_initial = kind == MUSTER_ORDER_PHASE && o->version == 0;
        muster_order_write(kind, o->version, is_initial ? initial : o->values, t);
    }
    muster_text_add_number(t, " ", muster_orders_are_stored(&n->orders_file, &n->orders));
    muster_text_add_number(t, " ", own_question(n));
}

static void send_write(struct muster_node *n, const char *record, struct muster_effects *out)
{
    char ttl[24];
    uint8_t room[RECORD_MAX + 2 * MUSTER_KEY_MAX];
    struct muster_text t = muster_text_in(ttl, sizeof ttl);
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_text_add_milliseconds(&t, "", MUSTER_REPLICATION_TTL);
    muster_flat_array(&w, 5);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "SET");
    put_key(&w, &n->cfg, "phase", n->place.names[n->place.index]);
    muster_flat_text(&w, MUSTER_FLAT_BULK, record);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "PX");
    muster_flat_text(&w, MUSTER_FLAT_BULK, ttl);
    assert(!w.full);
    struct muster_effect *e = add_request(n, TAG_WRITE, out);
    muster_effects_data(out, e, room, w.used);
    n->exchange->tag = e->tag;
}

static void send_wake(struct muster_node *n, struct muster_effects *out)
{
    uint8_t room[2 * MUSTER_KEY_MAX];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 3);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "PUBLISH");
    put_key(&w, &n->cfg, "state", NULL);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "P");
    assert(!w.full);
    muster_effects_data(out, add_request(n, TAG_WAKE, out), room, w.used);
}

/* ---- the keys of all members ---- */

struct survey {
    struct key voter[MUSTER_VOTERS_MAX], own;
    struct muster_bytes own_text;
    uint64_t question[ANSWERS_MAX]; /* of the other members */
    uint32_t questions;
};

static struct key read_key(const struct muster_node *n, struct muster_bytes text)
{
    struct key k = {.is_stored = 1};
    uint64_t identity;
    if (!muster_text_equal(muster_text_token(&text), "P") ||
        !muster_text_take_u64(&text, MUSTER_IDENTITY_MAX, &identity) ||
        (identity != 0 && identity_of(n) != 0 && identity != identity_of(n)))
        return (struct key){0};
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        if (!muster_order_read(kind, &text, &k.of[kind]))
            return k;
    if (!muster_text_take_u64(&text, 1, &k.is_stored) ||
        !muster_text_take_u64(&text, QUESTION_MAX, &k.question))
        return (struct key){0};
    k.answers = text;
    return k;
}

/* The own key may have values that a later command of the same version has replaced. */
static void take_key(struct muster_node *n, uint32_t member, struct muster_bytes text,
                     struct survey *s)
{
    if (n->kind->member(n->coordinator, n->now, member).is_foreign)
        return;
    const struct key k = read_key(n, text);
    const bool is_own = member == n->place.index, is_voter = member < n->place.voters;
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        if (k.of[kind].version >= MUSTER_ORDER_FIRST &&
            (!is_own || k.of[kind].version > n->orders.of[kind].version))
            muster_orders_join(&n->orders, kind, k.of[kind].version, k.of[kind].values);
    if (n->cfg.enhanced)
        n->exchange->phase_of[member] =
            (uint8_t)(1 + orders_main_phase(&n->cfg.enhanced->phases,
                                            k.of[MUSTER_ORDER_PHASE].values));
    if (is_voter)
        s->voter[member] = k;
    if (is_own) {
        s->own = k;
        s->own_text = text;
    } else if (k.question != 0 && s->questions < ANSWERS_MAX &&
               (is_voter || !n->kind->member(n->coordinator, n->now, member).gone)) {
        s->question[s->questions++] = k.question;
    }
}

/* A bit for each voter whose key was written after the own question. */
static uint32_t answering_voters(const struct muster_node *n, const struct survey *s)
{
    const uint64_t question = own_question(n);
    uint32_t voters = s->own.question == question && !n->orders.is_lost ? own_bit(n) : 0;
    for (uint32_t i = 0; i < n->place.voters; i++) {
        struct muster_bytes answers = s->voter[i].answers;
        uint64_t answer;
        while (muster_text_take_u64(&answers, QUESTION_MAX, &answer))
            voters |= (uint32_t)(answer == question) << i;
    }
    return voters;
}

/* The bit of the known leader; 0: there is none among the voters. */
static uint32_t leader_bit(struct muster_node *n)
{
    const struct muster_leadership known = node_leadership(n, standing(n));
    for (uint32_t i = 0; i < n->place.voters; i++)
        if (strcmp(n->place.names[i], known.leader) == 0)
            return UINT32_C(1) << i;
    return 0;
}

/* Find out whether the version of one kind is held, and whether its open command can go on. */
static void count_keys(struct muster_node *n, enum muster_order_kind kind, const struct survey *s,
                       uint32_t answering)
{
    const struct muster_standing_order *o = &n->orders.of[kind];
    const bool is_joint = standing(n)->is_joint;
    uint32_t holding = 0, agreeing = 0;
    for (uint32_t i = 0; i < n->place.voters; i++) {
        const struct muster_written_order *its = &s->voter[i].of[kind];
        const bool holds = s->voter[i].is_stored && its->version >= o->version;
        holding |= (uint32_t)holds << i;
        agreeing |= (uint32_t)(holds && muster_text_equal(its->values, o->values)) << i;
    }
    agreeing &= answering;
    const bool is_in_store = s->own.of[kind].version >= o->version;
    if (muster_config_trusts_store(&n->cfg) ? is_in_store : are_enough(n, holding, true, is_joint))
        n->orders.held |= UINT32_C(1) << kind;
    const bool needs_leader = n->orders.own[kind].stage == MUSTER_ORDER_RAISED;
    if (muster_orders_is_open(&n->orders, kind) && are_enough(n, agreeing, true, is_joint) &&
        !(needs_leader && (leader_bit(n) & ~agreeing)))
        muster_orders_agree(&n->orders, kind, n->now, n->cfg.request_timeout);
}

/* Changes whenever the own key must. */
static uint64_t own_mark(struct muster_node *n)
{
    return n->orders.changes << 16 ^ own_question(n) << 3 ^ (uint64_t)n->orders.is_lost << 2 ^
           (uint64_t)standing(n)->is_unproven << 1 ^
           muster_orders_are_stored(&n->orders_file, &n->orders);
}

static void update_own_key(struct muster_node *n, const struct survey *s,
                           struct muster_effects *out)
{
    char record[RECORD_MAX];
    struct muster_text t = muster_text_in(record, sizeof record);
    const bool answers = own_bit(n) != 0 && !n->orders.is_lost && s->questions > 0;
    write_record(n, &t);
    for (uint32_t i = 0; answers && i < s->questions; i++)
        muster_text_add_number(&t, " ", s->question[i]);
    assert(!muster_text_is_cut(&t));
    n->exchange->shown = own_mark(n);
    if (standing(n)->is_unproven || muster_text_equal(s->own_text, record))
        return;
    n->exchange->wakes = is_asking(n) || answers;
    send_write(n, record, out);
}

static void take_keys(struct muster_node *n, struct muster_flat_reader *r,
                      struct muster_effects *out)
{
    struct muster_order_exchange *x = n->exchange;
    struct survey s = {.questions = 0};
    struct muster_flat_value v;
    for (uint32_t i = 0; i < n->place.count && muster_flat_next(r, &v) == 0; i++)
        take_key(n, i, v.bytes, &s);
    n->orders.is_awaited = false;
    const uint32_t answering = is_asking(n) ? answering_voters(n, &s) : 0;
    x->answered |= answering;
    if (n->orders.is_lost && are_enough(n, x->answered, false, standing(n)->is_joint))
        muster_orders_found(&n->orders);
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        count_keys(n, kind, &s, answering);
    update_own_key(n, &s, out);
}

void node_exchange_reply(struct muster_node *n, const struct muster_input *in,
                         struct muster_effects *out)
{
    struct muster_order_exchange *x = n->exchange;
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(in->data);
    if (in->tag != x->tag)
        return;
    x->tag = 0;
    if (in->status != MUSTER_STATUS_OK || muster_flat_next(&r, &v) != 0 ||
        v.type == MUSTER_FLAT_ERROR || !may_use_store(standing(n)))
        return;
    if ((uint8_t)in->tag == TAG_READ)
        take_keys(n, &r, out);
    else if (x->wakes)
        send_wake(n, out);
}

/* ---- time ---- */

void node_exchange_wake(struct muster_node *n)
{
    n->orders_idle = false;
    n->exchange->is_active = true;
    n->exchange->read_at = n->now;
}

void node_exchange_pushed(struct muster_node *n, struct muster_bytes push)
{
    const bool may_wake = push.size > 0 && push.at[push.size - 1] == 'P'; /* for speed */
    if (may_wake && muster_text_equal(node_pushed_text(push), "P"))
        node_exchange_wake(n);
}

bool node_exchange_is_active(const struct muster_node *n)
{
    return n->exchange->is_active;
}

bool node_exchange_is_idle(const struct muster_node *n)
{
    return !n->exchange->is_active && !n->exchange->is_joint;
}

void node_exchange_advance(struct muster_node *n, struct muster_effects *out)
{
    struct muster_order_exchange *x = n->exchange;
    const struct muster_standing *s = standing(n);
    if (!s->leadership_lasts) {
        x->epoch = 0;
        x->is_joint = s->is_joint && !muster_config_trusts_store(&n->cfg);
    }
    x->is_active |= n->self.has_orders || x->epoch != 0;
    if (!x->is_active)
        return;
    if (x->commands != n->orders.commands)
        renew_question(n);
    if (x->waits_until == 0)
        x->waits_until = muster_time_add(n->now, n->cfg.heartbeat_every);
    n->orders.is_awaited &= n->now < x->waits_until;
    if (x->tag != 0 || (n->now < x->read_at && own_mark(n) == x->shown) || !may_use_store(s))
        return;
    struct muster_effect *request = add_request(n, TAG_READ, out);
    request->data = x->read;
    x->tag = request->tag;
    x->shown = own_mark(n);
    const muster_dur often = muster_time_min(n->cfg.poll_every, n->cfg.heartbeat_every);
    x->read_at = muster_time_add(n->now, is_asking(n) ? often : n->cfg.heartbeat_every);
}

/* A read that is overdue waits for something that comes as an input. */
muster_time node_exchange_deadline(const struct muster_node *n)
{
    const struct muster_order_exchange *x = n->exchange;
    const bool waits = n->orders.is_awaited && x->waits_until != 0;
    return muster_time_min(waits ? x->waits_until : MUSTER_NEVER,
                           x->read_at > n->now ? x->read_at : MUSTER_NEVER);
}

/* ---- reports and state ---- */

uint32_t node_exchange_phase_of(const struct muster_node *n, uint32_t member)
{
    const uint32_t known = n->exchange->phase_of[member];
    return known > 0 ? known - 1 : MUSTER_NAME_NONE;
}

static const struct muster_layout muster_order_exchange_layout =
    MUSTER_LAYOUT(struct muster_order_exchange, LEFT_OUT(struct muster_order_exchange, read),
                  KEPT(struct muster_order_exchange, requests, tag, read_at, waits_until, is_active,
                       wakes, shown, question, commands, epoch, is_joint, answered, phase_of));

void node_exchange_state(struct muster_order_exchange *x, struct muster_state *s)
{
    muster_state_add(s, "phases", &muster_order_exchange_layout, x, 1);
}
