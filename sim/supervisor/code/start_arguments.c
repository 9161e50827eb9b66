/* SPDX-License-Identifier: Apache-2.0 */
/* See start_arguments.h. */
#include "sim/supervisor/code/start_arguments.h"

#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <elf.h>

#define VARIABLE_MAX  (128 << 10) /* as in Linux */
#define AUXILIARY_MAX 64

/* The start of a new stack: argc, and the arrays of arguments, variables and auxiliary entries. */
struct initial_stack {
    uint64_t *word;
    size_t end, count; /* the null after the variables; all words */
    uint64_t top;      /* the address behind them */
};

static struct initial_stack read_stack(const struct sv_thread *t)
{
    const size_t before = (t->process->auxiliary_vector - SP_OF(t->regs)) / sizeof(uint64_t);
    const size_t size = before * sizeof(uint64_t) + AUXILIARY_MAX * sizeof(Elf64_auxv_t);
    struct initial_stack s = {memset(sv_scratch(size), 0, size), before - 1, before + 2};
    (void)sv_try_peek(t, SP_OF(t->regs), s.word, size - 2 * sizeof(Elf64_auxv_t));
    while (s.word[s.count - 2] != AT_NULL)
        s.count += 2;
    s.top = SP_OF(t->regs) + s.count * sizeof *s.word;
    return s;
}

static size_t insert_word(struct initial_stack *s, size_t index)
{
    memmove(s->word + index + 1, s->word + index, (s->count++ - index) * sizeof *s->word);
    s->end++;
    return index;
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
    return insert_word(s, s->end);
}

/* Store a text for the word at `index`. The arrays move down, to make space for it above them. */
static void write_stack(struct sv_thread *t, struct initial_stack *s, size_t index,
                        const char *text)
{
    s->word[index] = s->top - strlen(text) - 1;
    SP_OF(t->regs) = (s->word[index] - s->count * sizeof *s->word) / 16 * 16;
    t->process->auxiliary_vector = SP_OF(t->regs) + (s->end + 1) * sizeof *s->word;
    sv_write_code(t, s->word[index], text, strlen(text) + 1);
    sv_write_code(t, SP_OF(t->regs), s->word, s->count * sizeof *s->word);
    sv_set_registers(t->real_id, &t->regs);
}

void muster_supervisor_prepend_variable(int node, int pid, const char *name, const char *value,
                                        char separator)
{
    struct sv_thread *t = sv_thread_of(sv_machine(node), pid);
    const char *old;
    if (!t)
        return;
    struct initial_stack s = read_stack(t);
    const size_t index = find_variable(t, &s, sv_format("%s=", name), &old);
    if (!strstr(old, value))
        write_stack(t, &s, index, sv_format("%s=%s%c%s", name, value, old[0] ? separator : 0, old));
}

void muster_supervisor_prepend_argument(int node, int pid, const char *argument)
{
    struct sv_thread *t = sv_thread_of(sv_machine(node), pid);
    if (!t)
        return;
    struct initial_stack s = read_stack(t);
    if (s.word[0]++ > 0)
        write_stack(t, &s, insert_word(&s, 2), argument);
}

void muster_supervisor_visit_start(int node, int pid,
                                   void (*visit)(void *cookie, const char *text, bool is_argument),
                                   void *cookie)
{
    const struct sv_thread *t = sv_thread_of(sv_machine(node), pid);
    if (!t)
        return;
    const struct initial_stack s = read_stack(t);
    char *text = sv_scratch(VARIABLE_MAX + 1);
    for (size_t i = 2; i < s.end; i++) {
        text[s.word[i] ? sv_try_peek(t, s.word[i], text, VARIABLE_MAX) : 0] = 0;
        visit(cookie, text, i <= s.word[0]);
    }
}

void muster_supervisor_show_jar_times(int node)
{
    sv_machine(node)->shows_jar_times = true;
}
