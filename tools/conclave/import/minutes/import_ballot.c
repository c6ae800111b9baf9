/* Ballots of imported minutes. */
#include <string.h>

#include "common/codec/writer.h"
#include "client/answer/format.h"
#include "common/json/convert.h"
#include "import/minutes/import.h"

#define TIMESTAMP_BYTES 64u  /* the longest timestamp in a ballot */
#define ENVELOPE_BYTES  512u /* for author, nonce and signature around the body */

/* Writes one answer in the format of ballot.cast. `reasons`: include comments that are not needed
 * for a veto. */
static void write_answer(const struct import *import, const struct minutes_ballot *ballot,
                         const struct minutes_answer *answer, bool reasons, struct buffer *out)
{
    const struct minutes_question *question = &import->minutes.questions[answer->question];
    const struct tally_rule rule = import_rule(import, question);
    bool counts = import_is_veto(&rule, ballot, answer);
    bool explicit = counts && rule.trigger == TALLY_TRIGGER_EXPLICIT;
    bool reason = answer->why != NULL && (reasons || counts);
    codec_write_map(out, 2u + (reason ? 1u : 0u) + (explicit ? 1u : 0u));
    codec_write_text(out, "q");
    codec_write_text(out, question->id);
    codec_write_text(out, "a");
    if (answer->choice == MINUTES_SCORED) {
        codec_write_u64(out, answer->score);
    } else {
        codec_write_text(out, answer->choice == MINUTES_YES  ? "yes"
                              : answer->choice == MINUTES_NO ? "no"
                                                             : "abstain");
    }
    if (reason) {
        codec_write_text(out, "why");
        codec_write_text(out, answer->why);
    }
    if (explicit) {
        codec_write_text(out, "veto");
        codec_write_bool(out, true);
    }
}

static void write_imported(const struct minutes_ballot *ballot, struct buffer *out)
{
    char file[LIMIT_TITLE_BYTES + 1];
    char timestamp[TIMESTAMP_BYTES + 1];
    minutes_copy_line(ballot->file, file, sizeof file);
    minutes_copy_line(ballot->timestamp, timestamp, sizeof timestamp);
    codec_write_map(out, timestamp[0] == '\0' ? 3 : 4);
    codec_write_text(out, "file");
    codec_write_text(out, file);
    codec_write_text(out, "sha256");
    codec_write_bytes(out, slice_of(ballot->sha256, sizeof ballot->sha256));
    codec_write_text(out, "bytes");
    codec_write_bytes(out, buffer_slice(&ballot->bytes));
    if (timestamp[0] != '\0') {
        codec_write_text(out, "timestamp");
        codec_write_text(out, timestamp);
    }
}

/* Packs the body of a ballot. Without `reasons` it has only the comments that justify a veto. The
 * original file in the body has all comments. */
static enum conclave_code pack_with(const struct import *import,
                                    const struct minutes_ballot *ballot, bool reasons,
                                    struct buffer *packed)
{
    uint32_t count = 0;
    uint64_t claimed_ms;
    struct body body;
    for (uint32_t i = 0; i < ballot->answer_count; i++) {
        count += ballot->answers[i].choice != MINUTES_LEFT_OUT;
    }
    body_init(&body);
    body_text(&body, "poll", import->poll);
    body_key(&body, "answers");
    codec_write_array(&body.pairs, count);
    for (uint32_t i = 0; i < ballot->answer_count; i++) {
        if (ballot->answers[i].choice != MINUTES_LEFT_OUT) {
            write_answer(import, ballot, &ballot->answers[i], reasons, &body.pairs);
        }
    }
    if (format_parse_time(ballot->timestamp, &claimed_ms)) {
        body_u64(&body, "claimed_at", claimed_ms);
    }
    body_key(&body, "imported");
    write_imported(ballot, &body.pairs);
    buffer_clear(packed);
    enum conclave_code code = body_finish(&body, packed);
    body_close(&body);
    return code;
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
    int status = import_load_key(import, ballot->voter, false, &key);
    if (status != 0) {
        return status;
    }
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
    int status;
    struct body params;
    body_init(&params);
    body_text(&params, "poll", import->poll);
    body_text(&params, "member", ballot->voter);
    json_t *stored = import_find(import, "ballot.get", &params, &status);
    *found = stored != NULL;
    json_decref(stored);
    return status;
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
