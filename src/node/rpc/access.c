/* See access.h. */
#include "node/rpc/access.h"

#include "node/rpc/answer.h"
#include "node/rpc/session.h"
#include "node/rpc/rate_limit.h"
#include "common/auth/voter_reads.h"
#include "common/base/logger.h"
#include "common/schema/schema.h"
#include "common/schema/texts.h"

#define ACCESS_REMEMBERED_MS 1000u

static bool is_fresh(const struct rpc *rpc, uint64_t generation, uint64_t checked_ms)
{
    uint64_t now_ms = rpc_now_ms(rpc);
    return generation == rpc->access_generation && now_ms - checked_ms < ACCESS_REMEMBERED_MS;
}

bool access_reads_public(struct rpc *rpc, enum conclave_code *code)
{
    ASSERT(rpc != NULL && code != NULL);
    *code = CONCLAVE_OK;
    if (!is_fresh(rpc, rpc->reads_generation, rpc->reads_checked_ms)) {
        *code = rpc->operations->reads_public(rpc->replica, &rpc->reads_public);
        /* Before genesis is applied there is nothing to protect. */
        if (*code == CONCLAVE_NOT_FOUND) {
            *code = CONCLAVE_OK;
            rpc->reads_public = true;
        }
        if (*code != CONCLAVE_OK) {
            return false;
        }
        rpc->reads_generation = rpc->access_generation;
        rpc->reads_checked_ms = rpc_now_ms(rpc);
    }
    return rpc->reads_public;
}

static void remember(struct rpc *rpc, struct rpc_connection *connection, role_set roles)
{
    connection->roles = roles;
    connection->roles_known = true;
    connection->roles_generation = rpc->access_generation;
    connection->roles_checked_ms = rpc_now_ms(rpc);
}

void access_grant(struct rpc_connection *connection, struct slice member,
                  const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    ASSERT(connection != NULL && key != NULL);
    ASSERT(member.size > 0 && member.size <= sizeof connection->member);
    memcpy(connection->member, member.data, member.size);
    connection->member_size = member.size;
    memcpy(connection->member_key, key, sizeof connection->member_key);
    /* The key may have been revoked or replaced while its signature was checked. So the first
     * request of the session looks up the member again. */
    connection->roles_known = false;
}

static bool has_in_force(const struct machine_author *author,
                         const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    bool has = memcmp(author->public_key, key, AUTH_PUBLIC_KEY_BYTES) == 0;
    for (unsigned i = 0; !has && i < author->more_key_count; i++) {
        has = memcmp(author->more_keys[i], key, AUTH_PUBLIC_KEY_BYTES) == 0;
    }
    return has;
}

/* Asks the state whether the member has a vote on the subject. A failed query grants nothing. */
static bool has_vote(struct rpc *rpc, struct slice member, const char *subject)
{
    msgpack_object_kv pairs[] = {
        {codec_text_object(slice_of_text("id")), codec_text_object(member)},
        {codec_text_object(slice_of_text("votes_on")), codec_text_object(slice_of_text(subject))}};
    const msgpack_object params = {.type = MSGPACK_OBJECT_MAP, .via.map = {2, pairs}};
    struct codec_error error = {.text = ""};
    struct codec_tree tree;
    struct buffer answer;
    bool has = false;
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    if (rpc->operations->query(rpc->replica, slice_of_text("member.get"), &params, &answer,
                               &error) == CONCLAVE_OK &&
        codec_parse(&tree, buffer_slice(&answer)) == CONCLAVE_OK) {
        const msgpack_object *flag = texts_field(&tree.root, "has_vote");
        has = flag != NULL && flag->via.boolean;
        codec_tree_close(&tree);
    }
    buffer_close(&answer);
    return has;
}

bool access_admits(struct rpc *rpc, struct slice member, role_set roles)
{
    return (roles & ROLES_OF_SESSIONS) != 0 ||
           (roles == ROLE_SET(ROLE_SUSPENDED) && has_vote(rpc, member, VOTER_SUBJECT_OWN));
}

/* Returns the current roles of the session. Ends the session of a member who may no longer have
 * one. */
static enum conclave_code roles_of(struct rpc *rpc, struct rpc_connection *connection,
                                   role_set *roles)
{
    *roles = ROLE_SET(ROLE_NOBODY);
    if (connection->member_size == 0) {
        return CONCLAVE_OK;
    }
    if (!connection->roles_known ||
        !is_fresh(rpc, connection->roles_generation, connection->roles_checked_ms)) {
        struct machine_author author;
        enum conclave_code rv = rpc->operations->author(
            rpc->replica, slice_of(connection->member, connection->member_size), &author);
        if (rv != CONCLAVE_OK && rv != CONCLAVE_UNKNOWN_AUTHOR) {
            return rv;
        }
        bool has_key = rv == CONCLAVE_OK && has_in_force(&author, connection->member_key);
        if (!has_key || !access_admits(rpc, slice_of(connection->member, connection->member_size),
                                       author.roles)) {
            LOG_DEBUG("a member's session ended", FIELD_U64("connection", connection->id));
            connection->member_size = 0;
            return CONCLAVE_OK;
        }
        remember(rpc, connection, author.roles);
    }
    *roles = connection->roles;
    return CONCLAVE_OK;
}

