/* SPDX-License-Identifier: Apache-2.0 */
/* `muster redis` serves the simulated Redis to any Redis client. */
#include "sim/redis/server/serve.h"
#include "tools/muster/cli/options.h"

#define PORT_USUAL 6379
#define OWN(kind, field) MUSTER_OPTION_INTO(kind, muster_serve_options, field)

static const struct muster_option options[] = {
    {"--port", "P", "listen on port P of 127.0.0.1; 0: any free one [6379]", OWN(NUMBER, port),
     .most = UINT16_MAX},
    {"--socket", "PATH", "listen on a Unix socket, too", OWN(TEXT, socket)},
    {"--scenario", "FILE", "inject this scenario's Redis faults", OWN(TEXT, scenario)},
    {NULL, NULL, NULL},
};

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct muster_serve_options serve = {.port = PORT_USUAL, .registry = registry};
    if (muster_options_read(o, &serve, NULL) != 0)
        return MUSTER_EXIT_USAGE;
    return muster_serve(&serve) ? MUSTER_EXIT_IO : 0;
}

const struct muster_command muster_command_redis = {"redis", "",
                                                    "serve the simulated Redis to any Redis client",
                                                    options, run};
