/* See discussion.h. */
#include "discussion/discussion.h"

#include <inttypes.h>
#include <string.h>

#include "common/codec/envelope.h"
#include "frame/session.h"
#include "common/json/convert.h"

#define LINE_BYTES (DISCUSSION_COUNTS_BYTES + DISCUSSION_ON_BYTES + 32u)

/* Asks for the numbers of a subject without printing errors. The client is open. */
static json_t *ask_count(struct cli *cli, const char *on, enum conclave_code *code)
{
    struct body params;
    struct buffer packed;
    struct conclave_bytes result = {.size = 0};
    json_t *answer = NULL;
    body_init(&params);
    body_text(&params, "on", on);
    if (cli->stale) {
        body_bool(&params, "stale", true);
    }
    buffer_init(&packed, LIMIT_QUERY_BYTES);
    *code = body_finish(&params, &packed);
    if (*code == CONCLAVE_OK) {
        *code = conclave_query(cli->client, "comment.count", packed.data, packed.size, &result);
    }
    if (*code == CONCLAVE_OK) {
        answer = convert_packed_to_json(slice_of(result.data, result.size));
        *code = json_is_object(answer) ? CONCLAVE_OK : CONCLAVE_INTERNAL;
    }
    buffer_close(&packed);
    body_close(&params);
    return answer;
}

/* --- Counts --- */

static void add_count(char text[DISCUSSION_COUNTS_BYTES], uint64_t count, const char *one,
                      const char *many)
{
    size_t used = strlen(text);
    if (count > 0) {
        snprintf(text + used, DISCUSSION_COUNTS_BYTES - used, "%s%" PRIu64 " %s",
                 used == 0 ? "" : ", ", count, count == 1 ? one : many);
    }
}

void discussion_write_counts(const json_t *counts, char text[DISCUSSION_COUNTS_BYTES])
{
    ASSERT(counts != NULL && text != NULL);
    text[0] = '\0';
    add_count(text, convert_u64(counts, "comments"), "comment", "comments");
    add_count(text, convert_u64(counts, "hidden"), "hidden comment", "hidden comments");
    add_count(text, convert_u64(counts, "questions"), "open question", "open questions");
    add_count(text, convert_u64(counts, "concerns"), "open concern", "open concerns");
    if (text[0] == '\0') {
        snprintf(text, DISCUSSION_COUNTS_BYTES, "no comments");
    }
}

/* Prints the counts of a subject after `label`, and the command below them. */
static void print_counts(struct cli *cli, const char *field, const char *label, const char *kind,
                         const char *id)
{
    char on[DISCUSSION_ON_BYTES];
    char text[DISCUSSION_COUNTS_BYTES];
    char line[LINE_BYTES];
    enum conclave_code code;
    snprintf(on, sizeof on, "%s/%s", kind, id);
    json_t *counts = ask_count(cli, on, &code);
    if (code == CONCLAVE_OK) {
        discussion_write_counts(counts, text);
        bool none = convert_u64(counts, "comments") + convert_u64(counts, "hidden") == 0;
        snprintf(line, sizeof line, "%s%s", label, text);
        output_field(&cli->output, field, line);
        snprintf(line, sizeof line, "conclave comment %s %s", none ? "add" : "list", on);
        output_field(&cli->output, "", line);
    } else if (code != CONCLAVE_UNKNOWN_METHOD) {
        snprintf(line, sizeof line, "cannot be read: %s", conclave_code_text(code));
        output_field(&cli->output, field, line);
    }
    json_decref(counts);
}

void discussion_print(struct cli *cli, const char *kind, const char *id)
{
    ASSERT(cli != NULL && cli->client != NULL && kind != NULL && id != NULL);
    print_counts(cli, "discussion", "", kind, id);
}

