/* SPDX-License-Identifier: Apache-2.0 */
/* Checks configs of members and of the daemon for `muster lint`. */
#include "config/daemon/daemon_config.h"
#include "config/node/include.h"
#include "config/node/node_config.h"
#include "reports/report.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/standard_input.h"
#include "tools/muster/lint.h"

#include <stdlib.h>
#include <string.h>

/* The kind of a file. Its errors are discarded here: the check of that kind reports them. */
static enum muster_file_kind kind_of(const char *path, struct muster_diagnostics *unheard)
{
    struct muster_sources sources = {0};
    struct muster_document doc = {0};
    enum muster_file_kind kind = MUSTER_FILE_SCENARIO;
    muster_input_add(&sources, path);
    const struct muster_source *source =
        muster_source_open(&sources, path, unheard, (struct muster_mark){0});
    if (source)
        (void)muster_document_parse_raw(&doc, source, unheard);
    if (doc.root)
        kind = muster_file_kind(doc.root);
    muster_document_free(&doc);
    muster_sources_free(&sources);
    *unheard = (struct muster_diagnostics){0};
    return kind;
}

static int check_config(const char *path, enum muster_file_kind kind, bool verbose,
                        struct muster_diagnostics *d)
{
    struct muster_sources sources = {0};
    struct muster_document doc = {0};
    struct muster_memory memory = {0};
    const struct muster_reading reading = {&sources, muster_environment(&memory), &memory, d};
    struct muster_live_config *config = muster_memory_take(&memory, sizeof *config);
    muster_input_add(&sources, path);
    const struct muster_source *source =
        muster_source_open(&sources, path, d, (struct muster_mark){0});
    if (source && kind == MUSTER_FILE_DAEMON) {
        (void)muster_live_config_lint(config, path, &sources, d);
        muster_complain(d, MUSTER_SEVERITY_NOTE, (struct muster_mark){source},
                        "files, programs and Redis are checked by 'musterd --config %s --check'",
                        path);
    } else if (source) {
        (void)muster_document_parse(&doc, source, reading.env, d);
    }
    if (doc.root)
        (void)muster_node_config_load(&config->node, muster_config_include(doc.root, &reading),
                                      NULL, d);
    muster_diagnostics_print(d, stderr);
    if (verbose && d->errors == 0)
        muster_lint_tell_times(path, NULL, &config->core);
    int code = d->errors == 0 ? 0 : d->io ? MUSTER_EXIT_IO : MUSTER_EXIT_INVALID;
    muster_document_free(&doc);
    muster_sources_free(&sources);
    muster_live_config_free(config);
    muster_memory_free(&memory);
    return code;
}

struct muster_lint_count muster_lint_configs(struct muster_paths *paths, bool verbose)
{
    struct muster_lint_count n = {0};
    struct muster_diagnostics *d = calloc(1, sizeof *d);
    size_t kept = 0;
    if (!d)
        abort();
    for (size_t i = 0; i < paths->count; i++) {
        char *path = paths->at[i];
        enum muster_file_kind kind = kind_of(path, d);
        if (kind == MUSTER_FILE_SCENARIO) {
            paths->at[kept++] = path;
            continue;
        }
        int code = check_config(path, kind, verbose, d);
        n.files++;
        n.invalid += code == MUSTER_EXIT_INVALID;
        n.unreadable += code == MUSTER_EXIT_IO;
        n.code = muster_more_severe(n.code, code);
        memset(d, 0, sizeof *d);
        free(path);
    }
    paths->count = kept;
    free(d);
    return n;
}
