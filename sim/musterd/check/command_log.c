/* SPDX-License-Identifier: Apache-2.0 */
/* The commands that operators have given: see command_log.h. */
#include "sim/musterd/check/command_log.h"

#include "core/base/text.h"
#include "sim/scenario.h"
#include "sim/world.h"

bool muster_check_shares_commands(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) && muster_to_native_wire(w, process);
}

void muster_command_given(struct muster_command_log *log, struct muster_member_commands *m,
                          const struct muster_record *r, struct muster_bytes value)
{
    m->own = (struct muster_command){.at = r->time};
    m->is_kept = false;
    struct muster_text t = muster_text_in(m->own.value, sizeof m->own.value);
    muster_text_add_bytes(&t, value);
    if (strcmp(m->own.value, log->last.value) != 0)
        log->other = log->last;
    log->last = m->own;
}

void muster_command_confirmed(struct muster_command_log *log,
                              const struct muster_member_commands *m, const struct muster_record *r)
{
    if (m->own.at < log->confirmed.at)
        return;
    log->confirmed = m->own;
    log->confirmed_at = r->time;
}

void muster_command_restarted(struct muster_member_commands *m, const struct muster_world *w)
{
    if (!m->is_kept || !muster_check_keeps(w))
        m->own = (struct muster_command){0};
}

bool muster_command_stands(const struct muster_command_log *log, const struct muster_command *c,
                           const struct muster_world *w)
{
    const struct muster_config *config = muster_check_slowest_config(w);
    const struct muster_command *rival =
        strcmp(c->value, log->last.value) == 0 ? &log->other : &log->last;
    if (!c->value[0] || !rival->value[0])
        return c->value[0];
    return (muster_world_scenario(w)->assumptions & MUSTER_ASSUME_DRIFT) &&
           rival->at + muster_check_with_drift(config, config->request_timeout) < c->at;
}

const struct muster_command *muster_command_for_leader(const struct muster_command_log *log,
                                                       const struct muster_member_commands *m,
                                                       const struct muster_world *w)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    for (uint32_t i = 0; i < s->config_count; i++)
        if (((const struct muster_config *)s->configs[i])->wire == MUSTER_WIRE_ASTRA)
            return NULL;
    const bool binds = m->campaign > log->confirmed_at && muster_check_keeps(w);
    return binds && muster_command_stands(log, &log->confirmed, w) ? &log->confirmed : NULL;
}

struct muster_bytes muster_commanded_phase(const struct muster_record *r, uint64_t input)
{
    struct muster_bytes text = r->data;
    const bool is_taken = r->kind == NOTE(PHASE) || r->phase_refused.phase == r->phase_refused.from;
    return r->cause == input && is_taken ? muster_text_token(&text) : (struct muster_bytes){0};
}

struct muster_bytes muster_next_phase(struct muster_bytes *text)
{
    struct muster_bytes name = muster_text_token(text), value = name, key;
    return muster_text_split(&value, '=', &key) ? value : name;
}
