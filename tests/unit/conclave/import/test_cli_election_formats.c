/* Tests the readers of BLT, PrefLib, ABIF, Debian's tally sheets and cast vote records, the
 * detection of their formats, and their limits. The expected ballots were read by hand, by the
 * rules of each format's source. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/base/buffer.h"
#include "common/json/convert.h"
#include "tools/conclave/import/election/csv_options.h"
#include "tools/conclave/import/election/file_limits.h"
#include "tools/conclave/import/election/formats.h"

/* A file, and either its ballots as "5 Cem>Ann=Bob; 2 Ann" or a part of "LINE: PROBLEM". */
struct example {
    const char *text, *expected;
    const char *form;
    enum tally_method method;
    const char *name;
    struct csv_options *table;
};

static struct election election; /* large */

static void describe_ballots(struct buffer *text)
{
    for (size_t i = 0; i < bag_count(&election.ballots); i++) {
        struct election_marks marks;
        char count[32];
        election_ballot(&election, bag_at(&election.ballots, i), &marks);
        snprintf(count, sizeof count, "%s%u", i == 0 ? "" : "; ",
                 (unsigned)bag_at(&election.ballots, i)->weight);
        buffer_append_text(text, count);
        for (uint32_t j = 0; j < marks.count; j++) {
            buffer_append_text(text, j == 0                                           ? " "
                                     : marks.items[j].rank == marks.items[j - 1].rank ? "="
                                                                                      : ">");
            buffer_append_text(text, election.candidates[marks.items[j].candidate].name);
        }
    }
}

/* Checks and reads a file as the command does, and describes its ballots or its first problem.
 * Returns how many bytes were read. */
static size_t read_bytes(const struct example *example, struct slice bytes, struct buffer *text)
{
    struct buffer contents;
    struct bounded_file input;
    FILE *file = fmemopen((void *)(uintptr_t)bytes.data, bytes.size, "r");
    assert_non_null(file);
    buffer_init(&contents, FILE_LIMITS_BYTES);
    buffer_init(text, 1u << 20);
    election_init(&election);
    election.problems.file = example->name == NULL ? "ballots" : example->name;
    election.form = example->form;
    election.table = example->table;
    election.method = example->method;
    bounded_file_begin(&input, file, FILE_LIMITS_BYTES, &contents);
    if (election_check(&election, &input)) {
        assert_int_equal(bounded_file_finish(&input), CONCLAVE_OK);
        election_read(&election, &contents);
    }
    const json_t *problem = json_array_get(election.problems.items, 0);
    if (problem == NULL) {
        describe_ballots(text);
    } else {
        buffer_append_text(text, "line ");
        buffer_append_text(text, convert_text(problem, "line"));
        buffer_append_text(text, ": ");
        buffer_append_text(text, convert_text(problem, "text"));
    }
    buffer_append(text, "", 1);
    bounded_file_close(&input);
    assert_int_equal(fclose(file), 0);
    election_close(&election);
    buffer_close(&contents);
    return input.size;
}

/* Expects the ballots exactly, or "line N: PART" for a problem. Returns the bytes read. */
static size_t expect_bytes(const struct example *example, struct slice bytes)
{
    struct buffer text;
    size_t size = read_bytes(example, bytes, &text);
    const char *found = (const char *)text.data;
    const char *expected = example->expected;
    size_t place = strncmp(expected, "line ", 5) == 0 ? strcspn(expected, ":") + 1 : 0;
    if (place == 0 ? strcmp(found, expected) != 0
                   : strncmp(found, expected, place) != 0 || !strstr(found, expected + place + 1)) {
        fail_msg("%s\ngives \"%s\", not \"%s\"", example->text, found, expected);
    }
    buffer_close(&text);
    return size;
}

/* Writes the text as Windows does: with a byte-order mark, CR LF, and in UTF-16. */
static void write_wide(struct slice text, struct buffer *wide)
{
    buffer_init(wide, 4 * text.size + 2);
    buffer_append_text(wide, "\xff\xfe");
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t units[] = {'\r', 0, text.data[i], 0};
        buffer_append(wide, text.data[i] == '\n' ? units : units + 2, text.data[i] == '\n' ? 4 : 2);
    }
}

