/* Checks a list of members row by row. Every invalid or ambiguous value is a problem. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/auth/key_file.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "shell/frame/warnings.h"
#include "common/json/convert.h"
#include "commands/people/member_list.h"
#include "commands/people/member_words.h"

enum {
    ID,
    KEY,
    NAME,
    KIND,
    MODEL,
    CLASSES,
    ROLES,
    WEIGHT,
    CHAIR,
    STATUS,
    CAN_VOTE,
    SUSPENDED,
    LEFT
};

const struct list_field member_list_fields[] = {
    [ID] = {.names = "id member memberid handle login user username userid account"},
    [KEY] = {.names = "key publickey pubkey keyfile publickeyfile keypath ed25519 ed25519key"},
    [NAME] = {.names = "name fullname displayname"},
    [KIND] = {.names = "kind type memberkind membertype"},
    [MODEL] = {.names = "model modelname"},
    [CLASSES] = {.names = "classes class groups group"},
    [ROLES] = {.names = "roles role"},
    [WEIGHT] = {.names = "weight votes voteweight votingweight votingpower voterweight shares "
                         "share stimmen stimmrechte gewicht voix poids votos peso voti",
                .is_number = true},
    [CHAIR] = {.names = "chair ischair"},
    [STATUS] = {.names = "status active state", .several = true},
    [CAN_VOTE] = {.names = "canvote mayvote isactive enabled votingmember", .several = true},
    [SUSPENDED] = {.names = "suspended issuspended disabled blocked inactive deactivated",
                   .several = true},
    [LEFT] = {.names = "left leftat deleted deletedat removed retired expelled", .several = true},
};
const size_t member_list_field_count = sizeof member_list_fields / sizeof member_list_fields[0];

struct checking {
    struct people *people;
    const struct list *list;
    const char *directory;
    struct problems *problems;
    json_t **warnings;
    struct scope scope; /* of the current row */
    struct person person;
    uint32_t line; /* line of the current value */
    struct buffer classes, roles;
    json_t *free_roles; /* {role: true}: roles that were already warned about */
    bool wrong;
};

#define WRONG(checking, ...)                                               \
    do {                                                                   \
        problems_add((checking)->problems, (checking)->line, __VA_ARGS__); \
        (checking)->wrong = true;                                          \
    } while (0)

void member_list_close(struct people *people)
{
    buffer_close(&people->all);
    buffer_close(&people->labels);
}

static bool check_damage(struct checking *checking, const char *text)
{
    const char *damage = list_spreadsheet_damage(text);
    if (damage != NULL) {
        WRONG(checking, "\"%s\": %s", text, damage);
    }
    return damage == NULL;
}

bool member_list_is_total(const char *text)
{
    static const char *const words[] = {"total", "totals",    "subtotal", "sum",
                                        "summe", "insgesamt", "gesamt",   "somme"};
    size_t size = strlen(text);
    size -= size > 0 && text[size - 1] == ':';
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strlen(words[i]) == size && strncasecmp(text, words[i], size) == 0) {
            return true;
        }
    }
    return false;
}

static void check_id(struct checking *checking, const char *text)
{
    if (!check_damage(checking, text)) {
        return;
    }
    if (!envelope_id_valid(slice_of_text(text))) {
        WRONG(checking,
              "id \"%s\": use 1 to %u letters, digits and . _ - : + without spaces, a letter or "
              "digit first",
              text, LIMIT_ID_BYTES);
        return;
    }
    size_t digits = strspn(text, "0123456789");
    if (digits > 0 && strcmp(text + digits, ".0") == 0) {
        WRONG(checking, "id \"%s\": a program changed it to a decimal number: write %.*s", text,
              (int)digits, text);
        return;
    }
    if (member_list_is_total(text)) {
        WRONG(checking, "id \"%s\": remove the row if it has totals, or write another id", text);
        return;
    }
    (void)snprintf(checking->person.id, sizeof checking->person.id, "%s", text);
}

