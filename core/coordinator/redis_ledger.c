/* SPDX-License-Identifier: Apache-2.0 */
/* The ledger in the store: see redis_ledger.h. */
#include "core/coordinator/redis_ledger.h"

#include "core/coordinator/store_commands.h"

void redis_ledger_answered(struct muster_redis_coordinator *c, const struct muster_input *in,
                           enum muster_request_kind kind, bool well)
{
    if (kind == MUSTER_ASK_LEDGER_SET)
        muster_replication_published(&c->replication, well);
    else if (well)
        muster_replication_fetched(&c->replication, in->now, c->all_ledgers_epoch, in->data);
}

/* Writes the text to the store before the member record publishes its version: the other voters
 * read it then. */
void redis_ledger_advance(struct muster_redis_coordinator *c, struct muster_effects *out)
{
    struct muster_replication *h = &c->replication;
    if (!c->replicates_ledger || (c->life != MUSTER_LIFE_ACTIVE && c->life != MUSTER_LIFE_LEAVING))
        return;
    if (h->publish && h->known.version.epoch > 0 && !send_busy(c, MUSTER_ASK_LEDGER_SET) &&
        !muster_replication_key_is_unread(h, c->place))
        send_ledger_set(c, out);
    if (h->fetch != 0 && !send_busy(c, MUSTER_ASK_LEDGER_GET))
        send_ledger_get(c, out);
}
