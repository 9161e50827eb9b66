/* SPDX-License-Identifier: Apache-2.0 */
/* The parser for `cargo test`. */
#include "sim/hosts/command/test_runners/test_reading.h"

static const struct summary summaries[] = {
    {"running [0-9]* test", START},
    {"running [0-9]* tests", START},
    {"test result: * passed; * failed; *", END, {" passed", " measured"}, {" failed"}},
    {"error: could not compile *", TROUBLE},
    {NULL},
};

/* "0 passed" alone is no explanation: it also appears when another harness runs the tests. */
static const char *const explanations[] = {
    "test result: ok. 0 passed; 0 failed; [1-9]* ignored; *",
    "test result: ok. 0 passed; * measured; [1-9]* filtered out*",
    NULL,
};

/* No other harness has run if every binary reports 0 tests, and nothing else is printed. */
static void count_binaries(struct reading *x)
{
    struct test_totals *t = &x->tests->totals;
    if (after(x->text, "Running ") || after(x->text, "Doc-tests "))
        t->cargo.named++;
    else if (strcmp(x->line, "running 0 tests") == 0)
        t->cargo.empty++;
    else if (t->cargo.named + t->cargo.empty > 0 && !after(x->line, "test result: ok. 0 passed"))
        t->cargo.has_other_output = true;
}

/* Only panics count as frames, because RUST_BACKTRACE decides whether there are others. */
static bool read_line(struct reading *x)
{
    const char *name = after(x->line, "thread '");
    const char *place = name ? strstr(name, " panicked at ") : NULL;
    const bool is_captured = x->o->section == TEST_CARGO_FAILURES;
    struct test_identity *all = &x->tests->identity;
    count_binaries(x);
    for (uint32_t i = 0; x->o->outcome.panicked && i < all->count; i++) {
        if (all->at[i].name_hash != x->o->outcome.panicked)
            continue;
        const uint32_t current = all->current;
        all->current = i + 1;
        emit_outcome(x, test_outcome_of_message(x->text), x->text);
        all->current = current;
    }
    x->o->outcome.panicked = 0;
    if (place) {
        if (!is_captured) /* the thread has the name of its test, which may expect the panic */
            (void)emit_test(x, name, strchr(name, '\''), false, TEST_IDENTITY);
        emit_frame(x, place + strlen(" panicked "));
        if (after(place, " panicked at '")) /* before Rust 1.73 */
            emit_outcome(x, test_outcome_of_message(place), place + strlen(" panicked at "));
        else if (current_test(x))
            x->o->outcome.panicked = current_test(x)->name_hash;
        emit_test_end(x, is_captured ? 0 : TEST_IDENTITY);
        x->readers |= TEST_IDENTITY;
        return true;
    }
    if (strcmp(x->line, "failures:") == 0)
        return emit_section(x, TEST_CARGO_FAILURES, TEST_IDENTITY);
    if (!is_captured)
        return false;
    if (after(x->line, "test result: "))
        return emit_section(x, TEST_ANYWHERE, TEST_IDENTITY);
    if ((name = after(x->line, "---- ")) && strstr(name, " stdout ----")) {
        x->o->has_details = true;
        return emit_test(x, name, strstr(name, " stdout ----"), true, TEST_IDENTITY);
    }
    return !x->o->has_details && (name = after(x->line, "    ")) &&
           emit_test(x, name, NULL, true, TEST_IDENTITY);
}

const struct test_runner test_runner_cargo = {read_line, summaries, explanations};
