/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a jar from any bytes. Results live in *m, or point into the input. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_CLASS_ARCHIVE_JAR_FILE_H
#define MUSTER_SIM_HOSTS_NATIVE_CLASS_ARCHIVE_JAR_FILE_H

#include "config/yaml/memory.h"

struct jar_reader {
    struct muster_bytes file;
    size_t at; /* in its central directory */
};

struct jar_entry {
    const char *name;
    struct muster_bytes file;
    size_t header; /* its offset in the central directory */
};

/* Map a file, which the caller unmaps. Empty if that fails. */
struct muster_bytes jar_map(const char *path);
/* False if it is no ZIP file, or has something before its entries, such as a start script. */
bool jar_open(struct jar_reader *ret, struct muster_bytes file);
/* False at the end. */
bool jar_next(struct jar_reader *r, struct jar_entry *ret, struct muster_memory *m);
/* With a NUL behind it. Empty if the entry is damaged or above 16 MiB. */
struct muster_bytes jar_content(const struct jar_entry *e, struct muster_memory *m);
/* The value of a main attribute of the manifest, such as "Class-Path"; "" if there is none. */
char *jar_attribute(struct jar_reader r, const char *name, struct muster_memory *m);

#endif
