/* Builds the common tree of YAML and JSON files. See tree.h. */
#include "shell/files/tree.h"

#include <errno.h>
#include <stdlib.h>

#define SHOWN_BYTES 100u

void tree_init(struct tree *tree)
{
    *tree = (struct tree){.depth = 0};
    buffer_init(&tree->nodes, (size_t)TREE_NONE * sizeof(struct tree_node));
    buffer_init(&tree->text, UINT32_MAX);
    buffer_append(&tree->text, "", 1); /* so that text.data is never NULL */
}

void tree_close(struct tree *tree)
{
    buffer_close(&tree->nodes);
    buffer_close(&tree->text);
}

bool tree_is_out_of_memory(const struct tree *tree)
{
    return tree->nodes.status != CONCLAVE_OK || tree->text.status != CONCLAVE_OK;
}

bool tree_wants_key(const struct tree *tree)
{
    return tree->depth > 0 && !tree->has_key && !tree_is_out_of_memory(tree) &&
           tree_node(tree, tree->open[tree->depth - 1].node)->kind == TREE_MAP;
}

/* Makes a node the last child of the innermost open list or map. */
static void link_node(struct tree *tree, uint32_t number)
{
    uint32_t *last = &tree->open[tree->depth - 1].last;
    if (*last == TREE_NONE) {
        tree_node(tree, tree->open[tree->depth - 1].node)->first = number;
    } else {
        tree_node(tree, *last)->next = number;
    }
    tree_node(tree, number)->next = TREE_NONE;
    *last = number;
}

static uint32_t append_node(struct tree *tree, struct tree_node node)
{
    uint32_t number = (uint32_t)(tree->nodes.size / sizeof node);
    node.next = TREE_NONE;
    buffer_append(&tree->nodes, &node, sizeof node);
    if (tree_is_out_of_memory(tree)) {
        return TREE_NONE;
    }
    if (tree->depth > 0) {
        link_node(tree, number);
    }
    return number;
}

/* Adds a node under the last key, if there is one. */
static uint32_t add_node(struct tree *tree, struct tree_node node)
{
    node.key = tree->key.key;
    node.key_size = tree->key.key_size;
    node.key_line = tree->has_key ? tree->key.key_line : node.line;
    node.merges = tree->key.merges;
    tree->key = (struct tree_node){.key = 0};
    tree->has_key = false;
    return append_node(tree, node);
}

void tree_add_key(struct tree *tree, uint32_t line, struct slice text, bool merges)
{
    tree->has_key = true;
    tree->key = (struct tree_node){.key = (uint32_t)tree->text.size,
                                   .key_size = (uint32_t)text.size,
                                   .key_line = line,
                                   .merges = merges};
    buffer_append(&tree->text, text.data, text.size);
}

uint32_t tree_add_scalar(struct tree *tree, enum tree_kind kind, enum tree_type type, uint32_t line,
                         struct slice text)
{
    const struct tree_node node = {.kind = (uint8_t)kind,
                                   .type = (uint8_t)type,
                                   .line = line,
                                   .first = TREE_NONE,
                                   .text = (uint32_t)tree->text.size,
                                   .text_size = (uint32_t)text.size};
    buffer_append(&tree->text, text.data, text.size);
    return add_node(tree, node);
}

uint32_t tree_add_copy(struct tree *tree, const struct tree_node *original, uint32_t line)
{
    struct tree_node node = *original;
    node.line = line;
    node.anchored = false;
    return add_node(tree, node);
}

uint32_t tree_begin(struct tree *tree, enum tree_kind kind, uint32_t line)
{
    ASSERT(tree->depth < BOUNDS_DEPTH);
    uint32_t node =
        add_node(tree, (struct tree_node){.kind = (uint8_t)kind, .line = line, .first = TREE_NONE});
    tree->open[tree->depth].node = node;
    tree->open[tree->depth++].last = TREE_NONE;
    return node;
}

void tree_end(struct tree *tree)
{
    ASSERT(tree->depth > 0);
    tree->depth--;
}

/* --- Merge keys --- */

