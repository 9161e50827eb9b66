/* SPDX-License-Identifier: Apache-2.0 */
/* Draws one entry of a timeline: its fault, and the members that it hits. */
#include "sim/fuzz/plan_inside.h"

#include "config/yaml/fields.h"
#include "sim/fuzz/adaptive.h"
#include "sim/verb.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define BURST_MAX 32 /* anomaly reports in a row */
#define COMMANDS_MAX 8 /* a node can run only so many more at once */

/* ---- words ---- */

bool write_what(struct muster_plan_entry *e, const char *format, ...)
{
    va_list ap;
    va_start(ap, format);
    const int n = vsnprintf(e->what, sizeof e->what, format, ap);
    va_end(ap);
    return n > 0 && (size_t)n < sizeof e->what;
}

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

struct plan_length plan_length(muster_dur d)
{
    struct plan_length l = {0};
    struct muster_text t = muster_text_in(l.text, sizeof l.text);
    muster_text_add_duration(&t, d);
    return l;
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

void plan_put_side(struct muster_text *t, const struct muster_plan_frame *f,
                   struct muster_member_set members, bool store)
{
    const char *before = "[";
    for (uint32_t i = 0; i < f->members; i++) {
        if (!muster_member_set_has(members, i))
            continue;
        muster_text_add(t, before);
        muster_text_add(t, f->names[i]);
        before = ", ";
    }
    muster_text_add(t, store ? before : "");
    muster_text_add(t, store ? "store]" : "]");
}

struct plan_names plan_names(const struct muster_plan_frame *f, struct muster_member_set members)
{
    struct plan_names names = {0};
    struct muster_text t = muster_text_in(names.text, sizeof names.text);
    if (muster_member_set_count(members) == 1)
        muster_text_add(&t, f->names[muster_member_set_at(members, 0)]);
    else
        plan_put_side(&t, f, members, false);
    return names;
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

/* ---- faults; each function returns what write_what does ---- */

/* The members are on two sides, and Redis is on one of them or on none. */
static bool write_partition(struct muster_plan_entry *e, const struct muster_plan *p,
                            const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const ready[] = {"[[leader], [followers, store]]",
                                        "[[leader, store], [followers]]",
                                        "[[leader], [followers]]",
                                        "[[followers], [store]]",
                                        "[[leader], [store]]",
                                        "[[all], [store]]",
                                        "[[any], [store]]",
                                        "[[any], [health]]",
                                        "[[all], [health]]",
                                        NULL};
    const char *way = e->fault == MUSTER_FAULT_PARTITION ? "" : ", one_way: true";
    if (p->target[0] && one_in(r, 3)) {
        /* An effect on its way to a target then arrives much later. */
        static const char *const roles[] = {"leader", "leader", "all", NULL};
        bool role = is_everybody(f) && !one_in(r, 4);
        return write_what(e, "partition: [[%s], [%s]]%s",
                          role ? draw_word(r, roles) : draw_member(f, r), p->target, way);
    }
    if (is_everybody(f) && one_in(r, 2))
        return write_what(e, "partition: %s%s", draw_word(r, ready + (f->members > 1 ? 0 : 4)),
                          way);
    char sides[MUSTER_PLAN_WHAT_MAX]; /* if this is cut, the entry does not fit either */
    struct muster_text t = muster_text_in(sides, sizeof sides);
    const struct muster_member_set some = draw_some(f, r);
    const struct muster_member_set rest = muster_member_set_without(plan_members(f), some);
    /* 2: Redis keeps all its links */
    uint64_t store = muster_member_set_count(rest) == 0 ? 1 : muster_random_below(r, 3);
    plan_put_side(&t, f, some, store == 0);
    muster_text_add(&t, ", ");
    plan_put_side(&t, f, rest, store == 1);
    return write_what(e, "partition: [%s]%s", sides, way);
}

static bool write_link(struct muster_plan_entry *e, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r)
{
    muster_dur high = draw_length(r, MUSTER_MILLISECOND, p->pace * 2);
    const char *a = draw_member(f, r), *b = draw_member(f, r);
    bool store = a == b || one_in(r, 2);
    bool target = store && p->target[0] && one_in(r, 4);
    char loss[16] = "";
    if (!store)
        snprintf(loss, sizeof loss, ", loss: %u%%", (unsigned)draw_wide(r, 1, 100));
    else
        b = target ? p->target : "store";
    return write_what(e, "link: %s-%s, latency: %s..%s%s", a, b, plan_length(high / 4).text,
                      plan_length(high).text, loss);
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
        return write_what(e, "clock: %s, drift: %s%uppm", who, back ? "-" : "", ppm);
    case MUSTER_FAULT_CLOCK_STEP:
        return write_what(e, "clock: %s, step: +%s", who, plan_length(step).text);
    case MUSTER_FAULT_CLOCK_WALL:
        return write_what(e, "clock: %s, which: wall, step: %s%s", who, back ? "-" : "+",
                          plan_length(step).text);
    default:
        return write_what(e, "clock: store, step: %s%s", back ? "-" : "+", plan_length(step).text);
    }
}

static bool write_health(struct muster_plan_entry *e, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    static const char *const states[] = {"circuit_breaker: OPEN",
                                         "circuit_breaker: HALF_OPEN",
                                         "failures_1h: 60, retry: CRITICAL",
                                         "failed_components: 2",
                                         "failed_components: 1, system: DEGRADED",
                                         "system: FAILED, failed_components: 3",
                                         "accuracy: 0.5",
                                         "fallback: SAFE",
                                         "system: UNKNOWN, circuit_breaker: UNKNOWN",
                                         NULL};
    const char *who = draw_member(f, r);
    return write_what(e, "health: {%s: {%s}}", who, draw_word(r, states));
}

static bool write_target(struct muster_plan_entry *e, const struct muster_plan *p,
                         struct muster_random *r)
{
    static const char *const careless[] = {", fences: false", ", deduplicates: false",
                                           ", fences: false, deduplicates: false", NULL};
    static const char *const busy[] = {"", "", ", busy: always", ", busy: never", NULL};
    muster_dur takes = draw_length(r, MUSTER_MILLISECOND, 12 * p->pace); /* beyond a failover */
    const char *result = draw_word(r, words_of(MUSTER_DO_TARGET, "result"));
    bool unfenced = e->fault == MUSTER_FAULT_TARGET_UNFENCED;
    return write_what(e, "target: %s, result: %s, takes: %s%s", p->target, result,
                      plan_length(takes).text, draw_word(r, unfenced ? careless : busy));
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
        return write_what(e, "store: failover, replica: %u%s%s%s", replica, stay ? ", stay: [" : "",
                          stay ? stay : "", stay ? "]" : "");
    }
    case MUSTER_FAULT_STORE_ANSWER:
        return write_what(e, "store: answer, error: %s",
                          draw_word(r, words_of(MUSTER_DO_STORE, "error")));
    case MUSTER_FAULT_STORE_SLOW:
        return write_what(e, "store: slow, latency: %s",
                          plan_length(draw_length(r, MUSTER_MILLISECOND, SLOWEST * p->pace)).text);
    case MUSTER_FAULT_STORE_EVICT:
        return write_what(e, "store: evict, key: %s", draw_word(r, keys));
    case MUSTER_FAULT_STORE_LOSE_REPLY: {
        const char *who = draw_who(f, r); /* `all`: the next member that sends a command */
        bool next = is_everybody(f) && one_in(r, 2);
        return write_what(e, "store: lose_reply, on: %s", next ? "all" : who);
    }
    case MUSTER_FAULT_STORE_SET:
        return false; /* only a story knows a key and a value that make sense */
    default:
        return write_what(e, "store: %s", name);
    }
}

