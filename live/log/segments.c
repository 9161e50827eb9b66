/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a ring of segments on a thread of its own. */
#include "live/log/segments.h"

#include "live/forks.h"
#include "live/os/file_io.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <uv.h>

#define OLDER_MAX 999
#define PATH_ROOM 1100

/* A job for the thread: bytes to write, or without any the beginning of a segment. */
struct job {
    struct job *next;
    size_t size;
    bool keep; /* the last segment, when a new one begins */
    uint8_t data[];
};

struct muster_segments {
    uv_thread_t thread;
    uv_mutex_t mutex;
    uv_cond_t news; /* for either side */

    /* Under the mutex. */
    struct job *first, **last;
    size_t waiting; /* bytes */
    bool busy, closing, left;
    int error; /* of the newest segment */

    /* For the thread alone. */
    char path[PATH_ROOM - 16];
    uint64_t max_size, older_size, size;
    uint32_t older; /* number of the oldest segment; 0: there is only the newest */
    int fd;         /* -1: none, or it has failed */
    bool is_stream; /* of the newest segment */
};

/* ---- the files ---- */

/* The path of a segment; 0: the newest. */
static const char *path_of(const struct muster_segments *s, uint32_t number, char room[PATH_ROOM])
{
    snprintf(room, PATH_ROOM, number > 0 ? "%s.%u" : "%s", s->path, (unsigned)number);
    return room;
}

static uint64_t size_of(const char *path)
{
    struct stat st;
    return lstat(path, &st) == 0 && S_ISREG(st.st_mode) ? (uint64_t)st.st_size : 0;
}

static void remove_oldest(struct muster_segments *s)
{
    char path[PATH_ROOM];
    path_of(s, s->older, path);
    const uint64_t size = size_of(path);
    (void)unlink(path);
    s->older_size -= size < s->older_size ? size : s->older_size;
    s->older--;
}

/* Move the newest segment to PATH.1, PATH.1 to PATH.2, and so on up to the first gap. */
static void shift(struct muster_segments *s)
{
    char from[PATH_ROOM], to[PATH_ROOM];
    struct stat st;
    if (lstat(s->path, &st) != 0 || !(S_ISREG(st.st_mode) || S_ISLNK(st.st_mode)))
        return;
    uint32_t free_number = 1;
    while (free_number < OLDER_MAX && lstat(path_of(s, free_number, to), &st) == 0)
        free_number++;
    for (uint32_t i = free_number; i > 0; i--)
        (void)rename(path_of(s, i - 1, from), path_of(s, i, to));
}

/* Look at what there is: an operator may have taken segments away. */
static void count_older(struct muster_segments *s)
{
    char path[PATH_ROOM];
    struct stat st;
    s->older = 0;
    s->older_size = 0;
    while (s->older < OLDER_MAX && lstat(path_of(s, s->older + 1, path), &st) == 0) {
        s->older++;
        s->older_size += size_of(path);
    }
}

static bool disk_is_short(const struct muster_segments *s, size_t size)
{
    struct statvfs disk;
    if (fstatvfs(s->fd, &disk) != 0 || disk.f_blocks == 0)
        return false;
    const uint64_t eighth = (uint64_t)disk.f_blocks * disk.f_frsize / 8;
    const uint64_t spare = eighth < MUSTER_SEGMENTS_SPARE ? eighth : MUSTER_SEGMENTS_SPARE;
    return (uint64_t)disk.f_bavail * disk.f_frsize < spare + size;
}

/* Make room for more bytes. Returns 0 or an errno. */
static int make_room(struct muster_segments *s, size_t size)
{
    while (s->older > 0 && (s->older_size + s->size + size > s->max_size || disk_is_short(s, size)))
        remove_oldest(s);
    if (s->size + size > s->max_size)
        return EFBIG;
    return disk_is_short(s, size) ? ENOSPC : 0;
}

bool muster_segments_is_stream(const char *path)
{
    struct stat st;
    return stat(path, &st) == 0 && (S_ISFIFO(st.st_mode) || S_ISCHR(st.st_mode));
}

