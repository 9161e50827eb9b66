/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the lines of the history. */
#include "sim/world/machines/history_lines.h"

#include "core/base/crc32c.h"
#include "core/base/text.h"

#include <string.h>

bool muster_history_line_read(struct muster_bytes line, struct muster_history_line *ret_line)
{
    const char check[] = " check=";
    size_t tail = sizeof check - 1 + 8;
    uint64_t sum;
    uint32_t got = 0;
    if (line.size <= tail)
        return false;
    struct muster_bytes body = {line.at, line.size - tail};
    struct muster_bytes hex = {line.at + line.size - 8, 8};
    if (memcmp(body.at + body.size, check, sizeof check - 1) != 0 ||
        muster_text_parse_hex(hex, &sum) != 0 || sum != muster_fnv1a(body))
        return false;
    for (struct muster_bytes token; got < 3 && (token = muster_text_token(&body)).size > 0;) {
        struct muster_bytes key;
        if (!muster_text_split(&token, '=', &key))
            continue;
        if (muster_text_equal(key, "intent")) {
            got += muster_text_parse_u64(token, &ret_line->intent) == 0;
        } else if (muster_text_equal(key, "result")) {
            ret_line->result = token;
            got++;
        } else if (muster_text_equal(key, "ended")) {
            got += muster_text_parse_u64(token, &ret_line->ended) == 0;
        }
    }
    return got == 3;
}

static uint64_t count_lines(struct muster_bytes file)
{
    struct muster_bytes line;
    uint64_t count = 0;
    while (muster_text_split(&file, '\n', &line))
        count++;
    return count;
}

static uint64_t count_valid_lines(struct muster_bytes file)
{
    struct muster_history_line one;
    struct muster_bytes line;
    uint64_t count = 0;
    while (muster_text_split(&file, '\n', &line))
        count += muster_history_line_read(line, &one);
    return count;
}

size_t muster_history_excess(struct muster_bytes file, uint64_t most, muster_time before)
{
    struct muster_history_line one;
    struct muster_bytes line, rest = file;
    const uint64_t valid = count_lines(file) > most ? count_valid_lines(file) : 0;
    const uint64_t surplus = valid > most ? valid - most : 0;
    uint64_t seen = 0;
    size_t excess = 0;
    if (surplus == 0 && before == 0)
        return 0;
    while (muster_text_split(&rest, '\n', &line)) {
        if (!muster_history_line_read(line, &one))
            continue;
        if (++seen <= surplus || one.ended < before)
            excess = file.size - rest.size;
    }
    return excess;
}
