/* SPDX-License-Identifier: Apache-2.0 */
/* Numbers in messages that go backwards: see rollbacks.h. */
#include "sim/coverage/rollbacks.h"

#include "core/base/crc32c.h"
#include "core/base/text.h"
#include "core/random.h"

#define READ_MAX 256 /* bytes of a message */

static void on_number(struct muster_rollback_watch *x, const struct muster_record *r,
                      struct muster_highest_number now)
{
    for (uint32_t i = 0; i < MUSTER_ROLLBACK_FIELDS; i++) {
        struct muster_highest_number *high = &x->node[r->process].highest[i];
        if (high->class != 0 && high->field != now.field)
            continue;
        if (now.value >= high->value) {
            *high = now;
            return;
        }
        struct muster_random hash = {((uint64_t)now.class << 32 | high->class) + now.field};
        hash.state += (uint64_t)x->salt * 2 + (now.heard != high->heard);
        muster_time *at = &x->result->at[muster_random_below(&hash, MUSTER_ROLLBACK_KINDS)];
        *at = *at ? *at : r->time;
        return;
    }
}

static bool is_in_word(uint8_t c)
{
    return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || (c >= '0' && c <= '9') || c == '_';
}

void muster_rollback_record(struct muster_rollback_watch *x, const struct muster_record *r,
                            uint32_t class)
{
    const bool sends = r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND;
    const uint8_t *text = r->data.at;
    struct muster_highest_number now = {.class = class, .heard = x->node[r->process].heard};
    uint32_t word = 0, words = 0, unnamed = 0;
    if (!sends && r->kind != MUSTER_IN_MESSAGE)
        return;
    for (size_t i = 0; i < r->data.size && i < READ_MAX && text[i] >= '\t'; i++) {
        struct muster_bytes token = {text + i, 0};
        for (; i < r->data.size && is_in_word(text[i]); i++)
            token.size++;
        if (token.size > 0) {
            if (muster_text_parse_u64(token, &now.value) != 0) {
                word = muster_crc32c(0, token.at, token.size);
                words = words * 31 + word;
            } else if (sends && (now.field != 0 || unnamed++ == 0)) {
                on_number(x, r, now);
            }
            now.field = 0;
        }
        if (i < r->data.size && (text[i] == '=' || text[i] == ':'))
            now.field = word;
    }
    if (!sends)
        x->node[r->process].heard = words;
}
