/* SPDX-License-Identifier: Apache-2.0 */
#include "tests/fuzz/format_target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return fuzz_format(&nats_format, data, size);
}
