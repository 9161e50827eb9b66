/* SPDX-License-Identifier: Apache-2.0 */
/* Listens in on a connection to Redis: see traffic.h. */
#include "sim/hosts/real/traffic.h"

#include <stdlib.h>

#define PENDING_MAX ((size_t)1 << 20) /* bytes of one command or reply */

struct asked {
    uint64_t message, record;
};

void overheard_open(struct overheard *o, struct real_run *run, uint32_t member, uint32_t master)
{
    *o = (struct overheard){.run = run, .member = member, .master = master};
    muster_resp_open(&o->reader);
}

void overheard_close(struct overheard *o)
{
    muster_resp_close(&o->reader);
    free(o->commands.at);
    free(o->replies.at);
    free(o->asked.at);
    free(o->shown.at);
}

static void show_command(struct overheard *o, const struct muster_bytes *word, uint32_t count)
{
    struct real_run *run = o->run;
    o->subscribes = o->subscribes || traffic_is_subscription(word[0]);
    if (!run->member_kind->on_request)
        return;
    struct muster_record r = {.kind = MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST,
                              .process = (uint16_t)o->member,
                              .message = ++run->messages,
                              .out_request = {MUSTER_ENDPOINT_STORE, 0, o->master},
                              .data = traffic_command(run->scenario, word, count, &o->shown)};
    const uint64_t number = run->member_kind->on_request(run->members, &r);
    const struct asked asked = {r.message, number};
    muster_buffer_append(&o->asked, &asked, sizeof asked);
}

void overhear_commands(struct overheard *o, struct muster_bytes bytes)
{
    enum muster_resp_result result = MUSTER_RESP_EMPTY;
    if (o->is_given_up)
        return;
    muster_buffer_append(&o->commands, bytes.at, bytes.size);
    while (result != MUSTER_RESP_MORE && result != MUSTER_RESP_WRONG) {
        result =
            muster_resp_read(&o->reader, (struct muster_bytes){o->commands.at, o->commands.used});
        if (result == MUSTER_RESP_COMMAND)
            show_command(o, o->reader.argv, o->reader.count);
    }
    muster_resp_shift(&o->reader, &o->commands);
    o->is_given_up = result == MUSTER_RESP_WRONG || o->commands.used > PENDING_MAX;
}

/* A reply that answers no request is a message of a subscription. */
static void show_reply(struct overheard *o, struct muster_bytes flat, bool is_push)
{
    struct muster_record r = {.kind = MUSTER_IN_PUSH, .process = (uint16_t)o->member, .data = flat};
    if (!is_push && o->answered < o->asked.used) {
        struct asked asked;
        memcpy(&asked, o->asked.at + o->answered, sizeof asked);
        o->answered += sizeof asked;
        r.kind = MUSTER_IN_REPLY;
        r.in_reply.endpoint = MUSTER_ENDPOINT_STORE;
        r.message = asked.message;
        r.cause = asked.record;
    }
    if (o->answered == o->asked.used)
        o->answered = o->asked.used = 0;
    o->run->member_kind->on_reply(o->run->members, &r, o->master);
}

void overhear_replies(struct overheard *o, struct muster_bytes bytes)
{
    size_t done = 0, size;
    int error = 0;
    if (o->is_given_up || !o->run->member_kind->on_reply)
        return;
    muster_buffer_append(&o->replies, bytes.at, bytes.size);
    while (!error) {
        struct muster_bytes reply;
        const struct muster_bytes left = {o->replies.at + done, o->replies.used - done};
        error = traffic_reply(o->run->scenario, left, &o->shown, &reply, &size);
        if (error)
            break;
        show_reply(o, reply,
                   o->subscribes && muster_text_equal(muster_flat_first(reply), "message"));
        done += size;
    }
    o->replies.used -= done;
    memmove(o->replies.at, o->replies.at + done, o->replies.used);
    o->is_given_up = error == MUSTER_E_CORRUPT || o->replies.used > PENDING_MAX;
}
