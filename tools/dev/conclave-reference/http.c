/* Prints the table of routes in docs/reference/HTTP.md. */
#include <string.h>

#include "reference.h"
#include "server/api/routes.h"

void http_print(FILE *file, const char *table)
{
    struct route route;
    (void)table;
    (void)fprintf(file, "| path | parameters | method |\n| --- | --- | --- |\n");
    for (size_t i = 0; (route = routes_get(i)).path != NULL; i++) {
        const char *separator = "";
        (void)fprintf(file, "| `%s` | ", route.path[0] == '\0' ? "/" : route.path);
        for (const struct schema_field *field = route.query->fields(); field->name != NULL;
             field++) {
            char part[64];
            (void)snprintf(part, sizeof part, "{%s}", field->name);
            if (strstr(route.path, part) == NULL) {
                (void)fprintf(file, "%s`%s`%s", separator, field->name,
                              field->needed == SCHEMA_REQUIRED ? " (needed)" : "");
                separator = ", ";
            }
        }
        (void)fprintf(file, " | `%s` |\n", route.query->rule.name);
    }
    (void)fprintf(
        file,
        "| `reports` | `period`, `format`, `zone` | [a report](../guides/REPORTS.md) |\n"
        "| `insights` | `poll` | [how the votes of a poll came about](../guides/INSIGHT.md) |\n"
        "| `calendar` | `member`, `format` | meetings and deadlines as iCalendar or JSON "
        "|\n"
        "| `health` | | the state of all nodes, and warnings with the command that helps |\n"
        "| `events` | `after`, `types` | [a stream](#events) |\n");
}
