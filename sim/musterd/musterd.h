/* SPDX-License-Identifier: Apache-2.0 */
/* musterd as a system under test: what sim/builtin registers, and what the files here share. */
#ifndef MUSTER_SIM_MUSTERD_MUSTERD_H
#define MUSTER_SIM_MUSTERD_MUSTERD_H

#include "core/anomalies/enhanced_state.h"
#include "sim/fuzz/plan/plan_inside.h"

extern const struct muster_system musterd_system;

/* The first config of a scenario; null if it tests another system. */
const struct muster_config *own_config(const struct muster_scenario *s);
/* Warn where the members have the basic orchestrator; else its config, or null where the process is
 * not ours. */
const struct muster_enhanced_config *warn_of_basic(const struct muster_scenario *s, uint32_t entry,
                                                   struct muster_diagnostics *d);

/* policy_verbs.c: note the first member that lacks a label. */
void musterd_lint_labels(const struct muster_scenario *s, struct muster_diagnostics *d);
/* policy_verbs.c: warn about named numbers that no policy of the scenario reads. */
void musterd_lint_numbers(const struct muster_scenario *s, struct muster_diagnostics *d);
/* reload_verb.c: whether a simulated member can reload from one config to another, by index. */
bool musterd_can_reload(const struct muster_scenario *s, uint32_t from, uint32_t to);

/* ---- fuzzing ---- */

/* policy_inputs.c: those of PLAN_POLICY_FAULTS that the policy of the first config takes. */
muster_fault_set musterd_policy_faults(const struct muster_scenario *s);
/* As `entry` in struct plan_generators. Without a policy it draws no random number. */
bool musterd_draw_policy_input(struct muster_plan_entry *e, const struct muster_plan_frame *f,
                               struct muster_random *r);

void musterd_fuzz_profile(const struct muster_scenario *s, struct muster_fuzz_profile *p);
/* Exclude the faults that a cluster does not promise to survive. trusted: the leases of some member
 * depend on the data in Redis. is_astra: that member has `wire: astra`. */
void musterd_exclude_faults(struct muster_fuzz_profile *p, bool trusted, bool is_astra);
/* The time without faults that liveness properties need, from the times of a config. */
muster_dur plan_quiet_time(muster_dur lease_ttl, muster_dur renew, muster_dur beat,
                           muster_dur poll);
/* As `cluster` in struct plan_generators. */
void musterd_draw_cluster(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r);
/* The same, with a config that combines any options. */
void musterd_draw_mixed_cluster(struct muster_plan *p, const struct muster_plan_frame *f,
                                struct muster_random *r);
/* Append the section `store`. trusted: for at least one member, leases depend on its data. */
void musterd_draw_store(struct muster_plan *p, struct plan_line *o, bool trusted,
                        struct muster_random *r);
/* stories/choose_stories.c: add stories to the drawn faults, or put them in their place.
 * aimed: the frame with the members that the drawn faults hit. */
void plan_add_stories(struct muster_plan *p, const struct muster_plan_frame *f,
                      const struct muster_plan_frame *aimed, struct muster_random *r);

#endif
