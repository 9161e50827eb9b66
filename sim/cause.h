/* SPDX-License-Identifier: Apache-2.0 */
/* Why a run failed. The cause is set where the failure arises. Code branches on it, and never on
 * the name of a property, which users choose. */
#ifndef MUSTER_SIM_CAUSE_H
#define MUSTER_SIM_CAUSE_H

#include <stdbool.h>

#ifdef __cplusplus
extern "C" {
#endif

enum muster_failure_cause {
    MUSTER_CAUSE_NONE,         /* the run passed */
    MUSTER_CAUSE_VIOLATION,    /* of a safety property */
    MUSTER_CAUSE_UNMET,        /* a liveness property, or a warning under --strict */
    MUSTER_CAUSE_EXPECTATION,  /* an entry of `expect` */
    MUSTER_CAUSE_SCRIPT_ERROR, /* in Lua */
    MUSTER_CAUSE_CRASH,        /* the code under test ended the process that simulates it */
    MUSTER_CAUSE_EVENTS_MAX,
    MUSTER_CAUSE_UNEXERCISED,  /* a check had nothing to judge */
    MUSTER_CAUSE_TIMELINE,     /* an entry could not be carried out */
    MUSTER_CAUSE_NO_FAILURE,   /* although `expect_failure` demands one */
    MUSTER_CAUSE_LIMIT,        /* of the simulator */
    MUSTER_CAUSE_DIVERGED,     /* two runs of one seed differ */
    MUSTER_CAUSE_INVALID,      /* the scenario does not load */
    MUSTER_CAUSE_IO,           /* an output cannot be written */
    MUSTER_CAUSE_MEMORY,       /* the simulation does not fit into its arena */
    MUSTER_CAUSE_MACHINE,      /* the host lacks something, such as disk space */
    MUSTER_CAUSE_SUPERVISOR,   /* it cannot simulate what a program does */
    MUSTER_CAUSE_INTERNAL,     /* any other run without a verdict */
};

struct muster_cause_traits {
    int code;            /* the exit code */
    const char *outcome; /* in reports, such as "script_error"; null: the exit code says it all */
    const char *note;    /* follows the property, such as " (script error)"; may be empty */
    bool is_bug;         /* it says something about the code under test, so it can be shrunk */
    bool is_slow;        /* such a run may take very long, so it is not repeated */
};

struct muster_cause_traits muster_cause_traits(enum muster_failure_cause cause);

/* Whether a check has failed, as opposed to an error, which reports mark as such. */
static inline bool muster_cause_is_failed_check(enum muster_failure_cause cause)
{
    const struct muster_cause_traits traits = muster_cause_traits(cause);
    return traits.outcome && !traits.note[0];
}

/* An identity tells a failure from others of its property, and has no values that vary from run to
 * run: the failed tests with their assertions' places, or a history's kind of anomaly. The evidence
 * stands in for an empty identity, and adds to one that ends in MUSTER_IDENTITY_PARTIAL. */
#define MUSTER_IDENTITY_SIZE    1024
#define MUSTER_IDENTITY_PARTIAL "; see the message"

#ifdef __cplusplus
}
#endif

#endif
