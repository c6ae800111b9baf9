/* See poll_id.h. */
#include "shared/session/poll_id.h"

#include <string.h>

#include "common/codec/envelope.h"
#include "shared/session/session.h"

/* How far back a proposal's earlier votes are sought, because no query lists them. */
#define DECISIONS_READ_MAX 2000u
/* A lookup gets only a part of --timeout, so an unreachable cluster is not awaited twice. */
#define TIMEOUT_PARTS 4u

static const char KIND[] = "poll/";

/* `decision check` is missing, because it must find a proposal's decision in the proven state. */
static const struct {
    const char *command;
    const char *option; /* NULL: the first word */
    enum poll_id_meaning meaning;
} arguments[] = {
    {"vote", NULL, POLL_ID_LATEST},
    {"poll extend", NULL, POLL_ID_LATEST},
    {"poll close", NULL, POLL_ID_LATEST},
    {"poll cancel", NULL, POLL_ID_LATEST},
    {"poll withdraw", NULL, POLL_ID_LATEST},
    {"delegate", "poll", POLL_ID_LATEST},
    {"watch", "poll", POLL_ID_LATEST},
    {"tally", NULL, POLL_ID_ONLY},
    {"poll show", NULL, POLL_ID_ONLY},
    {"poll key", NULL, POLL_ID_ONLY},
    {"poll roll", NULL, POLL_ID_ONLY},
    {"ballot list", NULL, POLL_ID_ONLY},
    {"ballot rankings", NULL, POLL_ID_ONLY},
    {"ballot show", NULL, POLL_ID_ONLY},
    {"insight", NULL, POLL_ID_ONLY},
    {"receipt", NULL, POLL_ID_ONLY},
    {"export", "belenios", POLL_ID_ONLY},
    {"decision list", "poll", POLL_ID_ONLY},
    {"decision show", NULL, POLL_ID_DECISION},
    {"decision state", NULL, POLL_ID_DECISION},
};

/* What an id can mean. */
struct choices {
    enum poll_id_meaning meaning;
    size_t count;
    const char *last;
    struct builder list; /* "P-vote-2 (open), P-vote (no_quorum)" */
};

static void add_choice(struct choices *choices, const char *poll, const char *question,
                       const char *state)
{
    struct scope *scope = choices->list.scope;
    choices->last =
        scope_join(scope, "/", poll, choices->meaning == POLL_ID_DECISION ? question : "");
    builder_add_item(&choices->list, ", ", scope_format(scope, "%s (%s)", choices->last, state));
    choices->count++;
}

/* Returns whether a question, or one of its options, puts the proposal to the vote. */
static bool is_about(struct answer question, const char *proposal)
{
    answer_foreach (option, question, "options") {
        if (answer_is(option, "proposal", proposal)) {
            return true;
        }
    }
    return answer_is(question, "proposal", proposal);
}

static struct answer look_up(struct source *source, const char *method, const char *id)
{
    return source_ask(source, method, PARAMS(param_text("id", id)), .is_quiet = true);
}

/* Adds the votes on a proposal, the newest first. Returns false if a query failed. */
static bool add_votes(struct source *source, struct answer proposal, struct choices *choices)
{
    const char *id = answer_text(proposal, "id");
    struct answer latest = look_up(source, "poll.get", answer_text(proposal, "poll"));
    answer_foreach (question, latest, "questions") {
        if (is_about(question, id)) {
            add_choice(choices, answer_text(latest, "id"), answer_text(question, "question"),
                       answer_text(latest, "state"));
        }
    }
    if (latest.json == NULL || choices->meaning == POLL_ID_LATEST) {
        return latest.json != NULL;
    }
    struct pager decisions =
        pager_open(source, "id", "decision.list",
                   PARAMS(param_number("since", answer_u64(proposal, "time")),
                          param_number("until", answer_u64(latest, "opened_at") + 1),
                          param_flag("recent", true)),
                   .is_quiet = true);
    decisions.wanted = DECISIONS_READ_MAX;
    pager_foreach (decision, &decisions) {
        const char *poll = answer_text(decision, "poll");
        if (is_about(answer_at(decision, "tally"), id) && !answer_is(latest, "id", poll)) {
            add_choice(choices, poll, answer_text(decision, "question"),
                       answer_text(decision, "outcome"));
        }
    }
    return decisions.code == CONCLAVE_OK;
}

