/* See revote.h. */
#include "client/library/revote.h"

#include "client/library/client.h"
#include "client/library/old_cluster.h"
#include "common/base/state_version.h"

static constexpr unsigned RENEWALS_MAX = 3;

/* Returns whether ballot.get has failed because it has no ballot to show to this client. */
static bool shows_none(enum conclave_code code)
{
    return code == CONCLAVE_NOT_FOUND || code == CONCLAVE_UNKNOWN_POLL ||
           code == CONCLAVE_UNKNOWN_MEMBER || code == CONCLAVE_NOT_ACTIVE ||
           conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_PROOF_NEEDED);
}

enum conclave_code revote_read(struct conclave_client *client, const char *poll, const char *member,
                               struct revote *revote)
{
    *revote = (struct revote){};
    TRY(old_cluster_reaches(client, STATE_VERSION_8, &revote->is_known));
    if (!revote->is_known) {
        return CONCLAVE_OK;
    }
    const struct poll_query query = {"ballot.get", "poll", poll, "member", member, false};
    struct peek ballot = {};
    const enum conclave_code code = poll_view_ask(client, &query, &ballot);
    revote->replaces = peek_number(&ballot.tree.root, "index");
    peek_close(&ballot);
    if (!shows_none(code)) {
        return code;
    }
    client_clear_failure(client);
    return CONCLAVE_OK;
}

const uint64_t *revote_field(const struct revote *revote)
{
    return revote->is_known ? &revote->replaces : nullptr;
}

bool revote_renew(const struct conclave_client *client, struct conclave_bytes reply,
                  struct revote *revote)
{
    struct peek refusal = {};
    const msgpack_object *root = &refusal.tree.root;
    const bool renews = reply.size > 0 && !client->was_retried && revote->renewals < RENEWALS_MAX &&
                        peek_set(&refusal, slice_of(reply.data, reply.size)) == CONCLAVE_OK &&
                        (peek_is(root, "code", conclave_code_name(CONCLAVE_BALLOT_OUTDATED)) ||
                         peek_is(root, "reason", "ballot_number"));
    if (renews) {
        revote->replaces = peek_number(root, "details.entry");
        revote->renewals++;
    }
    peek_close(&refusal);
    return renews;
}
