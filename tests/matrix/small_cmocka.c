/* SPDX-License-Identifier: Apache-2.0 */
/* The functions of cmocka that test_32_bit.py needs, because Debian has no build of it for `-m32`.
 * The first failure ends the program with 1. */
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void require(bool holds, const char *file, int line)
{
    if (holds)
        return;
    fprintf(stderr, "%s:%d: assertion failed\n", file, line);
    exit(1);
}

void _assert_true(LargestIntegralType result, const char *expression, const char *file, int line)
{
    require(result != 0, file, line);
}

void _assert_int_equal(LargestIntegralType a, LargestIntegralType b, const char *file, int line)
{
    require(a == b, file, line);
}

void _assert_int_not_equal(LargestIntegralType a, LargestIntegralType b, const char *file, int line)
{
    require(a != b, file, line);
}

void _assert_in_range(LargestIntegralType value, LargestIntegralType least,
                      LargestIntegralType most, const char *file, int line)
{
    require(value >= least && value <= most, file, line);
}

void _assert_string_equal(const char *a, const char *b, const char *file, int line)
{
    require(strcmp(a, b) == 0, file, line);
}

void _assert_memory_equal(const void *a, const void *b, size_t size, const char *file, int line)
{
    require(memcmp(a, b, size) == 0, file, line);
}

int _cmocka_run_group_tests(const char *name, const struct CMUnitTest *tests, size_t count,
                            CMFixtureFunction set_up, CMFixtureFunction tear_down)
{
    void *state = NULL;
    assert_true(!set_up || set_up(&state) == 0);
    for (const struct CMUnitTest *t = tests; t < tests + count; t++) {
        assert_true(!t->setup_func || t->setup_func(&state) == 0);
        t->test_func(&state);
        assert_true(!t->teardown_func || t->teardown_func(&state) == 0);
        printf("passed %s\n", t->name);
    }
    return tear_down ? tear_down(&state) : 0;
}
