/* SPDX-License-Identifier: Apache-2.0 */
/* The health of a witness that has no health source. It runs nothing that could fail, so it is
 * healthy while it is up, and has no opinion on the circuit or the mode. The daemon and the
 * simulator both answer its requests for a sample with this text (health.h). */
#ifndef MUSTER_CORE_HEALTH_WITNESS_HEALTH_H
#define MUSTER_CORE_HEALTH_WITNESS_HEALTH_H

#define MUSTER_WITNESS_HEALTH       "system=HEALTHY failed=0"
#define MUSTER_WITNESS_HEALTH_SCORE 700000 /* its muster_health_score */

#endif
