/* SPDX-License-Identifier: Apache-2.0 */
/* See payload_label.h. Each labeler returns false if the payload is not of its protocol. */
#include "reports/traffic/payload_label.h"

#include "config/yaml/color_codes.h"
#include "config/yaml/inert_text.h"

#include <assert.h>
#include <string.h>

#define DRAFT_MAX   4096
#define WORD_MIN    4  /* visible ASCII characters that make a run of printable bytes text */
#define RUN_MIN     12 /* bytes that do, in any script */
#define PARTIAL_MIN 64 /* bytes from which an incomplete PostgreSQL message is believed */
#define DNS_HEADER  12
#define DNS_LABEL   63

enum { TLS_HEADER = 5, TLS_FIRST = 20, TLS_HANDSHAKE = 22, TLS_DATA, TLS_LENGTH_MAX = 18432 };

/* ---- reading: at the end of the data, each of these returns what is left ---- */

static struct muster_bytes take(struct muster_bytes *rest, uint64_t size)
{
    const struct muster_bytes head = {rest->at, size < rest->size ? (size_t)size : rest->size};
    rest->at += head.size;
    rest->size -= head.size;
    return head;
}

static uint32_t take_number(struct muster_bytes *rest, size_t size)
{
    const struct muster_bytes bytes = take(rest, size);
    uint32_t number = 0;
    for (size_t i = 0; i < bytes.size; i++)
        number = number << 8 | bytes.at[i];
    return number;
}

static struct muster_bytes take_until(struct muster_bytes *rest, char end)
{
    const uint8_t *found = memchr(rest->at, end, rest->size);
    const struct muster_bytes head = take(rest, found ? (size_t)(found - rest->at) : rest->size);
    take(rest, 1);
    return head;
}

/* False if the line does not end in CRLF. */
static bool take_line(struct muster_bytes *rest, struct muster_bytes *ret)
{
    *ret = take_until(rest, '\r');
    return take_number(rest, 1) == '\n';
}

static bool is_one_of(uint32_t c, const char *set)
{
    return c != 0 && strchr(set, (int)c);
}

/* ---- printable bytes ---- */

static size_t text_length(struct muster_bytes data)
{
    size_t at = 0;
    for (size_t step = 1; at < data.size && step > 0; at += step)
        step = is_one_of(data.at[at], "\t\r\n")
                   ? 1
                   : muster_inert_length((const char *)data.at + at, data.size - at);
    return at;
}

/* Short runs in binary data are mostly accidents. */
static bool is_text(struct muster_bytes run)
{
    size_t visible = 0;
    for (size_t i = 0; i < run.size && i < RUN_MIN; i++)
        visible += run.at[i] > ' ' && run.at[i] <= '~';
    return visible >= WORD_MIN || run.size >= RUN_MIN;
}

/* Add a separator, unless nothing or a blank precedes it. */
static void separate(struct muster_text *t, const char *separator)
{
    if (t->length > 0 && !muster_text_is_cut(t) && t->at[t->length - 1] != ' ')
        muster_text_add(t, separator);
}

/* White space becomes one blank, and binary data between runs of text becomes a dot. */
static void add_printable(struct muster_text *t, struct muster_bytes data)
{
    const size_t size = data.size, before = t->length;
    const char *gap = " ";
    while (data.size > 0 && !muster_text_is_cut(t)) {
        const struct muster_bytes run = take(&data, text_length(data));
        const bool is_shown = run.size == size || is_text(run);
        for (size_t i = 0; is_shown && i < run.size; i++) {
            if (run.at[i] > ' ') {
                separate(t, gap);
                muster_text_add_bytes(t, (struct muster_bytes){run.at + i, 1});
                gap = "";
            } else if (!*gap) {
                gap = " ";
            }
        }
        const size_t color = muster_color_length(data.at, data.size);
        take(&data, color > 0 ? color : 1);
        gap = color > 0 ? gap : t->length > before ? "·" : " ";
    }
}

static void add_word(struct muster_text *t, const char *word)
{
    separate(t, " ");
    muster_text_add(t, word);
}

/* Unlike add_printable, this shows empty and binary values too. */
static void add_value(struct muster_text *t, struct muster_bytes value)
{
    const size_t before = t->length;
    add_printable(t, value);
    if (t->length > before)
        return;
    add_word(t, value.size > 0 ? "0x" : "\"\"");
    for (size_t i = 0; i < sizeof(uint64_t) && value.size > 0; i++)
        muster_text_add_hex(t, take_number(&value, 1), 2);
    muster_text_add(t, value.size > 0 ? "…" : "");
}

