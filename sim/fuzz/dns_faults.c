/* SPDX-License-Identifier: Apache-2.0 */
/* DNS faults and address changes, for the names that the baseline looks up. */
#include "sim/fuzz/baseline.h"
#include "sim/fuzz/plan/plan_inside.h"
#include "sim/scenario/group_changes.h"

#include <string.h>
#include <strings.h>

#define LATENCY_MIN (100 * MUSTER_MILLISECOND)
#define LATENCY_MAX (6 * MUSTER_SECOND) /* resolvers usually retry after 5 s */

/* Whether a node has the name as an {all: NAME} or {each: PREFIX}, which groups can share. */
static bool shares_alias(const struct muster_scenario *s, uint32_t node, const char *name)
{
    const uint32_t group = muster_group_of(s, node);
    const struct muster_doc *keys = muster_group_keys(s, group);
    for (const struct muster_doc *one = muster_doc_child(muster_doc_get(keys, "aliases"), 0); one;
         one = one->next) {
        const struct muster_doc *all = muster_doc_get(one, "all");
        const struct muster_doc *each = muster_doc_get(one, "each");
        const unsigned position = node - s->groups[group].first + 1;
        if ((all && strcasecmp(name, all->text) == 0) ||
            (each && strcasecmp(name, plan_format("%s%u", each->text, position).text) == 0))
            return true;
    }
    return false;
}

void muster_lookups_add(struct muster_lookups *l, const struct muster_scenario *s,
                        const struct muster_record *r)
{
    const uint32_t first = (uint32_t)r->dns_lookup.first;
    char name[sizeof l->alias[0].name] = "";
    if (r->dns_lookup.addresses == 0)
        return;
    muster_member_set_add(&l->clients, r->process);
    for (size_t i = 0; i < r->data.size && r->data.at[i] != ' ' && i + 1 < sizeof name; i++)
        name[i] = (char)r->data.at[i];
    const bool is_shared = first < s->members && shares_alias(s, first, name);
    for (uint32_t p = first; p < (is_shared ? s->members : first + r->dns_lookup.addresses); p++)
        if (p != r->process && (!is_shared || shares_alias(s, p, name)))
            muster_member_set_add(&l->found, p);
    if (!r->dns_lookup.alias || l->alias_count == MUSTER_BASELINE_KEYS)
        return;
    for (uint32_t i = 0; i < l->alias_count; i++)
        if (strcmp(l->alias[i].name, name) == 0)
            return;
    memcpy(l->alias[l->alias_count].name, name, sizeof name);
    l->alias[l->alias_count++].node = first;
}

bool plan_may_readdress(const struct muster_plan *p, const struct muster_plan_frame *f,
                        uint32_t node)
{
    return (f->crash_variants & MUSTER_CRASH_NEW_ADDRESS) && (p->allowed & FAULT(CRASH)) &&
           f->baseline && node < f->members &&
           muster_member_set_has(f->baseline->lookups.found, node);
}

const char *draw_address(const struct muster_plan *p, const struct muster_plan_frame *f,
                         const char *who, struct muster_random *r)
{
    for (uint32_t node = 0; node < f->members; node++)
        if (plan_may_readdress(p, f, node) && strcmp(f->names[node], who) == 0)
            return one_in(r, 3) ? "new" : NULL;
    return NULL;
}

/* Move an alias to another node that runs the same program. False if there is none. */
static bool write_move(struct muster_plan_entry *e, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const struct muster_scenario *s = f->scenario;
    if (!f->baseline || f->baseline->lookups.alias_count == 0)
        return false;
    const struct muster_lookups *l = &f->baseline->lookups;
    const uint32_t i = below(r, l->alias_count), owner = l->alias[i].node;
    const struct muster_group peers = s->groups[muster_group_of(s, owner)];
    if (peers.count < 2)
        return false;
    uint32_t to = peers.first + below(r, peers.count - 1);
    to += to >= owner;
    return muster_member_set_has(s->fuzz.named, to) &&
           ENTRY_SET(e, WORD("dns", "move"), QUOTED("alias", l->alias[i].name),
                     WORD("to", f->names[to]));
}

/* Stale answers matter only across a change, so they start with one. False if there is none. */
static bool write_stale(struct muster_plan_entry *e, const struct muster_plan *p, const char *on)
{
    for (uint32_t i = plan_size(p); i-- > 0;) {
        const struct muster_plan_entry *change = plan_at(p, i);
        const char *key = change->fault == MUSTER_FAULT_DNS ? "alias" : "address";
        if (change == e || !entry_value(change, key))
            continue;
        e->when.at = change->when.at + (change->fault == MUSTER_FAULT_DNS ? 0 : change->lasts);
        return ENTRY_SET(e, WORD("dns", "stale"), WORD("on", on));
    }
    return false;
}

/* The server fails for all nodes, or for one that asks it. */
static const char *draw_client(const struct muster_plan_frame *f, struct muster_random *r)
{
    const uint32_t node = draw_index(f, r);
    const bool asks = f->baseline && muster_member_set_has(f->baseline->lookups.clients, node);
    return f->spares_members || (asks && one_in(r, 2)) ? f->names[node] : "all";
}

bool entry_draw_dns(struct muster_plan_entry *e, const struct muster_plan *p,
                    const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const errors[] = {"SERVFAIL", "NXDOMAIN", "timeout"};
    const char *on = draw_client(f, r);
    if (one_in(r, 2) && write_stale(e, p, on))
        return true;
    if (one_in(r, 2) && write_move(e, f, r))
        return true;
    if (one_in(r, 3))
        return ENTRY_SET(e, WORD("dns", "slow"),
                         LENGTH("latency", draw_length(r, LATENCY_MIN, LATENCY_MAX)),
                         WORD("on", on));
    return ENTRY_SET(e, WORD("dns", "fail"), WORD("error", errors[below(r, 3)]), WORD("on", on));
}
