/* See values.h. */
#include "commands/proof/belenios/values.h"

#include <sodium.h>
#include <stdlib.h>

#include "common/base/buffer.h"
#include "common/hidden/decryption.h"
#include "common/hidden/embedding.h"
#include "common/hidden/secret_ballot.h"
#include "common/hidden/shuffle.h"

/* Appends `item`, and returns the array. If either is NULL, frees both and returns NULL. */
static json_t *append(json_t *array, json_t *item)
{
    if (json_array_append_new(array, item) != 0) {
        json_decref(array);
        return NULL;
    }
    return array;
}

static int collect(const char *bytes, size_t size, void *context)
{
    struct buffer *buffer = context;
    buffer_append(buffer, bytes, size);
    return buffer->status == CONCLAVE_OK ? 0 : -1;
}

json_t *belenios_text(json_t *value)
{
    struct buffer buffer;
    buffer_init(&buffer, SIZE_MAX);
    bool written = value != NULL &&
                   json_dump_callback(value, collect, &buffer, JSON_COMPACT) == 0 &&
                   buffer.status == CONCLAVE_OK;
    json_t *text = written ? json_stringn((const char *)buffer.data, buffer.size) : NULL;
    buffer_close(&buffer);
    json_decref(value);
    return text;
}

/* --- Words, and lists of them. Each converter takes a pointer, so that list_of can call it. --- */

static json_t *point_of(const void *point)
{
    char text[TRANSCRIPT_HEX_BYTES];
    transcript_format_point(*(const struct point *)point, text);
    return json_string(text);
}

static json_t *scalar_text(const void *scalar)
{
    char text[TRANSCRIPT_DECIMAL_BYTES];
    transcript_format_scalar(*(const struct scalar *)scalar, text);
    return json_string(text);
}

static json_t *ciphertext_of(const void *item)
{
    const struct ciphertext *ciphertext = item;
    return json_pack("{s:o, s:o}", "alpha", point_of(&ciphertext->alpha), "beta",
                     point_of(&ciphertext->beta));
}

static json_t *proof_of(const void *item)
{
    const struct knowledge *proof = item;
    return json_pack("{s:o, s:o}", "challenge", scalar_text(&proof->challenge), "response",
                     scalar_text(&proof->response));
}

static json_t *count_of(const void *count)
{
    return json_integer(*(const uint32_t *)count);
}

/* One field of all items of an array. */
struct column {
    const void *first;
    size_t stride; /* the size of an item */
    json_t *(*convert)(const void *field);
};
#define COLUMN(items, field, convert) ((struct column){&(items)[0].field, sizeof *(items), convert})
#define ITEMS(items, convert)         ((struct column){items, sizeof *(items), convert})

static json_t *range_of(struct column column, size_t from, size_t count)
{
    json_t *list = json_array();
    for (size_t i = from; i < from + count; i++) {
        list = append(list, column.convert((const uint8_t *)column.first + i * column.stride));
    }
    return list;
}

static json_t *list_of(struct column column, size_t count)
{
    return range_of(column, 0, count);
}

/* Splits a column with an item for each ciphertext of the count into a list for each question. */
static json_t *by_question(const struct secret_count *count, struct column column)
{
    const struct secret_election *election = secret_count_election(count);
    const struct ciphertext *ciphertexts;
    uint32_t rankings = secret_count_ciphertexts(count, &ciphertexts) - election->cells;
    json_t *lists = json_array();
    for (uint32_t i = 0, cell = 0; i < election->question_count; i++) {
        const struct secret_question *question = &election->questions[i];
        if (question->ranked) {
            lists = append(lists, range_of(column, election->cells, rankings));
        } else {
            lists = append(lists, range_of(column, cell, question->width));
            cell += question->width;
        }
    }
    return lists;
}

/* --- Setup --- */

static json_t *question_of(const struct secret_question *question, uint32_t number)
{
    json_t *answers = json_array(), *name = json_sprintf("q%u", number);
    for (uint32_t i = 0; i < question->width - !question->ranked; i++) {
        answers = append(answers, json_sprintf("o%u", i + 1));
    }
    if (question->ranked) {
        return json_pack("{s:s, s:{s:o, s:o}}", "type", "NonHomomorphic", "value", "answers",
                         answers, "question", name);
    }
    return json_pack("{s:o, s:b, s:i, s:i, s:o}", "answers", answers, "blank", true, "min",
                     (int)question->min, "max", (int)question->max, "question", name);
}

