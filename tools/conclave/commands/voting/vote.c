/* conclave vote: casts a ballot. */
#include <string.h>
#include <unistd.h>

#include "client/answer/phrase.h"
#include "client/library/revote.h"
#include "client/words/hidden.h"
#include "common/base/clock.h"
#include "common/base/memory.h"
#include "shell/files/map_file.h"
#include "shell/terminal/prompt.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"
#include "shared/receipts/receipts.h"
#include "shared/proposals/consent.h"
#include "commands/voting/ballot_json.h"
#include "commands/voting/ballot_keep.h"
#include "shared/ballots/reasons.h"
#include "commands/voting/todo.h"
#include "shared/ballots/option_order.h"
#include "commands/voting/vote_ask.h"
#include "commands/voting/vote_by.h"
#include "commands/voting/vote_words.h"
#include "shared/receipts/lost.h"

/* Reads the ballot of --file. Leaves `file` open, so that an error from the cluster can name the
 * line in the file. */
static int read_file(struct cli *cli, struct map_file *file, struct draft *draft)
{
    const char *path = args_text(&cli->args, "file");
    if (path == NULL) {
        return 0;
    }
    /* Parse the file as YAML only if its name says so. Otherwise a program's malformed JSON could
     * be valid YAML and be cast as a vote. */
    static const char *const text_keys[] = {"poll", "q", "a", "why", "review", "by", NULL};
    TRY(map_file_open(cli, file, path, tree_is_named_yaml(path) ? text_keys : NULL));
    if (!draft_read_json(draft, file->value)) {
        map_file_point(cli, draft->problem_in, draft->problem_key);
        return cli_usage(cli, "%s", draft->problem);
    }
    return 0;
}

/* Returns the author's entry on the poll's roll, or a missing answer with cli->status set. */
static struct answer find_voter(struct cli *cli, const char *poll)
{
    struct pager roll = pager_open(
        cli_source(cli), "member", "poll.roll",
        PARAMS(param_text("id", poll), param_text("member", cli->author)), .is_quiet = true);
    pager_foreach (voter, &roll) {
        if (answer_is(voter, "member", cli->author)) {
            return answer_keep(&cli->scope, voter);
        }
    }
    cli->status = roll.code != CONCLAVE_OK && roll.code != CONCLAVE_UNKNOWN_MEMBER
                      ? cli_query_failure(cli, roll.code)
                      : cli_error(cli, CONCLAVE_NOT_ON_ROLL, NULL,
                                  "%s is not on the roll of the poll %s", cli->author, poll);
    return answer_borrow(&cli->scope, NULL);
}

/* Checks that the voter may cast another ballot, before asking for answers. The cluster refuses a
 * second ballot if the first one answers a question with final answers. Returns 0, or the exit
 * status. */
static int check_revote(struct cli *cli, struct answer poll, struct answer voter)
{
    if (!answer_has(voter, "voted") || !vote_ask_has_final(poll, NULL)) {
        return 0;
    }
    if (answer_is(poll, "hidden.round", "1")) {
        return cli_error(cli, CONCLAVE_BALLOT_FINAL, "",
                         "you have already voted, and this poll accepts only one ballot");
    }
    struct answer ballot = cli_ask(
        cli, "ballot.get",
        PARAMS(param_text("poll", answer_text(poll, "id")), param_text("member", cli->author)));
    if (answer_has(poll, "hidden") && ballot.json != NULL) { /* in its second round */
        return answer_has(ballot, "revision")
                   ? cli_error(cli, CONCLAVE_BALLOT_FINAL, "",
                               "you have already voted in the second round")
                   : 0;
    }
    answer_foreach (answer, ballot, "answers") {
        const char *question = answer_text(answer, "q");
        if (vote_ask_has_final(poll, question)) {
            return cli_error(cli, CONCLAVE_BALLOT_FINAL, "`conclave ballot show` shows your ballot",
                             "you have already voted, and question %s accepts only one answer",
                             question);
        }
    }
    return ballot.json == NULL ? cli->status : 0;
}

