/* SPDX-License-Identifier: Apache-2.0 */
/* See redaction.h. */
#include "sim/secrets/redaction.h"

#include "config/yaml/base64.h"
#include "config/yaml/document_edit.h"
#include "core/flat.h"
#include "sim/secrets/escapes.h"
#include "sim/secrets/logins.h"

#include <strings.h>

#define PART_MIN  6     /* bytes of a truncated value, or of its base64, that are masked */
#define TELLING   16    /* bytes from the start of a value that are masked whatever follows */
#define CUT_MIN   200   /* bytes of data that a record may have truncated */
#define LINE_PART 32768 /* bytes of a line that may go on in the next record */
#define ESCAPE    6     /* bytes of the longest escape of an ASCII character */
#define SEAM_HEAD 256   /* bytes of a packet that are read together with the end of the last one */

struct needle {
    const struct needle *next, *older; /* with the same first byte; of all */
    const char *text;
    size_t size;
    uint32_t number; /* from 1 */
    uint32_t rank;   /* the number of older values of this size; 0 for base64 */
    bool is_value;
    bool has_head, has_tail; /* in base64, the character before or after it has bits of the value */
};

struct muster_redaction {
    const struct needle *bucket[256], *newest;
};

/* ---- the values ---- */

struct muster_redaction *muster_redaction_new(struct muster_memory *m)
{
    return muster_memory_take(m, sizeof(struct muster_redaction));
}

/* False if it is there already. */
static bool add_needle(struct muster_redaction *r, struct needle x, struct muster_memory *m)
{
    for (const struct needle *n = r->newest; n; n = n->older) {
        if (n->size == x.size && memcmp(n->text, x.text, x.size) == 0)
            return false;
        x.rank += x.is_value && n->is_value && n->size == x.size;
    }
    const struct needle **bucket = &r->bucket[(uint8_t)*x.text];
    x.next = *bucket;
    x.older = r->newest;
    x.text = muster_memory_copy(m, x.text, x.size);
    x.number = r->newest ? r->newest->number + 1 : 1;
    r->newest = *bucket = memcpy(muster_memory_take(m, sizeof x), &x, sizeof x);
    return true;
}

/* The value follows the first `before` bytes. URLs and tokens use an alphabet of their own. */
static void add_base64(struct muster_redaction *r, struct muster_bytes bytes, size_t before,
                       struct muster_memory *m)
{
    const size_t begin = (8 * before + 5) / 6, size = 8 * bytes.size / 6 - begin;
    char *text = muster_memory_copy(m, muster_base64_encode(bytes, m) + begin, size);
    const struct needle x = {.text = text, .size = size, .has_head = before > 0,
                             .has_tail = bytes.size % 3 > 0};
    if (size < PART_MIN)
        return;
    (void)add_needle(r, x, m);
    for (char *c = text; (c = strpbrk(c, "+/"));)
        *c = *c == '+' ? '-' : '_';
    (void)add_needle(r, x, m);
}

void muster_redaction_add(struct muster_redaction *r, const char *text, size_t size,
                          struct muster_memory *m)
{
    if (size < MUSTER_REDACTED_MIN ||
        !add_needle(r, (struct needle){.text = text, .size = size, .is_value = true}, m))
        return;
    /* In base64 a value may begin at three positions. */
    uint8_t *shifted = muster_memory_take(m, size + 2);
    memcpy(shifted + 2, text, size);
    for (size_t before = 0; before < 3; before++)
        add_base64(r, (struct muster_bytes){shifted + 2 - before, before + size}, before, m);
}

bool muster_redaction_has_values(const struct muster_redaction *r)
{
    return r && r->newest;
}

/* ---- matching ---- */

struct match {
    const struct needle *needle;
    size_t matched, size; /* bytes of the needle, and of the text */
};

static struct match extend(struct match x, const char *text, size_t size, bool decodes)
{
    while (x.size < size && x.matched < x.needle->size) {
        const char *wanted = x.needle->text + x.matched;
        struct muster_escape e = {0};
        if (decodes && muster_may_begin_escape(text[x.size]))
            e = muster_escape_read(text + x.size, size - x.size);
        if (e.size == 0 || e.length > x.needle->size - x.matched ||
            memcmp(e.bytes, wanted, e.length) != 0)
            e = (struct muster_escape){1, 1, {text[x.size]}};
        if (e.bytes[0] != *wanted)
            break;
        x.matched += e.length;
        x.size += e.size;
    }
    return x;
}

/* How far a text goes on with a needle, as it is or with escapes. */
static struct match compare(struct match from, const char *text, size_t size)
{
    const struct match escaped = extend(from, text, size, true);
    if (escaped.size == escaped.matched - from.matched)
        return escaped;
    const struct match plain = extend(from, text, size, false);
    return plain.matched > escaped.matched ? plain : escaped;
}

