/* See findings.h. */
#include "client/report/insight/findings.h"

#include <conclave/limits.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "common/base/duration.h"
#include "common/json/convert.h"
#include "client/report/insight/agreement.h"
#include "client/report/sentence.h"

/* Collects the findings of one insight. */
struct writer {
    const json_t *insight;
    const char *poll; /* id of the poll */
    json_t *list;     /* the findings */
    uint64_t more;    /* facts that did not become findings */
    bool failed;      /* memory ran out */
};

/* Adds a finding with one or two commands that show its data. `second` is "" if there is only
 * one. */
static void add(struct writer *writer, const char *about, const struct sentence *text,
                const struct sentence *first, const struct sentence *second)
{
    json_t *show = json_pack("[s]", first->text);
    if (second->text[0] != '\0') {
        writer->failed |= json_array_append_new(show, json_string(second->text)) != 0;
    }
    writer->failed |=
        json_array_append_new(writer->list, json_pack("{s:s, s:s, s:o}", "about", about, "text",
                                                      text->text, "show", show)) != 0;
}

/* Appends a number of tenths, such as "10.1" for 101, or "10" for 100. */
static void add_tenths(struct sentence *sentence, uint64_t tenths)
{
    sentence_add_number(sentence, tenths / 10);
    if (tenths % 10 != 0) {
        sentence_add(sentence, ".%u", (unsigned)(tenths % 10));
    }
}

static void add_duration(struct sentence *sentence, uint64_t duration_ms)
{
    char text[DURATION_BYTES];
    duration_words(duration_ms, text);
    sentence_add(sentence, "%s", text);
}

/* Returns the command that shows the answers of one or two members. `second` is "" if there is only
 * one. */
static struct sentence compare_command(const struct writer *writer, const char *first,
                                       const char *second)
{
    struct sentence command = {""};
    uint64_t since_ms = convert_u64(writer->insight, "since");
    sentence_add(&command, "conclave insight %s %s%s%s", writer->poll, first,
                 second[0] == '\0' ? "" : " ", second);
    if (since_ms > 0) {
        char text[32];
        time_t seconds = (time_t)(since_ms / 1000);
        struct tm parts = {0};
        ASSERT(gmtime_r(&seconds, &parts) != NULL);
        (void)strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%S", &parts);
        sentence_add(&command, " --since %s.%03uZ", text, (unsigned)(since_ms % 1000));
    }
    return command;
}

static struct sentence ballot_command(const struct writer *writer, const char *member)
{
    struct sentence command = {""};
    sentence_add(&command, "conclave ballot show %s %s", writer->poll, member);
    return command;
}

static const struct sentence nothing = {""}; /* for findings with only one command */

/* --- Several polls --- */

/* Appends the average of all voters, such as ". On average, two voters agree on 10.1.". `what` is
 * the text before the number. */
static void add_average(struct sentence *text, const json_t *item, const char *what)
{
    sentence_add(text, ". On average, %s ", what);
    add_tenths(text, convert_u64(item, "average_tenths"));
    sentence_add(text, ".");
}

/* Appends up to FINDINGS_OF_KIND members: "bob, cleo, dan and 4 others". */
static void add_members(struct sentence *text, const json_t *members)
{
    size_t count = json_array_size(members);
    size_t named = count < FINDINGS_OF_KIND ? count : FINDINGS_OF_KIND;
    for (size_t i = 0; i < named; i++) {
        sentence_add(text, "%s%s",
                     i == 0           ? ""
                     : i + 1 == count ? " and "
                                      : ", ",
                     convert_item_text(members, i));
    }
    if (count > named) {
        sentence_add(text, " and ");
        sentence_add_count(text, count - named, "other", "others");
    }
}

/* Adds findings for the groups of members with the same answers. Returns the number of pairs in all
 * groups. */
