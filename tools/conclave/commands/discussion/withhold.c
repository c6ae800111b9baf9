/* conclave text: finds texts in the log, and withholds them (docs/guides/TAKING_DOWN.md). */
#include <inttypes.h>
#include <unistd.h>

#include "client/answer/pager.h"
#include "common/base/sha256.h"
#include "common/codec/utf8.h"
#include "common/json/convert.h"
#include "common/schema/withholding.h"
#include "shared/session/member_id.h"
#include "shared/session/session.h"
#include "commands/proof/original.h"
#include "shell/terminal/prompt.h"
#include "shared/proposals/consent.h"

#define TEXTS_MAX   1000u /* more than anybody checks before saying yes */
#define WORDS_BYTES LIMIT_RATIONALE_BYTES

struct finding {
    struct cli *cli;
    struct slice words;     /* empty: every text */
    const char *of;         /* NULL: any member */
    struct buffer *digests; /* each only once */
    json_t *items;          /* where each digest was first found */
};

/* Adds a text of an item of text.original, unless an equal one was found before. */
static enum conclave_code add(struct finding *finding, struct answer found, struct answer text)
{
    uint8_t digest[SHA256_BYTES];
    if (!convert_hex_parse(answer_text(text, "digest"), digest, sizeof digest)) {
        return CONCLAVE_BAD_VALUE;
    }
    for (size_t at = 0; at < finding->digests->size; at += sizeof digest) {
        if (memcmp(finding->digests->data + at, digest, sizeof digest) == 0) {
            return CONCLAVE_OK;
        }
    }
    buffer_append(finding->digests, digest, sizeof digest);
    bool is_refused = answer_u64(found, "entry") > 0 && answer_text(text, "field")[0] == '\0';
    json_t *item = json_pack(
        "{s:s, s:s, s:s, s:s, s:s}", "entry", answer_text(found, "entry"), "author",
        answer_text(found, "author"), "kind", scope_safe(found.scope, answer_text(found, "kind")),
        "field", answer_text(text, "field"), "excerpt",
        is_refused ? "(the whole command, which was refused)" : answer_text(text, "excerpt"));
    return json_array_append_new(finding->items, item) == 0 ? finding->digests->status
                                                            : CONCLAVE_NO_MEMORY;
}

static int search(struct finding *finding, uint64_t entry)
{
    struct cli *cli = finding->cli;
    struct pager pages = pager_open(cli_source(cli), "entry", "text.original",
                                    PARAMS(param_text("q", scope_copy(&cli->scope, finding->words)),
                                           param_flag("exact", args_given(&cli->args, "exact")),
                                           param_if(entry > 0, param_number("entry", entry)),
                                           param_text("of", finding->of)),
                                    .is_quiet = true);
    pager_foreach (found, &pages) {
        answer_foreach (text, found, "texts") {
            enum conclave_code code = add(finding, found, text);
            if (code == CONCLAVE_TOO_LARGE) {
                return cli_error(cli, code, "give more words, or --entry",
                                 "more than %u different texts have these words", TEXTS_MAX);
            }
            if (code != CONCLAVE_OK) {
                return cli_error(cli, code, "", "cannot list the texts that were found");
            }
        }
    }
    return pages.code == CONCLAVE_OK
               ? 0
               : original_failure(cli, pages.code,
                                  "only an active member can search the signed log");
}

static int read_words(struct cli *cli, struct slice *words)
{
    const char *given = args_word(&cli->args, 0);
    *words = slice_of_text(given == NULL ? "" : given);
    if (given != NULL && strcmp(given, "-") == 0) {
        struct buffer *read = scope_buffer(&cli->scope, WORDS_BYTES);
        if (read == NULL) {
            return cli_no_memory(cli);
        }
        TRY(input_file_read_text(cli, "-", WORDS_BYTES, read));
        *words = buffer_slice(read);
        while (words->size > 0 && strchr("\r\n", words->data[words->size - 1]) != NULL) {
            words->size--;
        }
    }
    if (words->size > 0 &&
        (!codec_utf8_valid(*words) || memchr(words->data, 0, words->size) != NULL)) {
        return cli_usage(cli, "the words are not text in UTF-8: find a file with --entry");
    }
    return words->size > 0 || (given == NULL && args_given(&cli->args, "entry"))
               ? 0
               : cli_usage(cli, "give the words that the texts contain, or --entry");
}

static int find(struct cli *cli, struct finding *finding)
{
    uint64_t entry = 0;
    *finding = (struct finding){.cli = cli,
                                .of = args_text(&cli->args, "of"),
                                .digests = scope_buffer(&cli->scope, TEXTS_MAX * SHA256_BYTES),
                                .items = scope_json(&cli->scope, json_array())};
    if (finding->digests == NULL || finding->items == NULL) {
        return cli_no_memory(cli);
    }
    TRY(cli_number(cli, "entry", 1, UINT64_MAX, 0, &entry));
    TRY(read_words(cli, &finding->words));
    TRY(member_id_resolve(cli, &finding->of));
    return search(finding, entry);
}