static bool is_ellipsis(const char *text, size_t size)
{
    return size >= 3 && (!memcmp(text, "…", 3) || !memcmp(text, "...", 3));
}

/* The longest secret at the start of a text. at_end: the bytes of one that suffice at the end of
 * the text; 0: only whole ones count, anywhere. */
static struct match find_secret(const struct muster_redaction *r, const char *text, size_t size,
                                size_t at_end)
{
    const struct muster_escape e =
        muster_may_begin_escape(*text) ? muster_escape_read(text, size) : (struct muster_escape){0};
    const struct needle *const buckets[] = {r->bucket[(uint8_t)*text],
                                            e.size ? r->bucket[(uint8_t)e.bytes[0]] : NULL};
    struct match longest = {0};
    for (int i = 0; i < 2; i++) {
        for (const struct needle *n = buckets[i]; n; n = n->next) {
            const struct match x = compare((struct match){n}, text, size);
            const bool is_part =
                x.matched >= TELLING || (x.size == size && x.matched >= at_end) ||
                (x.matched >= PART_MIN && is_ellipsis(text + x.size, size - x.size));
            if (x.size > longest.size && (x.matched == n->size || (at_end > 0 && is_part)))
                longest = x;
        }
    }
    return longest;
}

/* The length of the longest end of a secret at the start of a text; 0: none. */
static size_t ending_length(const struct muster_redaction *r, const char *text, size_t size)
{
    size_t longest = 0;
    for (const struct needle *n = r->newest; n; n = n->older)
        for (size_t length = PART_MIN; length < n->size && length <= size; length++)
            if (length > longest && memcmp(text, n->text + n->size - length, length) == 0)
                longest = length;
    return longest;
}

bool muster_redaction_finds(const struct muster_redaction *r, const char *text, size_t size)
{
    for (size_t i = 0; muster_redaction_has_values(r) && i < size; i++)
        if (find_secret(r, text + i, size - i, 0).needle)
            return true;
    return false;
}

/* ---- masking ---- */

/* The size stays, because some records hold offsets into their data. */
struct masking {
    const struct muster_redaction *redaction;
    struct muster_bytes data;
    struct muster_memory *memory;
    size_t at_end; /* see find_secret */
    bool shows_ranks;
    char *copy;                     /* of the data, once something is masked */
    struct muster_open_secret open; /* reaches the end of what was read last */
};

/* A part of the data, or its beginning with bytes that came before it. */
struct view {
    const char *text;
    size_t size;
    ptrdiff_t offset; /* of the text in the data */
};

static void hide(struct masking *x, struct view v, size_t begin, size_t end, char mask)
{
    const ptrdiff_t first = v.offset + (ptrdiff_t)begin, from = first > 0 ? first : 0;
    const ptrdiff_t to = v.offset + (ptrdiff_t)end;
    if (to <= from)
        return;
    if (!x->copy)
        x->copy = memcpy(muster_memory_take(x->memory, x->data.size), x->data.at, x->data.size);
    memset(x->copy + from, mask, (size_t)(to - from));
}

/* The bytes of the character at an offset, which may be escaped. */
static size_t size_at(struct view v, size_t at)
{
    const size_t escaped = muster_escape_read(v.text + at, v.size - at).size;
    return escaped > 0 ? escaped : 1;
}

/* The same for the character before an offset. */
static size_t size_before(struct view v, size_t at)
{
    size_t size = at < ESCAPE ? at : ESCAPE;
    while (size > 1 && size_at(v, at - size) != size)
        size--;
    return size;
}

static void hide_match(struct masking *x, struct view v, size_t at, struct match found)
{
    size_t end = at + found.size;
    const bool is_whole = found.matched == found.needle->size;
    const bool has_tail = is_whole && found.needle->has_tail;
    if (end == v.size && (!is_whole || has_tail) && found.matched > x->open.matched) {
        x->open.needle = found.needle->number;
        x->open.matched = (uint32_t)found.matched;
    }
    if (has_tail && end < v.size)
        end += size_at(v, end);
    while (!is_whole && end < v.size && (v.text[end] & 0xc0) == 0x80)
        end++; /* the rest of a character */
    hide(x, v, at, end, '*');
    if (x->shows_ranks && found.needle->rank < found.size)
        hide(x, v, end - found.needle->rank, end, '#');
}

static void hide_login(struct masking *x, struct view v, struct muster_login login)
{
    hide(x, v, login.begin, login.end, '*');
    if (login.end == v.size)
        x->open.login = login.kind;
}

