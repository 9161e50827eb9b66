/* SPDX-License-Identifier: Apache-2.0 */
/* What a health source reports, or a change to it, and its text form (core/health/health.h). */
#ifndef MUSTER_SIM_WORLD_MACHINES_HEALTH_STATE_H
#define MUSTER_SIM_WORLD_MACHINES_HEALTH_STATE_H

#include "sim/scenario.h"

#define HEALTH_COMPONENTS_MAX 8
#define HEALTH_NUMBERS_MAX    8
#define HEALTH_UNCHANGED      UINT64_MAX       /* in a change: it keeps its value */
#define HEALTH_ABSENT         (UINT64_MAX - 1) /* it is not reported, or is derived from others */

enum { HEALTH_IS_DEGRADED = 1, HEALTH_IS_FAILED = 2 }; /* indexes of muster_system_words */

enum health_parameter {
    HEALTH_SYSTEM,
    HEALTH_FAILED,
    HEALTH_DEGRADED,
    HEALTH_TOTAL,
    HEALTH_CIRCUIT,
    HEALTH_OPEN, /* a duration */
    HEALTH_RETRY,
    HEALTH_FAILURES,
    HEALTH_FALLBACK,
    HEALTH_ACCURACY,
    HEALTH_COMPONENT, /* one for each name */
    HEALTH_NUMBER,    /* likewise */
};

struct muster_health_state {
    uint64_t value[HEALTH_COMPONENT];
    struct {
        const char *name;
        uint64_t status;
    } component[HEALTH_COMPONENTS_MAX];
    uint32_t components;
    bool resets; /* in a change: all earlier components are removed */
    /* Named numbers are measurements, not illnesses: neither a reset nor a cure changes them. */
    struct {
        const char *name;
        uint64_t value; /* may be HEALTH_ABSENT */
    } number[HEALTH_NUMBERS_MAX];
    uint32_t numbers;
    struct muster_mark numbers_mark; /* in a change */
};

extern const struct muster_health_state muster_healthy_state;
/* The names of values; null-terminated. */
extern const char *const muster_system_words[],
    *const muster_circuit_words[], *const muster_retry_words[], *const muster_fallback_words[];

/* Set a component's status, or remove it with HEALTH_ABSENT. The name is borrowed. False if there
 * are too many. */
bool health_state_put(struct muster_health_state *s, const char *name, uint64_t status);
/* Set a named number. The name is borrowed. False if there are too many. */
bool health_state_put_number(struct muster_health_state *s, const char *name, uint64_t value);
/* Write a state without HEALTH_UNCHANGED values. False if it does not fit. */
bool health_state_write(const struct muster_health_state *s, char text[MUSTER_HEALTH_TEXT_MAX]);

#endif
