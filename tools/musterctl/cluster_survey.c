/* SPDX-License-Identifier: Apache-2.0 */
/* Finds members and chooses one: see cluster_survey.h. */
#include "tools/musterctl/cluster_survey.h"

#include "live/admin/json_values.h"
#include "live/admin/socket_path.h"
#include "live/port_memory.h"
#include "tools/musterctl/terminal_text.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define USUAL_FOLDER "/var/lib/muster"
#define STATE_FILE   "slots" /* every state folder has it (live/disk/disk_files.c) */

static const char *option_or_variable(const char *option, const char *variable)
{
    const char *value = option ? option : getenv(variable);
    return value && (option || value[0]) ? value : NULL;
}

enum ctl_exit ctl_survey_init(struct ctl_survey *s, const struct ctl_arguments *a)
{
    char why[CTL_ADDRESS_ROOM];
    const char *addresses = option_or_variable(a->options[OPTION_API], "MUSTER_API");
    const char *file = option_or_variable(a->options[OPTION_TOKEN_FILE], "MUSTER_TOKEN_FILE");
    memset(s, 0, sizeof *s);
    s->arguments = a;
    s->addresses = addresses ? addresses : USUAL_FOLDER;
    if (!file || muster_token_read(&s->token, file, why, sizeof why))
        return CTL_OK;
    ctl_complain("%s", why);
    return CTL_FORBIDDEN;
}

/* ---- addresses ---- */

static void add_address(struct ctl_survey *s, const char *scheme, const char *address)
{
    if (s->count < MUSTER_MEMBERS_MAX && strlen(scheme) + strlen(address) < CTL_ADDRESS_ROOM)
        (void)snprintf(s->statuses[s->count++].address, CTL_ADDRESS_ROOM, "%s%s", scheme, address);
    else
        s->has_overflow = true;
}

/* Add the sockets that are missing beside the state files that a pattern finds. */
static void add_stopped(struct ctl_survey *s, const char *pattern)
{
    glob_t found = {0};
    const size_t count = glob(pattern, 0, NULL, &found) == 0 ? found.gl_pathc : 0;
    for (size_t i = 0; i < count; i++) {
        char path[CTL_ADDRESS_ROOM];
        const int folder = (int)(strlen(found.gl_pathv[i]) - strlen(STATE_FILE));
        (void)snprintf(path, sizeof path, "%.*s" MUSTER_ADMIN_SOCKET_NAME, folder,
                       found.gl_pathv[i]);
        bool is_added = false;
        for (size_t k = 0; k < s->count; k++)
            is_added = is_added || strcmp(s->statuses[k].address, path) == 0;
        if (!is_added)
            add_address(s, "", path);
    }
    globfree(&found);
}

/* A state folder, or the folder that has those of several members. */
static void add_folder(struct ctl_survey *s, const char *folder)
{
    static const char *const places[] = {"/", "/*/"}; /* musl has no GLOB_BRACE */
    char pattern[2 * CTL_ADDRESS_ROOM + sizeof "/*/" MUSTER_ADMIN_SOCKET_NAME], *at = pattern;
    for (; *folder; folder++) {
        if (strchr("*?[]\\", *folder))
            *at++ = '\\';
        *at++ = *folder;
    }
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        glob_t found = {0};
        (void)snprintf(at, sizeof pattern - (size_t)(at - pattern), "%s" MUSTER_ADMIN_SOCKET_NAME,
                       places[i]);
        if (glob(pattern, 0, NULL, &found) == 0)
            for (size_t k = 0; k < found.gl_pathc; k++)
                add_address(s, "", found.gl_pathv[k]);
        globfree(&found);
        (void)snprintf(at, sizeof pattern - (size_t)(at - pattern), "%s" STATE_FILE, places[i]);
        if (s->asks_stopped)
            add_stopped(s, pattern);
    }
}

static void add_word(struct ctl_survey *s, char *word)
{
    struct stat file;
    const bool exists = stat(word, &file) == 0;
    for (size_t end = strlen(word); end > 1 && word[end - 1] == '/'; end--)
        word[end - 1] = 0;
    if (exists && S_ISDIR(file.st_mode))
        add_folder(s, word);
    else
        add_address(s, !exists && !strchr(word, '/') && strchr(word, ':') ? "http://" : "", word);
}

static void find_addresses(struct ctl_survey *s)
{
    for (const char *at = s->addresses; *at;) {
        char word[CTL_ADDRESS_ROOM - sizeof "http://"];
        const size_t length = strcspn(at, ",");
        (void)snprintf(word, sizeof word, "%.*s", (int)length, at);
        if (length >= sizeof word)
            s->has_overflow = true;
        else if (length > 0)
            add_word(s, word);
        at += length + (at[length] == ',');
    }
}

