/* See prompt.h. */
#include "shell/terminal/prompt.h"

#include <errno.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "shell/terminal/typed.h"

/* The longest gap between two pieces of the same paste. */
#define PASTE_GAP_MS 100

static const int caught[PROMPT_SIGNALS] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGCONT};

static volatile sig_atomic_t signal_seen;

static void on_signal(int number)
{
    if (number != SIGCONT) { /* SIGCONT only interrupts the wait for input */
        signal_seen = number;
    }
}

void prompt_open(struct prompt *prompt, const struct output *output, FILE *input)
{
    ASSERT(prompt != NULL && output != NULL && input != NULL);
    int fd = fileno(input); /* -1 for a file in memory */
    *prompt = (struct prompt){.output = output, .input = input, .terminal = -1};
    buffer_init(&prompt->text, PROMPT_TEXT_BYTES);
    signal_seen = 0;
    if (fd < 0 || isatty(fd) != 1) {
        return;
    }
    prompt->terminal = fd;
    /* unbuffered, so that pending input stays in the terminal and can be discarded */
    (void)setvbuf(input, NULL, _IONBF, 0);
    /* no SA_RESTART, so that a signal interrupts read */
    const struct sigaction action = {.sa_handler = on_signal};
    for (size_t i = 0; i < PROMPT_SIGNALS; i++) {
        (void)sigaction(caught[i], &action, &prompt->before[i]);
    }
}

int prompt_close(struct prompt *prompt)
{
    ASSERT(prompt != NULL);
    buffer_close(&prompt->text);
    if (prompt->terminal < 0) {
        return 0;
    }
    const struct sigaction ignore = {.sa_handler = SIG_IGN};
    for (size_t i = 0; i < PROMPT_SIGNALS; i++) {
        bool is_over = prompt->ended || signal_seen != 0;
        (void)sigaction(caught[i], is_over ? &ignore : &prompt->before[i], NULL);
    }
    return (int)signal_seen;
}

void prompt_raise(int signal_number)
{
    const struct sigaction end = {.sa_handler = SIG_DFL};
    (void)sigaction(signal_number, &end, NULL);
    (void)raise(signal_number);
}

/* Discards the terminal's pending input, including an unfinished line, until none has arrived for
 * PASTE_GAP_MS. Returns whether there was any. */
static bool drop_pending(const struct typed *typed)
{
    char piece[4096];
    bool dropped = false;
    while (signal_seen == 0 && typed_follows(typed, PASTE_GAP_MS) &&
           read(typed->terminal, piece, sizeof piece) > 0) {
        dropped = true;
    }
    return dropped;
}

/* Tells the user how to end a text of several lines. */
static void explain_end(const struct prompt *prompt)
{
    output_print(prompt->output, OUTPUT_NOTICE,
                 "    several lines: continue, or end with a line that has only a dot (.)\n");
}

/* Shows the question and the text that was typed so far. */
static void show(void *context)
{
    const struct prompt *prompt = context;
    const struct buffer *text = &prompt->text;
    output_print(prompt->output, OUTPUT_ACCENT, "%s", prompt->question);
    if (text->size > 0 && memchr(text->data, '\n', text->size) != NULL) {
        explain_end(prompt);
    }
    for (size_t i = 0; i < text->size; i++) {
        fputc(text->data[i] == '\t' ? ' ' : text->data[i], prompt->output->file);
    }
    (void)fflush(prompt->output->file);
}

static bool open_typed(struct prompt *prompt, struct typed *typed)
{
    return prompt->terminal >= 0 &&
           typed_open(typed, prompt->terminal, prompt->output->file, show, prompt);
}

static void ask(struct prompt *prompt, const char *question, bool dropped)
{
    if (dropped) {
        output_print(prompt->output, OUTPUT_NOTICE,
                     "\n"
                     "    ignored input that was typed before this question\n");
    }
    buffer_clear(&prompt->text);
    prompt->question = question;
    show(prompt);
}

/* Returns the next byte of the input, or EOF. Shows the question again after SIGCONT. */
static int read_byte(struct prompt *prompt)
{
    int byte;
    while ((byte = fgetc(prompt->input)) == EOF && ferror(prompt->input) != 0 && errno == EINTR &&
           signal_seen == 0) {
        clearerr(prompt->input);
        show(prompt);
    }
    return byte;
}

/* Appends a line without its line feed to the text. Returns false after a signal, and at the end of
 * input if there was no text before it. */
