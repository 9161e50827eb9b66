/* SPDX-License-Identifier: Apache-2.0 */
/* Opens traces as streams: see trace_file.h. */
#include "tools/muster/cli/trace_file.h"

#include "config/yaml/saved_text.h"
#include "reports/report.h"
#include "sim/os/temporary_file.h"
#include "sim/trace/masked_trace.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/standard_input.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define PATH_SHOWN 160 /* bytes of a path for which a message has room */
#define PIECE_SIZE MUSTER_INPUT_BEGINNING

static void complain_of_io(struct muster_diagnostics *d, const char *path, const char *what,
                           int error)
{
    d->io = true;
    muster_complain_of(d, MUSTER_SEVERITY_ERROR, path, 0, "%s: %s", what, strerror(error));
}

/* ---- a copy without a byte-order mark and carriage returns ---- */

/* Returns 0 or an errno. */
static int write_all(int fd, const void *bytes, size_t size)
{
    for (size_t done = 0; done < size;) {
        const ssize_t n = write(fd, (const char *)bytes + done, size - done);
        if (n >= 0)
            done += (size_t)n;
        else if (errno != EINTR)
            return errno;
    }
    return 0;
}

/* Copy a text whose beginning has been read already. Returns the descriptor of the copy; -1 after
 * an error in *d. */
static int copy_tidily(const char *path, struct muster_bytes beginning, FILE *rest,
                       struct muster_diagnostics *d)
{
    assert(beginning.size <= PIECE_SIZE);
    const int fd = muster_temporary_file_large_unnamed();
    int error = fd < 0 ? errno : 0;
    uint8_t *piece = muster_memory_need(PIECE_SIZE);
    size_t size = beginning.size;
    if (size > 0)
        memcpy(piece, beginning.at, size);
    for (bool has_more = true; !error && has_more;) {
        size += fread(piece + size, 1, PIECE_SIZE - size, rest);
        has_more = !feof(rest) && !ferror(rest);
        const size_t part = size - (has_more && size == PIECE_SIZE && piece[size - 1] == '\r');
        error = write_all(fd, piece, muster_saved_text_tidy((char *)piece, part));
        size -= part;
        memmove(piece, piece + part, size);
    }
    if (error)
        complain_of_io(d, path, "cannot be copied to a temporary file in TMPDIR or /tmp", error);
    else if (ferror(rest))
        complain_of_io(d, path, "cannot be read", errno);
    free(piece);
    if (!error && !ferror(rest))
        return fd;
    if (fd >= 0)
        close(fd);
    return -1;
}

/* ---- files and standard input ---- */

/* An error of the read shows again when the trace is read. */
static bool is_plain(int fd)
{
    uint8_t *piece = muster_memory_need(PIECE_SIZE);
    const ssize_t size = pread(fd, piece, PIECE_SIZE, 0);
    const bool plain =
        size <= 0 || muster_saved_text_is_plain((struct muster_bytes){piece, (size_t)size});
    free(piece);
    return plain;
}

/* Returns a descriptor; -1 after an error in *d. */
static int open_file(const char *path, struct muster_diagnostics *d)
{
    const int fd = muster_trace_file(path, d);
    if (fd < 0 || is_plain(fd))
        return fd;
    FILE *saved = fdopen(fd, "r");
    if (!saved)
        muster_memory_short();
    const int copy = copy_tidily(path, (struct muster_bytes){NULL, 0}, saved, d);
    (void)fclose(saved);
    return copy;
}

/* Likewise. The copy is kept, because a command line may name "-" twice. */
static int open_standard_input(const char *path, struct muster_diagnostics *d)
{
    static int copy = -1;
    if (copy < 0)
        copy = copy_tidily(path, muster_input_beginning(), stdin, d);
    const int fd = copy < 0 ? -1 : fcntl(copy, F_DUPFD_CLOEXEC, 0);
    if (fd < 0 && copy >= 0)
        complain_of_io(d, path, "cannot be read", errno);
    return fd;
}

/* Whether a file begins as a scenario does. */
static bool has_scenario(int fd)
{
    static const char header[] = "{\"muster\":";
    char *piece = muster_memory_need(PIECE_SIZE);
    const ssize_t size = pread(fd, piece, PIECE_SIZE, 0);
    const bool found = size >= (ssize_t)sizeof header &&
                       memcmp(piece, header, sizeof header - 1) != 0 &&
                       muster_is_scenario_text(piece, (size_t)size);
    free(piece);
    return found;
}

static void complain_of_scenario(struct muster_diagnostics *d, const char *path)
{
    char *word = NULL;
    size_t size;
    FILE *out = open_memstream(&word, &size);
    if (!out)
        muster_memory_short();
    muster_options_print_quoted(out, strlen(path) <= PATH_SHOWN ? path : "FILE");
    if (fclose(out) != 0)
        muster_memory_short();
    muster_complain_of(d, MUSTER_SEVERITY_ERROR, path, 0,
                       "this is a scenario, not a trace; make one with: "
                       "muster run %s --trace-dir traces",
                       word);
    free(word);
}

struct muster_trace *muster_trace_file_unmasked(const char *path, struct muster_diagnostics *d)
{
    const int fd = muster_input_is(path) ? open_standard_input(path, d) : open_file(path, d);
    if (fd < 0)
        return NULL;
    if (!has_scenario(fd))
        return muster_trace_open(path, fd, d);
    close(fd);
    complain_of_scenario(d, path);
    return NULL;
}

struct muster_trace *muster_trace_file_open(const char *path, struct muster_diagnostics *d)
{
    return muster_trace_mask(muster_trace_file_unmasked(path, d), d);
}

struct muster_trace *muster_trace_file_verified(const char *path, struct muster_diagnostics *d)
{
    struct muster_trace *t = muster_trace_file_open(path, d);
    if (!t || muster_trace_verify(t, d))
        return t;
    muster_trace_free(t);
    return NULL;
}

void muster_trace_file_warn_of_cut(const struct muster_trace *t, struct muster_diagnostics *d)
{
    char time[32], last[80] = "its first line";
    if (t->complete)
        return;
    if (t->count > 0) {
        muster_report_instant(muster_trace_at(t, t->count - 1)->time, time, sizeof time);
        snprintf(last, sizeof last, "record %zu at %s", t->count, time);
    }
    muster_complain_of(d, MUSTER_SEVERITY_WARNING, t->path, 0,
                       "the trace has no end line, so nothing is known after %s: the file was "
                       "cut, or the process that writes it has died or still runs",
                       last);
}

int muster_trace_file_code(const struct muster_diagnostics *d)
{
    return d->io ? MUSTER_EXIT_IO : MUSTER_EXIT_INVALID;
}
