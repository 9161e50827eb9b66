/* SPDX-License-Identifier: Apache-2.0 */
/* musterctl shows a cluster of musterd, and gives it commands, through the admin API. */
#include "config/diagnostics.h"
#include "core/version.h"
#include "live/port_memory.h"
#include "tools/musterctl/subcommands.h"
#include "tools/musterctl/terminal_text.h"

#include <curl/curl.h>
#include <string.h>

#define NAMES_MAX 32
#define EXIT_IO   74

static const char usage[] =
    "usage: musterctl [options] COMMAND [OPERAND…]\n\n"
    "show a cluster of musterd, and give it commands (muster docs musterctl)\n\n"
    "questions:\n"
    "  list                    list members with role, state and health\n"
    "  top                     list them live; --interval SECONDS, --count N\n"
    "  status                  show one member in detail\n"
    "  why-not                 explain what blocks leadership and each action\n"
    "  history                 show its history; --limit N, --kind K, --action A\n"
    "  consensus               show votes on circuit and fallback mode\n"
    "  jobs                    list the jobs of 'once' that the ledger holds\n"
    "  leader                  print the leader's name; exit 1 if there is none\n"
    "  ready                   exit 0 if all members that are asked are ready\n\n"
    "commands for the leader:\n"
    "  switchover [MEMBER]     drain and hand over, by default to the healthiest voter\n"
    "  step-down               give up the leadership at once\n"
    "  pause [REASON]          block new cluster recovery actions under any leader\n"
    "  resume                  end the pause\n"
    "  trigger ACTION [REASON]  run an action, and wait for its end\n"
    "  request ACTION MEMBER [REASON]  ask the policy for an action\n"
    "  tell MESSAGE [MEMBER] [TEXT]  send the policy a message\n"
    "  work ID ACTION [TEXT]   submit a work item; --idempotent\n"
    "  forget JOB|KEY…         remove jobs from the ledger, so they can run again\n\n"
    "commands for all members that are asked:\n"
    "  phase NAME              set the cluster's mission phase\n"
    "  dry-run on|off          record recovery actions without running them\n"
    "  anomaly TYPE            report one; --severity, --confidence, --metadata JSON\n"
    "  acknowledge             end the block of a storm\n"
    "  reload                  read the config file again\n"
    "  log-level LEVEL         set debug, info, warning or error until a reload\n\n"
    "commands for one member:\n"
    "  once JOB PERIOD -- COMMAND…  run COMMAND here, unless another caller has\n"
    "                          claimed this period, such as 1h; --wait [300]\n"
    "  voter-init FLOOR        let a voter that has lost its disk vote again\n\n"
    "options:\n"
    "  --api ADDRESS,…         query a socket, a state directory, a directory\n"
    "                          of those, HOST:PORT or a URL [$MUSTER_API, or else\n"
    "                          /var/lib/muster]\n"
    "  --member NAME           query only this member [all; if one is enough, the\n"
    "                          leader, or else any]\n"
    "  --token-file FILE       read the token for a port [$MUSTER_TOKEN_FILE]\n"
    "  --wait SECONDS          wait for an outcome [30], a leader or readiness [0]\n"
    "  --json                  print the API's answers, one line each\n"
    "  --version               print the version\n\n"
    "exit: 0 done, 1 refused or failed, 2 taken but not done yet, 3 unknown (it\n"
    "      may have been applied), 64 usage, 69 unreachable or busy, 74 output\n"
    "      lost, 77 not allowed; once: the status of COMMAND, 0 if another caller\n"
    "      has the period, 75 undecided, 78 config\n";

static const struct {
    const char *name;
    enum ctl_exit (*run)(struct ctl_survey *s);
} questions[] = {
    {"list", ctl_list},       {"top", ctl_top},         {"status", ctl_status},
    {"why-not", ctl_why_not}, {"history", ctl_history}, {"consensus", ctl_consensus},
    {"leader", ctl_leader},   {"ready", ctl_ready},     {"once", ctl_once},
    {"jobs", ctl_jobs},       {"forget", ctl_forget},
};

static enum ctl_exit dispatch(struct ctl_survey *s)
{
    const char *command = s->arguments->command, *names[NAMES_MAX] = {NULL};
    const size_t question_count = sizeof questions / sizeof *questions;
    for (size_t i = 0; i < NAMES_MAX - 1; i++) {
        names[i] = i < question_count ? questions[i].name : ctl_command_name(i - question_count);
        if (names[i] && strcmp(names[i], command) == 0)
            return i < question_count ? questions[i].run(s) : ctl_give_command(s);
    }
    const char *near = muster_suggest(command, names);
    if (near)
        ctl_complain("unknown command '%s', did you mean '%s'?", command, near);
    else
        ctl_complain("unknown command '%s'; 'musterctl --help' lists them", command);
    return CTL_USAGE;
}

static enum ctl_exit run(const struct ctl_arguments *a)
{
    struct ctl_survey *survey = live_alloc(sizeof *survey);
    (void)curl_global_init(CURL_GLOBAL_DEFAULT);
    enum ctl_exit code = ctl_survey_init(survey, a);
    if (code == CTL_OK)
        code = dispatch(survey);
    ctl_survey_free(survey);
    free(survey);
    curl_global_cleanup();
    return code;
}

int main(int argc, char **argv)
{
    struct ctl_arguments a;
    int code = CTL_OK;
    if (!ctl_read_arguments(&a, argc, argv))
        return CTL_USAGE;
    if (a.options[OPTION_HELP] || (a.command && strcmp(a.command, "help") == 0)) {
        (void)fputs(usage, stdout);
    } else if (a.options[OPTION_VERSION]) {
        (void)puts("musterctl " MUSTER_VERSION);
    } else if (a.command) {
        code = (int)run(&a);
    } else {
        (void)fputs(usage, stderr);
        code = CTL_USAGE;
    }
    if (fflush(stdout) == 0 && !ferror(stdout))
        return code;
    ctl_complain("cannot write to standard output");
    return EXIT_IO;
}
