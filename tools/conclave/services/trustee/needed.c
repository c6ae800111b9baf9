/* See needed.h. */
#include "services/trustee/needed.h"

#include <unistd.h>

#include "client/answer/pager.h"
#include "client/view/client_source.h"
#include "client/words/words.h"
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

/* Adds the polls that one node names. Returns false if it gives no answer. */
static bool ask_node(const struct home *home, const char *endpoint, struct answer *polls)
{
    struct conclave_client *client;
    if (home_open_client(home, endpoint, &client, NULL) != CONCLAVE_OK) {
        return false;
    }
    conclave_set_timeout(client, ASK_MS);
    struct source source = client_source(client, polls->scope);
    struct pager work =
        pager_open(&source, "poll", "trustee.work", PARAMS(param_text("trustee", home->id)));
    pager_foreach (item, &work) {
        (void)add_poll(answer_text(item, "poll"), polls);
    }
    conclave_close(client);
    /* A trustee that is not in service has no polls, and may not even ask. */
    return work.code == CONCLAVE_OK || work.code == CONCLAVE_NOT_ACTIVE;
}

/* Asks all nodes. Returns false unless two have answered, or the only one, because no single node
 * may make the operator erase a share. */
static bool ask_nodes(const struct home *home, struct answer *polls)
{
    struct trust trust;
    size_t answers = 0;
    trust_open(&trust, home);
    for (size_t i = 0; i < trust.endpoint_count; i++) {
        if (ask_node(home, trust.endpoints[i], polls)) {
            answers++;
        }
    }
    bool is_enough = answers >= 2 || (answers == 1 && trust.endpoint_count == 1);
    trust_close(&trust);
    return is_enough;
}

int trustee_needed_by(struct cli *cli, const char *directory, struct answer *polls)
{
    const char *notes = scope_format(&cli->scope, "%s/polls", directory);
    struct home home;
    *polls = words_list(&cli->scope);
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
