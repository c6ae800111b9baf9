/* Processes log entries: for each command checks the form, the cluster, the signature and the
 * decision, and updates the auditor's own records. */

#include <stdarg.h>
#include <stdio.h>

#include "audit/core.h"
#include "audit/notes.h"
#include "audit/replaced.h"
#include "auth/auth.h"
#include "base/memory.h"
#include "base/state_version.h"
#include "codec/envelope.h"

#define RULES_EARLY_END 4u /* first state machine version that records early closing */

/* --- Opening and closing --- */

enum conclave_code audit_open(const uint8_t *cluster_id, struct audit **audit)
{
    return audit_open_with(&(struct audit_options){.cluster_id = cluster_id}, audit);
}

enum conclave_code audit_open_with(const struct audit_options *options, struct audit **audit)
{
    enum conclave_code code = CONCLAVE_OK;
    struct audit *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    if (options->store == NULL) {
        code = audit_replay_open(&made->replay);
    } else {
        audit_replay_open_in(&made->replay, options->store);
    }
    made->replay.key_checks = made->key_checks;
    made->people.heap = options->heap;
    made->links.heap = options->heap;
    made->tracks.heap = options->heap;
    buffer_init(&made->batch, 2 * LIMIT_BATCH_BYTES);
    buffer_init(&made->note, CHECKPOINT_NOTE_BYTES_MAX);
    audit_polls_open(&made->polls, made->replay.kv, &made->people);
    audit_rights_open(&made->rights, &made->people, &made->polls, &made->links);
    if (options->cluster_id != NULL) {
        made->wants_cluster = true;
        memcpy(made->wanted_id, options->cluster_id, sizeof made->wanted_id);
    }
    if (code == CONCLAVE_OK) {
        made->items = memory_allocate_zeroed(LIMIT_BATCH_COMMANDS, sizeof *made->items);
        code = made->items == NULL ? CONCLAVE_NO_MEMORY
                                   : audit_policies_open(&made->policies, options->heap);
    }
    if (code != CONCLAVE_OK) {
        audit_close(made);
        return code;
    }
    *audit = made;
    return CONCLAVE_OK;
}

void audit_close(struct audit *audit)
{
    if (audit == NULL) {
        return;
    }
    audit_replay_close(&audit->replay);
    audit_rights_close(&audit->rights);
    audit_links_close(&audit->links);
    audit_polls_close(&audit->polls);
    audit_policies_close(&audit->policies);
    audit_tracks_close(&audit->tracks);
    audit_people_close(&audit->people);
    buffer_close(&audit->batch);
    buffer_close(&audit->note);
    memory_free(audit->items);
    memory_free(audit);
}

const struct audit_fault *audit_fault(const struct audit *audit)
{
    return &audit->fault;
}

void audit_totals(const struct audit *audit, struct audit_summary *summary)
{
    *summary = audit->summary;
    memcpy(summary->cluster_id, audit->cluster_id, sizeof summary->cluster_id);
    summary->leaves = audit->replay.tree.size;
    summary->expected = audit->replay.expect.count;
    summary->time_ms = audit->replay.time_ms;
    memcpy(summary->digest, audit->replay.digest, sizeof summary->digest);
}

void audit_summary(const struct audit *audit, struct audit_summary *summary)
{
    audit_totals(audit, summary);
    merkle_root(&audit->replay.tree, &summary->root);
}

/* --- Faults --- */

enum conclave_code audit_fault_at(struct audit *audit, uint64_t index, const char *format, ...)
{
    ASSERT(!audit->fault.found);
    audit->fault.found = true;
    audit->fault.index = index;
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(audit->fault.text, sizeof audit->fault.text, format, arguments);
    va_end(arguments);
    return CONCLAVE_NOT_PROVEN;
}

/* --- Chairs --- */

enum conclave_code audit_chair(const struct audit *audit, struct slice id,
                               const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    ASSERT(audit != NULL && key != NULL);
    const struct audit_person *person = audit_people_find(&audit->people, id);
    if (person == NULL) {
        return CONCLAVE_UNKNOWN_AUTHOR;
    }
    if (!person->active) {
        return CONCLAVE_NOT_ACTIVE;
    }
    if (!audit_labels_have(&person->roles, "", slice_of_text("chair"))) {
        return CONCLAVE_NOT_CHAIR;
    }
    return audit_people_has_key(person, key) ? CONCLAVE_OK : CONCLAVE_KEY_REVOKED;
}

