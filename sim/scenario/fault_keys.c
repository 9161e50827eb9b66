/* SPDX-License-Identifier: Apache-2.0 */
/* Which keys each fault supports: see fault_keys.h. */
#include "sim/scenario/fault_keys.h"
#include "sim/scenario/load/scenario_inside.h"
#include "sim/verb.h"

#include <stdio.h>
#include <string.h>

#define WARN(d, mark, ...) muster_complain(d, MUSTER_SEVERITY_WARNING, mark, __VA_ARGS__)

const struct muster_fault_keys muster_fault_keys[] = {
    {"crash", "", "for as disk keeps address", "", ""},
    {"restart", "", "as config electorate bootstrap address", "electorate bootstrap",
     "electorate bootstrap"},
    {"pause", "", "for as", "", ""},
    {"resume", "", "as", "", ""},
    {"slow", "", "for as by", "", "all"},
    {"stall", "", "for as by call point file place pass places draw", "all", "all"},
    {"stop", "", "for as address", "", ""},
    {"twin", "", "for as", "", "all"},
    {"name", "", "as", "", ""},
    {"partition", "", "for as one_way", "", ""},
    {"heal", "", "", "", ""},
    {"link", "", "for latency tail loss duplicate reorder bandwidth", "", "loss duplicate reorder"},
    {"reset", "", "as endpoint connection silent reply", "", ""},
    {"clock", "", "for as which step drift master", "", "drift"},
    {"disk", "error", "for as on files fails", "", "all"},
    {"disk", "full read_only", "for as on files", "", "all"},
    {"disk", "slow", "for as on files latency", "", "all"},
    {"disk", "good", "as on", "", "all"},
    {"disk", "rot lost dump restore", "as on files", "", "all"},
    {"store", "flushall dump restore forget_scripts", "master", "", ""},
    {"store", "crash", "for master replica", "", ""},
    {"store", "restart", "master replica", "", ""},
    {"store", "failover", "for replica stay", "", ""},
    {"store", "demote", "replica", "", ""},
    {"store", "rejoin", "", "", ""},
    {"store", "stale_address", "for", "", ""},
    {"store", "answer", "for master on error", "", "on"},
    {"store", "slow", "for master on latency", "", ""},
    {"store", "reset", "master on", "", ""},
    {"store", "lose_reply", "for master on", "", ""},
    {"store", "evict", "master key", "", ""},
    {"store", "set", "for master key value", "", ""},
    {"dns", "slow", "for as on latency", "all", "all"},
    {"dns", "fail", "for as on error", "all", "all"},
    {"dns", "stale", "for as on", "all", "all"},
    {"dns", "move", "for as alias to", "all", "all"},
    {"answer", "", "for as error", "all", "all"},
    {"short_reads", "", "for as", "all", "all"},
    {"target", "", "for runs result takes heals recovers_in fences deduplicates busy on_crash",
     "heals recovers_in", "all"},
    {"command", "", "as to", "", "all"},
    {"exec", "", "as run may_fail timeout size", "all", "all"},
    {"health", "", "for as", "all", "all"},
    {"program", "", "for as exits_after code stops_in on_change_takes", "all", "all"},
    {"trigger", "", "as on reason", "all", "all"},
    {"request", "", "as on member reason", "all", "all"},
    {"tell", "", "as on member text", "all", "all"},
    {"reload", "", "as config", "all", "all"},
    {"pause_recovery", "", "as on reason", "all", "all"},
    {"anomaly", "", "as on", "all", "all"},
    {"phase", "", "as on", "all", "all"},
    {"dry_run", "", "as on", "all", "all"},
    {"switchover", "", "as on", "all", "all"},
    {"work", "", "as on", "all", "all"},
    {"acknowledge", "", "as", "all", "all"},
    {"step_down", "", "as", "all", "all"},
    {"voter_init", "", "as floor", "all", "all"},
    {0},
};

static bool lists(const char *list, const char *word)
{
    while (*list) {
        const size_t size = strcspn(list, " ");
        if (size == strlen(word) && memcmp(list, word, size) == 0)
            return true;
        list += size + (list[size] == ' ');
    }
    return false;
}

static const struct muster_fault_keys *find_row(const struct muster_doc *verb)
{
    for (const struct muster_fault_keys *row = muster_fault_keys; row->verb; row++)
        if (strcmp(row->verb, verb->key) == 0 &&
            (!*row->values || (verb->text && lists(row->values, verb->text))))
            return row;
    return NULL;
}

void muster_fault_keys_check(const struct muster_scenario *s, const struct muster_entry *e,
                             const struct muster_doc *node, struct muster_diagnostics *d)
{
    const struct muster_doc *verb = muster_doc_get(node, muster_verbs[e->verb]->field.key);
    const struct muster_fault_keys *row = find_row(verb);
    assert(row);
    const struct muster_host *host = muster_host_of(s);
    const bool real_time = !(host->capabilities & MUSTER_HOST_VIRTUAL_TIME);
    const char *excluded = host->script_suffix ? row->not_lua : real_time ? row->not_command : "";
    if (e->verb == MUSTER_DO_CLOCK && e->clock.which == MUSTER_CLOCK_STORE)
        excluded = ""; /* no node's clock */
    const char *nodes = real_time ? "an unmodified program" : "a Lua model";
    char fault[64];
    snprintf(fault, sizeof fault, "%s%s%s", row->verb, *row->values ? ": " : "",
             *row->values ? verb->text : "");
    if (e->new_address && !host->renew_address)
        muster_refuse(d, e->mark, "'address' needs 'process: command' in virtual time");
    if (lists(excluded, "all") && !e->optional)
        WARN(d, e->mark, "'%s' has no effect on %s", fault, nodes);
    for (const struct muster_doc *one = node->first; one; one = one->next) {
        if (one == verb || muster_doc_is_null(one) ||
            lists("at when whenever after until then every count optional calls", one->key) ||
            lists("peer port path nth function line stack action subject until_progress", one->key))
            continue;
        const bool is_of = strcmp(one->key, "of") == 0;
        const char *key = is_of && !muster_field_value(node, "on") ? "on" : one->key;
        if (is_of && e->when != 0)
            continue; /* it belongs to the event */
        if (strcmp(key, "for") == 0 && muster_fault_of(e) == MUSTER_FAULT_NO_REPLY)
            continue;
        if (!lists(row->keys, key))
            WARN(d, one->key_mark, "'%s' has no effect with '%s'; %s%s", one->key, fault,
                 *row->keys ? "it supports: " : "remove it", row->keys);
        else if (lists(excluded, key))
            WARN(d, one->key_mark, "'%s' has no effect on %s", one->key, nodes);
    }
}
