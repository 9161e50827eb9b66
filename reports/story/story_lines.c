/* SPDX-License-Identifier: Apache-2.0 */
/* Draws the lanes of a story with characters. */
#include "reports/story/story_lines.h"

#include "config/yaml/inert_text.h"
#include "reports/report.h"
#include "reports/story/failure_details.h"

#include <inttypes.h>
#include <string.h>

#define INDENT      "    "
#define OUTAGE_MARK "×"
#define WIDTH_LEAST 40
#define WIDTH_MOST  120
#define FAULT_ROWS  3
#define DETAILS_MAX 40
#define FAULTS_MOST 64                  /* further ones are not drawn */
#define MARGIN      (5 * MUSTER_SECOND) /* shown before the second step, at least */
#define LANES_MAX   16                  /* members beyond it are left out if nothing befell them */

/* How a kind of span is drawn. Later rows are drawn over earlier ones. */
static const struct ink {
    enum muster_span_kind kind;
    const char *cell; /* one column */
    const char *tone; /* ANSI color */
    const char *legend;
    bool labelled; /* its words are written into it where there is room */
} inks[] = {
    {MUSTER_SPAN_UP, "─", "2", "up", false},
    {MUSTER_SPAN_ILL, "~", "33", "unhealthy", false},
    {MUSTER_SPAN_CUT_OFF, "┄", "33", "cut off", true},
    {MUSTER_SPAN_SLOW, "╌", "33", "slow", true},
    {MUSTER_SPAN_LEADS, "█", "34", "leads", false},
    {MUSTER_SPAN_WOULD_LEAD, "▒", "34", "would lead on", false},
    {MUSTER_SPAN_ALSO_LEADS, "▓", "31", "two lead", false},
    {MUSTER_SPAN_PAUSED, "░", "35", "paused", true},
    {MUSTER_SPAN_DOWN, " ", "2", NULL, true},
    {MUSTER_SPAN_STORE_SLOW, "╌", "33", NULL, true},
    {MUSTER_SPAN_STORE_ERRORS, "!", "33", NULL, true},
    {MUSTER_SPAN_STORE_EMPTY, "○", "31", NULL, true},
    {MUSTER_SPAN_STORE_DOWN, " ", "31", NULL, true},
};
#define INKS (sizeof inks / sizeof *inks)

struct canvas {
    FILE *out;
    const struct muster_story *story;
    bool color;
    uint32_t gutter, columns; /* columns: of the lanes, without the names */
    muster_time from, to;
    struct cell {
        char text[5];
        const char *tone; /* null: plain */
        uint32_t ink;     /* 1 + its index; 0: none */
    } cell[WIDTH_MOST];
    bool used[INKS];
    bool has_outage_mark;
};

uint32_t muster_story_width(FILE *out)
{
    uint32_t width = muster_report_width(out);
    if (width == 0)
        return 80;
    return width < WIDTH_MOST ? width : WIDTH_MOST;
}

static uint32_t column_of(const struct canvas *c, muster_time t)
{
    if (t <= c->from)
        return 0;
    if (t >= c->to)
        return c->columns;
    return (uint32_t)((double)(t - c->from) / (double)(c->to - c->from) * c->columns);
}

static void clear(struct canvas *c)
{
    for (uint32_t i = 0; i < c->columns; i++)
        c->cell[i] = (struct cell){" ", NULL, 0};
}

static void put(struct canvas *c, uint32_t column, const char *text, const char *tone)
{
    for (; *text && column < c->columns; column++) {
        size_t length = 1; /* of the next UTF-8 character */
        while (length < 4 && (text[length] & 0xc0) == 0x80)
            length++;
        memcpy(c->cell[column].text, text, length);
        c->cell[column].text[length] = 0;
        if (muster_inert_length(text, length) != length || (*text == '#' && text[1] == '#'))
            memcpy(c->cell[column].text, "?", sizeof "?"); /* an escape would not fit */
        c->cell[column].tone = tone;
        text += length;
    }
}

