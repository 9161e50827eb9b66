/* SPDX-License-Identifier: Apache-2.0 */
/* Warns about keys that load, but have no effect on this kind of process or without another key.
 * The keys of faults are in fault_keys.c. */
#include "sim/scenario/load/scenario_inside.h"

#include "sim/document/document_parts.h"
#include "sim/judge/allowed.h"

#include <string.h>

enum circumstance {
    CORE = 1 << 0,
    LUA = 1 << 1,
    C_MODEL = 1 << 2,
    VIRTUAL = 1 << 3,
    REAL = 1 << 4,
    NO_REPLICAS = 1 << 5,
    NO_STALE_HOLDER = 1 << 6,
    NO_CHECK = 1 << 7,
    UNTIMED_LUA = 1 << 8, /* no expectation limits the time that a node is unhealthy */
    WRITTEN_CORE = 1 << 9, /* unlike the fuzzer's `lenient` inputs, with any network and store */
    MODELS = CORE | LUA | C_MODEL,
    PROGRAMS = VIRTUAL | REAL,
};

#define ONLY_REDIS "on musterd, whose members talk only through Redis"

static const struct unused_key {
    const char *path; /* `*` is any child; a first step of `program` is any config of any group */
    uint32_t when;    /* any of these circumstances */
    const char *reason;
} unused_keys[] = {
    {"cluster.voters", LUA | PROGRAMS, "on scripts and programs"},
    {"cluster.electorate", LUA | PROGRAMS, "on scripts and programs"},
    {"cluster.next", LUA | PROGRAMS, "on scripts and programs"},
    {"health", UNTIMED_LUA, "on a Lua model"},
    {"targets.*.harms", UNTIMED_LUA | PROGRAMS, "on scripts and programs"},
    {"targets.*.recovers_in", UNTIMED_LUA | PROGRAMS, "on scripts and programs"},
    {"targets.*.sets", UNTIMED_LUA | PROGRAMS, "on scripts and programs"},
    {"trace_payloads", MODELS, "on a model: its trace keeps all data"},
    {"decrypt", MODELS, "on a model: it has no TLS"},
    {"network.datagram", WRITTEN_CORE, ONLY_REDIS},
    {"timeline.*.command", CORE, "on musterd; use a verb such as 'trigger'"},
    {"store.lag", NO_REPLICAS, "without 'replicas'"},
    {"program.leads.grace", NO_STALE_HOLDER, "without 'overlap', or 'always: [no_stale_holder]'"},
    {"program.check_timeout", NO_CHECK, "without 'check'"},
    {"program.speed", VIRTUAL, "on programs in virtual time"},
    {"disk.file_kib", VIRTUAL, "on programs in virtual time"},
    {"disk", REAL, "in real time"},
    {"clocks.*.offset", REAL, "in real time"},
    {"network.datagram", REAL, "in real time"},
    {"must_reach", REAL, "in real time"},
    {0},
};

static bool checks(const struct muster_scenario *s, const char *property)
{
    for (uint32_t i = 0; i < s->property_count; i++)
        if (strcmp(s->properties[i].property->name, property) == 0)
            return true;
    return false;
}

static uint32_t circumstances_of(const struct muster_scenario *s, const struct muster_doc *config)
{
    const struct muster_host *host = muster_host_of(s);
    const uint32_t common = s->store.replicas == 0 ? NO_REPLICAS : 0;
    if (host->group_keys)
        return common | (host->capabilities & MUSTER_HOST_VIRTUAL_TIME ? VIRTUAL : REAL) |
               (checks(s, "no_stale_holder") || checks(s, "brief_overlap") ? 0 : NO_STALE_HOLDER) |
               (muster_field_value(config, "check") ? 0 : NO_CHECK);
    if (muster_system_of(s) == muster_default_system)
        return CORE | (s->lenient ? 0 : WRITTEN_CORE | common);
    if (!host->script_suffix)
        return common | C_MODEL;
    for (uint32_t i = 0; i < s->expect_count; i++)
        if (s->expect[i].kind == MUSTER_EXPECT_TIME &&
            s->expect[i].value == MUSTER_NUMBER_RECOVERY_LONGEST)
            return common | LUA;
    return common | LUA | UNTIMED_LUA;
}