/* ---- the choice ---- */

/* Higher is better; 0: not to be chosen. A newer leadership wins, and in it the leader itself. */
static uint64_t rank(const struct ctl_survey *s, const struct ctl_exchange *x)
{
    const char *wanted = s->arguments->options[OPTION_MEMBER];
    if (x->status != 200 || (wanted && strcmp(wanted, ctl_text(x->answer, "member")) != 0))
        return 0;
    const uint64_t epoch = (uint64_t)json_integer_value(json_object_get(x->answer, "epoch"));
    return 1 + 2 * epoch + (strcmp(ctl_text(x->answer, "role"), "leader") == 0);
}

void ctl_survey_run(struct ctl_survey *s, long timeout_s)
{
    uint64_t best = 0;
    ctl_survey_free(s);
    find_addresses(s);
    ctl_send(&(struct ctl_request){"/status", NULL, s->token.text, timeout_s}, s->statuses,
             s->count);
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++) {
        if (rank(s, x) > best) {
            best = rank(s, x);
            s->chosen = x;
        }
    }
}

bool ctl_has_lost_store(const struct ctl_exchange *status)
{
    const char *store = ctl_text(status->answer, "store");
    return strcmp(store, "lost") == 0 || strcmp(store, "foreign") == 0;
}

void ctl_survey_choose_after(struct ctl_survey *s, const char *address)
{
    size_t last = 0;
    while (last < s->count && strcmp(s->statuses[last].address, address) != 0)
        last++;
    for (size_t ahead = s->count; ahead > 0; ahead--) {
        const struct ctl_exchange *x = &s->statuses[(last + ahead) % s->count];
        if (rank(s, x) > 0 && (!ctl_has_lost_store(x) || ctl_has_lost_store(s->chosen)))
            s->chosen = x;
    }
}

static enum ctl_exit explain_no_choice(const struct ctl_survey *s)
{
    enum ctl_exit code = CTL_UNREACHABLE;
    bool has_answer = false;
    if (s->count == 0)
        ctl_complain("found no " MUSTER_ADMIN_SOCKET_NAME " in '%s': no musterd runs there, or "
                     "this user may not see its state folder; name a member with --api",
                     s->addresses);
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++) {
        code = ctl_report_trouble(x) == CTL_FORBIDDEN ? CTL_FORBIDDEN : code;
        has_answer = has_answer || x->status == 200;
    }
    if (has_answer)
        ctl_complain("member '%s' is not among those that answer; name its address with --api",
                     s->arguments->options[OPTION_MEMBER]);
    return code;
}

enum ctl_exit ctl_survey_check(const struct ctl_survey *s)
{
    if (s->has_overflow) {
        ctl_complain("--api takes at most %d addresses of at most %zu bytes", MUSTER_MEMBERS_MAX,
                     CTL_ADDRESS_ROOM - sizeof "http://" - 1);
        return CTL_USAGE;
    }
    if (!s->chosen)
        return explain_no_choice(s);
    const char *cluster = ctl_text(s->chosen->answer, "cluster");
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++) {
        if (x->status == 200 && strcmp(ctl_text(x->answer, "cluster"), cluster) != 0) {
            ctl_complain(
                "%s is of cluster '%s', and %s of '%s'; name the members of one with --api",
                s->chosen->address, cluster, x->address, ctl_text(x->answer, "cluster"));
            return CTL_USAGE;
        }
    }
    return CTL_OK;
}

void ctl_survey_free(struct ctl_survey *s)
{
    while (s->count > 0)
        json_decref(s->statuses[--s->count].answer);
    s->chosen = NULL;
}

const json_t *ctl_survey_status_of(const struct ctl_survey *s, const char *member)
{
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++)
        if (x->status == 200 && strcmp(ctl_text(x->answer, "member"), member) == 0)
            return x->answer;
    return NULL;
}

json_t *ctl_survey_unreachable(const struct ctl_survey *s)
{
    json_t *list = live_need(json_array());
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++) {
        const char *reason = x->status == 0 ? x->trouble : ctl_text(x->answer, "message");
        if (x->status != 200)
            (void)json_array_append_new(list, json_pack("{so so}", "address",
                                                        admin_json_text(x->address), "reason",
                                                        admin_json_text(reason)));
    }
    return list;
}

struct ctl_exchange ctl_survey_ask(const struct ctl_survey *s, const char *path)
{
    struct ctl_exchange x = *s->chosen;
    ctl_send(&(struct ctl_request){path, NULL, s->token.text, CTL_TIMEOUT_S}, &x, 1);
    return x;
}
