/* SPDX-License-Identifier: Apache-2.0 */
/* Traces that are read as streams: every way to a record gives the record that was written. */
#include "core/flat.h"
#include "sim/trace/checkpoints.h"
#include "sim/trace/reader.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define HEADER(format)                                                                             \
    "{\"muster\":" #format ",\"version\":\"0.1.0\",\"scenario\":\"s.yaml\",\"seed\":7,"            \
    "\"process\":\"p\",\"members\":[\"n1\",\"n2\"],\"voters\":2,\"notes\":[\"own\"],"              \
    "\"sources\":{\"s.yaml\":\"a: b\"}}\n"
#define RECORDS   30000 /* many more than the reader keeps */
#define DATA_ROOM 256

static const char *const names[] = {"n1", "n2", "n1'"}, *const notes[] = {"own", NULL};
static struct muster_diagnostics d;

static uint64_t draw(uint64_t *state)
{
    *state = *state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return *state >> 33;
}

static FILE *new_file(const char *text)
{
    FILE *file = tmpfile();
    if (!file)
        abort();
    fputs(text, file);
    return file;
}

static struct muster_trace *open_file(FILE *file)
{
    memset(&d, 0, sizeof d);
    assert_int_equal(fflush(file), 0);
    struct muster_trace *t = muster_trace_open("t.jsonl", dup(fileno(file)), &d);
    assert_non_null(t);
    return t;
}

static struct muster_trace *parse(const char *text)
{
    memset(&d, 0, sizeof d);
    return muster_trace_parse("t.jsonl", text, strlen(text), &d);
}

static void assert_same_record(const struct muster_record *a, const struct muster_record *b)
{
    assert_non_null(a);
    assert_int_equal(muster_record_hash(0, a), muster_record_hash(0, b));
    assert_int_equal(a->ends, b->ends);
}

/* ---- the scanner ---- */

static bool is_scanned(const struct muster_trace *t, const char *text, struct muster_record *ret)
{
    static char padded[4096];
    static struct muster_reader_block *data;
    struct muster_record_line line = {.text = {padded, strlen(text), false},
                                      .data = &data,
                                      .record = ret};
    *ret = (struct muster_record){.process = MUSTER_NOBODY};
    muster_reader_release(&data);
    memset(padded, '\n', sizeof padded);
    memcpy(padded, text, line.text.size);
    assert_true(muster_reader_scratch(t->reader, 8 * sizeof padded));
    return muster_scanner_record(t->reader, &line);
}

/* A blank before a line keeps the scanner from it, and means nothing in JSON. */
static struct muster_trace *parse_with_library(const char *line)
{
    char text[4096];
    snprintf(text, sizeof text, "%s %s\n", HEADER(1), line);
    return parse(text);
}

TEST(lines_of_every_kind_are_scanned_and_mean_what_the_library_reads)
{
    const struct muster_words words = {.members = names, .member_count = 2};
    FILE *file = new_file(HEADER(1));
    struct muster_trace *t = open_file(file);
    const struct muster_action_label label = {"drain", "w.\"1"};
    uint32_t with_names = 0;
    for (uint16_t kind = 1; kind < MUSTER_EVENT_KINDS; kind++) {
        const bool input = kind < MUSTER_EVENT_EFFECT;
        struct muster_record scanned, r = {.number = 1,
                                           .time = 2,
                                           .message = 3,
                                           .cause = 4,
                                           .clock = input ? 5 : 0,
                                           .wall = input ? 6 : 0,
                                           .status = input ? kind % MUSTER_LINE_STATUSES : 0,
                                           .tag = UINT64_MAX,
                                           .ends = input ? 0 : 7,
                                           .arg = {1, 1, 2, UINT64_MAX - 1},
                                           .kind = kind,
                                           .data = {(const uint8_t *)"a\"\\\n\x7f\xff", 7}};
        char line[2048] = "";
        if (!muster_event_type(kind))
            continue;
        r.whole_entry = "{at: 1s}";
        r.action = muster_event_is_action_step(kind) ? &label : NULL;
        muster_line_names(muster_line_record(line, &r, "n1", muster_line_note(notes, kind)), &r,
                          &words);
        with_names += strstr(line, "\"names\"") != NULL;
        assert_true(is_scanned(t, line, &scanned));
        assert_same_record(&scanned, &r);
        assert_string_equal(scanned.whole_entry, r.whole_entry);
        assert_string_equal(r.action ? scanned.action->name : "drain", label.name);
        assert_string_equal(r.action ? scanned.action->subject : "w.\"1", label.subject);
        struct muster_trace *read = parse_with_library(line);
        assert_non_null(read);
        assert_same_record(&read->records[0], &r);
        muster_trace_free(read);
    }
    assert_true(with_names > 10);
    muster_trace_free(t);
    fclose(file);
}

