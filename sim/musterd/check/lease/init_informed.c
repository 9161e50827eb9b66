/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a voter that lost its state first hears from a majority of the others. */
#include "core/coordinator/redis_state.h"
#include "core/lease/electorate.h"
#include "sim/musterd/check/check.h"

#define ADVANCES       2 /* one may come of the last command of a life that is over */
#define BEFORE_MEMBERS 4 /* in a poll's reply: the array, leader record, epoch, decision */

struct heard {
    struct muster_incarnation life;
    uint64_t sequence, advances; /* in that life, since `from` */
    bool told; /* a store that shows an older record afterwards takes nothing back */
};

struct process {
    muster_time started, from; /* own clock; from: since when what it hears counts */
    bool asked;                /* an operator wants a new state */
    bool settled;              /* it knows that the electorate before is not asked any more */
    struct heard other[MUSTER_VOTERS_MAX];
};

HANDLER_DOES(on_start, struct process, p, *p = (struct process){.started = r->clock})

HANDLER(on_command, struct process, p)
{
    muster_dur lease_ttl = config_of(w, r)->lease_ttl;
    if (r->in_command.verb != MUSTER_VERB_VOTER_INIT || p->asked)
        return; /* asked before, it may be writing already */
    *p = (struct process){
        .started = p->started,
        .settled = p->settled,
        .from = muster_time_max(r->clock, muster_time_add(p->started, lease_ttl)),
        .asked = true,
    };
}

HANDLER_DOES(on_settled, struct process, p, p->settled = true)

static void hear(struct heard *h, struct muster_bytes text, bool counts)
{
    struct muster_member_record record;
    if (muster_member_record_parse(&record, text) != 0)
        return;
    if (!muster_incarnation_equal(h->life, record.incarnation))
        *h = (struct heard){.life = record.incarnation, .told = h->told};
    else if (record.sequence > h->sequence)
        h->advances += counts;
    h->sequence = record.sequence;
    h->told |= h->advances >= ADVANCES && muster_member_is_voting(&record);
}

HANDLER(on_reply, struct process, p)
{
    struct muster_flat_value v;
    if (!p->asked || (r->tag & 0xff) != MUSTER_ASK_POLL)
        return;
    const uint32_t voters = muster_world_place(w, r->process)->voters;
    struct muster_flat_reader reader = muster_flat_reader_of(r->data);
    for (uint32_t i = 0; muster_flat_next(&reader, &v) == 0; i++)
        if (i >= BEFORE_MEMBERS && i - BEFORE_MEMBERS < voters && v.type == MUSTER_FLAT_BULK)
            hear(&p->other[i - BEFORE_MEMBERS], v.bytes, r->clock >= p->from);
}

/* The number of the other voters that have told this one their epochs. */
static uint32_t count_heard(const struct muster_world *w, uint32_t process, uint32_t *ret_others)
{
    const struct process *p = muster_state_of(w, process);
    const struct muster_place *place = muster_world_place(w, process);
    uint32_t heard = 0;
    *ret_others = 0;
    for (uint32_t i = 0; i < place->voters; i++) {
        if (i == process || !muster_electorate_has(place, MUSTER_ELECTORATE_NOW, i))
            continue;
        ++*ret_others;
        heard += p->other[i].told;
    }
    return heard;
}

/* The next order begins anew, unless the voter may be writing its state for an earlier one. */
HANDLER(on_refused, struct process, p)
{
    uint32_t others, heard = count_heard(w, r->process, &others);
    p->asked &= heard > others / 2;
}

HANDLER(on_initialised, struct process, p)
{
    const struct muster_place *place = muster_world_place(w, r->process);
    uint32_t others, heard = count_heard(w, r->process, &others);
    p->asked = false;
    if (p->settled && !muster_electorate_has(place, MUSTER_ELECTORATE_NOW, r->process))
        return; /* nobody counts its promises any more */
    JUDGE(w, r, others == 0 || heard > others / 2,
          "has formed a new state, free to promise from epoch " U64
          " on, and has heard %u of %u other voters since it was asked to",
          r->voter_initialised.epoch + 1, heard, others);
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {INPUT(START), on_start},
    {INPUT(COMMAND), on_command},
    {NOTE(ELECTORATE_SETTLED), on_settled},
    {NOTE(VOTER_INIT_REFUSED), on_refused},
    {NOTE(VOTER_INITIALISED), on_initialised},
    {0},
};
static const uint8_t tags[] = {MUSTER_ASK_POLL, 0};

const struct muster_property muster_check_init_informed = {
    .name = "init_informed",
    .rule = "a voter that lost its state reinitializes only after a majority of the other voters "
            "report their epochs",
    .explain =
        "The epoch floor that an operator gives may be wrong. Any majority that included the "
        "voter intersects every majority of the others, so they know its promises. It waits until "
        "no lease can depend on the lost state, then until a majority of the others has published "
        "twice in a live incarnation (rule R7); once could be a dead process's last command. "
        "Checked against the voter's polls. A violation means that only the operator's memory "
        "keeps an epoch from being promised twice.",
    .assumes = MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_clustered,
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
