/* SPDX-License-Identifier: Apache-2.0 */
/* How much a member's files need at most. */
#include "core/coordinator/memory_file.h"
#include "core/lease/voter_state.h"
#include "core/node/local_ledger.h"
#include "core/node/node.h"
#include "core/orders/orders_file.h"
#include "core/records/ledger.h"
#include "core/work/work_journal.h"

uint64_t muster_node_disk_room(const struct muster_config *cfg, uint32_t file)
{
    switch (file) {
    case MUSTER_VOTER_STATE_FILE:
        return UINT64_C(2) * MUSTER_VOTER_STATE_PLACE;
    case MUSTER_WORK_FILE:
        return (uint64_t)cfg->work_items * MUSTER_WORK_SLOT;
    case MUSTER_LEDGER_FILE:
        return UINT64_C(2) * MUSTER_LEDGER_PLACE;
    case MUSTER_ORDERS_FILE:
        return UINT64_C(2) * MUSTER_ORDERS_PLACE;
    case MUSTER_MEMORY_FILE:
        return UINT64_C(2) * MUSTER_MEMORY_PLACE;
    case MUSTER_LOCAL_LEDGER_FILE:
        return UINT64_C(2) * MUSTER_LOCAL_LEDGER_PLACE;
    default: /* the history grows with what happens */
        return 0;
    }
}
