/* See loaders.h. governance/state/keys.h has the parts of the keys. */
#include "generator/loaders.h"

#include "common/base/state_version.h"
#include "governance/cluster/signers.h"
#include "governance/group/absence.h"
#include "governance/group/election_plan.h"
#include "governance/group/eligibility_record.h"
#include "governance/group/mandate.h"
#include "governance/group/seats.h"
#include "governance/hidden/box.h"
#include "governance/machine.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/meeting/minutes.h"
#include "governance/member/affiliation.h"
#include "governance/member/invitation.h"
#include "governance/member/member_table.h"
#include "governance/member/silence.h"
#include "governance/open_link/open_link.h"
#include "governance/policy/policy_store.h"
#include "governance/poll/meter_store.h"
#include "governance/poll/roll_change.h"
#include "governance/roster/cap.h"
#include "governance/run/concerns.h"
#include "governance/run/review_sweep.h"
#include "governance/run/lapse.h"
#include "governance/run/slate.h"
#include "governance/state/labels.h"
#include "governance/state/gateways.h"
#include "governance/state/kept_version.h"
#include "governance/state/period.h"
#include "governance/state/replies.h"
#include "governance/state/set_pack.h"
#include "governance/state/set_reader.h"
#include "governance/state/share.h"
#include "governance/task/task_record.h"
#include "governance/track/track_store.h"
#include "governance/trustee/ceremony.h"
#include "governance/trustee/secrecy.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/election/election.h"
#include "governance/workflow/review/review_roll.h"
#include "governance/workflow/workflow_step.h"

struct record {
    struct kv_transaction *transaction;
    struct slice rest; /* the key without its key space */
    struct slice value;
};

static enum conclave_code expect(bool valid)
{
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

static enum conclave_code load_batch(const struct record *record)
{
    enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    uint32_t count;
    return machine_codes(record->transaction, load_be64(record->rest.data), codes,
                         LIMIT_BATCH_COMMANDS, &count);
}

static enum conclave_code load_reply(const struct record *record)
{
    struct stored_reply reply;
    return reply_load(record->transaction, slice_of(record->rest.data, ENVELOPE_NONCE_BYTES),
                      load_be32(record->rest.data + ENVELOPE_NONCE_BYTES), &reply);
}

static enum conclave_code load_signers(const struct record *record)
{
    struct signer_set set;
    uint64_t number = load_be64(record->rest.data);
    return number == 0 ? signers_load(record->transaction, &set)
                       : signers_load_number(record->transaction, number, &set);
}

static enum conclave_code load_member_key(const struct record *record)
{
    struct key key;
    struct member member;
    uint32_t number;
    key_of_id(&key, KEY_MEMBER_KEY, record->rest);
    enum conclave_code code = store_get_u32(record->transaction, &key, &number);
    return code == CONCLAVE_OK ? member_load(record->transaction, number, &member) : code;
}

static enum conclave_code load_access_key(const struct record *record)
{
    struct access_key key;
    return access_key_load(record->transaction, record->rest.data, &key);
}

static enum conclave_code load_class_set_hash(const struct record *record)
{
    struct key key;
    struct labels labels;
    uint32_t number;
    key_of_id(&key, KEY_CLASS_SET_HASH, record->rest);
    enum conclave_code code = store_get_u32(record->transaction, &key, &number);
    return code == CONCLAVE_OK ? class_set_load(record->transaction, number, &labels) : code;
}

static enum conclave_code load_class_set(const struct record *record)
{
    struct labels labels;
    return class_set_load(record->transaction, load_be32(record->rest.data), &labels);
}

static enum conclave_code want_no_label(void *context, struct slice label, uint16_t *place)
{
    (void)context;
    (void)label;
    *place = PLACE_NONE;
    return CONCLAVE_OK;
}

static enum conclave_code load_set_pack(const struct record *record)
{
    const uint32_t first = load_be32(record->rest.data) * PACK_SETS + 1;
    struct set_reader *reader = set_reader_new(record->transaction, want_no_label, NULL);
    enum conclave_code code = reader == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < PACK_SETS; i++) {
        struct places places;
        code = set_reader_read(reader, first + i, &places);
    }
    set_reader_free(reader);
    return code;
}

static enum conclave_code load_member_table(const struct record *record)
{
    struct member_rows rows;
    return member_table_read(record->transaction, load_be32(record->rest.data), &rows);
}

