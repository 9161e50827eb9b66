/* SPDX-License-Identifier: Apache-2.0 */
/* Commands that Redis or Valkey has and the fake lacks, as opposed to misspelled ones. */
#ifndef MUSTER_SIM_REDIS_UNSUPPORTED_H
#define MUSTER_SIM_REDIS_UNSUPPORTED_H

#include "sim/redis/call.h"

/* Follows the start of Redis's own error, by which clients recognize an older server. */
#define MUSTER_UNSUPPORTED ": the fake Redis lacks it; programs can use a real redis-server"

/* For a call of an unknown command (c->command is null) or an unknown subcommand. */
bool muster_is_unsupported(const struct muster_call *c);

#endif
