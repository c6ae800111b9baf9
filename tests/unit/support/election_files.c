/* Writes an election in the formats that are not tables: see election_sample.h. */
#include <jansson.h>
#include <string.h>

#include "common/base/assert.h"
#include "unit/support/election_sample.h"

/* How a format writes a ranking. */
struct notation {
    const char *next;                 /* between two ranks */
    const char *open, *equal, *close; /* before, between and after candidates of equal rank */
    const char *before, *after;       /* around a candidate */
    bool has_names;                   /* otherwise candidates are numbers, from 1 */
    bool is_complete;                 /* the candidates without a rank share the last one */
};

static void print_ranking(FILE *text, const struct sample *sample,
                          const struct sample_ballot *ballot, const struct notation *notation)
{
    uint32_t last = sample->candidate_count;
    for (uint32_t rank = 1; rank <= last + notation->is_complete; rank++) {
        uint32_t at[SAMPLE_CANDIDATES_MAX];
        uint32_t count = sample_at(sample, ballot, rank > last ? 0 : rank, at);
        fputs(count > 0 && rank > 1 ? notation->next : "", text);
        fputs(count > 1 ? notation->open : "", text);
        for (uint32_t i = 0; i < count; i++) {
            fprintf(text, "%s%s", i == 0 ? "" : notation->equal, notation->before);
            if (notation->has_names) {
                fprintf(text, "%s%s", sample->names[at[i]], notation->after);
            } else {
                fprintf(text, "%u%s", at[i] + 1, notation->after);
            }
        }
        fputs(count > 1 ? notation->close : "", text);
    }
}

/* Ends a line. In a file that is not plain, adds some spaces, empty lines and comments. */
static void end_line(const struct sample_file *file, bool has_comments)
{
    static const char *const ends[] = {"\n", "\n", " \n", "\t\n", "\n\n", " # 2 checked\n"};
    fputs(file->is_plain ? "\n" : ends[random_in(0, has_comments ? 5 : 4)], file->text);
}

/* --- BLT --- */

enum blt_start {
    BLT_WEIGHT,
    BLT_ID,
    BLT_ID_AND_WEIGHT
};

static void print_blt_ballots(struct sample_file *file, const struct sample *sample,
                              enum blt_start start)
{
    const char *space = file->is_plain || random_one_in(2) ? " " : "\t";
    const struct notation notation = {space, "", "=", "", "", "", false, false};
    fputs(file->is_plain || random_one_in(2) ? "" : "# Chair, 2027\n", file->text);
    fprintf(file->text, "%u 1", sample->candidate_count);
    end_line(file, true);
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        const struct sample_ballot *ballot = &sample->ballots[i];
        for (uint32_t copy = 0; copy < (start == BLT_WEIGHT ? 1 : ballot->weight); copy++) {
            if (start == BLT_WEIGHT) {
                fprintf(file->text, "%u%s", ballot->weight, space);
            } else {
                fprintf(file->text, "(b-%u-%u) %s", i, copy, start == BLT_ID ? "" : "1 ");
            }
            print_ranking(file->text, sample, ballot, &notation);
            fprintf(file->text, "%s0", space);
            end_line(file, true);
        }
    }
    fputs("0\n", file->text);
}

static void print_blt_names(struct sample_file *file, const struct sample *sample)
{
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        fprintf(file->text, "\"%s\"", sample->names[i]);
        end_line(file, true);
    }
    fputs("\"Chair\"\n", file->text);
}

static void print_alternatives(FILE *text, const struct sample *sample)
{
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        fprintf(text, "# ALTERNATIVE NAME %u: %s\n", i + 1, sample->names[i]);
    }
}

static void write_blt(struct sample_file *file, const struct sample *sample)
{
    print_blt_ballots(file, sample, BLT_WEIGHT);
    print_blt_names(file, sample);
}

static void write_blt_of_droop(struct sample_file *file, const struct sample *sample)
{
    print_blt_ballots(file, sample, BLT_ID);
    print_blt_names(file, sample);
}

static void write_blt_of_openstv(struct sample_file *file, const struct sample *sample)
{
    print_blt_ballots(file, sample, BLT_ID_AND_WEIGHT);
    print_blt_names(file, sample);
}

static void write_blt_with_comments(struct sample_file *file, const struct sample *sample)
{
    print_blt_ballots(file, sample, BLT_WEIGHT);
    print_alternatives(file->text, sample);
    fputs("Calton ward\n", file->text);
}

/* Scottish councils write the party after each name. */
static void write_blt_with_parties(struct sample_file *file, const struct sample *sample)
{
    static const char *const parties[] = {"Independent", "Garden Party"};
    print_blt_ballots(file, sample, BLT_WEIGHT);
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        fprintf(file->text, "\"%s\" \"%s\"\n", sample->names[i], SAMPLE_PICK(parties));
    }
    fputs("\"Ward 2\"", file->text);
}

