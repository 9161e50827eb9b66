/* SPDX-License-Identifier: Apache-2.0 */
/* Predicts the classes that a Java program loads, without running it: those that its main class and
 * its service files name, directly or through others. Any string counts, for reflection's sake.
 * A small program gets all of its classes. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_CLASS_ARCHIVE_CLASS_LIST_H
#define MUSTER_SIM_HOSTS_NATIVE_CLASS_ARCHIVE_CLASS_LIST_H

#include "core/types.h"

#include <stdio.h>

/* Write a line for each, such as "org/example/Log", the nearest first. `jars` are any bytes, in the
 * order of the class path. Returns how many of the classes are in them, and not in the JDK. */
size_t class_list_write(FILE *out, const struct muster_bytes *jars, size_t count,
                        const char *main_class);

#endif