TEST(numbers_of_every_length_are_scanned)
{
    FILE *file = new_file(HEADER(1));
    struct muster_trace *t = open_file(file);
    struct muster_record r;
    char line[128];
    for (unsigned long long least = 1; least < 1000000000000000000; least *= 10) {
        const unsigned long long most = least * 10 - 1, mixed = 987654321012345678 % least + least;
        snprintf(line, sizeof line, "{\"i\":%llu,\"t\":%llu,\"k\":\"cut\",\"m\":%llu}", least, most,
                 mixed);
        assert_true(is_scanned(t, line, &r));
        assert_true(r.number == least && r.time == most && r.message == mixed);
    }
    assert_false(is_scanned(t, "{\"i\":18446744073709551617,\"k\":\"cut\"}", &r));
    muster_trace_free(t);
    fclose(file);
}

/* Whatever the scanner accepts, the library must accept with the same meaning. */
static bool check_spelling(const struct muster_trace *t, const char *line)
{
    struct muster_record scanned;
    if (!is_scanned(t, line, &scanned) || scanned.number != 1)
        return false;
    struct muster_trace *read = parse_with_library(line);
    if (read)
        assert_same_record(&read->records[0], &scanned);
    else
        fail_msg("only the scanner reads %s", line);
    muster_trace_free(read);
    return true;
}

TEST(a_line_with_any_byte_changed_or_missing_is_never_misread)
{
    static const char *const lines[] = {
        "{\"i\":1,\"t\":10,\"p\":\"n1\",\"k\":\"in.reply\",\"m\":20,\"clock\":5,\"tag\":\"0x1f\","
        "\"status\":\"ok\",\"data\":[\"a\\n\\u00ffb\",-10,null,{\"+\":\"OK\"},[[],{\"-\":\"\"}]]}",
        "{\"i\":1,\"t\":0,\"p\":\"n2\",\"k\":\"in.disk\",\"operation\":1,\"data\":\"00ff\"}",
        "{\"i\":1,\"t\":0,\"p\":\"n2\",\"k\":\"lost\",\"to\":1,\"ends\":3,"
        "\"names\":{\"to\":\"n2\"}}",
    };
    FILE *file = new_file(HEADER(1));
    struct muster_trace *t = open_file(file);
    uint32_t accepted = 0;
    for (size_t n = 0; n < sizeof lines / sizeof *lines; n++) {
        assert_true(check_spelling(t, lines[n]));
        for (size_t at = 0; lines[n][at]; at++) {
            char line[512];
            for (const char *c = "019/aFx-.e \t\"\\,:[]{}\x1f\x7f\x80"; *c; c++) {
                snprintf(line, sizeof line, "%s", lines[n]);
                line[at] = *c;
                accepted += check_spelling(t, line);
            }
            snprintf(line + at, sizeof line - at, "%s", lines[n] + at + 1);
            accepted += check_spelling(t, line);
        }
    }
    assert_true(accepted > 100);
    muster_trace_free(t);
    fclose(file);
}

/* ---- any record of a file ---- */

