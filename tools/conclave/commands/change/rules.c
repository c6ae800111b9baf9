/* See rules.h. */
#include "commands/change/rules.h"

#include <fnmatch.h>
#include <string.h>
#include <strings.h>

#include "common/json/convert.h"
#include "shell/files/map_file.h"

static constexpr uint64_t STRICTEST = 1;

/* These choose the rules, or run the gate. Any workflow could report the gate's result. */
static const char *const own_paths[] = {".conclave",        ".github/workflows",
                                        ".github/actions",  ".forgejo/workflows",
                                        ".gitea/workflows", ".gitlab-ci.yml"};

/* These can recode a guarded file in a checkout, or leave it out of an archive. */
static const char *const git_paths[] = {".gitattributes", "*/.gitattributes", ".gitmodules"};

/* Returns the category's index, or rules->count. The cluster ignores the case too. */
static size_t find_category(const struct rules *rules, const char *name)
{
    size_t i = 0;
    while (i < rules->count && strcasecmp(rules->categories[i].name, name) != 0) {
        i++;
    }
    return i;
}

/* --- The file --- */

struct reader {
    struct scope *scope;
    struct tree tree;
    struct problems problems;
    struct rules *rules;
};

/* Returns a map of the nodes below `node` by their keys, in the order of the file. */
static struct answer read_map(struct reader *reader, const struct tree_node *node,
                              const char *const *keys)
{
    struct answer map = answer_own(reader->scope, json_object());
    if (node->kind != TREE_MAP) {
        problems_add(&reader->problems, node->line, "write names and values here");
        return map;
    }
    for (uint32_t i = node->first; i != TREE_NONE; i = tree_node(&reader->tree, i)->next) {
        const struct tree_node *child = tree_node(&reader->tree, i);
        const char *key = scope_copy(reader->scope, tree_key(&reader->tree, child));
        const char *const *known = keys;
        while (known != nullptr && *known != nullptr && strcmp(*known, key) != 0) {
            known++;
        }
        if (known != nullptr && *known == nullptr) {
            problems_add(&reader->problems, child->key_line, "\"%.100s\" is none of: %s", key,
                         scope_join_array(reader->scope, ", ", keys));
        } else if (answer_field(map, key).json != nullptr) {
            problems_add(&reader->problems, child->key_line, "\"%.100s\" is there twice", key);
        } else if (json_object_set_new(map.json, key, json_integer(i)) != 0) {
            scope_fail(reader->scope);
        }
    }
    return map;
}

static const struct tree_node *find_node(const struct reader *reader, struct answer map,
                                         const char *key)
{
    const json_t *index = answer_field(map, key).json;
    return index == nullptr ? nullptr
                            : tree_node(&reader->tree, (uint32_t)json_integer_value(index));
}

static const char *read_text(struct reader *reader, const struct tree_node *node)
{
    if (node->kind != TREE_TEXT || node->text_size == 0) {
        problems_add(&reader->problems, node->line, "write a text here");
        return "";
    }
    return tree_check_tag(&reader->tree, node, &reader->problems)
               ? scope_copy(reader->scope, tree_text(&reader->tree, node))
               : "";
}

static struct answer read_list(struct reader *reader, const struct tree_node *node)
{
    struct answer list = answer_own(reader->scope, json_array());
    if (node == nullptr) {
        return list;
    }
    if (node->kind != TREE_LIST) {
        problems_add(&reader->problems, node->line, "write a list here, such as [a, b]");
        return list;
    }
    for (uint32_t i = node->first; i != TREE_NONE; i = tree_node(&reader->tree, i)->next) {
        const char *text = read_text(reader, tree_node(&reader->tree, i));
        if (json_array_append_new(list.json, json_string(text)) != 0) {
            scope_fail(reader->scope);
        }
    }
    return list;
}

/* Refuses the forms of .gitignore and of pathspecs that would silently guard less here. */
static struct answer read_patterns(struct reader *reader, const struct tree_node *node)
{
    struct answer patterns = read_list(reader, node);
    answer_foreach (item, patterns, "") {
        const char *pattern = answer_text(item, "");
        const char *path = scope_format(reader->scope, "/%s/", pattern);
        if (strspn(pattern, "/:!") > 0 || strstr(path, "/./") != nullptr ||
            strstr(path, "/../") != nullptr || strstr(pattern, "//") != nullptr ||
            strstr(pattern, "**") != nullptr || strchr(pattern, '{') != nullptr) {
            problems_add(&reader->problems, node->line,
                         "\"%.100s\": write a path from the top of the repository, such as "
                         "src/auth or *.sql. A single * also matches folders",
                         pattern);
        }
    }
    return patterns;
}

