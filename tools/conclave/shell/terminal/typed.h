/* Reads lines of any length that are typed or pasted at a terminal.
 *
 * In canonical mode, a terminal keeps 4,095 bytes of each line and drops the rest (termios(3)). So
 * these functions turn canonical mode off, read single bytes and echo them. The keys that erase a
 * character (VERASE), a word (VWERASE) or the line (VKILL), and the key for the end of input
 * (VEOF), work as usual. Enter ends the line. Other control characters and escape sequences are
 * ignored.
 */
#ifndef CONCLAVE_TYPED_H
#define CONCLAVE_TYPED_H

#include <signal.h>
#include <stdio.h>
#include <termios.h>

#include "common/base/buffer.h"

struct typed {
    int terminal;
    FILE *echo;
    struct termios lines; /* the terminal's original settings */
    struct termios bytes;
    void (*show)(void *context);
    void *context;
};

enum typed_end {
    TYPED_LINE,  /* Enter */
    TYPED_PAUSE, /* no input within `pause_ms` */
    TYPED_END    /* the end of input, or a signal */
};

/* Turns canonical mode and the echo off. Returns false if the terminal's settings cannot be
 * changed. Until typed_close restores the settings, the caller must catch SIGCONT and every signal
 * that would end the program. After SIGCONT, for example from `fg` after Ctrl-Z, `show` is called
 * to print the question and the typed text again. */
bool typed_open(struct typed *typed, int terminal, FILE *echo, void (*show)(void *context),
                void *context) MUST_USE;
void typed_close(struct typed *typed);

/* Appends a line without its line feed to `text`. Waits up to `pause_ms` for each byte (-1: without
 * a limit). A signal handler sets `stop` to end the input. */
enum typed_end typed_line(struct typed *typed, struct buffer *text, int pause_ms,
                          const volatile sig_atomic_t *stop) MUST_USE;

/* Returns whether input arrives within `pause_ms`. */
bool typed_follows(const struct typed *typed, int pause_ms);

#endif
