/* SPDX-License-Identifier: Apache-2.0 */
/* A JVMTI agent that puts probes into classes as they load, and speaks hook_protocol.h.
 *
 * Its options are letters: "p" adds places within lines, and "c" says that coverage is measured.
 * It names no C library, and so uses that of the JVM, which may be musl. */
#include "sim/hosts/native/java/jvm_interface.h"

#include "sim/hosts/native/java/class_rewriter.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* public class Muster {
 *     static Unsafe unsafe;
 *     static long marks;
 *     static native void hit(int id);
 *     public static void at(int high, int low) {
 *         int id = high << 15 | low;
 *         if (unsafe.getByte(marks + id) != 0) hit(id);
 *     }
 * }
 * The arguments are the name of Unsafe, its length and that of its descriptor. */
#define PROBE_CLASS_FILE(unsafe, length, descriptor_length)                                        \
    "\xca\xfe\xba\xbe\0\0\0\61\0\32"                                                               \
    "\1\0\20" PROBE_CLASS "\7\0\1\1\0\20java/lang/Object\7\0\3"             /* constants 1 to 4 */ \
    "\1\0\6unsafe\1\0" descriptor_length "L" unsafe ";\14\0\5\0\6\11\0\2\0\7"          /* to 8 */  \
    "\1\0\3hit\1\0\4(I)V\14\0\11\0\12\12\0\2\0\13\1\0\2at\1\0\5(II)V\1\0\4Code"       /* to 15 */  \
    "\1\0\5marks\1\0\1J\14\0\20\0\21\11\0\2\0\22"                                     /* to 19 */  \
    "\1\0" length unsafe "\7\0\24\1\0\7getByte\1\0\4(J)B\14\0\26\0\27\12\0\25\0\30"   /* to 25 */  \
    "\0\41\0\2\0\4\0\0\0\2\0\10\0\5\0\6\0\0\0\10\0\20\0\21\0\0"          /* the class, fields */   \
    "\0\2\1\10\0\11\0\12\0\0\0\11\0\15\0\16\0\1\0\17\0\0\0\47\0\5\0\2\0\0\0\33"     /* methods */  \
    "\x1a\x10\x0f\x78\x1b\x80\x3b\xb2\0\10\xb2\0\23\x1a\x85\x61\xb6\0\31\x99\0\7"     /* code */   \
    "\x1a\xb8\0\14\xb1\0\0\0\0\0\0"
#define VARIANT(unsafe, ...)                                                                       \
    {unsafe, "L" unsafe ";", PROBE_CLASS_FILE(unsafe, __VA_ARGS__),                                \
     sizeof PROBE_CLASS_FILE(unsafe, __VA_ARGS__) - 1}

jvm_env jvmti;
static volatile uint8_t marks[HOOK_PLACES_MAX];
static struct hook_log reached;
static uint32_t place_count;
static bool has_places, covers;

static void sleep_for(long microseconds)
{
    struct timespec left = {microseconds / 1000000, microseconds % 1000000 * 1000};
    while (microseconds > 0 && nanosleep(&left, &left) != 0 && errno == EINTR)
        continue;
}

/* ---- loading a class ---- */

static long field_of(jvm_env jni, long object, const char *name, const char *type)
{
    const long field =
        object ? JVM(jni, GetFieldID, JVM(jni, GetObjectClass, object), name, type) : 0;
    if (object && !field)
        JVM(jni, ExceptionClear, NULL);
    return field ? JVM(jni, GetObjectField, object, field) : 0;
}

enum origin { OWN, DEPENDENCY, JDK };

/* Reading fields runs no Java code, which could load further classes. */
static enum origin origin_of(jvm_env jni, long domain)
{
    const long source = field_of(jni, domain, "codesource", "Ljava/security/CodeSource;");
    const long url = field_of(jni, source, "location", "Ljava/net/URL;");
    const long string = field_of(jni, url, "path", "Ljava/lang/String;");
    const char *path = string ? (const char *)JVM(jni, GetStringUTFChars, string, NULL) : NULL;
    if (!path)
        return OWN;
    const bool is_module = strstr(path, "/java.") == path || strstr(path, "/jdk.") == path;
    const bool is_fetched =
        strstr(path, "/.m2/") || strstr(path, "/.gradle/") || strstr(path, "-INF/lib/");
    JVM(jni, ReleaseStringUTFChars, string, path);
    return is_module ? JDK : is_fetched ? DEPENDENCY : OWN;
}

static void warn(const char *name, const struct class_result *r)
{
    char text[400];
    (void)snprintf(text, sizeof text, "%s%.200s has no stalls, failpoints or coverage: %s",
                   r->count > 0 ? "a part of the class " : "the class ", name, r->problem);
    (void)ask_supervisor(HOOK_WARN, (uintptr_t)text, strlen(text));
}

static void declare(const struct class_result *r)
{
    if (place_count == 0)
        sleep_for(ask_supervisor(HOOK_BEGIN_TESTS, 0, 0));
    for (uint32_t i = 0; i < r->count; i++)
        marks[place_count++] = HOOK_UNSEEN;
    (void)ask_supervisor(HOOK_DECLARE, (uintptr_t)r->declaration.at, r->declaration.size);
}

