/* SPDX-License-Identifier: Apache-2.0 */
/* What the port needs from the kernel, and the processor that programs see. See arch.h. */
#include "sim/supervisor/tracee/arm64/arm64_inside.h"

#include <sys/prctl.h>

#define ADDRESS_BITS_MIN 47
#define PAC_ENABLED_KEYS 0x40a /* NT_ARM_PAC_ENABLED_KEYS and AT_HWCAP3, which old headers lack */
#define THIRD_HWCAP      29

/* Only features that compute: none that has keys, reads a clock or random numbers, names the
 * processor, or has registers of varying size. Later additions are hidden as well. */
#define SHOWN_HWCAP (UINT32_MAX & ~(HWCAP_CPUID | HWCAP_SVE | HWCAP_PACA | HWCAP_PACG))
#define SHOWN_HWCAP2 (HWCAP2_DCPODP | HWCAP2_FLAGM2 | HWCAP2_FRINT | HWCAP2_I8MM | HWCAP2_BF16)

/* The kernel puts this string at the end of the stack, near the end of the address space. */
unsigned sv_address_bits(void)
{
    return 64 - __builtin_clzl(getauxval(AT_EXECFN));
}

void sv_check_kernel(void)
{
    if (sv_address_bits() < ADDRESS_BITS_MIN)
        sv_fail(NULL, sv_format("this kernel has %u-bit addresses, and virtual time needs %d or "
                                "more; use one with CONFIG_ARM64_VA_BITS=48 and no user-mode "
                                "emulation, or 'time: real'",
                                sv_address_bits(), ADDRESS_BITS_MIN));
    if (!sv_kernel_traps_counter())
        sv_warn(NULL, "this kernel cannot trap the processor's counter, so runs of one seed may "
                      "differ if generated code reads it; use Linux 6.12 or later");
}

static void hide_features(const struct sv_thread *t)
{
    uint64_t at = t->process->auxiliary_vector;
    for (Elf64_auxv_t x; PEEK(t, at, x), x.a_type != AT_NULL; at += sizeof x) {
        if (x.a_type == AT_HWCAP)
            x.a_un.a_val &= SHOWN_HWCAP;
        else if (x.a_type == AT_HWCAP2)
            x.a_un.a_val &= SHOWN_HWCAP2;
        else if (x.a_type == THIRD_HWCAP)
            x.a_un.a_val = 0;
        else
            continue;
        POKE(t, at, x);
    }
}

/* execve has generated new keys for pointer authentication, and has ended the counter's trap. */
void sv_prepare_processor(struct sv_thread *t)
{
    const uint64_t entry = PC_OF(t->regs), no_keys = 0;
    if ((getauxval(AT_HWCAP) & HWCAP_PACA) && PUT_SET(t->real_id, PAC_ENABLED_KEYS, no_keys) != 0)
        sv_fail(t, "this kernel cannot disable pointer authentication, whose keys are random; use "
                   "Linux 5.13 or later, or 'time: real'");
    PC_OF(t->regs) = AFTER_GATE;
    KERNEL(t, prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
    PC_OF(t->regs) = entry;
    hide_features(t);
}
