/* See mcp_talk.h. */
#include "unit/support/mcp_talk.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "support/mcp_example.h"

static uint64_t now(void *context)
{
    const struct mcp_talk *talk = context;
    return talk->now_ms;
}

static void keep(void *context, const char *line)
{
    struct mcp_talk *talk = context;
    assert_int_equal(json_array_append_new(talk->sent, json_loads(line, 0, NULL)), 0);
}

int mcp_talk_open(void **state)
{
    struct mcp_talk *talk = calloc(1, sizeof *talk);
    assert_non_null(talk);
    talk->clock = (struct clock){.context = talk, .monotonic_ms = now, .wall_ms = now};
    talk->sent = json_array();
    talk->server = mcp_server_new(&mcp_example, &talk->clock, keep, talk);
    assert_non_null(talk->server);
    *state = talk;
    return 0;
}

int mcp_talk_close(void **state)
{
    struct mcp_talk *talk = *state;
    mcp_server_free(talk->server);
    json_decref(talk->sent);
    free(talk);
    return 0;
}

void mcp_say(struct mcp_talk *talk, const char *json)
{
    json_t *message = mcp_json(json);
    char *line = json_dumps(message, JSON_COMPACT | JSON_ENCODE_ANY);
    mcp_server_receive(talk->server, slice_of_text(line));
    free(line);
    json_decref(message);
}

json_t *mcp_next(struct mcp_talk *talk)
{
    json_t *message = json_incref(json_array_get(talk->sent, 0));
    assert_non_null(message);
    (void)json_array_remove(talk->sent, 0);
    return message;
}

void mcp_hear(struct mcp_talk *talk, const char *json)
{
    json_t *expected = mcp_json(json);
    json_t *message = mcp_next(talk);
    (void)json_object_del(json_object_get(message, "result"), "_meta");
    char *expected_text = json_dumps(expected, JSON_SORT_KEYS);
    char *text = json_dumps(message, JSON_SORT_KEYS);
    assert_string_equal(text, expected_text);
    free(text);
    free(expected_text);
    json_decref(message);
    json_decref(expected);
}

void mcp_hear_error(struct mcp_talk *talk, const char *id, int code)
{
    json_t *message = mcp_next(talk);
    json_t *expected = id == NULL ? NULL : mcp_json(id);
    const json_t *error = json_object_get(message, "error");
    assert_int_equal(json_integer_value(json_object_get(error, "code")), code);
    assert_true(json_string_length(json_object_get(error, "message")) > 0);
    assert_true(id == NULL ? json_object_get(message, "id") == NULL
                           : json_equal(json_object_get(message, "id"), expected) == 1);
    json_decref(expected);
    json_decref(message);
}

void mcp_silence(struct mcp_talk *talk)
{
    assert_int_equal(json_array_size(talk->sent), 0);
}
