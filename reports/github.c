/* SPDX-License-Identifier: Apache-2.0 */
/* Prints errors as annotations, which GitHub shows at their lines. */
#include "config/yaml/inert_text.h"
#include "reports/report.h"

#include <inttypes.h>
#include <string.h>

#define WAYS_MAX 50 /* ways to fail that are told of one scenario */

/* Print a text with the escapes that GitHub's workflow commands need. */
static void print_escaped(FILE *out, const char *text, bool property)
{
    while (*text) {
        const size_t plain = strcspn(text, property ? "%\r\n:," : "%\r\n");
        muster_inert_printf(out, "%.*s", (int)plain, text);
        text += plain;
        if (*text)
            fprintf(out, "%%%02X", (unsigned char)*text++);
    }
}

/* GitHub finds a file by its path from the root of the source tree, without "./". */
static void print_annotation(FILE *out, const char *level, const struct muster_report_problem *p,
                             const char *title)
{
    const char *file = p->file;
    while (strncmp(file, "./", 2) == 0)
        file += 2 + strspn(file + 2, "/");
    fprintf(out, "::%s file=", level);
    print_escaped(out, file, true);
    fprintf(out, ",line=%" PRIu32, p->line > 0 ? p->line : 1);
    if (p->column > 0)
        fprintf(out, ",col=%" PRIu32, p->column);
    fputs(",title=", out);
    print_escaped(out, title, true);
    fputs("::", out);
    print_escaped(out, p->text, false);
    fputc('\n', out);
}

/* Where a failure belongs: its expectation or entry, else the line that names the property. */
static struct muster_report_problem place_of(const struct muster_report_scenario *s,
                                             const struct muster_report_failure *f)
{
    if (f->file[0])
        return (struct muster_report_problem){f->file, f->text, f->line, f->column};
    if (f->named_in[0])
        return (struct muster_report_problem){f->named_in, f->text, f->named_line, 0};
    return (struct muster_report_problem){s->path, f->text, 0, 0};
}

/* Whether two runs failed in the same way: they violate the same property at the same place. */
static bool is_same_way(const struct muster_report_failure *a,
                        const struct muster_report_failure *b)
{
    return strcmp(a->property, b->property) == 0 && strcmp(a->file, b->file) == 0 &&
           a->line == b->line && a->column == b->column;
}

/* One annotation for run `first`, and for all later runs that failed in the same way. */
static void print_way(FILE *out, const struct muster_report_scenario *s, uint64_t first)
{
    const struct muster_report_failure *f = s->runs[first].failure;
    uint64_t more = 0;
    char text[1024], others[64] = "";
    for (uint64_t i = first + 1; i <= s->seed_last - s->seed_first; i++)
        more += s->runs[i].failure && is_same_way(f, s->runs[i].failure);
    if (more > 0)
        snprintf(others, sizeof others, " (and %" PRIu64 " more %s)", more,
                 more == 1 ? "seed" : "seeds");
    struct muster_report_problem p = place_of(s, f);
    snprintf(text, sizeof text, "%s, seed %" PRIu64 "%s: %s\n%s", s->name, s->runs[first].seed,
             others, f->text, f->command);
    p.text = text;
    print_annotation(out, "error", &p, f->property);
}

static void print_warnings(FILE *out, const struct muster_report_scenario *s)
{
    for (uint32_t i = 0; i < s->warning_count; i++) {
        const struct muster_report_warning *w = &s->warnings[i];
        print_annotation(out, "warning",
                         &(struct muster_report_problem){w->file[0] ? w->file : s->path, w->text,
                                                         w->line, w->column},
                         s->name);
    }
}

void muster_report_github(FILE *out, const struct muster_report_scenario *s)
{
    const struct muster_report_failure *told[WAYS_MAX];
    const char *title = s->broken == MUSTER_REPORT_IO ? "unreadable scenario" : "invalid scenario";
    uint32_t count = 0;
    print_warnings(out, s);
    for (uint32_t i = 0; !s->runs && i < s->problem_count; i++)
        print_annotation(out, "error", &s->problems[i], title);
    for (uint64_t i = 0; s->runs && i <= s->seed_last - s->seed_first && count < WAYS_MAX; i++) {
        const struct muster_report_failure *f = s->runs[i].failure;
        uint32_t k = 0;
        while (f && k < count && !is_same_way(told[k], f))
            k++;
        if (!f || k < count)
            continue;
        told[count++] = f;
        print_way(out, s, i);
    }
}
