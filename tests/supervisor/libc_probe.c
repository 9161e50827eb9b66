/* SPDX-License-Identifier: Apache-2.0 */
/* Makes each frequent call 300 times through the C library, and checks the results. With an
 * argument it starts a thread first, which makes glibc use other wrappers. */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define ROUNDS 300

static void *wait_for_cancel(void *unused)
{
    poll(NULL, 0, -1);
    return unused;
}

static void use_file(const char *path, ino_t inode)
{
    struct stat s;
    char byte;
    const int fd = open(path, O_RDONLY);
    assert(read(fd, &byte, 1) == 1 && byte == 0x7f);
    assert(fstat(fd, &s) == 0 && s.st_ino == inode);
    assert(close(fd) == 0);
    assert(stat(path, &s) == 0 && s.st_ino == inode);
    assert(lstat(path, &s) == 0 && s.st_ino == inode);
#if defined __GLIBC__ && defined SYS_stat /* as before 2.33 */
    assert(syscall(SYS_stat, path, &s) == 0 && s.st_ino == inode);
#endif
}

int main(int argc, char **argv)
{
    const pid_t pid = getpid();
    pthread_t thread;
    struct stat s;
    int pair[2];
    char byte;
    assert(argc == 1 || pthread_create(&thread, NULL, wait_for_cancel, NULL) == 0);
    assert(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, pair) == 0);
    assert(stat(argv[0], &s) == 0);
    for (int i = 0; i < ROUNDS; i++) {
        use_file(argv[0], s.st_ino);
        assert(getpid() == pid);
        assert(recv(pair[0], &byte, 1, 0) == -1 && errno == EAGAIN);
        assert(poll(&(struct pollfd){pair[0], POLLOUT}, 1, 0) == 1);
    }
    assert(symlink(argv[0], "link") == 0);
#ifdef SYS_stat
    assert(syscall(SYS_lstat, "link", &s) == 0 && S_ISLNK(s.st_mode));
    assert(syscall(SYS_stat, "link", &s) == 0 && S_ISREG(s.st_mode));
#endif
    assert(stat("", &s) == -1 && errno == ENOENT);
#ifndef NO_CANCEL /* static musl has other wrappers without it */
    assert(argc == 1 || (pthread_cancel(thread) == 0 && pthread_join(thread, NULL) == 0));
#endif
    return 0;
}
