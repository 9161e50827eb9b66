/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a trace through one buffer, and computes the digest of the file on the way. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "trace/write.h"

#include "config/yaml/memory.h"
#include "core/version.h"
#include "trace/inline_xxhash.h"
#include "trace/line.h"
#include "trace/repeats.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* A file is written in aligned blocks of this size, for which Linux needs a quarter less time. */
#define BLOCK_SIZE  ((size_t)256 << 10)
#define BUFFER_SIZE (BLOCK_SIZE + ((size_t)64 << 10))
#define END_ROOM    4096

struct muster_trace_writer {
    int fd; /* -1: `output` takes the bytes */
    struct muster_trace_output output;
    int error; /* errno of the first failed write, after which nothing more is written */
    const char *const *notes;
    struct muster_words words;
    struct muster_memory memory; /* of the names in words, and of `state` */
    void *state;
    char *buffer;
    size_t size, used;
    uint64_t written, limit; /* bytes in the file, and the most; 0: no limit */
    bool cut;
    struct muster_repeats *repeats; /* null: all data is written in full */
    XXH64_state_t digest;
};

/* Write the first bytes of the buffer, and keep the rest. */
static void flush_part(struct muster_trace_writer *t, size_t size)
{
    if (t->fd < 0 && !t->error && size > 0)
        t->error = t->output.write(t->output.cookie,
                                   (struct muster_bytes){(const uint8_t *)t->buffer, size});
    for (size_t done = 0; t->fd >= 0 && done < size && !t->error;) {
        ssize_t n = write(t->fd, t->buffer + done, size - done);
        if (n >= 0)
            done += (size_t)n;
        else if (errno != EINTR)
            t->error = errno;
    }
    XXH64_update(&t->digest, t->buffer, size);
    t->written += size;
    t->used -= size;
    memmove(t->buffer, t->buffer + size, t->used);
}

static void flush_buffer(struct muster_trace_writer *t)
{
    flush_part(t, t->used);
}

/* Make room for `size` more bytes. Null when memory is short. */
static char *reserve(struct muster_trace_writer *t, size_t size)
{
    if (t->size - t->used >= size)
        return t->buffer + t->used;
    flush_buffer(t);
    if (t->size < size) {
        char *larger = realloc(t->buffer, size);
        if (!larger) {
            t->error = t->error ? t->error : ENOMEM;
            return NULL;
        }
        t->buffer = larger;
        t->size = size;
    }
    return t->buffer;
}

static void set_end(struct muster_trace_writer *t, const char *end)
{
    t->used = (size_t)(end - t->buffer);
    assert(t->used <= t->size);
}

static void put(struct muster_trace_writer *t, const char *literal)
{
    char *at = reserve(t, strlen(literal));
    if (at)
        set_end(t, muster_line_put(at, literal));
}

static void put_text(struct muster_trace_writer *t, const char *text, size_t size)
{
    char *at = reserve(t, 2 + MUSTER_LINE_ESCAPED * size);
    if (at)
        set_end(t, muster_line_text(at, (struct muster_bytes){(const uint8_t *)text, size}));
}

static void put_number(struct muster_trace_writer *t, uint64_t value)
{
    char *at = reserve(t, MUSTER_LINE_NUMBER);
    if (at)
        set_end(t, muster_line_number(at, value));
}

static void put_key_text(struct muster_trace_writer *t, const char *key, const char *text)
{
    put(t, key);
    put_text(t, text, strlen(text));
}

static void put_names(struct muster_trace_writer *t, const char *key, const char *const *names,
                      uint32_t count)
{
    put(t, key);
    for (uint32_t i = 0; i < count; i++)
        put_key_text(t, i > 0 ? "," : "", names[i]);
    put(t, "]");
}

static uint32_t format_of(const struct muster_trace_header *h)
{
    assert(!h->brief || !h->compact);
    if (h->compact)
        return MUSTER_TRACE_FORMAT_COMPACT;
    return h->brief ? MUSTER_TRACE_FORMAT_BRIEF : MUSTER_TRACE_FORMAT;
}

