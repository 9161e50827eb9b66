/* SPDX-License-Identifier: Apache-2.0 */
/* Every number on which a verdict depends. Times are virtual. */
#ifndef MUSTER_SIM_JUDGE_THRESHOLDS_H
#define MUSTER_SIM_JUDGE_THRESHOLDS_H

#include "sim/world/observe/requests.h"

constexpr muster_dur MINUTE = 60 * MUSTER_SECOND;

/* ---- The wait for recovery (recovery/recovery_wait.h) ---- */

constexpr muster_dur WAIT_STEP = 100 * MUSTER_MILLISECOND;
constexpr muster_dur RECOVERY_TIME = 10 * MINUTE; /* holds and leases often last five or ten */
/* For what is no evidence of a bug, such as a blocking read; or so many times `duration`. */
constexpr muster_dur PATIENCE = 2 * MINUTE;
constexpr int PATIENCE_FACTOR = 4;
constexpr int SHORT_DIVISOR = 12; /* of that, for each wait with MUSTER_SHORT_WAITS */
constexpr muster_dur TRIAL_WAIT = 30 * MUSTER_SECOND; /* in a trial of the checks */
constexpr muster_dur CONDITION_PAUSE = MUSTER_SECOND; /* each test of one copies a Lua state */
constexpr muster_dur QUIET_MIN = MUSTER_SECOND; /* a new program has had no time to fail */
/* A link that is at least this bad counts as broken. */
constexpr int BROKEN_LOSS_PPM = MUSTER_PPM / 2;
constexpr muster_dur BROKEN_LATENCY = 500 * MUSTER_MILLISECOND;
/* Each attempt of a final check costs real time, so pauses grow with the time already spent. */
constexpr muster_dur CHECK_PAUSE_MIN = 500 * MUSTER_MILLISECOND;
constexpr int CHECK_PAUSE_FACTOR = 2; /* a minute then has seven attempts */
constexpr muster_dur FINALS_INTERVAL = 30 * MUSTER_SECOND; /* while `recovers_when` is unmet */
constexpr int FAILED_READS = 8;                   /* fewer may all have gone to an absent node */
constexpr muster_dur COOLDOWN_LONG = 10 * MINUTE; /* twice musterd's default */
constexpr muster_dur COOLDOWN_MAX = 60 * MINUTE;  /* with a longer one, an operator must act */

/* ---- Readiness (programs/readiness.h) ---- */

/* Where faults excuse a node, it gets a warning after twice its first start and this much more. */
constexpr muster_dur RESTART_SUSPECT = MUSTER_SECOND;
constexpr muster_dur STARTUP_TIME = 500 * MUSTER_MILLISECOND; /* of a program without `ready` */
/* From the report of an uncaught error to the exit that it causes (programs/uncaught_errors.h). */
constexpr muster_dur EXIT_DELAY_MAX = MUSTER_SECOND;

/* ---- Requests (recovery/request_wait.h) ---- */

constexpr int LOAD_REQUESTS_MIN = 10; /* before the faults; fewer may fail by chance */
/* So many answers in a row end a doubt: */
constexpr int STREAK_AFTER_OUTAGE = 4;   /* if none has failed since the first */
constexpr int STREAK_AFTER_RELAPSE = 12; /* else more than this, plus twice the longest gap */
constexpr int STREAK_MAX = 40;         /* by chance, one broken key in eight allows 0.5% of these */
constexpr int STREAK_AFTER_STORM = 24; /* by chance, a success rate of 70% allows 0.02% of these */
constexpr int STREAK_UNDER_LOAD = 20;  /* plus the failures, which come in blocks there */

constexpr int EVIDENCE_MIN = 12; /* requests after the last fault, if the load sends them soon */
constexpr int SAMPLE_SIZE = 48;  /* tells 25% from 75% by four standard errors */
constexpr int CONTROL_MAX = 400; /* requests */
constexpr int UNSENT_AFTER = 32; /* operations of other functions: the generator has dropped one */
constexpr int LIGHT_ROUND = 8;   /* operations at most, to stay below a rate limit */
constexpr int COMPARED_MIN = 16; /* requests, to tell that as many fail as before the faults */
constexpr int STRAYS_MAX = 4;    /* failures that a rate limit may put into a light sample */
/* Failures on each node: */
constexpr int ROUND_FAILURES = 2;   /* end a round before the deadline */
constexpr int SAMPLE_FAILURES = 10; /* in a row end a later one, as at a rate limit */
constexpr int STOPPED_AFTER = 3 * SAMPLE_FAILURES; /* in a row, and so for two minutes */

constexpr muster_dur ROUND_PAUSE_MAX = MINUTE; /* keeps usual sessions alive */
constexpr muster_dur SHIFTING_STEP = 37082 * MUSTER_MILLISECOND; /* a minute's golden section */
constexpr muster_dur CONTROL_TIME = 30 * MINUTE;
constexpr muster_dur STORM_END_MIN = 30 * MUSTER_SECOND; /* a storm ends this soon after its load */
constexpr muster_dur STORM_SIGN_MIN = 2 * MUSTER_SECOND; /* of a load, to have enough requests */
constexpr muster_dur STORM_LENGTH = MINUTE; /* of the full load before its sample, at least */
constexpr int STORM_SHORT_DIVISOR = 6;      /* of that, with MUSTER_SHORT_WAITS */
/* Gaps in the success rate: one that raises a doubt, and violations where the control has failures
 * too. Under a full load, failures come in blocks. */
constexpr struct request_gap DOUBTFUL_GAP = {80, 1};
constexpr struct request_gap SMALL_GAP = {90, 4};
constexpr struct request_gap LARGE_GAP = {70, 4};

/* ---- Busy programs (recovery/flood_guard.h, programs/loop_rules.c) ---- */

/* A few CPU seconds. A program that is idle in the baseline may be this busy in an outage. */
constexpr uint64_t WORK_FIRST_CHECK = 1 << 18;
/* Catching up after a fault takes a few times the usual work, but only for part of a run. */
constexpr int WORK_FACTOR = 8;
/* Stopping a run that waits for recovery fails the search, so such a run may do more. */
constexpr uint64_t WORK_IN_WAIT_MIN = 4 * WORK_FIRST_CHECK;
constexpr muster_dur LOOP_ONSET = 2 * MUSTER_SECOND; /* a busy thread shows only after a second */

/* ---- All runs of a command (all_runs/check_rows.h) ---- */

constexpr int ALWAYS_MIN = 10;     /* fewer runs may all fail by chance */
constexpr int OPERATIONS_MIN = 10; /* in a history */

/* ---- Lasting damage (programs/damage_signs.h) ---- */

constexpr muster_dur FLOOD_WAIT = 2 * MINUTE; /* a flood does its harm even if it ends later */
constexpr muster_dur THREAD_AGE = MINUTE;     /* a younger thread may serve a single task */
constexpr muster_dur SILENCE_MIN = MUSTER_SECOND; /* a shorter one raises no suspicion */
constexpr muster_dur PERIOD_MAX = 200 * MUSTER_SECOND; /* of what is regular */
constexpr int STOPPED_DIVISOR = 10; /* of a node's calls; shrunken pools have kept a quarter */
constexpr muster_dur TRACES_END = 15 * MUSTER_SECOND;   /* without a trace, and four of its gaps */
constexpr int FLOOD_MIN = 20;     /* calls in a window */
constexpr int FLOOD_FACTOR = 50;  /* correct programs have reached 12, and known floods 128 */
constexpr int FLOOD_SUSPECT = 10; /* times the rate before the faults, which includes start-up */

#endif
