/* Withheld texts: random commands, and an independent implementation of
 * docs/guides/TAKING_DOWN.md for the texts of comments. */
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>

#include "common/codec/writer.h"
#include "sim/sim_policy.h"
#include "sim/sim_query.h"
#include "sim/sim_subjects.h"
#include "sim/sim_unpack.h"

static const char *const texts[] = {SIM_FIRST_TEXT, SIM_LATER_TEXT};

static void hash(const char *text, uint8_t digest[crypto_hash_sha256_BYTES])
{
    (void)crypto_hash_sha256(digest, (const uint8_t *)text, strlen(text));
}

const char *sim_text_command(struct sim *sim, struct buffer *body)
{
    uint8_t digest[crypto_hash_sha256_BYTES];
    buffer_clear(body);
    if (sim_draw(sim, 3) == 0) {
        codec_write_map(body, 1);
        codec_write_text(body, "withholding");
        codec_write_u64(body, 1 + sim_draw(sim, sim->subjects->withholding_count + 1));
        return "text.restore";
    }
    bool limited = sim_draw(sim, 2) == 0;
    hash(texts[sim_draw(sim, 3) == 0], digest);
    codec_write_map(body, limited ? 3 : 2);
    codec_write_text(body, "digests");
    codec_write_bytes(body, slice_of(digest, sizeof digest));
    codec_write_text(body, "ground");
    codec_write_text(body, "abusive");
    if (limited) {
        codec_write_text(body, "of");
        codec_write_text(body, sim->model->members[sim_draw(sim, sim->model->member_count)].id);
    }
    return "text.withhold";
}

static const char *withhold(struct sim *sim, const msgpack_object *body)
{
    struct sim_subjects *subjects = sim->subjects;
    uint8_t first[crypto_hash_sha256_BYTES];
    hash(SIM_FIRST_TEXT, first);
    subjects->withholdings = sim_reserve(subjects->withholdings, &subjects->withholding_capacity,
                                         sizeof *subjects->withholdings,
                                         subjects->withholding_count);
    struct sim_withholding *withholding = &subjects->withholdings[subjects->withholding_count++];
    *withholding = (struct sim_withholding){
        .from = sim->model->index,
        .until = UINT64_MAX,
        .is_first_text =
            slice_equal(unpack_bytes(unpack_get(body, "digests")), slice_of(first, sizeof first))};
    if (unpack_get(body, "of") != NULL) {
        sim_model_name(withholding->of, unpack_get(body, "of"));
    }
    sim_count(sim, SIM_text_withheld);
    return "ok";
}

const char *sim_text_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                            const msgpack_object *body)
{
    struct sim_subjects *subjects = sim->subjects;
    if (!sim_subjects_is_chair(sim, author)) {
        sim_count(sim, SIM_not_chair);
        return "not_chair";
    }
    if (unpack_is(kind, "text.withhold")) {
        return withhold(sim, body);
    }
    uint64_t number = unpack_u64(unpack_get(body, "withholding"), 0);
    if (number > subjects->withholding_count ||
        subjects->withholdings[number - 1].until != UINT64_MAX) {
        return "bad_value";
    }
    subjects->withholdings[number - 1].until = sim->model->index;
    return "ok";
}

/* Returns whether a comment's `body` is right after the entry `index`. */
static bool is_right(struct sim *sim, const msgpack_object *comment, uint64_t index)
{
    const struct sim_subjects *subjects = sim->subjects;
    const msgpack_object *body = unpack_get(comment, "body");
    bool is_first_text = unpack_u64(unpack_get(comment, "version"), 0) == 1;
    bool withheld = false;
    for (size_t i = 0; i < subjects->withholding_count; i++) {
        const struct sim_withholding *one = &subjects->withholdings[i];
        char mark[2 * SIM_NAME];
        if (one->is_first_text != is_first_text || index < one->from || index >= one->until ||
            (one->of[0] != '\0' && !unpack_is(unpack_get(comment, "author"), one->of))) {
            continue;
        }
        withheld = true;
        (void)snprintf(mark, sizeof mark, "[withheld #%zu]", i + 1);
        if (unpack_is(body, mark)) {
            sim_count(sim, SIM_withheld_checked);
            return true;
        }
    }
    return !withheld && unpack_is(body, texts[!is_first_text]);
}

void sim_text_compare(struct sim *sim, unsigned node, const struct sim_subject *subject)
{
    const char *const pairs[1][2] = {{"on", subject->on}};
    struct buffer reply;
    msgpack_unpacked unpacked;
    buffer_init(&reply, LIMIT_ANSWER_BYTES);
    msgpack_unpacked_init(&unpacked);
    /* The texts are in the log, which may be damaged or archived. */
    if (sim->subjects->withholding_count > 0 &&
        sim_query_ask(sim, node, "comment.list", pairs, 1, &reply) == CONCLAVE_OK) {
        uint64_t index = sim_query_applied(sim, node);
        ASSERT(msgpack_unpack_next(&unpacked, (const char *)reply.data, reply.size, NULL) ==
               MSGPACK_UNPACK_SUCCESS);
        const msgpack_object_array items = unpack_get(&unpacked.data, "items")->via.array;
        for (uint32_t i = 0; i < items.size; i++) {
            if (unpack_get(&items.ptr[i], "body")->type != MSGPACK_OBJECT_NIL &&
                !is_right(sim, &items.ptr[i], index)) {
                sim_break(sim, "I9: node %u at %" PRIu64 " shows a wrong text in a comment on %s",
                          node, index, subject->on);
            }
        }
    }
    msgpack_unpacked_destroy(&unpacked);
    buffer_close(&reply);
}
