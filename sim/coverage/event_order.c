/* SPDX-License-Identifier: Apache-2.0 */
/* Message types and event order as coverage: see event_order.h. */
#include "sim/coverage/event_order.h"

#include "core/base/crc32c.h"
#include "core/flat.h"
#include "sim/coverage/word_class.h"
#include "sim/world/observe/goals.h"
#include "trace/message_type.h"

#define WORDS_MAX 8 /* of a log line; the rest tends to be data */

enum feature_kind { SEQUENCE, OVERTAKEN, COUNT, NOTE_PAIR, WORDING, GOAL };

uint32_t muster_features_merge(struct muster_features *to, const struct muster_features *from)
{
    uint32_t added = 0;
    for (uint32_t i = 0; i < MUSTER_FEATURES / 64; i++) {
        for (uint64_t left = from->bits[i] & ~to->bits[i]; left != 0; left &= left - 1)
            added++;
        to->bits[i] |= from->bits[i];
    }
    return added;
}

static uint32_t mix(uint32_t hash, uint64_t value)
{
    const uint64_t z = (((uint64_t)hash << 32) + value + 1) * UINT64_C(0x9e3779b97f4a7c15);
    return (uint32_t)((z ^ z >> 32) * UINT64_C(0xd6e8feb86659fd93) >> 32);
}

/* Hash the first words of a text, up to any binary byte. Data is skipped. */
static uint32_t hash_words(struct muster_bytes text, uint32_t words)
{
    uint32_t hash = 0;
    for (size_t i = 0; i < text.size && words > 0 && text.at[i] >= '\t' && text.at[i] < 0x7f;) {
        const struct muster_word word = muster_word_at(text.at + i, text.size - i, false);
        for (size_t k = 0; word.class == MUSTER_WORD_FIXED && k < word.size; k++)
            hash = hash * 31 + text.at[i + k];
        words -= word.class == MUSTER_WORD_FIXED;
        i += word.size;
    }
    return hash;
}

uint32_t muster_wording_of(struct muster_bytes line)
{
    return hash_words(line, WORDS_MAX);
}

static uint32_t hash_bytes(struct muster_bytes text)
{
    return muster_crc32c(0, text.at, text.size);
}

uint32_t muster_event_class(const struct muster_record *r, const char *const *message_names)
{
    uint64_t detail = r->status;
    if (r->process >= MUSTER_PROCESSES_MAX)
        return 0;
    switch (r->kind) {
    case MUSTER_IN_MESSAGE:
    case MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND:
        detail = r->out_send.type + hash_bytes(muster_message_type(r, message_names));
        break;
    case MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST:
        detail = r->data.size > 0 ? hash_bytes(muster_flat_first(r->data)) : 0;
        break;
    case MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK:
        detail = r->out_disk.operation;
        break;
    case MUSTER_IN_DISK:
        if (r->status == MUSTER_STATUS_OK)
            return 0;
        break;
    case MUSTER_EVENT_RESUME:
        break;
    default:
        if (r->kind >= MUSTER_EVENT_WORLD && r->kind < MUSTER_EVENT_NOTE)
            return 0;
    }
    return mix(r->kind, detail) | UINT32_C(1) << 31;
}

static void add_feature(struct muster_order_watch *x, enum feature_kind kind, uint32_t class,
                        uint32_t context)
{
    muster_features_add(x->features, mix(mix(class + x->salt, kind), context));
}

void muster_order_finish(struct muster_order_watch *x, const struct muster_world *w)
{
    for (const struct muster_goal *goal = muster_world_goals(w); goal; goal = goal->next)
        if (goal->reached && goal->kind < MUSTER_GOAL_NOTE)
            add_feature(x, GOAL, 0, (uint32_t)goal->hash);
}

void muster_order_record(struct muster_order_watch *x, const struct muster_record *r,
                         uint32_t class)
{
    const uint32_t p = r->process, count = ++x->count[class % MUSTER_ORDER_COUNTERS];
    if ((count & (count - 1)) == 0)
        add_feature(x, COUNT, class, count);
    if (r->kind == MUSTER_IN_MESSAGE && r->message <= x->node[p].newest_message)
        add_feature(x, OVERTAKEN, class, x->node[p].last);
    else if (r->kind == MUSTER_IN_MESSAGE)
        x->node[p].newest_message = r->message;
    if (r->kind >= MUSTER_EVENT_NOTE) {
        add_feature(x, NOTE_PAIR, class, x->last_note + (x->last_node == p));
        x->last_note = class;
        x->last_node = p;
        if (x->reads_text)
            add_feature(x, WORDING, class, muster_wording_of(r->data));
    }
    if (class == x->node[p].last)
        return; /* a broadcast is one step */
    add_feature(x, SEQUENCE, class, mix(x->node[p].before_last, x->node[p].last));
    x->node[p].before_last = x->node[p].last;
    x->node[p].last = class;
}
