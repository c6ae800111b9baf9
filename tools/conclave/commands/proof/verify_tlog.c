/* Passes the entries and decisions of an export to the auditor, and compares their readable fields
 * with the signed bytes. See verify_lines.h. */
#include <inttypes.h>
#include <string.h>

#include "common/base/decimal.h"
#include "common/base/state_version.h"
#include "common/schema/texts.h"
#include "commands/proof/readable.h"
#include "common/json/convert.h"
#include "common/json/entry_json.h"
#include "commands/proof/verify_lines.h"

static bool differs(const json_t *shown, const json_t *derived)
{
    struct readable_difference unused = {.where = ""};
    return readable_differs(shown, derived, &unused);
}

/* --- Entries --- */

static int read_commands(struct verify *verify, const json_t *commands)
{
    /* Reserve the memory at once, because the slices point into it. */
    size_t offset[LIMIT_BATCH_COMMANDS + 1] = {0};
    size_t count = json_array_size(commands);
    buffer_clear(&verify->commands);
    for (size_t i = 0; i < count; i++) {
        const json_t *command = json_array_get(commands, i);
        const char *code = convert_text(command, "code");
        verify->items[i].code = conclave_code_from_name(code, strlen(code));
        if (verify->items[i].code == CONCLAVE_CODE_COUNT) {
            return verify_bad_line(verify, "a command has an unknown result code");
        }
        if (!convert_base64_parse(convert_text(command, "command"), &verify->commands)) {
            return verify_bad_line(verify, "\"command\" is not base64url");
        }
        offset[i + 1] = verify->commands.size;
    }
    for (size_t i = 0; i < count; i++) {
        verify->items[i].bytes =
            slice_of(verify->commands.data + offset[i], offset[i + 1] - offset[i]);
    }
    return 0;
}

static int read_internal_commands(struct verify *verify, const json_t *internal_commands)
{
    if (internal_commands != NULL && (!json_is_array(internal_commands) ||
                                      json_array_size(internal_commands) > LIMIT_BATCH_NOTICES)) {
        return verify_bad_line(verify, "\"notices\" is not a list within its limits");
    }
    int status = 0;
    struct buffer bytes;
    buffer_init(&bytes, LIMIT_NOTICE_BYTES);
    for (size_t i = 0; i < json_array_size(internal_commands); i++) {
        buffer_clear(&bytes);
        if (!convert_base64_parse(convert_text(json_array_get(internal_commands, i), "notice"),
                                  &bytes) ||
            bytes.size == 0) {
            status = verify_bad_line(
                verify, "an item of \"notices\" is not a valid internal command in base64url");
            break;
        }
        memcpy(verify->internal_bytes[i], bytes.data, bytes.size);
        verify->internal_commands[i] = slice_of(verify->internal_bytes[i], bytes.size);
    }
    buffer_close(&bytes);
    return status;
}

/* Checks that terms begin at 1 and do not go back. */
static int check_term(struct verify *verify, uint64_t term)
{
    if (term < 1 || term < verify->last_term) {
        return verify_bad_line(
            verify, "the entry's \"term\" is missing, or lower than that of the entry before");
    }
    verify->last_term = term;
    return 0;
}

/* Checks the unsigned fields: terms and types must at least be possible. */
static int check_unsigned(struct verify *verify, const json_t *json, const char *type)
{
    uint64_t term;
    if (strcmp(type, "batch") != 0 && strcmp(type, "barrier") != 0 &&
        strcmp(type, "configuration") != 0) {
        return verify_bad_line(verify, "unknown type of entry");
    }
    return check_term(verify, decimal_parse_u64(convert_text(json, "term"), &term) ? term : 0);
}

/* Records a doubt if an entry's timestamp is lower than an earlier entry's. Log time is the highest
 * timestamp so far, so no signature covers the lower one. */
static void check_stamp(struct verify *verify, const struct audit_entry *entry)
{
    if (entry->batch && entry->time_ms < verify->last_stamp_ms) {
        verify_doubt(verify,
                     "log %" PRIu64 ": the \"time\" is earlier than that of an entry before it",
                     entry->index);
    } else if (entry->batch) {
        verify->last_stamp_ms = entry->time_ms;
    }
}

static int replay_entry(struct verify *verify, const struct audit_entry *entry)
{
    check_stamp(verify, entry);
    verify->command_count += entry->command_count;
    enum conclave_code code = audit_entry(verify->audit, entry);
    if (audit_state_version(verify->audit) < STATE_VERSION_5) {
        verify->last_index_before_5 = entry->index;
    }
    TRY(verify_conclude(verify, code));
    const struct verify_wish *wish = verify->wish;
    if (wish->read != nullptr) {
        wish->read(entry, wish->context);
    }
    if (wish->replayed != NULL) {
        return wish->replayed(verify->cli, verify->audit, entry->index, wish->context);
    }
    return 0;
}

