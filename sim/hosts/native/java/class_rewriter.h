/* SPDX-License-Identifier: Apache-2.0 */
/* Inserts probes into a Java class file (JVM specification, chapter 4). A probe is a call of
 * PROBE_CLASS.at(id >> 15, id & 0x7fff). It has no branch, so frames stay, and only offsets move.
 *
 * class_rewriter.c, method_rewriter.c and class_inside.h are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_JAVA_CLASS_REWRITER_H
#define MUSTER_SIM_HOSTS_NATIVE_JAVA_CLASS_REWRITER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define PROBE_CLASS "java/lang/Muster" /* every class loader can see this package */

struct class_request {
    const uint8_t *data; /* any bytes */
    size_t size;
    uint32_t first_id;
    bool has_places; /* stores, calls and locks get probes, not only lines */
    bool is_dependency;
};

struct class_buffer {
    uint8_t *at; /* from malloc */
    size_t size, capacity;
};

struct class_result {
    uint32_t count;                  /* of probes; 0: the class must stay as it is */
    struct class_buffer bytes;       /* the new class file */
    struct class_buffer declaration; /* for HOOK_DECLARE */
    const char *problem;             /* static: why some or all methods have no probes; or null */
};

/* The caller frees both buffers, whatever the result. Calls must not overlap. */
struct class_result class_rewrite(const struct class_request *request);

/* The name of a method in places and stacks, where '<' is a separator. */
const char *class_special_name(const char *name, size_t size); /* null: it is an ordinary one */
/* A byte of a class's or method's name as it appears there. */
static inline char class_name_byte(uint8_t c)
{
    return c == '/' ? '.' : c <= ' ' || c > '~' || c == '<' ? '_' : (char)c;
}

#endif
