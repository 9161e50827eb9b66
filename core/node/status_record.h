/* SPDX-License-Identifier: Apache-2.0 */
/* The record in which a member publishes its health, its active anomalies and its policy.
 *
 * Its text is that of a state (core/base/layout.h), so readers pass over fields that they do not
 * know:  form=1 head{ life=7 sequence=3 … } status{ health{ system=3 … } anomaly.0{ type=… } } */
#ifndef MUSTER_CORE_NODE_STATUS_RECORD_H
#define MUSTER_CORE_NODE_STATUS_RECORD_H

#include "core/anomalies/anomaly_report.h"
#include "core/base/layout.h"

/* Escaping can triple the length of a string. */
#define MUSTER_STATUS_TEXT_MAX                                                                     \
    (1152 + 3 * MUSTER_NUMBERS_TEXT_MAX +                                                          \
     MUSTER_ANOMALIES_MAX * (256 + 3 * (MUSTER_NAME_MAX + MUSTER_METADATA_MAX)))

struct muster_status_head {
    uint64_t life;     /* lower half of the member's incarnation */
    uint64_t sequence; /* rises with every write */
    muster_dur heartbeat_every;
    char policy[MUSTER_NAME_MAX + 1]; /* empty: none */
    uint32_t policy_version;
    uint32_t policy_settings; /* a checksum */
    uint32_t policy_labels;   /* likewise; 0 without labels */
    /* These date the sample (status_exchange.h). Times are on the writer's lease clock. */
    muster_time sampled_at; /* when it asked its health source */
    uint64_t acked;         /* the sequence of its last acknowledged write; 0: none … */
    muster_time acked_at;   /* … and when the acknowledgement came */
};

extern const struct muster_layout muster_status_head_layout, muster_member_status_layout;

/* Append less than MUSTER_STATUS_TEXT_MAX bytes. The structs stay as they are. */
void muster_status_write(struct muster_status_head *head, struct muster_member_status *status,
                         struct muster_text *t);
/* Accepts any bytes. False: they are no valid record, and the results are of no use. */
bool muster_status_parse(struct muster_bytes text, struct muster_status_head *ret_head,
                         struct muster_member_status *ret_status);

/* Add `passed` to all ages, and drop the anomalies whose last report is `lifetime` ago. */
void muster_status_age(struct muster_member_status *s, muster_dur passed, muster_dur lifetime);
/* The entry for a type of anomaly. A new one has report_id 0; if the list is full, it replaces the
 * one that was reported longest ago. */
struct muster_active_anomaly *muster_status_anomaly(struct muster_member_status *s,
                                                    struct muster_bytes type);

#endif
