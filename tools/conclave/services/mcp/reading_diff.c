/* The tool proposal_diff, which shows the comparison of `conclave proposal diff`. See reading.h. */
#include <string.h>

#include "services/mcp/agent_effects.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "client/words/effect.h"
#include "shared/proposals/proposal_diff.h"

static json_t *show_side(const struct proposal_diff_side *side)
{
    json_t *shown = json_object();
    quote_words(shown, side->proposal, "id");
    quote_numbers(shown, side->proposal, "revision");
    return shown;
}

/* Adds the title or the category of a side, if the other side has another one. */
static void add_field(json_t *shown, const char *name, const struct proposal_diff_side *side,
                      const struct proposal_diff_side *other)
{
    if (strcmp(answer_text(side->about, name), answer_text(other->about, name)) != 0) {
        quote_texts(shown, side->about, name, reading_writer(side->proposal, name));
    }
}

/* Adds one side with the fields in which it differs from the other side. */
static void add_side(json_t *shown, const char *name, const struct proposal_diff *diff,
                     const struct proposal_diff_side *side, struct answer texts)
{
    const struct proposal_diff_side *other = side == &diff->from ? &diff->to : &diff->from;
    json_t *fields = show_side(side);
    add_field(fields, "title", side, other);
    add_field(fields, "category", side, other);
    if (diff->effects_differ) {
        (void)json_object_set(fields, "effects",
                              words_effects_for_agent(side->effects, texts).json);
    }
    (void)json_object_set_new(shown, name, fields);
}

/* Adds the differences between the texts. They have lines of both sides, so the quote names a
 * member only if that one wrote both. */
static void add_text(json_t *shown, const struct proposal_diff *diff, struct answer arguments)
{
    const char *writer = reading_writer(diff->to.proposal, "sha256");
    bool has_one_writer = strcmp(writer, reading_writer(diff->from.proposal, "sha256")) == 0;
    if (diff->text.size == 0) {
        (void)json_object_set_new(shown, "same_text", json_true());
        return;
    }
    reading_add_piece(arguments.scope, shown, "diff", diff->text,
                      has_one_writer ? writer : QUOTE_SOMEBODY, "offset",
                      answer_u64(arguments, "offset"));
    if (answer_is(diff->from.proposal, "id", answer_text(diff->to.proposal, "id"))) {
        /* The next piece must be of the same revisions, even if there is a newer one by then. */
        json_t *next = json_object_get(shown, "next");
        (void)json_object_set_new(next, "from", json_integer((json_int_t)diff->from.number));
        (void)json_object_set_new(next, "to", json_integer((json_int_t)diff->to.number));
    }
}

void reading_proposal_diff(struct agent *agent, const struct agent_tool *tool,
                           const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const char *to = answer_has(arguments, "to") ? answer_format(arguments, "{to}") : NULL;
    const char *from = answer_has(arguments, "from") ? answer_format(arguments, "{from}") : NULL;
    struct proposal_diff diff;
    if (from == NULL && to != NULL) {
        agent_fail(result, "`to` needs `from`, the revision to compare it with");
        return;
    }
    if (proposal_diff_make(agent->cli, answer_text(arguments, "id"), from, to, &diff) != 0) {
        agent_read_error(agent, result);
        return;
    }
    struct answer texts = words_list(arguments.scope);
    result->value = json_object();
    add_side(result->value, "from", &diff, &diff.from, texts);
    add_side(result->value, "to", &diff, &diff.to, texts);
    agent_effects_add_texts(result->value, texts, QUOTE_SOMEBODY);
    if (answer_count(diff.file, "") > 0) {
        (void)json_object_set_new(result->value, "constitution",
                                  quote_cluster(arguments.scope, words_list_join(diff.file, "\n")));
    }
    add_text(result->value, &diff, arguments);
}
