/* See historic.h. */
#include "commands/people/historic.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "commands/people/enrol.h"
#include "common/auth/derived_key.h"
#include "common/auth/statement.h"
#include "import/minutes/import.h"

static void derive_interim_key(const struct cli *cli, const char *member, struct auth_key *key)
{
    uint8_t secret[crypto_generichash_BYTES];
    crypto_generichash(secret, sizeof secret, (const uint8_t *)member, strlen(member),
                       cli->key.secret_key, sizeof cli->key.secret_key);
    auth_key_derive(key, "interim", slice_of(secret, sizeof secret));
    sodium_memzero(secret, sizeof secret);
}

/* Loads the importer's key of a member. Returns false unless that is the member's key. */
static bool load_imported_key(const char *directory, struct answer member, struct auth_key *key)
{
    char id[LIMIT_ID_BYTES + 1];
    const char *path = key_imported_path(member.scope, directory, answer_text(member, "id"));
    return auth_key_load(path, id, key) == CONCLAVE_OK && key_answer_is(member, key->public_key);
}

static bool has_voted_in_minutes(struct answer member)
{
    answer_foreach (label, member, "classes") {
        if (import_is_class(answer_text(label, ""))) {
            return true;
        }
    }
    return false;
}

int historic_find(struct cli *cli, bool has_constitution, struct answer waiting)
{
    const char *directory;
    TRY(key_find_imported(cli, &directory));
    struct pager members = pager_open(cli_source(cli), "id", "member.list");
    pager_foreach (member, &members) {
        if (!has_voted_in_minutes(member)) {
            continue;
        }
        struct auth_key key;
        const char *state = NULL;
        bool is_present = answer_is(member, "status", "active") ||
                          answer_is(member, "status", "applicant");
        derive_interim_key(cli, answer_text(member, "id"), &key);
        if (is_present && key_answer_is(member, key.public_key)) {
            state = "invited";
        } else if (!has_constitution && answer_is(member, "status", "historic")) {
            state = "historic";
        } else if (!has_constitution && is_present && load_imported_key(directory, member, &key)) {
            state = "imported";
        }
        auth_key_wipe(&key);
        if (state != NULL) {
            (void)json_object_set_new(waiting.json, answer_text(member, "id"), json_string(state));
        }
    }
    return members.code == CONCLAVE_OK ? 0 : cli->status;
}

/* --- The inviter's part --- */

static int open_imported_key(struct cli *cli, const char *id, struct auth_key *key)
{
    const char *directory;
    TRY(key_find_imported(cli, &directory));
    struct answer member =
        cli_ask(cli, "member.get", PARAMS(param_text("id", id)), .is_fresh = true);
    if (member.json == NULL) {
        return cli->status;
    }
    if (!load_imported_key(directory, member, key)) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "name the importer's directory with --keys DIR",
                         "inviting the historic member %s needs the key that the import made, and "
                         "%s does not have it",
                         id, key_imported_path(&cli->scope, directory, id));
    }
    return 0;
}

static const char *text_or_null(struct answer person, const char *field)
{
    return answer_has(person, field) ? answer_text(person, field) : NULL;
}

/* Gives the member the status, name, kind and model of the list. */
static int update(struct cli *cli, struct answer person)
{
    const char *id = answer_text(person, "id");
    return import_submit(cli, "member.update",
                         PARAMS(param_text("id", id),
                                param_text("status", answer_text(person, "status")),
                                param_if(!answer_is(person, "name", id),
                                         param_text("name", answer_text(person, "name"))),
                                param_if(!answer_is(person, "kind", "model"),
                                         param_text("kind", answer_text(person, "kind"))),
                                param_text("model", text_or_null(person, "model"))));
}

int historic_check(struct cli *cli, struct answer person)
{
    struct auth_key key;
    if (answer_has(person, "again")) {
        return 0;
    }
    int status = open_imported_key(cli, answer_text(person, "id"), &key);
    auth_key_wipe(&key);
    return status;
}

/* --- The member's part --- */

/* Submits a command of the member instead of the inviter. */
static int submit_as(struct cli *cli, const char *id, const struct auth_key *key, const char *kind,
                     const struct param *fields)
{
    char inviter[sizeof cli->author];
    struct auth_key own = cli->key;
    memcpy(inviter, cli->author, sizeof inviter);
    (void)snprintf(cli->author, sizeof cli->author, "%s", id);
    cli->key = *key;
    int status = import_submit(cli, kind, fields);
    memcpy(cli->author, inviter, sizeof inviter);
    cli->key = own;
    auth_key_wipe(&own);
    return status;
}

static int rotate(struct cli *cli, const char *id, const struct auth_key *old,
                  const struct auth_key *next)
{
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    struct buffer *statement = scope_buffer(&cli->scope, KEY_REQUEST_BYTES);
    if (statement == NULL) {
        return cli_no_memory(cli);
    }
    TRY(session_cluster_id(cli, cluster));
    statement_rotation(statement, cluster, slice_of_text(id), old->public_key, next->public_key);
    auth_sign(next, buffer_slice(statement), proof);
    return submit_as(cli, id, old, "member.rotate-key",
                     PARAMS(param_bytes("key", slice_of(next->public_key, sizeof next->public_key)),
                            param_bytes("proof", slice_of(proof, sizeof proof))));
}

/* The keys of one invitation, which historic_invite wipes. */
struct keys {
    struct auth_key imported, interim;
};

static int invite(struct cli *cli, struct answer person, const struct auth_key *link,
                  struct keys *keys)
{
    const char *id = answer_text(person, "id");
    struct key_request request;
    derive_interim_key(cli, id, &keys->interim);
    if (!answer_has(person, "again")) {
        TRY(open_imported_key(cli, id, &keys->imported));
        TRY(update(cli, person));
        if (answer_has(person, "specialization") || answer_has(person, "hours")) {
            TRY(submit_as(
                cli, id, &keys->imported, "member.describe",
                PARAMS(param_text("specialization", text_or_null(person, "specialization")),
                       param_number("hours", answer_u64(person, "hours")))));
        }
        TRY(rotate(cli, id, &keys->imported, &keys->interim));
    }
    TRY(enrol_prove(cli, id, link, &request));
    return submit_as(cli, id, &keys->interim, "member.add-key",
                     PARAMS(param_bytes("key", slice_of(request.key, sizeof request.key)),
                            param_bytes("proof", slice_of(request.proof, sizeof request.proof)),
                            param_text("spare", "link"), param_flag("hands_over", true)));
}

int historic_invite(struct cli *cli, struct answer person, const struct auth_key *link)
{
    struct keys keys;
    int status = invite(cli, person, link, &keys);
    sodium_memzero(&keys, sizeof keys);
    return status;
}