static uint64_t add_groups(struct writer *writer, const json_t *groups)
{
    uint64_t pairs = 0;
    for (size_t i = 0; i < json_array_size(groups); i++) {
        const json_t *group = json_array_get(groups, i);
        const json_t *members = json_object_get(group, "members");
        size_t count = json_array_size(members);
        pairs += count * (count - 1) / 2;
        if (i >= FINDINGS_OF_KIND) {
            writer->more++;
            continue;
        }
        struct sentence text = {""};
        add_members(&text, members);
        sentence_add(&text, " gave the same answers to all ");
        sentence_add_count(&text, convert_u64(group, "of"), "question", "questions");
        add_average(&text, group, "two voters agree on");
        const struct sentence show =
            compare_command(writer, convert_item_text(members, 0), convert_item_text(members, 1));
        add(writer, "group", &text, &show, &nothing);
    }
    return pairs;
}

/* Returns whether both members of a pair belong to the same group. */
static bool is_in_group(const json_t *groups, const json_t *members)
{
    for (size_t i = 0; i < json_array_size(groups); i++) {
        const json_t *group = json_object_get(json_array_get(groups, i), "members");
        if (convert_has_text(group, convert_item_text(members, 0)) &&
            convert_has_text(group, convert_item_text(members, 1))) {
            return true;
        }
    }
    return false;
}

/* Adds findings for the groups, and for the pairs that stand out and are in no group. */
static void add_pairs(struct writer *writer)
{
    const json_t *pairs = json_object_get(writer->insight, "pairs");
    const json_t *items = json_object_get(pairs, "items");
    const json_t *groups = json_object_get(pairs, "groups");
    uint64_t out = convert_u64(pairs, "stand_out");
    uint64_t shown = add_groups(writer, groups);
    uint64_t limit = shown + FINDINGS_OF_KIND;
    for (size_t i = 0; i < json_array_size(items) && shown < limit; i++) {
        const json_t *pair = json_array_get(items, i);
        const json_t *members = json_object_get(pair, "members");
        if (!convert_bool(pair, "stands_out") || is_in_group(groups, members)) {
            continue;
        }
        struct sentence text = {""};
        add_members(&text, members);
        sentence_add(&text, " gave the same answer to ");
        sentence_add_number(&text, convert_u64(pair, "same"));
        sentence_add(&text, " of ");
        sentence_add_count(&text, convert_u64(pair, "of"), "question", "questions");
        add_average(&text, pair, "two voters agree on");
        const struct sentence show =
            compare_command(writer, convert_item_text(members, 0), convert_item_text(members, 1));
        add(writer, "pair", &text, &show, &nothing);
        shown++;
    }
    ASSERT(shown <= out);
    writer->more += out - shown;
}

/* Returns how many items of a list get a sentence. Adds the number of the others to `more`. */
static size_t limit_items(struct writer *writer, const json_t *items)
{
    size_t count = json_array_size(items);
    size_t shown = count < FINDINGS_OF_KIND ? count : FINDINGS_OF_KIND;
    writer->more += count - shown;
    return shown;
}

static void add_majority(struct writer *writer)
{
    const json_t *items = json_object_get(json_object_get(writer->insight, "majority"), "items");
    size_t shown = limit_items(writer, items);
    for (size_t i = 0; i < shown; i++) {
        const json_t *item = json_array_get(items, i);
        const char *member = convert_text(item, "member");
        struct sentence text = {""};
        sentence_add(&text, "%s gave the most frequent answer to all ", member);
        sentence_add_count(&text, convert_u64(item, "of"), "question", "questions");
        sentence_add(&text, " on which the voters differed");
        add_average(&text, item, "a voter does so for");
        const struct sentence show = compare_command(writer, member, "");
        add(writer, "majority", &text, &show, &nothing);
    }
}

/* --- One poll --- */

