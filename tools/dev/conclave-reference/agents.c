/* Prints the tables of docs/guides/AGENTS.md: the tools and prompts of `conclave mcp`. */
#include <string.h>

#include "commands/mcp/office.h"
#include "reference.h"

static void print_tools(FILE *file, const struct agent_tool *tools, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        (void)fprintf(file, "|`%s`|%s|%s|\n", tools[i].name, tools[i].title,
                      tools[i].powers != NULL ? "`--office`"
                      : tools[i].signs        ? "yes"
                                              : "");
    }
}

void agents_print(FILE *file, const char *table)
{
    if (strcmp(table, "tools") == 0) {
        (void)fprintf(file, "|tool|purpose|signs|\n|-|-|-|\n");
        print_tools(file, agent_reading, agent_reading_count);
        print_tools(file, agent_voting, agent_voting_count);
        print_tools(file, agent_contributing, agent_contributing_count);
        print_tools(file, agent_governing, agent_governing_count);
        print_tools(file, office_tools, office_tools_count);
        return;
    }
    (void)fprintf(file, "|prompt|purpose|arguments|\n|-|-|-|\n");
    for (size_t i = 0; i < agent_prompts_count; i++) {
        const struct mcp_argument *argument = agent_prompts[i].arguments;
        (void)fprintf(file, "|`%s`|%s|", agent_prompts[i].name, agent_prompts[i].description);
        for (size_t j = 0; argument[j].name != NULL; j++) {
            (void)fprintf(file, "%s`%s%s`", j == 0 ? "" : ", ", argument[j].name,
                          argument[j].is_required ? "" : "?");
        }
        (void)fprintf(file, "|\n");
    }
}
