/* SPDX-License-Identifier: Apache-2.0 */
/* See masked_trace.h. */
#include "sim/trace/masked_trace.h"

#include "sim/document/document_parts.h"
#include "sim/os/temporary_file.h"
#include "sim/scenario/stored/credentials.h"
#include "sim/scenario/stored/relocate.h"
#include "sim/scenario/stored/secret_values.h"

#include <errno.h>
#include <fcntl.h>

/* What to mask in the records; null: nothing. Sets `is_secret` in *sources. */
static const struct muster_redaction *find_secrets(const struct muster_trace *t,
                                                   struct muster_sources *sources,
                                                   struct muster_memory *m)
{
    struct muster_diagnostics *unheard = muster_memory_take(m, sizeof *unheard);
    (void)muster_locations_restore(sources, &t->sources, t->path, unheard);
    const struct muster_doc *root = muster_scenario_resolve(t->scenario, sources, m, unheard);
    const struct muster_redaction *secrets = root ? secrets_load(root, m, unheard) : NULL;
    secrets_protect_sources(root, secrets, sources, unheard);
    if (root || strcmp(t->process, "command") != 0)
        return secrets;
    struct credential_search x = {NULL, muster_redaction_new(m), m}; /* only the text can tell */
    for (const struct muster_source *one = sources->first; one; one = one->next)
        credentials_add_from(&x, one->text, true);
    return x.found;
}

/* The bytes between the texts of a record end each of them. */
static void add_from_data(struct credential_search *x, struct muster_bytes data)
{
    char *text = muster_memory_take(x->memory, data.size + 1);
    for (size_t i = 0; i < data.size; i++)
        text[i] = data.at[i] < ' ' ? '\n' : (char)data.at[i];
    credentials_add_from(x, text, false);
}

/* The secrets of a verified recording are in its config, and in what operators have sent. Returns
 * null if there are none, and otherwise masks the config. */
static const struct muster_redaction *mask_recording(struct muster_trace *t,
                                                     struct muster_memory *m)
{
    struct muster_sources sources = {.sealed = true};
    struct muster_document document = {0};
    struct credential_search x = {NULL, muster_redaction_new(m), m};
    if (t->sources.first)
        (void)muster_document_parse(&document, t->sources.first, NULL,
                                    muster_memory_take(m, sizeof(struct muster_diagnostics)));
    if ((x.root = document.root))
        secrets_collect(x.found, x.root, m);
    struct muster_kinds kinds = muster_kinds_of(MUSTER_IN_COMMAND);
    muster_kinds_add(&kinds, MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION);
    for (size_t i = 0; (i = muster_trace_find(t, &kinds, i)) != MUSTER_NO_RECORD; i++)
        add_from_data(&x, muster_trace_at(t, i)->data);
    const bool has_secrets = t->sources.first && x.root && muster_redaction_has_values(x.found);
    if (has_secrets) {
        const char *text = muster_doc_yaml(
            muster_redact_document(x.found, muster_doc_with(x.root, "env", NULL, m), m), m);
        muster_source_add(&sources, t->sources.first->path, text, strlen(text));
        muster_sources_free(&t->sources);
        t->sources = sources;
    }
    muster_document_free(&document);
    return has_secrets ? x.found : NULL;
}

/* Returns 0 or -errno. */
static int write_masked(FILE *out, struct muster_trace *t, const struct muster_redaction *secrets)
{
    for (const struct muster_source *one = t->settings.first; one; one = one->next)
        muster_redact_text(secrets, one->text);
    const struct muster_trace_output output = muster_trace_output_to(out);
    struct muster_trace_writer *w =
        muster_trace_rewrite(t, &output, t->format == MUSTER_TRACE_FORMAT_COMPACT);
    if (!w)
        muster_memory_short();
    struct muster_redacted_streams *streams = muster_trace_writer_state(w, sizeof *streams);
    uint64_t hash = MUSTER_HASH_START;
    for (size_t i = 0; i < t->count; i++) {
        struct muster_memory m = {0};
        struct muster_record r = muster_redact_record(secrets, streams, muster_trace_at(t, i), &m);
        muster_trace_writer_append(w, &r, r.process == MUSTER_NOBODY ? NULL : t->names[r.process]);
        hash = muster_record_hash(hash, &r);
        muster_memory_free(&m);
    }
    if (muster_trace_is_recording(t)) /* the copy replays with its masked config */
        t->hash = hash;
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
    if (fd >= 0) {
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

static bool precedes_0_11(const char *version)
{
    return strlen(version) < strlen("0.10") || strncmp(version, "0.10.", strlen("0.10.")) == 0 ||
           (version[0] == '0' && version[3] == '.');
}

struct muster_trace *muster_trace_mask(struct muster_trace *t, struct muster_diagnostics *d)
{
    if (!t || (!precedes_0_11(t->version) && !muster_trace_is_recording(t)))
        return t;
    if (muster_trace_is_recording(t) && !muster_trace_verify(t, d)) {
        muster_trace_free(t);
        return NULL;
    }
    struct muster_memory m = {0};
    struct muster_sources sources = {0};
    const struct muster_redaction *secrets =
        muster_trace_is_recording(t) ? mask_recording(t, &m) : find_secrets(t, &sources, &m);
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
