/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as a Procfile, and as a command. What is accepted reads back the same once it is
 * written cleanly. */
#include "config/yaml/memory_format.h"
#include "tests/fuzz/fuzz_target.h"
#include "tools/muster/new/procfile.h"

#include <assert.h>
#include <string.h>

static void check_words(const char *command, struct muster_memory *m)
{
    char *const *words = muster_procfile_words(command, m);
    for (; *words; words++) {
        if (strchr(*words, '\''))
            continue;
        char *const *again = muster_procfile_words(muster_tool_format(m, "'%s' ;x", *words), m);
        assert(again[0] && !again[1] && strcmp(again[0], *words) == 0);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct muster_memory m = {0};
    const char *clean = "";
    const char *text = muster_memory_copy(&m, size ? (const char *)data : "", size);
    const struct muster_procfile p = muster_procfile_parse(text, &m);
    check_words(text, &m);
    assert(p.count <= MUSTER_PROCFILE_MAX && (!p.error || p.error_line > p.count));
    for (uint32_t i = 0; i < p.count; i++)
        clean = muster_tool_format(&m, "%s%s: %s\n", clean, p.line[i].name, p.line[i].command);
    const struct muster_procfile again = muster_procfile_parse(clean, &m);
    assert(!again.error && again.count == p.count);
    for (uint32_t i = 0; i < p.count; i++)
        assert(strcmp(again.line[i].name, p.line[i].name) == 0 &&
               strcmp(again.line[i].command, p.line[i].command) == 0);
    muster_memory_free(&m);
    return 0;
}
