/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a service manager how the daemon is, by the protocol of sd_notify(3): datagrams to the
 * socket that NOTIFY_SOCKET names. Without that variable every call does nothing.
 *
 * The watchdog is fed from the loop that renews the lease, so it notices when that loop hangs. It
 * does not depend on Redis or on a leader: a restart would mend neither. No call blocks; a message
 * that the manager has no room for is lost. */
#ifndef MUSTER_LIVE_OS_NOTIFY_H
#define MUSTER_LIVE_OS_NOTIFY_H

#include "trace/record.h"

#include <uv.h>

struct muster_live_notify;

/* Read the manager's variables and remove them from the environment, so that actions do not speak
 * for the daemon. Call it before any thread starts. Null: there is no manager. Every function
 * below accepts that. */
struct muster_live_notify *muster_live_notify_open(uv_loop_t *loop);

/* The daemon has started: it has its state folder, and takes signals and commands. */
void muster_live_notify_ready(struct muster_live_notify *n);
/* A reload begins, and ends. A refusal stands in the status until a reload succeeds. */
void muster_live_notify_reloading(struct muster_live_notify *n);
void muster_live_notify_reloaded(struct muster_live_notify *n, bool is_taken);
/* Follow the member's records, to tell its status, that it stops, and how long that may take. */
void muster_live_notify_record(struct muster_live_notify *n, const struct muster_record *r);

/* The loop frees it later. */
void muster_live_notify_close(struct muster_live_notify *n);

#endif
