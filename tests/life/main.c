/* conclave-life plays years of ordinary life under the templates, and checks what members expect.
 *
 *   fate.h      founds a group, and lets things happen to it
 *   players.h   the members, who find their way through the file with ways.h
 *   witness.h   follows the announcements of the cluster (cluster.h), and keeps world.h
 *   checks.h    the five expectations, which report to findings.h
 *
 * A history depends only on its template, seed and state machine version. So never draw two random
 * numbers in one argument list or initializer. */
#include <getopt.h>
#include <malloc.h>
#include <signal.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "common/base/state_version.h"
#include "life/checks.h"
#include "life/fate.h"
#include "life/players.h"
#include "life/witness.h"
#include "tools/conclave/commands/constitution/template.h"
#include "tools/conclave/shared/constitutions/rules_file.h"
#include "unit/support/machine_json.h"

#define HISTORY_YEARS 5u

static const char usage[] =
    "conclave-life [OPTION...]\n"
    "  --years N        for each template, in histories of 5 years (default 1000)\n"
    "  --seed N         of the first history (default 0). Its last digit gives the members:\n"
    "                   100 for 2, otherwise 3 if it is even and 10 if it is odd\n"
    "  --template NAME  only this template\n"
    "  --templates DIR  read NAME.yaml there, instead of the built-in templates\n"
    "  --version N      of the state machine (default: the latest)\n"
    "  --audit N        let the auditor check every N-th history (default 99; 0: none)\n"
    "  --show N         findings of each kind and template to print (default 1)\n"
    "  --story          play one history, and print all that happens\n"
    "  --expect CHECK   succeed only if this check fails; can be repeated\n"
    "Exit status: 0 nothing found, 1 findings, 2 wrong use.\n";

static struct {
    unsigned years, seed, version, audit, show;
    const char *template_name, *directory;
    bool is_story;
    const char *expected[FINDING_COUNT];
    unsigned expected_count;
} options = {.years = 1000, .version = STATE_VERSION_MAX, .audit = 99, .show = 1};

static char replay[1024];

static void name_history(int signal_number)
{
    (void)signal_number;
    (void)!write(STDERR_FILENO, replay, strlen(replay));
    (void)!write(STDERR_FILENO, "\n", 1);
}

static void run_drills(void)
{
    struct scope scope = {0};
    struct answer plan = cluster_plan(&scope);
    check_remedies_by_drills(plan);
    check_figures_by_drills(plan);
    scope_clear(&scope);
}

static void play(const struct history *history, struct answer file)
{
    const uint64_t length_ms = history->years * YEAR;
    memset(&world, 0, sizeof world);
    world.random.state = history->seed;
    findings_begin(history, options.is_story ? UINT32_MAX : options.show);
    cluster_open(options.version, options.is_story, witness_entry);
    fate_found(history, file);
    check_remedies_at_founding();
    fate_play_until(START_MS + HOUR * draw(length_ms / HOUR));
    run_drills();
    fate_play_until(START_MS + length_ms);
    check_remedies_all_end();
    if (options.audit > 0 && (options.is_story || history->seed % options.audit == 0)) {
        cluster_audit();
        findings_note("history audited");
    }
    cluster_close();
}

static bool read_text(struct buffer *text, const char *path)
{
    char piece[4096];
    FILE *file = fopen(path, "r");
    if (file == NULL) {
        perror(path);
        return false;
    }
    for (size_t size = sizeof piece; size == sizeof piece;) {
        size = fread(piece, 1, sizeof piece, file);
        buffer_append(text, piece, size);
    }
    return fclose(file) == 0;
}

static void play_seeds(const char *name, const struct rules_file *draft, struct scope *scope)
{
    struct answer file = answer_own(scope, machine_unpack(buffer_slice(&draft->packed)));
    struct history history = {name, scope_copy(scope, buffer_slice(&draft->text)), replay,
                              .years = HISTORY_YEARS, .seed = options.seed};
    const char *source =
        options.directory == NULL ? "" : scope_format(scope, " --templates %s", options.directory);
    for (unsigned years = 0; years < options.years; years += HISTORY_YEARS, history.seed++) {
        history.members = history.seed % 10 == 2 ? 100 : history.seed % 2 == 0 ? 3 : 10;
        (void)snprintf(replay, sizeof replay,
                       "conclave-life --story --template %s --seed %u --version %u%s", name,
                       (unsigned)history.seed, options.version, source);
        play(&history, file);
    }
}

