/* SPDX-License-Identifier: Apache-2.0 */
/* Made-up facts for the rules of sim/judge, so that a test needs neither a world nor a program. */
#ifndef MUSTER_TESTS_LIB_JUDGE_FIXTURE_H
#define MUSTER_TESTS_LIB_JUDGE_FIXTURE_H

#include "sim/judge/rows.h"
#include "tests/lib/unit_test.h"

#define SECONDS(n) ((muster_dur)((n) * (double)MUSTER_SECOND))

/* After judge_fixture_reset: two ready nodes, n1 and n2, have passed a run of 60 s with a crash
 * that ended at 20 s. The workload has one command, which has sent nothing. */
extern struct judge_fixture {
    struct muster_scenario scenario;
    struct muster_workload load;
    struct muster_workload_command command;
    struct muster_entry entry;
    struct muster_group group;
    struct muster_doc root;
    struct recovery_wait wait;
    struct node_facts nodes[2];
    struct node_symptoms symptoms[2];
    struct program_facts programs;
    struct request_row rows[256];
    struct request_table requests;
    struct world_failure failure;
    struct muster_mistakes mistakes;
    struct entry_state entry_state;
    struct judge_facts facts; /* points to all of the above */
    const struct muster_question *answers[MUSTER_TOPICS];
    struct muster_memory memory;
    struct judge_result result; /* of the latest rule */
} fx;

#define RULE(name) TEST_AFTER(judge_fixture_reset, name)

int judge_fixture_reset(void **state);
/* Evaluate a row's rule into fx.result. */
enum judge_decision decide(enum judge_row row);
/* The latest rule must have asked about this topic. Returns the data of its answer, to fill in. */
void *answer(enum muster_topic topic, enum muster_answer how);
/* Let the run have failed already. */
void fail_with(enum muster_failure_cause cause, const char *property,
               const struct muster_evidence *e);
/* Add requests of n1 that end at this time. */
void add_requests(uint32_t source, uint32_t count, muster_time at, enum request_outcome outcome);
/* The first note of the latest rule that contains these words, or null. */
const struct judge_note *note_with(const char *words);

/* The rule decides so, with these words in its text. */
#define assert_decides(row, decision, words)                                                       \
    do {                                                                                           \
        assert_int_equal(decide(row), decision);                                                   \
        if (!strstr(fx.result.text, words))                                                        \
            fail_msg("the text is: %s", fx.result.text);                                           \
    } while (0)
#define assert_passes(row) assert_int_equal(decide(row), JUDGE_PASS)
#define assert_asks(row)   assert_int_equal(decide(row), JUDGE_ASK)

#endif
