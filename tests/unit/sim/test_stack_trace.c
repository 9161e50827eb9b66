/* SPDX-License-Identifier: Apache-2.0 */
/* The error and the place of a stack trace, in the layouts of each runtime. */
#include "sim/hosts/command/output/stack_trace.h"
#include "sim/hosts/command/output/thread_death.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define TEXT_SIZE 2048
#define TRACEBACK "Traceback (most recent call last):\n"

struct found {
    unsigned count;
    struct stack_trace_reader last;
};

static struct found read_text(const char *text)
{
    struct found f = {0};
    char copy[2 * TEXT_SIZE], *rest = copy;
    (void)snprintf(copy, sizeof copy, "%s", text);
    for (const char *line; (line = strsep(&rest, "\n"));)
        f.count += stack_trace_read(&f.last, line);
    f.count += stack_trace_end(&f.last);
    return f;
}

static struct found read_as_json(const char *text)
{
    char line[2 * TEXT_SIZE], *at = stpcpy(line, "{\"level\":\"error\",\"stack\":\"");
    for (; *text; text++) {
        if (strchr("\n\t\"\\", *text))
            *at++ = '\\';
        *at++ = *text == '\n' ? 'n' : *text == '\t' ? 't' : *text;
    }
    (void)stpcpy(at, "\",\"id\":7}");
    return read_text(line);
}

/* In a layout, `@` stands for words or numbers that vary, `#` for a line, and `%` for a type. */
static uint32_t place_of(const char *layout, const char *data, const char *line, const char *type)
{
    char text[TEXT_SIZE] = "", *at = text;
    for (; *layout; layout++)
        at = stpcpy(at, *layout == '@'   ? data
                        : *layout == '#' ? line
                        : *layout == '%' ? type
                                         : (char[]){*layout, 0});
    const struct found plain = read_text(text), quoted = read_as_json(text);
    assert_true(plain.count > 0);
    assert_int_equal(quoted.count, 1);
    assert_int_equal(quoted.last.place, plain.last.place);
    return plain.last.place;
}

static void expect_place(const char *layout)
{
    const uint32_t place = place_of(layout, "12", "7", "KeyError");
    assert_int_equal(place_of(layout, "3fab", "7", "KeyError"), place);
    assert_int_not_equal(place_of(layout, "12", "8", "KeyError"), place);
    if (strchr(layout, '%'))
        assert_int_not_equal(place_of(layout, "12", "7", "TypeError"), place);
}

#define FRAME(margin, line)                                                                        \
    margin "  File \"/tmp/@/a.py\", line " line ", in f\n" margin "    g()\n"

TEST(python_has_a_place)
{
    expect_place(TRACEBACK FRAME("", "#") FRAME("", "2") "%: order @");
}

TEST(a_python_cause_is_a_part_of_the_place)
{
    expect_place(TRACEBACK FRAME("", "#") "%: @\n\n"
                 "The above exception was the direct cause of the following exception:\n\n"
                 TRACEBACK FRAME("", "2") "RuntimeError: @");
}

#define GROUP(line)                                                                                \
    "  + Exception Group " TRACEBACK FRAME("  | ", line)                                           \
    "  | ExceptionGroup: @ (2 sub-exceptions)\n  +-+---------------- 1 ----------------\n"
#define MEMBER(line) "    | " TRACEBACK FRAME("    | ", line) "    | %: @\n"
#define NESTED                                                                                     \
    "    | Exception Group " TRACEBACK FRAME("    | ", "4")                                        \
    "    | ExceptionGroup: b (1 sub-exception)\n    +-+---------------- 1 ----------------\n"      \
    "      | %: @\n      +------------------------------------\n"
#define SECOND "    +---------------- 2 ----------------\n"
#define END    "    +------------------------------------\n"

