/* SPDX-License-Identifier: Apache-2.0 */
/* The main program of unit tests: see unit_test.h. */
#include "tests/lib/unit_test.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define FILES_MAX 512
#define USAGE     64
#define SKIPPED   77 /* as meson knows it */

static struct unit_test_file files[FILES_MAX];
static size_t file_count;

struct unit_test_file *unit_test_file(const char *path)
{
    for (size_t i = file_count; i-- > 0;)
        if (strcmp(files[i].path, path) == 0)
            return &files[i];
    assert(file_count < FILES_MAX);
    files[file_count].path = path;
    return &files[file_count++];
}

void unit_test_add(const char *path, int line, const char *name, CMUnitTestFunction test,
                   CMFixtureFunction set_up, CMFixtureFunction tear_down)
{
    struct unit_test_file *f = unit_test_file(path);
    size_t place = f->count++;
    assert(place < TESTS_MAX);
    for (; place > 0 && f->lines[place - 1] > line; place--) {
        f->tests[place] = f->tests[place - 1];
        f->lines[place] = f->lines[place - 1];
    }
    f->tests[place] = (struct CMUnitTest){name, test, set_up, tear_down, NULL};
    f->lines[place] = line;
}

static int run_file(const struct unit_test_file *f)
{
    if (f->is_possible && !f->is_possible()) {
        printf("skipped: %s says no\n", f->need);
        return SKIPPED;
    }
    /* cmocka's macro needs a full array. */
    return _cmocka_run_group_tests("tests", f->tests, f->count, f->set_up, f->tear_down) != 0;
}

int main(int argc, char **argv)
{
    char wanted[128];
    snprintf(wanted, sizeof wanted, "/test_%s.c", argc == 2 ? argv[1] : "");
    for (size_t i = 0; i < file_count; i++)
        if (strstr(files[i].path, wanted))
            return run_file(&files[i]);
    fprintf(stderr, "usage: %s NAME, where test_NAME.c is one of:\n", argv[0]);
    for (size_t i = 0; i < file_count; i++)
        fprintf(stderr, "  %s\n", files[i].path);
    return USAGE;
}