static void read_category(struct reader *reader, const struct tree_node *node, size_t index)
{
    struct rules *rules = reader->rules;
    struct rules_category *category = &rules->categories[index];
    struct answer map = read_map(reader, node, (const char *[]){"paths", "covers", nullptr});
    const struct tree_node *covers = find_node(reader, map, "covers");
    category->paths = read_patterns(reader, find_node(reader, map, "paths"));
    category->covers = index == 0 ? UINT64_MAX : UINT64_C(1) << index;
    answer_foreach (name, read_list(reader, covers), "") {
        size_t covered = find_category(rules, answer_text(name, ""));
        if (covered == rules->count) {
            problems_add(&reader->problems, covers->line, "this file has no category \"%.100s\"",
                         answer_text(name, ""));
        } else if (covered == 0 && index > 0) {
            problems_add(&reader->problems, covers->line,
                         "the first category is the strictest, so no other can cover it");
        } else {
            category->covers |= UINT64_C(1) << covered;
        }
    }
}

static void read_root(struct reader *reader)
{
    struct rules *rules = reader->rules;
    uint8_t id[AUTH_CLUSTER_ID_BYTES];
    struct answer map = read_map(reader, tree_node(&reader->tree, 0),
                                 (const char *[]){"cluster", "categories", "unseen", nullptr});
    const struct tree_node *cluster = find_node(reader, map, "cluster");
    const struct tree_node *categories = find_node(reader, map, "categories");
    rules->cluster = cluster == nullptr ? nullptr : read_text(reader, cluster);
    if (cluster != nullptr && !convert_hex_parse(rules->cluster, id, sizeof id)) {
        problems_add(&reader->problems, cluster->line,
                     "write the id that `conclave cluster show` prints");
    }
    rules->unseen = read_patterns(reader, find_node(reader, map, "unseen"));
    struct answer names = categories == nullptr ? map : read_map(reader, categories, nullptr);
    if (categories == nullptr || answer_count(names, "") == 0 ||
        answer_count(names, "") > RULES_CATEGORIES_MAX) {
        problems_add(&reader->problems, 0, "list between 1 and %zu `categories`",
                     RULES_CATEGORIES_MAX);
        return;
    }
    for (void *at = json_object_iter(names.json); at != nullptr;
         at = json_object_iter_next(names.json, at)) {
        rules->categories[rules->count++].name = json_object_iter_key(at);
    }
    for (size_t i = 0; i < rules->count; i++) {
        read_category(reader, find_node(reader, names, rules->categories[i].name), i);
    }
}

/* Leaves `rules` without categories if the commit has no such file. */
static int read_file(const struct git *git, const char *commit, struct rules *rules)
{
    struct slice contents;
    *rules = (struct rules){.unseen.scope = git->scope};
    TRY(git_read_file(git, commit, RULES_FILE, &contents));
    if (contents.data == nullptr) {
        return 0;
    }
    struct buffer *text = scope_buffer(git->scope, contents.size + 1);
    if (text == nullptr) {
        return cli_no_memory(git->cli);
    }
    struct reader reader = {.scope = git->scope,
                            .problems.file = scope_format(git->scope, "%.12s:" RULES_FILE, commit),
                            .rules = rules};
    bool is_json;
    buffer_append(text, contents.data, contents.size);
    tree_init(&reader.tree);
    if (map_file_read_tree(&reader.tree, text, &is_json, &reader.problems)) {
        read_root(&reader);
    }
    int status = problems_report(git->cli, &reader.problems, "these rules cannot be used");
    problems_close(&reader.problems);
    tree_close(&reader.tree);
    return status == 0 && git->scope->failed ? cli_no_memory(git->cli) : status;
}

int rules_check(const struct git *git, const char *commit)
{
    struct rules rules;
    return read_file(git, commit, &rules);
}

int rules_read(const struct git *git, const char *commit, struct rules *rules)
{
    const char *named = args_text(&git->cli->args, "category");
    TRY(read_file(git, commit, rules));
    if (rules->count == 0 && named == nullptr) {
        return cli_error(git->cli, CONCLAVE_USAGE, "name the category with --category",
                         "the protected branch has no " RULES_FILE " at %.12s", commit);
    }
    if (rules->count == 0) {
        rules->categories[rules->count++] =
            (struct rules_category){.name = named, .paths.scope = git->scope, .covers = UINT64_MAX};
    }
    if (named != nullptr) {
        size_t index = find_category(rules, named);
        if (index == rules->count) {
            return cli_usage(git->cli, RULES_FILE " has no category %s", named);
        }
        rules->named = UINT64_C(1) << index;
    }
    return 0;
}

