/* SPDX-License-Identifier: Apache-2.0 */
/* A compare-and-set register on top of the Raft log, for `workload: {model: register}`.
 *
 * Every operation is a log entry, even a read: a leader cannot know that it still leads. The entry
 * is "?" for a read, "=VVVVV" for a write and "~VVVVVEEEEE" for a cas, in hexadecimal. */
#include "core/base/text.h"
#include "examples/raft/raft.h"
#include "sim/operation.h"

#include <string.h>

#define DIGITS    5
#define VALUE_MAX 0xfffff

static void answer_read(const struct raft *m, uint64_t id, struct muster_effects *out)
{
    if (m->service.value == 0)
        muster_operation_report(out, MUSTER_OPERATION_OK, id); /* null: never written */
    else
        muster_operation_report(out, MUSTER_OPERATION_VALUE, id, m->service.value);
}

static void submit(struct raft *m, struct muster_input in, const struct muster_operation *op,
                   struct muster_effects *out)
{
    const uint32_t index = m->length + 1;
    const bool reads = strcmp(op->f, "read") == 0, compares = strcmp(op->f, "cas") == 0;
    char room[RAFT_TEXT_SIZE];
    struct muster_text text = muster_text_in(room, sizeof room);
    muster_text_add(&text, reads ? "?" : compares ? "~" : "=");
    if (!reads)
        muster_text_add_hex(&text, op->value, DIGITS);
    if (compares)
        muster_text_add_hex(&text, op->expected, DIGITS);
    in.command.verb = MUSTER_VERB_CUSTOM;
    in.data = muster_text_written(&text);
    if (m->role == RAFT_LEADER && op->value <= VALUE_MAX)
        raft_handle(m, &in, out);
    if (m->length < index) {
        muster_operation_report(out, MUSTER_OPERATION_FAIL, op->id);
        return;
    }
    m->service.waiting[index] = (struct raft_request){(uint32_t)op->id, m->term};
    m->service.used = true;
}

static uint64_t number_at(const char *text)
{
    uint64_t number = 0;
    (void)muster_text_parse_hex((struct muster_bytes){(const uint8_t *)text, DIGITS}, &number);
    return number;
}

static void execute(struct raft *m, uint32_t index, struct muster_effects *out)
{
    struct raft_register *r = &m->service;
    const char *text = m->log[index].text;
    const uint64_t id = r->waiting[index].id;
    const bool writes = text[0] == '=' || (text[0] == '~' && r->value > 0 &&
                                           r->value == number_at(text + 1 + DIGITS));
    if (writes)
        r->value = number_at(text + 1);
    if (id == 0)
        return;
    const bool replaced = r->waiting[index].term != m->log[index].term; /* by another leader */
    if (text[0] == '?' && !replaced)
        answer_read(m, id, out);
    else
        muster_operation_report(out,
                                writes && !replaced ? MUSTER_OPERATION_OK : MUSTER_OPERATION_FAIL,
                                id);
}

void raft_serve(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct raft *m = self;
    struct muster_operation op;
    uint32_t executed = m->applied;
    if (muster_operation_read(in, &op))
        submit(m, *in, &op, out);
    else
        raft_handle(m, in, out);
    while (executed < m->applied)
        execute(m, ++executed, out);
}