json_t *belenios_election(const struct terms *terms, const struct secret_election *election)
{
    char cluster[TRANSCRIPT_HEX_BYTES], asked[TRANSCRIPT_HEX_BYTES];
    sodium_bin2hex(cluster, sizeof cluster, terms->cluster, sizeof terms->cluster);
    sodium_bin2hex(asked, sizeof asked, terms->asked, sizeof terms->asked);
    json_t *questions = json_array();
    for (uint32_t i = 0; i < election->question_count; i++) {
        questions = append(questions, question_of(&election->questions[i], i + 1));
    }
    return json_pack("{s:i, s:o, s:s%, s:s, s:o, s:o, s:s}", "version", 1, "description",
                     json_sprintf("conclave/%s/%s", cluster, asked), "name",
                     (const char *)terms->poll.data, terms->poll.size, "group", "Ed25519",
                     "public_key", point_of(&election->key), "questions", questions, "uuid",
                     election->uuid);
}

static json_t *signed_message(json_t *message, const struct knowledge *signature)
{
    return json_pack("{s:o, s:o}", "message", belenios_text(message), "signature",
                     proof_of(signature));
}

static json_t *share_key_of(const void *item)
{
    const struct pedersen_confirm *confirm = item;
    return json_pack("{s:o, s:o, s:o}", "pok", proof_of(&confirm->proof), "public_key",
                     point_of(&confirm->share_key), "signature", proof_of(&confirm->signature));
}

json_t *belenios_trustees(const struct pedersen *ceremony)
{
    json_t *certificates = json_array(), *polynomials = json_array();
    for (uint32_t i = 0; i < ceremony->size; i++) {
        const struct pedersen_seat *seat = &ceremony->seats[i];
        json_t *keys = json_pack("{s:{s:s, s:i, s:i, s:i}, s:o, s:o}", "context", "group",
                                 "Ed25519", "size", (int)ceremony->size, "threshold",
                                 (int)ceremony->need, "index", (int)i + 1, "verification",
                                 point_of(&seat->join.verification), "encryption",
                                 point_of(&seat->join.encryption));
        certificates = append(certificates, signed_message(keys, &seat->join.certificate));
        json_t *coefficients = json_pack(
            "{s:o}", "coefexps", list_of(ITEMS(seat->deal.coefficients, point_of), ceremony->need));
        polynomials =
            append(polynomials, signed_message(coefficients, &seat->deal.coefficients_signature));
    }
    return json_pack(
        "[[s, {s:i, s:o, s:o, s:o, s:o}]]", "Pedersen", "threshold", (int)ceremony->need, "certs",
        certificates, "coefexps", polynomials, "signatures",
        list_of(COLUMN(ceremony->seats, deal.certificates_signature, proof_of), ceremony->size),
        "verification_keys",
        list_of(COLUMN(ceremony->seats, confirm, share_key_of), ceremony->size));
}

/* Compares the big-endian forms, which the archive has. */
static int compare_points(const void *a, const void *b)
{
    return sodium_compare(a, b, sizeof(struct point));
}

json_t *belenios_credentials(struct point *credentials, size_t count)
{
    qsort(credentials, count, sizeof *credentials, compare_points);
    return list_of(ITEMS(credentials, point_of), count);
}

/* --- Ballots --- */

static json_t *bit_proofs_of(const void *item)
{
    const struct knowledge *proofs = item;
    return list_of(ITEMS(proofs, proof_of), 2);
}

static json_t *answer_of(const struct secret_question *question, const void *words)
{
    if (question->ranked) {
        const struct secret_ranking *ranking = words;
        return json_pack("{s:o, s:o}", "choices", ciphertext_of(&ranking->ciphertext), "proof",
                         proof_of(&ranking->knows_randomness));
    }
    const struct secret_cell *cells = words;
    const struct knowledge *proofs = (const void *)(cells + question->width);
    uint32_t overall = secret_overall_proofs(question);
    return json_pack("{s:o, s:o, s:o, s:o}", "choices",
                     list_of(COLUMN(cells, ciphertext, ciphertext_of), question->width),
                     "individual_proofs",
                     list_of(COLUMN(cells, is_bit, bit_proofs_of), question->width),
                     "overall_proof", list_of(ITEMS(proofs, proof_of), overall), "blank_proof",
                     range_of(ITEMS(proofs, proof_of), overall, SECRET_BLANK_PROOFS));
}

/* Belenios requires a signature with the voter's credential. Ours are public, so it proves nothing,
 * and its nonce need not be secret. With the nonce 1, all exports of a poll are equal. */
