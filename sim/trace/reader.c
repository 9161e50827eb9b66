/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and closes a trace, and has what all parts of its reader use: memory, errors, lines. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "config/yaml/memory.h"
#include "config/yaml/saved_text.h"
#include "sim/trace/reader.h"

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define WHOLE_SIZE_MAX ((uint64_t)1 << 30) /* of a file that is loaded whole */
#define RECORDS_FIRST  1024
#define BLOCK_SIZE     ((size_t)32 << 10)
#define BLOCK_HEAD     ((sizeof(struct muster_reader_block) + 15) & ~(size_t)15)

/* ---- errors ---- */

void muster_reader_fail(struct muster_reader *r, const char *format, ...)
{
    va_list ap;
    if (r->failed)
        return;
    va_start(ap, format);
    vsnprintf(r->problem, sizeof r->problem, format, ap);
    va_end(ap);
    r->failed = true;
    r->failed_line = r->line;
}

static void report_io_error(struct muster_diagnostics *d, const char *path, const char *what)
{
    d->io = true;
    muster_complain_of(d, MUSTER_SEVERITY_ERROR, path, 0, "cannot be read: %s", what);
}

/* Add to *d what the reader has found and not told yet. False if it has failed. */
static bool report_findings(struct muster_reader *r, struct muster_diagnostics *d)
{
    const struct muster_trace *t = r->trace;
    if (t->complete && !t->intact && !r->change_told) {
        muster_complain_of(d, MUSTER_SEVERITY_WARNING, t->path, 0,
                           "digest does not match: the file was changed after it was written");
        r->change_told = true;
    }
    if (r->failed_io && !r->failure_told)
        report_io_error(d, t->path, r->problem);
    else if (r->failed && !r->failure_told)
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, t->path, r->failed_line, "%s", r->problem);
    r->failure_told = r->failed;
    return !r->failed;
}

/* ---- memory ---- */

void *muster_reader_take(struct muster_reader *r, struct muster_reader_block **blocks, size_t size)
{
    size = (size + 15) & ~(size_t)15;
    struct muster_reader_block *b = *blocks;
    if (!b || b->size - b->used < size) {
        size_t room = size > BLOCK_SIZE ? size : BLOCK_SIZE;
        b = malloc(BLOCK_HEAD + room);
        if (!b) {
            muster_reader_fail(r, "out of memory");
            return NULL;
        }
        *b = (struct muster_reader_block){*blocks, room, 0};
        *blocks = b;
    }
    uint8_t *at = (uint8_t *)b + BLOCK_HEAD + b->used;
    b->used += size;
    return at;
}

void *muster_reader_keep(struct muster_reader *r, size_t size)
{
    return muster_reader_take(r, &r->trace->memory, size);
}

void muster_reader_release(struct muster_reader_block **blocks)
{
    while (*blocks) {
        struct muster_reader_block *next = (*blocks)->next;
        free(*blocks);
        *blocks = next;
    }
}

bool muster_reader_scratch(struct muster_reader *r, size_t size)
{
    if (size <= r->scratch_size)
        return true;
    uint8_t *larger = realloc(r->scratch, size);
    if (!larger) {
        muster_reader_fail(r, "out of memory");
        return false;
    }
    r->scratch = larger;
    r->scratch_size = size;
    return true;
}

/* ---- lines ---- */

bool muster_reader_next_line(struct muster_reader *r, struct muster_trace_lines *lines,
                             struct muster_text_line *ret)
{
    const int error = r->failed ? ENOENT : muster_trace_lines_next(lines, ret);
    r->line = lines->number;
    if (error == EFBIG) {
        muster_reader_fail(r, "the line is longer than %zu bytes", MUSTER_LINE_SIZE_MAX);
    } else if (error && error != ENOENT) {
        muster_reader_fail(r, "%s", error == ENOMEM ? "out of memory" : strerror(error));
        r->failed_io = true;
    }
    return !error;
}

