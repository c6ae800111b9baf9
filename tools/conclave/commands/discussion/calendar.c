/* conclave calendar: writes meetings and deadlines as iCalendar, for calendar programs. */
#include <errno.h>
#include <sodium.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "client/calendar/calendar.h"
#include "client/words/page.h"
#include "commands/people/link.h"
#include "shared/session/target.h"
#include "client/answer/format.h"
#include "shell/files/out_file.h"
#include "shared/session/session.h"

#define CALENDAR_BYTES (256u * 1024u * 1024u)
#define REMIND_MAX_MS  (UINT64_C(365) * 86400000u)
#define SECRET_BYTES   16u

/* Chooses the member whose calendar is written. Sets `member` to NULL for the calendar of
 * everybody. Without --mine and --all, it is the user's own calendar if there is a key file.
 * Returns 0 or the exit status. */
static int choose_member(struct cli *cli, const char **member)
{
    bool all = args_given(&cli->args, "all");
    bool mine = args_given(&cli->args, "mine");
    bool names_key = target_setting(cli, "key", "CONCLAVE_KEY") != NULL;
    struct stat file;
    *member = NULL;
    if (all && mine) {
        return cli_usage(cli, "use either --mine or --all, not both");
    }
    bool no_key = stat(cli->key_path, &file) != 0 && errno == ENOENT;
    if (all || (!mine && !names_key && no_key)) {
        return 0;
    }
    if (no_key) {
        return cli_error(cli, CONCLAVE_NOT_FOUND,
                         "name your key file with --key FILE or CONCLAVE_KEY, or use --all",
                         "whose calendar? There is no key file %s", cli->key_path);
    }
    return session_own_id(cli, member);
}

static int parse_reminder(struct cli *cli, uint64_t *remind_ms)
{
    const char *text = args_text(&cli->args, "remind");
    *remind_ms = 0;
    if (text != NULL && (!format_parse_duration(text, remind_ms) || *remind_ms < 1000u ||
                         *remind_ms > REMIND_MAX_MS)) {
        return cli_usage(cli, "--remind %s: not a duration from 1s to 365d, such as 1h or 1d",
                         text);
    }
    return 0;
}

