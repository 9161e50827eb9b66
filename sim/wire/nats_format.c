/* SPDX-License-Identifier: Apache-2.0 */
/* The client protocol of NATS: see message_format.h. A call is named after its verb and subject, as
 * in "PUB orders.created". JetStream's acknowledgments are named after their kind, stream and
 * consumer, as in "ACK ORDERS.billing". */
#include "core/base/crc32c.h"
#include "sim/wire/message_format.h"

#define ARGUMENTS_MAX 5
#define ACK_PREFIX    "$JS.ACK."
#define ACK_TOKENS    7 /* after the prefix; newer servers may put two more before them */
#define PONG_KEY      1

struct line {
    struct muster_bytes verb, argument[ARGUMENTS_MAX];
    size_t count;
    bool has_payload, has_headers;
};

static struct muster_bytes take_field(struct muster_bytes *rest)
{
    size_t size = 0;
    while (rest->size > 0 && memchr(" \t\r", rest->at[0], 3))
        call_take(rest, 1);
    while (size < rest->size && !memchr(" \t\r", rest->at[size], 3))
        size++;
    return call_take(rest, size);
}

/* False if it has no end. */
static bool take_line(struct muster_bytes *rest, struct line *l)
{
    struct muster_bytes text, field;
    const bool is_whole = muster_text_split(rest, '\n', &text);
    *l = (struct line){take_field(&text)};
    while (l->count < ARGUMENTS_MAX && (field = take_field(&text)).size > 0)
        l->argument[l->count++] = field;
    l->has_headers = word_listed(l->verb, "HPUB HMSG ");
    l->has_payload = l->has_headers || word_listed(l->verb, "PUB MSG ");
    return is_whole;
}

/* own: how many arguments precede it. Empty if the line has none. */
static struct muster_bytes reply_subject(const struct line *l, size_t own)
{
    return l->count == own + 2 + l->has_headers ? l->argument[own] : (struct muster_bytes){0};
}

static uint32_t key_of(struct muster_bytes subject)
{
    return subject.size > 0 ? muster_crc32c(0, subject.at, subject.size) | 2 : 0;
}

static bool opens(struct muster_bytes data)
{
    return call_begins_with(data, "CONNECT {") || call_begins_with(data, "connect {");
}

/* A line without a payload may be long, as that of CONNECT is with a token. */
static uint64_t size_of(struct muster_bytes start)
{
    struct muster_bytes rest = start;
    struct line l;
    uint64_t size;
    if (!take_line(&rest, &l))
        return start.size >= MESSAGE_START && !l.has_payload ? MESSAGE_IS_LINE : 0;
    if (!l.has_payload)
        return start.size - rest.size;
    if (l.count < 2 || muster_text_parse_u64(l.argument[l.count - 1], &size) != 0 ||
        size > UINT32_MAX)
        return MESSAGE_MALFORMED;
    return start.size - rest.size + size + strlen("\r\n");
}

static size_t count_tokens(struct muster_bytes subject)
{
    size_t count = 1;
    for (size_t i = 0; i < subject.size; i++)
        count += subject.at[i] == '.';
    return count;
}

/* So many tokens from the start. */
static struct muster_bytes first_tokens(struct muster_bytes subject, size_t count)
{
    size_t size = 0;
    while (size < subject.size && (subject.at[size] != '.' || --count > 0))
        size++;
    return call_take(&subject, size);
}

static void read_acknowledgment(struct message *m, struct muster_bytes subject,
                                struct muster_bytes payload)
{
    const bool is_progress = call_begins_with(payload, "+WPI");
    struct muster_text name = message_call(m, is_progress                          ? "WPI"
                                              : call_begins_with(payload, "-NAK")  ? "NAK"
                                              : call_begins_with(payload, "+TERM") ? "TERM"
                                                                                   : "ACK");
    m->role = is_progress ? MESSAGE_CALL : MESSAGE_ACKNOWLEDGMENT;
    m->delivery_key = key_of(subject);
    call_take(&subject, strlen(ACK_PREFIX));
    if (count_tokens(subject) > ACK_TOKENS) /* a domain and an account */
        call_take(&subject, first_tokens(subject, 2).size + 1);
    call_add_subject(&name, first_tokens(subject, 2));
}

/* The rest of these subjects is a key, a name that the client has drawn, or a filter. */
static struct muster_bytes without_data(struct muster_bytes subject)
{
    if (call_begins_with(subject, "_INBOX") || call_begins_with(subject, "_R_."))
        return first_tokens(subject, 1);
    if (call_begins_with(subject, "$KV.") || call_begins_with(subject, "$O."))
        return first_tokens(subject, 2);
    if (call_begins_with(subject, "$JS.API.DIRECT.GET."))
        return first_tokens(subject, 5);
    return call_begins_with(subject, "$JS.API.CONSUMER.CREATE.") ? first_tokens(subject, 6)
                                                                 : subject;
}

static void read_client(struct message *m, struct muster_bytes start, struct message_session *)
{
    static const char *const verbs[] = {"CONNECT ", "PING ", "SUB ", "UNSUB "};
    struct line l;
    uint64_t headers = 0;
    (void)take_line(&start, &l);
    const struct muster_bytes subject = l.count > 0 ? l.argument[0] : muster_text_bytes("");
    if (l.has_headers && l.count > 2 &&
        muster_text_parse_u64(l.argument[l.count - 2], &headers) == 0)
        call_take(&start, headers);
    if (l.has_payload && call_begins_with(subject, ACK_PREFIX)) {
        read_acknowledgment(m, subject, start);
    } else if (l.has_payload) {
        struct muster_text name = message_call(m, "PUB");
        call_add_subject(&name, without_data(subject));
    }
    /* What a consumer pulls keeps the subject with which it was published. */
    if (l.has_payload && !memmem(subject.at, subject.size, ".MSG.NEXT.", strlen(".MSG.NEXT.")))
        m->reply_key = key_of(reply_subject(&l, 1));
    for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++) {
        if (!word_listed(l.verb, verbs[i]))
            continue;
        struct muster_text name = message_call(m, "");
        call_add_word(&name, (struct muster_bytes){(const uint8_t *)verbs[i], l.verb.size});
        if (word_listed(l.verb, "SUB "))
            call_add_subject(&name, without_data(subject));
        m->reply_key = word_listed(l.verb, "PING ") ? PONG_KEY : 0;
    }
}

static void read_server(struct message *m, struct muster_bytes start)
{
    struct line l;
    (void)take_line(&start, &l);
    if (word_listed(l.verb, "PONG ")) {
        *m = (struct message){MESSAGE_REPLY, .reply_key = PONG_KEY};
    } else if (l.has_payload) {
        const struct muster_bytes reply = reply_subject(&l, 2);
        const bool is_stored = call_begins_with(reply, ACK_PREFIX);
        const bool is_answer = !is_stored && call_begins_with(l.argument[0], "_INBOX");
        *m = (struct message){is_answer ? MESSAGE_REPLY : MESSAGE_DELIVERY,
                              .reply_key = key_of(l.argument[0]),
                              .delivery_key = is_stored ? key_of(reply) : 0};
    }
}

const struct message_format nats_format = {opens, size_of, read_client, read_server, true};
