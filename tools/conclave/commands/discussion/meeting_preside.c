/* See meeting_preside.h. */
#include "commands/discussion/meeting_preside.h"

#include "client/answer/pager.h"
#include "client/words/words.h"
#include "shared/discussion/meeting_clock.h"
#include "shared/session/session.h"
#include "shell/arguments/until.h"

static const char *first_waiting(struct answer sitting)
{
    answer_foreach (waiting, sitting, "waiting") {
        if (answer_has(waiting, "has_notice")) {
            return answer_text(waiting, "proposal");
        }
    }
    return "";
}

static int act_on_item(struct cli *cli, bool opens_vote)
{
    const char *id = args_word(&cli->args, 0);
    const char *item = args_word(&cli->args, 1);
    if (item == NULL) {
        struct answer sitting = cli_ask(cli, "meeting.sitting", PARAMS(param_text("id", id)));
        TRY(cli->status);
        item = opens_vote ? answer_text(sitting, "floor.proposal") : first_waiting(sitting);
    }
    if (item == NULL || item[0] == '\0') {
        return cli_error(
            cli, CONCLAVE_WRONG_STAGE,
            scope_format(&cli->scope, "`conclave meeting show %s` lists its items", id),
            "no item %s meeting %s", opens_vote ? "has the floor in" : "waits for", id);
    }
    struct answer reply = cli_submit(cli, opens_vote ? "meeting.open-vote" : "meeting.take-up",
                                     PARAMS(param_text("id", id), param_text("proposal", item)));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "%s %s", item,
                                 opens_vote ? "is put to the vote" : "has the floor"));
}

int meeting_next_run(struct cli *cli)
{
    return act_on_item(cli, false);
}

int meeting_vote_run(struct cli *cli)
{
    return act_on_item(cli, true);
}

/* Returns the open poll of the item on the floor, or of a motion about it, or "". */
static const char *find_floor_poll(struct cli *cli, struct answer floor)
{
    if (!answer_is(floor, "state", "motion")) {
        return answer_text(floor, "poll");
    }
    struct pager attached = pager_open(cli_source(cli), "id", "proposal.list",
                                       PARAMS(param_text("main", answer_text(floor, "proposal"))));
    pager_foreach (motion, &attached) {
        if (answer_is(motion, "stage", "voting")) {
            return scope_copy(&cli->scope, slice_of_text(answer_text(motion, "poll")));
        }
    }
    return "";
}

int meeting_extend_run(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct answer sitting = cli_ask(cli, "meeting.sitting", PARAMS(param_text("id", id)));
    const char *poll_id = find_floor_poll(cli, answer_at(sitting, "floor"));
    TRY(cli->status);
    if (poll_id[0] == '\0') {
        return cli_error(
            cli, CONCLAVE_WRONG_STAGE,
            scope_format(&cli->scope, "`conclave meeting show %s` names the item on the floor", id),
            "no vote is open in meeting %s", id);
    }
    struct answer poll = cli_ask(cli, "poll.get", PARAMS(param_text("id", poll_id)));
    TRY(cli->status);
    if (answer_has(poll, "extensions")) {
        return cli_error(cli, CONCLAVE_LIMIT_REACHED, "a vote can be extended only once",
                         "%s was extended already", poll_id);
    }
    if (!answer_has(poll, "extend_until")) {
        return cli_error(cli, CONCLAVE_NOT_CHAIR,
                         "that needs `extend` in the key `room` of the constitution",
                         "the rules allow no more time for %s", poll_id);
    }
    uint64_t closes_ms = answer_u64(poll, "extend_until");
    struct answer reply =
        cli_submit(cli, "poll.extend",
                   PARAMS(param_text("id", poll_id), param_number("closes_at", closes_ms)));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "%s now closes %s", poll_id,
                                 until_both_time(&cli->scope, closes_ms)));
}

int meeting_close_run(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct answer reply = cli_submit(cli, "meeting.close", PARAMS(param_text("id", id)));
    return cli_done(cli, reply, scope_format(&cli->scope, "closed %s", id));
}

int meeting_adjourn_run(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct meeting_clock clock = {0};
    if (!args_given(&cli->args, "at")) {
        return cli_usage(cli, "say when the meeting continues, such as --at '2027-04-06 19:00'");
    }
    TRY(session_connect(cli));
    TRY(meeting_clock_read(cli, 0, &clock));
    struct answer reply = cli_submit(
        cli, "meeting.close", PARAMS(param_text("id", id), param_number("resume_at", clock.at_ms)));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "adjourned %s to %s", id,
                                 until_both_time(&cli->scope, clock.at_ms)));
}

static const char *floor_text(struct answer sitting)
{
    if (answer_has(sitting, "floor.poll")) {
        return answer_format(sitting, "the vote is open: conclave vote {floor.poll}");
    }
    if (answer_is(sitting, "floor.state", "motion")) {
        return "a motion about it must be decided first";
    }
    if (answer_has(sitting, "floor.rewriting")) {
        return answer_format(sitting,
                             "the vote waits until {floor.vote_from:time}, so that the "
                             "amendment {floor.rewriting.proposal} can be revised and seconded");
    }
    return answer_is(sitting, "floor.state", "voting")
               ? "the vote is about to open"
               : answer_format(sitting,
                               "from {floor.vote_from:time}: conclave meeting vote {meeting}");
}

void meeting_preside_print(struct cli *cli, struct answer sitting)
{
    const struct output *output = &cli->output;
    struct answer presiding =
        answer_at(sitting, answer_has(sitting, "floor") ? "floor.presiding" : "presiding");
    if (answer_has(sitting, "closed")) {
        output_print(
            output, OUTPUT_BOLD, "\n%s\n",
            answer_format(sitting, answer_has(sitting, "resumes")
                                       ? "Adjourned to {resumes.at:time} (meeting {resumes.id})"
                                       : "Closed at {closed:time}"));
    } else if (presiding.json != NULL && answer_is(sitting, "state", "running")) {
        output_print(output, OUTPUT_BOLD, "\nPresiding\n");
        output_print(output, OUTPUT_PLAIN, "  %s\n",
                     answer_count(presiding, "") > 0
                         ? words_and(presiding)
                         : "anybody present whom the item does not name");
    }
    if (answer_has(sitting, "floor")) {
        output_print(output, OUTPUT_BOLD, "\nBefore the meeting now\n");
        output_safe(output, OUTPUT_PLAIN,
                    answer_format(sitting, "  {floor.proposal}: {floor.title}"));
        output_print(output, OUTPUT_DIM, "\n  %s\n", floor_text(sitting));
    }
}
