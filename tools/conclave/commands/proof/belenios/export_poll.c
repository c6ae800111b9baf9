/* See export_poll.h. Functions that return an int return 0, or the exit status of an error that
 * they have reported. */
#include "commands/proof/belenios/export_poll.h"

#include <errno.h>
#include <sys/stat.h>

#include "common/base/plural.h"
#include "common/base/portable.h"
#include "common/hidden/secret_batch.h"
#include "common/json/convert.h"
#include "shell/files/directory.h"
#include "shell/files/out_stream.h"
#include "shared/session/session.h"
#include "commands/proof/belenios/archive.h"
#include "commands/proof/belenios/values.h"

#define ENDING ".bel"

struct poll_export {
    struct cli *cli;
    const char *id;
    struct answer poll;
    uint8_t bytes[LIMIT_COMMAND_BYTES]; /* of the field that was read last */
    struct pedersen ceremony;
    struct secret_count *count;
    struct secret_batch batch; /* ballots that are read, but not yet checked */
    uint32_t ballots, valid, mixes;
    struct secret_result result;
    const char *path;
    struct out_stream out;
    struct belenios_archive archive;
};

/* Returns a binary field, or no bytes if it is missing. They are valid until the next call. */
static struct slice bytes_at(struct poll_export *export, struct answer answer, const char *path)
{
    const char *hex = answer_text(answer, path);
    size_t size = strlen(hex) / 2;
    bool valid = size <= sizeof export->bytes && convert_hex_parse(hex, export->bytes, size);
    return slice_of(export->bytes, valid ? size : 0);
}

/* Reports that the node's answers are not those of a correct count. */
static int not_proven(struct poll_export *export, enum conclave_code code, const char *what)
{
    if (code == CONCLAVE_NO_MEMORY) {
        return cli_no_memory(export->cli);
    }
    return cli_error(export->cli, CONCLAVE_NOT_PROVEN,
                     "`conclave verify` finds the entry of the log that is wrong",
                     "poll \"%s\": %s", export->id, what);
}

static int nothing_decrypted(struct poll_export *export)
{
    return cli_error(export->cli, CONCLAVE_BAD_VALUE, "",
                     "poll \"%s\" ended without a decrypted count, so there is none to check",
                     export->id);
}

static int check_poll(struct poll_export *export)
{
    struct cli *cli = export->cli;
    export->poll = cli_ask(cli, "poll.get", PARAMS(param_text("id", export->id)));
    if (export->poll.json == NULL) {
        return cli->status;
    }
    if (!answer_is(export->poll, "hidden.mode", "secret")) {
        return cli_error(cli, CONCLAVE_BAD_VALUE, "`conclave verify` counts all other polls again",
                         "poll \"%s\" is not secret", export->id);
    }
    if (!answer_is(export->poll, "hidden.phase", "ended")) {
        return cli_error(cli, CONCLAVE_POLL_OPEN, "export it once it is decided",
                         "poll \"%s\" is not decided yet", export->id);
    }
    struct answer steps =
        cli_ask(cli, "poll.steps", PARAMS(param_text("id", export->id), param_number("limit", 1)));
    if (steps.json == NULL) {
        return cli->status;
    }
    return answer_has(steps, "result") ? 0 : nothing_decrypted(export);
}

