/* SPDX-License-Identifier: Apache-2.0 */
/* Diverts system calls to the fast path. In `mov $NUMBER, %eax; syscall`, the mov is moved to a
 * stub, and replaced by a jump there. So are the instructions of some well-known wrappers. */
#include "sim/supervisor/tracee/x86_64/stubs.h"

#include <elf.h>

#define MOV_EAX   0xb8
#define REX_B     0x41 /* this prefix would make it a mov to %r8d */
#define MOVED_MAX 9

struct __attribute__((packed)) stub {
    uint8_t moved[MOVED_MAX];
    uint8_t mov_rcx[2];
    uint64_t syscall_address;
    uint8_t jmp_to_next_word[6];
    uint64_t entry;
};

/* How many bytes before the syscall instruction at `end` can be moved; 0: none. */
static size_t movable_size(const uint8_t *end, int32_t number)
{
    static const char wrappers[][MOVED_MAX + 1] = {
        "\x48\x89\xce\x48\x89\xdf", /* Go's Syscall6: mov %rcx, %rsi; mov %rbx, %rdi */
        "\x48\x8b\x44\x24\x08",     /* Syscall before Go 1.19: mov 8(%rsp), %rax */
        "\x4c\x8b\x4c\x24\x08",     /* glibc's syscall: mov 8(%rsp), %r9 */
    };
    if (end[-JUMP_BYTES - 1] != REX_B && end[-JUMP_BYTES] == MOV_EAX &&
        memcmp(end - sizeof number, &number, sizeof number) == 0)
        return JUMP_BYTES;
    for (size_t i = 0; i < COUNT(wrappers); i++)
        if (memcmp(end - strlen(wrappers[i]), wrappers[i], strlen(wrappers[i])) == 0)
            return strlen(wrappers[i]);
    return 0;
}

/* The same for glibc's read and epoll_pwait in a process with threads. */
static size_t cancellable_size(const uint8_t *end)
{
    static const uint8_t reads[] = {0x8b, 0x7c, 0x24, 8, 0x31, 0xc0}; /* load %edi; clear %eax */
    static const uint8_t polls[] = {MOV_EAX, 0x19, 1, 0, 0, 0x8b, 0x7c, 0x24, 4};
    if (memcmp(end - sizeof reads, reads, sizeof reads) == 0)
        return sizeof reads;
    return memcmp(end - sizeof polls, polls, sizeof polls) == 0 ? sizeof polls : 0;
}

/* glibc's read has a shortcut for processes without threads, with no space for a jump. */
static void bypass_short_read(const struct sv_thread *t)
{
    /* After cmpb $0, __libc_single_threaded(%rip): je; xor %eax, %eax; syscall; cmp $-4096, %rax */
    static const uint8_t rest[] = {0, 0x74, 0x17, 0x31, 0xc0, 0x0f, 0x05, 0x48, 0x3d, 0, 0xf0};
    uint8_t code[6 + sizeof rest];
    const uint64_t branch = sv_call_address(t) - 4;
    if (sv_try_peek(t, branch - 7, code, sizeof code) == sizeof code && code[0] == 0x80 &&
        code[1] == 0x3d && memcmp(code + 6, rest, sizeof rest) == 0)
        sv_write_code(t, branch, "\xeb", 1); /* jmp */
}

void sv_divert_call(const struct sv_thread *t)
{
    uint8_t code[MOVED_MAX];
    const uint64_t syscall_address = sv_call_address(t);
    if (sv_try_peek(t, syscall_address - sizeof code, code, sizeof code) != sizeof code)
        return;
    const size_t cancellable = cancellable_size(code + sizeof code);
    const size_t size = MAX(cancellable, movable_size(code + sizeof code, (int32_t)t->call.number));
    if (!size) {
        bypass_short_read(t);
        return;
    }
    struct stub stub = {
        .mov_rcx = {0x48, 0xb9},
        .syscall_address = syscall_address | (cancellable ? ONLY_DEFERRED : 0),
        .jmp_to_next_word = {0xff, 0x25},
        .entry = IN_PROGRAM(sv.shared->vdso) + ((Elf64_Ehdr *)sv.shared->vdso)->e_entry,
    };
    memcpy(memset(stub.moved, NOP, sizeof stub.moved), code + sizeof code - size, size);
    sv_jump_to_stub(t, syscall_address - size, &stub, sizeof stub);
}
