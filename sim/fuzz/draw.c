/* SPDX-License-Identifier: Apache-2.0 */
/* Draws a plan: the cluster and its conditions, unless a scenario gives them, then the faults. Each
 * plan uses only a few kinds of faults, so that frequent kinds do not hide rare ones. */
#include "sim/fuzz/plan_inside.h"
#include "sim/musterd/changed_settings.h"

#include "core/anomalies/enhanced_state.h"
#include "core/config.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct line {
    char *at;
    size_t size, used;
};

static void append(struct line *o, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Append to a line. A part that does not fit is left out entirely. */
static void append(struct line *o, const char *format, ...)
{
    va_list ap;
    va_start(ap, format);
    int n = vsnprintf(o->at + o->used, o->size - o->used, format, ap);
    va_end(ap);
    if (n > 0 && (size_t)n < o->size - o->used)
        o->used += (size_t)n;
    else
        o->at[o->used] = 0;
}

static unsigned below(struct muster_random *r, uint32_t n)
{
    return (unsigned)muster_random_below(r, n);
}

/* ---- conditions ---- */

/* Latency and sync stay low enough for the failover bound, which holds while a round trip and a
 * sync take at most renew_every / 12. */
void draw_network(struct muster_plan *p, struct muster_random *r)
{
    unsigned most = (unsigned)draw_wide(r, 500, p->pace / 60 / MUSTER_MICROSECOND);
    unsigned least = most / (1 + below(r, 8));
    struct line o = {p->network, sizeof p->network, 0};
    append(&o, "network: {latency: %uus..%uus", least, most);
    if (one_in(r, 2)) {
        unsigned loss = below(r, 3) ? below(r, 5) : 0, twice = below(r, 10), late = below(r, 20);
        append(&o, ", datagram: {loss: %u%%, duplicate: %u%%, reorder: %u%%}", loss, twice, late);
    }
    append(&o, "}");
}

void draw_clocks(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r)
{
    struct line o = {p->clocks, sizeof p->clocks, 0};
    p->clocks[0] = 0;
    if (one_in(r, 3) || p->drift_ppm == 0)
        return;
    const char *before = "";
    append(&o, "clocks: {");
    for (uint32_t i = 0; i < f->members && i < 8; i++) {
        unsigned drift = (unsigned)muster_random_between(r, 0, p->drift_ppm);
        const char *sign = below(r, 2) ? "-" : "";
        unsigned offset = (unsigned)draw_wide(r, 1, 86400);
        append(&o, "%s%s: {drift: %s%uppm, offset: %us}", before, f->names[i], drift ? sign : "",
               drift, offset);
        before = ", ";
    }
    append(&o, "}");
}

void draw_disk(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r)
{
    unsigned most = (unsigned)draw_wide(r, 100, p->pace / 60 / MUSTER_MICROSECOND);
    struct line o = {p->disk, sizeof p->disk, 0};
    append(&o, "disk: {sync: %uus..%uus", most / (1 + below(r, 4)), most);
    if (f->file_kib > 0)
        append(&o, ", file_kib: %u", (unsigned)f->file_kib);
    append(&o, "}");
}

/* ---- a cluster ---- */

#define DURATION (60 * MUSTER_SECOND)
#define CHANGED  6   /* settings change in one cluster of so many */
#define QUICK    800 /* ms: renew_every in those clusters, which need more renewals */

/* Write the lease's times. renewals: lease_ttl in renewals; 0: the usual number. */
static void draw_lease(struct line *o, unsigned renewals, unsigned renew)
{
    unsigned ttl = (renewals ? renewals : SETTINGS_LEASE) * renew;
    append(o, "lease_ttl: %ums, renew_deadline: %ums", ttl, ttl * 2 / 3);
}

/* Draw a cluster and its configuration. lease_ttl is five renewals; a run has 30 to 50 renewals,
 * and its quiet end needs 15. change: a change of settings, or null. */
static void draw_cluster(struct muster_plan *p, const struct muster_plan_frame *f, struct line *o,
                         const struct settings_change *change, struct muster_random *r)
{
    static const uint16_t renewals[] = {1200, 1500, 1800, 2000}; /* ms */
    static const char *const phases[] = {"LAUNCH", "DEPLOYMENT", "NOMINAL_OPS", "PAYLOAD_OPS",
                                         "SAFE_MODE"};
    unsigned renew = change ? QUICK : renewals[below(r, 4)];
    unsigned poll = below(r, 4) ? renew / 2 : renew / 4, beat = renew * (1 + below(r, 2));
    p->pace = renew * MUSTER_MILLISECOND;
    p->deadline = (change && change->lease ? change->lease : SETTINGS_LEASE) * p->pace * 2 / 3;
    p->drift_ppm = 500;
    append(o, "cluster: {process: muster, nodes: %u, voters: %u, config: {", (unsigned)f->members,
           (unsigned)p->voters);
    draw_lease(o, change ? change->lease : 0, renew);
    append(o, ", renew_every: %ums, request_timeout: %ums, ", renew, renew / 3);
    append(o, "poll_every: %ums, heartbeat_every: %ums, vote_ttl: %ums, health_ttl: %ums, ", poll,
           beat, 6 * beat, 12 * beat);
    append(o, "poll_interval: %ums, ", renew * (1 + below(r, 4)) / 2);
    for (uint32_t i = 0; i < 3; i++) {
        static const char *const actions[] = {"circuit_restart", "cache_purge", "safe_mode"};
        append(o, "%s%s: %us%s", i ? "" : "cooldowns: {", actions[i], 1 + below(r, 8),
               i < 2 ? ", " : "}, ");
    }
    append(o, "thresholds: {circuit_open_duration: %us}", below(r, 5));
    if (one_in(r, 4))
        append(o, ", store_lost: freeze");
    if (one_in(r, 4))
        append(o, ", seal_targets: true");
    if (p->allowed & FAULT(WORK))
        append(o, ", work_items: 16, work_timeout: %ums", 2 * renew);
    if (p->allowed & FAULT(ANOMALY)) {
        append(o, ", orchestrator: enhanced, recovery_policies: {power_fault: "
                  "{severity_threshold: 0.7, escalation_chain: [{action: reduce_power_load}, "
                  "{action: alert_ground, condition: \"severity >= 0.8\"}]}}");
        snprintf(p->anomaly[p->anomalies++], sizeof p->anomaly[0], "power_fault");
        for (uint32_t i = 0; i < sizeof phases / sizeof phases[0]; i++)
            snprintf(p->phase[p->phases++], sizeof p->phase[0], "%s", phases[i]);
    }
    if (one_in(r, 8) && !(change && change->old))
        append(o, ", bootstrap: all");
    if (change && change->first)
        append(o, ", %s", change->first);
    append(o, "}");
    if (change) {
        append(o, ", configs: {%s: {", change->name);
        draw_lease(o, change->other_lease, renew);
        append(o, "%s%s}}", change->other ? ", " : "", change->other ? change->other : "");
        snprintf(p->config[p->configs++], sizeof p->config[0], "%s", change->name);
    }
    append(o, "}\n");
}

/* trusted: for at least one member, leases depend on the data in Redis. */
static void draw_store(struct muster_plan *p, struct line *o, bool trusted, struct muster_random *r)
{
    static const char *const persistence[] = {"always", "always", "everysec", "none"};
    const char *word = trusted ? "always" : persistence[below(r, 4)];
    unsigned lag = (unsigned)draw_wide(r, 1, 500), drift = below(r, 500);
    p->replicas = trusted ? 0 : below(r, 3);
    append(o, "store: {persistence: %s, replicas: %u, lag: %ums, drift: %uppm}\n", word,
           (unsigned)p->replicas, lag, trusted ? 0 : drift);
}

/* One plan in four drops one assumption. */
static void draw_assumptions(struct muster_plan *p, struct muster_random *r)
{
    if (one_in(r, 4))
        p->assumptions &= ~(UINT32_C(1) << draw_bit(r, PLAN_ASSUMPTIONS));
    p->allowed = p->possible & ~plan_breaking(p->assumptions);
}

static void draw_conditions(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    struct line o = {p->head, sizeof p->head, 0};
    p->voters = f->members < MUSTER_VOTERS_MAX ? f->members : MUSTER_VOTERS_MAX;
    const struct settings_change *change =
        one_in(r, CHANGED) ? settings_change_draw(p->voters, r) : NULL;
    const bool trusted = p->voters < 3 || (change && change->trusts);
    draw_store(p, &o, trusted, r);
    p->possible = f->bounds.faults & ~plan_senseless((struct plan_makeup){
                                         .replicas = p->replicas,
                                         .trusted = trusted,
                                         .old = change && change->old,
                                         .changes = change,
                                     });
    p->possible &= ~(FAULT(ACKNOWLEDGE) | FAULT(PROGRAM));
    if (!one_in(r, 3))
        p->possible &= ~FAULT(WORK);
    if (!one_in(r, 4))
        p->possible &= ~PLAN_ENHANCED_FAULTS;
    p->assumptions = PLAN_ASSUMPTIONS;
    draw_assumptions(p, r);
    draw_cluster(p, f, &o, change, r);
    append(&o, "targets: {things: {runs: default, takes: %ums}}\n",
           (unsigned)draw_wide(r, 1, 1000));
    append(&o, "eventually: [leader_returns, members_listed, leadership_stable, intents_end, "
               "faults_answered");
    append(&o, p->allowed & FAULT(WORK) ? ", work_ends]\n" : "]\n");
    snprintf(p->target, sizeof p->target, "things");
    p->targets = 1;
    unsigned lease = SETTINGS_LEASE;
    if (change && change->lease + change->other_lease > 0) /* one of the two is set */
        lease = change->lease + change->other_lease;
    muster_dur still = plan_quiet_time(lease * p->pace, p->pace, 2 * p->pace, p->pace / 2);
    p->duration = change ? 50 * p->pace : DURATION;
    p->first = PLAN_FIRST;
    p->calm = p->duration - still;
    p->calm -= muster_random_below(r, p->calm / 3) / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
    p->calm = p->calm / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
}

static void draw_surroundings(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    draw_network(p, r);
    draw_clocks(p, f, r);
    draw_disk(p, f, r);
}

/* ---- the plan ---- */

/* In one plan of four, all faults hit the same member, so that they meet. */
static void draw_victim(struct muster_plan_frame *f, struct muster_random *r)
{
    struct muster_member_set victim = {{0}};
    if (!one_in(r, 4))
        return;
    muster_member_set_add(&victim, draw_index(f, r));
    f->bounds.named = victim;
}

/* Generators whose states are a few steps apart draw the same numbers, and plans then share most of
 * their faults. So the state is drawn from the seed, not computed from it. */
static struct muster_random generator_of(uint64_t seed)
{
    struct muster_random mixer = {seed};
    return (struct muster_random){muster_random_next(&mixer)};
}

void muster_plan_draw(struct muster_plan *p, const struct muster_plan_frame *f, uint64_t seed)
{
    struct muster_random random = generator_of(seed), *r = &random;
    static const struct muster_plan empty;
    uint64_t enabled = f->bounds.often;
    muster_plan_copy(p, f->base ? f->base : &empty);
    p->name = f->name;
    p->seed = seed;
    if (!f->base)
        draw_conditions(p, f, r);
    else if (f->bounds.surroundings)
        draw_assumptions(p, r);
    if (plan_has_own_surroundings(f))
        draw_surroundings(p, f, r);
    draw_config(p, f, r);
    struct muster_plan_frame aimed = *f;
    draw_victim(&aimed, r);
    for (uint32_t kinds = 1 + below(r, 8); kinds > 0; kinds--)
        enabled |= UINT64_C(1) << draw_bit(r, p->allowed);
    uint64_t left = draw_wide(r, f->bounds.low, f->bounds.high);
    for (; left > 0 && p->count < MUSTER_PLAN_ENTRIES_MAX; left--)
        plan_add_drawn(p, &aimed, draw_bit(r, enabled & p->allowed), r);
    plan_add_stories(p, f, &aimed, r);
    plan_repair(p);
}
