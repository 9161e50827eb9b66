/* SPDX-License-Identifier: Apache-2.0 */
/* cost_of FILE PROGRAM [ARGUMENT…] runs a program, and writes to FILE the processor time in
 * microseconds and the peak of resident memory in KiB that it and its children had. It ends with
 * the program's exit code.
 *
 * A script cannot measure this itself: the peak of a child begins at the size of its parent. */
#include <errno.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#define EXIT_TROUBLE 125

#ifdef __APPLE__
#define UNITS_PER_KIB 1024
#else
#define UNITS_PER_KIB 1
#endif

static long long microseconds(struct timeval t)
{
    return t.tv_sec * 1000000LL + t.tv_usec;
}

int main(int argc, char **argv)
{
    struct rusage used;
    int status = 0;
    if (argc < 3) {
        fputs("usage: cost_of FILE PROGRAM [ARGUMENT…]\n", stderr);
        return EXIT_TROUBLE;
    }
#ifdef __linux__
    prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0); /* huge pages would blur the peak by megabytes */
#endif
    const pid_t pid = fork();
    if (pid == 0) {
        execv(argv[2], argv + 2);
        perror(argv[2]);
        _exit(EXIT_TROUBLE);
    }
    while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR)
        continue;
    FILE *out = pid > 0 && getrusage(RUSAGE_CHILDREN, &used) == 0 ? fopen(argv[1], "we") : NULL;
    if (!out) {
        perror("cost_of");
        return EXIT_TROUBLE;
    }
    fprintf(out, "%lld %ld\n", microseconds(used.ru_utime) + microseconds(used.ru_stime),
            used.ru_maxrss / UNITS_PER_KIB);
    return fclose(out) == 0 && WIFEXITED(status) ? WEXITSTATUS(status) : EXIT_TROUBLE;
}
