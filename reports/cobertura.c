/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the coverage of configs as Cobertura XML (coverage-04.dtd): a class for each file, and a
 * branch for each rule that shares its line. */
#include "reports/config_coverage.h"
#include "reports/xml_text.h"

#include <string.h>

struct totals {
    uint32_t rules, covered_rules, lines, covered_lines, branches, covered_branches;
};

/* The index after the last rule in the same file, or the same line of it. */
static uint32_t end_of(const struct muster_config_coverage *c, uint32_t first, bool of_line)
{
    uint32_t end = first;
    while (end < c->count && strcmp(c->at[end].file, c->at[first].file) == 0 &&
           (!of_line || c->at[end].line == c->at[first].line))
        end++;
    return end;
}

static struct totals add_up(const struct muster_config_coverage *c, uint32_t first, uint32_t end)
{
    struct totals t = {0};
    while (first < end) {
        const uint32_t rules = end_of(c, first, true) - first;
        uint32_t covered = 0;
        for (uint32_t i = 0; i < rules; i++)
            covered += c->reach[first++] != 0;
        t.rules += rules;
        t.covered_rules += covered;
        t.lines++;
        t.covered_lines += covered == rules;
        t.branches += rules > 1 ? rules : 0;
        t.covered_branches += rules > 1 ? covered : 0;
    }
    return t;
}

static void print_rate(FILE *out, const char *name, uint32_t part, uint32_t whole)
{
    const unsigned rate = whole > 0 ? (unsigned)((uint64_t)part * 10000 / whole) : 10000;
    fprintf(out, " %s=\"%u.%04u\"", name, rate / 10000, rate % 10000);
}

static void print_rates(FILE *out, struct totals t)
{
    print_rate(out, "line-rate", t.covered_lines, t.lines);
    print_rate(out, "branch-rate", t.covered_branches, t.branches);
    fputs(" complexity=\"0\">\n", out);
}

static void print_file(FILE *out, const struct muster_config_coverage *c, uint32_t first)
{
    const uint32_t end = end_of(c, first, false);
    fputs("    <class", out);
    muster_xml_attribute(out, "name", c->at[first].path);
    muster_xml_attribute(out, "filename", c->at[first].path);
    print_rates(out, add_up(c, first, end));
    fputs("     <methods/>\n     <lines>\n", out);
    for (uint32_t i = first; i < end; i = end_of(c, i, true)) {
        const struct totals t = add_up(c, i, end_of(c, i, true));
        fprintf(out, "      <line number=\"%u\" hits=\"%u\" branch=\"%s\"", (unsigned)c->at[i].line,
                (unsigned)t.covered_lines, t.rules > 1 ? "true" : "false");
        if (t.rules > 1)
            fprintf(out, " condition-coverage=\"%u%% (%u/%u)\"",
                    (unsigned)(100 * t.covered_rules / t.rules), (unsigned)t.covered_rules,
                    (unsigned)t.rules);
        fputs("/>\n", out);
    }
    fputs("     </lines>\n    </class>\n", out);
}

void muster_config_coverage_cobertura(FILE *out, const struct muster_config_coverage *c)
{
    const struct totals t = add_up(c, 0, c->count);
    fprintf(out,
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<coverage version=\"muster\" "
            "timestamp=\"0\" lines-covered=\"%u\" lines-valid=\"%u\" branches-covered=\"%u\" "
            "branches-valid=\"%u\"",
            (unsigned)t.covered_lines, (unsigned)t.lines, (unsigned)t.covered_branches,
            (unsigned)t.branches);
    print_rates(out, t);
    fputs(" <sources><source>.</source></sources>\n <packages>\n  <package name=\"config\"", out);
    print_rates(out, t);
    fputs("   <classes>\n", out);
    for (uint32_t i = 0; i < c->count; i = end_of(c, i, false))
        print_file(out, c, i);
    fputs("   </classes>\n  </package>\n </packages>\n</coverage>\n", out);
}
