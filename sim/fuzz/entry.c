/* SPDX-License-Identifier: Apache-2.0 */
/* Draws one entry of a timeline: its fault, and the members that it hits. */
#include "sim/fuzz/plan_inside.h"

#include "config/yaml/fields.h"
#include "core/anomalies/enhanced_state.h"
#include "sim/verb.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* ---- numbers ---- */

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

static const char *write_length(muster_dur d, char room[24])
{
    struct muster_text t = muster_text_in(room, 24);
    muster_text_add_duration(&t, d);
    return room;
}

/* ---- members ---- */

static const char *draw_who(const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const roles[] = {"leader", "leader", "leader", "followers",
                                        "any",    "any",    "all",    NULL};
    bool role = is_everybody(f) && one_in(r, 2);
    return role ? draw_word(r, roles) : draw_member(f, r);
}

/* Write one side of a partition: some members, and perhaps Redis. Returns the length that it needs.
 */
static size_t write_side(const struct muster_plan_frame *f, struct muster_member_set members,
                         bool store, char *text, size_t size)
{
    size_t n = (size_t)snprintf(text, size, "[");
    const char *before = "";
    for (uint32_t i = 0; i < f->members && n < size; i++) {
        if (!muster_member_set_has(members, i))
            continue;
        n += (size_t)snprintf(text + n, size - n, "%s%s", before, f->names[i]);
        before = ", ";
    }
    if (n < size && store)
        n += (size_t)snprintf(text + n, size - n, "%sstore", before);
    if (n < size)
        n += (size_t)snprintf(text + n, size - n, "]");
    return n;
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

/* Draw a partition: the members on two sides, Redis on one of them or on none. False if the text is
 * too long. */
static bool draw_sides(const struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r, char *text, size_t size)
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
    if (p->target[0] && one_in(r, 3)) {
        /* An effect on its way to a target then arrives much later. */
        static const char *const roles[] = {"leader", "leader", "all", NULL};
        bool role = is_everybody(f) && !one_in(r, 4);
        snprintf(text, size, "[[%s], [%s]]", role ? draw_word(r, roles) : draw_member(f, r),
                 p->target);
        return true;
    }
    if (is_everybody(f) && one_in(r, 2)) {
        snprintf(text, size, "%s", draw_word(r, ready + (f->members > 1 ? 0 : 4)));
        return true;
    }
    char left[MUSTER_PLAN_WHAT_MAX], right[MUSTER_PLAN_WHAT_MAX];
    const struct muster_member_set some = draw_some(f, r);
    const struct muster_member_set rest = muster_member_set_without(plan_members(f), some);
    /* 2: Redis keeps all its links */
    uint64_t store = muster_member_set_count(rest) == 0 ? 1 : muster_random_below(r, 3);
    if (write_side(f, some, store == 0, left, sizeof left) >= sizeof left ||
        write_side(f, rest, store == 1, right, sizeof right) >= sizeof right)
        return false;
    return (size_t)snprintf(text, size, "[%s, %s]", left, right) < size;
}

/* ---- faults ---- */

static int write_link(const struct muster_plan_frame *f, struct muster_random *r, char *text,
                      size_t size, const struct muster_plan *p)
{
    char least[24], most[24];
    muster_dur high = draw_length(r, MUSTER_MILLISECOND, p->pace * 2);
    const char *a = draw_member(f, r), *b = draw_member(f, r);
    bool store = a == b || one_in(r, 2);
    bool target = store && p->target[0] && one_in(r, 4);
    uint64_t loss = store ? 0 : draw_wide(r, 1, 100);
    int n = snprintf(text, size, "link: %s-%s, latency: %s..%s", a,
                     target  ? p->target
                     : store ? "store"
                             : b,
                     write_length(high / 4, least), write_length(high, most));
    if (n > 0 && (size_t)n < size && loss > 0)
        n += snprintf(text + n, size - (size_t)n, ", loss: %u%%", (unsigned)loss);
    return n;
}

