/* SPDX-License-Identifier: Apache-2.0 */
/* `muster export` writes a trace in a form that another tool opens. */
#include "reports/export/export.h"
#include "reports/report.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/output_checks.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/trace_file.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { OPT_PERFETTO, OPT_MERMAID, OPT_PCAPNG, OPT_JSONL, OPT_EDN, FORMS };

struct request {
    int form; /* index of the form; -1: the output's ending tells */
    const char *output;
    struct muster_export x;
    struct muster_packet_counts counts;
};
#define OWN(kind, field) MUSTER_OPTION_INTO(kind, request, field)

static const struct muster_option options[] = {
    [OPT_PERFETTO] = {"--perfetto", NULL, "write a timeline for ui.perfetto.dev"},
    [OPT_MERMAID] = {"--mermaid", NULL,
                     "write a sequence diagram of what led to the end, for Markdown"},
    [OPT_PCAPNG] = {"--pcapng", NULL, "write TCP, UDP and Redis traffic for Wireshark"},
    [OPT_JSONL] = {"--jsonl", NULL, "write the trace in the full format, not compacted"},
    [OPT_EDN] = {"--edn", NULL, "write the client operations for Knossos and Elle"},
    {"--output", "FILE",
     "write here; - is standard output [-]. The extension .json, .mmd, .pcapng, .jsonl or .edn "
     "also selects the format",
     "-o", OWN(TEXT, output), .path = MUSTER_PATH_REPORT},
    {"--from", "TIME", "start at this virtual time, such as 52.3s", OWN(TIME, x.from)},
    {"--until", "TIME", "stop at this virtual time [the end]", OWN(TIME, x.until)},
    {NULL, NULL, NULL},
};

static const struct {
    const char *ending;
    bool (*write)(const struct muster_export *x);
} forms[FORMS] = {
    [OPT_PERFETTO] = {".json", muster_export_perfetto},
    [OPT_MERMAID] = {".mmd", muster_export_mermaid},
    [OPT_PCAPNG] = {".pcapng", muster_export_pcapng},
    [OPT_JSONL] = {".jsonl", muster_export_jsonl},
    [OPT_EDN] = {".edn", muster_export_edn},
};

static int check_request(struct muster_options *o, struct request *r)
{
    bool standard = strcmp(r->output, "-") == 0;
    r->x.bounded = muster_options_has(o, "--from") || muster_options_has(o, "--until");
    for (int i = 0; i < FORMS; i++) {
        if (!muster_options_has(o, options[i].name))
            continue;
        if (r->form >= 0)
            return muster_options_usage(o, "'%s' and '%s' are two formats; choose one",
                                        options[r->form].name, options[i].name);
        r->form = i;
    }
    if (!o->operand)
        return muster_options_usage(o, "no trace given; 'muster run --trace-dir DIR' writes some");
    for (int i = 0; r->form < 0 && i < FORMS; i++)
        if (muster_ends_with(r->output, forms[i].ending))
            r->form = i;
    if (r->form < 0)
        return muster_options_usage(
            o,
            "no format given: --perfetto, --mermaid or --pcapng; --jsonl is for your own programs");
    if (r->form == OPT_PCAPNG && standard && isatty(STDOUT_FILENO))
        return muster_options_usage(o, "a capture is binary: name a file with '-o'");
    if (r->form == OPT_EDN && r->x.from > 0)
        return muster_options_usage(o, "a history needs its beginning: leave out '--from'");
    if (r->x.from > r->x.until)
        return muster_options_usage(o, "'--from' is after '--until'");
    return muster_outputs_check(o);
}

/* False, after a message, if the chosen time is before or after the whole trace. */
static bool check_time(const struct muster_export *x)
{
    const struct muster_trace *t = x->trace;
    char first[32], last[32];
    if (!x->bounded)
        return true;
    if (t->count == 0) {
        muster_options_say("nothing to export: %s has no records", t->path);
        return false;
    }
    const muster_time began = muster_trace_at(t, 0)->time;
    const muster_time ended = muster_time_max(muster_trace_at(t, t->count - 1)->time, t->failed_at);
    if (x->from <= ended && x->until >= began)
        return true;
    muster_report_instant(began, first, sizeof first);
    muster_report_instant(ended, last, sizeof last);
    muster_options_say("nothing to export: %s has nothing in that time; it goes from %s to %s",
                       t->path, first, last);
    return false;
}

static int write_trace(struct request *r)
{
    if (!check_time(&r->x))
        return MUSTER_EXIT_USAGE;
    const struct muster_kinds invocations = muster_kinds_of(MUSTER_EVENT_OP_INVOKE);
    if (r->form == OPT_EDN && muster_trace_find(r->x.trace, &invocations, 0) == MUSTER_NO_RECORD) {
        muster_options_say("nothing to export: %s has no client operations", r->x.trace->path);
        return MUSTER_EXIT_USAGE;
    }
    r->x.out = muster_output_open(r->output);
    if (!r->x.out)
        return MUSTER_EXIT_IO;
    r->x.counts = &r->counts;
    bool good = forms[r->form].write(&r->x);
    if (!good)
        muster_options_say("out of memory");
    if (muster_output_close(r->x.out, r->output) != 0)
        return MUSTER_EXIT_IO;
    return good ? 0 : MUSTER_EXIT_INTERNAL;
}

static void note_omissions(const struct request *r, struct muster_diagnostics *d)
{
    const struct muster_trace *t = r->x.trace;
    if (r->form == OPT_PCAPNG && r->counts.packets == 0)
        muster_complain_of(d, MUSTER_SEVERITY_WARNING, t->path, 0,
                           "the capture is empty: the trace has no TCP, UDP or Redis traffic%s",
                           r->x.bounded ? " in that time" : "");
    if (r->counts.truncated > 0)
        muster_complain_of(d, MUSTER_SEVERITY_WARNING, t->path, 0,
                           "%zu of %zu packets are truncated; raise `trace_payloads` in the "
                           "scenario and run it again", r->counts.truncated, r->counts.packets);
    if (r->form == OPT_JSONL && t->complete && !muster_export_is_whole(&r->x))
        muster_complain_of(d, MUSTER_SEVERITY_NOTE, t->path, 0,
                           "the exported part has no end line, because the verdict and the hash "
                           "are those of the whole run");
}

static int run(struct muster_options *o, const struct muster_registry *)
{
    struct request r = {.form = -1, .output = "-", .x = {.until = MUSTER_NEVER}};
    int code = muster_options_read(o, &r, NULL);
    if (code == 0)
        code = check_request(o, &r);
    struct muster_diagnostics *d = code == 0 ? calloc(1, sizeof *d) : NULL;
    if (!d)
        return code ? code : MUSTER_EXIT_INTERNAL;
    struct muster_trace *t = muster_trace_file_verified(o->operand, d);
    r.x.trace = t;
    if (t)
        muster_trace_file_warn_of_cut(t, d);
    code = t ? write_trace(&r) : 0;
    if (t && code == 0)
        note_omissions(&r, d);
    if (!t || !muster_trace_verify(t, d))
        code = muster_trace_file_code(d);
    muster_diagnostics_print(d, stderr);
    muster_trace_free(t);
    free(d);
    return code;
}

const struct muster_command muster_command_export = {
    .name = "export",
    .operands = "TRACE",
    .summary = "write a trace for Perfetto, Mermaid, Wireshark or your own programs",
    .options = options,
    .run = run,
    .has_one_operand = true,
};
