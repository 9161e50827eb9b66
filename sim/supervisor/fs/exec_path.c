/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the file that execve is to run. The kernel would look for the interpreter of a script on
 * the host, so "#!" lines are read here. So is the name of an image's dynamic loader. */
#include "sim/supervisor/fs/damaged_files.h"
#include "sim/supervisor/differences.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/host_reads.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/program_mapping.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/statvfs.h>

#define SCRIPTS_MAX 4   /* that are each other's interpreters */
#define HEAD_BYTES  256 /* that Linux reads of a "#!" line */

#define NOEXEC_ADVICE "the host's temporary directory is mounted noexec; set TMPDIR to another"

static bool is_in_noexec_run_directory(const char *real)
{
    char path[PATH_MAX];
    struct statvfs disk;
    return statvfs(real, &disk) == 0 && (disk.f_flag & ST_NOEXEC) && realpath(real, path) &&
           sv_below(path, sv.directory);
}

/* The program must not be blamed for a mount option of the host. */
static void check_host_noexec(const struct sv_thread *t, const char *real)
{
    struct stat s;
    if (!is_in_noexec_run_directory(real) || stat(real, &s) != 0 || !S_ISREG(s.st_mode) ||
        !(s.st_mode & S_IXUSR))
        return;
    sv.host_lacks = true;
    sv_fail(t, sv_format("cannot execute '%s': " NOEXEC_ADVICE, basename(real)));
}

/* We do not see the mmap that fails. */
void sv_note_host_noexec(const struct sv_thread *t, const char *real)
{
    const char *suffix = strstr(basename(real), ".so");
    if (suffix && strchr(".", suffix[strlen(".so")]) && is_in_noexec_run_directory(real))
        sv_note_obstacle(t->node, "new libraries cannot be loaded: " NOEXEC_ADVICE);
}

/* The first line of an executable file. */
static char *first_line(struct sv_node *n, struct sv_place *p)
{
    char *head = memset(sv_scratch(HEAD_BYTES), 0, HEAD_BYTES);
    struct stat status;
    sv_prepare(n, p, READS_ENTRY);
    sv_check_access(sv.current, p, X_OK);
    check_host_noexec(sv.current, p->real);
    if (stat(p->real, &status) != 0 || access(p->real, X_OK) != 0)
        sv_reject(errno);
    const bool may_run = S_ISREG(status.st_mode) && sv_may_access(sv.current, p->real, X_OK);
    const int fd = may_run ? open(p->real, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0)
        sv_reject(EACCES);
    const ssize_t size = read(fd, head, HEAD_BYTES - 1);
    close(fd);
    if (size < 0)
        sv_reject(EIO);
    char *end = strchrnul(head, '\n');
    while (end > head && (end[-1] == ' ' || end[-1] == '\t'))
        end--;
    *end = 0;
    return head;
}

/* Before its first execve, a process has the shared memory where the supervisor has it. */
static uint64_t address_of(const struct sv_thread *t, const void *shared)
{
    return t->process->executable ? IN_PROGRAM(shared) : (uint64_t)shared;
}

/* Copy an argument vector, with `words` in reverse order in place of its first element. */
static uint64_t share_arguments(const struct sv_thread *t, const char **words, int count,
                                uint64_t old)
{
    char *text = sv.shared->buffer;
    const char *end = text + sizeof sv.shared->buffer;
    uint64_t *list = (void *)(text + (size_t)2 * PATH_MAX), *at = list, word = 0;
    while (count-- > 0) {
        *at++ = address_of(t, text);
        text = stpcpy(text, words[count]) + 1;
    }
    if (old)
        PEEK(t, old, word);
    for (*at = 0; word; *at++ = word) {
        if ((char *)at == end)
            sv_reject((int)-sv_unsupported(t, "a script with over 7,000 arguments", E2BIG));
        old += sizeof word;
        PEEK(t, old, word);
    }
    return address_of(t, list);
}

/* The kernel copies the path to the stack and names the process after it. So it gets a link whose
 * path does not depend on the host, and is long enough to be overwritten with the given one. */
static uint64_t share_program(const struct sv_thread *t, const char *given, const char *real)
{
    const char *directory = sv_join(sv.directory, ".exec"), *name = basename(given);
    const char *link = sv_join(directory, name), *old = sv_link_target(link);
    if (!old || strcmp(old, real) != 0) {
        sv_make_directories(directory, 0700);
        unlink(link);
        if (symlink(real, link) != 0)
            sv_reject(errno);
    }
    const char *padding = memset(sv_format("%s", given), '/', strlen(given));
    sv_share_path(0, sv_format(MUSTER_SUPERVISOR_DIRECTORY "/../.exec%s%s", padding, name));
    return address_of(t, sv.shared->path[0]);
}

