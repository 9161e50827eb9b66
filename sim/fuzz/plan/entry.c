/* SPDX-License-Identifier: Apache-2.0 */
/* Draws one entry of a timeline: its fault, and the members that it hits. */
#include "sim/fuzz/plan/plan_inside.h"

#include "config/yaml/fields.h"
#include "sim/fuzz/adaptive.h"
#include "sim/verb.h"

#include <string.h>

#define BURST_MAX 32 /* anomaly reports in a row */
#define COMMANDS_MAX 10 /* a node can run only so many more at once */

/* ---- words ---- */

static const char *draw_word(struct muster_random *r, const char *const *words)
{
    uint32_t n = 0;
    while (words[n])
        n++;
    return words[muster_random_below(r, n)];
}

/* The words that a key of a verb accepts. */
static const char *const *words_of(enum muster_verb_kind verb, const char *key)
{
    const struct muster_field_tables tables = {{muster_verbs[verb]->fields}};
    return muster_field_find(&tables, key)->words;
}

/* ---- members ---- */

static const char *draw_who(const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const roles[] = {"leader", "leader", "leader", "followers",
                                        "any",    "any",    "all",    NULL};
    bool role = is_everybody(f) && one_in(r, 2);
    const bool is_leaderless = plan_is_guided(f) && !f->baseline->has_leader;
    return role ? draw_word(r, roles + (is_leaderless ? 4 : 0)) : draw_member(f, r);
}

struct plan_names plan_names(const struct muster_plan_frame *f, struct muster_member_set members,
                             const char *last)
{
    struct plan_names names = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < f->members; i++)
        if (muster_member_set_has(members, i))
            names.at[count++] = f->names[i];
    names.at[count] = last;
    return names;
}

struct plan_names plan_all_names(const struct muster_plan_frame *f)
{
    const struct plan_names all = {{"all"}};
    return is_everybody(f) ? all : plan_names(f, plan_members(f), NULL);
}

/* Draw about half of the members that may be named, and one at least. */
static struct muster_member_set draw_some(const struct muster_plan_frame *f,
                                          struct muster_random *r)
{
    struct muster_member_set some = plan_members(f);
    for (uint32_t i = 0; 64 * i < f->members; i++)
        some.word[i] &= muster_random_next(r);
    if (muster_member_set_count(some) == 0)
        muster_member_set_add(&some, draw_index(f, r));
    return some;
}

/* ---- faults; each function returns what ENTRY_SET does ---- */

bool entry_partition(struct muster_plan_entry *e, const char *const *from, const char *const *to)
{
    return ENTRY_SET(e, LIST("partition", WORDS(NULL, from), WORDS(NULL, to)),
                     FLAG("one_way", e->fault == MUSTER_FAULT_PARTITION_ONE_WAY));
}

/* The members are on two sides, and Redis is on one of them or on none. */
static bool write_partition(struct muster_plan_entry *e, const struct muster_plan *p,
                            const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const ready[][2][3] = {
        {{"leader"}, {"followers", "store"}},
        {{"leader", "store"}, {"followers"}},
        {{"leader"}, {"followers"}},
        {{"followers"}, {"store"}},
        {{"leader"}, {"store"}}, /* from here on, one member is enough */
        {{"all"}, {"store"}},
        {{"any"}, {"store"}},
        {{"any"}, {"health"}},
        {{"all"}, {"health"}},
    };
    if (p->target[0] && one_in(r, 3)) {
        /* An effect on its way to a target then arrives much later. */
        static const char *const roles[] = {"leader", "leader", "all", NULL};
        bool role = is_everybody(f) && !one_in(r, 4);
        const char *who = role ? draw_word(r, roles) : draw_member(f, r);
        return entry_partition(e, (const char *[]){who, NULL}, (const char *[]){p->target, NULL});
    }
    if (is_everybody(f) && one_in(r, 2)) {
        const uint32_t first = f->members > 1 ? 0 : 4;
        const uint32_t i = first + below(r, (uint32_t)(sizeof ready / sizeof *ready) - first);
        return entry_partition(e, ready[i][0], ready[i][1]);
    }
    const struct muster_member_set some = draw_some(f, r);
    const struct muster_member_set rest = muster_member_set_without(plan_members(f), some);
    /* 2: Redis keeps all its links */
    uint64_t store = muster_member_set_count(rest) == 0 ? 1 : muster_random_below(r, 3);
    return entry_partition(e, plan_names(f, some, store == 0 ? "store" : NULL).at,
                           plan_names(f, rest, store == 1 ? "store" : NULL).at);
}