static uint32_t text_columns(const char *text)
{
    uint32_t n = 0;
    for (; *text; text++)
        n += (*text & 0xc0) != 0x80;
    return n;
}

static void print_line(const struct canvas *c, const char *name)
{
    uint32_t last = c->columns;
    const char *tone = NULL;
    while (last > 0 && strcmp(c->cell[last - 1].text, " ") == 0)
        last--;
    if (text_columns(name) >= c->gutter) { /* it would shift the lane against the scale */
        muster_inert_printf(c->out, INDENT "%s\n", name);
        name = "";
    }
    uint32_t pad = c->gutter - text_columns(name);
    muster_inert_printf(c->out, INDENT "%s%*s", name, last > 0 ? (int)pad : 0, "");
    for (uint32_t i = 0; i < last; i++) {
        if (c->color && c->cell[i].tone != tone) {
            tone = c->cell[i].tone;
            fprintf(c->out, "\033[%sm", tone ? tone : "0");
        }
        fputs(c->cell[i].text, c->out);
    }
    fputs(tone ? "\033[0m\n" : "\n", c->out);
}

/* ---- what is shown ---- */

/* Show the whole run, unless its end would be too small to see: then begin shortly before the
 * second step. */
static void choose_window(struct canvas *c)
{
    const struct muster_story *s = c->story;
    c->from = s->began;
    c->to = s->shown > s->began ? s->shown : s->began + 1;
    if (s->mood == MUSTER_MOOD_GOOD || s->step_count < 2)
        return;
    const struct muster_record *first = muster_trace_at(s->trace, s->step[0].record);
    const bool keeps_first =
        muster_trace_has_programs(s->trace) && first->kind == MUSTER_EVENT_FIRED;
    muster_time second = muster_trace_at(s->trace, s->step[keeps_first ? 0 : 1].record)->time;
    muster_dur rest = c->to - second, margin = rest / 2 > MARGIN ? rest / 2 : MARGIN;
    if (second > margin + c->from)
        c->from = second - margin;
}

static void print_scale(struct canvas *c)
{
    static const muster_dur steps[] = {1,      2,       5,       10,       20,      50,
                                       100,    200,     500,     1000,     2000,    5000,
                                       10000,  20000,   30000,   60000,    120000,  300000,
                                       600000, 1800000, 3600000, 14400000, 86400000};
    const muster_dur least = (c->to - c->from) / (c->columns / 12 + 1) / MUSTER_MILLISECOND;
    muster_dur step = steps[0];
    for (size_t i = 0; i < sizeof steps / sizeof *steps && step < least; i++)
        step = steps[i];
    step *= MUSTER_MILLISECOND;
    clear(c);
    const muster_time base = c->story->began;
    for (muster_time t = (c->from - base + step - 1) / step * step; base + t < c->to; t += step) {
        char text[32];
        const double seconds = (double)t / (double)MUSTER_SECOND;
        snprintf(text, sizeof text, step < MUSTER_SECOND ? "%.3g s" : "%.0f s", seconds);
        if (column_of(c, base + t) + text_columns(text) < c->columns)
            put(c, column_of(c, base + t), text, "2");
    }
    print_line(c, "");
}

/* A fault on the canvas: a mark where it begins, and its words beside it. */
struct placed {
    const struct muster_span *span;
    uint32_t row, mark, words; /* words: the column at which they begin */
};

/* Find the first row in which the words have room, to the right of the mark or else to its left.
 * Without room in any row, only the mark is drawn, in a row below them. */
