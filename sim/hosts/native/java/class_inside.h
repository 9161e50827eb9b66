/* SPDX-License-Identifier: Apache-2.0 */
/* Reading and writing a class file, for class_rewriter.h. Reads beyond the input give zeros and set
 * `error`, after which the output is discarded. So callers check only what indexes an array. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_JAVA_CLASS_INSIDE_H
#define MUSTER_SIM_HOSTS_NATIVE_JAVA_CLASS_INSIDE_H

#include "sim/hosts/native/java/class_rewriter.h"

#define CLASS_INDEXES 65536 /* of constants, and of the bytes of a method */

struct rewriter {
    const struct class_request *request;
    struct class_result result;
    const char *error;
    size_t at;                       /* in the input */
    uint32_t probe_method;           /* the constant for PROBE_CLASS.at */
    uint32_t constants;              /* in the input */
    uint32_t constant[CLASS_INDEXES]; /* their offsets */
    /* Of the current method, by old offset: */
    uint32_t code_size;
    uint32_t moved[CLASS_INDEXES]; /* the new offset, which is that of the probe if there is one */
    uint16_t line[CLASS_INDEXES];  /* that begins here, or 0 */
    bool has_probe[CLASS_INDEXES];
};

/* All numbers are big-endian, with a size of 1 to 4 bytes. */
uint32_t class_peek(struct rewriter *r, size_t at, int size);
uint32_t class_take(struct rewriter *r, int size);
uint32_t class_put(struct rewriter *r, uint32_t value, int size); /* returns the value */
void class_patch(struct rewriter *r, size_t at, uint32_t value, int size);
void class_copy(struct rewriter *r, size_t size);
void class_append(struct rewriter *r, struct class_buffer *b, const void *data, size_t size);
/* Whether the attribute at this offset has this name. */
bool class_is_named(struct rewriter *r, size_t attribute, const char *name);

static inline uint32_t class_pass(struct rewriter *r, int size)
{
    return class_put(r, class_take(r, size), size);
}

/* method_rewriter.c. The input is at a Code attribute. Planning returns whether the method gets any
 * probes. Rewriting then passes the attribute, and declares their lines. */
bool method_plan(struct rewriter *r);
void method_rewrite(struct rewriter *r);

#endif
