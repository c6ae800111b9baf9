/* Shows `conclave top` on the full screen, with ncurses.
 *
 * The page is first printed to memory at the screen's width. Its lines have UTF-8 text and the
 * colour codes of output.c, which are converted to attributes of ncurses. The failure modes are: a
 * terminal that ncurses does not know (exit status 2), and a cluster that does not answer (shown on
 * the screen, and asked again). */
#include <curses.h>
#include <stdlib.h>
#include <string.h>

#include "client/library/connection.h"
#include "commands/cluster/top.h"
#include "shell/terminal/text.h"
#include "shared/session/session.h"

#define HELLO_MS     500u
#define KEYS_WAIT_MS 50

/* Defines the colour pairs of ncurses by the colours' numbers in escape codes. */
static void start_colors(void)
{
    if (start_color() != OK || use_default_colors() != OK) {
        return;
    }
    for (short color = COLOR_RED; color <= COLOR_CYAN; color++) {
        (void)init_pair(color, color, -1);
    }
}

/* Applies the escape code "\033[...m" at the start of `text`. Returns its size. */
static size_t apply_escape_code(const char *text)
{
    char *end;
    long code = strtol(text + 2, &end, 10);
    if (code == 0) {
        (void)attrset(A_NORMAL);
    } else if (code == 1) {
        (void)attron(A_BOLD);
    } else if (code == 2) {
        (void)attron(A_DIM);
    } else if (code >= 31 && code <= 36 && has_colors()) {
        (void)attron(COLOR_PAIR(code - 30));
    }
    return (size_t)(end - text) + 1;
}

/* Prints one line, truncated to the screen. Returns the start of the next line. */
static const char *put_line(const char *line, int row, size_t columns)
{
    (void)move(row, 0);
    while (*line != '\0' && *line != '\n') {
        if (line[0] == '\033' && line[1] == '[') {
            line += apply_escape_code(line);
            continue;
        }
        size_t size = strcspn(line, "\033\n");
        char *piece = strndup(line, size);
        if (piece == NULL) {
            return line + strcspn(line, "\n");
        }
        size_t fitting = text_fitting(piece, columns);
        piece[fitting] = '\0';
        (void)addstr(piece);
        columns -= text_width(piece);
        free(piece);
        line += size;
    }
    return *line == '\n' ? line + 1 : line;
}

static void draw(const struct output *output, const struct top *top)
{
    char *text = NULL;
    size_t size = 0;
    struct output page = *output;
    page.file = open_memstream(&text, &size);
    if (page.file == NULL) {
        return;
    }
    page.width = (size_t)COLS;
    page.color = output->color;
    struct scope scope = {.parent = top->scope.parent};
    if (top->news.text[0] != '\0') {
        output_words(&page, 0, top->news.text);
    }
    top_print(&page, &scope, top, cluster_view_log_time(&top->view));
    scope_clear(&scope);
    if (fclose(page.file) == 0) {
        (void)erase();
        (void)attrset(A_NORMAL);
        const char *line = text;
        for (int row = 0; row < LINES - 1 && *line != '\0'; row++) {
            line = put_line(line, row, (size_t)COLS);
        }
        (void)attrset(A_DIM);
        (void)mvaddnstr(LINES - 1, 0, "q ends", COLS - 1);
        (void)attrset(A_NORMAL);
        (void)refresh();
    }
    free(text);
}

/* Waits for a key until the next update. Returns false if the user wants to end. */
static bool wait_keys(const struct output *output, const struct top *top, uint64_t until_ms)
{
    do {
        int key = getch();
        if (key == 'q' || key == 'Q' || key == 3 /* Ctrl-C */) {
            return false;
        }
        if (key == KEY_RESIZE) {
            draw(output, top);
        }
    } while (client_now_ms() < until_ms);
    return true;
}

/* Returns false if another cluster answers, to which the command cannot move. */
static bool follow_restore(struct cli *cli, struct top *top)
{
    uint8_t id[CONCLAVE_CLUSTER_ID_BYTES];
    conclave_set_timeout(cli->client, HELLO_MS);
    bool is_there = conclave_cluster_id(cli->client, id) == CONCLAVE_OK &&
                    cli_ask(cli, "hello", .scope = &top->scope, .is_quiet = true).json != NULL;
    conclave_set_timeout(cli->client, cli->timeout_ms);
    enum restored_step step = is_there ? RESTORED_NO : restored_follow(cli, &top->news);
    if (step == RESTORED_MOVED) {
        cluster_view_close(&top->view);
        top->view = (struct cluster_view){.leader = SIZE_MAX};
    }
    return step != RESTORED_NO || client_stranger(cli->client) == NULL;
}

int top_screen(struct cli *cli, struct top *top, uint64_t interval_ms)
{
    SCREEN *screen = newterm(NULL, stdout, stdin);
    if (screen == NULL) {
        return cli_error(cli, CONCLAVE_USAGE,
                         "`conclave top --once` prints the page without a full screen",
                         "the terminal (TERM) is unknown, or cannot show a full screen");
    }
    start_colors();
    /* In raw mode Ctrl-C is a key, so that the terminal's settings are always restored. */
    (void)raw();
    (void)noecho();
    (void)curs_set(0);
    (void)keypad(stdscr, TRUE);
    timeout(KEYS_WAIT_MS);
    int status;
    bool more = true;
    do {
        uint64_t until_ms = client_now_ms() + interval_ms;
        status = top_look(cli, top);
        if (status == 0) {
            draw(&cli->output, top);
            more = wait_keys(&cli->output, top, until_ms);
        }
    } while (more && status == 0 && follow_restore(cli, top));
    (void)endwin();
    delscreen(screen);
    return more && status == 0 ? cli_failure(cli, NULL) : status;
}
