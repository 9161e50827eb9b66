/* SPDX-License-Identifier: Apache-2.0 */
/* The live store: how requests end, connections that do not come about, time and loss. */
#include "tests/lib/store_fixture.h"

#include <netinet/tcp.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

/* ---- requests ---- */

TEST_IN(set_up, requests_are_answered_in_order_over_one_connection)
{
    open_store();
    ask(1, "PING");
    ask(2, "GET|a");
    ask(3, "SET|a|");
    host_wait(&f.host, 3);
    ask(4, "PING");
    host_wait(&f.host, 4);
    for (uint32_t i = 0; i < 4; i++)
        assert_int_equal(f.host.answer[i].tag, i + 1);
    EXPECT(1, "OK +PONG");
    EXPECT(2, "OK nil");
    EXPECT(3, "OK +OK");
    EXPECT(4, "OK +PONG");
    assert_int_equal(f.server.accepted, 1);
    assert_string_equal(f.server.log[2], "1: SET a ");
    assert_int_equal(f.host.remarks, 1);
    assert_int_equal(f.host.remark[0].level, MUSTER_LIVE_INFO);
    assert_int_equal(host_remarks(&f.host, "store_connected 127.0.0.1:"), 1);
}

static void ask_again(struct host *h, const struct host_answer *a)
{
    if (a->tag < 5)
        host_ask(h, a->tag + 1, "PING", LONG);
}

TEST_IN(set_up, a_process_may_ask_from_within_an_answer)
{
    f.host.react = ask_again;
    open_store();
    ask(1, "PING");
    host_wait(&f.host, 5);
    EXPECT(5, "OK +PONG");
    assert_int_equal(f.server.accepted, 1);
}

TEST_IN(set_up, a_process_may_ask_from_within_a_refusal)
{
    stop_serving(&f.host);
    f.host.react = ask_again;
    open_store();
    ask(1, "PING");
    host_wait(&f.host, 5);
    EXPECT(1, "REFUSED");
    EXPECT(5, "REFUSED");
}

TEST_IN(set_up, one_request_more_than_may_be_under_way_is_refused)
{
    f.server.command = NULL;
    open_store();
    for (uint64_t tag = 1; tag <= MUSTER_STORE_REQUESTS_MAX + 1; tag++)
        ask(tag, "PING");
    host_wait(&f.host, 1);
    EXPECT(MUSTER_STORE_REQUESTS_MAX + 1, "REFUSED");
    host_let(&f.host, 20);
    assert_int_equal(f.server.commands, MUSTER_STORE_REQUESTS_MAX);
    peer_say(peer_newest(&f.server), "+OK\r\n");
    host_wait(&f.host, 2);
    ask(100, "PING"); /* one has ended, so one may come */
    host_let(&f.host, 20);
    assert_int_equal(f.server.commands, MUSTER_STORE_REQUESTS_MAX + 1);
}

TEST_IN(set_up, malformed_argument_vector_is_refused)
{
    static const struct {
        const char *bytes;
        size_t size;
    } bad[] = {
        {"", 0},
        {"$\1\0\0\0x", 6},                    /* no array */
        {"*\0\0\0\0", 5},                     /* of nothing */
        {"*\1\0\0\0", 5},                     /* cut off */
        {"*\1\0\0\0:\1\0\0\0\0\0\0\0", 13},   /* corrupt */
        {"*\1\0\0\0+\1\0\0\0x", 11},          /* not of bulks */
        {"*\1\0\0\0$\1\0\0\0x_\0\0\0\0", 16}, /* something behind it */
        {"*\377\377\377\377$\1\0\0\0x", 11},  /* more than there can be */
    };
    size_t count = sizeof bad / sizeof bad[0];
    open_store();
    for (size_t i = 0; i < count; i++) {
        struct muster_bytes argv = {(const uint8_t *)bad[i].bytes, bad[i].size};
        f.host.asking = true;
        muster_live_store_request(f.host.store, i, argv, MUSTER_SECOND);
        f.host.asking = false;
    }
    host_wait(&f.host, (uint32_t)count);
    for (size_t i = 0; i < count; i++)
        EXPECT(i, "REFUSED");
    assert_int_equal(f.server.accepted, 0);
}

/* ---- connections that do not come about ---- */

TEST_IN(set_up, closed_port_refuses_all_waiting_requests_and_is_logged_once)
{
    stop_serving(&f.host);
    open_store();
    ask(1, "PING");
    ask(2, "PING");
    host_subscribe(&f.host, 3, "c");
    host_wait(&f.host, 3);
    ask(4, "PING");
    host_wait(&f.host, 4);
    for (uint64_t tag = 1; tag <= 4; tag++)
        EXPECT(tag, "REFUSED");
    assert_int_equal(f.host.remarks, 1);
    assert_int_equal(f.host.remark[0].level, MUSTER_LIVE_WARNING);
    assert_int_equal(host_remarks(&f.host, "store_refused "), 1);
    EXPECT_REMARK(": connection refused");

    serve(f.config.place[0].port); /* there again, and gone again: that is news */
    EXPECT_ANSWER(5, "PING", "OK +PONG");
    stop_serving(&f.host);
    host_let(&f.host, 20);
    EXPECT_REMARK(": closed by the store");
    EXPECT_ANSWER(6, "PING", "REFUSED");
    assert_int_equal(host_remarks(&f.host, "store_refused "), 2);
    assert_int_equal(host_remarks(&f.host, "store_disconnected "), 1);
    assert_int_equal(f.host.remarks, 4);
}

