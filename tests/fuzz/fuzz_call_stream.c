/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as a client's connection. 0xff ends a write, and 0xfe a reply. If the first byte is
 * '2', the preface of HTTP/2 takes its place. */
#include "sim/wire/call_stream.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define PREFACE "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"

static void check_name(struct muster_supervisor_request request)
{
    assert(memchr(request.name, 0, sizeof request.name));
    for (const char *c = request.name; *c; c++)
        assert(*c >= ' ' && *c <= '~' && *c != '\'' && (*c != '*' || c[-1] == '/'));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    void *state = NULL;
    const bool is_http2 = size > 0 && data[0] == '2';
    if (is_http2)
        check_name(call_stream_reader.write(&state, PREFACE, strlen(PREFACE), 0));
    for (size_t start = is_http2, end; start < size; start = end + 1) {
        for (end = start; end < size && data[end] < 0xfe;)
            end++;
        if (end == start)
            continue;
        void *part = malloc(end - start); /* so that a read beyond it is noticed */
        assert(part);
        memcpy(part, data + start, end - start);
        if (state && end < size && data[end] == 0xfe) {
            (void)call_stream_reader.is_reply(state, call_stream_reader.latest(state), part,
                                              end - start);
            call_stream_reader.receive(state, part, end - start);
        } else {
            check_name(call_stream_reader.write(&state, part, end - start, 0));
            check_name(call_stream_reader.write(NULL, part, end - start, 0));
        }
        free(part);
    }
    if (state)
        call_stream_reader.forget(state);
    return 0;
}
