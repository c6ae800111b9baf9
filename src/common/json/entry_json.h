/* Converts the nodes' answers to JSON, by the same rules for exports and the command line:
 *
 *   - integers: strings of decimal digits, because they may exceed the precise range of JSON
 * numbers;
 *   - booleans, null: booleans, null;
 *   - text: text; invalid UTF-8 becomes U+FFFD;
 *   - binary: lower-case hexadecimal; for the keys `command`, `bytes`, `body`, `notices` and
 *     `links` base64url without padding. */
#ifndef JSON_ENTRY_JSON_H
#define JSON_ENTRY_JSON_H

#include <jansson.h>

#include "common/codec/reader.h"

/* Returns true if binary values of this key are written in base64url. Add no key: a refused
 * command can have bytes under any key, and stored backups show them by this rule. */
bool entry_json_is_base64(struct slice key);

/* Returns a new reference, or NULL if there is no memory. */
json_t *entry_json_of(const msgpack_object *object);

/* Adds the decoded envelope to every command of an entry (log.read, as JSON): request, author,
 * nonce, not_after, kind and body. Leaves an invalid command unchanged. An internal command becomes
 * {notice: the bytes, type, fields}. */
void entry_json_expand(json_t *entry);

/* Rewrites the commands of an expanded entry as releases before state machine version 4 showed
 * them: with the bytes under `links` in hexadecimal. */
void entry_json_spell_as_before_4(json_t *entry);

/* Adds the decoded envelope of `bytes` to one command. */
void entry_json_expand_command(json_t *json, struct slice bytes);

#endif
