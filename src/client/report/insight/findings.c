/* See findings.h. */
#include "client/report/insight/findings.h"

#include <inttypes.h>

#include "client/report/insight/agreement.h"
#include "client/answer/phrase.h"
#include "client/report/compose.h"
#include "client/words/name.h"
#include "client/words/words.h"

/* Collects the findings of one insight. */
struct writer {
    struct scope *scope;
    struct answer insight;
    const char *poll;        /* id of the poll */
    struct answer questions; /* those of the poll */
    struct answer list;      /* the findings */
    uint64_t more;           /* number of facts left out, beyond FINDINGS_OF_KIND */
};

/* Adds a finding with one or two commands that show its data. `second` is NULL if there is only
 * one. */
static void add(const struct writer *writer, const char *about, const char *text, const char *first,
                const char *second)
{
    struct answer show = compose_array(writer->scope);
    compose_add_text(show, first);
    if (second != NULL) {
        compose_add_text(show, second);
    }
    compose_add(writer->list, PARAMS(param_text("about", about), param_text("text", text),
                                     compose_value("show", show)));
}

/* Returns whether the item with this index gets a sentence. Counts the others in `more`. */
static bool is_shown(struct writer *writer, size_t index)
{
    writer->more += index >= FINDINGS_OF_KIND;
    return index < FINDINGS_OF_KIND;
}

/* Formats a value that is given in tenths: "10.1" for 101, "10" for 100. */
static const char *tenths_at(struct answer item, const char *path)
{
    uint64_t tenths = answer_u64(item, path);
    const char *whole = phrase_number(item.scope, tenths / 10);
    return tenths % 10 == 0 ? whole : scope_format(item.scope, "%s.%" PRIu64, whole, tenths % 10);
}

static const char *duration_at(struct answer item, const char *path)
{
    return phrase_duration(item.scope, answer_u64(item, path));
}

static const char *questions_at(struct answer item, const char *path)
{
    return phrase_count(item.scope, answer_u64(item, path), "question", "questions");
}

static const char *member_at(struct answer item, const char *path)
{
    return words_name(item.scope, WORDS_MEMBER, answer_text(item, path));
}

/* Returns the question of an item: its title for the pages, and otherwise its id. */
static const char *question_of(const struct writer *writer, struct answer item)
{
    const char *id = answer_text(item, "question");
    answer_foreach (question, writer->questions, "") {
        if ((words_have_names() || words_has_random_id(id)) &&
            answer_is(question, "question", id)) {
            return words_say(item.scope, "text.title", "title", answer_text(question, "title"));
        }
    }
    return id;
}

/* Returns the command that shows the answers of one or two members, such as "ann bob". */
static const char *compare_command(const struct writer *writer, const char *members)
{
    uint64_t since_ms = answer_u64(writer->insight, "since");
    return scope_format(writer->scope, "conclave insight %s %s%s%s", writer->poll, members,
                        since_ms == 0 ? "" : " --since ",
                        since_ms == 0 ? "" : scope_time_exact(writer->scope, since_ms));
}

static const char *ballot_command(const struct writer *writer, const char *member)
{
    return scope_format(writer->scope, "conclave ballot show %s %s", writer->poll, member);
}

/* Adds the item with this index to a list of `count` items. Names only the first FINDINGS_OF_KIND:
 * "bob, cleo, dan and 4 others". */
static void add_named(struct builder *text, size_t index, size_t count, const char *item)
{
    if (index < FINDINGS_OF_KIND) {
        builder_add_item(text, index + 1 == count ? " and " : ", ", item);
    } else if (index == FINDINGS_OF_KIND) {
        builder_add_item(text, " and ",
                         phrase_count(text->scope, count - index, "other", "others"));
    }
}

/* --- Several polls --- */