static int compare_entry(struct verify *verify, const json_t *json, const struct audit_entry *entry)
{
    struct audit_summary summary;
    audit_totals(verify->audit, &summary);
    /* After log time was set back, nodes show the log time of earlier entries too, if it differs
     * from the timestamp. */
    bool dated = summary.set_back || !convert_is_null(json, "log_time");
    json_t *derived = readable_entry(entry, &summary, dated, convert_text(json, "term"),
                                     convert_text(json, "type"));
    if (audit_state_version(verify->audit) < STATE_VERSION_4 && differs(json, derived)) {
        entry_json_spell_as_before_4(derived);
    }
    return verify_compare(verify, entry->index, json, derived);
}

int verify_entry(struct verify *verify, const json_t *json)
{
    const json_t *closes = json_object_get(json, "closes");
    const json_t *commands = json_object_get(json, "commands");
    const json_t *internal_commands = json_object_get(json, "notices");
    const char *type = convert_text(json, "type");
    if (!json_is_array(closes) || !json_is_array(commands) ||
        json_array_size(closes) > LIMIT_OPEN_POLLS ||
        json_array_size(commands) > LIMIT_BATCH_COMMANDS) {
        return verify_bad_line(verify,
                               "\"closes\" and \"commands\" are not lists within their limits");
    }
    TRY(check_unsigned(verify, json, type));
    TRY(read_commands(verify, commands));
    TRY(read_internal_commands(verify, internal_commands));
    for (size_t i = 0; i < json_array_size(closes); i++) {
        verify->closes[i] = slice_of_text(convert_item_text(closes, i));
    }
    const struct audit_entry entry = {
        .index = convert_u64(json, "index"),
        .batch = strcmp(type, "batch") == 0,
        .time_ms = convert_u64(json, "time"),
        .closes = verify->closes,
        .close_count = (uint32_t)json_array_size(closes),
        .commands = verify->items,
        .command_count = (uint32_t)json_array_size(commands),
        .with_internal_commands = internal_commands != NULL,
        .internal_commands = verify->internal_commands,
        .internal_count = (uint32_t)json_array_size(internal_commands)};
    TRY(replay_entry(verify, &entry));
    return compare_entry(verify, json, &entry);
}

/* Returns true if the line has the "log_time" that compare_entry expects. It is the only field that
 * does not follow from the line's own bytes. */
static bool has_right_log_time(const struct verify *verify, const struct entry_line *line)
{
    struct audit_summary summary;
    audit_totals(verify->audit, &summary);
    bool differs = summary.entry_ms != line->time_ms;
    return line->has_log_time ? differs && line->log_time_ms == summary.entry_ms
                              : !differs || !summary.set_back;
}

int verify_usual_entry(struct verify *verify, struct slice text)
{
    const struct entry_line *line = &verify->usual;
    for (uint32_t i = 0; i < line->command_count; i++) {
        verify->items[i] = (struct audit_command){line->commands[i], line->codes[i]};
    }
    const struct audit_entry entry = {.index = line->index,
                                      .batch = true,
                                      .time_ms = line->time_ms,
                                      .commands = verify->items,
                                      .command_count = line->command_count,
                                      .with_internal_commands = line->with_internal_commands};
    TRY(check_term(verify, line->term));
    TRY(replay_entry(verify, &entry));
    if (has_right_log_time(verify, line)) {
        return 0;
    }
    json_t *json = json_loadb((const char *)text.data, text.size, JSON_ALLOW_NUL, NULL);
    int status = json == NULL ? verify_out_of_memory(verify) : compare_entry(verify, json, &entry);
    json_decref(json);
    return status;
}

/* --- Decisions --- */

static void read_pair(const json_t *object, const char *key, uint64_t pair[2])
{
    const json_t *array = json_object_get(object, key);
    pair[0] = convert_item_u64(array, 0);
    pair[1] = convert_item_u64(array, 1);
}

/* Returns the decision with the id POLL/QUESTION, or NULL if the log does not have it. */
static json_t *linked_decision(struct scope *scope, const struct verify *verify, const char *link)
{
    const char *slash = strchr(link, '/');
    if (slash == NULL || (size_t)(slash - link) > LIMIT_ID_BYTES) {
        return NULL;
    }
    const char *poll = scope_copy(scope, slice_of(link, (size_t)(slash - link)));
    json_t *decision = readable_decision(verify->audit, poll, slash + 1, CONTEST_WORDING_LATEST);
    return decision == NULL ? NULL : scope_json(scope, decision);
}

static const char *proposal_of(const json_t *decision)
{
    return convert_text(json_object_get(decision, "tally"), "proposal");
}