/* Adds to each question with options the field `shown`: its options in the voter's order. Returns
 * 0, or the exit status. */
static int add_shown(struct cli *cli, struct answer poll)
{
    uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES];
    answer_foreach (question, poll, "questions") {
        if (!option_question(question)) {
            continue;
        }
        if (conclave_cluster_id(cli->client, cluster_id) != CONCLAVE_OK) {
            return cli_failure(cli, NULL);
        }
        struct answer shown =
            option_order(cluster_id, answer_text(poll, "id"), question, cli->author);
        if (json_object_set(question.json, "shown", shown.json) != 0) {
            return cli_no_memory(cli);
        }
    }
    return 0;
}

/* Finds out whether a poll that the voter cannot read takes readable ballots, by casting one
 * without answers. So the answers for a mistyped id do not reach the log. Returns 0, or the exit
 * status after any other refusal. */
static int probe(struct cli *cli, const char *poll)
{
    cli->expected = CONCLAVE_BALLOT_EMPTY;
    struct answer reply = cli_submit(
        cli, "ballot.cast",
        PARAMS(param_text("poll", poll), param_json("answers", words_list(&cli->scope).json)));
    cli->expected = CONCLAVE_OK;
    bool is_empty = cli->client != NULL &&
                    conclave_last_failure(cli->client)->code == CONCLAVE_BALLOT_EMPTY;
    if (cli->client != NULL && conclave_last_failure(cli->client)->code == CONCLAVE_BAD_REQUEST &&
        !cli->output.json) {
        fputs("hint: this program could not encrypt it, because only active members may read the "
              "poll's key\n",
              cli->output.error);
    }
    return is_empty || reply.json != NULL ? 0 : cli->status;
}

/* Gets the key of a hidden poll, or makes sure that the poll is ordinary. Returns 0, or the exit
 * status. */
static int learn_mode(struct vote_words *words)
{
    TRY(vote_words_need_poll(words));
    lost_check_poll(words->cli, words->draft->poll, false);
    if (answer_has(words->poll, "hidden")) {
        TRY(vote_hidden_open(&words->hidden));
        /* what the voter is told must come from the answer that was checked */
        words->poll = vote_hidden_poll(&words->hidden);
        return 0;
    }
    int status = words->poll.json == NULL ? probe(words->cli, words->draft->poll) : 0;
    status = status == 0 ? vote_hidden_rule_out(&words->hidden) : status;
    words->draft->is_private = status != 0;
    return status;
}

/* Reads the ballot that a readable one will replace. Returns 0, or the exit status. */
static int read_replaced(struct cli *cli, const struct vote_words *words, struct revote *revote)
{
    const bool fails = words->hidden.vote == NULL &&
                       revote_read(cli->client, words->draft->poll, cli->author, revote) !=
                           CONCLAVE_OK;
    return fails ? cli_failure(cli, NULL) : 0;
}

/* Appends the body of ballot.cast, which is encrypted if the poll is hidden. Returns 0, or the exit
 * status. */
static int write_body(struct cli *cli, const struct vote_words *words, const struct revote *revote,
                      struct buffer *packed)
{
    if (words->hidden.vote != NULL) {
        return vote_hidden_encrypt(&words->hidden, words->draft, packed);
    }
    struct body body;
    body_init(&body);
    draft_write(words->draft, clock_wall_ms(&clock_system), revote_field(revote), &body);
    const enum conclave_code code = cli->scope.failed ? CONCLAVE_NO_MEMORY
                                                      : body_finish(&body, packed);
    body_close(&body);
    return code == CONCLAVE_OK ? 0 : cli_error(cli, code, NULL, "%s", conclave_code_text(code));
}