/* Returns whether two reasons are similar to the same earlier reason. */
static bool has_same_source(const json_t *a, const json_t *b)
{
    return strcmp(convert_text(a, "question"), convert_text(b, "question")) == 0 &&
           strcmp(convert_text(a, "of"), convert_text(b, "of")) == 0;
}

/* Appends " (92 % alike, 4 min later)". Leaves out the time for imported reasons, because it is not
 * known. */
static void add_likeness(struct sentence *text, const json_t *item)
{
    sentence_add(text, " (%" PRIu64 " %% alike", convert_u64(item, "percent"));
    if (!convert_is_null(item, "after") && convert_u64(item, "after") == 0) {
        sentence_add(text, ", at the same time");
    } else if (!convert_is_null(item, "after")) {
        sentence_add(text, ", ");
        add_duration(text, convert_u64(item, "after"));
        sentence_add(text, " later");
    }
    sentence_add(text, ")");
}

/* Appends the members whose reasons are similar to the same earlier reason as that of
 * `items[first]`. `all` is their number. */
static void add_copies(struct sentence *text, const json_t *items, size_t first, uint64_t all)
{
    const json_t *source = json_array_get(items, first);
    uint64_t shown = 0;
    sentence_add_count(text, all, "reason", "reasons");
    sentence_add(text, " resemble that of %s: ", convert_text(source, "of"));
    for (size_t i = first; i < json_array_size(items) && shown < FINDINGS_OF_KIND; i++) {
        const json_t *item = json_array_get(items, i);
        if (has_same_source(source, item)) {
            shown++;
            sentence_add(text, "%s%s",
                         shown == 1     ? ""
                         : shown == all ? " and "
                                        : ", ",
                         convert_text(item, "member"));
            add_likeness(text, item);
        }
    }
    if (all > shown) {
        sentence_add(text, " and ");
        sentence_add_count(text, all - shown, "other", "others");
    }
}

/* Adds one finding for all reasons that are similar to the same earlier reason as that of
 * `items[first]`. */
static void add_group(struct writer *writer, const json_t *items, size_t first)
{
    const json_t *item = json_array_get(items, first);
    struct sentence text = {""};
    uint64_t all = 0;
    for (size_t i = first; i < json_array_size(items); i++) {
        all += has_same_source(item, json_array_get(items, i));
    }
    sentence_add(&text, "For %s, ", convert_text(item, "question"));
    if (all == 1) {
        sentence_add(&text, "the reason of %s resembles that of %s", convert_text(item, "member"),
                     convert_text(item, "of"));
        add_likeness(&text, item);
    } else {
        add_copies(&text, items, first, all);
    }
    sentence_add(&text, ".");
    const struct sentence show = ballot_command(writer, convert_text(item, "of"));
    const struct sentence copy = ballot_command(writer, convert_text(item, "member"));
    add(writer, "reasons", &text, &show, &copy);
}

static void add_reasons(struct writer *writer)
{
    const json_t *items = json_object_get(json_object_get(writer->insight, "reasons"), "items");
    json_t *sources = json_object(); /* set of "question/member" of the earlier reasons */
    uint64_t shown = 0;
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        char source[2u * LIMIT_ID_BYTES + 2u];
        (void)snprintf(source, sizeof source, "%s/%s", convert_text(item, "question"),
                       convert_text(item, "of"));
        if (json_object_get(sources, source) != NULL) {
            continue;
        }
        writer->failed |= json_object_set_new(sources, source, json_true()) != 0;
        if (shown < FINDINGS_OF_KIND) {
            add_group(writer, items, i);
            shown++;
        } else {
            writer->more++;
        }
    }
    json_decref(sources);
}