/* Checks a text field, such as the name, and copies it to `value`. */
static void check_text(struct checking *checking, const char *field, const char *text,
                       size_t size_max, char *value)
{
    size_t size = strlen(text);
    bool control = false;
    for (size_t i = 0; i < size; i++) {
        control = control || (uint8_t)text[i] < ' ' || text[i] == 0x7f;
    }
    if (!check_damage(checking, text)) {
        return;
    }
    if (control) {
        WRONG(checking, "%s \"%s\": remove the line break or tab in it", field, text);
    } else if (size > size_max) {
        WRONG(checking, "%s \"%.40s...\": %zu bytes, at most %zu are allowed", field, text, size,
              size_max);
    } else {
        memcpy(value, text, size + 1);
    }
}

/* Reads a weight: "2", or "2.0" or "2,00" as spreadsheets format it. Refuses "1.000", which may
 * mean one or a thousand. */
static void check_weight(struct checking *checking, const char *text)
{
    size_t digits = strspn(text, "0123456789");
    const char *rest = text + digits;
    bool zeros = (rest[0] == '.' || rest[0] == ',') && rest[1] == '0' &&
                 (rest[2] == '\0' || (rest[2] == '0' && rest[3] == '\0'));
    uint64_t weight = 0;
    if (check_damage(checking, text)) {
        const char *whole = scope_copy(&checking->scope, slice_of(text, digits > 20 ? 20 : digits));
        if ((rest[0] != '\0' && !zeros) || !decimal_parse_u64(whole, &weight) || weight < 1 ||
            weight > LIMIT_WEIGHT) {
            WRONG(checking, "weight \"%s\": write a whole number from 1 to %u, digits only", text,
                  LIMIT_WEIGHT);
        } else {
            checking->person.weight = (uint32_t)weight;
        }
    }
}

/* Returns 1 for yes, 0 for no and -1 for anything else. Spreadsheets save true and false in the
 * user's language. */
static int truth_of(const char *text)
{
    static const char *const yes[] = {"yes",    "y",  "true", "x",    "1",   "on",
                                      "active", "ja", "wahr", "vrai", "oui", "verdadero"};
    static const char *const no[] = {"no",   "n",      "false",      "0",     "off", "-",
                                     "nein", "falsch", "non",        "faux",  "n/a", "never",
                                     "none", "null",   "0000-00-00", "falso", "–",   "—"};
    for (size_t i = 0; i < sizeof yes / sizeof yes[0]; i++) {
        if (strcasecmp(text, yes[i]) == 0) {
            return 1;
        }
    }
    for (size_t i = 0; i < sizeof no / sizeof no[0]; i++) {
        if (strcasecmp(text, no[i]) == 0) {
            return 0;
        }
    }
    return -1;
}

/* Returns whether a status means an active member: "active", "current", "full member". */
static bool is_active(const char *text)
{
    static const char *const words[] = {"current", "enabled", "member", "full member"};
    bool found = truth_of(text) == 1;
    for (size_t i = 0; i < sizeof words / sizeof words[0] && !found; i++) {
        found = strcasecmp(text, words[i]) == 0;
    }
    return found;
}

bool member_list_is_nothing(const char *text)
{
    static const char *const words[] = {"-", "n/a", "none", "–", "—"};
    bool found = false;
    for (size_t i = 0; i < sizeof words / sizeof words[0] && !found; i++) {
        found = strcasecmp(text, words[i]) == 0;
    }
    return found;
}

static bool labels_have(const struct buffer *labels, const char *word)
{
    for (size_t at = 0; at < labels->size; at += strlen((const char *)labels->data + at) + 1) {
        if (strcmp((const char *)labels->data + at, word) == 0) {
            return true;
        }
    }
    return false;
}