static void place_fault(const struct canvas *c, struct placed *p,
                        uint32_t free_from[FAULT_ROWS + 1])
{
    const uint32_t length = text_columns(p->span->words);
    p->mark = column_of(c, p->span->from);
    p->mark = p->mark < c->columns ? p->mark : c->columns - 1;
    const bool right = p->mark + 2 + length <= c->columns || p->mark < length + 2;
    const uint32_t begin = right ? p->mark : p->mark - length - 1;
    p->words = right ? p->mark + 2 : begin;
    for (p->row = 0; p->row < FAULT_ROWS && free_from[p->row] > begin;)
        p->row++;
    if (p->row == FAULT_ROWS) {
        p->words = c->columns;
        free_from[FAULT_ROWS] = 1;
        return;
    }
    free_from[p->row] = (right ? p->words + length : p->mark) + 2;
}

static void print_faults(struct canvas *c)
{
    const struct muster_story *s = c->story;
    struct placed placed[FAULTS_MOST];
    uint32_t count = 0, free_from[FAULT_ROWS + 1] = {0};
    for (size_t i = 0; i < s->span_count && count < FAULTS_MOST; i++) {
        const struct muster_span *x = &s->span[i];
        if (x->kind != MUSTER_SPAN_FAULT || x->from < c->from || x->from > c->to)
            continue;
        placed[count].span = x;
        place_fault(c, &placed[count++], free_from);
    }
    for (uint32_t row = 0; row <= FAULT_ROWS && free_from[row] > 0; row++) {
        clear(c);
        for (uint32_t i = 0; i < count; i++)
            if (placed[i].row == row)
                put(c, placed[i].words, placed[i].span->words, NULL);
        for (uint32_t i = 0; i < count; i++)
            if (placed[i].row == row)
                put(c, placed[i].mark, "▼", "1");
        print_line(c, row == 0 ? "faults" : "");
    }
}

/* The columns that a span takes, at least one; false: it is not in view. */
static bool find_columns(const struct canvas *c, const struct muster_span *x, uint32_t *from,
                         uint32_t *to)
{
    if (x->to < c->from || x->from > c->to)
        return false;
    *from = column_of(c, x->from);
    *from = *from < c->columns ? *from : c->columns - 1;
    *to = column_of(c, x->to);
    *to = *to > *from ? *to : *from + 1;
    return true;
}

/* Write the words of a span into it, if they have room and nothing is drawn over them. */
static void put_label(struct canvas *c, const struct muster_span *x, uint32_t ink)
{
    uint32_t from, to;
    const uint32_t length = text_columns(x->words) + 2;
    if (!find_columns(c, x, &from, &to) || length > to - from)
        return;
    from += (to - from - length) / 2;
    for (uint32_t i = from; i < from + length; i++)
        if (c->cell[i].ink != ink + 1)
            return;
    put(c, from, " ", NULL);
    put(c, from + 1, x->words, inks[ink].tone);
    put(c, from + length - 1, " ", NULL);
}

/* Draw the spans of a lane, a kind over the other. Returns whether anything befell it. */
static bool draw_spans(struct canvas *c, uint32_t lane)
{
    const struct muster_story *s = c->story;
    bool eventful = false;
    for (uint32_t ink = 0; ink < INKS; ink++)
        for (size_t i = 0; i < s->span_count; i++) {
            const struct muster_span *x = &s->span[i];
            uint32_t from, to;
            if (x->lane != lane || x->kind != inks[ink].kind || !find_columns(c, x, &from, &to))
                continue;
            eventful |= x->kind != MUSTER_SPAN_UP;
            for (; from < to; from++) {
                put(c, from, inks[ink].cell, inks[ink].tone);
                c->cell[from].ink = ink + 1;
            }
        }
    return eventful;
}

static void label_spans(struct canvas *c, uint32_t lane)
{
    const struct muster_story *s = c->story;
    for (uint32_t ink = 0; ink < INKS; ink++)
        for (size_t i = 0; i < s->span_count && inks[ink].labelled; i++)
            if (s->span[i].lane == lane && s->span[i].kind == inks[ink].kind)
                put_label(c, &s->span[i], ink);
}