/* --- Commands --- */

/* The command being processed. */
struct command {
    struct audit *audit;
    uint64_t index;
    uint32_t position;
    struct slice bytes;
    enum conclave_code code; /* as exported and as replayed */
    const struct envelope *envelope;
    struct audit_person *author;
    struct audit_key *signer; /* the key that signed a member.rotate-key */
    struct codec_error error;
};

static enum conclave_code fault_of(const struct command *command, const char *text)
{
    enum conclave_code code = audit_fault_at(command->audit, command->index, "%s", text);
    command->audit->fault.has_position = true;
    command->audit->fault.position = command->position;
    return code;
}

/* Checks the signature with the person's keys in force. A command without effect (refused, or a
 * repeated copy) may also be signed with a key that has ended. */
static enum conclave_code check_signature(struct command *command,
                                          const struct audit_person *person, bool effect)
{
    if (effect && person->revoked) {
        return fault_of(command, "a command was accepted whose author's key had been revoked");
    }
    bool rotates = slice_is_text(command->envelope->kind, "member.rotate-key");
    return audit_check_signature(command->audit, command->position, command->envelope, person,
                                 !effect, rotates ? &command->signer : NULL);
}

static enum conclave_code take_genesis(struct command *command)
{
    struct audit *audit = command->audit;
    const msgpack_object *chair = value_get(command->envelope->body, "chair");
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    auth_cluster_id(command->envelope->bytes, cluster_id);
    struct audit_person *person;
    enum conclave_code code = audit_people_admit(&audit->people, chair, &person);
    if (code == CONCLAVE_OK) {
        code = audit_people_make_chair(&audit->people, person);
    }
    if (code == CONCLAVE_BAD_REQUEST) {
        return fault_of(command, "the genesis names no chair with a key");
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    memcpy(audit->cluster_id, cluster_id, sizeof cluster_id);
    audit_links_take(&audit->links, command->envelope);
    audit->has_cluster = true;
    audit->founded_index = command->index;
    code = audit_policies_upgrade(&audit->policies, audit->links.rules);
    return code == CONCLAVE_OK ? check_signature(command, person, true) : code;
}

/* Checks that the command restores the cluster whose log precedes it. */
static enum conclave_code check_restored(struct command *command, const struct genesis *genesis)
{
    const struct audit *audit = command->audit;
    const struct genesis_former *former = &genesis->former;
    const struct audit_summary *summary = &audit->summary;
    struct merkle_hash root;
    merkle_root(&audit->replay.tree_before, &root);
    if (former->leaves != audit->replay.tree_before.size ||
        memcmp(former->root, root.bytes, sizeof root.bytes) != 0) {
        return fault_of(command, "the cluster was restored with another record than the one before "
                                 "this: the root is not the one that the chair signed");
    }
    if (memcmp(former->digest, audit->replay.digest_before, sizeof former->digest) != 0) {
        return fault_of(command, "the cluster was restored with another state than the one before "
                                 "this: the digest is not the one that the chair signed");
    }
    if (former->count != summary->former_count + 1 ||
        memcmp(former->clusters, summary->former,
               summary->former_count * sizeof summary->former[0]) != 0 ||
        memcmp(former->clusters[summary->former_count], audit->cluster_id,
               sizeof audit->cluster_id) != 0) {
        return fault_of(command, "the cluster was restored from the record of another one");
    }
    return CONCLAVE_OK;
}

/* Applies a restore. The rest of the log belongs to the new cluster, with the same members. */
static enum conclave_code take_restore(struct command *command, struct slice bytes)
{
    struct audit *audit = command->audit;
    struct genesis genesis;
    enum conclave_code code = genesis_decode(&genesis, bytes, &command->error);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : fault_of(command, command->error.text);
    }
    audit->summary.signatures++;
    if (audit_chair(audit, genesis.chair, genesis.chair_key.data) != CONCLAVE_OK) {
        return fault_of(command, "the cluster was restored by somebody who was no chair, or with "
                                 "another key than the chair's");
    }
    code = check_restored(command, &genesis);
    if (code != CONCLAVE_OK) {
        return code;
    }
    memcpy(audit->summary.former, genesis.former.clusters, sizeof audit->summary.former);
    audit->summary.former_count = genesis.former.count;
    if (genesis.former.recovered) {
        audit->summary.recovered_index = command->index;
        audit->summary.recovered_node = genesis.former.recovered_node;
        audit->summary.decided_index = genesis.former.decided_index;
        audit->summary.signed_leaves = genesis.former.signed_leaves;
    }
    memcpy(audit->cluster_id, genesis.cluster_id, sizeof audit->cluster_id);
    audit->founded_index = command->index;
    return audit_take_restored(audit, command->index, bytes);
}

