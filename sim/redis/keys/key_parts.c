/* SPDX-License-Identifier: Apache-2.0 */
/* Shows what a key contains: see key_parts.h. */
#include "sim/redis/keys/key_parts.h"

#include "sim/redis/keys/key_members.h"

const char *muster_key_type(const struct muster_redis *r, uint32_t n)
{
    return muster_type_name(r, n);
}

void muster_key_parts(const struct muster_keyspace *k, uint32_t n,
                      void (*see)(void *cookie, struct muster_bytes name,
                                  const struct muster_bytes *value),
                      void *cookie)
{
    const uint32_t type = muster_keyspace_entry(k, n)->type;
    char room[MUSTER_DECIMAL_ROOM];
    if (type == MUSTER_ENTRY_STRING || type == MUSTER_ENTRY_STREAM)
        return;
    for (uint32_t m = muster_member_first(k, n); m; m = muster_member_next(k, m)) {
        const struct muster_bytes value =
            type == MUSTER_ENTRY_SORTED
                ? muster_decimal_text(muster_keyspace_entry(k, m)->score, room)
                : muster_keyspace_value(k, m);
        if (type == MUSTER_ENTRY_LIST)
            see(cookie, value, NULL);
        else
            see(cookie, muster_keyspace_key(k, m), type == MUSTER_ENTRY_SET ? NULL : &value);
    }
}