static bool write_link(struct muster_plan_entry *e, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r)
{
    muster_dur high = draw_length(r, MUSTER_MILLISECOND, p->pace * 2);
    const char *a = draw_member(f, r), *b = draw_member(f, r);
    bool store = a == b || one_in(r, 2);
    bool target = store && p->target[0] && one_in(r, 4);
    if (store)
        b = target ? p->target : "store";
    return ENTRY_SET(e, FORMAT("link", "%s-%s", a, b),
                     FORMAT("latency", "%s..%s", plan_length(high / 4).text,
                            plan_length(high).text)) &&
           (store || ENTRY_ADD(e, FORMAT("loss", "%u%%", (unsigned)draw_wide(r, 1, 100))));
}

static bool write_clock(struct muster_plan_entry *e, const struct muster_plan *p,
                        const struct muster_plan_frame *f, struct muster_random *r)
{
    bool back = one_in(r, 2);
    uint32_t limit = p->assumptions & MUSTER_ASSUME_DRIFT ? p->drift_ppm : 200000;
    muster_dur step = draw_length(r, MUSTER_MILLISECOND, 3600 * MUSTER_SECOND);
    unsigned ppm = (unsigned)draw_wide(r, 1, limit > 0 ? limit : 1);
    const char *who = draw_who(f, r);
    switch (e->fault) {
    case MUSTER_FAULT_CLOCK_DRIFT:
        return ENTRY_SET(e, WORD("clock", who), FORMAT("drift", "%s%uppm", back ? "-" : "", ppm));
    case MUSTER_FAULT_CLOCK_STEP:
        return ENTRY_SET(e, WORD("clock", who), FORMAT("step", "+%s", plan_length(step).text));
    case MUSTER_FAULT_CLOCK_WALL:
        return ENTRY_SET(e, WORD("clock", who), WORD("which", "wall"),
                         FORMAT("step", "%s%s", back ? "-" : "+", plan_length(step).text));
    default:
        return ENTRY_SET(e, WORD("clock", "store"),
                         FORMAT("step", "%s%s", back ? "-" : "+", plan_length(step).text));
    }
}

static bool write_health(struct muster_plan_entry *e, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    static const char *const states[][4] = {
        {"circuit_breaker", "OPEN"},
        {"circuit_breaker", "HALF_OPEN"},
        {"failures_1h", "60", "retry", "CRITICAL"},
        {"failed_components", "2"},
        {"failed_components", "1", "system", "DEGRADED"},
        {"system", "FAILED", "failed_components", "3"},
        {"accuracy", "0.5"},
        {"fallback", "SAFE"},
        {"system", "UNKNOWN", "circuit_breaker", "UNKNOWN"},
    };
    const char *who = draw_member(f, r);
    const char *const *s = states[below(r, sizeof states / sizeof *states)];
    return ENTRY_SET(e, MAP("health", MAP(who, WORD(s[0], s[1]), WORD(s[2], s[3]))));
}

static bool write_target(struct muster_plan_entry *e, const struct muster_plan *p,
                         struct muster_random *r)
{
    static const char *const busy[] = {NULL, NULL, "always", "never"};
    muster_dur takes = draw_length(r, MUSTER_MILLISECOND, 12 * p->pace); /* beyond a failover */
    const char *result = draw_word(r, words_of(MUSTER_DO_TARGET, "result"));
    ENTRY_SET(e, WORD("target", p->target), WORD("result", result), LENGTH("takes", takes));
    if (e->fault != MUSTER_FAULT_TARGET_UNFENCED)
        return ENTRY_ADD(e, WORD("busy", busy[below(r, 4)]));
    const unsigned lacks = below(r, 3); /* 2: both */
    return ENTRY_ADD(e, WORD("fences", lacks != 1 ? "false" : NULL),
                     WORD("deduplicates", lacks != 0 ? "false" : NULL));
}

