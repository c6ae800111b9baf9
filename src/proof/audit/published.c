/* Compares the published decisions with the auditor's count, and makes the last checks at the end
 * of the log. */
#include <string.h>

#include "proof/audit/core.h"
#include "proof/audit/figures.h"
#include "proof/audit/notes.h"
#include "common/base/sha256.h"
#include "common/codec/writer.h"

static enum conclave_code compare(struct audit *audit, const struct audit_published *published,
                                  const struct audit_figures *counted)
{
    struct audit_difference difference;
    if (audit_figures_differ(&published->figures, counted, &difference)) {
        return audit_fault_at(
            audit, published->index,
            "decision %.*s/%.*s was published with %s = %llu; its ballots say %llu",
            SHOWN(published->poll), SHOWN(published->question), difference.name,
            (unsigned long long)difference.said, (unsigned long long)difference.is);
    }
    if (!slice_is_text(published->outcome, counted->outcome)) {
        return audit_fault_at(
            audit, published->index,
            "decision %.*s/%.*s was published as \"%.*s\"; its ballots say \"%s\"",
            SHOWN(published->poll), SHOWN(published->question), SHOWN(published->outcome),
            counted->outcome);
    }
    return CONCLAVE_OK;
}

/* Queries the decision in the replayed state. The caller closes `reply`, also after an error. */
static enum conclave_code ask_decision(const struct audit *audit,
                                       const struct audit_published *published,
                                       struct audit_reply *reply)
{
    struct buffer params;
    buffer_init(&params, LIMIT_FRAME_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "poll");
    codec_write_string(&params, published->poll);
    codec_write_text(&params, "question");
    codec_write_string(&params, published->question);
    codec_map_end(map);
    return audit_ask_with(audit, "decision.get", &params, reply);
}

/* Compares the figures of a decision in the replayed state with the auditor's count. The caller of
 * audit_decision compares the replayed state with the published decision. */
static enum conclave_code compare_state(struct audit *audit,
                                        const struct audit_published *published,
                                        const struct audit_poll *poll, unsigned question,
                                        struct slice counted)
{
    struct audit_mismatch mismatch = {.path = ""};
    struct audit_reply reply;
    if (poll->questions[question].contest.options == 0 && poll->delegation_steps == 0 &&
        poll->constitution == 0 && poll->hidden == NULL) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = ask_decision(audit, published, &reply);
    if (code == CONCLAVE_OK) {
        code = audit_figures_compare(counted, &reply.tree.root, &mismatch);
    }
    if (code == CONCLAVE_OK && poll->hidden != NULL) {
        code = audit_hidden_compare(audit, poll, question, value_get(&reply.tree.root, "hidden"));
    }
    if (code == CONCLAVE_OK && poll->constitution > 0) {
        code = audit_compare_decision(audit, poll, question, &reply.tree.root);
    }
    audit_reply_close(&reply);
    return code != CONCLAVE_OK || mismatch.path[0] == '\0'
               ? code
               : audit_fault_at(audit, published->index,
                                "decision %.*s/%.*s has %s = %s; its ballots say %s",
                                SHOWN(published->poll), SHOWN(published->question), mismatch.path,
                                mismatch.said, mismatch.is);
}

static enum conclave_code compare_count(struct audit *audit,
                                        const struct audit_published *published,
                                        const struct audit_poll *poll, unsigned question)
{
    struct audit_figures figures;
    struct buffer written;
    buffer_init(&written, KV_VALUE_BYTES);
    enum conclave_code code =
        audit_polls_counted(&audit->polls, poll, question, &figures, &written);
    if (code == CONCLAVE_OK) {
        code = compare(audit, published, &figures);
    }
    if (code == CONCLAVE_OK) {
        code = compare_state(audit, published, poll, question, buffer_slice(&written));
    }
    buffer_close(&written);
    return code;
}

static enum conclave_code fault_undecided(struct audit *audit,
                                          const struct audit_published *published)
{
    return audit_fault_at(audit, published->index,
                          "decision %.*s/%.*s was published, but the log decides no such question",
                          SHOWN(published->poll), SHOWN(published->question));
}