static bool write_disk(struct muster_plan_entry *e, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r)
{
    const char *name = muster_fault_names[e->fault] + strlen("disk_"), *who = draw_who(f, r);
    if (e->fault == MUSTER_FAULT_DISK_ERROR && f->real_programs) /* a read would fail first */
        return write_what(e, "disk: error, on: %s%s", who, one_in(r, 3) ? "" : ", fails: syncs");
    if (e->fault != MUSTER_FAULT_DISK_SLOW)
        return write_what(e, "disk: %s, on: %s", name, who);
    return write_what(e, "disk: slow, latency: %s, on: %s",
                      plan_length(draw_length(r, MUSTER_MILLISECOND, 2 * p->pace)).text, who);
}

static bool write_program(struct muster_plan_entry *e, const struct muster_plan *p,
                          const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const keys[] = {"exits_after", "exits_after", "stops_in", "on_change_takes",
                                       NULL};
    const char *who = draw_who(f, r);
    const char *key = draw_word(r, keys);
    return write_what(e, "program: %s, %s: %s", who, key,
                      plan_length(draw_length(r, MUSTER_MILLISECOND, 4 * p->pace)).text);
}

static bool write_stall(struct muster_plan_entry *e, const struct muster_plan *p,
                        const struct muster_plan_frame *f, struct muster_random *r)
{
    const char *who = draw_who(f, r);
    const char *call = draw_word(r, words_of(MUSTER_DO_STALL, "call"));
    const muster_dur by = draw_length(r, MUSTER_MILLISECOND, 2 * p->pace);
    if (strcmp(call, "any") == 0)
        return write_what(e, "stall: %s", who);
    return write_what(e, "stall: %s, by: %s, call: %s%s", who, plan_length(by).text, call,
                      one_in(r, 2) ? ", point: after" : "");
}

/* Other faults can make a command fail, so only its consequences are checked. */
static bool write_exec(struct muster_plan_entry *e, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r)
{
    const struct muster_doc *commands = muster_doc_get(f->cluster, "commands");
    const struct muster_doc *command = muster_doc_child(commands, below(r, commands->children));
    char run[MUSTER_PLAN_WHAT_MAX];
    struct muster_text t = muster_text_in(run, sizeof run);
    uint32_t count = 0;
    for (uint32_t i = 0; i < p->count; i++)
        count += p->entry[i].fault == MUSTER_FAULT_EXEC;
    plan_put_pair(&t, "run",
                  &(struct muster_doc){.kind = MUSTER_NODE_SCALAR, .text = command->key});
    return count < COMMANDS_MAX && !muster_doc_is_null(command) &&
           write_what(e, "exec: %s, %s, may_fail: true", draw_member(f, r), run);
}

