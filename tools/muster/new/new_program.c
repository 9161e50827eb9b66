/* SPDX-License-Identifier: Apache-2.0 */
/* See new_program.h. */
#include "tools/muster/new/new_program.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/document_write.h"
#include "sim/runner/external_tool.h"
#include "sim/scenario/document_parts.h"
#include "sim/scenario/relocate.h"

#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char head[] =
    "# Runs three copies of a program in virtual time. Each finds Redis at $REDIS_URL.\n"
    "#\n"
    "#   muster run FILE -v    run it, and show what happened\n"
    "#   muster fuzz FILE      search for faults that break it\n"
    "version: 2\n"
    "seeds: 1..3\n"
    "duration: 60s\n"
    "cluster:\n"
    "  process: command\n"
    "  nodes: [app1, app2, app3]\n"
    "  config:\n";

static const char hints[] =
    "    # Decide: when is it ready? Load starts then, and it must be ready again after faults.\n"
    "    %sready: {port: %ld}   # or by `output`, `url` or `command`\n"
    "    # port: 8080                            # sets $PORT\n"
    "    # env: {NAME: $(MUSTER_NODE)}           # variables also work in `run` and `files`\n"
    "    # If it elects a leader or runs jobs, adapt these patterns to its output.\n"
    "    # leads: {output: became leader, until: lost the lock}   # checks one_leader\n"
    "    # acts: {output: 'job (\\d+) done'}                       # checks no_job_twice\n"
    "  groups:\n"
    "    # Decide: which servers does it need? Each is reached by its name.\n"
    "    # db: {run: [memcached], ready: {port: 11211}}\n"
    "    tests:  # runs the load and the final checks, which reach the program as app1 to app3\n";

static const char tail[] =
    "fuzz: {nodes: [app1, app2, app3]}       # add the servers that should get faults\n"
    "timeline:\n"
    "  - {at: 10s, crash: app1, for: 5s}     # with `leads`, try `crash: leader`\n"
    "  - {at: 25s, pause: app2, for: 15s}\n";

static void write_indented(FILE *out, const char *indent, const struct muster_doc *node)
{
    struct muster_memory m = {0};
    size_t size;
    const char *keys = muster_document_write(node, &(struct muster_document_style){0}, &m, &size);
    for (const char *at = keys; *at; at++)
        fprintf(out, "%s%c", at == keys || at[-1] == '\n' ? indent : "", *at);
    muster_memory_free(&m);
}

static void write_list(FILE *out, const char *indent, const char *key,
                       const struct muster_doc *list)
{
    struct muster_memory m = {0};
    struct muster_doc *mapping = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    muster_doc_append(mapping, key, list, &m);
    write_indented(out, indent, mapping);
    muster_memory_free(&m);
}

void muster_new_test_sections(FILE *out, const struct muster_doc *loads,
                              const struct muster_doc *checks, const char *node)
{
    if (node[strspn(node, NAME_CHARS)])
        node = "NODE";
    fputs("# Decide: what should clients do during the faults? It runs repeatedly, and may fail.\n"
          "# Let it append what was acknowledged to a file, for the final check.\n", out);
    if (loads->first) {
        fputs("workload:\n", out);
        write_list(out, "  ", "commands", loads);
    } else {
        fprintf(out, "# workload: {commands: [{on: %s, run: [sh, load.sh]}]}\n", node);
    }
    fputs("# Decide: what must hold once the system has recovered? `within: 20s` allows retries.\n",
          out);
    if (checks->first)
        write_list(out, "", "finally", checks);
    else
        fprintf(out, "# finally: [{on: %s, run: [sh, check.sh]}]\n", node);
}

/* The number in "--port 80", "--port=80" or "0.0.0.0:80"; 0: there is none. */
static long find_port(char *const *command)
{
    static const char *const prefixes[] = {"--port=", "0.0.0.0:", "[::]:", NULL};
    for (; *command; command++) {
        const char *digits = strcmp(*command, "--port") == 0 ? command[1] : NULL;
        for (const char *const *prefix = prefixes; *prefix && !digits; prefix++) {
            digits = strstr(*command, *prefix);
            digits = digits ? digits + strlen(*prefix) : NULL;
        }
        const long port = digits ? strtol(digits, NULL, 10) : 0;
        if (port > 0 && port <= UINT16_MAX)
            return port;
    }
    return 0;
}