void muster_reader_parse(struct muster_reader *r, struct muster_text_line line,
                         void (*read)(struct muster_reader *r, json_t *json, void *cookie),
                         void *cookie)
{
    json_error_t error;
    json_malloc_t take;
    json_free_t give;
    /* If memory is short, jansson silently loses parts of a text. muster_memory_need ends the
     * program instead. */
    json_get_alloc_funcs(&take, &give);
    json_set_alloc_funcs(muster_memory_need, free);
    json_t *json = json_loadb(line.at, line.size, JSON_REJECT_DUPLICATES | JSON_ALLOW_NUL, &error);
    if (json_is_object(json))
        read(r, json, cookie);
    else if (json)
        muster_reader_fail(r, "the line is not a JSON object");
    else if (!line.is_cut)
        muster_reader_fail(r,
                           "invalid JSON at column %d: %.100s; a trace has one object in each line",
                           error.column, error.text);
    json_decref(json);
    json_set_alloc_funcs(take, give);
}

/* ---- a trace that is read as a stream ---- */

static void close_reader(struct muster_reader *r)
{
    if (!r)
        return;
    if (r->bytes.fd >= 0)
        close(r->bytes.fd);
    for (uint32_t i = 0; i < MUSTER_READER_PAGES && r->page[i]; i++) {
        muster_reader_release(&r->page[i]->data);
        free(r->page[i]);
    }
    muster_trace_lines_free(&r->unread);
    muster_trace_lines_free(&r->again);
    muster_trace_lines_free(&r->named);
    muster_originals_free(r->originals);
    free(r->scanner);
    free(r->stretch);
    free(r->scratch);
    free(r);
}

void muster_trace_free(struct muster_trace *t)
{
    if (!t)
        return;
    close_reader(t->reader);
    muster_sources_free(&t->sources);
    muster_sources_free(&t->settings);
    muster_reader_release(&t->memory);
    free(t->records);
    free(t->path);
    free(t);
}

/* A trace with its reader, which has read nothing. Null when memory is short. */
static struct muster_trace *create_trace(const char *path)
{
    struct muster_trace *t = calloc(1, sizeof *t);
    struct muster_reader *r = t ? calloc(1, sizeof *r) : NULL;
    if (!r) {
        free(t);
        return NULL;
    }
    t->reader = r;
    r->trace = t;
    r->bytes.fd = -1;
    r->unread.bytes = r->again.bytes = r->named.bytes = &r->bytes;
    r->unread.digest = &r->digest;
    XXH64_reset(&r->digest, 0);
    r->stride = MUSTER_TRACE_PAGE;
    t->path = strdup(path);
    r->scanner = muster_scanner_new();
    if (t->path && r->scanner)
        return t;
    muster_trace_free(t);
    return NULL;
}

/* Read the header. The trace owns the descriptor, also after an error. */
static struct muster_trace *open_bytes(const char *path, struct muster_trace_bytes bytes,
                                       struct muster_diagnostics *d)
{
    struct muster_trace *t = create_trace(path);
    if (!t) {
        report_io_error(d, path, "out of memory");
        if (bytes.fd >= 0)
            close(bytes.fd);
        return NULL;
    }
    struct muster_reader *r = t->reader;
    r->bytes = bytes;
    muster_reader_header(r);
    r->front = (struct muster_reader_place){.offset = muster_trace_lines_offset(&r->unread),
                                            .line = r->unread.number,
                                            .process = MUSTER_NOBODY};
    if (report_findings(r, d))
        return t;
    muster_trace_free(t);
    return NULL;
}

int muster_trace_file(const char *path, struct muster_diagnostics *d)
{
    struct stat st;
    /* O_NONBLOCK: opening a FIFO without a writer must not wait. */
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    const bool known = fd >= 0 && fstat(fd, &st) == 0;
    if (known && S_ISREG(st.st_mode))
        return fd;
    report_io_error(d, path, known ? "it is not a regular file" : strerror(errno));
    if (fd >= 0)
        close(fd);
    return -1;
}

