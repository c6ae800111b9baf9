/* Verifies the lines around the log entries: head, checkpoint, proof, end and checksum. See
 * verify_lines.h. */
#include <string.h>

#include "commands/proof/readable.h"
#include "common/json/convert.h"
#include "common/schema/texts.h"
#include "commands/proof/verify_lines.h"

/* --- The first line --- */

/* Stores the first line. Its values are checked after all entries have been read. */
static int read_head(struct verify *verify, const json_t *json)
{
    verify->expected = EXPECT_CHECKPOINT;
    verify->head = json_deep_copy(json);
    if (verify->head == NULL) {
        return verify_out_of_memory(verify);
    }
    if (convert_u64(json, "from") != 1) {
        return verify_bad_line(verify, "the export does not begin with the first log entry");
    }
    /* Neither `from_state` nor `recovery` is signed. At least detect a recovered backup from which
     * only `recovery` was removed. */
    return strcmp(convert_text(json, "from_state"), "recovered") != 0 ||
                   json_is_object(json_object_get(json, "recovery"))
               ? 0
               : verify_bad_line(verify, "this backup was recovered from a single node, and its "
                                         "\"recovery\" field was removed");
}

/* Copies the fields in `names` that exist in `from` to `to`. */
static int copy_members(json_t *to, const json_t *from, const char *const *names)
{
    int failed = 0;
    for (; *names != NULL; names++) {
        json_t *value = json_object_get(from, *names);
        failed |= value == NULL ? 0 : json_object_set(to, *names, value);
    }
    return failed;
}

static int check_head(struct verify *verify, const struct audit_summary *summary)
{
    static const char *const of_all[] = {"cluster", NULL};
    static const char *const of_backups[] = {"name", "time", "digest", NULL};
    json_t *cluster = scope_json(&verify->cli->scope, readable_cluster(verify->audit));
    json_t *derived =
        json_pack("{s:O, s:s}", "schema", json_object_get(verify->head, "schema"), "from", "1");
    int failed = cluster == NULL || derived == NULL || copy_members(derived, cluster, of_all) != 0;
    if (failed == 0 && verify->backup) {
        failed = copy_members(derived, cluster, of_backups) |
                 copy_members(derived, verify->head, verify_unsigned_of_backups) |
                 json_object_set_new(derived, "to",
                                     json_sprintf("%llu", (unsigned long long)summary->last_index));
        /* The withholding may be later than the last entry, so the log cannot confirm the mark. */
        if (texts_is_withheld(slice_of_text(convert_text(verify->head, "name")))) {
            failed |= json_object_set(derived, "name", json_object_get(verify->head, "name"));
        }
    } else if (failed == 0) {
        failed = copy_members(derived, verify->head, verify_unsigned_of_exports);
    }
    if (failed != 0) {
        json_decref(derived);
        derived = NULL;
    }
    return verify_compare(verify, 0, verify->head, derived);
}

/* --- Checkpoints --- */

typedef enum conclave_code link_handler(struct verify *verify, void *context, struct slice link);

static int each_link(struct verify *verify, const json_t *json, link_handler *handle, void *context)
{
    const json_t *links = json_object_get(json, "links");
    struct buffer link;
    int status = 0;
    if (links != NULL && !json_is_array(links)) {
        return verify_bad_line(verify, "\"links\" is not a list");
    }
    buffer_init(&link, SIGNERS_LINK_BYTES);
    for (size_t i = 0; status == 0 && i < json_array_size(links); i++) {
        buffer_clear(&link);
        status = convert_base64_parse(convert_item_text(links, i), &link)
                     ? verify_conclude(verify, handle(verify, context, buffer_slice(&link)))
                     : verify_bad_line(verify, "an item of \"links\" is not base64url");
    }
    buffer_close(&link);
    return status;
}

static enum conclave_code expect_link(struct verify *verify, void *context, struct slice link)
{
    (void)context;
    return audit_expect_link(verify->audit, link);
}

static enum conclave_code follow_link(struct verify *verify, void *context, struct slice link)
{
    return audit_follow(verify->audit, context, link);
}

/* Verifies the checkpoint in a line, following the line's links from the first signers to the
 * checkpoint's signers. The field `size_name` must equal the checkpoint's number of leaves.
 * `proven` lists the other fields that the line may have, which need no further check. */
static int check_checkpoint(struct verify *verify, const json_t *json, const char *size_name,
                            const char *const *proven)
{
    struct audit_signers signers;
    uint64_t size = 0;
    audit_founders(verify->audit, &signers);
    TRY(each_link(verify, json, follow_link, &signers));
    TRY(verify_conclude(verify, audit_signed(verify->audit, &signers,
                                             slice_of_text(convert_text(json, "note")), &size)));
    json_t *derived = json_pack("{s:o}", size_name, json_sprintf("%llu", (unsigned long long)size));
    if (derived != NULL && copy_members(derived, json, proven) != 0) {
        json_decref(derived);
        derived = NULL;
    }
    return verify_compare(verify, 0, json, derived);
}