static json_t *signature_of(json_t *ballot, struct scalar credential)
{
    json_t *text = belenios_text(json_incref(ballot));
    if (text == NULL) {
        return NULL;
    }
    char hash[TRANSCRIPT_BASE64_BYTES];
    transcript_base64(transcript_begin(json_string_value(text)), hash);
    json_decref(text);
    struct transcript statement = transcript_begin("sig|");
    transcript_text(&statement, hash);
    transcript_text(&statement, "|");
    transcript_point(&statement, curve_base(scalar_of(1)), "");
    struct knowledge proof = {.challenge = transcript_challenge(statement)};
    proof.response = scalar_subtract(scalar_of(1), scalar_multiply(credential, proof.challenge));
    return json_pack("{s:s, s:o}", "hash", hash, "proof", proof_of(&proof));
}

json_t *belenios_ballot(const struct secret_election *election, struct slice member,
                        struct slice ballot)
{
    json_t *answers = json_array();
    for (uint32_t i = 0; i < election->question_count; i++) {
        const struct secret_question *question = &election->questions[i];
        answers = append(answers, answer_of(question, ballot.data + question->offset));
    }
    struct scalar secret = secret_election_credential(election, member);
    struct point credential = curve_base(secret);
    json_t *value = json_pack("{s:s, s:s, s:o, s:o}", "election_uuid", election->uuid,
                              "election_hash", election->fingerprint, "credential",
                              point_of(&credential), "answers", answers);
    if (json_object_set_new(value, "signature", signature_of(value, secret)) != 0) {
        json_decref(value);
        return NULL;
    }
    return value;
}

/* --- The count --- */

json_t *belenios_encrypted_tally(const struct secret_count *count)
{
    const struct ciphertext *ciphertexts;
    secret_count_ciphertexts(count, &ciphertexts);
    return by_question(count, ITEMS(ciphertexts, ciphertext_of));
}

json_t *belenios_shuffle(struct slice mix)
{
    const struct shuffle *head = (const void *)mix.data;
    const struct shuffle_row *rows = head->rows;
    size_t count = (mix.size - sizeof *head) / sizeof *rows;
    json_t *commitments = json_pack(
        "[o, o, o, [o, o], o]", point_of(&head->sum_commitment), point_of(&head->chain_commitment),
        point_of(&head->weighted_commitment), point_of(&head->beta_commitment),
        point_of(&head->alpha_commitment), list_of(COLUMN(rows, link_commitment, point_of), count));
    json_t *responses = json_pack(
        "[o, o, o, o, o, o]", scalar_text(&head->sum_response), scalar_text(&head->chain_response),
        scalar_text(&head->weighted_response), scalar_text(&head->encryption_response),
        list_of(COLUMN(rows, link_response, scalar_text), count),
        list_of(COLUMN(rows, output_response, scalar_text), count));
    return json_pack("{s:[o], s:[[o, o, o, o]]}", "ciphertexts",
                     list_of(COLUMN(rows, output, ciphertext_of), count), "proofs", commitments,
                     responses, list_of(COLUMN(rows, permutation, point_of), count),
                     list_of(COLUMN(rows, link, point_of), count));
}

json_t *belenios_partial_decryption(const struct secret_count *count, struct slice part)
{
    const struct decryption *decryptions = (const void *)part.data;
    return json_pack("{s:o, s:o}", "decryption_factors",
                     by_question(count, COLUMN(decryptions, factor, point_of)), "decryption_proofs",
                     by_question(count, COLUMN(decryptions, belenios, proof_of)));
}

/* Belenios shows the lowest bytes of each point, also if the ranking is illegal because it has
 * more. */
static json_t *rankings_of(const struct secret_count *count, uint32_t rankings)
{
    const struct secret_election *election = secret_count_election(count);
    json_t *list = json_array();
    for (uint32_t i = 0; i < rankings; i++) {
        uint8_t ranks[LIMIT_SECRET_RANKED];
        embedding_read(secret_count_messages(count)[election->cells + i], ranks, election->places);
        json_t *ranking = json_array();
        for (uint32_t place = 0; place < election->places; place++) {
            ranking = append(ranking, json_integer(ranks[place]));
        }
        list = append(list, ranking);
    }
    return list;
}

json_t *belenios_result(const struct secret_count *count, const struct secret_result *result)
{
    const struct terms *terms = secret_count_terms(count);
    json_t *questions = json_array();
    for (uint32_t i = 0; i < terms->question_count; i++) {
        const struct terms_question *question = &terms->questions[i];
        struct column counts = ITEMS(result->counts, count_of);
        questions = append(
            questions, terms_is_ranking(question)
                           ? rankings_of(count, result->ranking_count)
                           : range_of(counts, terms_first_cell(terms, i), terms_cells(question)));
    }
    return json_pack("{s:o}", "result", questions);
}