static void on_class(jvm_env self, jvm_env jni, long redefined, long loader, const char *name,
                     long domain, int size, const uint8_t *data, int *ret_size, uint8_t **ret_data)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    const enum origin origin =
        !loader || !name || java_is_runtime(name) ? JDK : origin_of(jni, domain);
    (void)redefined; /* a retransformation starts from the class without our probes */
    if (origin == JDK)
        return;
    pthread_mutex_lock(&lock);
    const struct class_result r = class_rewrite(
        &(struct class_request){data, (size_t)size, place_count, has_places, origin == DEPENDENCY});
    if (r.problem && (origin == OWN || covers))
        warn(name, &r);
    if (r.count > 0 && (int)JVM(self, Allocate, (long)r.bytes.size, ret_data) == 0) {
        memcpy(*ret_data, r.bytes.at, r.bytes.size);
        *ret_size = (int)r.bytes.size;
        declare(&r);
    }
    pthread_mutex_unlock(&lock);
    free(r.bytes.at);
    free(r.declaration.at);
}

/* ---- at a probe ---- */

EXPORTED void Java_java_lang_Muster_hit(jvm_env jni, long owner, int id);
void Java_java_lang_Muster_hit(jvm_env jni, long owner, int id)
{
    const uint8_t wanted = marks[id] & ~HOOK_UNSEEN;
    const long delay = wanted ? ask_supervisor(HOOK_REACH, (uintptr_t)id, wanted) : 0;
    (void)owner;
    if (delay > 0) { /* a thread in native code delays no safepoint */
        java_send_stack(jni);
        sleep_for(delay);
        (void)ask_supervisor(HOOK_STACK, 0, 0);
    }
    if (marks[id] & HOOK_UNSEEN) { /* only one thread runs at a time */
        marks[id] &= ~HOOK_UNSEEN;
        reached.place[reached.count++ % HOOK_PLACES_MAX] = (uint32_t)id;
    }
}

/* ---- starting ---- */

static bool define_probe_class(jvm_env jni)
{
    static const struct variant {
        const char *unsafe, *descriptor, *file;
        int size;
    } variants[] = {VARIANT("jdk/internal/misc/Unsafe", "\30", "\32"),
                    VARIANT("sun/misc/Unsafe", "\17", "\21")}; /* Java 8 */
    for (const struct variant *v = variants; v < variants + 2; v++) {
        const long unsafe = JVM(jni, FindClass, v->unsafe);
        const long one =
            unsafe ? JVM(jni, GetStaticFieldID, unsafe, "theUnsafe", v->descriptor) : 0;
        const long own = one ? JVM(jni, DefineClass, PROBE_CLASS, NULL, v->file, v->size) : 0;
        JVM(jni, ExceptionClear, NULL);
        if (!own)
            continue;
        JVM(jni, SetStaticObjectField, own,
            JVM(jni, GetStaticFieldID, own, "unsafe", v->descriptor),
            JVM(jni, GetStaticObjectField, unsafe, one));
        JVM(jni, SetStaticLongField, own, JVM(jni, GetStaticFieldID, own, "marks", "J"), marks);
        return true;
    }
    return false;
}

typedef void (*callback)(void);

/* Other agents must see a class as it is in its file: JaCoCo identifies it by a checksum. The JVM
 * calls environments that can retransform after all others, in the order of their creation. */
static bool transform_last(jvm_env jni)
{
    static const uint32_t capabilities[4] = {[CAN_RETRANSFORM / 32] = 1U << CAN_RETRANSFORM % 32};
    const callback callbacks[] = {[CLASS_FILE_LOAD_HOOK - VM_INIT] = (callback)on_class};
    jvm_env vm, last;
    if ((int)JVM(jni, GetJavaVM, &vm) != 0 || (int)JVM(vm, GetEnv, &last, JVMTI_VERSION_1) != 0)
        return false;
    JVM(last, AddCapabilities, capabilities);
    JVM(last, SetEventCallbacks, callbacks, sizeof callbacks);
    return (int)JVM(last, SetEventNotificationMode, 1, CLASS_FILE_LOAD_HOOK, NULL) == 0;
}

static void on_start(jvm_env self, jvm_env jni, long thread)
{
    static const char refusal[] = "this JVM has no stalls, failpoints or coverage; use OpenJDK";
    (void)thread;
    if (!define_probe_class(jni) || !transform_last(jni)) {
        (void)ask_supervisor(HOOK_WARN, (uintptr_t)refusal, strlen(refusal));
        return;
    }
    (void)ask_supervisor(HOOK_ATTACH, (uintptr_t)marks, (uintptr_t)&reached);
    JVM(self, SetEventNotificationMode, 1, NATIVE_METHOD_BIND, NULL);
}

EXPORTED int Agent_OnLoad(jvm_env vm, const char *options, void *reserved);
int Agent_OnLoad(jvm_env vm, const char *options, void *reserved)
{
    static const uint32_t capabilities[4] = {1U << CAN_GET_SOURCE_FILE | 1U << CAN_GET_LINES |
                                             1U << CAN_SEE_NATIVE_BINDS};
    const callback callbacks[] = {(callback)on_start,
                                  [NATIVE_METHOD_BIND - VM_INIT] = (callback)java_on_bind};
    (void)reserved;
    if (jvmti || (int)JVM(vm, GetEnv, &jvmti, JVMTI_VERSION_1) != 0)
        return 0; /* a program may have passed its own options on to a child */
    has_places = options && strchr(options, 'p');
    covers = options && strchr(options, 'c');
    JVM(jvmti, AddCapabilities, capabilities);
    JVM(jvmti, SetEventCallbacks, callbacks, sizeof callbacks);
    return (int)JVM(jvmti, SetEventNotificationMode, 1, VM_INIT, NULL);
}
