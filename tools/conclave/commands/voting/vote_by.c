/* See vote_by.h. */
#include "commands/voting/vote_by.h"

#include <string.h>

#include "shared/session/session.h"
#include "common/json/convert.h"

#define PROMPT_BYTES (256u << 20) /* the largest file that is hashed */

/* Sets `prompt` to the SHA-256 of the file. */
static int hash_prompt(struct cli *cli, const char *path, uint8_t prompt[SHA256_BYTES])
{
    struct buffer text;
    buffer_init(&text, PROMPT_BYTES);
    int status = input_file_read(cli, path, PROMPT_BYTES, &text);
    if (status == 0 && text.size == 0) {
        status = cli_usage(cli, "--prompt %s: the file is empty", path);
    }
    if (status == 0) {
        sha256(buffer_slice(&text), prompt);
    }
    buffer_close(&text);
    return status;
}

/* Reads the voter's own record. Returns 0, or the exit status. */
static int read_member(struct cli *cli, struct answer *member)
{
    TRY(session_load_key(cli));
    *member = cli_ask(cli, "member.get", PARAMS(param_text("id", cli->author)));
    return member->json == NULL ? cli->status : 0;
}

/* Sets `model` to the one in the voter's record, because the cluster accepts no other. */
static int find_model(struct cli *cli, const char **model)
{
    struct answer member;
    TRY(read_member(cli, &member));
    if (!answer_has(member, "model")) {
        const char *hint =
            scope_format(&cli->scope,
                         "run `conclave member describe --model NAME`, or an officer adds it "
                         "with `conclave member update %s --model NAME`",
                         cli->author);
        return cli_error(cli, CONCLAVE_WRONG_MODEL, hint, "the record of %s names no AI model",
                         cli->author);
    }
    *model = answer_text(member, "model");
    return 0;
}

/* Returns the id of the first question that requires `by`, or NULL. */
static const char *find_required(struct answer poll)
{
    answer_foreach (question, poll, "questions") {
        if (answer_is(question, "rule.by", "required")) {
            return answer_text(question, "question");
        }
    }
    return NULL;
}

int vote_by_check(const struct vote_words *words)
{
    ASSERT(words != NULL && words->poll.json != NULL);
    const char *required = find_required(words->poll);
    if (required == NULL || words->draft->by.model[0] != '\0') {
        return 0;
    }
    struct answer member;
    TRY(read_member(words->cli, &member));
    if (answer_is(member, "kind", "model")) {
        return cli_error(words->cli, CONCLAVE_BY_MISSING, NULL,
                         "question %s: the ballot of an AI model must say which model cast it",
                         required);
    }
    return 0;
}

int vote_by_read(struct vote_words *words)
{
    ASSERT(words != NULL);
    struct cli *cli = words->cli;
    struct draft_by by = {.model = ""};
    const char *prompt = args_text(&cli->args, "prompt");
    const char *version = args_text(&cli->args, "model-version");
    if (prompt == NULL) {
        return version == NULL ? 0 : cli_usage(cli, "--model-version needs --prompt FILE");
    }
    if (version != NULL && (version[0] == '\0' || strlen(version) > LIMIT_MODEL_BYTES)) {
        return cli_usage(cli, "--model-version has 1 to %u bytes", LIMIT_MODEL_BYTES);
    }
    TRY(hash_prompt(cli, prompt, by.prompt));
    TRY(vote_words_load_poll(words));
    if (!convert_hex_parse(answer_text(words->poll, "asked"), by.question, sizeof by.question)) {
        return cli_error(cli, CONCLAVE_BAD_REQUEST, "",
                         "--prompt: ballots of the poll %s cannot say which AI model voted, "
                         "because it was opened before state machine version 4",
                         words->draft->poll);
    }
    int status = find_model(cli, &by.model);
    by.version = version == NULL ? "" : version;
    words->draft->by = by;
    return status;
}
