/* SPDX-License-Identifier: Apache-2.0 */
/* Health as JSON: what is clear arrives at the core; a value that is not makes the member unknown,
 * and is named. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/health/health.h"
#include "live/health/health_file.h"
#include "tests/lib/unit_test.h"

static char room[MUSTER_LIVE_HEALTH_TEXT_ROOM];
static struct muster_text text;
static char why[400];
static struct muster_live_anomalies anomalies;

static int translate(struct muster_bytes json)
{
    memset(why, 'w', sizeof why - 1);
    text = muster_text_in(room, sizeof room);
    return muster_health_text(json, &text, &anomalies, why, sizeof why);
}

static void assert_becomes(const char *json, const char *expected, const char *complaint)
{
    assert_int_equal(translate(muster_text_bytes(json)), 0);
    assert_string_equal(room, expected);
    assert_int_equal(text.length, strlen(expected));
    assert_string_equal(why, complaint);
}

static void assert_refused(const char *json, const char *expected)
{
    assert_int_equal(translate(muster_text_bytes(json)), MUSTER_E_INVALID);
    assert_string_equal(room, "");
    assert_int_equal(text.length, 0);
    assert_string_equal(why, expected);
}

static struct muster_health parsed(const char *json)
{
    struct muster_health h;
    assert_int_equal(translate(muster_text_bytes(json)), 0);
    muster_health_parse(&h, muster_text_written(&text));
    return h;
}

TEST(the_whole_state_arrives_at_the_core)
{
    struct muster_health h =
        parsed("{\"system\": {\"status\": \"DEGRADED\", \"failed_components\": 1,"
               "              \"degraded_components\": 2, \"total_components\": 9},"
               " \"circuit_breaker\": {\"state\": \"HALF_OPEN\", \"open_duration_seconds\": 301.9},"
               " \"retry\": {\"state\": \"CRITICAL\", \"failures_1h\": 51},"
               " \"fallback\": {\"mode\": \"SAFE\"}, \"accuracy\": 0.93,"
               " \"components\": {\"db\": {\"status\": \"FAILED\"}}, \"else\": [1, {}, null]}");
    assert_string_equal(why, "");
    assert_string_equal(room, "system=DEGRADED failed=1 degraded=2 total=9 circuit=HALF_OPEN "
                              "open_s=301 retry=CRITICAL failures_1h=51 fallback=SAFE "
                              "accuracy_ppm=930000 component.db=FAILED");
    assert_int_equal(h.system, MUSTER_SYSTEM_DEGRADED);
    assert_int_equal(h.failed_components, 1);
    assert_int_equal(h.degraded_components, 2);
    assert_int_equal(h.total_components, 9);
    assert_int_equal(h.circuit, MUSTER_CIRCUIT_HALF_OPEN);
    assert_int_equal(h.open_duration, 301 * MUSTER_SECOND);
    assert_int_equal(h.retry, MUSTER_RETRY_CRITICAL);
    assert_int_equal(h.failures_1h, 51);
    assert_int_equal(h.fallback, MUSTER_MODE_SAFE);
    assert_int_equal(h.accuracy_ppm, 930000);
}

TEST(missing_parts_are_left_out)
{
    assert_becomes("{}", "", "");
    assert_becomes(" {\"system\": {}, \"retry\": {\"failures_1h\": 0}, \"components\": {}}\n",
                   "failures_1h=0", "");
    struct muster_health h = parsed("{}"), unknown;
    muster_health_unknown(&unknown);
    assert_memory_equal(&h, &unknown, sizeof h);
}

/* Every word, in both cases, is one that the core knows; only UNKNOWN is unknown. */
TEST(states_are_read_in_either_case)
{
    static const struct {
        const char *part, *name, *words[4];
    } rows[] = {
        {"system", "status", {"HEALTHY", "DEGRADED", "FAILED", "UNKNOWN"}},
        {"circuit_breaker", "state", {"CLOSED", "HALF_OPEN", "OPEN", "UNKNOWN"}},
        {"retry", "state", {"STABLE", "ELEVATED", "CRITICAL", "UNKNOWN"}},
        {"fallback", "mode", {"PRIMARY", "HEURISTIC", "SAFE", "UNKNOWN"}},
    };
    char json[200], word[32];
    for (size_t i = 0; i < 4; i++) {
        for (int w = 0; w < 8; w++) {
            (void)snprintf(word, sizeof word, "%s", rows[i].words[w / 2]);
            for (char *c = word; w % 2 && *c; c++)
                *c = (char)(*c == '_' ? *c : *c | 0x20);
            (void)snprintf(json, sizeof json, "{\"%s\": {\"%s\": \"%s\"}}", rows[i].part,
                           rows[i].name, word);
            struct muster_health h = parsed(json);
            const unsigned found[] = {h.system, h.circuit, h.retry, h.fallback};
            assert_int_equal(found[i], (w / 2 + 1) % 4);
            assert_string_equal(why, "");
        }
    }
}

