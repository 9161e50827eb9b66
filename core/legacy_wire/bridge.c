/* SPDX-License-Identifier: Apache-2.0 */
/* The coordinator for both wires: see bridge_state.h. */
#include "core/coordinator/coordinator_view.h"
#include "core/legacy_wire/bridge_state.h"

#include "core/legacy_wire/astra_layouts.h"

#include <assert.h>

static_assert((int)MUSTER_ASK_COUNT <= MUSTER_ASTRA_TAG, "tags tell the two wires apart");

static const struct muster_coordinator_kind *const native_kind = &muster_coordinator_redis;

static struct muster_redis_coordinator *native(struct muster_bridge *b)
{
    return (void *)b->native;
}

static const struct muster_redis_coordinator *native_of(const struct muster_bridge *b)
{
    return (const void *)b->native;
}

static size_t size(const struct muster_place *place)
{
    return sizeof(struct muster_bridge) + native_kind->size(place);
}

static void init(void *self, const struct muster_config *cfg, const struct muster_place *place)
{
    struct muster_bridge *b = self;
    native_kind->init(b->native, cfg, place);
    muster_astra_member_init(&b->side, cfg, place, NULL);
}

static uint32_t voters_of(const struct muster_redis_coordinator *c)
{
    return muster_electorate_size(c->place, MUSTER_ELECTORATE_NOW);
}

static void start(struct muster_bridge *b, const struct muster_input *in,
                  struct muster_effects *out)
{
    native_kind->handle(b->native, in, out);
    muster_astra_member_start(&b->side, in);
    native(b)->lease.lock.until = 0;
    muster_put_note(out, MUSTER_NOTE_WIRE_BRIDGE, voters_of(native(b)));
}

/* ---- lock and lease ---- */

/* The number of voters that are known to speak the native wire, with this one. voting: only those
 * whose promise counts. */
static uint32_t count_native_voters(const struct muster_redis_coordinator *c, muster_time now,
                                    bool voting)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->place->voters; i++) {
        const struct muster_member *m = &c->members.at[i];
        bool seen = m->advances > 0 && muster_members_fresh(&c->members, now, i) &&
                    (!voting || muster_member_is_voting(&m->record));
        n += muster_electorate_has(c->place, MUSTER_ELECTORATE_NOW, i) &&
             (i == c->place->index || seen);
    }
    return n;
}

/* True if every voter has published on the native wire since all of them were first seen there, so
 * that none has gone back. A voter that leaves the electorate may still lead by the lock until the
 * change is settled. */
static bool all_voters_are_native(struct muster_bridge *b, muster_time now)
{
    const struct muster_redis_coordinator *c = native(b);
    if (!c->lease.electorate.settled || count_native_voters(c, now, false) < voters_of(c)) {
        b->all_since = 0;
        return false;
    }
    if (b->all_since == 0)
        b->all_since = now;
    for (uint32_t i = 0; i < c->place->voters; i++)
        if (i != c->place->index && muster_electorate_has(c->place, MUSTER_ELECTORATE_NOW, i) &&
            c->members.at[i].advanced_after < b->all_since)
            return false;
    return true;
}

/* True if a campaign waits for the lock, and could succeed. */
static bool is_wanted(const struct muster_bridge *b, muster_time now)
{
    const struct muster_redis_coordinator *c = native_of(b);
    const struct muster_lease *l = &c->lease;
    return !b->settled && c->life == MUSTER_LIFE_ACTIVE && l->lock.wanted &&
           (l->trusts_store || count_native_voters(c, now, true) > voters_of(c) / 2);
}

/* True from a campaign until the lease is released. */
static bool is_needed(const struct muster_bridge *b, muster_time now)
{
    const struct muster_redis_coordinator *c = native_of(b);
    return !b->settled && c->life != MUSTER_LIFE_REFUSED &&
           (is_wanted(b, now) || !muster_lease_is_released(&c->lease));
}

/* When to release a lock that is not needed: after the actions of the lease have stopped. A process
 * that refuses for a twin has no timers to wait for them, so it lets the lock expire. */
static muster_time release_time(const struct muster_redis_coordinator *c, muster_time now)
{
    if (c->life == MUSTER_LIFE_REFUSED)
        return MUSTER_NEVER;
    return muster_time_max(now, muster_lease_actions_end(&c->lease));
}

static void end_lease(struct muster_bridge *b, muster_time now, struct muster_effects *out)
{
    struct muster_redis_coordinator *c = native(b);
    muster_put_note(out, MUSTER_NOTE_ORIGIN_LOCK, false);
    c->lease.lock.until = 0;
    muster_lease_step_down(&c->lease, now, MUSTER_LOST_ORIGIN_LOCK, c->cfg->stop_time, out);
}

