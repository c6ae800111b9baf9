/* Tests the ballot at a pseudo-terminal: pasted texts, pending input, the editor, and saved
 * ballots. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/numbers.h"
#include "tools/conclave/commands/voting/ballot_json.h"
#include "common/base/clock.h"
#include "support/scratch.h"
#include "tools/conclave/shell/terminal/prompt.h"
#include "tools/conclave/shell/terminal/text.h"
#include "tools/conclave/commands/voting/ballot_keep.h"
#include "tools/conclave/shared/ballots/rationale.h"
#include "tools/conclave/commands/voting/vote_ask.h"

static struct scope scope; /* owns the drafts and texts of a test */

static const char *const poll_text =
    "{\"title\":\"Poll\",\"questions\":["
    "{\"question\":\"a\",\"title\":\"A\",\"method\":\"yesno\",\"proposal\":null,\"rule\":{"
    "\"method\":\"yesno\",\"pass\":[\"1\",\"2\",\">\"],\"base\":\"cast\",\"quorum\":[\"1\",\"2\","
    "\"heads\"],\"by\":\"required\"}},"
    "{\"question\":\"b\",\"title\":\"B\",\"method\":\"yesno\",\"proposal\":null,\"rule\":{"
    "\"method\":\"yesno\",\"pass\":[\"1\",\"2\",\">\"],\"rationale\":{\"mode\":\"required\","
    "\"min\":\"20\",\"max\":\"60\",\"sections\":[\"Risk:\"]}}}]}";

/* The voter's reply to a prompt. NULL instead of a reply: Ctrl-Z and `fg`. */
struct step {
    const char *prompt;
    const char *reply;
};

/* Sends SIGCONT, as `fg` does, until the program prints something. The program may not yet wait for
 * input at the first signal. */
static void go_on(int terminal)
{
    struct pollfd shown = {.fd = terminal, .events = POLLIN};
    do {
        (void)kill(getppid(), SIGCONT);
    } while (poll(&shown, 1, 100) == 0);
}

/* Types the replies into the terminal. Ends the process, with status 0 if every prompt appeared. */
[[noreturn]] static void type_steps(int terminal, const struct step *steps, size_t count)
{
    static char seen[65536];
    size_t size = 0;
    size_t at = 0;
    for (size_t i = 0; i < count; i++) {
        const char *found;
        while ((found = strstr(seen + at, steps[i].prompt)) == NULL) {
            ssize_t got = read(terminal, seen + size, sizeof seen - 1 - size);
            if (got <= 0) {
                _exit(1);
            }
            size += (size_t)got;
        }
        at = (size_t)(found - seen) + strlen(steps[i].prompt);
        if (steps[i].reply == NULL) {
            go_on(terminal);
            continue;
        }
        size_t length = strlen(steps[i].reply);
        if (write(terminal, steps[i].reply, length) != (ssize_t)length) {
            _exit(1);
        }
    }
    while (read(terminal, seen, sizeof seen) > 0) {
        /* reads until the other side is closed */
    }
    _exit(0);
}

/* Opens the terminal's other side. O_NOCTTY, because closing a controlling terminal would send
 * SIGHUP to the test. */
static FILE *open_terminal(int master, const char *mode, int flags)
{
    int file = open(ptsname(master), flags | O_NOCTTY | O_CLOEXEC);
    assert_true(file >= 0);
    return fdopen(file, mode);
}