/* As programs and people write it. The second text is what the core gets. */
TEST(what_is_clear_is_read)
{
    static const char *const rows[][2] = {
        {"{\"system\": {\"status\": \"OK\"}}", "system=HEALTHY circuit=CLOSED retry=STABLE"},
        {"{\"system\": {\"status\": \"pass\"}}", "system=HEALTHY circuit=CLOSED retry=STABLE"},
        {"{\"system\": {\"status\": \" Warn \"}}", "system=DEGRADED"},
        {"{\"system\": {\"status\": \"DOWN\"}}", "system=FAILED"},
        {"{\"system\": {\"status\": \"FAILED\\u0000\\u0000\"}}", "system=FAILED"},
        {"{\"system\": \"FAILED\"}", "system=FAILED"},
        {"{\"system\": null, \"retry\": {\"state\": null}}", "retry=UNKNOWN"},
        {"{\"circuit_breaker\": {\"state\": \"half-open\"}}", "circuit=HALF_OPEN"},
        {"{\"circuitBreaker\": {\"State\": \"HalfOpen\"}}", "circuit=HALF_OPEN"},
        {"{\"circuit_breaker\": {\"open_duration_seconds\": \"600\"}}", "open_s=600"},
        {"{\"CircuitBreaker\": {\"OpenDurationSeconds\": \"600.5\"}}", "open_s=600"},
        {"{\"retry\": {\"failures_1h\": \" 5.1e1 \"}}", "failures_1h=51"},
        {"{\"accuracy\": \"0.29\"}", "accuracy_ppm=290000"},
        {"\xef\xbb\xbf{\"accuracy\": 1}\r\n", "accuracy_ppm=1000000"},
        {"{\"note\": \"a\\u0000b\", \"load\": [NaN, -Infinity], \"accuracy\": 1}",
         "accuracy_ppm=1000000"},
        {"{\"components\": {\"db\": \"failed\", \"my radio\": {\"status\": \"ok\"}}}",
         "component.db=FAILED component.my%20radio=HEALTHY"},
        {"{\"status\": \"UP\"}", "system=HEALTHY circuit=CLOSED retry=STABLE"},
        {"{\"status\": \"DOWN\"}", "system=FAILED"},
        {"{\"status\": \"OUT_OF_SERVICE\"}", "system=FAILED"},
        {"{\"status\": \"warn\"}", "system=DEGRADED"},
        {"{\"status\": \"UP\", \"system\": \"FAILED\"}", "system=FAILED"},
        {"{\"status\": \"DOWN\", \"retry\": \"STABLE\"}", "system=FAILED retry=STABLE"},
        {"{\"status\": \"warn\", \"retry\": \"STABLE\"}", "system=DEGRADED retry=STABLE"},
        {"{\"status\": \"DOWN\", \"system\": \"DEGRADED\"}", "system=FAILED"},
        {"{\"status\": \"warn\", \"system\": \"FAILED\"}", "system=FAILED"},
        {"{\"status\": \"warn\", \"system\": \"UP\"}",
         "system=DEGRADED circuit=CLOSED retry=STABLE"},
        {"{\"status\": 7, \"circuit_breaker\": \"OPEN\"}", "circuit=OPEN"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_becomes(rows[i][0], rows[i][1], "");
        struct muster_health h;
        muster_health_parse(&h, muster_text_written(&text));
        assert_false(h.member_unknown);
    }
}

TEST(value_that_is_not_understood_is_named_and_makes_the_member_unknown)
{
    static const char *const bad[][2] = {
        {"true", "true"},
        {"\"HEALTY\"", "'HEALTY'"},
        {"\"\"", "''"},
        {"\"a\\u0000b\"", "'a\\u0000b'"},
        {"\"1,5\"", "'1,5'"},
        {"\"600s\"", "'600s'"},
        {"[]", "a list"},
        {"{}", "an object"},
        {"-0.5", "-0.5"},
        {"NaN", "'NaN'"},
        {"-Infinity", "'-Infinity'"},
        {"9007199254740992", "9007199254740992"},
        {"\"a word that is much longer than any of ours\"",
         "'a word that is much longer than any of ..."},
    };
    char json[400], expected[400];
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        (void)snprintf(json, sizeof json,
                       "{\"system\": {\"failed_components\": %s, \"status\": \"HEALTHY\"},"
                       " \"circuit_breaker\": {\"state\": \"CLOSED\"},"
                       " \"retry\": {\"failures_1h\": 0, \"state\": %s}, \"accuracy\": %s,"
                       " \"components\": {\"a\": {\"status\": \"HEALTHY\"}}}",
                       bad[i][0], bad[i][0], bad[i][0]);
        (void)snprintf(expected, sizeof expected,
                       "system.failed_components is %s, not a number from 0; "
                       "retry.state is %s, not STABLE, ELEVATED, CRITICAL or UNKNOWN; "
                       "accuracy is %s, not a number from 0 to 1",
                       bad[i][1], bad[i][1], bad[i][1]);
        struct muster_health h = parsed(json);
        assert_true(h.failed_components == MUSTER_COUNT_UNKNOWN);
        assert_int_equal(h.retry, MUSTER_RETRY_UNKNOWN);
        assert_true(h.accuracy_ppm == MUSTER_COUNT_UNKNOWN);
        assert_int_equal(h.system, MUSTER_SYSTEM_HEALTHY); /* the rest is believed */
        assert_int_equal(h.failures_1h, 0);
        assert_true(h.member_unknown);
        assert_int_not_equal(muster_health_classify(muster_health_score(&h)),
                             MUSTER_HEALTH_HEALTHY);
        assert_string_equal(why, expected);
    }
}

