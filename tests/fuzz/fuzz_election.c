/* Fuzzes the readers of elections in all formats, and the check of their limits
 * (tools/conclave/commands/proposals/election). What they accept must be countable by every method,
 * with the same number of ballots. Everything else must be reported as a problem with a line of the
 * file.
 *
 * fuzz: -max_len=800
 */
#include "common/codec/envelope.h"
#include "common/codec/utf8.h"
#include "fuzz/harness.h"
#include "common/json/convert.h"
#include "tools/conclave/import/election/formats.h"
#include "tools/conclave/import/election/recount.h"

static const enum tally_method methods[] = {TALLY_STV, TALLY_RANKED, TALLY_APPROVAL};

void fuzz_open(void)
{
}

static void look_at_problems(const struct problems *problems, struct slice input)
{
    uint64_t lines = 1;
    for (size_t i = 0; i < input.size; i++) {
        lines += input.data[i] == '\n' || input.data[i] == '\r';
    }
    size_t i;
    const json_t *item;
    json_array_foreach(problems->items, i, item)
    {
        ASSERT(convert_text(item, "text")[0] != '\0');
        ASSERT(convert_u64(item, "line") <= lines + 1);
    }
}

static void look_at_count(const struct recount *recount, const struct election *election)
{
    json_t *question = recount_count(recount);
    ASSERT(question != NULL);
    ASSERT(recount->weight == election->weight);
    for (uint32_t i = 0; i < recount->contest.options; i++) {
        ASSERT(envelope_id_valid(slice_of_text(recount->options[i].id)));
        ASSERT(codec_utf8_valid(slice_of_text(recount->options[i].title)));
        for (uint32_t j = 0; j < i; j++) {
            ASSERT(strcmp(recount->options[i].id, recount->options[j].id) != 0);
        }
    }
    json_decref(question);
}

static void count(struct election *election, unsigned form)
{
    struct recount recount;
    enum tally_method method = methods[form % 3];
    const struct recount_rules rules = {
        .rule = {.method = method,
                 .base = TALLY_DECISIVE,
                 .pass = {0, 1},
                 .comparison = TALLY_AT_LEAST,
                 .unranked = form / 3 % 2 == 0 ? TALLY_UNRANKED_LAST : TALLY_UNRANKED_SKIP,
                 .tie = method == TALLY_STV ? TALLY_TIE_LISTED : TALLY_TIE_SAID},
        .overvotes = method == TALLY_STV ? RECOUNT_SKIP + form / 6 % 2 : form / 6 % 3,
        .gaps = form / 18 % 2 == 0 ? RECOUNT_GAPS_ANY : 1,
        .stops_at_repeat = form / 36 % 2 == 1};
    if (recount_open(&recount, election, &rules)) {
        look_at_count(&recount, election);
    }
    recount_close(&recount);
}

/* Returns the value of --format with this index, or NULL behind the last one. */
static const char *form_at(unsigned index)
{
    unsigned i = 0;
    while (i < index && election_forms[i] != NULL) {
        i++;
    }
    return election_forms[i];
}

static void check_and_read(struct election *election, struct slice input, struct buffer *contents)
{
    struct bounded_file file;
    FILE *stream = input.size == 0 ? NULL
                                   : fmemopen((void *)(uintptr_t)input.data, input.size, "r");
    if (stream == NULL) {
        election_read(election, contents);
        return;
    }
    bounded_file_begin(&file, stream, contents->limit, contents);
    if (election_check(election, &file)) {
        ASSERT(bounded_file_finish(&file) == CONCLAVE_OK);
        ASSERT(slice_equal(buffer_slice(contents), input));
        election_read(election, contents);
    } else {
        ASSERT(problems_count(&election->problems) == 1);
    }
    bounded_file_close(&file);
    (void)fclose(stream);
}

void fuzz_run(struct slice input)
{
    static struct election election; /* large */
    struct buffer contents;
    unsigned form = fuzz_take(&input);
    buffer_init(&contents, 1u << 20);
    election_init(&election);
    election.problems.file = "ballots";
    election.method = methods[form % 3];
    election.form = form < 128 ? NULL : form_at(form % 16);
    check_and_read(&election, input, &contents);
    if (problems_count(&election.problems) == 0) {
        count(&election, form);
    }
    look_at_problems(&election.problems, input);
    election_close(&election);
    buffer_close(&contents);
}