/* Signs and sends the ballot, and does so anew if another ballot has just overtaken it. */
static int send_ballot(struct cli *cli, const struct vote_words *words, struct answer *reply)
{
    struct buffer *body = scope_buffer(&cli->scope, LIMIT_FRAME_BYTES);
    struct revote revote = {};
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes packed;
    enum conclave_code code;
    if (body == NULL) {
        return cli_no_memory(cli);
    }
    TRY(read_replaced(cli, words, &revote));
    do {
        buffer_clear(body);
        TRY(write_body(cli, words, &revote, body));
        code = conclave_submit(cli->client, cli->author, cli->key.secret_key, "ballot.cast",
                               body->data, body->size, nonce, &packed);
    } while (code != CONCLAVE_OK && revote_renew(cli->client, packed, &revote));
    *reply = cli_take_reply(cli, "ballot.cast", code, nonce, packed);
    return reply->json == NULL ? cli->status : 0;
}

/* Finds what the ballot would be refused for. Sends no answers for a hidden poll: encrypting them
 * checks them on this machine. Returns 0, or the exit status. */
static int try_ballot(struct cli *cli, struct vote_words *words)
{
    struct body *body = body_new(&cli->scope);
    if (body == NULL) {
        return cli_no_memory(cli);
    }
    if (words->hidden.vote == NULL) {
        struct revote revote = {};
        TRY(read_replaced(cli, words, &revote));
        draft_write(words->draft, clock_wall_ms(&clock_system), revote_field(&revote), body);
        return cli_check(cli, "ballot.cast", PARAMS(param_body(body)));
    }
    struct answer voter = find_voter(cli, words->draft->poll);
    TRY(voter.json == NULL ? cli->status : check_revote(cli, words->poll, voter));
    return vote_hidden_encrypt(&words->hidden, words->draft, &body->pairs);
}

/* Shows the effects of a ballot that was given on the command line or in a file. Returns 0 if it
 * may be signed. */
static int confirm(struct cli *cli, struct vote_words *words)
{
    const char *who = answer_has(words->poll, "hidden") ? words_hidden_who(words->poll)
                                                        : words_not_yet_secret(words->poll);
    if (who[0] != '\0' && !cli->output.json && !cli->output.quiet) {
        output_styled_words(&cli->output, OUTPUT_NOTICE, 0, who);
        (void)fflush(cli->output.file);
    }
    bool is_open = answer_is(words->poll, "state", "open"); /* otherwise the cluster refuses it */
    if (is_open && consent_is_needed(words->poll) && !args_given(&cli->args, "yes")) {
        TRY(try_ballot(cli, words));
    }
    return is_open ? consent_ask_ballot(cli, words->poll) : 0;
}

/* Asks for the ballot at the terminal. Returns 0 if the draft is to be sent, -1 if not, or the exit
 * status. Sets `signal_number` to the signal that ended the questions, or 0. */
static int ask(struct cli *cli, struct vote_words *words, int *signal_number)
{
    struct draft *draft = words->draft;
    if (isatty(STDIN_FILENO) != 1 || isatty(STDOUT_FILENO) != 1 || cli->output.json) {
        return cli_usage(cli,
                         "there are no answers: write QUESTION=ANSWER (`conclave poll show %s` has "
                         "the questions), use --file, or run the command on a terminal, where it "
                         "asks for them",
                         draft->poll);
    }
    TRY(session_load_key(cli));
    TRY(vote_words_load_poll(words));
    TRY(learn_mode(words));
    struct answer poll = words->poll;
    if (!answer_is(poll, "state", "open")) {
        return cli_error(cli, CONCLAVE_POLL_CLOSED, NULL, "the poll %s is %s", draft->poll,
                         answer_text(poll, "state"));
    }
    struct answer voter = find_voter(cli, draft->poll);
    if (voter.json == NULL) {
        return cli->status;
    }
    TRY(check_revote(cli, poll, voter));
    TRY(vote_by_check(words));
    TRY(add_shown(cli, poll));
    TRY(consent_print_poll(cli, poll));
    struct reasons reasons;
    bool confirmed = args_given(&cli->args, "yes");
    bool gives_hints = !confirmed && !draft->is_private; /* their queries would show a reason */
    reasons_open(&reasons, cli, words->poll, LIMIT_QUESTIONS, true);
    struct answer cluster = cli_ask(cli, "cluster.get", .is_quiet = true);
    enum vote_ask_result result = vote_ask(&cli->output, stdin, cluster, poll, voter, confirmed,
                                           gives_hints ? &reasons : NULL, draft, signal_number);
    if (result == VOTE_ASK_FAILED) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, "", "%s", draft->problem);
    }
    if (result == VOTE_ASK_STOP) {
        output_print(&cli->output, OUTPUT_PLAIN, "\nNothing was sent.\n");
        return -1;
    }
    return 0;
}

