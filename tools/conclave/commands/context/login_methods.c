/* Talks to the user of `conclave login`: the ways to sign in, waiting, and the result. See
 * login.h. */
#include <poll.h>
#include <sodium.h>
#include <string.h>
#include <unistd.h>

#include "client/answer/builder.h"
#include "client/library/address.h"
#include "common/auth/derived_key.h"
#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/json/convert.h"
#include "shared/contexts/describe.h"
#include "commands/context/login.h"
#include "shell/frame/warnings.h"
#include "commands/people/enrol.h"
#include "shared/keys/key.h"
#include "shell/terminal/prompt.h"
#include "shell/terminal/shell_word.h"

#define PAIR_WAIT_MS   (10u * 60u * 1000u)
#define PAUSE_FIRST_MS 250u
#define PAUSE_MAX_MS   3000u

/* --- Questions --- */

bool login_can_ask(const struct cli *cli)
{
    return cli->output.terminal && isatty(STDIN_FILENO) == 1 && !cli->output.json;
}

/* Closes a prompt. Without an answer, ends the program by the signal, or returns the exit status.
 */
static int finish_prompt(struct cli *cli, struct prompt *prompt, bool is_answered)
{
    int signal_number = prompt_close(prompt);
    if (is_answered) {
        return 0;
    }
    output_print(&cli->output, OUTPUT_PLAIN, "\n");
    if (signal_number != 0) {
        (void)fflush(cli->output.file);
        prompt_raise(signal_number);
    }
    return cli_error(cli, CONCLAVE_IO, "", "no answer was given, so you are not signed in");
}

int login_confirm(struct cli *cli, const char *question, bool *yes)
{
    struct prompt prompt;
    prompt_open(&prompt, &cli->output, stdin);
    return finish_prompt(cli, &prompt, prompt_confirm(&prompt, question, yes));
}

static int ask_line(struct cli *cli, const char *question, const char **answer)
{
    struct prompt prompt;
    prompt_open(&prompt, &cli->output, stdin);
    bool is_answered = prompt_line(&prompt, question);
    const char *line = is_answered ? prompt_answer(&prompt) : "";
    *answer = scope_copy(&cli->settings, slice_of_text(line + strspn(line, " \t")));
    return finish_prompt(cli, &prompt, is_answered);
}

int login_read_secret(struct cli *cli, struct login *login, const char *text)
{
    struct joining *joining = &login->joining;
    login->way = LOGIN_SECRET;
    joining->is_code = strchr(text, '#') == NULL;
    const char *fault = joining->is_code ? letters_read_code(text, joining->link.secret)
                                         : link_read(&cli->scope, text, &joining->link);
    return fault == NULL
               ? 0
               : cli_usage(cli, "this is not %s: %s",
                           joining->is_code ? "a recovery code" : "a link to join", fault);
}

static int ask_way(struct cli *cli, struct login *login, bool is_public)
{
    const struct {
        enum login_way way;
        bool is_offered;
        const char *text;
    } all[] = {
        {LOGIN_SECRET, true, "Paste an invitation, a sign-in link or a recovery code"},
        {LOGIN_PAIR, client_endpoint_is_url(cli->endpoints[0]),
         "Show a code to a browser where I am signed in"},
        {LOGIN_REQUEST, true, "Make a key that an officer, or another of my devices, accepts"},
        {LOGIN_READ, is_public, "Only read, without a key"},
    };
    enum login_way offered[sizeof all / sizeof all[0]];
    size_t count = 0;
    output_print(&cli->output, OUTPUT_BOLD, "How do you want to sign in to %s?\n",
                 scope_safe(&cli->scope, login->context.assembly));
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i].is_offered) {
            offered[count++] = all[i].way;
            output_print(&cli->output, OUTPUT_PLAIN, "  %zu  %s\n", count, all[i].text);
        }
    }
    int status = 0;
    while (status == 0 && login->way == LOGIN_ANY) {
        const char *answer = "";
        status = ask_line(cli, scope_format(&cli->scope, "Choose 1 to %zu: ", count), &answer);
        if (strlen(answer) == 1 && answer[0] >= '1' && (size_t)(answer[0] - '1') < count) {
            login->way = offered[answer[0] - '1'];
        }
    }
    return status;
}

