/* What the voters of an amendment are shown. See planner.h. */
#include <conclave/limits.h>

#include "client/answer/pager.h"
#include "client/constitution/planner.h"
#include "client/words/effect.h"
#include "client/words/name.h"
#include "common/codec/merge.h"
#include "common/codec/reader.h"
#include "common/json/convert.h"

/* Returns the version of the constitution that has this hash, or else the one in force. */
static struct answer ask_version(struct source *source, struct scope *scope, const char *hash)
{
    struct pager versions = pager_open(source, "id", "constitution.list", .scope = scope);
    pager_foreach (version, &versions) {
        if (answer_is(version, "sha256", hash)) {
            return source_ask(source, "constitution.get",
                              PARAMS(param_number("version", answer_u64(version, "version"))),
                              .scope = scope);
        }
    }
    return versions.code == CONCLAVE_OK ? source_ask(source, "constitution.get", .scope = scope)
                                        : answer_borrow(scope, NULL);
}

/* Returns the file that the cluster would make of an amendment of `base`. It is missing if the file
 * in force has changed the same rule. */
static struct answer carry_over(struct answer base, struct answer file, struct answer in_force)
{
    struct scope *scope = file.scope;
    struct buffer *packed = scope_buffer(scope, 16 * LIMIT_CONSTITUTION_BYTES);
    struct buffer *merged = scope_buffer(scope, 16 * LIMIT_CONSTITUTION_BYTES);
    const json_t *all = scope_json(scope, json_pack("[OOO]", base.json, file.json, in_force.json));
    struct codec_tree tree;
    struct slice key;
    const char *what;
    if (scope->failed || !convert_to_msgpack(packed, all, &what) ||
        codec_parse(&tree, buffer_slice(packed)) != CONCLAVE_OK) {
        scope_fail(scope);
        return answer_borrow(scope, NULL);
    }
    const msgpack_object *sides = tree.root.via.array.ptr;
    bool fits = codec_merge(merged, &sides[0], &sides[1], &sides[2], &key);
    codec_tree_close(&tree);
    return fits ? answer_own(scope, convert_packed_to_json(buffer_slice(merged)))
                : answer_borrow(scope, NULL);
}

static struct answer view_of(struct answer rules, struct answer changes, struct answer dangers,
                             struct answer lines)
{
    return answer_own(lines.scope,
                      json_pack("{s:O, s:O, s:O, s:O}", "rules", rules.json, "changes",
                                changes.json, "dangers", dangers.json, "lines", lines.json));
}

static struct answer against_earlier(struct answer version, struct answer file)
{
    struct answer before = answer_at(version, "file");
    struct answer lines = words_list(file.scope);
    words_add(lines, words_say(file.scope, "plan.line.earlier", "version",
                               answer_text(version, "version")));
    words_add_all(lines, planner_differences(before, file));
    return view_of(planner_rewordings(before, file), lines, words_list(file.scope), lines);
}

struct answer planner_amendment(struct source *source, struct answer body, bool is_undecided)
{
    struct answer file = answer_borrow(source->scope, answer_at(body, "file").json);
    if (file.json == NULL) {
        struct answer none = words_list(source->scope);
        return view_of(none, none, none, none);
    }
    struct answer in_force = source_ask(source, "constitution.get");
    struct answer before = answer_at(in_force, "file");
    if (in_force.json == NULL) {
        return in_force;
    }
    if (!answer_is(in_force, "sha256", answer_text(body, "replaces"))) {
        struct answer old = ask_version(source, source->scope, answer_text(body, "replaces"));
        if (old.json == NULL) {
            return old;
        }
        struct answer carried = carry_over(answer_at(old, "file"), file, before);
        if (carried.json == NULL || !is_undecided || !answer_has(body, "base")) {
            return against_earlier(old, file);
        }
        file = carried;
    }
    /* A plan needs the list of members, which a suspended voter may not read. */
    (void)!source_ask(source, "member.list", PARAMS(param_number("limit", 1)), .is_quiet = true)
        .json;
    if (source->code == CONCLAVE_NOT_ACTIVE) {
        struct answer changes = planner_differences(before, file);
        struct answer dangers = words_list(file.scope);
        if (answer_is(file, "reads", "public")) { /* only a private group refuses that query */
            words_add(dangers, words_say(file.scope, "plan.danger.opens"));
        }
        struct answer lines = words_list(file.scope);
        words_add_all(lines, changes);
        words_add_all(lines, dangers);
        return view_of(planner_rewordings(before, file), changes, dangers, lines);
    }
    struct answer plan = planner_make(source, before, file, "");
    struct answer dangers = plan.json == NULL ? plan : planner_new_dangers(source, before, plan);
    if (dangers.json == NULL) {
        return dangers;
    }
    struct answer lines = planner_summary(plan);
    words_add(lines,
              words_say(source->scope, "plan.line.hash", "version",
                        answer_text(in_force, "version"), "hash", answer_text(in_force, "sha256")));
    if (answer_count(plan, "changes") == 0) {
        words_add(answer_at(plan, "changes"), words_say(source->scope, "plan.summary.same"));
    }
    return view_of(planner_rewordings(before, file), answer_at(plan, "changes"), dangers, lines);
}

struct answer planner_lines(struct source *source, struct answer body, bool is_whole)
{
    struct answer view = planner_amendment(source, body, true);
    struct answer lines = words_list(source->scope);
    if (view.json == NULL || is_whole) {
        return answer_at(view, "lines");
    }
    answer_foreach (rule, view, "rules") {
        const char *place = answer_text(rule, "place");
        words_add(lines, words_say(lines.scope, "plan.line.old", "place", place, "text",
                                   answer_text(rule, "old")));
        words_add(lines, words_say(lines.scope, "plan.line.new", "place", place, "text",
                                   answer_text(rule, "new")));
    }
    words_add_all(lines, answer_at(view, "changes"));
    answer_foreach (danger, view, "dangers") {
        words_add(lines,
                  words_say(lines.scope, "plan.line.danger", "text", answer_text(danger, "")));
    }
    return lines;
}

struct answer planner_changes(struct source *source, struct answer effects)
{
    struct scope *scope = effects.scope;
    struct answer body = words_amendment(effects);
    struct answer file = answer_at(body, "file");
    struct answer lines = words_list(scope);
    if (file.json == NULL || answer_is(body, "replaces", "")) {
        return lines;
    }
    struct answer old = ask_version(source, scope, answer_text(body, "replaces"));
    if (!answer_is(old, "sha256", answer_text(body, "replaces"))) {
        return old.json == NULL ? old : lines;
    }
    struct answer before = answer_at(old, "file");
    struct answer rules = words_have_names() ? planner_rewordings(before, file) : words_list(scope);
    answer_foreach (rule, rules, "") {
        words_add(lines, words_say(scope, "plan.line.before", "place", answer_text(rule, "place"),
                                   "text", answer_text(rule, "old")));
        words_add(lines, words_say(scope, "plan.line.after", "place", answer_text(rule, "place"),
                                   "text", answer_text(rule, "new")));
    }
    return answer_count(lines, "") > 0 ? lines : planner_differences(before, file);
}
