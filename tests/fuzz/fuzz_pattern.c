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

/* Time is the product of steps and bytes, and with backreferences a power of the bytes. */
static size_t longest_line(const struct muster_pattern *p)
{
    return p->referenced ? p->steps < 256 ? 8 : 0 : (1U << 22) / p->steps;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct muster_memory memory = {0};
    struct muster_pattern p;
    char *text = muster_memory_copy(&memory, (const char *)data, size), *end = strchr(text, '\n');
    if (end && end - text <= MUSTER_PATTERN_MAX) {
        *end++ = 0;
        if (muster_pattern_compile(&p, text)) {
            end[strnlen(end, longest_line(&p))] = 0;
            check_matches(&p, end);
            muster_pattern_free(&p);
        }
    }
    muster_memory_free(&memory);
    return 0;
}
