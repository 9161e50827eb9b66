/* SPDX-License-Identifier: Apache-2.0 */
/* See replicated_register.h. */
#include "examples/libraft/replicated_register.h"

#include "sim/operation.h"

#include <string.h>

/* A command is one number: 2 bits of function, then 31 each of the expected and the new value. */
enum function { READ, WRITE, CAS };
#define VALUE_BITS 31

struct request {
    struct raft_apply apply; /* first */
    uint64_t id;             /* 0: no client waits */
    bool reads;
};

/* The result is the register, or null after a cas that did not match. */
int register_apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result)
{
    struct replicated_register *r = fsm->data;
    const uint64_t word = *(const uint64_t *)command->base, f = word >> 2 * VALUE_BITS;
    const bool matches = f != CAS || (r->value > 0 && r->value == (word >> VALUE_BITS & INT32_MAX));
    r->hash = r->hash * 31 + word;
    if (f != READ && matches)
        r->value = word & INT32_MAX;
    *result = matches ? r : NULL;
    return 0;
}

static void answer(uint64_t id, bool reads, const struct replicated_register *result)
{
    if (result && reads && result->value > 0)
        muster_wrap_report(MUSTER_OPERATION_VALUE, id, result->value);
    else
        muster_wrap_report(result ? MUSTER_OPERATION_OK : MUSTER_OPERATION_FAIL, id);
}

static void on_applied(struct raft_apply *apply, int status, void *result)
{
    struct request *q = (struct request *)apply;
    if (q->id > 0 && status != 0) /* the next leader may still commit it */
        muster_wrap_report(MUSTER_OPERATION_INFO, q->id);
    else if (q->id > 0)
        answer(q->id, q->reads, result);
    raft_free(q);
}

static void submit(struct raft *raft, uint64_t id, uint64_t word)
{
    const struct raft_buffer command = {raft_malloc(sizeof word), sizeof word};
    struct request *q = raft_malloc(sizeof *q);
    *q = (struct request){.id = id, .reads = word == READ};
    *(uint64_t *)command.base = word;
    if (raft_apply(raft, &q->apply, &command, 1, on_applied) != 0)
        muster_wrap_fail("raft_apply: %s", raft_errmsg(raft));
}

void register_load(void *raft)
{
    if (raft_state(raft) == RAFT_LEADER)
        submit(raft, 0, muster_wrap_random(1, UINT32_MAX));
}

void register_serve(void *raft, const struct muster_input *in)
{
    struct muster_operation op;
    if (!muster_operation_read(in, &op))
        return;
    const uint64_t f = strcmp(op.f, "read") == 0 ? READ : strcmp(op.f, "cas") == 0 ? CAS : WRITE;
    if (raft_state(raft) != RAFT_LEADER)
        muster_wrap_report(MUSTER_OPERATION_FAIL, op.id);
    else if (f == READ && !muster_wrap_setting("log_reads"))
        answer(op.id, true, ((struct raft *)raft)->fsm->data);
    else
        submit(raft, op.id, f << 2 * VALUE_BITS | op.expected << VALUE_BITS | op.value);
}
