/* SPDX-License-Identifier: Apache-2.0 */
/* A coordinator and an orchestrator that share no code with the built-in ones, and have only the
 * required callbacks. */
#include "core/flat.h"
#include "core/node/node.h"
#include "core/notes.h"
#include "core/recovery/policy.h"

#pragma GCC diagnostic ignored "-Wunused-parameter"

/* ---- fixed_leader: the first member leads, with an epoch from a counter in Redis ---- */

enum { TAG_EPOCH = 1 };

struct fixed {
    bool has_left;
    uint64_t epoch; /* 0: it does not lead */
    muster_time due, until;
};

struct fixed_settings {
    uint32_t leaders; /* more than one is a bug that the built-in properties must find */
};

static size_t fixed_size(const struct muster_place *place)
{
    return sizeof(struct fixed);
}

static void fixed_init(void *self, const struct muster_config *c, const struct muster_place *place)
{
    struct fixed_settings settings;
    memcpy(&settings, c->policy_settings, sizeof settings);
    ((struct fixed *)self)->due = place->index < settings.leaders ? 0 : MUSTER_NEVER;
}

static void claim(struct fixed *f, uint16_t note, muster_time now, struct muster_effects *out)
{
    f->due = now + MUSTER_SECOND;
    f->until = now + 5 * MUSTER_SECOND;
    muster_put_note(out, note, f->epoch, 1, f->until);
}

static void fixed_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct fixed *f = self;
    struct muster_flat_reader reader = muster_flat_reader_of(in->data);
    struct muster_flat_value v;
    if (in->kind == MUSTER_IN_START)
        muster_put_note(out, MUSTER_NOTE_JOINED, 0);
    if (in->kind != MUSTER_IN_REPLY || f->has_left)
        return;
    f->due = in->now + MUSTER_SECOND;
    if (muster_flat_next(&reader, &v) != 0 || v.type != MUSTER_FLAT_INTEGER)
        return;
    f->epoch = (uint64_t)v.integer;
    claim(f, MUSTER_NOTE_LEADER_ELECTED, in->now, out);
}

static void fixed_advance(void *self, muster_time now, struct muster_effects *out)
{
    struct fixed *f = self;
    uint8_t room[64];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    if (now < f->due)
        return;
    if (f->epoch) {
        claim(f, MUSTER_NOTE_LEASE_EXTENDED, now, out);
        return;
    }
    muster_flat_array(&w, 2);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "INCR");
    muster_flat_text(&w, MUSTER_FLAT_BULK, "fixed:epoch");
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_REQUEST);
    e->tag = TAG_EPOCH;
    e->request.timeout = MUSTER_SECOND;
    muster_effects_data(out, e, room, w.used);
    f->due = MUSTER_NEVER;
}

static void fixed_leave(void *self, muster_time now, struct muster_effects *out)
{
    struct fixed *f = self;
    if (f->epoch)
        muster_put_note(out, MUSTER_NOTE_LEADER_LOST, f->epoch, 1, MUSTER_LOST_SHUTDOWN);
    *f = (struct fixed){.has_left = true, .due = MUSTER_NEVER};
}

static struct muster_standing fixed_standing(const void *self, muster_time now)
{
    const struct fixed *f = self;
    return (struct muster_standing){.leads = now < f->until,
                                    .leadership_lasts = f->epoch > 0,
                                    .epoch = f->epoch,
                                    .until = f->until,
                                    .refusal = MUSTER_RESULT_SKIPPED_NOT_LEADER,
                                    .joined = true,
                                    .leaving = f->has_left,
                                    .left = f->has_left};
}

static struct muster_member_view fixed_member(const void *self, muster_time now, uint32_t index)
{
    return (struct muster_member_view){.failed_components = MUSTER_COUNT_UNKNOWN};
}

/* clang-format off */
static muster_time fixed_deadline(const void *self) { return ((const struct fixed *)self)->due; }
static bool fixed_owns(const void *self, uint64_t tag) { return tag == TAG_EPOCH; }
static bool no_decision(void *self, struct muster_agreement *ret) { return false; }
static void ignore_vote(void *self, const struct muster_self *vote) {}
static void ignore_epoch(void *self, muster_time now, uint64_t epoch, struct muster_effects *o) {}
static void ignore_stall(void *self, muster_time now) {}
static void ignore_drain(void *self) {}
static void describe(const void *self, struct muster_text *t) { muster_text_add(t, "own=yes"); }

static const struct muster_coordinator_kind fixed_leader = {
    .name = "fixed", .size = fixed_size, .init = fixed_init, .handle = fixed_handle,
    .owns = fixed_owns, .vote = ignore_vote, .heard = ignore_epoch, .stalled = ignore_stall,
    .drain = ignore_drain, .leave = fixed_leave, .advance = fixed_advance,
    .deadline = fixed_deadline, .standing = fixed_standing, .member = fixed_member,
    .decision = no_decision, .describe = describe};

