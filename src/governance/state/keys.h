/* The keys of the state in the key-value store.
 *
 * A key is a key space (one byte) and then its parts. Key spaces below 0x10 belong to consensus and
 * the transparency log. Numbers are big-endian, so that keys sort like numbers. An id is the last
 * part of a key, or is followed by a zero byte, which no id contains.
 *
 * A record starts with a version byte, and the function that writes it shows its fields. Values
 * that are only a number or an id have no version byte.
 *
 * Keys and records are part of every stored state and its digest, so they must never change.
 *
 *   space           parts                       value                            written in
 *   HEAD                                        log time and counters            head.c
 *   CLUSTER                                     what genesis or a restore set    cluster_record.c
 *   CLUSTER 0                                   the version that a raise kept    kept_version.c
 *   LOGO                                        its hash, the picture            logo.c
 *   BATCH           index u64                   codes of its commands, events    replies.c
 *   BATCH           index u64, position u32     more events, from this one on    replies.c
 *   REPLY           nonce 16, member u32        hash of the envelope, reply      replies.c
 *   REPLY_QUEUE     index u64                   timestamp, its keys in REPLY     replies.c
 *   NODE            node u64                    a node that a command changed    node.c
 *   RESTORE                                     the former clusters              cluster_record.c
 *   RESTORE         index u64                   the period that a restore lost   outage.c
 *   REPLACEMENT                                 when failed voters are replaced  replacement.c
 *   ARCHIVE                                     which entries may be archived    cluster_archive.c
 *   EVENTS                                      first index with stored events   events.c
 *   NODE_TOKEN      public key 32               its maker, nodes left, expiry    node_token.c
 *   SITE                                        the address of the pages         site.c
 *   HOSTING                                     certificate, mail, former sites  hosting.c
 *   NODE_KEY        node u64                    key of a node not in genesis     signers.c
 *   SIGNERS         number u64                  signer set (0: number in force)  signers.c
 *   SET_ASIDE       index u64, kind u8, u32     hash of the chair's envelope     set_aside.c
 *   MEMBER_ID       id                          member u32, a key has ended u8   member.c
 *   MEMBER          member u32                  a member                         member.c
 *   MEMBER_KEY      public key 32               member u32; never removed        member.c
 *   MEMBER_OLD_KEY  member u32, key u32         a key that has ended             member_key.c
 *   MEMBER_KEYS     member u32                  keys in force, latest ended keys member_key.c
 *                                               (no record: MEMBER has the only
 *                                               key in force)
 *   MEMBER_TABLE    chunk u32                   what rolls need of 256 members   member_table.c
 *   SUBSCRIPTION    member u32                  device key, hash of a secret     subscription.c
 *   MEMBER_OUT      member u32                  empty                            out.c
 *   MEMBER_LEFT     member u32                  polls opened by then             out.c
 *   MEMBER_LEFT     member u32, mark u8         the deciding proposal u32        reading.c
 *   APPLICANT       member u32                  start time, latest proposal      applicant.c
 *   TRUSTEE         member u32                  its operator, its service        trustee.c
 *   TRUSTEES                                    their number, the named ones     trustee.c
 *   SECRECY                                     whether secret votes have begun  secrecy.c
 *   CLASS_SET_HASH  [last label,] their SHA-256 set u32                          labels.c
 *   CLASS_SET       set u32                     labels                           labels.c
 *   SET_PACK        pack u32                    a copy of 1,024 class sets       set_pack.c
 *   POLICY_ID       id                          newest version u32               policy_store.c
 *   POLICY          id, 0, version u32          one version of a policy          policy_store.c
 *   PROPOSAL        id                          a proposal as it is now          proposal.c
 *   REVISION        proposal u32, revision u32  a revision, place of its body    proposal.c
 *   PROPOSAL_STAGE  stage u8, id                empty                            proposal.c
 *   POLL_ID         id                          poll u32                         poll_open.c
 *   POLL            poll u32                    a poll as it was opened          poll.c
 *   PROGRESS        poll u32                    state, counts and tallies        poll.c
 *   POLL_STATE      state u8, id                poll u32                         poll_hold.c
 *   DUE             time u64, poll u32          id of a poll to close then       poll_hold.c
 *   ROLL            roll u32, first member u32  up to 256 voters                 roll_draft.c
 *   ROLL_CHANGE     roll u32, sequence u32      change of a member on the roll   roll_change.c
 *   ROLL_SHARED     SHA-256 of the electorate   the newest roll for it           roll_share.c
 *   ROLL_OPEN       roll u32                    number of open polls with it     roll_open.c
 *   BALLOT          poll u32, member u32        answers, place in the log        ballot.c
 *   CONTEST         poll u32, question u8,      sums of the options (part 0:     poll_contest.c
 *                   part u8                     ballots, 1: carried votes)
 *   METER           poll u32, see meter_store.c the counters for conditions      meter_store.c
 *   POLL_NOTE       poll u32, kind u8, item u32 a description, statement, etc.   poll_note.c
 *   HIDDEN          poll id                     mode, trustees, phase, keys      poll_hidden.c
 *   CEREMONY        poll u32, round u8, part u8 its attempt, terms or one seat   ceremony.c
 *   HIDDEN_BOX      poll u32, member u32        an encrypted ballot              box.c
 *   HIDDEN_VOID     poll u32, member u32        why a sealed ballot was void     box.c
 *   HIDDEN_LINES    poll u32                    its delegations at the close     closing_lines.c
 *   HIDDEN_STEP     poll u32, number u32        a mix, part or result            counting_step.c
 *   FIRST_BALLOT    poll u32, member u32        a BALLOT that has been revised   ballot.c
 *   FIRST_COUNT     poll u32, question u8       the count of the first round     first_count.c
 *   DECISION        "poll/question"             the outcome; never changes       decision.c
 *   CARRIED         poll u32                    votes that delegates carried     poll_contest.c
 *   CARRIED_BY      poll u32, first member u32  members with their delegates     carried_by.c
 *   DELEGATION      scope, member u32           delegate, end                    delegation.c
 *   DELEGATION_OF   member u32, scope           empty                            delegation.c
 *   DELEGATION_TO   delegate u32, member u32,   empty                            delegation.c
 *                   scope
 *   SUPERSEDES      "poll/question"             links to later decisions         supersede.c
 *   TRACK_ID        id                          newest version u32               track_store.c
 *   TRACK           id, 0, version u32          one version of a track           track_store.c
 *   TRACK_CATEGORY  category in lower case      id of the track that lists it    track_store.c
 *   RUN             proposal u32                where it is on its track         workflow_run.c
 *   RUN_LIST        list u8, see workflow_run.c empty                            workflow_run.c
 *   RUN_OPEN        id of a proposal            empty; its track has not ended   workflow_run.c
 *   STEP            proposal u32, number u32    a step that has ended            workflow_run.c
 *   LEFT_TRACK      proposal u32, number u32    the track of the steps up to it  workflow_run.c
 *   VOTE_QUEUE      pool u8, time u64,          empty; its vote waits for a poll workflow_vote.c
 *                   proposal u32                (TURN_QUEUE: author before time)
 *   TURN            proposal u32                empty; it has or had the turn    turn.c
 *   SWEEP                                       progress, count of restores      workflow_sweep.c
 *   SWEEP           0 u8                        empty; it follows an upgrade     workflow_sweep.c
 *   LAPSE           proposal u32                when an idle proposal lapses     lapse.c
 *   ATTACHED        proposal u32, list u8,      empty; see attached_index.h      attached_index.c
 *                   [group,] proposal u32
 *   DEBATE          proposal u32                which attached ones are closed   attached_index.c
 *   REVIEW          proposal, round, member u32 a review, place of its reason    review.c
 *   REVIEW_ROLL     proposal u32, step u8       the reviewers that it counts     review_roll.c
 *   REVIEW_ROLL     the same, round u32,        a reviewer or an affiliation     review_roll.c
 *                   kind u8, number u32         of an open roll
 *   CONCERN         comment u64                 the groups of its author         concerns.c
 *   CONCERN_COUNT   proposal u32, groups' hash  the groups, open concerns        concerns.c
 *   FORMER_AUTHOR   proposal u32, member u32    empty                            authors.c
 *   REVIEW_SWEEP                                progress of a recount            review_sweep.c
 *   EXPERT          poll u32, member u32        enum expert_standing             ballot_count.c
 *   READY           proposal, step, member u32  revision that they had read      ready.c
 *   DISCUSSED       proposal u32, member u32    step of their latest comment     discussed.c
 *   TIMER           time u64, kind u8, u32      empty; due at that log time      timer.c
 *   PERIOD          kind u8, u32, instance u64  what outages did to a deadline   period.c
 *   TASK            task u32                    a task (no task: latest number)  task.c
 *   TASK            task u32, change u32        a change, place of its note      task.c
 *   TASK_SUBJECT    subject                     counts, earliest deadline        task.c
 *   TASK_ORDER      see task_record.h           empty                            task.c
 *   TASK_DUE        deadline u64, task u32      subject; only its earliest one   task.c
 *   MEETING         id                          a meeting                        meeting.c
 *   MEETING_COMING  end u64, id                 its times, unless it has a zone  meeting.c
 *                                               or exceptions; the end is the
 *                                               maximum if the meeting repeats
 *   MEETING_MISSED  time u64, id                empty; it does not begin then    meeting.c
 *   SITTING         see sitting.h               attendance, business             sitting.c
 *   MEETING_QUEUE   see meeting_queue.h         steps that wait for a meeting    meeting_queue.c
 *   TASK_ABANDONED  member u32                  empty; an inactive member with   task_abandoned.c
 *                                               unfinished tasks
 *   COMMENT         comment u64                 a comment, place of its text     comment.c
 *   COMMENT_TEXT    comment u64, version u32    place of an earlier text         comment.c
 *   THREAD          subject                     numbers of its comments          comment.c
 *   THREAD_COMMENT  subject, 0, place u64       comment u64                      comment_apply.c
 *   THREAD_OPEN     subject, 0, comment u64     an open question or concern      waiting.c
 *   THREAD_OWNED    member u32, subject         empty: it has open comments      waiting.c
 *   COMMENT_WAITING member u32, subject, 0,     its kind, or 0 for its author    waiting.c
 *                   comment u64
 *   STANDING        id of a proposal            in force, or replaced            standing.c
 *   IN_FORCE        ~index u64, ~poll u32,      empty; newest decision first     in_force.c
 *                   question u8
 *   REPLACES        revision u32, id            proposals that it replaces       replaces.c
 *   EFFECTS         id, 0, ~revision u32        the effects from that revision   effect_store.c
 *   EFFECT_COMMAND  index u64, position u32     an effect whose text is shown    effect_run.c
 *   ROLL_GROUPS     roll u32                    its voters by group              roll_groups.c
 *   POLL_POOL       pool u8                     open polls in it u32             poll_pool.c
 *   POLL_RESERVED   poll id                     empty; an effect opens it        effect_store.c
 *   OPTION          see option.c                sponsors, ranks, candidates      option.c
 *   SLATE           proposal u32                the options of its vote          slate.c
 *   RECENT          see recent.h                empty; open and newest first     recent.c
 *   SHARE           see share.h                 number of items in the share     share.c
 *   SHARE_ITEM      see share.h                 key of the item's share          share.c
 *   CONSTITUTION                                version in force u32             constitution.c
 *   CONSTITUTION    version u32                 one version, without its texts   constitution.c
 *   CONSTITUTION    version u32, part u8        the packed file, or its source   constitution.c
 *   IN_FILE                                     empty; there is a constitution   in_file.c
 *   IN_FILE         key space u8, id            empty; a policy or track of it   in_file.c
 *   GROUP           see group_record.c          groups, counters, holders        group_record.c
 *   SEATS           group u32                   its seats that have a term       seats.c
 *   SILENCE         member u32                  missed duties                    silence.c
 *   ABSENCE         group u32, member u32       missed votes, or inactivity      absence.c
 *   ELIGIBILITY     group u32                   who may hold its seats      eligibility_record.c
 *   ELIGIBILITY     the same, member u32, u64   the member's time in it     eligibility_record.c
 *   CAP             group u32                   its holders by affiliation       cap.c
 *   ELECTION_PLAN   group u32                   its track, its next election     election_plan.c
 *   MANDATE         group u32, member u32       how the member got the seat      mandate.c
 *   ELECTION        proposal u32                its group and seats              election_record.c
 *   AFFILIATION     member u32, ~moment u64     a declared affiliation           affiliation.c
 *   AFFILIATION_NAME  folded text               its number u32 (none: latest)    affiliation.c
 *   POWER           name                        its groups, a track that has it  power.c
 *   DAILY           member u32, kind u8         times of commands in a day       daily.c
 *   WITHHOLDING     withholding u32             a withholding (none: counts)     withholding.c
 *   WITHHELD        SHA-256, member id, 0,      who withheld it by hand          withholding.c
 *                   by hand u8, withholding u32
 *   RESTORED        SHA-256                     withholding that a vote ended    withholding.c
 *   NOTICE          notice u32                  a notice (none: latest number)   notice.c
 *   NOTICE_READ     member u32                  latest notice read u32           notice.c
 *   ACCESS_KEY      public key 32               a link, passkey or code          access_key.c
 *   SPARE_KEY       member u32, public key 32   empty; a spare key in force      access_key.c
 *   INVITATION      member u32                  the latest link, until the join  invitation.c
 *   JOIN_WAITING    member u32                  empty; it needs member.confirm   invitation.c
 *   JOINING                                     confirm_joins, invited members   invitation.c
 *   ROLL_JOINS      roll u32                    its changes that are joins u32   roll_change.c
 *   ROLL_RENEWED    roll u32, member u32        empty; it lists a new link       roll_change.c
 *   RECOVERY        member id                   the latest recovery              recovery.c
 *   RECOVERY_KEY    public key 32               member u32; it was confirmed     recovery.c
 *   RECOVERY_STOP   member u32, public key 32   until when it stops recoveries   recovery_keys.c
 *   DEPARTURE       member id                   the latest departure             departure.c
 *   OPEN_LINK       link u32                    a link (none: latest number)     open_link.c
 *   OPEN_LINK_KEY   public key 32               link u32                         open_link.c
 *   ASK             id                          a request to join                open_link.c
 *   ASK_KEY         public key 32               id of the request                open_link.c
 *   ASK_OF          link u32, place u32         id of the request                open_link.c
 *   ASK_QUEUE       time u64, id                empty; it has no answer          open_link.c
 *
 * A subject (state/subject.h) is its kind u8 and its id. The scope of a delegation
 * (delegation/delegation.h) is its kind u8, and an id that ends with a zero byte.
 */