enum conclave_code audit_take_asked(struct audit *audit, const msgpack_object *body)
{
    struct audit_poll *poll = audit_polls_find(&audit->polls, value_bytes(value_get(body, "id")));
    ASSERT(poll != NULL);
    return audit_rights_hash_asked(
        &audit->rights, slice_of(audit->cluster_id, sizeof audit->cluster_id), body, poll->asked);
}

static enum conclave_code open_poll(struct command *command, struct audit_moment moment)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    enum conclave_code code =
        audit_polls_begin(&audit->polls, &audit->policies, moment, body, &command->error);
    if (code == CONCLAVE_OK) {
        code = audit_take_asked(audit, body);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    codec_error_set(&command->error, "a question supersedes a decision that is not there");
    return audit_links_begin(&audit->links, body);
}

static enum conclave_code close_poll(struct command *command, struct audit_moment moment,
                                     bool cancel)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    bool shown = audit->links.rules >= RULES_EARLY_END;
    enum conclave_code code = audit_polls_end(&audit->polls, moment, body, cancel,
                                              shown ? command->envelope->author : slice_of("", 0),
                                              &command->error);
    return code == CONCLAVE_OK
               ? audit_settle(audit,
                              audit_polls_find(&audit->polls, value_bytes(value_get(body, "id"))))
               : code;
}

static enum conclave_code revoke(struct audit *audit, const msgpack_object *body)
{
    const struct audit_person *person =
        audit_people_find(&audit->people, value_bytes(value_get(body, "id")));
    if (person != NULL) {
        audit_delegations_revoke(&audit->polls.delegations, person->number);
    }
    return audit_people_revoke(&audit->people, body);
}

/* Updates the auditor's records after an accepted command. */
static enum conclave_code take_effect(struct command *command)
{
    struct audit *audit = command->audit;
    const struct envelope *envelope = command->envelope;
    struct audit_moment moment = {command->index, audit->times.now_ms, audit->links.rules};
    struct audit_person *person;
    if (slice_is_text(envelope->kind, "ballot.cast")) {
        audit->summary.ballots++;
        return audit_polls_cast(&audit->polls, command->author, moment, envelope->body,
                                &command->error);
    }
    if (slice_is_text(envelope->kind, "poll.open")) {
        return open_poll(command, moment);
    }
    bool cancel = slice_is_text(envelope->kind, "poll.cancel");
    if (cancel || slice_is_text(envelope->kind, "poll.close")) {
        return close_poll(command, moment, cancel);
    }
    codec_error_set(&command->error, "an accepted %.*s does not fit what was before it",
                    SHOWN(envelope->kind));
    if (slice_is_text(envelope->kind, "policy.put")) {
        return audit_policies_put(&audit->policies, envelope->body);
    }
    if (slice_is_text(envelope->kind, "member.admit")) {
        return audit_people_admit(&audit->people, envelope->body, &person);
    }
    if (slice_is_text(envelope->kind, "member.update")) {
        return audit_people_update(&audit->people, envelope->body);
    }
    if (slice_is_text(envelope->kind, "member.rotate-key")) {
        return audit_people_rotate(&audit->people, command->author, command->signer,
                                   envelope->body);
    }
    if (slice_is_text(envelope->kind, "member.add-key")) {
        return audit_people_add_key(&audit->people, command->author, envelope->body);
    }
    if (slice_is_text(envelope->kind, "member.remove-key")) {
        return audit_people_remove_key(&audit->people, command->author, envelope->body);
    }
    if (slice_is_text(envelope->kind, "member.revoke")) {
        return revoke(audit, envelope->body);
    }
    if (slice_is_text(envelope->kind, "delegation.set")) {
        return audit_delegations_set(&audit->polls.delegations, &audit->people,
                                     command->author->number, moment.time_ms, envelope->body);
    }
    if (slice_is_text(envelope->kind, "delegation.end")) {
        return audit_delegations_end(&audit->polls.delegations, command->author->number,
                                     envelope->body);
    }
    audit_times_take(&audit->times, envelope);
    audit_links_take(&audit->links, envelope);
    if (slice_is_text(envelope->kind, "cluster.upgrade")) {
        return audit_policies_upgrade(&audit->policies, audit->links.rules);
    }
    if (slice_is_text(envelope->kind, SIGNERS_KIND)) {
        return audit_take_link(audit, command->bytes, true);
    }
    enum conclave_code code = audit_replaced_take(&audit->links, envelope);
    return code == CONCLAVE_OK ? audit_tracks_take(&audit->tracks, envelope) : code;
}