TEST_IN(set_up, an_address_of_version_six_is_said_in_brackets)
{
    strcpy(f.config.place[0].host, "::1");
    open_store();
    EXPECT_ANSWER(1, "PING", "REFUSED");
    EXPECT_REMARK("store_refused [::1]:");
}

TEST_IN(set_up, an_idle_store_makes_no_connection)
{
    open_store();
    host_let(&f.host, 50);
    assert_int_equal(f.server.accepted, 0);
    ask(1, "PING");
    host_wait(&f.host, 1);
    peer_close(peer_newest(&f.server));
    host_let(&f.host, 100); /* lost while nothing is asked: no one connects again */
    assert_int_equal(f.server.accepted, 1);
    assert_int_equal(host_remarks(&f.host, "store_disconnected "), 1);
}

TEST_IN(set_up, a_unix_socket_is_connected_to)
{
    char folder[] = "/tmp/muster-store-XXXXXX";
    assert_non_null(mkdtemp(folder));
    (void)snprintf(f.config.path, sizeof f.config.path, "%s/redis", folder);
    open_store();
    EXPECT_ANSWER(1, "PING", "REFUSED");
    EXPECT_REMARK("/redis: no such file or directory");

    stop_serving(&f.host);
    host_let(&f.host, 5);
    peer_server_open_path(&f.server, &f.host.loop, f.config.path);
    f.server.command = play;
    f.serving = true;
    EXPECT_ANSWER(2, "PING", "OK +PONG");
    assert_int_equal(host_remarks(&f.host, "store_connected /tmp/muster-store-"), 1);
    unlink(f.config.path);
    assert_int_equal(rmdir(folder), 0);
}

TEST_IN(set_up, a_path_too_long_for_a_socket_is_refused)
{
    memset(f.config.path, 'a', MUSTER_STORE_TEXT_MAX);
    open_store();
    EXPECT_ANSWER(1, "PING", "REFUSED");
    EXPECT_REMARK(": the path is too long for a socket");
}

/* ---- time and loss ---- */

TEST_IN(set_up, a_connection_that_has_fallen_silent_is_lost)
{
    open_store();
    ask(1, "PING");
    host_ask(&f.host, 2, "HANG", SHORT);
    ask(3, "HANG");
    muster_time began = muster_live_clock();
    host_wait(&f.host, 3);
    muster_dur took = muster_live_clock() - began;
    EXPECT(1, "OK +PONG");
    EXPECT(2, "UNKNOWN");
    EXPECT(3, "UNKNOWN");
    assert_in_range(took, (2 * SHORT - 1) * MUSTER_MILLISECOND, LONG * MUSTER_MILLISECOND);
    assert_int_equal(host_remarks(&f.host, "store_disconnected 127.0.0.1:"), 1);
    EXPECT_REMARK(": no answer within the timeout");
    host_let(&f.host, 20);
    assert_int_equal(f.server.open, 1);
    EXPECT_ANSWER(4, "PING", "OK +PONG");
    assert_int_equal(f.server.accepted, 2);
}

static void answer_late(struct peer *p, const char *words)
{
    if (strcmp(words, "AGAIN") == 0)
        peer_say(p, "+first\r\n+second\r\n+third\r\n");
    else if (strcmp(words, "LATE") != 0)
        play(p, words);
}

TEST_IN(set_up, a_late_answer_costs_its_own_request_only)
{
    f.server.command = answer_late;
    open_store();
    host_ask(&f.host, 1, "LATE", SHORT);
    ask(2, "LATE");
    host_wait(&f.host, 1);
    ask(3, "AGAIN");
    host_wait(&f.host, 3);
    EXPECT(1, "UNKNOWN");
    EXPECT(2, "OK +second");
    EXPECT(3, "OK +third");
    host_let(&f.host, 3 * SHORT); /* nothing is missing any more */
    EXPECT_ANSWER(4, "PING", "OK +PONG");
    assert_int_equal(f.server.accepted, 1);
    assert_int_equal(host_remarks(&f.host, "store_disconnected"), 0);
}

static struct peer *waiting_for_hello;

static void wait_with_hello(struct peer *p, const char *words)
{
    if (strncmp(words, "HELLO", 5) == 0)
        waiting_for_hello = p;
    else
        play(p, words);
}

