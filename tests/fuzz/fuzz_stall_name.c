/* SPDX-License-Identifier: Apache-2.0 */
/* The `place` of a stall, of any bytes: the parts of an accepted name lie within it. */
#include "sim/world/timeline/stall_places.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char text[256] = "";
    struct muster_stall_name name;
    if (size == 0 || size >= sizeof text)
        return 0;
    memcpy(text, data, size);
    if (!muster_stall_name_parse(text, &name))
        return 0;
    assert(name.function.size > 0 || (name.file.size > 0 && name.line > 0));
    assert(name.function.size + name.file.size < strlen(text));
    assert((const char *)name.file.at + name.file.size < text + strlen(text));
    return 0;
}