static enum vote_ask_result vote_with_hints(const struct step *steps, size_t count,
                                            struct reasons *reasons, struct draft *draft)
{
    int master = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
    assert_true(master >= 0 && grantpt(master) == 0 && unlockpt(master) == 0);
    pid_t typist = fork();
    assert_true(typist >= 0);
    if (typist == 0) {
        (void)alarm(60); /* a missing prompt fails the test */
        type_steps(master, steps, count);
    }
    FILE *input = open_terminal(master, "r", O_RDONLY);
    FILE *file = open_terminal(master, "w", O_WRONLY);
    assert_true(input != NULL && file != NULL);
    (void)close(master);
    const struct output output = {.file = file, .error = file, .utf8 = true, .width = 80};
    json_t *poll = json_loads(poll_text, 0, NULL);
    json_t *voter = json_loads("{\"elector\":true,\"classes\":[],\"domains\":[]}", 0, NULL);
    int signal_number;
    draft_init(draft, &scope, "p");
    enum vote_ask_result result =
        vote_ask(&output, input, answer_borrow(&scope, NULL), answer_borrow(&scope, poll),
                 answer_borrow(&scope, voter), false, reasons, draft, &signal_number);
    assert_int_equal(signal_number, 0);
    (void)fclose(input);
    (void)fclose(file);
    json_decref(poll);
    json_decref(voter);
    int status;
    assert_int_equal(waitpid(typist, &status, 0), typist);
    assert_int_equal(status, 0);
    return result;
}

static enum vote_ask_result vote_at_terminal(const struct step *steps, size_t count,
                                             struct draft *draft)
{
    return vote_with_hints(steps, count, NULL, draft);
}

/* Expects a pasted text to be one text, with its empty line, its "y" and its last line, which has
 * no line feed. */
static void a_pasted_text_is_one_text(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"all voters\r\n  must take part.", ""}, /* the rule, wrapped at 80 columns */
        {"leave it out]: ", "yes\n"},
        {"editor]: ", "It is fast.\n\nyes\ny\nIs it safe? It is."},
        {"dot (.)", ".\n"},
        {"leave it out]: ", "\n"},
        {"Send this ballot? [y/N]: ", "y\n"},
    };
    struct draft draft;
    assert_int_equal(vote_at_terminal(steps, COUNT_OF(steps), &draft), VOTE_ASK_SEND);
    assert_int_equal(draft.answer_count, 1);
    assert_string_equal(draft.answers[0].why, "It is fast.\n\nyes\ny\nIs it safe? It is.");
    scope_clear(&scope);
}

static void pending_input_answers_nothing(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"leave it out]: ", "\nyes\nRisk: none, it is what we have.\ny\ny\n"},
        {"ignored", ""},
        {"leave it out]: ", "no\n"},
        {"editor]: ", "Risk: none, it is what we have.\n"},
        {"Send this ballot? [y/N]: ", "maybe\ny\n"},
        {"ignored", ""},
        {"Send this ballot? [y/N]: ", "n\n"},
    };
    struct draft draft;
    assert_int_equal(vote_at_terminal(steps, COUNT_OF(steps), &draft), VOTE_ASK_STOP);
    assert_int_equal(draft.answer_count, 1);
    assert_string_equal(draft.answers[0].question, "b");
    assert_string_equal(draft.answers[0].choice, "no");
    scope_clear(&scope);
}

/* Enters a line above 4,095 bytes, the limit of a terminal in canonical mode (termios(3)). */
static void a_long_line_is_whole(void **state)
{
    (void)state;
    static char line[8002];
    memset(line, 'x', sizeof line - 2);
    line[sizeof line - 2] = '\n';
    const struct step steps[] = {{"leave it out]: ", "yes\n"},
                                 {"editor]: ", line},
                                 {"leave it out]: ", "\n"},
                                 {"Send this ballot? [y/N]: ", "y\n"}};
    struct draft draft;
    assert_int_equal(vote_at_terminal(steps, COUNT_OF(steps), &draft), VOTE_ASK_SEND);
    assert_int_equal(strlen(draft.answers[0].why), 8000);
    scope_clear(&scope);
}

/* Edits a line with Ctrl-U, Backspace (after a character of two bytes), Ctrl-W and the arrow
 * keys. */
