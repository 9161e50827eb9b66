/* SPDX-License-Identifier: Apache-2.0 */
/* See replay_source.h. */
#include "tools/muster/replay/replay_source.h"

#include "config/yaml/inert_text.h"
#include "sim/hosts.h"
#include "sim/os/temporary_file.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/results/repeat_run.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static int inspect_seed(const struct muster_inspect_options *o, const struct muster_scenario *s,
                        struct muster_diagnostics *d)
{
    const uint64_t seed = o->has_seed ? o->seed : s->seed_first;
    struct muster_temporary_file file;
    if (!muster_temporary_file_open_large(&file)) {
        muster_options_say("cannot create a temporary file: %s", strerror(errno));
        return MUSTER_EXIT_IO;
    }
    muster_inert_printf(stderr, "running seed %" PRIu64 " of %s\n", seed, s->path);
    const bool is_lost = muster_repeat_save(s, seed, file.path, true) == MUSTER_TRACE_LOST;
    struct muster_trace *t = is_lost ? NULL : muster_trace_file_verified(file.path, d);
    const int failure = is_lost ? MUSTER_EXIT_IO : MUSTER_EXIT_INTERNAL;
    const int code = t ? muster_replay_inspect(o, t, s) : failure;
    muster_trace_free(t);
    muster_temporary_file_close(&file);
    return code;
}

int muster_replay_inspect_file(const struct muster_inspect_options *o, const char *path,
                               const struct muster_registry *registry)
{
    static struct muster_diagnostics d;
    struct muster_sources sources = {0};
    const bool is_scenario = muster_may_be_scenario(path);
    struct muster_trace *t = is_scenario ? NULL : muster_trace_file_verified(path, &d);
    struct muster_scenario *s = is_scenario ? muster_scenario_load(path, &sources, registry, &d)
                                : t         ? muster_trace_scenario(t, registry, &d)
                                            : NULL;
    int code = muster_trace_file_code(&d);
    if (s && !muster_host_prepare(s, &d)) {
        code = MUSTER_EXIT_INVALID;
    } else if (s && muster_host_of(s)->inspect) {
        code = t ? muster_replay_inspect(o, t, s) : inspect_seed(o, s, &d);
    } else if (s) {
        muster_options_say("%s: only unmodified programs in virtual time can be inspected; for "
                           "state machines, use '--at' or '--step' alone",
                           path);
        code = MUSTER_EXIT_USAGE;
    }
    muster_diagnostics_print(&d, stderr);
    muster_scenario_free(s);
    muster_trace_free(t);
    return code;
}