static void add_label(struct checking *checking, bool role, const char *word)
{
    struct buffer *labels = role ? &checking->roles : &checking->classes;
    uint32_t *count = role ? &checking->person.role_count : &checking->person.class_count;
    uint32_t most = role ? LIMIT_ROLES : LIMIT_CLASSES;
    if (*count > most || labels_have(labels, word)) {
        return;
    }
    if (++*count == most + 1) {
        WRONG(checking, "more than %u %s: remove some", most, role ? "roles" : "classes");
    }
    buffer_append(labels, word, strlen(word) + 1);
}

/* Adds the labels in a cell, separated by commas, semicolons, bars or line feeds. An item of an
 * array is a single label. */
static void check_labels(struct checking *checking, bool role, const char *text, bool item)
{
    while (*text != '\0') {
        size_t size = item ? strlen(text) : strcspn(text, ",;|\n");
        struct slice one = slice_of(text, size);
        text += size + (text[size] != '\0');
        if (size == strspn((const char *)one.data, " ")) {
            continue;
        }
        struct member_word word = role ? member_words_role(&checking->scope, one)
                                       : member_words_class(&checking->scope, one);
        if (word.kind == MEMBER_WORD_WRONG || word.kind == MEMBER_WORD_NEAR) {
            WRONG(checking, "%s", word.remark);
            continue;
        }
        if (word.kind == MEMBER_WORD_FREE &&
            json_object_get(checking->free_roles, word.text) == NULL) {
            (void)json_object_set_new(checking->free_roles, word.text, json_true());
            warnings_add(checking->warnings, "%s:%u: %s", checking->problems->file, checking->line,
                         word.remark);
        }
        add_label(checking, role, word.text);
    }
}

/* --- Keys --- */

/* Reads a public key from a text file, as printed by `conclave key show --public`. */
static bool read_public_text(const char *path, uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    char text[AUTH_PUBLIC_KEY_TEXT_BYTES + 8] = "";
    FILE *file = fopen(path, "rbe");
    if (file == NULL) {
        return false;
    }
    size_t size = fread(text, 1, sizeof text - 1, file);
    (void)fclose(file);
    text[size] = '\0';
    text[strcspn(text, "\r\n")] = '\0';
    return auth_public_key_parse(text, key) == CONCLAVE_OK;
}

static void read_key_file(struct checking *checking, const char *text)
{
    struct person *person = &checking->person;
    const char *path =
        scope_format(&checking->scope, "%s%s", text[0] == '/' ? "" : checking->directory, text);
    struct key_file file = {.locked = false};
    if (strlen(path) >= CLI_PATH_BYTES) {
        WRONG(checking, "key \"%.40s...\": the path is too long", text);
        return;
    }
    if (read_public_text(path, person->key)) {
        person->has_key = true;
        return;
    }
    switch (key_file_read(path, &file)) {
    case CONCLAVE_OK:
        memcpy(person->key, file.key.public_key, sizeof person->key);
        person->has_key = true;
        if (person->id[0] != '\0' && strcmp(person->id, file.member_id) != 0) {
            WRONG(checking, "key \"%s\": this file has the key of %s, not of %s", text,
                  file.member_id, person->id);
        }
        break;
    case CONCLAVE_NOT_FOUND:
        WRONG(checking,
              "key \"%s\": neither a public key (ed25519:...) nor a file beside the list; the "
              "member prints the key with `conclave key show --public`",
              text);
        break;
    case CONCLAVE_UNAUTHORISED:
        WRONG(checking,
              "key \"%s\": this file has a secret key that other users can read: chmod 600 it",
              text);
        break;
    default:
        WRONG(checking, "key \"%s\": this is not a key file", text);
        break;
    }
    key_file_wipe(&file);
}

