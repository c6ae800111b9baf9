/* Writes random elections in every form that `conclave import election` reads, and runs the command
 * on them. A plain file must have the result of its ballots. A file that people have changed must
 * have the same result, or a refusal that names the cause. A table whose columns are named must
 * have that result in any case. The expected results are counted from the drawn ballots
 * (support/election_sample.h).
 *
 * CONCLAVE_SOAK_SEEDS sets the number of seeds. */
/* cppcheck-suppress-file nullPointerOutOfResources ; a test ends at such a failure */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "tools/conclave/commands/commands.h"
#include "common/json/convert.h"
#include "support/scratch.h"
#include "support/tier.h"
#include "tools/conclave/shell/frame/cli.h"
#include "unit/support/election_sample.h"

#define ARGUMENTS_MAX 16u
#define STATUS_USAGE  2

enum method {
    STV,
    RANKED,
    APPROVAL
};

/* One file, and the command's answer to it. */
struct trial {
    const char *directory;
    uint64_t seed;
    const struct sample *sample;
    const struct sample_form *form;
    enum method method;
    struct sample_file file;
    char path[SCRATCH_PATH_BYTES];
    char *text;
    size_t size;
    json_t *answer;
};

static void expect(const struct trial *trial, bool holds, const char *what)
{
    if (!holds) {
        (void)fprintf(stderr, "%s\n", trial->text);
        (void)json_dumpf(trial->answer, stderr, JSON_COMPACT);
        fail_msg("\nseed %u, %s: %s", (unsigned)trial->seed, trial->form->name, what);
    }
}

/* Writes the file. People may save it on Windows, and under another name. */
static void save(struct trial *trial)
{
    bool is_plain = trial->file.is_plain;
    trial->file.text = open_memstream(&trial->text, &trial->size);
    assert_non_null(trial->file.text);
    trial->form->write(&trial->file, trial->sample);
    assert_int_equal(fclose(trial->file.text), 0);

    scratch_join(trial->path, trial->directory,
                 !is_plain && random_one_in(4) ? "votes.txt" : trial->form->file_name);
    FILE *file = fopen(trial->path, "wb");
    assert_non_null(file);
    bool is_windows = !is_plain && random_one_in(3);
    fputs(is_windows && random_one_in(2) ? "\xef\xbb\xbf" : "", file);
    for (size_t i = 0; i < trial->size; i++) {
        fputs(is_windows && trial->text[i] == '\n' ? "\r" : "", file);
        fputc(trial->text[i], file);
    }
    assert_int_equal(fclose(file), 0);
}

/* Runs the command line in this process. Returns its exit status, and sets trial->answer to what it
 * printed. */
static int run_command(struct trial *trial, const char **arguments, size_t count)
{
    FILE *printed = tmpfile();
    int out = dup(STDOUT_FILENO);
    int error = dup(STDERR_FILENO);
    assert_true(printed != NULL && out >= 0 && error >= 0 && fflush(NULL) == 0);
    assert_true(dup2(fileno(printed), STDOUT_FILENO) >= 0);
    assert_true(dup2(fileno(printed), STDERR_FILENO) >= 0);
    int status = cli_main((int)count, (char **)(uintptr_t)arguments);
    int flushed = fflush(NULL);
    assert_true(dup2(out, STDOUT_FILENO) >= 0 && dup2(error, STDERR_FILENO) >= 0);
    assert_true(flushed == 0 && close(out) == 0 && close(error) == 0);
    assert_int_equal(fseek(printed, 0, SEEK_SET), 0);
    json_decref(trial->answer);
    trial->answer = json_loadf(printed, 0, NULL);
    assert_int_equal(fclose(printed), 0);
    expect(trial, trial->answer != NULL, "the answer is not one JSON object");
    expect(trial, status == 0 || status == STATUS_USAGE, "the exit status is neither 0 nor 2");
    return status;
}

/* Counts the file, with one more option unless that is NULL. Returns false if it is refused. */
static bool count(struct trial *trial, const char *option, const char *value)
{
    static const char *const methods[] = {"stv", "ranked", "approval"};
    const char *arguments[ARGUMENTS_MAX] = {
        "conclave", "import", "election", trial->path,
        "--check",  "--json", "--method", methods[trial->method]};
    size_t used = 8;
    if (trial->method == RANKED) {
        arguments[used++] = "--unranked";
        arguments[used++] = "last";
    } else if (trial->method == STV) {
        arguments[used++] = "--overvotes";
        arguments[used++] = "stop";
    }
    if (trial->file.has_bare_numbers) {
        arguments[used++] = "--best";
        arguments[used++] = "lowest";
    }
    if (option != NULL) {
        arguments[used++] = option;
        arguments[used++] = value;
    }
    return run_command(trial, arguments, used) == 0;
}

/* --- What the answer must say --- */

