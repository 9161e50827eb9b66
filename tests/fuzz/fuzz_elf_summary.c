/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as an executable or library that a program maps, a symbol or an instruction. */
#include "sim/supervisor/symbols/code_map.h"
#include "sim/supervisor/symbols/code_names.h"
#include "sim/supervisor/symbols/decoder.h"
#include "sim/supervisor/symbols/frame_rules.h"
#include "sim/supervisor/tracee/elf_summary.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static void check_map(const struct sv_elf *file)
{
    const struct sv_code_map m = sv_code_map_build(file, &(struct sv_elf){0}, false);
    for (uint32_t i = 0; i < m.count->points; i++) {
        const struct sv_code_point *p = &m.points[i];
        assert(i == 0 || p[-1].address <= p->address);
        assert(p->scope < m.count->scopes && p->file < m.count->text);
        assert(!p->flags || sv_elf_bytes(file, p->address, 1));
        assert(!(p->flags & POINT_PLACE) || sv_code_user_frame(&m, i).scope);
        if (p->flags & POINT_ENTRY)
            assert(sv_frame_rule_at(file, p->address).cfa.base < FRAME_BASES);
    }
    sv_code_map_release(&m);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char name[SV_NAME_BYTES];
    uint8_t *copy = calloc(1, size + 1);
    struct sv_elf file;
    assert(copy);
    memcpy(copy, data, size);
    assert(sv_decode(data, size).size <= size);
    sv_name_of_symbol((char *)copy, name);
    assert(!strpbrk(name, "< "));
    sv_name_of_go((char *)copy, name);
    assert(!strpbrk(name, "< "));
    if (sv_elf_open_memory(&file, copy, size)) {
        const struct sv_elf_summary elf = sv_elf_summarize(&file);
        assert(elf.mutex_lock <= size && elf.random_device <= size);
        check_map(&file);
    }
    sv_elf_close(&file);
    free(copy);
    return 0;
}