/* Describes the draft: "2 questions answered, 1 reviewed". */
static const char *count_answers(const struct draft *draft)
{
    size_t answered = 0;
    size_t reviewed = 0;
    for (size_t i = 0; i < draft->answer_count; i++) {
        answered += draft->answers[i].choice[0] != '\0';
        reviewed += draft->answers[i].review[0] != '\0';
    }
    if (answered == 0 && reviewed > 0) {
        return phrase_count(draft->scope, reviewed, "question reviewed", "questions reviewed");
    }
    const char *text =
        phrase_count(draft->scope, answered, "question answered", "questions answered");
    return reviewed == 0 ? text : scope_format(draft->scope, "%s, %zu reviewed", text, reviewed);
}

/* Returns whether the outcome of the last command is unknown. */
static bool outcome_unknown(const struct cli *cli)
{
    return cli->client != NULL &&
           conclave_last_failure(cli->client)->code == CONCLAVE_UNKNOWN_OUTCOME;
}

static void add_receipt(json_t *reply, const struct receipts_result *kept)
{
    bool known = kept->state == RECEIPTS_KEPT || kept->state == RECEIPTS_PENDING ||
                 kept->state == RECEIPTS_FORK;
    (void)json_object_set_new(reply, "receipt", known ? json_string(kept->path) : json_null());
    (void)json_object_set_new(reply, "receipt_pending",
                              json_boolean(kept->state == RECEIPTS_PENDING));
}

static void say_receipt(struct cli *cli, const struct receipts_result *kept)
{
    const struct output *output = &cli->output;
    bool quiet = output->quiet || output->json;
    if (kept->state == RECEIPTS_REFUSED) {
        fprintf(output->error, "conclave: no receipt: %s\n", kept->why);
    } else if (kept->state == RECEIPTS_FORK) {
        fprintf(output->error, "conclave: %s (fork)\n", kept->why);
    } else if (kept->state == RECEIPTS_NONE && kept->why[0] != '\0') {
        fprintf(output->error, "conclave: no receipt is kept: %s\n", kept->why);
    } else if (kept->state == RECEIPTS_KEPT && !quiet) {
        output_print(output, OUTPUT_DIM, "receipt  ");
        output_safe(output, OUTPUT_DIM, kept->path);
        output_print(output, OUTPUT_DIM, "\n");
    } else if (kept->state == RECEIPTS_PENDING && !quiet) {
        output_print(output, OUTPUT_DIM,
                     "receipt  not ready yet: `conclave receipt --pending` gets it later\n");
    }
}

/* Reports the accepted ballot, and then fetches its receipt, which may take a moment. */
static int finish(struct cli *cli, struct answer reply, const struct vote_words *words)
{
    const struct draft *draft = words->draft;
    const char *mode = answer_format(words->poll, "[{hidden.mode} ]");
    bool replaces = answer_u64(reply, "result.ballot") > 1 ||
                    answer_is(words->poll, "hidden.round", "2");
    if (mode[0] != '\0') {
        (void)json_object_set_new(reply.json, "secrecy",
                                  json_string(words_hidden_who(words->poll)));
    }
    struct receipts_result kept = RECEIPTS_NO_RESULT;
    bool wanted = !args_given(&cli->args, "no-receipt");
    if (cli->output.json && wanted) {
        receipts_keep(cli, draft->poll, reply, &kept);
        add_receipt(reply.json, &kept);
    }
    int status = cli_done(cli, reply,
                          scope_format(&cli->scope, "%sballot in: %s%s", mode, count_answers(draft),
                                       replaces ? ", which replaces your earlier ballot" : ""));
    if (!cli->output.json && wanted) {
        (void)fflush(cli->output.file);
        receipts_keep(cli, draft->poll, reply, &kept);
    }
    say_receipt(cli, &kept);
    todo_tell(cli, true);
    return status;
}

