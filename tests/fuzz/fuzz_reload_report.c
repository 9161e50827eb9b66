/* SPDX-License-Identifier: Apache-2.0 */
/* The result of a reload counts for only one process, and its text always ends. */
#include "live/reload_report.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct muster_bytes text = {data, size};
    struct muster_reload_result result;
    if (!muster_reload_report_parse(text, 7, 100, &result))
        return 0;
    assert(memchr(result.text, 0, sizeof result.text));
    const bool is_of_another = muster_reload_report_parse(text, 8, 0, &result);
    assert(!is_of_another);
    return 0;
}