/* Removes `superseded_by` from the derived decision if the export lacks this link and it points to
 * a decision on another proposal. State machine version 3 made such links. Nodes do not show them
 * after the upgrade to version 4, which may be later than the export's last entry. */
static void drop_foreign_link(struct verify *verify, struct scope *scope, const json_t *json,
                              json_t *derived)
{
    if (derived == NULL || !convert_is_null(json, "superseded_by") ||
        !convert_is_null(derived, "replaced_by")) {
        return;
    }
    json_t *later = linked_decision(scope, verify, convert_text(derived, "superseded_by"));
    if (later != NULL && strcmp(proposal_of(later), proposal_of(derived)) != 0) {
        verify_doubt(verify, "decision %s: \"superseded_by\" does not name \"%s\"",
                     convert_text(json, "id"), convert_text(later, "id"));
        (void)json_object_del(derived, "superseded_by");
    }
}

/* Records a doubt about a link to a decision that is not in the export. Returns false if the
 * decision is there. */
static bool is_later_link(struct verify *verify, struct scope *scope, const json_t *json,
                          const char *name, const char *link)
{
    if (strchr(link, '/') == NULL || linked_decision(scope, verify, link) != NULL) {
        return false;
    }
    verify_doubt(verify, "decision %s: \"%s\" names \"%s\", which is not decided in this export",
                 convert_text(json, "id"), name, link);
    return true;
}

/* Returns a copy without links to decisions that are not in the export, or NULL. Releases without
 * state machine version 4 export decisions as they are at the end of the command, which may be
 * after the last exported entry. */
static json_t *without_later_links(struct verify *verify, struct scope *scope, const json_t *json)
{
    const json_t *upheld_by = json_object_get(json, "upheld_by");
    json_t *copy = scope_json(scope, json_copy((json_t *)(uintptr_t)json)); /* reads `json` only */
    int failed = copy == NULL;
    if (is_later_link(verify, scope, json, "superseded_by", convert_text(json, "superseded_by"))) {
        failed |= json_object_del(copy, "superseded_by");
        (void)json_object_del(copy, "replaced_by"); /* earlier releases do not have it */
    }
    if (json_is_array(upheld_by)) {
        json_t *kept = json_array();
        for (size_t i = 0; i < json_array_size(upheld_by); i++) {
            if (!is_later_link(verify, scope, json, "upheld_by", convert_item_text(upheld_by, i))) {
                failed |= json_array_append(kept, json_array_get(upheld_by, i));
            }
        }
        failed |= json_object_set_new(copy, "upheld_by", kept);
    }
    return failed != 0 || scope->failed ? NULL : copy;
}

/* Puts the marks of withheld texts from the export's decision into the derived one. The withholding
 * may be later than the last exported entry, so the log cannot confirm them. But only members'
 * texts can be withheld, which are `true` in `texts`. The recursion is bounded, because the codec
 * limits the depth of `derived`. */
static void adopt_marks(const json_t *shown, json_t *derived, const json_t *texts)
{
    const char *key;
    json_t *value;
    if (json_is_true(texts) && json_is_string(shown) && json_is_string(derived) &&
        texts_is_withheld(slice_of(json_string_value(shown), json_string_length(shown)))) {
        (void)json_string_set(derived, json_string_value(shown)); /* else the two differ */
    }
    for (size_t i = 0; i < json_array_size(derived); i++) {
        adopt_marks(json_array_get(shown, i), json_array_get(derived, i), json_array_get(texts, i));
    }
    json_object_foreach(derived, key, value)
    {
        const char *digests = strcmp(key, "digests") == 0 ? convert_text(shown, key) : "";
        size_t zeros = strspn(digests, "0");
        if (zeros > 0 && digests[zeros] == '\0' && zeros == json_string_length(value)) {
            (void)json_string_set(value, digests); /* those of a withholding in force are zeros */
        }
        adopt_marks(json_object_get(shown, key), value, json_object_get(texts, key));
    }
}

/* Returns whether two lines of a decision agree in the fields that depend on the wording. */
static bool is_worded_alike(const json_t *shown, const json_t *derived)
{
    return !differs(json_object_get(shown, "text"), json_object_get(derived, "text")) &&
           !differs(json_object_get(json_object_get(shown, "tally"), "tiebreaks"),
                    json_object_get(json_object_get(derived, "tally"), "tiebreaks"));
}

/* Returns the earliest wording of any release that can have written the decision of this log index.
 * So nobody can hide a broken tie in a newer file. An early part of a backup may be older than an
 * upgrade. */
static enum contest_wording earliest_wording(const struct verify *verify, uint64_t index)
{
    bool may_be_old = verify->input.source.parts > 0
                          ? index <= verify->last_index_before_5
                          : audit_state_version(verify->audit) < STATE_VERSION_5;
    return may_be_old ? CONTEST_WORDING_STORED : CONTEST_WORDING_TIES;
}