/* Queries read all records of a meter, except the share of an affiliation. */
static enum conclave_code load_meter(const struct record *record)
{
    const uint8_t *key = record->rest.data;
    struct meter_share share;
    struct poll *poll = poll_new();
    enum conclave_code code = poll == NULL ? CONCLAVE_NO_MEMORY
                                           : poll_load(record->transaction, load_be32(key), poll);
    if (code == CONCLAVE_OK) {
        code = meter_share_load(record->transaction, poll, key[5], load_be32(key + 6), &share);
    }
    poll_free(poll);
    return code;
}

static enum conclave_code load_roll_change(const struct record *record)
{
    struct roll_change change;
    uint32_t sequence = 0;
    enum conclave_code code;
    do {
        code =
            roll_change_next(record->transaction, load_be32(record->rest.data), &sequence, &change);
    } while (code == CONCLAVE_OK);
    return code == CONCLAVE_NOT_FOUND ? expect(sequence > 0) : code;
}

/* Only a poll with the same electorate can decode this record. It has a version, 28 bytes, and a
 * number for each class and domain. */
static enum conclave_code load_shared_roll(const struct record *record)
{
    return expect(record->value.size >= 29 && (record->value.size - 29) % 8 == 0);
}

static enum conclave_code load_review_roll(const struct record *record)
{
    struct review_roll roll;
    if (record->rest.size > sizeof(uint32_t) + 1) { /* a row, or the heads of an affiliation */
        return expect(record->value.size == 1 + 21 ||
                      record->value.size == 1 + 8 * (REVIEW_ROLL_WHOLE + 1));
    }
    return review_roll_load(record->transaction, load_be32(record->rest.data),
                            record->rest.data[sizeof(uint32_t)], &roll);
}

static enum conclave_code load_concern(const struct record *record)
{
    return expect(record->value.size == 32); /* a hash */
}

static enum conclave_code load_concern_counts(const struct record *record)
{
    uint64_t count;
    return concerns_count(record->transaction, load_be32(record->rest.data),
                          &(struct labels){.count = 0}, &count);
}

static enum conclave_code load_open_roll(const struct record *record)
{
    return expect(record->value.size == sizeof(uint32_t) && load_be32(record->value.data) > 0);
}

static enum conclave_code load_due(const struct record *record)
{
    struct key key;
    uint32_t number;
    key_of_id(&key, KEY_POLL_ID, record->value);
    enum conclave_code code = store_get_u32(record->transaction, &key, &number);
    return code == CONCLAVE_OK ? expect(number == load_be32(record->rest.data + 8)) : code;
}

/* Queries read the tasks and their changes. This leaves the number of the latest task. */
static enum conclave_code load_task_number(const struct record *record)
{
    uint32_t number;
    return record->rest.size == 0 ? task_next_number(record->transaction, &number)
                                  : CONCLAVE_NOT_SUPPORTED;
}

static enum conclave_code load_task_subject(const struct record *record)
{
    struct task_subject subject;
    return task_subject_load(record->transaction, record->rest, &subject);
}

static enum conclave_code load_task_due(const struct record *record)
{
    struct task_subject subject;
    enum conclave_code code = task_subject_load(record->transaction, record->value, &subject);
    return code == CONCLAVE_OK ? expect(subject.due_ms == load_be64(record->rest.data)) : code;
}

/* A raise can supersede a version that no command has named. The key is: id, 0, version. */
static enum conclave_code load_policy(const struct record *record)
{
    struct policy_version policy;
    const size_t id_size = record->rest.size - 1 - sizeof(uint32_t);
    return policy_load(record->transaction, slice_of(record->rest.data, id_size),
                       load_be32(record->rest.data + id_size + 1), &policy);
}

static enum conclave_code load_track_category(const struct record *record)
{
    struct track_version track;
    return track_load(record->transaction, record->value, 0, NULL, &track);
}

