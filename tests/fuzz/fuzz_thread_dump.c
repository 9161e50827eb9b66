/* SPDX-License-Identifier: Apache-2.0 */
/* A dump without a deadlock adds nothing to the message. */
#include "sim/hosts/command/output/thread_dump.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char message[200], *dump = strndup(size ? (const char *)data : "", size);
    struct muster_text t = muster_text_in(message, sizeof message);
    const bool is_found = thread_dump_find_deadlock(dump, &t);
    assert(is_found || t.length == 0);
    free(dump);
    return 0;
}
