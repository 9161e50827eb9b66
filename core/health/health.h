/* SPDX-License-Identifier: Apache-2.0 */
/* A health sample, its text form, its score.
 *
 * The text is one line of tokens, in any order, separated by blanks:
 *   system=HEALTHY|DEGRADED|FAILED|UNKNOWN failed=N degraded=N total=N
 *   circuit=CLOSED|OPEN|HALF_OPEN|UNKNOWN open_s=N
 *   retry=STABLE|ELEVATED|CRITICAL|UNKNOWN failures_1h=N
 *   fallback=PRIMARY|HEURISTIC|SAFE accuracy_ppm=N component.NAME=STATUS
 *   number.NAME=N (for a policy: recovery/policy_numbers.h)
 *   anomalies=? (the source lists anomalies with values that are not understood)
 * A value that is missing is UNKNOWN, as one that says so. So is a value that the text gives and
 * that is none of these; then the whole member is unknown, because nobody knows what its source
 * meant. An unknown member is never healthy. Health sources speak JSON; live/health/health_json.c
 * turns it into this text.
 */
#ifndef MUSTER_CORE_HEALTH_HEALTH_H
#define MUSTER_CORE_HEALTH_HEALTH_H

#include "core/types.h"

#ifdef __cplusplus
extern "C" {
#endif

enum muster_system_status {
    MUSTER_SYSTEM_UNKNOWN,
    MUSTER_SYSTEM_HEALTHY,
    MUSTER_SYSTEM_DEGRADED,
    MUSTER_SYSTEM_FAILED
};
enum muster_circuit_state {
    MUSTER_CIRCUIT_UNKNOWN,
    MUSTER_CIRCUIT_CLOSED,
    MUSTER_CIRCUIT_HALF_OPEN,
    MUSTER_CIRCUIT_OPEN
};
enum muster_retry_state {
    MUSTER_RETRY_UNKNOWN,
    MUSTER_RETRY_STABLE,
    MUSTER_RETRY_ELEVATED,
    MUSTER_RETRY_CRITICAL
};
enum muster_fallback_mode {
    MUSTER_MODE_UNKNOWN,
    MUSTER_MODE_PRIMARY,
    MUSTER_MODE_HEURISTIC,
    MUSTER_MODE_SAFE
};
enum muster_health_class { MUSTER_HEALTH_FAILED, MUSTER_HEALTH_DEGRADED, MUSTER_HEALTH_HEALTHY };

#define MUSTER_COUNT_UNKNOWN UINT64_MAX /* a number that was not reported */

struct muster_health {
    enum muster_system_status system;
    uint64_t failed_components, degraded_components, total_components;
    enum muster_circuit_state circuit;
    muster_dur open_duration; /* MUSTER_NEVER when not reported */
    enum muster_retry_state retry;
    uint64_t failures_1h;
    enum muster_fallback_mode fallback;
    uint64_t accuracy_ppm;
    uint64_t unknown_components; /* `component.` tokens without a status: each of them may have
                                    failed, too */
    /* The source gave a value that is not understood, or calls the whole system UNKNOWN. */
    bool member_unknown;
};

/* Set every part to unknown. */
void muster_health_unknown(struct muster_health *h);
/* Parse a text; any bytes give a sample. Without failed, degraded and total the `component.` tokens
 * are counted. Without retry its state follows from failures_1h. The value of a key that is given
 * twice is not understood; an unknown key is ignored. */
void muster_health_parse(struct muster_health *h, struct muster_bytes text);
/* 0.40 system + 0.35 circuit + 0.25 retry, in ppm. An unknown member has at most the score of a
 * member without a sample. A FAILED system has at most 0.4, so that its class is FAILED, too. */
uint32_t muster_health_score(const struct muster_health *h);
/* The number of failed components that the members tell each other; 0 says that the member is
 * healthy. If the system has FAILED, or the member is unknown, and no component is known to have
 * failed, the number is MUSTER_COUNT_UNKNOWN; also if neither system nor components are given. */
uint64_t muster_health_failed(const struct muster_health *h);
enum muster_health_class muster_health_classify(uint32_t score_ppm);

const char *muster_circuit_text(uint64_t state);
const char *muster_mode_text(uint64_t mode);

#ifdef __cplusplus
}
#endif

#endif
