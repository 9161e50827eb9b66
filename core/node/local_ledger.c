/* SPDX-License-Identifier: Apache-2.0 */
/* The local ledger on disk: see local_ledger.h. */
#include "core/node/local_ledger.h"

#include "core/recovery/intents.h"

static_assert(MUSTER_LEDGER_TEXT_MAX <= MUSTER_LOCAL_LEDGER_MAX, "the text fits its place");

void muster_local_ledger_init(struct muster_local_ledger *l, muster_dur again)
{
    const struct muster_durable_setup setup = {MUSTER_LOCAL_LEDGER_FILE, MUSTER_LOCAL_LEDGER_PLACE,
                                               MUSTER_TAG_LOCAL_LEDGER, again};
    *l = (struct muster_local_ledger){.boot = 0};
    muster_durable_init(&l->file, &setup);
}

void muster_local_ledger_start(struct muster_local_ledger *l, const struct muster_input *in,
                               muster_dur wait)
{
    l->boot = muster_durable_boot(in->data);
    l->awaited_until = muster_time_add(in->now, wait);
}

void muster_local_ledger_write(struct muster_local_ledger *l, muster_time now, uint64_t version,
                               struct muster_bytes text, struct muster_effects *out)
{
    muster_durable_write_stamped(&l->file, text, (struct muster_stamp){l->boot, now}, out);
    l->writing = version;
}

bool muster_local_ledger_ended(struct muster_local_ledger *l, const struct muster_input *in,
                               struct muster_local_ledger_found *ret_found,
                               struct muster_effects *out)
{
    struct muster_durable_view view;
    enum muster_durable_event event = muster_durable_ended(&l->file, in, &view, out);
    if (event == MUSTER_DURABLE_WRITTEN)
        l->written = l->writing;
    if (event == MUSTER_DURABLE_FOUND || event == MUSTER_DURABLE_UNSURE)
        l->awaited_until = 0;
    if (event != MUSTER_DURABLE_FOUND)
        return false;
    ret_found->text = view.record[0];
    ret_found->passed =
        muster_time_since(in->now, muster_stamp_time(view.stamp[0], l->boot, in->now));
    ret_found->is_damaged = view.sequence[0] == 0 && view.damaged > 0 && !view.is_cut_short;
    return true;
}
