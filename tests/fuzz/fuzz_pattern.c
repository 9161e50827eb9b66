/* SPDX-License-Identifier: Apache-2.0 */
/* A pattern, a newline and a line: matches lie in the line, in order, and contain their groups. */
#include "sim/match/pattern.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <string.h>

static void check_matches(struct muster_pattern *p, const char *line)
{
    regoff_t end = 0;
    for (bool found = muster_pattern_first(p, line); found; found = muster_pattern_next(p)) {
        const regmatch_t *whole = p->group;
        assert(end <= whole->rm_so && (size_t)whole->rm_eo <= strlen(line));
        end = whole->rm_eo;
        for (const regmatch_t *g = whole; g <= whole + p->groups; g++)
            assert(g->rm_so < 0 ||
                   (whole->rm_so <= g->rm_so && g->rm_so <= g->rm_eo && g->rm_eo <= end));
    }
}

/* Nested counts can take regcomp gigabytes. */
static bool has_nested_counts(const char *text)
{
    return strchr(text, '{') != strrchr(text, '{');
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct muster_memory memory = {0};
    struct muster_pattern p;
    char *text = muster_memory_copy(&memory, (const char *)data, size), *end = strchr(text, '\n');
    if (end && end - text <= 255) { /* longer ones only make libc's fallback slow */
        *end = 0;
        if (!has_nested_counts(text) && muster_pattern_compile(&p, text)) {
            if (p.step)
                check_matches(&p, end + 1);
            muster_pattern_free(&p);
        }
    }
    muster_memory_free(&memory);
    return 0;
}
