/* SPDX-License-Identifier: Apache-2.0 */
/* Uses each simulated resource twice a second, and prints the results. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

static const char *variable(const char *name) { return getenv(name) ? getenv(name) : "unset"; }

static struct sockaddr_in address(const char *ip, int port)
{
    return (struct sockaddr_in){AF_INET, htons(port), {inet_addr(ip)}, {0}};
}

static int connected(int type, const char *ip, int port)
{
    struct sockaddr_in to = address(ip, port);
    struct timeval limit = {0, 150000};
    int fd = socket(AF_INET, type, 0);
    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    connect(fd, (void *)&to, sizeof to);
    return fd;
}

static void use_redis(void)
{
    static const char ask[] = "INCR k\r\nTIME\r\n";
    static int fd = -1;
    char reply[200] = "";
    if (fd < 0)
        fd = connected(SOCK_STREAM, variable("REDIS_HOST"), atoi(variable("REDIS_PORT")));
    if (write(fd, ask, sizeof ask - 1) < 0 || (usleep(20000), read(fd, reply, 199)) <= 0) {
        close(fd);
        fd = -1;
    }
    for (char *c = reply; (c = strpbrk(c, "\r\n"));)
        *c = ' ';
    printf("redis %s\n", fd < 0 ? "failed" : reply);
}

static void use_disk(void)
{
    static char page[4096] = "x", all[1 << 18];
    unsigned sum = 0;
    int log = open("log", O_RDWR | O_CREAT | O_APPEND, 0600);
    long size = read(log, all, sizeof all), written = write(log, page, sizeof page);
    for (long i = 0; i < size; i++)
        sum = sum * 31 + all[i];
    printf("disk %ld %u %ld %d\n", size, sum, written, fsync(log));
    write(log, page, sizeof page); /* stays unsynced */
    close(log);
}

/* Only in virtual time: these addresses exist inside the simulation. */
static void use_network(int udp, int first)
{
    static const char query[] = "\0\1\1\0\0\1\0\0\0\0\0\0\2db\0\0\1\0\1";
    struct sockaddr_in peer = address(first ? "10.0.0.2" : "10.0.0.1", 7000);
    unsigned char reply[200] = "";
    sendto(udp, "a", 1, 0, (void *)&peer, sizeof peer);
    sendto(udp, "b", 1, 0, (void *)&peer, sizeof peer);
    while (recv(udp, reply, 1, MSG_DONTWAIT) > 0)
        printf("udp %c\n", reply[0]);
    int dns = connected(SOCK_DGRAM, "10.0.0.253", 53);
    write(dns, query, sizeof query - 1);
    long size = read(dns, reply, sizeof reply);
    printf("dns %ld %d %d\n", size, reply[3], size > 0 ? reply[size - 1] : 0);
    close(dns);
}

static void describe_container(mode_t mode)
{
    struct statvfs space = {0};
    char domain[80] = "";
    statvfs("/m", &space);
    getdomainname(domain, sizeof domain);
    printf("container %o %lu %lu %d %d %d %s\n", mode, space.f_blocks, space.f_flag,
           access("/", W_OK), access("/.dockerenv", F_OK), getgroups(0, NULL), domain);
}

int main(int argc, char **argv)
{
    const int first = strcmp(variable("MUSTER_NODE"), "n1") == 0;
    const int simulated = strncmp(variable("MUSTER_ADDRESS"), "10.", 3) == 0;
    struct sockaddr_in own = address("0.0.0.0", 7000);
    int udp = socket(AF_INET, SOCK_DGRAM, 0);
    char here[200];
    setvbuf(stdout, NULL, _IOLBF, 0);
    signal(SIGPIPE, SIG_IGN);
    if (argc > 1) /* a one-off command: the argument is its exit status */
        return usleep(100000), atoi(argv[1]);
    if (getenv("STUBBORN"))
        signal(SIGTERM, SIG_IGN);
    if (getenv("CHILD") && fork() == 0)
        abort();
    struct stat mount = {0};
    stat("/m", &mount);
    printf("up %s %s %s %d %s %d %d\n", variable("X"), variable("PORT"),
           variable("MUSTER_ADDRESS"), getuid(), getcwd(here, sizeof here), mount.st_uid,
           mount.st_gid);
    describe_container(mount.st_mode);
    chdir(variable("MUSTER_STATE"));
    if (simulated)
        bind(udp, (void *)&own, sizeof own);
    puts(first ? "leading 1" : "following");
    for (int round = 0; round < 3 || !getenv("QUIT"); round++, usleep(400000)) {
        struct timespec wall, steady;
        clock_gettime(CLOCK_REALTIME, &wall);
        clock_gettime(CLOCK_MONOTONIC, &steady);
        printf("tick %ld.%09ld %ld.%09ld\n", wall.tv_sec, wall.tv_nsec, steady.tv_sec,
               steady.tv_nsec);
        use_redis();
        use_disk();
        if (simulated)
            use_network(udp, first);
    }
}
