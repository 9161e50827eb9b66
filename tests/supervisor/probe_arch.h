/* SPDX-License-Identifier: Apache-2.0 */
/* What the probes need from the processor. */
#ifndef MUSTER_TESTS_SUPERVISOR_PROBE_ARCH_H
#define MUSTER_TESTS_SUPERVISOR_PROBE_ARCH_H

#ifdef __x86_64__
#define PLATFORM     "x86_64"
#define RESERVED     0x700000000000 /* an address in the range that the supervisor reserves */
#define PAUSE()      __builtin_ia32_pause()
#define COUNTER()    __builtin_ia32_rdtsc()
#define COPY_FLAGS() __asm__ volatile("lea -128(%rsp), %rsp; pushfq; popfq; lea 128(%rsp), %rsp")
#define TRAP()       __asm__ volatile("int3")
#else
#define MRS(name) ({ unsigned long long n; __asm__ volatile("mrs %0," name : "=r"(n) :: "cc"); n; })

#define PLATFORM     "aarch64"
#define RESERVED     ((unsigned long)__builtin_frame_address(0) & 0xf00000000000)
#define PAUSE()      __asm__ volatile("nop") /* QEMU is very slow at yield */
#define COUNTER()    MRS("cntvct_el0")
#define COPY_FLAGS() __asm__ volatile("mrs x9, nzcv; msr nzcv, x9" : : : "x9")
#define TRAP()       raise(SIGTRAP) /* a handler would return to a brk, not behind it */
#define MAP_32BIT    0
#endif

#endif
