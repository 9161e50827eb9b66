/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as the output of a program whose threads die. */
#include "sim/hosts/command/output/thread_death.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct thread_death latest = {0}, next;
    char *text = strndup(size ? (const char *)data : "", size), *rest = text;
    assert(text);
    for (const char *line; (line = strsep(&rest, "\n"));) {
        if (thread_death_begin(&next, line))
            latest = next;
        else
            thread_death_continue(&latest, line);
        assert(memchr(latest.name, 0, sizeof latest.name));
        assert(memchr(latest.error, 0, sizeof latest.error));
        assert(!strpbrk(latest.name, "0123456789\033") && !strchr(latest.error, '\033'));
    }
    free(text);
    return 0;
}