static int open_count(struct poll_export *export)
{
    static const char *const fields[] = {
        [PEDERSEN_JOIN] = "join", [PEDERSEN_DEAL] = "deal", [PEDERSEN_CONFIRM] = "confirm"};
    struct answer answer =
        cli_ask(export->cli, "poll.ceremony", PARAMS(param_text("id", export->id)));
    if (answer.json == NULL) {
        return export->cli->status;
    }
    bool valid = pedersen_init(&export->ceremony, (uint32_t)answer_count(answer, "seats"),
                               (uint32_t)answer_u64(answer, "need"));
    for (enum pedersen_stage stage = PEDERSEN_JOIN; stage < PEDERSEN_DONE; stage++) {
        answer_foreach (seat, answer, "seats") {
            valid = valid && pedersen_accept(&export->ceremony, (uint32_t)seat_index, stage,
                                             bytes_at(export, seat, fields[stage]));
        }
    }
    enum conclave_code code = CONCLAVE_BAD_VALUE;
    if (valid) {
        code =
            secret_count_open(&export->count, bytes_at(export, answer, "terms"), &export->ceremony);
    }
    if (code != CONCLAVE_OK ||
        !slice_is_text(secret_count_terms(export->count)->poll, export->id)) {
        return not_proven(export, code, "the making of its key is not valid");
    }
    return 0;
}

static bool is_archive(const char *name)
{
    size_t size = strlen(name);
    return size > strlen(ENDING) && strcmp(name + size - strlen(ENDING), ENDING) == 0;
}

static int open_file(struct poll_export *export, const char *directory)
{
    struct cli *cli = export->cli;
    const char *name =
        scope_format(&cli->scope, "%s" ENDING, secret_count_election(export->count)->uuid);
    struct directory archives;
    if ((mkdir(directory, 0777) != 0 && errno != EEXIST) ||
        !directory_read(&cli->scope, directory, is_archive, &archives)) {
        return cli_error(cli, CONCLAVE_IO, "", "cannot use the directory %s: %s", directory,
                         strerror(errno));
    }
    for (size_t i = 0; i < archives.count; i++) {
        if (strcmp(archives.names[i], name) != 0) {
            return cli_usage(cli,
                             "%s has the archive of another poll, and belenios-tool needs a "
                             "directory for each",
                             directory);
        }
    }
    export->path = scope_format(&cli->scope, "%s/%s", directory, name);
    TRY(out_stream_open(cli, &export->out, export->path, 0666));
    belenios_archive_begin(&export->archive, export->out.file,
                           answer_u64(export->poll, "opened_at") / 1000);
    return 0;
}

static int write_setup(struct poll_export *export)
{
    struct cli *cli = export->cli;
    const struct secret_election *election = secret_count_election(export->count);
    struct point *credentials = scope_allocate(&cli->scope, LIMIT_HIDDEN_ROLL, sizeof *credentials);
    if (credentials == NULL) {
        return cli_no_memory(cli);
    }
    size_t count = 0;
    struct pager roll =
        pager_open(cli_source(cli), "member", "poll.roll", PARAMS(param_text("id", export->id)));
    pager_foreach (voter, &roll) {
        if (count == LIMIT_HIDDEN_ROLL) {
            return not_proven(export, CONCLAVE_LIMIT_REACHED, "its roll is too long");
        }
        struct slice member = slice_of_text(answer_text(voter, "member"));
        credentials[count++] = curve_base(secret_election_credential(election, member));
    }
    if (roll.code != CONCLAVE_OK) {
        return cli->status;
    }
    struct belenios_archive *archive = &export->archive;
    json_t *election_hash = belenios_archive_data(
        archive, belenios_election(secret_count_terms(export->count), election));
    json_t *trustees_hash = belenios_archive_data(archive, belenios_trustees(&export->ceremony));
    json_t *credentials_hash =
        belenios_archive_data(archive, belenios_credentials(credentials, count));
    belenios_archive_event(archive, "Setup",
                           json_pack("{s:o, s:o, s:o}", "election", election_hash, "trustees",
                                     trustees_hash, "credentials", credentials_hash));
    return 0;
}

