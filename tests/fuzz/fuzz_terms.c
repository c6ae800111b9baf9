/* Fuzzes the MessagePack of src/common/hidden: terms, results, the answers of a secret ballot, and
 * the contents of a sealed one. Terms and results have exactly one packed form. Answers that are
 * accepted give cells that a ballot can prove, and a ranking that is legal.
 *
 * fuzz: -max_len=1500
 */
#include <sodium.h>

#include "common/hidden/sealed_ballot.h"
#include "common/hidden/secret_choices.h"
#include "common/hidden/secret_election.h"
#include "common/hidden/secret_result.h"
#include "fuzz/mutate.h"
#include "support/keyholders.h"
#include "unit/support/machine_json.h"

#define BALLOTS 4u

static struct terms asked;
static struct secret_election election;
static struct sealed_box_key key;
static struct buffer written;

void fuzz_open(void)
{
    static struct keyholders holders;
    ASSERT(sodium_init() >= 0);
    keyholders_meet(&holders, 3, 2, PEDERSEN_DONE);
    keyholders_terms(&holders, &asked);
    keyholders_ask(&asked, "y", (struct terms_question){.method = TERMS_YESNO});
    keyholders_ask(
        &asked, "r",
        (struct terms_question){.method = TERMS_RANKED, .option_count = 2, .has_none = true});
    keyholders_ask(&asked, "a",
                   (struct terms_question){.method = TERMS_APPROVAL, .option_count = 2, .most = 1});
    keyholders_ask(
        &asked, "s",
        (struct terms_question){.method = TERMS_SCORE, .option_count = 2, .min = 1, .max = 3});
    secret_election_init(&election, &asked);
    struct scalar secret = pedersen_combine(3, holders.shares);
    bool derived = sealed_box_key_of(&key, &secret);
    ASSERT(derived);
    buffer_init(&written, LIMIT_COMMAND_BYTES);
}

static void run_terms(struct slice input)
{
    static struct terms terms;
    if (terms_read(&terms, input) != CONCLAVE_OK) {
        return;
    }
    terms_write(&written, &terms);
    ASSERT(slice_equal(buffer_slice(&written), input));
    ASSERT(terms_need(&terms) >= 2 && terms_need(&terms) <= terms.seat_count);
    if (terms.secret) {
        struct secret_election derived;
        secret_election_init(&derived, &terms);
        ASSERT(derived.cells <= LIMIT_SECRET_CELLS && derived.places <= LIMIT_SECRET_RANKED);
        ASSERT(derived.ballot_bytes > 0 && derived.ballot_bytes < LIMIT_BALLOT_BYTES);
    }
}

static void run_result(struct slice input)
{
    static struct secret_result result;
    if (secret_result_read(&result, &asked, BALLOTS, input) != CONCLAVE_OK) {
        return;
    }
    secret_result_write(&written, &asked, &result);
    ASSERT(slice_equal(buffer_slice(&written), input));
    ASSERT(result.valid <= BALLOTS && result.decrypted == (result.valid >= asked.least));
    for (uint32_t i = 0; i < result.ranking_count; i++) {
        ASSERT(secret_ranking_kind(terms_ranking(&asked), result.rankings[i]) !=
                   SECRET_RANKING_LEGAL ||
               memchr(result.rankings[i].data, 1, election.places) != NULL);
    }
    if (result.decrypted) {
        struct secret_totals totals;
        secret_result_totals(&result, &asked, 0, &totals);
        ASSERT(totals.values[0] + totals.values[1] + totals.abstained == result.valid);
        secret_result_totals(&result, &asked, 3, &totals);
        ASSERT(totals.values[1] >= totals.answered && totals.values[1] / 3 <= totals.answered);
    }
}

static void check_cells(const struct secret_question *question, const uint8_t *cells)
{
    uint32_t sum = 0;
    for (uint32_t i = 0; i < question->width; i++) {
        ASSERT(cells[i] <= 1);
        sum += cells[i];
    }
    ASSERT(cells[0] == 1 ? sum == 1 : sum >= question->min && sum <= question->max);
}

