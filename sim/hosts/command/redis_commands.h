/* SPDX-License-Identifier: Apache-2.0 */
/* The Redis commands of programs, as both hosts record them. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_REDIS_COMMANDS_H
#define MUSTER_SIM_HOSTS_COMMAND_REDIS_COMMANDS_H

#include "sim/redis/server/resp.h"

struct muster_scenario;

/* The bytes of each string that records keep. */
size_t traffic_kept_size(const struct muster_scenario *s);
/* A command or reply as traces show it: flat, and shortened unless the scenario has a `check` or
 * sets `trace_payloads`. It lives in *room until the next call; the caller frees room->at. */
struct muster_bytes traffic_command(const struct muster_scenario *s,
                                    const struct muster_bytes *word, uint32_t count,
                                    struct muster_buffer *room);
/* Reads the first reply in `wire`. Returns and sets *ret_size as muster_resp_read_reply does. */
int traffic_reply(const struct muster_scenario *s, struct muster_bytes wire,
                  struct muster_buffer *room, struct muster_bytes *ret_reply, size_t *ret_size);
/* SUBSCRIBE, PSUBSCRIBE or SSUBSCRIBE */
bool traffic_is_subscription(struct muster_bytes name);

#endif