/* Mask the logins, and the values that begin in the first `starts` bytes. They may overlap. */
static void mask(struct masking *x, struct view v, size_t starts)
{
    const struct muster_redaction *r = x->redaction;
    for (struct muster_login login = {0};
         (login = muster_login_find(v.text, v.size, login.end)).kind != MUSTER_LOGIN_NONE;)
        hide_login(x, v, login);
    for (size_t i = 0; r->newest && i < starts; i++) {
        const char *at = v.text + i;
        if (r->bucket[(uint8_t)*at] || muster_may_begin_escape(*at)) {
            const struct match found = find_secret(r, at, v.size - i, x->at_end);
            if (found.needle && found.needle->has_head)
                hide(x, v, i - size_before(v, i), i, '*');
            if (found.needle)
                hide_match(x, v, i, found);
        }
        if ((*at == '.' || *at == *"…") && is_ellipsis(at, v.size - i)) /* as pytest shortens */
            hide(x, v, i + 3, i + 3 + ending_length(r, at + 3, v.size - i - 3), '*');
    }
}

static struct view view_of(const struct masking *x, struct muster_bytes part)
{
    return (struct view){(const char *)part.at, part.size, part.at - x->data.at};
}

static void mask_string(const struct muster_redaction *r, char *text, bool shows_ranks, char with)
{
    struct muster_memory m = {0};
    if (!r)
        return;
    struct masking x = {r, {(const uint8_t *)text, strlen(text)}, &m, PART_MIN, shows_ranks};
    mask(&x, view_of(&x, x.data), x.data.size);
    for (size_t i = 0; x.copy && i < x.data.size; i++)
        if (x.copy[i] != text[i])
            text[i] = x.copy[i] == '*' ? with : x.copy[i];
    muster_memory_free(&m);
}

void muster_redact_text(const struct muster_redaction *r, char *text)
{
    mask_string(r, text, false, '*');
}

void muster_redact_failure(const struct muster_redaction *r, char *text)
{
    mask_string(r, text, true, '*');
}

void muster_redact_call(const struct muster_redaction *r, char *name)
{
    mask_string(r, name, false, '#');
    for (const struct needle *n = r ? r->newest : NULL; n; n = n->older) /* a verb is in capitals */
        if (strlen(name) == n->size && strcasecmp(name, n->text) == 0)
            memset(name, '#', n->size);
}

static void mask_tree(const struct muster_redaction *r, const struct muster_doc *copy)
{
    struct muster_doc *node = (struct muster_doc *)(uintptr_t)copy;
    if (node->key)
        muster_redact_text(r, (char *)(uintptr_t)node->key);
    if (node->text)
        muster_redact_text(r, (char *)(uintptr_t)node->text);
    node->quoted |= node->text && node->text[0] == '*'; /* it may have been a number */
    for (const struct muster_doc *one = node->first; one; one = one->next)
        mask_tree(r, one);
}

const struct muster_doc *muster_redact_document(const struct muster_redaction *r,
                                                const struct muster_doc *root,
                                                struct muster_memory *m)
{
    if (r)
        mask_tree(r, root = muster_doc_copy(root, NULL, 0, m));
    return root;
}

/* ---- records ---- */

/* Mask the rest of a secret that is open at an offset of the data. */
static void mask_rest(struct masking *x, struct muster_open_secret open, size_t from)
{
    const struct view v = view_of(x, x->data);
    const enum muster_login_kind kind = (enum muster_login_kind)open.login;
    const struct needle *n = open.needle ? x->redaction->newest : NULL;
    while (n && n->number != open.needle)
        n = n->older;
    if (n && open.matched <= n->size)
        hide_match(x, v, from,
                   compare((struct match){n, open.matched}, v.text + from, v.size - from));
    if (kind != MUSTER_LOGIN_NONE)
        hide_login(x, v,
                   (struct muster_login){kind, from, muster_login_end(kind, v.text, v.size, from)});
}

/* Mask what began before the data, and add the data to the stream. */
static void follow_stream(struct masking *x, struct muster_redacted_stream *s)
{
    char seam[sizeof s->tail + SEAM_HEAD];
    const size_t size = x->data.size, head = size < SEAM_HEAD ? size : SEAM_HEAD;
    const struct view v = {seam, s->tail_size + head, -(ptrdiff_t)s->tail_size};
    memcpy(seam, s->tail, s->tail_size);
    memcpy(seam + s->tail_size, x->data.at, head);
    if (s->tail_size > 0)
        mask(x, v, s->tail_size);
    if (head < size) {
        const struct muster_open_secret open = x->open;
        x->open = (struct muster_open_secret){0};
        mask_rest(x, open, head);
    }
    mask_rest(x, s->open, 0);
    const struct view last = head < size ? view_of(x, x->data) : v;
    s->tail_size = (uint32_t)(last.size < sizeof s->tail ? last.size : sizeof s->tail);
    memcpy(s->tail, last.text + last.size - s->tail_size, s->tail_size);
    s->end += size;
}

