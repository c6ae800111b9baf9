/* Writes tracks, as maps for clients and as records of the state. */
#include "governance/state/query.h"
#include "governance/track/track.h"

/* --- Maps --- */

static void write_review(struct buffer *buffer, const struct track_step *step)
{
    pair_string(buffer, "by", step->by);
    pair_u64(buffer, "approvals", step->approvals);
    pair_u64(buffer, "objections", step->objections);
    pair_u64(buffer, "within", step->within_ms);
    pair_text(buffer, "late", step_late_name(step->late));
    pair_bool(buffer, "keep_reviews", step->keep_reviews);
}

static void write_vote(struct buffer *buffer, const struct track_step *step)
{
    pair_string(buffer, "policy", step->policy);
    codec_write_text(buffer, "policies");
    codec_write_map(buffer, step->policy_count);
    for (uint32_t i = 0; i < step->policy_count; i++) {
        codec_write_string(buffer, step->policies[i].category);
        codec_write_string(buffer, step->policies[i].policy);
    }
    pair_u64(buffer, "open_for", step->within_ms);
    if (step->classes.count > 0) {
        codec_write_text(buffer, "classes");
        labels_write(buffer, &step->classes);
    }
    if (step->delegation_steps > 0) {
        codec_write_text(buffer, "delegation");
        codec_write_map(buffer, 2);
        pair_u64(buffer, "steps", step->delegation_steps);
        pair_bool(buffer, "quorum", step->delegation_quorum);
    }
}

static void write_step(struct buffer *buffer, const struct track_step *step)
{
    static const uint32_t pairs[] = {
        [STEP_REVIEW] = 8, [STEP_DISCUSSION] = 5, [STEP_VOTE] = 5, [STEP_WORK] = 4};
    uint32_t optional = (step->classes.count > 0 ? 1u : 0u) + (step->report_ms > 0 ? 1u : 0u) +
                        (step->delegation_steps > 0 ? 1u : 0u);
    codec_write_map(buffer, pairs[step->kind] + optional);
    pair_string(buffer, "name", step->name);
    pair_text(buffer, "kind", step_kind_name(step->kind));
    switch (step->kind) {
    case STEP_REVIEW:
        write_review(buffer, step);
        break;
    case STEP_DISCUSSION:
        pair_u64(buffer, "at_least", step->at_least_ms);
        pair_u64(buffer, "at_most", step->within_ms);
        pair_text(buffer, "late", step_late_name(step->late));
        break;
    case STEP_VOTE:
        write_vote(buffer, step);
        break;
    case STEP_WORK:
        pair_u64(buffer, "within", step->within_ms);
        if (step->report_ms > 0) {
            pair_u64(buffer, "report_every", step->report_ms);
        }
        pair_text(buffer, "late", step_late_name(step->late));
        break;
    case STEP_ENACT:
        break;
    }
}

void track_write(struct buffer *buffer, const struct track *track)
{
    codec_write_map(buffer, 5);
    pair_string(buffer, "title", track->title);
    pair_string(buffer, "for", track->purpose);
    pair_bool(buffer, "admits", track->admits);
    codec_write_text(buffer, "categories");
    codec_write_array(buffer, track->category_count);
    for (uint32_t i = 0; i < track->category_count; i++) {
        codec_write_string(buffer, track->categories[i]);
    }
    codec_write_text(buffer, "steps");
    codec_write_array(buffer, track->step_count);
    for (uint32_t i = 0; i < track->step_count; i++) {
        write_step(buffer, &track->steps[i]);
    }
}

/* --- Records. The fields that a kind of step does not have are stored as zeros. --- */

static void encode_step(struct buffer *buffer, const struct track_step *step)
{
    encode_slice(buffer, step->name);
    encode_u8(buffer, (uint8_t)step->kind);
    encode_u64(buffer, step->within_ms);
    encode_u8(buffer, (uint8_t)step->late);
    encode_slice(buffer, step->by);
    encode_u32(buffer, step->approvals);
    encode_u32(buffer, step->objections);
    encode_u8(buffer, step->keep_reviews ? 1 : 0);
    encode_u64(buffer, step->at_least_ms);
    encode_u64(buffer, step->report_ms);
    encode_slice(buffer, step->policy);
    encode_u8(buffer, (uint8_t)step->policy_count);
    for (uint32_t i = 0; i < step->policy_count; i++) {
        encode_slice(buffer, step->policies[i].category);
        encode_slice(buffer, step->policies[i].policy);
    }
    labels_encode(buffer, &step->classes);
    encode_u8(buffer, (uint8_t)step->delegation_steps);
    encode_u8(buffer, step->delegation_quorum ? 1 : 0);
}

static void decode_step(struct decoder *decoder, struct track_step *step)
{
    step->name = decode_slice(decoder);
    step->kind = decode_u8(decoder);
    step->within_ms = decode_u64(decoder);
    step->late = decode_u8(decoder);
    step->by = decode_slice(decoder);
    step->approvals = decode_u32(decoder);
    step->objections = decode_u32(decoder);
    step->keep_reviews = decode_u8(decoder) != 0;
    step->at_least_ms = decode_u64(decoder);
    step->report_ms = decode_u64(decoder);
    step->policy = decode_slice(decoder);
    step->policy_count = decode_u8(decoder);
    if (step->kind < STEP_REVIEW || step->kind > STEP_WORK || step->late < LATE_REMIND ||
        step->late > LATE_NEXT || step->policy_count > LIMIT_STEP_POLICIES) {
        step->policy_count = 0;
        decoder->failed = true;
    }
    for (uint32_t i = 0; i < step->policy_count; i++) {
        step->policies[i].category = decode_slice(decoder);
        step->policies[i].policy = decode_slice(decoder);
    }
    labels_decode(decoder, &step->classes);
    step->delegation_steps = decode_u8(decoder);
    step->delegation_quorum = decode_u8(decoder) != 0;
}

void track_encode(struct buffer *buffer, const struct track *track)
{
    ASSERT(track->category_count <= LIMIT_TRACK_CATEGORIES && track->step_count <= LIMIT_STEPS);
    encode_slice(buffer, track->title);
    encode_slice(buffer, track->purpose);
    encode_u8(buffer, track->admits ? 1 : 0);
    encode_u8(buffer, (uint8_t)track->category_count);
    for (uint32_t i = 0; i < track->category_count; i++) {
        encode_slice(buffer, track->categories[i]);
    }
    encode_u8(buffer, (uint8_t)track->step_count);
    for (uint32_t i = 0; i < track->step_count; i++) {
        encode_step(buffer, &track->steps[i]);
    }
}

void track_decode(struct decoder *decoder, struct track *track)
{
    *track = (struct track){0};
    track->title = decode_slice(decoder);
    track->purpose = decode_slice(decoder);
    track->admits = decode_u8(decoder) != 0;
    uint32_t category_count = decode_u8(decoder);
    if (category_count > LIMIT_TRACK_CATEGORIES) {
        decoder->failed = true;
        return;
    }
    for (; track->category_count < category_count; track->category_count++) {
        track->categories[track->category_count] = decode_slice(decoder);
    }
    uint32_t step_count = decode_u8(decoder);
    if (step_count > LIMIT_STEPS) {
        decoder->failed = true;
        return;
    }
    for (; track->step_count < step_count; track->step_count++) {
        decode_step(decoder, &track->steps[track->step_count]);
    }
}
