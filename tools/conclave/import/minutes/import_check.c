/* Finds members and earlier versions of imported minutes in the cluster. Records nothing. */
#include <string.h>

#include "common/json/convert.h"
#include "import/minutes/import.h"

#define CLASS_PREFIX "minutes:"

/* Writes the name of a version, such as "0003" or "0003-v2". */
static void name_of(const struct import *import, unsigned version, char name[IMPORT_VERSION_BYTES])
{
    char suffix[13] = "";
    if (version > 1) {
        snprintf(suffix, sizeof suffix, "-v%u", version);
    }
    snprintf(name, IMPORT_VERSION_BYTES, "%s%s", import->minutes.id, suffix);
}

void import_poll_id(const struct import *import, unsigned version, char id[LIMIT_ID_BYTES + 1])
{
    char name[IMPORT_VERSION_BYTES];
    name_of(import, version, name);
    snprintf(id, LIMIT_ID_BYTES + 1, "minutes-%s", name);
}

bool import_name_version(struct import *import, unsigned version)
{
    import->version = version;
    name_of(import, version, import->name);
    import_poll_id(import, version, import->poll);
    int size = snprintf(import->voters_class, sizeof import->voters_class, CLASS_PREFIX "%s",
                        import->name);
    int general = snprintf(import->general_class, sizeof import->general_class,
                           CLASS_PREFIX "%s:general", import->name);
    return size > 0 && general > 0 && (size_t)general < sizeof import->general_class;
}

/* --- Members --- */

bool import_is_historic(const json_t *member)
{
    size_t i;
    const json_t *label;
    const json_t *classes = json_object_get(member, "classes");
    json_array_foreach(classes, i, label)
    {
        if (strncmp(json_string_value(label), CLASS_PREFIX, sizeof CLASS_PREFIX - 1) != 0) {
            return false;
        }
    }
    return json_array_size(classes) > 0 && json_array_size(json_object_get(member, "roles")) == 0;
}

static bool has_in_force(const json_t *member, const uint8_t public_key[AUTH_PUBLIC_KEY_BYTES])
{
    size_t i;
    const json_t *key;
    json_array_foreach(json_object_get(member, "keys"), i, key)
    {
        uint8_t stored[AUTH_PUBLIC_KEY_BYTES];
        if (convert_is_null(key, "ended") &&
            convert_hex_parse(convert_text(key, "key"), stored, sizeof stored) &&
            memcmp(stored, public_key, sizeof stored) == 0) {
            return true;
        }
    }
    return false;
}

/* Checks that an existing member can vote in these minutes: one of its keys is in the directory of
 * keys, and its weight is 1. */
static int check_member(struct import *import, const struct minutes_ballot *ballot,
                        const json_t *member)
{
    char path[CLI_PATH_BYTES + LIMIT_ID_BYTES + 8];
    char id[LIMIT_ID_BYTES + 1];
    struct auth_key key;
    snprintf(path, sizeof path, "%s/%s.key", import->keys_directory, ballot->voter);
    enum conclave_code code = auth_key_load(path, id, &key);
    bool same = code == CONCLAVE_OK && has_in_force(member, key.public_key);
    auth_key_wipe(&key);
    char hint[LIMIT_ID_BYTES * 3 + 160];
    snprintf(hint, sizeof hint,
             "name the directory with the member's own key by --keys, or give the voter of these "
             "minutes an id of its own: --map '%s=%s.%s'",
             ballot->file, ballot->voter, import->minutes.id);
    if (!same) {
        return cli_error(import->cli, CONCLAVE_DUPLICATE_ID, hint,
                         "%s is a member already, with another key than %s", ballot->voter, path);
    }
    if (convert_u64(member, "weight") != 1) {
        return cli_error(import->cli, CONCLAVE_DUPLICATE_ID, hint,
                         "%s is a member whose vote weighs %s; in these minutes each weighs 1",
                         ballot->voter, convert_text(member, "weight"));
    }
    return 0;
}