static void a_line_can_be_edited(void **state)
{
    (void)state;
    const struct step steps[] = {
        {"leave it out]: ", "yes\n"},
        {"editor]: ", "Wrong\025It is fastö\177 indeed\027\033[D\033OAtoo.\n"},
        {"leave it out]: ", "\n"},
        {"Send this ballot? [y/N]: ", "y\n"}};
    struct draft draft;
    assert_int_equal(vote_at_terminal(steps, COUNT_OF(steps), &draft), VOTE_ASK_SEND);
    assert_string_equal(draft.answers[0].why, "It is fast too.");
    scope_clear(&scope);
}

static void a_question_is_shown_again(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"leave it out]: ", NULL},
        {"leave it out]: ", "yes\n"},
        {"editor]: ", "It is f"},
        {"It is f", NULL},
        {"editor]: It is f", "ast.\n"},
        {"leave it out]: ", "\n"},
        {"Send this ballot? [y/N]: ", "y\n"},
    };
    struct draft draft;
    assert_int_equal(vote_at_terminal(steps, COUNT_OF(steps), &draft), VOTE_ASK_SEND);
    assert_string_equal(draft.answers[0].why, "It is fast.");
    scope_clear(&scope);
}

/* Expects Ctrl-D at the prompt to end the questions, and a refused rationale to be saved anyway. */
static void a_refused_text_is_saved(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"leave it out]: ", "\n"},
        {"leave it out]: ", "yes\n"},
        {"editor]: ", "Half an hour of work.\n"},
        {"is missing", ""},
        {"editor]: ", "\004"},
    };
    struct draft draft;
    assert_int_equal(vote_at_terminal(steps, COUNT_OF(steps), &draft), VOTE_ASK_STOP);
    assert_string_equal(draft.answers[0].why, "Half an hour of work.");
    scope_clear(&scope);
}

/* Answers question b with this editor, and expects it to leave this rationale. */
static void edit_rationale(const char *editor, const char *expected)
{
    static const struct step steps[] = {
        {"leave it out]: ", "\n"},
        {"leave it out]: ", "yes\n"},
        {"has 20 to 60 bytes, with the section \"Risk:\"", ""},
        {"editor]: ", "e\n"},
        {"Send this ballot? [y/N]: ", "y\n"},
    };
    struct draft draft;
    assert_int_equal(unsetenv("VISUAL"), 0);
    assert_int_equal(setenv("EDITOR", editor, 1), 0);
    assert_int_equal(vote_at_terminal(steps, COUNT_OF(steps), &draft), VOTE_ASK_SEND);
    assert_string_equal(draft.answers[0].why, expected);
    scope_clear(&scope);
}

static void long_texts_are_written_in_the_editor(void **state)
{
    (void)state;
    edit_rationale("sed -i 's/^Risk:/Risk: none that we know of/'", "Risk: none that we know of");
}

/* Expects text with CR LF and a byte-order mark, as some editors save it, to be read like other
 * text. The hints at the end of the template must not become part of the rationale. */
static void an_editor_may_save_windows_text(void **state)
{
    (void)state;
    edit_rationale(
        "sed -i 's/^Risk:/Risk: none\\nthat we know of/; s/$/\\r/; 1s/^/\\xef\\xbb\\xbf/'",
        "Risk: none\nthat we know of");
}

/* Expects neither headings alone, a failed editor nor a text with a zero to answer the question. */
static void an_editor_that_saves_nothing_answers_nothing(void **state)
{
    (void)state;
    static const struct {
        const char *editor;
        const char *said;
    } cases[] = {{"true", "the text is empty"},
                 {"false", "failed (exit status 1)"},
                 {"sed -i 's/^Risk:/Risk: none that\\x00we know of/'", "byte 0x00"}};
    assert_int_equal(unsetenv("VISUAL"), 0);
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct step steps[] = {
            {"leave it out]: ", "\n"},
            {"leave it out]: ", "yes\n"},
            {"editor]: ", "e\n"},
            {cases[i].said, ""},
            {"editor]: ", "Risk: none that we know of\n"},
            {"Send this ballot? [y/N]: ", "y\n"},
        };
        struct draft draft;
        assert_int_equal(setenv("EDITOR", cases[i].editor, 1), 0);
        assert_int_equal(vote_at_terminal(steps, COUNT_OF(steps), &draft), VOTE_ASK_SEND);
        assert_string_equal(draft.answers[0].why, "Risk: none that we know of");
        scope_clear(&scope);
    }
}

