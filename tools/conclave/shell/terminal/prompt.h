/* Asks questions at a terminal.
 *
 * A terminal keeps typed and pasted input until it is read. Input that is pending when a question
 * is printed was not meant as its answer. So it is discarded, and the user is told. A text may have
 * several lines: if more input is pending after the first line, as after a paste, the text ends
 * with a line that has only a dot.
 *
 * If the input is not a terminal, it is read line by line, and nothing is discarded. */
#ifndef CONCLAVE_PROMPT_H
#define CONCLAVE_PROMPT_H

#include <signal.h>
#include <stdio.h>

#include "common/base/buffer.h"
#include "shell/terminal/output.h"

#define PROMPT_SIGNALS 5u

enum prompt_result {
    PROMPT_ANSWERED,
    PROMPT_ENDED,    /* end of input, or a signal; the answer has the text before it */
    PROMPT_TOO_LARGE /* more than PROMPT_TEXT_BYTES, or out of memory; the answer is empty */
};

#define PROMPT_TEXT_BYTES (1024u * 1024u)

struct prompt {
    const struct output *output;
    FILE *input;
    int terminal; /* the descriptor of `input`; -1: not a terminal */
    const char *question;
    struct buffer text; /* the last answer, with its terminating zero */
    bool ended;         /* the input has ended */
    struct sigaction before[PROMPT_SIGNALS];
};

/* Initialises a prompt. Until prompt_close, SIGHUP, SIGINT, SIGQUIT and SIGTERM end the input at a
 * terminal instead of the program, so that the caller can save the answers. SIGCONT, for example
 * from `fg` after Ctrl-Z, shows the question again. */
void prompt_open(struct prompt *prompt, const struct output *output, FILE *input);

/* Closes the prompt. Returns the signal that ended the input, or 0; the caller passes it to
 * prompt_raise when the answers are saved. After a signal or the end of input, the signals that
 * prompt_open catches are ignored, because a closing terminal sends several of them while the
 * caller saves the answers. */
int prompt_close(struct prompt *prompt);

/* Ends the program by the signal that prompt_close has returned. */
void prompt_raise(int signal_number);

/* Returns the last answer, without white space at its end. */
const char *prompt_answer(const struct prompt *prompt);

/* Asks for one line. Returns false at the end of input and after a signal. */
bool prompt_line(struct prompt *prompt, const char *question) MUST_USE;

/* Asks for a text of any number of lines. */
enum prompt_result prompt_text(struct prompt *prompt, const char *question) MUST_USE;

/* Asks until the answer is yes, no, or empty, which means no. Returns false as prompt_line does. */
bool prompt_confirm(struct prompt *prompt, const char *question, bool *yes) MUST_USE;

/* Asks one such question on standard input, and returns whether the answer is yes. A signal ends
 * the program. */
bool prompt_agrees(const struct output *output, const char *question) MUST_USE;

#endif