static void write_header(struct muster_trace_writer *t, const struct muster_trace_header *h)
{
    put(t, "{\"muster\":");
    put_number(t, format_of(h));
    put_key_text(t, ",\"version\":", h->version ? h->version : MUSTER_VERSION);
    put_key_text(t, ",\"scenario\":", h->scenario);
    put(t, ",\"seed\":");
    put_number(t, h->seed);
    put_key_text(t, ",\"process\":", h->process);
    put_names(t, ",\"members\":[", h->members, h->member_count);
    put(t, ",\"voters\":");
    put_number(t, h->voters);
    uint32_t notes = 0;
    while (h->notes && h->notes[notes])
        notes++;
    if (notes > 0)
        put_names(t, ",\"notes\":[", h->notes, notes);
    put(t, ",\"sources\":{");
    for (const struct muster_source *f = h->sources->first; f; f = f->next) {
        put_key_text(t, f == h->sources->first ? "" : ",", f->path);
        put(t, ":");
        put_text(t, f->text, f->size);
    }
    put(t, "}");
    if (h->words.action_count > 0)
        put_names(t, ",\"actions\":[", h->words.actions, h->words.action_count);
    if (h->words.endpoint_count > 0)
        put_names(t, ",\"endpoints\":[", h->words.endpoints, h->words.endpoint_count);
    for (uint32_t i = 0; i < h->settings_count; i++) {
        put_key_text(t, i == 0 ? ",\"settings\":{" : ",", h->settings[i].config);
        put(t, ":");
        put_text(t, (const char *)h->settings[i].text.at, h->settings[i].text.size);
    }
    put(t, h->settings_count > 0 ? "}}\n" : "}\n");
}

static const char *const *copy_names(struct muster_trace_writer *t, const char *const *names,
                                     uint32_t count)
{
    const char **copy = muster_memory_take(&t->memory, (count + 1) * sizeof *copy);
    for (uint32_t i = 0; i < count; i++)
        copy[i] = muster_memory_copy(&t->memory, names[i], strlen(names[i]));
    return copy;
}

/* Create the file. Replace an existing file instead of truncating it: some file systems write
 * truncated files to disk at once, and a process that reads the old trace can go on. */
static int create_file(const char *path)
{
    struct stat st;
    if (lstat(path, &st) == 0 && S_ISREG(st.st_mode))
        (void)unlink(path); /* if that fails, the file is overwritten */
    return open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
}

/* A writer without a file. Null when memory is short. */
static struct muster_trace_writer *create_writer(const struct muster_trace_header *h)
{
    struct muster_trace_writer *t = calloc(1, sizeof *t);
    if (!t)
        return NULL;
    t->buffer = malloc(BUFFER_SIZE);
    const bool is_full = format_of(h) == MUSTER_TRACE_FORMAT;
    t->repeats = is_full ? NULL : muster_repeats_new(h->compact);
    if (!t->buffer || (!is_full && !t->repeats)) {
        muster_repeats_free(t->repeats);
        free(t->buffer);
        free(t);
        return NULL;
    }
    t->fd = -1;
    t->size = BUFFER_SIZE;
    t->notes = h->notes;
    t->words = (struct muster_words){
        .members = copy_names(t, h->members, h->member_count),
        .member_count = h->member_count,
        .actions = copy_names(t, h->words.actions, h->words.action_count),
        .action_count = h->words.action_count,
        .endpoints = copy_names(t, h->words.endpoints, h->words.endpoint_count),
        .endpoint_count = h->words.endpoint_count,
    };
    XXH64_reset(&t->digest, 0);
    return t;
}

static void free_writer(struct muster_trace_writer *t)
{
    muster_repeats_free(t->repeats);
    muster_memory_free(&t->memory);
    free(t->buffer);
    free(t);
}

struct muster_trace_writer *muster_trace_writer_open(const char *path,
                                                     const struct muster_trace_header *h)
{
    struct muster_trace_writer *t = create_writer(h);
    if (!t)
        return NULL;
    t->fd = create_file(path);
    if (t->fd < 0) {
        int error = errno;
        free_writer(t);
        errno = error;
        return NULL;
    }
    write_header(t, h);
    return t;
}

struct muster_trace_writer *muster_trace_writer_start(const struct muster_trace_output *output,
                                                      const struct muster_trace_header *h)
{
    struct muster_trace_writer *t = create_writer(h);
    if (!t)
        return NULL;
    t->output = *output;
    write_header(t, h);
    return t;
}

static int write_to_stream(void *stream, struct muster_bytes bytes)
{
    errno = 0;
    if (fwrite(bytes.at, 1, bytes.size, stream) == bytes.size)
        return 0;
    return errno ? errno : EIO;
}

struct muster_trace_output muster_trace_output_to(FILE *stream)
{
    return (struct muster_trace_output){write_to_stream, stream};
}

void *muster_trace_writer_state(struct muster_trace_writer *t, size_t size)
{
    if (!t->state)
        t->state = muster_memory_take(&t->memory, size);
    return t->state;
}

uint64_t muster_trace_writer_size(const struct muster_trace_writer *t)
{
    return t->written + t->used;
}

void muster_trace_writer_limit(struct muster_trace_writer *t, uint64_t bytes)
{
    t->limit = bytes;
}

