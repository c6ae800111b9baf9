/* See secret_ballot.h, and "Encrypted answers" and "Proofs of possibly-blank votes" in Belenios'
 * specification. */
#include "common/hidden/secret_ballot.h"

#include "common/hidden/embedding.h"

#define OVERALL_LABEL "bproof1|"
#define BLANK_LABEL   "bproof0|"

/* What ties every proof to its election and its member. */
struct voter {
    const struct secret_election *election;
    struct point credential;
};

static struct voter voter_of(const struct secret_election *election, struct slice member)
{
    return (struct voter){election, curve_base(secret_election_credential(election, member))};
}

static struct transcript statement(const char *label, const struct voter *voter)
{
    struct transcript text = transcript_begin(label);
    transcript_text(&text, voter->election->fingerprint);
    transcript_text(&text, "|");
    transcript_point(&text, voter->credential, "|");
    return text;
}

static struct transcript cells_statement(const char *label, const struct voter *voter,
                                         const struct secret_cell *cells, uint32_t count)
{
    struct transcript text = statement(label, voter);
    for (uint32_t i = 0; i < count; i++) {
        transcript_ciphertext(&text, cells[i].ciphertext, i + 1 < count ? "," : "|");
    }
    return text;
}

static struct transcript ranking_statement(const struct voter *voter, struct ciphertext ciphertext)
{
    struct transcript text = statement("raweg|", voter);
    transcript_point(&text, voter->election->key, ",");
    transcript_ciphertext(&text, ciphertext, "|");
    return text;
}

/* --- Making a ballot --- */

static struct knowledge_opening opening_less(struct knowledge_opening opening, uint32_t amount)
{
    return (struct knowledge_opening){opening.randomness, opening.contents - (int32_t)amount};
}

static struct knowledge_opening make_cell(struct secret_cell *cell, const struct voter *voter,
                                          uint8_t value)
{
    struct point key = voter->election->key;
    struct knowledge_opening opening = {scalar_random(), value};
    struct point alpha = curve_base(opening.randomness);
    /* value G is calculated as a difference, because a multiplication by 0 would be faster. */
    struct point message =
        curve_subtract(curve_base(scalar_add(opening.randomness, scalar_of(value))), alpha);
    cell->ciphertext =
        (struct ciphertext){alpha, curve_add(curve_multiply(opening.randomness, key), message)};
    const struct knowledge_opening branches[] = {opening, opening_less(opening, 1)};
    knowledge_prove_zero(cells_statement("prove|", voter, cell, 1), key, branches, 2, cell->is_bit);
    return opening;
}

static void make_cells(struct secret_cell *cells, const struct voter *voter,
                       const struct secret_question *question, const uint8_t *values)
{
    struct knowledge_opening abstain = make_cell(&cells[0], voter, values[0]);
    struct knowledge_opening sum = {scalar_of(0), 0};
    for (uint32_t i = 1; i < question->width; i++) {
        struct knowledge_opening opening = make_cell(&cells[i], voter, values[i]);
        sum.randomness = scalar_add(sum.randomness, opening.randomness);
        sum.contents += opening.contents;
    }
    struct point key = voter->election->key;
    struct knowledge *overall = (struct knowledge *)(cells + question->width);
    uint32_t count = secret_overall_proofs(question);
    struct knowledge_opening branches[LIMIT_SECRET_CELLS + 1] = {opening_less(abstain, 1)};
    for (uint32_t i = 1; i < count; i++) {
        branches[i] = opening_less(sum, question->min + i - 1);
    }
    knowledge_prove_zero(cells_statement(OVERALL_LABEL, voter, cells, question->width), key,
                         branches, count, overall);
    const struct knowledge_opening blank[] = {abstain, sum};
    knowledge_prove_zero(cells_statement(BLANK_LABEL, voter, cells, question->width), key, blank,
                         SECRET_BLANK_PROOFS, overall + count);
}

