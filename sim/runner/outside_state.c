/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the static variables and the heap of the C library before and after a run: see
 * outside_state.h. */
#include "sim/runner/experiment.h"
#include "sim/runner/outside_state.h"
#include "wrap/wrap.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#ifdef __GLIBC__
#include <link.h>
#include <malloc.h>

#define SECTIONS_MAX 64
#define NAMED_MAX    3  /* variables that a warning names */
#define SECONDS_MAX  10 /* of processor time for the run */

/* ---- static variables ---- */

/* A section .data or .bss of the program, or of a shared library. */
struct section {
    const char *object;      /* name of the file */
    const ElfW(Ehdr) * file; /* mapped */
    uintptr_t base;          /* added to the addresses in the file */
    uintptr_t address, size; /* in the file */
    uint8_t *copy;           /* of its bytes before the run */
};

struct sections {
    struct section at[SECTIONS_MAX];
    uint32_t count;
};

static const ElfW(Shdr) * headers_of(const ElfW(Ehdr) * file)
{
    return (const void *)((const char *)file + file->e_shoff);
}

static const void *contents_of(const ElfW(Ehdr) * file, size_t section)
{
    return (const char *)file + headers_of(file)[section].sh_offset;
}

/* Map a file that the dynamic linker has loaded. Null if it has no table of sections. */
static const ElfW(Ehdr) * map_object(const char *path)
{
    struct stat st = {0};
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return NULL;
    const bool readable = fstat(fd, &st) == 0 && (size_t)st.st_size > sizeof(ElfW(Ehdr));
    const ElfW(Ehdr) *file =
        readable ? mmap(NULL, (size_t)st.st_size, PROT_READ, MAP_PRIVATE, fd, 0) : MAP_FAILED;
    close(fd);
    return file != MAP_FAILED && file->e_shstrndx < file->e_shnum ? file : NULL;
}

/* The runtimes keep books of their own, such as those of malloc. */
static bool is_runtime(const char *name)
{
    static const char *const runtimes[] = {"libc.",     "libm.",  "ld-",     "linux-",   "libgcc",
                                           "libstdc++", "libc++", "libasan", "libubsan", NULL};
    for (const char *const *one = runtimes; *one; one++)
        if (strncmp(name, *one, strlen(*one)) == 0)
            return true;
    return false;
}

/* A sanitizer must not see these reads, which cross the bounds of variables. */
__attribute__((no_sanitize("address"))) static uint8_t byte_of(const struct section *s,
                                                               uintptr_t offset)
{
    return *(const volatile uint8_t *)(s->base + s->address + offset);
}

static int add_object(struct dl_phdr_info *info, size_t, void *cookie)
{
    struct sections *all = cookie;
    const char *name = info->dlpi_name[0] ? basename(info->dlpi_name) : "the program";
    const ElfW(Ehdr) *file =
        is_runtime(name) ? NULL
                         : map_object(info->dlpi_name[0] ? info->dlpi_name : "/proc/self/exe");
    for (size_t i = 0; file && i < file->e_shnum && all->count < SECTIONS_MAX; i++) {
        const ElfW(Shdr) *h = &headers_of(file)[i];
        const char *section = (const char *)contents_of(file, file->e_shstrndx) + h->sh_name;
        if (strcmp(section, ".data") != 0 && strcmp(section, ".bss") != 0)
            continue;
        struct section *s = &all->at[all->count];
        *s = (struct section){name, file, info->dlpi_addr, h->sh_addr, h->sh_size, NULL};
        s->copy = malloc(s->size);
        for (uintptr_t k = 0; s->copy && k < s->size; k++)
            s->copy[k] = byte_of(s, k);
        all->count += s->copy != NULL;
    }
    return 0;
}

/* The variable at an offset of a section. Null if the file has no symbol for it. *ret_end: the
 * offset after it; of one without a symbol, the end of the section. */
static const char *variable_at(const struct section *s, uintptr_t offset, uintptr_t *ret_end)
{
    *ret_end = s->size;
    for (size_t i = 0; i < s->file->e_shnum; i++) {
        const ElfW(Shdr) *h = &headers_of(s->file)[i];
        if (h->sh_type != SHT_SYMTAB && h->sh_type != SHT_DYNSYM)
            continue;
        const ElfW(Sym) *symbol = contents_of(s->file, i);
        for (size_t left = h->sh_size / sizeof *symbol; left > 0; left--, symbol++) {
            if (ELF64_ST_TYPE(symbol->st_info) != STT_OBJECT ||
                s->address + offset - symbol->st_value >= symbol->st_size)
                continue;
            *ret_end = symbol->st_value + symbol->st_size - s->address;
            return (const char *)contents_of(s->file, h->sh_link) + symbol->st_name;
        }
    }
    return NULL;
}