static void expect_all(const struct example *examples, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct buffer wide;
        write_wide(slice_of_text(examples[i].text), &wide);
        (void)expect_bytes(&examples[i], slice_of_text(examples[i].text));
        (void)expect_bytes(&examples[i], buffer_slice(&wide));
        buffer_close(&wide);
    }
}

#define EXPECT_ALL(examples) expect_all(examples, sizeof(examples) / sizeof(examples)[0])

/* --- BLT --- */

#define NAMES       "0\n\"Ann\"\n\"Bob\"\n\"Cem\"\n\"Chair\"\n"
#define IDS         "3 1\n(a) 1 2 3 0\n(b) 1 3 0\n" NAMES
#define ZERO_INSIDE "3 1\n1 1 0\n1 2 0\n2 3 0 2 0\n" NAMES
#define WRAPPED     "3 1\n2 1 0\n4 2\n3 1 0\n" NAMES

static void ids_of_ballots_have_one_reading(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {IDS, .expected = "line 2: --format blt-openstv if it is a weight"},
        {IDS, "1 Bob>Cem; 1 Cem", .form = "blt-openstv"},
        {IDS, "1 Ann>Bob>Cem; 1 Ann>Cem", .form = "blt-droop"},
        {"3 1\n(a) 1 2 1 0\n(b 2) 1 3 0\n(c) 1 0\n" NAMES, .expected = "1 Bob>Ann; 1 Cem; 1"},
        {"3 1\n(a) 1 2=1 0\n" NAMES, .expected = "1 Ann=Bob"},
        {"3 1\n(a) 1 2 0\n(b) 3 1 0\n(c) 0\n" NAMES, .expected = "1 Ann>Bob; 1 Cem>Ann; 1"},
        {"3 1\n(a) 2 1 0\n(b) 7 3 0\n" NAMES, .expected = "line 3: two readings"},
        {"3 1\n(a) 2 1 0\n(b) 7 3 0\n" NAMES, "2 Ann; 7 Cem", .form = "blt-openstv"},
        {"3 1\n(a) 0\n" NAMES, "line 2: write the weight", .form = "blt-openstv"},
        {"3 1\n(a 2 1\n(b) 3\n" NAMES, .expected = "line 2: close the id"},
    };
    EXPECT_ALL(examples);
}

static void ballots_of_blt_end_clearly(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {WRAPPED, .expected = "line 3: has no 0 at its end"},
        {WRAPPED, "5 Ann; 4 Bob", .form = "blt-openstv"},
        {WRAPPED, "2 Ann; 4 Bob>Cem>Ann", .form = "blt-droop"},
        {"3 1 2 1 0 4 2 3 0 0 \"Ann\" \"Bob\" \"Cem\" \"Chair\"", .expected = "2 Ann; 4 Bob>Cem"},
        {"3 1\n2 1 0\n0 2 0\n9 3 0\n" NAMES, .expected = "line 3: a ballot in place of the name"},
        {ZERO_INSIDE, .expected = "line 4: goes on after a 0"},
        {ZERO_INSIDE, "1 Ann; 1 Bob; 2 Cem; 2", .form = "blt-droop"},
        {"3 1\n[nick a b c]\n2 c a=2 0\n" NAMES, .expected = "2 Cem>Ann=Bob"},
        {"3 1,\n2 3 0,\n0,\nAnn,\nBob,\nCem,\nChair,\n", .expected = "2 Cem"},
        {"3 1\n2 3 0 /* 9 1 0\n**/ 1 2 0 // 1\n" NAMES, .expected = "2 Cem; 1 Bob"},
    };
    EXPECT_ALL(examples);
}

#define TWO "2 1\n3 2 1 0\n0\n"