static int write_clock(uint32_t fault, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r, char *text,
                       size_t size)
{
    char room[24];
    bool back = one_in(r, 2);
    uint32_t limit = p->assumptions & MUSTER_ASSUME_DRIFT ? p->drift_ppm : 200000;
    muster_dur step = draw_length(r, MUSTER_MILLISECOND, 3600 * MUSTER_SECOND);
    unsigned ppm = (unsigned)draw_wide(r, 1, limit > 0 ? limit : 1);
    const char *who = draw_who(f, r);
    switch (fault) {
    case MUSTER_FAULT_CLOCK_DRIFT:
        return snprintf(text, size, "clock: %s, drift: %s%uppm", who, back ? "-" : "", ppm);
    case MUSTER_FAULT_CLOCK_STEP:
        return snprintf(text, size, "clock: %s, step: +%s", who, write_length(step, room));
    case MUSTER_FAULT_CLOCK_WALL:
        return snprintf(text, size, "clock: %s, which: wall, step: %s%s", who, back ? "-" : "+",
                        write_length(step, room));
    default:
        return snprintf(text, size, "clock: store, step: %s%s", back ? "-" : "+",
                        write_length(step, room));
    }
}

static int write_health(const struct muster_plan_frame *f, struct muster_random *r, char *text,
                        size_t size)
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
    return snprintf(text, size, "health: {%s: {%s}}", who, draw_word(r, states));
}

static int write_target(uint32_t fault, const struct muster_plan *p, struct muster_random *r,
                        char *text, size_t size)
{
    static const char *const careless[] = {", fences: false", ", deduplicates: false",
                                           ", fences: false, deduplicates: false", NULL};
    static const char *const busy[] = {"", "", ", busy: always", ", busy: never", NULL};
    char room[24];
    muster_dur takes = draw_length(r, MUSTER_MILLISECOND, 12 * p->pace); /* beyond a failover */
    const char *result = draw_word(r, words_of(MUSTER_DO_TARGET, "result"));
    bool unfenced = fault == MUSTER_FAULT_TARGET_UNFENCED;
    return snprintf(text, size, "target: %s, result: %s, takes: %s%s", p->target, result,
                    write_length(takes, room), draw_word(r, unfenced ? careless : busy));
}

static int write_store(uint32_t fault, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r, char *text,
                       size_t size)
{
    static const char *const keys[] = {"leader", "epoch", "vote", "voter", "node", "ledger", NULL};
    const char *name = muster_fault_names[fault] + strlen("store_");
    char room[24];
    switch (fault) {
    case MUSTER_FAULT_STORE_FAILOVER: {
        unsigned replica = (unsigned)muster_random_between(r, 1, p->replicas);
        const char *stay = muster_random_below(r, 2) ? draw_member(f, r) : NULL;
        return snprintf(text, size, "store: failover, replica: %u%s%s%s", replica,
                        stay ? ", stay: [" : "", stay ? stay : "", stay ? "]" : "");
    }
    case MUSTER_FAULT_STORE_ANSWER:
        return snprintf(text, size, "store: answer, error: %s",
                        draw_word(r, words_of(MUSTER_DO_STORE, "error")));
    case MUSTER_FAULT_STORE_SLOW:
        return snprintf(text, size, "store: slow, latency: %s",
                        write_length(draw_length(r, MUSTER_MILLISECOND, SLOWEST * p->pace), room));
    case MUSTER_FAULT_STORE_EVICT:
        return snprintf(text, size, "store: evict, key: %s", draw_word(r, keys));
    case MUSTER_FAULT_STORE_LOSE_REPLY: {
        const char *who = draw_who(f, r); /* `all`: the next member that sends a command */
        bool next = is_everybody(f) && one_in(r, 2);
        return snprintf(text, size, "store: lose_reply, on: %s", next ? "all" : who);
    }
    case MUSTER_FAULT_STORE_SET:
        return 0; /* only a story knows a key and a value that make sense */
    default:
        return snprintf(text, size, "store: %s", name);
    }
}

