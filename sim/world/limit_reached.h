/* SPDX-License-Identifier: Apache-2.0 */
/* How properties, hosts and the world report a resource limit. */
#ifndef MUSTER_SIM_WORLD_LIMIT_REACHED_H
#define MUSTER_SIM_WORLD_LIMIT_REACHED_H

struct muster_world;

/* End the run as MUSTER_LIMITS after the current event, unless it has failed already. The message
 * names the limit, and the key that raises it if there is one. */
void muster_limit_reached(struct muster_world *w, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