int import_check_members(struct import *import)
{
    int status = 0;
    for (size_t i = 0; i < import->minutes.ballot_count && status == 0; i++) {
        const struct minutes_ballot *ballot = &import->minutes.ballots[i];
        json_t *member = import_find_by_id(import, "member.get", ballot->voter, &status);
        if (status == 0 && member != NULL) {
            status = check_member(import, ballot, member);
        }
        (void)json_object_set_new(import->members, ballot->voter,
                                  member == NULL ? json_null() : member);
    }
    return status;
}

/* --- Versions --- */

/* Returns whether the poll is from the same files and options. A cancelled poll does not count,
 * because it decided nothing. */
static bool is_this_version(const struct import *import, const json_t *poll)
{
    uint8_t stored[AUTH_SHA256_BYTES];
    const json_t *imported = json_object_get(poll, "imported");
    return strcmp(convert_text(poll, "state"), "cancelled") != 0 &&
           convert_hex_parse(convert_text(imported, "sha256"), stored, sizeof stored) &&
           memcmp(stored, import->minutes.sha256, sizeof stored) == 0;
}

static int refuse_other_files(struct import *import)
{
    bool named = import_name_version(import, 1); /* the error names the first version */
    ASSERT(named);
    return cli_error(import->cli, CONCLAVE_DUPLICATE_ID,
                     "--new-version imports these as a correction, which supersedes what was "
                     "imported; the old poll stays",
                     "the poll %s is there already, from other files, with other options or "
                     "cancelled",
                     import->poll);
}

static int find_poll(struct import *import, unsigned version, json_t **poll)
{
    int status;
    *poll = NULL;
    if (!import_name_version(import, version)) {
        return cli_error(import->cli, CONCLAVE_BAD_VALUE,
                         "give the folder a shorter name, with --map FOLDER=ID",
                         "the id %s is too long for a second version", import->minutes.id);
    }
    *poll = import_find_by_id(import, "poll.get", import->poll, &status);
    return status;
}

/* Searches the versions in order, because their numbers have no gaps. With --new-version, only a
 * match with the latest version counts: older files may be imported again to undo a correction. */
int import_find_version(struct import *import, json_t **poll)
{
    bool wants_new = args_given(&import->cli->args, "new-version");
    unsigned same = 0; /* the latest version with these files */
    unsigned version = 0;
    bool there;
    *poll = NULL;
    do {
        json_t *found;
        int status = find_poll(import, ++version, &found);
        if (status != 0) {
            json_decref(*poll);
            *poll = NULL;
            return status;
        }
        if (found != NULL && is_this_version(import, found)) {
            json_decref(*poll);
            *poll = json_incref(found);
            same = version;
        }
        there = found != NULL;
        json_decref(found);
    } while (there && version < IMPORT_VERSIONS_MAX);
    if (same > 0 && (!wants_new || same + 1 == version)) {
        return import_name_version(import, same) ? 0 : refuse_other_files(import);
    }
    json_decref(*poll);
    *poll = NULL;
    return !there && (version == 1 || wants_new) ? 0 : refuse_other_files(import);
}

int import_corrected(struct import *import, const char *question,
                     char decision[2 * LIMIT_ID_BYTES + 2])
{
    decision[0] = '\0';
    for (unsigned version = import->version; version > 1; version--) {
        int status;
        char poll[LIMIT_ID_BYTES + 1];
        import_poll_id(import, version - 1, poll);
        struct body params;
        body_init(&params);
        body_text(&params, "poll", poll);
        body_text(&params, "question", question);
        json_t *found = import_find(import, "decision.get", &params, &status);
        if (status != 0) {
            return status;
        }
        char outcome[32];
        snprintf(outcome, sizeof outcome, "%s", convert_text(found, "outcome"));
        json_decref(found);
        if (strcmp(outcome, "passed") == 0 || strcmp(outcome, "failed") == 0 ||
            strcmp(outcome, "rejected_by_veto") == 0) {
            snprintf(decision, 2 * LIMIT_ID_BYTES + 2, "%s/%s", poll, question);
            return 0;
        }
        if (strcmp(outcome, "to_revision") == 0) {
            return 0; /* there is no decision in force */
        }
    }
    return 0;
}