static bool write_store(struct muster_plan_entry *e, const struct muster_plan *p,
                        const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const keys[] = {"leader", "epoch", "vote", "voter", "node", "ledger", NULL};
    const char *name = muster_fault_names[e->fault] + strlen("store_");
    switch (e->fault) {
    case MUSTER_FAULT_STORE_FAILOVER: {
        unsigned replica = (unsigned)muster_random_between(r, 1, p->replicas);
        const char *stay = muster_random_below(r, 2) ? draw_member(f, r) : NULL;
        return ENTRY_SET(e, WORD("store", "failover"), FORMAT("replica", "%u", replica)) &&
               (!stay || ENTRY_ADD(e, NAMES("stay", stay)));
    }
    case MUSTER_FAULT_STORE_ANSWER:
        return ENTRY_SET(e, WORD("store", "answer"),
                         WORD("error", draw_word(r, words_of(MUSTER_DO_STORE, "error"))));
    case MUSTER_FAULT_STORE_SLOW:
        return ENTRY_SET(e, WORD("store", "slow"),
                         LENGTH("latency", draw_length(r, MUSTER_MILLISECOND, SLOWEST * p->pace)));
    case MUSTER_FAULT_STORE_EVICT:
        return ENTRY_SET(e, WORD("store", "evict"), WORD("key", draw_word(r, keys)));
    case MUSTER_FAULT_STORE_LOSE_REPLY: {
        const char *who = draw_who(f, r); /* `all`: the next member that sends a command */
        bool next = is_everybody(f) && one_in(r, 2);
        return ENTRY_SET(e, WORD("store", "lose_reply"), WORD("on", next ? "all" : who));
    }
    case MUSTER_FAULT_STORE_SET:
        return false; /* only a story knows a key and a value that make sense */
    default:
        return ENTRY_SET(e, WORD("store", name));
    }
}

/* Redlock exists for the outage of one master. */
static bool draw_master(struct muster_plan_entry *e, const struct muster_plan *p,
                        const struct muster_plan_frame *f, struct muster_random *r)
{
    const uint32_t masters = f->real_programs ? p->scenario->store.masters : 1;
    return masters == 1 || one_in(r, 2) ||
           ENTRY_ADD(e, FORMAT("master", "%u", (unsigned)muster_random_between(r, 1, masters)));
}

static bool write_disk(struct muster_plan_entry *e, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r)
{
    const char *name = muster_fault_names[e->fault] + strlen("disk_"), *who = draw_who(f, r);
    if (e->fault == MUSTER_FAULT_DISK_ERROR && f->real_programs) /* a read would fail first */
        return ENTRY_SET(e, WORD("disk", "error"), WORD("on", who),
                         WORD("fails", one_in(r, 3) ? NULL : "syncs"));
    if (e->fault != MUSTER_FAULT_DISK_SLOW || (f->real_programs && one_in(r, 2))) /* it hangs */
        return ENTRY_SET(e, WORD("disk", name), WORD("on", who));
    return ENTRY_SET(e, WORD("disk", "slow"),
                     LENGTH("latency", draw_length(r, MUSTER_MILLISECOND, 2 * p->pace)),
                     WORD("on", who));
}

static bool write_program(struct muster_plan_entry *e, const struct muster_plan *p,
                          const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const keys[] = {"exits_after", "exits_after", "stops_in", "on_change_takes",
                                       NULL};
    const char *who = draw_who(f, r);
    const char *key = draw_word(r, keys);
    return ENTRY_SET(e, WORD("program", who),
                     LENGTH(key, draw_length(r, MUSTER_MILLISECOND, 4 * p->pace)));
}

static bool write_stall(struct muster_plan_entry *e, const struct muster_plan *p,
                        const struct muster_plan_frame *f, struct muster_random *r)
{
    const char *who = draw_who(f, r);
    const char *call = draw_word(r, words_of(MUSTER_DO_STALL, "call"));
    const muster_dur by = draw_length(r, MUSTER_MILLISECOND, 2 * p->pace);
    if (strcmp(call, "any") == 0)
        return ENTRY_SET(e, WORD("stall", who));
    return ENTRY_SET(e, WORD("stall", who), LENGTH("by", by), WORD("call", call),
                     WORD("point", one_in(r, 2) ? "after" : NULL));
}

/* Other faults can make a command fail, so only its consequences are checked. */
static bool write_exec(struct muster_plan_entry *e, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r)
{
    const struct muster_doc *commands = muster_doc_get(f->cluster, "commands");
    const struct muster_doc *command = muster_doc_child(commands, below(r, commands->children));
    uint32_t count = 0;
    for (uint32_t i = 0; i < plan_size(p); i++)
        count += plan_at(p, i)->fault == MUSTER_FAULT_EXEC;
    return count < COMMANDS_MAX && !muster_doc_is_null(command) &&
           ENTRY_SET(e, WORD("exec", draw_member(f, r)), WORD("run", command->key),
                     WORD("may_fail", "true"));
}