static int write_disk(uint32_t fault, const struct muster_plan *p,
                      const struct muster_plan_frame *f, struct muster_random *r, char *text,
                      size_t size)
{
    char room[24];
    const char *name = muster_fault_names[fault] + strlen("disk_"), *who = draw_who(f, r);
    if (fault != MUSTER_FAULT_DISK_SLOW)
        return snprintf(text, size, "disk: %s, on: %s", name, who);
    return snprintf(text, size, "disk: slow, latency: %s, on: %s",
                    write_length(draw_length(r, MUSTER_MILLISECOND, 2 * p->pace), room), who);
}

static int write_program(const struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r, char *text, size_t size)
{
    static const char *const keys[] = {"exits_after", "exits_after", "stops_in", "on_change_takes",
                                       NULL};
    char room[24];
    const char *who = draw_who(f, r);
    const char *key = draw_word(r, keys);
    return snprintf(text, size, "program: %s, %s: %s", who, key,
                    write_length(draw_length(r, MUSTER_MILLISECOND, 4 * p->pace), room));
}

/* Report an anomaly. Sometimes a burst of many reports of one type. */
static int write_anomaly(struct muster_plan_entry *e, const struct muster_plan *p, const char *who,
                         struct muster_random *r)
{
    const size_t size = sizeof e->what;
    static const char *const severities[] = {"0.3", "0.7", "0.75", "0.9", "1", NULL};
    /* `stands`: the detector reports later that the anomaly still exists */
    static const char *const confidences[] = {
        "0.6", "0.75", "0.9", "0.9", "0.9", "1", "0.9, stands: true", "1, stands: true", NULL};
    const char *type = draw_anomaly(p, r);
    const char *severity = draw_word(r, severities);
    const char *confidence = draw_word(r, confidences);
    bool shower = one_in(r, 12);
    bool leader = one_in(r, 2);
    unsigned unit = (unsigned)muster_random_below(r, 10);
    char more[32] = "";
    if (unit > 0) /* additional data of the detector */
        snprintf(more, sizeof more, ", metadata: {unit: %u}", unit);
    int n = snprintf(e->what, size, "anomaly: {type: %s, severity: %s, confidence: %s%s}%s%s", type,
                     severity, confidence, more, leader ? "" : ", on: ", leader ? "" : who);
    e->every = 10 * MUSTER_MILLISECOND;
    e->count = 1;
    if (shower && n > 0 && (size_t)n < size)
        e->count = (uint32_t)muster_random_between(r, 2, 2 * MUSTER_ANOMALIES_MAX);
    return n;
}

/* Write an order of an operator, or a work item. */
static int write_order(struct muster_plan_entry *e, const struct muster_plan *p,
                       const struct muster_plan_frame *f, struct muster_random *r)
{
    char *text = e->what;
    const size_t size = sizeof e->what;
    static const char *const actions[] = {"circuit_restart", "cache_purge", "safe_mode", NULL};
    const char *who = draw_who(f, r);
    unsigned number = (unsigned)muster_random_below(r, 1000);
    /* Half of the orders `phase` and `dry_run` go to all members. The others go to one member,
     * often the leader, which passes them on to its successor. */
    bool odd = number % 2 == 1, alone = number / 2 % 2 == 0;
    const char *one = number / 4 % 2 == 0 && is_everybody(f) ? "leader" : who;
    switch (e->fault) {
    case MUSTER_FAULT_TRIGGER:
        return snprintf(text, size, "trigger: %s, on: %s", draw_word(r, actions), who);
    case MUSTER_FAULT_ANOMALY:
        return write_anomaly(e, p, who, r);
    case MUSTER_FAULT_PHASE:
        return snprintf(text, size, "phase: %s%s%s", draw_phase(p, r), alone ? ", on: " : "",
                        alone ? one : "");
    case MUSTER_FAULT_DRY_RUN:
        return snprintf(text, size, "dry_run: %s%s%s", odd ? "true" : "false",
                        alone ? ", on: " : "", alone ? one : "");
    case MUSTER_FAULT_SWITCHOVER:
        return snprintf(text, size, "switchover: %s", draw_member(f, r));
    case MUSTER_FAULT_PAUSE_RECOVERY:
        return snprintf(text, size, "pause_recovery: %s", odd ? "true" : "false");
    case MUSTER_FAULT_VOTER_INIT:
        return snprintf(text, size, "voter_init: %s, floor: %u", draw_member(f, r), 1000 + number);
    case MUSTER_FAULT_WORK:
        e->every = 50 * MUSTER_MILLISECOND;
        e->count = 1 + number % 5;
        return snprintf(text, size, "work: {id: w%u, action: cache_purge, idempotent: %s}, on: %s",
                        number, odd ? "true" : "false", who);
    case MUSTER_FAULT_RESET_SILENT:
        return snprintf(text, size, "reset: %s, silent: true%s", who,
                        odd ? ", connection: subscription" : "");
    default:
        return snprintf(text, size, "%s: %s", muster_fault_names[e->fault], who);
    }
}

