/* Tests who may use each method, where reads are public and where they are for members. The table
 * is written by hand from PROTOCOL.md ("Sessions", "Methods"), and shares nothing with
 * src/common/schema.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "common/schema/schema.h"
#include "support/rpc_fixture.h"

/* The authors of requests. Those with "was" in their names had proved their identity before they
 * were suspended or revoked. */
enum actor {
    NOBODY, /* without a proof */
    REVOKED,
    SUSPENDED,
    RETIRED,
    MEMBER,
    CHAIR,
    WAS_REVOKED,
    WAS_SUSPENDED,
    HISTORIC,
    APPLICANT,
    TRUSTEE,
    WAS_TRUSTEE,
    NODE,
    READER,
    ACTORS
};

static const struct {
    const char *name;
    role_set proved_as, is;
    const char *prove;  /* result of `prove`, where reads are public */
    const char *submit; /* result of `submit` before the command is in the log */
} actors[ACTORS] = {
    [NOBODY] = {"nobody", 0, 0, "unknown_author", "unknown_author"},
    [REVOKED] = {"revoked", 0, ROLE_SET(ROLE_REVOKED), "key_revoked", "key_revoked"},
    [SUSPENDED] = {"suspended", 0, ROLE_SET(ROLE_SUSPENDED), "not_active", "ok"},
    [RETIRED] = {"retired", ROLE_SET(ROLE_RETIRED), ROLE_SET(ROLE_RETIRED), "ok", "ok"},
    [MEMBER] = {"member", ROLE_SET(ROLE_MEMBER), ROLE_SET(ROLE_MEMBER), "ok", "ok"},
    [CHAIR] = {"chair", ROLE_SET(ROLE_MEMBER) | ROLE_SET(ROLE_CHAIR),
               ROLE_SET(ROLE_MEMBER) | ROLE_SET(ROLE_CHAIR), "ok", "ok"},
    [WAS_REVOKED] = {"revoked since", ROLE_SET(ROLE_MEMBER), ROLE_SET(ROLE_REVOKED), "key_revoked",
                     "key_revoked"},
    [WAS_SUSPENDED] = {"suspended since", ROLE_SET(ROLE_MEMBER), ROLE_SET(ROLE_SUSPENDED),
                       "not_active", "ok"},
    [HISTORIC] = {"historic", 0, ROLE_SET(ROLE_HISTORIC), "not_active", "ok"},
    [APPLICANT] = {"applicant", ROLE_SET(ROLE_APPLICANT), ROLE_SET(ROLE_APPLICANT), "ok", "ok"},
    [TRUSTEE] = {"trustee", ROLES_TRUSTEES, ROLES_TRUSTEES, "ok", "ok"},
    [WAS_TRUSTEE] = {"idle since", ROLES_TRUSTEES, ROLE_SET(ROLE_IDLE), "not_active", "ok"},
    [NODE] = {"node", ROLES_NODES, ROLES_NODES, "ok", "ok"},
    [READER] = {"reader", ROLE_SET(ROLE_READER), ROLE_SET(ROLE_READER), "ok", "ok"},
};

/* One letter for each author, where reads are for members: Y is answered, p is refused with
 * `proof_needed`. Where reads are public, all these methods are answered to everybody. */
static const struct {
    const char *method;
    const char *members_only;
} methods[] = {
    /* The order of the letters: nobody, revoked, suspended, retired, member, chair, revoked after
     * `prove`, suspended after `prove`, historic, applicant, trustee in service, trustee no longer
     * in service, node, reader. */
    {"hello", "YYYYYYYYYYYYYY"},          {"status", "YYYYYYYYYYYYYY"},
    {"watch", "pppYYYpppYYpYY"},          {"request", "pppYYYpppYYpYY"},
    {"cluster.get", "pppYYYpppYYpYY"},    {"member.get", "pppYYYpppYYpYY"},
    {"member.list", "pppYYYpppYYpYY"},    {"node.list", "pppYYYpppYYpYY"},
    {"policy.get", "pppYYYpppYYpYY"},     {"policy.list", "pppYYYpppYYpYY"},
    {"proposal.get", "pppYYYpppYYpYY"},   {"proposal.list", "pppYYYpppYYpYY"},
    {"poll.get", "pppYYYpppYYpYY"},       {"poll.list", "pppYYYpppYYpYY"},
    {"poll.roll", "pppYYYpppYYpYY"},      {"tally", "pppYYYpppYYpYY"},
    {"decision.get", "pppYYYpppYYpYY"},   {"decision.list", "pppYYYpppYYpYY"},
    {"ballot.get", "pppYYYpppYYpYY"},     {"ballot.list", "pppYYYpppYYpYY"},
    {"log.read", "pppYYYpppYYpYY"},       {"record.checkpoint", "pppYYYpppYYpYY"},
    {"record.receipt", "pppYYYpppYYpYY"}, {"record.proof", "pppYYYpppYYpYY"},
    {"record.signers", "pppYYYpppYYpYY"}, {"record.leaves", "pppYYYpppYYpYY"},
    {"event.list", "pppYYYpppYYpYY"},     {"key.whose", "YYYYYYYYYYYYYY"},
};

