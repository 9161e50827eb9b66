/* SPDX-License-Identifier: Apache-2.0 */
/* The type of any message is a short part of it. */
#include "tests/fuzz/fuzz_target.h"
#include "trace/message_type.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct muster_record r = {.kind = MUSTER_IN_MESSAGE, .data = {data, size}};
    const struct muster_bytes type = muster_message_type(&r, NULL);
    assert(type.size <= MUSTER_MESSAGE_TYPE_MAX);
    assert(type.size == 0 || (type.at >= data && type.at + type.size <= data + size));
    return 0;
}
