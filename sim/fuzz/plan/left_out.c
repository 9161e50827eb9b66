/* SPDX-License-Identifier: Apache-2.0 */
/* Says why a scenario never gets a kind of fault. */
#include "sim/fuzz/plan/plan_inside.h"

#include "sim/scenario/config_choices.h"

#define NOT_FOR_PROGRAMS faults_with(FAULT_FOR_MODELS | FAULT_FOR_OPERATORS)

static void add_exclusions(const struct muster_fuzz_profile *from, struct muster_left_out *to)
{
    for (uint32_t i = 0; i < MUSTER_PLAN_EXCLUDED_MAX; i++)
        if (to[i].faults == 0)
            to[i] = (struct muster_left_out){from->excluded[i].faults, from->excluded[i].reason};
}

/* Add what the system excludes for some of the values under `fuzz: {config: …}`. */
static void add_sampled_exclusions(const struct muster_scenario *s,
                                   struct muster_left_out *excluded)
{
    bool more = s->fuzz.choice_count > 0 && muster_system_of(s)->fuzz_profile;
    for (uint64_t round = 0; more; round++) {
        struct muster_memory m = {0};
        uint64_t value[MUSTER_FUZZ_CHOICES_MAX];
        more = muster_config_round(&s->fuzz, round, value);
        const struct muster_fuzz_profile one = plan_profile(muster_scenario_chosen(s, value, &m));
        add_exclusions(&one, excluded);
        muster_memory_free(&m);
    }
}

void muster_plan_left_out(const struct muster_scenario *s,
                          struct muster_left_out ret[MUSTER_PLAN_REASONS])
{
    const struct muster_fuzz_profile profile = plan_profile(s);
    const struct muster_doc *fuzz = muster_doc_get(s->root, "fuzz");
    const struct muster_fault_list without = muster_fault_list_of(fuzz, "without");
    const bool programs = muster_host_of(s)->stall;
    const muster_fault_set breaking = s->fuzz.surroundings ? 0 : plan_breaking(s->assumptions);
    const muster_fault_set of_disks = programs ? DISK_FAULTS & ~profile.kinds : 0;
    const muster_fault_set wipes = programs ? MUSTER_STORE_WIPES | FAULT(STORE_DUMP) : 0;
    /* A kind gets the first reason that applies. */
    const struct muster_left_out reasons[] = {
        {without.kinds, "listed under 'without' in 'fuzz'", without.variants, "without"},
        {programs ? NOT_FOR_PROGRAMS : PROGRAM_FAULTS,
         programs ? "not for unmodified programs" : "only for unmodified programs"},
        {muster_faults_exclude_others(fuzz) ? ~s->fuzz.kinds : 0,
         "not listed under 'often' in 'fuzz', which excludes the others",
         MUSTER_CRASH_VARIANTS & ~muster_crash_variants_allowed(fuzz) & ~without.variants,
         MUSTER_OTHER_FAULTS},
        {plan_senseless(s->store.replicas, true), "the simulated Redis has no replicas"},
        {s->config_count > 1 ? 0 : FAULT(RESTART), "the cluster has no other 'configs'"},
        {s->target_count > 0 ? 0 : FAULT(TARGET) | FAULT(TARGET_UNFENCED), "there are no targets"},
        {FAULT(EXEC), "the cluster has no one-off 'commands'"},
        {FAULT(ANSWER), "opt-in; list the HTTP servers under 'proxied' in 'fuzz'", 0, "proxied"},
        {FAULT(DNS), "the cluster has no DNS server"},
        {s->disk_model == MUSTER_MODEL_DURABLE ? of_disks : 0, "they need 'disk: {model: linux}'"},
        {of_disks & breaking,
         "opt-in; list them under 'often' in 'fuzz', and drop the assumption that they break"},
        {of_disks | wipes | FAULT(NO_REPLY) | (profile.kinds & ~s->fuzz.kinds),
         "opt-in; list them under 'often' in 'fuzz'", 0, "often"},
        {profile.kinds & breaking,
         "they break an assumption; drop it, or set 'surroundings: true' under 'fuzz'"},
        {MUSTER_FAULT_SET_ALL, "the system's fuzz profile does not have them for this config"},
    };
    static_assert(sizeof reasons / sizeof *reasons + MUSTER_PLAN_EXCLUDED_MAX ==
                       MUSTER_PLAN_REASONS,
                   "each reason has a place");
    muster_fault_set left = MUSTER_FAULT_SET_ALL & ~plan_senseless(1, true) &
                            ~plan_excluded(&profile) & ~(profile.kinds & s->fuzz.kinds & ~breaking);
    memset(ret, 0, MUSTER_PLAN_REASONS * sizeof *ret);
    add_exclusions(&profile, ret);
    add_sampled_exclusions(s, ret);
    for (uint32_t i = MUSTER_PLAN_EXCLUDED_MAX; i < MUSTER_PLAN_REASONS; i++) {
        ret[i] = reasons[i - MUSTER_PLAN_EXCLUDED_MAX];
        ret[i].faults &= left;
        left &= ~ret[i].faults;
    }
}
