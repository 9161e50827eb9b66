/* SPDX-License-Identifier: Apache-2.0 */
/* A reader for the board and for messages. Both have only BULK values, so it is leaner than
 * muster_flat_next. */
#ifndef MUSTER_CORE_WORK_WORK_BULK_H
#define MUSTER_CORE_WORK_WORK_BULK_H

#include "core/flat.h"

/* Take the next value off *rest. False: there is none, it is cut off, or it has another type. */
static inline bool work_next_bulk(struct muster_bytes *rest, struct muster_bytes *ret_bytes)
{
    if (rest->size < MUSTER_FLAT_HEAD || rest->at[0] != MUSTER_FLAT_BULK)
        return false;
    const size_t size = muster_flat_u32(rest->at + 1), left = rest->size - MUSTER_FLAT_HEAD;
    if (size > left)
        return false;
    *ret_bytes = (struct muster_bytes){rest->at + MUSTER_FLAT_HEAD, size};
    *rest = (struct muster_bytes){ret_bytes->at + size, left - size};
    return true;
}

#endif
