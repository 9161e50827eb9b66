/* SPDX-License-Identifier: Apache-2.0 */
/* See host_reads.h. An item of the list is a stamp, a byte for its kind, and a path. */
#include "sim/supervisor/fs/host_reads.h"

#include "sim/supervisor/fs/file_system.h"

#include <dirent.h>
#include <search.h>
#include <sys/mman.h>
#include <time.h>

#define UNSETTLED    0 /* a stamp that never matches */
#define COARSE_TICKS 2 /* seconds, on a file system whose times have no fraction */

struct read {
    struct read *next;
    uint64_t stamp;
    char key[]; /* the digit of its enum sv_read, and its path */
};

static struct {
    int64_t since; /* real time; 0: there is no list */
    struct read *first;
    void *keys; /* a tree of tsearch */
} reads;

void muster_supervisor_list_reads(void)
{
    reads.since = sv_await_file_clock();
}

bool sv_lists_reads(void)
{
    return reads.since != 0;
}

/* The order of the entries does not count. */
static uint64_t stamp_of_names(const char *real)
{
    DIR *directory = opendir(real);
    uint64_t sum = directory ? 0 : errno;
    for (const struct dirent *e; directory && (e = readdir(directory));)
        sum += sv_hash(e->d_type, e->d_name, strlen(e->d_name));
    if (directory)
        closedir(directory);
    return sum;
}

/* A change within the same tick of the clock would leave a file's ctime as it is. */
static bool may_change_unseen(const struct stat *s, int64_t since)
{
    const int64_t tick = s->st_ctim.tv_nsec ? 0 : COARSE_TICKS * SECOND;
    return s->st_ctim.tv_sec * SECOND + s->st_ctim.tv_nsec + tick > since;
}

/* Programs do not see the times of anything but a regular file. */
static uint64_t stamp_of(const char *key, int64_t since)
{
    const char *real = key + 1;
    char target[PATH_MAX];
    struct stat s;
    if (key[0] == '0' + SV_READS_NAMES)
        return stamp_of_names(real) << 1 | 1;
    if ((key[0] == '0' + SV_READS_TARGET ? stat : lstat)(real, &s) != 0)
        return (uint64_t)errno << 1 | 1;
    const int64_t access[] = {s.st_mode, s.st_uid, s.st_gid};
    const int64_t version[] = {(int64_t)s.st_ino, s.st_size,        s.st_mtim.tv_sec,
                               s.st_mtim.tv_nsec, s.st_ctim.tv_sec, s.st_ctim.tv_nsec};
    const uint64_t stamp = sv_hash(0, access, sizeof access);
    if (S_ISLNK(s.st_mode))
        return sv_hash(stamp, target, MAX(readlink(real, target, sizeof target), 0)) | 1;
    if (!S_ISREG(s.st_mode))
        return stamp | 1;
    return may_change_unseen(&s, since) ? UNSETTLED : sv_hash(stamp, version, sizeof version) | 1;
}

static int compare(const void *a, const void *b)
{
    return strcmp(a, b);
}

void sv_note_read(const char *real, enum sv_read what)
{
    if (!reads.since || sv_below(real, sv.directory) || sv_below(real, "/proc"))
        return;
    const char *key = sv_format("%d%s", what, real);
    if (tfind(key, &reads.keys, compare))
        return;
    struct read *r = sv_alloc(sizeof *r + strlen(key) + 1);
    *r = (struct read){reads.first, stamp_of(key, reads.since)};
    stpcpy(r->key, key);
    reads.first = r;
    (void)tsearch(r->key, &reads.keys, compare); /* without memory, it is listed again */
}

static bool contains(const char *real, const char *text)
{
    struct stat s;
    const bool is_file = lstat(real, &s) == 0 && S_ISREG(s.st_mode);
    const int fd = is_file ? open(real, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0)
        return false;
    void *at = mmap(NULL, s.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
    close(fd);
    if (at == MAP_FAILED)
        return s.st_size > 0;
    const bool is_found = memmem(at, s.st_size, text, strlen(text));
    munmap(at, s.st_size);
    return is_found;
}

bool muster_supervisor_has_read(const char *text)
{
    const struct read *r = reads.first;
    while (r && !contains(r->key + 1, text))
        r = r->next;
    return r;
}

void muster_supervisor_write_reads(FILE *out)
{
    for (const struct read *r = reads.first; r; r = r->next) {
        fwrite(&r->stamp, sizeof r->stamp, 1, out);
        fwrite(r->key, strlen(r->key) + 1, 1, out);
    }
}

bool muster_supervisor_reads_hold(const char *list, size_t size)
{
    for (const char *at = list; at < list + size; at += strlen(at) + 1) {
        uint64_t stamp;
        memcpy(&stamp, at, sizeof stamp);
        at += sizeof stamp;
        if (stamp == UNSETTLED || stamp != stamp_of(at, INT64_MAX))
            return false;
    }
    return true;
}