/* Returns the id of the option that has the candidate's name. A party may follow the name. */
static const char *id_of(const struct trial *trial, const json_t *question, uint32_t candidate)
{
    const char *name = trial->sample->names[candidate];
    const char *id = NULL;
    size_t i;
    const json_t *option;
    json_array_foreach(json_object_get(question, "options"), i, option)
    {
        if (strncmp(convert_text(option, "title"), name, strlen(name)) == 0) {
            id = convert_text(option, "id");
        }
    }
    expect(trial, id != NULL, "a candidate is missing");
    return id;
}

static void expect_figures(const struct trial *trial, const json_t *question, uint32_t candidate)
{
    const struct sample *sample = trial->sample;
    const json_t *result = json_object_get(question, "result");
    const char *id = id_of(trial, question, candidate);
    if (trial->method == STV) {
        uint64_t first = convert_u64(json_object_get(result, "first"), id);
        expect(trial, first == sample->first[candidate], "other first preferences");
    } else if (trial->method == APPROVAL) {
        uint64_t approvals = convert_u64(json_object_get(result, "approvals"), id);
        expect(trial, approvals == sample->approvals[candidate], "other approvals");
    } else {
        const json_t *pairs = json_object_get(json_object_get(result, "pairs"), id);
        for (uint32_t other = 0; other < sample->candidate_count; other++) {
            uint64_t prefer = convert_u64(pairs, id_of(trial, question, other));
            expect(trial, prefer == sample->pairs[candidate][other], "other pairs");
        }
    }
}

static void expect_result(const struct trial *trial)
{
    const struct sample *sample = trial->sample;
    const uint32_t winner[] = {sample->runoff_winner, sample->condorcet_winner,
                               sample->approval_winner};
    const json_t *question = json_array_get(json_object_get(trial->answer, "questions"), 0);
    const json_t *winners = json_object_get(json_object_get(question, "result"), "winners");
    expect(trial, convert_u64(trial->answer, "ballots") == sample->voters, "other ballots");
    expect(trial, json_array_size(json_object_get(question, "options")) == sample->candidate_count,
           "another number of candidates");
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        expect_figures(trial, question, i);
    }
    expect(trial, json_array_size(winners) == 1, "not one winner");
    expect(trial,
           strcmp(json_string_value(json_array_get(winners, 0)),
                  id_of(trial, question, winner[trial->method])) == 0,
           "another winner");
}

/* Returns whether a problem of the refusal contains the text. */
static bool says(const struct trial *trial, const char *text)
{
    size_t i;
    const json_t *problem;
    json_array_foreach(json_object_get(trial->answer, "problems"), i, problem)
    {
        if (strstr(convert_text(problem, "text"), text) != NULL) {
            return true;
        }
    }
    return false;
}

/* A refusal must name an option or a line. */
static void expect_cause(const struct trial *trial)
{
    const json_t *problem = json_array_get(json_object_get(trial->answer, "problems"), 0);
    expect(trial, says(trial, " --") || convert_u64(problem, "line") > 0,
           "the refusal names no cause");
}

/* --- The property --- */

static void try_file(struct trial *trial)
{
    const struct sample_file *file = &trial->file;
    save(trial);
    bool is_counted = count(trial, NULL, NULL);
    if (file->contest != NULL) {
        expect(trial, !is_counted, "one of two offices was counted without --contest");
        expect(trial, !file->is_plain || says(trial, "--contest"), "--contest is not named");
        is_counted = count(trial, "--contest", file->contest);
    }
    if (!is_counted) {
        expect(trial, !file->is_plain || file->is_ambiguous, "a plain file was refused");
        expect_cause(trial);
    } else {
        expect_result(trial);
    }
    if (file->option != NULL) {
        expect(trial, count(trial, file->option, file->columns), "refused with named columns");
        expect_result(trial);
    }
    json_decref(trial->answer);
    free(trial->text);
}

static void try_forms(const struct sample_form *forms, const char *directory)
{
    uint64_t seeds = tier_seeds(8, 30);
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        struct sample sample;
        random_seed(seed);
        sample_draw(&sample);
        for (const struct sample_form *form = forms; form->name != NULL; form++) {
            /* The first file is plain. */
            for (uint32_t i = 0; i < 4 && !(form->is_strict && sample.has_equal_ranks); i++) {
                struct trial trial = {directory, seed, &sample, form, .file.is_plain = i == 0};
                trial.method = form->is_approval ? APPROVAL : random_one_in(2) ? STV : RANKED;
                try_file(&trial);
            }
        }
    }
}

static void tables_have_the_result_of_their_ballots(void **state)
{
    try_forms(sample_tables, *state);
}

static void other_files_have_the_result_of_their_ballots(void **state)
{
    try_forms(sample_files, *state);
}

static int make_directory(void **state)
{
    static char directory[SCRATCH_PATH_BYTES];
    scratch_make(directory);
    *state = directory;
    return 0;
}

static int remove_directory(void **state)
{
    scratch_remove(*state);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tables_have_the_result_of_their_ballots),
        cmocka_unit_test(other_files_have_the_result_of_their_ballots),
    };
    return cmocka_run_group_tests(tests, make_directory, remove_directory);
}
