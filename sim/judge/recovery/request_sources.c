/* SPDX-License-Identifier: Apache-2.0 */
/* See request_sources.h. */
#include "sim/judge/recovery/request_sources.h"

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
    const bool has_roles =
        !source_is_command(source) && recovery_wait_has_condition(w) && w->counting.has_led;
    return count > 1 && !has_roles && requests_worked_everywhere(w, source, senders) ? count : 1;
}

struct request_query source_query(const struct muster_world *w, uint32_t source, uint32_t node,
                                  muster_time from, muster_time until)
{
    struct request_query q = {REQUESTS_OF(source), source_senders(w, source), from, until};
    const struct request_tally all = requests_tally(w, q);
    if (node != MUSTER_ANY || (all.answers > 0 && source_count_peers(w, source) == 1))
        q.nodes = only(node != MUSTER_ANY ? node : all.answering_node);
    return q;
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