static void check_key(struct checking *checking, const char *text)
{
    struct person *person = &checking->person;
    bool prefixed = strncasecmp(text, "0x", 2) == 0;
    const char *hex = prefixed ? text + 2 : text;
    if (!check_damage(checking, text)) {
        return;
    }
    if (auth_public_key_parse(text, person->key) == CONCLAVE_OK ||
        convert_hex_parse(hex, person->key, sizeof person->key)) {
        person->has_key = true;
    } else if (strncasecmp(text, "ed25519:", 8) == 0) {
        WRONG(checking,
              "key \"%s\": the key is damaged or incomplete: copy it again from `conclave key show "
              "--public`",
              text);
    } else if (prefixed || strspn(text, "0123456789abcdefABCDEF") == strlen(text)) {
        WRONG(checking, "key \"%s\": it has %zu hexadecimal digits, but a public key has 64", text,
              strlen(hex));
    } else {
        read_key_file(checking, text);
    }
}

/* --- Rows --- */

static void check_kind(struct checking *checking, const char *text)
{
    struct member_word word = member_words_kind(&checking->scope, slice_of_text(text));
    if (word.kind == MEMBER_WORD_KNOWN) {
        memcpy(checking->person.kind, word.text, strlen(word.text) + 1);
    } else {
        WRONG(checking, "%s", word.remark);
    }
}

static void check_cell(struct checking *checking, const struct list_cell *cell)
{
    const char *text = list_text(checking->list, cell);
    checking->line = cell->line;
    if ((cell->field == KIND || cell->field == CLASSES || cell->field == ROLES) &&
        member_list_is_nothing(text)) {
        return;
    }
    switch (cell->field) {
    case ID:
        check_id(checking, text);
        break;
    case KEY:
        check_key(checking, text);
        break;
    case NAME:
        check_text(checking, "name", text, LIMIT_NAME_BYTES, checking->person.name);
        break;
    case MODEL:
        check_text(checking, "model", text, LIMIT_MODEL_BYTES, checking->person.model);
        break;
    case KIND:
        check_kind(checking, text);
        break;
    case CLASSES:
        check_labels(checking, false, text, cell->item);
        break;
    case ROLES:
        check_labels(checking, true, text, cell->item);
        break;
    case WEIGHT:
        check_weight(checking, text);
        break;
    case CHAIR:
        if (truth_of(text) == 1) {
            add_label(checking, true, "chair");
        } else if (truth_of(text) < 0) {
            WRONG(checking, "chair \"%s\": write yes or no", text);
        }
        break;
    case SUSPENDED:
    case LEFT:
        if (truth_of(text) != 0) { /* a date also means yes */
            WRONG(checking,
                  "\"%s\" means that the member has left or is suspended: remove the row, or write "
                  "no",
                  text);
        }
        break;
    case STATUS:
    case CAN_VOTE:
        if (cell->field == STATUS && strcasecmp(text, "applicant") == 0) {
            checking->person.applies = true;
        } else if (!is_active(text)) {
            WRONG(checking,
                  "status \"%s\": only active members and applicants are admitted: write active or "
                  "applicant, or remove the row",
                  text);
        }
        break;
    default:
        UNREACHABLE("field of a list of members");
    }
}

static void check_row(struct checking *checking, const struct list_row *row)
{
    const struct list_cell *cells = list_cells(checking->list, row);
    struct people *people = checking->people;
    checking->person = (struct person){.line = row->line};
    checking->wrong = false;
    buffer_clear(&checking->classes);
    buffer_clear(&checking->roles);
    if (row->cell_count == 0) {
        return;
    }
    for (size_t pass = 0; pass < 2; pass++) { /* the id first, to check the key file against it */
        for (size_t i = 0; i < row->cell_count; i++) {
            if ((cells[i].field == ID) == (pass == 0)) {
                check_cell(checking, &cells[i]);
            }
        }
    }
    checking->line = row->line;
    if (list_find(checking->list, row, ID) == NULL) {
        WRONG(checking, "the row has no id: write one, or remove the row");
    }
    if (checking->person.applies && labels_have(&checking->roles, "chair")) {
        WRONG(checking, "an applicant cannot be a chair");
    }
    if (checking->wrong) {
        return;
    }
    checking->person.labels = people->labels.size;
    buffer_append(&people->labels, checking->classes.data, checking->classes.size);
    buffer_append(&people->labels, checking->roles.data, checking->roles.size);
    buffer_append(&people->all, &checking->person, sizeof checking->person);
}

