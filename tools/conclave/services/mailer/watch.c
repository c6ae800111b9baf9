/* See watch.h. */
#include "services/mailer/watch.h"

#include "client/view/client_source.h"
#include "client/trouble/report.h"
#include "client/trouble/trouble.h"
#include "common/base/clock.h"
#include "services/mailer/alarms.h"
#include "services/mailer/setup.h"
#include "services/mailer/officers.h"
#include "services/mailer/mailbox.h"
#include "shared/session/target.h"

#define QUERY_MS  2000u
#define HEALTH_MS 3000u
#define QUORUM_MS 5000u /* longer than an election */
#define SURVEY_MS 5000u /* between two readings of nodes, holders and troubles */

struct watch {
    struct mailer *mailer;
    struct worker worker;
    struct conclave_client *client;
    uint64_t quorum_until_ms, survey_ms; /* monotonic */
    bool has_told_of_stranger;
    uint64_t index; /* the log index of the newest answer */
};

/* Adds `nodes` and `own`, if the cluster answers. */
static void add_nodes(const struct watch *watch, struct source *source, struct answer assembly)
{
    struct scope *scope = assembly.scope;
    struct answer list = source_ask(source, "node.list");
    struct answer nodes = answer_own(scope, json_object());
    const char *key = scope_hex(scope, auth_public_key_in(watch->mailer->key.secret_key));
    uint64_t own = 0;
    answer_foreach (node, list, "items") {
        if (!answer_is(node, "role", "removed")) {
            mailer_set(nodes, answer_text(node, "id"), json_string(answer_text(node, "client")));
            own = answer_is(node, "reader", key) ? answer_u64(node, "id") : own;
        }
    }
    if (list.json != NULL) {
        mailer_set(assembly, "nodes", json_incref(nodes.json));
        mailer_set_number(assembly, "own", own);
    }
}

/* Returns the fields of assembly.json that can be read now. It is missing if there are none. */
static struct answer read_assembly(struct watch *watch, struct scope *scope, bool surveys)
{
    static const char *const fields[] = {"cluster",   "name",          "site",     "mail_relay",
                                         "mail_from", "mail_reply_to", "mail_zone"};
    struct source source = client_source(watch->client, scope);
    struct answer cluster = source_ask(&source, "cluster.get");
    if (cluster.json != NULL) {
        watch->quorum_until_ms = monotonic_now_ms() + QUORUM_MS;
    } else if (source.code == CONCLAVE_WRONG_CLUSTER && !watch->has_told_of_stranger) {
        watch->has_told_of_stranger = true;
        fprintf(watch->mailer->cli->output.error,
                "conclave: %s\nhint: restart the mailer for that cluster\n",
                conclave_last_failure(watch->client)->message);
    } else if (source.code == CONCLAVE_BAD_SIGNATURE) { /* the host's node was removed */
        return answer_own(scope, json_pack("{s:i}", "own", 0));
    } else {
        source.is_stale = true;
        cluster = source_ask(&source, "cluster.get");
    }
    if (cluster.json == NULL || (source.is_stale && answer_u64(cluster, "index") < watch->index)) {
        return answer_borrow(scope, NULL);
    }
    watch->index = answer_u64(cluster, "index");
    struct answer assembly = answer_own(scope, json_object());
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        mailer_set(assembly, fields[i], json_string(answer_text(cluster, fields[i])));
    }
    if (surveys) {
        struct answer holders = officers_find(&source, cluster, "nodes");
        if (holders.json != NULL) {
            mailer_set(assembly, "holders", json_incref(holders.json));
        }
        add_nodes(watch, &source, assembly);
    }
    return assembly;
}

static void update_mailer(struct watch *watch, struct answer assembly, bool has_quorum)
{
    struct mailer *mailer = watch->mailer;
    if (assembly.json != NULL && !assembly.scope->failed &&
        json_object_update_missing(assembly.json, mailer->assembly) == 0) {
        setup_update(mailer, assembly);
    }
    setup_add_endpoints(mailer, watch->client);
    setup_read_files(mailer);
    if (has_quorum != mailer->has_quorum) {
        mailer->has_quorum = has_quorum;
        mailbox_review_all(mailer);
    }
}

static void survey(struct watch *watch, struct scope *scope, const char *problem, bool has_mail)
{
    struct mailer *mailer = watch->mailer;
    (void)trouble_report(watch->client, &(struct trouble_report){.service = "mailer"});
    (void)trouble_report(watch->client,
                         &(struct trouble_report){.service = "mail",
                                                  .state = problem[0] == '\0' ? NULL : "failed",
                                                  .detail = problem});
    struct answer health = has_mail ? trouble_fetch(scope, watch->client, &mailer->nodes, HEALTH_MS)
                                    : answer_borrow(scope, NULL);
    if (health.json != NULL && !scope->failed && turns_lock(&mailer->turns)) {
        alarms_follow(mailer, health);
        turns_unlock(&mailer->turns);
    }
}

static void look(void *context)
{
    struct watch *watch = context;
    struct mailer *mailer = watch->mailer;
    struct scope scope = {0};
    bool surveys = monotonic_now_ms() >= watch->survey_ms;
    struct answer assembly = read_assembly(watch, &scope, surveys);
    bool has_quorum = monotonic_now_ms() < watch->quorum_until_ms;
    if (turns_lock(&mailer->turns)) {
        update_mailer(watch, assembly, has_quorum);
        const char *problem = setup_problem(mailer, &scope);
        bool has_mail = mailer->has_settings;
        bool is_known = answer_u64(answer_borrow(&scope, mailer->assembly), "own") != 0;
        turns_unlock(&mailer->turns);
        if (surveys) {
            survey(watch, &scope, problem, has_mail);
            /* A host that is being founded or is joining should not wait to find its node. */
            watch->survey_ms = mailer->is_host && !is_known ? 0 : monotonic_now_ms() + SURVEY_MS;
        }
    }
    scope_clear(&scope);
}

int watch_open(struct mailer *mailer, struct watch **watch)
{
    struct cli *cli = mailer->cli;
    struct watch *made = scope_allocate(&cli->scope, 1, sizeof *made);
    if (made == NULL || conclave_open(&mailer->nodes, &made->client) != CONCLAVE_OK) {
        return cli_no_memory(cli); /* the command's own client has the same options */
    }
    *watch = made;
    target_pin(cli, made->client);
    conclave_set_timeout(made->client, QUERY_MS);
    made->mailer = mailer;
    made->worker = (struct worker){.turns = &mailer->turns, .round = look, .context = made};
    return worker_start(&made->worker) ? 0 : cli_no_memory(cli);
}

void watch_close(struct watch *watch)
{
    if (watch != NULL) {
        conclave_interrupt(watch->client);
        worker_join(&watch->worker);
        conclave_close(watch->client);
    }
}
