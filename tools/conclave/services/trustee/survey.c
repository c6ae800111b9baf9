/* See survey.h. */
#include "services/trustee/survey.h"

#include <poll.h>
#include <signal.h>

#include "common/base/clock.h"
#include "common/base/logger.h"
#include "common/codec/writer.h"
#include "proof/audit/value.h"

#define SILENCE_MS   10000u
#define REFUSAL_MS   1000u /* a connection that fails sooner was refused, and did not time out */
#define PROOF_MS     1000u
#define ASK_AGAIN_MS 200
#define ROUTINE_MS   30000u

static void ask_proof(struct survey_question *question)
{
    struct codec_tree answer = {.zone = NULL};
    struct buffer params;
    uint64_t leaves = codec_parse(&answer, buffer_slice(&question->answer)) == CONCLAVE_OK
                          ? value_u64(value_get(&answer.root, "final"), 0)
                          : 0;
    codec_tree_close(&answer);
    buffer_init(&params, LIMIT_FRAME_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "from");
    codec_write_u64(&params, question->leaves);
    codec_write_text(&params, "to");
    codec_write_u64(&params, leaves);
    codec_write_text(&params, "stale");
    codec_write_bool(&params, true);
    codec_map_end(map);
    if (leaves <= question->leaves || params.status != CONCLAVE_OK ||
        conclave_ask(question->client, 0, "record.proof", params.data, params.size, PROOF_MS,
                     &question->proof) != CONCLAVE_OK) {
        question->proof.size = 0;
    }
    buffer_close(&params);
}

static void *ask_node(void *context)
{
    struct survey_question *question = context;
    uint64_t at_ms = monotonic_now_ms();
    uint64_t end_ms = at_ms + SILENCE_MS;
    while (at_ms < end_ms && !atomic_load(&question->cancelled)) {
        struct conclave_bytes answer = {.size = 0};
        enum conclave_code code = conclave_ask(question->client, 0, "record.checkpoint", NULL, 0,
                                               end_ms - at_ms, &answer);
        if (code == CONCLAVE_OK) {
            buffer_append(&question->answer, answer.data, answer.size);
            ask_proof(question);
            break;
        }
        if (code == CONCLAVE_UNREACHABLE && monotonic_now_ms() - at_ms < REFUSAL_MS) {
            break;
        }
        (void)poll(NULL, 0, ASK_AGAIN_MS);
        at_ms = monotonic_now_ms();
    }
    atomic_store(&question->ended, true);
    return NULL;
}

static enum conclave_code add_question(struct survey *survey, const struct home *home,
                                       const char *endpoint, bool is_configured)
{
    struct survey_question *question = &survey->questions[survey->count];
    struct conclave_failure failure;
    sigset_t all;
    sigset_t before;
    *question = (struct survey_question){
        .endpoint = endpoint, .is_configured = is_configured, .leaves = survey->begun_leaves};
    buffer_init(&question->answer, LIMIT_ANSWER_BYTES);
    enum conclave_code code = home_open_client(home, endpoint, &question->client, &failure);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_USAGE ? CONCLAVE_OK : code; /* nobody can reach such an address */
    }
    /* Only the main thread handles signals. */
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &before);
    int error = pthread_create(&question->thread, NULL, ask_node, question);
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (error != 0) {
        conclave_close(question->client);
        return CONCLAVE_NO_MEMORY;
    }
    survey->count++;
    return CONCLAVE_OK;
}

enum conclave_code survey_begin(struct survey *survey, struct follower *follower)
{
    ASSERT(survey != NULL && follower->replay.covered);
    struct trust *trust = &follower->trust;
    if (survey->count > 0 && !survey->is_routine) {
        return CONCLAVE_OK;
    }
    survey_close(survey);
    survey->is_routine = false;
    survey->begun_leaves = follower->replay.leaves;
    survey->begun_set = trust->signers.number;
    survey->routine_ms = monotonic_now_ms() + ROUTINE_MS;
    enum conclave_code code = trust_learn_nodes(trust, &follower->replay);
    for (size_t i = 0; code == CONCLAVE_OK && i < trust->endpoint_count; i++) {
        code = add_question(survey, follower->home, trust->endpoints[i],
                            i < follower->home->endpoint_count);
    }
    if (code != CONCLAVE_OK) {
        survey_close(survey);
    }
    return code;
}