/* --- Duplicate ids and keys --- */

static int compare_ids(const void *left, const void *right)
{
    const struct person *const *a = left;
    const struct person *const *b = right;
    int order = strcasecmp((*a)->id, (*b)->id);
    return order != 0 ? order : ((*a)->line > (*b)->line) - ((*a)->line < (*b)->line);
}

static int compare_keys(const void *left, const void *right)
{
    const struct person *const *a = left;
    const struct person *const *b = right;
    int order = memcmp((*a)->key, (*b)->key, AUTH_PUBLIC_KEY_BYTES);
    return order != 0 ? order : ((*a)->line > (*b)->line) - ((*a)->line < (*b)->line);
}

static void check_duplicates(const struct people *people, struct problems *problems)
{
    size_t count = people_count(people);
    const struct person **sorted = count == 0 ? NULL
                                              : memory_allocate_zeroed(count, sizeof *sorted);
    if (sorted == NULL) {
        if (count > 0) {
            problems_add(problems, 0, "out of memory");
        }
        return;
    }
    for (size_t i = 0; i < count; i++) {
        sorted[i] = people_at(people, i);
    }
    qsort(sorted, count, sizeof *sorted, compare_ids);
    for (size_t i = 1; i < count; i++) {
        if (strcasecmp(sorted[i - 1]->id, sorted[i]->id) == 0) {
            problems_add(problems, sorted[i]->line, "id \"%s\": \"%s\" is already on line %u: %s",
                         sorted[i]->id, sorted[i - 1]->id, sorted[i - 1]->line,
                         "remove one row, or give each member a different id");
        }
    }
    qsort(sorted, count, sizeof *sorted, compare_keys);
    for (size_t i = 1; i < count; i++) {
        if (sorted[i]->has_key && sorted[i - 1]->has_key &&
            memcmp(sorted[i - 1]->key, sorted[i]->key, AUTH_PUBLIC_KEY_BYTES) == 0) {
            problems_add(
                problems, sorted[i]->line,
                "\"%s\" has the same key as \"%s\" on line %u: each member needs a different key",
                sorted[i]->id, sorted[i - 1]->id, sorted[i - 1]->line);
        }
    }
    memory_free(sorted);
}

void member_list_check(struct people *people, const struct list *list, const char *directory,
                       struct problems *problems, json_t **warnings)
{
    ASSERT(people != NULL && list != NULL && directory != NULL && problems != NULL);
    struct checking checking = {.people = people,
                                .list = list,
                                .directory = directory,
                                .problems = problems,
                                .warnings = warnings};
    *people = (struct people){.present = 0};
    buffer_init(&people->all, SIZE_MAX / 2);
    buffer_init(&people->labels, SIZE_MAX / 2);
    buffer_append(&people->labels, "", 1); /* so that labels.data is never NULL */
    buffer_init(&checking.classes, LIST_FILE_BYTES);
    buffer_init(&checking.roles, LIST_FILE_BYTES);
    checking.free_roles = json_object();
    for (size_t i = 0; i < list_row_count(list); i++) {
        check_row(&checking, list_row(list, i));
        scope_clear(&checking.scope);
    }
    buffer_close(&checking.classes);
    buffer_close(&checking.roles);
    json_decref(checking.free_roles);
    if (checking.scope.failed || people->all.status != CONCLAVE_OK ||
        people->labels.status != CONCLAVE_OK) {
        problems_add(problems, 0, "out of memory");
    }
    check_duplicates(people, problems);
}