static void warn(const struct muster_doc *node, const char *reason, struct muster_diagnostics *d)
{
    if (!muster_doc_is_null(node))
        muster_complain(d, MUSTER_SEVERITY_WARNING, node->key_mark, "'%s' has no effect %s",
                        node->key, reason);
}

static void warn_below(const struct muster_doc *node, const char *path, const char *reason,
                       struct muster_diagnostics *d)
{
    const struct muster_bytes step = {(const uint8_t *)path, strcspn(path, ".")};
    for (const struct muster_doc *one = muster_doc_child(node, 0); one; one = one->next) {
        if (*path != '*' && !(one->key && muster_text_equal(step, one->key)))
            continue;
        if (path[step.size])
            warn_below(one, path + step.size + 1, reason, d);
        else
            warn(one, reason, d);
    }
}

static void apply(const struct muster_scenario *s, const struct unused_key *row,
                  struct muster_diagnostics *d)
{
    static const char *const programs[] = {"cluster.config", "cluster.configs.*",
                                           "cluster.groups.*", "cluster.groups.*.configs.*", NULL};
    struct muster_memory m = {0};
    if (strncmp(row->path, "program.", strlen("program.")) != 0)
        warn_below(s->root, row->path, row->reason, d);
    else
        for (const char *const *one = programs; *one; one++)
            warn_below(s->root, muster_text_joined(*one, strchr(row->path, '.'), &m), row->reason,
                       d);
    muster_memory_free(&m);
}

/* Groups inherit only `env` and `files` from `config`. Its `directory` also serves `check`, and a
 * fragment may offer keys to scenarios that do have such nodes. */
static void lint_config_without_nodes(const struct muster_scenario *s,
                                      const struct muster_doc *config, struct muster_diagnostics *d)
{
    for (const struct muster_doc *one = muster_doc_child(config, 0); one; one = one->next)
        if (one->key_mark.source == s->sources.first && strcmp(one->key, "env") != 0 &&
            strcmp(one->key, "files") != 0 &&
            muster_field_find(muster_host_of(s)->group_keys, one->key) &&
            !(strcmp(one->key, "directory") == 0 && muster_field_value(config, "check")))
            warn(one, "here, because all nodes are in groups; move it to a group", d);
}

/* Only programs in virtual time have most failures that an entry can name. */
static void lint_allowances(const struct muster_scenario *s, uint32_t present,
                            struct muster_diagnostics *d)
{
    const struct muster_doc *item = muster_doc_child(muster_doc_get(s->root, "allow"), 0);
    for (const struct muster_allowance *a = s->allow; item; a++, item = item->next) {
        const bool is_exit = a->word->reason == MUSTER_REASON_UNCAUGHT_ERROR ||
                             strcmp(a->word->name, "aborted") == 0;
        if (!a->word->rule && !(present & (is_exit ? PROGRAMS : VIRTUAL)))
            muster_complain(d, MUSTER_SEVERITY_WARNING, item->mark, "'%s' has no effect %s",
                            a->word->name, present & REAL ? "in real time" : "on a model");
    }
}

void lint_keys(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    const struct muster_doc *config = muster_doc_get(muster_doc_get(s->root, "cluster"), "config");
    const uint32_t present = circumstances_of(s, config);
    /* muster wrote the keys of a finding, and those of another process had their use. */
    if ((muster_doc_get(s->root, "finding") && !(present & REAL)) ||
        process_is_replaced(&s->sources))
        return;
    for (const struct unused_key *row = unused_keys; row->path; row++)
        if (row->when & present)
            apply(s, row, d);
    lint_allowances(s, present, d);
    if (s->groups[s->group_count].count == 0)
        lint_config_without_nodes(s, config, d);
    for (uint32_t i = 0; present & (CORE | REAL) && i < s->link_count; i++)
        if (!link_is_stream(&s->links[i])) {
            warn_below(s->root, "network.links",
                       present & CORE ? "between nodes " ONLY_REDIS : "between nodes in real time",
                       d);
            break;
        }
}