static bool read_hash(const msgpack_object *value, struct merkle_hash *hash)
{
    struct slice bytes = value_bytes(value);
    if (bytes.size == sizeof hash->bytes) {
        memcpy(hash->bytes, bytes.data, bytes.size);
    }
    return bytes.size == sizeof hash->bytes;
}

/* Replaces a head by the earlier one that the node has proven to be part of it, if it has. */
static void shorten(const struct survey_question *question, struct replay_head *head)
{
    struct codec_tree answer = {.zone = NULL};
    struct replay_head earlier = {.leaves = question->leaves};
    bool valid = question->proof.size > 0 &&
                 codec_parse(&answer, slice_of(question->proof.data, question->proof.size)) ==
                     CONCLAVE_OK &&
                 read_hash(value_get(&answer.root, "from_root"), &earlier.root);
    const msgpack_object *hashes = value_get(&answer.root, "hashes");
    struct merkle_proof proof = {.count = value_count(hashes)};
    for (uint32_t i = 0; valid && i < proof.count; i++) {
        valid = i < MERKLE_PROOF_HASHES && read_hash(value_item(hashes, i), &proof.hashes[i]);
    }
    if (valid && merkle_verify_consistency(earlier.leaves, &earlier.root, head->leaves, &head->root,
                                           &proof)) {
        *head = earlier;
    }
    codec_tree_close(&answer);
}

/* Returns whether an answer agrees with the replay, or proves nothing. A larger checkpoint
 * without a proof must wait until the replay has reached it. */
static bool agrees(struct follower *follower, struct survey_question *question)
{
    struct codec_tree answer;
    struct replay_head head = {.leaves = 0};
    enum conclave_code code = codec_parse(&answer, buffer_slice(&question->answer));
    if (code != CONCLAVE_OK) {
        return code != CONCLAVE_NO_MEMORY;
    }
    struct slice note = value_bytes(value_get(&answer.root, "note"));
    enum replay_match match = REPLAY_SAME;
    if (replay_read_note(note, &head) && replay_compare(&follower->replay, &head) != REPLAY_SAME) {
        enum trust_weight weight = trust_weigh(&follower->trust, &answer.root);
        if (weight == TRUST_NOTHING) {
            LOG_WARN("ignoring a checkpoint that " ANCHOR_NOT_FOLLOWED,
                     FIELD_TEXT("node", question->endpoint));
            buffer_clear(&question->answer); /* so that it is reported once */
        } else {
            follower_await(follower, 0, head.leaves);
            shorten(question, &head);
            match = follower_compare(follower, &head, note, weight);
        }
    }
    codec_tree_close(&answer);
    return match == REPLAY_SAME;
}

struct backing {
    size_t in_favour, against, unknown;
    uint64_t next_leaves; /* the smallest checkpoint that the replay has not reached; 0: none */
};

static void count_answer(struct backing *backing, const struct follower *follower,
                         const struct survey_question *question)
{
    struct codec_tree answer;
    struct replay_head head;
    enum conclave_code code = codec_parse(&answer, buffer_slice(&question->answer));
    if (code != CONCLAVE_OK) {
        backing->unknown += code == CONCLAVE_NO_MEMORY;
        return;
    }
    if (replay_read_note(value_bytes(value_get(&answer.root, "note")), &head) &&
        trust_has_say(&follower->trust, &answer.root)) {
        enum replay_match match = replay_compare(&follower->replay, &head);
        backing->in_favour += match == REPLAY_SAME;
        backing->against += match == REPLAY_DIFFERENT;
        backing->unknown += match != REPLAY_SAME && match != REPLAY_DIFFERENT;
        if (head.leaves > follower->replay.leaves &&
            (backing->next_leaves == 0 || head.leaves < backing->next_leaves)) {
            backing->next_leaves = head.leaves;
        }
    }
    codec_tree_close(&answer);
}

