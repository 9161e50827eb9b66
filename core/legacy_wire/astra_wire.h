/* SPDX-License-Identifier: Apache-2.0 */
/* The legacy wire: keys, JSON and times of the AstraGuard Python package, which muster replaces.
 *
 *   astra:resilience:leader      the leader's id; expires after LOCK_TTL, renewed every
 *                                RENEW_EVERY
 *   astra:resilience:attempt     written by muster alone, beside the lock and with the same TTL:
 *                                the attempt that took the lock
 *   astra:resilience:vote:<id>   {"circuit_breaker_state": "CLOSED", "fallback_mode": "PRIMARY",
 *                                 "health_score": 0.92, "timestamp": "2026-01-01T00:00:00.123"}
 *   astra:health:<id>            a member's health as JSON
 *   astra:resilience:state       a channel: {"instance_id": …, "is_leader": …, "state": {…}, …}
 *
 * A store has only one set of these keys, whatever the cluster's name is. In a Redis Cluster they
 * are in different slots. */
#ifndef MUSTER_CORE_LEGACY_WIRE_ASTRA_WIRE_H
#define MUSTER_CORE_LEGACY_WIRE_ASTRA_WIRE_H

#include "core/coordinator/coordinator.h"

#define MUSTER_ASTRA_LEADER      "astra:resilience:leader"
#define MUSTER_ASTRA_ATTEMPT     "astra:resilience:attempt"
#define MUSTER_ASTRA_VOTE        "astra:resilience:vote:"
#define MUSTER_ASTRA_HEALTH      "astra:health:"
#define MUSTER_ASTRA_STATE       "astra:resilience:state"
#define MUSTER_ASTRA_KEY_MAX     88  /* bytes of any key, with the final 0 */
#define MUSTER_ASTRA_JSON_MAX    352 /* bytes of the JSON that muster writes, with the final 0 */
#define MUSTER_ASTRA_ATTEMPT_MAX 56  /* bytes of an attempt, with the final 0 */
/* The attempt beside a lock that is reserved for a successor. */
#define MUSTER_ASTRA_HANDED "handed"

struct muster_astra_vote {
    enum muster_circuit_state circuit;
    enum muster_fallback_mode mode;
    uint32_t score; /* ppm; 0 if the vote has none */
    uint64_t stamp; /* hash of the timestamp: a new one shows a new vote */
    uint64_t order; /* rises with the timestamp; 0: the timestamp does not begin with a date */
};

/* Parse a vote. A missing or unknown word becomes UNKNOWN. Ignores other keys; the later of two
 * equal keys counts.
 * Errors: MUSTER_E_INVALID if the text is not JSON or longer than MUSTER_JSON_MAX, if a known key
 * has a value of another type, or if there is no timestamp. */
int muster_astra_vote_parse(struct muster_astra_vote *v, struct muster_bytes text);

/* wall: ms since 1970. */
void muster_astra_vote_write(const struct muster_self *self, uint64_t wall, struct muster_text *t);
void muster_astra_health_write(const struct muster_self *self, uint64_t wall,
                               struct muster_text *t);
void muster_astra_state_write(const struct muster_self *self, const char *id, bool leads,
                              uint64_t wall, struct muster_text *t);

/* Parse the reply to TIME, seconds and microseconds as texts, to us since 1970; 0: the clock is
 * beyond all valid epochs. False: the reply has another form. */
bool muster_astra_time_parse(struct muster_bytes reply, uint64_t *ret_time);

/* The scripts of the lock; KEYS leader, attempt. `beside` is the attempt that was read beside the
 * own name; empty: none. If the store has another one, the lock was taken since, and the script
 * leaves it alone.
 *
 *   TAKE     ARGV id, beside, ttl ms, attempt. Returns the store's TIME, or the id of the owner.
 *            Also takes a lock that has the own id: it is left from an earlier life or a late
 *            command.
 *   RENEW    ARGV id, beside, ttl ms. Returns 1, or 0 if it is not that lock.
 *   RELEASE  ARGV id, beside, ttl ms, successor. Returns 1, or 0 likewise. With an empty successor
 *            it deletes the lock. Else it gives the lock to the successor for ttl, so that no
 *            other member takes it. */
enum muster_astra_script {
    MUSTER_ASTRA_NOTHING,
    MUSTER_ASTRA_TAKE,
    MUSTER_ASTRA_RENEW,
    MUSTER_ASTRA_RELEASE,
};
const char *muster_astra_script_text(enum muster_astra_script script);

#endif
