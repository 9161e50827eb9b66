/* SPDX-License-Identifier: Apache-2.0 */
/* The cluster's phase: see phase_exchange.h. */
#include "core/node/phase_exchange.h"

#include "core/anomalies/cluster_phase.h"
#include "core/base/layout.h"
#include "core/coordinator/coordinator_view.h"
#include "core/coordinator/ledger_replication.h"
#include "core/flat.h"
#include "core/node/node_rest.h"
#include "core/records/store_key.h"

#define RECORD_MAX (32 + MUSTER_ORDERS_TEXT_MAX)

enum { TAG_READ = MUSTER_TAG_PHASE, TAG_WRITE, TAG_WAKE };

struct phase_mark {
    uint64_t version;
    uint32_t phases;
};

struct muster_phase_exchange {
    uint64_t requests; /* so far */
    uint64_t tag;      /* of the read or write in flight; 0: none */
    muster_time read_at;
    muster_time waits_until; /* for the first read; 0: the disk has not answered yet */
    /* The own phase when the keys were last asked for, in the write in flight, and in the store. */
    struct phase_mark asked, written, stored;
    bool has_majority; /* the last read had the keys of a majority of the voters */
    bool is_news;      /* no key had the version that is being written */
    uint8_t phase_of[MUSTER_MEMBERS_MAX]; /* 1 + its index; 0: unknown */
    struct muster_bytes read;             /* the MGET, which lies behind this struct */
};

static size_t read_size(const struct muster_place *place)
{
    return (MUSTER_FLAT_HEAD + MUSTER_KEY_MAX) * ((size_t)place->count + 1);
}

size_t node_phase_size(const struct muster_place *place)
{
    return sizeof(struct muster_phase_exchange) + read_size(place);
}

static void put_key(struct muster_flat_writer *w, const struct muster_config *cfg, const char *name,
                    const char *member)
{
    struct muster_store_key key;
    muster_store_key_init(&key, cfg->cluster, name, member);
    muster_store_key_put(&key, w);
}

void node_phase_init(struct muster_phase_exchange *x, const struct muster_config *cfg,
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

static struct muster_enhanced_recovery *recovery_of(const struct muster_node *n)
{
    return n->orchestrator;
}

void node_phase_start(struct muster_node *n)
{
    recovery_of(n)->shares_phase = recovery_of(n)->awaits_phase = true;
}

static struct phase_mark own_mark(const struct muster_node *n)
{
    const struct muster_orders *o = &recovery_of(n)->orders;
    return (struct phase_mark){o->phase_version, o->phases};
}

static bool is_own(const struct muster_node *n, struct phase_mark mark)
{
    return mark.version == own_mark(n).version && mark.phases == own_mark(n).phases;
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

/* ---- requests ---- */

static struct muster_effect *add_request(struct muster_node *n, uint8_t kind,
                                         struct muster_effects *out)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_REQUEST);
    e->tag = ++n->phases->requests << 8 | kind;
    e->request.endpoint = MUSTER_ENDPOINT_STORE;
    e->request.timeout = n->cfg.request_timeout;
    return e;
}

static void write_record(const struct muster_node *n, struct muster_text *t)
{
    const struct muster_enhanced_recovery *e = recovery_of(n);
    struct muster_orders shown = e->orders;
    shown.phase = e->phase.current;
    shown.phases |= UINT32_C(1) << shown.phase;
    muster_text_add_number(t, "P ", identity_of(n));
    muster_orders_write_phase(&shown, &e->cfg->phases, t);
    assert(!muster_text_is_cut(t));
}