int login_choose_way(struct cli *cli, struct login *login)
{
    static const char ways[] =
        "give an invitation or a sign-in link instead of the address, or add "
        "one of --key FILE, --pair, --code and --member ID";
    bool is_public = answer_is(login->hello, "reads", "public");
    const char *secret = "";
    if (login->unused_key != NULL && !login_can_ask(cli) && (login->has_ended_key || !is_public)) {
        return cli_error(cli, login->has_ended_key ? CONCLAVE_KEY_REVOKED : CONCLAVE_PROOF_NEEDED,
                         ways, "%s", login->unused_key);
    }
    if (login->unused_key != NULL) {
        warnings_now(cli, "%s", scope_safe(&cli->scope, login->unused_key));
    }
    if (!login_can_ask(cli)) {
        login->way = LOGIN_READ;
        return is_public ? 0
                         : cli_error(cli, CONCLAVE_PROOF_NEEDED, ways,
                                     "only members may read %s, and you have no key",
                                     login->context.assembly);
    }
    TRY(ask_way(cli, login, is_public));
    if (login->way == LOGIN_REQUEST) {
        return ask_line(cli, "Your id in the assembly, such as ada: ", &login->member);
    }
    if (login->way == LOGIN_SECRET) {
        TRY(ask_line(cli, "Paste it: ", &secret));
        return login_read_secret(cli, login, secret);
    }
    return 0;
}

/* --- Waiting --- */

/* Asks about a key until the cluster knows it and it no longer waits, or the time is over. Sets
 * `whose` to the last answer. */
static int wait_for_key(struct cli *cli, const struct auth_key *key, uint64_t wait_ms,
                        struct answer *whose)
{
    uint64_t start_ms = monotonic_now_ms();
    uint64_t pause_ms = PAUSE_FIRST_MS;
    bool is_over = !output_flush(&cli->output);
    while (!is_over) {
        uint64_t passed_ms = monotonic_now_ms() - start_ms;
        uint64_t left_ms = wait_ms > passed_ms ? wait_ms - passed_ms : 0;
        (void)poll(NULL, 0, (int)(pause_ms < left_ms ? pause_ms : left_ms));
        pause_ms = pause_ms * 2 < PAUSE_MAX_MS ? pause_ms * 2 : PAUSE_MAX_MS;
        /* Each round has an empty scope, so that memory does not grow during a long wait. */
        struct scope kept = cli->scope;
        cli->scope = (struct scope){0};
        struct answer answer = enrol_whose(cli, key);
        is_over = cli->status != 0 || left_ms == 0 ||
                  (answer.json != NULL && !answer_is(answer, "state", "waiting"));
        scope_clear(&cli->scope);
        cli->scope = kept;
    }
    if (cli->status == 0) {
        *whose = enrol_whose(cli, key);
    }
    return cli->status;
}

static const char *base64(struct scope *scope, struct slice bytes)
{
    const char *text = scope_own(scope, convert_base64(bytes), memory_free);
    return text == NULL ? "" : text;
}

/* Returns the beginning of a key, as the page that adds a device shows it (lib/device.ts). */
static const char *letters_on_page(struct scope *scope, const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    const char *text = base64(scope, slice_of(key, AUTH_PUBLIC_KEY_BYTES));
    return text[0] == '\0' ? "" : scope_format(scope, "%.4s %.4s %.4s", text, text + 4, text + 8);
}

