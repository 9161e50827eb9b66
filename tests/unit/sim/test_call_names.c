/* SPDX-License-Identifier: Apache-2.0 */
/* Which writes of a client begin a call, and its name. */
#include "core/base/text.h"
#include "sim/fuzz/matrix/call_effects.h"
#include "sim/hosts/native/watch/call_bursts.h"
#include "sim/wire/call_names.h"
#include "sim/wire/call_stream.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>

#define BYTES(literal) literal, sizeof(literal) - 1
#define ROWS(array)    (sizeof(array) / sizeof *(array))

static void *stream;
static int64_t now;
static struct muster_supervisor_request latest;
static char message[2048];
static size_t message_size;

static void reconnect(void)
{
    if (stream)
        call_stream_reader.forget(stream);
    stream = NULL;
}

static void expect(const void *data, size_t size, const char *name, bool is_partial)
{
    latest = call_stream_reader.write(&stream, data, size, now);
    assert_string_equal(latest.name, name);
    assert_int_equal(latest.is_partial, is_partial);
}

static void reply(const void *data, size_t size)
{
    call_stream_reader.receive(stream, data, size);
}

static void append(const void *data, size_t size)
{
    assert_true(message_size + size <= sizeof message);
    memcpy(message + message_size, data, size);
    message_size += size;
}

static void expect_message(const char *name, bool is_partial)
{
    expect(message, message_size, name, is_partial);
    message_size = 0;
}

static void add_command(const char *words)
{
    char head[32] = "";
    uint32_t count = 0;
    for (struct muster_bytes rest = muster_text_bytes(words); muster_text_token(&rest).size > 0;)
        count++;
    append(head, (size_t)snprintf(head, sizeof head, "*%u\r\n", count));
    for (struct muster_bytes rest = muster_text_bytes(words); count > 0; count--) {
        const struct muster_bytes word = muster_text_token(&rest);
        append(head, (size_t)snprintf(head, sizeof head, "$%zu\r\n", word.size));
        append(word.at, word.size);
        append(BYTES("\r\n"));
    }
}

static void put_postgres(char type, const char *body, size_t size)
{
    const uint8_t head[] = {type, 0, 0, (size + 4) >> 8, size + 4};
    append(head, sizeof head);
    append(body, size);
}

static void put_mysql(uint8_t sequence, const char *body, size_t size)
{
    const uint8_t head[] = {size, size >> 8, 0, sequence};
    append(head, sizeof head);
    append(body, size);
}

TEST(redis)
{
    static const char *const rows[][2] = {
        {"set k hunter2", "SET"},
        {"AUTH user hunter", "AUTH"},
        {"HELLO 3 AUTH user hunter", "HELLO"},
        {"client setinfo LIB-NAME x", "CLIENT SETINFO"},
        {"CONFIG SET requirepass hunter", "CONFIG SET"},
        {"EVALSHA 3F2A1B0000000000000000000000000000000000 0", "EVALSHA 3f2a1b"},
        {"EVAL abc 0", "EVAL a9993e"},
        {"FCALL take_lock 0", "FCALL take_lock"},
        {"JSON.SET k $ 1", "JSON.SET"}};
    for (size_t i = 0; i < ROWS(rows); i++) {
        add_command(rows[i][0]);
        expect_message(rows[i][1], false);
    }
    add_command("MULTI");
    add_command("INCR n");
    add_command("EXEC");
    expect_message("MULTI INCR", false);
    expect(BYTES("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$14\r\n"), "SET", true);
    expect(BYTES("*1\r\n$4\r\nPING\r\n"), "", true); /* the value */
    expect(BYTES("\r\n"), "", false);
    expect(BYTES("PING\r\n"), "PING", false);
    reconnect();
}

