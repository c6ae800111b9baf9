/* Estimates the work of commands. See the header. */
#include "node/consensus/propose/work.h"

#include <conclave/limits.h>

#include "common/codec/envelope.h"

#define SMALL_US       10u
#define ROLL_CHANGE_US 5u  /* time to record a change of a member in one roll */
#define PROOF_US       80u /* time to check the proof of a new key, and to add it */
#define OPEN_US        50u
#define PRESENCE_US    20u /* time to load one poll, count an arrival in it, and save it */
#define CLOSE_US       400u
/* Time of meeting.call, which counts up to LIMIT_MEETINGS meetings, and of delegation.set. The
 * latter reads up to LIMIT_DELEGATIONS delegations, and reads them again if it removes some. */
#define CALL_US 100u
/* Members added to a new roll per microsecond. The real rate is higher, but the low figure also
 * limits the disk space that one entry needs. */
#define MEMBERS_A_US     2u
#define BALLOTS_A_US     2u   /* ballots and delegations read per microsecond when a poll closes */
#define TRACK_POLL_BYTES 100u /* size of the poll.open of a track's voting step */
/* time per byte of a poll.open, because a 27-byte question copies a policy of up to 4 KiB */
#define POLICIES_BYTE_US 2u
#define FILE_BYTES_A_US  2u /* bytes of a proposed constitution that are checked per microsecond */
/* Under a constitution, even a small command can check the stored effects of a proposal. The
 * largest take about as long as an entry may, so an entry has at most two such commands. */
#define EFFECTS_US (LIMIT_ENTRY_WORK_US / 3u)
/* A command about a group changes one member for every NAME_BYTES after its first UNNAMED_BYTES. */
#define UNNAMED_BYTES 160u
#define NAME_BYTES    4u
#define HOLDER_US     30u
#define CEREMONY_US   2000u /* about 20 multiplications on the curve */
#define MISSED_US     3u    /* time to record whether one holder of one group has missed a vote */

enum work_kind work_kind(struct slice kind)
{
    static const struct {
        const char *kind;
        enum work_kind work;
    } kinds[] = {
        {"poll.open", WORK_OPENS},           {"poll.close", WORK_CLOSES},
        {"poll.cancel", WORK_CLOSES},        {"member.update", WORK_MEMBER},
        {"member.revoke", WORK_MEMBER},      {"proposal.submit", WORK_PROPOSES},
        {"proposal.revise", WORK_PROPOSES},  {"proposal.review", WORK_MOVES},
        {"proposal.move", WORK_MOVES},       {"task.update", WORK_MOVES},
        {"comment.resolve", WORK_MOVES},     {"comment.hide", WORK_MOVES},
        {"proposal.transfer", WORK_MOVES},   {"meeting.call", WORK_CALLS},
        {"delegation.set", WORK_CALLS},      {"group.add", WORK_GROUP},
        {"group.remove", WORK_GROUP},        {"constitution.apply", WORK_OPENS},
        {"proposal.repeat", WORK_MOVES},     {"proposal.reject", WORK_CLOSES},
        {"member.invite", WORK_GROUP},       {"member.join", WORK_ENTERS},
        {"member.sign-in", WORK_ENTERS},     {"member.confirm", WORK_MEMBER},
        {"member.dispute", WORK_MEMBER},     {"member.recover", WORK_ENTERS},
        {"member.ask", WORK_ENTERS},         {"member.stop", WORK_CALLS},
        {"link.close", WORK_CLOSES},         {"trustee.result", WORK_RESULT},
        {"trustee.share", WORK_CEREMONY},    {"trustee.join", WORK_CEREMONY},
        {"trustee.deal", WORK_CEREMONY},     {"trustee.confirm", WORK_CEREMONY},
        {"trustee.complain", WORK_CEREMONY}, {"meeting.attend", WORK_ATTENDS},
        {"group.pause", WORK_GROUP},         {"group.return", WORK_GROUP},
        {"member.affiliate", WORK_CALLS},    {"member.leave", WORK_MEMBER},
        {"proposal.join", WORK_MOVES},       {"member.describe", WORK_CALLS},
        {"meeting.take-up", WORK_MOVES},     {"meeting.open-vote", WORK_MOVES},
        {"meeting.close", WORK_MOVES},       {"member.add-key", WORK_SIGNER},
        {"member.rotate-key", WORK_SIGNER},  {"member.subscribe", WORK_SIGNER},
    };
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (slice_is_text(kind, kinds[i].kind)) {
            return kinds[i].work;
        }
    }
    return WORK_SMALL;
}