void fuzz_seeds(void)
{
    fuzz_seed_text(
        "xml",
        "\1<R><CVR><CurrentSnapshotId>s</CurrentSnapshotId><CVRSnapshot ObjectId='s'><CVRContest>"
        "<ContestId>k</ContestId><CVRContestSelection><ContestSelectionId>a</ContestSelectionId>"
        "<Rank>1</Rank></CVRContestSelection></CVRContest></CVRSnapshot></CVR><Election><Candidate "
        "ObjectId='1'><Name>A</Name></Candidate><Candidate ObjectId='2'><Name>B</Name></Candidate>"
        "<Contest ObjectId='k'><Name>M</Name><ContestSelection ObjectId='a'><CandidateIds>1"
        "</CandidateIds></ContestSelection><ContestSelection ObjectId='b'><CandidateIds>2"
        "</CandidateIds></ContestSelection></Contest></Election></R>");
    fuzz_seed_text("blt", "\1"
                          "4 2\n-2\n3 1 3 4 0\n2 4 1=3 0\n1 - 2 0\n0\n\"A\"\n\"B\"\nC\nD\nT\n");
    fuzz_seed_text("lines", "\2"
                            "# x\n2 1 /* y */\n[withdrawn 1]\n(a) 1 2\n7 2 1\n0\n\"A \"\"\"\nB\nT");
    fuzz_seed_text("ids", "\1"
                          "2 1\n[nick a b]\n(x) 1 1 b 0\n0\n\"A\" \"P\"\n\"B\" \"Q\"\n\"T\"\n");
    fuzz_seed_text("comments",
                   "\1"
                   "2 1,\n1 2 0,\n0\n# ALTERNATIVE NAME 1: A\n# ALTERNATIVE NAME 2: B\nT");
    fuzz_seed_text("preflib", "\1"
                              "# TITLE: T\n# DATA TYPE: toi\n# NUMBER ALTERNATIVES: 3\n"
                              "# NUMBER VOTERS: 7\n5: 3,{1,2}\n2: 1\n");
    fuzz_seed_text("categories", "\2"
                                 "# NUMBER ALTERNATIVES: 2\n# NUMBER CATEGORIES: 2\n"
                                 "# ALTERNATIVE NAME 0: A\n# ALTERNATIVE NAME 1: B\n1: {0,1},{}\n");
    fuzz_seed_text("old", "\1"
                          "2\n1,A\n2,B\n3,3,2\n2,1,2\n1,{1,2}\n");
    fuzz_seed_text("debian", "\1"
                             " Option 1-->: A\n/ Option 2->: B |/\nV: 21 x\nV: -1\ty\n");
    fuzz_seed_text("abif", "\1"
                           "{title: \"T\"}\n{ballotcount: 7}\n=A:[A a]\n5: A>B=[C c] # x\n"
                           "2: A/1, \"B\"/5\n");
    fuzz_seed_text("ranks", "\3"
                            "Id,Mayor 1,Mayor 2,Count\n1,Ann,Bob,2\n2,overvote,,1\n");
    fuzz_seed_text("grid", "\4"
                           "id;Ann;Bob\n1;1;2\n2;2;No opinion\n3;x;\n");
    fuzz_seed_text("form", "\1"
                           "Title\n\nTimestamp,Chair [Ann],Chair [Bob],Paid?\n9:00,First "
                           "choice,2nd,Yes\n9:01,N/A,1,No\nTotal,3,3,\n");
    fuzz_seed_text("list", "\1"
                           "ID,Start time,Put them in order\n1,9:00,Ann;Bob;\n2,9:01,Bob;Ann;\n");
    fuzz_seed_text("worded",
                   "\1"
                   "Your 2nd choice,Why?,First choice\nAnn|Bob,so,Cem\nCem,,\"Ann, Cem\"\n,,Ann\n");
    fuzz_seed_text("marks", "\5"
                            "Choice_1_1:M:1:V:Ann:P,Choice_2_1:M:1:V:Bob:P\n1,0\n0,1\n");
    fuzz_seed_text(
        "records",
        "\6{\"CVR\":[{\"CurrentSnapshotId\":\"s\",\"CVRSnapshot\":[{\"@id\":\"s\","
        "\"CVRContest\":[{\"ContestId\":\"k\",\"CVRContestSelection\":[{"
        "\"ContestSelectionId\":\"a\",\"Rank\":1}]}]}]}],\"Election\":[{\"Candidate\":"
        "[{\"@id\":\"1\",\"Name\":\"Ann\"},{\"@id\":\"2\",\"Name\":\"Bob\"}],\"Contest\":"
        "[{\"@id\":\"k\",\"Name\":\"M\",\"ContestSelection\":[{\"@id\":\"a\","
        "\"CandidateIds\":[\"1\"]},{\"@id\":\"b\",\"CandidateIds\":[\"2\"]}]}]}]}");
}
