/* SPDX-License-Identifier: Apache-2.0 */
/* `muster cache` lists or removes unpacked container images. */
#include "sim/hosts/images/image.h"
#include "tools/muster/cli/options.h"

static const struct muster_option options[] = {
    {"--clear", NULL, "remove all unpacked images", .type = MUSTER_OPTION_FLAG},
    {NULL, NULL, NULL},
};

static int run(struct muster_options *o, const struct muster_registry *)
{
    struct muster_memory m = {0};
    bool clears = false;
    if (muster_options_read(o, &clears, NULL) != 0)
        return MUSTER_EXIT_USAGE;
    const char *error = clears ? muster_image_cache_clear(&m) : muster_image_cache_list(stdout, &m);
    if (error)
        muster_options_say("%s", error);
    muster_memory_free(&m);
    return error ? MUSTER_EXIT_IO : 0;
}

const struct muster_command muster_command_cache = {
    .name = "cache",
    .operands = "",
    .summary = "list or remove unpacked container images",
    .options = options,
    .run = run,
};
