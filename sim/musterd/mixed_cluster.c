/* SPDX-License-Identifier: Apache-2.0 */
/* Generates a cluster whose config combines any options (config_options.h). */
#include "sim/musterd/config_options.h"
#include "sim/musterd/musterd.h"
#include "sim/musterd/stories/story_parts.h"
#include "sim/scenario/stored/stored_finding.h"

#include <stdio.h>

#define FAULTS_FOR_MIN (40 * MUSTER_SECOND)
#define FAULTS_FOR_MAX (100 * MUSTER_SECOND)
#define WORK_ITEMS     4 /* that a plan submits, if it has any */

/* Let the scenario's loader and musterd's fuzz profile say what the config means for the plan. */
static void follow_config(struct muster_plan *p, const struct muster_plan_frame *f)
{
    char text[MUSTER_PLAN_HEAD_MAX + 128];
    const uint64_t seed = p->seed;
    snprintf(text, sizeof text, "version: 2\nname: %s-0\nduration: 1h\n%s", f->name, p->head);
    struct muster_scenario *s =
        muster_scenario_of_text("mixed.yaml", text, &muster_registry_builtin, NULL);
    const bool is_read = s && muster_plan_read(p, f, s);
    assert(is_read);
    const struct muster_config *c = s->config;
    const struct muster_fuzz_profile profile = plan_profile(s);
    struct plan_line o = {p->head, sizeof p->head, strlen(p->head)};
    plan_append(&o, "eventually: [leader_returns, members_listed, leadership_stable, intents_end, "
                    "faults_answered%s%s]\n",
                c->work_items > 0 ? ", work_ends" : "",
                c->enhanced ? ", anomalies_answered, chains_followed" : "");
    p->seed = seed;
    p->assumptions = PLAN_ASSUMPTIONS & ~profile.dropped;
    p->calm = muster_time_min(muster_time_max(FAULTS_FOR_MIN, 16 * p->pace), FAULTS_FOR_MAX);
    p->duration = p->calm + profile.quiet / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
    if (c->wire == MUSTER_WIRE_BRIDGE) /* it also waits for the lock of the legacy wire */
        p->duration += MUSTER_ASTRA_LOCK_TTL;
    muster_scenario_free(s);
}

/* The health files go stale: at any time, or just after a decision. */
static void add_withdrawal(struct muster_plan *p, struct muster_random *r)
{
    const bool follows = one_in(r, 2);
    struct muster_plan_entry *e = add_entry(
        p, MUSTER_FAULT_ANOMALY, follows ? p->first : draw_led_start(p, 0, r), 0,
        MAP("anomaly", WORD("type", p->anomaly[0]), WORD("over", "true")), WORD("on", "all"));
    if (follows)
        set_moment(e, NOTE(ACTION_PREPARED), 0);
}

/* Most options matter only if something calls for an action, often on several members at once. */
static void add_workload(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    if ((p->allowed & FAULT(HEALTH)) && one_in(r, 2)) {
        const char *who = one_in(r, 2) ? "all" : draw_member(f, r);
        const muster_dur stay = draw_stay(f, 2 * p->pace, 16 * p->pace, r);
        add_entry(p, MUSTER_FAULT_HEALTH, draw_start(p, stay, r), stay,
                  MAP("health", MAP(who, WORD("failed_components", "3"))));
    }
    for (uint32_t left = p->allowed & FAULT(ANOMALY) ? below(r, 3) : 0; left > 0; left--)
        add_report(p, p->anomaly[0], "0.85", draw_led_start(p, 4 * p->pace, r));
    if ((p->allowed & FAULT(ANOMALY)) && one_in(r, 3))
        add_withdrawal(p, r);
    for (uint32_t left = p->allowed & FAULT(WORK) ? below(r, WORK_ITEMS) : 0; left > 0; left--)
        plan_add_drawn(p, f, MUSTER_FAULT_WORK, r);
}

void musterd_draw_mixed_cluster(struct muster_plan *p, const struct muster_plan_frame *f,
                                struct muster_random *r)
{
    struct plan_line o = {p->head, sizeof p->head, 0};
    struct musterd_options options;
    musterd_options_init(&options);
    musterd_options_draw(&options, f->members, r);
    const bool trusted = musterd_options_meet(&options, "authority=store") ||
                         musterd_options_meet(&options, "coordinator.wire=astra");
    musterd_draw_store(p, &o, trusted, r);
    musterd_options_write(&options, f, &o);
    const char *result = one_in(r, 4) ? ", result: fail" : "";
    plan_append(&o, "targets: {things: {runs: default, takes: %ums, on_crash: random%s}}\n",
                (unsigned)draw_wide(r, 1, 2000), result);
    follow_config(p, f);
    draw_assumptions(p, r);
    add_workload(p, f, r);
}