/* Returns whether a ballot that is not cast would be lost: the user is at a terminal, and the
 * ballot is not in a file. */
static bool is_worth_keeping(const struct cli *cli)
{
    const char *file = args_text(&cli->args, "file");
    return !cli->output.json && cli->output.error_terminal &&
           (file == NULL || strcmp(file, "-") == 0);
}

/* Sends the ballot, and prints hints on its reasons, unless the voter has already seen them
 * (`has_hints`). A terminal shows them before the ballot is sent. Programs get them only if it was
 * accepted, because they expect an error on the first line. */
static int submit(struct cli *cli, const struct vote_words *words, bool has_hints,
                  struct answer *reply)
{
    const char *hints = "";
    if (!has_hints) {
        TRY(reasons_tell(cli, words->draft, words->poll, &hints));
    }
    if (cli->output.error_terminal) {
        (void)fputs(hints, cli->output.error);
    }
    TRY(send_ballot(cli, words, reply));
    if (!cli->output.error_terminal) {
        (void)fputs(hints, cli->output.error);
    }
    return 0;
}

/* Encrypts and sends the ballot. The answers may have taken long to type (`is_late`), and a key is
 * public once its round is over, so the key is then checked again. */
static int submit_hidden(struct cli *cli, struct vote_words *words, bool is_late,
                         struct answer *reply)
{
    uint32_t round = words->hidden.vote->view.round;
    if (is_late) {
        TRY(vote_hidden_open(&words->hidden));
    }
    if (words->hidden.vote->view.round != round) {
        return cli_error(cli, CONCLAVE_POLL_CLOSED, "", "the first round of the poll %s has closed",
                         words->draft->poll);
    }
    return send_ballot(cli, words, reply);
}

/* Runs vote --check. Releases `words->warnings`. */
static int check(struct cli *cli, struct vote_words *words)
{
    if (words->draft->answer_count == 0) {
        json_decref(words->warnings);
        return cli_usage(cli, "--check needs a ballot: write QUESTION=ANSWER and "
                              "--why QUESTION=TEXT, or use --file");
    }
    TRY(reasons_check(cli, words->draft, words->warnings));
    words->warnings = NULL;
    TRY(learn_mode(words));
    return try_ballot(cli, words);
}

/* Fills the draft from the command line, or asks for it. Returns 0 if it is to be sent, -1 if not,
 * or the exit status. */
static int prepare(struct cli *cli, struct map_file *file, struct vote_words *words, bool *asked,
                   int *signal_number)
{
    *asked = false;
    TRY(read_file(cli, file, words->draft));
    TRY(vote_words_read(words));
    TRY(vote_by_read(words));
    *asked = words->draft->answer_count == 0 && !args_given(&cli->args, "check");
    int status = *asked ? ask(cli, words, signal_number) : 0;
    if (status != 0) {
        ballot_keep(cli, words->draft);
    }
    return status;
}

/* Sends the ballot and reports the result. */
static int cast(struct cli *cli, struct vote_words *words, bool asked)
{
    const struct draft *draft = words->draft;
    struct answer reply = answer_borrow(&cli->scope, NULL);
    bool keep = asked || is_worth_keeping(cli);
    int status = asked ? 0 : learn_mode(words);
    status = status == 0 && !asked ? confirm(cli, words) : status;
    bool is_signed = status == 0;
    if (keep) {
        ballot_keep_begin(draft);
    }
    if (status == 0 && words->hidden.vote != NULL) {
        status = submit_hidden(cli, words, asked || consent_is_needed(words->poll), &reply);
    } else if (status == 0) {
        status = submit(cli, words, asked && !args_given(&cli->args, "yes"), &reply);
    }
    warnings_give(cli, words->warnings, reply.json);
    words->warnings = NULL;
    if (keep) {
        ballot_keep_end(cli, draft, status == 0);
    }
    if (status != 0 && is_signed && outcome_unknown(cli) && !args_given(&cli->args, "no-receipt")) {
        struct receipts_result kept;
        receipts_keep(cli, draft->poll, answer_borrow(&cli->scope, NULL), &kept);
    }
    return status != 0 ? status : finish(cli, reply, words);
}