/* Expects a hint on each short reason. The voter changes the first reason in the editor, and keeps
 * the second one. */
static void a_hint_leads_back_to_the_text(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"leave it out]: ", "yes\n"},         {"editor]: ", "Fast.\n"},
        {"your reason has only 1 word", ""},  {"change it in your editor? [y/N]: ", "y\n"},
        {"leave it out]: ", "no\n"},          {"editor]: ", "Risk: nobody needs it.\n"},
        {"your reason has only 3 words", ""}, {"change it in your editor? [y/N]: ", "\n"},
        {"Send this ballot? [y/N]: ", "y\n"},
    };
    struct cli cli = {.author = "bob"};
    struct reasons reasons = {.cli = &cli,
                              .poll = answer_own(&scope, json_loads(poll_text, 0, NULL)),
                              .asked = true,
                              .code = CONCLAVE_OK};
    struct draft draft;
    assert_int_equal(unsetenv("VISUAL"), 0);
    assert_int_equal(setenv("EDITOR", "sed -i 's/^Fast/It is as fast as light/'", 1), 0);
    assert_int_equal(vote_with_hints(steps, COUNT_OF(steps), &reasons, &draft), VOTE_ASK_SEND);
    assert_string_equal(draft.answers[0].why, "It is as fast as light.");
    assert_string_equal(draft.answers[1].why, "Risk: nobody needs it.");
    scope_clear(&scope);
}

static void the_policy_is_checked_first(void **state)
{
    (void)state;
    static const struct {
        const char *why;
        const char *problem;
    } cases[] = {
        {"Risk: none that we know of", ""},
        {"", "a rationale is required here"},
        {"Risk: none", "the text is too short: it has 10 bytes, and at least 20 are required"},
        {"There is nothing that can go wrong", "the section \"Risk:\" is missing"},
        {"Risk: there is nothing that can go wrong here, nor was there ever",
         "the text is too long: it has 65 bytes, and at most 60 are allowed"},
        {"Risk: none that we know of \xe9", "the text is not valid UTF-8"},
    };
    json_t *poll = json_loads(poll_text, 0, NULL);
    const json_t *question = json_array_get(json_object_get(poll, "questions"), 1);
    const struct rationale rationale = rationale_of(answer_borrow(&scope, question), true, false);
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        assert_string_equal(rationale_problem(&rationale, cases[i].why), cases[i].problem);
    }
    assert_string_equal(rationale_describe(&rationale),
                        "20 to 60 bytes, with the section \"Risk:\"");
    const struct rationale unbounded = {.max = LIMIT_RATIONALE_BYTES,
                                        .sections = rationale.sections};
    assert_string_equal(rationale_describe(&unbounded), "the section \"Risk:\"");
    scope_clear(&scope);
    json_decref(poll);
}

/* Expects the printed path to be a file with the ballot, readable only by its owner, that `vote
 * --file` accepts. */
