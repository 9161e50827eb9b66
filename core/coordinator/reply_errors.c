/* SPDX-License-Identifier: Apache-2.0 */
/* Reactions to errors of Redis: see reply_errors.h. */
#include "core/coordinator/reply_errors.h"

#include "core/base/text.h"

struct known_error {
    const char *word;
    enum muster_reaction reaction;
    bool of_state;
    const char *advice;
};

/* The offset of a text within another one; its size if the text is not in it. */
static size_t offset_of(struct muster_bytes in, const char *text)
{
    const size_t size = strlen(text);
    for (size_t i = 0; i + size <= in.size; i++)
        if (memcmp(in.at + i, text, size) == 0)
            return i;
    return in.size;
}

static const struct known_error *find_error(struct muster_bytes error)
{
    static const char redirect_advice[] =
        "connect to Redis Cluster by TCP, without Sentinel, and let its nodes announce addresses";
    static const struct known_error known[] = {
        {"NOSCRIPT", MUSTER_REACTION_LOAD_SCRIPT, false, ""},
        {"LOADING", MUSTER_REACTION_RETRY, true, "wait until Redis has read its data"},
        {"BUSY", MUSTER_REACTION_RETRY, true, "end the script that blocks Redis: SCRIPT KILL"},
        {"UNKILLABLE", MUSTER_REACTION_RETRY, true, "end the script that blocks Redis"},
        {"TRYAGAIN", MUSTER_REACTION_RETRY, true, ""},
        {"NOREPLICAS", MUSTER_REACTION_RETRY, true,
         "bring back the replicas that min-replicas-to-write demands, or lower it"},
        {"READONLY", MUSTER_REACTION_RETRY, true,
         "let the address of the store lead to the primary: this is a replica"},
        {"MASTERDOWN", MUSTER_REACTION_RETRY, true,
         "let the address of the store lead to the primary: this is a replica"},
        {"MISCONF", MUSTER_REACTION_OPERATOR, true,
         "let Redis save again (disk space, rights of its folder), or set "
         "stop-writes-on-bgsave-error to no"},
        {"OOM", MUSTER_REACTION_OPERATOR, true,
         "raise maxmemory, or delete keys that are not needed"},
        {"NOAUTH", MUSTER_REACTION_OPERATOR, false, "give the store a password in the config"},
        {"WRONGPASS", MUSTER_REACTION_OPERATOR, false,
         "correct user and password of the store in the config"},
        {"NOPERM", MUSTER_REACTION_OPERATOR, false,
         "allow it to the user of the store: musterd --check prints the ACL rule"},
        {"WRONGTYPE", MUSTER_REACTION_OPERATOR, false,
         "find the program that writes to muster's keys"},
        {"CLUSTERDOWN", MUSTER_REACTION_RETRY, true, "mend the Redis Cluster"},
        {"MOVED", MUSTER_REACTION_OPERATOR, false, redirect_advice},
        {"ASK", MUSTER_REACTION_OPERATOR, false, redirect_advice},
        {"CROSSSLOT", MUSTER_REACTION_OPERATOR, false,
         "Redis Cluster needs all keys in one slot: use the native protocol"},
    };
    struct muster_bytes rest = muster_reply_error_cause(error);
    struct muster_bytes word = muster_text_token(&rest);
    /* Redis 7 begins this error with ERR. */
    if (offset_of(rest, "The user executing the script can't") < rest.size)
        word = muster_text_bytes("NOPERM");
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (muster_text_equal(word, known[i].word))
            return &known[i];
    }
    return NULL;
}

struct muster_bytes muster_reply_error_cause(struct muster_bytes error)
{
    static const char wrapped[] = "ERR Error running script ";
    if (error.size > sizeof wrapped && memcmp(error.at, wrapped, sizeof wrapped - 1) == 0) {
        size_t inner = offset_of(error, ": -");
        if (inner < error.size)
            return (struct muster_bytes){error.at + inner + 3, error.size - inner - 3};
    }
    error.size = offset_of(error, " script: ");
    return error;
}

enum muster_reaction muster_reply_error_reaction(struct muster_bytes error)
{
    const struct known_error *known = find_error(error);
    return known ? known->reaction : MUSTER_REACTION_RETRY;
}

bool muster_reply_error_is_of_state(struct muster_bytes error)
{
    const struct known_error *known = find_error(error);
    return known && known->of_state;
}

const char *muster_reply_error_advice(struct muster_bytes error)
{
    const struct known_error *known = find_error(error);
    return known ? known->advice : "";
}
