/* SPDX-License-Identifier: Apache-2.0 */
/* The values under `health` in musterd's config (docs/musterd/health.md). */
#ifndef MUSTER_CONFIG_NODE_HEALTH_OPTIONS_H
#define MUSTER_CONFIG_NODE_HEALTH_OPTIONS_H

#include "core/types.h"

#define MUSTER_PROBE_URL_MAX 1023

enum muster_health_source {
    MUSTER_HEALTH_FROM_FILE,
    MUSTER_HEALTH_FROM_URL,
    MUSTER_HEALTH_FROM_TCP,
    MUSTER_HEALTH_FROM_COMMAND,
    MUSTER_HEALTH_FROM_APPLICATION, /* a callback of the program that embeds the member */
};

static inline bool muster_health_is_probed(enum muster_health_source source)
{
    return source != MUSTER_HEALTH_FROM_FILE && source != MUSTER_HEALTH_FROM_APPLICATION;
}

struct muster_policy;

struct muster_live_health_config {
    enum muster_health_source source;
    muster_dur max_age;                 /* of a file; 0: any. The rest is for probes. */
    char url[MUSTER_PROBE_URL_MAX + 1]; /* for TCP: http://HOST:PORT */
    char *const *command;               /* ends with null; owned by the caller */
    muster_dur interval, timeout;
    uint32_t failure_threshold;
    bool follows_program; /* probe only while the program of `while_leading` runs */
    const struct muster_policy *policy; /* it reads the named numbers; may be null */
};

#endif
