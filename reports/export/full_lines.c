/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a compact trace or a recording with every key in every line, for programs that read it. */
#include "reports/export/export.h"

#include <errno.h>

bool muster_export_jsonl(const struct muster_export *x)
{
    const struct muster_trace *t = x->trace;
    const struct muster_trace_output output = muster_trace_output_to(x->out);
    size_t first, end;
    struct muster_trace_writer *w = muster_trace_rewrite(t, &output, false);
    if (!w)
        return false;
    muster_export_range(x, &first, &end);
    for (size_t i = first; i < end && !ferror(x->out); i++)
        muster_trace_append(w, t, i, i + 1);
    return (muster_export_is_whole(x) ? muster_trace_close_like(w, t)
                                      : muster_trace_writer_close(w, NULL)) != -ENOMEM;
}
