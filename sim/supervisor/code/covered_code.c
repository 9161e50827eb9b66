/* SPDX-License-Identifier: Apache-2.0 */
/* See covered_code.h. */
#include "sim/supervisor/code/covered_code.h"

#include "sim/supervisor/code/modules.h"

#include <sys/mman.h>

#define MANY_POINTS 100

static const char *results;
static uint8_t phase;
static uint64_t *points_reached; /* without a fault, by all processes; may be null */

void muster_supervisor_cover(const char *directory, bool is_after_fault)
{
    results = directory;
    phase = is_after_fault ? REACHED_AFTER_FAULT : REACHED_WITHOUT_FAULT;
}

uint8_t sv_coverage_phase(void)
{
    return phase;
}

const char *sv_coverage_path(const char *name)
{
    return sv_format("%s/%s", results, name);
}

void *sv_coverage_share(const char *name, size_t size)
{
    const char *path = sv_coverage_path(name);
    const int fd = (int)sv_require(open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600), path);
    errno = posix_fallocate(fd, 0, (off_t)size);
    void *at = errno ? MAP_FAILED : mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    close(fd);
    sv_require(at == MAP_FAILED ? -1 : 0, path);
    return at;
}

const uint8_t *sv_coverage_of(struct sv_binary *b)
{
    if (b->hits || !phase || !(b->map.count->has_lines || b->map.count->places))
        return b->hits;
    const char *stem = sv_format("%016lx-%.200s", b->key, b->name);
    const char *map = sv_coverage_path(sv_format("%s.map", stem));
    if (!points_reached)
        points_reached = sv_coverage_share("count", sizeof *points_reached);
    b->hits = sv_coverage_share(sv_format("%s.hits", stem), b->map.count->points);
    if (access(map, F_OK) != 0)
        sv_require(sv_code_map_save(&b->map, map) ? 0 : -1, map);
    return b->hits;
}

bool sv_coverage_count(const struct sv_binary *b, uint32_t point)
{
    if (!b->hits || (b->hits[point] & (phase | REACHED_WITHOUT_FAULT)))
        return false;
    __atomic_fetch_or(&b->hits[point], phase, __ATOMIC_RELAXED);
    __atomic_fetch_add(points_reached, phase == REACHED_WITHOUT_FAULT, __ATOMIC_RELAXED);
    return true;
}

bool sv_coverage_has_grown(void)
{
    static uint64_t seen;
    if (!points_reached || *points_reached < seen + MANY_POINTS)
        return false;
    seen = *points_reached;
    return true;
}