/* --- Choosing --- */

/* Returns whether the pattern matches the path, or a folder above it. A pattern such as *.png takes
 * folders only with FNM_LEADING_DIR, because an author could put any file into a folder a.png. */
static bool matches(struct scope *scope, const char *pattern, const char *path, int flags)
{
    size_t size = strlen(pattern);
    const char *slash = strrchr(pattern, '/');
    if (strpbrk(slash == nullptr ? pattern : slash, "*?[") == nullptr) {
        flags |= FNM_LEADING_DIR;
    }
    if (pattern[size - 1] == '/') {
        pattern = scope_copy(scope, slice_of(pattern, size - 1));
    }
    return fnmatch(pattern, path, flags) == 0;
}

static bool matches_any(struct answer patterns, const char *path, int flags)
{
    answer_foreach (pattern, patterns, "") {
        if (matches(patterns.scope, answer_text(pattern, ""), path, flags)) {
            return true;
        }
    }
    return false;
}

/* Returns the first category that has the path, or the empty set. */
static uint64_t find_match(const struct rules *rules, const char *path, int flags)
{
    for (size_t i = 0; i < rules->count; i++) {
        if (matches_any(rules->categories[i].paths, path, flags)) {
            return UINT64_C(1) << i;
        }
    }
    return 0;
}

static bool is_plain(enum git_mode mode)
{
    return mode != GIT_LINK && mode != GIT_SUBMODULE;
}

/* Returns why the file needs the strictest category whatever its pattern, or nullptr. */
static const char *find_strict_reason(const struct rules *rules, const struct git_file *file,
                                      bool is_shown)
{
    for (size_t i = 0; i < COUNT_OF(own_paths); i++) {
        if (matches(rules->unseen.scope, own_paths[i], file->path, FNM_CASEFOLD)) {
            return "it is part of the gate";
        }
    }
    for (size_t i = 0; i < COUNT_OF(git_paths); i++) {
        if (matches(rules->unseen.scope, git_paths[i], file->path, FNM_CASEFOLD)) {
            return "it tells git how to write other files";
        }
    }
    if (!is_plain(file->before.mode) || !is_plain(file->after.mode)) {
        return "it is a symbolic link or a submodule";
    }
    bool may_be_unseen = file->after.mode != GIT_EXECUTABLE &&
                         matches_any(rules->unseen, file->path, 0);
    return is_shown || may_be_unseen ? nullptr : "it is not shown";
}

uint64_t rules_needs(const struct rules *rules, const struct git_file *file, bool is_shown,
                     const char **why)
{
    *why = find_strict_reason(rules, file, is_shown);
    if (*why != nullptr) {
        return STRICTEST;
    }
    uint64_t exact = find_match(rules, file->path, 0);
    if (exact == 0) {
        *why = "no pattern has its path";
        return STRICTEST;
    }
    /* Many file systems ignore the case, so that Auth/key.c would overwrite auth/key.c. */
    uint64_t folded = find_match(rules, file->path, FNM_CASEFOLD);
    *why = folded == exact ? "by its path" : "by its path in another case";
    /* A folder such as keys.pem can add a category, but never replaces one. */
    return exact | folded | find_match(rules, file->path, FNM_CASEFOLD | FNM_LEADING_DIR);
}

static uint64_t find_needs(const struct rules *rules, const struct git_change *change)
{
    uint64_t needs = rules->named;
    for (size_t i = 0; i < change->count; i++) {
        const char *why;
        needs |= rules_needs(rules, &change->files[i], change->files[i].hunks != nullptr, &why);
    }
    return needs;
}

const char *rules_choose(const struct rules *rules, const struct git_change *change)
{
    uint64_t needs = find_needs(rules, change);
    const struct rules_category *chosen = &rules->categories[0];
    for (size_t i = 1; i < rules->count; i++) {
        uint64_t covers = rules->categories[i].covers;
        if ((needs & ~covers) == 0 &&
            __builtin_popcountll(covers) <= __builtin_popcountll(chosen->covers)) {
            chosen = &rules->categories[i];
        }
    }
    return chosen->name;
}

bool rules_cover(const struct rules *rules, const char *category, const struct git_change *change)
{
    size_t index = find_category(rules, category);
    return index < rules->count &&
           (find_needs(rules, change) & ~rules->categories[index].covers) == 0;
}
