/* SPDX-License-Identifier: Apache-2.0 */
/* Whatever a jar holds, each line of its class list is one name, which the JVM can parse. */
#include "sim/hosts/native/class_archive/class_list.h"
#include "sim/hosts/native/class_archive/jar_file.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct muster_bytes jar = {data, size};
    struct muster_memory m = {0};
    struct jar_reader r;
    char *list;
    if (!jar_open(&r, jar))
        return 0;
    FILE *out = open_memstream(&list, &size);
    assert(out);
    const size_t count = class_list_write(out, &jar, 1, jar_attribute(r, "Main-Class", &m));
    (void)fclose(out);
    assert(strlen(list) == size && size >= 2 * count && !strpbrk(list, " @#\r"));
    free(list);
    muster_memory_free(&m);
    return 0;
}