static void a_ballot_that_is_not_cast_is_kept(void **state)
{
    (void)state;
    char home[] = "/tmp/test_cli_vote_XXXXXX";
    char *said = NULL;
    size_t said_size;
    struct cli cli = {.output = {.file = stdout, .error = open_memstream(&said, &said_size)}};
    struct draft draft;
    struct draft again;
    assert_non_null(mkdtemp(home));
    assert_int_equal(setenv("XDG_DATA_HOME", home, 1), 0);
    draft_init(&draft, &scope, "p");
    draft_init(&again, &scope, "p");
    assert_true(draft_add_answer(&draft, "a=7") && draft_add_answer(&draft, "b=no"));
    ballot_keep(&cli, &draft);
    assert_int_equal(fflush(cli.output.error), 0);
    assert_int_equal(said_size, 0); /* without a rationale, no file is written */
    assert_true(draft_add_why(&draft, "b=One.\n\n\"Two\", caf\xc3\xa9.") &&
                draft_add_veto(&draft, "b"));
    ballot_keep(&cli, &draft);
    assert_int_equal(fflush(cli.output.error), 0);

    char path[512];
    struct stat file;
    assert_int_equal(sscanf(said, "conclave: your ballot was saved to %511s", path), 1);
    assert_int_equal(stat(path, &file), 0);
    assert_int_equal(file.st_mode & 0777, 0600);
    json_t *ballot = json_load_file(path, 0, NULL);
    assert_true(draft_read_json(&again, ballot));
    assert_int_equal(again.answer_count, 2);
    assert_string_equal(again.answers[0].choice, "7");
    assert_string_equal(again.answers[1].choice, "no");
    assert_string_equal(again.answers[1].why, "One.\n\n\"Two\", caf\xc3\xa9.");
    assert_true(again.answers[1].veto);
    json_decref(ballot);
    scope_clear(&scope);
    (void)fclose(cli.output.error);
    free(said);
    assert_int_equal(unlink(path), 0);
    static const char *const directories[] = {"/conclave/ballots", "/conclave", ""};
    for (size_t i = 0; i < COUNT_OF(directories); i++) {
        snprintf(path, sizeof path, "%s%s", home, directories[i]);
        assert_int_equal(rmdir(path), 0);
    }
}

/* Expects an existing file to be kept. The file names contain the time in milliseconds, and the
 * test creates the files of the next 100 ms. */
static void a_kept_ballot_replaces_no_other(void **state)
{
    (void)state;
    enum {
        TAKEN = 100
    };
    char home[SCRATCH_PATH_BYTES];
    char path[SCRATCH_PATH_BYTES + 64];
    struct cli cli = {.output = {.file = stdout, .error = stderr}};
    struct draft draft;
    scratch_make(home);
    assert_int_equal(setenv("XDG_DATA_HOME", home, 1), 0);
    draft_init(&draft, &scope, "p");
    assert_true(draft_add_answer(&draft, "b=no") && draft_add_why(&draft, "b=One."));
    ballot_keep(&cli, &draft); /* creates the directory */
    uint64_t now_ms = clock_wall_ms(&clock_system) + 1;
    for (unsigned i = 0; i < TAKEN; i++) {
        snprintf(path, sizeof path, "%s/conclave/ballots/p.%" PRIu64 ".json", home, now_ms + i);
        int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        assert_true(file >= 0);
        (void)close(file);
    }
    ballot_keep(&cli, &draft);
    scope_clear(&scope);
    for (unsigned i = 0; i < TAKEN; i++) {
        struct stat file;
        snprintf(path, sizeof path, "%s/conclave/ballots/p.%" PRIu64 ".json", home, now_ms + i);
        assert_int_equal(stat(path, &file), 0);
        assert_int_equal(file.st_size, 0);
    }
    scratch_remove(home);
}

/* Expects time to save the answers after a terminal window was closed. That ends the input and
 * sends SIGHUP, in either order, and the shell sends SIGHUP again. */
static void a_closed_window_leaves_time_to_save(void **state)
{
    (void)state;
    for (int signals = 0; signals < 2; signals++) {
        pid_t child = fork();
        assert_true(child >= 0);
        if (child == 0) {
            int master = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
            FILE *input =
                grantpt(master) == 0 && unlockpt(master) == 0 ? fopen(ptsname(master), "re") : NULL;
            const struct output output = {.file = stdout, .error = stderr, .width = 80};
            struct prompt prompt;
            prompt_open(&prompt, &output, input);
            (void)close(master);
            if (signals > 0) {
                (void)raise(SIGHUP);
            }
            bool answered = prompt_line(&prompt, "? ");
            int seen = prompt_close(&prompt);
            (void)raise(SIGHUP); /* while the answers are being saved */
            prompt_raise(!answered && seen == (signals > 0 ? SIGHUP : 0) ? SIGTERM : SIGKILL);
            _exit(1);
        }
        int status;
        assert_int_equal(waitpid(child, &status, 0), child);
        assert_true(WIFSIGNALED(status));
        assert_int_equal(WTERMSIG(status), SIGTERM);
    }
}