/* Checks the ballots of the batch, writes the valid ones, and empties it. */
static int write_batch(struct poll_export *export)
{
    const struct secret_election *election = secret_count_election(export->count);
    secret_batch_check(&export->batch, election, portable_processors());
    for (size_t i = 0; i < export->batch.count; i++) {
        const struct secret_check *check = &export->batch.checks[i];
        enum conclave_code code =
            secret_count_add_ballot(export->count, check->member, check->ballot, check->valid);
        if (code != CONCLAVE_OK) {
            return not_proven(export, code, "it has more ballots than voters");
        }
        export->ballots++;
        if (check->valid) {
            export->valid++;
            belenios_archive_event(&export->archive, "Ballot",
                                   belenios_ballot(election, check->member, check->ballot));
        }
    }
    secret_batch_clear(&export->batch);
    return 0;
}

static int write_ballots(struct poll_export *export)
{
    struct pager box = pager_open(cli_source(export->cli), "member", "poll.box",
                                  PARAMS(param_text("id", export->id)));
    pager_foreach (item, &box) {
        if (secret_batch_add(&export->batch, slice_of_text(answer_text(item, "member")),
                             bytes_at(export, item, "hidden")) != CONCLAVE_OK) {
            return cli_no_memory(export->cli);
        }
        if (export->batch.count == SECRET_BATCH_BALLOTS) {
            TRY(write_batch(export));
        }
    }
    if (box.code != CONCLAVE_OK) {
        return export->cli->status;
    }
    TRY(write_batch(export));
    uint8_t box_hash[CURVE_WORD_BYTES];
    if (secret_count_end_ballots(export->count, box_hash) != CONCLAVE_OK) {
        return cli_no_memory(export->cli);
    }
    belenios_archive_mark(&export->archive, "EndBallots");
    json_t *tally =
        belenios_archive_data(&export->archive, belenios_encrypted_tally(export->count));
    belenios_archive_event(&export->archive, "EncryptedTally",
                           json_pack("{s:i, s:i, s:o}", "num_tallied", (int)export->valid,
                                     "total_weight", (int)export->valid, "encrypted_tally", tally));
    return 0;
}

static enum conclave_code write_step(struct poll_export *export, struct answer item)
{
    struct secret_step step = {.kind = answer_is(item, "kind", "mix") ? SECRET_STEP_MIX
                                                                      : SECRET_STEP_PART,
                               .number = (uint32_t)answer_u64(item, "step")};
    if (answer_is(item, "kind", "result") ||
        !terms_find_seat(secret_count_terms(export->count),
                         slice_of_text(answer_text(item, "trustee")), &step.seat)) {
        return CONCLAVE_OK;
    }
    struct slice data = bytes_at(export, item, "data");
    enum secret_step_verdict verdict;
    TRY(secret_count_add_step(export->count, step, data, &verdict));
    if (verdict != SECRET_STEP_COUNTS) {
        return CONCLAVE_OK;
    }
    if (step.kind == SECRET_STEP_PART) {
        belenios_archive_step(&export->archive, "PartialDecryption", step.seat,
                              belenios_partial_decryption(export->count, data));
        return CONCLAVE_OK;
    }
    belenios_archive_step(&export->archive, "Shuffle", step.seat, belenios_shuffle(data));
    if (++export->mixes == export->ceremony.need) {
        belenios_archive_mark(&export->archive, "EndShuffles");
    }
    return CONCLAVE_OK;
}

static int write_count(struct poll_export *export)
{
    struct pager steps = pager_open(cli_source(export->cli), "id", "poll.steps",
                                    PARAMS(param_text("id", export->id)));
    enum conclave_code code = CONCLAVE_OK;
    bool agrees = false;
    while (code == CONCLAVE_OK && pager_next(&steps)) {
        answer_foreach (item, steps.page, "items") {
            code = code == CONCLAVE_OK ? write_step(export, item) : code;
        }
        agrees =
            slice_equal(bytes_at(export, steps.page, "result"), secret_count_result(export->count));
    }
    if (steps.code != CONCLAVE_OK) {
        return export->cli->status;
    }
    if (code == CONCLAVE_OK) {
        code = secret_result_read(&export->result, secret_count_terms(export->count),
                                  export->ballots, secret_count_result(export->count));
    }
    if (code != CONCLAVE_OK || !agrees) {
        return not_proven(export, code, "its ballots and proofs do not give its result");
    }
    if (!export->result.decrypted) {
        return nothing_decrypted(export);
    }
    belenios_archive_event(&export->archive, "Result",
                           belenios_result(export->count, &export->result));
    return export->archive.failed ? cli_no_memory(export->cli) : 0;
}