/* Adds the finding of a group or a pair. `same` says how many of their answers were the same. */
static void add_agreement(const struct writer *writer, const char *about, struct answer item,
                          const char *same)
{
    struct builder text = builder_begin(writer->scope);
    answer_foreach (member, item, "members") {
        add_named(&text, member_index, answer_count(item, "members"), member_at(member, ""));
    }
    builder_format(&text, " gave the same %s %s. On average, two voters agree on %s.", same,
                   questions_at(item, "of"), tenths_at(item, "average_tenths"));
    add(writer, about, text.text,
        compare_command(writer, answer_format(item, "{members.0} {members.1}")), NULL);
}

/* Returns whether both members of a pair belong to the same group. */
static bool is_in_group(const struct writer *writer, struct answer pair)
{
    answer_foreach (group, writer->insight, "pairs.groups") {
        if (answer_contains(group, "members", answer_text(pair, "members.0")) &&
            answer_contains(group, "members", answer_text(pair, "members.1"))) {
            return true;
        }
    }
    return false;
}

/* Adds findings for the groups of members with the same answers, and for the pairs that stand out
 * and are in no group. */
static void add_pairs(struct writer *writer)
{
    uint64_t covered = 0; /* pairs that are in a group or have a finding */
    answer_foreach (group, writer->insight, "pairs.groups") {
        covered += votes_pairs(answer_count(group, "members"));
        if (is_shown(writer, group_index)) {
            add_agreement(writer, "group", group, "answers to all");
        }
    }
    uint64_t limit = covered + FINDINGS_OF_KIND;
    answer_foreach (pair, writer->insight, "pairs.items") {
        if (covered < limit && answer_has(pair, "stands_out") && !is_in_group(writer, pair)) {
            add_agreement(writer, "pair", pair, answer_format(pair, "answer to {same:number} of"));
            covered++;
        }
    }
    uint64_t stand_out = answer_u64(writer->insight, "pairs.stand_out");
    ASSERT(covered <= stand_out);
    writer->more += stand_out - covered;
}

static void add_majority(const struct writer *writer, struct answer item)
{
    const char *member = answer_text(item, "member");
    const char *text = scope_format(writer->scope,
                                    "%s gave the most frequent answer to all %s on which the "
                                    "voters differed. On average, a voter does so for %s.",
                                    member_at(item, "member"), questions_at(item, "of"),
                                    tenths_at(item, "average_tenths"));
    add(writer, "majority", text, compare_command(writer, member), NULL);
}

/* --- One poll --- */

/* Returns whether two reasons are similar to the same earlier reason. */
static bool has_same_original(struct answer a, struct answer b)
{
    return answer_is(a, "question", answer_text(b, "question")) &&
           answer_is(a, "of", answer_text(b, "of"));
}

/* Returns "(92 % alike, 4 min later)". Leaves out the time for imported and sealed reasons. */
static const char *describe_likeness(struct answer item)
{
    const char *time = answer_has(item, "blind")    ? ", neither could read the other"
                       : !answer_has(item, "after") ? ""
                       : answer_u64(item, "after") == 0
                           ? ", at the same time"
                           : scope_format(item.scope, ", %s later", duration_at(item, "after"));
    return scope_format(item.scope, "(%" PRIu64 " %% alike%s)", answer_u64(item, "percent"), time);
}

/* Adds one finding for all reasons that are similar to the same earlier reason as `first`. */
static void add_copies(const struct writer *writer, struct answer first)
{
    struct answer copies = compose_array(writer->scope);
    size_t count = 0;
    long_list_foreach (item, writer->insight, "reasons.items") {
        if (has_same_original(first, item) && count++ <= FINDINGS_OF_KIND) {
            compose_add_value(copies, item);
        }
    }
    struct builder names = builder_begin(writer->scope);
    for (size_t i = 0; i < count && i <= FINDINGS_OF_KIND; i++) {
        struct answer copy = answer_item(copies, i);
        add_named(
            &names, i, count,
            scope_join(writer->scope, " ", member_at(copy, "member"), describe_likeness(copy)));
    }
    const char *text =
        count == 1
            ? scope_format(writer->scope, "For %s, the reason of %s resembles that of %s %s.",
                           question_of(writer, first), member_at(first, "member"),
                           member_at(first, "of"), describe_likeness(first))
            : scope_format(writer->scope, "For %s, %s reasons resemble that of %s: %s.",
                           question_of(writer, first), phrase_number(writer->scope, count),
                           member_at(first, "of"), names.text);
    add(writer, "reasons", text, ballot_command(writer, answer_text(first, "of")),
        ballot_command(writer, answer_text(first, "member")));
}