/* Collects what the id can mean, unless it stays as typed. Returns false if a query failed. */
static bool find_choices(struct cli *cli, const char *id, struct choices *choices)
{
    /* A poll's id never changes, so any node may confirm it. A proposal of that id may be new. */
    struct source source = *cli_source(cli);
    source.is_stale = true;
    struct answer poll = look_up(&source, "poll.get", id);
    source.is_stale = cli->stale;
    if (source.code == CONCLAVE_UNKNOWN_POLL) {
        poll = look_up(&source, "poll.get", id);
    }
    if (poll.json == NULL && source.code != CONCLAVE_UNKNOWN_POLL) {
        return false;
    }
    struct answer proposal = look_up(&source, "proposal.get", id);
    cli->names_poll = poll.json != NULL || proposal.json != NULL;
    if (poll.json == NULL && answer_has(proposal, "poll")) {
        return add_votes(&source, proposal, choices);
    }
    if (poll.json == NULL) {
        return proposal.json != NULL || source.code == CONCLAVE_UNKNOWN_PROPOSAL;
    }
    const bool is_ambiguous = answer_has(proposal, "poll") && !answer_is(proposal, "poll", id);
    if (is_ambiguous && choices->meaning != POLL_ID_DECISION) {
        add_choice(choices, scope_format(&cli->scope, "%s%s", KIND, id), "",
                   answer_text(poll, "state"));
        add_choice(choices, answer_text(proposal, "poll"), "", "the vote on the proposal");
    }
    answer_foreach (question, poll, "questions") {
        if (choices->meaning == POLL_ID_DECISION) {
            add_choice(choices, id, answer_text(question, "question"), answer_text(poll, "state"));
        }
    }
    return !is_ambiguous || choices->meaning != POLL_ID_DECISION ||
           add_votes(&source, proposal, choices);
}

const char *poll_id_without_kind(const char *text)
{
    return strncmp(text, KIND, strlen(KIND)) == 0 ? text + strlen(KIND) : text;
}

int poll_id_resolve(struct cli *cli, enum poll_id_meaning meaning, const char **id)
{
    ASSERT(cli != NULL && id != NULL && *id != NULL);
    struct choices choices = {.meaning = meaning, .list = builder_begin(&cli->scope)};
    if (!envelope_id_valid(slice_of_text(*id))) {
        *id = meaning == POLL_ID_DECISION ? *id : poll_id_without_kind(*id);
        return 0;
    }
    TRY(session_connect(cli));
    conclave_set_timeout(cli->client, cli->timeout_ms / TIMEOUT_PARTS + 1);
    bool is_known = find_choices(cli, *id, &choices);
    conclave_set_timeout(cli->client, cli->timeout_ms);
    if (!is_known) {
        return cli->identify_status;
    }
    /* Programs expect these codes for an id that is not exactly a poll or a decision. */
    enum conclave_code code = meaning == POLL_ID_DECISION ? CONCLAVE_USAGE : CONCLAVE_UNKNOWN_POLL;
    if (choices.count > 1) {
        return cli_error(cli, code, "", "\"%s\" is ambiguous: name one of %s", *id,
                         choices.list.text);
    }
    if (choices.count == 0 && meaning == POLL_ID_DECISION) {
        return cli_error(cli, code, "`conclave decision list` shows the names, POLL/QUESTION",
                         "there is no decision \"%s\"", *id);
    }
    if (choices.count == 1) {
        *id = choices.last;
    }
    return 0;
}

/* Returns where the value of an option or the first word is stored, or NULL if it was not given. */
static const char **find_argument(struct args *args, const char *option)
{
    if (option == NULL) {
        return args->word_count > 0 ? &args->words[0] : NULL;
    }
    for (size_t i = 0; i < args->value_count; i++) {
        if (strcmp(args->values[i].option->name, option) == 0) {
            return &args->values[i].value;
        }
    }
    return NULL;
}

int poll_id_argument(struct cli *cli)
{
    const char *command = scope_join(&cli->scope, " ", cli->group->name, cli->command->verb);
    for (size_t i = 0; i < sizeof arguments / sizeof arguments[0]; i++) {
        enum poll_id_meaning meaning = arguments[i].meaning;
        const char **id = find_argument(&cli->args, arguments[i].option);
        if (strcmp(command, arguments[i].command) != 0 || id == NULL) {
            continue;
        }
        if (strcmp(command, "decision show") == 0 && cli->args.word_count == 2) {
            meaning = POLL_ID_ONLY; /* the question is the second word */
        }
        return poll_id_resolve(cli, meaning, id);
    }
    return 0;
}
