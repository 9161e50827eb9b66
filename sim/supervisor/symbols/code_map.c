/* SPDX-License-Identifier: Apache-2.0 */
/* Looks up addresses in a code map, and keeps maps in files. */
#include "sim/supervisor/symbols/code_map.h"

#include "sim/supervisor/supervisor_state.h"
#include "sim/supervisor/symbols/elf_file.h"

#include <dirent.h>
#include <sys/mman.h>
#include <time.h>

#define CACHED_POINTS_MIN 2000 /* a smaller map is quick to build */
#define CACHE_SECONDS     (7 * 24 * 3600L)

uint32_t sv_code_point_from(const struct sv_code_map *m, uint64_t address)
{
    uint32_t low = 0, high = m->count->points;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (m->points[middle].address < address)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static struct sv_code_frame frame_of(const struct sv_code_point *p)
{
    return (struct sv_code_frame){p->scope, p->file, p->line};
}

struct sv_code_frame sv_code_frame_at(const struct sv_code_map *m, uint64_t address)
{
    const uint32_t next = sv_code_point_from(m, address + 1);
    if (next == 0)
        return (struct sv_code_frame){0};
    return frame_of(&m->points[next - 1]);
}

struct sv_code_frame sv_code_caller(const struct sv_code_map *m, struct sv_code_frame frame)
{
    const struct sv_code_scope *s = &m->scopes[frame.scope];
    return (struct sv_code_frame){s->parent, s->file, s->line};
}

struct sv_code_frame sv_code_user_frame(const struct sv_code_map *m, uint32_t point)
{
    struct sv_code_frame frame = frame_of(&m->points[point]);
    while (frame.scope && !sv_code_function(m, frame.scope)->is_user)
        frame = sv_code_caller(m, frame);
    return frame;
}

/* ---- Files ---- */

void sv_code_map_lay_out(struct sv_code_map *m)
{
    m->functions = (const void *)(m->count + 1);
    m->scopes = (const void *)(m->functions + m->count->functions);
    m->points = (const void *)(m->scopes + m->count->scopes);
    m->places = (const void *)(m->points + m->count->points);
    m->text = (const char *)(m->places + m->count->places);
    m->size = m->text + m->count->text - (const char *)m->count;
}

bool sv_code_map_load(struct sv_code_map *m, const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    const size_t size = lseek(fd, 0, SEEK_END);
    void *block = mmap(NULL, size, PROT_READ, MAP_SHARED, fd, 0);
    close(fd);
    if (block == MAP_FAILED)
        return false;
    m->count = block;
    m->is_mapped = true;
    sv_code_map_lay_out(m);
    if (m->count->format == SV_CODE_FORMAT && m->size == size)
        return true;
    munmap(block, size);
    return false;
}

void sv_code_map_release(const struct sv_code_map *m)
{
    if (m->is_mapped)
        munmap((void *)m->count, m->size);
    else
        free((void *)m->count);
}

bool sv_code_map_save(const struct sv_code_map *m, const char *path)
{
    char *temporary = sv_format("%s.XXXXXX", path);
    const int fd = mkostemp(temporary, O_CLOEXEC);
    if (fd < 0)
        return false;
    const bool is_whole = write(fd, m->count, m->size) == (ssize_t)m->size;
    if (close(fd) == 0 && is_whole && rename(temporary, path) == 0)
        return true;
    unlink(temporary);
    return false;
}

/* Scratch memory; null: there is no cache. */
static char *cache_directory(void)
{
    const char *base = getenv("XDG_CACHE_HOME"), *home = getenv("HOME");
    if (base && base[0] == '/')
        return sv_format("%s/muster/symbols/", base);
    return home && home[0] == '/' ? sv_format("%s/.cache/muster/symbols/", home) : NULL;
}

/* Every build of a program adds a map, so old ones are removed. */
static void prepare_cache(char *directory)
{
    for (char *slash = directory; (slash = strchr(slash + 1, '/')); *slash = '/') {
        *slash = 0;
        (void)mkdir(directory, 0700);
    }
    DIR *list = opendir(directory);
    struct stat s;
    if (!list)
        return;
    for (const struct dirent *e; (e = readdir(list));)
        if (fstatat(dirfd(list), e->d_name, &s, 0) == 0 && s.st_mtime < time(NULL) - CACHE_SECONDS)
            (void)unlinkat(dirfd(list), e->d_name, 0);
    closedir(list);
}

struct sv_code_map sv_code_map_of(const char *path, bool is_runtime)
{
    struct sv_elf file, debug = {0};
    struct sv_code_map m, saved;
    char *directory = cache_directory();
    const char *cached = NULL;
    if (sv_elf_open(&file, path) && !is_runtime)
        (void)sv_elf_open_debug(&debug, &file, path);
    if (file.elf && directory)
        cached = sv_format("%s%016lx-%d", directory, sv_elf_key(&file) + debug.size + is_runtime,
                           SV_CODE_FORMAT);
    if (!cached || !sv_code_map_load(&m, cached)) {
        m = sv_code_map_build(&file, &debug, is_runtime);
        if (cached && m.count->points >= CACHED_POINTS_MIN) {
            prepare_cache(directory);
            if (sv_code_map_save(&m, cached) && sv_code_map_load(&saved, cached)) {
                sv_code_map_release(&m); /* workers share the file's pages */
                m = saved;
            }
        }
    }
    sv_elf_close(&debug);
    sv_elf_close(&file);
    return m;
}
