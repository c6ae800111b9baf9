/* See vote_by.h. */
#include "voting/vote_by.h"

#include <string.h>

#include "frame/session.h"
#include "common/json/convert.h"

#define PROMPT_BYTES (256u << 20) /* the largest file that is hashed */

/* Sets `prompt` to the SHA-256 of the file. */
static int hash_prompt(struct cli *cli, const char *path, uint8_t prompt[SHA256_BYTES])
{
    struct buffer text;
    buffer_init(&text, PROMPT_BYTES);
    int status = session_read_file(cli, path, PROMPT_BYTES, &text);
    if (status == 0 && text.size == 0) {
        status = cli_usage(cli, "--prompt %s: the file is empty", path);
    }
    if (status == 0) {
        sha256(buffer_slice(&text), prompt);
    }
    buffer_close(&text);
    return status;
}

/* Returns the voter's own record as a new reference, or NULL with `status` set. */
static json_t *read_member(struct cli *cli, int *status)
{
    struct body params;
    *status = session_load_key(cli);
    if (*status != 0) {
        return NULL;
    }
    body_init(&params);
    body_text(&params, "id", cli->author);
    return session_query(cli, "member.get", &params, status);
}

/* Sets `model` to the one in the voter's record, because the cluster accepts no other. */
static int find_model(struct cli *cli, char model[LIMIT_MODEL_BYTES + 1])
{
    int status;
    json_t *member = read_member(cli, &status);
    if (member != NULL && convert_is_null(member, "model")) {
        char hint[128 + LIMIT_ID_BYTES];
        snprintf(hint, sizeof hint, "a chair adds it with `conclave member update %s --model NAME`",
                 cli->author);
        status = cli_error(cli, CONCLAVE_WRONG_MODEL, hint, "the record of %s names no model",
                           cli->author);
    }
    snprintf(model, LIMIT_MODEL_BYTES + 1, "%s", convert_text(member, "model"));
    json_decref(member);
    return status;
}

int vote_by_check(const struct vote_words *words)
{
    ASSERT(words != NULL && words->poll != NULL);
    const json_t *questions = json_object_get(words->poll, "questions");
    const char *required = NULL;
    for (size_t i = 0; required == NULL && i < json_array_size(questions); i++) {
        const json_t *question = json_array_get(questions, i);
        const char *by = convert_text(json_object_get(question, "rule"), "by");
        required = strcmp(by, "required") == 0 ? convert_text(question, "question") : NULL;
    }
    if (required == NULL || words->draft->by.model[0] != '\0') {
        return 0;
    }
    int status;
    json_t *member = read_member(words->cli, &status);
    if (strcmp(convert_text(member, "kind"), "model") == 0) {
        status = cli_error(words->cli, CONCLAVE_BY_MISSING, NULL,
                           "question %s: the ballot of a model must say which model cast it",
                           required);
    }
    json_decref(member);
    return status;
}

int vote_by_take(struct vote_words *words)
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
    int status = hash_prompt(cli, prompt, by.prompt);
    const json_t *poll = status == 0 ? vote_words_poll(words, &status) : NULL;
    if (poll == NULL) {
        return status;
    }
    if (!convert_hex_parse(convert_text(poll, "asked"), by.question, sizeof by.question)) {
        return cli_error(cli, CONCLAVE_BAD_REQUEST, "",
                         "--prompt: ballots of the poll %s cannot say which model voted, because "
                         "it was opened before state machine version 4",
                         words->draft->poll);
    }
    status = find_model(cli, by.model);
    snprintf(by.version, sizeof by.version, "%s", version == NULL ? "" : version);
    words->draft->by = by;
    return status;
}