#define METHODS (sizeof methods / sizeof methods[0])
/* Methods in which a signature names the author. They are tested below. */
static const char *const signed_methods[] = {"submit", "prove"};

static struct rpc_fixture *open_as(enum actor actor, bool members_only)
{
    struct rpc_fixture *fixture = fixture_open();
    struct machine_author *author = &fixture->replica->authors[0].author;
    fixture->replica->reads_members = members_only;
    fixture->replica->cluster_answer = FIXTURE_BYTES("\x82\xa4name\xa4hive\xa5nodes\x90");
    fixture->replica->query_answer = FIXTURE_BYTES("\x81\xa5index\x07");
    author->key_index = 2;
    if (actors[actor].proved_as != 0) {
        author->roles = actors[actor].proved_as;
        fixture_hello(fixture, 1);
        fixture_send_proof(fixture, 1, "ada", (uint8_t)fixture->random_calls, fixture->secret_key,
                           NULL);
        fixture_verify(fixture);
        msgpack_unpacked message;
        (void)fixture_expect_result(fixture, 1, 1, &message);
        msgpack_unpacked_destroy(&message);
    }
    author->roles = actors[actor].is;
    rpc_event(fixture->rpc, FIXTURE_BYTES("\x85\xa4type\xaemember.changed\xa5index\x09"));
    if (actor == NOBODY) {
        fixture->replica->author_count = 0;
    }
    return fixture;
}

/* Returns "ok" or the error code. Completes read rounds on the way. */
static void take_code(struct rpc_fixture *fixture, uint32_t message_id, char code[64])
{
    while (fixture->verify_first != NULL) {
        fixture_verify(fixture);
    }
    for (unsigned i = 0; i < fixture->replica->read_count; i++) {
        fixture_readable(fixture, i, CONCLAVE_OK);
    }
    msgpack_unpacked message;
    if (!fixture_next(fixture, 1, &message)) {
        assert_int_equal(fixture->replica->submit_count, 1);
        snprintf(code, 64, "ok"); /* the command has reached the replica */
        return;
    }
    const msgpack_object *items = message.data.via.array.ptr;
    assert_int_equal(items[0].via.u64, 1);
    assert_int_equal(items[1].via.u64, message_id);
    if (items[2].type == MSGPACK_OBJECT_NIL) {
        snprintf(code, 64, "ok");
    } else {
        const msgpack_object *name = &items[2].via.array.ptr[0];
        snprintf(code, 64, "%.*s", (int)name->via.str.size, name->via.str.ptr);
    }
    msgpack_unpacked_destroy(&message);
}

/* Sends one request without params as each actor. `members_only` has a letter for each. */
static void ask_as_everybody(const char *method, const char *members_only)
{
    assert_int_equal(strlen(members_only), ACTORS);
    for (size_t actor = 0; actor < 2 * ACTORS; actor++) {
        bool for_members = actor >= ACTORS;
        struct rpc_fixture *fixture = open_as((enum actor)(actor % ACTORS), for_members);
        const char *expected = for_members && members_only[actor % ACTORS] == 'p' ? "proof_needed"
                                                                                  : "ok";
        char code[64];
        fixture_request(fixture, 1, 5, method, FIXTURE_NO_PARAMS);
        take_code(fixture, 5, code);
        if (strcmp(code, expected) != 0) {
            fail_msg("%s by %s, reads for %s: %s, expected %s", method, actors[actor % ACTORS].name,
                     for_members ? "members" : "all", code, expected);
        }
        if (strcmp(code, "ok") != 0) {
            assert_int_equal(fixture->replica->query_count, 0);
        }
        fixture_close(fixture);
    }
}

static void every_method_as_everybody(void **state)
{
    (void)state;
    for (size_t i = 0; i < METHODS; i++) {
        ask_as_everybody(methods[i].method, methods[i].members_only);
    }
}

/* `prove` and `submit` are open to everybody, because the signature proves the author. Where reads
 * are for members, an answer does not reveal whether an author is a member. */