static enum conclave_code load_meetings(const struct record *record)
{
    struct meeting_scan scan;
    struct meeting_coming coming;
    enum conclave_code code = CONCLAVE_OK;
    meeting_scan_begin(&scan, record->transaction, 0);
    while (code == CONCLAVE_OK) {
        code = meeting_scan_next(&scan, &coming);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code load_sitting(const struct record *record)
{
    struct sitting sitting;
    struct sitting_member member;
    struct sitting_item item;
    struct minutes_revision revision;
    uint8_t part = record->rest.data[0];
    return part == SITTING_HEAD      ? sitting_read(record->value, &sitting)
           : part == SITTING_MEMBER  ? sitting_read_member(record->value, &member)
           : part == SITTING_MINUTES ? minutes_read(record->value, &revision)
           : part == SITTING_OF_POLL ? expect(record->value.size > 8)
           : part == SITTING_ITEM
               ? sitting_read_item(record->value, &item)
               : expect((part == SITTING_SET || part == SITTING_CLOSED) && record->value.size == 8);
}

/* The value is the proposal's other key in the queue. */
static enum conclave_code load_meeting_queue(const struct record *record)
{
    struct slice value;
    struct workflow_run run;
    if (record->rest.data[0] == QUEUE_SITTING) {
        return expect(record->value.size == 8);
    }
    enum conclave_code code = kv_get(record->transaction, record->value, &value);
    if (code == CONCLAVE_OK) {
        code = workflow_run_load(record->transaction, load_be32(record->rest.data + 1), NULL, &run);
    }
    /* cppcheck-suppress uninitvar ; only the part that is written is read */
    return code == CONCLAVE_OK ? expect(run.state == RUN_ACTIVE && run.awaits_meeting != 0) : code;
}

static enum conclave_code load_number(const struct record *record)
{
    return expect(record->value.size == sizeof(uint32_t));
}

/* A key that has only its prefix and a number, and no member, belongs to a tied poll. */
static enum conclave_code load_option(const struct record *record)
{
    struct option_tie tie;
    return record->rest.size == 1 + sizeof(uint32_t)
               ? option_load_tie(record->transaction, load_be32(record->rest.data + 1), &tie)
               : load_number(record);
}

static enum conclave_code load_share(const struct record *record)
{
    struct key key;
    uint32_t count;
    if (record->rest.size > 0 && record->rest.data[0] == SHARE_SPARED_UNTIL) {
        return expect(record->value.size == sizeof(uint64_t));
    }
    key_of_id(&key, KEY_SHARE, record->rest);
    return store_get_u32(record->transaction, &key, &count);
}

static enum conclave_code load_share_item(const struct record *record)
{
    struct slice share;
    enum conclave_code code = expect(record->value.size > 0 && record->value.data[0] == KEY_SHARE);
    return code == CONCLAVE_OK ? kv_get(record->transaction, record->value, &share) : code;
}

static enum conclave_code load_packed(const struct record *record)
{
    struct codec_tree tree;
    enum conclave_code code = codec_parse(&tree, record->value);
    if (code == CONCLAVE_OK) {
        codec_tree_close(&tree);
    }
    return code;
}

/* A version, a count, and that many times. */
static enum conclave_code load_daily(const struct record *record)
{
    return expect(record->value.size >= 5 &&
                  record->value.size == 5 + 8 * (size_t)load_be32(record->value.data + 1));
}

/* A version and a time. */
static enum conclave_code load_stopper(const struct record *record)
{
    return expect(record->value.size == 9);
}

static enum conclave_code load_ask(const struct record *record)
{
    struct ask ask;
    return ask_load(record->transaction, record->rest, &ask);
}

static enum conclave_code load_ask_id(const struct record *record)
{
    struct ask ask;
    return ask_load(record->transaction, record->value, &ask);
}

static enum conclave_code load_withheld(const struct record *record)
{
    return expect(envelope_id_valid(record->value));
}

static enum conclave_code load_subscription(const struct record *record)
{
    return expect(record->value.size == 1 + 32 + 32); /* version, key, hash */
}

static enum conclave_code load_kept_version(const struct record *record)
{
    bool defers = false;
    TRY(kept_version_defers(record->transaction, STATE_VERSION_7, &defers));
    return expect(defers && record->rest.size == 1);
}

static enum conclave_code load_sweep(const struct record *record)
{
    uint32_t restores;
    return workflow_count_restores(record->transaction, &restores);
}

static enum conclave_code load_review_sweep(const struct record *record)
{
    bool pending = false;
    enum conclave_code code = reviews_pending(record->transaction, &pending);
    return code == CONCLAVE_OK ? expect(pending) : code;
}

static enum conclave_code load_group(struct kv_transaction *transaction, const struct group *group)
{
    static struct seats seats;
    struct group_counts counts;
    uint32_t member = 0;
    uint32_t places = 0;
    enum conclave_code code = group_counts_load(transaction, group, &counts);
    if (code == CONCLAVE_OK) {
        code = seats_load(transaction, group, &seats);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    while ((code = group_next_member(transaction, group, &member)) == CONCLAVE_OK) {
        places++;
    }
    return code == CONCLAVE_NOT_FOUND ? expect(places == counts.taken) : code;
}

static enum conclave_code load_groups(const struct record *record)
{
    struct group_totals totals;
    struct scan scan;
    struct group group;
    enum conclave_code code = group_totals_load(record->transaction, &totals);
    group_scan(&scan);
    while (code == CONCLAVE_OK &&
           (code = group_next(record->transaction, &scan, &group)) == CONCLAVE_OK) {
        code = load_group(record->transaction, &group);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Queries read only the latest round by default, and only the seats of its latest attempt. */
static enum conclave_code load_ceremony(const struct record *record)
{
    struct ceremony ceremony;
    struct pedersen words;
    struct slice terms;
    enum conclave_code code = ceremony_load(record->transaction, load_be32(record->rest.data),
                                            record->rest.data[4], &ceremony);
    if (code == CONCLAVE_OK) {
        code = ceremony_terms(record->transaction, &ceremony, &terms);
    }
    bool has_seats = code == CONCLAVE_OK && ceremony.stage != CEREMONY_STOPPED;
    return has_seats ? ceremony_load_words(record->transaction, &ceremony, &words) : code;
}

static enum conclave_code load_boxed(const struct record *record)
{
    struct box_ballot ballot;
    return box_decode(record->value, &ballot);
}

/* A version, and two places on the roll and a flag for each delegation. */
static enum conclave_code load_frozen_lines(const struct record *record)
{
    return expect(record->value.size % 9 == 1);
}

static enum conclave_code load_debate(const struct record *record)
{
    const struct workflow_run attached = {.main = load_be32(record->rest.data)};
    bool is_closed;
    return attached_is_closed(record->transaction, &attached, &is_closed);
}

static enum conclave_code load_lapse(const struct record *record)
{
    const struct workflow_run idle = {.number = load_be32(record->rest.data),
                                      .state = RUN_RETURNED};
    uint64_t due_ms;
    return lapse_due(record->transaction, &idle, PROPOSAL_REVISION, &due_ms);
}

static enum conclave_code load_period(const struct record *record)
{
    if (record->rest.size == 0) {
        struct gateways gateways;
        return gateways_load(record->transaction, &gateways);
    }
    const struct period period = {.kind = record->rest.data[0],
                                  .number = load_be32(record->rest.data + 1),
                                  .instance = load_be64(record->rest.data + 5)};
    struct period_record stored;
    return period_load(record->transaction, &period, &stored);
}

static enum conclave_code load_slate(const struct record *record)
{
    struct slate slate;
    return slate_load(record->transaction, load_be32(record->rest.data), &slate);
}

static enum conclave_code load_affiliation(const struct record *record)
{
    struct affiliation affiliation;
    return affiliation_load(record->transaction, load_be32(record->rest.data),
                            ~load_be64(record->rest.data + sizeof(uint32_t)), &affiliation);
}

static enum conclave_code load_silence(const struct record *record)
{
    struct silence silence;
    return silence_read(record->value, &silence);
}

static enum conclave_code load_absence(const struct record *record)
{
    struct group group;
    struct absence absence;
    enum conclave_code code =
        group_load_numbered(record->transaction, load_be32(record->rest.data), &group);
    uint32_t member = load_be32(record->rest.data + sizeof(uint32_t));
    return code == CONCLAVE_OK ? absence_load(record->transaction, &group, member, &absence) : code;
}

static enum conclave_code load_eligibility(const struct record *record)
{
    const struct machine_context context = {.transaction = record->transaction};
    const struct group group = {.number = load_be32(record->rest.data)};
    struct eligibility rules = {0};
    uint64_t served_ms;
    if (record->rest.size == sizeof group.number) {
        return eligibility_load(record->transaction, group.number, &rules);
    }
    rules.terms_from_ms = load_be64(record->rest.data + 2 * sizeof(uint32_t));
    return eligibility_served(&context, &group, &rules,
                              load_be32(record->rest.data + sizeof(uint32_t)), false, &served_ms);
}

static enum conclave_code load_cap(const struct record *record)
{
    struct group group;
    bool is_broken;
    enum conclave_code code =
        group_load_numbered(record->transaction, load_be32(record->rest.data), &group);
    return code == CONCLAVE_OK ? cap_is_broken(record->transaction, &group, &is_broken) : code;
}

static enum conclave_code load_election(const struct record *record)
{
    struct election election;
    return election_load(record->transaction, load_be32(record->rest.data), &election);
}

static enum conclave_code load_mandate(const struct record *record)
{
    const struct group group = {.number = load_be32(record->rest.data)};
    struct mandate mandate;
    return mandate_load(record->transaction, &group, load_be32(record->rest.data + 4), &mandate);
}

static enum conclave_code load_election_plan(const struct record *record)
{
    struct election_plan plan;
    return election_plan_load(record->transaction, load_be32(record->rest.data), &plan);
}

static enum conclave_code load_secrecy(const struct record *record)
{
    bool has_begun;
    return secrecy_has_begun(record->transaction, &has_begun);
}

enum conclave_code loaders_load(struct kv_transaction *transaction, struct slice key, bool was_read)
{
    static enum conclave_code (*const loaders[UINT8_MAX + 1])(const struct record *) = {
        [KEY_CLUSTER] = load_kept_version, /* queries read the cluster's own record */
        [KEY_BATCH] = load_batch,
        [KEY_REPLY] = load_reply,
        [KEY_SIGNERS] = load_signers,
        [KEY_MEMBER_KEY] = load_member_key,
        [KEY_ACCESS_KEY] = load_access_key,
        [KEY_ROLL_JOINS] = load_number,
        [KEY_RECOVERY_KEY] = load_number,
        [KEY_RECOVERY_STOP] = load_stopper,
        [KEY_OPEN_LINK_KEY] = load_number,
        [KEY_ASK] = load_ask,
        [KEY_ASK_KEY] = load_ask_id,
        [KEY_ASK_OF] = load_ask_id,
        [KEY_CLASS_SET_HASH] = load_class_set_hash,
        [KEY_CLASS_SET] = load_class_set,
        [KEY_SET_PACK] = load_set_pack,
        [KEY_MEMBER_TABLE] = load_member_table,
        [KEY_ROLL_CHANGE] = load_roll_change,
        [KEY_ROLL_SHARED] = load_shared_roll,
        [KEY_ROLL_OPEN] = load_open_roll,
        [KEY_DUE] = load_due,
        [KEY_TASK] = load_task_number,
        [KEY_TASK_SUBJECT] = load_task_subject,
        [KEY_TASK_DUE] = load_task_due,
        [KEY_TRACK_CATEGORY] = load_track_category,
        [KEY_MEETING_COMING] = load_meetings,
        [KEY_MEETING_QUEUE] = load_meeting_queue,
        [KEY_SITTING] = load_sitting,
        [KEY_COMMENT_WAITING] = load_number,
        [KEY_SHARE] = load_share,
        [KEY_SHARE_ITEM] = load_share_item,
        [KEY_REVIEW_ROLL] = load_review_roll,
        [KEY_REVIEW_SWEEP] = load_review_sweep,
        [KEY_CONCERN] = load_concern,
        [KEY_CONCERN_COUNT] = load_concern_counts,
        [KEY_DISCUSSED] = load_number,
        [KEY_EXPERT] = load_number,
        [KEY_PERIOD] = load_period,
        [KEY_READY] = load_number,
        [KEY_GROUP] = load_groups,
        [KEY_SEATS] = load_groups,
        [KEY_DAILY] = load_daily,
        [KEY_WITHHELD] = load_withheld,
        [KEY_RESTORED] = load_number,
        [KEY_SUBSCRIPTION] = load_subscription,
        [KEY_NOTICE_READ] = load_number,
        [KEY_EFFECT_COMMAND] = load_packed,
        [KEY_ROLL_GROUPS] = load_packed,
        [KEY_POLL_POOL] = load_number,
        [KEY_SWEEP] = load_sweep,
        [KEY_AFFILIATION] = load_affiliation,
        [KEY_AFFILIATION_NAME] = load_number,
        [KEY_SILENCE] = load_silence,
        [KEY_MEMBER_LEFT] = load_number,
        [KEY_POLICY] = load_policy,
        [KEY_ABSENCE] = load_absence,
        [KEY_ELIGIBILITY] = load_eligibility,
        [KEY_CAP] = load_cap,
        [KEY_ELECTION] = load_election,
        [KEY_MANDATE] = load_mandate,
        [KEY_ELECTION_PLAN] = load_election_plan,
        [KEY_LAPSE] = load_lapse,
        [KEY_DEBATE] = load_debate,
        [KEY_OPTION] = load_option,
        [KEY_SLATE] = load_slate,
        [KEY_METER] = load_meter,
        [KEY_SECRECY] = load_secrecy,
        [KEY_CEREMONY] = load_ceremony,
        [KEY_HIDDEN_BOX] = load_boxed,
        [KEY_HIDDEN_LINES] = load_frozen_lines,
    };
    struct record record = {transaction, slice_of(key.data + 1, key.size - 1), {0}};
    enum conclave_code code = kv_get(transaction, key, &record.value);
    if (code != CONCLAVE_OK || was_read || record.value.size == 0) {
        return code;
    }
    return loaders[key.data[0]] == NULL ? CONCLAVE_NOT_SUPPORTED : loaders[key.data[0]](&record);
}
