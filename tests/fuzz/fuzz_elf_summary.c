/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as an executable or library that a program maps. */
#include "sim/supervisor/tracee/elf_summary.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sv_elf_summary elf = sv_elf_parse(data, size);
    assert(elf.mutex_lock <= size && elf.random_device <= size);
    for (uint64_t i = 0; i < elf.go.count; i++) {
        const struct sv_function f = sv_go_function(data, size, &elf.go, i);
        assert(strlen(f.name) < size && f.offset <= size && f.size <= size - f.offset);
    }
    return 0;
}
