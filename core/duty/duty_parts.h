/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with duty.h: the two halves of the duty. Private to core/duty. */
#ifndef MUSTER_CORE_DUTY_DUTY_PARTS_H
#define MUSTER_CORE_DUTY_DUTY_PARTS_H

#include "core/duty/duty.h"
#include "core/notes.h"

/* Runs of the program have even tags, calls of `on_change` odd ones. */
static inline uint64_t program_tag(const struct muster_leader_program *p)
{
    return 2 * p->runs;
}

static inline uint64_t role_changes_tag(const struct muster_role_changes *c)
{
    return 2 * c->calls - 1;
}

/* leader_program.c */
void leader_program_advance(struct muster_duty *d, const struct muster_duty_view *v,
                            struct muster_effects *out);
enum muster_duty_wish leader_program_ended(struct muster_duty *d, const struct muster_input *in,
                                           struct muster_effects *out);

/* role_changes.c */
void role_changes_advance(struct muster_duty *d, const struct muster_duty_view *v,
                          struct muster_effects *out);
void role_changes_ended(struct muster_duty *d, const struct muster_input *in,
                        struct muster_effects *out);

#endif
