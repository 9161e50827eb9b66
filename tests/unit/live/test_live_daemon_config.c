/* SPDX-License-Identifier: Apache-2.0 */
/* musterd's file: what loads, and the exact text of what does not. */
#include "config/daemon/daemon_config.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define GOOD                                                                                       \
    "node: n2\nmembers: [n1, n2, n3]\nstate: state\nstore: {host: '::1', port: 7000}\n"            \
    "health: {file: /run/h.json}\n"

struct fixture {
    struct muster_live_config c;
    struct muster_sources sources;
    struct muster_diagnostics d;
    int error;
};

static struct fixture f;

static void load_as(const char *text, bool local)
{
    char path[] = "/tmp/test_live_daemon_config.XXXXXX";
    int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    close(fd);
    memset(&f, 0, sizeof f);
    f.error = muster_live_config_load(&f.c, path, local, &f.sources, &f.d);
    unlink(path);
}

static void load(const char *text)
{
    load_as(text, false);
}

static void drop(void)
{
    muster_live_config_free(&f.c);
    muster_sources_free(&f.sources);
}

/* The file is refused, and these are all the complaints. */
static void refuses(const char *text, const char *const *complaints)
{
    load(text);
    assert_int_equal(f.error, MUSTER_E_INVALID);
    uint32_t n = 0;
    for (; complaints[n]; n++) {
        assert_true(n < f.d.count);
        assert_string_equal(f.d.at[n].text, complaints[n]);
    }
    assert_int_equal(f.d.count, n);
    drop();
}

TEST(whole_file_loads)
{
    setenv("MUSTER_TEST_PASSWORD", "s3cret", 1);
    load("node: n2\nmembers: [n1, n2, n3]\nvoters: 3\nbootstrap: true\nstate: state/n2\n"
         "store: {host: redis, port: 7000, user: muster, password: \"${MUSTER_TEST_PASSWORD}\", "
         "database: 3}\n"
         "health: {file: /run/h.json}\nrecording: n2.jsonl\nlog: {level: debug}\n"
         "actions: {safe_mode: [./valve, close, now], default: [act]}\n"
         "lease_ttl: 20s\nrecovery_actions: {safe_mode: {timeout: 3s, runs_on: leader}}\n");
    assert_int_equal(f.error, 0);
    assert_int_equal(f.d.count, 0);
    assert_int_equal(f.c.place.index, 1);
    assert_int_equal(f.c.place.count, 3);
    assert_int_equal(f.c.place.voters, 3);
    assert_string_equal(f.c.place.names[2], "n3");
    assert_true(f.c.bootstrap);
    assert_string_equal(f.c.store.place[0].host, "redis");
    assert_int_equal(f.c.store.place[0].port, 7000);
    assert_string_equal(f.c.store.password, "s3cret");
    assert_int_equal(f.c.store.database, 3);
    assert_string_equal(f.c.health, "/run/h.json");
    assert_int_equal(f.c.log_level, MUSTER_LIVE_DEBUG);
    assert_true(f.c.core.lease_ttl == 20 * MUSTER_SECOND);
    assert_int_equal(f.c.actions.count, 2);
    assert_string_equal(f.c.actions.command[0].argument[1], "close");
    assert_null(f.c.actions.command[0].argument[3]);
    assert_string_equal(f.c.actions.node, "n2");
    drop();
    unsetenv("MUSTER_TEST_PASSWORD");
}

TEST(relative_paths_count_from_the_files_folder)
{
    load(GOOD "recording: r.jsonl\nactions: {safe_mode: [bin/valve], default: [valve]}\n"
              "recovery_actions: {safe_mode: {runs_on: leader}}\n");
    assert_int_equal(f.error, 0);
    assert_string_equal(f.c.state, "/tmp/state");
    assert_string_equal(f.c.recording, "/tmp/r.jsonl");
    assert_string_equal(f.c.actions.command[0].argument[0], "/tmp/bin/valve");
    assert_string_equal(f.c.actions.command[1].argument[0], "valve"); /* PATH knows it */
    drop();
}

