/* SPDX-License-Identifier: Apache-2.0 */
/* The signs of lasting damage that a campaign has already found to be harmless, so that not every
 * input pays for their confirmation. The table has no pointers, and is empty when zeroed. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_HARMLESS_SIGNS_H
#define MUSTER_SIM_JUDGE_RECOVERY_HARMLESS_SIGNS_H

#include "sim/world.h"

#define HARMLESS_SIGNS_MAX 64 /* further ones are confirmed each time */

struct harmless_signs {
    uint32_t count;
    struct harmless_sign {
        uint32_t key;   /* of the sign and its program */
        muster_dur age; /* up to which it is harmless; MUSTER_NEVER: it needs no fault */
    } at[HARMLESS_SIGNS_MAX];
};

/* x may be null in both. */
void harmless_signs_add(struct harmless_signs *x, struct harmless_sign sign);
bool harmless_signs_cover(const struct harmless_signs *x, struct harmless_sign sign);

#endif
