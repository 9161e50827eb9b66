/* SPDX-License-Identifier: Apache-2.0 */
/* See redaction.h. */
#include "sim/world/redaction.h"

#include "config/yaml/secrets.h"
#include "core/flat.h"

#define BUCKET_BITS 10
#define TELLING     16 /* bytes from the start of a secret that are masked whatever follows */

struct needle {
    const struct needle *next, *older; /* in its bucket; of all */
    const char *text;
    size_t size;
};

struct muster_redaction {
    const struct needle *bucket[1 << BUCKET_BITS], *newest;
};

static uint32_t bucket_of(const char *text)
{
    return muster_flat_u32((const uint8_t *)text) * UINT32_C(0x9e3779b1) >> (32 - BUCKET_BITS);
}

struct muster_redaction *muster_redaction_new(struct muster_memory *m)
{
    return muster_memory_take(m, sizeof(struct muster_redaction));
}

void muster_redaction_add(struct muster_redaction *r, const char *text, size_t size,
                          struct muster_memory *m)
{
    if (size < MUSTER_REDACTED_MIN)
        return;
    struct needle *n = muster_memory_take(m, sizeof *n);
    *n = (struct needle){r->bucket[bucket_of(text)], r->newest, text, size};
    r->newest = r->bucket[bucket_of(text)] = n;
}

static bool is_truncation(const char *rest, size_t size)
{
    return size == 0 || (size >= 3 && (!memcmp(rest, "…", 3) || !memcmp(rest, "...", 3)));
}

/* The length of the longest secret at the start of a text; 0: none. */
static size_t secret_length(const struct muster_redaction *r, const char *text, size_t size)
{
    size_t longest = 0;
    if (size < MUSTER_REDACTED_MIN)
        return 0;
    for (const struct needle *n = r->bucket[bucket_of(text)]; n; n = n->next) {
        size_t same = 0;
        while (same < size && same < n->size && text[same] == n->text[same])
            same++;
        if (same > longest && same >= MUSTER_REDACTED_MIN &&
            (same == n->size || same >= TELLING || is_truncation(text + same, size - same)))
            longest = same;
    }
    while (longest > 0 && longest < size && (text[longest] & 0xc0) == 0x80)
        longest++; /* the rest of a character */
    return longest;
}

/* The length of the longest end of a secret at the start of a text; 0: none. */
static size_t ending_length(const struct muster_redaction *r, const char *text, size_t size)
{
    size_t longest = 0;
    for (const struct needle *n = r->newest; n; n = n->older)
        for (size_t length = MUSTER_REDACTED_MIN; length < n->size && length <= size; length++)
            if (length > longest && memcmp(text, n->text + n->size - length, length) == 0)
                longest = length;
    return longest;
}

/* Secrets may overlap. The size stays, because some records hold offsets into their data. */
static void mask(const struct muster_redaction *r, char *text, size_t size)
{
    for (size_t i = 0, until = 0, resumes = SIZE_MAX; i < size; i++) {
        const size_t end = i + secret_length(r, text + i, size - i);
        until = end > until ? end : until;
        if (i == resumes) { /* pytest shortens a value in the middle */
            const size_t rest = i + ending_length(r, text + i, size - i);
            until = rest > until ? rest : until;
        }
        resumes = is_truncation(text + i, size - i) ? i + strlen("...") : resumes;
        if (i < until)
            text[i] = '*';
    }
}

void muster_redact_text(const struct muster_redaction *r, char *text)
{
    if (r)
        mask(r, text, strlen(text));
}

/* Keeps a command's name, numbers, and the first word of a status or error, whose rest may quote
 * arguments. */
static struct muster_bytes mask_redis(struct muster_bytes data, bool is_command,
                                      struct muster_memory *m)
{
    const size_t room = 2 * data.size; /* a mask is shorter than the head of a value */
    struct muster_flat_writer out = muster_flat_writer_in(muster_memory_take(m, room), room);
    struct muster_flat_reader in = muster_flat_reader_of(data);
    struct muster_flat_value v;
    for (uint32_t i = 0; muster_flat_next(&in, &v) == 0; i++) {
        if (v.type == MUSTER_FLAT_ARRAY) {
            muster_flat_array(&out, v.count);
        } else if (v.type == MUSTER_FLAT_INTEGER) {
            muster_flat_integer(&out, v.integer);
        } else if (v.type == MUSTER_FLAT_BULK && !(is_command && i == 1)) {
            muster_flat_text(&out, v.type, MUSTER_SECRET_MASK);
        } else {
            size_t word = 0;
            while (word < v.bytes.size && v.bytes.at[word] != ' ')
                word++;
            muster_flat_bytes(&out, v.type, v.bytes.at, word);
        }
    }
    assert(!out.full);
    return muster_flat_written(&out);
}

struct muster_record muster_redact_record(const struct muster_redaction *r,
                                          const struct muster_record *record,
                                          struct muster_memory *m)
{
    struct muster_record shown = *record;
    const bool is_command = record->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST;
    if (!r || record->data.size == 0)
        return shown;
    if (is_command || record->kind == MUSTER_IN_REPLY || record->kind == MUSTER_IN_PUSH)
        shown.data = mask_redis(record->data, is_command, m);
    char *text = muster_memory_take(m, shown.data.size + 1);
    memcpy(text, shown.data.at, shown.data.size);
    if (record->kind == MUSTER_EVENT_KEY_EXPIRED)
        memset(text, '*', shown.data.size);
    mask(r, text, shown.data.size);
    shown.data.at = (const uint8_t *)text;
    return shown;
}
