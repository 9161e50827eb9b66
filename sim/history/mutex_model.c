/* SPDX-License-Identifier: Apache-2.0 */
/* A mutex that only its holder can release, and whose fencing tokens strictly increase.
 *
 * The high half of a state is the holder, and the low half is 1 + the index of the operation that
 * got the latest token. 0 stands for none. */
#include "sim/history/checkers.h"
#include "sim/history/trie.h"

struct lock_call {
    bool acquires, has_token;
    uint64_t owner, token;
};

static uint64_t step(void *self, uint64_t state, uint32_t op)
{
    const struct lock_call *calls = self, *call = &calls[op];
    const uint64_t holder = state >> 32, latest = state & UINT32_MAX;
    if (!call->acquires)
        return holder == call->owner ? latest : SPEC_ILLEGAL;
    if (holder != 0 || (call->has_token && latest > 0 && call->token <= calls[latest - 1].token))
        return SPEC_ILLEGAL;
    return call->owner << 32 | (call->has_token ? op + 1 : latest);
}

static const char *anomaly_of(const struct key_check *c, const struct lock_call *calls)
{
    uint32_t culprit = 0;
    while (c->op[culprit] != c->result.culprit)
        culprit++;
    for (uint32_t i = 0; i < c->count && calls[culprit].has_token; i++)
        if (calls[i].has_token && calls[i].token >= calls[culprit].token &&
            c->op[i]->completed < c->op[culprit]->completed)
            return "stale fencing token";
    return calls[culprit].acquires ? "two holders" : "release without the lock";
}

void history_check_mutex(struct key_check *c)
{
    struct lock_call *calls = muster_memory_take(&c->memory, c->count * sizeof *calls);
    struct muster_trie owners = {0};
    bool has_tokens = false; /* rather than results that only repeat the argument */
    for (uint32_t i = 0; i < c->count; i++) {
        const struct muster_op *op = c->op[i];
        has_tokens |= op->function == MUSTER_F_ACQUIRE && op->result &&
                      strcmp(op->result, op->value) != 0 && strcmp(op->result, "null") != 0;
    }
    for (uint32_t i = 0; i < c->count; i++) {
        const struct muster_op *op = c->op[i];
        char client[16];
        snprintf(client, sizeof client, "%" PRIu32, op->client);
        calls[i].acquires = op->function == MUSTER_F_ACQUIRE;
        calls[i].owner =
            muster_trie_add(&owners,
                            muster_text_bytes(history_names_owner(op) ? op->value : client));
        calls[i].has_token =
            has_tokens && calls[i].acquires && op->result &&
            muster_text_parse_u64(muster_text_bytes(op->result), &calls[i].token) == 0;
    }
    muster_trie_free(&owners);
    history_linearize(c, &(struct specification){.self = calls, .step = step});
    if (c->result.culprit)
        history_name_anomaly(c, anomaly_of(c, calls));
    for (uint32_t i = c->count; c->result.culprit && i-- > 0;) {
        if (calls[i].has_token && c->op[i]->completed < c->result.culprit->invoked) {
            history_involve(c, c->op[i]); /* the previous token */
            break;
        }
    }
}