static int run_vote(struct cli *cli)
{
    struct draft draft;
    struct vote_words words = {.cli = cli, .draft = &draft, .poll = {.scope = &cli->scope}};
    struct map_file file = {.path = NULL};
    int signal_number = 0;
    bool asked;
    memory_wipe_when_freed();
    json_set_alloc_funcs(memory_allocate, memory_free);
    draft_init(&draft, &cli->scope, args_word(&cli->args, 0));
    draft.is_private = true; /* until the poll is known to be ordinary */
    words.hidden = (struct vote_hidden){.cli = cli,
                                        .poll = draft.poll,
                                        .least = args_given(&cli->args, "secret") ? POLL_MODE_SECRET
                                                 : args_given(&cli->args, "sealed")
                                                     ? POLL_MODE_SEALED
                                                     : POLL_MODE_ORDINARY,
                                        .accepted = args_text(&cli->args, "trustees")};
    int status = prepare(cli, &file, &words, &asked, &signal_number);
    if (status != 0) {
        warnings_give(cli, words.warnings, NULL);
        status = status < 0 ? conclave_code_exit_status(CONCLAVE_IO) : status;
    } else if (args_given(&cli->args, "check")) {
        status = check(cli, &words);
    } else {
        status = cast(cli, &words, asked);
    }
    if (file.path != NULL) {
        map_file_close(cli, &file);
    }
    if (signal_number != 0) { /* raise the caught signal again, to end the program */
        (void)fflush(cli->output.file);
        prompt_raise(signal_number);
    }
    return status;
}

static const struct args_option vote_options[] = {
    {.name = "why",
     .argument = "QUESTION=TEXT",
     .help = "The rationale of an answer, or the justification of a veto. QUESTION=@FILE reads it "
             "from a file, and QUESTION=@- from standard input",
     .repeatable = true},
    {.name = "veto",
     .argument = "QUESTION[=OPTION,...]",
     .help = "Veto this question, or options of it (only members of the policy's veto group). "
             "QUESTION=none withdraws your earlier veto",
     .repeatable = true},
    {.name = "review",
     .argument = "QUESTION=approve|object",
     .help = "Your review of this question as an expert. With options: "
             "QUESTION=OPTION:approve,OPTION:object",
     .repeatable = true},
    {.name = "file",
     .argument = "FILE",
     .help = "Read the ballot from JSON: {\"answers\": [{\"q\": ID, \"a\": \"yes\" or 7 or "
             "[\"fox\", \"owl\"], \"why\": TEXT, \"veto\": true, \"review\": \"approve\"}]} (- for "
             "standard input), or from a file *.yaml"},
    {.name = "prompt",
     .argument = "FILE",
     .help = "For AI models: the file with all that the model was given. The ballot then says "
             "which model voted, with the SHA-256 of this file and of the question"},
    {.name = "model-version",
     .argument = "TEXT",
     .help = "With --prompt: the version of the AI model"},
    {.name = "check",
     .help = "Show how your reasons read to others, and whether the ballot would be refused, "
             "without casting "
             "it"},
    {.name = "sealed", .help = "Send nothing unless the poll is sealed or secret"},
    {.name = "secret", .help = "Send nothing unless the poll is secret"},
    {.name = "trustees",
     .argument = "FINGERPRINT",
     .help = "Encrypt the ballot only for these trustees, even if they are new to this machine "
             "(`conclave poll key` shows the fingerprint)"},
    {.name = "no-receipt",
     .help = "Do not keep a receipt of this ballot (CONCLAVE_RECEIPTS=off: never keep any)"},
    {.name = "yes", .letter = 'y', .help = "Do not ask for confirmation, and agree to the effects"},
    ARGS_END};

