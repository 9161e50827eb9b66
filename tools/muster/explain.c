/* SPDX-License-Identifier: Apache-2.0 */
/* `muster explain` prints what a property demands, why, and which assumptions it makes, or what a
 * kind of fault does. */
#include "config/yaml/memory.h"
#include "reports/report.h"
#include "sim/hosts/command/command_process.h"
#include "sim/runner/guards.h"
#include "tools/muster/fault_guide.h"
#include "tools/muster/options.h"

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

static int report_unknown(const struct muster_registry *registry, const char *name)
{
    size_t n = MUSTER_GUARDS;
    for (const struct muster_property *const *p = registry->properties; *p; p++)
        n++;
    for (const struct muster_property *const *p = muster_service_properties; *p; p++)
        n++;
    for (const struct muster_fault_guide *f = muster_fault_guide; f->name; f++)
        n++;
    struct muster_memory m = {0};
    const char **names = muster_memory_take(&m, (n + 1) * sizeof *names), **next = names;
    for (const struct muster_property *const *p = registry->properties; *p; p++)
        *next++ = (*p)->name;
    for (const struct muster_property *const *p = muster_service_properties; *p; p++)
        *next++ = (*p)->name;
    for (size_t i = 0; i < MUSTER_GUARDS; i++)
        *next++ = muster_guards[i].name;
    for (const struct muster_fault_guide *f = muster_fault_guide; f->name; f++)
        *next++ = f->name;
    const char *near = muster_suggest(name, names);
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
    for (const struct muster_property *const *p = registry->properties; *p; p++) {
        if (strcmp((*p)->name, name) == 0) {
            explain(*p, (*p)->by_default ? "checked by default for C processes"
                                         : "checked if named or implied");
            return 0;
        }
    }
    for (size_t i = 0; i < MUSTER_GUARDS; i++) {
        if (strcmp(muster_guards[i].name, name) == 0) {
            explain(&muster_guards[i], "checked in every run");
            return 0;
        }
    }
    for (const struct muster_property *const *p = muster_service_properties; *p; p++) {
        if (strcmp((*p)->name, name) == 0) {
            explain(*p, (*p)->by_default ? "checked with `process: command`"
                                         : "checked with `process: command`, if named");
            return 0;
        }
    }
    for (const struct muster_fault_guide *f = muster_fault_guide; f->name; f++) {
        if (strcmp(f->name, name) == 0) {
            explain_fault(f);
            return 0;
        }
    }
    return report_unknown(registry, name);
}

const struct muster_command muster_command_explain = {
    .name = "explain",
    .operands = "PROPERTY|FAULT",
    .summary = "explain what a property requires and why, or what a fault does",
    .options = options,
    .run = run,
};
