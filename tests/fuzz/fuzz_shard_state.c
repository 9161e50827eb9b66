/* SPDX-License-Identifier: Apache-2.0 */
/* A shard's state that parses is one that the merge can count. */
#include "sim/fuzz/matrix/matrix.h"
#include "sim/campaign/shard_checks.h"
#include "sim/campaign/shard_state.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* The input follows our own lines, so that it is about this scenario. */
static void add_checks(const uint8_t *data, size_t size)
{
    static const struct muster_property rule = {.name = "rule"};
    static struct muster_scenario s = {.name = "s", .entry_count = 2, .property_count = 1};
    static const struct muster_property_use use = {.property = &rule};
    struct muster_shard_checks sum = {.tally = calloc(1, muster_check_tally_size(&s))};
    char *text = NULL;
    size_t length;
    FILE *out = open_memstream(&text, &length);
    assert(out && sum.tally);
    s.properties = &use;
    sum.tally->scenario = &s;
    muster_shard_checks_write(out, &sum, 0);
    if (size > 0)
        (void)fwrite(data, 1, size, out);
    (void)fclose(out);
    muster_shard_checks_add(&sum, 0, text);
    assert(sum.sources > 0);
    free(text);
    free(sum.tally);
}

static char *write_cells(const struct muster_matrix *m)
{
    char *text = NULL;
    size_t length;
    FILE *out = open_memstream(&text, &length);
    assert(out);
    muster_matrix_write(out, m, 1);
    (void)fclose(out);
    return text;
}

/* Cells that were read survive being stored. */
static void add_cells(const uint8_t *data, size_t size)
{
    struct muster_matrix *m = calloc(2, sizeof *m);
    char *text = strndup(size > 0 ? (const char *)data : "", size);
    assert(m && text);
    muster_matrix_read(&m[0], text, 1);
    char *stored = write_cells(&m[0]);
    muster_matrix_read(&m[1], stored, 1);
    assert(m[1].cell_count == m[0].cell_count);
    assert(muster_matrix_total(&m[1]).inputs_left <= m[1].cell_count);
    free(stored);
    free(text);
    free(m);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct muster_shard_state s;
    add_checks(data, size);
    add_cells(data, size);
    if (!muster_shard_state_parse((const char *)data, size, &s))
        return 0;
    assert(s.shard >= 1 && s.shard <= s.shards && s.shards <= MUSTER_SHARDS_MAX);
    assert(s.finished <= 1 && s.exit_code <= UINT8_MAX);
    return 0;
}
