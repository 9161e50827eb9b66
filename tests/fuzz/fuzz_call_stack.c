/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as a list of places, and after a newline as a call stack. */
#include "sim/match/call_stack.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = calloc(1, size + 1), *stack = text, pattern[64];
    assert(text);
    memcpy(text, data, size);
    const char *list = strsep(&stack, "\n");
    assert(!muster_stack_matches(list, stack) || stack);
    assert(muster_stack_length(stack, 3, 40) <= (stack ? (int)strnlen(stack, 40) : 0));
    muster_stack_pattern(stack, pattern, sizeof pattern);
    assert(strlen(pattern) < sizeof pattern);
    free(text);
    return 0;
}
