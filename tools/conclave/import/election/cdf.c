/* See cdf.h. */
#include "import/election/cdf.h"

#include <string.h>

#include "common/json/convert.h"

#define NAMES_BYTES 511u /* size limit of the list of contests in an error message */

/* --- The contest --- */

/* Finds the object with this "@id" in a list. */
static const json_t *find_by_id(const json_t *list, const char *id)
{
    size_t i;
    const json_t *item;
    json_array_foreach(list, i, item)
    {
        if (strcmp(convert_text(item, "@id"), id) == 0) {
            return item;
        }
    }
    return NULL;
}

static bool find_contest(struct cdf *cdf)
{
    const char *wanted = cdf->election->contest;
    cdf->election->has_contests = true;
    struct builder names = builder_begin(&cdf->election->scope);
    size_t found = 0;
    size_t i;
    size_t j;
    json_t *election;
    json_t *contest;
    json_array_foreach(cdf->elections, i, election)
    {
        json_array_foreach(json_object_get(election, "Contest"), j, contest)
        {
            const char *name = convert_text(contest, "Name");
            if (names.size < NAMES_BYTES) {
                builder_format(&names, "%s%s", names.size == 0 ? "" : ", ", name);
            }
            if (wanted == NULL || strcasestr(name, wanted) != NULL ||
                strcmp(convert_text(contest, "@id"), wanted) == 0) {
                cdf->contest = contest;
                found++;
            }
        }
    }
    if (found != 1) {
        builder_cut(&names, names.size < NAMES_BYTES ? names.size : NAMES_BYTES);
        problems_add(&cdf->election->problems, 0,
                     names.size == 0  ? "no contest: this is no file of cast vote records%s"
                     : wanted == NULL ? "several contests: choose one with --contest and a part of "
                                        "its name: %s"
                                      : "no contest, or more than one, has --contest in its name: "
                                        "%s",
                     names.text);
    }
    return found == 1;
}

/* Returns an object that maps the ids of candidates to the candidates, or NULL. */
static json_t *candidates_by_id(const struct cdf *cdf)
{
    json_t *candidates = json_object();
    size_t i;
    size_t j;
    const json_t *election;
    json_t *candidate;
    json_array_foreach(cdf->elections, i, election)
    {
        json_array_foreach(json_object_get(election, "Candidate"), j, candidate)
        {
            const char *id = convert_text(candidate, "@id");
            if (id[0] != '\0' && json_object_get(candidates, id) == NULL) {
                (void)json_object_set(candidates, id, candidate);
            }
        }
    }
    return candidates;
}

/* Returns the name of the first candidate of a ContestSelection, "Write-in" for any write-in, or ""
 * if it has no candidate. */
static const char *name_of(const json_t *candidates, const json_t *selection)
{
    const char *id = convert_item_text(json_object_get(selection, "CandidateIds"), 0);
    if (json_is_true(json_object_get(selection, "IsWriteIn")) ||
        strcmp(convert_text(selection, "IsWriteIn"), "true") == 0) {
        return "Write-in";
    }
    return convert_text(json_object_get(candidates, id), "Name");
}

/* Reads a number, which XML and some programs write as a string. Returns 0 if there is none, or if
 * it is greater than `most`. */
static uint32_t number_of(const json_t *object, const char *key, uint32_t most)
{
    const json_t *value = json_object_get(object, key);
    uint64_t number = json_is_integer(value) && json_integer_value(value) > 0
                          ? (uint64_t)json_integer_value(value)
                          : convert_u64(object, key);
    return number > most ? 0 : (uint32_t)number;
}

static bool add_candidates(struct cdf *cdf, const json_t *candidates)
{
    size_t i;
    const json_t *selection;
    election_copy_text(cdf->election->title, sizeof cdf->election->title,
                       slice_of_text(convert_text(cdf->contest, "Name")));
    cdf->election->seats = number_of(cdf->contest, "NumberElected", ELECTION_CANDIDATES_MAX);
    json_array_foreach(json_object_get(cdf->contest, "ContestSelection"), i, selection)
    {
        const char *id = convert_text(selection, "@id");
        const char *name = name_of(candidates, selection);
        uint32_t candidate = name[0] == '\0'
                                 ? ELECTION_CANDIDATES_MAX
                                 : election_candidate(cdf->election, slice_of_text(name), true);
        if (candidate == ELECTION_CANDIDATES_MAX) {
            problems_add(&cdf->election->problems, 0,
                         name[0] == '\0' ? "the selection \"%s\" has no candidate"
                                         : "the selection \"%s\" is one of more than 1,000",
                         id);
            return false;
        }
        (void)json_object_set_new(cdf->selections, id, json_integer(candidate));
    }
    return true;
}

