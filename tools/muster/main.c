/* SPDX-License-Identifier: Apache-2.0 */
/* The program `muster`: the library with its built-in tables, and the parts that need libuv. */
#include "sim/hosts/native/class_archive/class_archive.h"
#include "sim/hosts/native/native.h"
#include "sim/musterd/real/virtual_daemons.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/embedded/embedded_files.h"
#include "tools/muster/new/new_example.h"
#include "tools/muster/new/trial_run.h"
#include "tools/muster/results/code_coverage.h"
#include "tools/muster/run/run_real.h"

#include <stddef.h>
#include <string.h>

static const struct muster_command *const more[] = {
    &muster_command_test,
    &muster_command_docs,
#ifdef MUSTER_SERVES
    &muster_command_redis,
#endif
#ifdef MUSTER_HAS_IMAGES
    &muster_command_cache,
#endif
    NULL,
};

int main(int argc, char **argv)
{
#ifdef MUSTER_RUNS_REAL
    if (argc == 4 && strcmp(argv[1], MUSTER_REAL_TARGET_OPTION) == 0)
        return muster_real_target(argv[2], argv[3]);
    muster_real_runs_use(&muster_real_runner);
    muster_native_register();
#endif
#ifdef MUSTER_HAS_SUPERVISOR
    muster_code_coverage_use(&muster_native_coverage);
    muster_trial_runs_use(muster_supervisor_listener);
    muster_virtual_daemons_register();
    if (argc == 4 && strcmp(argv[1], MUSTER_INNER_RUN_OPTION) == 0)
        return muster_inner_run(argv[2], argv[3]);
    const int jar_words = argc - 3 - RECIPE_JARS;
    if (jar_words > 0 && jar_words % JAR_WORDS == 0 && strcmp(argv[1], CLASS_ARCHIVE_OPTION) == 0)
        return class_archive_dump(argv[2], (const char *const *)argv + 3);
#endif
    muster_new_examples_use(muster_embedded_examples);
    return muster_main_with(argc, argv, NULL, more);
}