/* Handles an accepted command that is no repeated copy. */
static enum conclave_code take_accepted(struct command *command)
{
    const char *objection = audit_times_object(&command->audit->times, command->envelope);
    if (objection != NULL) {
        return fault_of(command, objection);
    }
    enum conclave_code code = audit_rights_take(&command->audit->rights, command->author,
                                                command->audit->times.now_ms, command->envelope,
                                                &command->error);
    if (code == CONCLAVE_OK && slice_is_text(command->envelope->kind, "proposal.submit")) {
        code =
            audit_take_submit(command->audit, command->author, command->envelope, &command->error);
    }
    if (code == CONCLAVE_OK && slice_is_text(command->envelope->kind, "proposal.review")) {
        code =
            audit_take_review(command->audit, command->author, command->envelope, &command->error);
    }
    if (code == CONCLAVE_OK) {
        code = take_effect(command);
    }
    if (code == CONCLAVE_OK) {
        code = audit_journey_command(command->audit, command->envelope->kind, command->position);
    }
    if (audit_is_failure(code) || code == CONCLAVE_OK || command->audit->fault.found) {
        return code;
    }
    return fault_of(command, command->error.text);
}

static enum conclave_code take_refused(struct command *command)
{
    enum conclave_code code = audit_rights_refuse(&command->audit->rights, command->author,
                                                  command->audit->times.now_ms, command->envelope,
                                                  command->code, &command->error);
    return code == CONCLAVE_BAD_REQUEST ? fault_of(command, command->error.text) : code;
}

static enum conclave_code take_envelope(struct command *command)
{
    struct audit *audit = command->audit;
    const struct envelope *envelope = command->envelope;
    if (!audit->has_cluster) {
        return take_genesis(command);
    }
    bool ok = command->code == CONCLAVE_OK;
    bool ours =
        slice_equal(envelope->cluster, slice_of(audit->cluster_id, sizeof audit->cluster_id));
    command->author = audit_people_find(&audit->people, envelope->author);
    if (ok && !ours) {
        return fault_of(command, "a command that was signed for another cluster was accepted");
    }
    if (ok && command->author == NULL) {
        return fault_of(command, "a command was accepted whose author is not a member");
    }
    if (command->author == NULL || !ours) {
        return CONCLAVE_OK; /* refused, so it has no effect */
    }
    bool again = false;
    enum conclave_code code = ok ? audit_note_command(audit->replay.kv, AUDIT_SPACE_APPLIED,
                                                      command->author->number, envelope, &again)
                                 : CONCLAVE_OK;
    if (code == CONCLAVE_OK) {
        code = check_signature(command, command->author, ok && !again);
    }
    if (code != CONCLAVE_OK || again) {
        return code;
    }
    return ok ? take_accepted(command) : take_refused(command);
}

/* Adds the polls that the cluster opened before the command. A command about a proposal can open a
 * poll itself. Such a poll is added before the next command, or at the end of the entry. */