#ifndef GOVERNANCE_KEYS_H
#define GOVERNANCE_KEYS_H

#include <stdint.h>

#include "common/base/slice.h"
#include "common/kv/kv.h"

/* The values from 0xf0 on belong to the auditor, which keeps its notes in the same store. */
enum key_space {
    KEY_HEAD = 0x10,
    KEY_CLUSTER = 0x11,
    KEY_BATCH = 0x12,
    KEY_REPLY = 0x13,
    KEY_REPLY_QUEUE = 0x14,
    KEY_NODE = 0x15,
    KEY_RESTORE = 0x16,
    KEY_REPLACEMENT = 0x17,
    KEY_ARCHIVE = 0x18,
    KEY_EVENTS = 0x19,
    KEY_NODE_KEY = 0x1a,
    KEY_SIGNERS = 0x1b,
    KEY_NODE_TOKEN = 0x1c,
    KEY_SITE = 0xd2,
    KEY_HOSTING = 0xd4,
    KEY_SET_ASIDE = 0x1f,
    KEY_MEMBER_ID = 0x20,
    KEY_MEMBER = 0x21,
    KEY_MEMBER_KEY = 0x22,
    KEY_CLASS_SET_HASH = 0x23,
    KEY_CLASS_SET = 0x24,
    KEY_MEMBER_OLD_KEY = 0x25,
    KEY_MEMBER_TABLE = 0x26,
    KEY_APPLICANT = 0x27,
    KEY_MEMBER_KEYS = 0x28,
    KEY_SET_PACK = 0x29,
    KEY_TRUSTEE = 0x2a,
    KEY_TRUSTEES = 0x2b,
    KEY_SECRECY = 0xe9,
    KEY_SHARE = 0x2c,
    KEY_SHARE_ITEM = 0x2d,
    KEY_MEMBER_OUT = 0x2e,
    KEY_SUBSCRIPTION = 0x2f,
    KEY_POLICY_ID = 0x30,
    KEY_POLICY = 0x31,
    KEY_PROPOSAL = 0x38,
    KEY_REVISION = 0x39,
    KEY_PROPOSAL_STAGE = 0x3a,
    KEY_POLL_ID = 0x40,
    KEY_POLL = 0x41,
    KEY_PROGRESS = 0x42,
    KEY_POLL_STATE = 0x43,
    KEY_DUE = 0x44,
    KEY_ROLL = 0x45,
    KEY_ROLL_CHANGE = 0x46,
    KEY_BALLOT = 0x47,
    KEY_DECISION = 0x48,
    KEY_SUPERSEDES = 0x49,
    KEY_ROLL_SHARED = 0x4a,
    KEY_ROLL_OPEN = 0x4b,
    KEY_CONTEST = 0x4f,
    KEY_POLL_NOTE = 0xd0,
    KEY_LOGO = 0xd1,
    KEY_METER = 0xd3,
    KEY_HIDDEN = 0xe0,
    KEY_HIDDEN_BOX = 0xe1,
    KEY_HIDDEN_VOID = 0xe2,
    KEY_HIDDEN_LINES = 0xe3,
    KEY_HIDDEN_STEP = 0xe4,
    KEY_CEREMONY = 0xe8,
    KEY_FIRST_BALLOT = 0xe5,
    KEY_FIRST_COUNT = 0xe6,
    KEY_CARRIED = 0x70,
    KEY_CARRIED_BY = 0x71,
    KEY_DELEGATION = 0x72,
    KEY_DELEGATION_OF = 0x73,
    KEY_DELEGATION_TO = 0x74,
    KEY_COMMENT = 0x50,
    KEY_COMMENT_TEXT = 0x51,
    KEY_THREAD = 0x52,
    KEY_THREAD_COMMENT = 0x53,
    KEY_THREAD_OPEN = 0x54,
    KEY_THREAD_OWNED = 0x55,
    KEY_COMMENT_WAITING = 0x56,
    KEY_TASK = 0x58,
    KEY_TASK_SUBJECT = 0x59,
    KEY_TASK_ORDER = 0x5a,
    KEY_TASK_DUE = 0x5b,
    KEY_TASK_ABANDONED = 0x5c,
    KEY_STANDING = 0x4c,
    KEY_IN_FORCE = 0x4d,
    KEY_REPLACES = 0x4e,
    KEY_MEETING = 0x68,
    KEY_MEETING_COMING = 0x69,
    KEY_MEETING_MISSED = 0x6b,
    KEY_SITTING = 0x75,
    KEY_MEETING_QUEUE = 0x76,
    KEY_TIMER = 0x6c,
    KEY_PERIOD = 0x77,
    KEY_RECENT = 0x6e,
    KEY_TRACK_ID = 0x60,
    KEY_TRACK = 0x61,
    KEY_TRACK_CATEGORY = 0x62,
    KEY_RUN = 0x63,
    KEY_RUN_LIST = 0x64,
    KEY_RUN_OPEN = 0x6a,
    KEY_STEP = 0x65,
    KEY_REVIEW = 0x66,
    KEY_REVIEW_ROLL = 0x7d,
    KEY_CONCERN = 0x7e,
    KEY_CONCERN_COUNT = 0x7f,
    KEY_FORMER_AUTHOR = 0x67,
    KEY_REVIEW_SWEEP = 0x6d,
    KEY_DISCUSSED = 0x6f,
    KEY_CONSTITUTION = 0x80,
    KEY_IN_FILE = 0x81,
    KEY_GROUP = 0x88,
    KEY_SEATS = 0x89,
    KEY_ELIGIBILITY = 0x82,
    KEY_CAP = 0x83,
    KEY_ABSENCE = 0x84,
    KEY_ELECTION = 0x85,
    KEY_ELECTION_PLAN = 0x8e,
    KEY_MANDATE = 0x8f,
    KEY_AFFILIATION = 0x86,
    KEY_AFFILIATION_NAME = 0x87,
    KEY_POWER = 0x8a,
    KEY_DAILY = 0x8b,
    KEY_WITHHOLDING = 0xc0,
    KEY_WITHHELD = 0xc1,
    KEY_RESTORED = 0xc2,
    KEY_NOTICE = 0x8c,
    KEY_NOTICE_READ = 0x8d,
    KEY_EFFECTS = 0x90,
    KEY_EFFECT_COMMAND = 0x91,
    KEY_ROLL_GROUPS = 0x92,
    KEY_POLL_POOL = 0x93,
    KEY_POLL_RESERVED = 0x94,
    KEY_VOTE_QUEUE = 0x98,
    KEY_SWEEP = 0x99,
    KEY_LAPSE = 0x9b,
    KEY_TURN = 0x9c,
    KEY_ATTACHED = 0xc8,
    KEY_DEBATE = 0xc9,
    KEY_OPTION = 0xd8,
    KEY_SLATE = 0xd9,
    KEY_ACCESS_KEY = 0xa0,
    KEY_SPARE_KEY = 0xa1,
    KEY_INVITATION = 0xa2,
    KEY_JOIN_WAITING = 0xa3,
    KEY_JOINING = 0xa4,
    KEY_ROLL_JOINS = 0xa5,
    KEY_ROLL_RENEWED = 0xa6,
    KEY_RECOVERY = 0xb0,
    KEY_RECOVERY_KEY = 0xb1,
    KEY_RECOVERY_STOP = 0xb2,
    KEY_OPEN_LINK = 0xb3,
    KEY_OPEN_LINK_KEY = 0xb4,
    KEY_ASK = 0xb5,
    KEY_ASK_KEY = 0xb6,
    KEY_ASK_OF = 0xb7,
    KEY_ASK_QUEUE = 0xb8,
    KEY_DEPARTURE = 0xb9,
    KEY_EXPERT = 0xba,
    KEY_READY = 0xbb,
    KEY_SILENCE = 0xbc,
    KEY_MEMBER_LEFT = 0xbd,
    KEY_LEFT_TRACK = 0x9a
};

struct key {
    size_t size;
    uint8_t bytes[KV_KEY_BYTES];
};

/* Build a key part by part. The parts together must fit into KV_KEY_BYTES (asserted). */
void key_begin(struct key *key, enum key_space space);
void key_u8(struct key *key, uint8_t value);
void key_u32(struct key *key, uint32_t value);
void key_u64(struct key *key, uint64_t value);
void key_bytes(struct key *key, struct slice bytes);

/* Build a complete key of one of the common shapes in a single call. */
void key_of_id(struct key *key, enum key_space space, struct slice id);
void key_of_u32(struct key *key, enum key_space space, uint32_t number);
void key_of_u64(struct key *key, enum key_space space, uint64_t number);
void key_of_u32_u32(struct key *key, enum key_space space, uint32_t first, uint32_t second);
void key_of_version(struct key *key, enum key_space space, struct slice id, uint32_t version);

static inline struct slice key_slice(const struct key *key)
{
    return slice_of(key->bytes, key->size);
}

/* Returns whether `found` starts with `prefix`. */
bool key_starts(struct slice found, const struct key *prefix);

/* Changes `key` to the smallest key that is greater than every key with this prefix. */
void key_past_prefix(struct key *key);

#endif
