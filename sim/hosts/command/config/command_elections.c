/* SPDX-License-Identifier: Apache-2.0 */
/* Which nodes compete for leadership: those whose `leads` name the same `election`. */
#include "sim/hosts/command/command_process.h"

#include "sim/hosts/command/command_late_jobs.h"
#include "sim/world.h"

extern const struct muster_property muster_check_one_leader_per_epoch;

static bool share_election(const struct muster_service_config *a,
                           const struct muster_service_config *b)
{
    return muster_service_can_lead(a) && muster_service_can_lead(b) &&
           strcmp(a->leads.election, b->leads.election) == 0;
}

/* The index of the first config in the election of one that can lead. */
static uint32_t first_rival(const struct muster_scenario *s, const struct muster_service_config *c)
{
    uint32_t i = 0;
    assert(muster_service_can_lead(c));
    while (!share_election(muster_service_config_at(s, i), c))
        i++;
    return i;
}

void service_elections_load(struct muster_scenario *s, struct muster_memory *memory,
                            struct muster_diagnostics *d)
{
    static const struct muster_property *const per_term[] = {&muster_check_one_leader_per_epoch,
                                                             NULL};
    const struct muster_service_config *c;
    bool has_terms = false, has_leases = false;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++) {
        has_terms |= c->leads.term > 0;
        has_leases |= c->leads.overlap > 0 && c->leads.overlap != MUSTER_NEVER;
        if (muster_service_can_lead(c) &&
            c->leads.overlap != muster_service_config_at(s, first_rival(s, c))->leads.overlap)
            muster_refuse(d, muster_doc_get(c->keys, "leads")->mark,
                          "in one election, every 'leads' needs the same 'overlap'; for a separate "
                          "one, add 'election: NAME'");
        if (muster_service_can_lead(c) &&
            !c->leads.term != !muster_service_config_at(s, first_rival(s, c))->leads.term)
            muster_refuse(d, muster_doc_get(c->keys, "leads")->mark,
                          "in one election, every 'leads' needs a 'term', or none; for a separate "
                          "one, add 'election: NAME'");
    }
    if (has_leases) {
        struct muster_property *implied = muster_memory_take(memory, sizeof *implied);
        *implied = muster_service_brief_overlap;
        implied->by_default = true;
        muster_service_add_properties(s->config, (const struct muster_property *[]){implied, NULL},
                                      memory);
    }
    if (has_terms)
        muster_service_add_properties(s->config, per_term, memory);
    service_late_jobs_load(s, memory, d);
}

bool service_implies_one_leader(const struct muster_scenario *s)
{
    const struct muster_service_config *c;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++)
        if ((c->leads.output || c->leads.url) && c->leads.term == 0 && c->leads.overlap == 0)
            return true;
    return false;
}

/* If some election has neither terms nor `overlap`, `one_leader` checks only such elections. */
uint32_t service_election_of(const struct muster_world *w, uint32_t node, bool by_term)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    const struct muster_service_config *c = muster_service_config_of(w, node);
    const bool has_term = c->leads.term > 0;
    const bool may_overlap = has_term || c->leads.overlap > 0;
    if (!(c->leads.output || c->leads.url) ||
        (by_term ? !has_term : may_overlap && service_implies_one_leader(s)))
        return MUSTER_ANY;
    return first_rival(s, c);
}

bool service_are_rivals(const struct muster_world *w, uint32_t a, uint32_t b)
{
    return share_election(muster_service_config_of(w, a), muster_service_config_of(w, b));
}