/* Derives a decision in the wording that its line has. The file's head cannot tell which that is,
 * because different releases may have written the parts of one backup. If no wording fits,
 * uses the latest one, so that the caller's comparison reports the difference. */
static json_t *derive_as_worded(const struct verify *verify, const json_t *json)
{
    const char *poll = convert_text(json, "poll");
    const char *question = convert_text(json, "question");
    json_t *latest = readable_decision(verify->audit, poll, question, CONTEST_WORDING_LATEST);
    if (latest == NULL || is_worded_alike(json, latest)) {
        return latest;
    }
    for (enum contest_wording wording = earliest_wording(verify, convert_u64(latest, "index"));
         wording < CONTEST_WORDING_LATEST; wording++) {
        json_t *derived = readable_decision(verify->audit, poll, question, wording);
        if (derived == NULL || is_worded_alike(json, derived)) {
            json_decref(latest);
            return derived;
        }
        json_decref(derived);
    }
    return latest;
}

/* Removes what a later enactment can add to a tally, unless the file shows it. A part of a backup
 * can be older than the seating of an election's winners. */
static void drop_enactment(const struct verify *verify, const json_t *shown, json_t *derived)
{
    const json_t *earlier = json_object_get(shown, "election");
    if (json_object_get(shown, "unenacted") == NULL) {
        (void)json_object_del(derived, "unenacted");
    }
    if (verify->input.source.parts > 0 &&
        json_array_size(json_object_get(earlier, "seated")) == 0 &&
        json_array_size(json_object_get(earlier, "skipped")) == 0) {
        readable_drop_seating(derived);
    }
}

static int compare_decision(struct verify *verify, const json_t *json)
{
    struct scope scope = {.parent = &verify->cli->scope};
    json_t *shown = without_later_links(verify, &scope, json);
    json_t *derived = derive_as_worded(verify, json);
    /* Later entries can change these fields, so only a recovered backup has them. */
    if (json_object_get(json, "in_force") == NULL) {
        (void)json_object_del(derived, "in_force");
    }
    if (json_object_get(json, "statement") == NULL) {
        (void)json_object_del(derived, "statement");
    }
    drop_enactment(verify, json_object_get(json, "tally"), json_object_get(derived, "tally"));
    if (verify->input.source.parts > 0) {
        backup_parts_drop_links(derived);
    } else if (shown != NULL) {
        drop_foreign_link(verify, &scope, shown, derived);
    }
    if (differs(shown, derived)) {
        json_t *texts = readable_decision_texts(verify->audit, convert_text(json, "poll"),
                                                convert_text(json, "question"));
        adopt_marks(shown, derived, scope_json(&scope, texts));
        shown = texts == NULL ? NULL : shown; /* reported as a lack of memory */
    }
    int status = verify_compare(verify, convert_u64(json, "index"), shown, derived);
    scope_clear(&scope);
    return status;
}

int verify_decision(struct verify *verify, const json_t *json)
{
    const json_t *tally = json_object_get(json, "tally");
    const json_t *roll = json_object_get(tally, "roll");
    const json_t *verdict = json_object_get(tally, "verdict");
    struct audit_published published = {.poll = slice_of_text(convert_text(json, "poll")),
                                        .question = slice_of_text(convert_text(json, "question")),
                                        .outcome = slice_of_text(convert_text(json, "outcome")),
                                        .index = convert_u64(json, "index")};
    if (verify->use == VERIFY_CACHE_CONTINUE &&
        strcmp(convert_text(json_object_get(json, "hidden"), "mode"), "secret") == 0) {
        return VERIFY_AGAIN; /* only the second opinion finds a false result of trustees */
    }
    struct audit_figures *figures = &published.figures;
    figures->ballots = convert_u64(tally, "ballots");
    figures->answers = convert_u64(tally, "answers");
    figures->left_out = convert_u64(tally, "left_out");
    figures->score_sum = convert_u64(tally, "score_sum");
    read_pair(tally, "yes", figures->yes);
    read_pair(tally, "no", figures->no);
    read_pair(tally, "abstain", figures->abstain);
    read_pair(tally, "scored", figures->scored);
    figures->roll_heads = convert_u64(roll, "heads");
    figures->roll_weight = convert_u64(roll, "weight");
    figures->roll_veto_class = convert_u64(roll, "veto_class");
    figures->roll_experts = convert_u64(roll, "experts");
    read_pair(verdict, "support", figures->support);
    read_pair(verdict, "quorum", figures->quorum);
    read_pair(verdict, "veto", figures->veto);
    figures->approvals = convert_u64(verdict, "approvals");
    figures->objections = convert_u64(verdict, "objections");
    TRY(verify_conclude(verify, audit_decision(verify->audit, &published)));
    return compare_decision(verify, json);
}
