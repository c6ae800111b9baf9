/* `conclave report` shows what was decided in a period, what is open or late, and who took part. */
#include "client/report/report.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "shell/files/out_file.h"
#include "shared/session/own_clock.h"
#include "shared/session/past.h"
#include "shared/session/session.h"
#include "shared/session/target.h"
#include "client/report/operations/operations.h"
#include "client/report/period.h"
#include "client/report/operations/prometheus.h"
#include "client/words/catalogue.h"
#include "client/words/name.h"

#define REPORT_BYTES (256u * 1024u * 1024u)

/* --- The form --- */

static const struct form {
    const char *name;
    const char *endings[2]; /* endings of file names for which this format is chosen */
    void (*write)(struct answer report, struct buffer *buffer);
} forms[] = {
    {"text", {".txt", ".text"}, report_write_text},
    {"markdown", {".md", ".markdown"}, report_write_markdown},
    {"html", {".html", ".htm"}, report_write_html},
    {"json", {".json", ".json"}, NULL},
};

#define FORMS (sizeof forms / sizeof forms[0])

static const struct form *form_of_file(const char *path)
{
    const char *ending = strrchr(path, '.');
    for (size_t i = 0; ending != NULL && i < FORMS; i++) {
        if (strcmp(ending, forms[i].endings[0]) == 0 || strcmp(ending, forms[i].endings[1]) == 0) {
            return &forms[i];
        }
    }
    return NULL;
}

/* Chooses the format by --format, --json or the name of the file. Returns 0 or the exit status. */
static int choose_form(struct cli *cli, const struct form **form)
{
    const char *name = args_text(&cli->args, "format");
    const char *path = args_text(&cli->args, "out");
    if (name == NULL && !cli->output.json) {
        *form = path == NULL ? &forms[0] : form_of_file(path);
        return *form != NULL ? 0
                             : cli_usage(cli,
                                         "--out %s: the name does not tell the form; add --format "
                                         "text, markdown, html or json",
                                         path);
    }
    *form = NULL;
    for (size_t i = 0; i < FORMS; i++) {
        if (strcmp(name == NULL ? "json" : name, forms[i].name) == 0) {
            *form = &forms[i];
        }
    }
    if (*form == NULL) {
        return cli_usage(cli, "--format %s: not text, markdown, html or json", name);
    }
    if (cli->output.json && (*form)->write != NULL) {
        return cli_usage(cli, "--format %s and --json exclude each other", name);
    }
    return 0;
}

/* --- The period --- */

/* Chooses the time zone of the report. JSON is for programs, so it gets none without --zone:
 * `*zone` is then NULL. Returns 0 or the exit status. */
static int choose_zone(struct cli *cli, const struct form *form, char own[TIMEZONE_BYTES],
                       const char **zone)
{
    *zone = args_text(&cli->args, "zone");
    if (*zone == NULL && form->write != NULL) {
        if (!args_given(&cli->args, "since") && !args_given(&cli->args, "until")) {
            own_clock_warn_zone(cli, &(struct until){.kind = UNTIL_LOCAL_TIME});
        }
        own_clock_zone(own);
        *zone = own;
        return 0;
    }
    /* Setting TZ makes the zone apply to --since and --until too. */
    if (*zone != NULL && (!isalpha((unsigned char)**zone) || !timezone_known(*zone) ||
                          setenv("TZ", timezone_resolve(*zone), 1) != 0)) {
        return cli_usage(
            cli, "--zone %s: not a time zone that this machine knows, such as Europe/Berlin or UTC",
            *zone);
    }
    return 0;
}

/* Reads --period. A length such as `week` ends at `end_ms`, but a calendar period has its own end
 * and excludes --until. Returns 0 or the exit status. */
static int parse_period(struct cli *cli, const char *zone, uint64_t end_ms,
                        struct report_period *period)
{
    const char *text = args_text(&cli->args, "period");
    bool is_length;
    if (!period_parse(text == NULL ? "week" : text, zone, end_ms, period, &is_length)) {
        return cli_usage(cli,
                         "--period %s: not day, week, month, quarter or all, nor a day such as "
                         "2026-12-24, a week such as 2026-W52, a month such as 2026-12 or a "
                         "quarter such as 2026-Q4",
                         text);
    }
    if (!is_length && args_given(&cli->args, "until")) {
        return cli_usage(cli, "--period %s has its own end: leave out --until", text);
    }
    return 0;
}