TEST(recording_is_a_path_or_a_path_with_a_size)
{
    load(GOOD "recording: r.jsonl\n");
    assert_int_equal(f.error, 0);
    assert_true(f.c.recording_max == UINT64_C(256) << 20);
    drop();
    load(GOOD "recording: {path: r.jsonl}\n");
    assert_int_equal(f.error, 0);
    assert_string_equal(f.c.recording, "/tmp/r.jsonl");
    assert_true(f.c.recording_max == UINT64_C(256) << 20);
    drop();
    load(GOOD "recording: {path: /var/r.jsonl, max_size: 2 GiB}\n");
    assert_int_equal(f.error, 0);
    assert_string_equal(f.c.recording, "/var/r.jsonl");
    assert_true(f.c.recording_max == UINT64_C(2) << 30);
    drop();
}

TEST(size_of_a_recording_that_makes_no_sense_is_named)
{
    static const char *const wrong[][2] = {
        {"{max_size: 1MiB}", "'recording' needs a 'path'"},
        {"{path: r, max_size: 100}", "'100' is no size such as 256MiB"},
        {"{path: r, max_size: 100MB}", "'100MB' is no size such as 256MiB"},
        {"{path: r, max_size: -1MiB}", "'-1MiB' is no size such as 256MiB"},
        {"{path: r, max_size: 1023KiB}", "'1023KiB' is not between 1MiB and 64GiB"},
        {"{path: r, max_size: 99999999999GiB}", "'99999999999GiB' is not between 1MiB and 64GiB"},
    };
    char text[512];
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        snprintf(text, sizeof text, GOOD "recording: %s\n", wrong[i][0]);
        refuses(text, (const char *const[]){wrong[i][1], NULL});
    }
}

TEST(password_that_is_not_set_is_no_password)
{
    unsetenv("MUSTER_TEST_PASSWORD");
    load("node: n1\nmembers: [n1]\nstate: s\nhealth: {file: h}\n"
         "store: {host: r, password: \"${MUSTER_TEST_PASSWORD:}\"}\n");
    assert_int_equal(f.error, 0);
    assert_string_equal(f.c.store.password, "");
    drop();
    refuses("node: n1\nmembers: [n1]\nstate: s\nhealth: {file: h}\n"
            "store: {host: r, password: \"${MUSTER_TEST_PASSWORD}\"}\n",
            (const char *const[]){"variable 'MUSTER_TEST_PASSWORD' has no value; set it or write "
                                  "${MUSTER_TEST_PASSWORD:default}, or $${ to leave it to a shell",
                                  NULL});
}

TEST(all_missing_keys_are_named_at_once)
{
    refuses("lease_ttl: 15s\n",
            (const char *const[]){
                "'node' is missing: the name of this member, such as node: n1",
                "'members' is missing: the names of all members, such as members: [n1, n2, n3]",
                "'store' is missing: where Redis is, such as store: {host: 127.0.0.1}",
                "'health' is missing: where the health state is, such as health: {file: h.json}",
                "'state' is missing: the folder for this member's durable state, such as state: "
                "/var/lib/muster/n1",
                NULL});
}

TEST(the_largest_cluster_keeps_every_name)
{
    char text[2048];
    size_t n = (size_t)snprintf(text, sizeof text, "%s", "node: m255\nmembers: [m0");
    for (int i = 1; i < MUSTER_MEMBERS_MAX; i++)
        n += (size_t)snprintf(text + n, sizeof text - n, ", m%d", i);
    snprintf(text + n, sizeof text - n,
             "]\nstate: state\nstore: {host: '::1'}\nhealth: {file: /run/h.json}\n");
    load(text);
    assert_int_equal(f.error, 0);
    assert_int_equal(f.c.place.count, MUSTER_MEMBERS_MAX);
    assert_int_equal(f.c.place.index, MUSTER_MEMBERS_MAX - 1);
    assert_string_equal(f.c.place.names[MUSTER_MEMBERS_MAX - 1], "m255");
    drop();
}

TEST(misspelt_keys_get_a_suggestion)
{
    refuses(GOOD "lease_tll: 15s\nactions: {safe_mod: [x]}\nlog: {levle: info}\n",
            (const char *const[]){"unknown key 'lease_tll', did you mean 'lease_ttl'?",
                                  "unknown action 'safe_mod', did you mean 'safe_mode'?",
                                  "unknown key 'levle', did you mean 'level'?", NULL});
}

