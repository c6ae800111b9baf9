/* See recovery.h. */
#include "proof/audit/recovery.h"

#include "common/base/numbers.h"
#include "proof/audit/core.h"
#include "proof/audit/joining.h"

#define LATE_MS UINT64_C(3600000) /* a later timer means that nobody could stop the recovery */

static bool same_key(const uint8_t *one, const uint8_t *other)
{
    return memcmp(one, other, AUDIT_KEY_BYTES) == 0;
}

static void enter(const struct audit *audit, struct audit_recovery *recovery, unsigned state,
                  uint64_t length_ms)
{
    recovery->state = state;
    recovery->index = audit->summary.last_index;
    recovery->until_ms = audit->times.now_ms + length_ms;
    recovery->period = (struct audit_period){.since_ms = audit->times.now_ms};
    recovery->count = state == AUDIT_WAITING ? recovery->count : 0;
}

/* --- Confirmations --- */

static uint64_t setting(const struct audit *audit, const char *name, uint64_t otherwise)
{
    const struct audit_file *file = audit->constitution.file;
    return file == NULL ? otherwise
                        : value_u64(value_get(value_get(file->map, "recovery"), name), otherwise);
}

static void begin_wait(const struct audit *audit, struct audit_recovery *recovery)
{
    enter(audit, recovery, AUDIT_WAITING, setting(audit, "wait", 7 * DAY_MS));
}

static bool is_officer(const struct audit *audit, const struct audit_person *person)
{
    return audit->constitution.file == NULL
               ? person->active && audit_labels_have(&person->roles, "", slice_of_text("chair"))
               : audit_has_power(&audit->constitution, person, "recover", slice_of("", 0),
                                 audit->times.now_ms);
}

static uint64_t officers_needed(const struct audit *audit, const struct audit_person *person)
{
    if (audit->constitution.file != NULL) {
        return setting(audit, "officers", 2);
    }
    uint32_t others = 0;
    for (size_t i = 0; others < 2 && i < audit->people.count; i++) {
        paged_enforce_limit(audit->people.heap);
        others += audit->people.all[i] != person && is_officer(audit, audit->people.all[i]);
    }
    return others < 2 ? 1 : 2;
}

/* Returns the key that first got most confirmations that count now, if they are enough. */
static const uint8_t *confirmed_key(const struct audit *audit, const struct audit_person *person)
{
    const struct audit_recovery *recovery = &person->recovery;
    const uint8_t *key = NULL;
    uint64_t most = officers_needed(audit, person) - 1;
    for (uint32_t last = 0; last < recovery->count; last++) {
        uint64_t count = 0;
        for (uint32_t i = 0; i <= last; i++) {
            const struct audit_confirmation *confirmation = &recovery->confirmations[i];
            const struct audit_person *officer = audit->people.all[confirmation->officer];
            count += same_key(confirmation->key, recovery->confirmations[last].key) &&
                     is_officer(audit, officer) &&
                     !audit_recovery_guards(officer, audit->times.now_ms);
        }
        key = count > most ? recovery->confirmations[last].key : key;
        most = count > most ? count : most;
    }
    return key;
}

/* Drops the confirmations that have lapsed, that of `officer`, and those of other keys than `key`.
 * Both may be NULL. */
static void sift(struct audit_recovery *recovery, uint64_t now_ms,
                 const struct audit_person *officer, const uint8_t *key)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < recovery->count; i++) {
        const struct audit_confirmation confirmation = recovery->confirmations[i];
        if ((recovery->state == AUDIT_WAITING || now_ms <= confirmation.time_ms + 7 * DAY_MS) &&
            (officer == NULL || confirmation.officer != officer->number) &&
            (key == NULL || same_key(confirmation.key, key))) {
            recovery->confirmations[kept++] = confirmation;
        }
    }
    recovery->count = kept;
}