static void what_is_signed(void **state)
{
    (void)state;
    for (size_t i = 0; i < 2 * ACTORS; i++) {
        enum actor actor = (enum actor)(i % ACTORS);
        const bool hidden = actor == NOBODY && i >= ACTORS;
        char code[64];
        struct rpc_fixture *fixture = open_as(actor, i >= ACTORS);
        fixture_hello(fixture, 1);
        fixture_send_proof(fixture, 7, "ada", (uint8_t)fixture->random_calls, fixture->secret_key,
                           NULL);
        take_code(fixture, 7, code);
        assert_string_equal(code, hidden ? "bad_signature" : actors[actor].prove);
        fixture_close(fixture);

        fixture = open_as(actor, i >= ACTORS);
        msgpack_sbuffer params;
        msgpack_sbuffer_init(&params);
        fixture_write_submit(fixture, &(struct fixture_command){.nonce = 1}, 0, &params);
        fixture_request(fixture, 1, 8, "submit", fixture_slice(&params));
        msgpack_sbuffer_destroy(&params);
        take_code(fixture, 8, code);
        assert_string_equal(code, hidden ? "bad_signature" : actors[actor].submit);
        assert_int_equal(fixture->replica->submit_count, strcmp(code, "ok") == 0);
        fixture_close(fixture);
    }
}

/* Everything that a stranger can observe of a call with a forged signature. */
struct sight {
    char message[256];
    unsigned checks, reads;
};

static void call_falsely(struct rpc_fixture *fixture, bool proves, struct sight *sight)
{
    unsigned checks = fixture->verify_count;
    msgpack_unpacked message;
    if (proves) { /* signed for another challenge */
        fixture_hello(fixture, 1);
        fixture_send_proof(fixture, 7, "ada", 0xee, fixture->secret_key, NULL);
    } else {
        msgpack_sbuffer params;
        msgpack_sbuffer_init(&params);
        fixture_write_submit(fixture, &(struct fixture_command){.nonce = 1, .bad_signature = true},
                             0, &params);
        fixture_request(fixture, 1, 7, "submit", fixture_slice(&params));
        msgpack_sbuffer_destroy(&params);
    }
    while (fixture->verify_first != NULL) {
        fixture_verify(fixture);
    }
    fixture_readable(fixture, 0, CONCLAVE_OK);
    assert_true(fixture_next(fixture, 1, &message));
    const msgpack_object *error = &message.data.via.array.ptr[2];
    const msgpack_object_str *code = &error->via.array.ptr[0].via.str;
    const msgpack_object_str *text = &error->via.array.ptr[1].via.str;
    (void)snprintf(sight->message, sizeof sight->message, "%.*s: %.*s", (int)code->size, code->ptr,
                   (int)text->size, text->ptr);
    sight->checks = fixture->verify_count - checks;
    sight->reads = fixture->replica->read_count;
    msgpack_unpacked_destroy(&message);
}

/* Expects that a stranger observes the same for members of any status, with any number of keys, as
 * for a name that is not a member's. */
static void strangers_do_not_learn_who_is_a_member(void **state)
{
    static const enum actor names[] = {NOBODY, REVOKED, SUSPENDED, RETIRED, MEMBER, CHAIR};
    (void)state;
    for (size_t i = 0; i < 2 * sizeof names / sizeof names[0]; i++) {
        for (unsigned old_keys = 0; old_keys <= MACHINE_OLD_KEYS; old_keys += 4) {
            struct sight sight;
            struct rpc_fixture *fixture = open_as(NOBODY, true);
            struct machine_author *author = &fixture->replica->authors[0].author;
            fixture->replica->author_count = names[i / 2] == NOBODY ? 0 : 1;
            author->roles = actors[names[i / 2]].is;
            author->old_key_count = old_keys;
            memset(author->old_keys, 3, sizeof author->old_keys);
            author->more_key_count = i % 2 == 0 ? 15 : old_keys;
            memset(author->more_keys, 3, sizeof author->more_keys);
            call_falsely(fixture, i % 2 == 0, &sight);
            assert_string_equal(
                sight.message,
                "bad_signature: \"ada\" is not a member of this cluster, or has another key");
            assert_int_equal(sight.checks, 24); /* 16 keys in force and eight former keys */
            assert_int_equal(sight.reads, 1);
            fixture_close(fixture);
        }
    }
}

static bool is_tested(const char *name)
{
    for (size_t i = 0; i < METHODS; i++) {
        if (strcmp(methods[i].method, name) == 0) {
            return true;
        }
    }
    for (size_t i = 0; i < sizeof signed_methods / sizeof signed_methods[0]; i++) {
        if (strcmp(signed_methods[i], name) == 0) {
            return true;
        }
    }
    return false;
}

