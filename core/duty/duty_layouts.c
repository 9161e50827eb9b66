/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of the duty that the text of a state has. */
#include "core/base/layout.h"

#include "core/duty/duty.h"

static const struct muster_layout muster_leader_program_layout =
    MUSTER_LAYOUT(struct muster_leader_program,
                  INDEX(struct muster_leader_program, state, MUSTER_PROGRAM_STOPPING),
                  KEPT(struct muster_leader_program, runs, epoch, started_at, kill_at, failures,
                       restart_at));

static const struct muster_layout muster_role_change_layout =
    MUSTER_LAYOUT(struct muster_role_change, KEPT(struct muster_role_change, leads, epoch, leader));

static const struct muster_layout muster_role_changes_layout =
    MUSTER_LAYOUT(struct muster_role_changes,
                  KEPT(struct muster_role_changes, calls, is_called, mode, phase),
                  INDEX(struct muster_role_changes, count, MUSTER_ROLE_CHANGES_MAX),
                  PART(struct muster_role_changes, last, muster_role_change_layout),
                  PART(struct muster_role_changes, waiting, muster_role_change_layout));

static const struct muster_layout muster_duty_layout =
    MUSTER_LAYOUT(struct muster_duty, LEFT_OUT(struct muster_duty, cfg),
                  PART(struct muster_duty, program, muster_leader_program_layout),
                  PART(struct muster_duty, changes, muster_role_changes_layout));

void muster_duty_state(struct muster_duty *d, struct muster_state *s)
{
    muster_state_add(s, "duty", &muster_duty_layout, d, 1);
}
