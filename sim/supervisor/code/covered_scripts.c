/* SPDX-License-Identifier: Apache-2.0 */
/* See covered_scripts.h. */
#include "sim/supervisor/code/covered_scripts.h"

#include "sim/supervisor/code/covered_code.h"
#include "sim/supervisor/fs/mounts.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <elf.h>

#define REPORT_BYTES_MAX (64 << 20)
#define VARIABLE_MAX     (128 << 10) /* as in Linux */
#define AUXILIARY_MAX    64
#define SEEN_SLOTS       (1 << 20)
#define PROBES           16

/* ---- Loading a hook ---- */

/* The start of a new stack: argc, and the arrays of arguments, variables and auxiliary entries. */
struct initial_stack {
    uint64_t *word;
    size_t end, count; /* the null after the variables; all words */
};

static struct initial_stack read_stack(const struct sv_thread *t)
{
    const size_t before = (t->process->auxiliary_vector - SP_OF(t->regs)) / sizeof(uint64_t);
    const size_t size = before * sizeof(uint64_t) + AUXILIARY_MAX * sizeof(Elf64_auxv_t);
    struct initial_stack s = {memset(sv_scratch(size), 0, size), before - 1, before + 2};
    (void)sv_try_peek(t, SP_OF(t->regs), s.word, size - 2 * sizeof(Elf64_auxv_t));
    while (s.word[s.count - 2] != AT_NULL)
        s.count += 2;
    return s;
}

/* Returns its index, after adding one if it is missing. Sets *value, which is scratch memory. */
static size_t find_variable(const struct sv_thread *t, struct initial_stack *s, const char *prefix,
                            const char **value)
{
    char *text = sv_scratch(VARIABLE_MAX + 1);
    for (size_t i = s->word[0] + 2; i < s->end; i++) {
        text[sv_try_peek(t, s->word[i], text, VARIABLE_MAX)] = 0;
        *value = text + strlen(prefix);
        if (strncmp(text, prefix, strlen(prefix)) == 0)
            return i;
    }
    *value = "";
    memmove(s->word + s->end + 1, s->word + s->end, (s->count++ - s->end) * sizeof *s->word);
    return s->end++;
}

/* The arrays move down, to make space for the text above them. */
void muster_supervisor_prepend_variable(int node, int pid, const char *name, const char *value,
                                        char separator)
{
    struct sv_thread *t = sv_thread_of(sv.nodes[node], pid);
    const char *old;
    if (!t)
        return;
    struct initial_stack s = read_stack(t);
    const uint64_t top = SP_OF(t->regs) + s.count * sizeof *s.word;
    const size_t index = find_variable(t, &s, sv_format("%s=", name), &old);
    if (strstr(old, value))
        return;
    const char *text = sv_format("%s=%s%c%s", name, value, old[0] ? separator : 0, old);
    s.word[index] = top - strlen(text) - 1;
    SP_OF(t->regs) = (s.word[index] - s.count * sizeof *s.word) / 16 * 16;
    t->process->auxiliary_vector = SP_OF(t->regs) + (s.end + 1) * sizeof *s.word;
    sv_write_code(t, s.word[index], text, strlen(text) + 1);
    sv_write_code(t, SP_OF(t->regs), s.word, s.count * sizeof *s.word);
    sv_set_registers(t->real_id, &t->regs);
}

/* ---- Reports ---- */

/* Every process reports the same items. A race or a full table only repeats one. */
static bool is_new(uint64_t hash)
{
    static uint64_t *seen;
    if (!seen)
        seen = sv_coverage_share("seen", SEEN_SLOTS * sizeof *seen);
    for (unsigned i = 0; i < PROBES; i++) {
        uint64_t *slot = &seen[(hash + i) % SEEN_SLOTS];
        if (*slot == hash)
            return false;
        if (*slot == 0) {
            *slot = hash;
            break;
        }
    }
    return true;
}

static void append_record(const char *source, const struct sv_bytes *items)
{
    const char *path = sv_coverage_path(MUSTER_SUPERVISOR_SCRIPT_LCOV);
    const char *record = sv_format("TN:%s\nSF:%s\n%.*send_of_record\n",
                                   sv_coverage_phase() == REACHED_AFTER_FAULT ? "after_fault" : "",
                                   source, (int)items->size, items->at);
    const int fd =
        (int)sv_require(open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600), path);
    const ssize_t written = write(fd, record, strlen(record));
    close(fd);
    sv_require(written, path);
}

/* A file that the node has made keeps the name that it has there. */
static const char *host_path(const struct sv_node *n, const char *path)
{
    const struct sv_mount *m = n->has_private_root && path[0] == '/' ? sv_mount_of(n, path) : NULL;
    return m && m->source && !sv_below(m->source, sv.directory) ? sv_source_path(m, path) : path;
}

bool sv_take_script_coverage(struct sv_thread *t)
{
    const size_t size = t->arg[2];
    if (t->call.number != SYS_write || t->arg[0] != MUSTER_SUPERVISOR_SCRIPT_FD ||
        !sv_coverage_phase() || size > REPORT_BYTES_MAX)
        return false;
    char *rest = sv_scratch(size + 1);
    rest[sv_try_peek(t, t->arg[1], rest, size)] = 0;
    const char *source = host_path(t->node, strsep(&rest, "\n"));
    const uint64_t seed = sv_hash(sv_coverage_phase(), source, strlen(source));
    struct sv_bytes items = {0};
    for (char *item; (item = strsep(&rest, "\n"));) {
        if (!is_new(sv_hash(seed, item, strlen(item))))
            continue;
        for (const char *line; (line = strsep(&item, "\t"));) {
            sv_bytes_add(&items, line, strlen(line));
            sv_bytes_add(&items, "\n", 1);
        }
    }
    if (items.size)
        append_record(source, &items);
    sv_free(items.at);
    sv_answer(t, (long)size);
    return true;
}