TEST(member_that_is_none_is_refused)
{
    refuses("node: n4\nmembers: [n1, n2, n3]\nstate: s\nstore: {host: r}\nhealth: {file: h}\n",
            (const char *const[]){"'n4' is not among the members", NULL});
}

#define BUT_STORE "node: n1\nmembers: [n1]\nstate: s\nhealth: {file: h}\nstore: "
#define STORE_STORE_REFUSES(text, ...)                                                             \
    refuses(BUT_STORE text "\n", (const char *const[]){__VA_ARGS__, NULL})

TEST(store_is_in_one_place)
{
    static const char either[] =
        "the store has either a 'url', a 'host', 'addresses', a 'sentinel' or a socket 'path'";
    STORE_STORE_REFUSES("{host: r, path: /run/r.sock}", either);
    STORE_STORE_REFUSES("{host: r, addresses: [r]}", either);
    STORE_STORE_REFUSES("{port: 70000}", "'70000' is out of range; expected 1..65535", either);
    STORE_STORE_REFUSES("{addresses: [r], port: 7000}",
                        "'port' belongs to a 'host'; an address has its own, as in a:7000");
    load(BUT_STORE "{path: /run/r.sock, port: 7000}\n"); /* without effect */
    assert_int_equal(f.error, 0);
    assert_string_equal(f.c.store.path, "/run/r.sock");
    drop();
}

TEST(store_has_several_addresses)
{
    static const struct {
        const char *host;
        uint16_t port;
    } expected[] = {{"r1", 7000},  {"r2", 6379}, {"10.0.0.1", 1},
                    {"::1", 6379}, {"::1", 7},   {"fe::", 6379}};
    load(BUT_STORE "{addresses: [r1:7000, r2, 10.0.0.1:1, '::1', '[::1]:7', '[fe::]'], "
                   "password: p}\n");
    assert_int_equal(f.error, 0);
    assert_int_equal(f.c.store.places, 6);
    for (uint32_t i = 0; i < 6; i++) {
        assert_string_equal(f.c.store.place[i].host, expected[i].host);
        assert_int_equal(f.c.store.place[i].port, expected[i].port);
    }
    drop();
    STORE_STORE_REFUSES("{addresses: ['r:', 'r:x', 'r:70000', '[::1]7', ':1', '[]:1']}",
                        "'r:' is no address, such as redis-1:6379",
                        "'r:x' is no address, such as redis-1:6379",
                        "'r:70000' is no address, such as redis-1:6379",
                        "'[::1]7' is no address, such as redis-1:6379",
                        "':1' is no address, such as redis-1:6379",
                        "'[]:1' is no address, such as redis-1:6379");
    STORE_STORE_REFUSES("{addresses: []}", "a list of addresses needs one");
    STORE_STORE_REFUSES("{addresses: [a, b, c, d, e, f, g, h, i]}", "more than 8 addresses");
    STORE_STORE_REFUSES("{addresses: r1}", "expected a list such as [redis-1, redis-2], not 'r1'");
}

TEST(store_is_where_sentinels_say)
{
    load(BUT_STORE "{sentinel: {master: mymaster, addresses: [s1, s2:5000], password: hidden}, "
                   "user: u, password: p}\n");
    assert_int_equal(f.error, 0);
    const struct muster_live_sentinel_config *s = &f.c.store.sentinel;
    assert_string_equal(s->master, "mymaster");
    assert_int_equal(s->places, 2);
    assert_string_equal(s->place[0].host, "s1");
    assert_int_equal(s->place[0].port, 26379);
    assert_int_equal(s->place[1].port, 5000);
    assert_string_equal(s->password, "hidden");
    assert_string_equal(f.c.store.password, "p");
    drop();
    STORE_STORE_REFUSES(
        "{sentinel: {master: m}}",
        "'sentinel' needs 'master', the name of the primary there, and 'addresses'");
    STORE_STORE_REFUSES("{sentinel: {master: m, addresses: [s], user: u}}",
                        "there is a 'user' and no 'password'");
    STORE_STORE_REFUSES(
        "{sentinel: {mastr: m, addresses: [s]}}", "unknown key 'mastr', did you mean 'master'?",
        "'sentinel' needs 'master', the name of the primary there, and 'addresses'");
}