/* Reads the period. A length such as a week ends now. Returns 0 or the exit status. */
static int choose_period(struct cli *cli, const char *zone, struct report_period *period)
{
    const char *since = args_text(&cli->args, "since");
    uint64_t now_ms = period_ask_now(cli_source(cli), cli_ask(cli, "cluster.get"));
    if (now_ms == 0) {
        return cli->status;
    }
    uint64_t last_ms = now_ms;
    uint64_t since_ms = 0;
    TRY(past_read_option_at(cli, "since", now_ms, true, &since_ms));
    TRY(past_read_option_at(cli, "until", now_ms, false, &last_ms));
    if (since == NULL) {
        TRY(parse_period(cli, zone, last_ms + 1, period));
    } else if (args_given(&cli->args, "period")) {
        return cli_usage(cli, "--period and --since exclude each other");
    } else {
        *period = (struct report_period){"", since_ms, last_ms + 1, zone, 0};
    }
    period->now_ms = now_ms;
    if (period->since_ms > now_ms) {
        return cli_usage(cli, "the period has not begun: it begins at %s",
                         until_both_time(&cli->scope, period->since_ms));
    }
    if (period->since_ms >= period->until_ms) {
        return cli_usage(cli, "--since %s is later than --until %s", since,
                         args_text(&cli->args, "until"));
    }
    return 0;
}

/* --- The report --- */

/* Returns the report, or a missing answer after an error. Sets cli->status after an error. If only
 * the data from Prometheus is missing, returns the report with an exit status that is not 0. So a
 * job that sends the report by mail still has a report to send, and learns of the problem. */
static struct answer make_report(struct cli *cli, const struct report_period *period)
{
    struct source source = *cli_source(cli);
    source.follows_first = true;
    const char *url = target_setting(cli, "prometheus", "CONCLAVE_PROMETHEUS");
    struct answer report = report_make(&source, period);
    if (report.json == NULL && cli->status == 0) {
        cli->status =
            cli_error(cli, CONCLAVE_NO_MEMORY, REPORT_SPACE_HINT, "cannot make the report");
    }
    const char *problem = report.json == NULL || url == NULL ? NULL : operations_add(report, url);
    if (problem != NULL) {
        cli->status = cli_error(cli, CONCLAVE_UNREACHABLE, "the report has no operations",
                                "--prometheus: %s", problem);
        operations_set_unknown(report, url, problem);
    }
    return report;
}

/* Writes the report as the same JSON that --json prints. Returns false if it is incomplete. */
static bool write_json(FILE *file, void *context)
{
    const struct answer *report = context;
    const struct output output = {.file = file, .error = stderr};
    return output_json_checked(&output, "report", json_incref(report->json)) &&
           !report->scope->failed;
}

/* Prints the text with bold headings, which are the lines that are not indented. */
static void print_text(const struct output *output, struct slice text)
{
    const char *at = (const char *)text.data;
    const char *end = at + text.size;
    while (at < end) {
        const char *next = memchr(at, '\n', (size_t)(end - at));
        int size = (int)((next == NULL ? end : next) - at);
        output_print(output, *at == ' ' ? OUTPUT_PLAIN : OUTPUT_BOLD, "%.*s", size, at);
        output_print(output, OUTPUT_PLAIN, "\n");
        at += size + 1;
    }
}

/* Says that the file of --out was written, if `status` is 0. Returns `status`. */
static int say_written(const struct cli *cli, const char *path, int status)
{
    if (status == 0 && !cli->output.quiet && !cli->output.json) {
        output_print(&cli->output, OUTPUT_PLAIN, "wrote %s\n", path);
    }
    return status;
}

