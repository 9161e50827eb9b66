/* SPDX-License-Identifier: Apache-2.0 */
/* A shard's state that parses is one that the merge can count. */
#include "sim/runner/shard_state.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct muster_shard_state s;
    if (!muster_shard_state_parse((const char *)data, size, &s))
        return 0;
    assert(s.shard >= 1 && s.shard <= s.shards && s.shards <= MUSTER_SHARDS_MAX);
    assert(s.finished <= 1 && s.exit_code <= UINT8_MAX);
    return 0;
}