TEST(complaints_without_room_are_counted)
{
    static const char json[] = "{\"system\": 5, \"circuit_breaker\": [], \"fallback\": \"SAVE\","
                               " \"components\": {\"a b\": 5}}";
    char small[100];
    text = muster_text_in(room, sizeof room);
    assert_int_equal(muster_health_text(muster_text_bytes(json), &text, NULL, small, sizeof small),
                     0);
    assert_string_equal(room, "system=? circuit=? fallback=? component.a%20b=?");
    assert_string_equal(small, "system is 5, not HEALTHY, DEGRADED, FAILED or UNKNOWN; and 3 more");
}

TEST(numbers_are_rounded_down)
{
    assert_becomes("{\"system\": {\"failed_components\": 1.999, \"degraded_components\": -0.0,"
                   " \"total_components\": 9007199254740991}, \"retry\": {\"failures_1h\": 2e1}}",
                   "failed=1 degraded=0 total=9007199254740991 failures_1h=20", "");
}

TEST(a_share_becomes_its_ppm_exactly)
{
    char json[64], expected[64];
    for (unsigned ppm = 0; ppm <= MUSTER_PPM; ppm += 7) {
        (void)snprintf(json, sizeof json, "{\"accuracy\": %u.%06u9}", ppm / MUSTER_PPM,
                       ppm % MUSTER_PPM);
        json[strlen(json) - 2] = ppm % 2 ? '9' : '0';
        (void)snprintf(expected, sizeof expected, "accuracy_ppm=%u", ppm);
        assert_becomes(json, expected, "");
    }
    assert_becomes("{\"accuracy\": 1}", "accuracy_ppm=1000000", "");
    assert_becomes("{\"accuracy\": 1.0000001}", "accuracy_ppm=?",
                   "accuracy is 1.0000001, not a number from 0 to 1");
    assert_becomes("{\"accuracy\": 1e-320}", "accuracy_ppm=0", "");
}