/* ---- Redis ---- */

static bool label_redis(struct muster_text *t, struct muster_bytes rest)
{
    uint64_t missing = 0; /* elements of the open aggregates */
    while (rest.size > 0 && !muster_text_is_cut(t)) {
        struct muster_bytes line;
        uint64_t count = 0;
        const uint32_t type = take_number(&rest, 1);
        if (!is_one_of(type, "+-:,#(_$=!*~>%"))
            return false;
        if (!take_line(&rest, &line))
            return t->length > 0 && rest.size == 0;
        if (missing == 0)
            separate(t, "; ");
        missing -= missing > 0;
        if (is_one_of(type, "+-:,#(")) {
            add_value(t, line);
        } else if (type == '_' || muster_text_equal(line, "-1")) {
            add_word(t, "(nil)");
        } else if (muster_text_parse_u64(line, &count) != 0 || count > UINT32_MAX) {
            return false;
        } else if (is_one_of(type, "$=!")) {
            add_value(t, take(&rest, count));
            take(&rest, 2);
        } else if (count == 0) {
            add_word(t, "(empty)");
        } else {
            missing += type == '%' ? 2 * count : count;
        }
    }
    return t->length > 0;
}

/* ---- HTTP/1: the first line and the body ---- */

static bool is_http_version(struct muster_bytes word)
{
    return muster_text_equal(word, "HTTP/1.1") || muster_text_equal(word, "HTTP/1.0");
}

static bool label_http(struct muster_text *t, struct muster_bytes rest)
{
    struct muster_bytes line;
    if (!take_line(&rest, &line))
        return false;
    const struct muster_bytes first = take_until(&line, ' ');
    if (is_http_version(first)) {
        add_printable(t, line);
    } else {
        add_printable(t, first);
        add_printable(t, take_until(&line, ' '));
        if (!is_http_version(line))
            return false;
    }
    while (take_line(&rest, &line) && line.size > 0)
        continue;
    add_printable(t, rest);
    return true;
}

/* ---- PostgreSQL, protocol 3 ---- */

static void add_columns(struct muster_text *t, const char *opening, struct muster_bytes body)
{
    const uint32_t count = take_number(&body, 2);
    char room[MUSTER_LABEL_MAX];
    struct muster_text list = muster_text_in(room, sizeof room);
    for (uint32_t i = 0; i < count && body.size > 0; i++) {
        const uint32_t size = take_number(&body, 4);
        separate(&list, ", ");
        if (size == UINT32_MAX)
            add_word(&list, "NULL");
        else
            add_value(&list, take(&body, size));
    }
    add_word(t, opening);
    struct muster_bytes written = muster_text_bytes(room);
    muster_text_add_bytes(t, take(&written, text_length(written)));
    muster_text_add(t, muster_text_is_cut(&list) ? "…)" : ")");
}

/* The severity, SQLSTATE and message of an error or a notice. */
static void add_notice(struct muster_text *t, struct muster_bytes body)
{
    while (body.size > 0) {
        const uint32_t field = take_number(&body, 1);
        const struct muster_bytes value = take_until(&body, 0);
        if (is_one_of(field, "SCM"))
            add_printable(t, value);
    }
}

/* The name of a message whose contents are not shown, else null. Clients and servers use the
 * letters C, D, E, H and S for different messages, which their bodies tell apart. */
static const char *routine_name(uint32_t type, struct muster_bytes body)
{
    static const char *const names[UINT8_MAX + 1] = {
        ['1'] = "ParseComplete", ['2'] = "BindComplete",    ['3'] = "CloseComplete",
        ['G'] = "CopyIn",        ['I'] = "EmptyQuery",      ['K'] = "BackendKeyData",
        ['R'] = "Authentication", ['T'] = "RowDescription", ['W'] = "CopyBoth",
        ['X'] = "Terminate",     ['Z'] = "ReadyForQuery",   ['c'] = "CopyDone",
        ['d'] = "CopyData",      ['f'] = "CopyFail",        ['n'] = "NoData",
        ['p'] = "Password",      ['s'] = "PortalSuspended", ['t'] = "ParameterDescription"};
    const bool names_object = body.size >= 2 && is_one_of(body.at[0], "SP");
    if (type == 'S')
        return body.size == 0 ? "Sync" : "ParameterStatus";
    if (type == 'H')
        return body.size == 0 ? "Flush" : "CopyOut";
    if (type == 'D' && names_object)
        return "Describe";
    if (type == 'C' && names_object && !is_one_of(body.at[1], "AEHRT")) /* SELECT, PREPARE, … */
        return "Close";
    take_until(&body, 0);
    return type == 'E' && body.size == 4 ? "Execute" : names[type];
}