static enum conclave_code take_polls_before(const struct command *command)
{
    struct slice kind = command->envelope->kind;
    bool opens = kind.size > 9 && memcmp(kind.data, "proposal.", 9) == 0;
    return opens && command->position == 0
               ? CONCLAVE_OK
               : audit_take_requested(command->audit, command->index,
                                      command->position - (opens ? 1 : 0));
}

static enum conclave_code take_command(struct command *command, struct slice bytes)
{
    struct envelope envelope;
    enum conclave_code code = envelope_decode(&envelope, bytes, &command->error);
    if (code == CONCLAVE_NO_MEMORY) {
        return code;
    }
    if (code != CONCLAVE_OK) {
        return command->code == CONCLAVE_OK
                   ? fault_of(command, "a command was accepted that cannot be decoded")
                   : CONCLAVE_OK;
    }
    command->envelope = &envelope;
    bool restores = command->audit->has_cluster && genesis_founds(&envelope) &&
                    slice_is_text(envelope.kind, GENESIS_RESTORE_KIND);
    if (restores) {
        code = command->code == CONCLAVE_OK ? take_restore(command, bytes) : CONCLAVE_OK;
    } else {
        code = take_polls_before(command);
        code = code == CONCLAVE_OK ? take_envelope(command) : code;
    }
    command->envelope = NULL;
    envelope_close(&envelope);
    return code;
}

/* --- Entries --- */

static enum conclave_code replay_batch(struct audit *audit, const struct audit_entry *entry)
{
    ASSERT(entry->with_internal_commands || entry->internal_count == 0);
    if (entry->command_count > LIMIT_BATCH_COMMANDS) {
        return audit_fault_at(audit, entry->index, "an entry of %u commands, %u are allowed",
                              entry->command_count, LIMIT_BATCH_COMMANDS);
    }
    for (uint32_t i = 0; i < entry->command_count; i++) {
        audit->items[i] = entry->commands[i].bytes;
        audit->key_checks[i].accepted = entry->commands[i].code == CONCLAVE_OK;
        audit->key_checks[i].key_count = 0;
    }
    buffer_clear(&audit->batch);
    const struct batch_parts parts = {
        .version = entry->with_internal_commands ? BATCH_WITH_INTERNAL_COMMANDS : BATCH_FIRST,
        .time_ms = entry->time_ms,
        .closes = entry->closes,
        .close_count = entry->close_count,
        .commands = audit->items,
        .command_count = entry->command_count,
        .internal_commands = entry->internal_commands,
        .internal_count = entry->internal_count,
    };
    batch_write_parts(&audit->batch, &parts);
    audit->summary.internal_commands += entry->internal_count;
    enum conclave_code code = audit->batch.status;
    if (code == CONCLAVE_OK) {
        code = audit_replay_batch(&audit->replay, entry->index, buffer_slice(&audit->batch));
    }
    if (code == CONCLAVE_BAD_VERSION) {
        return audit_fault_at(audit, entry->index,
                              "from here on the cluster decides by rules later than %u, which this "
                              "program does not know: verify it with a newer one",
                              STATE_VERSION_MAX);
    }
    return code == CONCLAVE_OK || audit_is_failure(code)
               ? code
               : audit_fault_at(audit, entry->index, "the entry cannot be applied: %s",
                                conclave_code_text(code));
}

static enum conclave_code take_commands(struct audit *audit, const struct audit_entry *entry)
{
    for (uint32_t i = 0; i < entry->command_count; i++) {
        struct command command = {.audit = audit,
                                  .index = entry->index,
                                  .position = i,
                                  .bytes = entry->commands[i].bytes,
                                  .code = entry->commands[i].code};
        enum conclave_code decided = i < audit->replay.command_count ? audit->replay.codes[i]
                                                                     : CONCLAVE_CODE_COUNT;
        if (decided != command.code) {
            char text[AUDIT_FAULT_BYTES];
            (void)snprintf(text, sizeof text,
                           "the export says \"%s\" of this command; by the rules it is \"%s\"",
                           conclave_code_name(command.code), conclave_code_name(decided));
            return fault_of(&command, text);
        }
        audit->summary.commands++;
        audit->summary.refused += command.code != CONCLAVE_OK;
        enum conclave_code code = take_command(&command, entry->commands[i].bytes);
        if (code != CONCLAVE_OK) {
            return code;
        }
        ASSERT(audit->key_checks[i].key_count == 0); /* audit_check_signature has taken it */
    }
    return audit_take_requested(audit, entry->index, entry->command_count);
}