static const struct command vote_commands[] = {
    {.summary = "Cast a ballot",
     .usage = "POLL [QUESTION=ANSWER...] [--why QUESTION=TEXT]... [--file FILE]",
     .details =
         "An answer is yes, no, abstain or a score. For a question with options, name those that "
         "you approve (fox,owl, or none), rank them with the best first (fox,owl=cat: owl and cat "
         "are equal), or score all of them (fox:7,owl:3,cat:0). `conclave poll show POLL` shows "
         "which of them the question asks for. If the poll has only one question, you can "
         "leave out QUESTION=. Without answers, the command asks for each one "
         "on the terminal, shows the ballot, and asks for confirmation before sending it. You can "
         "paste a rationale there, or write it in your editor (VISUAL, EDITOR). If the ballot is "
         "not cast, your texts are saved to a file for --file. Questions without an answer are "
         "left out. Voting again replaces your whole ballot, if the policies allow it, so repeat "
         "the answers that you keep. If an option has a name like none or abstain, write its exact "
         "id for the option, and @none or @abstain for the other meaning.\n\n"
         "If the poll is about a proposal with effects, the command shows them and asks before it "
         "signs. Without a terminal it only shows them, unless you give --yes.\n\n"
         "In a sealed or secret poll, the command says who could learn your answer, waits for the "
         "poll's key, checks the ballot, and encrypts it. It saves no answer to a file, but your "
         "shell's history may: vote without answers on the command line to avoid that. A secret "
         "ballot answers every question, and has no rationale. The command remembers the "
         "trustees, and asks you when they change.\n\n"
         "--why QUESTION=@FILE reads the rationale from a file. If there is no such file, a text "
         "such as '@bob is right' is used as it is, with a warning. It is refused if it looks like "
         "a file name (why.txt, notes/why) or resembles the name of an existing file. To use such "
         "a text, pass it on standard input (@-).\n\n"
         "You get up to three hints on reasons that are very short, "
         "repeat themselves, mention nothing of the proposal, or resemble the reason of another "
         "voter. This compares the first 200 ballots of the poll. --check only shows all measures "
         "(SEMANTICS, \"Quality of rationales\").\n\n"
         "The command keeps a receipt, which proves what was decided and when (`conclave receipt`, "
         "`conclave verify`).",
     .manual = "On a terminal, a rationale ends with a line that has only a dot. The answer `e` "
               "opens the editor, with the sections that the policy requires. Input that was "
               "typed before a question is ignored. In --file, `veto` is true, false, the text "
               "that justifies the veto, or an array of the options to veto.\n\n"
               "Hints go to standard error, except with --json or --quiet. On a terminal they "
               "come before the ballot is sent, and otherwise after it was accepted. In the JSON "
               "of --check, each rationale has words, terms, sections_missing, sections_empty, "
               "short, padded, vague and comparable (false if it cannot be vague), and these, "
               "which may be null: similar ({member, percent}), problem (why it would be refused) "
               "and hint.",
     .examples =
         "conclave vote lunch pizza=yes\n"
         "conclave vote lunch yes --why 'It can be divided exactly.'\n"
         "conclave vote plans simple=8 grand=abstain --why 'simple=It is cheap.'\n"
         "conclave vote release ship=no --veto ship --why 'ship=It breaks import.'\n"
         "conclave vote design logo=fox,owl\n"
         "conclave vote design logo=fox --veto logo=cat --why 'logo=The cat is a trade mark.'\n"
         "conclave vote minutes-0004 P-001=no --why P-001=@reasons.txt\n"
         "conclave vote minutes-0004 --file ballot.json\n"
         "conclave vote minutes-0004 --file ballot.json --check --json\n"
         "conclave vote minutes-0004 P-001=yes --prompt prompt.txt --model-version 2026-05\n"
         "conclave vote minutes-0004\n",
     .options = vote_options,
     .words_min = 1,
     .words_max = CLI_WORDS_ANY,
     .run = run_vote},
};

const struct command_group cli_group_vote = {"vote", "Cast a ballot", vote_commands, 1};
