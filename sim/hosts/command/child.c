/* SPDX-License-Identifier: Apache-2.0 */
/* Programs that a run starts: see child.h. */
#include "sim/hosts/command/child.h"

#include "sim/hosts/command/guard.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/supervisor/line_ends.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define PIPE_SIZE 65536

/* ---- starting ---- */

static size_t count_words(const char *const *words)
{
    size_t count = 0;
    while (words && words[count])
        count++;
    return count;
}

/* Our environment with more variables. The caller frees the list, but not its texts. */
static const char **environment_with(const char *const *variables)
{
    size_t count = count_words((const char *const *)environ);
    const char **all = muster_memory_need((count + count_words(variables) + 1) * sizeof *all);
    memcpy(all, environ, count * sizeof *all);
    for (const char *const *one = variables; one && *one; one++) {
        size_t i = 0;
        while (i < count && strncmp(all[i], *one, strcspn(*one, "=") + 1) != 0)
            i++;
        all[i] = *one;
        count += i == count;
    }
    all[count] = NULL;
    return all;
}

/* Returns 0, or an errno. */
static int spawn(pid_t *pid, const struct child_options *o, int output)
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    sigset_t all, none;
    sigfillset(&all);
    sigemptyset(&none);
    if (posix_spawn_file_actions_init(&files) || posix_spawnattr_init(&attributes) ||
        posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO) ||
        posix_spawn_file_actions_adddup2(&files, output, STDERR_FILENO) ||
        posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0) ||
        (o->extra_fd && posix_spawn_file_actions_adddup2(&files, o->extra_fd, CHILD_EXTRA_FD)) ||
        posix_spawn_file_actions_addchdir_np(&files, o->folder))
        muster_memory_short();
    (void)posix_spawnattr_setsigdefault(&attributes, &all);
    (void)posix_spawnattr_setsigmask(&attributes, &none);
    (void)posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGDEF |
                                                    POSIX_SPAWN_SETSIGMASK);
    const char **environment = environment_with(o->variables);
    const int error =
        posix_spawnp(pid, o->program ? o->program : o->words[0], &files, &attributes,
                     (char *const *)(uintptr_t)o->words, (char *const *)(uintptr_t)environment);
    free(environment);
    (void)posix_spawnattr_destroy(&attributes);
    (void)posix_spawn_file_actions_destroy(&files);
    return error;
}

int child_start(struct child *c, uv_loop_t *loop, struct muster_memory *memory,
                const struct child_options *options)
{
    int output[2];
    pid_t pid;
    assert(c->pid == 0);
    assert(!c->output);
    if (pipe2(output, O_CLOEXEC) != 0)
        return -errno;
    const int error = spawn(&pid, options, output[1]);
    close(output[1]);
    if (error) {
        close(output[0]);
        return -error;
    }
    c->pid = pid;
    c->output = watch_open(loop, output[0], NULL, NULL);
    c->line = c->line ? c->line : muster_memory_take(memory, MUSTER_LINE_MAX + 2);
    c->used = 0;
    c->after_return = false;
    c->last[0] = 0;
    return 0;
}

bool find_in_path(const char *name, char path[PATH_MAX])
{
    for (const char *at = getenv("PATH"); at && *at;) {
        const size_t size = strcspn(at, ":");
        (void)snprintf(path, PATH_MAX, "%.*s/%s", (int)size, at, name);
        if (path[0] == '/' && size > 0 && access(path, X_OK) == 0)
            return true;
        at += size + (at[size] == ':');
    }
    return false;
}

/* ---- ending ---- */

void child_signal(const struct child *c, int number)
{
    if (c->pid > 0)
        (void)kill(-c->pid, number);
}

/* The process is not reaped, so that its number stays that of the group. */
bool child_has_ended(const struct child *c)
{
    siginfo_t info = {0};
    return c->pid > 0 && waitid(P_PID, (id_t)c->pid, &info, WEXITED | WNOHANG | WNOWAIT) == 0 &&
           info.si_pid != 0;
}

int child_kill(struct child *c)
{
    int status = 0;
    if (c->pid == 0)
        return 0;
    child_signal(c, SIGKILL);
    while (waitpid(c->pid, &status, 0) < 0 && errno == EINTR)
        continue;
    remove_faketime_files(c->pid);
    watch_close(&c->output);
    c->pid = 0;
    return status;
}

const char *child_end(int status, char room[CHILD_END_ROOM])
{
    if (WIFSIGNALED(status))
        (void)snprintf(room, CHILD_END_ROOM, "died of signal %d (%s)", WTERMSIG(status),
                       strsignal(WTERMSIG(status)));
    else
        (void)snprintf(room, CHILD_END_ROOM, "exited with status %d", WEXITSTATUS(status));
    return room;
}

/* ---- output ---- */

static void end_line(struct child *c, void (*on_line)(void *cookie, const char *line), void *cookie)
{
    c->line[c->used] = 0;
    if (c->used > 0) {
        c->last[0] = 0;
        service_text_append(c->last, sizeof c->last, c->line);
    }
    c->used = 0;
    if (on_line)
        on_line(cookie, c->line);
}

size_t child_read(struct child *c, void (*on_line)(void *cookie, const char *line), void *cookie)
{
    char bytes[PIPE_SIZE];
    const ssize_t size = c->output ? read(watch_fd(c->output), bytes, sizeof bytes) : -1;
    for (ssize_t i = 0; i < size; i++) {
        if (muster_line_keeps(bytes[i]))
            c->line[c->used++] = bytes[i];
        if (muster_line_ends(bytes[i], c->used == 0, &c->after_return) || c->used > MUSTER_LINE_MAX)
            end_line(c, on_line, cookie);
    }
    if (size == 0 && c->used > 0)
        end_line(c, on_line, cookie);
    if (size == 0)
        watch_close(&c->output);
    return size > 0 ? (size_t)size : 0;
}

muster_time boot_time(void)
{
    struct timespec t;
    (void)clock_gettime(CLOCK_BOOTTIME, &t);
    return (muster_time)t.tv_sec * MUSTER_SECOND + (muster_time)t.tv_nsec;
}
