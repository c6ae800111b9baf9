/* What each item of the to-do list (the query `todo`) demands of its member, and the command and
 * the tools of `conclave mcp` that settle it. tests/mcp/test_todo.mjs tries every way. */
#ifndef CONCLAVE_TODO_WAY_H
#define CONCLAVE_TODO_WAY_H

#include "client/answer/answer.h"

#define TODO_ARGUMENTS_MAX 3u

enum todo_demand {
    TODO_NEWS,   /* nobody waits for the member */
    TODO_CHANCE, /* needs one look: the member may leave it, or cannot remove it alone */
    TODO_DUTY,   /* others wait; its call removes the item, or turns it into news */
    TODO_OWNER   /* no tool may settle it, so it waits for the agent's owner */
};

/* A call of a tool. Each argument is a name and a template (client/answer/answer.h), which
 * services/mcp/reading_todo.c fills in. */
struct todo_call {
    const char *tool; /* NULL: none */
    const char *arguments[TODO_ARGUMENTS_MAX][2];
};

struct todo_way {
    const char *pattern; /* matches "KIND/STATE/DETAIL" of the item, as in fnmatch */
    enum todo_demand demand;
    const char *command; /* a template, without "conclave"; NULL: the kind is unknown */
    struct todo_call read, settle;
    const char *also;        /* further tools that the member may need, separated by spaces */
    bool needs_constitution; /* the cluster or `conclave mcp` refuses `settle` without one */
    bool needs_office;       /* `settle` exists only with --office */
};

/* Returns the way for an item on the list of `member`. An unknown kind is news without calls. */
const struct todo_way *todo_way(struct answer item, const char *member);

/* Returns the names of all tools that an agent needs for the item, separated by spaces. */
const char *todo_way_tools(struct scope *scope, const struct todo_way *way);

#endif
