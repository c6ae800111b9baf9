/* See invite_list.h. A row without an id stands for the member of the same name, if there is one.
 * So the same list invites only the rest when it is used again. */
#include "commands/people/invite_list.h"

#include <string.h>
#include <strings.h>

#include "client/answer/fields.h"
#include "client/words/words.h"
#include "common/base/decimal.h"
#include "common/codec/envelope.h"
#include "common/schema/member.h"
#include "shell/files/list.h"
#include "shell/frame/warnings.h"
#include "commands/people/letters.h"
#include "commands/people/member_list.h"

#define NOTHING_DONE "nobody was invited"

enum {
    NAME,
    FIRST_NAME,
    LAST_NAME,
    ID,
    ADDRESS,
    KIND,
    STATUS,
    MODEL,
    PROVIDER,
    SPECIALIZATION,
    HOURS,
    OFFICES, /* the last, because only a founding has it */
    FIELDS
};

static const struct list_field fields[FIELDS] = {
    [NAME] = {.names = "name fullname displayname nome"},
    [FIRST_NAME] = {.names = "firstname givenname vorname", .names_row = true},
    [LAST_NAME] = {.names = "lastname surname familyname nachname sobrenome", .names_row = true},
    [ID] = {.names = "id member memberid handle login username", .names_row = true},
    [ADDRESS] = {.names = "email mail emailaddress mailaddress"},
    [KIND] = {.names = "kind type"},
    [STATUS] = {.names = "status"},
    [MODEL] = {.names = "modelname model"},
    [PROVIDER] = {.names = "provider"},
    [SPECIALIZATION] = {.names = "specialization specialisation"},
    [HOURS] = {.names = "hoursaweek hoursperweek hoursweek hours", .is_number = true},
    [OFFICES] = {.names = "offices office roles role groups group", .several = true},
};

struct reading {
    struct cli *cli;
    struct problems problems;
    json_t **warnings;
    struct answer members; /* by key_of: lists of {id, status, joined} */
    struct answer lines;   /* by key_of: the line that has it */
    struct answer people, rows;
};

/* Returns a key under which equal ids or names meet, whatever their case and normal form. */
static const char *key_of(struct scope *scope, const char *field, const char *text)
{
    return scope_format(scope, "%s %s", field, words_folded(scope, text));
}

static int read_members(struct reading *reading)
{
    struct pager members = pager_open(cli_source(reading->cli), "id", "member.list");
    pager_foreach (member, &members) {
        json_t *brief = json_pack("{s:s, s:s, s:b}", "id", answer_text(member, "id"), "status",
                                  answer_text(member, "status"), "joined",
                                  !answer_has(member, "invitation"));
        for (const char *const *field = (const char *const[]){"id", "name", NULL}; *field != NULL;
             field++) {
            const char *key = key_of(member.scope, *field, answer_text(member, *field));
            (void)json_array_append(answer_field_array(reading->members, key).json, brief);
        }
        json_decref(brief);
    }
    return members.code == CONCLAVE_OK ? 0 : reading->cli->status;
}

/* Returns the word of `words` that `text` is in any letter case, or adds a problem. */
static const char *word_of(struct reading *reading, unsigned line, const char *text,
                           const char *words)
{
    struct slice word;
    for (const char *rest = words; schema_next_word(&rest, &word);) {
        if (strlen(text) == word.size &&
            strncasecmp(text, (const char *)word.data, word.size) == 0) {
            return scope_copy(&reading->cli->scope, word);
        }
    }
    problems_add(&reading->problems, line, "\"%.100s\": write %s", text, words);
    return "";
}

static bool is_valid(struct reading *reading, unsigned line, const char *name, const char *id,
                     const char *address)
{
    struct problems *problems = &reading->problems;
    size_t before = problems_count(problems);
    const char *at = strrchr(address, '@');
    if (name[0] == '\0' && id[0] == '\0') {
        problems_add(problems, line, "the name is missing");
    } else if (id[0] == '\0' && reading->rows.json != NULL) {
        /* A founding is repeated until all have joined, and names can change meanwhile. */
        problems_add(problems, line, "\"%.100s\" has no id: write one in a column `id`", name);
    } else if (strlen(name) > LIMIT_NAME_BYTES || strpbrk(name, "\t\r\n") != NULL) {
        problems_add(problems, line, "\"%.100s\": a name is one line of at most %u bytes", name,
                     LIMIT_NAME_BYTES);
    } else if (line > 0 && member_list_is_total(id[0] != '\0' ? id : name)) {
        problems_add(problems, line, "remove the row if it has totals, or write another id");
    } else if (strchr(name, '@') != NULL) {
        problems_add(problems, line,
                     "\"%.100s\": names stay in the log for ever, so put the address into a column "
                     "`email`",
                     name);
    }
    if (id[0] != '\0' && !envelope_id_valid(slice_of_text(id))) {
        problems_add(problems, line, "\"%.100s\": an id has only letters, digits and . _ - : +",
                     id);
    }
    if (address[0] != '\0' &&
        (at == NULL || at == address || at[1] == '\0' || strpbrk(address, " ,;<>\t\r\n") != NULL)) {
        problems_add(problems, line, "\"%.100s\" is not one mail address", address);
    }
    return problems_count(problems) == before;
}