static enum conclave_code confirm(struct audit_case *command, struct audit_person *person,
                                  struct slice key)
{
    struct audit *audit = command->audit;
    struct audit_recovery *recovery = &person->recovery;
    const uint64_t now_ms = audit->times.now_ms;
    if (person == command->author) {
        return case_object(command, "it confirms a key of its own author");
    }
    if (audit_recovery_guards(command->author, now_ms)) {
        return case_object(command, "its author's own recovery could still be stopped");
    }
    if (recovery->state > AUDIT_WAITING && now_ms <= recovery->until_ms) {
        return case_object(command, "a recovery was granted or stopped less than 30 days before");
    }
    if (recovery->state == AUDIT_WAITING && !same_key(recovery->confirmations[0].key, key.data)) {
        return case_object(command, "another key was waiting");
    }
    recovery->state = recovery->state == AUDIT_WAITING ? AUDIT_WAITING : AUDIT_CONFIRMING;
    sift(recovery, now_ms, command->author, NULL);
    void *grown = paged_resize(audit->people.heap, recovery->confirmations,
                               (recovery->count + 1u) * sizeof *recovery->confirmations);
    if (grown == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    recovery->confirmations = grown;
    struct audit_confirmation *added = &recovery->confirmations[recovery->count++];
    *added = (struct audit_confirmation){.officer = command->author->number, .time_ms = now_ms};
    memcpy(added->key, key.data, sizeof added->key);
    const uint8_t *confirmed = confirmed_key(audit, person);
    if (recovery->state == AUDIT_CONFIRMING && confirmed != NULL) {
        uint8_t copy[AUDIT_KEY_BYTES];
        memcpy(copy, confirmed, sizeof copy);
        sift(recovery, now_ms, NULL, copy);
        begin_wait(audit, recovery);
    }
    const struct audit_access reserved = {.purpose = AUDIT_CONFIRMED_DEVICE, .ended = true};
    return audit_people_access(person, key) == NULL ? audit_access_add(audit, person, key, reserved)
                                                    : CONCLAVE_OK;
}

static void withdraw(const struct audit_case *command, struct audit_person *person)
{
    const struct audit *audit = command->audit;
    sift(&person->recovery, audit->times.now_ms, command->author, NULL);
    if (person->recovery.state == AUDIT_WAITING && confirmed_key(audit, person) == NULL) {
        enter(audit, &person->recovery, AUDIT_CONFIRMING, 0);
    }
}

/* --- Keys that can stop a recovery --- */

bool audit_recovery_guards(const struct audit_person *person, uint64_t now_ms)
{
    return person->recovery.state == AUDIT_GRANTED && now_ms <= person->recovery.until_ms;
}

static bool is_lasting_spare(const struct audit_access *key)
{
    return !key->ended && (key->purpose == AUDIT_PASSKEY || key->purpose == AUDIT_CODE);
}

static uint32_t count_older(const struct audit_person *person)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < person->recovery.older_keys; i++) {
        count += !person->keys[i].ended;
    }
    for (uint32_t i = 0; i < person->recovery.older_access; i++) {
        count += is_lasting_spare(&person->access[i]);
    }
    return count;
}

static void keep_stopper(struct audit_person *person, struct slice key)
{
    struct audit_access *spare = audit_people_access(person, key);
    if (spare != NULL &&
        (spare->purpose == AUDIT_SIGN_IN_LINK || spare->purpose == AUDIT_INVITATION)) {
        return;
    }
    for (uint32_t i = 0; i < person->key_count; i++) {
        if (same_key(person->keys[i].bytes, key.data)) {
            person->keys[i].stops_until_ms = UINT64_MAX;
        }
    }
    if (spare != NULL) {
        spare->stops_until_ms = UINT64_MAX;
    }
}

enum conclave_code audit_recovery_check_keys(struct audit_case *command)
{
    struct audit *audit = command->audit;
    struct audit_person *named = audit_people_find(&audit->people, case_bytes(command, "id"));
    struct audit_person *person = named == NULL ? command->author : named;
    if (audit_recovery_guards(person, audit->times.now_ms)) {
        return count_older(person) == person->recovery.guarded
                   ? CONCLAVE_OK
                   : case_object(command, "it ends a key that could still stop a recovery");
    }
    person->recovery.guarded = count_older(person); /* cluster.time can bring the 30 days back */
    if (slice_is_text(command->envelope->kind, "member.remove-key") && command->enacted == NULL &&
        person != command->author && audit->links.rules >= AUDIT_RULES_CORRECTED) {
        keep_stopper(person, case_bytes(command, "key"));
    }
    return CONCLAVE_OK;
}

