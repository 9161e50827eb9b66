/* SPDX-License-Identifier: Apache-2.0 */
/* Traces and findings store a failure under the name of its property. This turns the names of
 * built-in checks back into data, so that no other code depends on them. */
#ifndef MUSTER_SIM_TRACE_STORED_FAILURE_H
#define MUSTER_SIM_TRACE_STORED_FAILURE_H

#include "sim/cause.h"

/* What the message and the records of a failure are about. */
enum muster_failure_subject {
    MUSTER_ABOUT_OTHER,
    MUSTER_ABOUT_LEADERS,
    MUSTER_ABOUT_JOB,
    MUSTER_ABOUT_HISTORY,
    MUSTER_ABOUT_LOST_ITEMS, /* of a history */
};

/* All strings are static. */
struct muster_stored_failure {
    const char *property;
    enum muster_failure_cause cause;
    enum muster_failure_subject subject;
    const char *title; /* for reports; null: the name says it well enough */
    const char *rule;  /* of a check that has no struct muster_property; else null */
};

/* Any other name, and null, give a plain violation. */
struct muster_stored_failure muster_stored_failure_of(const char *property);

#endif