const struct muster_policy fixed_leader_policy = {
    .name = "fixed_leader",
    .settings = (const struct muster_field[]){
        FIELD("leaders", NUMBER, "how many lead", INTO(fixed_settings, leaders), .usual = 1), {0}},
    .parts = &(const struct muster_parts){.coordinator = &fixed_leader}};
/* clang-format on */

/* ---- watcher: reports a failed member once, by an action of the leader ---- */

struct watcher {
    const struct muster_config *config;
    const struct muster_place *place;
    muster_time next;
    uint64_t intent, epoch;
    bool runs, has_run;
};

static size_t watcher_size(const struct muster_config *c, const struct muster_place *place)
{
    return sizeof(struct watcher);
}

static void watcher_init(void *self, const struct muster_config *c,
                         const struct muster_place *place, uint64_t intent_base)
{
    *(struct watcher *)self = (struct watcher){c, place, .intent = intent_base + 1};
}

static bool watcher_poll(void *self, muster_time now)
{
    struct watcher *w = self;
    const bool is_due = now >= w->next;
    w->next = is_due ? now + w->config->recovery.poll_interval : w->next;
    return is_due;
}

static void watcher_cycle(void *self, struct muster_turn *t, const struct muster_sight *sight)
{
    struct watcher *w = self;
    uint8_t room[512];
    struct muster_flat_writer data = muster_flat_writer_in(room, sizeof room);
    uint32_t i = 0;
    while (i < sight->count && sight->status[i].status != MUSTER_IS_FAILED)
        i++;
    const struct muster_authority *may = t->authority;
    if (i == sight->count || w->has_run || !may->leads || may->draining || may->paused)
        return;
    w->runs = w->has_run = true;
    w->epoch = t->authority->epoch;
    muster_put_note(t->out, MUSTER_NOTE_ACTION_STARTED, w->intent, w->epoch,
                    MUSTER_ACTION_SAFE_MODE, i);
    muster_flat_array(&data, 3);
    muster_flat_text(&data, MUSTER_FLAT_BULK, "safe_mode");
    muster_flat_text(&data, MUSTER_FLAT_BULK, w->place->names[i]);
    muster_flat_text(&data, MUSTER_FLAT_BULK, "failed");
    struct muster_effect *e = muster_effects_add(t->out, MUSTER_OUT_ACTION);
    e->tag = w->intent;
    e->action.epoch = w->epoch;
    e->action.attempt = 1;
    e->action.not_after = t->authority->not_after;
    e->action.timeout = 5 * MUSTER_SECOND;
    muster_effects_data(t->out, e, room, data.used);
}

static void watcher_ended(void *self, struct muster_turn *t, const struct muster_input *in)
{
    struct watcher *w = self;
    w->runs = false;
    muster_put_note(t->out, MUSTER_NOTE_ACTION_ENDED, w->intent, w->epoch, in->action.result,
                    MUSTER_ACTION_SAFE_MODE);
}

static void watcher_lost(void *self, struct muster_turn *t)
{
    const struct watcher *w = self;
    if (w->runs)
        muster_effects_add(t->out, MUSTER_OUT_CANCEL)->tag = w->intent;
}

static enum muster_fallback_mode watcher_observe(void *self, struct muster_turn *t,
                                                 const struct muster_sight *sight)
{
    return MUSTER_MODE_PRIMARY;
}

/* clang-format off */
static muster_time sample_at(const void *self) { return ((const struct watcher *)self)->next; }
static bool is_idle(const void *self) { return !((const struct watcher *)self)->runs; }
static bool owns_nothing(const void *self, uint64_t tag) { return false; }
static bool follows(void *self, struct muster_turn *t, enum muster_fallback_mode m) { return true; }
static void ignore_event(void *self, struct muster_turn *t, uint64_t v, struct muster_bytes b) {}
static void ignore_turn(void *self, struct muster_turn *t) {}
static void ignore_disk(void *self, const struct muster_input *in, struct muster_effects *out) {}

static const struct muster_orchestrator_kind watcher = {
    .name = "watcher", .size = watcher_size, .init = watcher_init, .sample_at = sample_at,
    .poll = watcher_poll, .cycle = watcher_cycle, .observe = watcher_observe, .event = ignore_event,
    .ended = watcher_ended, .lost = watcher_lost, .agreed = follows, .drain = ignore_turn,
    .idle = is_idle, .drained = is_idle, .saved = is_idle, .disk = ignore_disk,
    .owns = owns_nothing, .describe = describe};

const struct muster_policy watcher_policy = {
    .name = "watcher", .parts = &(const struct muster_parts){.orchestrator = &watcher}};
/* clang-format on */