bool entry_draw_what(struct muster_plan_entry *e, const struct muster_plan *p,
                     const struct muster_plan_frame *f, struct muster_random *r)
{
    const size_t size = sizeof e->what;
    char sides[MUSTER_PLAN_WHAT_MAX], room[24];
    int n;
    switch (e->fault) {
    case MUSTER_FAULT_CRASH: { /* a power failure or, with `cached`, a crash of the process alone */
        const char *who = draw_who(f, r);
        bool cached = one_in(r, 2);
        n = snprintf(e->what, size, "crash: %s%s", who, cached ? ", disk: cached" : "");
        break;
    }
    case MUSTER_FAULT_CRASH_TORN:
        n = snprintf(e->what, size, "crash: %s, disk: torn", draw_who(f, r));
        break;
    case MUSTER_FAULT_CRASH_LOST:
        n = snprintf(e->what, size, "crash: %s, disk: lost", draw_member(f, r));
        break;
    case MUSTER_FAULT_RESTART: {
        const char *who = draw_member(f, r);
        const uint64_t i = muster_random_below(r, p->configs + 1);
        n = snprintf(e->what, size, "restart: %s, config: %s", who,
                     i < p->configs ? p->config[i] : "first");
        break;
    }
    case MUSTER_FAULT_SLOW: {
        muster_dur by = draw_length(r, MUSTER_MILLISECOND, 2 * p->pace);
        n = snprintf(e->what, size, "slow: %s, by: %s", draw_who(f, r), write_length(by, room));
        break;
    }
    case MUSTER_FAULT_PARTITION:
    case MUSTER_FAULT_PARTITION_ONE_WAY:
        if (!draw_sides(p, f, r, sides, sizeof sides))
            return false;
        n = snprintf(e->what, size, "partition: %s%s", sides,
                     e->fault == MUSTER_FAULT_PARTITION ? "" : ", one_way: true");
        break;
    case MUSTER_FAULT_LINK:
        n = write_link(f, r, e->what, size, p);
        break;
    case MUSTER_FAULT_CLOCK_DRIFT:
    case MUSTER_FAULT_CLOCK_STEP:
    case MUSTER_FAULT_CLOCK_WALL:
    case MUSTER_FAULT_CLOCK_STORE:
        n = write_clock(e->fault, p, f, r, e->what, size);
        break;
    case MUSTER_FAULT_HEALTH:
        n = write_health(f, r, e->what, size);
        break;
    case MUSTER_FAULT_PROGRAM:
        n = write_program(p, f, r, e->what, size);
        break;
    case MUSTER_FAULT_TARGET:
    case MUSTER_FAULT_TARGET_UNFENCED:
        n = write_target(e->fault, p, r, e->what, size);
        break;
    default:
        if (strncmp(muster_fault_names[e->fault], "store_", strlen("store_")) == 0)
            n = write_store(e->fault, p, f, r, e->what, size);
        else if (strncmp(muster_fault_names[e->fault], "disk_", strlen("disk_")) == 0)
            n = write_disk(e->fault, p, f, r, e->what, size);
        else
            n = write_order(e, p, f, r);
        break;
    }
    return n > 0 && (size_t)n < size;
}