TEST(unsafe_timing_is_refused_here_too)
{
    load(GOOD "renew_deadline: 16s\n");
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_int_equal(f.d.errors, 1);
    drop();
}

TEST(local_member_needs_neither_list_nor_store)
{
    load_as("node: alone\nstate: s\nhealth: {file: h}\n", true);
    assert_int_equal(f.error, 0);
    assert_true(f.c.core.local);
    assert_int_equal(f.c.place.count, 1);
    assert_int_equal(f.c.place.voters, 1);
    assert_string_equal(f.c.place.names[0], "alone");
    drop();
    load_as(GOOD, true);
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_string_equal(f.d.at[0].text,
                        "the local coordinator is a cluster of one member, not of 3");
    drop();
}

#define PAIR "node: n1\nmembers: [n1, n2]\nstate: s\nstore: {host: r}\nhealth: {file: h}\n"

TEST(two_voters_must_state_their_authority)
{
    load(PAIR "authority: voters\n");
    assert_int_equal(f.error, 0);
    assert_int_equal(f.d.warnings, 0);
    drop();
    load(PAIR);
    assert_int_equal(f.d.errors, 1);
    assert_non_null(strstr(f.d.at[0].text, "witness: true"));
    assert_non_null(strstr(f.d.at[0].text, "loses writes"));
    drop();
    load(PAIR "voters: 1\n");
    assert_int_equal(f.error, 0);
    assert_int_equal(f.c.core.authority, MUSTER_AUTHORITY_VOTERS);
    drop();
}

TEST(electorate_that_changes_is_loaded)
{
    load("node: n3\nmembers: [n1, n2, n4, n3]\nvoters: 3\nstate: s\nstore: {host: r}\n"
         "health: {file: h}\nelectorate: {generation: 2, previous: [n1, n2, n3]}\n");
    assert_int_equal(f.error, 0);
    assert_int_equal(f.c.place.generation, 2);
    assert_int_equal(f.c.place.voters, 4);
    assert_int_equal(f.c.place.index, 3);
    assert_int_equal(f.c.place.joining, 4);
    assert_int_equal(f.c.place.leaving, 8);
    drop();
    refuses(GOOD "electorate: {generation: 2, previous: [n1, n9]}\n",
            (const char *const[]){
                "'n9' is not among the members; keep a departing voter at the end of that list, "
                "and set 'voters' to the new number of voters",
                NULL});
}

TEST(action_without_a_program_is_refused)
{
    refuses(GOOD "actions: {circuit_restart: [], cache_purge: purge}\n",
            (const char *const[]){"an action needs a program",
                                  "expected a program and its arguments, such as [/bin/valve, "
                                  "close], not 'purge'",
                                  NULL});
}

TEST(enhanced_orchestrator_stands_beside_the_core)
{
    load(GOOD "recovery_policies: {x: {escalation_chain: [{action: restart_radio}]}}\n"
              "actions: {restart_radio: [radio]}\n");
    assert_int_equal(f.error, 0);
    assert_ptr_equal(f.c.core.enhanced, &f.c.node.enhanced);
    assert_int_equal(f.c.core.enhanced->policy_count, 1);
    drop();
    refuses(GOOD "orchestrator: enhanced\nblast_radius: {min_healthy: 4}\n",
            (const char *const[]){"'min_healthy' asks for 4 healthy members, the cluster has 3",
                                  NULL});
}

TEST(included_files_come_beneath_the_daemons)
{
    char path[] = "/tmp/test_live_daemon_config.XXXXXX", text[512];
    int fd = mkstemp(path);
    static const char policies[] = "{phases: {SAFE_MODE: {}}, poll_interval: 3, lease_ttl: 9s}";
    assert_true(fd >= 0);
    assert_int_equal(write(fd, policies, strlen(policies)), (ssize_t)strlen(policies));
    close(fd);
    snprintf(text, sizeof text, GOOD "include: %s\nlease_ttl: 20s\n", path);
    load(text);
    unlink(path);
    assert_int_equal(f.error, 0);
    assert_non_null(f.c.core.enhanced);
    assert_true(f.c.core.recovery.poll_interval == 3 * MUSTER_SECOND);
    assert_true(f.c.core.lease_ttl == 20 * MUSTER_SECOND);
    drop();
    refuses(GOOD "include: [/nonexistent/a.yaml]\n",
            (const char *const[]){"cannot read '/nonexistent/a.yaml': No such file or directory",
                                  NULL});
}

