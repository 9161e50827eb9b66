/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and parses the messages of delegation_message.h. */
#include "core/node/delegation_message.h"

#include "core/base/effect_ids.h"

static const char *const verbs[] = {"ask", "run", "stop", "ready", "runs", "ended"};

static void add_word(struct muster_text *t, const char *word)
{
    muster_text_add(t, " ");
    muster_text_add(t, word);
}

static void add_sized(struct muster_text *t, const char *text)
{
    muster_text_add_number(t, " ", strlen(text));
    muster_text_add(t, ":");
    muster_text_add(t, text);
}

void muster_delegation_write(const struct muster_delegation_message *m, struct muster_text *t)
{
    const uint64_t numbers[] = {m->intent, m->attempt, m->epoch,  m->ticket,
                                m->time,   m->timeout, m->result, m->refusal};
    muster_text_add(t, "G");
    add_word(t, verbs[m->verb]);
    muster_text_add_number(t, " ", m->database);
    add_word(t, m->subject);
    add_word(t, m->action);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
        muster_text_add_number(t, " ", numbers[i]);
    add_sized(t, m->reason);
    add_sized(t, m->params);
    add_sized(t, m->metadata);
}

static bool copy_text(char *to, size_t room, struct muster_bytes text)
{
    if (text.size >= room)
        return false;
    for (size_t i = 0; i < text.size; i++)
        to[i] = (char)text.at[i];
    return strlen(to) == text.size;
}

static bool take_name(struct muster_bytes *rest, char *to, size_t room)
{
    const struct muster_bytes word = muster_text_token(rest);
    return word.size > 0 && copy_text(to, room, word);
}

static bool take_sized(struct muster_bytes *rest, char *to, size_t room)
{
    struct muster_bytes head;
    uint64_t size;
    if (!muster_text_split(rest, ':', &head) || !muster_text_take_u64(&head, rest->size, &size) ||
        head.size > 0)
        return false;
    const struct muster_bytes text = {rest->at, (size_t)size};
    *rest = (struct muster_bytes){rest->at + text.size, rest->size - text.size};
    return copy_text(to, room, text);
}

static bool take_verb(struct muster_bytes *rest, enum muster_delegation_verb *ret_verb)
{
    const struct muster_bytes word = muster_text_token(rest);
    uint32_t verb = 0;
    while (verb <= MUSTER_DELEGATION_ENDED && !muster_text_equal(word, verbs[verb]))
        verb++;
    *ret_verb = (enum muster_delegation_verb)verb;
    return verb <= MUSTER_DELEGATION_ENDED;
}

bool muster_delegation_parse(struct muster_bytes text,
                             struct muster_delegation_message *ret_message)
{
    struct muster_delegation_message *m = ret_message;
    if (!muster_text_equal(muster_text_token(&text), "G"))
        return false;
    memset(m, 0, sizeof *m);
    const bool is_whole = take_verb(&text, &m->verb) &&
                          muster_text_take_u64(&text, UINT32_MAX, &m->database) &&
                          take_name(&text, m->subject, sizeof m->subject) &&
                          take_name(&text, m->action, sizeof m->action) &&
                          muster_text_take_u64(&text, MUSTER_SEAL_TAG - 1, &m->intent) &&
                          muster_text_take_u64(&text, UINT32_MAX, &m->attempt) &&
                          muster_text_take_u64(&text, MUSTER_INTEGER_MAX, &m->epoch) &&
                          muster_text_take_u64(&text, UINT64_MAX, &m->ticket) &&
                          muster_text_take_u64(&text, UINT64_MAX, &m->time) &&
                          muster_text_take_u64(&text, UINT64_MAX, &m->timeout) &&
                          muster_text_take_u64(&text, MUSTER_RESULT_UNKNOWN, &m->result) &&
                          muster_text_take_u64(&text, UINT32_MAX, &m->refusal) &&
                          take_sized(&text, m->reason, sizeof m->reason) &&
                          take_sized(&text, m->params, sizeof m->params) &&
                          take_sized(&text, m->metadata, sizeof m->metadata);
    /* An executor takes attempt 0 for a seal, and epoch 0 for an action without a deadline. */
    return is_whole && m->intent > 0 && m->attempt > 0 &&
           (m->epoch > 0 || m->verb == MUSTER_DELEGATION_ENDED);
}
