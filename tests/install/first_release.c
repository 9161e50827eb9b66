/* SPDX-License-Identifier: Apache-2.0 */
/* A program written for version 0.1.0. It prints a failing scenario, and then the shrunk one. */
#include "config/document_write.h"
#include "sim/scenario/scenario.h"
#include "sim/shrink/shrink.h"
#include "tools/muster/shrink_pool.h"

#include <stdio.h>

int main(int argc, char **argv)
{
    static struct muster_sources sources;
    static struct muster_diagnostics diagnostics;
    static struct muster_shrink_result result;
    struct muster_memory memory = {0};
    if (argc != 2)
        return 64;
    const struct muster_doc *root =
        muster_scenario_resolve(argv[1], &sources, &memory, &diagnostics);
    muster_diagnostics_print(&diagnostics, stderr);
    if (!root)
        return 1;
    size_t size;
    const struct muster_document_style style = {0};
    printf("%s=====\n", muster_document_write(root, &style, &memory, &size));
    (void)fflush(stdout);

    struct muster_signature signature = {0};
    muster_signature_see(&signature, &(struct muster_record){0});

    struct muster_shrink_pool pool = {
        .registry = &muster_registry_builtin, .jobs = 1, .deadline = MUSTER_NEVER, .runs_max = 30};
    static volatile sig_atomic_t stop;
    pool.stop = &stop;
    const struct muster_shrink_request request = {.root = root,
                                                  .path = argv[1],
                                                  .seed = 1,
                                                  .registry = pool.registry,
                                                  .ops = muster_shrink_pool_open(&pool)};
    if (!request.ops || muster_shrink(&request, &memory, &result) || pool.interrupted)
        return 2;
    printf("%s", result.text);
    muster_shrink_pool_close(&pool);
    muster_memory_free(&memory);
    return 0;
}
