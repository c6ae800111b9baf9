/* See serve.h. */
#include "client/mcp/serve.h"

#include <poll.h>
#include <signal.h>
#include <string.h>

#include "common/base/memory.h"
#include "client/mcp/lines.h"

#define TICK_MS 200 /* how often the server looks for news while a call waits */

/* True after an allocation by jansson, the JSON library, has failed. The server and its tools do
 * not check each call that adds a field, so later messages may be incomplete. They are not sent. */
static bool lacks_memory;

static void *allocate(size_t size)
{
    void *data = memory_allocate(size);
    lacks_memory = lacks_memory || data == NULL;
    return data;
}

static void send_line(void *context, const char *line)
{
    FILE *out = context;
    lacks_memory = lacks_memory || line == NULL;
    if (!lacks_memory) {
        (void)fputs(line, out);
        (void)fputc('\n', out);
        (void)fflush(out); /* mcp_serve checks ferror */
    }
}

/* Returns whether the client has closed its end of `out`. */
static bool is_gone(FILE *out)
{
    struct pollfd client = {.fd = fileno(out)};
    return poll(&client, 1, 0) == 1 && (client.revents & (POLLERR | POLLHUP)) != 0;
}

/* Processes a line, after the cancellations that have arrived behind it. Returns false if the
 * client is gone. */
static bool receive(struct mcp_server *server, struct mcp_lines *lines, struct slice line,
                    FILE *out)
{
    struct slice later;
    while (mcp_lines_look(lines, &later)) {
        mcp_server_look(server, later);
    }
    if (is_gone(out)) {
        return false;
    }
    mcp_server_receive(server, line);
    return true;
}

bool mcp_serve(const struct mcp_service *service, int in, FILE *out)
{
    json_malloc_t old_allocate;
    json_free_t old_free;
    struct mcp_lines lines;
    struct slice line;
    bool continues;
    bool is_alone = false;
    json_get_alloc_funcs(&old_allocate, &old_free);
    json_set_alloc_funcs(allocate, memory_free);
    void (*old_handler)(int) = signal(SIGPIPE, SIG_IGN); /* so that fflush returns an error */
    struct mcp_server *server = mcp_server_new(service, &clock_system, send_line, out);
    lacks_memory = !mcp_lines_open(&lines, in) || server == NULL;
    while (!lacks_memory && !is_alone && ferror(out) == 0) {
        if (mcp_server_tick(server, false) && !mcp_lines_await(&lines, TICK_MS)) {
            continue;
        }
        if (!mcp_lines_next(&lines, &line, &continues)) {
            (void)mcp_server_tick(server, true);
            break;
        }
        if (continues) {
            mcp_server_receive_part(server, line);
        } else {
            is_alone = !receive(server, &lines, line, out);
        }
    }
    mcp_server_free(server);
    mcp_lines_close(&lines);
    (void)signal(SIGPIPE, old_handler);
    json_set_alloc_funcs(old_allocate, old_free);
    return !lacks_memory && !is_alone && ferror(out) == 0;
}
