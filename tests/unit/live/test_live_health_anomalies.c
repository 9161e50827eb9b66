/* SPDX-License-Identifier: Apache-2.0 */
/* Anomalies of the health file: what is read of them, and what the process is told, and when. */
#include "live/health/health_file.h"
#include "tests/lib/scratch.h"

#include <utime.h>

#define S(n)  ((n)*MUSTER_SECOND)
#define AGAIN S(300)

static struct muster_live_anomalies found;
static struct muster_live_told told;
static char why[200];

static int clean(void **state)
{
    memset(&found, 0, sizeof found);
    memset(&told, 0, sizeof told);
    return 0;
}

/* ---- reading ---- */

static void read_json(const char *anomalies, const char *complaint)
{
    char json[4096], room[64];
    (void)snprintf(json, sizeof json, "{\"accuracy\": 1, \"anomalies\": %s}", anomalies);
    struct muster_text text = muster_text_in(room, sizeof room);
    assert_int_equal(muster_health_text(muster_text_bytes(json), &text, &found, why, sizeof why),
                     0);
    /* A value that is not understood makes the member unknown. */
    assert_string_equal(room, strstr(complaint, ", not ") ? "accuracy_ppm=1000000 anomalies=?"
                                                          : "accuracy_ppm=1000000");
    assert_string_equal(why, complaint);
}

static const char *line(uint32_t i, bool comes)
{
    static char room[MUSTER_LIVE_ANOMALY_TEXT_MAX];
    assert_true(i < found.count);
    struct muster_text text = muster_text_in(room, sizeof room);
    muster_live_anomaly_text(&found.at[i], comes, &text);
    return room;
}

TEST_AFTER(clean, entries_become_texts_of_the_verb)
{
    read_json("[{\"anomaly_type\": \"power_fault\", \"severity_score\": 0.92, \"confidence\": 0.9,"
              "  \"recurrence_count\": 2, \"metadata\": {\"bus\": \"A\"}},"
              " {\"anomaly_type\": \"thermal_fault\"}]",
              "");
    assert_int_equal(found.count, 2);
    assert_string_equal(line(0, true),
                        "type=power_fault severity_ppm=920000 confidence_ppm=900000 recurrence=2"
                        " metadata={\"bus\":\"A\"}");
    assert_string_equal(line(1, true), "type=thermal_fault");
    assert_string_equal(line(1, false), "type=thermal_fault stands=yes");
    read_json("[]", "");
    assert_int_equal(found.count, 0);
}

/* As short as it can be, with its numbers as they were written. */
TEST_AFTER(clean, metadata_is_passed_on)
{
    char json[600], expected[400], text[MUSTER_METADATA_MAX];
    const int most = MUSTER_METADATA_MAX - (int)strlen("{'a':''}");
    read_json("[{\"anomaly_type\": \"a\", \"metadata\":\n"
              "  {\"bus\": 2, \"volts\": [0.1, -27.35], \"id\": 9007199254740993,\n"
              "   \"says\": \"a \\\"b\\\"\\n\"}}]",
              "");
    assert_string_equal(line(0, false),
                        "type=a stands=yes metadata={\"bus\":2,\"volts\":[0.1,-27.35],"
                        "\"id\":9007199254740993,\"says\":\"a \\\"b\\\"\\n\"}");
    memset(text, 'x', sizeof text);
    for (int more = 0; more < 2; more++) {
        (void)snprintf(json, sizeof json,
                       "[{\"anomaly_type\": \"a\", \"metadata\": {\"a\": \"%.*s\"}}]", most + more,
                       text);
        read_json(json, more ? "anomalies[0].metadata is left out: longer than 255 bytes" : "");
        (void)snprintf(expected, sizeof expected, "type=a metadata={\"a\":\"%.*s\"}", most, text);
        assert_string_equal(line(0, true), more ? "type=a" : expected);
    }
}

