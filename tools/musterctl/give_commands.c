/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands that change something: each is a POST to the path of its name. The member checks
 * the values, so that there is one rule for them. */
#include "core/base/text.h"
#include "live/port_memory.h"
#include "tools/musterctl/subcommands.h"
#include "tools/musterctl/terminal_text.h"

#include <limits.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#define OPERANDS_MAX 3

/* Who gets a command when several members are named, and --member chooses none. ONE_FOR_ALL:
 * one member that passes it on, and each that does not follow the others. */
enum recipient { THE_LEADER, EVERY_MEMBER, ONE_BY_NAME, ONE_FOR_ALL };

enum value_type { A_WORD, THE_REST, AN_ON_OFF, A_JSON_VALUE };

struct command {
    const char *name, *form;
    enum recipient recipient;
    int least; /* operands */
    struct {
        const char *field;
        enum value_type type;
    } operands[OPERANDS_MAX];
    unsigned options; /* each is the field of its name */
};

static const struct command commands[] = {
    {"switchover", "[MEMBER]", THE_LEADER, 0, {{"to", A_WORD}}},
    {"step-down", "", THE_LEADER},
    {"pause", "[REASON]", THE_LEADER, 0, {{"reason", THE_REST}}},
    {"resume", "", THE_LEADER},
    {"trigger", "ACTION [REASON]", THE_LEADER, 1, {{"action", A_WORD}, {"reason", THE_REST}}},
    {"request",
     "ACTION MEMBER [REASON]",
     THE_LEADER,
     2,
     {{"action", A_WORD}, {"member", A_WORD}, {"reason", THE_REST}}},
    {"tell", "MESSAGE [MEMBER] [TEXT]", THE_LEADER, 1, {{"message", A_WORD}, {"text", THE_REST}}},
    {"work",
     "ID ACTION [PARAMETERS]",
     THE_LEADER,
     2,
     {{"id", A_WORD}, {"action", A_WORD}, {"parameters", THE_REST}},
     CTL_BIT(IDEMPOTENT)},
    {"anomaly",
     "TYPE",
     EVERY_MEMBER,
     1,
     {{"type", A_WORD}},
     CTL_BIT(SEVERITY) | CTL_BIT(CONFIDENCE) | CTL_BIT(METADATA)},
    {"phase", "NAME", ONE_FOR_ALL, 1, {{"name", A_WORD}}},
    {"dry-run", "on|off", EVERY_MEMBER, 1, {{"enabled", AN_ON_OFF}}},
    {"acknowledge", "", EVERY_MEMBER},
    {"reload", "", EVERY_MEMBER},
    {"log-level", "LEVEL", EVERY_MEMBER, 1, {{"level", A_WORD}}},
    {"voter-init", "FLOOR", ONE_BY_NAME, 1, {{"floor", A_JSON_VALUE}}},
};

const char *ctl_command_name(size_t i)
{
    return i < sizeof commands / sizeof *commands ? commands[i].name : NULL;
}

/* ---- the body ---- */

static json_t *join_words(char *const *words, int count)
{
    char room[2048]; /* far more than a member takes, so it refuses a text that is cut here */
    struct muster_text t = muster_text_in(room, sizeof room);
    for (int i = 0; i < count; i++) {
        muster_text_add(&t, i > 0 ? " " : "");
        muster_text_add(&t, words[i]);
    }
    return json_string(room);
}

/* Null: the words are no value of that type. */
static json_t *read_value(enum value_type type, char *const *words, int count)
{
    switch (type) {
    case A_WORD:
        return json_string(words[0]);
    case THE_REST:
        return join_words(words, count);
    case AN_ON_OFF:
        return strcmp(words[0], "on") == 0    ? json_true()
               : strcmp(words[0], "off") == 0 ? json_false()
                                              : NULL;
    case A_JSON_VALUE:
        return json_loads(words[0], JSON_DECODE_ANY, NULL);
    }
    return NULL;
}

static bool fill_body(json_t *body, const struct command *c, const struct ctl_arguments *a)
{
    for (int i = 0; i < a->operand_count && i < OPERANDS_MAX && c->operands[i].field; i++) {
        json_t *value = read_value(c->operands[i].type, a->operands + i, a->operand_count - i);
        if (json_object_set_new(body, c->operands[i].field, value) != 0) {
            ctl_complain("cannot use '%s'; usage: musterctl %s %s", a->operands[i], c->name,
                         c->form);
            return false;
        }
    }
    for (enum ctl_option o = 0; o < CTL_OPTION_COUNT; o++) {
        if (!(c->options >> o & 1) || !a->options[o])
            continue;
        json_t *value =
            o == OPTION_IDEMPOTENT ? json_true() : json_loads(a->options[o], JSON_DECODE_ANY, NULL);
        if (json_object_set_new(body, ctl_option_name(o), value) != 0) {
            ctl_complain("--%s must be %s, not '%s'", ctl_option_name(o),
                         o == OPTION_METADATA ? "a JSON object" : "a number such as 0.9",
                         a->options[o]);
            return false;
        }
    }
    return true;
}

static bool check_arguments(const struct command *c, const struct ctl_arguments *a)
{
    int most = 0;
    while (most < OPERANDS_MAX && c->operands[most].field)
        most = c->operands[most].type == THE_REST ? INT_MAX : most + 1;
    return ctl_check_arguments(a, c->options | CTL_BIT(WAIT), c->least, most, c->form);
}

