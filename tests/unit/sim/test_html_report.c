/* SPDX-License-Identifier: Apache-2.0 */
/* Reports: what is written into a part is read back, a full disk is noticed, and no path of this
 * machine gets in. */
#include "reports/html_report.h"
#include "reports/shown_path.h"
#include "tests/lib/unit_test.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

static char folder[] = "/tmp/muster-report-XXXXXX";

static int enter_folder(void **state)
{
    return !mkdtemp(folder) || chdir(folder) != 0;
}

static int leave_folder(void **state)
{
    unlink("report.html");
    unlink("inside.yaml");
    return chdir("/") != 0 || rmdir(folder) != 0;
}

TESTS_SHARE(enter_folder, leave_folder)

static char *read_report(void)
{
    FILE *in = fopen("report.html", "r");
    assert_non_null(in);
    char *text = calloc(1, 4 << 20);
    assert_non_null(text);
    assert_true(fread(text, 1, (4 << 20) - 1, in) > 0);
    fclose(in);
    return text;
}

/* Decode base64 up to the next '<'. Returns the number of bytes. */
static size_t decode(const char *text, unsigned char *out)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    uint32_t bits = 0, count = 0;
    size_t n = 0;
    for (; *text != '<' && *text != '='; text++) {
        const char *digit = strchr(digits, *text);
        assert_non_null(digit);
        bits = bits << 6 | (uint32_t)(digit - digits);
        if (++count % 4 != 1)
            out[n++] = (unsigned char)(bits >> (8 - count % 4 * 2) % 8);
    }
    return n;
}

/* Find a part of the report, and unpack it into *text. Returns its size. */
static size_t unpack(const char *page, const char *name, char *text, size_t room)
{
    char begin[64];
    snprintf(begin, sizeof begin, "id=\"%s\">", name);
    const char *part = strstr(page, begin);
    assert_non_null(part);
    part += strlen(begin);
    unsigned char *packed = malloc(strlen(part));
    assert_non_null(packed);
    z_stream z = {.next_in = packed, .avail_in = (uInt)decode(part, packed)};
    z.next_out = (unsigned char *)text;
    z.avail_out = (uInt)room;
    assert_int_equal(inflateInit2(&z, 15 + 16), Z_OK);
    assert_int_equal(inflate(&z, Z_FINISH), Z_STREAM_END);
    inflateEnd(&z);
    free(packed);
    return room - z.avail_out;
}

/* A text that hardly gets smaller, so that it fills several pieces. */
static void fill(char *text, size_t size)
{
    uint32_t random = 1;
    for (size_t i = 0; i < size; i++) {
        random = random * 1664525 + 1013904223;
        text[i] = (char)('0' + (random >> 24) % 64);
    }
}

TEST(parts_are_read_back)
{
    static char long_text[300001], found[sizeof long_text];
    static const size_t sizes[] = {0, 1, 2, 3, 4, 48 * 1024, sizeof long_text};
    fill(long_text, sizeof long_text);
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        struct muster_html *h = muster_html_create("report.html");
        assert_non_null(h);
        fputs("{\"runs\":[]}", muster_html_begin(h));
        assert_true(muster_html_end(h, "report") > 0);
        fwrite(long_text, 1, sizes[i], muster_html_begin(h));
        muster_html_end(h, "run-0");
        assert_int_equal(muster_html_close(h), 0);
        char *page = read_report();
        assert_int_equal(strncmp(page, "<!DOCTYPE html>", 15), 0);
        assert_non_null(strstr(page, "</html>"));
        assert_int_equal(unpack(page, "report", found, sizeof found), 11);
        assert_memory_equal(found, "{\"runs\":[]}", 11);
        assert_int_equal(unpack(page, "run-0", found, sizeof found), sizes[i]);
        assert_memory_equal(found, long_text, sizes[i]);
        free(page);
    }
}

TEST(a_report_that_cannot_be_written_leaves_no_file)
{
    struct rlimit old;
    unlink("report.html"); /* an earlier one would be kept */
    getrlimit(RLIMIT_FSIZE, &old);
    const struct rlimit small = {20000, old.rlim_max};
    signal(SIGXFSZ, SIG_IGN);
    setrlimit(RLIMIT_FSIZE, &small);
    struct muster_html *h = muster_html_create("report.html");
    assert_non_null(h);
    fputs("{}", muster_html_begin(h));
    muster_html_end(h, "report");
    int error = muster_html_close(h);
    setrlimit(RLIMIT_FSIZE, &old);
    assert_int_equal(error, -EFBIG);
    assert_int_not_equal(access("report.html", F_OK), 0);
    assert_null(muster_html_create("no-folder/report.html"));
}

TEST(only_what_lies_below_the_folder_keeps_its_folders)
{
    char path[128];
    snprintf(path, sizeof path, "%s/a/b.yaml", folder);
    assert_string_equal(muster_shown_path(path), "a/b.yaml");
    assert_string_equal(muster_shown_path("a/b.yaml"), "a/b.yaml");
    assert_string_equal(muster_shown_path("/home/somebody/a/b.yaml"), "b.yaml");
    assert_string_equal(muster_shown_path("../somebody/b.yaml"), "b.yaml");
    assert_string_equal(muster_shown_path("a/../../somebody/b.yaml"), "b.yaml");
    snprintf(path, sizeof path, "%s-other/b.yaml", folder);
    assert_string_equal(muster_shown_path(path), "b.yaml");
}

static void check_text(const char *before, const char *after)
{
    char text[512];
    snprintf(text, sizeof text, "%s", before);
    size_t size = muster_shown_text(text, strlen(text));
    assert_int_equal(size, strlen(after));
    assert_memory_equal(text, after, size);
}

TEST(texts_lose_the_paths_of_this_machine)
{
    char before[512];
    fclose(fopen("inside.yaml", "w"));
    snprintf(before, sizeof before, "%s/inside.yaml:3:1: wrong", folder);
    check_text(before, "inside.yaml:3:1: wrong");
    snprintf(before, sizeof before, "{\"path\":\"%s/inside.yaml\"}", folder);
    check_text(before, "{\"path\":\"inside.yaml\"}");
    check_text("see /usr/include/new file.h, please", "see new file.h, please");
    check_text("see '/usr/include/new file.h', please", "see 'new file.h', please");
    /* What is no path of this machine stays: keys of Redis, addresses, ratios. */
    check_text("GET /no-such-folder/key 1/2 a/b /tmp http://usr/include /",
               "GET /no-such-folder/key "
               "1/2 a/b /tmp http://usr/include /");
}