void muster_trace_writer_append(struct muster_trace_writer *t, const struct muster_record *r,
                                const char *name)
{
    struct muster_record last;
    if (t->cut)
        return;
    if (t->limit > 0 && t->written + t->used >= t->limit) {
        t->cut = true;
        last = (struct muster_record){.number = r->number,
                                      .time = r->time,
                                      .kind = MUSTER_EVENT_CUT,
                                      .process = MUSTER_NOBODY,
                                      .cut = {t->written + t->used}};
        r = &last;
        name = NULL;
    }
    const char *note = muster_line_note(t->notes, r->kind);
    char *at = reserve(t, muster_line_bound(r, name, note) + MUSTER_LINE_NAMES);
    if (!at)
        return;
    if (t->repeats)
        at = muster_repeats_line(t->repeats, at, r, name, note);
    else
        at = muster_line_record(at, r, name, note);
    at = muster_line_names(at, r, &t->words);
    *at++ = '\n';
    set_end(t, at);
    if (t->fd >= 0 && t->used >= BLOCK_SIZE)
        flush_part(t, BLOCK_SIZE - t->written % BLOCK_SIZE);
}

int muster_trace_writer_flush(struct muster_trace_writer *t)
{
    flush_buffer(t);
    return -t->error;
}

static bool is_part_of_name(char c)
{
    return isalnum((unsigned char)c) || c == '_' || c == '-';
}

/* Write the names of the members that a text names. The text says who was involved in a failure. A
 * twin has the name of its member with ' appended. */
static void put_involved(struct muster_trace_writer *t, const char *text)
{
    bool any = false;
    for (uint32_t i = 0; i < t->words.member_count; i++) {
        const char *name = t->words.members[i];
        const size_t length = strlen(name);
        uint32_t found = 0; /* a bit for the member and for each of its twins */
        for (const char *at = strstr(text, name); at; at = strstr(at + 1, name)) {
            size_t quotes = strspn(at + length, "'");
            if ((at > text && is_part_of_name(at[-1])) || is_part_of_name(at[length]))
                continue;
            if (is_part_of_name(at[length + quotes])) /* "n1's" */
                quotes = 0;
            if (quotes > 31 || found & UINT32_C(1) << quotes)
                continue;
            found |= UINT32_C(1) << quotes;
            put(t, any ? "," : "");
            put_text(t, at, length + quotes);
            any = true;
        }
    }
}

static void put_evidence(struct muster_trace_writer *t, const struct muster_evidence *e)
{
    if (e->is_derived)
        return;
    if (e->reason != MUSTER_REASON_NONE)
        put_key_text(t, ",\"reason\":", muster_reason_name(e->reason));
    if (e->subject[0])
        put_key_text(t, ",\"subject\":", e->subject);
    if (e->detail[0])
        put_key_text(t, ",\"detail\":", e->detail);
    if (e->node[0])
        put_key_text(t, ",\"failed_node\":", e->node);
    if (e->has_status) {
        put(t, ",\"wait_status\":");
        put_number(t, (uint32_t)e->status);
    }
    if (e->quote[0] && e->reason != MUSTER_REASON_NONE)
        put_key_text(t, ",\"quote\":", e->quote);
    for (uint32_t i = 0; i < MUSTER_EVIDENCE_MAX && e->record[i] > 0; i++) {
        put(t, i == 0 ? ",\"evidence\":[" : ",");
        put_number(t, e->record[i]);
    }
    put(t, e->record[0] > 0 ? "]" : "");
}

static void write_end(struct muster_trace_writer *t, const struct muster_trace_end *end)
{
    put_key_text(t, "{\"end\":true,\"verdict\":", end->verdict);
    char *at = reserve(t, END_ROOM);
    if (at) {
        at = muster_line_hash(muster_line_put(at, ",\"hash\":"), end->hash);
        set_end(t, muster_line_number(muster_line_put(at, ",\"records\":"), end->records));
    }
    if (end->property) {
        put_key_text(t, ",\"property\":", end->property);
        put_key_text(t, ",\"text\":", end->text);
    }
    if (end->failed_record > 0) {
        put(t, ",\"failed\":{\"i\":");
        put_number(t, end->failed_record);
        put(t, ",\"t\":");
        put_number(t, end->failed_at);
        put(t, ",\"members\":[");
        put_involved(t, end->text);
        put(t, "]");
        put_evidence(t, &end->evidence);
        put(t, "}");
    }
    put(t, MUSTER_TRACE_DIGEST_KEY);
    flush_buffer(t); /* the digest covers everything before it */
    at = reserve(t, MUSTER_TRACE_DIGEST_SIZE + 1);
    if (at)
        set_end(t, muster_line_put(muster_line_hash(at, XXH64_digest(&t->digest)), "}\n"));
}

int muster_trace_writer_close(struct muster_trace_writer *t, const struct muster_trace_end *end)
{
    if (end && !t->cut)
        write_end(t, end);
    flush_buffer(t);
    int error = t->error;
    if (t->fd >= 0 && close(t->fd) != 0 && !error)
        error = errno;
    free_writer(t);
    return -error;
}
