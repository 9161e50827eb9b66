/* SPDX-License-Identifier: Apache-2.0 */
/* dns: slow, failing and stale answers, and moving an alias. The first three are layers of the
 * nodes that ask, which the host reads at each query. */
#include "sim/verbs/verb_helpers.h"

static const char *const dns_faults[] = {"slow", "fail", "stale", "move", NULL};
static const char *const errors[] = {"SERVFAIL", "NXDOMAIN", "REFUSED", "timeout", NULL};

static const struct muster_field dns_fields[] = {
    FIELD("latency", TIME, "with `slow`: the delay of every answer",
          INTO(muster_entry, dns.latency), .otherwise = "required"),
    FIELD("error", WORD, "with `fail`: the answer; `timeout` sends none",
          INTO(muster_entry, dns.error), .words = errors),
    FIELD("on", WHO, "with `slow`, `fail` and `stale`: the nodes whose queries are affected",
          .otherwise = "`all`"),
    FIELD("alias", TEXT, "with `move`: a name from `aliases`, without `all` or `each`"),
    FIELD("to", WHO, "with `move`: the node that gets the alias"),
    {0},
};

static bool is_one_node(const struct muster_scenario *s, const struct muster_selection *who)
{
    if (who->count != 1)
        return false;
    const struct muster_selector *one = &who->at[0].selector;
    return one->kind == MUSTER_SELECT_MEMBER || one->kind == MUSTER_SELECT_LEADER ||
           one->kind == MUSTER_SELECT_NAMED || one->kind == MUSTER_SELECT_ANY ||
           one->kind == MUSTER_SELECT_FOLLOWER ||
           (one->kind == MUSTER_SELECT_GROUP && s->groups[one->index].count == 1);
}

static void read_move(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    const struct muster_doc *alias = muster_field_value(node, "alias");
    const struct muster_doc *to = muster_field_value(node, "to");
    e->dns.alias = take_line(l, alias, "");
    if (!alias || !to)
        COMPLAIN(l, node->mark, "'move' needs 'alias' and 'to', such as alias: db, to: n2");
    else if (load_selection(l, to, false, &e->who) && !is_one_node(l->s, &e->who))
        COMPLAIN(l, to->mark, "an alias moves to one node, such as n2, leader or follower");
}

static uint32_t read_dns(struct loader *l, const struct muster_doc *node,
                         const struct muster_doc *value, struct muster_entry *e)
{
    uint32_t fault = 0;
    if (muster_doc_word(value, dns_faults, &fault, l->d) != 0)
        return 1;
    if (l->d->errors == 0 && !muster_host_of(l->s)->move_alias)
        COMPLAIN(l, value->key_mark, "'dns' needs 'process: command' in virtual time");
    e->dns.fault = (enum muster_dns_fault)fault;
    muster_fields_load(dns_fields, node, e, l->d);
    if (fault == MUSTER_DNS_SLOW && !muster_field_value(node, "latency"))
        COMPLAIN(l, node->mark, "'slow' needs 'latency', such as latency: 3s");
    if (fault == MUSTER_DNS_MOVE)
        read_move(l, node, e);
    else
        take_subjects(l, node, "on", MUSTER_SELECT_ALL, &e->who);
    return 1;
}

static struct setting setting_of(const struct muster_world *w, uint32_t p,
                                 const struct muster_entry *e)
{
    if (e->dns.fault == MUSTER_DNS_SLOW)
        return (struct setting){.parameter = NODE_DNS_DELAY, .value = e->dns.latency};
    if (e->dns.fault == MUSTER_DNS_FAIL)
        return (struct setting){.parameter = NODE_DNS_ERROR, .value = 1 + e->dns.error};
    /* Answers that are stale already do not get newer. */
    const uint64_t since = layers_value(w->process[p].layers, NODE_DNS_STALE, 1 + w->now);
    return (struct setting){.parameter = NODE_DNS_STALE, .value = since};
}

static uint32_t begin_dns(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const bool moves = e->dns.fault == MUSTER_DNS_MOVE;
    world_say(w, MUSTER_EVENT_DNS_CHANGED, (uint16_t)p, 0, 0, 0, 0,
              moves ? e->dns.alias : dns_faults[e->dns.fault]);
    if (!moves)
        layers_add(w, &w->process[p].layers, e, setting_of(w, p, e));
    else if (w->outside)
        w->host->move_alias(w->outside, p, e);
    return p;
}

static void end_dns(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    if (e->dns.fault != MUSTER_DNS_MOVE)
        layers_remove(w, &w->process[p].layers, e);
    else if (w->outside)
        w->host->move_alias(w->outside, MUSTER_ANY, e);
}

static const char *why_dns_is_idle(const struct muster_scenario *, const struct muster_entry *e)
{
    if (e->dns.fault == MUSTER_DNS_MOVE)
        return "the node already had the alias, or no lookup returned its new address";
    return e->dns.fault == MUSTER_DNS_STALE ? "no name was looked up after its address had changed"
                                            : "no name was looked up meanwhile";
}

const struct muster_timeline_verb muster_verb_dns = {
    .field = FIELD("dns", WORD, "injects a DNS fault or moves an alias; `for` ends it",
                   .words = dns_faults),
    .fields = dns_fields,
    .read = read_dns,
    .fault = MUSTER_FAULT_DNS,
    .act = begin_dns,
    .undo = end_dns,
    .idle_of = why_dns_is_idle,
};
