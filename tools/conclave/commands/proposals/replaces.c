/* See replaces.h. */
#include "commands/proposals/replaces.h"

#include <string.h>

#include "common/codec/envelope.h"
#include "commands/proposals/proposal_list.h"
#include "commands/proposals/standing.h"
#include "common/codec/writer.h"

#define SEPARATORS ", \t\r\n"

static bool is_none(struct slice word)
{
    return slice_is_text(word, "none") || slice_is_text(word, "None") || slice_is_text(word, "-");
}

static bool has(const struct proposal_replaces *replaces, struct slice id)
{
    for (unsigned i = 0; i < replaces->count; i++) {
        if (slice_is_text(id, replaces->ids[i])) {
            return true;
        }
    }
    return false;
}

static void add_id(struct proposal_replaces *replaces, struct slice id, unsigned line,
                   struct problems *problems)
{
    if (is_none(id) || has(replaces, id)) {
        return;
    }
    if (!envelope_id_valid(id)) {
        problems_add(problems, line,
                     "\"%.*s\" is not the id of a proposal that this one could replace",
                     (int)(id.size < 60 ? id.size : 60), (const char *)id.data);
        replaces->wrong = true;
        return;
    }
    if (replaces->count == LIMIT_REPLACES) {
        problems_add(problems, line, "a proposal can replace at most %u others", LIMIT_REPLACES);
        replaces->wrong = true;
        return;
    }
    memcpy(replaces->ids[replaces->count++], id.data, id.size);
}

void proposal_replaces_add(struct proposal_replaces *replaces, const char *text, unsigned line,
                           struct problems *problems)
{
    ASSERT(replaces != NULL && text != NULL);
    replaces->given = true;
    for (text += strspn(text, SEPARATORS); *text != '\0' && !replaces->wrong;
         text += strspn(text, SEPARATORS)) {
        size_t size = strcspn(text, SEPARATORS);
        add_id(replaces, slice_of(text, size), line, problems);
        text += size;
    }
}

/* Reads the list `replaces` from a Markdown file. The other fields get placeholders, so that the
 * parser skips them. */
static void read_front_matter(struct slice text, struct proposal_replaces *replaces,
                              struct problems *problems)
{
    struct proposal_about about = {.id = "-", .title = "-", .category = "-"};
    struct problems others = {.file = problems->file};
    proposal_markdown_about(text, &about, &others);
    *replaces = about.replaces;
    if (replaces->wrong) {
        *problems = others;
        return;
    }
    if ((about.has_toml || problems_count(&others) > 0) && !replaces->given &&
        memmem(text.data, text.size, "replaces", strlen("replaces")) != nullptr) {
        problems_add(problems, 0,
                     "the front matter is not valid YAML, and may replace a proposal: give "
                     "--replaces ID or --replaces none");
    }
    problems_close(&others); /* ignore problems in the other fields */
}

int proposal_replaces_read(struct cli *cli, const char *file, struct slice text,
                           struct proposal_replaces *replaces)
{
    struct problems problems = {.file = "--replaces"};
    *replaces = (struct proposal_replaces){0};
    for (size_t i = 0; i < args_count(&cli->args, "replaces"); i++) {
        proposal_replaces_add(replaces, args_nth(&cli->args, "replaces", i), 0, &problems);
    }
    if (!replaces->given && file != NULL && text.size > 0) {
        problems.file = file;
        read_front_matter(text, replaces, &problems);
    }
    int status = problems_report(cli, &problems, "nothing was submitted");
    problems_close(&problems);
    return status;
}

void proposal_replaces_write(const struct proposal_replaces *replaces, struct body *body)
{
    if (!replaces->given) {
        return;
    }
    body_key(body, "replaces");
    codec_write_array(&body->pairs, replaces->count);
    for (unsigned i = 0; i < replaces->count; i++) {
        codec_write_text(&body->pairs, replaces->ids[i]);
    }
}

void proposal_replaces_note(json_t *standings, struct answer proposal)
{
    const char *text = answer_is(proposal, "standing.state", "in_force") ? ""
                                                                         : standing_text(proposal);
    (void)json_object_set_new(standings, answer_text(proposal, "id"), json_string(text));
}

void proposal_replaces_check(const struct proposal_replaces *replaces, const json_t *standings,
                             unsigned line, struct problems *problems)
{
    for (unsigned i = 0; i < replaces->count; i++) {
        const json_t *standing = json_object_get(standings, replaces->ids[i]);
        const char *text = standing == NULL ? "not in the cluster" : json_string_value(standing);
        if (text != NULL && text[0] != '\0') {
            problems_add(problems, line,
                         "replaces %s, which is %s: only a proposal in force can be replaced",
                         replaces->ids[i], text);
        }
    }
}