/* Report an anomaly. Sometimes a burst of many reports of one type. */
static bool write_anomaly(struct muster_plan_entry *e, const struct muster_plan *p, const char *who,
                          struct muster_random *r)
{
    static const char *const severities[] = {"0.3", "0.7", "0.75", "0.9", "1", NULL};
    /* The last two have `stands`: the detector reports later that the anomaly still exists */
    static const char *const confidences[] = {"0.6", "0.75", "0.9", "0.9", "0.9", "1", "0.9", "1"};
    const char *type = draw_anomaly(p, r);
    const char *severity = draw_word(r, severities);
    const unsigned confidence = below(r, sizeof confidences / sizeof *confidences);
    bool burst = one_in(r, 12);
    bool leader = one_in(r, 2);
    unsigned unit = (unsigned)muster_random_below(r, 10);
    const struct plan_scalar number = plan_format("%u", unit);
    const struct plan_value more =
        unit > 0 ? MAP("metadata", WORD("unit", number.text)) : WORD("metadata", NULL);
    if (!ENTRY_SET(e,
                   MAP("anomaly", WORD("type", type), WORD("severity", severity),
                       WORD("confidence", confidences[confidence]), FLAG("stands", confidence >= 6),
                       more),
                   WORD("on", leader ? NULL : who)))
        return false;
    e->every = 10 * MUSTER_MILLISECOND;
    e->count = burst ? (uint32_t)muster_random_between(r, 2, BURST_MAX) : 1;
    return true;
}

/* Write an order of an operator, a work item, or a fault that only names members. */
static bool write_order(struct muster_plan_entry *e, const struct muster_plan *p,
                        const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const actions[] = {"circuit_restart", "cache_purge", "safe_mode", NULL};
    const char *who = draw_who(f, r);
    unsigned number = (unsigned)muster_random_below(r, 1000);
    /* Half of the orders `phase` and `dry_run` go to all members. The others go to one member,
     * often the leader, which passes them on to its successor. */
    bool odd = number % 2 == 1, alone = number / 2 % 2 == 0;
    const char *one = number / 4 % 2 == 0 && is_everybody(f) ? "leader" : who;
    switch (e->fault) {
    case MUSTER_FAULT_TRIGGER:
        return ENTRY_SET(e, WORD("trigger", draw_word(r, actions)), WORD("on", who));
    case MUSTER_FAULT_ANOMALY:
        return write_anomaly(e, p, who, r);
    case MUSTER_FAULT_PHASE:
        return ENTRY_SET(e, WORD("phase", draw_phase(p, r)), WORD("on", alone ? one : NULL));
    case MUSTER_FAULT_DRY_RUN:
        return ENTRY_SET(e, WORD("dry_run", odd ? "true" : "false"),
                         WORD("on", alone ? one : NULL));
    case MUSTER_FAULT_SWITCHOVER:
        return ENTRY_SET(e, WORD("switchover", draw_member(f, r)));
    case MUSTER_FAULT_PAUSE_RECOVERY:
        return ENTRY_SET(e, WORD("pause_recovery", odd ? "true" : "false"));
    case MUSTER_FAULT_VOTER_INIT:
        return ENTRY_SET(e, WORD("voter_init", draw_member(f, r)),
                         FORMAT("floor", "%u", 1000 + number));
    case MUSTER_FAULT_WORK:
        e->every = 50 * MUSTER_MILLISECOND;
        e->count = 1 + number % 5;
        return ENTRY_SET(e,
                         MAP("work", FORMAT("id", "w%u", number), WORD("action", "cache_purge"),
                             WORD("idempotent", odd ? "true" : "false")),
                         WORD("on", who));
    case MUSTER_FAULT_REQUEST:
    case MUSTER_FAULT_TELL:
    case MUSTER_FAULT_RELOAD:
        return false; /* only the system knows their words */
    case MUSTER_FAULT_RESET_SILENT:
        return ENTRY_SET(e, WORD("reset", who), WORD("silent", "true"),
                         WORD("connection", odd ? "subscription" : NULL));
    default:
        return ENTRY_SET(e, WORD(muster_fault_names[e->fault], who));
    }
}

/* `proxied` may list a node that `fuzz.nodes` spares. The aim at one node is ignored if that has no
 * proxy. */
