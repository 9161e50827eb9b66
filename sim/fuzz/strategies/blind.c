/* SPDX-License-Identifier: Apache-2.0 */
/* Random faults that ignore the baseline, which cannot show what a system uses only after one. */
#include "sim/fuzz/strategy.h"

bool strategy_blind(const struct muster_strategy_turn *t)
{
    muster_plan_draw(t->plan, t->frame, t->seed);
    return true;
}
