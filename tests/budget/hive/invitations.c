/* Counts invitations and open links, while many invitees have not joined and many strangers wait
 * for an answer. */
#include "budget/hive/hive.h"
#include "common/auth/statement.h"

#define INVITED 20u /* in one command, and for each hive */
#define ASKS    10u /* for each hive, and in a page of a list */
#define COUNTED 4u

static const char *key_of(const struct actor *actor)
{
    return hive_hex(actor->key.public_key, AUTH_PUBLIC_KEY_BYTES);
}

/* Returns an actor who signs for `author` with the key of a link. */
static struct actor link_of(const char *author, const char *kind, unsigned n)
{
    struct actor link, seeded;
    actor_init(&link, author);
    actor_init(&seeded, scope_format(&hive.scope, "%s-%u", kind, n));
    link.key = seeded.key;
    link.nonces = (uint64_t)(n + 1) << 32; /* differ from those of the author's other keys */
    return link;
}

/* Returns the fields with which a link adds a device key for `id`. */
static const char *prove(const struct actor *link, const char *id)
{
    struct actor device;
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    struct buffer *statement = scope_buffer(&hive.scope, LIMIT_QUERY_BYTES);
    must(statement != NULL, "no memory");
    actor_init(&device, id);
    statement_new_key(statement, nodes_cluster_id(), slice_of_text(id), device.key.public_key);
    auth_sign(&device.key, buffer_slice(statement), proof);
    return scope_format(&hive.scope, "'by': '%s', 'key': '%s', 'proof': '%s'", key_of(link),
                        key_of(&device), hive_hex(proof, sizeof proof));
}

static void count_list(const char *operation, const char *method, const char *more)
{
    hive_begin();
    nodes_ask(method, "{'limit': %u%s}", ASKS, more);
    nodes_rest();
    count_end_constant(operation, 1);
}

/* --- Invitations --- */

static struct actor invitation_of(unsigned n)
{
    return link_of(scope_format(&hive.scope, "guest-%04u", n), "invitation", n);
}

void guests_invite(unsigned first, unsigned count)
{
    const char *people = "";
    for (unsigned n = first; n < first + count; n++) {
        const struct actor link = invitation_of(n);
        people = scope_join(&hive.scope, ", ", people,
                            scope_format(&hive.scope, "{'id': '%s', 'name': 'Mira', 'link': '%s'}",
                                         link.id, key_of(&link)));
    }
    nodes_submit(hive.chair, "member.invite", "{'people': [%s]}", people);
    nodes_rest();
}

void guests_join(unsigned first, unsigned count)
{
    for (unsigned n = first; n < first + count; n++) {
        struct actor link = invitation_of(n);
        nodes_submit(&link, "member.join", "{%s}", prove(&link, link.id));
    }
    nodes_rest();
}

static void count_personal_links(void)
{
    for (unsigned i = 1; i <= hive.size; i++) {
        guests_invite(i * INVITED, INVITED);
    }
    hive_begin();
    guests_invite(0, INVITED);
    count_end_constant("invite", INVITED);
    count_list("invited-list", "member.list", ", 'invited': true");
    hive_begin();
    guests_join(0, COUNTED);
    count_end_constant("join", COUNTED);
}

/* --- Open links --- */

static const char *stranger_id(unsigned n)
{
    return scope_format(&hive.scope, "m-%012u", n);
}

struct actor strangers_open_link(unsigned n)
{
    struct actor link = link_of(hive.chair->id, "open", n);
    nodes_submit(hive.chair, "link.open", "{'key': '%s', 'most': %u, 'until': %llu}", key_of(&link),
                 LIMIT_LINK_ASKS, (unsigned long long)nodes_now_ms() + WEEK_MS);
    nodes_rest();
    return link;
}

void strangers_ask(struct actor *link, unsigned first, unsigned count)
{
    for (unsigned n = first; n < first + count; n++) {
        nodes_submit(link, "member.ask", "{'id': '%s', 'name': 'Mira', %s}", stranger_id(n),
                     prove(link, stranger_id(n)));
    }
    nodes_rest();
}

static void count_open_links(void)
{
    struct actor poster = strangers_open_link(0);
    strangers_ask(&poster, COUNTED, hive.size * ASKS - COUNTED);
    hive_begin();
    (void)strangers_open_link(1);
    count_end_constant("link-open", 1);
    hive_begin();
    strangers_ask(&poster, 0, COUNTED);
    count_end_constant("ask", COUNTED);
    count_list("ask-list", "ask.list", "");
    count_list("link-list", "link.list", "");
    hive_begin();
    for (unsigned n = 0; n < COUNTED; n++) {
        nodes_submit(hive.chair, "member.answer", "{'id': '%s', 'status': 'active'}",
                     stranger_id(n));
    }
    nodes_rest();
    count_end_constant("answer", COUNTED);
    hive_begin();
    nodes_submit(hive.chair, "link.close", "{'key': '%s', 'refuse': true}", key_of(&poster));
    nodes_rest();
    count_end_linear("link-refuse");
}

void count_invitations(void)
{
    count_personal_links();
    count_open_links();
}