static void run_answers(struct slice input)
{
    struct codec_tree tree;
    struct codec_error error;
    struct secret_choices choices;
    if (codec_parse(&tree, input) != CONCLAVE_OK) {
        return;
    }
    if (secret_choices_read(&choices, &asked, &tree.root, &error) == CONCLAVE_OK) {
        ASSERT(
            secret_ranking_kind(terms_ranking(&asked), slice_of(choices.ranks, election.places)) !=
            SECRET_RANKING_ILLEGAL);
        for (uint32_t i = 0; i < asked.question_count; i++) {
            if (!election.questions[i].ranked) {
                check_cells(&election.questions[i], choices.cells + terms_first_cell(&asked, i));
            }
        }
    }
    codec_tree_close(&tree);
}

/* Seals the input as a voter could: with the right padding, or only with zeros. Also tries the
 * input as a box. */
static void run_sealed(struct slice input, bool padded)
{
    static uint8_t plain[2 * SEALED_BALLOT_BLOCK_BYTES], box[sizeof plain + SEALED_BOX_EXTRA_BYTES];
    const struct sealed_ballot_owner owner = {asked.poll, slice_of_text("ada"), 1};
    struct sealed_ballot ballot;
    ASSERT(sealed_ballot_open(&ballot, input, &key, &owner) == CONCLAVE_BAD_VALUE);
    if (input.size == 0 || input.size >= sizeof plain) {
        return;
    }
    size_t size = (input.size / SEALED_BALLOT_BLOCK_BYTES + 1) * SEALED_BALLOT_BLOCK_BYTES;
    memset(plain, 0, sizeof plain);
    memcpy(plain, input.data, input.size);
    plain[input.size] = padded ? 0x80 : 0;
    int failed = crypto_box_seal(box, plain, size, key.public_key);
    ASSERT(failed == 0);
    if (sealed_ballot_open(&ballot, slice_of(box, size + SEALED_BOX_EXTRA_BYTES), &key, &owner) ==
        CONCLAVE_OK) {
        ASSERT(ballot.answers != NULL && memmem(input.data, input.size, "ada", 3) != NULL);
        ASSERT(ballot.by == NULL || ballot.by->type != MSGPACK_OBJECT_NIL);
        sealed_ballot_close(&ballot);
    }
}

/* Input: a byte that selects the format, then MessagePack. */
void fuzz_run(struct slice input)
{
    unsigned format = fuzz_take(&input) % 6;
    buffer_clear(&written);
    if (format < 2) {
        run_terms(input);
    } else if (format == 2) {
        run_result(input);
    } else if (format == 3) {
        run_answers(input);
    } else {
        run_sealed(input, format == 4);
    }
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed)
{
    static const char *const words[] = {"sealed", "secret", "yesno", "approval", "score",
                                        "ranked", "stv",    "none",  "abstain",  "yes",
                                        "no",     "why",    "veto",  "review",   NULL};
    return mutate_behind(1, data, size, size_max, seed, words);
}

static void seed_json(const char *name, const char *first, const char *text)
{
    struct buffer seed;
    buffer_init(&seed, LIMIT_COMMAND_BYTES);
    json_t *value = machine_json("%s", text);
    machine_pack(&seed, value);
    json_decref(value);
    fuzz_seed_buffer(name, first, &seed);
    buffer_close(&seed);
}

#define HASH "'hex:0000000000000000000000000000000000000000000000000000000000000000'"

void fuzz_seeds(void)
{
    struct buffer seed;
    buffer_init(&seed, TERMS_BYTES_MAX);
    static struct terms sealed;
    sealed = asked;
    sealed.secret = false;
    sealed.least = sealed.question_count = 0;
    terms_write(&seed, &sealed);
    fuzz_seed_buffer("sealed-terms", "0", &seed);
    terms_write(&seed, &asked);
    fuzz_seed_buffer("secret-terms", "1", &seed);
    buffer_close(&seed);
    seed_json("result", "2",
              "[" HASH
              ",'hex:02',[[1,2,0],[0,2,1],[1,2,1,0,1]],['hex:010203','hex:','hex:000000']]");
    seed_json("too-few", "2", "[" HASH ",'hex:03',null,[]]");
    seed_json("answers", "3",
              "[{'q':'y','a':'no'},{'q':'r','a':[['a','b'],'none']},{'q':'a','a':['b']},{'q':'s','"
              "a':{'a':1,'b':3}}]");
    seed_json("sealed", "4", "[1,'budget','ada',1,[{'q':'y','a':'yes','why':'So'}],{'model':'m'}]");
    seed_json("unpadded", "5", "[1,'budget','ada',1,[],null]");
}
