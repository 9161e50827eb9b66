/* SPDX-License-Identifier: Apache-2.0 */
/* The handlers for fork(), and the descriptors that they close: see forks.h. */
#include "live/forks.h"

#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define OWNED_MAX 8192 /* a member has at most 1024 clients, and few other descriptors */

struct owned {
    int fd;
    dev_t device;
    ino_t inode;
};

static atomic_bool is_watching;
static uint32_t generation; /* process ids repeat, in namespaces and after an exit */
static pthread_rwlock_t gate = PTHREAD_RWLOCK_INITIALIZER; /* fork() is the writer */

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* for the rest */
static bool has_gate;
static struct owned owned[OWNED_MAX];
static size_t count;

static bool is_still_open(const struct owned *o)
{
    struct stat s;
    return fstat(o->fd, &s) == 0 && s.st_dev == o->device && s.st_ino == o->inode;
}

/* ---- fork() ---- */

/* A member that waits for a hung disk must not hang the program. */
static void before_fork(void)
{
    struct timespec limit;
    clock_gettime(CLOCK_REALTIME, &limit);
    limit.tv_sec++;
    const bool got_gate = pthread_rwlock_timedwrlock(&gate, &limit) == 0;
    pthread_mutex_lock(&lock);
    has_gate = got_gate;
}

static void in_parent(void)
{
    if (has_gate)
        pthread_rwlock_unlock(&gate);
    pthread_mutex_unlock(&lock);
}

static void in_child(void)
{
    for (; count > 0; count--)
        if (is_still_open(&owned[count - 1]))
            close(owned[count - 1].fd);
    generation++;
    gate = (pthread_rwlock_t)PTHREAD_RWLOCK_INITIALIZER;
    pthread_mutex_unlock(&lock);
}

bool live_forks_watch(void)
{
    static pthread_mutex_t registering = PTHREAD_MUTEX_INITIALIZER;
    if (is_watching)
        return true;
    pthread_mutex_lock(&registering);
    if (!is_watching)
        is_watching = pthread_atfork(before_fork, in_parent, in_child) == 0;
    pthread_mutex_unlock(&registering);
    return is_watching;
}

uint64_t live_process_id(void)
{
    return is_watching ? (uint64_t)generation << 32 | (uint32_t)getpid() : 0;
}

void live_forks_hold(void)
{
    if (is_watching)
        pthread_rwlock_rdlock(&gate);
}

void live_forks_allow(void)
{
    if (is_watching)
        pthread_rwlock_unlock(&gate);
}

/* ---- descriptors ---- */

static void forget(int fd)
{
    for (size_t i = count; i-- > 0;)
        if (owned[i].fd == fd || (count == OWNED_MAX && !is_still_open(&owned[i])))
            owned[i] = owned[--count];
}

int live_own(int fd)
{
    const int saved = errno;
    struct stat s;
    if (is_watching && fd >= 0 && fstat(fd, &s) == 0) {
        pthread_mutex_lock(&lock);
        forget(fd);
        if (count < OWNED_MAX)
            owned[count++] = (struct owned){fd, s.st_dev, s.st_ino};
        pthread_mutex_unlock(&lock);
    }
    errno = saved;
    return fd;
}

void live_disown(int fd)
{
    pthread_mutex_lock(&lock);
    forget(fd);
    pthread_mutex_unlock(&lock);
}
