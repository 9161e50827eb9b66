/* SPDX-License-Identifier: Apache-2.0 */
/* Any JSON as a Compose project. */
#include "tests/fuzz/fuzz_target.h"
#include "tools/muster/new/compose.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct compose c = {.project = json_loadb((const char *)data, size, 0, NULL),
                        .file = "compose.json",
                        .path = "scenario.yaml",
                        .source = "",
                        .warnings = fopen("/dev/null", "w")};
    assert(c.warnings);
    char *text = compose_convert(&c);
    assert(strstr(text, "\nfuzz:\n"));
    free(text);
    (void)fclose(c.warnings);
    json_decref(c.project);
    muster_memory_free(&c.memory);
    return 0;
}
