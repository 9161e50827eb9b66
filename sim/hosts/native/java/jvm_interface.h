/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of JNI and JVMTI that the agent uses. Their specifications fix these numbers, so muster
 * builds without a JDK. All arguments are integers or pointers, and references are `long`.
 *
 * jvm_interface.h, java_agent.c and java_stacks.c are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_JAVA_JVM_INTERFACE_H
#define MUSTER_SIM_HOSTS_NATIVE_JAVA_JVM_INTERFACE_H

#include "sim/supervisor/hook_protocol.h"

#include <stdbool.h>
#include <sys/prctl.h>

typedef long (*const *const *jvm_env)(const void *self, ...);
#define JVM(env, function, ...) (*(env))[function](env, __VA_ARGS__)
#define EXPORTED                __attribute__((visibility("default")))

enum { GetEnv = 6, JVMTI_VERSION_1 = 0x30010000 };
enum jni_function {
    DefineClass = 5, FindClass, ExceptionClear = 17, DeleteLocalRef = 23, GetObjectClass = 31,
    GetFieldID = 94, GetObjectField, GetStaticFieldID = 144, GetStaticObjectField,
    SetStaticObjectField = 154, SetStaticLongField = 160, GetStringUTFChars = 169,
    ReleaseStringUTFChars, GetJavaVM = 219,
};
enum jvmti_function {
    SetEventNotificationMode = 1, Allocate = 45, Deallocate, GetClassSignature,
    GetSourceFileName = 49, GetMethodName = 63, GetMethodDeclaringClass, GetLineNumberTable = 69,
    GetStackTrace = 103, SetEventCallbacks = 121, AddCapabilities = 141,
};
enum jvmti_event { VM_INIT = 50, CLASS_FILE_LOAD_HOOK = 54, NATIVE_METHOD_BIND = 67 };
enum jvmti_capability {
    CAN_GET_SOURCE_FILE = 11, CAN_GET_LINES, CAN_SEE_NATIVE_BINDS = 30, CAN_RETRANSFORM = 37,
};

extern jvm_env jvmti;

/* Returns the delay in µs. Outside muster, the kernel refuses the call, and there is none. */
static inline long ask_supervisor(enum hook_request request, uintptr_t first, uintptr_t second)
{
    const int result = prctl(HOOK_OPTION, (unsigned long)request, first, second, 0UL);
    return result > 0 ? result >> HOOK_DELAY_SHIFT : 0;
}

/* ---- java_stacks.c ---- */

/* Whether a class, named with slashes, is of a language's runtime or of a test runner. */
bool java_is_runtime(const char *name);
/* Send the current thread's stack. */
void java_send_stack(jvm_env jni);
/* For NATIVE_METHOD_BIND: has the JDK's file operations send their stacks. */
void java_on_bind(jvm_env self, jvm_env jni, long thread, long method, void *address,
                  void **ret_address);

#endif
