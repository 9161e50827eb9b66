/* SPDX-License-Identifier: Apache-2.0 */
/* See call_bursts.h. */
#include "sim/hosts/native/watch/call_bursts.h"

#include "core/base/crc32c.h"
#include "trace/record.h"

#include <string.h>

#define GAP_MAX (250 * MUSTER_MILLISECOND)
#define SOONER  4

uint8_t call_bursts_count(struct call_bursts *x, const char *name, uint16_t port, muster_time now,
                          muster_time fault)
{
    const uint32_t key = muster_crc32c(port, name, strlen(name));
    struct call_burst *b = x->at;
    for (struct call_burst *o = b; o < x->at + sizeof x->at / sizeof *x->at && b->key != key; o++)
        b = o->key == key || o->last < b->last ? o : b;
    if (b->key != key || b->position == 0)
        *b = (struct call_burst){key, 1, now, now, GAP_MAX};
    else if (now - b->last < b->gap_max && b->position < MUSTER_CALL_POSITIONS)
        *b = (struct call_burst){key, (uint8_t)(b->position + 1), b->first, now, b->gap_max};
    else
        *b = (struct call_burst){key, 1, now, now,
                                 muster_time_min(GAP_MAX, (now - b->last) / SOONER)};
    return b->position > 1 && fault > 0 && fault >= b->first ? 0 : b->position;
}