/* Only the policy knows whether a message names a member. */
static bool is_message_with_member(const struct ctl_survey *s)
{
    const json_t *policy = json_object_get(s->chosen->answer, "policy");
    if (strcmp(s->arguments->command, "tell") != 0)
        return false;
    const json_t *form =
        json_object_get(json_object_get(policy, "messages"), s->arguments->operands[0]);
    return json_is_true(json_object_get(form, "member"));
}

/* Move the first word of `text` to `member`, however the shell has grouped the words. */
static void split_off_member(json_t *body)
{
    const char *text = json_string_value(json_object_get(body, "text"));
    const char *member = text ? text + strspn(text, " ") : "";
    const size_t size = strcspn(member, " ");
    if (size == 0)
        return;
    (void)json_object_set_new(body, "member", live_need(json_stringn(member, size)));
    if (member[size])
        (void)json_object_set_new(body, "text", live_need(json_string(member + size + 1)));
    else
        (void)json_object_del(body, "text");
}

/* ---- the answers ---- */

enum ctl_exit ctl_show_outcome(const struct ctl_exchange *x, bool as_json)
{
    const enum ctl_exit trouble = ctl_report_trouble(x);
    if (x->status == 0 && x->was_sent) {
        ctl_complain("the command was sent, so it may have been applied; check before you retry");
        return CTL_UNKNOWN;
    }
    if (trouble != CTL_OK)
        return trouble;
    if (as_json)
        ctl_print_json(x->answer);
    else
        ctl_say("%s: %s: %s", ctl_text(x->answer, "member"), ctl_text(x->answer, "outcome"),
                ctl_text(x->answer, "message"));
    if (strcmp(ctl_text(x->answer, "outcome"), "unknown") == 0)
        return CTL_UNKNOWN;
    return x->status == 200 ? CTL_OK : x->status == 202 ? CTL_PENDING : CTL_NO;
}

static bool shares_phase(const struct ctl_exchange *status)
{
    return json_is_true(
        json_object_get(json_object_get(status->answer, "recovery"), "shares_phase"));
}

static bool is_recipient(const struct ctl_survey *s, const struct command *c,
                         const struct ctl_exchange *x)
{
    if (x == s->chosen || s->arguments->options[OPTION_MEMBER])
        return x == s->chosen;
    if (c->recipient == ONE_FOR_ALL)
        return !shares_phase(s->chosen) || (x->status == 200 && !shares_phase(x));
    return c->recipient == EVERY_MEMBER;
}

/* Of several outcomes the first that is a failure counts, and a pending one only without any. */
static enum ctl_exit send_command(const struct ctl_survey *s, const struct command *c,
                                  const char *body, long wait_s)
{
    char path[64];
    const bool is_named = s->arguments->options[OPTION_MEMBER] != NULL;
    if (c->recipient == ONE_BY_NAME && !is_named && s->count > 1) {
        ctl_complain("'%s' is for one member; name it with --member", c->name);
        return CTL_USAGE;
    }
    size_t count = 0;
    struct ctl_exchange *exchanges = live_alloc(s->count * sizeof *exchanges);
    enum ctl_exit code = CTL_OK;
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++)
        if (is_recipient(s, c, x))
            exchanges[count++] = *x;
    (void)snprintf(path, sizeof path, "/%s?wait=%ld", c->name, wait_s);
    ctl_send(&(struct ctl_request){path, body, s->token.text, wait_s + CTL_TIMEOUT_S}, exchanges,
             count);
    for (size_t i = 0; i < count; i++) {
        const enum ctl_exit one =
            ctl_show_outcome(&exchanges[i], s->arguments->options[OPTION_JSON]);
        if (code == CTL_OK || (code == CTL_PENDING && one != CTL_OK))
            code = one;
        json_decref(exchanges[i].answer);
    }
    free(exchanges);
    return code;
}

/* With --wait, the daemon may still be starting. Returns the seconds that are left. */
static long await_member(struct ctl_survey *s, long wait_s)
{
    const time_t start = time(NULL);
    long left_s = wait_s;
    ctl_survey_run(s, CTL_TIMEOUT_S);
    /* The last round gives a member that has just appeared a second to read its disk. */
    for (bool was_absent = !s->chosen; was_absent && s->arguments->options[OPTION_WAIT] &&
                                       !s->has_overflow && left_s > 0;) {
        was_absent = !s->chosen;
        (void)sleep(1);
        ctl_survey_run(s, CTL_TIMEOUT_S);
        left_s = MAX(0, MIN(left_s - 1, wait_s - (long)(time(NULL) - start)));
    }
    return left_s;
}

enum ctl_exit ctl_give_command(struct ctl_survey *s)
{
    const struct command *c = commands;
    long wait_s = CTL_WAIT_USUAL_S;
    while (strcmp(c->name, s->arguments->command) != 0)
        c++;
    if (!ctl_number_option(s->arguments, OPTION_WAIT, 0, CTL_WAIT_MOST_S, &wait_s))
        return CTL_USAGE;
    json_t *body = live_need(json_object());
    enum ctl_exit code = CTL_USAGE;
    if (check_arguments(c, s->arguments) && fill_body(body, c, s->arguments)) {
        wait_s = await_member(s, wait_s);
        code = ctl_survey_check(s);
    }
    if (code == CTL_OK) {
        if (is_message_with_member(s))
            split_off_member(body);
        char *text = live_need(json_dumps(body, JSON_REAL_PRECISION(15)));
        code = send_command(s, c, text, wait_s);
        free(text);
    }
    json_decref(body);
    return code;
}
