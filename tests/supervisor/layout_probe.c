/* SPDX-License-Identifier: Apache-2.0 */
/* Prints an address of each kind, and checks that the moved image behaves like any other. */
#include <assert.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/supervisor/probe_arch.h"

#define SHOW(x) (assert((at = (void *)(x)) != MAP_FAILED), printf("%p %s\n", at, #x))
static void *at;

static void *map(size_t size, int flags)
{
    return mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | flags, -1, 0);
}

static void *descend(void *kibibytes)
{
    volatile char frame[1000] = {0};
    if (kibibytes)
        descend((char *)kibibytes - 1);
    else
        SHOW(frame);
    return (void *)(long)frame[0];
}

int main(int argc, char **argv)
{
    char text[4096];
    pthread_t thread;
    int status;
    setvbuf(stdout, NULL, _IOLBF, 0);
    SHOW(main), SHOW(stdout), SHOW(&argc), SHOW(argv[0]), SHOW(environ), SHOW(pthread_self());
    SHOW(getauxval(AT_BASE)), SHOW(getauxval(AT_PHDR)), SHOW(getauxval(AT_RANDOM));
    SHOW(sbrk(0)), SHOW(malloc(1)), SHOW(malloc(1 << 24));
    SHOW(map(1, 0)), SHOW(map(1, MAP_32BIT)), SHOW(mremap(map(1, 0), 1, 1 << 22, MREMAP_MAYMOVE));
    SHOW(shmat(shmget(IPC_PRIVATE, 1, 0600), NULL, 0));
    assert(strcmp((char *)getauxval(AT_PLATFORM), PLATFORM) == 0);
    assert(strcmp((char *)getauxval(AT_EXECFN), argv[0]) == 0);
    assert(read(open("/proc/self/cmdline", O_RDONLY), text, sizeof text) > 0);
    assert(strcmp(text, argv[0]) == 0);

    descend((void *)7000);
    if (fork() == 0) /* the stack still ends at 8 MiB */
        _exit(descend((void *)9000) != NULL);
    assert(wait(&status) > 0 && WTERMSIG(status) == SIGSEGV);
    assert(pthread_create(&thread, NULL, descend, NULL) == 0 && pthread_join(thread, NULL) == 0);

    const int exactly = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE;
    SHOW(mmap((void *)RESERVED, 1, PROT_READ, exactly, -1, 0));
    assert(mmap(at, 1, PROT_READ, exactly, -1, 0) == MAP_FAILED);
    assert(mlockall(MCL_CURRENT) == 0 && mlockall(0) != 0);

    struct rlimit limit = {1 << 30, 1 << 30};
    assert(argc == 1 ? !setrlimit(RLIMIT_AS, &limit) : !syscall(SYS_setrlimit, RLIMIT_AS, &limit));
    assert(syscall(SYS_getrlimit, RLIMIT_AS, &limit) == 0 && limit.rlim_cur == 1 << 30);
    assert(map(1 << 20, 0) != MAP_FAILED && map(1 << 30, 0) == MAP_FAILED);
    if (argc == 1)
        return execle(argv[0], argv[0], "again", NULL, (char *[]){NULL});
    return 0;
}
