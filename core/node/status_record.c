/* SPDX-License-Identifier: Apache-2.0 */
/* A member's published status: see status_record.h. */
#include "core/node/status_record.h"

#include "core/health/health_layouts.h"

const struct muster_layout muster_status_head_layout =
    MUSTER_LAYOUT(struct muster_status_head,
                  KEPT(struct muster_status_head, life, sequence, policy, policy_version,
                       policy_settings, policy_labels, sampled_at, acked, acked_at),
                  INDEX(struct muster_status_head, heartbeat_every, MUSTER_INTEGER_MAX));

static const struct muster_layout muster_active_anomaly_layout =
    MUSTER_LAYOUT(struct muster_active_anomaly,
                  KEPT(struct muster_active_anomaly, type, metadata, severity_ppm, confidence_ppm,
                       recurrence, active_for, reported_ago, report_id, occurrence_id));

const struct muster_layout muster_member_status_layout =
    MUSTER_LAYOUT(struct muster_member_status, KEPT(struct muster_member_status, status_for),
                  KEPT(struct muster_member_status, numbers),
                  LEFT_OUT(struct muster_member_status, published_ago),
                  INDEX(struct muster_member_status, status, MUSTER_IS_SILENT),
                  INDEX(struct muster_member_status, anomaly_count, MUSTER_ANOMALIES_MAX),
                  PART(struct muster_member_status, health, muster_health_layout),
                  PART(struct muster_member_status, anomaly, muster_active_anomaly_layout));

static struct muster_state parts_of(struct muster_status_head *head,
                                    struct muster_member_status *status)
{
    struct muster_state parts = {0};
    muster_state_add(&parts, "head", &muster_status_head_layout, head, 1);
    muster_state_add(&parts, "status", &muster_member_status_layout, status, 1);
    return parts;
}

void muster_status_write(struct muster_status_head *head, struct muster_member_status *status,
                         struct muster_text *t)
{
    const struct muster_state parts = parts_of(head, status);
    muster_state_write(&parts, t);
}

static bool is_share(uint32_t ppm)
{
    return ppm <= MUSTER_PPM || ppm == MUSTER_NOT_REPORTED;
}

/* Its strings reach the history and actions, so they get the same checks as an own report. */
static bool is_valid(const struct muster_active_anomaly *a)
{
    return muster_anomaly_is_type(muster_text_bytes(a->type)) &&
           (!a->metadata[0] || muster_anomaly_is_metadata(muster_text_bytes(a->metadata))) &&
           is_share(a->severity_ppm) && is_share(a->confidence_ppm) && a->report_id != 0;
}

bool muster_status_parse(struct muster_bytes text, struct muster_status_head *ret_head,
                         struct muster_member_status *ret_status)
{
    char wrong_word[1];
    const struct muster_state parts = parts_of(ret_head, ret_status);
    ret_status->published_ago = MUSTER_NEVER;
    if (muster_state_read(&parts, text, wrong_word, sizeof wrong_word))
        return false;
    for (uint32_t i = 0; i < ret_status->anomaly_count; i++)
        if (!is_valid(&ret_status->anomaly[i]))
            return false;
    return ret_head->sequence > 0;
}

void muster_status_age(struct muster_member_status *s, muster_dur passed, muster_dur lifetime)
{
    uint32_t kept = 0;
    s->status_for = muster_time_add(s->status_for, passed);
    for (uint32_t i = 0; i < s->anomaly_count; i++) {
        struct muster_active_anomaly a = s->anomaly[i];
        memset(&s->anomaly[i], 0, sizeof a);
        a.active_for = muster_time_add(a.active_for, passed);
        a.reported_ago = muster_time_add(a.reported_ago, passed);
        if (a.reported_ago < lifetime)
            s->anomaly[kept++] = a;
    }
    s->anomaly_count = kept;
}

struct muster_active_anomaly *muster_status_anomaly(struct muster_member_status *s,
                                                    struct muster_bytes type)
{
    struct muster_active_anomaly *place = s->anomaly;
    assert(muster_anomaly_is_type(type));
    for (struct muster_active_anomaly *a = s->anomaly; a < s->anomaly + s->anomaly_count; a++) {
        if (muster_text_equal(type, a->type))
            return a;
        place = a->reported_ago > place->reported_ago ? a : place;
    }
    if (s->anomaly_count < MUSTER_ANOMALIES_MAX)
        place = &s->anomaly[s->anomaly_count++];
    memset(place, 0, sizeof *place);
    memcpy(place->type, type.at, type.size);
    return place;
}
