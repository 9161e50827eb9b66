/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a report: see html_report.h. Each part is gzipped, and in base64, which needs no escapes.
 */
#include "config/yaml/base64.h"
#include "config/yaml/memory.h"
#include "reports/html_frame.h"
#include "reports/html_report.h"
#include "reports/shown_path.h"
#include "sim/os/atomic_file.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#define GZIP_WINDOW (15 + 16) /* zlib: the largest window, and a header of gzip */
#define PACK_LEVEL  6
#define QUICK_LEVEL 3 /* for parts of more than QUICK_SIZE bytes */
#define QUICK_SIZE  ((size_t)4 << 20)
#define PACK_MEMORY 8
#define PIECE       (48 * 1024) /* a multiple of 3: only the last piece of base64 is padded */

struct muster_html {
    FILE *out;
    char *path;
    int error; /* the first one; 0: none */
    FILE *part;
    char *text; /* of the open part */
    size_t size;
};

static void write_all(struct muster_html *h, const void *data, size_t size)
{
    errno = 0;
    if (fwrite(data, 1, size, h->out) != size && !h->error)
        h->error = errno ? errno : EIO;
}

/* Leave nothing in the buffer: a child process that exits would write it once more. */
static void flush(struct muster_html *h)
{
    errno = 0;
    if (fflush(h->out) != 0 && !h->error)
        h->error = errno ? errno : EIO;
}

struct muster_html *muster_html_create(const char *path)
{
    FILE *out = strcmp(path, "-") == 0 ? stdout : muster_output_begin(path);
    if (!out)
        return NULL;
    struct muster_html *h = muster_memory_need(sizeof *h);
    *h = (struct muster_html){.out = out, .path = muster_memory_need(strlen(path) + 1)};
    memcpy(h->path, path, strlen(path) + 1);
    write_all(h, muster_html_before, muster_html_before_size);
    flush(h);
    return h;
}

FILE *muster_html_begin(struct muster_html *h)
{
    assert(!h->part);
    h->part = open_memstream(&h->text, &h->size);
    if (!h->part)
        muster_memory_short();
    return h->part;
}

static size_t write_base64(struct muster_html *h, const unsigned char *data, size_t size)
{
    struct muster_memory m = {0};
    const char *text = muster_base64_encode((struct muster_bytes){data, size}, &m);
    const size_t length = strlen(text);
    write_all(h, text, length);
    muster_memory_free(&m);
    return length;
}

/* Write a text, packed. Returns the size that it has in the file. */
static size_t write_packed(struct muster_html *h, const char *text, size_t size)
{
    unsigned char piece[PIECE];
    z_stream z = {.next_in = (unsigned char *)(uintptr_t)text};
    size_t written = 0;
    int state = deflateInit2(&z, size > QUICK_SIZE ? QUICK_LEVEL : PACK_LEVEL, Z_DEFLATED,
                             GZIP_WINDOW, PACK_MEMORY, Z_DEFAULT_STRATEGY);
    if (state != Z_OK)
        muster_memory_short();
    while (state != Z_STREAM_END) {
        z.next_out = piece;
        z.avail_out = sizeof piece;
        while (state != Z_STREAM_END && z.avail_out > 0) {
            uInt most = size > (1U << 30) ? 1U << 30 : (uInt)size;
            size -= z.avail_in == 0 ? most : 0;
            z.avail_in += z.avail_in == 0 ? most : 0;
            state = deflate(&z, size == 0 ? Z_FINISH : Z_NO_FLUSH);
            assert(state == Z_OK || state == Z_STREAM_END || state == Z_BUF_ERROR);
        }
        written += write_base64(h, piece, sizeof piece - z.avail_out);
    }
    deflateEnd(&z);
    return written;
}

size_t muster_html_end(struct muster_html *h, const char *name)
{
    static const char end[] = "</script>\n";
    char begin[128];
    assert(h->part);
    if (fclose(h->part) != 0)
        muster_memory_short();
    h->part = NULL;
    h->size = muster_shown_text(h->text, h->size);
    int length = snprintf(begin, sizeof begin, "<script type=\"text/plain\" id=\"%s\">", name);
    assert(length > 0 && (size_t)length < sizeof begin);
    write_all(h, begin, (size_t)length);
    size_t size = write_packed(h, h->text, h->size);
    write_all(h, end, sizeof end - 1);
    flush(h);
    free(h->text);
    h->text = NULL;
    return size;
}

static void (*add_common_parts)(struct muster_html *h);

void muster_html_add_to_all(void (*add)(struct muster_html *h))
{
    add_common_parts = add;
}

int muster_html_close(struct muster_html *h)
{
    if (add_common_parts)
        add_common_parts(h);
    assert(!h->part);
    write_all(h, muster_html_after, muster_html_after_size);
    errno = 0;
    bool bad = h->out == stdout ? fflush(stdout) != 0 : !muster_output_finish(h->out, h->path);
    if (bad && !h->error)
        h->error = errno ? errno : EIO;
    int error = h->error;
    free(h->path);
    free(h);
    return -error;
}