/* The record of a made-up run. Inputs and effects alternate, data repeats with small changes, some
 * of it only after thousands of records, and clocks sometimes jump, also to zero. */
static struct muster_record made_up(size_t index, uint8_t room[static DATA_ROOM])
{
    uint64_t state = index / 2;
    const uint64_t luck = draw(&state) + draw(&state), time = index / 2 * 700001;
    struct muster_record r = {.number = index + 1, .time = time, .tag = luck % 5};
    struct muster_flat_writer w = muster_flat_writer_in(room, DATA_ROOM);
    char text[128];
    r.process = (uint16_t)(index > RECORDS / 2 ? luck % 3 : luck % 2);
    r.tag = index % 7001 < 2 ? 77 : r.tag;
    snprintf(text, sizeof text, "a value that is much like the one before, %zu", index / 50 % 120);
    muster_flat_text(&w, MUSTER_FLAT_BULK, r.tag == 77 ? "a value that is rarely seen" : text);
    r.data = muster_flat_written(&w);
    if (index % 2 == 1) {
        r.kind = index % 9001 == 0 ? MUSTER_EVENT_LOST : MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST;
        r.cause = index;
        return r;
    }
    r.kind = MUSTER_IN_REPLY;
    r.clock = time + 1 + index / 1000 * r.process;
    r.wall = luck % 97 == 0 ? 0 : 5000 + time / MUSTER_MILLISECOND;
    return r;
}

static FILE *write_made_up(uint32_t format)
{
    struct muster_sources sources = {0};
    uint8_t room[DATA_ROOM];
    FILE *file = new_file("");
    muster_source_add(&sources, "s.yaml", "a: b", 4);
    const struct muster_trace_header h = {.scenario = "s.yaml",
                                          .process = "p",
                                          .members = names,
                                          .member_count = 2,
                                          .sources = &sources,
                                          .brief = format == MUSTER_TRACE_FORMAT_BRIEF,
                                          .compact = format == MUSTER_TRACE_FORMAT_COMPACT};
    const struct muster_trace_output output = muster_trace_output_to(file);
    const struct muster_trace_end end = {.verdict = "passed", .records = RECORDS};
    struct muster_trace_writer *w = muster_trace_writer_start(&output, &h);
    for (size_t i = 0; i < RECORDS; i++) {
        const struct muster_record r = made_up(i, room);
        muster_trace_writer_append(w, &r, names[r.process]);
    }
    assert_int_equal(muster_trace_writer_close(w, &end), 0);
    muster_sources_free(&sources);
    return file;
}

static void assert_made_up(const struct muster_record *r, size_t index)
{
    uint8_t room[DATA_ROOM];
    const struct muster_record expected = made_up(index, room);
    assert_same_record(r, &expected);
}

TEST(records_of_every_format_come_back_in_any_order)
{
    long size[MUSTER_TRACE_FORMAT_COMPACT + 1];
    for (uint32_t format = MUSTER_TRACE_FORMAT; format <= MUSTER_TRACE_FORMAT_COMPACT; format++) {
        FILE *file = write_made_up(format);
        struct muster_trace *t = open_file(file);
        uint64_t luck = format;
        size[format] = ftell(file);
        for (uint32_t i = 0; i < 300; i++) { /* also before the trace has been read to its end */
            const size_t index = draw(&luck) % (100 * (i + 1));
            assert_made_up(muster_trace_at(t, index), index);
        }
        assert_true(muster_trace_verify(t, &d));
        assert_true(t->format == format && t->complete && t->intact && t->name_count == 3);
        assert_null(muster_trace_at(t, RECORDS));
        for (size_t i = RECORDS; i-- > 0;)
            assert_made_up(muster_trace_at(t, i), i);
        assert_true(muster_trace_verify(t, &d));
        assert_int_equal(d.count, 0);
        muster_trace_free(t);
        fclose(file);
    }
    assert_true(size[MUSTER_TRACE_FORMAT_COMPACT] < size[MUSTER_TRACE_FORMAT] * 2 / 3);
}

