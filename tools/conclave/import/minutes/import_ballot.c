/* Ballots of imported minutes. */
#include <string.h>

#include "client/library/ballot_body.h"
#include "common/codec/writer.h"
#include "shell/arguments/until.h"
#include "import/minutes/import.h"

#define TIMESTAMP_BYTES 64u  /* the longest timestamp in a ballot */
#define ENVELOPE_BYTES  512u /* for author, nonce and signature around the body */

/* The context of fill_answer. */
struct imported_ballot {
    const struct import *import;
    const struct minutes_ballot *ballot;
    bool has_reasons; /* also include the comments that do not justify a veto */
    uint32_t next;    /* index in ballot->answers of the next answer to write */
};

/* Fills in the next answer that is not left out. */
static enum conclave_code fill_answer(void *context, size_t index, struct ballot_body_answer *out)
{
    struct imported_ballot *imported = context;
    const struct minutes_ballot *ballot = imported->ballot;
    ASSERT(index <= imported->next);
    while (ballot->answers[imported->next].choice == MINUTES_LEFT_OUT) {
        imported->next++;
    }
    const struct minutes_answer *answer = &ballot->answers[imported->next++];
    const struct minutes_question *question =
        &imported->import->minutes.questions[answer->question];
    const struct tally_rule rule = import_rule(imported->import, question);
    bool is_veto = import_is_veto(&rule, ballot, answer);
    out->question = question->id;
    out->why = imported->has_reasons || is_veto ? answer->why : NULL;
    if (answer->choice == MINUTES_SCORED) {
        codec_write_u64(&out->choice, answer->score);
    } else {
        codec_write_text(&out->choice, answer->choice == MINUTES_YES  ? "yes"
                                       : answer->choice == MINUTES_NO ? "no"
                                                                      : "abstain");
    }
    if (is_veto && rule.trigger == TALLY_TRIGGER_EXPLICIT) {
        codec_write_bool(&out->veto, true);
    }
    return CONCLAVE_OK;
}

/* Packs the body of a ballot. Without `reasons` it has only the comments that justify a veto. The
 * original file in the body has all comments. */
static enum conclave_code pack_with(const struct import *import,
                                    const struct minutes_ballot *ballot, bool reasons,
                                    struct buffer *packed)
{
    struct scope scope = {0};
    uint64_t claimed_ms;
    const char *file = minutes_line(&scope, ballot->file, LIMIT_TITLE_BYTES);
    const char *timestamp = minutes_line(&scope, ballot->timestamp, TIMESTAMP_BYTES);
    struct imported_ballot context = {.import = import, .ballot = ballot, .has_reasons = reasons};
    const struct ballot_body_imported original = {file, ballot->sha256, ballot->bytes, timestamp};
    struct ballot_body body = {
        .poll = import->poll,
        .fill_answer = fill_answer,
        .context = &context,
        .claimed_ms = until_parse_time(ballot->timestamp, &claimed_ms) ? &claimed_ms : NULL,
        .imported = &original};
    for (uint32_t i = 0; i < ballot->answer_count; i++) {
        body.answer_count += ballot->answers[i].choice != MINUTES_LEFT_OUT;
    }
    buffer_clear(packed);
    ballot_body_write(&body, packed);
    scope_clear(&scope);
    return scope.failed ? CONCLAVE_NO_MEMORY : packed->status;
}

static enum conclave_code pack(const struct import *import, const struct minutes_ballot *ballot,
                               struct buffer *packed)
{
    for (int reasons = 1; reasons >= 0; reasons--) {
        enum conclave_code code = pack_with(import, ballot, reasons != 0, packed);
        if (code != CONCLAVE_OK && code != CONCLAVE_TOO_LARGE) {
            return code;
        }
        if (code == CONCLAVE_OK && packed->size + ENVELOPE_BYTES <= LIMIT_BALLOT_BYTES) {
            return CONCLAVE_OK;
        }
    }
    return CONCLAVE_TOO_LARGE;
}

void import_check_ballots(struct import *import)
{
    struct buffer packed;
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    for (size_t i = 0; i < import->minutes.ballot_count; i++) {
        const struct minutes_ballot *ballot = &import->minutes.ballots[i];
        if (pack(import, ballot, &packed) != CONCLAVE_OK) {
            minutes_add_problem(&import->minutes, ballot->file, NULL, NULL,
                                "the file has %zu bytes: with its answers a ballot may have %u, so "
                                "shorten its texts",
                                ballot->bytes.size, LIMIT_BALLOT_BYTES);
        }
    }
    buffer_close(&packed);
}

/* Signs a ballot with its voter's key and submits it. Returns 0, or the exit status. */
static int submit_ballot(struct import *import, const struct minutes_ballot *ballot,
                         struct slice packed)
{
    struct auth_key key;
    TRY(import_load_key(import, ballot->voter, false, &key));
    uint8_t nonce[16];
    struct conclave_bytes reply;
    enum conclave_code code = conclave_submit(import->cli->client, ballot->voter, key.secret_key,
                                              "ballot.cast", packed.data, packed.size, nonce,
                                              &reply);
    auth_key_wipe(&key);
    if (code != CONCLAVE_OK) {
        return cli_failure_hinted(import->cli,
                                  "the poll stays open and nothing is decided: run the import "
                                  "again, or cancel the poll",
                                  NULL);
    }
    import->ballots_made++;
    return 0;
}

/* Sets `found` to whether the voter has a ballot in the poll already. Returns 0, or the exit
 * status. */
static int look_for_ballot(struct import *import, const struct minutes_ballot *ballot, bool *found)
{
    struct cli *cli = import->cli;
    struct scope round = {.parent = &cli->scope};
    struct answer stored = import_lookup(
        cli, &round, "ballot.get",
        PARAMS(param_text("poll", import->poll), param_text("member", ballot->voter)));
    *found = stored.json != NULL;
    scope_clear(&round);
    return cli->status;
}

int import_cast_ballots(struct import *import)
{
    int status = 0;
    struct buffer packed;
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    for (size_t i = 0; i < import->minutes.ballot_count && status == 0; i++) {
        const struct minutes_ballot *ballot = &import->minutes.ballots[i];
        bool found;
        status = look_for_ballot(import, ballot, &found);
        if (status != 0 || found) {
            continue;
        }
        enum conclave_code code = pack(import, ballot, &packed);
        status = code == CONCLAVE_OK ? submit_ballot(import, ballot, buffer_slice(&packed))
                                     : cli_error(import->cli, code, NULL, "%s: %s", ballot->file,
                                                 conclave_code_text(code));
    }
    buffer_close(&packed);
    return status;
}