/* ---- components ---- */

TEST(components_that_are_not_understood_are_unknown)
{
    struct muster_health h =
        parsed("{\"components\": {\"a\": {\"status\": \"failed\"}, \"b-1.x_Y\": {\"status\": 7},"
               " \"d\": {}, \"x=1 system\": {\"status\": \"HEALTHY\"}, \"\\u00e9\": \"FAILED\"}}");
    assert_string_equal(room, "component.a=FAILED component.b-1.x_Y=? component.d=UNKNOWN "
                              "component.x%3d1%20system=HEALTHY component.?=FAILED");
    assert_string_equal(why, "components.b-1.x_Y is 7, not HEALTHY, DEGRADED, FAILED or UNKNOWN; "
                             "components.d has no status");
    assert_int_equal(h.failed_components, 2);
    assert_int_equal(h.unknown_components, 2);
    assert_int_equal(h.total_components, 5);
    assert_becomes("{\"components\": [\"a\"]}", "component.?=?",
                   "components is a list, not an object with the status of each");
}

TEST(components_that_do_not_fit_are_all_left_out)
{
    static char json[200000];
    size_t used = (size_t)snprintf(json, sizeof json, "{\"accuracy\": 0.5, \"components\": {");
    for (int i = 0; i < 2000; i++)
        used += (size_t)snprintf(json + used, sizeof json - used,
                                 "%s\"component-%d\": {\"status\": \"HEALTHY\"}", i ? "," : "", i);
    (void)snprintf(json + used, sizeof json - used, "}}");
    assert_becomes(json, "accuracy_ppm=500000 component.?=?", "components are too many");
}

/* Components without room are not told: `?` stands for them, where that fits. */
TEST(a_text_without_room_is_refused)
{
    static const char *const texts[] = {"accuracy_ppm=500000", "accuracy_ppm=500000 component.?=?",
                                        "accuracy_ppm=500000 component.a=UNKNOWN"};
    struct muster_bytes json =
        muster_text_bytes("{\"accuracy\": 0.5, \"components\": {\"a\": {}}}");
    char small[sizeof "accuracy_ppm=500000 component.a=UNKNOWN"];
    for (size_t size = 0; size <= sizeof small; size++) {
        const char *expected = "";
        memset(small, 'x', sizeof small);
        text = muster_text_in(small, size);
        int error = muster_health_text(json, &text, NULL, why, size);
        for (size_t i = 0; i < 3; i++)
            expected = size > strlen(texts[i]) ? texts[i] : expected;
        assert_int_equal(error, expected[0] ? 0 : MUSTER_E_INVALID);
        if (size > 0)
            assert_string_equal(small, expected);
        assert_int_equal(text.length, strlen(expected));
    }
}

/* ---- no health at all ---- */

TEST(text_that_is_no_json_object_is_refused)
{
    assert_refused("", "no valid JSON in line 1, column 0: '[' or '{' expected");
    assert_refused("[]", "no JSON object");
    assert_refused("5", "no valid JSON in line 1, column 1: '[' or '{' expected");
    assert_refused("{\"accuracy\": NaN, :}",
                   "no valid JSON in line 1, column 21: string or '}' expected");
    assert_refused("{\"accuracy\": NAN}", "no valid JSON in line 1, column 16: invalid token");
    assert_refused("{\"a\": 1, \"b\": \"\\\"NaN\"",
                   "no valid JSON in line 1, column 21: '}' expected");
    assert_refused("{\"accuracy\":\n\n 01}", "no valid JSON in line 3, column 2: invalid token");
    assert_refused("{\"accuracy\": 1}\nx",
                   "no valid JSON in line 2, column 1: end of file expected");
    assert_refused("{\"system\": {\"status\": \"HEALTHY\"",
                   "no valid JSON in line 1, column 31: '}' expected");
    assert_int_equal(translate((struct muster_bytes){NULL, 0}), MUSTER_E_INVALID);
    assert_int_equal(translate((struct muster_bytes){(const uint8_t *)"{}\0", 3}),
                     MUSTER_E_INVALID);
}

