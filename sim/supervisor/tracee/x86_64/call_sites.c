/* SPDX-License-Identifier: Apache-2.0 */
/* Diverts system calls to the fast path. In `mov $NUMBER, %eax; syscall`, the mov is moved to a
 * stub, and replaced by a jump there. So are the instructions of some well-known wrappers. */
#include "sim/supervisor/tracee/x86_64/stubs.h"

#include <elf.h>

#define MOV_EAX    0xb8
#define REX_B      0x41 /* this prefix would make it a mov to %r8d */
#define MOVED_MAX  21
#define COPY_BYTES 3 /* of a mov between 64-bit registers */
#define COPIES_MAX 4

struct __attribute__((packed)) stub {
    uint8_t moved[MOVED_MAX];
    uint8_t mov_rcx[2];
    uint64_t syscall_address;
    uint8_t jmp_to_next_word[6];
    uint64_t entry;
};

#define CODE(bytes) bytes, sizeof(bytes) - 1
/* The last instructions before the call. Decoding backwards is ambiguous, so these are exact. */
static const struct wrapper {
    const char *code;
    size_t size;
    bool is_cancellable;
} wrappers[] = {
    {CODE("\x48\x89\xce\x48\x89\xdf")},       /* Go's Syscall6: mov %rcx, %rsi; mov %rbx, %rdi */
    {CODE("\x48\x8b\x44\x24\x08")},           /* Syscall before Go 1.19: mov 8(%rsp), %rax */
    {CODE("\x4c\x8b\x4c\x24\x08")},           /* glibc's syscall, static musl: mov 8(%rsp), %r9 */
    {CODE("\x8b\x7c\x24\x08\x31\xc0"), true}, /* glibc 2.36, with threads: read */
    {CODE("\xb8\x19\x01\0\0\x8b\x7c\x24\x04"), true}, /* and epoll_pwait */
    {CODE("\x48\x8b\x44\x24\x10"), true},             /* glibc 2.41: mov 16(%rsp), %rax */
    {CODE("\x48\x8b\x44\x24\x20"), true},             /* glibc 2.43: mov 32(%rsp), %rax */
    {CODE("\x4c\x89\x5c\x24\x08"), true}, /* both with threads, and musl: mov %r11, 8(%rsp) */
};

/* The instructions before `end` that a jump can replace; size 0: none. */
static struct wrapper replaceable(const uint8_t *end, int32_t number)
{
    for (const struct wrapper *w = wrappers; w < wrappers + COUNT(wrappers); w++)
        if (memcmp(end - w->size, w->code, w->size) == 0)
            return *w;
    const bool loads_number = end[-JUMP_BYTES - 1] != REX_B && end[-JUMP_BYTES] == MOV_EAX &&
                              memcmp(end - sizeof number, &number, sizeof number) == 0;
    return (struct wrapper){.size = loads_number ? JUMP_BYTES : 0};
}

/* A mov between registers that leaves the call's number alone. */
static bool copies_argument(const uint8_t *code)
{
    return (code[0] & 0xfa) == 0x48 && code[1] == 0x89 && code[2] >= 0xc0 &&
           ((code[0] & 1) || (code[2] & 7));
}

/* Also accepts copies of arguments after those instructions, as musl has them. They stay in place
 * too, so other code may jump to them. Inlined futex calls remain points where threads switch. */
static struct wrapper movable(const uint8_t *end, int32_t number)
{
    for (size_t copies = 0;; copies++, end -= COPY_BYTES) {
        struct wrapper w = replaceable(end, number);
        if (w.size) {
            w.size += copies * COPY_BYTES;
            w.is_cancellable |= copies > 0;
            return w;
        }
        if (copies == COPIES_MAX || number == SYS_futex || !copies_argument(end - COPY_BYTES))
            return w;
    }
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
    uint8_t code[MOVED_MAX + 1];
    const uint64_t syscall_address = sv_call_address(t);
    if (sv_try_peek(t, syscall_address - sizeof code, code, sizeof code) != sizeof code)
        return;
    const struct wrapper w = movable(code + sizeof code, (int32_t)t->call.number);
    const size_t size = w.size;
    assert(size <= MOVED_MAX);
    if (!size) {
        bypass_short_read(t);
        return;
    }
    struct stub stub = {
        .mov_rcx = {0x48, 0xb9},
        .syscall_address = syscall_address | (w.is_cancellable ? CANCELLABLE : 0),
        .jmp_to_next_word = {0xff, 0x25},
        .entry = IN_PROGRAM(sv.shared->vdso) + ((Elf64_Ehdr *)sv.shared->vdso)->e_entry,
    };
    memcpy(memset(stub.moved, NOP, sizeof stub.moved), code + sizeof code - size, size);
    sv_jump_to_stub(t, syscall_address - size, &stub, sizeof stub);
}
