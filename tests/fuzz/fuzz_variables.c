/* SPDX-License-Identifier: Apache-2.0 */
/* A template of any bytes: only a reference to a variable that is set changes it. */
#include "sim/hosts/command/config/command_variables.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct service_environment e = {0};
    const char *text = size ? muster_memory_copy(&e.memory, (const char *)data, size) : "";
    const char *unchanged = service_expand(&e, text);
    assert(strcmp(unchanged, text) == 0);
    service_environment_set(&e, "A", " one $(A)  two");
    const char *expanded = service_expand(&e, text);
    assert(strstr(text, "$(A") || strcmp(expanded, text) == 0);
    muster_memory_free(&e.memory);
    return 0;
}