/* Refuses commands outside of batches, where no node looks for them. */
static enum conclave_code check_content(struct audit *audit, const struct audit_entry *entry)
{
    uint32_t items = entry->command_count + entry->close_count + entry->internal_count;
    if (!entry->batch && (items > 0 || entry->time_ms != 0)) {
        return audit_fault_at(audit, entry->index,
                              "this entry is no batch, and yet has commands, notices, closed polls "
                              "or a time: no node decides anything in it");
    }
    return entry->batch && items == 0
               ? audit_fault_at(audit, entry->index,
                                "a batch with nothing in it: no node makes one")
               : CONCLAVE_OK;
}

static enum conclave_code close_due(struct audit *audit, struct audit_moment moment,
                                    struct slice id)
{
    const struct audit_poll *poll = audit_polls_find(&audit->polls, id);
    if (poll == NULL || poll->state != AUDIT_POLL_OPEN) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = audit_polls_close_due(&audit->polls, moment, id);
    return code != CONCLAVE_OK || poll->state == AUDIT_POLL_OPEN ? code : audit_settle(audit, poll);
}

enum conclave_code audit_entry(struct audit *audit, const struct audit_entry *entry)
{
    ASSERT(audit != NULL && entry != NULL && !audit->fault.found);
    unsigned long long expected = audit->summary.last_index + 1;
    if (entry->index != expected) {
        return audit_fault_at(audit, expected, "entry %llu is missing: the next one is %llu",
                              expected, (unsigned long long)entry->index);
    }
    audit->summary.last_index = entry->index;
    audit->summary.entries++;
    enum conclave_code code = check_content(audit, entry);
    if (code != CONCLAVE_OK || !entry->batch) {
        return code;
    }
    audit->batch_index = entry->index;
    audit->summary.set_back = audit->times.was_set;
    if (!audit->has_cluster && entry->command_count > 0) {
        code = audit_take_nodes(audit, entry->index, entry->commands[0].bytes);
    }
    if (code == CONCLAVE_OK) {
        code = replay_batch(audit, entry);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    audit_times_enter(&audit->times, entry->time_ms);
    struct audit_moment moment = {entry->index, audit->times.now_ms, audit->links.rules};
    audit->summary.entry_ms = moment.time_ms;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < entry->close_count; i++) {
        code = close_due(audit, moment, entry->closes[i]);
    }
    for (uint32_t i = 0; code == CONCLAVE_OK && i < entry->internal_count; i++) {
        code = audit_take_link(audit, entry->internal_commands[i], false);
        if (code == CONCLAVE_OK) {
            code = audit_journey_timers(audit, entry->internal_commands[i]);
        }
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    /* Check these first, because their errors are more specific. */
    code = take_commands(audit, entry);
    if (code == CONCLAVE_OK) {
        code = audit_journey_finish(audit);
    }
    if (code == CONCLAVE_OK && audit->times.next_ms != audit->replay.time_ms) {
        return audit_fault_at(audit, entry->index,
                              "log time by the entries' stamps is not the state's");
    }
    if (code == CONCLAVE_OK) {
        audit_note_covered(audit, entry->index);
        code = audit_check_tree(audit, entry->index);
    }
    return code;
}

/* --- Reading the result --- */

enum conclave_code audit_query(const struct audit *audit, const char *method, struct slice params,
                               struct buffer *answer)
{
    ASSERT(audit != NULL && method != NULL && answer != NULL);
    return audit_replay_query(&audit->replay, audit->summary.last_index, method, params, answer);
}

const struct audit_poll *audit_poll(const struct audit *audit, struct slice id)
{
    ASSERT(audit != NULL);
    return audit_polls_find(&audit->polls, id);
}

const struct audit_matter *audit_matter(const struct audit *audit, struct slice poll,
                                        struct slice question)
{
    ASSERT(audit != NULL);
    return audit_links_find(&audit->links, poll, question);
}
