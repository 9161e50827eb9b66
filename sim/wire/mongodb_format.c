/* SPDX-License-Identifier: Apache-2.0 */
/* MongoDB's wire protocol: see message_format.h. A call is named after its command and collection,
 * as in "insert orders". */
#include "sim/wire/message_format.h"

enum { HEAD = 16, SIZE_MAX_BYTES = 48'000'000 };
enum { OP_QUERY = 2004, OP_COMPRESSED = 2012, OP_MSG = 2013 };
enum { SECTION_BODY, SECTION_SEQUENCE };
enum { BSON_STRING = 2 };

static uint64_t size_of(struct muster_bytes start)
{
    if (start.size < 4)
        return 0;
    const uint64_t size = call_take_little(&start, 4);
    return size < HEAD || size > SIZE_MAX_BYTES ? MESSAGE_MALFORMED : size;
}

/* Takes a message up to the document with its command, and returns its opcode. */
static uint64_t take_head(struct muster_bytes *rest)
{
    call_take(rest, HEAD - 4);
    const uint64_t opcode = call_take_little(rest, 4);
    call_take(rest, 4); /* flags */
    if (opcode == OP_QUERY) {
        (void)muster_text_split(rest, 0, &(struct muster_bytes){0}); /* "admin.$cmd" */
        call_take(rest, 8);
    }
    while (opcode == OP_MSG && call_take_little(rest, 1) == SECTION_SEQUENCE) {
        struct muster_bytes sequence = *rest;
        call_take(rest, call_take_little(&sequence, 4));
    }
    return opcode;
}

/* The first field of a document is its command. Empty if it is cut off. */
static struct muster_bytes take_command(struct muster_bytes *rest, struct muster_bytes *ret_value)
{
    struct muster_bytes command;
    call_take(rest, 4);
    const uint64_t type = call_take_little(rest, 1);
    *ret_value = call_take(rest, 0);
    if (!muster_text_split(rest, 0, &command))
        return *ret_value;
    if (type == BSON_STRING) {
        call_take(rest, 4);
        if (!muster_text_split(rest, 0, ret_value))
            ret_value->size = 0;
    }
    return command;
}

static bool opens(struct muster_bytes data)
{
    struct muster_bytes collection;
    if (data.size < HEAD || size_of(data) == MESSAGE_MALFORMED)
        return false;
    const uint64_t opcode = take_head(&data);
    return (opcode == OP_QUERY || opcode == OP_MSG) &&
           call_is_symbol(take_command(&data, &collection));
}

static void read_client(struct message *m, struct muster_bytes start, struct message_session *)
{
    struct muster_bytes collection;
    const uint64_t opcode = take_head(&start);
    const struct muster_bytes command = take_command(&start, &collection);
    struct muster_text name = message_call(m, "");
    if ((opcode == OP_QUERY || opcode == OP_MSG) && call_is_symbol(command))
        call_add_word(&name, command);
    if (name.length == 0)
        muster_text_add(&name, opcode == OP_COMPRESSED ? "OP_COMPRESSED" : "OP_MSG");
    else if (word_listed(command, "FIND INSERT UPDATE DELETE FINDANDMODIFY AGGREGATE COUNT "
                                  "DISTINCT CREATE DROP CREATEINDEXES DROPINDEXES LISTINDEXES "
                                  "KILLCURSORS COLLMOD "))
        call_add_subject(&name, collection);
}

const struct message_format mongodb_format = {opens, size_of, read_client};
