/* SPDX-License-Identifier: Apache-2.0 */
/* Conditions on the value of a string, and compare-and-delete: see value_conditions.h. */
#include "sim/redis/types/value_conditions.h"

#include "trace/inline_xxhash.h"

#include <stdio.h>

#define DIGEST_SIZE 16 /* hexadecimal digits */

static const char *digest_of(struct muster_bytes value, char text[DIGEST_SIZE + 1])
{
    (void)snprintf(text, DIGEST_SIZE + 1, "%016llx",
                   (unsigned long long)XXH3_64bits(value.at, value.size));
    return text;
}

const char *muster_condition_test(const struct muster_call *c, uint32_t i, uint32_t n,
                                  bool *ret_holds)
{
    assert(i + 1 < c->argc);
    const struct muster_bytes word = c->argv[i], operand = c->argv[i + 1];
    const bool by_digest = muster_text_is(word, "ifdeq") || muster_text_is(word, "ifdne");
    const bool is_negated = muster_text_is(word, "ifne") || muster_text_is(word, "ifdne");
    char text[DIGEST_SIZE + 1];
    *ret_holds = is_negated;
    if (!n)
        return NULL;
    if (!by_digest && !is_negated && !muster_text_is(word, "ifeq"))
        return "ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE";
    if (by_digest && operand.size != DIGEST_SIZE)
        return "ERR must be exactly 16 hexadecimal characters";
    const struct muster_bytes value = muster_keyspace_value(c->r->keys, n);
    *ret_holds = is_negated != (by_digest ? muster_text_is(operand, digest_of(value, text))
                                          : muster_bytes_same(operand, value));
    return NULL;
}

static void delete_if(struct muster_call *c, uint32_t n, bool holds)
{
    if (holds) {
        muster_keyspace_remove(c->r->keys, n);
        muster_touch(c->r, c->argv[1]);
        muster_stream_del(c->r, c->stream, c->argv[1]);
    }
    muster_reply_integer(c, holds);
}

void muster_run_delex(struct muster_call *c)
{
    if (muster_error_if(c, c->argc != 2 && c->argc != 4,
                        "ERR wrong number of arguments for 'delex' command"))
        return;
    const uint32_t n = muster_lookup(c, c->argv[1]);
    bool holds = n != 0;
    const char *error = NULL;
    if (n && c->argc == 4)
        error = muster_entry(c->r->keys, n)->type == MUSTER_ENTRY_STRING
                    ? muster_condition_test(c, 2, n, &holds)
                    : "ERR Key should be of string type if conditions are specified";
    if (muster_no_error(c, error))
        delete_if(c, n, holds);
}

MUSTER_VALUE_COMMAND(delifeq)
{
    delete_if(c, n, n && muster_bytes_same(muster_keyspace_value(c->r->keys, n), c->argv[2]));
}

MUSTER_VALUE_COMMAND(digest)
{
    char text[DIGEST_SIZE + 1];
    if (n)
        muster_reply_bulk(c, muster_text(digest_of(muster_keyspace_value(c->r->keys, n), text)));
    else
        muster_flat_nil(c->reply);
}
