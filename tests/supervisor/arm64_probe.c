/* SPDX-License-Identifier: Apache-2.0 */
/* Prints what could differ between runs on arm64: arm64_probe NAME. Build it without atomic
 * instructions, so that it uses exclusive loads and stores. */
#include <assert.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tests/supervisor/probe_arch.h"

#define SHOW(value) dprintf(1, "%lld\n", (long long)(value))

static atomic_long word = 1;

static void values(void)
{
    long pointer;
    __asm__ volatile(".rept 99; mrs xzr, cntvct_el0; .endr");
    __asm__ volatile("mov x17, 4096; pacia1716; mov %0, x17" : "=r"(pointer) : : "x17");
    const long before = COUNTER();
    SHOW(COUNTER() - before), SHOW(MRS("cntfrq_el0")), SHOW(pointer);
    SHOW(getauxval(AT_HWCAP) & (HWCAP_CPUID | HWCAP_SVE | HWCAP_PACA));
}

static void random_number(void)
{
    SHOW(MRS("s3_3_c2_c4_0"));
}

static void generated(void)
{
    static const unsigned code[] = {0xd53be040, 0xd65f03c0}; /* mrs x0, cntvct_el0; ret */
    char *at = mmap(NULL, 8, PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    __builtin___clear_cache(memcpy(at, code, sizeof code), at + sizeof code);
    SHOW(((long (*)(void))at)());
}

/* It makes progress, so it must not be preempted. */
static void increments(void)
{
    const long before = COUNTER();
    while (word++ < 1000000)
        continue;
    SHOW(COUNTER() - before), SHOW(word);
}

static void *unlock(void *delay)
{
    usleep((long)delay);
    word = 0;
    return NULL;
}

static void spin_lock(void)
{
    pthread_create(&(pthread_t){0}, NULL, unlock, (void *)1000);
    while (atomic_exchange(&word, 1))
        continue;
    SHOW(COUNTER());
}

#define SCRATCH "1, 2, 3, 4, 5, 6, 7, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 30"

/* getpid changes only x0, whether the fast path answers or declines. */
static void registers(void)
{
    for (int i = 0; i < 1000; i++)
        __asm__ volatile(".irp n," SCRATCH "; mov x\\n, \\n; .endr; cmp x1, x1; mov x8, 172; svc 0;"
                         ".irp n," SCRATCH "; ccmp x\\n, \\n, 0, eq; .endr; b.eq 1f; udf 0; 1:"
                         :
                         :
                         : "x0", "x1", "x2", "x3", "x4", "x5", "x6", "x7", "x8", "x9", "x10", "x11",
                           "x12", "x13", "x14", "x15", "x16", "x17", "x18", "x30", "cc");
}

/* The constant among the code looks like a store, so it would get a breakpoint. */
static void literal(void)
{
    for (long i = 1, value; i < 200; i++) {
        __asm__ volatile("ldr %w0, 1f; b 2f; 1: .word 0xf9000020; 2:" : "=r"(value));
        assert(value == 0xf9000020 && word++ == i);
    }
    puts("began"), fflush(stdout), pause();
}

/* Spins across a snapshot, with a predicate register that only SVE has. */
static void scalable(void)
{
    long lanes;
    pthread_create(&(pthread_t){0}, NULL, unlock, (void *)20000);
    __asm__ volatile(".arch_extension sve; ptrue p5.b, vl7; 1: ldr %0, [%1]; cbnz %0, 1b;"
                     "cntp %0, p5, p5.b"
                     : "=&r"(lanes)
                     : "r"(&word));
    assert(lanes == 7);
    pause();
}

#define PROBE(name) (strcmp(argv[argc - 1], #name) == 0 && (name(), 1))

int main(int argc, char **argv)
{
    assert(PROBE(values) || PROBE(random_number) || PROBE(generated) || PROBE(increments) ||
           PROBE(spin_lock) || PROBE(registers) || PROBE(literal) || PROBE(scalable));
    return 0;
}