static bool play_template(const struct template_file *template)
{
    struct scope scope = {0};
    struct rules_file draft;
    struct problems problems = {.file = template->name};
    bool is_valid = true;
    rules_file_init(&draft, template->name);
    if (options.directory == NULL) {
        /* No trustees are named, so votes with `secret-if-possible` stay public. */
        buffer_append(&draft.text, template->text, strlen(template->text));
    } else {
        is_valid = read_text(&draft.text,
                             scope_format(&scope, "%s/%s.yaml", options.directory, template->name));
    }
    if (is_valid && !rules_file_parse(&draft, &scope, &problems)) {
        (void)fprintf(stderr, "%s.yaml:%s\n", template->name,
                      answer_format(answer_borrow(&scope, problems.items), "{0.line}: {0.text}"));
        is_valid = false;
    }
    if (is_valid) {
        play_seeds(template->name, &draft, &scope);
    }
    problems_close(&problems);
    rules_file_close(&draft);
    scope_clear(&scope);
    return is_valid;
}

static bool read_number(unsigned *number, unsigned least, unsigned most)
{
    char *end;
    unsigned long value = strtoul(optarg, &end, 10);
    *number = (unsigned)value;
    return end != optarg && *end == '\0' && value >= least && value <= most;
}

static bool read_option(int letter)
{
    switch (letter) {
    case 'y':
        return read_number(&options.years, 1, INT32_MAX);
    case 's':
        return read_number(&options.seed, 0, INT32_MAX);
    case 'v':
        return read_number(&options.version, STATE_VERSION_5, STATE_VERSION_MAX);
    case 'a':
        return read_number(&options.audit, 0, INT32_MAX);
    case 'n':
        return read_number(&options.show, 0, INT32_MAX);
    case 't':
        options.template_name = optarg;
        return true;
    case 'd':
        options.directory = optarg;
        return true;
    case 'o':
        options.is_story = true;
        options.years = HISTORY_YEARS;
        return true;
    case 'e':
        options.expected[options.expected_count++] = optarg;
        return options.expected_count < FINDING_COUNT;
    default:
        return false;
    }
}

static bool read_options(int argc, char **argv)
{
    static const struct option known[] = {
        {"years", required_argument, NULL, 'y'},     {"seed", required_argument, NULL, 's'},
        {"version", required_argument, NULL, 'v'},   {"audit", required_argument, NULL, 'a'},
        {"show", required_argument, NULL, 'n'},      {"template", required_argument, NULL, 't'},
        {"templates", required_argument, NULL, 'd'}, {"story", no_argument, NULL, 'o'},

        {"expect", required_argument, NULL, 'e'},    {0}};
    for (int letter; (letter = getopt_long(argc, argv, "", known, NULL)) != -1;) {
        if (!read_option(letter)) {
            return false;
        }
    }
    return optind == argc;
}

static bool is_as_expected(void)
{
    bool is_good = options.expected_count > 0 || findings_total(NULL) == 0;
    for (unsigned i = 0; i < options.expected_count; i++) {
        if (findings_total(options.expected[i]) == 0) {
            printf("The check %s was expected to fail.\n", options.expected[i]);
            is_good = false;
        }
    }
    return is_good;
}

int main(int argc, char **argv)
{
    unsigned played = 0;
    if (!read_options(argc, argv)) {
        (void)fputs(usage, stderr);
        return 2;
    }
    ASSERT(sodium_init() >= 0);
    setlinebuf(stdout);
    (void)mallopt(M_TOP_PAD, 64 << 20); /* or the heap would shrink and grow all the time */

    setenv("CMOCKA_TEST_ABORT", "1", 1); /* or cmocka would exit without a message */
    (void)signal(SIGABRT, name_history);
    for (const struct template_file *template = template_files; template->name != NULL;
         template ++) {
        if (options.template_name != NULL && strcmp(options.template_name, template->name) != 0) {
            continue;
        }
        if (!play_template(template)) {
            return 2;
        }
        played++;
    }
    if (played == 0) {
        (void)fputs("There is no such template: see `conclave constitution new --help`.\n", stderr);
        return 2;
    }
    if (!options.is_story) {
        findings_print();
    }
    return is_as_expected() ? 0 : 1;
}