TEST(what_python_writes_beside_the_status_is_read)
{
    const char *const values[] = {"\"\\ud83d\\ude00\\\\ud83d\\\"\"", "[NaN, -Infinity, Infinity]",
                                  "1, \"x\": 2", "1, \"status\": \"UP\"", "18446744073709551616"};
    for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
        char reason[200], body[200];
        (void)snprintf(body, sizeof body, "{\"x\": %s, \"status\": \"WARN\"}", values[i]);
        const char *word =
            muster_health_body_status(muster_text_bytes(body), reason, sizeof reason);
        assert_string_equal(reason, "");
        assert_string_equal(word, "DEGRADED");
    }
}

TEST(a_byte_order_mark_and_any_line_ends_are_read)
{
    assert_becomes("\xef\xbb\xbf{\"url\": \"a//b\\\"/*\",\r\n\"accuracy\": 0.5\r}\r\n",
                   "accuracy_ppm=500000", "");
}

TEST(a_body_that_is_meant_as_json_is_never_ignored)
{
#define BYTES(text) {(const uint8_t *)(text), sizeof(text) - 1}
    static const struct {
        struct muster_bytes body;
        const char *cause;
    } cases[] = {
        {BYTES("\xff\xfe{\0}\0"), "save it as UTF-8"},
        {BYTES("\0 \0{\0}"), "save it as UTF-8"},
        {BYTES("{\0\0\0}\0\0\0"), "save it as UTF-8"},
        {BYTES("// by hand\n{\"status\": \"DOWN\"}"), "JSON has no comments"},
        {BYTES("{\"status\": \"DOWN\" /* by hand */}"), "JSON has no comments"},
        {BYTES("{\"status\": \"DOWN\",\n}"), "no comma before a closing bracket"},
        {BYTES("{\"status\": \"DOWN\", \"x\": \"\\ud83d\"}"), "come in pairs"},
        {BYTES("{\"status\": \"DOWN\", \"x\": 1e999}"), "overflow"},
    };
#undef BYTES
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char reason[200];
        assert_null(muster_health_body_status(cases[i].body, reason, sizeof reason));
        assert_non_null(strstr(reason, cases[i].cause));
    }
}

TEST(a_refusal_names_what_people_did)
{
    assert_refused(
        "{\"accuracy\":\xc2\xa0 1}",
        "no valid JSON in line 1, column 13: a non-breaking space (U+00A0); type a blank");
    assert_refused("{\"a\": \"caf\xe9\"}", "no valid JSON in line 1, column 10: this is not UTF-8, "
                                           "but perhaps Latin-1; save it as UTF-8");
    assert_refused("```json\n{}",
                   "no valid JSON in line 1, column 1: a fence of Markdown; delete this line");
    assert_refused("{'a': 1}", "no valid JSON in line 1, column 2: JSON has true, false, "
                               "null and double quotes; in Python use json.dump");
}

TEST(deep_nesting_is_refused)
{
    static char json[1 << 20];
    memset(json, '[', sizeof json - 1);
    assert_refused(json, "no valid JSON in line 1, column 2049: maximum parsing depth reached");
    for (size_t i = 0; i + 5 < sizeof json; i += 5)
        memcpy(json + i, "{\"a\":", 5);
    assert_refused(json, "no valid JSON in line 1, column 10241: maximum parsing depth reached");
}

/* ---- whatever comes ---- */

static uint32_t draw(uint32_t below)
{
    static uint32_t seed = 1;
    seed = seed * 1664525 + 1013904223;
    return (uint32_t)((uint64_t)seed * below >> 32);
}

/* Whatever went in: a line, of tokens that the core knows, and one line of complaint. */
static void assert_sound(int error)
{
    assert_true(error == 0 || error == MUSTER_E_INVALID);
    assert_true(error == 0 || text.length == 0);
    assert_int_equal(text.length, strlen(room));
    for (const char *c = room; *c; c++)
        assert_in_range(*c, ' ', '~');
    for (const char *c = why; *c; c++)
        assert_true((uint8_t)*c >= ' ');
    struct muster_bytes rest = muster_text_written(&text), name;
    for (struct muster_bytes value = muster_text_token(&rest); value.size > 0;
         value = muster_text_token(&rest)) {
        assert_true(muster_text_split(&value, '=', &name));
        assert_true(value.size > 0 && name.size > 0);
        assert_null(memchr(value.at, '=', value.size));
    }
    struct muster_health h;
    muster_health_parse(&h, muster_text_written(&text));
    assert_true(muster_health_score(&h) <= MUSTER_PPM);
}