static int put_report(struct cli *cli, const struct form *form, struct answer report)
{
    const char *path = args_text(&cli->args, "out");
    struct buffer text;
    int status = 0;
    if (form->write == NULL && path == NULL) {
        output_json(&cli->output, "report", json_incref(report.json));
        return 0;
    }
    if (form->write == NULL) {
        return say_written(cli, path, out_file_stream(cli, path, write_json, &report));
    }
    buffer_init(&text, REPORT_BYTES);
    form->write(report, &text);
    if (text.status != CONCLAVE_OK) {
        status = cli_error(cli, text.status, report.scope->failed ? REPORT_SPACE_HINT : NULL,
                           "cannot write the report");
    } else if (path != NULL) {
        status = say_written(cli, path, out_file_write(cli, path, buffer_slice(&text), NULL));
    } else if (form->write == report_write_text) {
        print_text(&cli->output, buffer_slice(&text));
    } else {
        (void)fwrite(text.data, 1, text.size, cli->output.file);
    }
    buffer_close(&text);
    return status;
}

static int run_report(struct cli *cli)
{
    const struct form *form;
    struct report_period period;
    char own[TIMEZONE_BYTES];
    const char *zone = NULL;
    const char *url = target_setting(cli, "prometheus", "CONCLAVE_PROMETHEUS");
    struct prometheus server;
    if (url != NULL && !prometheus_open(&server, &cli->scope, url)) {
        return cli_usage(cli, "--prometheus: %s", server.problem);
    }
    TRY(choose_form(cli, &form));
    TRY(choose_zone(cli, form, own, &zone));
    const char *language = args_text(&cli->args, "letter");
    if (language != NULL && (form != &forms[0] || !words_set_language(&cli->scope, language))) {
        return cli_usage(cli, "--letter %s: a letter is text, in en, de, pt or ar", language);
    }
    TRY(choose_period(cli, zone, &period));
    if (language != NULL) {
        words_use_names(&cli->scope, cli_source(cli));
    }
    if (form->write != NULL) {
        words_begin_document(&cli->scope, cli_source(cli));
    }
    struct answer report = make_report(cli, &period);
    if (report.json != NULL) {
        TRY(put_report(cli, form, report));
    }
    return cli->status;
}

static const struct args_option report_options[] = {
    {.name = "period",
     .argument = "PERIOD",
     .help = "day, week, month or quarter: the last 24 hours, 7, 30 or 91 days; all; or a "
             "calendar period, such as 2026-12-24, 2026-W52, 2026-12 or 2026-Q4 (default "
             "week)"},
    {.name = "since",
     .argument = "TIME",
     .help = "Begin at this time, such as monday, 2026-12-01 or 3d"},
    {.name = "until", .argument = "TIME", .help = "End at this time (default: now)"},
    {.name = "zone",
     .argument = "ZONE",
     .help = "The time zone of days and times, such as Europe/Berlin (default: yours, but UTC for "
             "JSON)"},
    {.name = "format",
     .argument = "FORM",
     .help = "text, markdown, html or json (default: by the name of --out, else text)"},
    {.name = "letter", .argument = "LANGUAGE", .help = "Write as in a mail: en, de, pt or ar"},
    {.name = "out", .argument = "FILE", .help = "Write to this file, and replace it as a whole"},
    {.name = "prometheus",
     .argument = "URL",
     .help = "Add availability, failures and resources, from this Prometheus server (default: "
             "$CONCLAVE_PROMETHEUS)"},
    ARGS_END};

static const struct command report_commands[] = {
    {.summary = "Show what was decided in a period, what is open or late, and who took part",
     .usage = "[--period PERIOD | --since TIME] [--until TIME] [--zone ZONE] [--format FORM] "
              "[--letter LANGUAGE] [--out FILE] "
              "[--prometheus URL]",
     .details = "The report begins with a summary, and compares the period with the one before. "
                "The HTML is one file with charts, which can be sent by mail and printed.",
     .manual = "See REPORTS AND INSIGHTS.",
     .examples = "conclave report\n"
                 "conclave report --period 2026-Q4 --out q4.html\n"
                 "conclave report --period month --format markdown\n",
     .options = report_options,
     .run = run_report},
};

const struct command_group cli_group_report = {"report", "Show what happened in a period",
                                               report_commands, 1};
