/* SPDX-License-Identifier: Apache-2.0 */
/* See printed_text.h. A section points the stream's descriptor at a temporary file. */
#include "reports/printed_text.h"

#include "config/yaml/color_codes.h"
#include "config/yaml/memory.h"
#include "sim/os/subprocess.h"
#include "sim/os/temporary_file.h"

#include <assert.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MESSAGES_SIZE (1U << 20)

/* Shared with the workers. Null: nothing is kept. */
static struct messages {
    size_t size; /* of all that were offered */
    char text[MESSAGES_SIZE];
} *messages;

static json_t *parts; /* an array of texts */

static struct {
    FILE *stream; /* null: there is no section */
    int original, file;
    uint32_t part;
    bool is_shown;
    off_t shown; /* bytes of the file */
} section;

void muster_printed_keep(void)
{
    if (messages)
        return;
    messages = muster_subprocess_share(sizeof *messages);
    if (!messages)
        muster_memory_short();
    parts = json_array();
}

/* If the reader has gone, the report is still wanted. */
static void write_through(FILE *stream, const char *text, size_t size)
{
    void (*handler)(int) = signal(SIGPIPE, SIG_IGN);
    fwrite(text, 1, size, stream);
    fflush(stream);
    signal(SIGPIPE, handler);
}

bool muster_printed_begin(FILE *stream, uint32_t part, bool is_shown)
{
    assert(!section.stream);
    if (!messages)
        return false;
    write_through(stream, "", 0);
    section.original = fcntl(fileno(stream), F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    section.file = section.original < 0 ? -1 : muster_temporary_file_unnamed();
    if (section.file < 0) {
        muster_printed_message("muster: this report lacks a part of the command's output\n");
        if (section.original >= 0)
            close(section.original);
        return false;
    }
    dup2(section.file, fileno(stream));
    section.stream = stream;
    section.part = part;
    section.is_shown = is_shown;
    section.shown = 0;
    return true;
}

/* Give the stream its own descriptor again, with what it has yet to show. */
static void pass_on(void)
{
    char block[4096];
    ssize_t size;
    fflush(section.stream);
    dup2(section.original, fileno(section.stream));
    while (section.is_shown &&
           (size = pread(section.file, block, sizeof block, section.shown)) > 0) {
        write_through(section.stream, block, (size_t)size);
        section.shown += size;
    }
}

void muster_printed_flush(FILE *stream)
{
    fflush(stream);
    if (stream != section.stream)
        return;
    pass_on();
    dup2(section.file, fileno(stream));
}

void muster_printed_end(void)
{
    if (!section.stream)
        return;
    pass_on();
    while (json_array_size(parts) <= section.part)
        muster_json_put_text(parts, NULL, "");
    const char *before = json_string_value(json_array_get(parts, section.part));
    const size_t had = strlen(before), size = (size_t)lseek(section.file, 0, SEEK_END);
    char *text = muster_memory_need(had + size + 1);
    memcpy(text, before, had + 1);
    const ssize_t got = pread(section.file, text + had, size, 0);
    muster_colors_remove(text + had, got > 0 ? (size_t)got : 0);
    json_array_set_new(parts, section.part, muster_json_string(text));
    free(text);
    close(section.file);
    close(section.original);
    section.stream = NULL;
}

void muster_printed_message(const char *text)
{
    if (!messages)
        return;
    const size_t size = strlen(text);
    const size_t at = __atomic_fetch_add(&messages->size, size, __ATOMIC_RELAXED);
    if (at + size < MESSAGES_SIZE)
        memmove(messages->text + at, text, size); /* the memory behind it is zero */
}

void muster_printed_diagnostics(const struct muster_diagnostics *d)
{
    char *text;
    size_t size;
    if (!messages)
        return;
    FILE *out = open_memstream(&text, &size);
    if (!out)
        muster_memory_short();
    muster_diagnostics_print(d, out);
    if (fclose(out) != 0)
        muster_memory_short();
    muster_printed_message(text);
    free(text);
}

json_t *muster_printed_json(void)
{
    json_t *o = json_object();
    json_t *scenarios = muster_json_put(o, "scenarios", json_array());
    for (size_t i = 0; i < json_array_size(parts); i++)
        muster_json_put(i < MUSTER_PRINTED_SCENARIO ? o : scenarios,
                        i == MUSTER_PRINTED_SUMMARY   ? "summary"
                        : i == MUSTER_PRINTED_VERBOSE ? "verbose"
                                                      : NULL,
                        json_incref(json_array_get(parts, i)));
    if (messages) {
        muster_json_put_text(o, "messages", messages->text);
        muster_json_put(o, "lacks_messages", json_boolean(messages->size >= MESSAGES_SIZE));
    }
    return o;
}