static void show_code(struct cli *cli, const struct joining *joining)
{
    struct scope *scope = &cli->scope;
    const char *link =
        scope_format(scope, "%s/keys/add#%s", contexts_without_passwords(scope, cli->endpoints[0]),
                     base64(scope, slice_of(joining->link.secret, LETTERS_SECRET_BYTES)));
    const char *letters = letters_on_page(scope, joining->key.public_key);
    if (cli->output.json) {
        output_json_line(&cli->output, "login_code",
                         json_pack("{s:s, s:s}", "link", link, "letters", letters));
        return;
    }
    output_print(&cli->output, OUTPUT_PLAIN,
                 "Open this link in a browser where you are signed in. Give it to nobody else.\n\n"
                 "  %s\n\n"
                 "The page must show the letters %s. Waiting...\n",
                 link, letters);
}

int login_pair(struct cli *cli, struct login *login)
{
    struct joining *joining = &login->joining;
    if (!client_endpoint_is_url(cli->endpoints[0])) {
        return cli_usage(cli, "--pair needs the address of the web pages, not that of a node");
    }
    randombytes_buf(joining->link.secret, LETTERS_SECRET_BYTES);
    auth_key_derive(&joining->key, "link", slice_of(joining->link.secret, LETTERS_SECRET_BYTES));
    show_code(cli, joining);
    struct answer whose = {&cli->scope, NULL};
    TRY(wait_for_key(cli, &joining->key, login->wait_ms != 0 ? login->wait_ms : PAIR_WAIT_MS,
                     &whose));
    if (whose.json == NULL) {
        return cli_error(cli, CONCLAVE_UNKNOWN_AUTHOR, "run the command again for a new code",
                         "no browser has added the code in time");
    }
    /* Anybody who has seen the code could have added it to their own account. */
    bool is_me = true;
    if (login->member == NULL && login_can_ask(cli)) {
        const char *question = answer_format(whose, "Sign in as {name} ({member})? \\[y/N\\]: ");
        TRY(login_confirm(cli, scope_safe(&cli->scope, question), &is_me));
    }
    login->way = LOGIN_SECRET;
    return is_me ? 0 : cli_error(cli, CONCLAVE_UNAUTHORISED, "", "you are not signed in");
}

/* --- The result --- */

static const char *state_of(const struct login *login)
{
    return login->way == LOGIN_READ                    ? "reading"
           : login->own.json == NULL                   ? "requested"
           : answer_is(login->own, "state", "waiting") ? "waiting"
                                                       : "signed_in";
}

/* Returns the link with which a browser adds the key of a request. */
static const char *request_link(struct scope *scope, const char *site, const char *request)
{
    struct builder link = builder_begin(scope);
    builder_format(&link, "%s/keys/add?request=", site);
    for (; *request != '\0'; request++) {
        bool is_special = *request == '%' || *request == '+';
        builder_format(&link, is_special ? "%%%02X" : "%c", *request);
    }
    return link.text;
}

static void print_request(struct cli *cli, const struct login *login, const char *request)
{
    struct scope *scope = &cli->scope;
    const struct output *output = &cli->output;
    const uint8_t *key = login->device.public_key;
    output_print(output, OUTPUT_PLAIN,
                 "\nIf you are new, an officer admits you (an AI agent as --kind model):\n"
                 "  conclave member admit %s --public-key %s --kind person\n"
                 "If another of your devices is signed in, run there:\n"
                 "  conclave key add %s\n",
                 shell_word(scope, login->member), key_public_text(scope, key),
                 shell_word(scope, request));
    if (client_endpoint_is_url(cli->endpoints[0])) {
        output_print(
            output, OUTPUT_PLAIN,
            "or open this in its browser, which must show the letters %s:\n  %s\n",
            letters_on_page(scope, key),
            request_link(scope, contexts_without_passwords(scope, cli->endpoints[0]), request));
    }
    output_print(output, OUTPUT_PLAIN,
                 "If you have lost all your keys, run here:\n"
                 "  conclave recovery request %s --context %s\n",
                 shell_word(scope, login->member), login->context.name);
}

