/* See undelivered.h. */
#include "services/notify/undelivered.h"

#include "common/base/clock.h"
#include "shared/session/session.h"
#include "services/notify/announcement.h"
#include "services/notify/message.h"
#include "services/notify/refresh.h"
#include "services/notify/send.h"
#include "shared/session/listing.h"

int undelivered_print(struct cli *cli, const struct state *state)
{
    static const struct listing_column columns[] = {
        {"FAILED", OUTPUT_LEFT, "{failed:time|-}"},
        {"MEMBER", OUTPUT_LEFT, "{message.subject}"},
        {"ITEMS", OUTPUT_RIGHT, "{message.data.items:count|0}"},
        {"REASON", OUTPUT_WRAP, "{problem}"},
        {NULL},
    };
    const struct output *output = &cli->output;
    struct answer failed = state_undelivered(cli, state);
    struct answer waiting = failed.json == NULL ? failed : state_waiting(cli, state);
    if (waiting.json == NULL) {
        return cli->status;
    }
    if (output->json) {
        output_json(output, "notify.undelivered",
                    json_pack("{s:O, s:O}", "items", failed.json, "waiting", waiting.json));
        return 0;
    }
    struct output_table table;
    listing_table_init(&table, columns);
    answer_foreach (item, failed, "") {
        listing_add_row(&table, columns, item, NULL);
    }
    output_table_finish(&table, output,
                        answer_count(waiting, "") == 0 ? "all messages were delivered"
                                                       : "no message was given up");
    answer_foreach (item, waiting, "") {
        output_print(
            output, OUTPUT_PLAIN, "%s\n",
            answer_format(
                item,
                "a message to {message.subject} waits for its next attempt, at {retry:time}"));
    }
    return 0;
}

/* Sets `any` to whether the cluster has ever withheld a text. Returns 0 or the exit status. */
static int find_withholding(struct cli *cli, bool *any)
{
    TRY(session_connect(cli));
    struct answer page =
        cli_ask(cli, "text.withholdings", PARAMS(param_number("limit", 1)), .is_quiet = true);
    enum conclave_code code = cli_source(cli)->code;
    *any = answer_count(page, "items") > 0;
    return page.json != NULL ? 0 : cli_query_failure(cli, code);
}

/* Returns false if the member's to-do list cannot be read. */
static bool refresh(struct cli *cli, struct answer message)
{
    struct answer list = refresh_ask_list(cli, message.scope, answer_text(message, "subject"));
    if (list.json != NULL) {
        refresh_message(cli, message, list);
    }
    return list.json != NULL && !message.scope->failed;
}

/* Sends a message once. If `refreshes`, its texts are read again first. Returns 0 or the exit
 * status. */
static int send_again(struct cli *cli, const struct state *state, const struct config *config,
                      struct relay *relay, struct answer message, bool refreshes, size_t *left)
{
    const struct recipient *recipient = NULL;
    struct send_result result = {.outcome = SEND_REFUSED};
    for (size_t i = 0; i < config->count && recipient == NULL; i++) {
        recipient = answer_is(message, "subject", config->recipients[i].member)
                        ? &config->recipients[i]
                        : NULL;
    }
    struct answer sent = message;
    if (recipient == NULL) {
        result.problem = "the settings do not say how to notify this member";
    } else if (!hours_use_zone(recipient->zone)) {
        result.problem = "the time zone is unknown";
    } else if (recipient_is_chat(recipient) &&
               announcement_write(cli, recipient, message, &sent) != CONCLAVE_OK) {
        result.problem = "its texts cannot be read from the cluster";
    } else if (refreshes && !recipient_is_chat(recipient) && !refresh(cli, message)) {
        result.problem = "the member's to-do list cannot be read";
    } else if (recipient->channel == RECIPIENT_MAIL) {
        struct mime_mail mail = message_mail(message, recipient, clock_wall_ms(&clock_system));
        result = relay_send(relay, message.scope, relay_write(relay, message.scope, &mail));
    } else {
        send_message(recipient, sent, clock_wall_ms(&clock_system), &result);
    }
    if (result.outcome != SEND_DONE) {
        (*left)++;
        fprintf(cli->output.error, "conclave: %s: %s\n",
                answer_format(message, "{id} to {subject}"), result.problem);
        return 0;
    }
    if (!cli->output.quiet && !cli->output.json) {
        output_print(&cli->output, OUTPUT_PLAIN, "sent %s\n",
                     answer_format(message, "{id} to {subject}"));
    }
    return state_forget_undelivered(cli, state, message.json);
}

int undelivered_send(struct cli *cli, const struct state *state, const struct config *config,
                     struct relay *relay)
{
    size_t left = 0;
    struct answer all = state_undelivered(cli, state);
    size_t count = answer_count(all, "");
    if (all.json == NULL) {
        TRY(cli->status);
    }
    bool refreshes = false;
    if (count > 0) {
        TRY(find_withholding(cli, &refreshes));
    }
    int status = 0;
    for (size_t i = 0; i < count && status == 0; i++) {
        struct scope scope = {.parent = &cli->scope};
        struct answer item = answer_item(answer_borrow(&scope, all.json), i);
        status =
            send_again(cli, state, config, relay, answer_at(item, "message"), refreshes, &left);
        scope_clear(&scope);
    }
    TRY(status);
    if (cli->output.json) {
        output_json(&cli->output, "notify.resent",
                    json_pack("{s:o, s:o}", "sent", json_sprintf("%zu", count - left), "left",
                              json_sprintf("%zu", left)));
    } else if (count == 0 && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "all messages were delivered\n");
    }
    return left > 0 ? conclave_code_exit_status(CONCLAVE_UNREACHABLE) : 0;
}