/* Returns whether a survey runs, and no configured endpoint still owes its answer. */
static bool has_answers(const struct survey *survey)
{
    bool has = survey->count > 0;
    for (size_t i = 0; i < survey->count && survey->questions[i].is_configured; i++) {
        has = has && atomic_load(&survey->questions[i].ended);
    }
    return has;
}

/* Sets `is_backed` or `is_misled`, unless that needs more answers or a longer replay. Even the true
 * beginning of a log is not backed, because the founder could continue it in another way. */
static void settle_doubt(struct survey *survey, struct follower *follower, bool is_answered)
{
    struct backing backing = {0};
    for (size_t i = 0; i < survey->count && survey->questions[i].is_configured; i++) {
        if (atomic_load(&survey->questions[i].ended)) {
            count_answer(&backing, follower, &survey->questions[i]);
        } else {
            backing.unknown++;
        }
    }
    size_t others = backing.against + backing.unknown;
    bool is_backed = others == 0 || backing.in_favour > others;
    if (is_backed && survey->begun_set != follower->trust.signers.number) {
        survey_close(survey); /* the answers are older than these signers, so ask again */
    } else if (is_backed) {
        follower->trust.is_backed = true;
        follower->awaited_leaves = 0; /* an outvoted endpoint may have invented its size */
    } else if (backing.against >= backing.in_favour + backing.unknown) {
        follower->is_misled = true;
    } else if (is_answered) { /* an invented size would drive the trustee from honest nodes */
        follower_await(follower, 0, backing.next_leaves);
    }
}

static void settle_answers(struct survey *survey, struct follower *follower)
{
    bool agreed = survey->count > 0;
    for (size_t i = 0; i < survey->count; i++) {
        struct survey_question *question = &survey->questions[i];
        if (!atomic_load(&question->ended) || question->answer.status == CONCLAVE_NO_MEMORY ||
            (question->answer.size > 0 && !agrees(follower, question))) {
            agreed = false;
        }
    }
    if (agreed) {
        survey->agreed_leaves = survey->begun_leaves;
        survey_close(survey);
    }
    if (agreed && survey->begun_set == follower->trust.signers.number) {
        trust_keep(&follower->trust);
    }
}

void survey_settle(struct survey *survey, struct follower *follower)
{
    ASSERT(survey != NULL && follower->replay.covered);
    bool is_answered = has_answers(survey);
    if (is_answered) {
        follower->trust.is_backed = false; /* each survey must back the log again */
    }
    if (survey->count > 0 && trust_is_in_doubt(&follower->trust)) {
        settle_doubt(survey, follower, is_answered);
    }
    /* This discards answers, so settle_doubt must have counted them all. */
    if (!trust_rests_on_lone_founder(&follower->trust) ||
        (is_answered && follower->trust.is_backed)) {
        settle_answers(survey, follower);
    }
    bool has_new_signers = survey->begun_set != follower->trust.signers.number;
    if (survey->count == 0 && (has_new_signers || monotonic_now_ms() >= survey->routine_ms)) {
        enum conclave_code code = survey_begin(survey, follower);
        survey->is_routine = true;
        if (code != CONCLAVE_OK) {
            LOG_WARN("the nodes cannot be asked", FIELD_TEXT("why", conclave_code_text(code)));
        }
    }
}

bool survey_is_overdue(const struct survey *survey, const struct follower *follower)
{
    return survey->count > 0 && trust_rests_on_lone_founder(&follower->trust) &&
           !(follower->trust.is_backed && follower->replay.covered) &&
           monotonic_now_ms() >= survey->routine_ms;
}

void survey_close(struct survey *survey)
{
    for (size_t i = 0; i < survey->count; i++) {
        atomic_store(&survey->questions[i].cancelled, true);
        conclave_interrupt(survey->questions[i].client);
    }
    for (size_t i = 0; i < survey->count; i++) {
        (void)pthread_join(survey->questions[i].thread, NULL);
        conclave_close(survey->questions[i].client);
        buffer_close(&survey->questions[i].answer);
    }
    survey->count = 0;
}
