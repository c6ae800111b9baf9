/* See notice.h. */
#include "client/words/notice.h"

#include "client/words/effect.h"
#include "client/words/name.h"
#include "client/words/restore.h"
#include "client/words/time.h"

static bool begins_term(struct answer notice)
{
    return answer_is(notice, "kind", "term") &&
           answer_field(answer_at(notice, "effect"), "group.elect").json != NULL;
}

bool words_notice_is_resignation(struct answer notice)
{
    return answer_is(notice, "kind", "act") && answer_is(notice, "power", "") &&
           answer_field(answer_at(notice, "effect"), "group.remove").json != NULL;
}

const char *words_notice_kind(struct answer notice)
{
    const char *kind = begins_term(notice) ? "election" : answer_text(notice, "kind");
    return words_lookup(notice.scope, "notices.kind.", kind, words_label(kind));
}

static struct answer effect_body(struct answer notice)
{
    return answer_borrow(
        notice.scope, json_object_iter_value(json_object_iter(answer_at(notice, "effect").json)));
}

static const char *term_words(struct answer notice)
{
    struct answer body = effect_body(notice);
    struct answer members = words_list(notice.scope);
    answer_foreach (member, body, "members") {
        words_add(members, words_name(notice.scope, WORDS_MEMBER, answer_text(member, "")));
    }
    bool steps_in = answer_field(answer_at(notice, "effect"), "group.add").json != NULL;
    const char *id = steps_in              ? "notices.steps_in"
                     : begins_term(notice) ? "notices.new_term"
                                           : "notices.term";
    return words_say(notice.scope, id, "members", words_and_all(members), "group",
                     words_name(notice.scope, WORDS_GROUP, answer_text(body, "group")));
}

static const char *renewed_members(struct answer notice)
{
    struct answer members = words_list(notice.scope);
    answer_foreach (person, effect_body(notice), "people") {
        words_add(members, words_name(notice.scope, WORDS_MEMBER, answer_text(person, "id")));
    }
    return words_and_all(members);
}

/* Describes a notice that is not about an effect or an act. Returns NULL for the others. */
static const char *event_words(struct answer notice, const char *by, const char *proposal)
{
    struct scope *scope = notice.scope;
    const char *version = words_number(notice, "version");
    if (answer_is(notice, "kind", "constitution")) {
        return proposal[0] != '\0'
                   ? words_say(scope, "notices.enacted", "version", version, "proposal", proposal)
                   : words_say(scope, "notices.applied", "version", version, "by", by);
    }
    if (answer_is(notice, "kind", "amendment")) {
        return answer_u64(notice, "version") > 1
                   ? words_say(scope, "notices.revised", "by", by, "proposal", proposal, "revision",
                               version)
                   : words_say(scope, "notices.proposed", "by", by, "proposal", proposal);
    }
    if (answer_is(notice, "kind", "call")) {
        return words_say(scope, "notices.call", "by", by, "call", version, "proposal", proposal);
    }
    if (answer_is(notice, "kind", "not_enacted")) {
        return words_say(scope, "notices.not_enacted", "proposal", proposal);
    }
    if (answer_is(notice, "kind", "restore")) {
        return scope_join(scope, ": ", words_say(scope, "notices.restore", "by", by),
                          words_lost_period(answer_at(notice, "restored")));
    }
    if (answer_is(notice, "kind", "outage")) {
        return words_say(
            scope, answer_has(notice, "gateways") ? "notices.outage_of_pages" : "notices.outage",
            "length", words_duration(scope, answer_u64(notice, "down_ms")));
    }
    if (answer_is(notice, "kind", "upgrade")) {
        return by[0] != '\0' ? words_say(scope, "notices.upgrade_by", "by", by, "version", version)
                             : words_say(scope, "notices.upgrade", "version", version);
    }
    if (answer_is(notice, "kind", "departure")) {
        return words_say(scope, "process.departed", "member", by);
    }
    if (answer_is(notice, "kind", "dispute")) {
        return words_say(scope, "notices.dispute", "by", by);
    }
    if (answer_is(notice, "kind", "renewal")) {
        return words_say(scope, "notices.renewal", "by", by, "members", renewed_members(notice));
    }
    if (words_notice_is_resignation(notice)) {
        const char *left =
            words_name(scope, WORDS_GROUP, answer_text(effect_body(notice), "group"));
        return scope_join(scope, " ", by, words_say(scope, "process.resign", "group", left));
    }
    const char *group = words_name(scope, WORDS_GROUP, answer_text(notice, "group"));
    if (answer_is(notice, "kind", "cap")) {
        return by[0] != '\0' ? words_say(scope, "notices.cap_by", "by", by, "group", group)
                             : words_say(scope, "notices.cap", "group", group);
    }
    if (answer_is(notice, "kind", "absence")) {
        return words_say(scope, "notices.absence", "by", by, "group", group);
    }
    if (answer_is(notice, "kind", "election")) {
        return words_say(scope, "notices.election", "group", group, "proposal", proposal);
    }
    return answer_is(notice, "kind", "term") ? term_words(notice) : NULL;
}

const char *words_notice_act(struct answer notice, const char *effect)
{
    struct scope *scope = notice.scope;
    const char *by = words_name(notice.scope, WORDS_MEMBER, answer_text(notice, "by"));
    const char *proposal =
        words_name(notice.scope, WORDS_PROPOSAL, answer_text(notice, "proposal"));
    if (answer_is(notice, "kind", "effect")) {
        return words_say(scope, "notices.effect", "proposal", proposal, "effect", effect);
    }
    if (answer_is(notice, "kind", "manager")) {
        return words_say(scope, "notices.manager", "by", by, "proposal", proposal, "effect",
                         effect);
    }
    if (!answer_is(notice, "power", "")) {
        return words_say(scope, "notices.act", "by", by, "power",
                         words_label(answer_text(notice, "power")), "effect", effect);
    }
    return scope_join(scope, " ", by, effect);
}

/* Returns the notice's effect, without the keys of a node that has joined. Members have nothing to
 * compare those with. */
static struct answer shown_effect(struct answer notice)
{
    struct answer effect = answer_at(notice, "effect");
    if (answer_field(effect, "node.join").json == NULL) {
        return effect;
    }
    effect = answer_own(notice.scope, json_deep_copy(effect.json));
    json_t *body = answer_field(effect, "node.join").json;
    (void)json_object_del(body, "by");
    (void)json_object_del(body, "key");
    (void)json_object_del(body, "token");
    return effect;
}

const char *words_notice_for_agent(struct answer notice, struct answer texts)
{
    const char *by = words_name(notice.scope, WORDS_MEMBER, answer_text(notice, "by"));
    const char *proposal =
        words_name(notice.scope, WORDS_PROPOSAL, answer_text(notice, "proposal"));
    const char *reason = answer_text(notice, "reason");
    const char *text = event_words(notice, by, proposal);
    if (text == NULL) {
        text = words_notice_act(notice, answer_has(notice, "effect")
                                            ? words_effect_for_agent(shown_effect(notice), texts)
                                            : words_notice_kind(notice));
        struct answer body = effect_body(notice);
        if (answer_is(body, "reason", reason) || answer_is(body, "why", reason)) {
            return text;
        }
    }
    /* The reason of an amendment is its title. */
    bool is_said = answer_is(notice, "kind", "amendment") && words_have_names();
    return reason[0] == '\0' || is_said ? text
                                        : words_say(notice.scope, "notices.reason", "text", text,
                                                    "reason", words_member_text(texts, reason));
}

const char *words_notice(struct answer notice)
{
    return words_notice_for_agent(notice, answer_borrow(notice.scope, NULL));
}