struct muster_trace *muster_trace_open(const char *path, int fd, struct muster_diagnostics *d)
{
    struct stat st;
    if (fstat(fd, &st) == 0)
        return open_bytes(path, (struct muster_trace_bytes){fd, NULL, (uint64_t)st.st_size}, d);
    report_io_error(d, path, strerror(errno));
    close(fd);
    return NULL;
}

bool muster_trace_verify(const struct muster_trace *t, struct muster_diagnostics *d)
{
    if (!t->reader)
        return true;
    while (muster_reader_next_page(t->reader))
        continue;
    return report_findings(t->reader, d);
}

/* ---- a trace that is loaded whole ---- */

/* Move a page's records, with their data, into the trace. *room: for so many records. */
static void adopt_page(struct muster_reader *r, struct muster_reader_page *page, size_t *room)
{
    struct muster_trace *t = r->trace;
    if (t->count > *room) {
        *room = *room > 0 ? 2 * *room : RECORDS_FIRST;
        struct muster_record *moved = realloc(t->records, *room * sizeof *moved);
        if (!moved) {
            muster_reader_fail(r, "out of memory");
            return;
        }
        t->records = moved;
    }
    memcpy(t->records + page->first, page->record, page->count * sizeof *page->record);
    while (page->data) {
        struct muster_reader_block *b = page->data;
        page->data = b->next;
        b->next = t->memory;
        t->memory = b;
    }
    page->count = 0;
    page->used_at = 0;
}

static struct muster_trace *load_plain(const char *path, const char *text, size_t size,
                                       struct muster_diagnostics *d)
{
    struct muster_trace *t = open_bytes(path, (struct muster_trace_bytes){-1, text, size}, d);
    struct muster_reader_page *page;
    size_t room = 0;
    if (!t)
        return NULL;
    while ((page = muster_reader_next_page(t->reader)))
        adopt_page(t->reader, page, &room);
    if (!report_findings(t->reader, d)) {
        muster_trace_free(t);
        return NULL;
    }
    close_reader(t->reader);
    t->reader = NULL;
    return t;
}

struct muster_trace *muster_trace_parse(const char *path, const char *text, size_t size,
                                        struct muster_diagnostics *d)
{
    if (muster_saved_text_is_plain((struct muster_bytes){(const uint8_t *)text, size}))
        return load_plain(path, text, size, d);
    char *copy = memcpy(muster_memory_need(size), text, size);
    struct muster_trace *t = load_plain(path, copy, muster_saved_text_tidy(copy, size), d);
    free(copy);
    return t;
}

/* Read a whole file into *ret_text, which the caller frees. Returns null, or what went wrong. */
static const char *read_file(int fd, char **ret_text, size_t *ret_size)
{
    struct stat st;
    if (fstat(fd, &st) != 0)
        return strerror(errno);
    if ((uint64_t)st.st_size > WHOLE_SIZE_MAX)
        return "it is larger than 1 GiB";
    if (!(*ret_text = malloc((size_t)st.st_size + 1)))
        return "out of memory";
    while (*ret_size < (size_t)st.st_size) {
        ssize_t n = read(fd, *ret_text + *ret_size, (size_t)st.st_size - *ret_size);
        if (n > 0)
            *ret_size += (size_t)n;
        else if (n == 0)
            break;
        else if (errno != EINTR)
            return strerror(errno);
    }
    return NULL;
}

struct muster_trace *muster_trace_read(const char *path, struct muster_diagnostics *d)
{
    char *text = NULL;
    size_t size = 0;
    const int fd = muster_trace_file(path, d);
    if (fd < 0)
        return NULL;
    const char *problem = read_file(fd, &text, &size);
    close(fd);
    if (problem)
        report_io_error(d, path, problem);
    struct muster_trace *t = problem ? NULL : muster_trace_parse(path, text, size, d);
    free(text);
    return t;
}
