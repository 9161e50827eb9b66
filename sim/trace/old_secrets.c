/* SPDX-License-Identifier: Apache-2.0 */
/* See old_secrets.h. */
#include "sim/trace/old_secrets.h"

#include "sim/runner/temporary_file.h"
#include "sim/scenario/credentials.h"
#include "sim/scenario/relocate.h"
#include "sim/scenario/secret_values.h"

#include <errno.h>
#include <fcntl.h>

/* What to mask in the records; null for a model. Sets `is_secret` in *sources. */
static const struct muster_redaction *find_secrets(const struct muster_trace *t,
                                                   struct muster_sources *sources,
                                                   struct muster_memory *m)
{
    struct muster_diagnostics *unheard = muster_memory_take(m, sizeof *unheard);
    struct muster_scenario *s = muster_memory_take(m, sizeof *s);
    (void)muster_locations_restore(sources, &t->sources, t->path, unheard);
    s->root = muster_scenario_resolve(t->scenario, sources, m, unheard);
    s->redaction = s->root ? secrets_load(s->root, m, unheard) : NULL;
    secrets_protect_sources(s, sources, unheard);
    if (s->root || strcmp(t->process, "command") != 0)
        return s->redaction;
    struct credential_search x = {NULL, muster_redaction_new(m), m}; /* only the text can tell */
    for (const struct muster_source *one = sources->first; one; one = one->next)
        credentials_add_from(&x, one->text, true);
    return x.found;
}

/* text: may be null. */
static const char *masked(void (*redact)(const struct muster_redaction *, char *),
                          const struct muster_redaction *secrets, const char *text,
                          struct muster_memory *m)
{
    char *copy = text ? muster_memory_copy(m, text, strlen(text)) : NULL;
    if (copy)
        redact(secrets, copy);
    return copy;
}

/* Returns 0 or -errno. */
static int write_masked(FILE *out, struct muster_trace *t, const struct muster_redaction *secrets)
{
    const struct muster_trace_output output = muster_trace_output_to(out);
    struct muster_trace_writer *w =
        muster_trace_rewrite(t, &output, t->format == MUSTER_TRACE_FORMAT_COMPACT);
    if (!w)
        muster_memory_short();
    struct muster_redacted_streams *streams = muster_trace_writer_state(w, sizeof *streams);
    for (size_t i = 0; i < t->count; i++) {
        struct muster_memory m = {0};
        struct muster_record r = muster_redact_record(secrets, streams, muster_trace_at(t, i), &m);
        r.call = masked(muster_redact_call, secrets, r.call, &m);
        r.whole_entry = masked(muster_redact_text, secrets, r.whole_entry, &m);
        muster_trace_writer_append(w, &r, r.process == MUSTER_NOBODY ? NULL : t->names[r.process]);
        muster_memory_free(&m);
    }
    if (t->text)
        muster_redact_failure(secrets, (char *)(uintptr_t)t->text);
    struct muster_evidence *e = (struct muster_evidence *)(uintptr_t)&t->evidence;
    muster_redact_failure(secrets, e->subject);
    muster_redact_failure(secrets, e->quote);
    const int error = muster_trace_close_like(w, t);
    return error == 0 && fflush(out) != 0 ? -errno : error;
}

/* Null after an error in *d. */
static struct muster_trace *masked_copy(struct muster_trace *t,
                                        const struct muster_redaction *secrets,
                                        struct muster_diagnostics *d)
{
    if (!muster_trace_verify(t, d))
        return NULL;
    int fd = muster_temporary_file_large_unnamed(), error = fd < 0 ? errno : 0;
    if (!error) {
        FILE *out = fdopen(fd, "w");
        if (!out)
            muster_memory_short();
        if (!(error = -write_masked(out, t, secrets)) && (fd = fcntl(fd, F_DUPFD_CLOEXEC, 0)) < 0)
            error = errno;
        (void)fclose(out);
    }
    if (error) {
        d->io = true;
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, t->path, 0,
                           "cannot be copied to a temporary file in TMPDIR or /tmp: %s",
                           strerror(error));
        return NULL;
    }
    struct muster_trace *copy = muster_trace_open(t->path, fd, d);
    if (copy && muster_trace_verify(t, d))
        return copy;
    muster_trace_free(copy);
    return NULL;
}

/* The name of a location repeats that of its source, which may be `--with KEY=SECRET`. */
static bool is_or_locates(const struct muster_source *a, const struct muster_source *b)
{
    const char *name = muster_source_is_location(a) ? strchr(a->path, ' ') + 1 : a->path;
    return strcmp(name, b->path) == 0;
}

static bool precedes_0_10(const char *version)
{
    return strlen(version) < strlen("0.10") || (version[0] == '0' && version[3] == '.');
}

struct muster_trace *muster_trace_migrate_secrets(struct muster_trace *t,
                                                  struct muster_diagnostics *d)
{
    if (!t || !precedes_0_10(t->version) || muster_trace_is_recording(t))
        return t;
    struct muster_memory m = {0};
    struct muster_sources sources = {0};
    const struct muster_redaction *secrets = find_secrets(t, &sources, &m);
    struct muster_trace *shown = secrets ? masked_copy(t, secrets, d) : t;
    for (struct muster_source *own = shown ? shown->sources.first : NULL; own; own = own->next)
        for (const struct muster_source *one = sources.first; one; one = one->next)
            own->is_secret |= one->is_secret && is_or_locates(own, one);
    if (shown != t)
        muster_trace_free(t);
    muster_sources_free(&sources);
    muster_memory_free(&m);
    return shown;
}
