/* SPDX-License-Identifier: Apache-2.0 */
/* Sequences of calls on pipes, eventfd, epoll and timers. */
#include "tests/programs/kernel/sequences.h"

#include <signal.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>

#define HOUR 3600 /* timers are set to whole hours, so real time does not show */

static void compare_descriptors(int fd, int other)
{
    struct stat a, b, here;
    if (CALL(fstat, fd, &a) == 0 && fstat(other, &b) == 0 && stat(".", &here) == 0)
        printf("type %o, same device %d, on this disk %d\n", a.st_mode & S_IFMT,
               a.st_dev == b.st_dev, a.st_dev == here.st_dev);
}

/* clang-format off */
void descriptor_step(int fd)
{
    struct pollfd polled = {.fd = fd, .events = POLLIN | POLLOUT | POLLRDHUP | POLLPRI};
    char data[16] = {(char)below(9)};
    const struct iovec pieces[] = {{data, 8}, {data + 8, 0}};
    int count = 0;
    switch (below(14)) {
    case 0: case 1: print_data(data, CALL(read, fd, data, ONE_OF(0, 3, 8, 16))); break;
    case 2: case 3: CALL(write, fd, data, ONE_OF(0, 3, 8, 8)); break;
    case 4: print_data(data, CALL(readv, fd, pieces, ONE_OF(0, 2, 2))); break;
    case 5: CALL(writev, fd, pieces, ONE_OF(0, 2, 2)); break;
    case 6: case 7: case 8: CALL(poll, &polled, 1, 0); report("events", polled.revents); break;
    case 9: printf("unread: %d\n", ioctl(fd, FIONREAD, &count) == 0 ? count : -1); break;
    case 10: CALL(fcntl, fd, ONE_OF(F_GETFD, F_SETFD), FD_CLOEXEC); break;
    case 11: report("flags", fcntl(fd, F_GETFL) & (O_ACCMODE | O_APPEND | O_NONBLOCK)); break;
    case 12: compare_descriptors(fd, any_descriptor()); break;
    default: print_data(data, CALL(pread, fd, data, 4, ONE_OF(0, 2)));
    }
}
/* clang-format on */

static void add_pipe(void)
{
    int ends[2] = {-1, -1};
    CALL(pipe2, ends, O_NONBLOCK);
    keep(ends[0]);
    keep(ends[1]);
}

static void select_one(int fd)
{
    fd_set sets[3];
    for (int i = 0; i < 3; i++) {
        FD_ZERO(&sets[i]);
        FD_SET(fd < 0 ? 40 : fd, &sets[i]);
    }
    CALL(select, 41, &sets[0], &sets[1], &sets[2], &(struct timeval){0});
}

/* clang-format off */
void pipe_sequence(const char *top)
{
    const bool is_named = below(3) == 0 && mkfifo(top, 0600) == 0;
    add_pipe();
    add_pipe();
    for (int i = 0; i < STEPS; i++) {
        const int fd = any_descriptor();
        switch (below(is_named ? 18 : 14)) {
        case 0: add_pipe(); break;
        case 1: keep(CALL(fcntl, fd, ONE_OF(F_DUPFD, F_DUPFD_CLOEXEC), ONE_OF(0, 33))); break;
        case 2: CALL(dup3, fd, any_descriptor(), ONE_OF(0, O_CLOEXEC)); break;
        case 3: case 4: CALL(tee, fd, any_descriptor(), ONE_OF(0, 2, 9), ONE_OF(0, 2, 99)); break;
        case 5: select_one(fd); break;
        case 6: CALL(splice, fd, NULL, any_descriptor(), NULL, ONE_OF(0, 2, 9), 0); break;
        case 14: case 15: case 16: case 17:
            keep(CALL(open, top, O_NONBLOCK | ONE_OF(O_RDONLY, O_WRONLY, O_RDWR)));
            break;
        default: descriptor_step(fd);
        }
    }
    unlink(top);
}
/* clang-format on */

/* Linux does not promise an order. */
static void wait_for_events(int epoll)
{
    struct epoll_event ready[STEPS];
    unsigned events[64] = {0};
    for (long i = CALL(epoll_wait, epoll, ready, ONE_OF(0, STEPS, STEPS, STEPS), 0); i-- > 0;)
        events[ready[i].data.fd] |= ready[i].events;
    for (size_t fd = 0; fd < COUNT(events); fd++)
        if (events[fd])
            printf("fd %zu has %#x\n", fd, events[fd]);
}

