/* SPDX-License-Identifier: Apache-2.0 */
/* `muster redis` serves the simulated Redis to any Redis client. */
#include "sim/redis/server/serve.h"
#include "tools/muster/options.h"

#define PORT_USUAL 6379

enum { OPTION_PORT, OPTION_SOCKET, OPTION_SCENARIO };

static const struct muster_option options[] = {
    {"--port", "P", "listen on port P of 127.0.0.1; 0: any free one [6379]"},
    {"--socket", "PATH", "listen on a Unix socket, too"},
    {"--scenario", "FILE", "inject this scenario's Redis faults"},
    {NULL, NULL, NULL},
};

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct muster_serve_options serve = {.port = PORT_USUAL, .registry = registry};
    const char *value;
    uint64_t number;
    for (;;) {
        switch (muster_options_next(o, &value)) {
        case OPTION_PORT:
            if (!muster_options_number(value, 0, UINT16_MAX, &number))
                return muster_options_usage(o, "'%s' is not a port; expected 0 to 65535", value);
            serve.port = (uint16_t)number;
            break;
        case OPTION_SOCKET:
            serve.socket = value;
            break;
        case OPTION_SCENARIO:
            serve.scenario = value;
            break;
        case MUSTER_OPTION_OPERAND:
            return muster_options_usage(o, "unexpected operand '%s': this command has options only",
                                        value);
        case MUSTER_OPTION_WRONG:
            return MUSTER_EXIT_USAGE;
        default:
            return muster_serve(&serve) ? MUSTER_EXIT_IO : 0;
        }
    }
}

const struct muster_command muster_command_redis = {"redis", "",
                                                    "serve the simulated Redis to any Redis client",
                                                    options, run};
