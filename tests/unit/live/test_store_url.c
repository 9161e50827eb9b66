/* SPDX-License-Identifier: Apache-2.0 */
/* Redis URLs. */
#include "config/daemon/store_url.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

static const char *parsed(const char *url)
{
    static char text[MUSTER_STORE_PASSWORD_MAX + 1200];
    struct muster_live_store_config s = {0};
    const char *error = muster_store_url_parse(&s, url);
    (void)snprintf(text, sizeof text, "%s|%s|%s%s|%u|%u%s", s.user, s.password, s.place[0].host,
                   s.path, (unsigned)s.place[0].port, (unsigned)s.database, s.tls.on ? "|tls" : "");
    return error ? error : text;
}

TEST(every_part_of_a_url_is_optional_and_decoded)
{
    static const char *const cases[][2] = {
        {"redis://", "||localhost|6379|0"},
        {"redis://:7000/", "||localhost|7000|0"},
        {"redis://h:?", "||h|6379|0"},
        {"REDISS://u%3a:p%40%2F%25+:@h:1/15", "u:|p@/%+:|h|1|15|tls"},
        {"redis://:p@ss@[::1]", "|p@ss|::1|6379|0"},
        {"redis://[fe80::1%25eth0]:2", "||fe80::1%eth0|2|0"},
        {"redis://h?password=a%26=/@&db=2&protocol=2", "|a&=/@|h|6379|2"},
        {"unix:///run/r@1%20.sock", "||/run/r@1 .sock|6379|0"},
        {"unix://u:p@/r.sock?db=1", "u|p|/r.sock|6379|1"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_string_equal(parsed(cases[i][0]), cases[i][1]);
}

TEST(a_malformed_url_is_explained)
{
    static const char *const cases[][2] = {
        {"", "must begin"},
        {"redis", "must begin"},
        {"http://h", "must begin"},
        {"redis://h:0", "host and port"},
        {"redis://a,b", "host and port"},
        {"redis://::1", "host and port"},
        {"redis://[::1", "host and port"},
        {"redis://h/x", "database number"},
        {"redis://h/65536", "database number"},
        {"redis://h/1?db=1", "twice"},
        {"redis://:a@h?password=b", "twice"},
        {"redis://:a%4@h", "hex digits"},
        {"redis://h%", "hex digits"},
        {"redis://:%00@h", "%00"},
        {"redis://:1/2@h", "percent-encoded"},
        {"redis://:1#2@h", "percent-encoded"},
        {"redis://:1?2@h", "percent-encoded"},
        {"unix://:a@/b@/r", "percent-encoded"},
        {"rediss://h?ssl_cert_reqs=none", "query parameter"},
        {"redis://h\n", "line break"},
        {"unix://run/r.sock", "absolute path"},
        {"unix://", "absolute path"},
    };
    char url[MUSTER_STORE_PASSWORD_MAX + 32];
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        if (!strstr(parsed(cases[i][0]), cases[i][1]))
            fail_msg("%s: %s", cases[i][0], parsed(cases[i][0]));
    (void)snprintf(url, sizeof url, "redis://:%0255d@h", 1);
    assert_non_null(strstr(parsed(url), "01|h|"));
    (void)snprintf(url, sizeof url, "redis://%0256d:p@h", 1);
    assert_non_null(strstr(parsed(url), "longer than 255"));
    (void)snprintf(url, sizeof url, "redis://:%08193d@h", 1);
    assert_non_null(strstr(parsed(url), "longer than 8192"));
}
