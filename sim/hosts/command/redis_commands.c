/* SPDX-License-Identifier: Apache-2.0 */
/* See redis_commands.h. */
#include "sim/hosts/command/redis_commands.h"

#include "config/yaml/fields.h"
#include "sim/hosts/command/service_limits.h"

#include <strings.h>

#define SHORT_ROOM  8192
#define SHORT_WORDS 24 /* of a command; they fit into SHORT_ROOM */
#define VALUE_HEAD  16 /* bytes that a flat value needs at most, besides its text */
#define FLAT_GROWTH 4  /* a reply's flat form is at most so many times as long as its RESP */

bool traffic_is_subscription(struct muster_bytes name)
{
    static const char word[] = "subscribe";
    const size_t size = sizeof word - 1;
    return (name.size == size || name.size == size + 1) &&
           strncasecmp((const char *)name.at + name.size - size, word, size) == 0;
}

/* Long strings cost time, so they are kept only if someone will read them. */
size_t traffic_kept_size(const struct muster_scenario *s)
{
    const struct muster_service_config *c = service_config_of(s);
    const bool is_read = c && (c->check.word[0] || muster_field_value(s->root, "trace_payloads"));
    return is_read && s->trace_payloads > MUSTER_RESP_TEXT_KEPT ? s->trace_payloads
                                                                : MUSTER_RESP_TEXT_KEPT;
}

static struct muster_flat_writer writer_in(struct muster_buffer *room, size_t size)
{
    muster_buffer_reserve(room, size);
    return muster_flat_writer_in(room->at, size);
}

struct muster_bytes traffic_command(const struct muster_scenario *s,
                                    const struct muster_bytes *word, uint32_t count,
                                    struct muster_buffer *room)
{
    const size_t kept = traffic_kept_size(s);
    size_t size = VALUE_HEAD;
    if (kept == MUSTER_RESP_TEXT_KEPT && count > SHORT_WORDS)
        count = SHORT_WORDS;
    for (uint32_t i = 0; i < count; i++)
        size += VALUE_HEAD + (word[i].size < kept ? word[i].size : kept);
    struct muster_flat_writer flat = writer_in(room, size);
    muster_flat_array(&flat, count);
    for (uint32_t i = 0; i < count; i++)
        muster_flat_bytes(&flat, MUSTER_FLAT_BULK, word[i].at,
                          word[i].size < kept ? word[i].size : kept);
    assert(!flat.full);
    return muster_flat_written(&flat);
}

int traffic_reply(const struct muster_scenario *s, struct muster_bytes wire,
                  struct muster_buffer *room, struct muster_bytes *ret_reply, size_t *ret_size)
{
    const size_t kept = traffic_kept_size(s);
    struct muster_flat_writer flat =
        writer_in(room, SHORT_ROOM + (kept > MUSTER_RESP_TEXT_KEPT ? FLAT_GROWTH * wire.size : 0));
    const int error = muster_resp_read_reply_keeping(wire, kept, &flat, ret_size);
    *ret_reply = muster_flat_written(&flat);
    return error;
}
