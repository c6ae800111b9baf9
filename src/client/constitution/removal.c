/* See removal.h. */
#include "client/constitution/removal.h"

#include <conclave/limits.h>
#include <string.h>

#include "client/answer/fields.h"
#include "client/words/words.h"

/* Returns the id of the member who is no longer active after this effect, or "". */
static const char *leaver_of(struct answer effect)
{
    struct answer update = answer_field(effect, "member.update");
    if (answer_has(update, "status") && !answer_is(update, "status", "active")) {
        return answer_text(update, "id");
    }
    return answer_text(answer_field(effect, "member.revoke"), "id");
}

static bool removes_anybody(struct answer effects)
{
    answer_foreach (effect, effects, "") {
        if (leaver_of(effect)[0] != '\0' || answer_field(effect, "group.remove").json != NULL) {
            return true;
        }
    }
    return false;
}

/* Applies the effects to `holders`, an object whose keys are the holders of a group. */
static void apply(struct answer effects, const char *group, json_t *holders)
{
    answer_foreach (effect, effects, "") {
        struct answer removal = answer_field(effect, "group.remove");
        struct answer addition = answer_field(effect, "group.add");
        (void)json_object_del(holders, leaver_of(effect));
        if (answer_is(removal, "group", group)) {
            if (answer_has(removal, "all") || answer_is(removal, "members", "all")) {
                (void)json_object_clear(holders);
            }
            answer_foreach (member, removal, "members") {
                (void)json_object_del(holders, answer_text(member, ""));
            }
        } else if (answer_is(addition, "group", group)) {
            answer_foreach (member, addition, "members") {
                (void)json_object_set_new(holders, answer_text(member, ""), json_true());
            }
        }
    }
}

/* Adds the active holders of a group to `before`, and those after the effects to `after`. Returns
 * false if they are unknown, or so many that no removal leaves too few. */
static bool add_holders(struct source *source, struct answer effects, const char *group,
                        json_t *before, json_t *after)
{
    struct answer page =
        source_ask(source, "group.holders",
                   PARAMS(param_text("group", group), param_number("limit", LIMIT_PAGE_ITEMS)),
                   .scope = effects.scope, .is_fresh = true, .is_quiet = true);
    json_t *holders = scope_json(effects.scope, json_object());
    answer_foreach (holder, page, "items") {
        if (answer_has(holder, "active")) {
            (void)json_object_set_new(holders, answer_text(holder, "id"), json_true());
        }
    }
    (void)json_object_update(before, holders);
    apply(effects, group, holders);
    (void)json_object_update(after, holders);
    return page.json != NULL && !answer_has(page, "more");
}

/* Returns the warning about one review, or "". */
static const char *check_review(struct source *source, struct answer effects, struct answer track,
                                struct answer step)
{
    struct scope *scope = effects.scope;
    json_t *before = scope_json(scope, json_object());
    json_t *after = scope_json(scope, json_object());
    bool only_applicants = answer_count(track, "from") == 1 &&
                           answer_contains(track, "from", "applicants");
    bool may_be_author = !only_applicants && !answer_has(track, "elects") &&
                         !answer_has(step, "self_review");
    uint64_t needed = answer_u64(step, "approvals") + (may_be_author ? 1 : 0);
    answer_foreach (group, step, "by") {
        if (answer_is(group, "", "members") ||
            !add_holders(source, effects, answer_text(group, ""), before, after)) {
            return "";
        }
    }
    size_t left = json_object_size(after);
    if (left >= needed || left >= json_object_size(before)) {
        return "";
    }
    return words_say(scope, "plan.warn.too_few_left", "step", answer_text(step, "name"), "groups",
                     words_and(answer_at(step, "by")), "needed", words_figure(scope, needed),
                     "left", words_figure(scope, left));
}

struct answer removal_warnings(struct source *source, struct answer effects)
{
    struct answer warnings = words_list(effects.scope);
    if (!removes_anybody(effects)) {
        return warnings;
    }
    struct answer constitution = source_ask(source, "constitution.get", .scope = effects.scope,
                                            .is_fresh = true, .is_quiet = true);
    answer_foreach_field (id, track, constitution, "file.tracks") {
        answer_foreach (step, track, "steps") {
            if (answer_u64(step, "approvals") > 0) {
                words_add(warnings, check_review(source, effects, track, step));
            }
        }
    }
    source->code = CONCLAVE_OK;
    return warnings;
}

struct answer removal_warnings_of(struct source *source, const char *kind, json_t *body)
{
    return removal_warnings(source, answer_own(source->scope, json_pack("[{s:o}]", kind, body)));
}

const char *removal_advice(struct answer file, struct answer effects)
{
    const char *member = answer_count(effects, "") == 1 ? leaver_of(answer_item(effects, 0)) : "";
    answer_foreach_field (id, track, file, "tracks") {
        struct answer fixed = answer_at(track, "effects.0");
        if (member[0] != '\0' && answer_has(track, "recuse") &&
            strcmp(leaver_of(fixed), "$member") == 0 &&
            !answer_is(answer_field(fixed, "member.update"), "status", "suspended")) {
            return words_say(file.scope, "plan.warn.removal_track", "track", id, "member", member);
        }
    }
    return "";
}
