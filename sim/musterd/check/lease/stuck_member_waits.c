/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member whose disk refuses the ledger lets the others lead first. */
#include "core/lease/electorate.h"
#include "core/records/ledger.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/world.h"

/* Times are true time; 0: it is not so. */
struct process {
    muster_time refused; /* since when no write of the ledger has succeeded */
    bool had_disk_fault;
};

struct cluster {
    uint64_t verbs;
    muster_time handed_over; /* a successor was named, for whom all others wait alike */
    bool was_cut_off;        /* a member from the store */
};

/* Under the voters' authority such a member cannot promise its own attempt. */
static bool trusts_store(const struct muster_world *w, uint32_t process)
{
    return muster_to_one_config(w, process) &&
           (process == MUSTER_NOBODY || muster_config_trusts_store(muster_check_config(w)));
}

/* Whether a voter has had no reason to stand back for this length of time. */
static bool could_lead(const struct muster_world *w, uint32_t q, muster_dur length)
{
    const struct process *p = muster_state_of(w, q);
    const muster_time led = muster_led_until(w, q);
    return !p->had_disk_fault && muster_check_is_steady(w, q, length) &&
           muster_check_is_near(w, q, muster_check_config(w)) &&
           (led == 0 || muster_time_add(led, length) < muster_world_now(w));
}

HANDLER(on_elected, const struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    const struct cluster *x = muster_shared(w);
    const muster_dur length = muster_check_failover_bound(c) + c->confirm_timeout;
    if (p->refused == 0 || r->time < p->refused + c->lease_ttl || x->was_cut_off ||
        (x->verbs & VERBS_THAT_DELAY) || (x->handed_over > 0 && r->time < x->handed_over + length))
        return;
    for (uint32_t q = 0; q < muster_world_voters(w); q++)
        JUDGE(w, r, q == r->process || !could_lead(w, q, length),
              "leads before %s, though its disk has refused the ledger since " SECONDS,
              muster_world_name(w, q), SECONDS_OF(p->refused));
}

HANDLER(on_disk, struct process, p)
{
    if (r->in_disk.file != MUSTER_LEDGER_FILE || r->in_disk.operation != MUSTER_DISK_WRITE)
        return;
    if (r->status == MUSTER_STATUS_OK)
        p->refused = 0;
    else if (p->refused == 0)
        p->refused = r->time;
}

HANDLER_DOES(on_disk_fault, struct process, p, p->had_disk_fault = true)
HANDLER_DOES(on_restart, struct process, p, p->refused = 0)
HANDLER_DOES(on_handover, void, own, ((struct cluster *)muster_shared(w))->handed_over = r->time)

/* The endpoints of the store come after those of the processes, and before those of the targets. */
static bool is_store(const struct muster_world *w, uint64_t endpoint)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    const uint64_t first = muster_world_places(w);
    return endpoint >= first && endpoint < first + s->store.masters + s->store.replicas;
}

HANDLER(on_partition, void, own)
{
    struct cluster *x = muster_shared(w);
    x->was_cut_off |= is_store(w, r->partition.from) || is_store(w, r->partition.to);
}

HANDLER(on_lost, void, own)
{
    const uint64_t reason = r->leader_lost.reason;
    if (reason == MUSTER_LOST_STUCK || reason == MUSTER_LOST_SWITCHOVER ||
        reason == MUSTER_LOST_PROGRAM || reason == MUSTER_LOST_NO_PROGRAM ||
        reason == MUSTER_LOST_UNHEALTHY || reason == MUSTER_LOST_REELECTION)
        on_handover(own, w, r);
}

static const struct muster_on on[] = {
    {NOTE(LEADER_ELECTED), on_elected},
    {NOTE(LEADER_LOST), on_lost},
    {NOTE(HANDOVER), on_handover},
    {INPUT(DISK), on_disk},
    {EVENT(DISK_FAULT), on_disk_fault},
    {EVENT(RESTART), on_restart},
    {EVENT(PARTITION), on_partition},
    {EVENT(FIRED), muster_check_add_verbs},
    {0},
};

const struct muster_property muster_check_stuck_member_waits = {
    .name = "stuck_member_waits",
    .rule = "a member whose disk refuses the ledger is not elected while another voter could be",
    .explain =
        "Where the store says who leads, a member needs no disk to be elected, but it starts no "
        "cluster action without one. So it campaigns after the others (rule R12). Checked when "
        "its disk has refused the ledger for a lease_ttl, and another voter has been ready for "
        "longer than a failover; not after a handover by name, nor once a fault has delayed "
        "messages. A violation means that the cluster has a leader that repairs nothing until it "
        "hands over.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = trusts_store,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .on = on,
};