static bool read_line(struct prompt *prompt)
{
    int byte = EOF;
    size_t start = prompt->text.size;
    while (signal_seen == 0 && (byte = read_byte(prompt)) != EOF && byte != '\n') {
        char character = (char)byte;
        buffer_append(&prompt->text, &character, 1);
    }
    return signal_seen == 0 && (byte != EOF || prompt->text.size > start);
}

/* Removes white space at the end, and terminates the text with a zero byte. Replaces other zero
 * bytes by spaces. */
static bool finish(struct prompt *prompt)
{
    struct buffer *text = &prompt->text;
    for (size_t i = 0; i < text->size; i++) {
        text->data[i] = text->data[i] == '\0' ? ' ' : text->data[i];
    }
    while (text->size > 0 && strchr(" \t\r\n", text->data[text->size - 1]) != NULL) {
        text->size--;
    }
    buffer_append(text, "", 1);
    return text->status == CONCLAVE_OK;
}

const char *prompt_answer(const struct prompt *prompt)
{
    ASSERT(prompt != NULL);
    return prompt->text.size == 0 ? "" : (const char *)prompt->text.data;
}

bool prompt_line(struct prompt *prompt, const char *question)
{
    ASSERT(prompt != NULL && question != NULL);
    struct typed typed;
    bool dropped = false;
    if (open_typed(prompt, &typed)) {
        dropped = drop_pending(&typed);
        typed_close(&typed);
    }
    ask(prompt, question, dropped);
    if (read_line(prompt) && finish(prompt)) {
        return true;
    }
    buffer_clear(&prompt->text);
    prompt->ended = true;
    return false;
}

bool prompt_confirm(struct prompt *prompt, const char *question, bool *yes)
{
    ASSERT(yes != NULL);
    static const char *const words[] = {"", "n", "no", "y", "yes"};
    while (prompt_line(prompt, question)) {
        for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
            if (strcasecmp(prompt_answer(prompt), words[i]) == 0) {
                *yes = i >= 3;
                return true;
            }
        }
        output_print(prompt->output, OUTPUT_NOTICE, "    please answer yes or no\n");
    }
    return false;
}

/* Reads a line, or several if more input follows at once, as after a paste. A text of several lines
 * ends when the user types a line with only a dot; such a line in a paste is part of the text.
 * Returns false at the end of input before any line, and after a signal. */
static bool read_text(const struct prompt *prompt, struct typed *typed, struct buffer *text)
{
    bool several = false;
    bool explained = false;
    for (bool pasting = false;;) {
        size_t start = text->size;
        enum typed_end end = typed_line(typed, text, pasting ? PASTE_GAP_MS : -1, &signal_seen);
        if (end == TYPED_END) {
            return several && signal_seen == 0;
        }
        if (several && !pasting && text->size == start + 1 && text->data[start] == '.') {
            text->size = start;
            return true;
        }
        if (end == TYPED_LINE || text->size > start) {
            buffer_append(text, "\n", 1);
        }
        if (end == TYPED_PAUSE && text->size > start) {
            fputc('\n', prompt->output->file); /* the last pasted line had no line feed */
        }
        pasting = end == TYPED_LINE && typed_follows(typed, PASTE_GAP_MS);
        if (!several && !pasting) {
            return true;
        }
        several = true;
        if (!pasting && !explained) {
            explain_end(prompt);
            explained = true;
        }
    }
}

enum prompt_result prompt_text(struct prompt *prompt, const char *question)
{
    ASSERT(prompt != NULL && question != NULL);
    struct typed typed;
    bool whole;
    /* Turn canonical mode off before showing the question, because an answer may follow at once,
     * and canonical mode truncates long lines. */
    bool typing = open_typed(prompt, &typed);
    ask(prompt, question, typing && drop_pending(&typed));
    if (typing) {
        whole = read_text(prompt, &typed, &prompt->text);
        typed_close(&typed);
    } else {
        whole = read_line(prompt);
    }
    prompt->ended = !whole;
    if (!finish(prompt)) {
        buffer_clear(&prompt->text);
        return PROMPT_TOO_LARGE;
    }
    return whole ? PROMPT_ANSWERED : PROMPT_ENDED;
}

bool prompt_agrees(const struct output *output, const char *question)
{
    struct prompt prompt;
    bool yes = false;
    prompt_open(&prompt, output, stdin);
    bool is_answered = prompt_confirm(&prompt, question, &yes);
    int signal_number = prompt_close(&prompt);
    if (signal_number != 0) {
        prompt_raise(signal_number);
    }
    return is_answered && yes;
}
