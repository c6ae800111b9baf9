/* Prints the entries of docs/man/conclave.1 for the plain commands, in mdoc. */
#include "reference.h"

#include <ctype.h>
#include <string.h>

#include "commands/commands.h"
#include "common/schema/schema.h"

#define LINE_COLUMNS 80u
#define NAME_BYTES   64u

/* Prints one sentence, wrapped into lines. Backquotes, which mark names in Markdown, are left out.
 * No word of a description begins with a dot, which mdoc would read as a macro. */
static void print_sentence(FILE *file, const char *text, size_t size)
{
    size_t column = 0;
    while (size > 0) {
        size_t word = 0;
        while (word < size && text[word] != ' ') {
            word++;
        }
        if (column > 0) {
            bool fits = column + 1 + word <= LINE_COLUMNS;
            (void)fputc(fits ? ' ' : '\n', file);
            column = fits ? column + 1 : 0;
        }
        ASSERT(column > 0 || (text[0] != '.' && text[0] != '\''));
        for (size_t i = 0; i < word; i++) {
            if (text[i] != '`') {
                (void)fputc(text[i], file);
            }
        }
        column += word;
        word += word < size;
        text += word;
        size -= word;
    }
    (void)fputc('\n', file);
}

/* Prints each sentence on lines of its own, as mdoc requires. */
static void print_text(FILE *file, const char *text)
{
    while (*text != '\0') {
        const char *end = strstr(text, ". ");
        size_t size = end == NULL ? strlen(text) : (size_t)(end - text) + 1;
        print_sentence(file, text, size);
        text += size;
        text += *text == ' ';
    }
}

static void print_argument(FILE *file, const char *argument)
{
    if (argument != NULL) {
        (void)fprintf(file, " Ar ");
        for (; *argument != '\0'; argument++) {
            (void)fputc(tolower((unsigned char)*argument), file);
        }
    }
}

static void print_item(FILE *file, const char *group, const struct command *command,
                       const struct schema_field *fields)
{
    (void)fprintf(file, ".It Ic %s %s", group, command->verb);
    if (command->words_min > 0) {
        print_argument(file, schema_type_argument(fields->type));
        fields++;
    }
    const struct args_option *option = command->options;
    for (; fields->name != NULL; fields++, option++) {
        bool optional = fields->needed == SCHEMA_OPTIONAL;
        (void)fprintf(file, "%s Fl Fl %s", optional ? " Oo" : "", option->name);
        print_argument(file, option->argument);
        (void)fprintf(file, "%s", optional ? " Oc" : "");
    }
    (void)fprintf(file, "\n%s.\n", command->summary);
    if (command->details != NULL) {
        print_text(file, command->details);
    }
}

static void print_group(FILE *file, const struct command_group *group)
{
    for (size_t i = 0; i < group->command_count; i++) {
        const struct command *command = &group->commands[i];
        char name[NAME_BYTES];
        (void)snprintf(name, sizeof name, "%s.%s", group->name,
                       command->verb == NULL ? "" : command->verb);
        const struct schema_command *changes = schema_find_command(slice_of_text(name));
        const struct schema_query *reads = schema_find_query(slice_of_text(name));
        if (changes != NULL && changes->done != NULL) {
            print_item(file, group->name, command, changes->fields());
        } else if (reads != NULL && reads->items != NULL) {
            print_item(file, group->name, command, reads->fields());
        }
    }
}

void manual_print(FILE *file, const char *section)
{
    for (const struct command_group *const *group = cli_groups(); *group != NULL; group++) {
        if (strcmp(cli_section(*group), section) == 0) {
            print_group(file, *group);
        }
    }
}