void discussion_print_poll(struct cli *cli, const json_t *poll)
{
    ASSERT(cli != NULL && poll != NULL);
    size_t i;
    const json_t *question;
    print_counts(cli, "discussion", "", "poll", convert_text(poll, "id"));
    json_array_foreach(json_object_get(poll, "questions"), i, question)
    {
        const char *proposal = convert_text(question, "proposal");
        char label[LIMIT_ID_BYTES + 4];
        snprintf(label, sizeof label, "%s: ", proposal);
        if (proposal[0] != '\0') {
            print_counts(cli, "", label, "proposal", proposal);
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

/* Writes the reference `kind`/`name` to `on`, and asks for its numbers of comments. Sets `counts`
 * to NULL if there is no such subject. Returns 0 or the exit status. */
static int try_kind(struct cli *cli, const char *kind, const char *name,
                    char on[DISCUSSION_ON_BYTES], json_t **counts)
{
    enum conclave_code code;
    snprintf(on, DISCUSSION_ON_BYTES, "%s/%s", kind, name);
    *counts = ask_count(cli, on, &code);
    bool unknown = code == CONCLAVE_NOT_FOUND || code == CONCLAVE_UNKNOWN_PROPOSAL ||
                   code == CONCLAVE_UNKNOWN_POLL;
    return code == CONCLAVE_OK || unknown ? 0 : cli_failure(cli, NULL);
}

/* Completes a name without a slash. Looks for a meeting only if no proposal and no poll has this
 * id. */
static int match_short(struct cli *cli, const char *name, char on[DISCUSSION_ON_BYTES],
                       json_t **counts)
{
    char poll[DISCUSSION_ON_BYTES];
    json_t *poll_counts = NULL;
    int status = try_kind(cli, "proposal", name, on, counts);
    if (status == 0) {
        status = try_kind(cli, "poll", name, poll, &poll_counts);
    }
    if (status == 0 && poll_counts != NULL && *counts != NULL) {
        status = cli_usage(cli, "%s is a proposal and a poll: name %s or %s", name, on, poll);
    }
    if (status != 0) {
        json_decref(*counts);
        json_decref(poll_counts);
        *counts = NULL;
        return status;
    }
    if (poll_counts != NULL) {
        snprintf(on, DISCUSSION_ON_BYTES, "%s", poll);
        *counts = poll_counts;
    }
    return *counts != NULL ? 0 : try_kind(cli, "meeting", name, on, counts);
}

int discussion_complete(struct cli *cli, const char *name, char on[DISCUSSION_ON_BYTES])
{
    ASSERT(cli != NULL && name != NULL && on != NULL);
    char meeting[DISCUSSION_ON_BYTES];
    json_t *counts = NULL;
    int status = 0;
    (void)snprintf(on, DISCUSSION_ON_BYTES, "%s%s",
                   is_reference(name)          ? ""
                   : strchr(name, '/') != NULL ? "decision/"
                                               : "proposal/",
                   name);
    if (!envelope_id_valid(slice_of_text(name))) {
        return 0;
    }
    status = session_connect(cli);
    if (status == 0) {
        status = try_kind(cli, "proposal", name, on, &counts);
    }
    if (status == 0 && counts == NULL) {
        status = try_kind(cli, "meeting", name, meeting, &counts);
        if (counts != NULL) {
            (void)snprintf(on, DISCUSSION_ON_BYTES, "%s", meeting);
        }
    }
    json_decref(counts);
    return status;
}

int discussion_match(struct cli *cli, const char *name, char on[DISCUSSION_ON_BYTES],
                     json_t **counts)
{
    ASSERT(cli != NULL && name != NULL && on != NULL && counts != NULL);
    const char *slash = strchr(name, '/');
    struct slice first = slash == NULL ? slice_of_text(name)
                                       : slice_of(name, (size_t)(slash - name));
    *counts = NULL;
    if (!envelope_id_valid(first) ||
        (slash != NULL && !envelope_id_valid(slice_of_text(slash + 1)))) {
        return 0;
    }
    int status = session_connect(cli);
    if (status != 0) {
        return status;
    }
    return slash == NULL ? match_short(cli, name, on, counts)
                         : try_kind(cli, "decision", name, on, counts);
}

int discussion_find(struct cli *cli, const char *name, char on[DISCUSSION_ON_BYTES],
                    json_t **counts)
{
    ASSERT(cli != NULL && name != NULL && on != NULL && counts != NULL);
    enum conclave_code code;
    *counts = NULL;
    if (strlen(name) + sizeof "decision/" > DISCUSSION_ON_BYTES) {
        return cli_usage(cli, "SUBJECT is longer than the name of any proposal, poll or decision");
    }
    if (strchr(name, '/') == NULL) {
        int status = discussion_match(cli, name, on, counts);
        return status != 0 || *counts != NULL
                   ? status
                   : cli_error(cli, CONCLAVE_NOT_FOUND,
                               "conclave proposal list and conclave poll list show the ids",
                               "there is no proposal, poll or meeting \"%s\"", name);
    }
    int status = session_connect(cli);
    if (status != 0) {
        return status;
    }
    snprintf(on, DISCUSSION_ON_BYTES, "%s%s", is_reference(name) ? "" : "decision/", name);
    *counts = ask_count(cli, on, &code);
    const char *hint = code == CONCLAVE_NOT_FOUND && strncmp(on, "meeting/", 8) != 0
                           ? "`conclave decision list --all` shows all decisions"
                           : NULL;
    return code == CONCLAVE_OK ? 0 : cli_failure_hinted(cli, hint, NULL);
}