static void names_of_blt_are_found(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {TWO "# ALTERNATIVE NAME 1: Ann\n# ALTERNATIVE NAME 2: Bob\nWard", .expected = "3 Bob>Ann"},
        {"# ALTERNATIVE NAME 2: Bob\n# ALTERNATIVE NAME 1: Ann\n" TWO, .expected = "3 Bob>Ann"},
        {TWO "# ALTERNATIVE NAME 1: Ann\nWard", .expected = "line 0: candidate 2 is missing"},
        {TWO "\"Ann\" # first\n\"Bob\"# second\n\"Ward\"\n", .expected = "3 Bob>Ann"},
        {TWO "Ann Lee # first\nTeam #2\nWard\n", .expected = "3 Team #2>Ann Lee"},
        {TWO "\"Ann\" \"Red\"\n\"Bob\" \"Blue\"\n\"Ward\"\n",
         .expected = "3 Bob \"Blue\">Ann \"Red\""},
        {TWO "\"Ann\" \"Bob\"\n\"Ward\"\n", .expected = "3 Bob>Ann"},
        {TWO "\"Ann\" \"Bob\"\n\"Ward\"\n\"Source\"\n", .expected = "line 3: two readings"},
        {TWO "\"Ann\" \"Bob\"\n\"Ward\"\n\"Source\"\n", "3 Bob>Ann", .form = "blt-droop"},
        {TWO "\"Ann\n\"Bob\"\n\"Ward\"\n", .expected = "line 4: not closed"},
    };
    EXPECT_ALL(examples);
}

static void no_break_spaces_are_spaces(void **state)
{
    (void)state;
    static const struct example example = {
        "2\u00a01\n3\u00a02 1 0\u00a0\n0\n#\u00a0ALTERNATIVE\u00a0NAME 1: Ann\n"
        "# ALTERNATIVE NAME 2: Bob\n",
        .expected = "3 Bob>Ann"};
    (void)expect_bytes(&example, slice_of_text(example.text));
}

/* --- PrefLib --- */

#define HEADER(kind, voters)                                                         \
    "# DATA TYPE: " kind "\n# NUMBER ALTERNATIVES: 3\n# NUMBER VOTERS: " voters "\n" \
    "# ALTERNATIVE NAME 1: Ann\n# ALTERNATIVE NAME 2: Bob\n# ALTERNATIVE NAME 3: Cem\n"
#define YES_NO HEADER("cat", "3") "# NUMBER CATEGORIES: 2\n2: {1,3},2\n1: {},{1,2,3}\n"
#define MAYBE                                          \
    HEADER("cat", "1")                                 \
    "# NUMBER CATEGORIES: 3\n# CATEGORY NAME 1: Yes\n" \
    "# CATEGORY NAME 2: Maybe\n# CATEGORY NAME 3: No\n1: 2,1,3\n"
#define OLD "3\n1,Ann \n2,\"Bob\"\n3,Cem, Jr.\n"

static void preflib_is_read(void **state)
{
    (void)state;
    static struct csv_options maybe_approves = {
        .answers = {{.key = "maybe", .meaning = {CSV_YES, 1}}}, .answer_count = 1};
    static const struct example examples[] = {
        {HEADER("soc", "9") "9: 3,1,2\n", .expected = "9 Cem>Ann>Bob"},
        {HEADER("toi", "8") "5: 3, {2, 1}\n2: 1\n1:\n", .expected = "5 Cem>Ann=Bob; 2 Ann; 1"},
        {HEADER("soi", "9") "5: 3\n", .expected = "line 3: declares 9 voters, but has 5"},
        {HEADER("soi", "5") "5: 3,4\n", .expected = "line 7: \"4\": write the number"},
        {HEADER("toc", "5") "5: 3,{1,2\n", .expected = "line 7: } is missing"},
        {HEADER("soi", "5") "5 3,1\n", .expected = "line 7: such as 5:3,1,2"},
        {HEADER("soi", "5") "5: 3,1\n", "line 7: whom it approves", .method = TALLY_APPROVAL},
        {HEADER("wmd", "5") "1,2,1.0\n", .expected = "line 1: wmd is a weighted matching graph"},
        {"# NUMBER ALTERNATIVES: 2\n1: 2\n", .expected = "1 Alternative 2"},
        {"# NUMBER ALTERNATIVES: 2\n# ALTERNATIVE NAME 0: Ann\n# ALTERNATIVE NAME 1: Bob\n1: 1,0\n",
         .expected = "1 Bob>Ann"},
        {"# NUMBER ALTERNATIVES: 1001\n", .expected = "line 1: 1 to 1000"},
        {"9: 3,1,2\n4: 1,2\n", .expected = "line 1: header is missing"},
        {YES_NO, "2 Ann=Cem; 1", .method = TALLY_APPROVAL},
        {YES_NO, "2 Ann=Cem>Bob; 1 Ann=Bob=Cem", .method = TALLY_RANKED},
        {YES_NO, "line 7: --method approval", .method = TALLY_STV},
        {HEADER("cat", "1") "# NUMBER CATEGORIES: 2\n1: 2\n", .expected = "line 8: 2 categories"},
        {MAYBE, "line 10: --map \"Maybe=yes\"", .method = TALLY_APPROVAL},
        {MAYBE, "1 Ann=Bob", .method = TALLY_APPROVAL, .table = &maybe_approves},
        {HEADER("cat", "1") "1: 2,1,3\n", .expected = "line 6: NUMBER CATEGORIES"},
        {OLD "7,7,2\n5,3,{1,2}\n2,1\n", .expected = "5 Cem, Jr.>Ann=Bob; 2 Ann"},
        {"2,,\n0,Ann,\n1,Bob,\n3,3,1\n3,1,\n", .expected = "3 Bob"},
        {OLD "7,7,2\n5,3\n", .expected = "line 5: declares 7 voters"},
        {OLD "5,10,2\n5,3,1\n5,3,2\n", .expected = "line 5: a graph of pairs"},
        {OLD "2,2,2\n1,3,1\n1,3,2\n", "line 1: tog is a tournament graph", .name = "a.tog"},
        {"2,1\n1,Pair 1\n2,Pair 2\n0,1,1\n", .expected = "line 1: wmd"},
    };
    EXPECT_ALL(examples);
}