static void on_lock_news(struct muster_bridge *b, muster_time now, enum muster_astra_news news,
                         struct muster_effects *out)
{
    struct muster_lease *l = &native(b)->lease;
    const struct muster_astra_lock *lock = &b->side.lock;
    switch (news) {
    case MUSTER_ASTRA_TAKEN:
        muster_put_note(out, MUSTER_NOTE_ORIGIN_LOCK, true, lock->until);
        muster_lease_heard(l, now, lock->taken, out);
        l->lock.until = lock->until;
        break;
    case MUSTER_ASTRA_EXTENDED:
        l->lock.until = lock->until;
        break;
    case MUSTER_ASTRA_LOST:
        end_lease(b, now, out);
        break;
    case MUSTER_ASTRA_RELEASED:
    case MUSTER_ASTRA_SAME:
        break;
    }
    if (b->settled)
        l->lock.until = MUSTER_NEVER;
}

/* A planned switchover hands the lock to the successor, too: a member of the legacy wire does not
 * read the lease's record, and would take a free lock first. */
static void name_successor(struct muster_astra_lock *lock, const struct muster_lease *l)
{
    if (l->state != MUSTER_LEASE_IDLE)
        lock->successor[0] = 0;
    else if (muster_lease_successor(l)[0])
        memcpy(lock->successor, muster_lease_successor(l), sizeof lock->successor);
}

/* True if the lock has the own name, and no member handed it to this one and no twin took it. */
static bool is_left_over(const struct muster_bridge *b)
{
    return native_of(b)->life == MUSTER_LIFE_ACTIVE && b->side.holder == MUSTER_ASTRA_OWN &&
           strcmp(b->side.lock.beside, MUSTER_ASTRA_HANDED) != 0;
}

/* Take, keep or release the lock, as the lease needs it. */
static void update_lock(struct muster_bridge *b, muster_time now, struct muster_effects *out)
{
    struct muster_astra_lock *lock = &b->side.lock;
    if (lock->held)
        name_successor(lock, &native(b)->lease);
    if (lock->held && now >= lock->until) {
        muster_astra_lock_drop(lock, muster_time_add(now, native(b)->cfg->stop_time));
        end_lease(b, now, out);
    } else if (lock->held && !is_needed(b, now)) {
        muster_astra_lock_drop(lock, release_time(native(b), now));
        muster_put_note(out, MUSTER_NOTE_ORIGIN_LOCK, false);
        native(b)->lease.lock.until = b->settled ? MUSTER_NEVER : 0;
    } else if (!lock->held && b->side.read && !lock->must_read && muster_astra_lock_is_idle(lock)) {
        if (is_wanted(b, now) && b->side.holder != MUSTER_ASTRA_OTHER && now >= lock->take_from)
            muster_astra_lock_take(lock);
        else if (is_left_over(b))
            muster_astra_lock_clear(lock);
        b->side.read = false; /* act at most once per poll */
    }
}

/* Rely on the native lease alone once all voters speak the native wire. Its epochs must go on above
 * those of all leaders by the lock, which come from the store's clock. A leader has read that clock
 * with the lock; every other member asks for it now. */
static void settle(struct muster_bridge *b, muster_time now, struct muster_effects *out)
{
    struct muster_redis_coordinator *c = native(b);
    struct muster_astra_member *s = &b->side;
    bool all = !b->settled && all_voters_are_native(b, now);
    if (b->settled || c->life != MUSTER_LIFE_ACTIVE)
        return;
    s->wants_time = all && s->time == 0;
    if (!all)
        s->time = 0; /* ask again next time: the clock goes on */
    if (s->time == 0)
        return;
    if (c->lease.state == MUSTER_LEASE_IDLE)
        muster_lease_heard(&c->lease, now, s->time, out);
    b->settled = s->silent = true;
    c->lease.lock.until = MUSTER_NEVER;
    muster_put_note(out, MUSTER_NOTE_WIRE_SETTLED, voters_of(c));
}

/* ---- inputs ---- */

static bool owns(const void *self, uint64_t tag)
{
    const struct muster_bridge *b = self;
    return muster_astra_member_owns(&b->side, tag) || native_kind->owns(b->native, tag);
}

static void handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct muster_bridge *b = self;
    bool read;
    if (in->kind == MUSTER_IN_START)
        start(b, in, out);
    else if (in->kind == MUSTER_IN_REPLY && muster_astra_member_owns(&b->side, in->tag))
        on_lock_news(b, in->now, muster_astra_member_reply(&b->side, in, &read, out), out);
    else
        native_kind->handle(b->native, in, out);
}

static bool command(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct muster_bridge *b = self;
    return native_kind->command(b->native, in, out);
}

static const struct muster_ledger *ledger(const void *self)
{
    const struct muster_bridge *b = self;
    return native_kind->ledger(b->native);
}

static uint64_t store_ledger(void *self, muster_time now, struct muster_bytes text)
{
    struct muster_bridge *b = self;
    return native_kind->store_ledger(b->native, now, text);
}

