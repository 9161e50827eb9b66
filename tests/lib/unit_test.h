/* SPDX-License-Identifier: Apache-2.0 */
/* What unit tests are written with: cmocka, and tests that need no list.
 *
 *   TEST(voter_waits_a_full_lease_after_its_last_echo)
 *   {
 *       assert_true(…);
 *   }
 *
 * The name says condition and result. TEST_IN and TEST_AFTER first call a function that brings
 * about a situation; after TEST_IN the file's `tear_down` runs. main() is in unit_test.c and runs
 * the tests of one file in their order: `unit_core lease` runs test_lease.c. Many files share a
 * program, so their names must be static, but each runs in its own process.
 *
 * At most once in a file: TESTS_SHARE names what runs before the first test and after the last;
 * TESTS_NEED names a function without which the file is skipped when it returns false. */
#ifndef MUSTER_TESTS_LIB_UNIT_TEST_H
#define MUSTER_TESTS_LIB_UNIT_TEST_H

#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* cmocka hands a `state` to each function; ours keep theirs in variables of the file. */
#pragma GCC diagnostic ignored "-Wunused-parameter"

#define TESTS_MAX 128 /* in one file */

struct unit_test_file {
    CMFixtureFunction set_up, tear_down; /* may be null */
    bool (*is_possible)(void);           /* null: always */
    const char *need;                    /* its name */
    const char *path;
    size_t count;
    struct CMUnitTest tests[TESTS_MAX];
    int lines[TESTS_MAX];
};

/* The entry for a source file, created on first use. It keeps `path`. */
struct unit_test_file *unit_test_file(const char *path);

/* Register a test at a line of a source file. set_up, tear_down: may be null. */
void unit_test_add(const char *path, int line, const char *name, CMUnitTestFunction test,
                   CMFixtureFunction set_up, CMFixtureFunction tear_down);

#define TESTS_SHARE(first, last)                                                                   \
    __attribute__((constructor)) static void share(void)                                           \
    {                                                                                              \
        unit_test_file(__FILE__)->set_up = first;                                                  \
        unit_test_file(__FILE__)->tear_down = last;                                                \
    }
#define TESTS_NEED(function)                                                                       \
    __attribute__((constructor)) static void need(void)                                            \
    {                                                                                              \
        unit_test_file(__FILE__)->is_possible = function;                                          \
        unit_test_file(__FILE__)->need = #function;                                                \
    }
#define TEST_BETWEEN(set_up, tear_down, name)                                                      \
    static void name(void **state);                                                                \
    __attribute__((constructor)) static void add_##name(void)                                      \
    {                                                                                              \
        unit_test_add(__FILE__, __LINE__, #name, name, set_up, tear_down);                         \
    }                                                                                              \
    static void name(void **state)
#define TEST_IN(set_up, name)    TEST_BETWEEN(set_up, tear_down, name)
#define TEST_AFTER(set_up, name) TEST_BETWEEN(set_up, NULL, name)
#define TEST(name)               TEST_BETWEEN(NULL, NULL, name)

#endif
