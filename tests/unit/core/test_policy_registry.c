/* SPDX-License-Identifier: Apache-2.0 */
/* Registration refuses a policy that could not work. */
#include "config/node/policy_registry.h"
#include "core/node/node.h"
#include "tests/lib/unit_test.h"

#define NAMES(...)  ((const char *const[]){__VA_ARGS__, NULL})
#define FIELDS(...) ((const struct muster_field[]){__VA_ARGS__, {0}})
#define VALID       .name = "p", .actions = NAMES("a"), .decide = decide

struct values {
    uint32_t n, other;
    uint16_t small;
    char gap[MUSTER_POLICY_SETTINGS_MAX];
    uint32_t far;
};

static void decide(struct muster_situation *s)
{
    (void)s;
}

TEST(invalid_policies_are_refused)
{
    struct muster_coordinator_kind no_ledger = muster_coordinator_local, no_vote = no_ledger;
    no_ledger.ledger = NULL;
    no_vote.vote = NULL;
    const struct muster_policy wrong[] = {
        {.actions = NAMES("a"), .decide = decide},
        {.name = "a b", .actions = NAMES("a"), .decide = decide},
        {.name = "p", .decide = decide},
        {.name = "p", .actions = NAMES("a")},
        {.name = "p", .actions = NAMES("a", "a"), .decide = decide},
        {.name = "p", .actions = NAMES("default"), .decide = decide},
        {VALID, .anomalies = NAMES("a:b")},
        {VALID, .requests = NAMES("b")},
        {VALID, .labels = NAMES("a", "b", "c", "d", "e")},
        {VALID, .messages = (const struct muster_policy_message[]){{"a"}, {"a"}, {0}}},
        {VALID, .numbers = (const struct muster_policy_number[]){{"a=b"}, {0}}},
        {VALID, .numbers = (const struct muster_policy_number[]){{"a", UINT64_MAX}, {0}}},
        {VALID, .numbers = (const struct muster_policy_number[]){
            {"a"}, {"b"}, {"c"}, {"d"}, {"e"}, {"f"}, {"g"}, {"h"}, {"i"}, {0}}},
        {.name = "p", .parts = &(struct muster_parts){0}, .labels = NAMES("a")},
        {VALID, .settings = FIELDS(FIELD("name", NUMBER, "", INTO(values, n)))},
        {VALID, .settings = FIELDS(FIELD("n", NUMBER, ""))},
        {VALID, .settings = FIELDS(FIELD("n", WHO, "", INTO(values, n)))},
        {VALID, .settings = FIELDS(FIELD("n", WORD, "", INTO(values, n)))},
        {VALID, .settings = FIELDS(FIELD("n", TIME, "", INTO(values, n)))},
        {VALID, .settings = FIELDS(FIELD("n", BOOLEAN, "", INTO(values, n)))},
        {VALID, .settings = FIELDS(FIELD("n", NUMBER, "", INTO(values, far)))},
        {VALID, .settings = FIELDS(FIELD("n", NUMBER, "", INTO(values, n), .least = 1))},
        {VALID, .state = FIELDS(FIELD("n", NUMBER, "", INTO(values, small)))},
        {VALID, .state = FIELDS(FIELD("n", TEXT, "", INTO(values, gap)))},
        {VALID, .state = FIELDS(FIELD("n", NUMBER, "", INTO(values, n), .usual = 1))},
        {VALID, .member_state = FIELDS(FIELD("n", NUMBER, "", INTO(values, far)))},
        {VALID, .state = FIELDS(FIELD("a", NUMBER, "", INTO(values, n)),
                                FIELD("b", NUMBER, "", INTO(values, n)))},
        {VALID, .state = FIELDS(FIELD("a", NUMBER, "", INTO(values, n)),
                                FIELD("a", NUMBER, "", INTO(values, other)))},
        {VALID, .parts = &(struct muster_parts){.coordinator = &no_ledger}},
        {VALID, .parts = &(struct muster_parts){.coordinator = &no_vote}},
        {VALID, .parts = &(struct muster_parts){.orchestrator = &muster_orchestrator_recovery}},
        {.name = "p", .parts = &(struct muster_parts){NULL, &(struct muster_orchestrator_kind){0}}},
    };
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        if (muster_policy_register(&wrong[i]))
            fail_msg("policy %zu is accepted", i);
}

static const struct muster_policy versions[] = {{VALID, .version = 1}, {VALID, .version = 2}};

TEST(each_version_is_registered_once)
{
    assert_true(muster_policy_register(&versions[0]));
    assert_false(muster_policy_register(&versions[0]));
    assert_true(muster_policy_register(&versions[1]));
    assert_ptr_equal(muster_registered_policies()[1], &versions[1]);
}
