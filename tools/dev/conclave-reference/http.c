/* Prints the tables of routes in docs/reference/HTTP.md. */
#include "reference.h"
#include "server/api/openapi.h"
#include "server/api/routes.h"

static void print_queries(FILE *file)
{
    struct route route;
    (void)fprintf(file, "|path|method|\n|-|-|\n");
    for (size_t cursor = 0; routes_next(&cursor, &route);) {
        const char *method = route.query->rule.name;
        (void)fprintf(file, "|`%s`|[`%s`](PROTOCOL.md#", route.path[0] == '\0' ? "/" : route.path,
                      method);
        for (; *method != '\0'; method++) { /* the anchor of a heading has no dots */
            if (*method != '.') {
                (void)fputc(*method, file);
            }
        }
        (void)fprintf(file, ")|\n");
    }
}

static void print_own_routes(FILE *file)
{
    (void)fprintf(file, "|path|parameters|purpose|\n|-|-|-|\n");
    for (const struct openapi_route *route = openapi_own_routes; route->path != NULL; route++) {
        (void)fprintf(file, "|`%s`|", route->path);
        for (const struct openapi_parameter *each = route->parameters; each->name != NULL; each++) {
            (void)fprintf(file, "%s`%s%s`", each == route->parameters ? "" : ", ", each->name,
                          each->required ? "" : "?");
        }
        (void)fprintf(file, "|%s|\n", route->summary);
    }
}

void http_print(FILE *file, const char *table)
{
    (void)table;
    print_queries(file);
    (void)fputc('\n', file);
    print_own_routes(file);
}