/* Queries that are missing in the table are for members, like the others. */
static void later_queries_as_everybody(void **state)
{
    (void)state;
    size_t count, found = 0;
    const struct schema_query *schema = schema_queries(&count);
    for (size_t i = 0; i < count; i++) {
        if (is_tested(schema[i].rule.name)) {
            found++;
        } else if (strcmp(schema[i].rule.name, "log.original") == 0 ||
                   strcmp(schema[i].rule.name, "text.original") == 0) {
            /* It has withheld texts, so it needs a member even where reads are public. */
            struct rpc_fixture *fixture = open_as((enum actor)0, false);
            char code[64];
            fixture_request(fixture, 1, 5, schema[i].rule.name, FIXTURE_NO_PARAMS);
            take_code(fixture, 5, code);
            assert_string_equal(code, "proof_needed");
            fixture_close(fixture);
            /* A trustee needs those texts to replay the log. */
            assert_true(role_allows(&schema[i].rule, ROLES_TRUSTEES, false));
            assert_false(role_allows(&schema[i].rule, ROLE_SET(ROLE_IDLE), true));
        } else if (strcmp(schema[i].rule.name, "node.credentials") == 0) {
            /* It has the CA's key, so no member and no reader gets it, even if reads are public. */
            const role_set others = ROLES_ALL & (role_set)~ROLES_NODES;
            assert_false(role_allows(&schema[i].rule, others, true));
            assert_false(role_allows(&schema[i].rule, others, false));
            assert_true(role_allows(&schema[i].rule, ROLES_NODES, false));
        } else if (strcmp(schema[i].rule.name, "host.reports") == 0) {
            /* It has paths and a relay's words, so it needs a member even if reads are public. */
            assert_false(role_allows(&schema[i].rule, ROLE_SET(ROLE_NOBODY), true));
            assert_true(role_allows(&schema[i].rule, ROLES_MEMBERS, false));
        } else if (strcmp(schema[i].rule.name, "host.serve") == 0) {
            /* A host's trustee serves its key shares. */
            const role_set others = ROLES_ALL &
                                    (role_set) ~(ROLE_SET(ROLE_READER) | ROLES_TRUSTEES);
            assert_false(role_allows(&schema[i].rule, others, true));
            assert_false(role_allows(&schema[i].rule, others, false));
        } else if (strncmp(schema[i].rule.name, "host.", strlen("host.")) == 0) {
            const role_set others = ROLES_ALL & (role_set)~ROLE_SET(ROLE_READER);
            assert_false(role_allows(&schema[i].rule, others, true));
            assert_false(role_allows(&schema[i].rule, others, false));
        } else {
            ask_as_everybody(schema[i].rule.name, "pppYYYpppYYpYY");
        }
    }
    assert_int_equal(found, METHODS + sizeof signed_methods / sizeof signed_methods[0]);
}

/* Returns for how long the node has not heard the only trustee, by a stranger's `status`. */
static uint64_t trustee_age_ms(struct rpc_fixture *fixture)
{
    msgpack_unpacked message;
    fixture_request(fixture, 2, 9, "status", FIXTURE_NO_PARAMS);
    const msgpack_object *trustees =
        fixture_get(fixture_expect_result(fixture, 2, 9, &message), "trustees");
    assert_int_equal(trustees->via.array.size, 1);
    uint64_t age_ms = fixture_get(trustees->via.array.ptr, "age_ms")->via.u64;
    msgpack_unpacked_destroy(&message);
    return age_ms;
}

static void a_trustee_is_heard_by_requests_and_not_by_its_open_watch(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_as(TRUSTEE, true);
    char code[64];
    fixture_connect(fixture, 2);
    fixture_request(fixture, 1, 5, "watch", FIXTURE_NO_PARAMS);
    take_code(fixture, 5, code);
    assert_string_equal(code, "ok");
    fixture->now_ms += 5000;
    rpc_event(fixture->rpc, FIXTURE_BYTES("\x82\xa4type\xaemember.changed\xa5index\x0a"));
    fixture_verify(fixture); /* runs the server, which checks the access of all watchers */
    assert_int_equal(trustee_age_ms(fixture), 5000);
    fixture_request(fixture, 1, 6, "cluster.get", FIXTURE_NO_PARAMS);
    assert_int_equal(trustee_age_ms(fixture), 0);
    fixture_close(fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_method_as_everybody),
        cmocka_unit_test(what_is_signed),
        cmocka_unit_test(strangers_do_not_learn_who_is_a_member),
        cmocka_unit_test(later_queries_as_everybody),
        cmocka_unit_test(a_trustee_is_heard_by_requests_and_not_by_its_open_watch),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
