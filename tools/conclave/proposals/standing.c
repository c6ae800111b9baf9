/* See standing.h. */
#include "proposals/standing.h"

#include <inttypes.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/result/result.h"
#include "voting/count.h"

#define WINNERS_SHOWN 3u

static enum output_style style_of_stage(const char *stage)
{
    return strcmp(stage, "accepted") == 0   ? OUTPUT_GOOD
           : strcmp(stage, "rejected") == 0 ? OUTPUT_BAD
           : strcmp(stage, "voting") == 0   ? OUTPUT_ACCENT
           : strcmp(stage, "revision") == 0 ? OUTPUT_NOTICE
                                            : OUTPUT_PLAIN;
}

/* Appends "upheld by ID", or "upheld 3 times, last by ID". */
static void add_upheld(char text[STANDING_TEXT_BYTES], const char *by, uint64_t count)
{
    size_t size = strlen(text);
    if (count == 1) {
        (void)snprintf(text + size, STANDING_TEXT_BYTES - size, ", upheld by %s", by);
    } else if (count > 1) {
        (void)snprintf(text + size, STANDING_TEXT_BYTES - size,
                       ", upheld %" PRIu64 " times, last by %s", count, by);
    }
}

enum output_style standing_text(const json_t *proposal, char text[STANDING_TEXT_BYTES])
{
    ASSERT(proposal != NULL && text != NULL);
    const json_t *standing = json_object_get(proposal, "standing");
    const char *stage = convert_text(proposal, "stage");
    const char *superseded_by = convert_text(standing, "superseded_by");
    uint64_t upheld = convert_u64(standing, "upheld");
    if (superseded_by[0] != '\0') {
        (void)snprintf(text, STANDING_TEXT_BYTES, "superseded by %s", superseded_by);
        return OUTPUT_DIM;
    }
    if (json_is_object(standing) && strcmp(stage, "accepted") != 0) {
        (void)snprintf(text, STANDING_TEXT_BYTES, "%s, in force", stage); /* voted on again */
    } else {
        (void)snprintf(text, STANDING_TEXT_BYTES, "%s", upheld > 0 ? "in force" : stage);
    }
    add_upheld(text, convert_text(standing, "upheld_by"), upheld);
    return style_of_stage(stage);
}

/* Appends the options that won: ": ada, ben". If there are many, names only the first ones. */
static void add_winners(char text[STANDING_TEXT_BYTES], const json_t *tally)
{
    const json_t *winners = json_object_get(json_object_get(tally, "result"), "winners");
    size_t count = json_array_size(winners);
    size_t shown = count <= WINNERS_SHOWN ? count : WINNERS_SHOWN - 1;
    for (size_t i = 0; i < shown; i++) {
        size_t size = strlen(text);
        (void)snprintf(text + size, STANDING_TEXT_BYTES - size, "%s%s", i == 0 ? ": " : ", ",
                       convert_item_text(winners, i));
    }
    if (shown < count) {
        size_t size = strlen(text);
        (void)snprintf(text + size, STANDING_TEXT_BYTES - size, " and %zu more", count - shown);
    }
}

enum output_style standing_of_decision(const json_t *decision, char text[STANDING_TEXT_BYTES])
{
    ASSERT(decision != NULL && text != NULL);
    const char *outcome = convert_text(decision, "outcome");
    const char *by = convert_text(decision, "replaced_by");
    const json_t *upheld_by = json_object_get(decision, "upheld_by");
    size_t upheld = json_array_size(upheld_by);
    by = by[0] == '\0' ? convert_text(decision, "superseded_by") : by;
    (void)snprintf(text, STANDING_TEXT_BYTES, "%s", outcome);
    add_winners(text, json_object_get(decision, "tally"));
    const char *tie = result_tie_note(json_object_get(decision, "tally"));
    if (tie[0] != '\0') {
        size_t size = strlen(text);
        (void)snprintf(text + size, STANDING_TEXT_BYTES - size, " (%s)", tie);
    }
    if (by[0] != '\0') {
        size_t size = strlen(text);
        (void)snprintf(text + size, STANDING_TEXT_BYTES - size, ", superseded by %s", by);
        return OUTPUT_DIM;
    }
    if (upheld > 0) {
        add_upheld(text, convert_item_text(upheld_by, upheld - 1), upheld);
    }
    return count_outcome_style(outcome);
}

void standing_print(const struct output *output, const json_t *proposal)
{
    char text[STANDING_TEXT_BYTES];
    const json_t *replaces = json_object_get(proposal, "replaces");
    (void)standing_text(proposal, text);
    output_field(output, "stage", text);
    output_field(output, "decision",
                 convert_text(json_object_get(proposal, "standing"), "decision"));
    for (size_t i = 0; i < json_array_size(replaces); i++) {
        output_field(output, i == 0 ? "replaces" : "", convert_item_text(replaces, i));
    }
}
