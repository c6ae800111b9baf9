/* See undelivered.h. */
#include "notify/undelivered.h"

#include <string.h>

#include "common/base/clock.h"
#include "client/answer/format.h"
#include "common/json/convert.h"
#include "notify/message.h"
#include "notify/send.h"

int undelivered_print(struct cli *cli, const struct state *state)
{
    int status;
    const struct output *output = &cli->output;
    json_t *all = state_undelivered(cli, state, &status);
    json_t *waiting = all == NULL ? NULL : state_waiting(cli, state, &status);
    if (waiting == NULL) {
        json_decref(all);
        return status;
    }
    if (output->json) {
        output_json(output, "notify.undelivered",
                    json_pack("{s:o, s:o}", "items", all, "waiting", waiting));
        return 0;
    }
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "FAILED", OUTPUT_LEFT);
    output_table_column(&table, "MEMBER", OUTPUT_LEFT);
    output_table_column(&table, "ITEMS", OUTPUT_RIGHT);
    output_table_column(&table, "REASON", OUTPUT_WRAP);
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *one = json_array_get(all, i);
        const json_t *message = json_object_get(one, "message");
        char time[FORMAT_TIME_BYTES];
        format_time(convert_u64(one, "failed"), time);
        output_table_cell(&table, time);
        output_table_cell(&table, message_member(message));
        output_table_number(&table, json_array_size(message_items(message)));
        output_table_cell(&table, convert_text(one, "problem"));
    }
    size_t count = json_array_size(waiting);
    output_table_finish(&table, output,
                        count == 0 ? "all messages were delivered" : "no message was given up");
    for (size_t i = 0; i < count; i++) {
        const json_t *one = json_array_get(waiting, i);
        char time[FORMAT_TIME_BYTES];
        format_time(convert_u64(one, "retry"), time);
        output_print(output, OUTPUT_PLAIN, "a message to %s waits for its next attempt, at %s\n",
                     message_member(json_object_get(one, "message")), time);
    }
    json_decref(all);
    json_decref(waiting);
    return 0;
}

/* Sends a message once. Returns 0 or the exit status. */
static int send_again(struct cli *cli, const struct state *state, const struct config *config,
                      const json_t *message, size_t *left)
{
    const struct recipient *recipient = NULL;
    struct send_result result = {.outcome = SEND_REFUSED};
    for (size_t i = 0; i < config->count && recipient == NULL; i++) {
        recipient = strcmp(config->recipients[i].member, message_member(message)) == 0
                        ? &config->recipients[i]
                        : NULL;
    }
    if (recipient == NULL) {
        (void)snprintf(result.problem, sizeof result.problem,
                       "the settings do not say how to notify this member");
    } else if (!hours_use_zone(recipient->zone)) {
        (void)snprintf(result.problem, sizeof result.problem, "the time zone is unknown");
    } else {
        send_message(recipient, message, clock_wall_ms(&clock_system), &result);
    }
    if (result.outcome != SEND_DONE) {
        (*left)++;
        fprintf(cli->output.error, "conclave: %s to %s: %s\n", message_id(message),
                message_member(message), result.problem);
        return 0;
    }
    if (!cli->output.quiet && !cli->output.json) {
        output_print(&cli->output, OUTPUT_PLAIN, "sent %s to %s\n", message_id(message),
                     message_member(message));
    }
    return state_forget_undelivered(cli, state, message);
}

int undelivered_send(struct cli *cli, const struct state *state, const struct config *config)
{
    int status;
    size_t left = 0;
    json_t *all = state_undelivered(cli, state, &status);
    size_t count = json_array_size(all);
    for (size_t i = 0; i < count && status == 0; i++) {
        status = send_again(cli, state, config, json_object_get(json_array_get(all, i), "message"),
                            &left);
    }
    if (status == 0 && cli->output.json) {
        output_json(&cli->output, "notify.resent",
                    json_pack("{s:o, s:o}", "sent", json_sprintf("%zu", count - left), "left",
                              json_sprintf("%zu", left)));
    } else if (status == 0 && count == 0 && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "all messages were delivered\n");
    }
    json_decref(all);
    return status == 0 && left > 0 ? conclave_code_exit_status(CONCLAVE_UNREACHABLE) : status;
}