/* --- Debian --- */

#define SHEET                                                                             \
    "\n\t\t Tally Sheet for the votes cast. \n The format is:\n \"V: vote \t\tMD5SUM\"\n" \
    "     Option 1---->: Ann\n   /  Option 2--->: Bob\n   |/  Option 3-->: None\n   ||/\n"

#define MAJORITY "Option 1->: A [3:1]\nOption 2->: B\nOption 3->: None\n"

static void tally_sheets_are_read(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {SHEET "V: 213 \t\tf00d\nV: 3-3\t ann\tAnn Lee\nV: ---\n",
         .expected = "1 Bob>Ann>None; 1 Ann=None; 1"},
        {" Option 1:   Ann\n | Option 2: Bob   |/\nV: 21 x\n", .expected = "1 Bob>Ann"},
        {"Option 1->: a\nOption 2->: b\nOption 3->: c\nOption 4->: d\nOption 5->: e\n"
         "Option 6->: f\nOption 7->: g\nOption 8->: h\nOption 9->: i\nOption A->: j\n"
         "V: A9-------1 x\n",
         .expected = "1 j>b>a"},
        {MAJORITY "V: 123\nV: 123\nV: 321\n", "line 0: 2 against 1 for the last option",
         .method = TALLY_RANKED},
        {MAJORITY "V: 123\nV: 123\nV: 1--\nV: --1\n", "2 A [3:1]>B>None; 1 A [3:1]; 1 None",
         .method = TALLY_RANKED},
        {MAJORITY "V: 312\n", "1 B>None>A [3:1]", .method = TALLY_RANKED},
        {SHEET "V: 21 x\n", .expected = "line 9: each of the 3 options"},
        {SHEET "V: 2x1 x\n", .expected = "line 9: option 2"},
        {SHEET "V: 213 x\n123 y\n", .expected = "line 10: begins with V:"},
        {SHEET " THIS IS A DUMMY TALLY SHEET.\nV: --1 x\n", .expected = "line 9: dummy sheet"},
        {"Option 1->: Ann\nOption 3->: Cem\nV: 12 x\n", .expected = "line 2: in order"},
    };
    EXPECT_ALL(examples);
}

/* --- ABIF --- */

#define APPROVALS "2:A/1=B/1>C/0\n1:A/0,C/1\n1:B=C\n"

