/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as the output of a program that prints stack traces. */
#include "sim/hosts/command/output/stack_trace.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct stack_trace_reader reader = {0};
    char *text = strndup(size ? (const char *)data : "", size), *rest = text;
    assert(text);
    for (const char *line; (line = strsep(&rest, "\n"));) {
        const bool has_found = stack_trace_read(&reader, line);
        assert(memchr(reader.error, 0, sizeof reader.error) && !strchr(reader.error, '\033'));
        assert(!has_found || reader.error[0]);
    }
    assert(!stack_trace_end(&reader) || reader.error[0]);
    free(text);
    return 0;
}
