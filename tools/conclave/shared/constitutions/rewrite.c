/* Walks the map together with its form, and builds a document for libyaml. See rewrite.h. */
#include "shared/constitutions/rewrite.h"

#include <string.h>
#include <strings.h>
#include <yaml.h>

#include "client/answer/fields.h"
#include "shared/constitutions/form.h"

#define WIDTH 100

/* These functions return the number of a node, or 0 if memory runs out. */
static int add_value(yaml_document_t *document, const struct form *form, struct answer value,
                     bool is_flow);

static int add_text(yaml_document_t *document, const char *text)
{
    /* Without quotes, these texts would be read as no value, or as the merge key. */
    bool needs_quotes = text[0] == '\0' || strcmp(text, "~") == 0 ||
                        strcasecmp(text, "null") == 0 || strcmp(text, "<<") == 0;
    return yaml_document_add_scalar(document, NULL, (const yaml_char_t *)text, -1,
                                    needs_quotes                 ? YAML_DOUBLE_QUOTED_SCALAR_STYLE
                                    : strchr(text, '\n') != NULL ? YAML_LITERAL_SCALAR_STYLE
                                                                 : YAML_ANY_SCALAR_STYLE);
}

static const char *duration_text(struct scope *scope, uint64_t ms)
{
    static const struct {
        uint64_t ms;
        const char *name;
    } units[] = {{86400000, "d"}, {3600000, "h"}, {60000, "min"}, {1000, "s"}, {1, "ms"}};
    size_t i = 0;
    while (ms % units[i].ms != 0) {
        i++;
    }
    return scope_format(scope, "%llu%s", (unsigned long long)(ms / units[i].ms), units[i].name);
}

static const char *scalar_text(const struct form *form, struct answer value)
{
    uint64_t ms = answer_u64(value, "");
    if (json_is_boolean(value.json)) {
        return json_is_true(value.json) ? "true" : "false";
    }
    if (form->type == FORM_TIME && ms > 0) {
        return ms % 1000 == 0 ? scope_time(value.scope, ms) : scope_time_exact(value.scope, ms);
    }
    return form->type == FORM_DURATION ? duration_text(value.scope, ms)
                                       : answer_text(value, form->type == FORM_ZONE ? "name" : "");
}

static int add_list(yaml_document_t *document, const struct form *item_form, struct answer list,
                    bool is_flow)
{
    is_flow = is_flow || !json_is_object(answer_item(list, 0).json);
    int node = yaml_document_add_sequence(
        document, NULL, is_flow ? YAML_FLOW_SEQUENCE_STYLE : YAML_BLOCK_SEQUENCE_STYLE);
    answer_foreach (item, list, "") {
        int inner = node == 0 ? 0 : add_value(document, item_form, item, true);
        if (inner == 0 || yaml_document_append_sequence_item(document, node, inner) == 0) {
            return 0;
        }
    }
    return node;
}

static int add_map(yaml_document_t *document, const struct form *form, struct answer map,
                   bool is_flow)
{
    int node = yaml_document_add_mapping(
        document, NULL, is_flow ? YAML_FLOW_MAPPING_STYLE : YAML_BLOCK_MAPPING_STYLE);
    answer_foreach_field (key, field, map, "") {
        struct form fields[SCHEMA_FIELDS_MAX + 1];
        struct form inner = {.key = key, .type = FORM_ANY};
        if (form->type == FORM_EFFECT && form_of_command(key, fields)) {
            inner = (struct form){.key = key, .type = FORM_MAP, .inner = fields};
        } else if (form->type == FORM_NAMED) {
            inner = *form->inner;
            inner.key = key;
        } else if ((form->type == FORM_MAP || form->type == FORM_HOLDER) &&
                   form_find(form->inner, key) != NULL) {
            inner = *form_find(form->inner, key);
        }
        int name = node == 0 ? 0 : add_text(document, inner.key);
        int value = add_value(document, &inner, field, is_flow);
        if (name == 0 || value == 0 ||
            yaml_document_append_mapping_pair(document, node, name, value) == 0) {
            return 0;
        }
    }
    return node;
}

static int add_value(yaml_document_t *document, const struct form *form, struct answer value,
                     bool is_flow)
{
    if (json_is_array(value.json)) {
        return add_list(document, form->type == FORM_LIST ? form->inner : form, value, is_flow);
    }
    return json_is_object(value.json) && form->type != FORM_ZONE
               ? add_map(document, form, value, is_flow)
               : add_text(document, scalar_text(form, value));
}

static int write_piece(void *context, unsigned char *bytes, size_t size)
{
    builder_add_slice(context, slice_of(bytes, size));
    return 1;
}

const char *rewrite_as_yaml(struct answer file)
{
    ASSERT(json_is_object(file.json));
    struct builder text = builder_begin(file.scope);
    yaml_document_t document;
    yaml_emitter_t emitter;
    if (yaml_document_initialize(&document, NULL, NULL, NULL, 1, 1) == 0) {
        return NULL;
    }
    if (add_map(&document, &form_of_file, file, false) == 0 ||
        yaml_emitter_initialize(&emitter) == 0) {
        yaml_document_delete(&document);
        return NULL;
    }
    yaml_emitter_set_output(&emitter, write_piece, &text);
    yaml_emitter_set_unicode(&emitter, 1);
    yaml_emitter_set_width(&emitter, WIDTH);
    /* yaml_emitter_dump destroys the document, also if it fails. */
    bool is_written = yaml_emitter_dump(&emitter, &document) != 0 &&
                      yaml_emitter_close(&emitter) != 0;
    yaml_emitter_delete(&emitter);
    return is_written && !file.scope->failed ? text.text : NULL;
}