TEST(a_record_stays_valid_while_a_few_others_are_read)
{
    FILE *file = write_made_up(MUSTER_TRACE_FORMAT_COMPACT);
    struct muster_trace *t = open_file(file);
    assert_true(muster_trace_verify(t, &d));
    const struct muster_record *held = muster_trace_at(t, 5);
    for (size_t i = 1; i <= MUSTER_TRACE_HELD; i++)
        assert_made_up(muster_trace_at(t, 2000 * i), 2000 * i);
    assert_made_up(held, 5);
    muster_trace_free(t);
    fclose(file);
}

TEST(a_clock_of_zero_survives_a_compact_trace)
{
    struct muster_trace *full = parse(
        HEADER(1) "{\"i\":1,\"t\":5,\"p\":\"n1\",\"k\":\"in.timer\",\"clock\":9,\"wall\":1}\n"
                  "{\"i\":2,\"t\":6,\"p\":\"n1\",\"k\":\"in.timer\",\"clock\":10,\"wall\":1}\n"
                  "{\"i\":3,\"t\":7,\"p\":\"n1\",\"k\":\"in.timer\"}\n"
                  "{\"i\":4,\"t\":8,\"p\":\"n1\",\"k\":\"in.timer\"}\n");
    char *text;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    const struct muster_trace_output output = muster_trace_output_to(out);
    struct muster_trace_writer *w = muster_trace_rewrite(full, &output, true);
    for (size_t i = 0; i < full->count; i++)
        muster_trace_writer_append(w, &full->records[i], "n1");
    assert_int_equal(muster_trace_writer_close(w, NULL), 0);
    fclose(out);
    assert_non_null(strstr(text, "{\"i\":2,\"t\":6,\"p\":\"n1\",\"k\":\"in.timer\"}\n"));
    struct muster_trace *compact = parse(text);
    assert_int_equal(compact->count, 4);
    for (size_t i = 0; i < full->count; i++)
        assert_same_record(&compact->records[i], &full->records[i]);
    muster_trace_free(compact);
    muster_trace_free(full);
    free(text);
}

TEST(data_is_found_through_lines_far_back_that_repeat_it_themselves)
{
    FILE *file =
        new_file(HEADER(2) "{\"i\":1,\"t\":0,\"p\":\"n1\",\"k\":\"lost\",\"data\":\"....\"}\n");
    for (size_t i = 2; i <= 40001; i++)
        if (i % 10000 == 1)
            fprintf(file, "{\"i\":%zu,\"k\":\"lost\",\"as\":%zu,\"edits\":[%zu,\"x\"]}\n", i,
                    i - 10000, i / 10000 - 1);
        else
            fprintf(file, "{\"i\":%zu,\"k\":\"lost\"}\n", i);
    struct muster_trace *t = open_file(file);
    assert_memory_equal(muster_trace_at(t, 40000)->data.at, "xxxx", 4);
    assert_memory_equal(muster_trace_at(t, 20000)->data.at, "xx..", 4);
    assert_true(muster_trace_verify(t, &d));
    muster_trace_free(t);
    fclose(file);
}

TEST(records_are_found_by_kind_and_time_after_the_index_was_halved)
{
    const size_t count = 2200000, crash[] = {0, 255, 256, 700000, 2097152, count - 1};
    const struct muster_kinds crashes = muster_kinds_of(MUSTER_EVENT_CRASH);
    FILE *file = new_file(HEADER(1));
    for (size_t i = 0, next = 0; i < count; i++) {
        const bool crashes_now = i == crash[next];
        fprintf(file, "{\"i\":%zu,\"t\":%zu,\"k\":\"%s\"}\n", i + 1, i / 10,
                crashes_now ? "crash" : "cut");
        next += crashes_now;
    }
    struct muster_trace *t = open_file(file);
    assert_true(muster_trace_verify(t, &d));
    assert_int_equal(t->reader->stride, 2 * MUSTER_TRACE_PAGE);
    const uint64_t uses = t->reader->uses;
    for (size_t i = 0; i < sizeof crash / sizeof *crash; i++) {
        assert_int_equal(muster_trace_find(t, &crashes, i > 0 ? crash[i - 1] + 1 : 0), crash[i]);
        assert_int_equal(muster_trace_find_back(t, &crashes, crash[i]),
                         i > 0 ? crash[i - 1] : MUSTER_NO_RECORD);
    }
    assert_int_equal(muster_trace_find(t, &crashes, count), MUSTER_NO_RECORD);
    assert_true(t->reader->uses - uses < 100); /* of 8,600 pages */
    for (muster_time time = 0; time < count / 10; time += 9973)
        assert_int_equal(muster_trace_until(t, time), 10 * time + 10);
    muster_trace_free(t);
    fclose(file);
}