static void make_ranking(struct secret_ranking *ranking, const struct voter *voter,
                         const uint8_t *ranks)
{
    struct scalar randomness = scalar_random();
    ranking->ciphertext.alpha = curve_base(randomness);
    ranking->ciphertext.beta = curve_add(curve_multiply(randomness, voter->election->key),
                                         embedding_make(ranks, voter->election->places));
    ranking->knows_randomness =
        knowledge_prove(ranking_statement(voter, ranking->ciphertext), randomness);
}

static CURVE_OWN_FRAME void make(uint8_t *ballot, const struct voter *voter,
                                 const struct secret_choices *choices)
{
    const uint8_t *values = choices->cells;
    for (uint32_t i = 0; i < voter->election->question_count; i++) {
        const struct secret_question *question = &voter->election->questions[i];
        void *answer = ballot + question->offset;
        if (question->ranked) {
            make_ranking(answer, voter, choices->ranks);
        } else {
            make_cells(answer, voter, question, values);
            values += question->width;
        }
    }
}

void secret_ballot_make(uint8_t *ballot, const struct secret_election *election,
                        struct slice member, const struct secret_choices *choices)
{
    struct voter voter = voter_of(election, member);
    make(ballot, &voter, choices);
    curve_wipe_stack();
}

/* --- Checking a ballot --- */

static struct ciphertext ciphertext_less(struct ciphertext ciphertext, struct point amount)
{
    return (struct ciphertext){ciphertext.alpha, curve_subtract(ciphertext.beta, amount)};
}

static bool cells_valid(const struct secret_cell *cells, const struct voter *voter,
                        const struct secret_question *question)
{
    struct point key = voter->election->key;
    struct ciphertext sum = {CURVE_IDENTITY, CURVE_IDENTITY};
    for (uint32_t i = 0; i < question->width; i++) {
        if (!knowledge_check_bit(cells_statement("prove|", voter, &cells[i], 1), key,
                                 cells[i].ciphertext, cells[i].is_bit)) {
            return false;
        }
        if (i > 0) {
            sum = curve_add_ciphertexts(sum, cells[i].ciphertext);
        }
    }
    const struct knowledge *overall = (const struct knowledge *)(cells + question->width);
    uint32_t count = secret_overall_proofs(question);
    struct ciphertext branches[LIMIT_SECRET_CELLS + 1] = {
        ciphertext_less(cells[0].ciphertext, CURVE_BASE),
        ciphertext_less(sum, curve_base(scalar_of((int32_t)question->min)))};
    for (uint32_t i = 2; i < count; i++) {
        branches[i] = ciphertext_less(branches[i - 1], CURVE_BASE);
    }
    const struct ciphertext blank[] = {cells[0].ciphertext, sum};
    return knowledge_check_zero(cells_statement(OVERALL_LABEL, voter, cells, question->width), key,
                                branches, count, overall) &&
           knowledge_check_zero(cells_statement(BLANK_LABEL, voter, cells, question->width), key,
                                blank, SECRET_BLANK_PROOFS, overall + count);
}

static bool ranking_valid(const struct secret_ranking *ranking, const struct voter *voter)
{
    return curve_is_point(ranking->ciphertext.beta) &&
           knowledge_check(ranking_statement(voter, ranking->ciphertext), ranking->ciphertext.alpha,
                           ranking->knows_randomness);
}

bool secret_ballot_proves(struct slice ballot, const struct secret_election *election,
                          struct point credential)
{
    const struct voter voter = {election, credential};
    bool valid = ballot.size == election->ballot_bytes;
    for (uint32_t i = 0; valid && i < election->question_count; i++) {
        const struct secret_question *question = &election->questions[i];
        const void *answer = ballot.data + question->offset;
        valid = question->ranked ? ranking_valid(answer, &voter)
                                 : cells_valid(answer, &voter, question);
    }
    return valid;
}

bool secret_ballot_valid(struct slice ballot, const struct secret_election *election,
                         struct slice member)
{
    return secret_ballot_proves(ballot, election, voter_of(election, member).credential);
}
