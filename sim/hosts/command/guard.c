/* SPDX-License-Identifier: Apache-2.0 */
/* Guards: see guard.h. */
#include "sim/hosts/command/guard.h"

#include "sim/os/subprocess.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/* ---- files ---- */

/* Programs may have taken away the permissions of their directories. */
static void remove_entry(int parent, const char *name, dev_t device)
{
    struct stat st;
    if (unlinkat(parent, name, 0) == 0 || fstatat(parent, name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
        !S_ISDIR(st.st_mode) || (parent != AT_FDCWD && st.st_dev != device))
        return;
    if ((st.st_mode & S_IRWXU) != S_IRWXU)
        (void)!fchmodat(parent, name, S_IRWXU, 0);
    const int fd = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    DIR *directory = fd < 0 ? NULL : fdopendir(fd);
    if (!directory)
        return;
    for (const struct dirent *e; (e = readdir(directory));)
        if (strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0)
            remove_entry(fd, e->d_name, st.st_dev);
    (void)closedir(directory);
    (void)unlinkat(parent, name, AT_REMOVEDIR);
}

void remove_folder(const char *path)
{
    remove_entry(AT_FDCWD, path, 0);
}

void remove_faketime_files(pid_t pid)
{
    char name[48];
    (void)snprintf(name, sizeof name, "/faketime_shm_%ld", (long)pid);
    (void)shm_unlink(name);
    (void)snprintf(name, sizeof name, "/faketime_sem_%ld", (long)pid);
    (void)sem_unlink(name);
}

/* ---- processes ---- */

/* Another name, so that ending every `muster` by its name spares the guards. */
static void become_guard(void)
{
    (void)setsid();
    (void)prctl(PR_SET_NAME, "guard");
    (void)signal(SIGINT, SIG_IGN);
    (void)signal(SIGTERM, SIG_IGN);
    (void)signal(SIGHUP, SIG_IGN);
    (void)signal(SIGPIPE, SIG_IGN);
    (void)signal(SIGCHLD, SIG_DFL);
}

/* pid: 0 asks for any child. */
static bool is_child(pid_t pid)
{
    siginfo_t info;
    return waitid(pid ? P_PID : P_ALL, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) == 0;
}

/* Kill and reap the children of this process. Their children become ours. Returns their number. */
static uint32_t kill_children(void)
{
    uint32_t count = 0;
    DIR *all = opendir("/proc");
    if (!all)
        return 0;
    for (const struct dirent *one = readdir(all); one; one = readdir(all)) {
        const pid_t pid = (pid_t)strtol(one->d_name, NULL, 10);
        if (pid <= 0 || !is_child(pid) || kill(pid, SIGKILL) != 0)
            continue;
        (void)kill(-pid, SIGKILL); /* the group that it leads, if any */
        (void)muster_subprocess_wait(pid);
        remove_faketime_files(pid);
        count++;
    }
    closedir(all);
    return count;
}

/* ---- the guard of the folder ---- */

/* The guard creates the folder itself, so that it is never there without one. It writes an errno to
 * `reply`, and after a 0 the path. */
static _Noreturn void guard_folder(int reply, int lifeline)
{
    char pattern[PATH_MAX], path[PATH_MAX] = "", goodbye;
    bool orderly = false;
    become_guard();
    const char *base = getenv("TMPDIR");
    (void)snprintf(pattern, sizeof pattern, "%s/muster-XXXXXX", base && *base ? base : "/tmp");
    const bool exists = mkdtemp(pattern) != NULL;
    const int error = exists && realpath(pattern, path) ? 0 : errno;
    (void)!write(reply, &error, sizeof error);
    if (error) {
        if (exists)
            (void)rmdir(pattern);
        _exit(0);
    }
    (void)!write(reply, path, sizeof path);
    close(reply);
    for (ssize_t size = -1; size != 0; orderly = orderly || size > 0)
        size = read(lifeline, &goodbye, 1);
    remove_folder(path);
    if (!orderly)
        dprintf(STDERR_FILENO, "muster: killed in the middle of a run; the processes that it had "
                               "started are ended, and its files are removed\n");
    _exit(0);
}

/* Fork the guard, and wait for its reply. Returns 0, or an errno. */
static int start_folder_guard(struct muster_real_folder *f, const int lifeline[2])
{
    int reply[2];
    if (pipe2(reply, O_CLOEXEC) != 0)
        return errno;
    f->guard = fork();
    int error = f->guard < 0 ? errno : ECHILD; /* unless it replies */
    if (f->guard == 0) {
        close(reply[0]);
        close(lifeline[1]);
        guard_folder(reply[1], lifeline[0]);
    }
    close(reply[1]);
    (void)muster_subprocess_receive(reply[0], &error, sizeof error);
    if (!error && !muster_subprocess_receive(reply[0], f->path, sizeof f->path))
        error = ECHILD;
    close(reply[0]);
    if (error)
        (void)muster_subprocess_wait(f->guard);
    return error;
}

int guard_open_folder(struct muster_real_folder *f)
{
    int lifeline[2];
    if (pipe2(lifeline, O_CLOEXEC) != 0)
        return -errno;
    const int error = start_folder_guard(f, lifeline);
    close(lifeline[0]);
    if (error)
        close(lifeline[1]);
    else
        f->lifeline = lifeline[1];
    return -error;
}

void guard_close_folder(struct muster_real_folder *f)
{
    void (*before)(int) = signal(SIGPIPE, SIG_IGN);
    if (write(f->lifeline, "", 1) != 1)
        remove_folder(f->path); /* somebody has killed the guard */
    (void)signal(SIGPIPE, before);
    close(f->lifeline);
    (void)muster_subprocess_wait(f->guard);
}

/* ---- the guard of a run ---- */

/* Reap orphans until the work ends or the lifeline is closed. Returns the work's wait status. */
static int watch_work(pid_t work, int lifeline, int children)
{
    struct pollfd fd[] = {{lifeline, POLLIN, 0}, {children, POLLIN, 0}};
    struct signalfd_siginfo info;
    int status;
    while (fd[0].revents == 0) {
        for (pid_t pid; (pid = waitpid(-1, &status, WNOHANG)) > 0; remove_faketime_files(pid))
            if (pid == work)
                return status;
        if (poll(fd, 2, -1) > 0 && fd[1].revents && read(children, &info, sizeof info) < 0)
            break;
    }
    return SIGKILL;
}

static _Noreturn void guard_work(void (*work)(void *cookie), void *cookie, const char *folder,
                                 int lifeline)
{
    sigset_t child, before;
    become_guard();
    (void)prctl(PR_SET_CHILD_SUBREAPER, 1);
    sigemptyset(&child);
    sigaddset(&child, SIGCHLD);
    (void)sigprocmask(SIG_BLOCK, &child, &before);
    const int children = signalfd(-1, &child, SFD_CLOEXEC);
    const pid_t pid = children < 0 ? -1 : fork();
    if (pid == 0) {
        (void)prctl(PR_SET_NAME, "muster");
        (void)sigprocmask(SIG_SETMASK, &before, NULL);
        work(cookie);
        _exit(0);
    }
    int status = pid < 0 ? -errno : watch_work(pid, lifeline, children);
    while (is_child(0) && kill_children() > 0)
        continue;
    remove_folder(folder);
    (void)send(lifeline, &status, sizeof status, MSG_NOSIGNAL);
    _exit(0);
}

int guard_run(void (*work)(void *cookie), void *cookie, const char *folder)
{
    int lifeline[2], status = SIGKILL;
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, lifeline) != 0)
        return -errno;
    const pid_t guard = fork();
    const int error = errno;
    if (guard == 0) {
        close(lifeline[1]);
        guard_work(work, cookie, folder, lifeline[0]);
    }
    close(lifeline[0]);
    if (guard > 0) {
        (void)muster_subprocess_wait(guard);
        (void)recv(lifeline[1], &status, sizeof status, MSG_DONTWAIT);
    }
    close(lifeline[1]);
    return guard > 0 ? status : -error;
}