enum work_kind work_of(struct slice kind, struct slice command)
{
    static const struct codec_field field = {"all", CODEC_BOOL, false, 0, 0, 0};
    struct envelope envelope;
    struct codec_error error;
    if (!slice_is_text(kind, "group.remove")) {
        return work_kind(kind);
    }
    if (envelope_decode(&envelope, command, &error) != CONCLAVE_OK) {
        return WORK_EMPTIES; /* the worst case */
    }
    bool all = false;
    enum conclave_code code = codec_decode_map(envelope.body, &field, 1, false, &all, &error);
    envelope_close(&envelope);
    return code == CONCLAVE_OK && all ? WORK_EMPTIES : WORK_GROUP;
}

static uint32_t holders_us(uint32_t holders, const struct machine_times *times)
{
    return holders * (HOLDER_US + times->open_polls * ROLL_CHANGE_US);
}

static uint32_t open_us(size_t bytes, const struct machine_times *times)
{
    return OPEN_US + times->members / MEMBERS_A_US + (uint32_t)bytes * POLICIES_BYTE_US;
}

/* Returns the time to count the missed votes of one poll. Each group of its electorate can have
 * `inactive_after`, and then at most LIMIT_SEATS holders. That also covers the missed duties of as
 * many voters (governance/run/duty.h). */
static uint32_t missed_us(const struct machine_times *times)
{
    uint32_t holders = times->members < LIMIT_SEATS ? times->members : LIMIT_SEATS;
    return times->has_constitution ? LIMIT_CLASSES * holders * MISSED_US : 0;
}

uint32_t work_us(enum work_kind kind, size_t bytes, const struct machine_times *times)
{
    switch (kind) {
    case WORK_SMALL:
        return SMALL_US;
    case WORK_OPENS:
        return open_us(bytes, times);
    case WORK_CALLS:
        return CALL_US;
    case WORK_CEREMONY:
        return CEREMONY_US;
    case WORK_RESULT:
        return CEREMONY_US + missed_us(times);
    case WORK_MOVES:
        return open_us(TRACK_POLL_BYTES, times) + (times->has_constitution ? EFFECTS_US : 0);
    case WORK_PROPOSES:
        return open_us(TRACK_POLL_BYTES, times) +
               (times->has_constitution ? EFFECTS_US + (uint32_t)bytes / FILE_BYTES_A_US : 0);
    case WORK_CLOSES:
        return work_close_us(times);
    case WORK_GROUP:
        return holders_us(
            1 + (uint32_t)(bytes > UNNAMED_BYTES ? bytes - UNNAMED_BYTES : 0) / NAME_BYTES, times);
    case WORK_EMPTIES:
        return holders_us(
            times->members < LIMIT_NAMED_MEMBERS ? times->members : LIMIT_NAMED_MEMBERS, times);
    case WORK_ENTERS:
        return PROOF_US + times->open_polls * ROLL_CHANGE_US;
    case WORK_SIGNER:
        return (LIMIT_KEYS_IN_FORCE + 1) * PROOF_US;
    case WORK_ATTENDS:
        return SMALL_US + times->open_polls * PRESENCE_US;
    case WORK_MEMBER:
        return SMALL_US + times->open_polls * ROLL_CHANGE_US;
    }
    UNREACHABLE("kind of work");
}

uint32_t work_timer_us(const struct machine_times *times)
{
    return open_us(TRACK_POLL_BYTES, times); /* the state machine limits the effects of timers */
}

/* Returns how many actions of `us` microseconds one log entry may cause, at least one. */
static uint32_t most_in_entry(uint32_t us)
{
    return us < LIMIT_ENTRY_WORK_US ? LIMIT_ENTRY_WORK_US / us : 1;
}

uint32_t work_timers_most(const struct machine_times *times)
{
    return most_in_entry(work_timer_us(times));
}

uint32_t work_close_us(const struct machine_times *times)
{
    uint32_t read = times->members < LIMIT_READ_ROLL ? times->members : LIMIT_READ_ROLL;
    /* Under a constitution, a condition can need to know whether each absent voter attends. */
    uint32_t passes = times->has_constitution ? 2 : 1;
    return CLOSE_US + passes * read / BALLOTS_A_US + missed_us(times);
}

uint32_t work_closes_most(const struct machine_times *times)
{
    uint32_t most = most_in_entry(work_close_us(times));
    return most < WORK_CLOSES_MAX ? most : WORK_CLOSES_MAX;
}
