/* See text.h. */
#include "client/report/result/text.h"

#include <string.h>

#include "common/json/convert.h"
#include "client/report/phrase.h"
#include "client/report/result/result.h"

#define IDS_SHOWN 10u

void text_list_add(struct text_list *list, const struct sentence *sentence)
{
    if (json_array_append_new(list->texts, json_string(sentence->text)) != 0) {
        json_decref(list->texts);
        list->texts = NULL;
    }
}

void text_add_option(struct sentence *sentence, const json_t *tally, const char *id)
{
    if (strcmp(id, RESULT_NONE) == 0) {
        sentence_add_title(sentence, result_title(tally, id));
    } else {
        sentence_add(sentence, "%s", id);
    }
}

void text_add_ids(struct sentence *sentence, const json_t *ids)
{
    size_t count = json_array_size(ids);
    size_t shown = count > IDS_SHOWN + 1 ? IDS_SHOWN : count;
    for (size_t i = 0; i < shown; i++) {
        bool is_last = i + 1 == count;
        sentence_add(sentence, "%s%s",
                     i == 0    ? ""
                     : is_last ? " and "
                               : ", ",
                     convert_item_text(ids, i));
    }
    if (shown < count) {
        sentence_add(sentence, " and %zu more", count - shown);
    }
}

void text_add_units(struct sentence *sentence, uint64_t units)
{
    char text[PHRASE_BYTES];
    phrase_units(units, text);
    sentence_add(sentence, "%s", text);
}