/* Expects Ctrl-C to keep the ballot while the cluster does not answer. */
static void a_ballot_that_is_being_sent_is_kept(void **state)
{
    (void)state;
    char home[] = "/tmp/test_cli_vote_XXXXXX";
    char said[512] = "";
    char path[256];
    int ends[2];
    struct cli cli = {.output = {.file = stdout, .error = stderr}};
    struct draft draft;
    assert_non_null(mkdtemp(home));
    assert_int_equal(setenv("XDG_DATA_HOME", home, 1), 0);
    draft_init(&draft, &scope, "p");
    assert_true(draft_add_answer(&draft, "b=no") && draft_add_why(&draft, "b=One."));
    ballot_keep_begin(&draft);
    ballot_keep_end(&cli, &draft, true);
    snprintf(path, sizeof path, "%s/conclave/ballots", home);
    assert_int_equal(rmdir(path), 0); /* a ballot that was cast leaves no file */

    assert_int_equal(pipe(ends), 0);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        (void)dup2(ends[1], STDERR_FILENO);
        /* a shell may have set it to be ignored, for a background job */
        (void)signal(SIGINT, SIG_DFL);
        (void)signal(SIGHUP, SIG_IGN); /* ignored, as under nohup */
        ballot_keep_begin(&draft);
        (void)raise(SIGHUP);
        (void)raise(SIGINT);
        _exit(1);
    }
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFSIGNALED(status));
    assert_int_equal(WTERMSIG(status), SIGINT);
    assert_true(read(ends[0], said, sizeof said - 1) > 0);
    assert_int_equal(sscanf(said, "\nconclave: your ballot was saved to %255s", path), 1);
    json_t *ballot = json_load_file(path, 0, NULL);
    const json_t *answer = json_array_get(json_object_get(ballot, "answers"), 0);
    assert_string_equal(json_string_value(json_object_get(answer, "why")), "One.");
    json_decref(ballot);
    scope_clear(&scope);
    (void)close(ends[0]);
    (void)close(ends[1]);
    assert_int_equal(unlink(path), 0);
    static const char *const directories[] = {"/conclave/ballots", "/conclave", ""};
    for (size_t i = 0; i < COUNT_OF(directories); i++) {
        snprintf(path, sizeof path, "%s%s", home, directories[i]);
        assert_int_equal(rmdir(path), 0);
    }
}

static int start(void **state)
{
    (void)state;
    (void)text_start();
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pasted_text_is_one_text),
        cmocka_unit_test(pending_input_answers_nothing),
        cmocka_unit_test(a_long_line_is_whole),
        cmocka_unit_test(a_line_can_be_edited),
        cmocka_unit_test(a_question_is_shown_again),
        cmocka_unit_test(a_refused_text_is_saved),
        cmocka_unit_test(long_texts_are_written_in_the_editor),
        cmocka_unit_test(an_editor_may_save_windows_text),
        cmocka_unit_test(an_editor_that_saves_nothing_answers_nothing),
        cmocka_unit_test(a_hint_leads_back_to_the_text),
        cmocka_unit_test(the_policy_is_checked_first),
        cmocka_unit_test(a_ballot_that_is_not_cast_is_kept),
        cmocka_unit_test(a_kept_ballot_replaces_no_other),
        cmocka_unit_test(a_ballot_that_is_being_sent_is_kept),
        cmocka_unit_test(a_closed_window_leaves_time_to_save),
    };
    return cmocka_run_group_tests(tests, start, NULL);
}
