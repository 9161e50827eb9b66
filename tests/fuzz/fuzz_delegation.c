/* SPDX-License-Identifier: Apache-2.0 */
/* The messages of actions that run on their subjects: whatever is accepted can be written again,
 * and then reads the same. A subject that gets it twice starts at most one command. */
#include "core/node/delegation_subject.h"
#include "tests/fuzz/fuzz_target.h"

static void check_subject(struct muster_delegation_message m)
{
    static const char *const names[] = {"n1"};
    static const struct muster_place place = {.count = 1, .voters = 1, .names = names};
    static struct muster_config config;
    static struct muster_effects out;
    struct muster_delegation_subject s = {&config, &place, m.ticket};
    const enum muster_delegation_verb verb = m.verb;
    uint32_t starts = 0;
    muster_config_defaults(&config);
    config.recovery.action[MUSTER_ACTION_SAFE_MODE].runs_on = MUSTER_RUNS_ON_SUBJECT;
    out.count = out.used = 0;
    for (uint32_t i = 0; i < 4; i++) {
        m.verb = i % 2 == 0 ? MUSTER_DELEGATION_ASK : verb;
        muster_tickets_asked(&s, MUSTER_SECOND, &m, false, &out);
        (void)muster_tickets_ended(&s, &(struct muster_input){.tag = m.intent});
    }
    for (uint32_t i = 0; i < out.count; i++)
        starts += out.at[i].kind == MUSTER_OUT_ACTION;
    assert(starts == 0 || (starts == 1 && m.time > MUSTER_SECOND));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char room[MUSTER_DELEGATION_TEXT_MAX], second_room[sizeof room];
    struct muster_text t = muster_text_in(room, sizeof room);
    struct muster_delegation_message m, again;
    if (!muster_delegation_parse((struct muster_bytes){data, size}, &m))
        return 0;
    muster_delegation_write(&m, &t);
    assert(!muster_text_is_cut(&t));
    const bool is_valid = muster_delegation_parse(muster_text_written(&t), &again);
    assert(is_valid);
    t = muster_text_in(second_room, sizeof second_room);
    muster_delegation_write(&again, &t);
    assert(strcmp(room, second_room) == 0);
    if (m.verb < MUSTER_DELEGATION_READY)
        check_subject(m);
    return 0;
}
