/* SPDX-License-Identifier: Apache-2.0 */
/* See jar_file.h. */
#include "sim/hosts/native/class_archive/jar_file.h"

#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>
#include <zlib.h>

#define CONTENT_MAX (16U << 20)

/* The signature, offsets and size of each kind of record. */
enum { END_MAGIC = 0x06054b50, END_DIRECTORY = 16, END_SIZE = 22 };
enum { LOCAL_NAME = 26, LOCAL_EXTRA = 28, LOCAL_SIZE = 30 };
enum {
    ENTRY_MAGIC = 0x02014b50, ENTRY_METHOD = 10, ENTRY_PACKED = 20, ENTRY_UNPACKED = 24,
    ENTRY_NAME = 28, ENTRY_EXTRA = 30, ENTRY_COMMENT = 32, ENTRY_LOCAL = 42, ENTRY_SIZE = 46,
};

/* 0 beyond the end. */
static size_t number_at(struct muster_bytes file, size_t at, size_t size)
{
    size_t value = 0;
    if (at + size <= file.size)
        while (size-- > 0)
            value = value << 8 | file.at[at + size];
    return value;
}

struct muster_bytes jar_map(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return (struct muster_bytes){0};
    const off_t size = lseek(fd, 0, SEEK_END);
    const void *at = size > 0 ? mmap(NULL, size, PROT_READ, MAP_PRIVATE, fd, 0) : MAP_FAILED;
    close(fd);
    if (at == MAP_FAILED)
        return (struct muster_bytes){0};
    return (struct muster_bytes){at, (size_t)size};
}

bool jar_open(struct jar_reader *ret, struct muster_bytes file)
{
    for (size_t back = END_SIZE; back <= file.size && back <= END_SIZE + UINT16_MAX; back++) {
        *ret = (struct jar_reader){file, number_at(file, file.size - back + END_DIRECTORY, 4)};
        if (number_at(file, file.size - back, 4) == END_MAGIC)
            return number_at(file, ret->at, 4) == ENTRY_MAGIC;
    }
    return false;
}

bool jar_next(struct jar_reader *r, struct jar_entry *ret, struct muster_memory *m)
{
    const size_t name = r->at + ENTRY_SIZE, size = number_at(r->file, r->at + ENTRY_NAME, 2);
    if (number_at(r->file, r->at, 4) != ENTRY_MAGIC || name + size > r->file.size)
        return false;
    *ret = (struct jar_entry){muster_memory_copy(m, (const char *)r->file.at + name, size), r->file,
                              r->at};
    r->at = name + size + number_at(r->file, r->at + ENTRY_EXTRA, 2) +
            number_at(r->file, r->at + ENTRY_COMMENT, 2);
    return true;
}

struct muster_bytes jar_content(const struct jar_entry *e, struct muster_memory *m)
{
    const struct muster_bytes file = e->file, none = {(const uint8_t *)"", 0};
    const size_t packed = number_at(file, e->header + ENTRY_PACKED, 4),
                 size = number_at(file, e->header + ENTRY_UNPACKED, 4),
                 local = number_at(file, e->header + ENTRY_LOCAL, 4);
    const size_t start = local + LOCAL_SIZE + number_at(file, local + LOCAL_NAME, 2) +
                         number_at(file, local + LOCAL_EXTRA, 2);
    if (size > CONTENT_MAX || start + packed > file.size)
        return none;
    uint8_t *content = muster_memory_take(m, size + 1);
    if (number_at(file, e->header + ENTRY_METHOD, 2) == 0 && packed == size)
        return (struct muster_bytes){memcpy(content, file.at + start, size), size};
    z_stream z = {.next_in = (Bytef *)file.at + start, .avail_in = (uInt)packed,
                  .next_out = content, .avail_out = (uInt)size};
    if (inflateInit2(&z, -MAX_WBITS) != Z_OK)
        muster_memory_short();
    const bool is_whole = inflate(&z, Z_FINISH) == Z_STREAM_END;
    (void)inflateEnd(&z);
    return is_whole ? (struct muster_bytes){content, z.total_out} : none;
}

/* With "\n" before each line, and without the breaks within long ones. */
static char *unfold(const char *text, struct muster_memory *m)
{
    char *result = muster_memory_take(m, strlen(text) + 2), *to = stpcpy(result, "\n");
    for (; *text; text++) {
        if (text[0] == '\n' && text[1] == ' ')
            text++;
        else if (*text != '\r')
            *to++ = *text;
    }
    return result;
}

char *jar_attribute(struct jar_reader r, const char *name, struct muster_memory *m)
{
    const char *manifest = "";
    const size_t size = strlen(name);
    for (struct jar_entry e; !manifest[0] && jar_next(&r, &e, m);)
        if (strcasecmp(e.name, "META-INF/MANIFEST.MF") == 0)
            manifest = unfold((const char *)jar_content(&e, m).at, m);
    for (const char *at = manifest; (at = strchr(at, '\n')) && *++at != '\n';)
        if (strncasecmp(at, name, size) == 0 && strncmp(at + size, ": ", 2) == 0)
            return muster_memory_copy(m, at + size + 2, strcspn(at + size + 2, "\n"));
    return muster_memory_take(m, 1);
}