static enum conclave_code fault_twice(struct audit *audit, const struct audit_published *published)
{
    return audit_fault_at(audit, published->index, "decision %.*s/%.*s was published twice",
                          SHOWN(published->poll), SHOWN(published->question));
}

/* In an audit without a second opinion, checks that the decision is in the replayed state and is
 * published only once. The caller of audit_decision compares the published decision with the
 * replayed one. */
static enum conclave_code check_replayed(struct audit *audit,
                                         const struct audit_published *published)
{
    struct audit_reply reply;
    uint8_t hash[SHA256_BYTES];
    enum conclave_code code = ask_decision(audit, published, &reply);
    if (code == CONCLAVE_OK) {
        sha256(value_bytes(value_get(&reply.tree.root, "id")), hash);
    }
    audit_reply_close(&reply);
    if (code != CONCLAVE_OK) {
        return audit_is_failure(code) ? code : fault_undecided(audit, published);
    }
    if (audit->resumed_index > 0 && published->index <= audit->resumed_index) {
        return fault_twice(audit, published);
    }
    const struct audit_note_key key =
        audit_note_key_of(AUDIT_SPACE_PUBLISHED, slice_of(hash, sizeof hash), 0);
    code = audit_note_read(audit->replay.kv, key, NULL);
    if (code != CONCLAVE_NOT_FOUND) {
        return code == CONCLAVE_OK ? fault_twice(audit, published) : code;
    }
    audit->summary.decisions++;
    return audit_note_write(audit->replay.kv, key, slice_of("", 0));
}

enum conclave_code audit_decision(struct audit *audit, const struct audit_published *published)
{
    ASSERT(audit != NULL && published != NULL && !audit->fault.found);
    if (audit->proof_only) {
        return check_replayed(audit, published);
    }
    struct audit_poll *poll = audit_polls_find(&audit->polls, published->poll);
    unsigned q = 0;
    while (poll != NULL && q < poll->question_count &&
           !slice_is_text(published->question, poll->questions[q].id)) {
        q++;
    }
    if (poll == NULL || q == poll->question_count || poll->state == AUDIT_POLL_OPEN) {
        return fault_undecided(audit, published);
    }
    if (published->index != poll->closed_index) {
        return audit_fault_at(
            audit, published->index,
            "decision %.*s/%.*s was published for entry %llu; the log has it in %llu",
            SHOWN(published->poll), SHOWN(published->question),
            (unsigned long long)published->index, (unsigned long long)poll->closed_index);
    }
    if (poll->questions[q].published) {
        return fault_twice(audit, published);
    }
    poll->questions[q].published = true;
    audit->summary.decisions++;
    return compare_count(audit, published, poll, q);
}

enum conclave_code audit_finish(struct audit *audit)
{
    ASSERT(audit != NULL && !audit->fault.found);
    uint64_t decided = 0;
    for (const struct audit_poll *poll = audit->polls.first; poll != NULL; poll = poll->next) {
        paged_enforce_limit(audit->polls.heap);
        audit->summary.polls++;
        audit->summary.questions += poll->question_count;
        decided += poll->state == AUDIT_POLL_OPEN ? 0 : poll->question_count;
    }
    if (!audit->has_cluster) {
        return audit_fault_at(audit, 0, "the log has no genesis: it is not whole");
    }
    if (audit->wants_cluster &&
        memcmp(audit->wanted_id, audit->cluster_id, sizeof audit->cluster_id) != 0) {
        return audit_fault_at(
            audit, audit->founded_index,
            "this is the log of another cluster: its genesis does not have the cluster "
            "id that was asked for");
    }
    if (audit->note_waits) {
        return audit_fault_at(audit, audit->founded_index, "%s", audit->no_note.text);
    }
    if (audit->proof_only) {
        TRY(audit_replay_count(&audit->replay, &decided));
    }
    if (decided != audit->summary.decisions) {
        return audit_fault_at(
            audit, 0, "the log decides %llu questions; %llu decisions were published",
            (unsigned long long)decided, (unsigned long long)audit->summary.decisions);
    }
    if (!audit->proof_only) {
        TRY(audit_check_people(audit));
        TRY(audit_check_workflow(audit));
    }
    if (audit->constitution.file != NULL) {
        TRY(audit_compare_all(audit));
    }
    return audit_check_tree_end(audit);
}
