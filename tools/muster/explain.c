/* SPDX-License-Identifier: Apache-2.0 */
/* `muster explain` prints what a property demands, why, and which assumptions it makes, what a
 * kind of fault does, or what another name in a summary means. */
#include "config/yaml/memory.h"
#include "reports/report.h"
#include "sim/fuzz/patterns.h"
#include "sim/hosts/command/command_process.h"
#include "sim/os/external_tool.h"
#include "sim/runner/guards.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/fault_guide.h"
#include "tools/muster/summary_names.h"

#include <string.h>

#define WIDTH 78

static const struct muster_option options[] = {{NULL, NULL, NULL}};

/* Print a paragraph, wrapped at blanks. */
static void print_wrapped(const char *text)
{
    size_t column = 0;
    while (*text) {
        size_t blanks = strspn(text, " \n");
        text += blanks;
        size_t length = strcspn(text, " \n");
        if (length == 0)
            break;
        if (column > 0 && column + 1 + length > WIDTH) {
            putchar('\n');
            column = 0;
        }
        column += (size_t)printf("%s%.*s", column > 0 ? " " : "", (int)length, text);
        text += length;
    }
    putchar('\n');
}

static void print_assumptions(uint32_t assumes)
{
    static const char *const what[] = {
#define X(id, name, text) name ": " text,
        MUSTER_ASSUMPTIONS(X)
#undef X
    };
    if (assumes == 0) {
        printf("\nassumes nothing\n");
        return;
    }
    printf("\nassumes (a scenario that drops an assumption does not check the property)\n");
    for (size_t i = 0; i < sizeof what / sizeof *what; i++)
        if (assumes >> i & 1)
            printf("  %s\n", what[i]);
}

static void explain(const struct muster_property *p, const char *when)
{
    printf("%s (%s, %s)\n\n", p->name, p->class == MUSTER_SAFETY ? "safety" : "liveness", when);
    print_wrapped(p->rule);
    if (p->explain) {
        putchar('\n');
        print_wrapped(p->explain);
    }
    print_assumptions(p->assumes);
}

static void explain_fault(const struct muster_fault_guide *f)
{
    printf("%s (fault)\n\n", f->name);
    print_wrapped(f->meaning);
    printf("\nin a timeline\n  - {%s%s}\n\nadded by the fuzzer ('muster docs fault-kinds' has the "
           "legend)\n  to programs: %s\n  to musterd: %s\n",
           strncmp(f->entry, "when:", 5) == 0 ? "" : "at: 5s, ", f->entry, f->for_programs,
           f->for_musterd);
}

static void explain_pattern(const struct muster_pattern *p)
{
    struct muster_memory m = {0};
    const bool is_column = p->column.rows != MUSTER_ROW_NONE;
    printf("%s (%s)\n\n", p->name,
           is_column ? "column of the fault matrix" : "pattern of the search");
    print_wrapped(muster_tool_format(&m, "%s.", p->summary));
    putchar('\n');
    if (is_column)
        print_wrapped(muster_tool_format(
            &m, "It uses the fault `%s`. If a campaign lists it as turned off, "
                "`muster fuzz -v` says how to turn it on.",
            muster_fault_names[p->column.fault]));
    printf("See 'muster docs fuzzing'.\n");
    muster_memory_free(&m);
}

/* A walk through all names, which prints each meaning of the one that is wanted. */
struct lookup {
    const char *wanted;
    size_t meanings;    /* that were printed */
    const char **names; /* receives all names; may be null */
    size_t count;
};

/* If so, the caller prints a meaning. */
static bool is_wanted(struct lookup *x, const char *name)
{
    if (x->names)
        x->names[x->count] = name;
    x->count++;
    if (strcmp(name, x->wanted) != 0)
        return false;
    if (x->meanings++ > 0)
        putchar('\n');
    return true;
}

/* A property may be in several lists, and the first counts. */
static void look_up_property(struct lookup *x, const struct muster_registry *registry)
{
    for (const struct muster_property *const *p = registry->properties; *p && !x->meanings; p++)
        if (is_wanted(x, (*p)->name))
            explain(*p, (*p)->by_default ? "checked by default for C processes"
                                         : "checked if named or implied");
    for (size_t i = 0; i < MUSTER_GUARDS && !x->meanings; i++)
        if (is_wanted(x, muster_guards[i].name))
            explain(&muster_guards[i], "checked in every run");
    for (const struct muster_property *const *p = muster_service_properties; *p && !x->meanings;
         p++)
        if (is_wanted(x, (*p)->name))
            explain(*p, (*p)->by_default ? "checked with `process: command`"
                                         : "checked with `process: command`, if named");
}

static void look_up(struct lookup *x, const struct muster_registry *registry)
{
    look_up_property(x, registry);
    for (const struct muster_fault_guide *f = muster_fault_guide; f->name; f++)
        if (is_wanted(x, f->name))
            explain_fault(f);
    for (uint32_t i = MUSTER_PATTERN_FIRST; i < muster_pattern_count; i++)
        if (is_wanted(x, muster_patterns[i].name))
            explain_pattern(&muster_patterns[i]);
    for (const struct muster_summary_name *n = muster_summary_names; n->name; n++) {
        if (!is_wanted(x, n->name))
            continue;
        printf("%s (%s)\n\n", n->name, n->kind);
        print_wrapped(n->meaning);
        printf("\nSee 'muster docs %s'.\n", n->page);
    }
}

/* count: of all names. */
static int report_unknown(const struct muster_registry *registry, const char *name, size_t count)
{
    struct muster_memory m = {0};
    struct lookup x = {name, .names = muster_memory_take(&m, (count + 1) * sizeof *x.names)};
    look_up(&x, registry);
    const char *near = muster_suggest(name, x.names);
    if (near)
        muster_options_say("unknown property or fault '%s', did you mean '%s'?", name, near);
    else
        muster_options_say("unknown property or fault '%s'; 'muster list --properties --faults' "
                           "lists the built-in ones, and a scenario's own are in its script",
                           name);
    muster_memory_free(&m);
    return MUSTER_EXIT_USAGE;
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    char *name;
    int count;
    if (!muster_options_operands(o, 1, 1, &name, &count))
        return MUSTER_EXIT_USAGE;
    struct lookup x = {name};
    look_up(&x, registry);
    return x.meanings > 0 ? 0 : report_unknown(registry, name, x.count);
}

const struct muster_command muster_command_explain = {
    .name = "explain",
    .operands = "PROPERTY|FAULT",
    .summary = "explain a property, a fault, or another name in a summary",
    .options = options,
    .run = run,
};