static void abif_is_read(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"{title: \"T\"}\n{\"ballotcount\": 8}\n=A:[Ann #1] # a\n5: A > B = [C, c] # b\n2:\n"
         "1:\"C, c\">[Ann #1]\n=B:\"Bob\"\n",
         .expected = "5 Ann #1>Bob=C, c; 2; 1 C, c>Ann #1"},
        {"1:A", .expected = "1 A"},
        {"2: A/1, B/50, C/1, D\n", .expected = "2 B>A=C"},
        {"2: A/5 > B/0 > C/0\n", .expected = "2 A>B>C"},
        {"2: A/1 > B > C/5\n", .expected = "line 1: contradict"},
        {"2: A/1 = B/5\n", .expected = "line 1: contradict"},
        {"2: A, B\n", .expected = "line 1: give no order"},
        {"2: A/2, B/1 > C\n", .expected = "line 1: either commas or"},
        {"2: A/2.5, B/1\n", .expected = "line 1: whole number"},
        {"2: Ann Lee > B\n", .expected = "line 1: [square brackets]"},
        {"2: A > \n", .expected = "line 1: a candidate is missing"},
        {"2: A > a\n", .expected = "line 1: only by case"},
        {"2 * A > B\n", .expected = "line 1: a colon"},
        {"[Ann]: A\n2: A\n", .expected = "line 1: =TOKEN:[NAME]"},
        {"=A:[Ann]\n=B:[Ann]\n2: A\n", .expected = "line 2: an earlier line"},
        {"{ballotcount: 3}\n2: A\n", .expected = "line 1: declares 3 ballots, but has 2"},
        {APPROVALS, "2 A=B; 1 C; 1 B=C", .method = TALLY_APPROVAL},
        {APPROVALS, "line 0: --method approval", .method = TALLY_STV},
        {"2: A/5, B/1\n", "line 1: only the ratings 0 and 1", .method = TALLY_APPROVAL},
    };
    EXPECT_ALL(examples);
}

/* --- Cast vote records --- */

#define ELECTIONS                                                                                  \
    "\"Election\": [{\"Candidate\": [{\"@id\": \"1\", \"Name\": \"Ann\"}, {\"@id\": \"2\", "       \
    "\"Name\": \"Bob\"}], \"Contest\": [{\"@id\": \"k\", \"ContestSelection\": [{\"@id\": \"a\", " \
    "\"CandidateIds\": [\"1\"]}, {\"@id\": \"b\", \"CandidateIds\": [\"2\"]}]}]}]"
#define SNAPSHOT(id, type, first)                                                            \
    "{\"@id\": \"" id "\", \"Type\": \"" type "\", \"CVRContest\": [{\"ContestId\": \"k\", " \
    "\"CVRContestSelection\": [{\"ContestSelectionId\": \"a\", \"SelectionPosition\": "      \
    "[{\"Rank\": 1, \"IsAllocable\": \"" first "\"}]}, {\"ContestSelectionId\": \"b\", "     \
    "\"Rank\": 2}]}]}"
#define RECORD(current)                                                     \
    "{\"CurrentSnapshotId\": \"" current "\", \"CVRSnapshot\": [" SNAPSHOT( \
        "s", "original", "unknown") ", " SNAPSHOT(current, "interpreted", "no") "]}"

static void records_are_read_whole(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"{\"CVR\": [" RECORD("s-round-2") "], " ELECTIONS "}", .expected = "1 Ann>Bob"},
        {"{\"CVR\": [" RECORD("judged") "], " ELECTIONS "}", .expected = "1 Bob"},
        {"{\"CVR\": [], " ELECTIONS ",\n\"CVR\": []}", .expected = "line 2: twice"},
        {"{\"CVR\": [], " ELECTIONS "}\n{\"CVR\": []}", .expected = "line 2: more text follows"},
        {"<?xml version='1.0'?>\n<!DOCTYPE r [<!ENTITY a 'b'>]><r>&a;</r>",
         .expected = "line 2: entities are not allowed"},
        {"<!DOCTYPE r SYSTEM 'r.dtd'>\n<r>&a;</r>", .expected = "line 2: entities are not allowed"},
        {"<!DOCTYPE r [\n<!ATTLIST r a CDATA 'b'>]><r/>", .expected = "line 2: default values"},
    };
    EXPECT_ALL(examples);
}

static void a_plain_doctype_is_read(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"<!DOCTYPE r SYSTEM 'a>\"b.dtd' [<!-- it's no <!ENTITY --><!ELEMENT r ANY>"
         "<!ATTLIST r a CDATA #IMPLIED>]>\n"
         "<r><CVR><CurrentSnapshotId>s</CurrentSnapshotId><CVRSnapshot ObjectId='s'><CVRContest>"
         "<ContestId>m</ContestId><CVRContestSelection><ContestSelectionId>a</ContestSelectionId>"
         "<SelectionPosition><HasIndication>yes</HasIndication><NumberVotes>1</NumberVotes>"
         "<Rank>1</Rank></SelectionPosition></CVRContestSelection></CVRContest></CVRSnapshot></CVR>"
         "<Election><Candidate ObjectId='c'><Name>Ann</Name></Candidate><Contest ObjectId='m'>"
         "<Name>M</Name><ContestSelection ObjectId='a'><CandidateIds>c</CandidateIds>"
         "</ContestSelection></Contest></Election></r>",
         .expected = "1 Ann"}};
    EXPECT_ALL(examples);
}