static bool write_answer(struct muster_plan_entry *e, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    static const char *const errors[] = {"504", "504", "503", "429"};
    const struct muster_member_set named = f->scenario->fuzz.named;
    const bool is_aimed =
        muster_member_set_count(muster_member_set_without(named, f->bounds.named)) > 0;
    struct muster_member_set nodes = muster_proxied_nodes(f->scenario);
    if (!plan_sets(f, "proxied"))
        nodes = muster_member_set_common(nodes, named);
    if (is_aimed && muster_member_set_count(muster_member_set_common(nodes, plan_members(f))) > 0)
        nodes = muster_member_set_common(nodes, plan_members(f));
    if (muster_member_set_count(nodes) == 0)
        return false;
    const uint32_t node = muster_member_set_at(nodes, below(r, muster_member_set_count(nodes)));
    return ENTRY_SET(e, WORD("answer", f->names[node]), WORD("error", errors[below(r, 4)]));
}

bool entry_draw_what(struct muster_plan_entry *e, const struct muster_plan *p,
                     const struct muster_plan_frame *f, struct muster_random *r)
{
    const char *name = muster_fault_names[e->fault];
    const muster_fault_set of_links = FAULT(PARTITION) | FAULT(PARTITION_ONE_WAY) | FAULT(LINK);
    if (plan_is_guided(f) && (of_links >> e->fault & 1)) /* only between ends that are in use */
        return entry_hit(e, p, f, draw_index(f, r), MUSTER_NOBODY, r);
    const struct plan_generators *own = plan_generators_of(f->system);
    if (own && own->entry(e, f, r))
        return true;
    switch (e->fault) {
    case MUSTER_FAULT_CRASH: { /* a power failure or, with `cached`, a crash of the process alone */
        const char *who = draw_who(f, r);
        const char *address = draw_address(p, f, who, r);
        return ENTRY_SET(e, WORD("crash", who), WORD("disk", one_in(r, 2) ? "cached" : NULL),
                         WORD("address", address));
    }
    case MUSTER_FAULT_CRASH_TORN:
        return ENTRY_SET(e, WORD("crash", draw_who(f, r)), WORD("disk", "torn"));
    case MUSTER_FAULT_CRASH_LOST:
        return ENTRY_SET(e, WORD("crash", draw_member(f, r)), WORD("disk", "lost"));
    case MUSTER_FAULT_RESTART: {
        const char *who = draw_member(f, r);
        const uint64_t i = muster_random_below(r, p->configs + 1);
        return ENTRY_SET(e, WORD("restart", who),
                         WORD("config", i < p->configs ? p->config[i] : "first"));
    }
    case MUSTER_FAULT_SLOW: {
        const muster_dur by = draw_length(r, MUSTER_MILLISECOND, 2 * p->pace);
        return ENTRY_SET(e, WORD("slow", draw_who(f, r)), LENGTH("by", by));
    }
    case MUSTER_FAULT_PARTITION:
    case MUSTER_FAULT_PARTITION_ONE_WAY:
        return write_partition(e, p, f, r);
    case MUSTER_FAULT_LINK:
        return write_link(e, p, f, r);
    case MUSTER_FAULT_CLOCK_DRIFT:
    case MUSTER_FAULT_CLOCK_STEP:
    case MUSTER_FAULT_CLOCK_WALL:
    case MUSTER_FAULT_CLOCK_STORE:
        return write_clock(e, p, f, r);
    case MUSTER_FAULT_STALL:
        return write_stall(e, p, f, r);
    case MUSTER_FAULT_EXEC:
        return write_exec(e, p, f, r);
    case MUSTER_FAULT_ANSWER:
        return write_answer(e, f, r);
    case MUSTER_FAULT_SHORT_READS:
        return ENTRY_SET(e, ALL_NODES("short_reads", f));
    case MUSTER_FAULT_NO_REPLY: /* plan_repair gives it a call */
        return ENTRY_SET(e, ALL_NODES("reset", f), WORD("reply", "never"));
    case MUSTER_FAULT_DNS:
        return entry_draw_dns(e, p, f, r);
    case MUSTER_FAULT_HEALTH:
        return write_health(e, f, r);
    case MUSTER_FAULT_PROGRAM:
        return write_program(e, p, f, r);
    case MUSTER_FAULT_TARGET:
    case MUSTER_FAULT_TARGET_UNFENCED:
        return write_target(e, p, r);
    default:
        if (strncmp(name, "store_", strlen("store_")) == 0)
            return write_store(e, p, f, r) && draw_master(e, p, f, r);
        if (strncmp(name, "disk_", strlen("disk_")) == 0)
            return write_disk(e, p, f, r);
        return write_order(e, p, f, r);
    }
}
