/* conclave-manual: copies the template of conclave(1) from standard input to standard output, and
 * replaces its line @COMMANDS@ by the table of commands, in mdoc. The build runs it
 * (tools/cmake/Manual.cmake). */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "commands/commands.h"

#define LINE_BYTES 1024u

/* Prints the first character of a UTF-8 text, so that roff shows it as it is typed. Returns the
 * rest of the text. */
static const char *print_character(const char *text)
{
    static const char special[] = "\\-'\"`~^";
    static const char *const escapes[] = {"e", "-", "(aq", "(dq", "(ga", "(ti", "(ha"};
    unsigned code = (unsigned char)*text++;
    ASSERT(code != 0);
    if (code >= 0x80) {
        code &= code >= 0xf0 ? 0x07 : code >= 0xe0 ? 0x0f : 0x1f;
        while ((*text & 0xc0) == 0x80) {
            code = code << 6 | ((unsigned)*text++ & 0x3f);
        }
        (void)printf("\\[u%04X]", code);
        return text;
    }
    const char *found = strchr(special, (int)code);
    (void)(found == NULL ? putchar((int)code) : printf("\\%s", escapes[found - special]));
    return text;
}

/* Prints the first `size` bytes of a text in a font: B is bold, I italic. Returns the rest. */
static const char *print_in_font(char font, const char *text, size_t size)
{
    (void)printf("\\f%c", font);
    for (const char *end = text + size; text < end;) {
        text = print_character(text);
    }
    (void)printf("\\fP");
    return text;
}

/* Returns the length of the option with which a text begins, such as --dry-run, or 0. */
static size_t option_size(const char *text)
{
    return strncmp(text, "--", 2) == 0 ? strspn(text, "-abcdefghijklmnopqrstuvwxyz0123456789") : 0;
}

/* Ends the line of a macro with arguments as the help writes them: "ID [--title TEXT]". Each word
 * begins with \&, or mdoc would read some as macros or punctuation. */
static void print_usage(const char *text)
{
    (void)printf("%s", text == NULL ? "" : " No \\&");
    while (text != NULL && *text != '\0') {
        if (option_size(text) > 0) {
            text = print_in_font('B', text, option_size(text));
        } else if (isupper((unsigned char)*text)) {
            text = print_in_font('I', text, strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"));
        } else if (*text == ' ') {
            (void)printf(" \\&");
            text++;
        } else {
            text = print_character(text);
        }
    }
    (void)printf("\n");
}

/* Prints paragraphs, with options and `quoted names` in bold, and then `end`. Each sentence gets a
 * line, as mdoc requires. A line begins with \&, or a dot would make it a macro. */
static void print_text(const char *text, const char *end)
{
    (void)printf("\\&");
    while (*text != '\0') {
        if (option_size(text) > 0) {
            text = print_in_font('B', text, option_size(text));
        } else if (*text == '`' && strchr(text + 1, '`') != NULL) {
            text = print_in_font('B', text + 1, strcspn(text + 1, "`")) + 1;
        } else if (strncmp(text, ". ", 2) == 0) {
            (void)printf(".\n\\&");
            text += 2;
        } else if (*text == '\n') {
            (void)printf("\n.Pp\n\\&");
            text += strspn(text, "\n");
        } else {
            text = print_character(text);
        }
    }
    (void)printf("%s\n", end);
}

static void print_options(const struct args_option *option)
{
    (void)printf(".Bl -tag -width Ds\n");
    for (; option->name != NULL; option++) {
        (void)printf(".It ");
        if (option->letter != 0) {
            (void)printf("Fl %c , ", option->letter);
        }
        (void)printf("Fl Fl %s", option->name);
        print_usage(option->argument);
        print_text(option->help, ".");
    }
    (void)printf(".El\n");
}

static void print_examples(const char *text)
{
    (void)printf(".Bd -literal\n");
    for (bool begins_line = true; *text != '\0'; text = print_character(text)) {
        (void)printf("%s", begins_line ? "\\&" : "");
        begins_line = *text == '\n';
    }
    (void)printf(".Ed\n");
}

static void print_command(const char *group, const struct command *command)
{
    (void)printf(".It Ic %s%s%s", group, command->verb == NULL ? "" : " ",
                 command->verb == NULL ? "" : command->verb);
    print_usage(command->usage);
    print_text(command->summary, ".");
    if (command->details != NULL) {
        print_text(command->details, "");
    }
    if (command->manual != NULL) {
        print_text(command->manual, "");
    }
    if (command->options != NULL) {
        print_options(command->options);
    }
    print_examples(command->examples);
}

/* Prints a subsection for each section of the help. */
static void print_commands(void)
{
    for (const struct command_group *const *group = cli_groups(); *group != NULL;) {
        const char *section = cli_section(*group);
        (void)printf(".Ss %c%s\n.Bl -tag -width Ds\n", toupper((unsigned char)*section),
                     section + 1);
        for (; *group != NULL && strcmp(cli_section(*group), section) == 0; group++) {
            for (size_t i = 0; i < (*group)->command_count; i++) {
                print_command((*group)->name, &(*group)->commands[i]);
            }
        }
        (void)printf(".El\n");
    }
}

int main(void)
{
    char line[LINE_BYTES];
    while (fgets(line, sizeof line, stdin) != NULL) {
        if (strcmp(line, "@COMMANDS@\n") == 0) {
            print_commands();
        } else {
            (void)fputs(line, stdout);
        }
    }
    return ferror(stdin) || fflush(stdout) != 0 || ferror(stdout) ? 1 : 0;
}