TEST_AFTER(clean, malformed_parts_are_named_and_not_said)
{
    static const struct {
        const char *json, *complaint, *line;
    } rows[] = {
        {"{}", "anomalies is an object, not a list", NULL},
        {"[5]", "anomalies[0] is 5, not an object", NULL},
        {"[{\"anomaly_type\": \"a\", \"severity_score\": 1.01}]",
         "anomalies[0].severity_score is 1.01, not a number from 0 to 1", "type=a"},
        {"[{\"anomaly_type\": \"a\", \"confidence\": \"high\"}]",
         "anomalies[0].confidence is 'high', not a number from 0 to 1", "type=a"},
        {"[{\"anomaly_type\": \"a\", \"recurrence_count\": -1}]",
         "anomalies[0].recurrence_count is -1, not a number from 0", "type=a"},
        {"[{\"anomaly_type\": \"a\", \"metadata\": [2]}]",
         "anomalies[0].metadata is a list, not an object: it is left out", "type=a"},
        {"[{\"severity_score\": 0.9}]",
         "anomalies[0].anomaly_type is missing: taken as unknown_anomaly",
         "type=unknown_anomaly severity_ppm=900000"},
        {"[{\"anomaly_type\": \"power fault\"}]",
         "anomalies[0].anomaly_type is 'power fault', not a word of up to 31 letters: taken as "
         "unknown_anomaly",
         "type=unknown_anomaly"},
        {"[{\"anomaly_type\": \"abcdefghijklmnopqrstuvwxyzabcdef\"}]",
         "anomalies[0].anomaly_type is 'abcdefghijklmnopqrstuvwxyzabcdef', not a word of up to 31 "
         "letters: taken as unknown_anomaly",
         "type=unknown_anomaly"},
        {"[{\"anomaly_type\": \"a\"}, {\"anomaly_type\": \"a\"}]",
         "anomalies[1] is left out: its type is listed already", "type=a"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        read_json(rows[i].json, rows[i].complaint);
        assert_int_equal(found.count, rows[i].line != NULL);
        if (rows[i].line)
            assert_string_equal(line(0, true), rows[i].line);
    }
}

TEST_AFTER(clean, so_many_and_no_more)
{
    char json[2048] = "[";
    for (int i = 0; i < 17; i++)
        (void)snprintf(json + strlen(json), sizeof json - strlen(json),
                       "%s{\"anomaly_type\": \"fault_%d\"}", i ? "," : "", i);
    (void)strcat(json, "]");
    read_json(json, "anomalies[16] is left out: too many anomalies");
    assert_int_equal(found.count, MUSTER_LIVE_ANOMALIES_MAX);
}

TEST_AFTER(clean, longest_text_fits)
{
    read_json("[{\"anomaly_type\": \"abcdefghijklmnopqrstuvwxyzabcde\", \"severity_score\": 1,"
              "  \"confidence\": 1, \"recurrence_count\": 4294967294}]",
              "");
    assert_int_equal(strlen(line(0, false)) + 1 <= MUSTER_LIVE_ANOMALY_TEXT_MAX, 1);
}

/* ---- telling ---- */

/* A reading with these types; the answer has a letter for each: comes or stands. */
static const char *reads(muster_time now, const char *const *types, uint32_t recurrence)
{
    static char answer[MUSTER_LIVE_ANOMALIES_MAX + 1];
    bool comes[MUSTER_LIVE_ANOMALIES_MAX];
    found.count = 0;
    for (; *types; types++) {
        struct muster_live_anomaly *a = &found.at[found.count++];
        *a = (struct muster_live_anomaly){.recurrence = recurrence};
        (void)snprintf(a->type, sizeof a->type, "%s", *types);
    }
    muster_live_anomalies_compare(&told, &found, now, AGAIN, comes);
    for (uint32_t i = 0; i < found.count; i++)
        answer[i] = comes[i] ? 'c' : 's';
    answer[found.count] = 0;
    return answer;
}

#define TYPES(...) ((const char *const[]){__VA_ARGS__, NULL})

TEST_AFTER(clean, an_anomaly_comes_once_and_stands)
{
    assert_string_equal(reads(S(1), TYPES("a"), MUSTER_LIVE_NOT_SAID), "c");
    assert_string_equal(reads(S(2), TYPES("b", "a"), MUSTER_LIVE_NOT_SAID), "cs");
    assert_string_equal(reads(S(3), TYPES("a", "b"), MUSTER_LIVE_NOT_SAID), "ss");
    assert_string_equal(reads(S(4), TYPES("b"), MUSTER_LIVE_NOT_SAID), "s");
    assert_string_equal(reads(S(5), TYPES("a", "b"), MUSTER_LIVE_NOT_SAID), "cs");
}

TEST_AFTER(clean, anomaly_that_recurs_is_reported_again)
{
    assert_string_equal(reads(S(1), TYPES("a"), MUSTER_LIVE_NOT_SAID), "c");
    assert_string_equal(reads(S(2), TYPES("a"), 3), "s");
    assert_string_equal(reads(S(3), TYPES("a"), 4), "c");
    assert_string_equal(reads(S(4), TYPES("a"), 4), "s");
    assert_string_equal(reads(S(5), TYPES("a"), 1), "s");
}

TEST_AFTER(clean, anomaly_that_lasts_is_reported_again_after_a_while)
{
    assert_string_equal(reads(S(1), TYPES("a"), 0), "c");
    assert_string_equal(reads(S(1) + AGAIN - 1, TYPES("a"), 0), "s");
    assert_string_equal(reads(S(1) + AGAIN, TYPES("a"), 0), "c");
    assert_string_equal(reads(S(1) + 2 * AGAIN - 1, TYPES("a"), 0), "s");
}

/* ---- the port ---- */

static uv_loop_t loop;
static char log_text[1024];

static void take_input(void *host, const struct muster_input *in)
{
    size_t used = strlen(log_text);
    if (in->kind == MUSTER_IN_COMMAND) {
        const bool is_over = in->command.verb == MUSTER_VERB_ANOMALY_OVER;
        assert_true(is_over || in->command.verb == MUSTER_VERB_ANOMALY);
        (void)snprintf(log_text + used, sizeof log_text - used, "%s%.*s; ", is_over ? "over " : "",
                       (int)in->data.size, (const char *)in->data.at);
    } else {
        assert_int_equal(in->kind, MUSTER_IN_REPLY);
        (void)snprintf(log_text + used, sizeof log_text - used, "reply %d; ", (int)in->status);
    }
}

static void take_said(void *host, enum muster_live_level level, const char *event, const char *text)
{
    size_t used = strlen(log_text);
    (void)snprintf(log_text + used, sizeof log_text - used, "said %s; ", event);
}

static void take_closed(void *cookie)
{
    *(bool *)cookie = true;
}

static void ask(struct muster_live_health *health, const char *json, const char *expected)
{
    if (json)
        scratch_write("health", json, strlen(json));
    log_text[0] = 0;
    muster_live_health_request(health, 1, S(10));
    assert_int_equal(uv_run(&loop, UV_RUN_DEFAULT), 0);
    assert_string_equal(log_text, expected);
}

TEST_AFTER(clean, the_process_hears_of_them_before_its_health)
{
    static const char fault[] = "{\"anomalies\": [{\"anomaly_type\": \"a\"}]}";
    const struct muster_live_sink sink = {&loop, take_input, take_said};
    bool closed = false;
    assert_int_equal(scratch_make(), 0);
    assert_int_equal(uv_loop_init(&loop), 0);
    struct muster_live_health *health =
        muster_live_health_new(&loop, scratch_path("health"), &sink);
    ask(health, fault, "said anomalies_ignored; reply 0; "); /* a process that knows none */
    ask(health, fault, "reply 0; ");
    muster_live_health_tell(health, AGAIN);
    ask(health, fault, "type=a; reply 0; ");
    ask(health, fault, "type=a stands=yes; reply 0; ");
    ask(health, "{", "said health_unknown; reply 1; "); /* which says nothing of it */
    ask(health, fault, "said health_known; type=a stands=yes; reply 0; ");
    ask(health, "{}", "reply 0; ");
    ask(health, fault, "type=a; reply 0; ");
    /* A stale file withdraws its anomalies once, with those of earlier readings. */
    muster_live_health_configure(health, &(struct muster_live_health_config){.max_age = S(60)});
    ask(health, "{\"anomalies\": [{\"anomaly_type\": \"b\"}]}", "type=b; reply 0; ");
    ask(health, "{", "said health_unknown; reply 1; ");
    assert_int_equal(utime(scratch_path("health"), &(struct utimbuf){1, 1}), 0);
    ask(health, NULL, "said health_unknown; over type=b; over type=a; reply 1; ");
    ask(health, NULL, "reply 1; ");
    ask(health, fault, "said health_known; type=a; reply 0; ");
    /* So does one that has been gone for max_age. */
    muster_live_health_configure(health, &(struct muster_live_health_config){.max_age = 1});
    assert_int_equal(remove(scratch_path("health")), 0);
    ask(health, NULL, "said health_unknown; over type=a; reply 1; ");
    muster_live_health_close(health, take_closed, &closed);
    assert_int_equal(uv_run(&loop, UV_RUN_DEFAULT), 0);
    assert_true(closed);
    assert_int_equal(uv_loop_close(&loop), 0);
    assert_int_equal(scratch_remove(), 0);
}
