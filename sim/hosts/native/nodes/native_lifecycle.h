/* SPDX-License-Identifier: Apache-2.0 */
/* Docker's life cycle of a node: restart policies, one-shot services, hooks and start order.
 * native_lifecycle.h and native_run.h are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NODES_NATIVE_LIFECYCLE_H
#define MUSTER_SIM_HOSTS_NATIVE_NODES_NATIVE_LIFECYCLE_H

#include "sim/hosts/native/native_run.h"

/* ---- native_restarts.c ---- */

/* Whether `restart` or `restart_after` starts the program again after this wait status. */
bool native_restarts(const struct native_node *n, int status);
/* Count such a restart of the program, which has just exited. Returns the delay before it. */
muster_dur native_restart_delay(struct native_node *n);
/* Whether it has a policy, and no sign of being a server. An exit with 0 is then a success. */
bool native_is_job(const struct native_node *n);
/* Whether an exit with 0 would complete a one-shot service. */
bool native_may_finish(const struct native_node *n);
/* Whether it is a server whose exit now counts toward a crash loop, whatever its status. */
bool native_quits_early(const struct native_node *n);
/* The run is over: fail it if `restart` has not got the program running, although no fault came. */
void native_restarts_finish(struct native_node *n);

/* ---- native_start_order.c ---- */

/* A node that this one still waits for; null: none. */
struct native_node *native_find_blocker(const struct native_node *n);
/* Start the next hook of `post_start`, or note that the node has started. */
void native_hooks_tick(struct native_node *n);
/* Both ignore other programs. */
void native_hook_printed(struct native_node *n, int program, const char *line);
void native_hook_ended(struct native_node *n, int program, int status);

/* ---- native_image.c, native_dns.c ---- */

/* Call this before the first command of an incarnation. It resets what a container loses. */
void native_container_start(struct native_node *n);
/* Give a user the groups of `group_add`. Returns null, or an error that lives in *m. */
const char *native_add_groups(const struct muster_service_config *c,
                              const struct muster_image *image, struct muster_supervisor_user *user,
                              struct muster_memory *m);
/* Call this when the node's container starts or ends. With `like_docker`, its names follow it. */
void native_dns_set_running(const struct native_node *n, bool is_running);
/* Whether an alias has taken the host name `store` from the fake Redis. */
bool native_has_store_alias(const struct muster_scenario *s);

#endif
