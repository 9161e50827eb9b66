/* SPDX-License-Identifier: Apache-2.0 */
/* The constants, fields and list of methods: see class_rewriter.h. */
#include "sim/hosts/native/java/class_inside.h"

#include <stdlib.h>
#include <string.h>

#define MAGIC           0xcafebabeU
#define ADDED_CONSTANTS 6
#define ACC_BRIDGE      0x40
#define MALFORMED       "its class file is malformed, or of a newer format"

enum { UTF8 = 1, LONG = 5, DOUBLE, CLASS, METHOD_REFERENCE = 10, NAME_AND_TYPE = 12 };

/* ---- bytes ---- */

static bool has_bytes(struct rewriter *r, size_t at, size_t size)
{
    if (at > r->request->size || size > r->request->size - at)
        r->error = MALFORMED;
    return !r->error;
}

uint32_t class_peek(struct rewriter *r, size_t at, int size)
{
    uint32_t value = 0;
    if (has_bytes(r, at, (size_t)size))
        for (int i = 0; i < size; i++)
            value = value << 8 | r->request->data[at + (size_t)i];
    return value;
}

uint32_t class_take(struct rewriter *r, int size)
{
    r->at += (size_t)size;
    return class_peek(r, r->at - (size_t)size, size);
}

void class_append(struct rewriter *r, struct class_buffer *b, const void *data, size_t size)
{
    if (!r->error && size > b->capacity - b->size) {
        b->capacity = 2 * (b->size + size);
        uint8_t *larger = realloc(b->at, b->capacity);
        if (larger)
            b->at = larger;
        else
            r->error = "memory is short";
    }
    if (r->error || size == 0)
        return;
    memcpy(b->at + b->size, data, size);
    b->size += size;
}

void class_patch(struct rewriter *r, size_t at, uint32_t value, int size)
{
    for (int i = 0; i < size && !r->error; i++)
        r->result.bytes.at[at + (size_t)i] = (uint8_t)(value >> 8 * (size - 1 - i));
}

uint32_t class_put(struct rewriter *r, uint32_t value, int size)
{
    const size_t at = r->result.bytes.size;
    class_append(r, &r->result.bytes, &value, (size_t)size);
    class_patch(r, at, value, size);
    return value;
}

void class_copy(struct rewriter *r, size_t size)
{
    if (has_bytes(r, r->at, size))
        class_append(r, &r->result.bytes, r->request->data + r->at, size);
    r->at += size;
}

/* ---- constants ---- */

struct name {
    const char *at;
    size_t size;
};

/* The offset of the body of the constant whose index is at `at`. */
static size_t constant_at(struct rewriter *r, size_t at, uint32_t tag)
{
    const uint32_t index = class_peek(r, at, 2);
    if (index == 0 || index >= r->constants || class_peek(r, r->constant[index], 1) != tag)
        r->error = MALFORMED;
    return r->error ? 0 : r->constant[index] + 1;
}

static struct name name_at(struct rewriter *r, size_t at)
{
    const size_t body = constant_at(r, at, UTF8);
    return r->error ? (struct name){"", 0}
                    : (struct name){(const char *)r->request->data + body + 2,
                                    class_peek(r, body, 2)};
}

static bool equals(struct name name, const char *text)
{
    return name.size == strlen(text) && memcmp(name.at, text, name.size) == 0;
}

bool class_is_named(struct rewriter *r, size_t attribute, const char *name)
{
    return equals(name_at(r, attribute), name);
}

static void put_text(struct rewriter *r, const char *text)
{
    class_put(r, UTF8, 1);
    class_append(r, &r->result.bytes, text, class_put(r, (uint32_t)strlen(text), 2));
}

static void put_pair(struct rewriter *r, uint32_t tag, uint32_t first, uint32_t second)
{
    class_put(r, tag, 1);
    class_put(r, first << 16 | second, 4);
}