/* Returns true if the key is among the first `keys` device keys or the first `access` others, and
 * can stop recoveries. */
static bool can_stop(const struct audit_person *person, const uint8_t *by, uint32_t keys,
                     uint32_t access, uint64_t now_ms)
{
    bool can = false;
    for (uint32_t i = 0; i < keys; i++) {
        const struct audit_key *key = &person->keys[i];
        can = can || (same_key(key->bytes, by) && (!key->ended || now_ms <= key->stops_until_ms));
    }
    for (uint32_t i = 0; i < access; i++) {
        const struct audit_access *key = &person->access[i];
        can = can || (same_key(key->bytes, by) &&
                      (is_lasting_spare(key) || now_ms <= key->stops_until_ms));
    }
    return can;
}

/* Ends the device keys and spare keys from these places on, so that they stop nothing. */
static void end_keys(struct audit_person *person, uint32_t keys, uint32_t access)
{
    for (uint32_t i = keys; i < person->key_count; i++) {
        person->keys[i].ended = true;
        person->keys[i].stops_until_ms = 0;
    }
    for (uint32_t i = access; i < person->access_count; i++) {
        person->access[i].ended |= person->access[i].purpose != AUDIT_OPEN_LINK;
        person->access[i].stops_until_ms = 0;
    }
}

static enum conclave_code stop(struct audit_case *command, struct slice by)
{
    struct audit *audit = command->audit;
    struct audit_person *person = command->author;
    struct audit_recovery *recovery = &person->recovery;
    const bool granted = audit_recovery_guards(person, audit->times.now_ms);
    const uint32_t keys = granted ? recovery->older_keys : person->key_count;
    const uint32_t access = granted ? recovery->older_access : person->access_count;
    sift(recovery, audit->times.now_ms, NULL, NULL);
    if (!granted && recovery->count == 0) {
        return case_object(command, "there was no recovery to stop");
    }
    if (by.size != AUDIT_KEY_BYTES ||
        !can_stop(person, by.data, keys, access, audit->times.now_ms)) {
        return case_object(command, "its key had ended, or was not older than the recovered one");
    }
    end_keys(person, keys, access);
    enter(audit, recovery, AUDIT_STOPPED, 30 * DAY_MS);
    const struct audit_notice notice = {
        .kind = "act", .by = person->id, .command = command->envelope->kind};
    return audit->constitution.file == NULL ? CONCLAVE_OK : audit_expect_notice(audit, notice);
}

/* Adds a device key. The member has thereby joined, so an invitation ends. */
static enum conclave_code add_device(struct audit *audit, struct audit_person *person,
                                     struct slice key)
{
    if (person->key_count == 0) {
        end_keys(person, 0, 0);
        person->invitation.disputed = false;
    }
    return audit_people_add_device(&audit->people, person, key);
}

/* --- Commands --- */

bool audit_recovery_concerns(struct slice kind)
{
    return slice_is_text(kind, "member.recover") || slice_is_text(kind, "recovery.withdraw") ||
           slice_is_text(kind, "member.stop") || slice_is_text(kind, "member.replace-keys");
}

enum conclave_code audit_recovery_apply(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct slice kind = command->envelope->kind;
    const struct slice key = case_bytes(command, "key");
    if (slice_is_text(kind, "member.stop")) {
        return stop(command, case_bytes(command, "by"));
    }
    struct audit_person *person = audit_people_find(&audit->people, case_bytes(command, "id"));
    if (person != NULL && slice_is_text(kind, "recovery.withdraw")) {
        withdraw(command, person);
        return CONCLAVE_OK;
    }
    if (person == NULL || person->revoked || person->historic || key.size != AUDIT_KEY_BYTES) {
        return case_object(command, "it names no member who can get a key");
    }
    if (slice_is_text(kind, "member.recover")) {
        return confirm(command, person, key);
    }
    if (command->enacted == NULL) {
        return case_object(command, "only a vote replaces all keys");
    }
    end_keys(person, 0, 0);
    enter(audit, &person->recovery, AUDIT_CONFIRMING, 0);
    return add_device(audit, person, key);
}