/* Returns whether the person gets a link. Sets `id` if it is a member's. */
static bool is_due(struct reading *reading, unsigned line, const char *name, const char **id,
                   bool *is_again)
{
    struct scope *scope = &reading->cli->scope;
    bool has_id = (*id)[0] != '\0';
    const char *shown = has_id ? *id : name;
    const char *key = key_of(scope, has_id ? "id" : "name", shown);
    struct answer members = answer_field(reading->members, key);
    struct answer first = answer_field(reading->lines, key);
    if (first.json != NULL) {
        problems_add(&reading->problems, line,
                     "\"%s\" is also in line %s: remove one, or give each an id of its own", shown,
                     answer_text(first, ""));
        return false;
    }
    (void)json_object_set_new(reading->lines.json, key, json_string(scope_number(scope, line)));
    if (members.json == NULL) {
        return true;
    }
    bool has_joined = answer_has(members, "0.joined");
    *is_again = !has_joined && args_given(&reading->cli->args, "again");
    if (answer_count(members, "") > 1) {
        problems_add(&reading->problems, line, "several members are called \"%s\": give the id",
                     shown);
    } else if (!*is_again && reading->rows.json == NULL) {
        warnings_add(reading->warnings, "%s %s: for somebody else, give a new id", shown,
                     has_joined ? "is a member already"
                                : "is invited already, and gets a new link with --again");
    }
    *id = answer_text(members, "0.id");
    return *is_again;
}

static void add_profile(struct reading *reading, unsigned line, const char *const values[FIELDS],
                        json_t *person)
{
    static const struct {
        const char *key;
        uint64_t most; /* bytes or hours */
    } parts[] = {[MODEL] = {"model", LIMIT_MODEL_BYTES},
                 [PROVIDER] = {"affiliation", LIMIT_AFFILIATION_BYTES},
                 [SPECIALIZATION] = {"specialization", LIMIT_NAME_BYTES},
                 [HOURS] = {"hours", MEMBER_HOURS_MAX}};
    for (size_t i = MODEL; i <= HOURS; i++) {
        uint64_t size = strlen(values[i]);
        if (size > 0 && ((i == HOURS && !decimal_parse_u64(values[i], &size)) ||
                         size > parts[i].most || strpbrk(values[i], "\t\r\n") != NULL ||
                         json_object_set_new(person, parts[i].key, json_string(values[i])) != 0)) {
            problems_add(&reading->problems, line, "\"%.100s\": write %s of at most %u %s",
                         values[i], i == HOURS ? "a whole number" : "one line",
                         (unsigned)parts[i].most, i == HOURS ? "hours" : "bytes");
        }
    }
}

static void add_person(struct reading *reading, unsigned line, const char *const values[FIELDS])
{
    struct cli *cli = reading->cli;
    const char *id = values[ID];
    /* Beside a column for the first name alone, "Name" is the last name. */
    const char *name =
        values[NAME][0] != '\0' && (values[FIRST_NAME][0] == '\0' || values[LAST_NAME][0] != '\0' ||
                                    strstr(values[NAME], values[FIRST_NAME]) != NULL)
            ? values[NAME]
            : scope_join(&cli->scope, " ", values[FIRST_NAME], values[NAME], values[LAST_NAME]);
    const char *kind = word_of(reading, line, values[KIND], "person, model or service");
    const char *status = word_of(reading, line, values[STATUS], "active or applicant");
    bool is_again = false;
    if (!is_valid(reading, line, name, id, values[ADDRESS])) {
        return;
    }
    bool gets_link = is_due(reading, line, name, &id, &is_again);
    id = id[0] != '\0' ? id : letters_new_id(&cli->scope);
    if (reading->rows.json != NULL) {
        struct answer known = answer_field(reading->members, key_of(&cli->scope, "id", id));
        if (known.json != NULL && !answer_is(known, "0.status", status)) {
            problems_add(&reading->problems, line,
                         "%s is %s: change that with `conclave member update`, or remove the row",
                         id, answer_text(known, "0.status"));
        }
        if (json_array_append_new(reading->rows.json,
                                  json_pack("{s:s, s:s, s:s, s:s}", "id", id, "line",
                                            scope_number(&cli->scope, line), "status", status,
                                            "offices", values[OFFICES])) != 0) {
            scope_fail(&cli->scope);
        }
    }
    if (!gets_link) {
        return;
    }
    json_t *person = json_pack("{s:s, s:s, s:s, s:s, s:s, s:b}", "id", id, "name",
                               name[0] != '\0' ? name : id, "address", values[ADDRESS], "kind",
                               kind, "status", status, "again", is_again);
    add_profile(reading, line, values, person);
    if (json_array_append_new(reading->people.json, person) != 0) {
        problems_add(&reading->problems, line, "the text is not UTF-8");
    }
}

