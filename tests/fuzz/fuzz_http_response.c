/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as a server's response, whole and byte by byte. */
#include "sim/wire/http_response.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <string.h>

static void add_to_hash(void *cookie, const char *data, size_t size)
{
    uint64_t *hash = cookie;
    for (size_t i = 0; i < size; i++)
        *hash = *hash * 31 + (uint8_t)data[i] + 1;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct http_response whole = {0}, split = {0};
    uint64_t whole_body = 0, split_body = 0;
    if (size > 0)
        http_response_read(&whole, (const char *)data, size, add_to_hash, &whole_body);
    for (size_t at = 0; at < size; at++)
        http_response_read(&split, (const char *)data + at, 1, add_to_hash, &split_body);
    http_response_end(&whole);
    http_response_end(&split);
    assert(whole.stage == split.stage && whole.status == split.status && whole_body == split_body);
    assert(strcmp(whole.location, split.location) == 0);
    assert(whole.stage != RESPONSE_COMPLETE || whole.status > 100);
    return 0;
}
