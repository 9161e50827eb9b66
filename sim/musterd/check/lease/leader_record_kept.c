/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader's record stands in the store until the leader gives it up or its time is over.
 */
#include "core/coordinator/redis_state.h"
#include "core/legacy_wire/astra_member.h"
#include "sim/musterd/check/store_traffic.h"
#include "sim/scenario.h"
#include "sim/world.h"
#include "sim/world/digest_words.h"
#include "sim/world/observe/open_requests.h"

#define INSTANCES (1 + MUSTER_REPLICAS_MAX)
#define SLACK     (100 * MUSTER_MILLISECOND) /* the store's clock may run on while we count */
#define SCRIPTS   8 /* of a process, on their way to the store; one may be held up for long */

enum record { RECORD_LEASE, RECORD_LOCK, RECORDS }; /* the native one, the legacy lock */

/* A record as it stood when a command was executed there last. */
struct stood {
    bool there;
    bool forgotten;        /* a fault may have changed it, … */
    muster_time forgot_at; /* … no sooner than this */
    uint32_t size;
    char text[MUSTER_RECORD_MAX];
    muster_time since; /* true time; the store has had this very text */
    muster_time until; /* MUSTER_NEVER: for good */
};

/* When the store had a text first. If it comes back, members may have missed what stood there
 * between. */
struct text {
    uint64_t hash;
    muster_time at;
};

struct state {
    struct stood stood[INSTANCES * RECORDS];
    RING(struct text, 128) texts; /* each renewal writes another */
};

/* Only scripts change a record: messages of those on their way, and which record they change. */
struct process {
    uint64_t script[SCRIPTS], scripts;
    uint32_t used; /* the places from here on have always been 0 */
};

/* ---- what stands in the store ---- */

/* at: when it came there if it is new. */
static muster_time first_seen(struct state *s, const struct stood *x, muster_time at)
{
    uint64_t hash = XXH3_64bits(x->text, x->size);
    const uint64_t kept = RING_KEPT(&s->texts);
#pragma GCC unroll 8
    for (uint64_t i = 0; i < kept; i++)
        if (s->texts.at[i].hash == hash)
            return s->texts.at[i].at;
    *RING_ADD(&s->texts) = (struct text){hash, at};
    return at;
}

static void look(const struct muster_world *w, const char *key, struct stood *x, uint32_t instance)
{
    struct muster_bytes value;
    muster_dur left;
    muster_time now = muster_world_now(w), since = x->forgotten ? x->forgot_at : now;
    x->forgotten = false;
    x->there = muster_world_stored(w, instance, key, &value, &left) && value.size < sizeof x->text;
    if (!x->there)
        return;
    x->size = value.size;
    memcpy(x->text, value.at, value.size);
    x->text[value.size] = 0;
    x->until = left > 0 ? now + left : MUSTER_NEVER;
    x->since = first_seen(muster_shared(w), x, since);
}

/* A fault may have changed anything, and the members read it before a script comes. */
static void forget(struct state *s, muster_time now)
{
    for (uint32_t i = 0; i < INSTANCES * RECORDS; i++) {
        struct stood *x = &s->stood[i];
        x->forgot_at = x->forgotten ? x->forgot_at : now;
        x->forgotten = true;
    }
}

/* Date the leader record of every instance. Members may read it on one instance, and send their
 * first script only when a failover has brought it to another. */
static void date_records(const struct muster_world *w)
{
    const struct muster_config *c = muster_check_config(w);
    const struct muster_scenario *scenario = muster_world_scenario(w);
    const struct state *s = muster_shared(w);
    char key[MUSTER_KEY_MAX];
    struct muster_text t = muster_text_in(key, sizeof key);
    if (!c)
        return;
    muster_key(&t, c->cluster, "leader");
    for (uint32_t i = 0; i < scenario->store.masters + scenario->store.replicas; i++) {
        struct stood copy = s->stood[i * RECORDS + RECORD_LEASE]; /* it stays forgotten */
        look(w, key, &copy, i);
    }
}

HANDLER(on_store_fault, void, none)
{
    forget(muster_shared(w), r->time);
    date_records(w);
}

HANDLER_DOES(on_clock_fault, void, none, forget(muster_shared(w), r->time))

HANDLER(on_ended, void, none)
{
    if (muster_check_shows_past(w, r))
        forget(muster_shared(w), r->time);
}

/* ---- whose it is ---- */

/* All 0 if the text is no record. Lives until the next call. */
static const struct muster_leader_record *read_record(struct muster_world *w, const struct stood *x)
{
    static const struct muster_leader_record none = {.released = false};
    const struct muster_leader_record *r =
        muster_check_leader(w, (struct muster_bytes){(const uint8_t *)x->text, x->size});
    return r ? r : &none;
}

static bool belongs_to_another(struct muster_world *w, const struct stood *x, enum record which,
                               const char *name)
{
    if (which == RECORD_LOCK)
        return x->size > 0 && x->size <= MUSTER_NODE_NAME_MAX && strcmp(x->text, name) != 0;
    const struct muster_leader_record *r = read_record(w, x);
    return r->id[0] && !r->released && strcmp(r->id, name) != 0;
}

