/* SPDX-License-Identifier: Apache-2.0 */
/* Finds how long a packet to Redis usually takes, and when it took much longer. */
#include "sim/musterd/incident/findings.h"

#include <stdlib.h>

#define SLOW_FACTOR 4 /* an answer is slow if it takes so many times the usual longest */
#define FAST_ENDS   3 /* so many fast answers in a row end a slow time */

/* Slow answers to one member. */
struct slow_time {
    struct span when;
    muster_dur least, most;
    uint32_t slow, fast; /* answers: all slow ones, and the fast ones since the last of these */
};

static bool is_answer(const struct sighting *s)
{
    return s->kind == SEEN_ANSWER && s->answer.how == ANSWER_OK;
}

static int compare_durations(const void *a, const void *b)
{
    const muster_dur *x = a, *y = b;
    return *x < *y ? -1 : *x > *y;
}

/* The usual latency is that of the member with the fastest link: half of its round trips, from the
 * fastest tenth to the slowest quarter. */
static void measure_latency(struct findings *f)
{
    const struct evidence *e = f->e;
    LIST_OF(muster_dur) trips = {0};
    for (uint32_t member = 0; member < e->members; member++) {
        trips.count = 0;
        for (size_t i = 0; i < e->seen.count; i++)
            if (is_answer(&e->seen.at[i]) && e->seen.at[i].member == member)
                *LIST_ADD(&trips) = e->seen.at[i].at - e->seen.at[i].since;
        if (trips.count == 0)
            continue;
        qsort(trips.at, trips.count, sizeof *trips.at, compare_durations);
        const muster_dur least =
            muster_time_max(trips.at[trips.count / 10] / 2, MUSTER_MICROSECOND);
        const muster_dur most = muster_time_max(trips.at[trips.count * 3 / 4] / 2, least);
        if (f->latency_max == 0 || most < f->latency_max) {
            f->latency_min = least;
            f->latency_max = most;
        }
    }
    free(trips.at);
}

/* A slow time counts if it outlasts two polls: a shorter one delays no renewal. */
static void end_slow_time(struct findings *f, uint16_t member, struct slow_time *t)
{
    struct evidence *e = f->e;
    if (t->slow >= FAST_ENDS && t->when.to - t->when.from >= 2 * findings_config(f)->poll_every &&
        !findings_with(f, SIDE_SLOW, member, t->when))
        findings_add(f, FOUND_LASTING, t->when,
                     evidence_text(e, "link: @-store, latency: %s..%s",
                                   evidence_duration(e, t->least / 2),
                                   evidence_duration(e, t->most / 2)),
                     evidence_text(e, "%u requests of %s to Redis take %s to %s, %s.",
                                   (unsigned)t->slow, e->names[member],
                                   evidence_duration(e, t->least), evidence_duration(e, t->most),
                                   findings_span_text(f, t->when)))
            ->member = member;
    *t = (struct slow_time){0};
}

void find_slow_links(struct findings *f)
{
    const struct evidence *e = f->e;
    struct slow_time open[MUSTER_MEMBERS_MAX] = {0};
    measure_latency(f);
    const muster_dur limit =
        muster_time_max(2 * f->latency_max * SLOW_FACTOR, findings_config(f)->request_timeout / 10);
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (!is_answer(s))
            continue;
        struct slow_time *t = &open[s->member];
        const muster_dur trip = s->at - s->since;
        if (t->slow > 0 && (s->since > t->when.to + findings_silence_limit(f) ||
                            (trip <= limit && ++t->fast == FAST_ENDS)))
            end_slow_time(f, s->member, t);
        if (trip <= limit)
            continue;
        if (t->slow++ == 0)
            *t = (struct slow_time){.when.from = s->since, .least = trip, .slow = 1};
        t->when.to = s->at;
        t->least = muster_time_min(t->least, trip);
        t->most = muster_time_max(t->most, trip);
        t->fast = 0;
    }
    for (uint16_t member = 0; member < e->members; member++)
        end_slow_time(f, member, &open[member]);
}
