/* SPDX-License-Identifier: Apache-2.0 */
/* A scenario's faults of the store, played at a served one. Who its members are and what they do is
 * the clients' own affair. */
#include "sim/redis/server/server.h"
#include "sim/scenario.h"

#include <stdio.h>
#include <stdlib.h>

#define MS MUSTER_MILLISECOND

/* What an entry is called where it cannot be played; null when it can. */
static const char *why_not(const struct muster_entry *e)
{
    bool clock = e->verb == MUSTER_DO_CLOCK && e->clock.which == MUSTER_CLOCK_STORE;
    if (e->verb != MUSTER_DO_STORE && !clock)
        return "it is about members";
    if (e->when)
        return "it waits for an event of members";
    if (clock && e->clock.has_drift)
        return "the clock does not drift";
    if (clock ? e->clock.master > 1 : e->store.master != MUSTER_ANY && e->store.master != 0)
        return "it is about another master";
    return NULL;
}

int server_open_copies(struct server *s, const struct muster_scenario *x)
{
    int error = 0;
    server_open_faults(s, x);
    if (x->store.replicas > 0 && x->store.lag >= MS)
        error = muster_served_copy(&s->store, MUSTER_COPY_OF_REPLICA, MUSTER_FOLLOWS_LATER,
                                   x->store.lag / MS);
    if (!error && x->store.persistence == MUSTER_PERSIST_EVERYSEC)
        error = muster_served_copy(&s->store, MUSTER_COPY_ON_DISK, MUSTER_FOLLOWS_EACH_SECOND, 0);
    if (error)
        fprintf(stderr, "muster redis: no memory for a second copy of the keys\n");
    return error;
}

int server_load(struct server *s, const char *path, const struct muster_registry *registry)
{
    struct muster_diagnostics d = {0};
    struct muster_sources sources = {0};
    uint32_t playable = 0;
    s->scenario = muster_scenario_load(path, &sources, registry, &d);
    muster_diagnostics_print(&d, stderr);
    if (!s->scenario) {
        muster_sources_free(&sources);
        return -1;
    }
    s->played = calloc(s->scenario->entry_count + 1, sizeof *s->played);
    if (!s->played)
        return -1;
    for (uint32_t i = 0; i < s->scenario->entry_count; i++) {
        const struct muster_entry *e = &s->scenario->timeline[i];
        const char *reason = why_not(e);
        playable += !reason;
        if (reason)
            fprintf(stderr, "muster redis: not played, since %s: %s\n", reason, e->text);
        else if (e->verb == MUSTER_DO_STORE &&
                 (store_entry_names_clients(e) || e->store.stay.count > 0))
            fprintf(stderr, "muster redis: clients have no names, so all are affected: %s\n",
                    e->text);
    }
    if (s->scenario->store.drift_ppm)
        fprintf(stderr, "muster redis: its clock does not drift\n");
    muster_served_jump(&s->store, s->scenario->store.clock_offset / (int64_t)MS);
    s->began = uv_now(s->loop);
    if (playable == 0)
        fprintf(stderr, "muster redis: %s has no fault of the store to play\n", path);
    return playable == 0 ? -1 : server_open_copies(s, s->scenario);
}

static void play(struct server *s, const struct muster_entry *e, muster_time at)
{
    printf("%llu.%llu s: %s\n", (unsigned long long)(at / MUSTER_SECOND),
           (unsigned long long)(at / (100 * MS) % 10), e->text);
    (void)fflush(stdout);
    if (e->verb == MUSTER_DO_CLOCK) {
        muster_served_jump(&s->store, e->clock.step / (int64_t)MS);
        return;
    }
    const struct store_fault f = store_fault_of(s->scenario, e);
    server_end_faults(s, s->began + at / MS); /* the timer may be late */
    server_strike(s, &f, s->began + at / MS);
}

void server_play(struct server *s)
{
    const struct muster_scenario *x = s->scenario;
    muster_time now = (uv_now(s->loop) - s->began) * MS;
    for (uint32_t i = 0; i < x->entry_count; i++) {
        const struct muster_entry *e = &x->timeline[i];
        muster_time at = e->at + s->played[i] * e->every;
        for (; s->played[i] < e->count && at <= now; at += e->every) {
            s->played[i]++;
            if (!why_not(e))
                play(s, e, at);
        }
    }
}