/* Adds the node's key to the set `keys`. Returns true if it was already there. */
static bool is_repeated(const struct tree *tree, uint32_t node, json_t *keys)
{
    struct slice key = tree_key(tree, tree_node(tree, node));
    bool repeated = json_object_getn(keys, (const char *)key.data, key.size) != NULL;
    (void)json_object_setn_new_nocheck(keys, (const char *)key.data, key.size, json_true());
    return repeated;
}

static bool merge_map(struct tree *tree, uint32_t map, json_t *keys, struct problems *problems)
{
    if (tree_node(tree, map)->kind != TREE_MAP) {
        problems_add(problems, tree_node(tree, map)->line,
                     "the merge key << needs a map or a list of maps, such as <<: *defaults");
        return false;
    }
    for (uint32_t i = tree_node(tree, map)->first; i != TREE_NONE; i = tree_node(tree, i)->next) {
        if (!is_repeated(tree, i, keys)) {
            (void)append_node(tree, *tree_node(tree, i)); /* the tree remembers a failure */
        }
    }
    return true;
}

/* Removes the merge key from the innermost open map, and adds the other keys to `keys`. Returns the
 * value of the merge key, or TREE_NONE after a problem. */
static uint32_t unlink_merge_key(struct tree *tree, json_t *keys, struct problems *problems)
{
    struct tree_node *map = tree_node(tree, tree->open[tree->depth - 1].node);
    uint32_t next = map->first;
    uint32_t found = TREE_NONE;
    map->first = TREE_NONE;
    tree->open[tree->depth - 1].last = TREE_NONE;
    for (uint32_t i = next; i != TREE_NONE; i = next) {
        next = tree_node(tree, i)->next;
        if (!tree_node(tree, i)->merges) {
            (void)is_repeated(tree, i, keys);
            link_node(tree, i);
        } else if (found == TREE_NONE) {
            found = i;
        } else {
            problems_add(problems, tree_node(tree, i)->key_line,
                         "the merge key << is there twice: write <<: [*first, *second]");
            return TREE_NONE;
        }
    }
    return found;
}

bool tree_merge(struct tree *tree, struct problems *problems)
{
    ASSERT(tree->depth > 0 && !tree_is_out_of_memory(tree));
    json_t *keys = json_object();
    uint32_t source = unlink_merge_key(tree, keys, problems);
    bool good = source != TREE_NONE;
    if (good && tree_node(tree, source)->kind != TREE_LIST) {
        good = merge_map(tree, source, keys, problems);
    } else if (good) {
        for (uint32_t i = tree_node(tree, source)->first; i != TREE_NONE && good;
             i = tree_node(tree, i)->next) {
            good = merge_map(tree, i, keys, problems);
        }
    }
    json_decref(keys);
    return good;
}

/* --- Scalars --- */

struct slice tree_decimal(const struct tree *tree, const struct tree_node *node,
                          char digits[TREE_NUMBER_BYTES])
{
    struct slice text = tree_text(tree, node);
    char typed[2 * TREE_NUMBER_BYTES];
    if (node->type != TREE_INTEGER || text.size >= sizeof typed || text.data[0] == '-') {
        return text;
    }
    (void)snprintf(typed, sizeof typed, "%.*s", (int)text.size, (const char *)text.data);
    int base = typed[1] == 'x' ? 16 : typed[1] == 'o' ? 8 : 10;
    errno = 0;
    unsigned long long number = strtoull(typed + (base == 10 ? 0 : 2), NULL, base);
    if (errno != 0) {
        return text;
    }
    (void)snprintf(digits, TREE_NUMBER_BYTES, "%llu", number);
    return slice_of_text(digits);
}

bool tree_check_tag(const struct tree *tree, const struct tree_node *node,
                    struct problems *problems)
{
    if (node->type == TREE_UNKNOWN_TAG) {
        struct slice tag = tree_text(tree, node);
        problems_add(problems, node->line,
                     "the tag %.*s is not known: remove it, or put quotes around a text that "
                     "begins with !",
                     (int)(tag.size > SHOWN_BYTES ? SHOWN_BYTES : tag.size),
                     (const char *)tag.data);
    }
    return node->type != TREE_UNKNOWN_TAG;
}
