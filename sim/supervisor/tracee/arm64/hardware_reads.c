/* SPDX-License-Identifier: Apache-2.0 */
/* Emulates reads of the processor's counter and random numbers.
 *
 * Linux can trap the counter since 6.12, and the random numbers not at all. So where necessary,
 * such reads in files are rewritten to undefined instructions that keep their operands. */
#include "sim/supervisor/code/modules.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/symbols/elf_file.h"
#include "sim/supervisor/tracee/arm64/arm64_inside.h"

#include <sys/prctl.h>

#define MRS 0xd53b0000 /* without these bits, the instruction is a udf */
enum { CNTFRQ = 0xe000, CNTVCT = 0xe040, CNTVCTSS = 0xe0c0, RNDR = 0x2400, RNDRRS = 0x2420 };

struct hardware_read {
    const struct hardware_read *next;
    uint64_t offset; /* in the file */
};

struct scanned_file {
    const struct scanned_file *next;
    uint64_t version[5];
    const struct hardware_read *reads;
};

/* The register that an instruction reads, if it is one of those above; else 0. */
static uint32_t source_of(uint32_t code)
{
    const uint32_t s = code - DATA_REGISTER(code) - MRS;
    return s == CNTFRQ || s == CNTVCT || s == CNTVCTSS || s == RNDR || s == RNDRRS ? s : 0;
}

/* The counter runs at 1 GHz. */
bool sv_emulate_instruction(const struct sv_thread *t)
{
    struct user_regs_struct r = {0};
    GET_SET(t->real_id, NT_PRSTATUS, r);
    const uint32_t code = sv_instruction_at(t, r.pc);
    const uint32_t source = source_of(code >> 16 ? code : code | MRS);
    uint64_t value = SECOND;
    if (!source)
        return false;
    if (source == RNDR || source == RNDRRS) {
        sv_fill_random(t->node, &value, sizeof value);
        r.pstate &= ~PROGRAM_FLAGS; /* which means success */
    } else if (source != CNTFRQ) {
        sv.shared->now += READING_COST;
        value = sv_read_clock(t->node, CLOCK_MONOTONIC);
    }
    if (DATA_REGISTER(code) != SP_OR_ZERO)
        r.regs[DATA_REGISTER(code)] = value;
    r.pc += WORD_BYTES;
    PUT_SET(t->real_id, NT_PRSTATUS, r);
    return true;
}

bool sv_kernel_traps_counter(void)
{
    return prctl(PR_GET_TSC, &(int){0}) == 0;
}

/* By sections, because an executable segment also holds constants, which must not change. */
static const struct hardware_read *find_reads(const struct sv_elf *file)
{
    const struct hardware_read *reads = NULL;
    GElf_Shdr h;
    for (Elf_Scn *s = NULL; (s = elf_nextscn(file->elf, s)) && gelf_getshdr(s, &h);) {
        const uint8_t *code = sv_elf_bytes(file, h.sh_addr, h.sh_size);
        if (!code || !(h.sh_flags & SHF_EXECINSTR))
            continue;
        const uint8_t *end = code + h.sh_size;
        /* Search for the last byte of the instruction. */
        for (const uint8_t *at = code; (at = memchr(at, MRS >> 24, end - at));) {
            if ((++at - code) % WORD_BYTES != 0 || !source_of(word_at(at - WORD_BYTES)))
                continue;
            struct hardware_read *x = sv_keep(sizeof *x);
            *x = (struct hardware_read){reads, at - WORD_BYTES - file->data};
            reads = x;
        }
    }
    return reads;
}

static const struct hardware_read *reads_of(const char *path)
{
    static const struct scanned_file *files;
    struct sv_elf file;
    struct stat s;
    if (stat(path, &s) != 0)
        return NULL;
    struct scanned_file fresh = {
        files, {s.st_dev, s.st_ino, s.st_size, s.st_ctim.tv_sec, s.st_ctim.tv_nsec}};
    for (const struct scanned_file *f = files; f; f = f->next)
        if (memcmp(f->version, fresh.version, sizeof fresh.version) == 0)
            return f->reads;
    if (!sv_elf_open(&file, path))
        return NULL;
    fresh.reads = find_reads(&file);
    sv_elf_close(&file);
    files = memcpy(sv_keep(sizeof fresh), &fresh, sizeof fresh);
    return fresh.reads;
}

void sv_trap_hardware_reads(const struct sv_thread *t, const struct sv_mapping *m)
{
    if (sv_kernel_traps_counter() && !(getauxval(AT_HWCAP2) & HWCAP2_RNG))
        return;
    for (const struct hardware_read *x = reads_of(m->name); x; x = x->next) {
        const uint64_t at = m->start + x->offset - m->offset;
        if (x->offset >= m->offset && at < m->end)
            sv_write_code(t, at, &(uint32_t){sv_instruction_at(t, at) & ~MRS}, WORD_BYTES);
    }
}

/* Switching the trap is cheap here, so the supervisor needs none. */
void sv_tsc_trap(void) {}
void sv_tsc_untrap(void) {}