/* Says what the numbers of a question mean in Belenios' result, which has no names. */
static const char *legend_of(struct scope *scope, const struct terms *terms,
                             const struct terms_question *question)
{
    struct builder legend = builder_begin(scope);
    builder_add(&legend, terms_is_ranking(question)        ? "in each ballot, the rank of"
                         : question->method == TERMS_YESNO ? "abstain, yes, no"
                                                           : "abstain,");
    uint32_t worth[TERMS_DIGITS_MAX];
    uint32_t digits = question->method == TERMS_SCORE ? terms_digits(question, worth) : 0;
    for (uint32_t i = 0; i < digits; i++) {
        builder_format(&legend, "%s%u", i > 0 ? ", " : " the digits worth ", worth[i]);
    }
    if (digits > 0) {
        builder_format(&legend, " above the score %u%s", question->min,
                       question->option_count > 0 ? ", for each of" : "");
    }
    for (uint32_t i = 0; i < question->option_count; i++) {
        builder_add(&legend, i > 0 ? ", " : " ");
        builder_add_slice(&legend, terms->options[question->first_option + i]);
    }
    builder_add(&legend, question->has_none ? ", none" : "");
    return legend.text;
}

static void print_exported(struct poll_export *export)
{
    struct scope *scope = &export->cli->scope;
    const struct output *output = &export->cli->output;
    const struct terms *terms = secret_count_terms(export->count);
    uint32_t void_count = export->ballots - export->valid;
    if (output->json) {
        output_json(output, "exported_poll",
                    json_pack("{s:s, s:s, s:s, s:s, s:s}", "poll", export->id, "file", export->path,
                              "fingerprint", secret_count_election(export->count)->fingerprint,
                              "ballots", scope_number(scope, export->valid), "void",
                              scope_number(scope, void_count)));
        return;
    }
    if (output->quiet) {
        return;
    }
    output_print(output, OUTPUT_PLAIN, "exported " PLURAL_FORMAT " to %s\n",
                 PLURAL(export->valid, "ballot", "ballots"), scope_safe(scope, export->path));
    if (void_count > 0) {
        output_print(output, OUTPUT_PLAIN, "left out " PLURAL_FORMAT "\n",
                     PLURAL(void_count, "void ballot", "void ballots"));
    }
    for (uint32_t i = 0; i < terms->question_count; i++) {
        output_print(output, OUTPUT_PLAIN, "q%u is %s: %s\n", i + 1,
                     scope_copy(scope, terms->questions[i].id),
                     legend_of(scope, terms, &terms->questions[i]));
    }
}

static int write_archive(struct poll_export *export, const char *directory)
{
    TRY(check_poll(export));
    TRY(open_count(export));
    TRY(open_file(export, directory));
    TRY(write_setup(export));
    TRY(write_ballots(export));
    TRY(write_count(export));
    TRY(out_stream_commit(export->cli, &export->out, WHOLE_FILE_REPLACE));
    print_exported(export);
    return 0;
}

int belenios_export_poll(struct cli *cli, const char *poll, const char *directory)
{
    struct poll_export *export = scope_allocate(&cli->scope, 1, sizeof *export);
    if (export == NULL) {
        return cli_no_memory(cli);
    }
    export->cli = cli;
    export->id = poll;
    export->out.whole.fd = -1;
    int status = write_archive(export, directory);
    out_stream_close(&export->out);
    secret_batch_clear(&export->batch);
    secret_count_close(export->count);
    return status;
}