TEST(http)
{
    static const char *const rows[][2] = {
        {"/", "/"},
        {"/orders/17/items?token=hunter", "/orders/*/items"},
        {"/v1/users/me@example.com/", "/v1/users/*"},
        {"/jobs/6f1c2a9e-aaaa-bbbb-cccc-dddddddddddd", "/jobs/*"},
        {"/bot/AbCdEf/send", "/bot/*/send"},
        {"/share/qwertyuiopasdfghjkl", "/share/*"},
        {"/reset-password/hunter/now", "/reset-password/*/*"},
        {"/v1/kv/alice", "/v1/kv/*"},
        {"http://user:hunter@api/orders", "/orders"},
        {"/resetPassword/hunter", "/resetPassword/*"},
        {"/share/xKqTzWpLmN", "/share/*"},
        {"/v3/kv/put", "/v3/kv/put"},
        {"/api/getOrder", "/api/getOrder"},
        {"/api/ListURLsById", "/api/ListURLsById"},
        {"/apis/v1beta1/events_v2/user1", "/apis/v1beta1/events_v2/*"},
        {"/v1/jobs/17:cancel", "/v1/jobs/* cancel"},
        {"/?Version=1&Action=SendMessage&Body=hunter", "/ SendMessage"},
        {"/tenants/7/orders/17/pay", "/tenants/*/orders/*/pay"}};
    char line[128], name[64];
    for (size_t i = 0; i < ROWS(rows); i++) {
        (void)snprintf(line, sizeof line, "DELETE %s HTTP/1.1\r\n\r\n", rows[i][0]);
        (void)snprintf(name, sizeof name, "DELETE %s", rows[i][1]);
        expect(line, strlen(line), name, false);
    }
    expect(BYTES("POST / HTTP/1.1\r\nx-amz-target: DynamoDB_20120810.PutItem\r\n\r\n"),
           "POST / PutItem", false);
    expect(BYTES("POST /x HTTP/1.1\r\nContent-Length: 6\r\n\r\n"), "POST /x", true);
    reply(BYTES("HTTP/1.1 100 Continue\r\n\r\n"));
    expect(BYTES("GET /y"), "", false);
    expect(BYTES("CONNECT api:443 HTTP/1.1\r\n\r\n"), "CONNECT", false);
    expect(BYTES("\x16\x03\x01\x00\x01\x01"), "TLS handshake", false);
    expect(BYTES("\x17\x03\x03\x00\x04SET "), "8-15 bytes", false);
    reconnect();
}

static struct muster_supervisor_request name_long_path(const char *middle)
{
    char line[256];
    const int size = snprintf(line, sizeof line, "GET /subscriptions/organizations/%s/alerts/"
                              "destinations/preferences/confirmations HTTP/1.1\r\n\r\n", middle);
    return call_stream_reader.write(&stream, line, (size_t)size, now);
}

TEST(long_paths_stay_apart)
{
    const struct muster_supervisor_request a = name_long_path("users"), b = name_long_path("teams");
    assert_string_not_equal(a.name, b.name);
    assert_non_null(strstr(a.name, "/preferences/confirmations"));
    assert_true(strlen(a.name) + CALL_POSITION_ROOM < MUSTER_CALL_SIZE);
    reconnect();
}

enum { DATA, HEADERS, PING = 6, CONTINUATION = 9, END_STREAM = 1, END_HEADERS = 4, PADDED = 8 };

static void put_frame(uint8_t type, uint8_t flags, uint8_t id, const char *body, size_t size)
{
    const uint8_t head[] = {0, 0, size, type, flags, 0, 0, 0, id};
    append(head, sizeof head);
    append(body, size);
}

/* Returns whether the frames so far have the reply to the latest call. */
static bool reply_with_frames(void)
{
    const bool is_reply = call_stream_reader.is_reply(stream, call_stream_reader.latest(stream),
                                                      message, message_size);
    reply(message, message_size);
    message_size = 0;
    return is_reply;
}

