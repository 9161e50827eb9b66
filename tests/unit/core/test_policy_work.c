/* SPDX-License-Identifier: Apache-2.0 */
/* The list of a policy's unfinished work. */
#include "core/node/node_state.h"
#include "core/node/policy_work.h"
#include "core/recovery/basic_state.h"
#include "tests/lib/unit_test.h"

struct member {
    bool drained;
};

static const struct muster_policy policy = {
    .name = "p",
    .member_state =
        (const struct muster_field[]){
            FIELD("drained", BOOLEAN, "it is out of service", INTO(member, drained)), {0}},
    .unfinished = (const char *const[]){"drained", NULL}};

TEST(a_list_that_does_not_fit_ends_with_dots)
{
    static const char *const names[] = {"n1", "n2"};
    static struct muster_basic_recovery recovery;
    static struct muster_policy_values values;
    static struct muster_node node;
    char room[32];
    node.cfg.policy = &policy;
    node.place = (struct muster_place){0, 2, 2, names};
    node.orchestrator = &recovery;
    assert_false(muster_policy_work_list(&node, room, sizeof room));
    for (uint32_t i = 0; i < 2; i++)
        muster_field_set(policy.member_state, values.member[i], true);
    assert_null(
        muster_policy_encode(&policy, &node.place, &values, recovery.intents.policy_state.text));
    assert_true(muster_policy_work_list(&node, room, sizeof room));
    assert_string_equal(room, "n1.drained, n2.drained");
    assert_true(muster_policy_work_list(&node, room, 16));
    assert_string_equal(room, "n1.drained, ...");
}