/* Fills in the options: they describe the one person, or are the defaults of a list. */
static void read_options(const struct cli *cli, const char *values[FIELDS])
{
    static const char *const options[FIELDS][2] = {
        [NAME] = {"name", ""},           [ID] = {"id", ""},
        [ADDRESS] = {"mail", ""},        [KIND] = {"kind", "person"},
        [STATUS] = {"status", "active"}, [MODEL] = {"model", ""}};
    for (size_t i = 0; i < FIELDS; i++) {
        const char *name = options[i][0];
        values[i] = name == NULL                   ? ""
                    : args_given(&cli->args, name) ? args_text(&cli->args, name)
                                                   : options[i][1];
    }
}

static void add_row(struct reading *reading, const struct list *list, const struct list_row *row)
{
    const char *values[FIELDS];
    read_options(reading->cli, values);
    if (reading->rows.json != NULL && !args_given(&reading->cli->args, "kind")) {
        values[KIND] = "model";
    }
    for (size_t i = row->cell_count; i > 0; i--) { /* of several values, the first counts */
        const struct list_cell *cell = &list_cells(list, row)[i - 1];
        const char *text = list_text(list, cell);
        const char *point = text + strspn(text, "0123456789");
        if (cell->field >= MODEL && member_list_is_nothing(text)) {
            continue;
        }
        if (cell->field == HOURS && (strcmp(point, ".0") == 0 || strcmp(point, ".00") == 0)) {
            text = scope_copy(&reading->cli->scope, slice_of(text, (size_t)(point - text)));
        }
        bool is_list = cell->field == OFFICES || cell->field == SPECIALIZATION;
        values[cell->field] =
            scope_join(&reading->cli->scope, ", ", text, is_list ? values[cell->field] : "");
    }
    add_person(reading, row->line, values);
}

static int read_file(struct reading *reading, const char *path)
{
    struct answer cluster = cli_ask(reading->cli, "cluster.get");
    if (cluster.json == NULL) {
        return reading->cli->status;
    }
    bool has_profiles = answer_u64(cluster, "rules") >= STATE_VERSION_6;
    size_t count = reading->rows.json != NULL ? FIELDS : has_profiles ? OFFICES : MODEL;
    struct buffer contents;
    struct list list;
    buffer_init(&contents, LIST_FILE_BYTES + 1);
    int status = list_load(reading->cli, path, &contents, NOTHING_DONE);
    if (status == 0) {
        list_read(&list, fields, count, &contents, &reading->problems);
        for (size_t i = 0; i < list_row_count(&list); i++) {
            add_row(reading, &list, list_row(&list, i));
        }
        if (list.unused[0] != '\0') {
            warnings_add(reading->warnings, "%s: not used: %s", path, list.unused);
        }
        if (list_row_count(&list) == 0 && problems_count(&reading->problems) == 0) {
            problems_add(&reading->problems, 0, "the list has no people");
        }
        list_close(&list);
    }
    buffer_close(&contents);
    return status;
}

/* Reads the people from the file, or one person from the options if `path` is NULL. */
static int read_people(struct reading *reading, const char *path)
{
    struct cli *cli = reading->cli;
    TRY(read_members(reading));
    if (path != NULL) {
        TRY(read_file(reading, path));
    } else {
        const char *values[FIELDS];
        read_options(cli, values);
        add_person(reading, 0, values);
    }
    TRY(problems_report(cli, &reading->problems, NOTHING_DONE));
    return cli->scope.failed ? cli_no_memory(cli) : 0;
}

struct answer invite_list_read(struct cli *cli, struct answer rows, json_t **warnings)
{
    const char *path = args_word(&cli->args, 0);
    struct reading reading = {.cli = cli,
                              .problems = {.file = path != NULL ? path : "the options"},
                              .warnings = warnings,
                              .rows = rows,
                              .members = answer_own(&cli->scope, json_object()),
                              .lines = answer_own(&cli->scope, json_object()),
                              .people = answer_own(&cli->scope, json_array())};
    cli->status = read_people(&reading, path);
    problems_close(&reading.problems);
    return cli->status == 0 ? reading.people : answer_borrow(&cli->scope, NULL);
}
