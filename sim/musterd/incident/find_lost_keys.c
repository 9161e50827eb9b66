/* SPDX-License-Identifier: Apache-2.0 */
/* Finds what Redis has forgotten. The epoch never expires and never
 * falls, and the counter of a leader record only rises; so a poll that shows less than the one
 * before shows a loss. */
#include "sim/musterd/incident/findings.h"

#include <inttypes.h>

/* What one member has seen so far. */
struct view {
    const struct sighting *poll; /* its last one */
    muster_time written_after; /* the leader record in it was written after this time; 0: unknown */
};

struct losses {
    struct findings *f;
    struct view view[MUSTER_MEMBERS_MAX];
    muster_time last_good; /* the newest poll of any member */
    muster_time noticed;   /* the poll that first showed the last loss */
};

static bool shows_less(const struct sighting *now, const struct sighting *before)
{
    if (now->poll.epoch != before->poll.epoch)
        return now->poll.epoch < before->poll.epoch;
    return now->poll.attempt != 0 && now->poll.attempt == before->poll.attempt &&
           (now->poll.counter < before->poll.counter ||
            (before->poll.is_released && !now->poll.is_released));
}

static bool is_gone_early(const struct findings *f, const struct view *v,
                          const struct sighting *now)
{
    const struct muster_config *c = findings_config(f);
    return now->poll.attempt == 0 && v->poll->poll.attempt != 0 && !v->poll->poll.is_released &&
           now->at + c->request_timeout < v->written_after + c->lease_ttl;
}

/* Keys are lost when Redis comes back from an outage, if there was one since the last good poll. */
static muster_time time_of_loss(const struct losses *x, const struct sighting *now)
{
    const struct span unseen = {muster_time_min(x->last_good, now->since), now->at};
    const struct finding *outage = findings_with(x->f, SIDE_OUTAGE, MUSTER_NOBODY, unseen);
    if (outage)
        return muster_time_min(outage->until, now->at);
    return time_between(unseen.from, now->since);
}

/* The last poll before a loss that showed no more than the poll after it; null: there is none. */
static const struct sighting *find_same_keys(const struct evidence *e, const struct sighting *now)
{
    for (const struct sighting *s = now; s-- > e->seen.at;)
        if (s->kind == SEEN_POLL && s->poll.epoch == now->poll.epoch && !shows_less(now, s))
            return s;
    return NULL;
}

static void add_loss(struct losses *x, const struct sighting *before, const struct sighting *now)
{
    struct findings *f = x->f;
    struct evidence *e = f->e;
    const muster_time at = time_of_loss(x, now);
    const char *reads =
        evidence_text(e, "At %s %s reads", evidence_time(e, now->at, false), e->names[now->member]);
    const struct sighting *same = now->poll.epoch > 0 ? find_same_keys(e, now) : NULL;
    x->noticed = now->at;
    if (!shows_less(now, before)) {
        findings_add_instant(f, at, "store: evict, key: leader",
                             evidence_text(e, "%s no leader record, before that could expire.",
                                           reads));
    } else if (now->poll.epoch == 0 && now->poll.attempt != 0) {
        findings_add_instant(f, at, "store: evict, key: epoch",
                             evidence_text(e, "%s a leader record, but no epoch any more.", reads));
    } else if (!same || same->at < f->begin) {
        findings_add_instant(f, at, "store: flushall",
                             evidence_text(e, "%s %s: Redis has lost its keys.", reads,
                                           now->poll.epoch > 0
                                               ? "keys from before the incident"
                                               : "neither epoch nor leader record"));
    } else {
        const char *then = evidence_time(e, same->at, false);
        findings_add_instant(f, same->at, "store: dump",
                             evidence_text(e, "Redis later falls back to its keys of %s.", then));
        findings_add_instant(f, at, "store: restore",
                             evidence_text(e,
                                           "%s the keys of %s again (epoch %" PRIu64
                                           "): a replica that lagged, or an older file.",
                                           reads, then, now->poll.epoch));
    }
}

void find_lost_keys(struct findings *f)
{
    const struct evidence *e = f->e;
    struct losses x = {.f = f};
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != SEEN_POLL)
            continue;
        struct view *v = &x.view[s->member];
        const bool is_news = v->poll && v->poll->since > x.noticed;
        if (is_news && (shows_less(s, v->poll) || is_gone_early(f, v, s)) &&
            !findings_with(f, SIDE_SPLIT, MUSTER_NOBODY, (struct span){v->poll->since, s->at}))
            add_loss(&x, v->poll, s);
        if (v->poll &&
            (s->poll.attempt != v->poll->poll.attempt || s->poll.counter != v->poll->poll.counter))
            v->written_after = shows_less(s, v->poll) ? 0 : v->poll->since;
        v->poll = s;
        x.last_good = s->at;
    }
}
