/* See secret_election.h. */
#include "common/hidden/secret_election.h"

#include <sodium.h>

#include "common/hidden/secret_ballot.h"

static void add_hex(struct transcript *text, const uint8_t *bytes, size_t size, const char *after)
{
    char hex[TRANSCRIPT_HEX_BYTES];
    transcript_text(text, sodium_bin2hex(hex, sizeof hex, bytes, size));
    transcript_text(text, after);
}

static void add_question(struct transcript *text, const struct secret_question *question,
                         uint32_t number)
{
    transcript_text(text, question->ranked ? "{\"type\":\"NonHomomorphic\",\"value\":" : "");
    transcript_text(text, "{\"answers\":[\"o");
    uint32_t answers = question->ranked ? question->width : question->width - 1;
    for (uint32_t answer = 1; answer <= answers; answer++) {
        transcript_number(text, answer, answer < answers ? "\",\"o" : "\"],");
    }
    if (!question->ranked) {
        transcript_text(text, "\"blank\":true,\"min\":");
        transcript_number(text, question->min, ",\"max\":");
        transcript_number(text, question->max, ",");
    }
    transcript_text(text, "\"question\":\"q");
    transcript_number(text, number, question->ranked ? "\"}}" : "\"}");
}

/* Hashes the election's JSON text, a fixed template. Its only variable text is the poll's id, and
 * no character of an id needs an escape. Questions and options are named by their numbers, because
 * the hash `asked` covers their words. */
static void set_fingerprint(struct secret_election *election, const struct terms *terms)
{
    struct transcript text = transcript_begin("{\"version\":1,\"description\":\"conclave/");
    add_hex(&text, terms->cluster, sizeof terms->cluster, "/");
    add_hex(&text, terms->asked, sizeof terms->asked, "\",\"name\":\"");
    transcript_bytes(&text, terms->poll);
    transcript_text(&text, "\",\"group\":\"Ed25519\",\"public_key\":\"");
    transcript_point(&text, election->key, "\",\"questions\":[");
    for (uint32_t i = 0; i < election->question_count; i++) {
        transcript_text(&text, i > 0 ? "," : "");
        add_question(&text, &election->questions[i], i + 1);
    }
    transcript_text(&text, "],\"uuid\":\"");
    transcript_text(&text, election->uuid);
    transcript_text(&text, "\"}");
    transcript_base64(text, election->fingerprint);
}

static struct secret_question question_of(const struct terms_question *asked)
{
    if (terms_is_ranking(asked)) {
        return (struct secret_question){.ranked = true, .width = terms_places(asked)};
    }
    struct secret_question question = {.width = terms_cells(asked)};
    question.max = question.width - 1;
    if (asked->method == TERMS_YESNO) {
        question.min = question.max = 1;
    } else if (asked->most > 0 && asked->most < question.max) {
        question.max = asked->most;
    }
    return question;
}

void secret_election_init(struct secret_election *election, const struct terms *terms)
{
    ASSERT(terms->question_count > 0);
    *election =
        (struct secret_election){.key = terms->key, .question_count = terms->question_count};
    for (size_t i = 0; i + 1 < SECRET_UUID_BYTES; i++) {
        election->uuid[i] = "ABCDEFGHJKLMNPQR"[terms->key.bytes[i] & 15]; /* letters of Base58 */
    }
    for (uint32_t i = 0; i < terms->question_count; i++) {
        struct secret_question *question = &election->questions[i];
        *question = question_of(&terms->questions[i]);
        question->offset = (uint32_t)election->ballot_bytes;
        if (question->ranked) {
            election->places = question->width;
            election->ballot_bytes += sizeof(struct secret_ranking);
        } else {
            election->cells += question->width;
            election->ballot_bytes += question->width * sizeof(struct secret_cell) +
                                      (secret_overall_proofs(question) + SECRET_BLANK_PROOFS) *
                                          sizeof(struct knowledge);
        }
    }
    set_fingerprint(election, terms);
}

struct scalar secret_election_credential(const struct secret_election *election,
                                         struct slice member)
{
    struct transcript text = transcript_begin("conclave credential v1|");
    transcript_text(&text, election->fingerprint);
    transcript_text(&text, "|");
    transcript_bytes(&text, member);
    return transcript_challenge(text);
}
