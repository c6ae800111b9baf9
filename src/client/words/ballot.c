/* See ballot.h. */
#include "client/words/ballot.h"

#include "client/words/delegation.h"
#include "client/words/hidden.h"
#include "client/words/name.h"
#include "client/words/outcome.h"

const char *words_binding(struct answer poll)
{
    if (answer_has(poll, "straw")) {
        return words_poll_kind(poll);
    }
    return scope_join(poll.scope, "; ", words_say(poll.scope, "ballot.binding"),
                      words_poll_kind(poll));
}

const char *words_represented(struct answer poll, struct answer voter)
{
    struct scope *scope = poll.scope;
    struct answer names = words_list(scope);
    answer_foreach (member, voter, "represents") {
        words_add(names, words_name(scope, WORDS_MEMBER, answer_text(member, "")));
    }
    if (answer_count(names, "") == 0) {
        return answer_has(voter, "represents_more") ? words_say(scope, "ballot.represents_some")
                                                    : "";
    }
    const char *text = words_say(scope, "ballot.represents", "members", words_and_all(names));
    if (answer_count(names, "") > answer_u64(poll, "delegation.most")) {
        text = words_note(scope, text, words_proxy_cap(answer_at(poll, "delegation")));
    }
    if (answer_has(voter, "represents_more") || answer_u64(poll, "delegation.steps") > 1) {
        return words_say(scope, "ballot.represents_more", "text", text);
    }
    return text;
}

const char *words_readers(struct answer poll, struct answer cluster)
{
    struct scope *scope = poll.scope;
    const char *concerned = "";
    if (answer_has(poll, "about") && !answer_is(poll, "hidden.mode", "secret")) {
        concerned = words_say(scope, "ballot.read_by_concerned", "member",
                              words_name(scope, WORDS_SUBJECT, answer_text(poll, "about")));
    }
    if (answer_has(poll, "hidden")) {
        return scope_join(scope, " ", words_hidden_who(poll), words_sentence(scope, concerned));
    }
    const char *id = answer_is(cluster, "reads", "members") ? "ballot.read_by_members"
                                                            : "ballot.read_by_anybody";
    return words_sentences(scope, words_not_yet_secret(poll), words_say(scope, id), concerned);
}
