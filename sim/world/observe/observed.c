/* SPDX-License-Identifier: Apache-2.0 */
/* Facts about each process that several properties need: see observed.h. */
#include "sim/world/observe/observed.h"

#include "sim/process.h"

#include <string.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

void muster_observed_init(struct muster_observed *o)
{
    *o = (struct muster_observed){.led_since = MUSTER_NEVER};
}

/* ---- leadership ---- */

static bool is_valid(const struct muster_observed *o, const struct muster_world *w,
                     uint32_t process)
{
    return o->claims && muster_world_clock(w, process) < o->until;
}

static muster_time valid_until(const struct muster_observed *o, const struct muster_world *w,
                               uint32_t process)
{
    if (!o->claims)
        return 0;
    muster_dur ago = muster_time_since(muster_world_clock(w, process), o->until);
    return muster_time_since(muster_world_now(w), ago);
}

static void claim(struct muster_observed *o, const struct muster_world *w,
                  const struct muster_record *r)
{
    if (!is_valid(o, w, r->process))
        o->led_since = MUSTER_NEVER;
    o->led_until = muster_time_max(o->led_until, valid_until(o, w, r->process));
    o->claims = true;
    o->epoch =
        r->leader_elected.epoch; /* the first three arguments of lease_extended are the same */
    o->attempt = r->leader_elected.attempt;
    o->until = r->leader_elected.until;
    o->led_since =
        is_valid(o, w, r->process) ? muster_time_min(o->led_since, r->time) : MUSTER_NEVER;
}

static void end_claim(struct muster_observed *o, const struct muster_world *w, uint32_t process)
{
    o->led_until = muster_time_max(o->led_until, valid_until(o, w, process));
    o->claims = false;
    o->led_since = MUSTER_NEVER;
}

/* ---- actions ---- */

/* Find the entry of an action, or a free one; null if there is none. */
static struct muster_open_action *place_of(struct muster_observed *o, uint64_t intent)
{
    struct muster_open_action *free = NULL;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        if (o->open[i].intent == intent)
            return &o->open[i];
        if (o->open[i].intent == 0)
            free = &o->open[i];
    }
    return free;
}

static void open_action(struct muster_observed *o, const struct muster_record *r)
{
    struct muster_open_action *place = place_of(o, r->action_started.intent);
    if (place) /* action_prepared has the same integers */
        *place = (struct muster_open_action){.intent = r->action_started.intent,
                                             .epoch = r->action_started.epoch,
                                             .action = r->action_started.action,
                                             .subject = r->action_started.subject,
                                             .started = r->kind == NOTE(ACTION_STARTED),
                                             .since = r->time};
}

static void verify_action(struct muster_observed *o, uint64_t intent, uint64_t result)
{
    struct muster_open_action *place = place_of(o, intent);
    if (place && place->intent == intent)
        place->being_verified = result == MUSTER_RESULT_SUCCESS;
}

static void end_action(struct muster_observed *o, const struct muster_record *r)
{
    struct muster_open_action *place = place_of(o, r->action_ended.intent);
    if (place)
        place->intent = 0;
    o->last_end = r->time;
}

/* ---- lives ---- */

static void begin_life(struct muster_observed *o, muster_time now)
{
    o->up_since = now;
    o->joined = 0;
    o->paused = o->drains = o->refuses = o->yields = false;
}

void muster_observe(struct muster_observed *o, const struct muster_world *w,
                    const struct muster_record *r)
{
    switch (r->kind) {
    case NOTE(LEADER_ELECTED):
    case NOTE(LEASE_EXTENDED):
        claim(o, w, r);
        break;
    case MUSTER_EVENT_RESTART:
        begin_life(o, r->time);
        /* fallthrough */
    case MUSTER_EVENT_CRASH:
        memset(o->open, 0, sizeof o->open);
        o->last_end = 0;
        /* fallthrough */
    case NOTE(LEADER_LOST):
    case NOTE(STOPPED):
        end_claim(o, w, r->process);
        break;
    case MUSTER_EVENT_PAUSE:
        o->paused = true;
        break;
    case MUSTER_EVENT_RESUME:
        o->paused = false;
        o->up_since = r->time;
        break;
    case NOTE(JOINED):
        o->joined = r->time + 1;
        break;
    case NOTE(DRAINING):
        o->drains = true;
        break;
    case NOTE(DUPLICATE_ID):
        o->refuses = true;
        break;
    case NOTE(FOREIGN_CLUSTER):
        o->yields |= r->foreign_cluster.refuses != 0;
        break;
    case NOTE(WRONG_CLUSTER):
        o->yields = true;
        break;
    case NOTE(PAUSE_ASKED):
        if (r->pause_asked.on) { /* a resume counts only when it is durable */
            o->pauses = true;
            o->pause_at = r->time;
        }
        break;
    case NOTE(PAUSE_DURABLE):
        o->pauses = r->pause_durable.on;
        o->pause_at = o->resumed_at = r->time;
        break;
    case NOTE(ACTION_PREPARED):
    case NOTE(ACTION_STARTED):
        open_action(o, r);
        break;
    case NOTE(ACTION_ENDED):
        end_action(o, r);
        break;
    case MUSTER_EVENT_INPUT + MUSTER_IN_ACTION:
        verify_action(o, r->tag, r->in_action.result);
        break;
    case NOTE(DELEGATION_ENDED):
        verify_action(o, r->delegation_ended.intent, r->delegation_ended.result);
        break;
    default:
        break;
    }
}

/* ---- questions ---- */

bool muster_leads(const struct muster_world *w, uint32_t process)
{
    return is_valid(muster_world_observed(w, process), w, process);
}

muster_time muster_led_until(const struct muster_world *w, uint32_t process)
{
    const struct muster_observed *o = muster_world_observed(w, process);
    return muster_time_max(o->led_until, valid_until(o, w, process));
}

bool muster_is_up(const struct muster_world *w, uint32_t process)
{
    const struct muster_observed *o = muster_world_observed(w, process);
    return muster_world_running(w, process) && !o->paused && !o->yields;
}
