/* See effect_preview.h. */
#include "client/constitution/effect_preview.h"

#include <string.h>
#include <strings.h>

#include "client/answer/fields.h"
#include "client/words/attached.h"
#include "client/words/words.h"

struct answer effect_preview_file(struct source *source)
{
    struct answer constitution =
        source_ask(source, "constitution.get", .is_fresh = true, .is_quiet = true);
    enum conclave_code code = source->code;
    bool is_refused = code == CONCLAVE_NOT_FOUND ||
                      conclave_code_exit_status(code) ==
                          conclave_code_exit_status(CONCLAVE_PROOF_NEEDED);
    if (is_refused) {
        source->code = CONCLAVE_OK;
    } else if (code != CONCLAVE_OK) {
        bool is_own = code == CONCLAVE_INTERNAL || code == CONCLAVE_NO_MEMORY;
        source->report(source->context, code, is_own ? conclave_code_text(code) : NULL);
    }
    return answer_at(constitution, "file");
}

/* Returns a field of the command, or else that of the present revision. */
static const char *given(struct answer command, struct answer present, const char *field)
{
    return answer_text(answer_at(command, field).json != NULL ? command : present, field);
}

static struct answer track_of_category(struct answer file, const char *category)
{
    answer_foreach_field (id, track, file, "tracks") {
        answer_foreach (own, track, "categories") {
            if (strcasecmp(answer_text(own, ""), category) == 0) {
                return track;
            }
        }
    }
    return answer_borrow(file.scope, NULL);
}

/* Chooses the track of a command without written effects, as the cluster does. */
static struct answer find_track(struct answer file, struct answer command, struct answer present)
{
    const char *category = given(command, present, "category");
    const char *named = given(command, present, "track");
    if (category[0] != '\0') {
        return track_of_category(file, category);
    }
    if (named[0] != '\0') {
        return answer_field(answer_at(file, "tracks"), named);
    }
    return track_of_category(file, answer_text(file, "default_category"));
}

/* Replaces $author and $member in a value. Returns false if memory runs out. */
static bool fill_in(json_t *value, const char *author, const char *member)
{
    const char *text = json_string_value(value);
    if (text != NULL) {
        const char *id = strcmp(text, "$author") == 0   ? author
                         : strcmp(text, "$member") == 0 ? member
                                                        : "";
        return id[0] == '\0' || json_string_set(value, id) == 0;
    }
    bool good = true;
    const char *key;
    json_t *part;
    json_object_foreach(value, key, part)
    {
        good = good && fill_in(part, author, member);
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        good = good && fill_in(json_array_get(value, i), author, member);
    }
    return good;
}

static struct answer fixed_effects(struct answer track, const char *author, const char *member)
{
    struct scope *scope = track.scope;
    struct answer effects = words_list(scope);
    if (answer_has(track, "admits")) {
        words_add_all(effects, answer_own(scope, json_pack("[{s:{s:s, s:s}}]", "member.update",
                                                           "id", author, "status", "active")));
    }
    if (answer_count(track, "effects") > 0) {
        words_add_all(effects, answer_own(scope, json_deep_copy(answer_at(track, "effects").json)));
    }
    if (!fill_in(effects.json, author, member)) {
        scope_fail(scope);
    }
    return effects;
}

/* Returns the effects of an attached proposal. For a submission, `present` is the main proposal. */
static struct answer attached_effects(struct answer file, struct answer command,
                                      struct answer present, const char *author)
{
    bool is_new = answer_has(command, "main");
    struct answer tracks = answer_at(file, "tracks");
    const char *track = !is_new || answer_has(command, "track") ? given(command, present, "track")
                        : answer_count(present, "debate.takes") == 1
                            ? answer_text(present, "debate.takes.0.track")
                            : "";
    struct answer effects =
        fixed_effects(answer_field(tracks, track), author,
                      is_new ? answer_text(command, "member") : given(command, present, "member"));
    if (!words_effects_attach(effects)) {
        return words_list(file.scope); /* the cluster refuses it */
    }
    const char *main_id = answer_text(present, is_new ? "id" : "attachment.main");
    json_t *body = json_object_iter_value(json_object_iter(answer_item(effects, 0).json));
    bool amends = answer_field(answer_item(effects, 0), "proposal.amend").json != NULL;
    /* A revision amends the newest text of its main proposal, whose number is unknown here. */
    if ((is_new || !amends) && json_object_set_new(body, "id", json_string(main_id)) != 0) {
        scope_fail(file.scope);
    }
    if (is_new && amends) {
        (void)json_object_set(body, "revision", answer_at(present, "revision").json);
    }
    struct answer title = answer_at(command, "main_title");
    if (title.json == nullptr && !is_new) {
        title = answer_at(answer_field(answer_at(present, "effects.0"), "proposal.amend"), "title");
    }
    if (amends && answer_text(title, "")[0] != '\0' &&
        json_object_set(body, "title", title.json) != 0) {
        scope_fail(file.scope);
    }
    bool is_written = answer_at(command, "effects").json != NULL;
    struct answer next = answer_at(present, "attachment.next_effects");
    if (!is_written && next.json != nullptr) {
        words_add_all(effects, next);
        return effects;
    }
    /* Without `effects`, a revision keeps its own written effects, which follow the fixed effect.
     * A new amendment keeps the written effects of the main proposal. */
    bool keeps = !is_new ||
                 (amends && answer_has(answer_field(tracks, answer_text(present, "track")), "may"));
    answer_foreach (effect, is_written ? command : present, "effects") {
        if ((is_written || (keeps && (is_new || effect_index > 0))) &&
            json_array_append(effects.json, effect.json) != 0) {
            scope_fail(file.scope);
        }
    }
    return effects;
}

struct answer effect_preview(struct answer file, struct answer command, struct answer present,
                             const char *author)
{
    if (answer_has(command, "main") || answer_has(present, "attachment")) {
        return attached_effects(file, command, present, author);
    }
    if (answer_count(command, "effects") > 0) { /* a track with fixed effects would refuse them */
        return answer_at(command, "effects");
    }
    struct answer fixed = fixed_effects(find_track(file, command, present), author,
                                        given(command, present, "member"));
    if (answer_count(fixed, "") > 0 || answer_has(command, "effects")) {
        return fixed;
    }
    /* A revision keeps written effects, but not those that its former track had fixed. */
    struct answer former = answer_field(answer_at(file, "tracks"), answer_text(present, "track"));
    bool were_fixed = answer_has(former, "admits") || answer_count(former, "effects") > 0;
    return were_fixed ? fixed : answer_at(present, "effects");
}