static void seats_are_read_from_xml(void **state)
{
    (void)state;
    election_init(&election);
    election_read_xml(&election, slice_of_text("<r><Election><Contest><Name>M</Name><NumberElected>"
                                               "2</NumberElected></Contest></Election></r>"));
    assert_int_equal(election.seats, 2);
    election_close(&election);
}

/* --- Detection --- */

static void tables_are_not_mistaken(void **state)
{
    (void)state;
    static const char *const tables[] = {"2027: Board\nChoice 1,Choice 2\nAnn,Bob\n",
                                         "2027\nChoice 1,Choice 2\nAnn,Bob\n",
                                         "#\tAnn\tBob\n1\t1\t2\n",
                                         "10:30,Ann,Bob\n10:31,Bob,Ann\n",
                                         "Option 1: yes,Option 2: no\n1,2\n",
                                         "2,1\n1,2\n"};
    for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++) {
        struct slice text = slice_of_text(tables[i]);
        if (election_is_blt(text) || election_is_preflib(text) || election_is_debian(text) ||
            election_is_abif(text)) {
            fail_msg("%s", tables[i]);
        }
    }
}

static void the_option_names_each_format(void **state)
{
    (void)state;
    static const char *const formats[] = {"BLT",  "BLT",  "BLT", "PrefLib", "Debian",
                                          "ABIF", "JSON", "XML", "CSV"};
    size_t i = 0;
    for (; election_forms[i] != NULL; i++) {
        struct buffer contents;
        buffer_init(&contents, 100);
        buffer_append_text(&contents, "Choice 1,Choice 2\nAnn,Bob\n");
        election_init(&election);
        election.problems.file = "ballots";
        election.form = election_forms[i];
        election_read(&election, &contents);
        assert_true(i < sizeof formats / sizeof formats[0]);
        assert_non_null(election.format);
        assert_non_null(strstr(election.format, formats[i]));
        election_close(&election);
        buffer_close(&contents);
    }
    assert_int_equal(i, sizeof formats / sizeof formats[0]);
}

/* --- Limits --- */

static void fill(struct buffer *file, const char *start, const char *part, size_t size)
{
    buffer_init(file, 2 * size);
    buffer_append_text(file, start);
    while (file->size < size) {
        buffer_append_text(file, part);
    }
}