/* Report an anomaly. Sometimes a burst of many reports of one type. */
static bool write_anomaly(struct muster_plan_entry *e, const struct muster_plan *p, const char *who,
                          struct muster_random *r)
{
    static const char *const severities[] = {"0.3", "0.7", "0.75", "0.9", "1", NULL};
    /* `stands`: the detector reports later that the anomaly still exists */
    static const char *const confidences[] = {
        "0.6", "0.75", "0.9", "0.9", "0.9", "1", "0.9, stands: true", "1, stands: true", NULL};
    const char *type = draw_anomaly(p, r);
    const char *severity = draw_word(r, severities);
    const char *confidence = draw_word(r, confidences);
    bool burst = one_in(r, 12);
    bool leader = one_in(r, 2);
    unsigned unit = (unsigned)muster_random_below(r, 10);
    char more[32] = "";
    if (unit > 0) /* additional data of the detector */
        snprintf(more, sizeof more, ", metadata: {unit: %u}", unit);
    if (!write_what(e, "anomaly: {type: %s, severity: %s, confidence: %s%s}%s%s", type, severity,
                    confidence, more, leader ? "" : ", on: ", leader ? "" : who))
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
        return write_what(e, "trigger: %s, on: %s", draw_word(r, actions), who);
    case MUSTER_FAULT_ANOMALY:
        return write_anomaly(e, p, who, r);
    case MUSTER_FAULT_PHASE:
        return write_what(e, "phase: %s%s%s", draw_phase(p, r), alone ? ", on: " : "",
                          alone ? one : "");
    case MUSTER_FAULT_DRY_RUN:
        return write_what(e, "dry_run: %s%s%s", odd ? "true" : "false", alone ? ", on: " : "",
                          alone ? one : "");
    case MUSTER_FAULT_SWITCHOVER:
        return write_what(e, "switchover: %s", draw_member(f, r));
    case MUSTER_FAULT_PAUSE_RECOVERY:
        return write_what(e, "pause_recovery: %s", odd ? "true" : "false");
    case MUSTER_FAULT_VOTER_INIT:
        return write_what(e, "voter_init: %s, floor: %u", draw_member(f, r), 1000 + number);
    case MUSTER_FAULT_WORK:
        e->every = 50 * MUSTER_MILLISECOND;
        e->count = 1 + number % 5;
        return write_what(e, "work: {id: w%u, action: cache_purge, idempotent: %s}, on: %s", number,
                          odd ? "true" : "false", who);
    case MUSTER_FAULT_RESET_SILENT:
        return write_what(e, "reset: %s, silent: true%s", who,
                          odd ? ", connection: subscription" : "");
    default:
        return write_what(e, "%s: %s", muster_fault_names[e->fault], who);
    }
}

bool entry_draw_what(struct muster_plan_entry *e, const struct muster_plan *p,
                     const struct muster_plan_frame *f, struct muster_random *r)
{
    const char *name = muster_fault_names[e->fault];
    const muster_fault_set of_links = FAULT(PARTITION) | FAULT(PARTITION_ONE_WAY) | FAULT(LINK);
    if (plan_is_guided(f) && (of_links >> e->fault & 1)) /* only between ends that are in use */
        return entry_hit(e, p, f, draw_index(f, r), MUSTER_NOBODY, r);
    switch (e->fault) {
    case MUSTER_FAULT_CRASH: { /* a power failure or, with `cached`, a crash of the process alone */
        const char *who = draw_who(f, r);
        const char *address = draw_address(p, f, who, r);
        return write_what(e, "crash: %s%s%s", who, one_in(r, 2) ? ", disk: cached" : "", address);
    }
    case MUSTER_FAULT_CRASH_TORN:
        return write_what(e, "crash: %s, disk: torn", draw_who(f, r));
    case MUSTER_FAULT_CRASH_LOST:
        return write_what(e, "crash: %s, disk: lost", draw_member(f, r));
    case MUSTER_FAULT_RESTART: {
        const char *who = draw_member(f, r);
        const uint64_t i = muster_random_below(r, p->configs + 1);
        return write_what(e, "restart: %s, config: %s", who,
                          i < p->configs ? p->config[i] : "first");
    }
    case MUSTER_FAULT_SLOW: {
        const muster_dur by = draw_length(r, MUSTER_MILLISECOND, 2 * p->pace);
        return write_what(e, "slow: %s, by: %s", draw_who(f, r), plan_length(by).text);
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
            return write_store(e, p, f, r);
        if (strncmp(name, "disk_", strlen("disk_")) == 0)
            return write_disk(e, p, f, r);
        return write_order(e, p, f, r);
    }
}
