/* SPDX-License-Identifier: Apache-2.0 */
/* Makes busy goroutines yield, as code_patches.c does for pthread_mutex_lock.
 *
 * Go preempts a goroutine after 10 ms, but computing takes no virtual time. So we count the
 * operations with which a loop usually checks whether to stop, and yield after a fixed number. */
#include "sim/supervisor/symbols/go_table.h"
#include "sim/supervisor/tracee/tracee.h"

static const char *const counted_functions[] = {
    "runtime.selectgo", "runtime.chanrecv", "runtime.chansend", "context.(*cancelCtx).Err",
    "runtime.freeSomeWbufs", /* with several Ps, the sweeper polls for the others */
    "runtime.releasep",      /* before Go 1.17, so does an idle thread for one that seeks work */
};

/* The runtime may have no stack to spare, the FIPS module checksums its own code, and a name
 * without a package is that of C code. */
static bool is_ordinary(const char *name)
{
    static const char *const special[] = {"runtime", "internal/runtime/", "crypto/internal/"};
    for (size_t i = 0; i < COUNT(special); i++)
        if (strncmp(name, special[i], strlen(special[i])) == 0)
            return false;
    return strchr(name, '.') != NULL;
}

static void patch_function(const struct sv_thread *t, const struct sv_mapping *m,
                           const struct sv_elf *file, struct sv_go_function f)
{
    const uint8_t *code = sv_elf_bytes(file, f.start, f.size);
    if (!code)
        return;
    const uint64_t offset = code - file->data, at = m->start + offset - m->offset;
    if (offset < m->offset || at + f.size > m->end)
        return;
    for (size_t i = 0; i < COUNT(counted_functions); i++)
        if (strcmp(f.name, counted_functions[i]) == 0)
            sv_count_go_calls(t, at, code, f.size);
    if (is_ordinary(f.name))
        sv_count_go_atomics(t, at, code, f.size);
}

void sv_patch_go(const struct sv_thread *t, const struct sv_mapping *m)
{
    struct sv_elf file;
    struct sv_go_table go;
    sv_require(sv_elf_open(&file, m->name) ? 0 : -1, m->name);
    if (sv_go_open(&go, &file))
        for (uint32_t i = 0; i < go.count; i++)
            patch_function(t, m, &file, sv_go_function(&go, i));
    sv_elf_close(&file);
}
