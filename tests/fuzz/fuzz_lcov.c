/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as an lcov file. What is written of a valid one must read back unchanged. */
#include "reports/code/line_coverage.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* From the heap; null if the text is not valid. */
static char *rewrite(const void *data, size_t size)
{
    struct muster_line_coverage c = {0};
    char *text = NULL;
    FILE *in = size ? fmemopen((void *)data, size, "r") : NULL;
    if (!in)
        return NULL;
    if (muster_lcov_read(&c, in) == 0) {
        FILE *out = open_memstream(&text, &size);
        assert(out);
        muster_lcov_write(&c, out);
        fputc('\n', out);
        (void)fclose(out);
    }
    (void)fclose(in);
    muster_line_coverage_free(&c);
    return text;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *first = rewrite(data, size), *second = first ? rewrite(first, strlen(first)) : NULL;
    assert(!first || (second && strcmp(first, second) == 0));
    free(first);
    free(second);
    return 0;
}
