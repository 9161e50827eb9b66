/* SPDX-License-Identifier: Apache-2.0 */
/* Learns events and timing from runs: see baseline.h. */
#include "sim/fuzz/baseline.h"

#include "sim/hosts.h"

#include <string.h>

#define SEND        (MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND)
#define KEYS_EVERY  64 /* Redis is inspected at the first so many replies, then at this interval */
#define SILENCE_MIN (50 * MUSTER_MILLISECOND) /* a shorter one is work or network latency */

/* ---- events ---- */

void muster_sample_add(struct muster_event_sample *s, const struct muster_record *r, uint32_t class)
{
    uint32_t i = 0;
    if (r->kind == MUSTER_IN_START && r->time == 0)
        return; /* there is nothing to disturb yet */
    while (i < s->count && s->at[i].class != class)
        i++;
    if (i == MUSTER_SAMPLE_CLASSES)
        i = class % MUSTER_SAMPLE_CLASSES;
    else if (i == s->count)
        s->at[s->count++].class = class;
    uint64_t place = s->at[i].seen++;
    if (place >= MUSTER_SAMPLE_PER_CLASS)
        place = muster_random_below(&s->random, place + 1);
    const bool is_message = r->kind == SEND || r->kind == MUSTER_IN_MESSAGE;
    if (place < MUSTER_SAMPLE_PER_CLASS)
        s->at[i].event[place] =
            (struct muster_sampled_event){r->time, r->kind, r->process,
                                          is_message ? (uint16_t)r->arg[0] : MUSTER_NOBODY};
}

const struct muster_sampled_event *muster_sample_pick(const struct muster_event_sample *s,
                                                      struct muster_random *r)
{
    if (s->count == 0)
        return NULL;
    const uint64_t i = muster_random_below(r, s->count);
    return &s->at[i].event[muster_random_below(r, s->at[i].seen) % MUSTER_SAMPLE_PER_CLASS];
}

/* ---- durations ---- */

void muster_durations_add(struct muster_durations *d, muster_dur value)
{
    if (value == 0)
        return;
    const int bucket = 63 - __builtin_clzll(value);
    d->used |= UINT64_C(1) << bucket;
    d->count[bucket]++;
    d->longest[bucket] = muster_time_max(d->longest[bucket], value);
}

muster_dur muster_durations_median(const struct muster_durations *d)
{
    uint64_t total = 0;
    uint32_t bucket = 0;
    for (uint32_t i = 0; i < 64; i++)
        total += d->count[i];
    for (uint64_t sum = d->count[0]; 2 * sum < total;)
        sum += d->count[++bucket];
    return d->longest[bucket];
}

muster_dur muster_durations_longest(const struct muster_durations *d)
{
    return d->used ? d->longest[63 - __builtin_clzll(d->used)] : 0;
}

/* ---- the baseline ---- */

static void add_timeout(struct muster_baseline_watch *x, muster_dur value)
{
    if (value < x->until) /* else no fault can outlast it */
        muster_durations_add(&x->result->timeouts, value);
}

static void on_key(void *cookie, const struct muster_world_key *key)
{
    struct muster_baseline_watch *x = cookie;
    struct muster_baseline *b = x->result;
    char name[sizeof b->key[0]] = "";
    if (key->expires_ms < x->until / MUSTER_MILLISECOND)
        add_timeout(x, key->expires_ms * MUSTER_MILLISECOND);
    for (size_t i = 0; i < key->key.size && i + 1 < sizeof name; i++)
        name[i] = (char)key->key.at[i];
    name[strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-:./{}")] = 0;
    for (uint32_t i = 0; i < b->key_count; i++)
        if (strcmp(b->key[i], name) == 0)
            return;
    if (name[0] && b->key_count < MUSTER_BASELINE_KEYS)
        memcpy(b->key[b->key_count++], name, sizeof name);
}

/* At an input, the node still has the timer that its previous step set. */
static void watch_timers(struct muster_baseline_watch *x, const struct muster_world *w,
                         const struct muster_record *r)
{
    muster_time *last = &x->node[r->process].last_step;
    if (x->real_programs) {
        if (r->time - *last >= SILENCE_MIN)
            add_timeout(x, r->time - *last);
        *last = r->time;
    } else if (r->kind < MUSTER_EVENT_EFFECT) {
        if (r->kind != MUSTER_IN_START) {
            const muster_time due =
                muster_world_scenario(w)->process->deadline(muster_world_state(w, r->process));
            add_timeout(x, muster_time_since(due, *last));
        }
        *last = r->clock;
    }
}

/* Start-up lasts while nodes emit events for the first time, but must leave room for faults. It is
 * worth waiting longer for a leader. */
static void watch_start(struct muster_baseline_watch *x, const struct muster_record *r)
{
    const uint64_t bit = UINT64_C(1) << r->kind % 64;
    const bool elected = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED;
    /* A lock changes hands throughout a run. */
    const bool awaited = elected && !(x->real_programs && x->result->has_leader);
    const muster_dur third = (x->until - x->set_up) / 3;
    if (awaited ? r->time < x->set_up + 2 * third
                : r->time < x->set_up + third && !(x->node[r->process].notes & bit))
        x->result->settled = r->time;
    x->node[r->process].notes |= bit;
    x->result->has_leader |= elected;
    x->result->leader = elected ? r->process : x->result->leader;
}

void muster_baseline_record_use(struct muster_baseline *b, const struct muster_record *r)
{
    b->sends |= r->kind == SEND;
    b->uses_disk |= r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK;
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST) {
        b->uses_store |= r->out_request.endpoint == MUSTER_ENDPOINT_STORE;
        b->uses_health |= r->out_request.endpoint == MUSTER_ENDPOINT_HEALTH;
    }
}

void muster_baseline_merge_use(struct muster_baseline *b, const struct muster_baseline *run)
{
    b->sends |= run->sends;
    b->uses_disk |= run->uses_disk;
    b->uses_store |= run->uses_store;
    b->uses_health |= run->uses_health;
}

void muster_baseline_record(struct muster_baseline_watch *x, const struct muster_world *w,
                            const struct muster_record *r)
{
    struct muster_baseline *b = x->result;
    muster_time *asked = &x->node[r->process].asked;
    const struct muster_host *host = muster_host_of(muster_world_scenario(w));
    watch_timers(x, w, r);
    if (host->count_places && r->kind >= MUSTER_EVENT_NOTE &&
        !(x->node[r->process].notes >> r->kind % 64 & 1))
        b->places[r->process] =
            muster_time_max(b->places[r->process], host->count_places(r->process));
    if (r->kind >= MUSTER_EVENT_NOTE)
        watch_start(x, r);
    if (r->kind == MUSTER_IN_REPLY && (++x->replies < KEYS_EVERY || x->replies % KEYS_EVERY == 0))
        muster_world_keys(w, on_key, x);
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST) {
        add_timeout(x, r->out_request.timeout);
        *asked = r->time + 1;
    } else if (r->kind == SEND && !x->node[r->process].answers) {
        *asked = r->time + 1;
    } else if (r->kind == MUSTER_IN_REPLY || r->kind == MUSTER_IN_MESSAGE) {
        if (*asked > 0)
            muster_durations_add(&b->round_trips, muster_time_since(r->time + 1, *asked));
        *asked = 0;
        b->last_traffic = r->time;
    }
    if (r->kind == MUSTER_IN_MESSAGE || r->kind == MUSTER_IN_TIMER)
        x->node[r->process].answers = r->kind == MUSTER_IN_MESSAGE;
}
