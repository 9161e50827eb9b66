/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a health probe at its interval, one at a time, and keeps the resulting sample. Readers of
 * the sample never wait for a probe. */
#ifndef MUSTER_LIVE_HEALTH_PROBE_H
#define MUSTER_LIVE_HEALTH_PROBE_H

#include "live/health/health_sample.h"
#include "live/os/ports.h"

struct muster_health_probe;

/* It starts stopped, and needs a config. The loop calls `probed` after each result. Never null. */
struct muster_health_probe *muster_health_probe_new(uv_loop_t *loop, void (*probed)(void *owner),
                                                    void *owner);
/* Copies the config, but not its command. The sample is kept. */
void muster_health_probe_configure(struct muster_health_probe *p,
                                   const struct muster_live_health_config *config);
/* Start or stop probing. Either forgets the sample and any probe under way. */
void muster_health_probe_run(struct muster_health_probe *p, bool runs);
/* The probe owns it. Null while the first result since the start is awaited. It loses its numbers
 * one interval and one timeout after their probe, as when the daemon has stalled. */
const struct muster_health_sample *muster_health_probe_sample(struct muster_health_probe *p);
/* The loop calls `closed` when the probe under way has been cancelled and *p freed. */
void muster_health_probe_close(struct muster_health_probe *p, void (*closed)(void *owner));

/* False, with a sentence in `why`, if the probe is a command that cannot be run. */
bool muster_health_probe_can_run(const struct muster_live_health_config *config, char *why,
                                 size_t size);

#endif
