/* SPDX-License-Identifier: Apache-2.0 */
/* Names the code at which a thread has stopped. */
#include "sim/supervisor/tracee/program_mapping.h"
#include "sim/supervisor/tracee/tracee.h"

#include <spawn.h>

#define ANSWER_MAX 4096
#define NAME_SHOWN 80

/* The address that the file's symbols use for this offset. */
static uint64_t linked_address(const char *real, uint64_t offset)
{
    struct sv_program p;
    const int fd = open(real, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return offset;
    const size_t count = sv_program_read(fd, &p) ? p.header.e_phnum : 0;
    close(fd);
    for (const Elf64_Phdr *s = p.segments; s < p.segments + count; s++)
        if (s->p_type == PT_LOAD && offset - s->p_offset < s->p_filesz)
            return offset - s->p_offset + s->p_vaddr;
    return offset;
}

/* Returns "FUNCTION\nFILE:LINE\n", with "?" for unknown parts; or "" without addr2line. */
static char *ask_addr2line(const char *real, char *address)
{
    const char *words[] = {"addr2line", "-Cfse", real, address, NULL};
    char *answer = memset(sv_scratch(ANSWER_MAX), 0, ANSWER_MAX);
    posix_spawn_file_actions_t actions;
    int output[2];
    pid_t pid;
    if (pipe2(output, O_CLOEXEC | O_NONBLOCK) != 0)
        return answer;
    sv_tsc_untrap(); /* it would inherit the trap */
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, output[1], STDOUT_FILENO);
    posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    if (posix_spawnp(&pid, words[0], &actions, NULL, (char *const *)words, environ) == 0)
        TEMP_FAILURE_RETRY(waitpid(pid, NULL, 0));
    if (read(output[0], answer, ANSWER_MAX - 1) < 0)
        answer[0] = 0;
    posix_spawn_file_actions_destroy(&actions);
    close(output[0]);
    close(output[1]);
    return answer;
}

const char *sv_code_location(const struct sv_thread *t)
{
    struct sv_registers r = {0};
    sv_get_registers(t->real_id, &r);
    const struct sv_mapping *m = sv_mappings(t);
    while (m && PC_OF(r) >= m->end)
        m = m->next;
    if (!m || m->name[0] != '/')
        return "in generated code";
    char *address = sv_format("%#lx", linked_address(m->name, PC_OF(r) - m->start + m->offset));
    const char *place = sv_format("at %s of %.*s", address, NAME_SHOWN, basename(m->name));
    char *rest = ask_addr2line(m->name, address);
    const char *function = strsep(&rest, "\n"), *line = strsep(&rest, "(\n");
    if (!line || function[0] == '?')
        return place;
    if (strchr(line, '?')) /* without debug information, it takes the preceding symbol */
        return sv_format("near %.*s, %s", NAME_SHOWN, function, place);
    const int size = (int)strlen(line) - (line[0] && line[strlen(line) - 1] == ' ');
    return sv_format("in %.*s (%.*s)", NAME_SHOWN, function, MIN(size, NAME_SHOWN), line);
}