/* --- PrefLib --- */

static void print_preflib(struct sample_file *file, const struct sample *sample, bool is_complete)
{
    const char *comma = file->is_plain || random_one_in(2) ? "," : ", ";
    const struct notation notation = {comma, "{", comma, "}", "", "", false, is_complete};
    bool has_ties = sample->has_equal_ranks || (is_complete && !sample->is_complete);
    uint32_t weights[SAMPLE_BALLOTS_MAX] = {0};
    uint32_t different = 0;
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        const struct sample_ballot *ballot = &sample->ballots[i];
        uint32_t same = 0;
        while (memcmp(sample->ballots[same].ranks, ballot->ranks, sizeof ballot->ranks) != 0) {
            same++;
        }
        weights[same] += ballot->weight;
        different += same == i;
    }
    fprintf(file->text,
            "# TITLE: Chair\n# DATA TYPE: %co%c\n# NUMBER ALTERNATIVES: %u\n"
            "# NUMBER VOTERS: %u\n# NUMBER UNIQUE ORDERS: %u\n",
            has_ties ? 't' : 's', is_complete || sample->is_complete ? 'c' : 'i',
            sample->candidate_count, sample->voters, different);
    print_alternatives(file->text, sample);
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        if (weights[i] > 0) {
            fprintf(file->text, "%u: ", weights[i]);
            print_ranking(file->text, sample, &sample->ballots[i], &notation);
            end_line(file, false);
        }
    }
}

static void write_preflib(struct sample_file *file, const struct sample *sample)
{
    print_preflib(file, sample, false);
}

/* A single candidate in the last place gets a vote in no round of an instant runoff that has a
 * choice, so completing the rankings changes no result. */
static void write_preflib_complete(struct sample_file *file, const struct sample *sample)
{
    print_preflib(file, sample, true);
}

/* --- Debian --- */

static void write_tally_sheet(struct sample_file *file, const struct sample *sample)
{
    const char *bars = "|||||||";
    int count = (int)sample->candidate_count;
    fputs("\n\t\t       Tally Sheet for the votes cast. \n \n   The format is:\n"
          "       \"V: vote \tLogin\tName\"\n -=-=-=-=-=-=-=-=-=-=-=-=-=-=-=-=-=-=\n\n",
          file->text);
    for (int i = 0; i < count; i++) {
        fprintf(file->text, "   %.*s%s  Option %d%.*s>: %s\n", i == 0 ? 0 : i - 1, bars,
                i == 0 ? "" : "/", i + 1, count + 1 - i, "--------", sample->names[i]);
    }
    fprintf(file->text, "   %.*s/\n", count - 1, bars);
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        for (uint32_t copy = 0; copy < sample->ballots[i].weight; copy++) {
            fputs("V: ", file->text);
            for (int j = 0; j < count; j++) {
                fputc("-1234567"[sample->ballots[i].ranks[j]], file -> text);
            }
            fprintf(file->text, "\t%12s%u%u\tIda Voss", "ida", i, copy);
            end_line(file, false);
        }
    }
}

/* --- ABIF --- */

static void print_abif_tokens(struct sample_file *file, const struct sample *sample)
{
    fputs(random_one_in(2) ? "{\"title\": \"Chair\"}\n" : "", file->text);
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        fprintf(file->text, "=c%u:[%s]", i + 1, sample->names[i]);
        end_line(file, true);
    }
}

static void write_abif(struct sample_file *file, const struct sample *sample)
{
    static const struct notation notations[] = {{">", "", "=", "", "c", "", false, false},
                                                {" > ", "", " = ", "", "[", "]", true, false}};
    const struct notation *notation = &SAMPLE_PICK(notations);
    if (!notation->has_names) {
        print_abif_tokens(file, sample);
    }
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        fprintf(file->text, "%u:", sample->ballots[i].weight);
        print_ranking(file->text, sample, &sample->ballots[i], notation);
        end_line(file, true);
    }
}

/* Writes scores in the order of the candidates. The greatest score is the best. */
static void write_abif_scores(struct sample_file *file, const struct sample *sample)
{
    print_abif_tokens(file, sample);
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        const char *separator = ":";
        fprintf(file->text, "%u", sample->ballots[i].weight);
        for (uint32_t j = 0; j < sample->candidate_count; j++) {
            if (sample->ballots[i].ranks[j] != 0) {
                fprintf(file->text, "%s c%u/%u", separator, j + 1,
                        14 - sample->ballots[i].ranks[j]);
                separator = ",";
            }
        }
        end_line(file, true);
    }
}

/* --- Cast vote records (NIST SP 1500-103) --- */