/* The options of a #! line matter: without -e, a failed check may exit with 0. */
static void add_interpreter(struct muster_doc *run, const char *script, struct muster_memory *m)
{
    const char *text = muster_tool_read(fopen(script, "re"), m);
    const char *line = strncmp(script, "test_", 5) == 0      ? "pytest"
                       : text && strncmp(text, "#!", 2) == 0 ? text + 2
                       : strstr(script, ".sh")               ? "bash"
                                                             : "python3";
    char *rest = muster_memory_copy(m, line, strcspn(line, "\r\n"));
    for (const char *word; (word = strsep(&rest, " \t"));)
        if (word[0])
            muster_doc_append_text(run, NULL, word, m);
}

/* True if the argument, which may be a path or a shell's command line, has the whole file name. */
static bool names_file(const char *argument, const char *name)
{
    static const char separators[] = "/=;&|()<>'\" \t\n";
    for (const char *at = argument; (at = strstr(at, name)); at++)
        if ((at == argument || strchr(separators, at[-1])) && strchr(separators, at[strlen(name)]))
            return true;
    return false;
}

/* A command for each matching script in the current directory, other than the program itself. */
static const struct muster_doc *find_scripts(const char *const *patterns, char *const *command,
                                             struct muster_memory *m)
{
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    glob_t found = {0};
    for (; *patterns; patterns++) /* musl has no GLOB_BRACE */
        (void)glob(*patterns, found.gl_pathv ? GLOB_APPEND : 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const char *name = muster_memory_copy(m, found.gl_pathv[i], strlen(found.gl_pathv[i]));
        char *const *word = command;
        while (*word && !names_file(*word, name))
            word++;
        if (*word)
            continue;
        struct muster_doc *item = muster_doc_collection(MUSTER_NODE_MAPPING, m);
        struct muster_doc *run = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
        add_interpreter(run, name, m);
        muster_doc_append_text(run, NULL, name, m);
        muster_doc_append_text(item, "on", "tests", m);
        muster_doc_append(item, "run", run, m);
        muster_doc_append(list, NULL, item, m);
    }
    globfree(&found);
    return list;
}

char *muster_new_program(const char *path, char *const *command)
{
    struct muster_memory m = {0};
    struct muster_doc *config = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    struct muster_doc *tests = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    struct muster_doc *run = muster_doc_collection(MUSTER_NODE_SEQUENCE, &m);
    const long port = find_port(command);
    char directory[PATH_MAX], *text = NULL;
    size_t size;
    for (char *const *word = command; *word; word++)
        muster_doc_append(run, NULL, muster_doc_scalar(*word, true, &m), &m);
    muster_doc_append(config, "run", run, &m);
    muster_doc_append_text(tests, "idle", "true", &m);
    if (strchr(path, '/') && getcwd(directory, sizeof directory)) {
        const char *relative = muster_path_from(path, directory, &m);
        muster_doc_append(config, "directory", muster_doc_scalar(relative, true, &m), &m);
        muster_doc_append(tests, "directory", muster_doc_scalar(relative, true, &m), &m);
    }
    FILE *out = open_memstream(&text, &size);
    if (!out)
        muster_memory_short();
    fputs(head, out);
    write_indented(out, "    ", config);
    fprintf(out, hints, port > 0 ? "" : "# ", port > 0 ? port : 8080);
    write_indented(out, "      ", tests);
    static const char *const loads[] = {"load.sh", "load.py", "workload.sh", "workload.py", NULL};
    static const char *const checks[] = {"check.sh", "check.py", "test_*.py", NULL};
    muster_new_test_sections(out, find_scripts(loads, command, &m),
                             find_scripts(checks, command, &m), "tests");
    fputs(tail, out);
    if (fclose(out) != 0)
        muster_memory_short();
    muster_memory_free(&m);
    return text;
}
