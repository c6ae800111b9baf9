/* Finds members and earlier versions of imported minutes in the cluster. Records nothing. */
#include <string.h>

#include "import/minutes/import.h"

#define CLASS_PREFIX "minutes:"

/* Returns the name of a version, such as "0003" or "0003-v2". */
static const char *name_of(const struct import *import, unsigned version)
{
    return version > 1 ? scope_format(&import->cli->scope, "%s-v%u", import->minutes.id, version)
                       : import->minutes.id;
}

const char *import_poll_id(const struct import *import, unsigned version)
{
    return scope_format(&import->cli->scope, "minutes-%s", name_of(import, version));
}

bool import_name_version(struct import *import, unsigned version)
{
    struct scope *scope = &import->cli->scope;
    import->version = version;
    import->name = name_of(import, version);
    import->poll = import_poll_id(import, version);
    import->voters_class = scope_format(scope, CLASS_PREFIX "%s", import->name);
    import->general_class = scope_format(scope, CLASS_PREFIX "%s:general", import->name);
    return strlen(import->general_class) <= LIMIT_LABEL_BYTES;
}

/* --- Members --- */

const char *import_key_path(const struct import *import, const char *member)
{
    return key_imported_path(&import->cli->scope, import->keys_directory, member);
}

bool import_is_class(const char *label)
{
    return strncmp(label, CLASS_PREFIX, sizeof CLASS_PREFIX - 1) == 0;
}

static bool has_valid_key(struct answer member, const uint8_t public_key[AUTH_PUBLIC_KEY_BYTES])
{
    const char *wanted = scope_hex(member.scope, slice_of(public_key, AUTH_PUBLIC_KEY_BYTES));
    answer_foreach (key, member, "keys") {
        if (!answer_has(key, "ended") && answer_is(key, "key", wanted)) {
            return true;
        }
    }
    return false;
}

/* Checks that an existing member can vote in these minutes: one of its keys is in the directory of
 * keys, and its weight is 1. */
static int check_member(struct import *import, const struct minutes_ballot *ballot,
                        struct answer member)
{
    const char *path = import_key_path(import, ballot->voter);
    char id[LIMIT_ID_BYTES + 1];
    struct auth_key key;
    bool same = auth_key_load(path, id, &key) == CONCLAVE_OK &&
                has_valid_key(member, key.public_key);
    auth_key_wipe(&key);
    if (same && answer_u64(member, "weight") == 1) {
        return 0;
    }
    const char *hint = scope_format(
        member.scope,
        "name the directory with the member's own key by --keys, or give the voter of these "
        "minutes an id of its own: --map '%s=%s.%s'",
        ballot->file, ballot->voter, import->minutes.id);
    if (!same) {
        return cli_error(import->cli, CONCLAVE_DUPLICATE_ID, hint,
                         "%s is a member already, with another key than %s", ballot->voter, path);
    }
    return cli_error(import->cli, CONCLAVE_DUPLICATE_ID, hint,
                     "%s is a member whose vote weighs %s; in these minutes each weighs 1",
                     ballot->voter, answer_text(member, "weight"));
}

int import_check_members(struct import *import)
{
    int status = 0;
    for (size_t i = 0; i < import->minutes.ballot_count && status == 0; i++) {
        const struct minutes_ballot *ballot = &import->minutes.ballots[i];
        struct answer member = import_lookup_id(import->cli, "member.get", ballot->voter);
        status = import->cli->status;
        if (member.json != NULL) {
            status = check_member(import, ballot, member);
            (void)json_object_set(import->members.json, ballot->voter, member.json);
        }
    }
    return status;
}

/* --- Versions --- */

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

/* Searches the versions in order, because their numbers have no gaps. With --new-version, only a
 * match with the latest version counts: older files may be imported again to undo a correction. */
int import_find_version(struct import *import, struct answer *poll)
{
    struct cli *cli = import->cli;
    bool wants_new = args_given(&cli->args, "new-version");
    unsigned same = 0; /* the latest version with these files */
    unsigned version = 0;
    struct answer found;
    do {
        if (!import_name_version(import, ++version)) {
            return cli_error(cli, CONCLAVE_BAD_VALUE,
                             "give the folder a shorter name, with --map FOLDER=ID",
                             "the id %s is too long for a second version", import->minutes.id);
        }
        found = import_lookup_id(cli, "poll.get", import->poll);
        if (cli->status != 0) {
            return cli->status;
        }
        if (found.json != NULL && import_poll_has_hash(found, import->minutes.sha256)) {
            *poll = found;
            same = version;
        }
    } while (found.json != NULL && version < IMPORT_VERSIONS_MAX);
    if (same > 0 && (!wants_new || same + 1 == version)) {
        return import_name_version(import, same) ? 0 : refuse_other_files(import);
    }
    *poll = found;
    return found.json == NULL && (version == 1 || wants_new) ? 0 : refuse_other_files(import);
}

/* --- Proposals and decisions --- */

const char *import_own_proposal(const struct import *import,
                                const struct minutes_question *question)
{
    return scope_format(&import->cli->scope, "%s.%s", import->minutes.id, question->id);
}

bool import_decides(struct answer decision)
{
    return answer_is(decision, "outcome", "passed") || answer_is(decision, "outcome", "failed") ||
           answer_is(decision, "outcome", "rejected_by_veto");
}

/* Sets `decision` to the one that this version corrects for a question, or to NULL. */
static int find_corrected(struct import *import, const char *question, const char **decision)
{
    struct cli *cli = import->cli;
    *decision = NULL;
    for (unsigned version = import->version; version > 1 && cli->status == 0; version--) {
        const char *poll = import_poll_id(import, version - 1);
        struct answer found =
            import_lookup(cli, &cli->scope, "decision.get",
                          PARAMS(param_text("poll", poll), param_text("question", question)));
        if (import_decides(found)) {
            *decision = scope_format(&cli->scope, "%s/%s", poll, question);
            return 0;
        }
        if (answer_is(found, "outcome", "to_revision")) {
            /* The question was sent back for revision, so there is no decision to correct. */
            return 0;
        }
    }
    return cli->status;
}

int import_find_subjects(struct import *import)
{
    for (uint32_t i = 0; i < import->minutes.question_count; i++) {
        const struct minutes_question *question = &import->minutes.questions[i];
        import->subjects[i].proposal = import_own_proposal(import, question);
        TRY(find_corrected(import, question->id, &import->subjects[i].supersedes));
    }
    return 0;
}
