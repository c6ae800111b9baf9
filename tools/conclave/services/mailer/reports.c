/* See reports.h. */
#include "services/mailer/reports.h"

#include <string.h>
#include <sys/wait.h>

#include "client/answer/fields.h"
#include "client/report/period.h"
#include "client/report/timezone.h"
#include "client/words/catalogue.h"
#include "common/base/bundle.h"
#include "common/base/clock.h"
#include "services/mailer/letters.h"
#include "shared/session/target.h"

#define DELAY_MS      60000u /* after a period's end, so that all clocks agree that it is over */
#define CATCH_UP_DAYS 92u    /* earlier periods are skipped after an outage */
#define TIMEOUT_MS    1800000u
#define RETRY_MS      30000u
#define KEEP_MS       120000u /* short, because a member's text may be taken down */

/* Returns the period of this choice that contains a day, as period_parse reads it. */
static const char *period_of(struct scope *scope, const char *choice, uint64_t day)
{
    struct tm date = timezone_clock(NULL, day * DAY_MS);
    if (strcmp(choice, "weekly") == 0) { /* a week belongs to the year of its Thursday */
        date = timezone_clock(NULL, (day + 3) / 7 * 7 * DAY_MS);
        return scope_format(scope, "%d-W%02d", date.tm_year + 1900, date.tm_yday / 7 + 1);
    }
    if (strcmp(choice, "quarterly") == 0) {
        return scope_format(scope, "%d-Q%d", date.tm_year + 1900, date.tm_mon / 3 + 1);
    }
    const char *month = scope_format(scope, "%d-%02d", date.tm_year + 1900, date.tm_mon + 1);
    return strcmp(choice, "daily") == 0 ? scope_format(scope, "%s-%02d", month, date.tm_mday)
                                        : month;
}

static void add_letter(struct mailer *mailer, struct scope *scope, struct mailbox *box,
                       const char *choice, uint64_t day)
{
    struct report_period period;
    bool is_length;
    uint64_t today = timezone_day(mailer->zone, mailer_now_ms(mailer));
    day = day == 0 ? today : day + CATCH_UP_DAYS < today ? today - CATCH_UP_DAYS : day;
    const char *name = period_of(scope, choice, day);
    if (period_parse(name, mailer->zone, 0, &period, &is_length)) {
        struct answer letter =
            letter_add(mailer, scope, box, "report", name, period.until_ms + DELAY_MS);
        mailer_set(letter, "choice", json_string(choice));
        mailer_set_number(letter, "next_day", timezone_day(mailer->zone, period.until_ms));
    }
}

void reports_plan(struct mailer *mailer, struct mailbox *box, uint64_t day)
{
    struct scope scope = {.parent = &mailer->cli->scope};
    const char *choice = mailbox_choice(mailer, mailbox_fields(&scope, box), "report");
    const char *planned = "off";
    answer_foreach (letter, mailbox_fields(&scope, box), "letters") {
        planned = answer_is(letter, "kind", "report") ? answer_text(letter, "choice") : planned;
    }
    if (strcmp(planned, choice) != 0) {
        letters_remove(mailer, box, "kind", "report");
        if (strcmp(choice, "off") != 0) {
            add_letter(mailer, &scope, box, choice, day);
        }
    }
    scope_clear(&scope);
}

static const char *language_of(struct answer fields)
{
    const struct catalogue *catalogue = catalogue_of(answer_text(fields, "language"));
    return catalogue == NULL ? "en" : catalogue->language;
}

static const char *key_of(struct answer fields, struct answer letter)
{
    return scope_join(letter.scope, " in ", answer_text(letter, "key"), language_of(fields));
}

const char *reports_text(const struct mailer *mailer, struct answer fields, struct answer letter)
{
    return json_string_value(json_object_get(mailer->reports.texts, key_of(fields, letter)));
}

static void end_attempt(struct mailer *mailer, struct scope *scope, const char *problem)
{
    struct mailer_reports *reports = &mailer->reports;
    const char *text = program_take_output(scope, reports->output);
    /* If only Prometheus has failed, the program fails but prints a report that says so. */
    reports->has_failed = text[0] == '\0' || !WIFEXITED(reports->program.status);
    if (reports->has_failed) {
        fprintf(mailer->cli->output.error, "conclave: cannot make the report %s: %s\n",
                reports->key, problem == NULL ? "it is empty" : problem);
    } else {
        mailer_set(answer_borrow(scope, reports->texts), reports->key, json_string_nocheck(text));
    }
    reports->program.id = 0;
    reports->ended_ms = monotonic_now_ms();
}

void reports_make(struct mailer *mailer, struct answer fields, struct answer letter)
{
    struct mailer_reports *reports = &mailer->reports;
    struct scope *scope = letter.scope;
    struct builder endpoints = builder_begin(scope);
    size_t room = LIMIT_ENDPOINTS - mailer->cli->endpoint_count;
    builder_add(&endpoints, target_endpoints(mailer->cli, scope));
    answer_foreach_field (id, address, answer_borrow(scope, mailer->assembly), "nodes") {
        if (room > 0) {
            room--;
            builder_add_item(&endpoints, ",", answer_text(address, ""));
        }
    }
    (void)snprintf(reports->key, sizeof reports->key, "%s", key_of(fields, letter));
    const char *program = portable_own_program("conclave");
    if (bundle_programs() != NULL) {
        program = scope_format(scope, "%s/conclave", bundle_programs());
    }
    /* The child finds the cluster as this process did: by these options, and the environment. */
    static const char *const passed[] = {"context", "cluster", "key", "ca", "cert", "cert-key"};
    const char *words[9 + sizeof passed / sizeof passed[0]] = {
        program, "report", "--period", answer_text(letter, "key"), "--zone", mailer->zone};
    size_t count = 6;
    words[count++] = scope_format(scope, "--letter=%s", language_of(fields));
    if (mailer->cli->context == NULL) {
        words[count++] = scope_format(scope, "--endpoint=%s", endpoints.text);
    }
    for (size_t i = 0; i < sizeof passed / sizeof passed[0]; i++) {
        if (args_given(&mailer->cli->args, passed[i])) {
            words[count++] =
                scope_format(scope, "--%s=%s", passed[i], args_text(&mailer->cli->args, passed[i]));
        }
    }
    reports->output = portable_open_anonymous();
    const struct program_options options = {.words = words,
                                            .variables = (const char *const[]){"NO_COLOR=1", NULL},
                                            .files = {[1] = reports->output},
                                            .timeout_ms = TIMEOUT_MS};
    const char *problem = reports->output < 0 ? "no temporary file"
                                              : program_start(scope, &options, &reports->program);
    if (problem != NULL) {
        end_attempt(mailer, scope, problem);
    }
    reports->are_held = true;
    mailbox_review_all(mailer);
}

void reports_work(struct mailer *mailer)
{
    struct mailer_reports *reports = &mailer->reports;
    uint64_t idle_ms = monotonic_now_ms() - reports->ended_ms;
    if (reports->program.id != 0) {
        struct scope scope = {.parent = &mailer->cli->scope};
        if (program_enforce_timeout(&reports->program)) {
            end_attempt(mailer, &scope, program_problem(&scope, &reports->program));
        }
        scope_clear(&scope);
    } else if (reports->are_held && (!reports->has_failed || idle_ms >= RETRY_MS)) {
        reports->are_held = false;
        mailbox_review_all(mailer);
    } else if (idle_ms >= KEEP_MS) {
        reports->has_failed = false;
        (void)json_object_clear(reports->texts);
    }
}
