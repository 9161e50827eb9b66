/* SPDX-License-Identifier: Apache-2.0 */
/* See rows.h. */
#include "sim/judge/rows.h"

static_assert(JUDGE_ROWS <= 32, "a set of rows is one word");

const struct judge_row_entry judge_rows[JUDGE_ROWS] = {
    [ROW_HOST_TROUBLE] = {STAGE_REPORTED},
    [ROW_MACHINE_PROBLEM] = {STAGE_LAST, rule_machine_problem},
    [ROW_SPIN] = {STAGE_QUESTIONS, rule_spin},
    [ROW_SUPERVISOR] = {STAGE_REPORTED},
    [ROW_MISSING_FEATURE] = {STAGE_CLOSED, rule_missing_feature},
    [ROW_RUN] = {STAGE_REPORTED},
    [ROW_START_HOOK] = {STAGE_NODE_STOPS, rule_start_hook},
    [ROW_RESTART] = {STAGE_NODE_HAS_STOPPED, rule_restart},
    [ROW_FIRST_START] = {STAGE_NODE_IS_FLUSHED, rule_first_start},
    [ROW_NO_REQUEST] = {STAGE_CLOSING, rule_no_request},
    [ROW_REPLIES] = {STAGE_CLOSING, rule_replies},
    [ROW_LOAD] = {STAGE_CLOSING, rule_load},
    [ROW_LOG_FILE] = {STAGE_CLOSING, rule_log_file},
    [ROW_BLOCKED_MEMBER] = {STAGE_CLOSING, rule_blocked_member},
    [ROW_IGNORED_CANCEL] = {STAGE_CLOSING, rule_ignored_cancel},
    [ROW_SINGLETON] = {STAGE_CLOSING, rule_singleton},
    [ROW_PREPARATION] = {STAGE_QUESTIONS, rule_preparation},
    [ROW_LOST_ITEMS] = {STAGE_QUESTIONS, rule_lost_items},
    [ROW_PROPERTY] = {STAGE_REPORTED},
    [ROW_NOT_RECOVERED] = {STAGE_END, rule_not_recovered},
    [ROW_DEFERRED] = {STAGE_END, rule_deferred},
    [ROW_REQUESTS] = {STAGE_QUESTIONS, rule_requests},
    [ROW_ENDLESS_LOOP] = {STAGE_QUESTIONS, rule_endless_loop},
    [ROW_LASTING_DAMAGE] = {STAGE_QUESTIONS, rule_lasting_damage},
    [ROW_PROPERTY_LIMIT] = {STAGE_REPORTED},
    [ROW_UNEXERCISED] = {STAGE_END, rule_unexercised},
    [ROW_TIMELINE] = {STAGE_END, rule_timeline},
    [ROW_STRICT] = {STAGE_END, rule_strict},
    [ROW_EXPECTED_FAILURE] = {STAGE_LAST, rule_expected_failure},
};

enum judge_row judge_rank(uint32_t failed)
{
    return failed ? (enum judge_row)__builtin_ctz(failed) : JUDGE_ROWS;
}