static void add_postgres_message(struct muster_text *t, uint32_t type, struct muster_bytes body)
{
    separate(t, "; ");
    if (type == 'D') {
        add_columns(t, "row (", body);
    } else if (type == 'B') {
        add_word(t, "Bind");
        take_until(&body, 0); /* the portal */
        add_printable(t, take_until(&body, 0));
        const uint64_t formats = take_number(&body, 2);
        take(&body, 2 * formats);
        add_columns(t, "(", body);
    } else if (type == 'E' || type == 'N') {
        add_notice(t, body);
    } else if (type == 'A') {
        add_word(t, "Notification");
        take(&body, 4); /* the process */
        add_printable(t, take_until(&body, 0));
        add_printable(t, take_until(&body, 0));
    } else {
        if (type == 'P')
            take_until(&body, 0); /* the statement's name */
        add_value(t, take_until(&body, 0));
    }
}

/* A little-endian length of 49 to 116, as other protocols begin with, reads like a type and a short
 * length. A message can still be cut off, but not the first one unless it is long. */
static bool is_postgres_length(uint32_t length, size_t left, size_t payload_size)
{
    if (length < 4 || length >> 24)
        return false;
    if (length - 4 <= left)
        return true;
    return payload_size >= PARTIAL_MIN && (left + 5 < payload_size || length > UINT8_MAX);
}

static bool label_postgres(struct muster_text *t, struct muster_bytes rest)
{
    const char *first_routine = NULL;
    const size_t size = rest.size;
    while (rest.size >= 5 && !muster_text_is_cut(t)) {
        const uint32_t type = take_number(&rest, 1);
        const uint32_t length = take_number(&rest, 4);
        if (!is_postgres_length(length, rest.size, size))
            return false;
        const struct muster_bytes body = take(&rest, length - 4);
        const char *routine = routine_name(type, body);
        if (routine)
            first_routine = first_routine ? first_routine : routine;
        else if (is_one_of(type, "ABCDENPQ"))
            add_postgres_message(t, type, body);
        else
            return false;
    }
    if (t->length == 0 && first_routine)
        add_word(t, first_routine);
    return t->length > 0 && (rest.size == 0 || size >= PARTIAL_MIN);
}

static bool label_postgres_startup(struct muster_text *t, struct muster_bytes rest)
{
    static const char *const requests[] = {"CancelRequest", "SSLRequest", "GSSENCRequest"};
    const size_t size = rest.size;
    if (size < 8 || take_number(&rest, 4) != size)
        return false;
    const uint32_t major = take_number(&rest, 2);
    const uint32_t minor = take_number(&rest, 2);
    if (major == 1234 && minor >= 5678 && minor <= 5680) {
        add_word(t, requests[minor - 5678]);
        return true;
    }
    add_word(t, "Startup");
    while (major == 3 && rest.size > 0)
        add_printable(t, take_until(&rest, 0));
    return major == 3 && minor <= 2;
}

/* ---- DNS over UDP: the question, and the error or the IPv4 addresses ---- */

static void add_dns_answers(struct muster_text *t, struct muster_bytes rest, uint32_t count)
{
    for (uint32_t i = 0; i < count && rest.size > 0; i++) {
        uint32_t length;
        while ((length = take_number(&rest, 1)) > 0 && length <= DNS_LABEL)
            take(&rest, length);
        take(&rest, length > 0); /* the second byte of a pointer */
        const uint32_t type = take_number(&rest, 2);
        take(&rest, 6); /* class and TTL */
        length = take_number(&rest, 2);
        const struct muster_bytes data = take(&rest, length);
        if (type != 1)
            add_word(t, "(record)");
        for (size_t k = 0; type == 1 && k < data.size; k++)
            muster_text_add_number(t, k > 0 ? "." : " ", data.at[k]);
    }
}

