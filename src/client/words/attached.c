/* See attached.h. */
#include "client/words/attached.h"

#include "client/words/name.h"

const char *words_attached_kind(struct answer attaches)
{
    struct scope *scope = attaches.scope;
    const char *to = words_label(answer_text(attaches, "to"));
    if (answer_is(attaches, "kind", "candidacy")) {
        return words_say(scope, "attached.kind.nomination");
    }
    if (!answer_is(attaches, "kind", "motion")) {
        return words_lookup(scope, "attached.kind.", answer_text(attaches, "kind"), "");
    }
    return words_lookup(scope, "attached.motion.", to,
                        words_say(scope, "attached.motion_to", "step", words_of_name(scope, to)));
}

const char *words_attachment(struct answer proposal)
{
    struct scope *scope = proposal.scope;
    struct answer attachment = answer_at(proposal, "attachment");
    return !answer_has(attachment, "")
               ? ""
               : words_say(scope, "attached.to", "kind", words_attached_kind(attachment), "main",
                           words_name(scope, WORDS_PROPOSAL, answer_text(attachment, "main")));
}

const char *words_debate_awaits(struct answer proposal)
{
    struct scope *scope = proposal.scope;
    if (answer_has(proposal, "attachment.queued")) {
        return words_say(scope, "attached.turn");
    }
    return !answer_has(proposal, "debate.waits_for")
               ? ""
               : words_say(
                     scope, "attached.decision", "proposal",
                     words_name(scope, WORDS_PROPOSAL, answer_text(proposal, "debate.waits_for")));
}

bool words_effects_attach(struct answer effects)
{
    struct answer first = answer_item(effects, 0);
    return answer_field(first, "option.add").json != NULL ||
           answer_field(first, "proposal.amend").json != NULL ||
           answer_field(first, "proposal.move").json != NULL;
}