static void print_found(const struct finding *finding)
{
    static const char *const columns[][2] = {{"ENTRY", "entry"},
                                             {"AUTHOR", "author"},
                                             {"COMMAND", "kind"},
                                             {"FIELD", "field"},
                                             {"TEXT", "excerpt"}};
    const size_t count = sizeof columns / sizeof columns[0];
    struct output_table table;
    output_table_init(&table);
    for (size_t i = 0; i < count; i++) {
        output_table_column(&table, columns[i][0], i + 1 == count ? OUTPUT_SHRINK : OUTPUT_LEFT);
    }
    for (size_t row = 0; row < json_array_size(finding->items); row++) {
        for (size_t i = 0; i < count; i++) {
            output_table_cell(&table,
                              convert_text(json_array_get(finding->items, row), columns[i][1]));
        }
    }
    output_table_finish(&table, &finding->cli->output, "no such texts");
}

static int run_find(struct cli *cli)
{
    struct finding finding;
    TRY(find(cli, &finding));
    if (cli->output.json) {
        output_json(&cli->output, "texts", json_pack("{s:O}", "items", finding.items));
    } else {
        print_found(&finding);
    }
    return 0;
}

static int confirm(struct cli *cli)
{
    if (args_given(&cli->args, "yes")) {
        return 0;
    }
    if (cli->output.json || !isatty(STDIN_FILENO)) {
        return cli_usage(cli, "check the texts with `conclave text find`, and add --yes");
    }
    return prompt_agrees(&cli->output, "Withhold these texts? [y/N] ")
               ? 0
               : cli_error(cli, CONCLAVE_BAD_REQUEST, "", "nothing was withheld");
}

static int submit(struct cli *cli, const struct finding *finding)
{
    const size_t most = (size_t)LIMIT_WITHHELD_TEXTS * SHA256_BYTES;
    for (size_t at = 0; at < finding->digests->size; at += most) {
        size_t size = finding->digests->size - at < most ? finding->digests->size - at : most;
        const struct param *fields = PARAMS(
            param_bytes("digests", slice_of(finding->digests->data + at, size)),
            param_text("ground", args_text(&cli->args, "ground")), param_text("of", finding->of),
            param_text("reason", args_text(&cli->args, "reason")));
        if (at == 0) {
            TRY(consent_check(cli, "text.withhold", fields));
            TRY(confirm(cli));
        }
        struct answer reply = cli_submit(cli, "text.withhold", fields);
        TRY(cli_done(cli, reply,
                     scope_format(&cli->scope, "withholding %" PRIu64 " withholds %zu text%s",
                                  answer_u64(reply, "result.withholding"), size / SHA256_BYTES,
                                  size == SHA256_BYTES ? "" : "s")));
    }
    return 0;
}

static int run_withhold(struct cli *cli)
{
    struct finding finding;
    if (!args_given(&cli->args, "ground")) {
        return cli_usage(cli, "--ground is needed: " WITHHOLDING_GROUNDS);
    }
    TRY(find(cli, &finding));
    if (finding.digests->size == 0) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "", "the log has no such texts");
    }
    if (!cli->output.json && !(cli->output.quiet && args_given(&cli->args, "yes"))) {
        print_found(&finding);
    }
    return submit(cli, &finding);
}

#define FIND_OPTIONS                                                                               \
    {.name = "exact", .help = "Only where the words follow each other as given"},                  \
        {.name = "entry", .argument = "INDEX", .help = "Only the texts in this entry of the log"}, \
    {                                                                                              \
        .name = "of", .argument = "ID",                                                            \
        .help = "Only this member's name, comments and reasons, and not equal ones of others"      \
    }

static const struct args_option find_options[] = {FIND_OPTIONS, ARGS_END};

static const struct args_option withhold_options[] = {
    {.name = "ground", .argument = "WORD", .help = WITHHOLDING_GROUNDS},
    {.name = "reason", .argument = "TEXT", .help = "More about the ground, for everybody to read"},
    FIND_OPTIONS,
    {.name = "yes", .letter = 'y', .help = "Do not ask"},
    ARGS_END};

static const struct command text_commands[] = {
    {.verb = "find",
     .summary = "Find the texts and names in the log that contain some words",
     .usage = "[WORDS] [--entry INDEX] [--of ID]",
     .details =
         "Finds all that `conclave search` finds, and also earlier versions, opened ballots, "
         "refused commands and withheld texts. "
         "Only active members may do this. Equal texts are listed once. With - for WORDS, "
         "they are read from standard input, which keeps a secret out of your shell's "
         "history.",
     .examples = "conclave text find 'Mira Primer'\nconclave text find --entry 812\n",
     .options = find_options,
     .words_max = 1,
     .run = run_find},
    {.verb = "withhold",
     .summary = "Take down the texts and names that contain some words",
     .usage = "[WORDS] --ground WORD [--reason TEXT] [--entry INDEX] [--of ID] [--yes]",
     .details = "Shows the texts as `conclave text find` does, and asks. Each is withheld as a "
                "whole, wherever it is shown. The log keeps it, for members only: exports and "
                "backups then need a member's key. Under a constitution, the constitution, "
                "what an open vote asks, and any proposal about you stay visible.",
     .manual = "Needs a chair, or the power moderate.",
     .examples = "conclave text withhold - --ground secret --yes < password.txt\n"
                 "conclave text withhold 'Mira Primer' --of mira --ground personal\n",
     .options = withhold_options,
     .words_max = 1,
     .run = run_withhold},
};

const struct command_group cli_group_text = {"text", "Take texts down, and show them again",
                                             text_commands, COUNT_OF(text_commands)};
