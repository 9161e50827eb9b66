/* SPDX-License-Identifier: Apache-2.0 */
/* The message that tells members to read the board: see work_message.h. */
#include "core/work/work_message.h"

#include "core/base/digits.h"

#define MESSAGE_MAX (4 + MUSTER_MEMBER_SET_WORDS * MUSTER_HEX_MAX)
#define NO_DIGIT    16

void work_message_put(struct muster_flat_writer *f, const struct muster_member_set *members,
                      bool leader)
{
    uint8_t room[MESSAGE_MAX], *at = room;
    uint32_t i = MUSTER_MEMBER_SET_WORDS - 1;
    while (i > 0 && members->word[i] == 0)
        i--;
    if (members->word[i] != 0 || leader) {
        *at++ = 'I';
        at = muster_put_hex_field(at, members->word[i], 1);
        while (i > 0)
            at = muster_put_hex(at, members->word[--i], MUSTER_HEX_MAX);
        *at++ = ' ';
        *at++ = leader ? 'L' : '-';
    }
    muster_flat_bytes(f, MUSTER_FLAT_BULK, room, (size_t)(at - room));
}

/* Take the next value off *rest; leaner than muster_flat_next. False: there is none, it is cut off,
 * or it is no BULK. */
static inline bool next_bulk(struct muster_bytes *rest, struct muster_bytes *ret_bytes)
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

/* A PUSH is an array of three: its kind, the channel, and the text. */
static bool text_of(struct muster_bytes push, struct muster_bytes *ret_text)
{
    static const uint8_t array[MUSTER_FLAT_HEAD] = {MUSTER_FLAT_ARRAY, 3};
    struct muster_bytes kind, channel;
    if (push.size < sizeof array || memcmp(push.at, array, sizeof array) != 0)
        return false;
    struct muster_bytes rest = {push.at + sizeof array, push.size - sizeof array};
    return next_bulk(&rest, &kind) && next_bulk(&rest, &channel) && next_bulk(&rest, ret_text);
}

static inline uint32_t digit_of(uint32_t byte)
{
    if (byte - '0' < 10)
        return byte - '0';
    return byte - 'a' < 6 ? byte - 'a' + 10 : NO_DIGIT;
}

bool work_message_wakes(struct muster_bytes push, uint32_t member, bool leads)
{
    struct muster_bytes text;
    if (!text_of(push, &text) || text.size < strlen("I 0 -") || memcmp(text.at, "I ", 2) != 0)
        return false;
    const struct muster_bytes number = {text.at + 2, text.size - 4};
    for (size_t i = 0; i < number.size; i++)
        if (digit_of(number.at[i]) == NO_DIGIT)
            return false;
    if (leads && text.at[text.size - 1] == 'L')
        return true;
    const size_t lower = member / 4; /* digits behind the one with this member's bit */
    return lower < number.size && (digit_of(number.at[number.size - 1 - lower]) >> member % 4 & 1);
}