static int begin_segment(struct muster_segments *s, bool keep)
{
    char path[PATH_ROOM];
    if (s->fd >= 0)
        close(s->fd);
    s->is_stream = muster_segments_is_stream(s->path);
    if (keep && !s->is_stream)
        shift(s);
    count_older(s);
    for (uint32_t i = 0; i <= s->older; i++)
        muster_live_file_make_private(path_of(s, i, path));
    s->size = 0;
    s->fd = live_own(open(s->path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    return s->fd < 0 ? errno : 0;
}

/* Returns 0 or an errno. */
static int write_stream(int fd, struct muster_bytes bytes)
{
    while (bytes.size > 0) {
        const ssize_t written = write(fd, bytes.at, bytes.size);
        if (written < 0 && errno != EINTR)
            return errno;
        bytes.at += written > 0 ? written : 0;
        bytes.size -= written > 0 ? (size_t)written : 0;
    }
    return 0;
}

static int write_segment(struct muster_segments *s, struct muster_bytes bytes)
{
    int error = s->is_stream ? write_stream(s->fd, bytes) : make_room(s, bytes.size);
    if (!error && !s->is_stream)
        error = muster_live_file_write(s->fd, s->size, bytes);
    s->size += bytes.size;
    if (error) {
        close(s->fd);
        s->fd = -1;
    }
    return error;
}

/* ---- the thread ---- */

static void free_all(struct muster_segments *s)
{
    if (s->fd >= 0)
        close(s->fd);
    while (s->first) {
        struct job *next = s->first->next;
        free(s->first);
        s->first = next;
    }
    uv_cond_destroy(&s->news);
    uv_mutex_destroy(&s->mutex);
    free(s);
}

static void work(void *cookie)
{
    struct muster_segments *s = cookie;
    uv_mutex_lock(&s->mutex);
    while (!(s->closing && !s->first) && !s->left) {
        struct job *job = s->first;
        if (!job) {
            uv_cond_wait(&s->news, &s->mutex);
            continue;
        }
        s->first = job->next;
        s->last = s->first ? s->last : &s->first;
        s->busy = true;
        uv_mutex_unlock(&s->mutex);
        int error = 0;
        if (job->size == 0)
            error = begin_segment(s, job->keep);
        else if (s->fd >= 0)
            error = write_segment(s, (struct muster_bytes){job->data, job->size});
        uv_mutex_lock(&s->mutex);
        s->waiting -= job->size;
        s->error = error ? error : s->error;
        s->busy = false;
        uv_cond_broadcast(&s->news);
        free(job);
    }
    const bool left = s->left;
    uv_mutex_unlock(&s->mutex);
    if (left)
        free_all(s);
}

/* ---- for the others ---- */

struct muster_segments *muster_segments_open(const char *path, uint64_t max_size)
{
    struct muster_segments *s = calloc(1, sizeof *s);
    if (!s)
        return NULL;
    snprintf(s->path, sizeof s->path, "%s", path);
    s->max_size = max_size;
    s->last = &s->first;
    s->fd = -1;
    if (uv_mutex_init(&s->mutex) != 0 || uv_cond_init(&s->news) != 0 ||
        uv_thread_create(&s->thread, work, s) != 0) {
        free(s);
        return NULL;
    }
    return s;
}

/* Call it with the mutex. */
static void add_job(struct muster_segments *s, struct job *job)
{
    job->next = NULL;
    *s->last = job;
    s->last = &job->next;
    s->waiting += job->size;
    uv_cond_broadcast(&s->news);
}

void muster_segments_begin(struct muster_segments *s, bool keep)
{
    struct job *job = calloc(1, sizeof *job);
    if (job)
        job->keep = keep;
    uv_mutex_lock(&s->mutex);
    s->error = job ? 0 : ENOMEM;
    if (job)
        add_job(s, job);
    uv_mutex_unlock(&s->mutex);
}

int muster_segments_write(struct muster_segments *s, struct muster_bytes bytes)
{
    struct job *job = malloc(sizeof *job + bytes.size);
    if (job) {
        job->size = bytes.size;
        memcpy(job->data, bytes.at, bytes.size);
    }
    uv_mutex_lock(&s->mutex);
    if (!s->error && (!job || s->waiting + bytes.size > MUSTER_SEGMENTS_QUEUE))
        s->error = job ? ENOBUFS : ENOMEM;
    const int error = s->error;
    if (!error)
        add_job(s, job);
    uv_mutex_unlock(&s->mutex);
    if (error)
        free(job);
    return error;
}

int muster_segments_error(struct muster_segments *s, bool *ret_idle)
{
    uv_mutex_lock(&s->mutex);
    const int error = s->error;
    *ret_idle = !s->first && !s->busy;
    uv_mutex_unlock(&s->mutex);
    return error;
}

/* Call it with the mutex. */
static bool wait_until_idle(struct muster_segments *s, muster_dur patience)
{
    const muster_time by = uv_hrtime() + patience;
    while (s->first || s->busy) {
        const muster_time now = uv_hrtime();
        if (now >= by || uv_cond_timedwait(&s->news, &s->mutex, by - now) != 0)
            return !s->first && !s->busy;
    }
    return true;
}

bool muster_segments_wait(struct muster_segments *s, muster_dur patience)
{
    uv_mutex_lock(&s->mutex);
    const bool idle = wait_until_idle(s, patience);
    uv_mutex_unlock(&s->mutex);
    return idle;
}

void muster_segments_close(struct muster_segments *s, muster_dur patience)
{
    uv_thread_t thread = s->thread;
    uv_mutex_lock(&s->mutex);
    s->closing = true;
    uv_cond_broadcast(&s->news);
    const bool idle = wait_until_idle(s, patience);
    s->left = !idle; /* the thread frees everything, if it ever comes back */
    uv_mutex_unlock(&s->mutex);
    if (!idle)
        return;
    uv_thread_join(&thread);
    free_all(s);
}