TEST(http2)
{
    expect(BYTES("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), "HTTP/2 preface", false);
    put_frame(PING, 0, 0, BYTES("12345678"));
    expect_message("", false);
    put_frame(HEADERS, PADDED, 1, BYTES("\x02\x83\x44\x0e/a.v1.KV/Put2x.."));
    put_frame(CONTINUATION, END_HEADERS, 1, BYTES("\x5f\x10" "application/grpc"));
    expect_message("POST /a.v1.KV/Put2x", true);
    put_frame(DATA, 0, 1, BYTES("hunter"));
    expect_message("", false);
    put_frame(PING, 0, 0, BYTES("12345678"));
    put_frame(HEADERS, END_HEADERS, 1, BYTES("\x88"));
    assert_false(reply_with_frames());
    put_frame(DATA, 0, 1, BYTES("x"));
    assert_true(reply_with_frames());
    put_frame(DATA, 0, 1, BYTES("another message"));
    expect_message("POST /a.v1.KV/Put2x", false);
    put_frame(HEADERS, END_HEADERS | END_STREAM, 3, BYTES("\x83\xbf\xbe")); /* from the table */
    expect_message("POST /a.v1.KV/Put2x", false);
    put_frame(DATA, 0, 1, BYTES("of the other stream"));
    assert_false(reply_with_frames());
    put_frame(HEADERS, END_HEADERS | END_STREAM, 3, BYTES("\x88"));
    assert_true(reply_with_frames());
    reconnect();
}

TEST(open_stream_outlasts_any_number_of_others)
{
    expect(BYTES("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), "HTTP/2 preface", false);
    put_frame(HEADERS, END_HEADERS, 1, BYTES("\x83\x04\x06/watch"));
    put_frame(DATA, 0, 1, BYTES("x"));
    expect_message("POST /watch", false);
    for (uint8_t id = 3; id < 255; id += 2) { /* every other one stays open, too */
        put_frame(HEADERS, END_HEADERS, id, BYTES("\x83\x04\x05/work"));
        put_frame(DATA, id % 4 == 1 ? END_STREAM : 0, id, BYTES("x"));
        expect_message("POST /work", false);
    }
    now += 50 * MUSTER_MILLISECOND;
    put_frame(DATA, 0, 1, BYTES("x"));
    expect_message("POST /watch", false);
    reconnect();
}

TEST(upgrade_to_http2_is_followed)
{
    static const char answer[] = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: h2c\r\n\r\n"
                                 "\0\0\x06\x04\0\0\0\0\0\0\x03"; /* and a part of SETTINGS */
    expect(BYTES("GET /health HTTP/1.1\r\nupgrade: h2c\r\n\r\n"), "GET /health", false);
    for (size_t i = 0; i < sizeof answer - 1; i++)
        reply(answer + i, 1);
    expect(BYTES("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), "HTTP/2 preface", false);
    assert_string_equal(latest.alias, "PRI");
    reply(BYTES("\0\0\0\x64"));
    put_frame(HEADERS, END_HEADERS | END_STREAM, 3, BYTES("\x83\x04\x07/refund"));
    expect_message("POST /refund", false);
    assert_string_equal(latest.alias, "16-31 bytes");
    put_frame(DATA, 0, 1, BYTES("of the first request"));
    assert_false(reply_with_frames());
    put_frame(HEADERS, END_HEADERS | END_STREAM, 3, BYTES("\x88"));
    assert_true(reply_with_frames());
    reconnect();
}

TEST(refused_upgrade_stays_http1)
{
    expect(BYTES("GET /health HTTP/1.1\r\nUpgrade: h2c\r\n\r\n"), "GET /health", false);
    reply(BYTES("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"));
    expect(BYTES("POST /pay HTTP/1.1\r\nContent-Length: 1\r\n\r\n"), "POST /pay", true);
    reconnect();
}

TEST(patterns)
{
    static const struct {
        const char *pattern, *name;
        bool matches;
    } rows[] = {{"POST /orders/*", "POST /orders/*", true},
                {"POST /orders/*", "POST /orders/search", false},
                {"POST /api/*", "POST /api/chargeCard", true},
                {"POST /api/* [2]", "POST /api/chargeCard", false},
                {"POST /v3/kv/*", "POST /v3/kv/put", true},
                {"POST /", "POST / PutItem", true},
                {"GET /a/*/b/*", "GET /a/*/b/*/c", true},
                {"GET /a/*", "GET /a/*/b", false},
                {"INSERT INTO", "INSERT INTO events_v2", true},
                {"INSERT INTO", "INSERT INTO events", false},
                {"PUB", "PUB orders.N", false},
                {"COMMIT [2]", "COMMIT", true},
                {"COMMIT [1]", "COMMIT", false}};
    for (size_t i = 0; i < ROWS(rows); i++)
        assert_int_equal(call_pattern_matches(rows[i].pattern, rows[i].name, 2), rows[i].matches);
}

TEST(bursts)
{
    static const unsigned rows[][2] = {{1000, 1}, {1001, 2}, {1060, 3}, {2000, 1}, {2001, 2},
                                       {2400, 1}, {2500, 1}, {2600, 1}, {2601, 2}, {2700, 1}};
    struct call_bursts bursts = {0};
    for (size_t i = 0; i < ROWS(rows); i++) {
        const muster_time at = rows[i][0] * MUSTER_MILLISECOND;
        (void)call_bursts_count(&bursts, "BEGIN", 1, at, 0);
        assert_int_equal(call_bursts_count(&bursts, "COMMIT", 1, at, 0), rows[i][1]);
    }
}

static void start_postgres(void)
{
    expect(BYTES("\0\0\0\x08\x04\xd2\x16\x2f"), "SSLRequest", false);
    expect(BYTES("\0\0\0\x10\0\x03\0\0user\0u\0\0"), "Startup", false);
    put_postgres('p', BYTES("hunter\0"));
    expect_message("Password", false);
}

TEST(statements)
{
    static const char *const rows[][2] = {
        {"insert into jobs values ('hunter')", "INSERT INTO jobs"},
        {"-- name: x\n/* y */ UPDATE \"public\".\"jobs\" SET a = 1", "UPDATE jobs"},
        {"SELECT 'a FROM hunter', b FROM (SELECT 1 FROM ONLY jobs) x", "SELECT FROM jobs"},
        {"SELECT 'it\\'s FROM hunter'", "SELECT"},
        {"SELECT $x$ FROM hunter $x$", "SELECT"},
        {"SELECT /* /* */ FROM hunter */ 1", "SELECT"},
        {"SELECT EXTRACT(epoch FROM x) FROM t", "SELECT FROM t"},
        {"SELECT trim(BOTH FROM lower(x)), a IS NOT DISTINCT FROM b FROM t", "SELECT FROM t"},
        {"SELECT EXTRACT(epoch FROM now())", "SELECT EXTRACT"},
        {"SELECT EXISTS (SELECT substring(a FROM b) FROM t)", "SELECT FROM t"},
        {"SELECT \"hunter\"", "SELECT"},
        {"SELECT pg_advisory_lock($1)", "SELECT pg_advisory_lock"},
        {"DELETE FROM jobs_20270104", "DELETE FROM jobs_N"},
        {"INSERT INTO oauth2_tokens_v2", "INSERT INTO oauth2_tokens_v2"},
        {"WITH RECURSIVE locked AS (SELECT 1) SELECT 2", "WITH locked"},
        {"CREATE USER hunter PASSWORD 'hunter'", "CREATE USER"},
        {"SET password = hunter", "SET"},
        {"hunter", "SQL"}};
    start_postgres();
    for (size_t i = 0; i < ROWS(rows); i++) {
        put_postgres('Q', rows[i][0], strlen(rows[i][0]) + 1);
        expect_message(rows[i][1], false);
    }
    reconnect();
}

TEST(postgres_has_replied_once_it_has_committed)
{
    start_postgres();
    put_postgres('B', BYTES("\0\0"));
    put_postgres('H', BYTES(""));
    put_postgres('E', BYTES("\0\0\0\0\0"));
    put_postgres('H', BYTES(""));
    put_postgres('S', BYTES(""));
    expect_message("SQL", false);
    put_postgres('2', BYTES(""));
    assert_false(reply_with_frames());
    put_postgres('C', BYTES("INSERT 0 1\0"));
    assert_false(reply_with_frames());
    put_postgres('Z', BYTES("I"));
    assert_true(reply_with_frames());

    put_postgres('P', BYTES("\0UPDATE jobs\0\0\0"));
    put_postgres('H', BYTES(""));
    expect_message("PREPARE UPDATE jobs", false);
    put_postgres('1', BYTES(""));
    assert_true(reply_with_frames());
    reconnect();
}

TEST(prepared_statements_of_postgres)
{
    start_postgres();
    put_postgres('P', BYTES("s81\0DELETE FROM jobs\0\0\0"));
    put_postgres('S', BYTES(""));
    expect_message("PREPARE DELETE FROM jobs", false);
    put_postgres('P', BYTES("\0BEGIN\0\0\0"));
    put_postgres('B', BYTES("\0\0"));
    put_postgres('B', BYTES("\0s81\0hunter"));
    put_postgres('S', BYTES(""));
    expect_message("DELETE FROM jobs", false);
    put_postgres('P', BYTES("\0UPDATE jobs\0\0\0"));
    expect_message("UPDATE jobs", true);
    put_postgres('B', BYTES("\0\0"));
    expect_message("", true);
    put_postgres('S', BYTES(""));
    expect_message("", false);
    put_postgres('X', BYTES(""));
    expect_message("", false);
    reconnect();
}

TEST(pipelined_statement_names_its_write)
{
    start_postgres();
    put_postgres('Q', BYTES("DISCARD ALL\0"));
    put_postgres('P', BYTES("\0INSERT INTO charges\0\0\0"));
    put_postgres('B', BYTES("\0\0"));
    put_postgres('S', BYTES(""));
    expect_message("INSERT INTO charges", false);
    assert_string_equal(latest.alias, "DISCARD");
    put_postgres('Q', BYTES("SELECT EXTRACT(epoch FROM x) FROM t\0"));
    expect_message("SELECT FROM t", false);
    assert_string_equal(latest.alias, "SELECT FROM x");
    reconnect();
}

TEST(mysql)
{
    static const char login[40] = "\x0d\xa2\x0a";
    put_mysql(1, login, sizeof login);
    expect_message("Login", false);
    put_mysql(3, BYTES("\x03hunter"));
    expect_message("", false);
    put_mysql(0, BYTES("\x03\0\x01INSERT IGNORE INTO `jobs` VALUES (\"hunter\")"));
    expect_message("INSERT INTO jobs", false);
    put_mysql(0, BYTES("\x16UPDATE jobs SET a = ?"));
    expect_message("PREPARE UPDATE jobs", false);
    reply(BYTES("\x0c\0\0\x01\0\x07\0\0\0\0\0\x01\0\0\0\0"));
    put_mysql(0, BYTES("\x17\x07\0\0\0hunter"));
    expect_message("UPDATE jobs", false);
    put_mysql(0, BYTES("\x16INSERT INTO charges"));
    put_mysql(0, BYTES("\x17\xff\xff\xff\xff"));
    expect_message("INSERT INTO charges", false);
    assert_string_equal(latest.alias, "PREPARE INSERT INTO charges");
    reconnect();
}

static bool is_reply(const void *data, size_t size)
{
    const uint32_t call = call_stream_reader.latest(stream);
    const bool is = call_stream_reader.is_reply(stream, call, data, size);
    reply(data, size);
    return is;
}

TEST(amqp_publication_ends_with_its_body_and_is_answered_by_its_confirmation)
{
    expect(BYTES("AMQP\0\0\x09\x01"), "AMQP header", false);
    expect(BYTES("\1\0\1\0\0\0\5\0\x55\0\x0a\0\xce"), "confirm.select", false);
    expect(BYTES("\1\0\1\0\0\0\x0d\0\x3c\0\x28\0\0\0\4jobs\0\xce"), "basic.publish jobs", true);
    expect(BYTES("\2\0\1\0\0\0\x0e\0\x3c\0\0\0\0\0\0\0\0\0\2\0\0\xce"), "", true);
    expect(BYTES("\3\0\1\0\0\0\2hi\xce"), "", false);
    assert_false(is_reply(BYTES("\x08\0\0\0\0\0\0\xce")));
    assert_false(is_reply(BYTES("\1\0\1\0\0\0\4\0\x3c\0\x3c\xce"))); /* a delivery */
    assert_true(is_reply(BYTES("\1\0\1\0\0\0\4\0\x3c\0\x50\xce")));
    expect(BYTES("\x08\0\0\0\0\0\0\xce"), "", false);
    reconnect();
}

TEST(mqtt_reply_has_the_id_of_its_call)
{
    expect(BYTES("\x10\x0c\0\4MQTT\4\2\0\0\0\0"), "CONNECT", false);
    expect(BYTES("\x32\x10\0\x0ctoken/hunter\0\7"), "PUBLISH token/N", false);
    assert_false(is_reply(BYTES("\x32\5\0\1a\0\7\x40\2\0\6")));
    assert_true(is_reply(BYTES("\x40\2\0\7")));
    reconnect();
}

TEST(nats_reply_comes_to_the_subject_of_its_call)
{
    append(BYTES("CONNECT {\"jwt\": \""));
    memset(message + message_size, 'x', 900);
    message_size += 900;
    append(BYTES("\"}\r\nPING\r\n"));
    expect_message("CONNECT", false);
    expect(BYTES("SUB _INBOX.a.* 1\r\nPUB $KV.locks.hunter _INBOX.a.1 2\r\nhi\r\n"),
           "PUB $KV.locks", false);
    assert_false(is_reply(BYTES("PING\r\nMSG _INBOX.a.0 1 0\r\n\r\n")));
    assert_true(is_reply(BYTES("MSG _INBOX.a.1 1 0\r\n\r\n")));
    expect(BYTES("PONG\r\n"), "", false);
    expect(BYTES("PUB $JS.ACK._.ABC.ORDERS.billing.1.2.3.4.5.x 0\r\n\r\n"), "ACK ORDERS.billing",
           false);
    reconnect();
}

TEST(calls_of_brokers_have_effects)
{
    static const char *const changes[] = {
        "basic.publish shop", "basic.ack",     "PUBLISH a/b",  "PUBACK",      "PUB orders.N",
        "ACK ORDERS.billing", "insert orders", "Produce jobs", "OffsetCommit"};
    static const char *const others[] = {"basic.qos", "PINGREQ", "find orders", "Fetch", "CONNECT",
                                         "PUB $JS.API.CONSUMER.INFO.ORDERS.billing"};
    for (size_t i = 0; i < ROWS(changes); i++)
        assert_int_equal(call_effect_of(changes[i], false), CALL_CHANGES);
    for (size_t i = 0; i < ROWS(others); i++)
        assert_true(call_effect_of(others[i], false) <= CALL_READS);
}

TEST(other_protocols)
{
    expect(BYTES("hunter two\n"), "8-15 bytes", false);
    expect(BYTES("VOTE 1\n"), "", false);
    reply(BYTES("x"));
    expect(BYTES("VOTE 2\n"), "VOTE", false);
    now += 50 * MUSTER_MILLISECOND;
    expect(BYTES("get hunter\r\n"), "GET", false);
    assert_string_equal(call_stream_reader.write(NULL, BYTES("\x01"), now).name, "1 byte");
    reconnect();
}
