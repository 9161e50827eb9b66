/* SPDX-License-Identifier: Apache-2.0 */
/* The blast radius: how many members may be under recovery at once, so that the cure does not
 * become the outage. The rule that asks for it is check_blast_radius in rules.c.
 *
 * Three bounds stop a recovery from starting. None of them touches a recovery that runs.
 *   storm  too few members are healthy: nothing starts. As minHealthy in medik8s' NodeHealthCheck.
 *   share  at most a share of the targets is under recovery, but always one may be. As in Envoy's
 *          outlier detection (max_ejection_percent).
 *   zone   at most zones_max zones have targets under recovery.
 * A second recovery of a target that is already under recovery adds nothing to share and zone.
 *
 * A storm blocks until an operator acknowledges it, even after it is over. With each count of the
 * healthy members, and with an acknowledgement, its state changes (=: it stays):
 *
 *   state          too few healthy     enough healthy           acknowledged
 *   NONE           ON                  =                        =
 *   ON             =                   OVER                     ACKNOWLEDGED (if counted yet)
 *   OVER           ON                  =; NONE after a while    NONE
 *   ACKNOWLEDGED   =; ON when fewer    NONE                     =
 *                  than acknowledged
 *
 * ON and OVER block. "After a while" needs clear_after: enough members were healthy in every count
 * for so long. Only a count ends a storm, never time alone, because a member that does not count
 * does not know. After an acknowledgement recoveries start though too few members are healthy; if
 * still fewer become healthy, that is a new storm.
 *
 * Each member counts for itself, but an operator tells the leader alone. So a new leader goes by
 * what the last one has written of the storm, for all that had happened by then.
 *
 * Nothing starts before the first count. Time is the lease clock.
 */
#ifndef MUSTER_CORE_RECOVERY_BLAST_RADIUS_H
#define MUSTER_CORE_RECOVERY_BLAST_RADIUS_H

#include "core/config.h"

/* The greater of healthy_min and healthy_min_ppm counts. */
struct muster_blast_config {
    uint32_t share_ppm;       /* of the targets, rounded down, at least one: 10 %; ..MUSTER_PPM */
    uint32_t healthy_min;     /* members: 0, which is no such bound; ..number of targets */
    uint32_t healthy_min_ppm; /* of the members, rounded up: 51 %; ..MUSTER_PPM */
    uint32_t zones_max;       /* 1; 0: any number */
    muster_dur clear_after;   /* 0: only an acknowledgement clears; ..MUSTER_INTEGER_MAX ns */
};

enum muster_storm {
    MUSTER_STORM_NONE,
    MUSTER_STORM_ON,
    MUSTER_STORM_OVER,
    MUSTER_STORM_ACKNOWLEDGED,
};

/* The bound that stops a recovery, in the order in which they are checked. */
enum muster_blast_rule {
    MUSTER_BLAST_FREE,    /* nothing stops it */
    MUSTER_BLAST_UNSEEN,  /* the healthy members have not been counted yet */
    MUSTER_BLAST_STORM,   /* too few are healthy */
    MUSTER_BLAST_BLOCKED, /* enough are healthy again, the block stays */
    MUSTER_BLAST_SHARE,
    MUSTER_BLAST_ZONE,
};

struct muster_blast_answer {
    enum muster_blast_rule rule;
    muster_time until; /* BLOCKED with clear_after: a count from then on may clear it; else 0 */
};

/* Plain data, written by blast_radius.c alone. Queries and tests read the fields. */
struct muster_blast {
    struct muster_blast_config cfg;
    uint32_t count;   /* of targets, which are the members */
    bool seen;        /* healthy has been counted */
    uint32_t healthy; /* members, at the last count */
    enum muster_storm storm;
    uint32_t acknowledged;                /* ACKNOWLEDGED: the count that it covers */
    muster_time calm_since;               /* OVER: the first count that was enough */
    uint32_t fewest;                      /* ON, OVER: the lowest count since the block began */
    muster_time fell_at;                  /* the last count that was too low, and had fallen */
    uint8_t zone[MUSTER_MEMBERS_MAX];     /* by target */
    uint32_t running[MUSTER_MEMBERS_MAX]; /* recoveries, by target */
};

void muster_blast_defaults(struct muster_blast_config *cfg);
/* The first field whose value is out of its range for so many targets; null when all are well. */
const char *muster_blast_check(const struct muster_blast_config *cfg, uint32_t count);

/* Nothing seen, nothing running. cfg is copied; muster_blast_check has found nothing, and count is
 * 1..MUSTER_MEMBERS_MAX (asserted). zone: by target, copied; null: all in one zone, so that zones
 * stop nothing. */
void muster_blast_init(struct muster_blast *b, const struct muster_blast_config *cfg,
                       uint32_t count, const uint8_t *zone);

/* Count: so many members, at most `count` (asserted), are healthy. A member of which nothing is
 * known is not. */
void muster_blast_see(struct muster_blast *b, muster_time now, uint32_t healthy);
/* An operator acknowledges the storm. False: there is no block, or no member has been counted yet,
 * so that nobody knows what would be acknowledged. */
bool muster_blast_acknowledge(struct muster_blast *b);
/* Lift the own block if the last leader's fields storm and acknowledged cover it: they were read
 * at `read_at`, after the count last fell, or they acknowledge all counts of this block. */
void muster_blast_yield(struct muster_blast *b, muster_time now, uint64_t storm,
                        uint64_t acknowledged, muster_time read_at);
/* Take over the fields storm and acknowledged of another leader, or of an earlier life. The
 * stricter state counts; numbers that make no sense are a block. For a block that comes in,
 * clear_after begins anew. */
void muster_blast_inherit(struct muster_blast *b, muster_time now, uint64_t storm,
                          uint64_t acknowledged);

/* The bound that stops a recovery of this target now. */
struct muster_blast_answer muster_blast_ask(const struct muster_blast *b, muster_time now,
                                            uint32_t target);
/* A recovery of this target has started. */
void muster_blast_begin(struct muster_blast *b, uint32_t target);
/* A recovery of this target has ended; it had started (asserted). */
void muster_blast_end(struct muster_blast *b, uint32_t target);

/* How many targets may be under recovery at once, and how many members have to be healthy. */
uint32_t muster_blast_allowed(const struct muster_blast *b);
uint32_t muster_blast_needed(const struct muster_blast *b);

#endif