static int read_checkpoint(struct verify *verify, const json_t *json)
{
    verify->expected = EXPECT_ENTRY;
    verify->checkpoint = json_deep_copy(json);
    if (verify->checkpoint == NULL) {
        return verify_out_of_memory(verify);
    }
    TRY(each_link(verify, json, expect_link, NULL));
    return verify_conclude(
        verify, audit_expect_note(verify->audit, slice_of_text(convert_text(json, "note"))));
}

/* Reads a later checkpoint that covers all entries, from a log that has grown while the backup was
 * saved. */
static int check_proof(struct verify *verify, const json_t *json)
{
    static const char *const proven[] = {"schema", "note", "links", "from", "hashes", NULL};
    verify->expected = EXPECT_END;
    struct audit_summary summary;
    const json_t *hashes = json_object_get(json, "hashes");
    struct merkle_proof proof = {.count = (unsigned)json_array_size(hashes)};
    if (!json_is_array(hashes) || json_array_size(hashes) > MERKLE_PROOF_HASHES) {
        return verify_bad_line(verify, "\"hashes\" is not a valid proof");
    }
    for (unsigned i = 0; i < proof.count; i++) {
        if (!convert_hex_parse(convert_item_text(hashes, i), proof.hashes[i].bytes,
                               MERKLE_HASH_BYTES)) {
            return verify_bad_line(verify, "\"hashes\" is not a valid proof");
        }
    }
    audit_summary(verify->audit, &summary);
    if (convert_u64(json, "from") != summary.leaves) {
        return verify_bad_line(verify, "\"from\" is not the number of leaves in the entries");
    }
    const uint64_t logged_set = audit_present_signers(verify->audit)->set.number;
    TRY(each_link(verify, json, expect_link, NULL));
    verify->has_later_signers = audit_present_signers(verify->audit)->set.number != logged_set;
    TRY(verify_conclude(
        verify, audit_covered(verify->audit, slice_of_text(convert_text(json, "note")), &proof)));
    return check_checkpoint(verify, json, "to", proven);
}

/* --- The end --- */

static int check_end(struct verify *verify, const json_t *json, const struct audit_summary *summary)
{
    return verify_compare(
        verify, 0, json,
        json_pack("{s:s, s:o, s:o, s:o}", "schema", "conclave.end.v1", "entries",
                  json_sprintf("%llu", (unsigned long long)summary->entries), "commands",
                  json_sprintf("%llu", (unsigned long long)summary->commands), "decisions",
                  json_sprintf("%llu", (unsigned long long)summary->decisions)));
}

static int finish(struct verify *verify, const json_t *json)
{
    verify->expected = verify->backup ? EXPECT_CHECKSUM : EXPECT_NOTHING;
    static const char *const proven[] = {"schema", "note", "links", NULL};
    struct audit_summary summary;
    audit_summary(verify->audit, &summary);
    TRY(check_end(verify, json, &summary));
    TRY(verify_conclude(verify, audit_finish(verify->audit)));
    if (verify->checkpoint != NULL) {
        TRY(check_checkpoint(verify, verify->checkpoint, "size", proven));
    }
    return check_head(verify, &summary);
}

/* Verifies the last line of a backup. Compares it byte by byte. */
int verify_checksum(struct verify *verify, const char *text, size_t size)
{
    char expected[BACKUP_CHECKSUM_LINE_BYTES];
    verify->expected = EXPECT_NOTHING;
    backup_hash_line(&verify->hash, expected);
    return slice_is_text(slice_of(text, size), expected)
               ? 0
               : verify_bad_line(verify,
                                 "the backup is damaged: the checksum in this line does not match");
}

int verify_line(struct verify *verify, const json_t *json)
{
    const char *schema = convert_text(json, "schema");
    bool is_entry = strcmp(schema, "conclave.entry.v1") == 0;
    if (verify->expected == EXPECT_HEAD) {
        verify->backup = strcmp(schema, BACKUP_HEAD_SCHEMA) == 0;
        return verify->backup || strcmp(schema, "conclave.export.v1") == 0
                   ? read_head(verify, json)
                   : verify_bad_line(verify,
                                     "this is not an export: the first line is not its head");
    }
    if (strcmp(schema, "conclave.checkpoint.v1") == 0 && verify->expected == EXPECT_CHECKPOINT) {
        return read_checkpoint(verify, json);
    }
    if (is_entry && (verify->expected == EXPECT_CHECKPOINT || verify->expected == EXPECT_ENTRY)) {
        verify->expected = EXPECT_ENTRY;
        return verify_entry(verify, json);
    }
    bool may_end = verify->expected >= EXPECT_CHECKPOINT && verify->expected <= EXPECT_END;
    if (strcmp(schema, "conclave.decision.v1") == 0 && may_end && verify->expected != EXPECT_END) {
        verify->expected = EXPECT_DECISION;
        return verify_decision(verify, json);
    }
    if (strcmp(schema, "conclave.proof.v1") == 0 && verify->backup && may_end &&
        verify->expected != EXPECT_END) {
        return check_proof(verify, json);
    }
    if (strcmp(schema, "conclave.end.v1") == 0 && may_end) {
        return finish(verify, json);
    }
    return verify_bad_line(verify, "this kind of line cannot come here");
}
