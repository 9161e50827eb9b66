/* SPDX-License-Identifier: Apache-2.0 */
/* A static program for what probes.py cannot reach: spin loops, restarted calls, timer threads and
 * a main thread that ends first. With an argument, it prints values that differ in native runs. */
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/auxv.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "tests/supervisor/probe_arch.h"

static atomic_int flag;
static int fds[2];
static pthread_t main_thread;

static void on_alarm(int number)
{
    if (write(fds[1], &number, 1) != 1)
        _exit(1);
}

static void on_timer(union sigval value)
{
    flag = value.sival_int;
}

static void *outlive_main(void *unused)
{
    printf("joined the main thread: %d\n", pthread_join(main_thread, NULL));
    exit(unused != NULL);
}

int main(int argc, char **argv)
{
    if (argc > 1)
        printf("%p %llu %lx %ld\n", (void *)argv, COUNTER(),
               *(unsigned long *)getauxval(AT_RANDOM), time(NULL));
    if (pipe2(fds, O_CLOEXEC) != 0)
        return 1;
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = on_alarm, .sa_flags = SA_RESTART}, NULL);
    setitimer(ITIMER_REAL, &(struct itimerval){.it_value.tv_usec = 1000}, NULL);
    printf("restarted read: %zd\n", read(fds[0], &(char){0}, 1));

    timer_t timer;
    struct sigevent event = {.sigev_notify = SIGEV_THREAD, .sigev_value.sival_int = 42};
    event.sigev_notify_function = on_timer;
    timer_create(CLOCK_MONOTONIC, &event, &timer);
    timer_settime(timer, 0, &(struct itimerspec){.it_value.tv_nsec = 500000}, NULL);
    while (!flag)
        continue;
    printf("spun until %d\n", flag);

    main_thread = pthread_self();
    pthread_create(&(pthread_t){0}, NULL, outlive_main, NULL);
    pthread_exit(NULL);
}
