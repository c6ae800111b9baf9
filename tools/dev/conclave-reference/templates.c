/* Prints the templates of constitutions for the web pages, which cannot read YAML: a JSON object
 * with the map of each template, as MessagePack in base64url. */
#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"
#include "shared/constitutions/rules_file.h"
#include "commands/constitution/template.h"
#include "reference.h"

static void print_template(FILE *file, const struct template_file *template)
{
    struct scope scope = {0};
    struct rules_file draft;
    struct problems problems = {.file = template->name};
    rules_file_init(&draft, template->name);
    buffer_append(&draft.text, template->text, strlen(template->text));
    bool is_valid = rules_file_parse(&draft, &scope, &problems);
    char *packed = convert_base64(buffer_slice(&draft.packed));
    ASSERT(is_valid && packed != NULL);
    (void)fprintf(file, "  \"%s\": \"%s\"", template->name, packed);
    memory_free(packed);
    problems_close(&problems);
    scope_clear(&scope);
    rules_file_close(&draft);
}

void templates_print(FILE *file, const char *name)
{
    (void)name;
    for (const struct template_file *each = template_files; each->name != NULL; each++) {
        (void)fputs(each == template_files ? "{\n" : ",\n", file);
        print_template(file, each);
    }
    (void)fputs("\n}\n", file);
}