/* --- Timers --- */

static enum conclave_code fault(struct audit *audit, const struct audit_event *event,
                                const char *reason)
{
    return audit->constitution.file == NULL
               ? audit_fault_at(audit, audit->summary.last_index, "the recovery of \"%s\" %s",
                                event->member, reason)
               : audit_break(audit, AUDIT_INVARIANT_CAUSE, "the recovery of \"%s\" %s",
                             event->member, reason);
}

bool audit_wait_was_interrupted(const struct audit *audit, uint64_t index, uint64_t until_ms)
{
    return audit->times.now_ms > until_ms + LATE_MS || audit->founded_index > index;
}

/* Returns the key that the member is to get after the wait, or NULL if the recovery must lapse. */
static const uint8_t *due_key(const struct audit *audit, const struct audit_person *person)
{
    return person->revoked || person->historic ? NULL : confirmed_key(audit, person);
}

static enum conclave_code grant(struct audit *audit, struct audit_person *person,
                                const struct audit_event *event)
{
    struct audit_recovery *recovery = &person->recovery;
    const uint8_t *key = due_key(audit, person);
    if (key == NULL || !same_key(key, event->key)) {
        return fault(audit, event, "was granted without enough officers");
    }
    if (audit_wait_was_interrupted(audit, recovery->index, recovery->until_ms)) {
        return fault(audit, event, "was granted right after an outage or a restore");
    }
    uint32_t oldest = 0;
    while (oldest < person->key_count && person->keys[oldest].ended) {
        oldest++;
    }
    enter(audit, recovery, AUDIT_GRANTED, 30 * DAY_MS);
    recovery->older_keys = person->key_count;
    recovery->older_access = person->access_count;
    enum conclave_code code = add_device(audit, person, slice_of(event->key, sizeof event->key));
    if (code == CONCLAVE_OK && person->keys[oldest].ended) { /* it has made room */
        person->keys[oldest].stops_until_ms = recovery->until_ms;
    }
    recovery->guarded = count_older(person);
    return code;
}

enum conclave_code audit_recovery_follow(struct audit *audit, const struct audit_event *event)
{
    if (strcmp(event->word, "replaced") == 0) {
        return CONCLAVE_OK; /* an effect, which the enactment has checked */
    }
    struct audit_person *person = audit_people_find(&audit->people, slice_of_text(event->member));
    if (person == NULL || person->recovery.state != AUDIT_WAITING) {
        return fault(audit, event, "was decided without enough officers");
    }
    if (audit->times.now_ms <= person->recovery.until_ms) {
        return fault(audit, event, "was decided before the end of its wait");
    }
    if (strcmp(event->word, "granted") == 0) {
        return grant(audit, person, event);
    }
    const bool waits_again = strcmp(event->word, "waiting") == 0;
    if (waits_again &&
        !audit_wait_was_interrupted(audit, person->recovery.index, person->recovery.until_ms)) {
        return fault(audit, event, "waited again without an outage or a restore");
    }
    if (!waits_again && due_key(audit, person) != NULL) {
        return fault(audit, event, "lapsed although enough officers had confirmed it");
    }
    if (waits_again) {
        begin_wait(audit, &person->recovery);
    } else {
        enter(audit, &person->recovery, AUDIT_CONFIRMING, 0);
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_recovery_follow_all(struct audit *audit)
{
    struct audit_events *events = &audit->replay.events;
    while (events->taken < events->count &&
           events->all[events->taken].type == AUDIT_EVENT_RECOVERY) {
        TRY(audit_recovery_follow(audit, &events->all[events->taken++]));
    }
    return CONCLAVE_OK;
}
