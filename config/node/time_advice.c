/* SPDX-License-Identifier: Apache-2.0 */
/* Advice on the times of a lease: see time_advice.h. */
#include "config/node/time_advice.h"

#include "core/base/lease_times.h"

#include <string.h>

/* The times that are derived where they are not given, those first that people set by mistake. */
static const struct ordered_time {
    const char *key;
    uint32_t bit;     /* of those that follow from lease_ttl; else 0 */
    muster_dur usual; /* where nothing derives it; 0: muster_config_finish does */
    size_t at;        /* in struct muster_config */
} times[] = {
    {"renew_deadline", MUSTER_TIME_RENEW_DEADLINE, 10 * MUSTER_SECOND,
     offsetof(struct muster_config, renew_deadline)},
    {"poll_every", MUSTER_TIME_POLL_EVERY, 1500 * MUSTER_MILLISECOND,
     offsetof(struct muster_config, poll_every)},
    {"renew_every", MUSTER_TIME_RENEW_EVERY, 3 * MUSTER_SECOND,
     offsetof(struct muster_config, renew_every)},
    {"request_timeout", MUSTER_TIME_REQUEST_TIMEOUT, MUSTER_SECOND,
     offsetof(struct muster_config, request_timeout)},
    {"jitter", 0, 0, offsetof(struct muster_config, jitter)},
    {"confirm_timeout", 0, 0, offsetof(struct muster_config, confirm_timeout)},
    {"margin", 0, 0, offsetof(struct muster_config, margin)},
    {"stop_time", 0, 100 * MUSTER_MILLISECOND, offsetof(struct muster_config, stop_time)},
    {"stop_timeout", 0, 0, offsetof(struct muster_config, duty.stop_timeout)},
};
#define TIMES (sizeof times / sizeof times[0])

static muster_dur *time_in(struct muster_config *c, const struct ordered_time *t)
{
    return (muster_dur *)((uint8_t *)c + t->at);
}

static uint32_t given_in(const struct muster_doc *mapping)
{
    uint32_t given = 0;
    for (size_t i = 0; i < TIMES; i++)
        given |= muster_field_value(mapping, times[i].key) ? times[i].bit : 0;
    return given;
}

static void derive(struct muster_config *c, uint32_t given)
{
    muster_lease_times_follow(c, given);
    muster_config_finish(c);
}

void muster_times_derive(struct muster_config *c, const struct muster_doc *mapping)
{
    derive(c, given_in(mapping));
}

bool muster_time_is_ordered(const char *key)
{
    for (size_t i = 0; i < TIMES; i++)
        if (strcmp(times[i].key, key) == 0)
            return true;
    return false;
}

/* Whether muster_config_check has no complaint about the order of the times. */
static bool fit(const struct muster_config *c)
{
    char text[256];
    const char *key;
    for (uint32_t skip = 0; (key = muster_config_check(c, skip, text, sizeof text)); skip++)
        if (muster_time_is_ordered(key))
            return false;
    return true;
}

bool muster_time_advise(const struct muster_config *said, const struct muster_doc *mapping,
                        struct muster_time_advice *ret_advice)
{
    const uint32_t given = given_in(mapping);
    struct muster_config c;
    for (size_t i = 0; i < TIMES; i++) {
        if (!muster_field_value(mapping, times[i].key))
            continue;
        c = *said;
        const muster_dur before = *time_in(&c, &times[i]);
        *time_in(&c, &times[i]) = times[i].usual;
        derive(&c, given & ~times[i].bit);
        *ret_advice = (struct muster_time_advice){times[i].key, before, *time_in(&c, &times[i])};
        if (fit(&c))
            return true;
    }
    for (muster_dur ttl = said->lease_ttl; ttl > 0 && ttl <= MUSTER_INTEGER_MAX / 2; ttl *= 2) {
        c = *said;
        c.lease_ttl = 2 * ttl;
        derive(&c, given);
        *ret_advice = (struct muster_time_advice){"lease_ttl", said->lease_ttl, 2 * ttl};
        if (fit(&c))
            return true;
    }
    return false;
}

/* ---- heartbeats ---- */

#define FALSE_STORM "healthy members can look silent, and stop recovery as a storm"

/* Warn of a time that does not suit heartbeat_every, at the key of the latter. A time that is given
 * may be meant, and gets only a note, at its own key. */
static void warn_of_time(const struct muster_doc *mapping, const char *key, muster_dur is,
                         const char *harm, muster_dur works, struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_doc_get(mapping, key);
    const enum muster_severity severity = node ? MUSTER_SEVERITY_NOTE : MUSTER_SEVERITY_WARNING;
    char room[256];
    struct muster_text t = muster_text_in(room, sizeof room);
    if (!node)
        node = muster_doc_get(mapping, "heartbeat_every");
    if (!node)
        return;
    muster_text_add_duration(&t, is);
    muster_text_add(&t, " and this 'heartbeat_every', ");
    muster_text_add(&t, harm);
    muster_text_add(&t, "; ");
    muster_text_add_duration(&t, works);
    muster_complain(d, severity, node->key_mark, "with a '%s' of %s works", key, room);
}

static bool has_heartbeats(const struct muster_config *c)
{
    return !c->local && c->wire == MUSTER_WIRE_NATIVE;
}

/* A vote is fresh for three heartbeats, counted from the poll before the one that showed it. It
 * must last until the poll after that one. */
static bool do_votes_go_stale(const struct muster_config *c)
{
    return 2 * c->poll_every > 3 * c->heartbeat_every;
}

static bool do_votes_expire(const struct muster_config *c)
{
    return c->vote_ttl <= c->heartbeat_every;
}

void muster_times_warn_of_votes(const struct muster_config *c, const struct muster_doc *mapping,
                                struct muster_diagnostics *d)
{
    if (!has_heartbeats(c))
        return;
    if (do_votes_go_stale(c))
        warn_of_time(mapping, "poll_every", c->poll_every,
                     "votes go stale between two polls, and the leader loses its quorum",
                     c->heartbeat_every, d);
    if (do_votes_expire(c))
        warn_of_time(mapping, "vote_ttl", c->vote_ttl, "votes expire between two heartbeats",
                     2 * c->heartbeat_every, d);
}

void muster_times_warn_of_storms(const struct muster_config *c, const struct muster_doc *mapping,
                                 struct muster_diagnostics *d)
{
    if (!has_heartbeats(c))
        return;
    if (c->vote_ttl / 2 < c->heartbeat_every && !do_votes_expire(c))
        warn_of_time(mapping, "vote_ttl", c->vote_ttl, FALSE_STORM, 2 * c->heartbeat_every, d);
}

/* ---- telling ---- */

static void tell(struct muster_text *t, const char *key, muster_dur value)
{
    muster_text_add(t, key);
    muster_text_add(t, " ");
    muster_text_add_duration(t, value);
}

void muster_times_tell(const struct muster_config *c, struct muster_text *t)
{
    tell(t, "lease_ttl", c->lease_ttl);
    tell(t, ", renew_every", c->renew_every);
    tell(t, ", renew_deadline", c->renew_deadline);
    tell(t, ", request_timeout", c->request_timeout);
    tell(t, ", poll_every", c->poll_every);
    tell(t, ", jitter", c->jitter);
    tell(t, ", confirm_timeout", c->confirm_timeout);
    tell(t, ", margin", c->margin);
}
