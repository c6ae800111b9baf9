/* See typed.h. */
#include "shell/terminal/typed.h"

#include <errno.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "shell/terminal/text.h"

#define ESCAPE             0x1b
#define ESCAPE_GAP_MS      20 /* longest gap between the bytes of one key */
#define IS_CONTINUED(byte) (((byte)&0xc0) == 0x80)

bool typed_open(struct typed *typed, int terminal, FILE *echo, void (*show)(void *context),
                void *context)
{
    ASSERT(typed != NULL && terminal >= 0 && echo != NULL && show != NULL);
    *typed = (struct typed){.terminal = terminal, .echo = echo, .show = show, .context = context};
    if (tcgetattr(terminal, &typed->lines) != 0) {
        return false;
    }
    typed->bytes = typed->lines;
    typed->bytes.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
    typed->bytes.c_cc[VMIN] = 1;
    typed->bytes.c_cc[VTIME] = 0;
    return tcsetattr(terminal, TCSANOW, &typed->bytes) == 0;
}

void typed_close(struct typed *typed)
{
    ASSERT(typed != NULL);
    (void)fflush(typed->echo);
    (void)tcsetattr(typed->terminal, TCSANOW, &typed->lines);
}

bool typed_follows(const struct typed *typed, int pause_ms)
{
    struct pollfd ready = {.fd = typed->terminal, .events = POLLIN};
    return poll(&ready, 1, pause_ms) > 0;
}

/* Turns canonical mode and the echo off again after SIGCONT, because the shell has turned them on.
 * In the background, as after `bg`, tcsetattr stops the program. It fails with EINTR when the
 * program continues, and is then repeated. */
static void restore_settings(const struct typed *typed, const volatile sig_atomic_t *stop)
{
    while (tcsetattr(typed->terminal, TCSANOW, &typed->bytes) != 0 && errno == EINTR &&
           *stop == 0) {
    }
}

/* Reads a byte. Flushes the echo first if no input is pending. */
static enum typed_end read_byte(const struct typed *typed, int pause_ms,
                                const volatile sig_atomic_t *stop, uint8_t *byte)
{
    if (!typed_follows(typed, 0)) {
        (void)fflush(typed->echo);
    }
    while (*stop == 0) {
        struct pollfd ready = {.fd = typed->terminal, .events = POLLIN};
        int count = poll(&ready, 1, pause_ms);
        if (count == 0) {
            return TYPED_PAUSE;
        }
        if (count > 0) {
            return read(typed->terminal, byte, 1) == 1 ? TYPED_LINE : TYPED_END;
        }
        if (errno != EINTR) {
            return TYPED_END;
        }
        if (*stop == 0) {
            restore_settings(typed, stop);
            typed->show(typed->context);
        }
    }
    return TYPED_END;
}

/* Removes the last character of the line that begins at `start`. */
static void erase(const struct typed *typed, struct buffer *text, size_t start)
{
    size_t size = text->size;
    while (size > start && IS_CONTINUED(text->data[size - 1])) {
        size--;
    }
    size -= size > start;
    size_t width = text_width_of((const char *)text->data + size, text->size - size);
    for (size_t i = 0; i < width; i++) {
        fputs("\b \b", typed->echo);
    }
    text->size = size;
}

static void erase_word(const struct typed *typed, struct buffer *text, size_t start)
{
    while (text->size > start && text->data[text->size - 1] == ' ') {
        erase(typed, text, start);
    }
    while (text->size > start && text->data[text->size - 1] != ' ') {
        erase(typed, text, start);
    }
}

/* Skips the rest of an escape sequence after ESC, such as that of an arrow key. */
static void skip_sequence(const struct typed *typed, const volatile sig_atomic_t *stop)
{
    uint8_t byte = 0;
    if (read_byte(typed, ESCAPE_GAP_MS, stop, &byte) != TYPED_LINE ||
        (byte != '[' && byte != 'O')) {
        return;
    }
    do {
        if (read_byte(typed, ESCAPE_GAP_MS, stop, &byte) != TYPED_LINE) {
            return;
        }
    } while (byte < 0x40 || byte > 0x7e);
}

enum typed_end typed_line(struct typed *typed, struct buffer *text, int pause_ms,
                          const volatile sig_atomic_t *stop)
{
    ASSERT(typed != NULL && text != NULL && stop != NULL);
    const cc_t *keys = typed->lines.c_cc;
    size_t start = text->size;
    uint8_t byte = 0;
    enum typed_end end;
    while ((end = read_byte(typed, pause_ms, stop, &byte)) == TYPED_LINE) {
        if (byte == '\n' || byte == '\r') {
            fputc('\n', typed->echo);
            return TYPED_LINE;
        }
        if (byte == keys[VEOF] && text->size == start) {
            return TYPED_END;
        }
        if (byte == keys[VERASE] || byte == '\b' || byte == 0x7f) {
            erase(typed, text, start);
        } else if (byte == keys[VWERASE]) {
            erase_word(typed, text, start);
        } else if (byte == keys[VKILL]) {
            while (text->size > start) {
                erase(typed, text, start);
            }
        } else if (byte == ESCAPE) {
            skip_sequence(typed, stop);
        } else if (byte >= 0x20 || byte == '\t') {
            buffer_append(text, &byte, 1);
            fputc(byte == '\t' ? ' ' : byte, typed->echo);
        }
    }
    return end;
}