static void add_reasons(struct writer *writer)
{
    /* Set of the original reasons seen so far, as "question/member". */
    struct names *originals = names_new(writer->scope);
    long_list_foreach (item, writer->insight, "reasons.items") {
        if (names_add_new(originals, answer_format(item, "{question}/{of}")) &&
            is_shown(writer, names_count(originals) - 1)) {
            add_copies(writer, item);
        }
    }
}

static void add_reading(const struct writer *writer, struct answer item)
{
    const char *member = answer_text(item, "member");
    const char *text = scope_format(
        writer->scope,
        "%s voted %s after the text of %s was published. A fast %s needs %s for its %s.",
        member_at(item, "member"), duration_at(item, "after"),
        words_name(writer->scope, WORDS_PROPOSAL, answer_text(item, "proposal")),
        answer_has(item, "person") ? "reader" : "model", duration_at(item, "needed"),
        phrase_count(writer->scope, answer_u64(item, "words"), "new word", "new words"));
    add(writer, "reading", text, ballot_command(writer, member),
        answer_format(item, "conclave proposal show {proposal}"));
}

static void add_change(const struct writer *writer, struct answer item)
{
    /* `from` and `to` can be ids of options, which readers of the pages do not know. */
    bool has_ids = !words_have_names() && !words_has_random_id(answer_format(item, "{from} {to}"));
    const char *text = scope_format(
        writer->scope, "%s changed the answer to %s%s after %s, when %s others had answered %s.",
        member_at(item, "member"), question_of(writer, item),
        has_ids ? answer_format(item, " from {from} to {to}") : "", duration_at(item, "after"),
        answer_format(item, "{same:number} of {others:number}"),
        has_ids ? answer_format(item, "{to}") : "that way");
    add(writer, "changes", text,
        answer_format(item, "conclave log --from {before_index} --limit 1 --json"),
        answer_format(item, "conclave log --from {index} --limit 1 --json"));
}

/* --- Two rounds --- */

/* Returns "yes 7; no 5", or "fox,owl: 3; owl: 2; 4 others". */
static const char *describe_count(struct answer counts)
{
    struct builder text = builder_begin(counts.scope);
    uint64_t others = 0;
    long_list_foreach (item, counts, "") {
        bool is_word = answer_is(item, "answer", "yes") || answer_is(item, "answer", "no") ||
                       answer_is(item, "answer", "abstain");
        if (item_walk.count <= FINDINGS_OF_KIND) {
            builder_add_item(&text, "; ",
                             answer_format(item, is_word ? "{answer} {voters:number}"
                                                         : "{answer}: {voters:number}"));
        } else {
            others += answer_u64(item, "voters");
        }
    }
    if (others > 0) {
        builder_add_item(&text, "; ", phrase_count(text.scope, others, "other", "others"));
    }
    return text.size == 0 ? "no answers" : text.text;
}

/* Adds a sentence that names those who changed their answer in this direction, if any did. */
static void add_movers(struct builder *text, struct answer question, const char *direction,
                       const char *where)
{
    struct builder names = builder_begin(text->scope);
    size_t count = 0;
    size_t named = 0;
    long_list_foreach (change, question, "changes") {
        count += answer_is(change, "direction", direction);
    }
    long_list_foreach (change, question, "changes") {
        if (answer_is(change, "direction", direction) && named <= FINDINGS_OF_KIND) {
            add_named(&names, named++, count, member_at(change, "member"));
        }
    }
    if (count > 0) {
        builder_format(text, " %s changed %s.", names.text, where);
    }
}