static void add_reading(struct writer *writer)
{
    const json_t *items = json_object_get(json_object_get(writer->insight, "reading"), "items");
    size_t shown = limit_items(writer, items);
    for (size_t i = 0; i < shown; i++) {
        const json_t *item = json_array_get(items, i);
        const char *member = convert_text(item, "member");
        struct sentence text = {""};
        struct sentence proposal = {""};
        sentence_add(&text, "%s voted ", member);
        add_duration(&text, convert_u64(item, "after"));
        sentence_add(&text, " after the text of %s was published. A fast %s needs ",
                     convert_text(item, "proposal"),
                     convert_bool(item, "person") ? "reader" : "model");
        add_duration(&text, convert_u64(item, "needed"));
        sentence_add(&text, " for its ");
        sentence_add_count(&text, convert_u64(item, "words"), "new word", "new words");
        sentence_add(&text, ".");
        sentence_add(&proposal, "conclave proposal show %s", convert_text(item, "proposal"));
        const struct sentence show = ballot_command(writer, member);
        add(writer, "reading", &text, &show, &proposal);
    }
}

static void add_changes(struct writer *writer)
{
    const json_t *items = json_object_get(json_object_get(writer->insight, "changes"), "items");
    size_t shown = limit_items(writer, items);
    for (size_t i = 0; i < shown; i++) {
        const json_t *item = json_array_get(items, i);
        struct sentence text = {""};
        struct sentence before = {""};
        struct sentence after = {""};
        sentence_add(&text, "%s changed the answer to %s from %s to %s after ",
                     convert_text(item, "member"), convert_text(item, "question"),
                     convert_text(item, "from"), convert_text(item, "to"));
        add_duration(&text, convert_u64(item, "after"));
        sentence_add(&text, ", when ");
        sentence_add_number(&text, convert_u64(item, "same"));
        sentence_add(&text, " of ");
        sentence_add_number(&text, convert_u64(item, "others"));
        sentence_add(&text, " others had answered %s.", convert_text(item, "to"));
        sentence_add(&before, "conclave log --from %" PRIu64 " --limit 1 --json",
                     convert_u64(item, "before_index"));
        sentence_add(&after, "conclave log --from %" PRIu64 " --limit 1 --json",
                     convert_u64(item, "index"));
        add(writer, "changes", &text, &before, &after);
    }
}

json_t *findings_independence(const json_t *independence)
{
    struct sentence text = {""};
    uint64_t voters = convert_u64(independence, "voters");
    uint64_t questions = convert_u64(independence, "questions");
    const char *why = convert_text(independence, "why");
    if (strcmp(why, "few_questions") == 0) {
        sentence_add(&text,
                     "With fewer than %u comparable questions, it cannot be said how independently "
                     "members vote.",
                     AGREEMENT_QUESTIONS_MIN);
    } else if (strcmp(why, "all_equal") == 0) {
        sentence_add(&text, "All answers to ");
        sentence_add_count(&text, questions, "question", "questions");
        sentence_add(&text, " were the same, which does not show how independently members vote.");
    } else {
        sentence_add(&text, "The answers of ");
        sentence_add_count(&text, voters, "voter", "voters");
        sentence_add(&text, " tell as much as those of ");
        add_tenths(&text, convert_u64(independence, "effective_tenths"));
        sentence_add(&text, " who answer at random (");
        sentence_add_count(&text, questions, "question", "questions");
        sentence_add(&text, "). This number is low if members follow each other, but also if "
                            "proposals are clearly good or bad.");
    }
    return json_string(text.text);
}

bool findings_add(json_t *insight)
{
    ASSERT(insight != NULL);
    struct writer writer = {
        .insight = insight, .poll = convert_text(insight, "poll"), .list = json_array()};
    add_pairs(&writer);
    add_majority(&writer);
    add_changes(&writer);
    add_reading(&writer);
    add_reasons(&writer);
    json_t *independence = json_object_get(insight, "independence");
    bool good = writer.list != NULL && !writer.failed;
    return json_object_set_new(insight, "findings", writer.list) == 0 && good &&
           json_object_set_new(independence, "text", findings_independence(independence)) == 0 &&
           json_object_set_new(insight, "more", json_integer((json_int_t)writer.more)) == 0;
}
