/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a client of Redis: see call_protocol.h. */
#include "sim/wire/call_protocol.h"

struct redis_stream {
    uint64_t skipped;            /* bytes of the current argument that have yet to pass */
    uint64_t arguments;          /* of the current command, whose lengths have yet to come */
    uint8_t head[16], head_size; /* the unfinished header of a command or argument */
};
static_assert(sizeof(struct redis_stream) <= CALL_STATE_SIZE);

static bool is_within_command(const struct redis_stream *s)
{
    return s->skipped > 0 || s->arguments > 0 || s->head_size > 0;
}

/* False if the line is not the header that is due. */
static bool take_head(struct redis_stream *s)
{
    const struct muster_bytes digits = {s->head + 1, s->head_size > 2 ? s->head_size - 2U : 0};
    uint64_t number;
    s->head_size = 0;
    if (muster_text_parse_u64(digits, &number) != 0)
        return false;
    s->skipped = s->arguments > 0 ? number + 2 : 0;
    s->arguments = s->arguments > 0 ? s->arguments - 1 : number;
    return true;
}

static enum call_verdict see_write(const struct call_protocol *, void *state, struct call_write *w)
{
    struct redis_stream *s = state;
    struct muster_bytes data = w->data;
    if (!is_within_command(s) && !call_name_redis_command(&w->name, data))
        return CALL_DECLINED;
    for (bool is_valid = true; is_valid;) {
        s->skipped -= call_take(&data, s->skipped).size;
        if (data.size == 0) {
            w->is_partial = is_within_command(s);
            return CALL_FOLLOWED;
        }
        const uint8_t c = *call_take(&data, 1).at;
        is_valid = s->head_size > 0 ? s->head_size < sizeof s->head
                                    : c == (s->arguments > 0 ? '$' : '*');
        if (is_valid && c == '\n')
            is_valid = take_head(s);
        else if (is_valid)
            s->head[s->head_size++] = c;
    }
    return CALL_LAST;
}

const struct call_protocol redis_calls = {see_write};