static void print_text(struct cli *cli, const struct login *login, const char *request)
{
    struct scope *scope = &cli->scope;
    const struct output *output = &cli->output;
    const char *assembly = login->context.assembly;
    bool waits = answer_is(login->own, "state", "waiting");
    const char *line =
        login->way == LOGIN_READ ? scope_format(scope, "reading %s without a key", assembly)
        : request != NULL        ? scope_format(scope, "%s has not accepted your key yet", assembly)
        : waits ? answer_format(login->own, "{name} ({member}) waits for an officer of {assembly}")
                : answer_format(login->own, "signed in to {assembly} as {name} ({member})");
    output_print(output, OUTPUT_PLAIN, "%s\n", scope_safe(scope, line));
    describe_print(cli, &login->context, login->is_current);
    if (!waits && !answer_is(login->own, "status", "active")) {
        output_field(output, "status", answer_text(login->own, "status"));
    }
    const char *option =
        login->is_current ? "" : scope_format(scope, " --context %s", login->context.name);
    if (waits) {
        output_field(output, "check letters", letters_check(scope, login->device.public_key));
    } else if (request != NULL) {
        print_request(cli, login, request);
    } else if (login->way == LOGIN_READ) {
        output_print(
            output, OUTPUT_DIM,
            "\n`conclave poll list%s` shows the polls. To vote, log in with a link, or add "
            "--pair, --code or --member ID.\n",
            option);
    } else {
        output_print(output, OUTPUT_DIM, "\n`conclave todo%s` shows what waits for you.\n", option);
    }
}

static void print_json(struct cli *cli, const struct login *login, const char *request)
{
    json_t *object = describe_json(cli, &login->context, login->is_current);
    (void)json_object_set_new(object, "state", json_string(state_of(login)));
    if (login->way != LOGIN_READ) {
        const uint8_t *key = login->device.public_key;
        (void)json_object_update_new(
            object,
            json_pack("{s:s, s:s, s:s?}", "public_key", key_public_text(&cli->scope, key),
                      "check_letters", letters_check(&cli->scope, key), "request", request));
    }
    if (login->wait_ms != 0 || args_given(&cli->args, "pair")) {
        output_json_line(&cli->output, "login", object);
    } else {
        output_json(&cli->output, "login", object);
    }
}

static int print_state(struct cli *cli, const struct login *login)
{
    const char *text = NULL;
    if (login->way != LOGIN_READ && login->own.json == NULL) {
        struct key_request request;
        TRY(enrol_prove(cli, login->member, &login->device, &request));
        (void)snprintf(request.name, sizeof request.name, "%s",
                       login->joining.device == NULL ? "" : login->joining.device);
        text = key_request_text(&cli->scope, &request);
    }
    if (cli->output.json) {
        print_json(cli, login, text);
    } else if (!cli->output.quiet || text != NULL) {
        print_text(cli, login, text);
    }
    return 0;
}

int login_report(struct cli *cli, struct login *login)
{
    TRY(print_state(cli, login));
    if (login->wait_ms == 0 || login->way == LOGIN_READ ||
        answer_is(login->own, "state", "valid")) {
        return 0;
    }
    if (!cli->output.json && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_DIM, "\nWaiting...\n");
    }
    TRY(wait_for_key(cli, &login->device, login->wait_ms, &login->own));
    if (answer_is(login->own, "state", "valid")) {
        return print_state(cli, login);
    }
    return login->own.json == NULL || answer_is(login->own, "state", "waiting")
               ? cli_error(cli, CONCLAVE_UNKNOWN_AUTHOR,
                           "the context is stored, and works as soon as somebody accepts the key",
                           "nobody has accepted the key in time")
               : cli_error(cli, CONCLAVE_KEY_REVOKED, "talk to an officer",
                           "the key was refused, or has ended");
}