static const struct sv_program *read_program(const char *real, int error)
{
    struct sv_program *program = sv_scratch(sizeof *program);
    const int fd = open(real, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0)
        sv_reject(errno);
    const bool is_valid = sv_program_read(fd, program);
    close(fd);
    if (!is_valid)
        sv_reject(error);
    return program;
}

/* ENOENT alone would suggest that the program itself is missing. */
static void reject_interpreter(const struct sv_thread *t, const char *program, const char *path)
{
    const char *problem = strchr(path, '\r') ? "has Windows line endings; convert them to LF"
                                             : sv_format("needs %s, which does not exist", path);
    sv_note_obstacle(t->node, sv_format("%s %s", program, problem));
    sv_reject(ENOENT);
}

static struct sv_place find_interpreter(const struct sv_thread *t, const char *program,
                                        const char *path)
{
    for (const char *end = path;;) { /* a lookup below a missing directory would not return */
        end = strchrnul(end + 1, '/');
        const struct sv_place p =
            sv_find_at(t, AT_FDCWD, sv_format("%.*s", (int)(end - path), path), true);
        if (p.mount && !p.mode)
            reject_interpreter(t, program, path);
        if (!*end)
            return p;
    }
}

/* Without an image, the kernel starts the host's loader. */
static void check_host_loader(const struct sv_thread *t, const struct sv_exec_target *x)
{
    struct sv_program program;
    const int fd = open(x->real, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0)
        return;
    const bool is_valid = sv_program_read(fd, &program);
    close(fd);
    if (!is_valid || program.loader[0] != '/')
        return;
    sv_note_read(program.loader, SV_READS_TARGET);
    if (access(program.loader, F_OK) != 0)
        reject_interpreter(t, x->given, program.loader);
}

/* The real path of the file that the kernel is to execute. */
static const char *find_loader(const struct sv_thread *t, struct sv_exec_target *x)
{
    const struct sv_program *program = t->node->image ? read_program(x->real, ENOEXEC) : NULL;
    if (!program)
        check_host_loader(t, x);
    if (!program || !program->loader[0])
        return x->real;
    const char *real = find_interpreter(t, x->given, program->loader).real;
    const struct sv_program *loader = read_program(real, ELIBBAD);
    if (loader->loader[0] || loader->header.e_type != ET_DYN)
        sv_reject(ELIBBAD);
    if (!x->name) { /* execve may close the descriptor that leads to it */
        const char *target = sv_link_target(x->real);
        if (!target || access(target, R_OK) != 0)
            sv_reject((int)-sv_unsupported(t, "a dynamic program without a file name", ENOENT));
        x->real = target;
    }
    x->program = program;
    return real;
}

struct sv_exec_target sv_exec_find(struct sv_thread *t)
{
    const bool is_at = t->call.number == SYS_execveat;
    const int directory_fd = is_at ? (int)t->arg[0] : AT_FDCWD, flags = is_at ? (int)t->arg[4] : 0;
    const char *path = sv_peek_path(t, t->arg[is_at]);
    struct sv_exec_target x = {.arguments = t->arg[is_at + 1], .environment = t->arg[is_at + 2]};
    struct sv_place p = sv_find_at(t, directory_fd, path, !(flags & AT_SYMLINK_NOFOLLOW));
    sv_log_file(&p, READS_ENTRY);
    sv_damage_see_open(t->node->disk, p.real, O_RDONLY);
    x.given = directory_fd == AT_FDCWD || path[0] == '/'
                  ? path
                  : sv_format("/dev/fd/%d%s%s", directory_fd, path[0] ? "/" : "", path);
    if (!t->node->has_private_root && !p.mount) {
        check_host_noexec(t, p.real);
        return x;
    }
    if (path[0] ? p.target && !p.is_opaque : !(flags & AT_EMPTY_PATH))
        sv_reject(path[0] ? ELOOP : ENOENT);
    const char *words[1 + 2 * SCRIPTS_MAX] = {x.given};
    int count = 1, depth = 0;
    for (char *line; strncmp(line = first_line(t->node, &p), "#!", 2) == 0; depth++) {
        char *option = line + 2 + strspn(line + 2, " \t");
        const char *interpreter = strsep(&option, " \t");
        if (!interpreter[0] || depth == SCRIPTS_MAX)
            sv_reject(interpreter[0] ? ELOOP : ENOEXEC);
        if (option)
            words[count++] = option + strspn(option, " \t");
        words[count++] = interpreter;
        p = find_interpreter(t, x.given, interpreter);
    }
    if (p.mode & (S_ISUID | S_ISGID))
        sv_report_difference(DIFFERS_SETUID);
    x.name = p.is_opaque ? NULL : p.name;
    x.real = p.real;
    x.path = share_program(t, x.given, find_loader(t, &x));
    if (count > 1)
        x.arguments = share_arguments(t, words, count, x.arguments);
    return x;
}