TEST_IN(set_up, an_attempt_to_connect_outlives_the_request_and_gets_more_time_after_a_failure)
{
    enum { TIMEOUT = 200 };
    f.server.role = NULL; /* so that HELLO comes to wait_with_hello */
    f.server.command = wait_with_hello;
    open_store();
    host_ask(&f.host, 1, "PING", TIMEOUT);
    host_wait_remarks(&f.host, "store_refused ", 1);
    EXPECT_REMARK(": no connection within the timeout");
    host_ask(&f.host, 2, "PING", TIMEOUT);
    host_wait(&f.host, 2);
    EXPECT(1, "REFUSED");
    EXPECT(2, "REFUSED");
    peer_say(waiting_for_hello, "-ERR unknown command\r\n"); /* later than a request may take */
    EXPECT_ANSWER(3, "PING", "OK +PONG");
    assert_int_equal(f.server.accepted, 2);
}

static void lose_connection(struct peer *p, const char *words)
{
    if (strcmp(words, "RESET") == 0) {
        peer_reset(p);
    } else if (strcmp(words, "CUT") == 0) {
        peer_say(p, "$10\r\n12345");
        peer_close(p);
    } else {
        play(p, words);
    }
}

TEST_IN(set_up, a_lost_connection_leaves_everything_on_it_unknown)
{
    f.server.command = lose_connection;
    open_store();
    ask(1, "PING");
    host_wait(&f.host, 1);
    ask(2, "RESET");
    ask(3, "PING");
    host_wait(&f.host, 3);
    EXPECT(2, "UNKNOWN");
    EXPECT(3, "UNKNOWN");
    EXPECT_REMARK(": connection reset by peer");
    ask(4, "CUT");
    ask(5, "PING");
    host_wait(&f.host, 5);
    EXPECT(4, "UNKNOWN");
    EXPECT(5, "UNKNOWN");
    assert_int_equal(host_remarks(&f.host, "store_disconnected "), 2);
    assert_int_equal(host_remarks(&f.host, "store_refused "), 0);
}

TEST_IN(set_up, writing_to_a_reset_connection_ends_its_requests)
{
    open_store();
    ask(1, "PING");
    host_wait(&f.host, 1);
    struct linger hard = {1, 0};
    uv_os_fd_t fd;
    struct peer *p = peer_newest(&f.server);
    assert_int_equal(uv_fileno(&p->handle.any, &fd), 0);
    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_LINGER, &hard, sizeof hard), 0);
    assert_int_equal(shutdown(fd, SHUT_RD), 0);
    peer_close(p);  /* the reset is there at once, and unread */
    ask(2, "PING"); /* takes the error off the socket */
    ask(3, "PING"); /* EPIPE */
    host_wait(&f.host, 3);
    EXPECT(2, "UNKNOWN");
    EXPECT(3, "UNKNOWN");
}

static void count_turns(uv_prepare_t *turn)
{
    ++*(uint32_t *)turn->data;
}

TEST_IN(set_up, a_store_that_has_answered_lets_the_loop_sleep)
{
    uint32_t turns = 0;
    uv_prepare_t turn;
    open_store();
    host_ask(&f.host, 1, "PING", SHORT);
    ask(2, "PING");
    host_subscribe(&f.host, 3, "c");
    host_wait(&f.host, 3);
    host_let(&f.host, SHORT * 2);
    uv_prepare_init(&f.host.loop, &turn);
    turn.data = &turns;
    uv_prepare_start(&turn, count_turns);
    host_let(&f.host, 100);
    assert_in_range(turns, 1, HOST_TURNS + 3);
    uv_close((uv_handle_t *)&turn, NULL);
    host_let(&f.host, 1); /* it lies on this stack */
}

static void find_socket(uv_handle_t *handle, void *found)
{
    struct sockaddr_in to;
    int size = sizeof to;
    if (handle->type == UV_TCP &&
        uv_tcp_getpeername((uv_tcp_t *)handle, (struct sockaddr *)&to, &size) == 0 &&
        ntohs(to.sin_port) == f.server.port)
        assert_int_equal(uv_fileno(handle, found), 0);
}

TEST_IN(set_up, sockets_are_without_delay_and_kept_alive)
{
    static const struct {
        int level, option, least, most;
    } expected[] = {{IPPROTO_TCP, TCP_NODELAY, 1, 1},
                    {SOL_SOCKET, SO_KEEPALIVE, 1, 1},
                    {IPPROTO_TCP, TCP_KEEPIDLE, 5, 30},
                    {IPPROTO_TCP, TCP_KEEPINTVL, 1, 10},
                    {IPPROTO_TCP, TCP_KEEPCNT, 1, 5}};
    open_store();
    ask(1, "PING");
    host_wait(&f.host, 1);
    int fd = -1;
    uv_walk(&f.host.loop, find_socket, &fd);
    assert_true(fd >= 0);
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        int value = -1;
        socklen_t size = sizeof value;
        assert_int_equal(getsockopt(fd, expected[i].level, expected[i].option, &value, &size), 0);
        assert_in_range(value, expected[i].least, expected[i].most);
    }
}
