/* SPDX-License-Identifier: Apache-2.0 */
/* See crash_site.h. */
#include "sim/os/crash_site.h"

#include "sim/os/external_tool.h"

#ifdef __GLIBC__

#include <execinfo.h>
#include <inttypes.h>
#include <link.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#define FRAMES_MAX  16
#define FAULT_FRAME 2 /* after the handler and the kernel's trampoline */
#define STACK_SIZE  (256 * 1024)

/* Turns an address into that in the executable's file, or 0 if it is in a library. */
static int find_in_executable(struct dl_phdr_info *object, size_t, void *cookie)
{
    uintptr_t *address = cookie;
    const uintptr_t linked = *address - object->dlpi_addr;
    *address = 0;
    for (size_t i = 0; i < object->dlpi_phnum; i++)
        if (object->dlpi_phdr[i].p_type == PT_LOAD &&
            linked - object->dlpi_phdr[i].p_vaddr < object->dlpi_phdr[i].p_memsz)
            *address = linked;
    return 1; /* the executable comes first */
}

static void print_site(uintptr_t address)
{
    struct muster_memory m = {0};
    const char *self = muster_tool_format(&m, "/proc/%d/exe", (int)getpid());
    const char *offset = muster_tool_format(&m, "%" PRIxPTR, address);
    const struct muster_tool_result found =
        muster_tool_run((const char *const[]){"addr2line", "-Cfse", self, offset, NULL}, &m);
    const char *line = strchr(found.output, '\n');
    const int name = line ? (int)(line - found.output) : 0;
    if (!found.has_succeeded || !line)
        dprintf(STDERR_FILENO, "install addr2line (binutils) to see where\n");
    else if (strchr(line, '?'))
        dprintf(STDERR_FILENO, "in %.*s; compile with -g to see the line\n", name, found.output);
    else
        dprintf(STDERR_FILENO, "in %.*s at %.*s\n", name, found.output,
                (int)strcspn(line + 1, " "), line + 1);
    muster_memory_free(&m);
}

/* Not async-signal-safe, but the process has one thread and is dying: a second fault ends it. */
static void on_fault(int number)
{
    void *frames[FRAMES_MAX];
    const int count = backtrace(frames, FRAMES_MAX);
    uintptr_t address = 0;
    for (int i = FAULT_FRAME; i < count && address == 0; i++) {
        address = (uintptr_t)frames[i] - (i > FAULT_FRAME ? 1 : 0); /* the call, not its return */
        (void)dl_iterate_phdr(find_in_executable, &address);
    }
    if (address != 0)
        print_site(address);
    (void)raise(number);
}

void muster_crash_site_watch(void)
{
    static const int faults[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP};
    static stack_t stack; /* its own, because the fault may be an overflow */
    const struct sigaction action = {.sa_handler = on_fault,
                                     .sa_flags = (int)(SA_ONSTACK | SA_RESETHAND)};
    struct sigaction before;
    if (stack.ss_sp || sigaction(SIGSEGV, NULL, &before) != 0 || before.sa_handler != SIG_DFL)
        return;
    stack = (stack_t){.ss_sp = muster_memory_need(STACK_SIZE), .ss_size = STACK_SIZE};
    (void)sigaltstack(&stack, NULL);
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
        (void)sigaction(faults[i], &action, NULL);
}

#else

void muster_crash_site_watch(void)
{
}

#endif
