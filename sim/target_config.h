/* SPDX-License-Identifier: Apache-2.0 */
/* How the targets of actions and the user's programs behave in a scenario. Times are in ns. */
#ifndef MUSTER_SIM_TARGET_CONFIG_H
#define MUSTER_SIM_TARGET_CONFIG_H

#include "core/config.h"

#ifdef __cplusplus
extern "C" {
#endif

/* How the programs of `while_leading` and `on_change` behave on a machine. */
struct muster_program_way {
    muster_dur exits_after; /* MUSTER_NEVER: it runs until it is stopped */
    uint32_t code;
    muster_dur stops_in, on_change_takes; /* MUSTER_NEVER: drawn each time */
};
#define MUSTER_PROGRAM_WAY_USUAL                                                                   \
    {                                                                                              \
        MUSTER_NEVER, 1, MUSTER_NEVER, MUSTER_NEVER                                                \
    }

enum muster_target_result { MUSTER_TARGET_SUCCESS, MUSTER_TARGET_FAIL, MUSTER_TARGET_HANG };
/* For which commands a target is busy while it runs one for a leader. */
enum muster_target_busy {
    MUSTER_BUSY_NEVER,
    MUSTER_BUSY_FOR_OTHER_LEADERS,
    MUSTER_BUSY_ALWAYS,
};

/* What becomes of an action when the node that runs it crashes. */
enum muster_target_crash {
    MUSTER_ON_CRASH_CONTINUES,
    MUSTER_ON_CRASH_DIES,
    MUSTER_ON_CRASH_RANDOM,
};

#define MUSTER_HEALS_SUBJECT (UINT32_MAX - 1) /* the member that the action is for */

struct muster_health_state;

struct muster_target_config {
    char name[MUSTER_NAME_MAX + 1];
    char runs[MUSTER_NAME_MAX + 1]; /* the action that this target serves; `default`: all others */
    enum muster_target_result result;
    muster_dur takes;          /* how long an action takes; HANG: for ever, or until `for` ends */
    uint32_t heals;            /* member that a success makes healthy; MUSTER_ANY: none */
    bool fences, deduplicates; /* default true */
    enum muster_target_busy busy;
    uint32_t harms;                      /* 1: an action's subject is FAILED while it runs … */
    muster_dur recovers_in, recovers_by; /* … and afterwards, for a time in this range */
    const struct muster_health_state *sets; /* of the subject, by a success; may be null */
    enum muster_target_crash on_crash;
};

#ifdef __cplusplus
}
#endif

#endif
