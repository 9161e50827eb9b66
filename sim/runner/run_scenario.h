/* SPDX-License-Identifier: Apache-2.0 */
/* Runs one seed of a scenario, with its trace and a second run for comparison. */
#ifndef MUSTER_SIM_RUNNER_RUNNER_H
#define MUSTER_SIM_RUNNER_RUNNER_H

#include "sim/coverage/coverage.h"
#include "sim/judge/input_rules.h"
#include "sim/os/outcome.h"
#include "sim/run/run_order.h"
#include "sim/runner/divergence.h"
#include "sim/trace/trace.h"

/* The result of a run. Without pointers, because workers send it through a pipe. */
struct muster_run_result {
    uint32_t scenario; /* index in the suite */
    int32_t code;      /* enum muster_report_code */
    enum muster_unjudged unjudged; /* if set, the code is no verdict */
    uint64_t seed;
    uint64_t hash, events;
    muster_dur simulated, wall;
    muster_dur worker_cpu; /* used by the worker so far; set by muster_jobs_run */
    enum muster_failure_cause cause;
    bool expected_failure, timed;
    bool exercised; /* any property */
    bool cannot_start; /* as in the verdict */
    bool hung; /* the run hangs, and other seeds probably would, too */
    uint32_t unreached; /* see muster_unreached */
    uint32_t line, column;
    muster_time failed_at;
    uint64_t failed_record;
    struct muster_numbers numbers;
    struct muster_mistakes mistakes;
    char property[64];
    char identity[MUSTER_IDENTITY_SIZE];
    struct muster_evidence evidence;
    char text[512]; /* the message, which is only printed */
    char file[256];
    char trace[512];                         /* path of the trace, if one was written */
    char difference[MUSTER_DIFFERENCE_SIZE]; /* both records where two runs of one seed differ */
};

/* An input that does not fail has passed, or was not judged. */
static inline bool muster_run_result_fails(const struct muster_run_result *result)
{
    return result->code != MUSTER_REPORT_PASSED && !result->unjudged;
}

/* Record a failure, without evidence. The more serious of two codes is kept, the last cause,
 * property and text. */
void muster_run_result_fail(struct muster_run_result *result, enum muster_failure_cause cause,
                            const char *property, const char *text);
/* Copy the verdict of a run. */
void muster_run_result_set(struct muster_run_result *result, const struct muster_verdict *v);

#define MUSTER_RUNNER_ARENA ((size_t)256 << 20)

struct muster_runner {
    struct muster_arena first, second; /* at different addresses, which must not matter */
    struct muster_shared_start *start; /* of the first run, in place of `first`; may be null */
    bool check_all;                    /* run every seed twice, not only every 20th */
    bool check_none;                   /* run none twice, even if it fails */
    bool checks_only_failures;         /* run no seed twice that passes */
    uint64_t known_hash;               /* of an earlier run; one that agrees is not repeated */
    bool keeps_passes;                 /* cache the trace of a second run even if it passes */
    bool may_crash;                    /* so write each record of a trace at once */
    uint64_t trace_limit;              /* in bytes; 0: the usual one */
    enum muster_purpose purpose;       /* of first runs */
    bool compact;                      /* traces are written compact */
    struct muster_coverage *coverage;  /* receives the coverage of all runs; may be null */
    struct muster_check_tally *tally;  /* receives what all runs exercise; may be null */
    struct census *usual;              /* as in the order of each run; may be null */
    uint8_t shortcuts;                 /* likewise, for the second of two runs */
    struct muster_run_log log;         /* of a first run that is to be compared with a second */
    /* Sees the records of a first run, unless nothing else needs them, as in most seeds of a model.
     * May be null. */
    muster_record_sink watch;
    bool is_watched; /* it sees them in any case */
    void *watch_cookie;
    /* Gets watch_cookie and a failure, before any second run. May be null. */
    void (*on_failure)(void *cookie, const struct muster_run_result *result);
};

/* Map the arenas, except a first one that is set. False if there is not enough memory. */
bool muster_runner_open(struct muster_runner *r);

/* Run a seed. trace: path for the trace, or null. Overwrites *result except `scenario`. */
void muster_runner_run(struct muster_runner *r, const struct muster_scenario *s, uint64_t seed,
                       const char *trace, struct muster_run_result *result);

/* Write the trace of a run that has given *result. It is simulated again unless that is cached. */
void muster_runner_trace(struct muster_runner *r, const struct muster_scenario *s, const char *path,
                         struct muster_run_result *result);

/* Run a seed once without comparison. This resets the arena; false if that is too small. */
bool muster_runner_once(struct muster_arena *a, const struct muster_scenario *s, uint64_t seed,
                        muster_record_sink sink, void *cookie, struct muster_verdict *verdict);

/* Execute an order under the watchdog, and put its verdict into *result as well. Returns the
 * finished world; null, with a failure in *result, if the arena is too small. */
const struct muster_world *muster_run_seed(const struct muster_run_order *order,
                                           struct muster_verdict *verdict,
                                           struct muster_run_result *result);

/* Run a seed a second time, in other memory. r->log has the records of the first run, *result its
 * verdict. If the two differ, the result becomes a failure that shows where. The trace of a failure
 * is cached. */
void muster_runner_repeat(struct muster_runner *r, const struct muster_scenario *s, uint64_t seed,
                          struct muster_run_result *result);

/* Whether every failure is repeated so, because real programs may depend on more than the seed. */
bool muster_runner_confirms(const struct muster_scenario *s);

/* Whether a seed is repeated so even if it passes: 1, 21, … of a model, and 20, 40, … of real
 * programs. */
bool muster_runner_is_due(const struct muster_scenario *s, uint64_t seed);

/* The machine's monotonic clock in ns, for measuring speed. */
muster_time muster_runner_now(void);

#endif
