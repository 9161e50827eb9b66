/* SPDX-License-Identifier: Apache-2.0 */
/* A member's status record, and the tables in a ledger: whatever is accepted can be
 * written again, and then reads the same. Also named numbers and operators' commands. */
#include "core/node/status_record.h"
#include "core/recovery/claimed_periods.h"
#include "core/recovery/policy_commands.h"
#include "core/recovery/policy_numbers.h"
#include "core/recovery/policy_state.h"
#include "core/recovery/recent_runs.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>

#define NOW (100 * MUSTER_SECOND)

static const char *const names[] = {"n1", "n2"};
static const struct muster_place place = {.count = 2, .voters = 2, .names = names};
static char room[MUSTER_STATUS_TEXT_MAX];

static void check_status(struct muster_bytes text)
{
    struct muster_status_head head = {0}, head_again = {0};
    struct muster_member_status status = {0}, again = {0};
    struct muster_text t = muster_text_in(room, sizeof room);
    if (!muster_status_parse(text, &head, &status))
        return;
    muster_status_write(&head, &status, &t);
    assert(!muster_text_is_cut(&t));
    const bool is_valid = muster_status_parse(muster_text_written(&t), &head_again, &again);
    assert(is_valid && head_again.sequence == head.sequence);
    assert(again.anomaly_count == status.anomaly_count);
}

static void check_runs(struct muster_bytes ledger)
{
    static struct muster_config config;
    const struct muster_recent_names all = {&config.recovery, &place};
    struct muster_recent_runs runs = {0}, again = {0};
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_config_defaults(&config);
    muster_recent_inherit(&runs, all, NOW, ledger, 0);
    muster_recent_write(&runs, all, NOW, sizeof room, &t);
    muster_recent_inherit(&again, all, NOW, muster_text_written(&t), 0);
    assert(again.count == runs.count && again.horizon == runs.horizon);
}

static void check_periods(struct muster_bytes ledger)
{
    static char text[4096];
    struct muster_claimed_periods periods = {0}, again = {0};
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_periods_inherit(&periods, NOW, ledger, 0, false);
    (void)muster_periods_write(&periods, NOW, sizeof text - MUSTER_PERIODS_TEXT_MIN, 0, &t);
    muster_periods_inherit(&again, NOW, muster_text_written(&t), 0, false);
    assert(again.count == periods.count);
    for (uint32_t i = 0; i < periods.count; i++)
        assert(again.at[i].job == periods.at[i].job && again.at[i].until == periods.at[i].until);
}

struct fields {
    bool on;
    uint32_t n;
};

static void check_state(struct muster_bytes ledger)
{
    static const struct muster_field fields[] = {
        FIELD("on", BOOLEAN, "", INTO(fields, on)), FIELD("n", NUMBER, "", INTO(fields, n)), {0}};
    static const struct muster_policy p = {.name = "p", .state = fields, .member_state = fields};
    static struct muster_policy_values values, again;
    struct muster_policy_state state;
    muster_policy_from_ledger(&p, &place, ledger, &state);
    const bool is_whole = muster_policy_decode(&p, &place, state.text, &values);
    assert(is_whole || state.is_lost);
    const bool is_kept = !muster_policy_encode(&p, &place, &values, state.text) &&
                         muster_policy_decode(&p, &place, state.text, &again);
    assert(is_kept && memcmp(&values, &again, sizeof values) == 0);
}

static const struct muster_policy steered = {
    .actions = (const char *const[]){"a", NULL},
    .requests = (const char *const[]){"a", NULL},
    .messages = (const struct muster_policy_message[]){{"a", true, true}, {"b"}, {0}},
    .numbers = (const struct muster_policy_number[]){{"a"}, {0}}};

static void check_numbers(struct muster_bytes health)
{
    struct muster_health_number number, again;
    muster_policy_read_numbers(&steered, health, &number);
    muster_policy_filter_numbers(&steered, health, room);
    muster_policy_read_numbers(&steered, muster_text_bytes(room), &again);
    assert(again.known == number.known && again.value == number.value);
}

static void check_command(uint64_t verb, struct muster_bytes text)
{
    struct muster_text line = muster_text_in(room, sizeof room), why = muster_text_in(NULL, 0);
    struct muster_policy_command c;
    muster_text_add_bytes(&line, text);
    const bool is_valid = muster_policy_parse_command(&steered, &place, verb, room, &c, &why);
    assert(is_valid == (why.length == 0));
    assert(!is_valid || strlen(c.text) <= MUSTER_COMMAND_TEXT_MAX);
    assert(!is_valid || (c.member < place.count) == (c.message != 1));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct muster_bytes text = {data, size};
    check_status(text);
    check_runs(text);
    check_periods(text);
    check_state(text);
    check_numbers(text);
    check_command(MUSTER_VERB_REQUEST, text);
    check_command(MUSTER_VERB_TELL, text);
    return 0;
}
