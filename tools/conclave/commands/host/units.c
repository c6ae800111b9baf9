/* See units.h. */
#include "commands/host/units.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "common/base/portable.h"
#include "shell/files/directory.h"
#include "shell/frame/program.h"

#define SYSTEMCTL(...) ((const char *const[]){"systemctl", __VA_ARGS__, NULL})

struct units units_of(struct cli *cli, const char *assembly)
{
    struct scope *scope = &cli->scope;
    return (struct units){.node = scope_format(scope, "conclave-node@%s.service", assembly),
                          .web = scope_format(scope, "conclave-web@%s.service", assembly),
                          .trustee = scope_format(scope, "conclave-trustee@%s.service", assembly),
                          .mail = scope_format(scope, "conclave-mail@%s.service", assembly),
                          .backup = scope_format(scope, "conclave-backup@%s.service", assembly),
                          .timer = scope_format(scope, "conclave-backup@%s.timer", assembly)};
}

int units_check_access(struct cli *cli)
{
    const char *verb = cli->command->verb;
    bool takes_directory = strcmp(verb, "found") == 0 || strcmp(verb, "join") == 0 ||
                           strcmp(verb, "mail") == 0;
    const char *instead = takes_directory ? "--dir DIR only writes the files, and needs neither "
                                            "root nor systemd"
                                          : "";
    if (geteuid() != 0) {
        return cli_error(
            cli, CONCLAVE_CONFIG, scope_join(&cli->scope, "; ", "run it with sudo", instead),
            "conclave host %s manages this machine's services, so it needs root", verb);
    }
    if (access("/run/systemd/system", F_OK) != 0) { /* the test of sd_booted(3) */
        return cli_error(cli, CONCLAVE_CONFIG, instead,
                         "conclave host %s needs systemd, which does not run on this machine",
                         verb);
    }
    return 0;
}

const char *units_journal_hint(struct cli *cli, const char *unit)
{
    return scope_format(&cli->scope, "`journalctl -e -u %s` shows why", unit);
}

static int run(struct cli *cli, const char *const *words, const char *verb, const char *unit)
{
    const char *output;
    const char *why = program_ask(&cli->scope, words, slice_of_text(""), &output);
    return why == NULL ? 0
                       : cli_error(cli, CONCLAVE_IO, units_journal_hint(cli, unit),
                                   "`systemctl %s %s` failed: %s", verb, unit, why);
}

int units_run(struct cli *cli, const char *verb, const char *unit)
{
    return run(cli, SYSTEMCTL("--quiet", verb, unit), verb, unit);
}

bool units_try(struct cli *cli, const char *verb, const char *unit)
{
    const char *output;
    return program_ask(&cli->scope, SYSTEMCTL("--quiet", verb, unit), slice_of_text(""), &output) ==
           NULL;
}

int units_restart_later(struct cli *cli, const char *unit)
{
    return run(cli, SYSTEMCTL("--no-block", "restart", unit), "restart", unit);
}

const char *units_property(struct cli *cli, const char *unit, const char *property)
{
    const char *output;
    const char *why = program_ask(&cli->scope,
                                  SYSTEMCTL("show", "--value", "--property", property, unit),
                                  slice_of_text(""), &output);
    return why != NULL ? "" : scope_copy(&cli->scope, slice_of(output, strcspn(output, "\n")));
}

const char *units_text(struct cli *cli, const char *unit)
{
    const char *output;
    const char *why = program_ask(&cli->scope, SYSTEMCTL("cat", unit), slice_of_text(""), &output);
    return why == NULL ? output : NULL;
}

bool units_is_enabled(struct cli *cli, const char *unit)
{
    return strcmp(units_property(cli, unit, "UnitFileState"), "enabled") == 0;
}

bool units_is_active(struct cli *cli, const char *unit)
{
    return strcmp(units_property(cli, unit, "ActiveState"), "active") == 0;
}

static int64_t microseconds(struct timespec time)
{
    return (int64_t)time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

bool units_has_newer_files(struct cli *cli, const char *unit, const char *directory)
{
    /* systemd gives the time of day only as a text with whole seconds. */
    const char *start = units_property(cli, unit, "ExecMainStartTimestampMonotonic");
    struct timespec wall, monotonic;
    (void)clock_gettime(CLOCK_REALTIME, &wall);
    (void)clock_gettime(CLOCK_MONOTONIC, &monotonic);
    int64_t start_us = microseconds(wall) - microseconds(monotonic) + strtoll(start, NULL, 10);
    struct directory files;
    bool is_listed = directory_read(&cli->scope, directory, NULL, &files);
    for (size_t i = 0; is_listed && i < files.count; i++) {
        struct stat file;
        if (lstat(scope_format(&cli->scope, "%s/%s", directory, files.names[i]), &file) == 0 &&
            S_ISREG(file.st_mode) && microseconds(portable_modified(&file)) > start_us) {
            return true;
        }
    }
    return false;
}

const char **units_running(struct cli *cli, const char *pattern)
{
    const char *line;
    const char *why = program_ask(&cli->scope,
                                  SYSTEMCTL("list-units", "--type=service", "--state=running",
                                            "--plain", "--full", "--no-legend", pattern),
                                  slice_of_text(""), &line);
    if (why != NULL) {
        cli->status = cli_error(cli, CONCLAVE_IO, "", "`systemctl list-units` failed: %s", why);
        return NULL;
    }
    size_t count = 0;
    for (const char *end = strchr(line, '\n'); end != NULL; end = strchr(end + 1, '\n')) {
        count++;
    }
    const char **names = scope_allocate(&cli->scope, count + 1, sizeof *names);
    if (names == NULL) {
        cli->status = cli_no_memory(cli);
        return NULL;
    }
    for (size_t i = 0; i < count; i++) {
        names[i] = scope_copy(&cli->scope, slice_of(line, strcspn(line, " \n")));
        line += strcspn(line, "\n") + 1;
    }
    return names;
}
