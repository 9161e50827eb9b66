/* SPDX-License-Identifier: Apache-2.0 */
/* Seeded sequences of system calls, whose output must be the same natively and under muster.
 * They use only the working directory and their own loopback sockets, and never block. */
#ifndef MUSTER_TESTS_PROGRAMS_KERNEL_SEQUENCES_H
#define MUSTER_TESTS_PROGRAMS_KERNEL_SEQUENCES_H

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define STEPS 30
#define SLOTS 4

#define COUNT(array) (sizeof(array) / sizeof *(array))
/* Both runs use one executable, so the order in which arguments are evaluated does not matter. */
#define ONE_OF(...) choose((const long[]){__VA_ARGS__}, COUNT(((const long[]){__VA_ARGS__})))
/* Print a call's name and its result or error, and return the result. */
#define CALL(name, ...) report(#name, name(__VA_ARGS__))
#define RAW(name, ...)  report(#name, syscall(SYS_##name, __VA_ARGS__))

extern int slots[SLOTS]; /* the sequence's descriptors; -1: none */

unsigned below(unsigned limit);
long choose(const long *values, size_t count); /* also prints the value */
long report(const char *name, long result);
void print_data(const char *data, long size); /* nothing if the size is not positive */
int any_descriptor(void);                     /* of a slot, mostly an open one */
void keep(long fd);                           /* in a slot, unless it is negative */
void close_slots(void);
void descriptor_step(int fd); /* a call that applies to any descriptor */

/* Create a random tree. */
void populate(const char *top, int depth);
void host_file_sequence(const char *top); /* the tree exists before the program starts */
void file_sequence(const char *top);
void permission_sequence(const char *top);
void inotify_sequence(const char *top);
void tcp_sequence(const char *top);
void udp_sequence(const char *top);
void unix_sequence(const char *top);
void pipe_sequence(const char *top);
void event_sequence(const char *top);
void timer_sequence(const char *top);

#endif