static bool label_dns(struct muster_text *t, struct muster_bytes rest)
{
    static const char *const types[] = {[1] = "A", [12] = "PTR", [28] = "AAAA", [33] = "SRV"};
    static const char *const codes[16] = {"no records", "FORMERR", "SERVFAIL",
                                          "NXDOMAIN",   "NOTIMP",  "REFUSED"};
    struct muster_bytes header = take(&rest, DNS_HEADER);
    const uint32_t flags = take_number(&header, 4) & UINT16_MAX;
    if ((flags & 0x7800) != 0 || take_number(&header, 2) != 1) /* one standard query */
        return false;
    for (uint32_t length; (length = take_number(&rest, 1)) > 0;) {
        const struct muster_bytes part = take(&rest, length);
        for (size_t i = 0; i < part.size; i++)
            if (length > DNS_LABEL || part.at[i] <= ' ' || part.at[i] > '~')
                return false;
        separate(t, ".");
        muster_text_add_bytes(t, part);
    }
    const uint32_t type = take_number(&rest, 2), answers = take_number(&header, 2);
    if (t->length == 0 || take_number(&rest, 2) != 1) /* class IN */
        return false;
    if (type < sizeof types / sizeof *types && types[type])
        add_word(t, types[type]);
    else
        muster_text_add_number(t, " TYPE", type);
    const bool is_response = flags >> 15;
    muster_text_add(t, is_response ? ":" : "?");
    if (is_response && answers == 0)
        add_word(t, codes[flags & 15] ? codes[flags & 15] : "error");
    add_dns_answers(t, rest, answers);
    return true;
}

/* ---- TLS: the types of the records ---- */

static const char *tls_record_name(uint32_t type, struct muster_bytes body)
{
    static const char *const types[] = {"ChangeCipherSpec", "Alert", "Handshake", "data"};
    const uint32_t message = take_number(&body, 1);
    take(&body, 3); /* its length */
    /* The version tells a greeting from an encrypted message. */
    if (type == TLS_HANDSHAKE && (message == 1 || message == 2) && take_number(&body, 2) == 0x303)
        return message == 1 ? "ClientHello" : "ServerHello";
    return types[type - TLS_FIRST];
}

static bool label_tls(struct muster_text *t, struct muster_bytes rest)
{
    while (rest.size >= TLS_HEADER && !muster_text_is_cut(t)) {
        const uint32_t type = take_number(&rest, 1);
        const uint32_t version = take_number(&rest, 2);
        const uint32_t length = take_number(&rest, 2);
        if (type < TLS_FIRST || type > TLS_DATA || version < 0x301 || version > 0x303 ||
            length == 0 || length > TLS_LENGTH_MAX)
            return false;
        muster_text_add(t, t->length > 0 ? "; " : "TLS ");
        muster_text_add(t, tls_record_name(type, take(&rest, length)));
        if (type == TLS_DATA) {
            muster_text_add_number(t, " (", length);
            muster_text_add(t, " bytes)");
        }
    }
    return t->length > 0;
}

static bool label_other(struct muster_text *t, struct muster_bytes payload)
{
    add_printable(t, payload);
    return true;
}

/* The end of a long label is kept too, because its beginning is often a header. */
static void add_shortened(struct muster_text *label, const struct muster_text *draft)
{
    struct muster_bytes rest = muster_text_bytes(draft->at);
    if (rest.size > MUSTER_LABEL_MAX) {
        const size_t tail = muster_text_is_cut(draft) ? 0 : MUSTER_LABEL_MAX / 3;
        struct muster_bytes head = take(&rest, MUSTER_LABEL_MAX - tail - strlen("…"));
        muster_text_add_bytes(label, take(&head, text_length(head)));
        muster_text_add(label, "…");
        take(&rest, rest.size - tail);
        while (rest.size > 0 && (rest.at[0] & 0xc0) == 0x80)
            take(&rest, 1);
    }
    muster_text_add_bytes(label, rest);
}

const char *muster_payload_label(struct muster_text *label, struct muster_bytes payload)
{
    static const struct {
        const char *protocol;
        bool (*label)(struct muster_text *t, struct muster_bytes payload);
    } labelers[] = {{"DNS", label_dns},
                    {"TLS", label_tls},
                    {"HTTP", label_http},
                    {"Redis", label_redis},
                    {"PostgreSQL", label_postgres},
                    {"PostgreSQL", label_postgres_startup},
                    {"", label_other}};
    char room[DRAFT_MAX];
    if (payload.size == 0)
        return "";
    for (size_t i = 0;; i++) {
        assert(i < sizeof labelers / sizeof *labelers);
        struct muster_text draft = muster_text_in(room, sizeof room);
        if (labelers[i].label(&draft, payload)) {
            add_shortened(label, &draft);
            return labelers[i].protocol;
        }
    }
}
