/* SPDX-License-Identifier: Apache-2.0 */
/* The times that follow from lease_ttl: see lease_times.h. */
#include "core/base/lease_times.h"

#define USUAL_POLL_EVERY (1500 * MUSTER_MILLISECOND)
#define ROUNDED_FROM     (100 * MUSTER_MILLISECOND) /* down to whole milliseconds */

static muster_dur rounded(muster_dur t)
{
    return t < ROUNDED_FROM ? t : t - t % MUSTER_MILLISECOND;
}

/* parts / of a lease. */
static muster_dur share_of(muster_dur lease_ttl, uint32_t parts, uint32_t of)
{
    return rounded(lease_ttl / of * parts);
}

/* Two renewals and a request, which renew_deadline has to exceed. */
static muster_dur tries_of(const struct muster_config *c)
{
    return muster_time_add(muster_time_add(c->renew_every, c->renew_every), c->request_timeout);
}

/* Shorten the times that are not given until two renewals and a request take less than `below`. If
 * nothing is short enough, they stay. Three tenths and one tenth of it are what they have at the
 * usual times. renew_least: what a given poll_every and jitter need. */
static void make_room(struct muster_config *c, uint32_t given, muster_dur renew_least,
                      muster_dur below)
{
    if (!(given & MUSTER_TIME_RENEW_EVERY)) {
        muster_dur request = given & MUSTER_TIME_REQUEST_TIMEOUT ? c->request_timeout : below / 10;
        muster_dur left = muster_time_since(below, request);
        if (left > 0)
            c->renew_every = muster_time_max(renew_least, rounded(left / 3));
    }
    if (!(given & MUSTER_TIME_REQUEST_TIMEOUT)) {
        muster_dur left = muster_time_since(below, muster_time_add(c->renew_every, c->renew_every));
        if (left > 1)
            c->request_timeout =
                muster_time_min(c->request_timeout, muster_time_max(1, rounded(left / 4)));
    }
}

void muster_lease_times_follow(struct muster_config *c, uint32_t given)
{
    const muster_dur ttl = c->lease_ttl;
    if (c->wire == MUSTER_WIRE_ASTRA && !c->local)
        return;
    muster_dur margin = c->margin > 0
                            ? c->margin
                            : muster_config_margin_min(ttl, c->max_clock_drift_ppm, c->stop_time);
    muster_dur usable =
        muster_time_since(ttl, muster_time_add(margin, muster_config_stop_reserve(c)));
    muster_dur renew_least = muster_time_max(2, 4 * c->jitter); /* half of it is a poll_every */
    if (given & MUSTER_TIME_POLL_EVERY)
        renew_least = muster_time_max(renew_least, 2 * c->poll_every);
    if (!(given & MUSTER_TIME_RENEW_EVERY))
        c->renew_every = muster_time_max(renew_least, share_of(ttl, 1, 5));
    if (!(given & MUSTER_TIME_REQUEST_TIMEOUT))
        c->request_timeout = muster_time_max(1, share_of(ttl, 1, 15));
    muster_dur below =
        given & MUSTER_TIME_RENEW_DEADLINE ? c->renew_deadline : muster_time_since(usable, 1);
    if (tries_of(c) >= below)
        make_room(c, given, renew_least, below);
    if (!(given & MUSTER_TIME_RENEW_DEADLINE)) {
        muster_dur tries = tries_of(c);
        c->renew_deadline = share_of(ttl, 2, 3);
        muster_dur slack = muster_time_since(usable, tries) / 2;
        /* stop_timeout already leaves time to stop, so use most of the rest for outages. */
        if (c->duty.has_program && c->renew_deadline >= usable)
            slack += slack / 8 * 7;
        if (c->renew_deadline <= tries || c->renew_deadline >= usable)
            c->renew_deadline = slack > MUSTER_MILLISECOND ? rounded(tries + slack) : tries + slack;
    }
    if (!(given & MUSTER_TIME_POLL_EVERY)) {
        muster_dur most = muster_time_max(USUAL_POLL_EVERY, c->heartbeat_every);
        most = muster_time_min(most, c->renew_every / 2);
        c->poll_every = muster_time_max(1, muster_time_min(most, share_of(ttl, 1, 10)));
    }
}
