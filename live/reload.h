/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the daemon's config file again, and lets the running member go on with it.
 *
 * A reload is all or nothing. The file is loaded as at the start and compared with the running
 * config (config/node/reload_rules.h), and its files, programs and Redis login are tried. Only
 * then does anything change. A leader stays the leader. It keeps the times of its lease until its
 * leadership has ended, and takes the new ones then.
 *
 * Messages for the log:
 *   reloaded        info     the keys that have changed
 *   reload_refused  error    every reason, with file, line and column where it has them
 *   config_warning  warning  a warning about a file that was taken
 */
#ifndef MUSTER_LIVE_RELOAD_H
#define MUSTER_LIVE_RELOAD_H

#include "config/daemon/daemon_config.h"
#include "live/host.h"
#include "live/log/log.h"
#include "live/log/recorder.h"
#include "live/reload_report.h"

struct muster_live_reload;

/* Called when a reload begins and when it ends. Each may be null. */
struct muster_reload_hooks {
    void (*began)(void *cookie);
    void (*ended)(void *cookie, const struct muster_reload_result *result);
    void *cookie;
};

/* The parts of a daemon that a reload changes. All must outlive the reload. */
struct muster_live_reload_parts {
    const struct muster_live_config *config; /* of the start; it is never changed or freed */
    struct muster_live_host *host;
    struct muster_live_recorder *recorder; /* may be null */
    struct muster_live_log *log;
    struct muster_reload_hooks hooks;
};

/* Never null. */
struct muster_live_reload *muster_live_reload_new(uv_loop_t *loop,
                                                  const struct muster_live_reload_parts *parts);

/* Reload, and log the result. It replaces a reload that is still waiting for Redis. Call it from
 * the loop, after the host's start, and not while the member handles an input. */
void muster_live_reload_start(struct muster_live_reload *r);
/* The result of the last reload, valid until the next one. Null: it is waiting for Redis. */
const struct muster_reload_result *muster_live_reload_result(const struct muster_live_reload *r);

/* The newest config that was taken. It is valid until the next reload. */
const struct muster_live_config *muster_live_reload_config(const struct muster_live_reload *r);

/* Log the warnings about a config that was loaded, as config_warning. */
void muster_live_log_warnings(struct muster_live_log *log, const struct muster_diagnostics *d);

/* Stop, and free it from the loop. Close the host and the recorder, too, before the loop goes on:
 * they point into the newest config. r may be null. */
void muster_live_reload_close(struct muster_live_reload *r);

#endif