static void correct_ledger(void *self, muster_time now, uint64_t epoch, struct muster_bytes text)
{
    struct muster_bridge *b = self;
    native_kind->correct_ledger(b->native, now, epoch, text);
}

static void yield(void *self, muster_time now, struct muster_effects *out)
{
    struct muster_bridge *b = self;
    native_kind->yield(b->native, now, out);
}

static void vote(void *self, const struct muster_self *news)
{
    struct muster_bridge *b = self;
    b->side.self = *news;
    native_kind->vote(b->native, news);
}

static void heard(void *self, muster_time now, uint64_t epoch, struct muster_effects *out)
{
    struct muster_bridge *b = self;
    native_kind->heard(b->native, now, epoch, out);
}

static void stalled(void *self, muster_time now)
{
    struct muster_bridge *b = self;
    native_kind->stalled(b->native, now);
}

static void drain(void *self)
{
    struct muster_bridge *b = self;
    native_kind->drain(b->native);
}

static void leave(void *self, muster_time now, struct muster_effects *out)
{
    struct muster_bridge *b = self;
    if (native(b)->life == MUSTER_LIFE_ACTIVE) /* before that, the lock may belong to a twin */
        muster_astra_member_leave(&b->side, now);
    native_kind->leave(b->native, now, out);
}

/* ---- time ---- */

static bool is_done_with_lock(const struct muster_bridge *b)
{
    return !b->side.lock.held && muster_astra_lock_is_idle(&b->side.lock);
}

static bool is_over(const struct muster_bridge *b)
{
    return native_of(b)->life == MUSTER_LIFE_LEFT && is_done_with_lock(b) &&
           (!b->side.leaving || muster_astra_member_has_left(&b->side));
}

static void advance(void *self, muster_time now, struct muster_effects *out)
{
    struct muster_bridge *b = self;
    if (is_over(b))
        return;
    settle(b, now, out);
    update_lock(b, now, out);
    native_kind->advance(b->native, now, out);
    update_lock(b, now, out); /* again, because the lease may have new wishes */
    if (native_of(b)->life == MUSTER_LIFE_REFUSED && is_done_with_lock(b))
        return; /* vote and health under this name are the twin's */
    b->side.shown_as_leader = native_of(b)->lease.state == MUSTER_LEASE_LEADING;
    muster_astra_member_advance(&b->side, now, out);
}

static muster_time deadline(const void *self)
{
    const struct muster_bridge *b = self;
    if (is_over(b))
        return MUSTER_NEVER;
    return muster_time_min(native_kind->deadline(b->native),
                           muster_astra_member_deadline(&b->side));
}

/* ---- queries ---- */

static struct muster_standing standing(const void *self, muster_time now)
{
    const struct muster_bridge *b = self;
    struct muster_standing s = native_kind->standing(b->native, now);
    s.left = is_over(b);
    return s;
}

static struct muster_member_view member(const void *self, muster_time now, uint32_t index)
{
    const struct muster_bridge *b = self;
    return native_kind->member(b->native, now, index);
}

static bool decision(void *self, struct muster_agreement *ret_agreement)
{
    struct muster_bridge *b = self;
    return native_kind->decision(b->native, ret_agreement);
}

static void describe(const void *self, struct muster_text *t)
{
    const struct muster_bridge *b = self;
    native_kind->describe(b->native, t);
    muster_text_add(t, b->settled          ? " wire=settled"
                       : b->side.lock.held ? " wire=bridge lock=held"
                                           : " wire=bridge lock=no");
}

static struct muster_leadership leadership(const void *self)
{
    const struct muster_bridge *b = self;
    return native_kind->leadership(b->native);
}

static const struct muster_members *member_records(const void *self)
{
    const struct muster_bridge *b = self;
    return muster_view_of_redis.members(b->native);
}

static void votes(const void *self, muster_time now, struct muster_vote *ret_votes)
{
    const struct muster_bridge *b = self;
    muster_view_of_redis.votes(b->native, now, ret_votes);
}

static bool disk_fails(const void *self, uint32_t voter)
{
    const struct muster_bridge *b = self;
    return muster_view_of_redis.disk_fails(b->native, voter);
}

const struct muster_coordinator_view muster_view_of_bridge = {member_records, votes,
                                                              .disk_fails = disk_fails};

const struct muster_coordinator_kind muster_coordinator_bridge = {
    .name = "redis",
    .size = size,
    .init = init,
    .handle = handle,
    .owns = owns,
    .command = command,
    .ledger = ledger,
    .store_ledger = store_ledger,
    .correct_ledger = correct_ledger,
    .yield = yield,
    .vote = vote,
    .heard = heard,
    .stalled = stalled,
    .drain = drain,
    .leave = leave,
    .advance = advance,
    .deadline = deadline,
    .standing = standing,
    .member = member,
    .decision = decision,
    .describe = describe,
    .state = muster_bridge_state,
    .leadership = leadership,
};