TEST(missing_file_is_an_io_error)
{
    memset(&f, 0, sizeof f);
    f.error = muster_live_config_load(&f.c, "/nonexistent/m.yaml", false, &f.sources, &f.d);
    assert_int_equal(f.error, MUSTER_E_INVALID);
    assert_true(f.d.io);
    drop();
}

TEST(list_or_empty_file_is_no_config)
{
    load("- a\n");
    assert_int_equal(f.error, MUSTER_E_INVALID);
    drop();
    load("");
    assert_int_equal(f.error, MUSTER_E_INVALID);
    drop();
}

#define REFUSES(text, ...) refuses(text, (const char *const[]){__VA_ARGS__, NULL})
#define WITHOUT_STORE      "node: n1\nmembers: [n1]\nstate: state\nhealth: {file: h.json}\n"
#define REDIS_NOTE         "musterd reads 'redis' as 'store', in which 'db' is called 'database'"

TEST(the_legacy_key_redis_stands_for_a_store_that_is_missing)
{
    load(WITHOUT_STORE "redis: {host: r, port: 7, password: '', db: 3, url: 'redis://r:7/3'}");
    assert_int_equal(f.error, 0);
    assert_string_equal(f.c.store.place[0].host, "r");
    assert_int_equal(f.c.store.place[0].port, 7);
    assert_int_equal(f.c.core.database, 3);
    assert_string_equal(f.d.at[0].text, REDIS_NOTE);
    drop();
    load(GOOD "redis: {host: r}");
    assert_string_equal(f.c.store.place[0].host, "::1");
    assert_string_equal(f.d.at[0].text, "'redis' has no effect beside 'store'");
    drop();
    load(GOOD "redis: ~");
    assert_int_equal(f.d.count, 0);
    drop();
}

TEST(what_the_legacy_key_redis_cannot_say_is_refused)
{
    REFUSES(WITHOUT_STORE "redis: {host: r, url: 'rediss://r:6379/0'}", REDIS_NOTE,
            "'url' is not read, and is not redis://r:6379/0 as the other keys say; remove it, or "
            "write 'store'");
    REFUSES(WITHOUT_STORE "redis: {host: r, ssl: true}", REDIS_NOTE,
            "unknown key 'ssl'; expected one of host, port, password, db, url");
    REFUSES(WITHOUT_STORE "redis: redis://r", REDIS_NOTE,
            "'redis' has no 'host'; write store: {host: 127.0.0.1}");
}

TEST(a_plus_in_the_query_of_a_url_stays_and_gets_a_warning)
{
    load(WITHOUT_STORE "store: {url: 'redis://r?password=a+b'}");
    assert_int_equal(f.error, 0);
    assert_string_equal(f.c.store.password, "a+b");
    assert_non_null(strstr(f.d.at[0].text, "%2B or %20"));
    drop();
}

TEST(other_keys_add_to_a_url_but_do_not_override_it)
{
    load(WITHOUT_STORE "store: {url: 'rediss://u@r/3', password_file: /p, tls: {ca_file: /ca}}");
    assert_int_equal(f.error, 0);
    assert_string_equal(f.c.store.tls.ca_file, "/ca");
    assert_int_equal(f.c.core.database, 3);
    drop();
    REFUSES(WITHOUT_STORE "store: {url: 'rediss://r', tls: false}",
            "a rediss:// URL needs TLS; remove 'tls'");
    REFUSES(WITHOUT_STORE "store: {url: 'redis://r/0', database: 2}",
            "'database' conflicts with 'url'; set it in one place");
    REFUSES(WITHOUT_STORE "store: {url: 'redis://word@r'}",
            "'url' has a user and no password; a password follows a colon, as in "
            "redis://:PASSWORD@host");
}
