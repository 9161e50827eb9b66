/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as the requests of a client, whole and byte by byte, and as a server's responses. */
#include "sim/supervisor/net/http_stream.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const char *text = (const char *)data;
    struct sv_http_stream whole = {0}, split = {0}, response = {0};
    for (size_t at = 0; at < size;) {
        const size_t start = at, end = at + sv_http_read_request(&whole, text + at, size - at);
        assert(end > start && end <= size);
        for (; at < end; at++) {
            assert(at == start || !sv_http_is_at_request(&split, text[at]));
            (void)sv_http_read_request(&split, text + at, 1);
            assert(!sv_http_is_undecided(&split) || !sv_http_is_request(&split));
            sv_http_read_response(&response, text[at]);
        }
        assert(whole.part == split.part && whole.skipped == split.skipped);
    }
    return 0;
}
