/* SPDX-License-Identifier: Apache-2.0 */
/* Passes fuzz_profile hooks to the real sim/fuzz/fault_limits.c, under a header that has a kind
 * LATE beyond the first 64. See test-more-fault-kinds. */
#include "sim/fuzz/plan_inside.h"

static struct muster_system hooks;

const struct muster_system *muster_system_of(const struct muster_scenario *s)
{
    (void)s;
    return &hooks;
}

const struct muster_host *muster_host_of(const struct muster_scenario *s)
{
    static const struct muster_host none;
    (void)s;
    return &none;
}

/* As written against 0.4.0. */
static void released_hook(const struct muster_scenario *s, struct muster_fuzz_profile *profile)
{
    const uint64_t *listed = &s->fuzz.faults, *often = &s->fuzz.often;
    uint64_t *faults = &profile->faults;
    *faults = (MUSTER_FAULT_BIT(PAUSE) | MUSTER_FAULT_BIT(STOP) | *often) & *listed;
    *faults &= MUSTER_FAULTS_ALL;
    profile->excluded[0] = (struct muster_excluded_faults){MUSTER_FAULT_BIT(STOP), "it cannot"};
}

static void new_hook(const struct muster_scenario *s, struct muster_fuzz_profile *profile)
{
    released_hook(s, profile);
    profile->kinds |= FAULT(LATE);
}

int main(void)
{
    static struct muster_scenario s;
    struct muster_random r = {1};
    muster_fault_set drawn = 0;
    static_assert(MUSTER_FAULT_LATE > 64, "the header is padded");
    s.fuzz.kinds = MUSTER_FAULT_SET_ALL;
    s.fuzz.often_kinds = FAULT(CRASH) | FAULT(LATE);
    assert(muster_plan_faults(&s) & FAULT(LATE));
    hooks.fuzz_profile = released_hook;
    assert(muster_plan_faults(&s) == (FAULT(PAUSE) | FAULT(CRASH)));
    hooks.fuzz_profile = new_hook;
    for (int i = 0; i < 64; i++)
        drawn |= muster_fault_only(draw_bit(&r, muster_plan_faults(&s)));
    assert(drawn == (FAULT(PAUSE) | FAULT(CRASH) | FAULT(LATE)));
    return 0;
}
