/* Writes an insight as text for a terminal. Does not wrap long lines. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/insight/findings.h"
#include "client/report/insight/forecast.h"
#include "client/report/insight/insight.h"
#include "client/report/sentence.h"

static void put(struct buffer *buffer, const char *text)
{
    buffer_append(buffer, text, strlen(text));
}

/* Writes the poll, and the number of polls and questions that it is compared with. */
static void write_head(const json_t *insight, struct buffer *buffer)
{
    struct sentence line = {""};
    uint64_t earlier = json_array_size(json_object_get(insight, "earlier"));
    uint64_t archived = json_array_size(json_object_get(insight, "archived"));
    put(buffer, convert_text(insight, "title"));
    put(buffer, "\n");
    sentence_add(&line, "%s, %s, ", convert_text(insight, "poll"), convert_text(insight, "state"));
    sentence_add_count(&line, convert_u64(insight, "ballots"), "ballot", "ballots");
    if (earlier > 0) {
        sentence_add(&line, "; compared with ");
        sentence_add_count(&line, earlier, "earlier poll", "earlier polls");
        sentence_add(&line, ", together ");
        sentence_add_count(&line, convert_u64(insight, "questions"), "question", "questions");
    }
    sentence_add(&line, "\n");
    put(buffer, line.text);
    if (archived > 0) {
        struct sentence note = {""};
        sentence_add(&note, "The node cannot read the archived ballots of ");
        sentence_add_count(&note, archived, "poll", "polls");
        sentence_add(&note, ", so they are left out.\n");
        put(buffer, note.text);
    }
}

static void write_findings(const json_t *insight, struct buffer *buffer)
{
    size_t i;
    const json_t *finding;
    uint64_t more = convert_u64(insight, "more");
    json_array_foreach(json_object_get(insight, "findings"), i, finding)
    {
        const json_t *show = json_object_get(finding, "show");
        put(buffer, "\n");
        put(buffer, convert_text(finding, "text"));
        put(buffer, "\n");
        for (size_t j = 0; j < json_array_size(show); j++) {
            put(buffer, "    ");
            put(buffer, convert_item_text(show, j));
            put(buffer, "\n");
        }
    }
    if (i == 0) {
        put(buffer, "\nNothing stands out.\n");
    }
    if (more > 0) {
        struct sentence line = {"\nThere "};
        sentence_add(&line, more == 1 ? "is " : "are ");
        sentence_add_number(&line, more);
        sentence_add(&line, " more: conclave insight %s --json\n", convert_text(insight, "poll"));
        put(buffer, line.text);
    }
    if (i > 0) {
        struct sentence line = {"\nThese are counts, and say nothing about intentions. "};
        sentence_add(&line,
                     "To ask the voters:\n    conclave comment add poll/%s --kind question\n",
                     convert_text(insight, "poll"));
        put(buffer, line.text);
    }
}

/* Writes why changed answers are unknown, and how many voters were left out of the comparison. */
static void write_unknown(const json_t *insight, struct buffer *buffer)
{
    const json_t *changes = json_object_get(insight, "changes");
    const json_t *pairs = json_object_get(insight, "pairs");
    const char *why = convert_text(changes, "why");
    if (why[0] != '\0') {
        struct sentence line = {"\nIt is not known which answers were changed: "};
        sentence_add_count(&line, convert_u64(changes, "replaced"), "ballot was", "ballots were");
        sentence_add(&line, " replaced, %s.\n",
                     strcmp(why, "many") == 0       ? "too many to read"
                     : strcmp(why, "archived") == 0 ? "and the node cannot read its archive"
                                                    : "and the cluster did not store their events");
        put(buffer, line.text);
    }
    if (convert_u64(pairs, "members") < convert_u64(pairs, "of")) {
        struct sentence line = {"\nOnly the "};
        sentence_add_number(&line, convert_u64(pairs, "members"));
        sentence_add(&line, " voters with the most answers were compared with each other, of ");
        sentence_add_number(&line, convert_u64(pairs, "of"));
        sentence_add(&line, ".\n");
        put(buffer, line.text);
    }
}

static void write_independence(const json_t *insight, struct buffer *buffer)
{
    json_t *text = findings_independence(json_object_get(insight, "independence"));
    if (text == NULL) {
        buffer->status = CONCLAVE_NO_MEMORY;
        return;
    }
    put(buffer, "\n");
    put(buffer, json_string_value(text));
    put(buffer, "\n");
    json_decref(text);
}

void insight_write_text(const json_t *insight, const char *zone, struct buffer *buffer)
{
    ASSERT(insight != NULL && buffer != NULL);
    write_head(insight, buffer);
    if (convert_u64(insight, "ballots") == 0) {
        put(buffer, strcmp(convert_text(insight, "state"), "open") == 0
                        ? "\nNobody has voted yet, so there is nothing to compare.\n"
                        : "\nNobody voted, so there is nothing to compare.\n");
    } else {
        write_findings(insight, buffer);
        write_unknown(insight, buffer);
        write_independence(insight, buffer);
    }
    forecast_write_text(json_object_get(insight, "forecast"), zone, buffer);
}
