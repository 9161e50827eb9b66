/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the times in which there were two masters: Redis takes the heartbeats of one member and
 * answers the polls of another, and yet the polls do not show the heartbeats. */
#include "sim/musterd/incident/findings.h"

struct contact {
    muster_time last;   /* when a request of the member last ended */
    muster_time broken; /* when its connection last ended */
    /* By member: when that one wrote the first heartbeat that this one has not read; 0: none. */
    muster_time unread[MUSTER_MEMBERS_MAX];
};

/* When one member next reads a heartbeat of another, or the last connection that ends shortly
 * before; MUSTER_NEVER: it does not. */
static muster_time find_reunion(const struct findings *f, const struct sighting *from,
                                uint16_t writer)
{
    muster_time broken = 0;
    for (const struct sighting *s = from; s < f->e->seen.at + f->e->seen.count; s++) {
        if (s->kind == SEEN_ANSWER && s->answer.how == ANSWER_BROKEN)
            broken = s->at;
        if (s->kind == SEEN_READ && s->member == from->member && s->heartbeat.member == writer)
            return broken + findings_silence_limit(f) > s->at ? broken : s->at;
    }
    return MUSTER_NEVER;
}

/* The members whose connections ended have gone to the new master. Returns when the split ends. */
static muster_time add_split(struct findings *f, const struct contact *all,
                             const struct sighting *poll, uint16_t unseen)
{
    struct evidence *e = f->e;
    const struct contact *reader = &all[poll->member];
    const uint16_t moved = reader->broken >= all[unseen].broken ? poll->member : unseen;
    struct span when = {reader->unread[unseen], find_reunion(f, poll, unseen)};
    struct muster_member_set stay = {{0}};
    muster_member_set_add(&stay, moved == unseen ? poll->member : unseen);
    const bool saw_failover = all[moved].broken + findings_silence_limit(f) > when.from;
    when.from = saw_failover ? all[moved].broken : when.from;
    for (uint32_t i = 0; i < e->members && saw_failover; i++)
        if (all[i].last > when.from && all[i].broken + findings_config(f)->poll_every < when.from)
            muster_member_set_add(&stay, i);
    f->replicas += f->replicas < MUSTER_REPLICAS_MAX;
    findings_add(f, FOUND_LASTING, when,
                 evidence_text(e, "store: failover, replica: %u, stay: [%s]", (unsigned)f->replicas,
                               findings_names(f, stay)),
                 evidence_text(e,
                               "Redis takes the heartbeats of %s and answers the polls of %s, but "
                               "does not show them %s: there are two masters.",
                               e->names[unseen], e->names[poll->member],
                               findings_span_text(f, when)))
        ->side_effect = SIDE_SPLIT;
    return when.to;
}

/* A member that Redis serves, and whose heartbeats a poll should have shown by now; or
 * MUSTER_NOBODY. */
static uint16_t find_unseen(const struct findings *f, const struct contact *all,
                            const struct sighting *poll)
{
    const struct contact *reader = &all[poll->member];
    for (uint32_t i = 0; i < f->e->members; i++) {
        const muster_time since = reader->unread[i];
        if (i != poll->member && since > 0 &&
            muster_time_min(reader->last, all[i].last) > since + findings_silence_limit(f))
            return (uint16_t)i;
    }
    return MUSTER_NOBODY;
}

/* A heartbeat must be read only as long as Redis serves both its writer and the reader. */
static void follow_contact(const struct findings *f, struct contact *all, const struct sighting *s)
{
    struct contact *c = &all[s->member];
    const bool was_out_of_touch =
        s->answer.how != ANSWER_OK || s->since > c->last + 2 * findings_config(f)->poll_every;
    for (uint32_t i = 0; i < f->e->members && was_out_of_touch; i++)
        c->unread[i] = all[i].unread[s->member] = 0;
    if (s->answer.how == ANSWER_BROKEN)
        c->broken = s->at;
    c->last = s->at;
}

void find_split_store(struct findings *f)
{
    struct evidence *e = f->e;
    struct contact *all = muster_memory_take(&e->memory, e->members * sizeof *all);
    muster_time split_until = 0;
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind == SEEN_ANSWER)
            follow_contact(f, all, s);
        else if (s->kind == SEEN_READ)
            all[s->member].unread[s->heartbeat.member] = 0;
        for (uint32_t k = 0; k < e->members && s->kind == SEEN_WROTE; k++)
            all[k].unread[s->member] =
                all[k].unread[s->member] > 0 ? all[k].unread[s->member] : s->at;
        if (s->kind != SEEN_POLL || s->at < muster_time_add(split_until, findings_silence_limit(f)))
            continue;
        const uint16_t unseen = find_unseen(f, all, s);
        if (unseen != MUSTER_NOBODY)
            split_until = add_split(f, all, s, unseen);
    }
}
