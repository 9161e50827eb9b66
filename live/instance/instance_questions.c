/* SPDX-License-Identifier: Apache-2.0 */
/* Answers the application's questions, from the same snapshot as the admin API. */
#include "live/instance/instance_inside.h"

#include "live/admin/metrics.h"

#include <string.h>

/* ---- the lease ---- */

/* 0 unless the member leads, as /leader defines that. */
static uint64_t read_epoch(struct muster_instance *m)
{
    if (m->is_closed)
        return 0;
    muster_node_report(muster_live_host_self(m->host), muster_live_clock(), &m->report);
    return admin_why_not_leading(&m->report) ? 0 : m->report.epoch;
}

static void set_lease(struct muster_instance *m, uint64_t epoch)
{
    pthread_mutex_lock(&m->lease_lock);
    m->epoch = epoch;
    m->lease_until = m->report.lease_until;
    pthread_mutex_unlock(&m->lease_lock);
}

void instance_lease_check(struct muster_instance *m)
{
    if (m->epoch != 0)
        set_lease(m, read_epoch(m) == m->epoch ? m->epoch : 0);
}

void instance_lease_publish(struct muster_instance *m)
{
    set_lease(m, read_epoch(m));
}

uint64_t muster_instance_epoch(struct muster_instance *m)
{
    if (instance_is_forked(m) || live_reserve_is_tapped(m->reserve))
        return 0;
    pthread_mutex_lock(&m->lease_lock);
    const uint64_t epoch = m->epoch;
    const muster_time until = m->lease_until;
    pthread_mutex_unlock(&m->lease_lock);
    return epoch != 0 && muster_live_clock() < until ? epoch : 0;
}

/* ---- the rest ---- */

static const struct admin_snapshot *snapshot(struct muster_instance *m)
{
    return m->is_closed ? &m->last : muster_admin_snapshot(m->admin);
}

void instance_status_read(struct muster_instance *m, struct muster_instance_status *ret_status)
{
    const struct muster_node_report *r = &snapshot(m)->report;
    struct muster_instance_status *s = ret_status;
    *s = (struct muster_instance_status){.epoch = r->epoch,
                                         .leads = !m->is_closed && !admin_why_not_leading(r),
                                         .mode = muster_mode_text(r->recovery.mode),
                                         .is_paused = r->standing.paused,
                                         .is_dry_run = r->recovery.dry_run,
                                         .not_ready = admin_why_not_ready(r),
                                         .has_stopped = m->is_closed};
    if (m->has_run_short)
        s->not_ready = INSTANCE_NO_MEMORY;
    memcpy(s->node, r->members[r->index].name, sizeof s->node);
    memcpy(s->leader, r->leader, sizeof s->leader);
    if (r->recovery.phase_count > 0)
        memcpy(s->phase, r->recovery.phases[r->recovery.phase], sizeof s->phase);
}

void muster_instance_status(struct muster_instance *m, struct muster_instance_status *ret_status)
{
    if (instance_is_forked(m)) {
        *ret_status = (struct muster_instance_status){
            .mode = muster_mode_text(MUSTER_MODE_UNKNOWN), .not_ready = INSTANCE_FORKED,
            .has_stopped = true};
        return;
    }
    pthread_mutex_lock(&m->lock);
    instance_status_read(m, ret_status);
    pthread_mutex_unlock(&m->lock);
}

uint32_t muster_instance_nodes(struct muster_instance *m, struct muster_instance_node *ret_nodes,
                               uint32_t room)
{
    if (instance_is_forked(m))
        return 0;
    pthread_mutex_lock(&m->lock);
    const struct admin_snapshot *s = snapshot(m);
    const uint32_t count = s->report.member_count;
    for (uint32_t i = 0; i < count && i < room; i++) {
        const struct muster_member_report *one = &s->report.members[i];
        ret_nodes[i] = (struct muster_instance_node){
            .liveness = admin_liveness_text(one->liveness),
            .leads = strcmp(one->name, s->report.leader) == 0,
            .is_voter = one->is_voter,
            .has_health = s->has_health && one->is_fresh && !one->is_unchecked,
            .score_ppm = one->score_ppm};
        memcpy(ret_nodes[i].name, one->name, sizeof one->name);
        if (one->phase < s->report.recovery.phase_count)
            memcpy(ret_nodes[i].phase, s->report.recovery.phases[one->phase],
                   sizeof ret_nodes[i].phase);
    }
    pthread_mutex_unlock(&m->lock);
    return count;
}

void muster_instance_consensus(struct muster_instance *m,
                               struct muster_instance_consensus *ret_consensus)
{
    if (instance_is_forked(m)) {
        *ret_consensus = (struct muster_instance_consensus){"none", "UNKNOWN", "UNKNOWN"};
        return;
    }
    pthread_mutex_lock(&m->lock);
    const struct muster_vote_report *v = &snapshot(m)->report.votes;
    *ret_consensus = (struct muster_instance_consensus){.outcome = admin_outcome_text(v->outcome),
                                                        .circuit = muster_circuit_text(v->circuit),
                                                        .mode = muster_mode_text(v->mode),
                                                        .voting = v->voting,
                                                        .needed = v->needed,
                                                        .agreement_ppm = v->strength_ppm};
    pthread_mutex_unlock(&m->lock);
}

char *muster_instance_metrics(struct muster_instance *m)
{
    if (instance_is_forked(m))
        return strdup("");
    pthread_mutex_lock(&m->lock);
    char *text = admin_metrics_text(snapshot(m), NULL);
    pthread_mutex_unlock(&m->lock);
    return text;
}
