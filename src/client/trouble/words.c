/* Words a trouble. See trouble.h. */
#include "client/trouble/trouble.h"
#include "client/words/time.h"

/* These commands renew the join token. The catalogue would take their braces for placeholders. */
#define NEW_TOKEN "conclave cluster token --nodes 10 --for 365d"
static const char RENEW_IN_COMPOSE[] = NEW_TOKEN " | docker compose run --rm -T setup1 token";
static const char RENEW_IN_HELM[] = NEW_TOKEN
    " --json | jq '{stringData: {token}}' | "
    "kubectl patch secret RELEASE-token --patch-file /dev/stdin";

/* Fills a message with the trouble's values. `id` is NULL for a kind of a later release. */
static const char *say(struct answer trouble, const char *id)
{
    struct scope *scope = trouble.scope;
    const char *host = words_say(scope, "trouble.host", "node",
                                 words_label(answer_text(trouble, "node")), "address",
                                 scope_safe(scope, answer_text(trouble, "host")));
    const char *end = scope_format(scope, "conclave cluster end-token %s",
                                   words_label(answer_text(trouble, "token")));
    return id == NULL ? ""
                      : words_say(scope, id, "host", host, "trustee",
                                  words_label(answer_text(trouble, "trustee")), "poll",
                                  words_label(answer_text(trouble, "poll")), "member",
                                  words_label(answer_text(trouble, "operator")), "megabytes",
                                  words_number(trouble, "megabytes"), "date",
                                  words_date(scope, answer_u64(trouble, "time")), "compose",
                                  RENEW_IN_COMPOSE, "helm", RENEW_IN_HELM, "end", end, "nodes",
                                  scope_safe(scope, answer_text(trouble, "nodes")), "length",
                                  words_duration(scope, answer_u64(trouble, "ahead_ms")));
}

const char *trouble_title(struct answer trouble)
{
    const char *id = words_id(trouble.scope, "trouble.is.", answer_text(trouble, "kind"));
    return id != NULL ? say(trouble, id) : words_label(answer_text(trouble, "key"));
}

const char *trouble_words(struct answer trouble)
{
    struct scope *scope = trouble.scope;
    const char *detail = scope_safe(scope, answer_text(trouble, "detail"));
    const char *cure = answer_is(trouble, "certificate", "ca") ? "tls_ca"
                                                               : answer_text(trouble, "kind");
    return words_sentences(scope, trouble_title(trouble),
                           detail[0] == '\0' ? ""
                                             : words_say(scope, "trouble.detail", "detail", detail),
                           say(trouble, words_id(scope, "trouble.do.", cure)));
}

struct answer trouble_list_worded(struct answer health)
{
    struct answer troubles = trouble_list(health);
    answer_foreach (trouble, troubles, "") {
        (void)json_object_set_new(trouble.json, "text", json_string(trouble_words(trouble)));
    }
    return troubles;
}
