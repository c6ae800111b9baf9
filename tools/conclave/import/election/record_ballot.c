/* Writes and signs the commands for the members and ballots of an imported election. */
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>

#include "client/library/ballot_body.h"
#include "common/codec/writer.h"
#include "import/election/record.h"

/* Writes the id of the member who casts the i-th different ballot. */
static void member_id(const struct recording *recording, size_t i, char id[LIMIT_ID_BYTES + 1])
{
    snprintf(id, LIMIT_ID_BYTES + 1, "%s.%u", recording->id, (unsigned)i + 1);
}

/* Derives the key of a member from the user's key. */
static void derive_key(const struct recording *recording, size_t i, const struct auth_key *own,
                       struct auth_key *key)
{
    uint8_t text[sizeof own->secret_key + LIMIT_ID_BYTES + 32] = "conclave election v1\n";
    uint8_t seed[AUTH_SHA256_BYTES];
    char id[LIMIT_ID_BYTES + 1];
    member_id(recording, i, id);
    size_t size = strlen((const char *)text);
    memcpy(text + size, own->secret_key, sizeof own->secret_key);
    size += sizeof own->secret_key;
    memcpy(text + size, id, strlen(id));
    auth_sha256(slice_of(text, size + strlen(id)), seed);
    auth_key_from_seed(key, seed);
    sodium_memzero(text, sizeof text);
    sodium_memzero(seed, sizeof seed);
}

/* Writes the options at a rank of the ballot as an array, or a single one as a string. */
static void write_rank(const struct recording *recording, const struct contest_answer *answer,
                       uint16_t rank, struct buffer *out)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i <= LIMIT_OPTIONS; i++) {
        count += answer->values[i] == rank;
    }
    if (count > 1) {
        codec_write_array(out, count);
    }
    for (uint32_t i = 0; i <= LIMIT_OPTIONS; i++) {
        if (answer->values[i] == rank) {
            codec_write_text(out, recording->recount->options[i].id);
        }
    }
}

/* Writes the answer of a ballot: see docs/reference/PROTOCOL.md, `ballot.cast`. */
static void write_answer(const struct recording *recording, const struct bag_item *paper,
                         struct buffer *out)
{
    struct contest_answer answer;
    uint16_t ranks = 0;
    uint32_t ranked = 0;
    recount_answer(recording->recount, paper, &answer);
    for (uint32_t i = 0; i <= LIMIT_OPTIONS; i++) {
        ranks = answer.values[i] > ranks ? answer.values[i] : ranks;
        ranked += answer.values[i] != 0;
    }
    if (recount_abstains(recording->recount, paper)) {
        codec_write_text(out, "abstain");
    } else if (recording->recount->rules.rule.method == TALLY_APPROVAL) {
        codec_write_array(out, ranked);
        for (uint32_t i = 0; i <= LIMIT_OPTIONS; i++) {
            if (answer.values[i] != 0) {
                codec_write_text(out, recording->recount->options[i].id);
            }
        }
    } else {
        codec_write_array(out, ranks);
        for (uint16_t rank = 1; rank <= ranks; rank++) {
            write_rank(recording, &answer, rank, out);
        }
    }
}

void record_write_member(const void *context, size_t i, struct body *body)
{
    const struct recording *recording = context;
    const struct bag_item *paper = bag_at(&recording->recount->papers, i);
    struct auth_key key;
    char id[LIMIT_ID_BYTES + 1];
    struct scope scope = {0};
    member_id(recording, i, id);
    derive_key(recording, i, &recording->cli->key, &key);
    const char *name = scope_format(&scope, "%" PRIu64 " equal ballot%s", paper->weight,
                                    paper->weight == 1 ? "" : "s");
    body_text(body, "id", id);
    body_text(body, "name", name);
    body_bytes(body, "key", slice_of(key.public_key, sizeof key.public_key));
    body_text(body, "status", "historic");
    body_u64(body, "weight", paper->weight);
    body_key(body, "classes");
    codec_write_array(&body->pairs, 1);
    codec_write_text(&body->pairs, recording->id);
    body->pairs.status = scope.failed ? CONCLAVE_NO_MEMORY : body->pairs.status;
    scope_clear(&scope);
    auth_key_wipe(&key);
}

struct recorded_ballot {
    const struct recording *recording;
    const struct bag_item *paper;
};

static enum conclave_code fill_answer(void *context, size_t index,
                                      struct ballot_body_answer *answer)
{
    const struct recorded_ballot *ballot = context;
    ASSERT(index == 0);
    answer->question = RECORD_QUESTION;
    write_answer(ballot->recording, ballot->paper, &answer->choice);
    return CONCLAVE_OK;
}

void record_write_ballot(const void *context, size_t i, struct body *body)
{
    const struct recording *recording = context;
    struct recorded_ballot recorded = {recording, bag_at(&recording->recount->papers, i)};
    uint8_t sha256[AUTH_SHA256_BYTES];
    auth_sha256(recorded.paper->source, sha256);
    const struct ballot_body_imported imported = {recording->file, sha256, recorded.paper->source,
                                                  NULL};
    const struct ballot_body ballot = {.poll = recording->id,
                                       .answer_count = 1,
                                       .fill_answer = fill_answer,
                                       .context = &recorded,
                                       .imported = &imported};
    body->count += ballot_body_write_fields(&ballot, &body->pairs);
}

void record_sign_ballot(const void *context, size_t i, char author[LIMIT_ID_BYTES + 1],
                        struct auth_key *key)
{
    const struct recording *recording = context;
    struct auth_key own = *key;
    member_id(recording, i, author);
    derive_key(recording, i, &own, key);
    auth_key_wipe(&own);
}