/* The stream of a TCP packet or a log record, emptied unless the record continues it; or null. */
static struct muster_redacted_stream *stream_of(struct muster_redacted_streams *all,
                                                const struct muster_record *r)
{
    const bool is_packet = muster_event_is_net(r->kind);
    if (!all || (is_packet ? r->connection == 0 : r->kind < MUSTER_EVENT_NOTE))
        return NULL;
    const uint64_t side = (r->net_sent.local_port == r->net_sent.peer_port
                               ? r->process < r->net_sent.peer
                               : r->net_sent.local_port < r->net_sent.peer_port) ^
                          (r->kind != MUSTER_EVENT_NET_SENT);
    const uint64_t id = is_packet ? 2 * r->connection + side : 0;
    const size_t slots = sizeof all->at / sizeof *all->at;
    struct muster_redacted_stream *s = &all->at[is_packet ? 1 + id % (slots - 1) : 0];
    /* The parts of a line follow each other, so all lines share one stream. */
    if (!is_packet && r->data.size != LINE_PART && s->id != r->kind)
        return NULL;
    if (is_packet ? s->id != id || s->end != r->offset : s->id != r->kind)
        *s = (struct muster_redacted_stream){.end = is_packet ? r->offset : 0};
    s->id = is_packet ? id : r->data.size == LINE_PART ? r->kind : 0;
    return s;
}

/* The values of a header that is printed over several lines are indented. */
static void continue_list(struct masking *x)
{
    size_t indent = 0;
    while (indent < x->data.size && (x->data.at[indent] == ' ' || x->data.at[indent] == '\t'))
        indent++;
    if (indent > 0)
        mask_rest(x, (struct muster_open_secret){.login = MUSTER_LOGIN_LIST}, indent);
}

/* The bytes between the values must stay. */
static void mask_redis(struct masking *x)
{
    struct muster_flat_reader in = muster_flat_reader_of(x->data);
    for (struct muster_flat_value v; muster_flat_next(&in, &v) == 0;) {
        if (v.type == MUSTER_FLAT_ARRAY || v.type == MUSTER_FLAT_INTEGER || v.bytes.size == 0)
            continue;
        x->at_end = v.bytes.size >= CUT_MIN ? PART_MIN : SIZE_MAX;
        mask(x, view_of(x, v.bytes), v.bytes.size);
    }
}

/* text: may be null. */
static const char *masked(const struct muster_redaction *r, const char *text,
                          void (*redact)(const struct muster_redaction *, char *),
                          struct muster_memory *m)
{
    char *copy = text ? muster_memory_copy(m, text, strlen(text)) : NULL;
    if (copy)
        redact(r, copy);
    return copy;
}

/* Mask the texts that a record has beside its data. */
static void mask_labels(const struct muster_redaction *r, struct muster_record *shown,
                        struct muster_memory *m)
{
    shown->call = masked(r, shown->call, muster_redact_call, m);
    shown->whole_entry = masked(r, shown->whole_entry, muster_redact_text, m);
    if (!shown->action)
        return;
    struct muster_action_label *label = muster_memory_take(m, sizeof *label);
    *label = *shown->action;
    label->subject = masked(r, label->subject, muster_redact_text, m);
    shown->action = label;
}

struct muster_record muster_redact_record(const struct muster_redaction *r,
                                          struct muster_redacted_streams *streams,
                                          const struct muster_record *record,
                                          struct muster_memory *m)
{
    struct muster_record shown = *record;
    if (r)
        mask_labels(r, &shown, m);
    if (!r || record->data.size == 0)
        return shown;
    struct masking x = {r, record->data, m, SIZE_MAX};
    if (record->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST ||
        record->kind == MUSTER_IN_REPLY || record->kind == MUSTER_IN_PUSH) {
        mask_redis(&x);
    } else {
        struct muster_redacted_stream *s = stream_of(streams, record);
        if (s || muster_event_is_net(record->kind))
            x.at_end = MUSTER_REDACTED_MIN;
        else if (record->kind < MUSTER_EVENT_NOTE || record->data.size >= CUT_MIN)
            x.at_end = PART_MIN;
        if (s)
            follow_stream(&x, s);
        const bool is_line = streams && record->kind >= MUSTER_EVENT_NOTE;
        if (is_line && streams->lists == record->process + 1u)
            continue_list(&x);
        mask(&x, view_of(&x, x.data), x.data.size);
        if (is_line)
            streams->lists = x.open.login == MUSTER_LOGIN_LIST ? record->process + 1u : 0;
        if (s)
            s->open = x.open;
    }
    shown.data.at = x.copy ? (const uint8_t *)x.copy : shown.data.at;
    return shown;
}
