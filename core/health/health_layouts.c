/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of health that the text of a state has. */
#include "core/health/health_layouts.h"

#include "core/base/base_layouts.h"
#include "core/health/breaker.h"
#include "core/health/fallback.h"
#include "core/health/health.h"
#include "core/health/retry.h"

const struct muster_layout muster_health_layout =
    MUSTER_LAYOUT(struct muster_health,
                  INDEX(struct muster_health, system, MUSTER_SYSTEM_FAILED),
                  KEPT(struct muster_health, failed_components, degraded_components,
                       total_components),
                  INDEX(struct muster_health, circuit, MUSTER_CIRCUIT_OPEN),
                  KEPT(struct muster_health, open_duration),
                  INDEX(struct muster_health, retry, MUSTER_RETRY_CRITICAL),
                  KEPT(struct muster_health, failures_1h),
                  INDEX(struct muster_health, fallback, MUSTER_MODE_SAFE),
                  KEPT(struct muster_health, accuracy_ppm, unknown_components),
                  INDEX(struct muster_health, member_unknown, true));

static const struct muster_layout muster_retry_config_layout =
    MUSTER_LAYOUT(struct muster_retry_config,
                  KEPT(struct muster_retry_config, max_attempts, base, cap, jitter));

const struct muster_layout muster_retry_layout =
    MUSTER_LAYOUT(struct muster_retry, KEPT(struct muster_retry, last),
                  PART(struct muster_retry, cfg, muster_retry_config_layout),
                  PART(struct muster_retry, random, muster_random_layout));

const struct muster_layout muster_breaker_layout =
    MUSTER_LAYOUT(struct muster_breaker, LEFT_OUT(struct muster_breaker, cfg),
                  KEPT(struct muster_breaker, state, failures, successes, probing, ticket, opened,
                       since, until));

const struct muster_layout muster_fallback_layout =
    MUSTER_LAYOUT(struct muster_fallback,
                  KEPT(struct muster_fallback, since, transitions, judged, reported, local, mode,
                       interrupted));
