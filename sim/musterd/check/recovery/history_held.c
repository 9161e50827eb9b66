/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a cluster action starts only when the next leader will know of it. */
#include "core/lease/electorate.h"
#include "core/lease/voter_state.h"
#include "core/records/ledger.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

/* A ledger: its version, and the intents that are open in it. */
struct ledger {
    struct muster_ledger_version version;
    uint64_t intent[MUSTER_RUNS_MAX];
};

struct process {
    struct ledger asked, durable; /* on its way to the disk, and acknowledged by a sync */
    struct muster_ledger_version
        stored; /* of its cluster: the newest that a majority had on disk */
};

static bool hands_on(const struct muster_world *w, uint32_t process)
{
    const struct muster_config *c = muster_check_config_of(w, process);
    return c && c->hold_history &&
           c->wire != MUSTER_WIRE_ASTRA; /* that has no place for a ledger */
}

static struct muster_ledger_version *stored_by_majority(const struct muster_world *w,
                                                        const struct muster_record *r)
{
    struct process *cluster = muster_state_of(w, muster_check_cluster(w, r->process));
    return &cluster->stored;
}

/* ---- what stands on a disk ---- */

/* Version 0 when there is nothing valid. Behind "open <n>" stand an action and an intent each. */
static struct ledger read_ledger(const struct muster_config *c, struct muster_bytes record)
{
    struct muster_ledger l = {.version = {0, 0}};
    struct ledger ret = {.version = {0, 0}};
    uint64_t count = 0, cluster = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, c->cluster,
                                                          strlen(c->cluster));
    (void)muster_ledger_decode(&l, cluster, record);
    struct muster_bytes text = muster_ledger_text(&l);
    while (text.size > 0 && !muster_text_equal(muster_text_token(&text), "open"))
        continue;
    (void)muster_text_parse_u64(muster_text_token(&text), &count);
    for (uint64_t i = 0; i < count && i < MUSTER_RUNS_MAX; i++) {
        (void)muster_text_token(&text);
        (void)muster_text_parse_u64(muster_text_token(&text), &ret.intent[i]);
    }
    ret.version = l.version;
    return ret;
}

/* One place is written at a time, and no write begins before the sync of the last one has ended. */
HANDLER(on_write, struct process, p)
{
    struct muster_bytes record;
    if (r->out_disk.file != MUSTER_LEDGER_FILE || r->out_disk.operation != MUSTER_DISK_WRITE)
        return;
    (void)muster_durable_decode(r->data, &record);
    p->asked = read_ledger(config_of(w, r), record);
}

/* An acknowledgement counts when the voter has heard it: nobody else can know of it before that,
 * and a write may yet turn out to be refused. */
HANDLER(on_disk, struct process, p)
{
    bool well = r->status == MUSTER_STATUS_OK;
    if (r->in_disk.file != MUSTER_LEDGER_FILE)
        return;
    if (r->in_disk.operation == MUSTER_DISK_WRITE && !well) {
        p->asked = p->durable;
    } else if (r->in_disk.operation == MUSTER_DISK_SYNC && well) {
        p->durable = p->asked;
    } else if (r->in_disk.operation == MUSTER_DISK_READ && well) {
        /* What a start finds is durable with the next sync, whoever wrote it. */
        struct muster_durable_view view;
        muster_durable_parse(&view, r->data, MUSTER_LEDGER_PLACE);
        struct ledger found = read_ledger(config_of(w, r), view.record[0]);
        if (muster_ledger_is_newer(found.version, p->durable.version))
            p->asked = found;
    }
}

HANDLER_DOES(on_new_life, struct process, p, p->asked = p->durable)

/* ---- a leader acts ---- */

static bool knows(const struct muster_world *w, uint32_t voter, uint64_t intent)
{
    const struct process *p = muster_state_of(w, voter);
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (p->durable.intent[i] == intent)
            return true;
    return false;
}

/* While one electorate gives way to another, only the new one is looked at here. */
ATTEMPT_HANDLER(on_handed_out, void, own)
{
    const struct muster_config *c = config_of(w, r);
    const struct muster_place *place = muster_world_place(w, r->process);
    uint32_t voters = muster_electorate_size(place, MUSTER_ELECTORATE_NOW), with = 0;
    bool alone = c->local || muster_config_trusts_store(c);
    if (r->out_action.epoch == 0 || r->out_action.attempt != 1 || !muster_check_is_action(r))
        return;
    for (uint32_t i = 0; i < place->voters; i++)
        with += muster_electorate_has(place, MUSTER_ELECTORATE_NOW, i) && knows(w, i, r->tag);
    muster_judged(w);
    if (alone ? !knows(w, r->process, r->tag) : with <= voters / 2)
        VIOLATED(w, r,
                 "handed out intent " U64 " with epoch " U64
                 ", which only %u of %u voters have in the ledger on their disks",
                 r->tag, r->out_action.epoch, with, voters);
}

/* ---- the next leader goes on ---- */

HANDLER(on_stored, void, own)
{
    struct muster_ledger_version version = {r->ledger_durable.epoch, r->ledger_durable.count};
    struct muster_ledger_version *stored = stored_by_majority(w, r);
    if (muster_ledger_is_newer(version, *stored))
        *stored = version;
}

/* Its ledger must be as new as that on its own disk, and, where voters elect it, as any that a
 * majority had. */
HANDLER(on_inherited, const struct process, p)
{
    struct muster_ledger_version taken = {r->ledger_inherited.epoch, r->ledger_inherited.count};
    struct muster_ledger_version newest = {0, 0}, stored = *stored_by_majority(w, r);
    if (r->process < muster_world_voters(w))
        newest = p->durable.version;
    if (muster_check_hands_on(w, r->process) && muster_ledger_is_newer(stored, newest))
        newest = stored;
    JUDGE(w, r, !muster_ledger_is_newer(newest, taken),
          "goes on with ledger " U64 " of epoch " U64 ", although " U64 " of epoch " U64
          " was held before",
          taken.count, taken.epoch, newest.count, newest.epoch);
}

static const struct muster_on on[] = {
    {EFFECT(DISK), on_write},
    {INPUT(DISK), on_disk},
    ON_ATTEMPT(on_handed_out),
    {NOTE(LEDGER_DURABLE), on_stored},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {EVENT(CRASH), on_new_life},
    {EVENT(RESTART), on_new_life},
    {0},
};

const struct muster_property muster_check_history_held = {
    .name = "history_held",
    .rule = "a cluster action is dispatched only after a majority of voters has stored its "
            "ledger, and no new leader continues from an older ledger",
    .explain =
        "A successor must know what its predecessor started, or failover would reset all "
        "cooldowns and limits when recovery is riskiest (rule R16). A cluster intent therefore "
        "starts only after a majority has stored it in the ledger; the next election's majority "
        "intersects that one. Checked against acknowledged writes, on the process's own disk if "
        "Redis is the authority or it runs alone. A violation means that a merely prepared action "
        "started, a voter reported unsynced data, voters that do not back the leader were "
        "counted, or an older ledger replaced a newer one.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = hands_on,
    .per_process = sizeof(struct process),
    .on = on,
};
