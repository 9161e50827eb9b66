/* SPDX-License-Identifier: Apache-2.0 */
/* Replicating the ledger: see ledger_replication.h. */
#include "core/coordinator/ledger_replication.h"

#include "core/flat.h"

#include <assert.h>

/* ---- the disk ---- */

void muster_replication_init(struct muster_replication *h, const struct muster_config *cfg,
                             uint8_t tag)
{
    const struct muster_durable_setup setup = {MUSTER_LEDGER_FILE, MUSTER_LEDGER_PLACE, tag,
                                               cfg->renew_every};
    static_assert(MUSTER_DURABLE_HEAD + MUSTER_LEDGER_HEAD + MUSTER_LEDGER_MAX +
                           MUSTER_DURABLE_STAMP <=
                       MUSTER_LEDGER_PLACE,
                   "a ledger fits into its place");
    muster_durable_init(&h->file, &setup);
    h->cluster =
        muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, cfg->cluster, strlen(cfg->cluster));
}

static bool has_news(const struct muster_replication *h)
{
    return muster_ledger_is_newer(h->known.version, h->disk);
}

muster_time muster_replication_deadline(const struct muster_replication *h)
{
    return muster_durable_deadline(&h->file, has_news(h));
}

void muster_replication_advance(struct muster_replication *h, muster_time now,
                                struct muster_effects *out)
{
    uint8_t record[MUSTER_LEDGER_HEAD + MUSTER_LEDGER_MAX];
    if (!muster_durable_advance(&h->file, now, out) || !has_news(h))
        return;
    size_t size = muster_ledger_encode(&h->known, h->cluster, record);
    muster_durable_write_stamped(&h->file, (struct muster_bytes){record, size},
                                 (struct muster_stamp){h->boot, h->known.read_at}, out);
    h->writing = h->known.version;
}

/* Use the ledger from the disk at once, but publish its version only when it is durable. The time
 * since an earlier life learned it counts: a cooldown that is over by now does not begin again. */
static void ledger_found(struct muster_replication *h, muster_time now,
                         const struct muster_durable_view *v)
{
    struct muster_ledger one = {.version = {0, 0}};
    (void)muster_ledger_decode(&one, h->cluster, v->record[0]);
    h->writing = one.version;
    if (muster_ledger_is_newer(one.version, h->known.version)) {
        one.read_at = muster_stamp_time(v->stamp[0], h->boot, now);
        h->known = one;
        h->publish = true;
    } else if (h->known.version.epoch == 0) {
        h->known.damaged = v->sequence[0] == 0 && v->damaged > 0 && !v->is_cut_short;
    }
}

enum muster_durable_event muster_replication_disk_ended(struct muster_replication *h,
                                                        const struct muster_input *in,
                                                        struct muster_effects *out)
{
    struct muster_durable_view view;
    enum muster_durable_event event = muster_durable_ended(&h->file, in, &view, out);
    if (event == MUSTER_DURABLE_FOUND)
        ledger_found(h, in->now, &view);
    else if (event == MUSTER_DURABLE_UNSURE)
        h->known.damaged |= h->known.version.epoch == 0 && h->file.step == MUSTER_DURABLE_TO_READ;
    else if (event == MUSTER_DURABLE_SURE || event == MUSTER_DURABLE_WRITTEN)
        h->disk = h->writing;
    return event;
}

/* ---- the store ---- */

static void learn_ledger(struct muster_replication *h, struct muster_bytes value, muster_time now)
{
    struct muster_ledger one = {.version = {0, 0}};
    if (muster_ledger_parse(&one, value) != 0 ||
        !muster_ledger_is_newer(one.version, h->known.version))
        return;
    one.read_at = now;
    h->known = one;
    h->publish = true;
}

void muster_replication_fetched(struct muster_replication *h, muster_time now, uint64_t all,
                                struct muster_bytes reply)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(reply);
    if (muster_flat_next(&r, &v) != 0 || v.type != MUSTER_FLAT_ARRAY)
        return;
    while (muster_flat_next(&r, &v) == 0)
        if (v.type == MUSTER_FLAT_BULK)
            learn_ledger(h, v.bytes, now);
    if (all > 0)
        h->all_read_in = all;
}

void muster_replication_published(struct muster_replication *h, bool well)
{
    if (well)
        h->published = h->publishing;
    h->again |= !well;
}

/* Read the key of every voter that publishes a newer version than ours, not only the key with the
 * newest: the voter that has the newest may be down, and its key lost. */
static void find_newer_ledgers(struct muster_replication *h, const struct muster_lease *l,
                               const struct muster_lease_view *v)
{
    h->fetch = 0;
    h->all = false;
    for (uint32_t i = 0; i < l->place->voters; i++) {
        const struct muster_member_record *m = &v->voter[i];
        if (i != l->place->index && v->present[i] && m->electorate == l->electorate.digest &&
            muster_ledger_is_newer(m->ledger, h->known.version))
            h->fetch |= UINT64_C(1) << i;
    }
}

/* ---- the leader ---- */

uint64_t muster_replication_write(struct muster_replication *h, muster_time now, uint64_t epoch,
                                  struct muster_bytes text)
{
    struct muster_ledger *k = &h->known;
    assert(text.size <= MUSTER_LEDGER_MAX);
    if (epoch < k->version.epoch)
        return UINT64_MAX;
    uint64_t count = k->version.epoch == epoch ? k->version.count + 1 : 1;
    k->version = (struct muster_ledger_version){epoch, count};
    k->read_at = now;
    k->damaged = false;
    k->size = (uint32_t)text.size;
    memcpy(k->text, text.at, text.size);
    h->publish = true;
    return count;
}

/* The newest version of this leader that is stored; 0: none. */
static uint64_t newest_stored(const struct muster_replication *h, const struct muster_lease *l,
                              const struct muster_lease_view *v)
{
    uint64_t epoch = l->pair.epoch;
    if (!l->trusts_store)
        return muster_lease_ledger_stored(l, v, h->disk);
    uint64_t disk = h->disk.epoch == epoch ? h->disk.count : 0;
    uint64_t store = h->published.epoch == epoch ? h->published.count : 0;
    return disk < store ? disk : store;
}

static void polled_as_leader(struct muster_replication *h, struct muster_lease *l,
                             const struct muster_lease_view *v, struct muster_effects *out)
{
    uint64_t epoch = l->pair.epoch;
    if (h->knows_newest_in != epoch) {
        const bool is_unread = muster_replication_key_is_unread(h, l->place);
        h->all = (l->trusts_store || is_unread) && h->all_read_in != epoch;
        if (h->all)
            h->fetch = (UINT64_C(1) << l->place->voters) - 1;
        else if (muster_lease_knows_newest_ledger(l, v, h->known.version))
            h->knows_newest_in = epoch;
    }
    if (h->knows_newest_in != epoch)
        return;
    if (!l->trusts_store)
        muster_lease_settle(l, out);
    uint64_t count = newest_stored(h, l, v),
             before = h->stored.epoch == epoch ? h->stored.count : 0;
    if (count <= before)
        return;
    h->stored = (struct muster_ledger_version){epoch, count};
    muster_put_note(out, MUSTER_NOTE_LEDGER_DURABLE, epoch, count);
}

void muster_replication_polled(struct muster_replication *h, muster_time now,
                               struct muster_lease *l, const struct muster_lease_view *v,
                               struct muster_effects *out)
{
    h->publish |= h->again;
    h->again = false;
    find_newer_ledgers(h, l, v);
    if (muster_lease_leads(l, now))
        polled_as_leader(h, l, v, out);
}