/* A leader record that has not been renewed for as long as its lease lasts is known to be dead,
 * however long the store keeps it. */
static bool is_dead(struct muster_world *w, const struct stood *x, enum record which,
                    const struct muster_config *c)
{
    const muster_time now = muster_world_now(w);
    return now + SLACK >= x->until ||
           (which == RECORD_LEASE &&
            muster_check_with_drift(c, now - x->since) >=
                muster_check_lease_length(c, read_record(w, x)->pair.attempt));
}

/* ---- scripts ---- */

HANDLER(on_request, struct process, p)
{
    uint64_t ask = r->tag & 0xff;
    uint32_t i = 0;
    if (ask != MUSTER_ASK_SCRIPT && ask != MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_LOCK)
        return;
    while (i < SCRIPTS && p->script[i] != 0)
        i++;
    p->script[i < SCRIPTS ? i : p->scripts++ % SCRIPTS] =
        r->message << 1 | (ask == MUSTER_ASK_SCRIPT ? RECORD_LEASE : RECORD_LOCK);
    if (i == p->used && i < SCRIPTS)
        p->used++;
}

static void judge_script(struct muster_world *w, const struct muster_record *r, enum record which)
{
    const struct muster_config *c = config_of(w, r);
    struct state *s = muster_shared(w);
    struct stood *after = &s->stood[r->executed.instance * RECORDS + which];
    const struct stood before = *after;
    char key[MUSTER_KEY_MAX];
    struct muster_text t = muster_text_in(key, sizeof key);
    if (which == RECORD_LOCK)
        muster_text_add(&t, MUSTER_ASTRA_LEADER);
    else
        muster_key(&t, c->cluster, "leader");
    look(w, key, after, (uint32_t)r->executed.instance);
    if (before.forgotten || !before.there ||
        !belongs_to_another(w, &before, which, name_of(w, r)) || is_dead(w, &before, which, c))
        return;
    muster_judged(w);
    if (!after->there || after->size != before.size ||
        memcmp(after->text, before.text, before.size) != 0)
        muster_violated(w, "a command of %s has %s %s of %s, which had not ended", name_of(w, r),
                        after->there ? "overwritten" : "deleted",
                        which == RECORD_LOCK ? "the legacy lock" : "the leader record",
                        which == RECORD_LOCK ? before.text : read_record(w, &before)->id);
}

HANDLER(on_executed, struct process, p)
{
    for (uint32_t i = 0; i < p->used; i++) {
        if (p->script[i] == 0 || p->script[i] >> 1 != r->message)
            continue;
        if (!muster_world_follows(
                w, (uint32_t)r->executed.instance)) /* a replica changes as its master */
            judge_script(w, r, (enum record)(p->script[i] & 1));
        p->script[i] = 0;
    }
}

static void digest(const void *self, const struct muster_world *w, struct muster_digest *d)
{
    const struct state *s = self;
    const struct muster_scenario *scenario = muster_world_scenario(w);
    const uint32_t instances = scenario->store.masters + scenario->store.replicas;
    struct muster_open_requests open;
    struct muster_sent_requests sent;
    if (!muster_check_config(w)) /* only members of muster have a leader record */
        return;
    digest_memory(d, s->stood, (size_t)instances * RECORDS * sizeof *s->stood);
    digest_memory(d, s->texts.at, RING_KEPT(&s->texts) * sizeof *s->texts.at);
    muster_world_sent_requests(w, &sent);
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        muster_world_open_requests(w, &sent, i, d, &open);
        for (uint32_t k = 0; k < SCRIPTS; k++)
            if (p->script[k] != 0)
                DIGEST_WORDS(d, i, k, muster_open_request_place(&open, p->script[k] >> 1),
                             p->script[k] & 1, p->scripts % SCRIPTS);
    }
}

static const struct muster_on on[] = {
    {EFFECT(REQUEST), on_request},  {EVENT(EXECUTED), on_executed}, {EVENT(STORE), on_store_fault},
    {EVENT(CLOCK), on_clock_fault}, {EVENT(ENDED), on_ended},       {0},
};
static const uint8_t tags[] = {MUSTER_ASK_SCRIPT, MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_LOCK, 0};

const struct muster_property muster_check_leader_record_kept = {
    .name = "leader_record_kept",
    .rule = "no other process changes or deletes a leader's record before it expires",
    .explain =
        "Members acquire, renew and release leadership with compare-and-set scripts (rule R1), "
        "because a read followed by SET or DEL can race, and commands can arrive late. Checked on "
        "the leader record and legacy lock before and after each command, ignoring changes made "
        "by faults. A violation means that a script's comparison is missing or incomplete. That "
        "causes two leaders if Redis is the authority, and a needless campaign with voters.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_clustered,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
    .digest = digest,
};