TEST(an_error_far_into_a_file_ends_the_records_and_is_told_once_with_its_line)
{
    FILE *file = new_file(HEADER(1) "\n");
    for (size_t i = 1; i <= 1000; i++)
        fprintf(file, "{\"i\":%zu,\"k\":\"cut\"}\n", i == 900 ? 9 : i);
    struct muster_trace *t = open_file(file);
    assert_non_null(muster_trace_at(t, 898));
    assert_null(muster_trace_at(t, 899));
    assert_false(muster_trace_verify(t, &d));
    assert_false(muster_trace_verify(t, &d));
    assert_int_equal(d.count, 1);
    assert_string_equal(d.at[0].text, "'i' is 9, but record 900 is next");
    assert_string_equal(d.at[0].place, "t.jsonl:902");
    muster_trace_free(t);
    fclose(file);
}

TEST(a_file_that_is_cut_while_it_is_read_fails_and_one_that_grows_does_not)
{
    FILE *file = write_made_up(MUSTER_TRACE_FORMAT);
    struct muster_trace *t = open_file(file);
    fputs("more\n", file);
    assert_int_equal(fflush(file), 0);
    assert_true(muster_trace_verify(t, &d));
    assert_int_equal(ftruncate(fileno(file), 10000), 0);
    assert_int_equal(muster_trace_at(t, 1000)->kind, MUSTER_EVENT_CUT);
    assert_false(muster_trace_verify(t, &d));
    assert_string_equal(d.at[0].text, "the file was changed while it was read");
    muster_trace_free(t);
    fclose(file);
}

/* ---- checkpoints ---- */

TEST(going_back_costs_in_proportion_to_the_way_however_long_the_trace_is)
{
    const size_t apart = 1000, end = 20000 * apart;
    struct muster_checkpoints x = {0};
    for (size_t position = apart; position <= end; position += apart)
        *(size_t *)muster_checkpoints_add(&x, position, sizeof position) = position;
    assert_int_equal(x.count, MUSTER_CHECKPOINTS_MAX);
    for (size_t way = 1; way < end; way += 1 + way / 8) {
        const struct muster_checkpoint *c = muster_checkpoints_before(&x, end - way);
        assert_true(end - way - (c ? c->position : 0) <= apart + way);
        assert_true(!c || *(size_t *)c->bytes == c->position);
    }
    for (size_t position = 1; position <= 100; position++) /* a long stay at the beginning */
        assert_non_null(muster_checkpoints_add(&x, position, 1));
    assert_int_equal(muster_checkpoints_before(&x, end)->position, end);
    muster_checkpoints_free(&x);
}

TEST(large_checkpoints_give_way_to_keep_the_bound)
{
    struct muster_checkpoints x = {0};
    assert_null(muster_checkpoints_add(&x, 1, MUSTER_CHECKPOINTS_SIZE_MAX + 1));
    for (size_t position = 1; position <= 5; position++)
        assert_non_null(muster_checkpoints_add(&x, position, MUSTER_CHECKPOINTS_SIZE_MAX / 3));
    assert_int_equal(x.count, 3);
    muster_checkpoints_free(&x);
}
