/* SPDX-License-Identifier: Apache-2.0 */
/* See request_sources.h. */
#include "sim/judge/recovery/request_sources.h"

#include "sim/judge/question.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"

bool source_is_command(uint32_t source)
{
    return source < REQUEST_COMMANDS;
}

static struct muster_member_set only(uint32_t node)
{
    struct muster_member_set nodes = {{0}};
    muster_member_set_add(&nodes, node);
    return nodes;
}

struct request_tally source_tally(const struct muster_world *w, uint32_t source,
                                  struct muster_member_set nodes, muster_time from)
{
    return requests_tally(w, (struct request_query){REQUESTS_OF(source), nodes, from});
}

struct muster_member_set source_senders(const struct muster_world *w, uint32_t source)
{
    const struct muster_workload *load = w->scenario->workload;
    struct muster_member_set nodes = {{0}};
    if (source_is_command(source) ? source >= load->command_count || load->commands[source].may_fail
                                  : !w->requests.function[source - REQUEST_COMMANDS][0])
        return nodes;
    for (uint32_t p = 0; p < w->scenario->members; p++)
        if ((source_is_command(source) ? load->commands[source].runs_on[p] : load->is_client[p]) &&
            !recovery_wait_spares(w, p))
            muster_member_set_add(&nodes, p);
    return nodes;
}

uint32_t source_count_peers(const struct muster_world *w, uint32_t source)
{
    const struct muster_member_set senders = source_senders(w, source);
    const uint32_t count = muster_member_set_count(senders);
    const struct muster_question *q = w->question;
    const struct request_survey *order = q && muster_topics[q->topic].is_order ? q->data : NULL;
    const bool has_condition = order ? order->has_condition : recovery_wait_has_condition(w);
    const bool has_roles = !source_is_command(source) && has_condition && w->counting.has_led;
    return count > 1 && !has_roles && requests_worked_everywhere(w, source, senders) ? count : 1;
}

bool source_may_move_leader(const struct muster_world *w, uint32_t source)
{
    return !source_is_command(source) && w->scenario->workload->model.kind == MUSTER_MODEL_LUA &&
           w->counting.has_led;
}

/* A follower that forwards a few requests may have the latest answer, and refuse all the others.
 * Returns MUSTER_ANY if no leader can stand for the nodes of the query. */
static uint32_t serving_leader(const struct muster_world *w, uint32_t source,
                               struct request_query q)
{
    const uint32_t leader = source_may_move_leader(w, source) ? select_leader(w) : MUSTER_ANY;
    if (leader >= w->scenario->members || !muster_member_set_has(q.nodes, leader))
        return MUSTER_ANY;
    q.nodes = only(leader);
    return q.until == 0 && requests_tally(w, q).streak > 0 ? leader : MUSTER_ANY;
}

struct request_query source_query(const struct muster_world *w, uint32_t source, uint32_t node,
                                  muster_time from, muster_time until)
{
    struct request_query q = {REQUESTS_OF(source), source_senders(w, source), from, until};
    const struct request_tally all = requests_tally(w, q);
    if (node == MUSTER_ANY && all.answers > 0 && source_count_peers(w, source) == 1) {
        const uint32_t leader = serving_leader(w, source, q);
        node = leader != MUSTER_ANY ? leader : all.answering_node;
    }
    q.nodes = node != MUSTER_ANY ? only(node) : q.nodes;
    return q;
}

struct request_query source_query_after_faults(const struct muster_world *w, uint32_t source,
                                               uint32_t node)
{
    const struct request_query q = source_query(w, source, node, requests_last_fault_end(w), 0);
    const uint32_t leader = serving_leader(w, source, q);
    if (leader == MUSTER_ANY || muster_member_set_count(q.nodes) > 1)
        return q;
    /* Leaders that keep changing after that load are damage, so their refusals count. */
    const muster_time elected =
        muster_time_min(w->process[leader].claim.began, w->scenario->duration);
    return (struct request_query){q.sources, q.nodes, muster_time_max(q.from, elected)};
}

struct request_tally source_tally_on(const struct muster_world *w, uint32_t source, uint32_t node,
                                     muster_time from, muster_time until)
{
    return requests_tally(w, source_query(w, source, node, from, until));
}

struct request_tally source_before_faults(const struct muster_world *w, uint32_t source)
{
    return source_tally_on(w, source, MUSTER_ANY, 0, muster_time_max(w->recovery->first_fault, 1));
}