bool access_knows_members(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    enum conclave_code rv;
    role_set roles;
    bool reads_public = access_reads_public(rpc, &rv);
    return reads_public || (rv == CONCLAVE_OK && roles_of(rpc, connection, &roles) == CONCLAVE_OK &&
                            (roles & ROLES_OF_SESSIONS) != 0);
}

/* Returns the role rule of a method. Caches the last one, because clients often repeat a method. */
static const struct role_rule *rule_of(struct rpc *rpc, const struct rpc_method *method)
{
    if (rpc->ruled_method != method) {
        rpc->ruled_method = method;
        const struct schema_query *schema = schema_find_query(slice_of_text(method->name));
        rpc->rule = schema == NULL ? NULL : &schema->rule;
    }
    return rpc->rule;
}

static enum conclave_code decide(struct rpc *rpc, struct rpc_connection *connection,
                                 const struct rpc_method *method, bool *allowed)
{
    const struct role_rule *rule = rule_of(rpc, method);
    *allowed = false;
    if (rule == NULL) {
        return CONCLAVE_OK;
    }
    if (role_allows(rule, ROLE_SET(ROLE_NOBODY), false)) {
        *allowed = true;
        return CONCLAVE_OK;
    }
    role_set roles = ROLE_SET(ROLE_NOBODY);
    enum conclave_code rv;
    bool reads_public = access_reads_public(rpc, &rv);
    if (rv == CONCLAVE_OK) {
        rv = roles_of(rpc, connection, &roles);
    }
    *allowed = rv == CONCLAVE_OK && role_allows(rule, roles, reads_public);
    return rv;
}

/* Allows the reads that remain to a suspended or former member, and refuses any other request. */
static bool check_suspended(struct rpc_request *request)
{
    struct slice member = slice_of(request->connection->member, request->connection->member_size);
    char subject[VOTER_SUBJECT_BYTES];
    uint64_t since_us = rpc_now_us(request->rpc);
    bool allowed =
        voter_reads_subject(member, request->method->name, &request->params->via.map, subject) &&
        has_vote(request->rpc, member, subject);
    rate_limit_charge_answer(request, 0, since_us);
    if (!allowed) {
        answer_refuse_code(request, CONCLAVE_NOT_ACTIVE,
                           "your membership is suspended or has ended, or your application was "
                           "refused: you read only your own matters and the polls in which you can "
                           "still vote");
    }
    return allowed;
}

bool access_check(struct rpc_request *request)
{
    ASSERT(request != NULL && request->connection != NULL && request->method != NULL);
    struct rpc *rpc = request->rpc;
    struct rpc_connection *connection = request->connection;
    bool allowed;
    enum conclave_code rv = decide(rpc, connection, request->method, &allowed);
    /* Only a request shows that a trustee runs, because one that hangs keeps its watch open, and
     * the thread that serves its host's backup. */
    if (connection->member_size > 0 && connection->roles_known &&
        (connection->roles & ROLES_TRUSTEES) != 0 &&
        strcmp(request->method->name, "host.serve") != 0) {
        reports_hear_trustee(&rpc->reports, connection->member_key, rpc_now_ms(rpc));
    }
    if (rv != CONCLAVE_OK) {
        answer_refuse_code(request, rv, "");
    } else if (!allowed && connection->member_size > 0 &&
               connection->roles == ROLE_SET(ROLE_SUSPENDED)) {
        return check_suspended(request);
    } else if (!allowed) {
        struct answer_error error;
        answer_error_set(&error, CONCLAVE_PROOF_NEEDED,
                         "%s is for members in this cluster: prove that you are one with `prove` "
                         "on this connection (docs/reference/PROTOCOL.md, \"Sessions\")",
                         request->method->name);
        answer_refuse(request, &error);
    }
    return allowed;
}

void access_event(struct rpc *rpc, struct slice event)
{
    static const struct {
        const char *type;
        size_t size;
    } harmless[] = {
#define TYPE(text) {"\xa4type" text, sizeof("\xa4type" text) - 1}
        TYPE("\xa9"
             "ballot.in"),
        TYPE("\xab"
             "poll.opened"),
        TYPE("\xab"
             "poll.closed"),
        TYPE("\xae"
             "policy.changed"),
        TYPE("\xb0"
             "proposal.changed"),
        TYPE("\xae"
             "leader.changed"),
#undef TYPE
    };
    ASSERT(rpc != NULL && event.size > 0);
    /* An event begins with its type. Only the listed types are known not to affect access. */
    for (size_t i = 0; i < sizeof harmless / sizeof harmless[0]; i++) {
        if (event.size > harmless[i].size &&
            memcmp(event.data + 1, harmless[i].type, harmless[i].size) == 0) {
            return;
        }
    }
    rpc->access_generation++;
}

void access_check_watchers(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    if (rpc->watchers_generation == rpc->access_generation) {
        return;
    }
    rpc->watchers_generation = rpc->access_generation;
    static const struct rpc_method watch = {.name = "watch"};
    struct rpc_connection *watcher = rpc->watchers;
    while (watcher != NULL) {
        struct rpc_connection *next = watcher->watch_next;
        bool allowed;
        /* If the check fails, disconnect the watcher. It reconnects, and then gets the error. */
        if (decide(rpc, watcher, &watch, &allowed) != CONCLAVE_OK || !allowed) {
            session_end(rpc, watcher);
        }
        watcher = next;
    }
}
