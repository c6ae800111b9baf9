/* Plays the trustees and the voters of hidden polls in scenarios. See scenario.h. */
#include <stdlib.h>

#include "clauses/scenario.h"
#include "support/hidden_play.h"

void hide(const char *path, const char *mode)
{
    answer_foreach (name, stage_names(TRUSTEES), "") {
        const char *id = answer_text(name, "");
        act("ada", "trustee.add", "{'id':'%s','key':'%s'}", id, machine_real_key(id));
    }
    write_in("", "trustees", "['tr1','tr2','tr3']");
    write_in(path, "hidden", TEXT("'%s'", mode));
}

static bool ask(void *context, const char *method, struct slice params, struct buffer *answer)
{
    (void)context;
    return machine_ask_packed(&stage.machine, slice_of_text(method), params, answer) == CONCLAVE_OK;
}

static void send_packed(const char *author, const char *kind, const struct buffer *body)
{
    json_t *map = scope_json(&stage.scope, machine_unpack(buffer_slice(body)));
    char *text = json_dumps(map, JSON_COMPACT);
    assert_non_null(text);
    const char *kept = TEXT("%s", text);
    free(text);
    stage_send(author, kind, kept);
}

void trustees_work(const char *who, const char *id)
{
    const struct hidden_play play = {.ask = ask, .poll = stage_poll_of(id)};
    struct buffer *body = scope_buffer(&stage.scope, LIMIT_COMMAND_BYTES);
    for (bool has_worked = true; has_worked;) {
        has_worked = false;
        answer_foreach (name, stage_names(who), "") {
            struct hidden_step step;
            if (hidden_play_trustee(&play, answer_text(name, ""), HIDDEN_HONEST, body, &step)) {
                send_packed(answer_text(name, ""), step.kind, body);
                has_worked = true;
            }
        }
    }
}

static void cast(const char *who, const char *choice, const char *id, enum hidden_flaw flaw)
{
    const struct hidden_play play = {.ask = ask, .poll = stage_poll_of(id)};
    const char *quote = choice[0] == '[' ? "" : "'";
    struct buffer *answers = scope_buffer(&stage.scope, LIMIT_COMMAND_BYTES);
    struct buffer *body = scope_buffer(&stage.scope, LIMIT_COMMAND_BYTES);
    machine_pack(answers, scope_json(&stage.scope, machine_json("[{'q':'%s','a':%s%s%s}]", id,
                                                                quote, choice, quote)));
    trustees_work(TRUSTEES, id);
    answer_foreach (name, stage_names(who), "") {
        struct hidden_vote ballot = {.member = answer_text(name, ""),
                                     .number = 1,
                                     .answers = buffer_slice(answers),
                                     .flaw = flaw};
        assert_true(hidden_play_ballot(&play, &ballot, body));
        send_packed(ballot.member, "ballot.cast", body);
    }
}

void vote_hidden(const char *who, const char *choice, const char *id)
{
    cast(who, choice, id, HIDDEN_FLAWLESS);
}

void vote_void(const char *who, const char *id)
{
    cast(who, "yes", id, HIDDEN_FLAW_FOREIGN);
}

void wait_for_opening(const char *id)
{
    wait_for_count(id);
    trustees_work("tr1 tr3", id);
    wait_for(2); /* a timer opens sealed ballots, and then the poll closes */
}
