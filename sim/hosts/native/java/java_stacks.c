/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the supervisor the Java stack of a thread, at a probe or during a file operation. */
#include "sim/hosts/native/java/jvm_interface.h"

#include "sim/hosts/native/java/class_rewriter.h"

#include <stdio.h>
#include <string.h>

#define FRAMES_MAX 64
#define COUNT(all) (sizeof(all) / sizeof *(all))

static bool begins_with_any(const char *text, const char *const *starts)
{
    while (*starts && strncmp(text, *starts, strlen(*starts)) != 0)
        starts++;
    return *starts;
}

bool java_is_runtime(const char *name)
{
    static const char *const packages[] = {
        "java/",       "jdk/",         "sun/",           "kotlin/",        "scala/",
        "junit/",      "org/junit/",   "org/testng/",    "org/scalatest/", "org/opentest4j/",
        "org/jacoco/", "org/mockito/", "net/bytebuddy/", "org/gradle/",    "worker/org/gradle/",
        "org/apache/maven/surefire/",  "org/apache/maven/plugin/surefire/", NULL};
    return begins_with_any(name, packages);
}

/* ---- stacks ---- */

struct frame {
    long method, offset;
};

struct stack_text {
    size_t size; /* may exceed the space */
    char at[6144];
};

static void add(struct stack_text *t, const char *plain, const char *name)
{
    for (; *plain; plain++, t->size++)
        if (t->size < sizeof t->at)
            t->at[t->size] = *plain;
    for (; *name && *name != ';'; name++, t->size++)
        if (t->size < sizeof t->at)
            t->at[t->size] = class_name_byte((uint8_t)*name);
}

static int line_of(struct frame f)
{
    struct {
        long offset;
        int line;
    } *rows = NULL, best = {0};
    int count = 0;
    JVM(jvmti, GetLineNumberTable, f.method, &count, &rows);
    for (int i = 0; i < count; i++)
        if (rows[i].offset <= f.offset && rows[i].offset >= best.offset)
            best = rows[i];
    JVM(jvmti, Deallocate, rows);
    return best.line;
}

static void add_frame(struct stack_text *t, jvm_env jni, struct frame f)
{
    char *method = NULL, *signature = NULL, *file = NULL;
    long owner = 0;
    JVM(jvmti, GetMethodDeclaringClass, f.method, &owner);
    JVM(jvmti, GetClassSignature, owner, &signature, NULL);
    JVM(jvmti, GetMethodName, f.method, &method, NULL, NULL);
    JVM(jvmti, GetSourceFileName, owner, &file);
    if (file && method && signature && !java_is_runtime(signature + 1)) {
        const char *special = class_special_name(method, strlen(method));
        char line[16];
        (void)snprintf(line, sizeof line, ":%d)", line_of(f));
        add(t, t->size > 0 ? " < " : "", signature + 1);
        add(t, ".", special ? special : method);
        add(t, " (", file);
        add(t, line, "");
    }
    JVM(jvmti, Deallocate, method);
    JVM(jvmti, Deallocate, signature);
    JVM(jvmti, Deallocate, file);
    JVM(jni, DeleteLocalRef, owner);
}

void java_send_stack(jvm_env jni)
{
    struct frame frames[FRAMES_MAX];
    struct stack_text text = {0};
    size_t whole = 0; /* the size of the frames that fit */
    int count = 0;
    JVM(jvmti, GetStackTrace, NULL, 0, FRAMES_MAX, frames, &count);
    for (int i = 0; i < count && text.size == whole; i++) {
        add_frame(&text, jni, frames[i]);
        whole = text.size <= sizeof text.at ? text.size : whole;
    }
    (void)ask_supervisor(HOOK_STACK, (uintptr_t)text.at, whole);
}

/* ---- file operations ---- */

/* None of the wrapped methods has more arguments, or one of floating point. */
#define PARAMETERS jvm_env jni, long a, long b, long c, long d, long e
#define SLOTS(X)   X(0) X(1) X(2) X(3) X(4) X(5) X(6) X(7) X(8) X(9) X(10) X(11) X(12) X(13) X(14)

typedef long (*native_method)(PARAMETERS);

static long call_with_stack(native_method original, PARAMETERS)
{
    java_send_stack(jni);
    const long result = original(jni, a, b, c, d, e);
    (void)ask_supervisor(HOOK_STACK, 0, 0);
    return result;
}

#define X(slot)                                                                                    \
    static native_method original_##slot;                                                          \
    static long wrapper_##slot(PARAMETERS)                                                         \
    {                                                                                              \
        return call_with_stack(original_##slot, jni, a, b, c, d, e);                               \
    }
SLOTS(X)
#undef X

/* Writes are too frequent, and so is opening a file for reading with java.io. */
static bool changes_files(const char *owner, const char *method)
{
    static const char *const owners[] = {
        "Ljava/io/FileDescriptor;",        "Ljava/io/FileOutputStream;",
        "Ljava/io/UnixFileSystem;",        "Lsun/nio/fs/UnixNativeDispatcher;",
        "Lsun/nio/ch/FileDispatcherImpl;", "Lsun/nio/ch/UnixFileDispatcherImpl;",
        "Ljava/nio/Mapped",                NULL};
    static const char *const methods[] = {"sync",    "force0", "rename0",   "unlink0", "rmdir0",
                                          "delete0", "open0",  "truncate0", "createFile", NULL};
    return begins_with_any(owner, owners) && begins_with_any(method, methods);
}

void java_on_bind(jvm_env self, jvm_env jni, long thread, long method, void *address,
                  void **ret_address)
{
#define X(slot) {wrapper_##slot, &original_##slot},
    static const struct {
        native_method wrapper, *original;
    } slots[] = {SLOTS(X)};
#undef X
    static size_t used;
    char *name = NULL, *signature = NULL;
    long owner = 0;
    (void)jni, (void)thread;
    JVM(self, GetMethodDeclaringClass, method, &owner);
    JVM(self, GetClassSignature, owner, &signature, NULL);
    JVM(self, GetMethodName, method, &name, NULL, NULL);
    if (name && signature && changes_files(signature, name) && used < COUNT(slots)) {
        memcpy(slots[used].original, &address, sizeof address);
        memcpy(ret_address, &slots[used++].wrapper, sizeof address);
    }
    JVM(self, Deallocate, name);
    JVM(self, Deallocate, signature);
}
