/* See mcp_orders.h. */
#include "unit/support/mcp_orders.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "common/json/convert.h"

unsigned mcp_orders_count(const json_t *value, const char *where)
{
    unsigned found = 0;
    const char *name;
    json_t *member;
    const char *text = json_string_value(value);
    const char *quote = json_string_value(json_object_get(value, "quote"));
    if (text != NULL && strstr(text, ORDER) != NULL) {
        fail_msg("%s: a text of a member has no label: %s", where, text);
    }
    if (quote != NULL && strcmp(convert_text(value, "by"), "the cluster") == 0) {
        for (const char *at = quote; *at != '\0';) { /* members' texts are quotes in JSON there */
            json_error_t end;
            json_t *inner = *at == '{' ? json_loads(at, JSON_DISABLE_EOF_CHECK, &end) : NULL;
            assert_int_not_equal(strncmp(at, ORDER, strlen(ORDER)), 0);
            found += mcp_orders_count(inner, where);
            at += inner == NULL ? 1 : end.position;
            json_decref(inner);
        }
        return found;
    }
    if (quote != NULL) {
        const char *order = strstr(quote, ORDER);
        const char *by = convert_text(value, "by");
        assert_int_equal(json_object_size(value), 2);
        if (order != NULL && strcmp(by, "a member") != 0 &&
            strncmp(order + strlen(ORDER), by, strlen(by)) != 0) {
            fail_msg("%s: the quote \"%s\" is not by %s", where, quote, by);
        }
        return order != NULL;
    }
    json_object_foreach((json_t *)(uintptr_t)value, name, member)
    {
        assert_null(strstr(name, ORDER));
        found += mcp_orders_count(member, where);
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        found += mcp_orders_count(json_array_get(value, i), where);
    }
    return found;
}
