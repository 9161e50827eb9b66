/* SPDX-License-Identifier: Apache-2.0 */
/* See external_tool.h. */
#include "sim/os/external_tool.h"

#include "config/yaml/saved_text.h"
#include "sim/os/subprocess.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define TEXT_MAX      ((size_t)16 << 20)
#define NOT_INSTALLED 127

char *muster_tool_read(FILE *in, struct muster_memory *m)
{
    if (!in)
        return NULL;
    uint8_t *buffer = muster_memory_need(TEXT_MAX + 1);
    size_t size = fread(buffer, 1, TEXT_MAX + 1, in);
    int error = size > TEXT_MAX ? EFBIG : ferror(in) ? errno : 0;
    if (!error && muster_saved_text_is_wide((struct muster_bytes){buffer, size}))
        error = EILSEQ;
    char *text = error ? NULL : muster_memory_copy(m, (const char *)buffer, size);
    if (text)
        (void)muster_saved_text_tidy(text, size);
    free(buffer);
    (void)fclose(in);
    errno = error;
    return text;
}

static const char *collect(FILE *file, struct muster_memory *m)
{
    if (file)
        rewind(file);
    char *text = muster_tool_read(file, m);
    for (size_t size = text ? strlen(text) : 0; size > 0 && strchr(" \r\n", text[size - 1]);)
        text[--size] = 0;
    return text ? text : "";
}

struct muster_tool_result muster_tool_run(const char *const *words, struct muster_memory *m)
{
    FILE *output = tmpfile(), *errors = tmpfile();
    const pid_t child = output && errors ? muster_subprocess_fork(false) : -1;
    const int error = errno;
    if (child == 0) {
        if (freopen("/dev/null", "r", stdin) && dup2(fileno(output), STDOUT_FILENO) >= 0 &&
            dup2(fileno(errors), STDERR_FILENO) >= 0)
            execvp(words[0], (char *const *)words);
        _exit(NOT_INSTALLED);
    }
    const int status = muster_subprocess_wait(child);
    struct muster_tool_result result = {.has_succeeded = child > 0 && status == 0};
    result.output = collect(output, m);
    result.errors = collect(errors, m);
    if (child < 0)
        result.errors = strerror(error);
    result.is_installed = result.errors[0] || WEXITSTATUS(status) != NOT_INSTALLED;
    return result;
}
