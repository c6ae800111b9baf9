/* Reads the published results: the entries in results.json and their questions. */
#include <string.h>

#include "common/json/convert.h"
#include "import/minutes/minutes_internal.h"

#define ENTRIES_MAX 10000u

static const struct {
    const char *list;   /* the key in results.json */
    const char *status; /* the status of all entries in the list; NULL: each has its own */
} lists[] = {{"results|decisions|outcomes", NULL},
             {"approved", "approved"},
             {"rejected", "rejected"},
             {"vetoed", "vetoed"}};

#define LISTS (sizeof lists / sizeof *lists)

/* Returns the status in an entry, or NULL. It may be a text, or as in "approved": false. */
static const char *own_status(const json_t *entry)
{
    const char *text = json_string_value(minutes_field(entry, "status|outcome|result"));
    const json_t *approved = minutes_field(entry, "approved|passed|accepted");
    return text != NULL || !json_is_boolean(approved) ? text
           : json_is_true(approved)                   ? "approved"
                                                      : "rejected";
}

/* Adds a published result. The entry may be the status alone ("approved"), or the figure. `status`
 * is that of its list, or NULL. */
static void add_entry(struct minutes *minutes, const char *id, json_t *entry, const char *status)
{
    json_t *object = json_is_object(entry)    ? json_incref(entry)
                     : json_is_string(entry)  ? json_pack("{s:O}", "status", entry)
                     : json_is_boolean(entry) ? json_pack("{s:O}", "approved", entry)
                                              : json_pack("{s:O}", "score", entry);

    status = status != NULL ? status : own_status(object);
    json_t *published = json_pack("{s:s, s:s, s:o}", "id", id, "status",
                                  status == NULL ? "" : status, "entry", object);
    if (json_array_append_new(minutes->published, published) != 0) {
        scope_fail(&minutes->scope);
    }
}

static bool is_full(const struct minutes *minutes)
{
    return json_array_size(minutes->published) == ENTRIES_MAX;
}

/* Adds the results in an object such as {"P-1": {"status": "approved"}, "P-2": "rejected"}. Ignores
 * keys that are not questions. */
static void add_map(struct minutes *minutes, const json_t *map)
{
    const char *key;
    json_t *entry;
    json_object_foreach((json_t *)map, key, entry)
    {
        if (minutes_question_like(minutes, key) >= 0 && !is_full(minutes)) {
            add_entry(minutes, key, entry, NULL);
        }
    }
}

/* Adds all entries to `published`. */
static void add_entries(struct minutes *minutes)
{
    struct scope round = {.parent = &minutes->scope};
    for (size_t list = 0; list < LISTS; list++) {
        size_t i;
        json_t *entry;
        const json_t *entries = minutes_field(minutes->results, lists[list].list);
        json_array_foreach(entries, i, entry)
        {
            const json_t *named = json_is_object(entry) || lists[list].status == NULL
                                      ? minutes_field(entry, "proposal_id|temp_id|id|proposal")
                                      : entry; /* as in "approved": ["P-1"] */
            const char *id = minutes_id_text(&round, named, MINUTES_NAME_BYTES);
            if (id == NULL || is_full(minutes)) {
                minutes_note(minutes, "results.json", "an entry of \"%s\" names no proposal",
                             lists[list].status == NULL ? "results" : lists[list].list);
            } else {
                add_entry(minutes, id, named == entry ? scope_json(&round, json_object()) : entry,
                          lists[list].status);
            }
            scope_clear(&round);
        }
    }
    add_map(minutes, minutes->results);
    add_map(minutes, minutes_field(minutes->results, lists[0].list));
}

/* Reports a problem if a question was published as withdrawn. Adds a note if the status is unknown,
 * because it is not compared with the count. */
static void examine_status(struct minutes *minutes, const char *question, const json_t *published)
{
    const char *status = convert_text(published, "status");
    if (minutes_status_is_void(status)) {
        minutes_add_problem(
            minutes, "results.json", question, NULL,
            "%s was published as \"%s\", and has votes here: leave it out, or correct the "
            "status if it was decided",
            question, status);
    } else if (*status != '\0' && minutes_status(status) == NULL) {
        minutes_note(minutes, "results.json",
                     "%s was published as \"%s\", which is not compared with the count: that takes "
                     "approved, rejected or vetoed",
                     question, status);
    }
}