static void send_write(struct muster_node *n, const char *record, struct muster_effects *out)
{
    struct muster_orders *o = &recovery_of(n)->orders;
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
    n->phases->tag = e->tag;
    n->phases->written = own_mark(n);
    o->phases_sent |= o->phase_pending ? o->phases : 0;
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

/* ---- replies ---- */

/* The keys of all members, taken together. */
struct survey {
    struct muster_orders newest; /* with the phases of all keys that have its version */
    uint64_t unknown_version;    /* the highest with a phase that this config lacks */
    uint32_t voters;             /* that have a key */
    struct muster_bytes own;
};

static void take_record(struct muster_node *n, uint32_t member, struct muster_bytes text,
                        struct survey *s)
{
    struct muster_orders o = {0};
    uint64_t identity;
    if (!muster_text_equal(muster_text_token(&text), "P") ||
        !muster_text_take_u64(&text, MUSTER_IDENTITY_MAX, &identity) ||
        (identity != 0 && identity_of(n) != 0 && identity != identity_of(n)))
        return;
    if (!muster_orders_read_phase(&o, &n->cfg.enhanced->phases, &text) || o.phases == 0) {
        s->unknown_version = muster_time_max(s->unknown_version, o.phase_version);
        return;
    }
    n->phases->phase_of[member] = (uint8_t)(1 + o.phase);
    s->voters += muster_electorate_has(&n->place, MUSTER_ELECTORATE_NOW, member);
    if (o.phase_version == s->newest.phase_version)
        o.phases |= s->newest.phases;
    if (o.phase_version >= muster_time_max(s->newest.phase_version, MUSTER_PHASE_VERSION_FIRST))
        s->newest = o;
}

static void on_stored(struct muster_node *n, struct phase_mark mark)
{
    n->phases->stored = mark;
    if (n->phases->has_majority && is_own(n, mark))
        muster_phase_confirm(recovery_of(n));
}

/* Returns whether the own key holds the present record, which it writes into `room`. */
static bool check_own_key(struct muster_node *n, struct muster_bytes own, char room[RECORD_MAX])
{
    struct muster_text t = muster_text_in(room, RECORD_MAX);
    write_record(n, &t);
    if (!muster_text_equal(own, room))
        return false;
    on_stored(n, own_mark(n));
    return true;
}

static void take_keys(struct muster_node *n, struct muster_flat_reader *r,
                      struct muster_effects *out)
{
    struct muster_phase_exchange *x = n->phases;
    struct muster_enhanced_recovery *e = recovery_of(n);
    struct survey s = {0};
    struct muster_flat_value v;
    char record[RECORD_MAX];
    const bool had_majority = x->has_majority || e->orders.phases_sent == 0;
    memset(x->phase_of, 0, sizeof x->phase_of);
    for (uint32_t i = 0; i < n->place.count && muster_flat_next(r, &v) == 0; i++) {
        take_record(n, i, v.bytes, &s);
        s.own = i == n->place.index ? v.bytes : s.own;
    }
    x->has_majority = s.voters > muster_electorate_size(&n->place, MUSTER_ELECTORATE_NOW) / 2;
    /* The reply to a write may have been lost, or have come to an earlier life. The others have
     * seen that order, so a higher version replaces it. */
    if (e->orders.phase_pending && had_majority)
        (void)check_own_key(n, s.own, record);
    muster_phase_heard(e, &s.newest, out);
    if (s.unknown_version >= MUSTER_PHASE_VERSION_FIRST)
        muster_phase_not_understood(e, s.unknown_version, out);
    muster_phase_end_wait(e, n->now);
    x->asked = own_mark(n);
    x->is_news = e->orders.phase_version > s.newest.phase_version;
    if (!check_own_key(n, s.own, record))
        send_write(n, record, out);
}

void node_phase_reply(struct muster_node *n, const struct muster_input *in,
                      struct muster_effects *out)
{
    struct muster_phase_exchange *x = n->phases;
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(in->data);
    if (in->tag != x->tag)
        return;
    x->tag = 0;
    if (in->status != MUSTER_STATUS_OK || muster_flat_next(&r, &v) != 0 ||
        v.type == MUSTER_FLAT_ERROR || !may_use_store(standing(n)))
        return;
    if ((uint8_t)in->tag == TAG_READ) {
        take_keys(n, &r, out);
        return;
    }
    on_stored(n, x->written);
    if (x->is_news)
        send_wake(n, out);
}

void node_phase_pushed(struct muster_node *n, struct muster_bytes text)
{
    if (muster_text_equal(text, "P"))
        n->phases->read_at = n->now;
}

/* ---- time ---- */

void node_phase_tick(struct muster_node *n)
{
    const muster_time until = n->phases->waits_until;
    if (!recovery_of(n)->awaits_phase || until == 0 || n->now < until)
        return;
    muster_phase_end_wait(recovery_of(n), n->now);
    n->sample_at = n->now;
}

void node_phase_advance(struct muster_node *n, struct muster_effects *out)
{
    struct muster_phase_exchange *x = n->phases;
    struct muster_enhanced_recovery *e = recovery_of(n);
    if (!e->orders_file.read)
        return;
    if (x->waits_until == 0)
        x->waits_until = muster_time_add(n->now, n->cfg.heartbeat_every);
    if (x->tag != 0 || (n->now < x->read_at && is_own(n, x->asked)) || !may_use_store(standing(n)))
        return;
    struct muster_effect *request = add_request(n, TAG_READ, out);
    request->data = x->read;
    x->tag = request->tag;
    x->asked = own_mark(n);
    x->read_at = muster_time_add(n->now, n->cfg.heartbeat_every);
}

/* A read that is overdue waits for something that comes as an input. */
muster_time node_phase_deadline(const struct muster_node *n)
{
    const struct muster_phase_exchange *x = n->phases;
    const bool waits = recovery_of(n)->awaits_phase && x->waits_until != 0;
    return muster_time_min(waits ? x->waits_until : MUSTER_NEVER,
                           x->read_at > n->now ? x->read_at : MUSTER_NEVER);
}

/* ---- reports and state ---- */

bool node_phase_is_published(const struct muster_node *n)
{
    return is_own(n, n->phases->stored);
}

uint32_t node_phase_of(const struct muster_node *n, uint32_t member)
{
    const uint32_t known = n->phases->phase_of[member];
    return known > 0 ? known - 1 : MUSTER_NAME_NONE;
}

static const struct muster_layout phase_mark_layout =
    MUSTER_LAYOUT(struct phase_mark, KEPT(struct phase_mark, version, phases));

static const struct muster_layout muster_phase_exchange_layout =
    MUSTER_LAYOUT(struct muster_phase_exchange, LEFT_OUT(struct muster_phase_exchange, read),
                  KEPT(struct muster_phase_exchange, requests, tag, read_at, waits_until,
                       has_majority, is_news, phase_of),
                  PART(struct muster_phase_exchange, asked, phase_mark_layout),
                  PART(struct muster_phase_exchange, written, phase_mark_layout),
                  PART(struct muster_phase_exchange, stored, phase_mark_layout));

void node_phase_state(struct muster_phase_exchange *x, struct muster_state *s)
{
    muster_state_add(s, "phases", &muster_phase_exchange_layout, x, 1);
}