TEST(mutated_states_never_harm)
{
    static const char sound[] =
        "{\"system\": {\"status\": \"DEGRADED\", \"failed_components\": 1}, \"accuracy\": 0.9,\n"
        "\"circuit_breaker\": {\"state\": \"OPEN\", \"open_duration_seconds\": 301},\n"
        "\"retry\": {\"state\": \"STABLE\", \"failures_1h\": 51},"
        "\"fallback\": {\"mode\": \"SAFE\"},"
        "\"components\": {\"a\": {\"status\": \"FAILED\"}, \"b\": {\"status\": \"HEALTHY\"}}}";
    static const char salt[] = "{}[]\",:\\0123456789-+.eE nulltrue\n\t\xff\xc3";
    uint32_t accepted = 0;
    for (int round = 0; round < 20000; round++) {
        uint8_t json[sizeof sound + 8];
        size_t size = sizeof sound - 1;
        memcpy(json, sound, size);
        for (uint32_t left = 1 + draw(4); left > 0; left--) {
            size_t at = draw((uint32_t)size);
            switch (draw(4)) {
            case 0:
                json[at] = (uint8_t)draw(256);
                break;
            case 1:
                json[at] = (uint8_t)salt[draw(sizeof salt)];
                break;
            case 2:
                memmove(json + at, json + at + 1, --size - at);
                break;
            default:
                memmove(json + at + 1, json + at, size++ - at);
                break;
            }
        }
        uint8_t *exact = malloc(size); /* so that a sanitizer sees who reads beyond */
        assert_non_null(exact);
        memcpy(exact, json, size);
        int error = translate((struct muster_bytes){exact, size});
        free(exact);
        assert_sound(error);
        accepted += error == 0;
    }
    assert_in_range(accepted, 1000, 19000); /* both ways were gone */
}

TEST(every_prefix_and_random_bytes_never_harm)
{
    uint8_t bytes[64];
    for (int round = 0; round < 5000; round++) {
        size_t size = draw(sizeof bytes);
        for (size_t i = 0; i < size; i++)
            bytes[i] = (uint8_t)draw(256);
        bytes[0] = '{';
        assert_sound(translate((struct muster_bytes){bytes, size}));
    }
    static const char sound[] = "{\"components\": {\"a\": {\"status\": \"FAILED\"}}}";
    for (size_t size = 0; size < sizeof sound - 1; size++)
        assert_int_equal(translate((struct muster_bytes){(const uint8_t *)sound, size}),
                         MUSTER_E_INVALID);
}

TEST(a_key_that_resembles_a_missing_one_is_named)
{
    assert_becomes("{\"sytem\": {\"status\": \"FAILED\"}}", "",
                   "sytem is ignored: did you mean 'system'?");
    assert_becomes("{\"stauts\": \"UP\"}", "", "stauts is ignored: did you mean 'status'?");
    assert_becomes("{\"system\": {\"status\": \"OK\", \"failed_component\": 3}}",
                   "system=HEALTHY circuit=CLOSED retry=STABLE",
                   "system.failed_component is ignored: did you mean 'failed_components'?");
    assert_becomes("{\"circuit_breaker\": {\"status\": \"OPEN\"}}", "",
                   "circuit_breaker.status is ignored: did you mean 'state'?");
    assert_becomes("{\"anomalies\": [{\"anomaly_type\": \"a\", \"severity_scor\": 1}]}", "",
                   "anomalies[0].severity_scor is ignored: did you mean 'severity_score'?");
}

TEST(keys_of_ones_own_pass_in_silence)
{
    assert_becomes(
        "{\"uptime\": 1, \"system\": {\"healthy_components\": 3, \"TotalComponents\": 3},"
        " \"retry\": {\"failures_1h\": 1, \"failures_24h\": 2}}",
        "total=3 failures_1h=1", "");
}