/* Such as a counter for coverage. Libraries put two underscores only inside a name: uv__count. */
static bool is_compilers(const char *name)
{
    return strncmp(name, "__", 2) == 0 || strstr(name, ".__") || strstr(name, ".L__");
}

/* Add the variables of a section that have changed, and count them. */
static void add_changes(struct muster_text *t, const struct section *s, uint32_t *count)
{
    for (uintptr_t offset = 0; offset < s->size;) {
        if (s->copy[offset] == byte_of(s, offset)) {
            offset++;
            continue;
        }
        const char *name = variable_at(s, offset, &offset);
        if ((name && is_compilers(name)) || ++*count > NAMED_MAX)
            continue;
        char words[80];
        if (name) /* gcc numbers the variables inside of functions: calls.0 */
            snprintf(words, sizeof words, "'%.*s'", (int)strnlen(name, strcspn(name, ".")), name);
        else
            snprintf(words, sizeof words, "one without a symbol in %s", s->object);
        muster_text_add(t, *count > 1 ? ", " : "");
        muster_text_add(t, words);
    }
}

static void describe_statics(const struct sections *all, const char *process, char *text)
{
    char room[NAMED_MAX * 82], more[32] = "";
    struct muster_text names = muster_text_in(room, sizeof room);
    uint32_t count = 0;
    for (uint32_t i = 0; i < all->count; i++)
        add_changes(&names, &all->at[i], &count);
    if (count > NAMED_MAX)
        snprintf(more, sizeof more, " and %u more", (unsigned)(count - NAMED_MAX));
    if (count > 0)
        snprintf(text, MUSTER_OUTSIDE_TEXT_SIZE,
                 "%.24s changes static variables, which all members share and no crash resets: "
                 "%.200s%s; move them into the member's state, or set them once in main",
                 process, room, more);
}

/* ---- the heap ---- */

/* glibc counts the freed blocks in its cache as in use, up to 7 of each of 64 sizes. Fill the cache
 * first, so that it counts the same every time. */
static size_t bytes_allocated(void)
{
    for (size_t size = 24; size <= 1032; size += 16) {
        void *volatile block[16];
        for (size_t i = 0; i < 16; i++)
            block[i] = malloc(size);
        for (size_t i = 0; i < 16; i++)
            free(block[i]);
    }
    const struct mallinfo2 info = mallinfo2();
    return info.uordblks + info.hblkhd;
}

/* ---- the run ---- */

static void look(void *data, struct muster_run_order *order, struct muster_run_result *)
{
    const struct muster_scenario *s = order->scenario;
    struct muster_outside_state *found = data;
    struct sections all = {.count = 0};
    dup2(STDERR_FILENO, STDOUT_FILENO);     /* the real runs print what the library has to say */
    (void)setvbuf(stdout, NULL, _IONBF, 0); /* else the first printf allocates a buffer */
    setrlimit(RLIMIT_CPU, &(struct rlimit){SECONDS_MAX, SECONDS_MAX});
    dl_iterate_phdr(add_object, &all);
    const size_t before = bytes_allocated();
    (void)muster_run_execute(order, NULL);
    const size_t after = bytes_allocated();
    describe_statics(&all, s->process->name, found->statics);
    if (after > before)
        snprintf(found->heap, sizeof found->heap,
                 "%.24s keeps about %zu bytes from malloc, which no crash frees and no replay can "
                 "restore; let it allocate with muster_wrap_malloc",
                 s->process->name, after - before);
}

void muster_outside_state_find(const struct muster_scenario *s, struct muster_outside_state *ret)
{
    *ret = (struct muster_outside_state){.heap = ""};
    const struct muster_experiment e = {s, s->seed_first, .is_quiet = true,
                                        .observer = {NULL, ret, sizeof *ret, look}};
    if (muster_process_is_wrapped(s->process))
        (void)muster_experiment_run(&e, NULL);
}

#else

void muster_outside_state_find(const struct muster_scenario *, struct muster_outside_state *ret)
{
    *ret = (struct muster_outside_state){.heap = ""};
}

#endif