/* An outage is a gap in its lane. In the last column alone it would look like the lane's end. */
static void mark_last_outage(struct canvas *c, uint32_t lane)
{
    const struct muster_story *s = c->story;
    const uint32_t last = c->columns - 1;
    for (const struct muster_span *x = s->span; x < s->span + s->span_count; x++) {
        if (x->lane != lane || x->kind != MUSTER_SPAN_DOWN || x->from >= x->to ||
            column_of(c, x->from) != last || strcmp(c->cell[last - 1].text, " ") == 0)
            continue;
        put(c, last, OUTAGE_MARK, "31");
        c->has_outage_mark = true;
    }
}

/* Print a member or the store. always: even if nothing befell it. Returns whether it was. */
static bool print_lane(struct canvas *c, uint32_t lane, const char *name, bool always)
{
    const bool store = c->story->lane[lane].kind == MUSTER_LANE_STORE_KIND;
    const uint32_t ended = column_of(c, c->story->ended);
    clear(c);
    for (uint32_t i = 0; i < ended && store; i++)
        put(c, i, "─", "2");
    if (!draw_spans(c, lane) && !always)
        return false;
    for (uint32_t i = 0; i < c->columns; i++)
        if (c->cell[i].ink > 0)
            c->used[c->cell[i].ink - 1] = true;
    label_spans(c, lane);
    mark_last_outage(c, lane);
    print_line(c, name);
    return true;
}

static void print_failure_mark(struct canvas *c)
{
    const struct muster_story *s = c->story;
    static const char text[] = "failed here";
    if (s->mood == MUSTER_MOOD_GOOD || !s->trace->property)
        return;
    uint32_t at = column_of(c, s->ended);
    at = at < c->columns ? at : c->columns - 1;
    clear(c);
    put(c, at, "▲", "31");
    put(c, at + 2 + sizeof text <= c->columns ? at + 2 : at - (uint32_t)sizeof text, text, "31");
    print_line(c, "");
}

static void print_legend(const struct canvas *c)
{
    const char *separator = "";
    fprintf(c->out, INDENT "%*s", (int)c->gutter, "");
    for (size_t i = 0; i < INKS; i++) {
        if (!c->used[i] || !inks[i].legend)
            continue;
        fputs(separator, c->out);
        if (c->color)
            fprintf(c->out, "\033[%sm%s\033[0m %s", inks[i].tone, inks[i].cell, inks[i].legend);
        else
            fprintf(c->out, "%s %s", inks[i].cell, inks[i].legend);
        separator = "   ";
    }
    if (c->has_outage_mark)
        fprintf(c->out, "%s%s down", separator,
                c->color ? "\033[31m" OUTAGE_MARK "\033[0m" : OUTAGE_MARK);
    fputc('\n', c->out);
}

/* As text, because the final checks are often too short for a column. */
static void print_phases(const struct canvas *c)
{
    const struct muster_story *s = c->story;
    const char *first = muster_run_phase_names[MUSTER_RUN_START_UP];
    uint32_t column = text_columns(first);
    if (!muster_story_has_phases(s))
        return;
    fprintf(c->out, INDENT "%-*s%s", (int)c->gutter, "phases", first);
    for (enum muster_run_phase phase = MUSTER_RUN_FAULTS; phase < MUSTER_RUN_PHASES; phase++) {
        char text[64];
        if (s->phase_begins[phase] == MUSTER_NEVER)
            continue;
        snprintf(text, sizeof text, "%s at %.1f s", muster_run_phase_names[phase],
                 (double)(s->phase_begins[phase] - s->began) / (double)MUSTER_SECOND);
        column += 2 + text_columns(text);
        if (column < c->columns) {
            fprintf(c->out, ", %s", text);
        } else {
            fprintf(c->out, ",\n" INDENT "%*s%s", (int)c->gutter, "", text);
            column = text_columns(text);
        }
    }
    fputc('\n', c->out);
}