TEST(a_member_of_a_group_has_a_place)
{
    expect_place(GROUP("2") MEMBER("#") END);
    expect_place(GROUP("#") "    | %: @\n" END);
    expect_place(GROUP("#") NESTED);
    assert_int_equal(place_of(GROUP("2") MEMBER("#") END, "a", "7", "KeyError"),
                     place_of(GROUP("2") NESTED SECOND MEMBER("#") END, "a", "7", "KeyError"));
    const struct found f = read_text(GROUP("2") MEMBER("3") SECOND "    | OSError: full\n" END);
    assert_int_equal(f.count, 2);
    assert_string_equal(f.last.error, "OSError: full");
}

TEST(a_thread_dies_of_the_first_member_of_a_group)
{
    struct thread_death d;
    char text[] = GROUP("2") "    | OSError: full\n" SECOND MEMBER("3") END, *rest = text;
    assert_true(thread_death_begin(&d, "Exception in thread poller:"));
    for (const char *line; (line = strsep(&rest, "\n"));)
        thread_death_continue(&d, line);
    assert_string_equal(d.error, "OSError: full");
}

TEST(the_depth_of_a_recursion_does_not_count)
{
    assert_int_equal(read_text(TRACEBACK FRAME("", "2") "OSError").last.place,
                     read_text(TRACEBACK FRAME("", "2") FRAME("", "2") "OSError").last.place);
}

TEST(source_lines_are_neither_strings_nor_margins)
{
    const char *text = TRACEBACK "  File \"a.py\", line 1, in f\n    send(b\"a\\nb\\n  c\"\n"
                                 "    + tail\n    | flag)\nOSError: b'a\\n  c'";
    assert_string_equal(read_text(text).last.error, "OSError: b'a\\n  c'");
    assert_string_equal(read_as_json(text).last.error, "OSError: b'a\\n  c'");
}

TEST(the_jvm_has_a_place)
{
    expect_place("Exception in thread \"t-@\" a.%: order @\n\tat a.Net.call(Net.java:3)\n"
                 "\tat a.App$$Lambda/0x00@.run(Unknown Source)\n\tat a.App.main(App.java:#)");
    expect_place("a.BadException: @\n\tat a.App.main(App.java:2)\nCaused by: a.%: @\n"
                 "\tat a.Net.call(Net.java:#)\n\t... @ more");
}

TEST(node_has_a_place)
{
    expect_place("poll @ failed: %: order @\n    at call (/@/net.js:3:9)\n    at /@/a.js:#:2\n"
                 "    at tick@ (node:internal/timers:@:5) {\n  id: '@'\n}");
}

TEST(go_has_a_place)
{
    expect_place("http: panic serving @: order @\ngoroutine @ [running]:\n"
                 "main.(*T).f({0x@, 0x1})\n\t/app/net.go:3 +0x@\nmain.g(...)\n\t/app/a.go:#\n"
                 "created by main.main in goroutine @\n\t/app/a.go:1 +0x1d");
}

TEST(rust_has_a_place)
{
    expect_place("thread 'w@' (@) panicked at src/a.rs:#:5:\norder @\nnote: run with @");
    expect_place("thread 'main' panicked at 'order @', src/a.rs:#:5\n");
    expect_place("thread 'main' panicked at src/net.rs:3:5:\norder @\nstack backtrace:\n"
                 "   0: a::call\n             at ./src/net.rs:3:5\n"
                 "   1: a::main\n             at ./src/a.rs:#:5");
}

TEST(frames_end_with_the_next_line_or_with_a_pause)
{
    struct stack_trace_reader r = {0};
    assert_false(stack_trace_read(&r, "Error: one"));
    assert_false(stack_trace_read(&r, "    at f (a.js:1:2)"));
    assert_true(stack_trace_read(&r, "Error: two"));
    assert_string_equal(r.error, "Error: one");
    assert_false(stack_trace_end(&r));
    assert_false(stack_trace_read(&r, "    at f (a.js:1:2)"));
    assert_true(stack_trace_end(&r));
    assert_string_equal(r.error, "Error: two");
    assert_false(stack_trace_end(&r));
}
