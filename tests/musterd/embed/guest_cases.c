/* SPDX-License-Identifier: Apache-2.0 */
/* An application that forks, uses libuv's pool and runs out of memory: guest_cases CASE loop|thread
 * test_guest.py writes n1.yaml. A failed check aborts. It replaces glibc's malloc. */
#include "live/instance.h"

#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <malloc.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>

#define AWAIT(condition)                                                                           \
    for (const uint64_t end = uv_hrtime() + 20e9; !(condition); pass_time())                       \
    assert(uv_hrtime() < end && #condition)

/* ---- the heap ---- */

void *__libc_malloc(size_t), *__libc_calloc(size_t, size_t), *__libc_realloc(void *, size_t);
void *__libc_memalign(size_t, size_t);
void __libc_free(void *);

static atomic_long successes_left = -1; /* after these, all allocations fail; -1: none does */
static atomic_long bytes_used, bytes_most, failures;

static bool fails(size_t size)
{
    long left = successes_left;
    while (left > 0 && !atomic_compare_exchange_weak(&successes_left, &left, left - 1))
        continue;
    if (left != 0 && (bytes_most == 0 || bytes_used + (long)size <= bytes_most))
        return false;
    failures++;
    errno = ENOMEM;
    return true;
}

static void *count(void *block)
{
    bytes_used += (long)malloc_usable_size(block);
    return block;
}

void *malloc(size_t size)
{
    return fails(size) ? NULL : count(__libc_malloc(size));
}

void *calloc(size_t items, size_t size)
{
    return fails(items * size) ? NULL : count(__libc_calloc(items, size));
}

void *aligned_alloc(size_t alignment, size_t size)
{
    return fails(size) ? NULL : count(__libc_memalign(alignment, size));
}

void *realloc(void *block, size_t size)
{
    if (fails(size))
        return NULL;
    bytes_used -= (long)malloc_usable_size(block);
    return count(__libc_realloc(block, size));
}

void free(void *block)
{
    bytes_used -= (long)malloc_usable_size(block);
    __libc_free(block);
}

/* glibc's needs memory for its message. */
void __assert_fail(const char *condition, const char *file, unsigned line, const char *function)
{
    fprintf(stderr, "%s:%u: %s: failed: %s\n", file, line, function, condition);
    abort();
}

/* ---- the application ---- */

static struct muster_instance *member;
static struct muster_instance_error error;
static bool own_thread;
static _Atomic(struct muster_task *) task;
static atomic_int events, replies, stops;

static void pass_time(void)
{
    struct pollfd ready = {member && !own_thread ? muster_instance_fd(member) : -1, POLLIN, 0};
    if (poll(&ready, 1, 1) > 0)
        (void)muster_instance_dispatch(member);
}

static void act(void *cookie, struct muster_task *t)
{
    task = t;
}

static void on_change(void *cookie, const struct muster_instance_status *s)
{
    stops += s->has_stopped;
}

static void on_reply(void *cookie, const char *outcome, const char *message)
{
    replies++;
}

static bool start(void)
{
    static const char *const actions[] = {"safe_mode", NULL};
    const struct muster_instance_options options = {"n1.yaml", own_thread, .actions = actions,
                                                    .act = act, .on_change = on_change};
    return muster_instance_start(&options, &member, &error);
}

static void start_leader(void)
{
    if (!start())
        puts(error.text), exit(3);
    AWAIT(muster_instance_epoch(member) != 0);
}

static struct muster_instance_status status(void)
{
    struct muster_instance_status s;
    muster_instance_status(member, &s);
    return s;
}

static void send_event(const char *event, const char *fields)
{
    events += muster_instance_handle_event(member, event, fields,
                                           &(struct muster_instance_reply){on_reply}, &error);
}

/* Returns the connection; -1 if nothing listens. */
static int get(const char *path)
{
    const struct sockaddr_un address = {AF_UNIX, "state/api.sock"};
    char request[128];
    const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    const int size = snprintf(request, sizeof request, "GET %s HTTP/1.0\r\n%s", path,
                              strcmp(path, "/unfinished") == 0 ? "" : "\r\n");
    if (connect(fd, (const void *)&address, sizeof address) != 0)
        return close(fd), -1;
    (void)send(fd, request, (size_t)size, MSG_NOSIGNAL);
    return fd;
}

/* The whole answer, until the next call; empty if there is none. */
static const char *ask(const char *path)
{
    static char answer[1 << 16];
    const int fd = get(path);
    ssize_t size = 0, more = 1;
    AWAIT(fd < 0 || (size += more = recv(fd, answer + size, sizeof answer - 1 - size, MSG_DONTWAIT),
                     size += more < 0, more == 0 || (more < 0 && errno != EAGAIN)));
    close(fd);
    answer[size] = 0;
    return answer;
}

/* Count the open descriptors, or only those that are files, sockets or pipes. */
static int count_descriptors(bool only_named)
{
    char target[256];
    int found = 0;
    DIR *all = opendir("/proc/self/fd");
    for (const struct dirent *e; (e = readdir(all));) {
        const ssize_t size = readlinkat(dirfd(all), e->d_name, target, sizeof target - 1);
        target[size > 0 ? size : 0] = 0;
        found += size > 0 && (!only_named || strstr(target, "socket:") || strstr(target, "lock") ||
                              strstr(target, "/tell") || strstr(target, ".log"));
    }
    closedir(all);
    return found;
}

static bool exits_well(pid_t child)
{
    int code = -1;
    AWAIT(waitpid(child, &code, WNOHANG) == child);
    return code == 0;
}

/* ---- fork() ---- */

static void child_has_nothing(void)
{
    const int before = count_descriptors(true);
    start_leader();
    assert(strstr(ask("/history"), "200 OK"));
    for (int i = 0; i < 100 && !task; i++) { /* a new leader refuses until it has sealed */
        usleep(i * 1000u);
        send_event("trigger", "{\"action\": \"safe_mode\"}");
        AWAIT(task || replies == events);
    }
    const int client = get("/unfinished");
    AWAIT(task && strstr(ask("/metrics"), "muster_api_connections 2"));
    const pid_t child = fork();
    if (child == 0) {
        close(client);
        assert(count_descriptors(true) == before);
        assert(muster_instance_epoch(member) == 0 && muster_instance_fd(member) == -1);
        assert(status().has_stopped && !status().leads && strstr(status().not_ready, "forked"));
        assert(!muster_instance_handle_event(member, "step-down", NULL, NULL, NULL));
        assert(muster_task_is_cancelled(task) && !muster_instance_dispatch(member));
        muster_task_finish(task, MUSTER_RESULT_FAILED, 0);
        muster_instance_close(member);
        exit(0);
    }
    assert(exits_well(child));
    assert(muster_instance_epoch(member) != 0 && !muster_task_is_cancelled(task));
    assert(strstr(ask("/leader"), "200 OK"));
    muster_task_finish(task, MUSTER_RESULT_SUCCESS, 0);
    muster_instance_close(member);
    member = NULL;
}

/* The application's descriptors take the numbers that the member has had. */
static void child_exits_after_close(void)
{
    start_leader();
    assert(strstr(ask("/history"), "200 OK"));
    muster_instance_close(member);
    member = NULL;
    for (int i = 0; i < 50; i++)
        assert(open("n1.log", O_RDONLY) >= 0);
    const int before = count_descriptors(false);
    const pid_t child = fork();
    if (child == 0)
        exit(count_descriptors(false) != before);
    assert(exits_well(child));
}

/* The worker lives until its standard input ends. */
static void crash_beside_worker(void)
{
    start_leader();
    AWAIT(access("service.pid", F_OK) == 0);
    if (fork() == 0)
        (void)getchar(), exit(0);
    raise(SIGKILL);
}

static void restart(void)
{
    start_leader();
    assert(strstr(ask("/leader"), "200 OK"));
    muster_instance_close(member);
}

/* ---- libuv's pool ---- */

static void block(uv_work_t *work)
{
    pause();
}

static void busy_pool(void)
{
    static uv_work_t jobs[4];
    setenv("UV_THREADPOOL_SIZE", "4", 1);
    for (int i = 0; i < 4; i++)
        uv_queue_work(uv_default_loop(), &jobs[i], block, NULL);
    assert(start());
    AWAIT(strstr(ask("/status"), "\"class\":\"healthy\""));
    assert(strstr(ask("/history"), "200 OK"));
    muster_instance_close(member);
    _exit(0);
}

/* ---- memory ---- */

static void use_everything(void)
{
    static const char *const paths[] = {"/status", "/history", "/metrics"};
    send_event("trigger", "{\"action\": \"cache_purge\"}");
    AWAIT(replies == events);
    send_event("trigger", "{\"action\": \"safe_mode\", \"reason\": \"more than sixteen bytes\"}");
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
        (void)ask(paths[i]);
    send_event("reload", NULL);
    free(muster_instance_metrics(member));
    AWAIT(replies >= events - 1);
}

/* Exits with 0 if an allocation has failed, and with 4 if `successes` were enough. */
static void run_short_after(long successes)
{
    (void)start(), muster_instance_close(member); /* libraries keep some descriptors */
    const int before = count_descriptors(false);
    stops = 0;
    start_leader();
    for (int i = 0; i < 200; i++) /* so that the member's next descriptors have high numbers */
        assert(dup(0) >= 0);
    successes_left = successes;
    use_everything();
    if (failures == 0)
        _exit(4);
    AWAIT(stops == 1 && replies == events);
    assert(muster_instance_epoch(member) == 0 && !strcmp(status().not_ready, "out of memory"));
    assert(!task || muster_task_is_cancelled(task));
    muster_instance_close(member);
    if (task)
        muster_task_finish(task, MUSTER_RESULT_FAILED, 0);
    assert(!start() && strstr(error.text, "memory"));
    successes_left = -1;
    assert(count_descriptors(false) <= before + 200 + 1); /* a config file may stay open */
    assert(start());
    _exit(0);
}

/* The process may grow by `room` bytes. Exits with 0 if that was too little, and otherwise 4. */
static void start_within(long room)
{
    bytes_most = bytes_used + room;
    const bool has_started = start();
    assert(has_started || failures > 0);
    muster_instance_close(member);
    _exit(failures == 0 ? 4 : 0);
}

/* Run `step` for rising amounts, each in a new process with a blank state directory. */
static void sweep(void (*step)(long amount), long stride)
{
    int code = 0, count = 0;
    for (long amount = stride / 2; code == 0; amount += stride, count++) {
        assert(system("rm -rf state") == 0);
        fprintf(stderr, "amount %ld\n", amount);
        if (fork() == 0)
            alarm(60), step(amount);
        wait(&code);
    }
    fprintf(stderr, "status %#x after %d steps\n", code, count);
    assert(WIFEXITED(code) && WEXITSTATUS(code) == 4 && count > 3);
}

static void short_while_running(void)
{
    sweep(run_short_after, atol(getenv("STRIDE")));
}

static void short_at_the_start(void)
{
    sweep(start_within, atol(getenv("STRIDE")));
}

int main(int argc, char **argv)
{
#define CASE(name) {#name, name}
    static const struct {
        const char *name;
        void (*run)(void);
    } cases[] = {CASE(child_has_nothing), CASE(child_exits_after_close), CASE(crash_beside_worker),
                 CASE(restart),           CASE(short_while_running),     CASE(short_at_the_start),
                 CASE(busy_pool)};
    assert(argc == 3);
    own_thread = strcmp(argv[2], "thread") == 0;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        if (strcmp(cases[i].name, argv[1]) == 0)
            return cases[i].run(), 0;
    return 2;
}