/* Returns "approved", "rejected" or "vetoed" if the status means one of them, else the status as
 * written. */
static const char *status_of(const json_t *found)
{
    const char *text = convert_text(found, "status");
    const char *known = minutes_status(text);
    return known == NULL ? text : known;
}

/* Examines a second result of a question. `first` is the status of the first one. */
static void examine_repeat(struct minutes *minutes, const char *question, const char *first,
                           const json_t *published)
{
    const char *status = status_of(published);
    if (*status != '\0' && strcmp(status, first) != 0) {
        minutes_add_problem(minutes, "results.json", question, nullptr,
                            "%s is published as \"%s\" and as \"%s\": remove one entry", question,
                            first, status);
    }
}

enum conclave_code minutes_read_results(struct minutes *minutes)
{
    if (!json_is_object(minutes->results)) {
        if (minutes->results != NULL) {
            minutes_add_problem(minutes, "results.json", NULL, NULL,
                                "it is no object with a list \"results\"");
        }
        return CONCLAVE_OK;
    }
    add_entries(minutes);
    size_t count = json_array_size(minutes->published);
    const char **ids = scope_allocate(&minutes->scope, count, sizeof *ids);
    int *places = scope_allocate(&minutes->scope, count, sizeof *places);
    if (ids == NULL || places == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (size_t i = 0; i < count; i++) {
        ids[i] = convert_text(json_array_get(minutes->published, i), "id");
    }
    minutes_find_questions(minutes, "results.json", ids, count, places);
    for (size_t i = 0; i < count; i++) {
        json_t *published = json_array_get(minutes->published, i);
        const char *status;
        (void)json_object_set_new(published, "question", json_integer(places[i]));
        if (places[i] >= 0 && minutes_published(minutes, (uint32_t)places[i], &status) !=
                                  json_object_get(published, "entry")) {
            examine_repeat(minutes, minutes->questions[places[i]].id, status, published);
        } else if (places[i] >= 0) {
            examine_status(minutes, minutes->questions[places[i]].id, published);
        }
    }
    if (count == 0) {
        minutes_note(
            minutes, "results.json",
            "no published results were found in it, so none are compared with the count: "
            "write \"results\": [{\"proposal_id\": \"001\", \"status\": \"approved\"}, ...]");
    }
    return CONCLAVE_OK;
}

const json_t *minutes_published(const struct minutes *minutes, uint32_t question,
                                const char **status)
{
    size_t i;
    const json_t *found;
    json_array_foreach(minutes->published, i, found)
    {
        if (json_integer_value(json_object_get(found, "question")) == (json_int_t)question) {
            *status = status_of(found);
            return json_object_get(found, "entry");
        }
    }
    *status = "";
    return NULL;
}

const json_t *minutes_published_figure(const json_t *entry, bool *percent)
{
    const json_t *figure = minutes_field(entry, "score|points");
    *percent = figure == NULL;
    if (figure == NULL) {
        figure = minutes_field(entry, "percentage|percent|approval_rate");
    }
    if (figure == NULL) { /* try these keys last: beside a percentage they may count voters */
        *percent = false;
        figure = minutes_field(entry,
                               "yes|for|votes_for|yes_votes|in_favor|in_favour|total|votes|support|"
                               "average|average_score");
    }
    return figure;
}

json_t *minutes_published_elsewhere(const struct minutes *minutes)
{
    json_t *elsewhere = json_array();
    size_t i;
    const json_t *found;
    json_array_foreach(minutes->published, i, found)
    {
        if (json_integer_value(json_object_get(found, "question")) < 0) {
            (void)json_array_append_new(
                elsewhere, json_pack("{s:O, s:s, s:O?}", "id", json_object_get(found, "id"),
                                     "status", status_of(found), "score",
                                     json_object_get(json_object_get(found, "entry"), "score")));
        }
    }
    return elsewhere;
}
