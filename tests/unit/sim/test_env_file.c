/* SPDX-License-Identifier: Apache-2.0 */
/* The variables of a .env file. The expected values are those of python-dotenv 1.2.5 and of
 * `util.parseEnv` in Node 26, or of the one that a test names. */
#include "sim/scenario/env_file.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

/* expected: "NAME<VALUE>" for each variable, and "?" for each malformed line. */
static void expect(const char *text, const char *expected)
{
    struct muster_memory m = {0};
    char found[256] = "";
    for (const struct muster_env_variable *v = muster_env_file_parse(text, &m); v; v = v->next) {
        const size_t used = strlen(found);
        (void)snprintf(found + used, sizeof found - used, v->name ? "%s<%s>" : "?", v->name,
                       v->value);
    }
    muster_memory_free(&m);
    assert_string_equal(found, expected);
}

TEST(a_comment_is_no_part_of_a_value)
{
    expect("A= # c\nB=\t# c\nC=\n", "A<>B<>C<>");
    expect("A=4 # c\nB=4\t# c\r\nexport C=a b  #c # d", "A<4>B<4>C<a b>");
    expect("A=\"x\" # c\nB=\"x\"# c\nC='x' # it's\nD=\"\" # \"c\"", "A<x>B<x>C<x>D<>");
    expect("A=it's # it's\n  # B=1\n#C=2", "A<it's>");
    expect("A=1\f# c\nB=1\xc2\xa0# c", "A<1>B<1>");
}

TEST(a_hash_in_quotes_is_part_of_the_value)
{
    expect("A=\"x # y\"\nB= '#' # c", "A<x # y>B<#>");
    expect("A=\"1\n# in\n2\" # c\nB=2", "A<1\n# in\n2>B<2>");
}

TEST(words_and_quotes_follow_python_dotenv)
{
    expect("A=4#c\nB=#fff\nC=x#\nexport\tD=1", "A<4#c>B<#fff>C<x#>D<1>");
    expect("A='it\\'s' # c\nB=\"a\\\"b\"\nC=\"dir\\\\\"", "A<it's>B<a\"b>C<dir\\>");
    expect("A=\"{\\\"k\\\": \\\"v\\\"\n}\"", "A<{\"k\": \"v\"\n}>");
    expect("A='open\n# it's\nB=2", "?B<2>");
    expect("A=\"open\nB=\"2\"", "?B<2>");
}

TEST(a_last_backslash_and_a_lone_hash_follow_node)
{
    expect("A='dir\\'\nB='y'", "A<dir\\>B<y>");
    expect("A=\"dir\\\"\nB=\"y\"", "A<dir\\>B<y>");
    expect("A='dir\\' # it's\nB=2\n# the users'\nC=3", "A<dir\\>B<2>C<3>");
    expect("A=# c", "A<>");
}
