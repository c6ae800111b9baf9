/* Parses a poll's questions from command-line options. */
#include "commands/voting/question.h"

#include <string.h>
#include <strings.h>

#include "common/codec/envelope.h"

static const char *const part_names[] = {"policy", "proposal", "supersedes", "title"};

static json_t *text_of(const char *text, size_t size)
{
    return json_stringn(text, size); /* NULL if the text is not UTF-8 */
}

/* Finds the part at the start of `text`, such as "policy=". Ignores letter case and spaces around
 * the name. Returns the part's name and sets `size` to the offset of its value. Returns NULL if
 * there is none. */
static const char *find_part(const char *text, size_t *size)
{
    const char *begin = text + strspn(text, " ");
    for (size_t i = 0; i < sizeof part_names / sizeof part_names[0]; i++) {
        size_t name_size = strlen(part_names[i]);
        if (strncasecmp(begin, part_names[i], name_size) == 0) {
            const char *end = begin + name_size + strspn(begin + name_size, " ");
            if (*end == '=') {
                *size = (size_t)(end + 1 - text);
                return part_names[i];
            }
        }
    }
    return NULL;
}

/* Returns whether a title contains another part, such as ",policy=ID", which must stand before the
 * title. */
static bool has_part(const char *title)
{
    size_t size;
    for (const char *comma = strchr(title, ','); comma != NULL; comma = strchr(comma + 1, ',')) {
        if (find_part(comma + 1, &size) != NULL) {
            return true;
        }
    }
    return false;
}

/* Parses one part NAME=VALUE. Returns its length, or 0 with `problem` set if it is invalid. */
static size_t parse_part(json_t *question, const char *text, const char **problem)
{
    size_t name_size;
    const char *name = find_part(text, &name_size);
    if (name == NULL) {
        *problem = text[strcspn(text, "=,")] == '='
                       ? "the parts are policy, proposal, supersedes and title"
                       : "after the id, write parts such as NAME=VALUE, separated by commas";
        return 0;
    }
    if (json_object_get(question, name) != NULL) {
        *problem = "a part is given twice";
        return 0;
    }
    const char *value = text + name_size;
    bool title = strcmp(name, "title") == 0;
    if (title && has_part(value)) {
        *problem = "write policy=, proposal= and supersedes= before title=, because the title "
                   "extends to the end of the text (to use such words in a title, use --file)";
        return 0;
    }
    size_t size = title ? strlen(value) : strcspn(value, ",");
    json_t *json = text_of(value, size);
    if (json == NULL || json_object_set_new(question, name, json) != 0) {
        *problem = "it is not valid UTF-8";
        return 0;
    }
    return name_size + size;
}

json_t *question_parse(const char *text, const char *policy, const char **problem)
{
    ASSERT(text != NULL && problem != NULL);
    size_t id_size = strcspn(text, ",");
    if (!envelope_id_valid(slice_of(text, id_size))) {
        *problem =
            "it must begin with the question's id (letters, digits and . _ - : +) and a comma, "
            "such as pizza,title=Pizza?";
        return NULL;
    }
    json_t *question = json_pack("{s:o}", "id", text_of(text, id_size));
    text += id_size;
    while (question != NULL && *text == ',') {
        text++;
        size_t size = parse_part(question, text, problem);
        if (size == 0) {
            json_decref(question);
            return NULL;
        }
        text += size;
    }
    if (question != NULL && policy != NULL && json_object_get(question, "policy") == NULL) {
        (void)json_object_set_new(question, "policy", json_string(policy));
    }
    if (question == NULL) {
        *problem = "out of memory";
    }
    return question;
}

json_t *question_of_proposal(const char *proposal, const char *policy)
{
    ASSERT(proposal != NULL);
    return json_pack("{s:s, s:s, s:s*}", "id", proposal, "proposal", proposal, "policy", policy);
}