static void extend_constants(struct rewriter *r)
{
    static const uint8_t sizes[] = {0, 3, 0, 5, 5, 9, 9, 3, 3, 5, 5, 5, 5, 0, 0, 4, 3, 5, 5, 3, 3};
    const uint32_t n = r->constants = class_take(r, 2);
    if (class_put(r, n + ADDED_CONSTANTS, 2) >= CLASS_INDEXES)
        r->error = "it has too many constants";
    for (uint32_t i = 1; i < n && !r->error; i++) {
        const uint32_t tag = class_peek(r, r->at, 1), size = tag < sizeof sizes ? sizes[tag] : 0;
        r->constant[i] = (uint32_t)r->at;
        if (tag == LONG || tag == DOUBLE)
            r->constant[++i] = (uint32_t)r->at;
        if (size == 0 || i == n)
            r->error = MALFORMED;
        class_copy(r, size + (tag == UTF8 ? class_peek(r, r->at + 1, 2) : 0));
    }
    put_text(r, PROBE_CLASS);
    put_text(r, "at");
    put_text(r, "(II)V");
    class_put(r, CLASS << 16 | n, 3);
    put_pair(r, NAME_AND_TYPE, n + 1, n + 2);
    put_pair(r, METHOD_REFERENCE, n + 3, n + 4);
    r->probe_method = n + 5;
}

/* ---- the declaration ---- */

const char *class_special_name(const char *name, size_t size)
{
    const struct name n = {name, size};
    return equals(n, "<init>") ? "new" : equals(n, "<clinit>") ? "static" : NULL;
}

static void declare(struct rewriter *r, const char *before, struct name name, bool is_path)
{
    class_append(r, &r->result.declaration, before, strlen(before));
    for (size_t i = 0; i < name.size; i++) {
        const char c = is_path && name.at[i] == '/' ? '/' : class_name_byte((uint8_t)name.at[i]);
        class_append(r, &r->result.declaration, &c, 1);
    }
}

static void declare_method(struct rewriter *r, struct name owner, struct name method)
{
    const char *special = class_special_name(method.at, method.size);
    declare(r, "\n", owner, false);
    declare(r, ".", special ? (struct name){special, strlen(special)} : method, false);
    class_append(r, &r->result.declaration, "\t", 1);
}

/* ---- members ---- */

/* The offset of the attribute with this name in a list, or 0. Without a name, the list's end. */
static size_t find_attribute(struct rewriter *r, size_t list, const char *name)
{
    size_t at = list + 2;
    for (uint32_t left = class_peek(r, list, 2); left > 0 && !r->error; left--) {
        if (name && class_is_named(r, at, name))
            return at;
        at += 6 + (size_t)class_peek(r, at + 2, 4);
    }
    return name ? 0 : at;
}

static size_t end_of_members(struct rewriter *r, size_t list)
{
    size_t at = list + 2;
    for (uint32_t left = class_peek(r, list, 2); left > 0 && !r->error; left--)
        at = find_attribute(r, at + 6, NULL);
    return at;
}

static void pass_method(struct rewriter *r, struct name owner)
{
    const bool is_bridge = class_peek(r, r->at, 2) & ACC_BRIDGE;
    const struct name name = name_at(r, r->at + 2);
    class_copy(r, 6);
    for (uint32_t left = class_pass(r, 2); left > 0 && !r->error; left--) {
        const size_t end = r->at + 6 + class_peek(r, r->at + 2, 4);
        if (!is_bridge && class_is_named(r, r->at, "Code") && method_plan(r)) {
            declare_method(r, owner, name);
            method_rewrite(r);
        } else {
            class_copy(r, end - r->at);
        }
        if (r->at != end && !r->error)
            r->error = MALFORMED;
    }
}

static void pass_class(struct rewriter *r)
{
    if (class_pass(r, 4) != MAGIC)
        r->error = MALFORMED;
    class_pass(r, 4); /* the version */
    extend_constants(r);
    if (r->error)
        return;
    const struct name owner = name_at(r, constant_at(r, r->at + 2, CLASS));
    const size_t fields = r->at + 8 + 2 * (size_t)class_peek(r, r->at + 6, 2);
    class_copy(r, end_of_members(r, fields) - r->at);
    const size_t source = find_attribute(r, end_of_members(r, r->at), "SourceFile");
    if (source == 0) /* it is generated, or was compiled with -g:none */
        return;
    struct name package = owner;
    while (package.size > 0 && package.at[package.size - 1] != '/')
        package.size--;
    declare(r, r->request->is_dependency ? "1" : "0", package, true);
    declare(r, "", name_at(r, source + 6), true);
    for (uint32_t left = class_pass(r, 2); left > 0 && !r->error; left--)
        pass_method(r, owner);
    if (!r->error)
        class_copy(r, r->request->size - r->at);
}

struct class_result class_rewrite(const struct class_request *request)
{
    static struct rewriter r; /* too large for a thread's stack */
    memset(&r, 0, offsetof(struct rewriter, constant));
    r.request = request;
    pass_class(&r);
    r.result.count = r.error ? 0 : r.result.count;
    r.result.problem = r.error ? r.error : r.result.problem;
    return r.result;
}
