/* SPDX-License-Identifier: Apache-2.0 */
/* A class that the agent has rewritten declares each probe, and is a class that it can read. */
#include "sim/hosts/native/java/class_rewriter.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static void release(struct class_result r)
{
    free(r.bytes.at);
    free(r.declaration.at);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct class_result r = class_rewrite(&(struct class_request){data, size, 0, true});
    uint32_t declared = 0;
    for (size_t i = 0; i < r.declaration.size; i++)
        declared += r.declaration.at[i] == ' ';
    if (r.count > 0) {
        const struct class_result again =
            class_rewrite(&(struct class_request){r.bytes.at, r.bytes.size});
        assert(declared == r.count);
        assert(!again.problem || strstr(again.problem, " too "));
        release(again);
    }
    release(r);
    return 0;
}