static void reading_stops_at_a_limit(void **state)
{
    (void)state;
    static const struct {
        const char *start, *part;
        size_t mib; /* read at most */
        const char *expected;
    } cases[] = {
        {"3 1\n1 1 0\n", "1 2 3 1 ", 2, "line 3: longer than the limit of 1 MiB"},
        {"1:A\n1:[", "AAAAAAAA", 2, "line 2: longer than the limit of 1 MiB"},
        {"2 1\n1 1 0\n0\n\"", "Ann Lee\n", 2, "line 4: close its quote"},
        {"Choice 1\nAnn\n\"", "B\"\"ob\n", 2, "line 3: close its quote"},
        {"{\"CVR\":\n", "[[[[", 1, "line 2: limit of 64 levels"},
        {"{\"CVR\": [{\"a\": [", "{},{},", 2, "line 1: 200000 values"},
        {"{\"CVR\": [{\"a\": \"", "aaaaaaaaaaaaaaaa", 17, "line 1: limit of 16 MiB"},
        {"<r>\n", "<a b='/>'>", 1, "line 2: limit of 32 levels"},
        {"<r>\n<CVR>", "<a/>", 2, "line 2: 200000 values"},
        {"<r><CVR/>\n<CVR><![CDATA[", "</CVR>aaaaaaaaaa", 17, "line 2: limit of 16 MiB"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct example example = {cases[i].start, .expected = cases[i].expected};
        struct buffer file;
        fill(&file, cases[i].start, cases[i].part, (cases[i].mib + 1) * FILE_LIMITS_MIB);
        assert_true(expect_bytes(&example, buffer_slice(&file)) <= cases[i].mib * FILE_LIMITS_MIB);
        buffer_close(&file);
    }
}

static void many_small_parts_are_within_the_limits(void **state)
{
    (void)state;
    static const struct {
        enum file_limits_shape shape;
        const char *start, *part;
    } cases[] = {
        {FILE_LIMITS_LINES, "# the \"best\n", "1 1 2 0\r"},
        {FILE_LIMITS_ROWS, "a 5\" disk,b\n", "\"A,\"\"\n\", \"B\"\n"},
        {FILE_LIMITS_JSON, "{\"CVR\": [", "{\"[\": [1, 2]},"},
        {FILE_LIMITS_XML, "<?x <a> ?><r>", "<a b='>'><c/><!-- <d> --></a>"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct problems problems = {.file = "ballots"};
        struct file_limits limits;
        struct buffer file;
        fill(&file, cases[i].start, cases[i].part, 3 * FILE_LIMITS_MIB);
        file_limits_init(&limits, cases[i].shape, &problems);
        assert_true(file_limits_check(&limits, buffer_slice(&file)));
        buffer_close(&file);
    }
}

static void elections_have_one_limit_together(void **state)
{
    (void)state;
    static const char *const cases[][3] = {{"{\"Election\": [", "0,", "0]}"},
                                           {"<r>", "<Election><a/><a/><a/></Election>", "</r>"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct example example = {cases[i][0], .expected = "line 1: elections together"};
        struct buffer file;
        fill(&file, cases[i][0], cases[i][1], 2 * FILE_LIMITS_MIB);
        buffer_append_text(&file, cases[i][2]);
        (void)expect_bytes(&example, buffer_slice(&file));
        buffer_close(&file);
    }
}

static void endless_input_is_refused(void **state)
{
    (void)state;
    struct buffer contents;
    struct bounded_file input;
    char text[] = "2 1\n1 1 0\n";
    FILE *file = fmemopen(text, sizeof text - 1, "r");
    assert_non_null(file);
    buffer_init(&contents, FILE_LIMITS_BYTES);
    election_init(&election);
    election.problems.file = "-";
    bounded_file_begin(&input, file, FILE_LIMITS_BYTES, &contents);
    input.size = (size_t)2048 * 1024 * 1024 - strlen(text) + 1; /* as if so much had come before */
    assert_true(election_check(&election, &input));
    assert_int_equal(bounded_file_finish(&input), CONCLAVE_TOO_LARGE);
    bounded_file_close(&input);
    assert_int_equal(fclose(file), 0);
    election_close(&election);
    buffer_close(&contents);
}

/* JSON cannot hold the name of this file, but the invalid ballot in it must still be reported. */
static void a_problem_is_kept_if_the_file_name_is_not_utf8(void **state)
{
    (void)state;
    election_init(&election);
    election.problems.file = "caf\xe9.blt";
    election_read_blt(&election, slice_of_text("2 1\n3 1 2 0\n4 9 0\n0\n\"A\"\n\"B\"\n\"T\"\n"));
    assert_int_equal(problems_count(&election.problems), 1);
    assert_string_equal(convert_text(json_array_get(election.problems.items, 0), "file"),
                        "caf\\xe9.blt");
    election_close(&election);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ids_of_ballots_have_one_reading),
        cmocka_unit_test(ballots_of_blt_end_clearly),
        cmocka_unit_test(names_of_blt_are_found),
        cmocka_unit_test(no_break_spaces_are_spaces),
        cmocka_unit_test(preflib_is_read),
        cmocka_unit_test(tally_sheets_are_read),
        cmocka_unit_test(abif_is_read),
        cmocka_unit_test(records_are_read_whole),
        cmocka_unit_test(a_plain_doctype_is_read),
        cmocka_unit_test(seats_are_read_from_xml),
        cmocka_unit_test(tables_are_not_mistaken),
        cmocka_unit_test(the_option_names_each_format),
        cmocka_unit_test(reading_stops_at_a_limit),
        cmocka_unit_test(many_small_parts_are_within_the_limits),
        cmocka_unit_test(elections_have_one_limit_together),
        cmocka_unit_test(endless_input_is_refused),
        cmocka_unit_test(a_problem_is_kept_if_the_file_name_is_not_utf8),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