static void change_interest(int epoll, int fd)
{
    struct epoll_event event = {.events = ONE_OF(0, EPOLLIN, EPOLLOUT, EPOLLIN | EPOLLOUT) |
                                          ONE_OF(0, EPOLLET, EPOLLONESHOT, EPOLLEXCLUSIVE),
                                .data.fd = fd};
    CALL(epoll_ctl, epoll, ONE_OF(EPOLL_CTL_ADD, EPOLL_CTL_ADD, EPOLL_CTL_MOD, EPOLL_CTL_DEL, 9),
         fd, &event);
}

/* clang-format off */
void event_sequence(const char *top)
{
    const int epoll = epoll_create1(0);
    (void)top;
    add_pipe();
    for (int i = 0; i < STEPS; i++) {
        const int fd = any_descriptor();
        switch (i ? below(16) : 0) {
        case 0: keep(CALL(eventfd, below(3), EFD_NONBLOCK | ONE_OF(0, EFD_SEMAPHORE))); break;
        case 1: keep(CALL(dup, below(3) ? fd : epoll)); break;
        case 2: change_interest(any_descriptor(), fd); break;
        case 3: case 4: case 5: case 6: change_interest(epoll, fd); break;
        case 7: case 8: case 9: wait_for_events(epoll); break;
        case 10: CALL(write, fd, &(long){ONE_OF(1, -2, -1)}, sizeof(long)); break;
        default: descriptor_step(fd);
        }
    }
    close(epoll);
}
/* clang-format on */

/* It also serves as a struct itimerval. */
static struct itimerspec any_setting(void)
{
    return (struct itimerspec){
        .it_interval = {ONE_OF(0, HOUR)},
        .it_value = {ONE_OF(0, HOUR, 2L * HOUR, -1), ONE_OF(0, 0, 0, 0, 0, -1, 1000000000)}};
}

static void expire(int fd)
{
    const struct itimerspec soon = {.it_value.tv_nsec = 1};
    if (CALL(timerfd_settime, fd, ONE_OF(0, TFD_TIMER_ABSTIME), &soon, NULL) == 0)
        CALL(poll, &(struct pollfd){.fd = fd, .events = POLLIN}, 1, 60000);
}

/* clang-format off */
static void timer_step(int fd, int *id)
{
    struct sigevent event = {.sigev_signo = SIGUSR1};
    struct itimerspec setting = any_setting(), old = {0};
    const int clock = ONE_OF(CLOCK_REALTIME, CLOCK_MONOTONIC, CLOCK_BOOTTIME, 99);
    switch (below(16)) {
    case 0: keep(CALL(timerfd_create, clock, TFD_NONBLOCK)); break;
    case 1: CALL(timerfd_settime, slots[SLOTS - 1], ONE_OF(0, 0, 0, 8), &setting, &old); break;
    case 3: CALL(timerfd_gettime, fd, &old); break;
    case 4: expire(fd); break;
    case 5: RAW(setitimer, ONE_OF(ITIMER_REAL, ITIMER_REAL, 9), &setting, &old); break;
    case 6: RAW(getitimer, ITIMER_REAL, &old); break;
    case 7: old.it_value.tv_sec = alarm(ONE_OF(0, HOUR)); break;
    case 8: case 9:
        RAW(timer_delete, *id);
        event.sigev_notify = ONE_OF(SIGEV_SIGNAL, SIGEV_SIGNAL, SIGEV_SIGNAL, 9);
        RAW(timer_create, clock, &event, id);
        break;
    case 10: RAW(timer_settime, *id, 0, &setting, &old); break;
    case 11: RAW(timer_gettime, *id, &old); RAW(timer_getoverrun, *id); break;
    default: descriptor_step(fd);
    }
    printf("%ld hours, every %ld s\n", (old.it_value.tv_sec + HOUR / 2) / HOUR,
           old.it_interval.tv_sec);
}
/* clang-format on */

void timer_sequence(const char *top)
{
    int id = -1;
    (void)top;
    keep(timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK));
    for (int i = 0; i < STEPS; i++)
        timer_step(any_descriptor(), &id);
    syscall(SYS_timer_delete, id);
    alarm(0);
}