bool cdf_choose(struct cdf *cdf)
{
    ASSERT(cdf != NULL && cdf->selections == NULL);
    cdf->selections = json_object();
    json_t *candidates = candidates_by_id(cdf);
    bool good = find_contest(cdf) && add_candidates(cdf, candidates);
    json_decref(candidates);
    return good;
}

void cdf_close(struct cdf *cdf)
{
    json_decref(cdf->elections);
    json_decref(cdf->selections);
}

/* --- The records --- */

static bool says_no(const json_t *position, const char *key)
{
    return strcmp(convert_text(position, key), "no") == 0;
}

/* Adds the ranks of a CVRContestSelection to the ballot. Skips marks that a scanner or an
 * adjudicator has declared invalid (NIST SP 1500-103, 3.4.2). Returns false if a rank is
 * missing. */
static bool mark_selection(const json_t *selection, uint32_t candidate,
                           struct election_marks *marks)
{
    size_t i;
    const json_t *position;
    uint32_t own = number_of(selection, "Rank", ELECTION_RANKS_MAX);
    if (own > 0) {
        return election_mark(marks, own, candidate);
    }
    json_array_foreach(json_object_get(selection, "SelectionPosition"), i, position)
    {
        if (says_no(position, "HasIndication") || says_no(position, "IsAllocable")) {
            continue;
        }
        uint32_t rank = number_of(position, "Rank", ELECTION_RANKS_MAX);
        if (rank == 0 || !election_mark(marks, rank, candidate)) {
            return false;
        }
    }
    return true;
}

/* Adds the selections of a CVRContest to the ballot. Returns NULL, or the problem. */
static const char *mark_contest(const struct cdf *cdf, const json_t *contest,
                                struct election_marks *marks)
{
    size_t i;
    const json_t *selection;
    marks->count = 0;
    json_array_foreach(json_object_get(contest, "CVRContestSelection"), i, selection)
    {
        const char *id = convert_text(selection, "ContestSelectionId");
        const json_t *candidate = json_object_get(cdf->selections, id);
        if (strcmp(convert_text(selection, "Status"), "needs-adjudication") == 0) {
            continue;
        }
        if (candidate == NULL) {
            return scope_format(&cdf->election->scope,
                                "this record selects \"%.60s\", which the contest does not have",
                                id);
        }
        if (!mark_selection(selection, (uint32_t)json_integer_value(candidate), marks)) {
            return scope_format(&cdf->election->scope,
                                "this record selects \"%.60s\" without a rank", id);
        }
    }
    return NULL;
}

/* Returns the snapshot with the voter's marks, or NULL. That is the current snapshot, except in the
 * records that RCTab writes after a count. These have a snapshot ID-round-N for each round, in
 * which only the mark that counts in this round is allocable. The voter's marks are in the snapshot
 * ID. */
static const json_t *snapshot_of(struct cdf *cdf, const json_t *record)
{
    const json_t *snapshots = json_object_get(record, "CVRSnapshot");
    const char *current = convert_text(record, "CurrentSnapshotId");
    size_t i;
    const json_t *snapshot;
    json_array_foreach(snapshots, i, snapshot)
    {
        const char *id = convert_text(snapshot, "@id");
        size_t size = strlen(id);
        if (strcmp(convert_text(snapshot, "Type"), "original") == 0 &&
            strncmp(current, id, size) == 0 && strncmp(current + size, "-round-", 7) == 0) {
            election_remark(cdf->election, "the records also have the rounds of an earlier count: "
                                           "the original marks of the voters are read");
            return snapshot;
        }
    }
    return find_by_id(snapshots, current);
}

const char *cdf_add_record(struct cdf *cdf, const json_t *record, struct slice source)
{
    const json_t *snapshot = snapshot_of(cdf, record);
    const char *contest_id = convert_text(cdf->contest, "@id");
    struct election_marks marks;
    size_t i;
    const json_t *contest;
    if (snapshot == NULL) {
        return "this record has no current snapshot";
    }
    json_array_foreach(json_object_get(snapshot, "CVRContest"), i, contest)
    {
        if (strcmp(convert_text(contest, "ContestId"), contest_id) == 0) {
            const char *problem = mark_contest(cdf, contest, &marks);
            if (problem == NULL) {
                election_add_ballots(cdf->election, &marks, 1, source);
            }
            return problem;
        }
    }
    return NULL; /* the contest was not on this ballot */
}
