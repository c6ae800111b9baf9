/* See files.h. */
#include "generator/files.h"

#include "generator/draft.h"
#include "generator/queries.h"

#define CHECKS_MAX  60u
#define EDGE_CHECKS 4u

const char *const files_section_names[FILES_SECTIONS] = {"groups", "powers", "policies", "tracks",
                                                         "meetings"};

void files_begin(struct history *history)
{
    history->file.head = sim_random_next(&history->random);
    for (size_t i = 0; i < FILES_SECTIONS; i++) {
        history->file.sizes[i] = sim_random_next(&history->random);
        for (size_t j = 0; j < FILES_ENTRIES; j++) {
            history->file.entries[i][j] = sim_random_next(&history->random);
        }
    }
}

/* Draws the seed of an entry again. The fault can lie elsewhere, such as in a missing entry or in a
 * group that the entry names. So other seeds are sometimes drawn too. */
static void draw_again(struct history *history, size_t section, uint64_t entry)
{
    struct files_seeds *file = &history->file;
    if (section == FILES_SECTIONS || chance(&history->random, 5)) {
        file->head = sim_random_next(&history->random);
    }
    if (section < FILES_SECTIONS) {
        file->entries[section][entry % FILES_ENTRIES] = sim_random_next(&history->random);
    }
    if (chance(&history->random, 15)) {
        size_t other = sim_random_below(&history->random, FILES_SECTIONS);
        file->sizes[other] = sim_random_next(&history->random);
        file->entries[other][0] = sim_random_next(&history->random);
    }
}

static void draw_refused(struct history *history, struct slice params, const msgpack_object *place)
{
    struct codec_tree tree;
    size_t section = 0;
    uint32_t entry = 0;
    while (section < FILES_SECTIONS &&
           !value_is(value_item(place, 0), files_section_names[section])) {
        section++;
    }
    history_expect(history, codec_parse(&tree, params), "decoding a file");
    if (section < FILES_SECTIONS) {
        const msgpack_object *map =
            value_get(value_get(&tree.root, "file"), files_section_names[section]);
        if (map == NULL) {
            history_fail(history, "constitution.check names a place that the file does not have");
        }
        while (map != NULL && entry < map->via.map.size &&
               !slice_equal(value_bytes(&map->via.map.ptr[entry].key),
                            value_bytes(value_item(place, 1)))) {
            entry++;
        }
    }
    codec_tree_close(&tree);
    draw_again(history, section, entry);
}

/* Checks the file with values at their edges. Commands alone reach few of them, because a file has
 * far more fields than a history has amendments. */
static void check_edges(struct draft *draft)
{
    struct buffer params;
    buffer_init(&params, 2 * LIMIT_COMMAND_BYTES);
    for (unsigned i = 0; i < EDGE_CHECKS; i++) {
        struct query_answer answer;
        draft_move_to_edge(draft, &params);
        if (draft->history->options.verbose) {
            history_show("  ? constitution.check", buffer_slice(&params));
        }
        (void)queries_ask(draft->history, draft->name, buffer_slice(&params), &answer);
        queries_close(&answer);
    }
    buffer_close(&params);
}

void files_change(struct history *history)
{
    const struct schema_query *check = schema_find_query(slice_of_text("constitution.check"));
    struct draft draft = {.history = history,
                          .name = check->rule.name,
                          .is_query = true,
                          .author = &history->people.all[0],
                          .signer = history->people.all[0].keys[0],
                          .described = check->fields()};
    struct buffer params;
    buffer_init(&params, 2 * LIMIT_COMMAND_BYTES);
    do {
        size_t section = chance(&history->random, 40)
                             ? FILES_TRACKS
                             : sim_random_below(&history->random, FILES_SECTIONS + 1);
        draw_again(history, section, sim_random_below(&history->random, 6));
    } while (chance(&history->random, 40));
    bool refused = true;
    for (unsigned i = 0; refused && i < CHECKS_MAX; i++) {
        struct query_answer answer;
        draft_make(&draft, &params);
        const msgpack_object *refusal =
            value_get(queries_ask(history, draft.name, buffer_slice(&params), &answer), "refusal");
        refused = value_get(refusal, "place") != NULL;
        if (refused && history->options.verbose) {
            history_show("  check", buffer_slice(&answer.bytes));
        }
        if (!refused || chance(&history->random, 3)) { /* some keys are only in refused files */
            check_edges(&draft);
        }
        if (refused) {
            draw_refused(history, buffer_slice(&params), value_get(refusal, "place"));
        }
        queries_close(&answer);
    }
    buffer_close(&params);
}
