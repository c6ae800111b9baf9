/* See needed.h. */
#include "services/trustee/needed.h"

#include <unistd.h>

#include "client/answer/fields.h"
#include "client/answer/pager.h"
#include "client/view/client_source.h"
#include "client/words/words.h"
#include "services/trustee/shares.h"
#include "services/trustee/trust.h"

#define ASK_MS 3000u

static bool add_poll(const char *poll, void *context)
{
    const struct answer *polls = context;
    if (!answer_contains(*polls, "", poll)) {
        words_add(*polls, poll);
    }
    return true;
}

/* Adds the polls that one node names. Returns its id, or 0 if it gives no answer. */
static uint64_t ask_node(const struct home *home, const char *endpoint, struct answer *polls)
{
    struct conclave_client *client;
    if (home_open_client(home, endpoint, &client, NULL) != CONCLAVE_OK) {
        return 0;
    }
    conclave_set_timeout(client, ASK_MS);
    struct source source = client_source(client, polls->scope);
    uint64_t node = answer_u64(source_ask(&source, "hello"), "node");
    struct pager work =
        pager_open(&source, "poll", "trustee.work", PARAMS(param_text("trustee", home->id)));
    pager_foreach (item, &work) {
        (void)add_poll(answer_text(item, "poll"), polls);
    }
    conclave_close(client);
    /* A trustee that is not in service has no polls, and may not even ask. */
    return work.code == CONCLAVE_OK || work.code == CONCLAVE_NOT_ACTIVE ? node : 0;
}

/* Asks at all addresses. Returns false unless two nodes have answered, or every address, because no
 * single node of several may make the operator erase a share. A node can have two addresses. */
static bool ask_nodes(const struct home *home, struct answer *polls)
{
    struct trust trust;
    size_t answers = 0;
    uint64_t first = 0;
    bool has_second = false;
    trust_open(&trust, home);
    for (size_t i = 0; i < trust.endpoint_count; i++) {
        uint64_t node = ask_node(home, trust.endpoints[i], polls);
        if (node != 0) {
            first = answers++ == 0 ? node : first;
            has_second = has_second || node != first;
        }
    }
    bool is_enough = has_second || (answers > 0 && answers == trust.endpoint_count);
    trust_close(&trust);
    return is_enough;
}

int trustee_needed_by(struct cli *cli, const char *directory, struct answer *polls)
{
    const char *notes = scope_format(&cli->scope, "%s/polls", directory);
    struct home home;
    *polls = words_list(&cli->scope);
    /* The log does not show who has the shares from a restore. Their names are POLL/ROUND. */
    answer_foreach_field (former, shares, shares_read_restored(&cli->scope, directory), "") {
        answer_foreach_field (name, share, shares, "") {
            (void)add_poll(scope_copy(&cli->scope, slice_of(name, strcspn(name, "/"))), polls);
        }
    }
    if (access(notes, F_OK) != 0) {
        return 0; /* it has never run */
    }
    int status = home_look(cli, directory, &home);
    if (status == 0 && !ask_nodes(&home, polls)) {
        enum conclave_code code = home_each_poll(&home, add_poll, polls);
        if (code != CONCLAVE_OK) {
            status = cli_error(cli, code, "", "%s cannot be read", notes);
        }
    }
    home_close(&home);
    return status;
}