static void print_steps(const struct canvas *c)
{
    const struct muster_story *s = c->story;
    for (uint32_t i = 0; i < s->step_count; i++) {
        const struct muster_step *x = &s->step[i];
        muster_dur at = muster_step_time(s, x) - s->began;
        if (muster_trace_has_programs(s->trace)) /* round down, as their logs do */
            at -= at % MUSTER_MILLISECOND;
        const char *begin = c->color && x->hot ? "\033[31m" : "", *end = *begin ? "\033[0m" : "";
        fprintf(c->out, INDENT "%9.3f s  %s", (double)at / (double)MUSTER_SECOND, begin);
        muster_inert_printf(c->out, "%s%s%s", x->words, *x->more ? ": " : "", x->more);
        fprintf(c->out, "%s\n", end);
    }
    if (s->steps_left_out > 0)
        fprintf(c->out, INDENT "%11s  … and %zu more faults and elections\n", "",
                s->steps_left_out);
    if (s->recovery_left_out > 0)
        fprintf(c->out, INDENT "%11s  … and %zu other actions and decisions\n", "",
                s->recovery_left_out);
}

static void print_details(FILE *out, const struct muster_trace *t)
{
    const size_t count = failure_block_lines(t);
    if (count > 0)
        fputc('\n', out);
    for (size_t i = 0; i < count && i < DETAILS_MAX; i++) {
        const struct muster_bytes line = muster_trace_at(t, t->failed_record + i)->data;
        muster_inert_printf(out, INDENT "%.*s\n", (int)line.size, (const char *)line.at);
    }
    if (count > DETAILS_MAX)
        fprintf(out, INDENT "… and %zu more lines in the trace\n", count - DETAILS_MAX);
}

/* Print a text in lines of this width, and an empty line behind it. */
static void print_paragraph(FILE *out, const char *text, uint32_t width)
{
    uint32_t column = 0;
    while (*text) {
        const size_t word = strcspn(text, " ");
        char room[256];
        snprintf(room, sizeof room, "%.*s", (int)word, text);
        const uint32_t length = text_columns(room);
        if (column == 0 || column + 1 + length > width) {
            fputs(column == 0 ? INDENT : "\n" INDENT, out);
            column = (uint32_t)strlen(INDENT);
        } else {
            fputc(' ', out);
            column++;
        }
        muster_inert_printf(out, "%.*s", (int)word, text);
        column += length;
        text += word + strspn(text + word, " ");
    }
    fputs("\n\n", out);
}

void muster_story_print(FILE *out, const struct muster_story *s,
                        const struct muster_story_look *look)
{
    struct canvas c = {.out = out, .story = s, .color = look->color, .gutter = 8};
    uint32_t width = look->width < WIDTH_LEAST ? WIDTH_LEAST : look->width, quiet = 0;
    for (uint32_t i = 0; i < s->lane_count; i++)
        c.gutter = text_columns(s->lane[i].name) + 2 > c.gutter ? text_columns(s->lane[i].name) + 2
                                                                : c.gutter;
    c.gutter = c.gutter < width / 2 ? c.gutter : width / 2;
    width = width < WIDTH_MOST ? width : WIDTH_MOST;
    c.columns = width - c.gutter - (uint32_t)strlen(INDENT);
    if (*s->why && s->trace->text && strcmp(s->why, s->trace->text) != 0)
        print_paragraph(out, s->why, width);
    choose_window(&c);
    print_scale(&c);
    print_faults(&c);
    print_lane(&c, MUSTER_LANE_STORE, "store", false);
    for (uint32_t i = 0; i < s->lane_count; i++)
        if (s->lane[i].kind == MUSTER_LANE_MEMBER_KIND)
            quiet += !print_lane(&c, i, s->lane[i].name, s->lane_count <= LANES_MAX);
    if (quiet > 0)
        fprintf(out, INDENT "%*s%" PRIu32 " more members, which nothing befell\n", (int)c.gutter,
                "", quiet);
    print_failure_mark(&c);
    print_legend(&c);
    print_phases(&c);
    print_steps(&c);
    print_details(out, s->trace);
}