static json_t *make_record(const struct sample *sample, const struct sample_ballot *ballot)
{
    json_t *selections = json_array();
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        if (ballot->ranks[i] != 0) {
            json_array_append_new(
                selections, json_pack("{s:o, s:[{s:s, s:i, s:i}]}", "ContestSelectionId",
                                      json_sprintf("s%u", i), "SelectionPosition", "HasIndication",
                                      "yes", "NumberVotes", 1, "Rank", (int)ballot->ranks[i]));
        }
    }
    return json_pack("{s:s, s:[{s:s, s:s, s:[{s:s, s:o}]}]}", "CurrentSnapshotId", "now",
                     "CVRSnapshot", "@id", "now", "Type", "original", "CVRContest", "ContestId",
                     "chair", "CVRContestSelection", selections);
}

static json_t *make_report(const struct sample *sample)
{
    json_t *records = json_array();
    json_t *candidates = json_array();
    json_t *selections = json_array();
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        for (uint32_t copy = 0; copy < sample->ballots[i].weight; copy++) {
            json_array_append_new(records, make_record(sample, &sample->ballots[i]));
        }
    }
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        json_array_insert_new(
            candidates, random_in(0, i),
            json_pack("{s:o, s:s}", "@id", json_sprintf("c%u", i), "Name", sample->names[i]));
        json_array_insert_new(selections, random_in(0, i),
                              json_pack("{s:o, s:[o]}", "@id", json_sprintf("s%u", i),
                                        "CandidateIds", json_sprintf("c%u", i)));
    }
    json_t *report = json_pack("{s:o, s:[{s:o, s:[{s:s, s:s, s:o}]}]}", "CVR", records, "Election",
                               "Candidate", candidates, "Contest", "@id", "chair", "Name", "Chair",
                               "ContestSelection", selections);
    ASSERT(report != NULL);
    return report;
}

static void write_json(struct sample_file *file, const struct sample *sample)
{
    json_t *report = make_report(sample);
    int failed = json_dumpf(report, file->text,
                            file->is_plain ? JSON_INDENT(2)
                                           : JSON_COMPACT | JSON_SORT_KEYS | JSON_ENSURE_ASCII);
    ASSERT(failed == 0);
    json_decref(report);
}

/* Prints a value of the report as XML. The samples have no characters that XML must escape. */
// NOLINTNEXTLINE(misc-no-recursion): as deep as the report
static void print_element(FILE *text, const char *prefix, const char *name, json_t *value)
{
    const char *id = json_string_value(json_object_get(value, "@id"));
    const char *key;
    json_t *item;
    if (json_is_array(value)) {
        for (size_t i = 0; i < json_array_size(value); i++) {
            print_element(text, prefix, name, json_array_get(value, i));
        }
        return;
    }
    fprintf(text, "<%s%s", prefix, name);
    if (id != NULL) {
        fprintf(text, " ObjectId=\"%s\"", id);
    }
    fprintf(text, ">%s", json_is_string(value) ? json_string_value(value) : "");
    if (json_is_integer(value)) {
        fprintf(text, "%" JSON_INTEGER_FORMAT, json_integer_value(value));
    }
    json_object_foreach(value, key, item)
    {
        if (key[0] != '@') {
            print_element(text, prefix, key, item);
        }
    }
    fprintf(text, "</%s%s>\n", prefix, name);
}

static void write_xml(struct sample_file *file, const struct sample *sample)
{
    const char *prefix = file->is_plain ? "" : "cdf:";
    json_t *report = make_report(sample);
    fprintf(file->text,
            "<?xml version=\"1.0\"?>\n"
            "<%sCastVoteRecordReport xmlns%s=\"http://itl.nist.gov/ns/voting/1500-103/v1\">\n",
            prefix, file->is_plain ? "" : ":cdf");
    print_element(file->text, prefix, "CVR", json_object_get(report, "CVR"));
    print_element(file->text, prefix, "Election", json_object_get(report, "Election"));
    fprintf(file->text, "</%sCastVoteRecordReport>\n", prefix);
    json_decref(report);
}

const struct sample_form sample_files[] = {
    {"BLT", "chair.blt", .write = write_blt},
    {"BLT with the ids of Droop", "chair.blt", .write = write_blt_of_droop},
    {"BLT with the ids of OpenSTV", "chair.blt", .write = write_blt_of_openstv},
    {"BLT with names in comments", "chair.blt", .write = write_blt_with_comments},
    {"BLT with parties", "chair.blt", .write = write_blt_with_parties},
    {"PrefLib", "chair.toi", .write = write_preflib},
    {"PrefLib, complete", "chair.toc", .write = write_preflib_complete},
    {"Debian's tally sheet", "vote_001_tally.txt", .write = write_tally_sheet},
    {"ABIF", "chair.abif", .write = write_abif},
    {"ABIF with scores", "chair.abif", .write = write_abif_scores},
    {"cast vote records in JSON", "cvr.json", .write = write_json},
    {"cast vote records in XML", "cvr.xml", .write = write_xml},
    {.name = NULL}};
