/* SPDX-License-Identifier: Apache-2.0 */
/* Asking the targets whether they answer: see probe.h. */
#include "core/node/probe.h"

#include <assert.h>

void muster_probe_init(struct muster_probe *p, const struct muster_config *cfg,
                       const struct muster_place *place)
{
    muster_seal_init(&p->seal, cfg, place);
    p->seal.probes = true;
}

bool muster_probe_advance(struct muster_probe *p, muster_time now, struct muster_question question,
                          bool idle, struct muster_self *self, struct muster_effects *out)
{
    assert(!muster_question_equal(question, self->asked));
    if (!muster_question_equal(question, p->question)) {
        muster_seal_stop(&p->seal, out); /* or its deadline would be in the past for ever */
        if (!idle)
            return false;
        p->question = question;
    }
    muster_seal_advance(&p->seal, now, question.epoch,
                        muster_time_add(now, p->seal.cfg->renew_deadline), out);
    if (!muster_seal_is_over(&p->seal, question.epoch))
        return false;
    self->asked = question;
    self->unreached = p->seal.unreached;
    return true;
}