static bool has_options(const struct writer *writer, struct answer item)
{
    bool found = false;
    answer_foreach (question, writer->questions, "") {
        found = found || (answer_is(question, "question", answer_text(item, "question")) &&
                          answer_count(question, "options") > 0);
    }
    return found;
}

static void add_rounds_of(const struct writer *writer, struct answer item)
{
    struct builder text = builder_begin(writer->scope);
    bool has_changes = long_list_count(item, "changes") > 0;
    builder_format(&text, "For %s, ", question_of(writer, item));
    /* Readers of the pages do not know the ids of options, and see both counts in the result. */
    if (words_have_names() && has_options(writer, item)) {
        builder_add(&text, "the first round was blind.");
    } else if (has_changes) {
        builder_format(&text, "the blind round had %s. The final count has %s.",
                       describe_count(answer_at(item, "blind")),
                       describe_count(answer_at(item, "final")));
    } else {
        builder_format(&text, "the blind round had %s.", describe_count(answer_at(item, "blind")));
    }
    add_movers(&text, item, "towards", "to the answer that led in the blind round");
    add_movers(&text, item, "away", "away from the answer that led in the blind round");
    add_movers(&text, item, "other",
               answer_has(item, "leader") ? "between answers that did not lead"
                                          : "the answer, and none had led");
    builder_add(&text, has_changes ? "" : " Nobody changed the answer.");
    add(writer, "rounds", text.text,
        scope_format(writer->scope, "conclave ballot list %s", writer->poll), NULL);
}

/* Adds both counts of the first questions, beginning with those whose answers were changed. */
static void add_rounds(struct writer *writer)
{
    size_t count = 0;
    for (int has_changes = 1; has_changes >= 0; has_changes--) {
        answer_foreach (item, writer->insight, "rounds") {
            if ((long_list_count(item, "changes") > 0) == has_changes &&
                is_shown(writer, count++)) {
                add_rounds_of(writer, item);
            }
        }
    }
}

/* --- All findings --- */

/* Calls `add_item` for the first items of the list at a path of the insight. */
static void add_each(struct writer *writer, const char *path,
                     void (*add_item)(const struct writer *writer, struct answer item))
{
    struct answer list = answer_at(writer->insight, path);
    for (size_t i = 0; i < long_list_count(list, ""); i++) {
        if (is_shown(writer, i)) {
            add_item(writer, long_list_item(list, i, writer->scope));
        }
    }
}

const char *findings_independence(struct answer independence)
{
    struct scope *scope = independence.scope;
    if (answer_is(independence, "why", "few_questions")) {
        return scope_format(scope,
                            "With fewer than %u comparable questions, it cannot be said how "
                            "independently members vote.",
                            AGREEMENT_QUESTIONS_MIN);
    }
    const char *questions = questions_at(independence, "questions");
    if (answer_is(independence, "why", "all_equal")) {
        return scope_format(
            scope,
            "All answers to %s were the same, which does not show how independently members vote.",
            questions);
    }
    return scope_format(
        scope,
        "The answers of %s tell as much as those of %s who answer at random (%s). This number is "
        "low if members follow each other, but also if proposals are clearly good or bad.",
        phrase_count(scope, answer_u64(independence, "voters"), "voter", "voters"),
        tenths_at(independence, "effective_tenths"), questions);
}

void findings_add(struct answer insight, struct answer questions)
{
    struct writer writer = {.scope = insight.scope,
                            .insight = insight,
                            .poll = answer_text(insight, "poll"),
                            .questions = questions,
                            .list = compose_array(insight.scope)};
    struct answer independence = answer_at(insight, "independence");
    add_rounds(&writer);
    add_pairs(&writer);
    add_each(&writer, "majority.items", add_majority);
    add_each(&writer, "changes.items", add_change);
    add_each(&writer, "reading.items", add_reading);
    add_reasons(&writer);
    compose_set(independence, PARAMS(param_text("text", findings_independence(independence))));
    compose_set(insight,
                PARAMS(compose_value("findings", writer.list), param_number("more", writer.more)));
}
