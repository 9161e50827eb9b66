/* SPDX-License-Identifier: Apache-2.0 */
/* The fuzz target of a struct message_format. An input is a connection: each write has '>' if it is
 * the client's, two bytes of length, and its data. The corpora begin with such recordings of real
 * clients, which tests/programs/test_broker_calls.py plays, too. */
#ifndef MUSTER_TESTS_FUZZ_FORMAT_TARGET_H
#define MUSTER_TESTS_FUZZ_FORMAT_TARGET_H

#include "reports/traffic/broker_traffic.h"
#include "sim/wire/call_stream.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>

static void check_name(const char name[static MUSTER_CALL_SIZE])
{
    assert(strnlen(name, MUSTER_CALL_SIZE) <= CALL_NAME_MAX);
    for (const char *c = name; *c; c++)
        assert(*c >= ' ' && *c <= '~' && *c != '\'' && (*c != '*' || c[-1] == '/'));
}

/* A trace may have cut any message. */
static void read_alone(const struct message_format *f, struct muster_bytes data)
{
    struct message m = {0};
    (void)f->opens(data);
    (void)f->size_of(data);
    f->read_client(&m, data, &(struct message_session){0});
    check_name(m.name);
    assert(!strstr(m.name, " /")); /* which would pass for HTTP */
    if (f->read_server)
        f->read_server(&(struct message){0}, data);
}

static void follow(void **state, struct broker_traffic *traffic, bool is_client,
                   struct muster_bytes data)
{
    struct muster_supervisor_request request = {0};
    if (is_client) {
        request = call_stream_reader.write(state, data.at, data.size, 0);
    } else if (*state) {
        (void)call_stream_reader.is_reply(*state, call_stream_reader.latest(*state), data.at,
                                          data.size);
        call_stream_reader.receive(*state, data.at, data.size);
    }
    check_name(request.name);
    const struct muster_record r = {.connection = 1,
                                    .process = is_client,
                                    .data = data,
                                    .call = request.name[0] ? request.name : NULL};
    if (broker_traffic_see(traffic, &r, request.alias))
        check_name(request.alias);
    (void)broker_traffic_note_item(traffic, &r, data.size / 2);
}

static int fuzz_format(const struct message_format *f, const uint8_t *data, size_t size)
{
    struct broker_traffic traffic = {0};
    void *state = NULL;
    for (struct muster_bytes rest = {data, size}; rest.size > 3;) {
        const bool is_client = call_take_big(&rest, 1) == '>';
        const uint64_t length = call_take_big(&rest, 2);
        const struct muster_bytes write = call_take(&rest, length ? length : 1);
        uint8_t *copy = malloc(write.size); /* so that a read beyond it is noticed */
        assert(copy);
        memcpy(copy, write.at, write.size);
        read_alone(f, (struct muster_bytes){copy, write.size});
        follow(&state, &traffic, is_client, (struct muster_bytes){copy, write.size});
        free(copy);
    }
    if (state)
        call_stream_reader.forget(state);
    broker_traffic_clear(&traffic);
    return 0;
}

#endif
