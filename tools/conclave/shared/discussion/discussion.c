/* See discussion.h. */
#include "shared/discussion/discussion.h"

#include <inttypes.h>
#include <string.h>

#include "common/codec/envelope.h"
#include "shared/session/session.h"

/* The longest reference, "decision/POLL/QUESTION", with its NUL. */
#define REFERENCE_BYTES (sizeof "decision//" + 2u * LIMIT_ID_BYTES)

/* Asks for the numbers of comments on the subject `prefix` + `name`. Reports no failure. */
static struct discussion ask_count(struct cli *cli, struct scope *scope, const char *prefix,
                                   const char *name)
{
    const char *on = scope_format(scope, "%s%s", prefix, name);
    return (struct discussion){on, cli_ask(cli, "comment.count", PARAMS(param_text("on", on)),
                                           .scope = scope, .is_quiet = true)};
}

/* --- Counts --- */

static void add_count(struct builder *text, uint64_t count, const char *noun)
{
    if (count > 0) {
        builder_format(text, "%s%" PRIu64 " %s%s", text->size == 0 ? "" : ", ", count, noun,
                       count == 1 ? "" : "s");
    }
}

const char *discussion_counts_text(struct answer counts)
{
    struct builder text = builder_begin(counts.scope);
    add_count(&text, answer_u64(counts, "comments"), "comment");
    add_count(&text, answer_u64(counts, "hidden"), "hidden comment");
    add_count(&text, answer_u64(counts, "questions"), "open question");
    add_count(&text, answer_u64(counts, "concerns"), "open concern");
    return text.size == 0 ? "no comments" : text.text;
}

/* Prints the counts of a subject after `label`, and the command below them. */
static void print_counts(struct cli *cli, const char *field, const char *label, const char *on)
{
    struct answer counts = ask_count(cli, &cli->scope, "", on).counts;
    enum conclave_code code = cli_source(cli)->code;
    if (code == CONCLAVE_OK) {
        bool is_empty = answer_u64(counts, "comments") + answer_u64(counts, "hidden") == 0;
        output_field(&cli->output, field,
                     scope_join(&cli->scope, ": ", label, discussion_counts_text(counts)));
        output_field(
            &cli->output, "",
            scope_format(&cli->scope, "conclave comment %s %s", is_empty ? "add" : "list", on));
    } else {
        output_field(&cli->output, field,
                     scope_format(&cli->scope, "cannot be read: %s", conclave_code_text(code)));
    }
}

void discussion_print(struct cli *cli, const char *kind, const char *id)
{
    ASSERT(cli != NULL && cli->client != NULL && kind != NULL && id != NULL);
    print_counts(cli, "discussion", "", scope_format(&cli->scope, "%s/%s", kind, id));
}

void discussion_print_poll(struct cli *cli, struct answer poll)
{
    discussion_print(cli, "poll", answer_text(poll, "id"));
    answer_foreach (question, poll, "questions") {
        if (!answer_is(question, "proposal", "")) {
            print_counts(cli, "", answer_text(question, "proposal"),
                         answer_format(question, "proposal/{proposal}"));
        }
    }
}

/* --- Names --- */

static bool is_reference(const char *name)
{
    static const char *const kinds[] = {"proposal/", "poll/", "decision/", "meeting/"};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strncmp(name, kinds[i], strlen(kinds[i])) == 0) {
            return true;
        }
    }
    return false;
}

/* Looks up the subject `prefix` + `name`. An unknown subject is no error. The client must be open.
 * Returns 0 or the exit status. */
static int look_up(struct cli *cli, struct scope *scope, const char *prefix, const char *name,
                   struct discussion *found)
{
    *found = ask_count(cli, scope, prefix, name);
    enum conclave_code code = cli_source(cli)->code;
    bool is_unknown = code == CONCLAVE_NOT_FOUND || code == CONCLAVE_UNKNOWN_PROPOSAL ||
                      code == CONCLAVE_UNKNOWN_POLL;
    return code == CONCLAVE_OK || is_unknown ? 0 : cli_failure(cli, NULL);
}

/* Completes a name without a slash. Looks for a meeting only if no proposal and no poll has this
 * id. */
static int match_short(struct cli *cli, struct scope *scope, const char *name,
                       struct discussion *found)
{
    struct discussion poll;
    TRY(look_up(cli, scope, "proposal/", name, found));
    TRY(look_up(cli, scope, "poll/", name, &poll));
    if (poll.counts.json != NULL && found->counts.json != NULL) {
        return cli_usage(cli, "%s is a proposal and a poll: name %s or %s", name, found->on,
                         poll.on);
    }
    if (poll.counts.json != NULL) {
        *found = poll;
    }
    return found->counts.json != NULL ? 0 : look_up(cli, scope, "meeting/", name, found);
}

int discussion_complete(struct cli *cli, const char **name)
{
    struct scope *scope = &cli->scope;
    const char *typed = *name;
    const char *prefix = is_reference(typed)          ? ""
                         : strchr(typed, '/') != NULL ? "decision/"
                                                      : "proposal/";
    struct discussion found;
    *name =
        scope_format(scope, "%s%.*s", prefix, (int)(REFERENCE_BYTES - 1 - strlen(prefix)), typed);
    if (!envelope_id_valid(slice_of_text(typed))) {
        return 0;
    }
    TRY(session_connect(cli));
    TRY(look_up(cli, scope, "proposal/", typed, &found));
    if (found.counts.json != NULL) {
        return 0;
    }
    int status = look_up(cli, scope, "meeting/", typed, &found);
    if (found.counts.json != NULL) {
        *name = found.on;
    }
    return status;
}

int discussion_match(struct cli *cli, struct scope *scope, const char *name,
                     struct discussion *found)
{
    ASSERT(cli != NULL && name != NULL && found != NULL);
    const char *slash = strchr(name, '/');
    struct slice first = slash == NULL ? slice_of_text(name)
                                       : slice_of(name, (size_t)(slash - name));
    *found = (struct discussion){"", answer_borrow(scope, NULL)};
    if (!envelope_id_valid(first) ||
        (slash != NULL && !envelope_id_valid(slice_of_text(slash + 1)))) {
        return 0;
    }
    TRY(session_connect(cli));
    return slash == NULL ? match_short(cli, scope, name, found)
                         : look_up(cli, scope, "decision/", name, found);
}

int discussion_find(struct cli *cli, struct scope *scope, const char *name,
                    struct discussion *found)
{
    ASSERT(cli != NULL && name != NULL && found != NULL);
    if (strlen(name) + sizeof "decision/" > REFERENCE_BYTES) {
        return cli_usage(cli, "SUBJECT is longer than the name of any proposal, poll or decision");
    }
    if (strchr(name, '/') == NULL) {
        TRY(discussion_match(cli, scope, name, found));
        return found->counts.json != NULL
                   ? 0
                   : cli_error(cli, CONCLAVE_NOT_FOUND,
                               "conclave proposal list and conclave poll list show the ids",
                               "there is no proposal, poll or meeting \"%s\"", name);
    }
    TRY(session_connect(cli));
    *found = ask_count(cli, scope, is_reference(name) ? "" : "decision/", name);
    enum conclave_code code = cli_source(cli)->code;
    const char *hint = code == CONCLAVE_NOT_FOUND && strncmp(found->on, "meeting/", 8) != 0
                           ? "`conclave decision list --all` shows all decisions"
                           : NULL;
    return code == CONCLAVE_OK ? 0 : cli_failure_hinted(cli, hint, NULL);
}
