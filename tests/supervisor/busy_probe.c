/* SPDX-License-Identifier: Apache-2.0 */
/* Code that runs for long without a stop, and checks that it is not disturbed: busy_probe NAME */
#include <assert.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <unistd.h>

#include "tests/supervisor/probe_arch.h"

static char pool[256 << 20];
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static _Atomic long state, count;
static pthread_t thread;

static void compute(long rounds)
{
    for (volatile long i = 0; i < rounds; i++)
        continue;
}

static void on_signal(int number)
{
    count += number;
}

static void block(int number)
{
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, number);
    signal(number, on_signal);
    sigprocmask(SIG_BLOCK, &set, NULL);
}

static void flags(void)
{
    for (long i = 0; i < 1000000; i++)
        COPY_FLAGS();
}

/* Page faults take much CPU time in few instructions, so steps reach the fast path. */
static void fast_path(void)
{
    char *pages = mmap(NULL, 16 << 12, PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    for (int round = 0; round < 1000; round++) {
        for (int i = 0; i < 16; i++)
            ((volatile char *)pages)[i << 12] = 1;
        getpid();
        madvise(pages, 16 << 12, MADV_DONTNEED);
    }
}

static void traps(void)
{
    sigset_t set;
    signal(SIGTRAP, on_signal);
    for (int i = 0; i < 1000; i++, compute(1000))
        TRAP();
    assert(count == 1000 * SIGTRAP);
    block(SIGTRAP);
    compute(10000000);
    assert(sigprocmask(SIG_BLOCK, NULL, &set) == 0 && sigismember(&set, SIGTRAP));
    assert(signal(SIGTRAP, SIG_DFL) == on_signal);
}

static void reads(void)
{
    const int fd = open("/dev/zero", O_RDONLY), size = 16 << 20;
    for (int i = 0; i < 10; i++) {
        assert(pread(fd, pool, size, 0) == size && read(fd, pool, size) == size);
        assert(readv(fd, &(struct iovec){pool, size}, 1) == size);
        if (i == 5) /* from now on, every call stops */
            block(SIGUSR1), raise(SIGUSR1);
    }
}

static void *set_later(void *unused)
{
    usleep(1000);
    state = 1;
    return unused;
}

static void counting_loop(void)
{
    pthread_create(&thread, NULL, set_later, NULL);
    for (; !state; count++)
        pthread_mutex_lock(&mutex), pthread_mutex_unlock(&mutex);
}

static void long_loop(void)
{
    pthread_create(&thread, NULL, set_later, NULL);
    while (!state)
        for (int i = 0; i < 30; i++)
            pthread_mutex_lock(&mutex), pthread_mutex_unlock(&mutex);
}

static void *answer(void *unused)
{
    for (state = 1; state != 2;)
        PAUSE();
    return unused;
}

static void handshakes(void)
{
    memset(pool, 1, 32 << 20);
    for (; count < 5; count++, state = 0) {
        pthread_create(&thread, NULL, answer, NULL);
        while (state != 1)
            PAUSE();
        state = 2;
        pthread_join(thread, NULL);
    }
}

#define PROBE(name) (strcmp(argv[argc - 1], #name) == 0 && (name(), 1))

int main(int argc, char **argv)
{
    assert(PROBE(flags) || PROBE(fast_path) || PROBE(traps) || PROBE(reads) ||
           PROBE(counting_loop) || PROBE(long_loop) || PROBE(handshakes));
    printf("%ld\n", count);
    return 0;
}
