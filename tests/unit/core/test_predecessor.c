/* SPDX-License-Identifier: Apache-2.0 */
/* Each doubt keeps a restarted member from releasing its previous incarnation's lease (R22). */
#include <stdio.h>

#include "core/coordinator/redis_state.h"
#include "core/node/node_state.h"
#include "tests/lib/node_fixture.h"

#define HOLDER "1" /* the incarnation in the record of node_foreign_leader */

static void restart(const char *predecessor)
{
    n->config.hold_history = true;
    node_foreign_leader(n, 4, 0xa, 7);
    node_start(n, false);
    node_command(n, MUSTER_VERB_PREDECESSOR, predecessor);
    node_wait(n, 100 * MUSTER_MILLISECOND);
}

/* The channel delivers the member's own question. Returns the text after "Q". */
static const char *hear_question(void)
{
    const struct node_entry *asked = node_request(n, "PUBLISH {muster:muster}:state Q ");
    assert_non_null(asked);
    const char *question = strstr(asked->text, "Q n1");
    node_push(n, question);
    return question + 1;
}

static bool releases(void)
{
    node_wait(n, S(4));
    assert_int_equal(n->leader[0] == 'R', node_notes(n, MUSTER_NOTE_PREDECESSOR_RELEASED));
    return n->leader[0] == 'R';
}

TEST_IN(set_up, the_release_waits_for_the_channel_and_for_an_answer)
{
    restart(HOLDER);
    assert_false(releases());
    (void)hear_question();
    node_wait(n, n->config.request_timeout / 4 - 1);
    assert_null(node_note(n, MUSTER_NOTE_PREDECESSOR_RELEASED));
    assert_true(releases());
}

TEST_IN(set_up, a_duplicate_node_that_answers_prevents_it)
{
    char answer[200];
    restart(HOLDER);
    snprintf(answer, sizeof answer, "A%.36s %016x%016x A", hear_question(), 101, 1);
    node_push(n, answer);
    assert_false(releases());
    assert_non_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
}

TEST_IN(set_up, a_renewal_prevents_it)
{
    restart(HOLDER);
    (void)hear_question();
    node_foreign_leader(n, 4, 0xa, 8);
    assert_false(releases());
}

TEST_IN(set_up, a_newer_ledger_that_cannot_be_read_prevents_it)
{
    n->peer[1].ledger = (struct muster_ledger_version){4, 1};
    restart(HOLDER);
    (void)hear_question();
    assert_false(releases());
}

TEST(the_ledger_must_be_intact_and_list_no_open_action)
{
    static const struct {
        const char *text;
        bool damaged, releases;
    } cases[] = {{"orders first ended 1 safe_mode 5 open 0", false, true},
                 {"orders first ended 0 open 1 safe_mode 4", false, false},
                 {"open 0", false, false},
                 {"ended 0 open 0", true, false}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        set_up(NULL);
        restart(HOLDER);
        struct muster_redis_coordinator *c = n->node->coordinator;
        struct muster_ledger *known = &c->replication.known;
        *known = (struct muster_ledger){.version = {4, 1},
                                        .damaged = cases[i].damaged,
                                        .size = (uint32_t)strlen(cases[i].text)};
        memcpy(known->text, cases[i].text, known->size);
        (void)hear_question();
        assert_int_equal(releases(), cases[i].releases);
        tear_down(NULL);
    }
}

TEST_IN(set_up, a_release_is_not_repeated_while_it_is_under_way)
{
    restart(HOLDER);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    (void)hear_question();
    assert_false(releases());
    assert_int_equal(node_requests(n, "EVALSHA"), 1);
}

TEST(another_incarnation_leaves_the_record_alone)
{
    static const char *const predecessors[] = {"2", "1x"};
    for (size_t i = 0; i < sizeof predecessors / sizeof *predecessors; i++) {
        set_up(NULL);
        restart(predecessors[i]);
        assert_null(node_request(n, "PUBLISH {muster:muster}:state Q "));
        assert_false(releases());
        tear_down(NULL);
    }
}