/* Writes the calendar to the file of --out, or to standard output. */
static int deliver(struct cli *cli, const struct buffer *text, size_t events)
{
    const struct output *output = &cli->output;
    const char *path = args_text(&cli->args, "out");
    bool changed = true;
    if (path != NULL) {
        TRY(out_file_write(cli, path, buffer_slice(text), &changed));
    }
    if (output->json) {
        json_t *result = json_pack("{s:o}", "events", json_sprintf("%zu", events));
        if (path == NULL) {
            (void)json_object_set_new(result, "calendar",
                                      json_stringn((const char *)text->data, text->size));
        } else {
            (void)json_object_set_new(result, "file", json_string(path));
            (void)json_object_set_new(result, "changed", json_boolean(changed));
        }
        output_json(output, "calendar", result);
    } else if (path == NULL) {
        if (fwrite(text->data, 1, text->size, output->file) != text->size) {
            return cli_error(cli, CONCLAVE_IO, "", "the output could not be written");
        }
    } else if (!output->quiet) {
        output_print(output, OUTPUT_PLAIN,
                     changed ? "wrote %zu event%s to " : "%zu event%s: no change in ", events,
                     events == 1 ? "" : "s");
        output_safe(output, OUTPUT_PLAIN, path);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    return 0;
}

/* Makes the user's secret address. Checks everything first, because this ends the previous one. */
static int subscribe(struct cli *cli)
{
    struct scope *scope = &cli->scope;
    if (args_given(&cli->args, "all") || args_given(&cli->args, "out") ||
        args_given(&cli->args, "remind")) {
        return cli_usage(cli, "use --subscribe without --all, --out and --remind");
    }
    TRY(session_connect(cli));
    const char *site = link_site(cli);
    if (site == NULL) {
        site = answer_text(cli_ask(cli, "cluster.get"), "site");
        TRY(cli->status);
    }
    site = page_site(scope, site);
    if (site == NULL) {
        return cli_usage(cli, "--subscribe needs the address of the pages, such as "
                              "--site https://vote.example.org");
    }
    uint8_t bytes[SECRET_BYTES];
    uint8_t hash[AUTH_SHA256_BYTES];
    randombytes_buf(bytes, sizeof bytes);
    const char *secret = scope_hex(scope, slice_of(bytes, sizeof bytes));
    auth_sha256(slice_of_text(secret), hash);
    struct answer reply = cli_submit(cli, "member.subscribe",
                                     PARAMS(param_bytes("hash", slice_of(hash, sizeof hash))));
    TRY(cli->status);
    const char *address = scope_format(scope, "%s/api/v1/calendar?member=%s&secret=%s", site,
                                       page_parameter(scope, cli->author), secret);
    if (json_object_set_new(reply.json, "address", json_string(address)) != 0) {
        return cli_no_memory(cli);
    }
    if (!cli->output.json) {
        output_print(&cli->output, OUTPUT_PLAIN, "%s\n", address);
    }
    return cli_done(cli, reply, "keep this address secret; it replaces any earlier one");
}

static int run_calendar(struct cli *cli)
{
    if (args_given(&cli->args, "subscribe")) {
        return subscribe(cli);
    }
    const char *site = args_text(&cli->args, "site");
    struct calendar_options options = {.site = site == NULL ? "" : page_site(&cli->scope, site)};
    struct buffer text;
    size_t events;
    if (options.site == NULL) {
        return cli_usage(cli, "--site: write the address of the pages, such as "
                              "https://vote.example.org");
    }
    TRY(choose_member(cli, &options.member));
    TRY(parse_reminder(cli, &options.remind_ms));
    buffer_init(&text, CALENDAR_BYTES);
    const char *problem = calendar_make(cli_source(cli), &options, &text, &events);
    int status;
    if (problem == NULL) {
        status = deliver(cli, &text, events);
    } else if (problem[0] != '\0') {
        status = cli_error(cli, CONCLAVE_IO, "", "no calendar: %s", problem);
    } else {
        status = cli->status;
    }
    buffer_close(&text);
    return status;
}

static const struct args_option calendar_options[] = {
    {.name = "mine", .help = "Only what concerns you (the default if you have a key file)"},
    {.name = "all", .help = "Everything"},
    {.name = "out",
     .argument = "FILE",
     .help = "Write to this file, and only if the calendar has changed (default: standard output)"},
    {.name = "remind",
     .argument = "DURATION",
     .help = "Add a reminder so long before each event, such as 1h or 1d (default: none)"},
    {.name = "site",
     .argument = "URL",
     .help = "Link each event to its web page at this address (default: show a command)"},
    {.name = "subscribe", .help = "Print a new secret address of your calendar; the old one ends"},
    ARGS_END};

static const struct command calendar_commands[] = {
    {.summary = "Write meetings and deadlines for calendar programs (iCalendar)",
     .usage = "[--mine | --all] [--out FILE] [--remind DURATION] | --subscribe [--site URL]",
     .details =
         "The calendar has meetings, the closing times of open polls, the deadlines of tasks and "
         "of the steps of proposals, and the next reports on work. With --mine, it has all "
         "meetings and discussions, the polls with you on their roll, your tasks and proposals, "
         "and the reviews that you may give. Cancelled events stay for a month. Programs that "
         "subscribe to the file show all changes.",
     .manual = "See CALENDARS.",
     .examples = "conclave calendar --out ~/conclave.ics\n"
                 "conclave calendar --subscribe\n"
                 "conclave calendar --all --quiet --out /var/www/html/hive.ics\n",
     .options = calendar_options,
     .run = run_calendar},
};

const struct command_group cli_group_calendar = {
    "calendar", "Write meetings and deadlines for calendar programs", calendar_commands, 1};
