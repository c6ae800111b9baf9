/* The pairs of meeting.sitting about presiding. See query_meeting_steps.h. */
#include "governance/query/proposal/query_meeting_steps.h"
#include "governance/run/attached_index.h"

#define RECORDED_SHOWN 100u

static enum conclave_code write_members(const struct query *query, const char *name,
                                        const uint32_t *numbers, uint32_t count)
{
    codec_write_text(query->answer, name);
    codec_write_array(query->answer, count);
    for (uint32_t i = 0; i < count; i++) {
        struct member member;
        TRY(member_load(query->transaction, numbers[i], &member));
        codec_write_string(query->answer, member.id);
    }
    return CONCLAVE_OK;
}

static enum conclave_code write_item(const struct query *query, uint32_t number,
                                     struct workflow_view *view)
{
    TRY(workflow_view_load(query->transaction, number, view));
    pair_string(query->answer, "proposal", view->proposal.id);
    pair_string(query->answer, "title", view->proposal.title);
    return CONCLAVE_OK;
}

static enum conclave_code write_floor(const struct query *query, const struct room *room,
                                      const struct member *member)
{
    const struct workflow_run *run = &room->floor;
    struct buffer *buffer = query->answer;
    struct workflow_view view;
    struct presiders unnamed;
    bool has_motion = false;
    TRY(attached_any(query->transaction, run->number, ATTACHED_PENDING, &has_motion));
    TRY(presiding_over(room, run->number, &unnamed));
    codec_write_text(buffer, "floor");
    struct codec_map map = codec_map_begin(buffer);
    TRY(write_item(query, run->number, &view));
    uint64_t from_ms = 0;
    uint32_t awaited = 0;
    TRY(presiding_vote_from(query->transaction, run->number, &from_ms, &awaited));
    pair_text(buffer, "state",
              run->floor == FLOOR_VOTING ? "voting"
              : run->kind == STEP_VOTE   ? "ready"
              : has_motion               ? "motion"
                                         : "debate");
    pair_string_or_nil(buffer, "poll", run->poll);
    pair_u64(buffer, "vote_from", from_ms);
    if (awaited != 0 && room->now_ms < from_ms) {
        codec_write_text(buffer, "rewriting");
        struct codec_map amendment = codec_map_begin(buffer);
        TRY(write_item(query, awaited, &view));
        codec_map_end(amendment);
    }
    pair_u64(buffer, "anybody_from", presiding_anybody_ms(run));
    TRY(write_members(query, "presiding", unnamed.members, unnamed.count));
    if (member != NULL && room_holds_floor(room)) {
        enum refusal_reason obstacle;
        TRY(presiding_check_item(room, member, run->number, &obstacle));
        pair_bool(buffer, "may_open_vote", obstacle == REFUSAL_NONE && run->floor == FLOOR_HELD);
        TRY(presiding_check_vote(room, member, run->number, &obstacle));
        if (obstacle == REFUSAL_NONE) {
            pair_bool(buffer, "presides", true);
        }
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* Reads the numbers with which the sitting's keys of this part end. */
static enum conclave_code read_numbers(const struct room *room, enum sitting_part part,
                                       uint32_t numbers[RECORDED_SHOWN], uint32_t *count)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    enum conclave_code code = CONCLAVE_OK;
    sitting_key(&prefix, part, &room->id);
    scan_begin(&scan, &prefix);
    *count = 0;
    while (*count < RECORDED_SHOWN &&
           (code = scan_next(room->transaction, &scan, &rest, NULL)) == CONCLAVE_OK) {
        if (rest.size < 4) {
            return CONCLAVE_CORRUPT;
        }
        numbers[(*count)++] = load_be32(rest.data + rest.size - 4);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Writes what the minutes need. */
static enum conclave_code write_record(const struct query *query, const struct room *room)
{
    struct buffer *buffer = query->answer;
    uint32_t numbers[RECORDED_SHOWN];
    uint32_t count;
    if (room->sitting.closed_ms != 0) {
        pair_u64(buffer, "closed", room->sitting.closed_ms);
    }
    if (room->sitting.resume_ms != 0) {
        codec_write_text(buffer, "resumes");
        struct codec_map map = codec_map_begin(buffer);
        pair_string(buffer, "id", room->sitting.continuation);
        pair_u64(buffer, "at", room->sitting.resume_ms);
        codec_map_end(map);
    }
    TRY(read_numbers(room, SITTING_PRESIDER, numbers, &count));
    if (count > 0) {
        TRY(write_members(query, "presided_by", numbers, count));
    }
    TRY(read_numbers(room, SITTING_CARRIED, numbers, &count));
    if (count > 0) {
        codec_write_text(buffer, "carried_over");
        codec_write_array(buffer, count);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct workflow_view view;
        struct codec_map map = codec_map_begin(buffer);
        TRY(write_item(query, numbers[i], &view));
        codec_map_end(map);
    }
    return CONCLAVE_OK;
}

enum conclave_code meeting_floor_write(const struct query *query,
                                       const struct meeting_steps_asked *asked)
{
    const struct room *room = asked->room;
    bool is_presided = room->is_presided && asked->sitting != NULL;
    if (is_presided) {
        TRY(write_members(query, "presiding", room->presiders.members, room->presiders.count));
    }
    if (is_presided && asked->member != NULL && room->id.at_ms <= room->now_ms) {
        enum refusal_reason obstacle;
        uint32_t item;
        uint64_t notice_ms;
        TRY(presiding_check_close(room, asked->member, &item, &obstacle));
        TRY(room_needed_notice(room, &notice_ms));
        pair_bool(query->answer, "may_close", obstacle == REFUSAL_NONE);
        pair_u64(query->answer, "resume_notice_ms", notice_ms);
    }
    if (room->overtime_end_ms != 0) {
        pair_u64(query->answer, "overtime_until", room->overtime_end_ms);
    }
    if (room->floor.number != 0) {
        TRY(write_floor(query, room, asked->member));
    }
    return write_record(query, room);
}
