/* SPDX-License-Identifier: Apache-2.0 */
/* See command_late_jobs.h. */
#include "sim/hosts/command/command_late_jobs.h"

#include "config/yaml/fields.h"
#include "core/base/text.h"
#include "sim/world.h"
#include "trace/failure_evidence.h"

#include <inttypes.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)
#define JOB_DONE (MUSTER_EVENT_NOTE + MUSTER_SERVICE_JOB_DONE)

/* A node's newest leadership, in its present incarnation. */
struct tenure {
    bool has_begun, lasts;
    uint64_t term;
    muster_time ended;
    uint64_t end_record;
    uint64_t late_jobs;
};

static const struct muster_doc *key_of(const struct muster_service_config *c)
{
    return muster_field_value(muster_field_value(c->keys, "acts"), "after_lease");
}

static size_t size(const struct muster_world *w)
{
    return muster_world_members(w) * sizeof(struct tenure);
}

static void end_tenure(struct tenure *t, const struct muster_record *r)
{
    if (t->lasts)
        *t = (struct tenure){true, false, t->term, r->time, r->number};
}

static void judge_job(struct tenure *t, struct muster_world *w, const struct muster_record *r)
{
    const struct muster_doc *key = key_of(muster_service_config_of(w, r->process));
    const char *name = muster_world_name(w, r->process);
    struct muster_evidence both = {MUSTER_REASON_LATE_JOB, {t->end_record, r->number}};
    (void)snprintf(both.node, sizeof both.node, "%s", muster_world_name(w, r->process));
    uint64_t allowed;
    if (!key || muster_text_parse_u64(muster_text_bytes(key->text), &allowed) != 0)
        return;
    muster_judged(w);
    if (!t->has_begun)
        muster_violated_with(w, EVIDENCE(LATE_JOB, .node = name, .detail = "never_led"),
                             "%s did a job, but has not led since its start", name);
    else if (!t->lasts && ++t->late_jobs > allowed)
        muster_violated_with(w, &both,
                             "%s did %" PRIu64 " job%s after its leadership had ended at %" PRIu64
                             ".%03" PRIu64 " s; `after_lease` allows %" PRIu64,
                             name, t->late_jobs, t->late_jobs == 1 ? "" : "s",
                             t->ended / MUSTER_SECOND, t->ended / MUSTER_MILLISECOND % 1000,
                             allowed);
}

/* A stalled leader reports its loss late, so a successor's election ends its leadership, too. */
static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct tenure *all = self, *own = &all[r->process];
    if (r->kind == JOB_DONE) {
        judge_job(own, w, r);
    } else if (r->kind == NOTE(LEADER_LOST)) {
        end_tenure(own, r);
    } else if (r->kind == MUSTER_IN_START) {
        *own = (struct tenure){0};
    } else if (r->kind == NOTE(LEADER_ELECTED)) {
        for (uint32_t p = 0; p < muster_world_members(w); p++)
            if (all[p].term <= r->leader_elected.epoch && service_are_rivals(w, p, r->process))
                end_tenure(&all[p], r);
        *own = (struct tenure){true, true, r->leader_elected.epoch};
    }
}

static const uint16_t kinds[] = {JOB_DONE, NOTE(LEADER_ELECTED), NOTE(LEADER_LOST), MUSTER_IN_START,
                                 0};

const struct muster_property muster_service_jobs_within_lease = {
    .name = "jobs_within_lease",
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN | MUSTER_HOLDS_IN_LONGER_RUN,
    .rule = "a node that does not lead finishes no more jobs than `acts.after_lease` allows",
    .explain = "A leadership ends when the node says so, or when a successor is elected. Jobs that "
               "were under way may still finish, so their target must fence them. More than those "
               "show that the program does not check its lease before each job.",
    .class = MUSTER_SAFETY,
    .kinds = kinds,
    .size = size,
    .see = see,
};

void service_late_jobs_load(struct muster_scenario *s, struct muster_memory *memory,
                            struct muster_diagnostics *d)
{
    const struct muster_service_config *c;
    bool is_used = false;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++) {
        const bool has_program = c->run.word[0] || c->image.name; /* shared keys may have none */
        is_used |= key_of(c) != NULL;
        if (key_of(c) && has_program && !c->leads.output)
            muster_refuse(d, key_of(c)->key_mark,
                          "'after_lease' needs 'daemon', or 'leads' with 'output'");
    }
    if (!is_used)
        return;
    struct muster_property *implied = muster_memory_take(memory, sizeof *implied);
    *implied = muster_service_jobs_within_lease;
    implied->by_default = true;
    muster_service_add_properties(s->config, (const struct muster_property *[]){implied, NULL},
                                  memory);
}
