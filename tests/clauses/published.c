/* Replays published votes of real bodies under their templates, with the real ballots. The expected
 * results are those that the bodies published.
 *
 * The ballots are not part of this project. The tests are skipped unless these files are in
 * CONCLAVE_PUBLISHED_VOTES, or in ../shared/data/published-votes beside the checkout:
 *
 * - kubernetes-2017.csv and kubernetes-2024.csv, by the Kubernetes Authors, are 2017/BALLOTS.csv
 *   and 2024/ballots.csv in https://github.com/kubernetes/community, under elections/steering. The
 *   candidates, their employers and the results are in the same folders. The other members of the
 *   committee are from its README in https://github.com/kubernetes/steering, and from the
 *   announcement of the result of 2024.
 * - debian-2019.txt, by the Debian Project, is https://www.debian.org/vote/2019/vote_002_tally.txt.
 *   The proposers, the seconds and the result are on the page vote_002 beside it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <conclave_source_dir.h>

#include "clauses/elections.h"
#include "common/base/numbers.h"

#define FILE_BYTES 65536u

/* Returns the text of a published file, or skips the scenario. */
static char *read_published(const char *name)
{
    const char *folder = getenv("CONCLAVE_PUBLISHED_VOTES");
    folder = folder != NULL ? folder : CONCLAVE_SOURCE_DIR "/../shared/data/published-votes";
    FILE *file = fopen(TEXT("%s/%s", folder, name), "r");
    if (file == NULL) {
        stage.is_finished = true;
        skip();
        return NULL;
    }
    char *text = scope_own(&stage.scope, calloc(FILE_BYTES, 1), free);
    assert_in_range(fread(text, 1, FILE_BYTES, file), 1, FILE_BYTES - 1);
    (void)fclose(file);
    return text;
}

/* Casts a ballot that gives each option a rank from 1, or 0 for none. Ranks can be equal. */
static void cast_ranks(const char *voter, struct answer options, const unsigned *ranks,
                       const char *id)
{
    struct builder places = builder_begin(&stage.scope);
    for (unsigned rank = 1; rank <= answer_count(options, ""); rank++) {
        struct builder equals = builder_begin(&stage.scope);
        for (size_t i = 0; i < answer_count(options, ""); i++) {
            if (ranks[i] == rank) {
                builder_add_item(&equals, ",", TEXT("'%s'", answer_text(options, TEXT("%zu", i))));
            }
        }
        if (equals.text[0] != '\0') {
            builder_add_item(&places, ",", TEXT("[%s]", equals.text));
        }
    }
    vote(voter, TEXT("[%s]", places.text), id);
}

static struct answer decision_on(const char *id)
{
    return stage_ask("decision.get", "{'poll':'%s','question':'%s'}", stage_poll_of(id), id);
}

/* Expects the places of the result, without ties. */
static void expect_order(const char *id, const char *expected)
{
    struct builder order = builder_begin(&stage.scope);
    answer_foreach (place, decision_on(id), "tally.result.order") {
        assert_int_equal(answer_count(place, ""), 1);
        builder_add_item(&order, " ", answer_text(place, "0"));
    }
    assert_string_equal(order.text, expected);
}

/* --- The Kubernetes Steering Committee --- */

#define ELECTION "election.steering.1"

struct election {
    const char *ballots;
    unsigned voters, cast;
    /* These two have pairs of an id and an employer. */
    const char *candidates; /* in the order of the columns */
    const char *continuing;
    const char *leaving; /* their terms end in 60 days */
    const char *order, *seated, *skipped;
};

/* Admits the members in a list of ids and employers, and returns their ids. */
static const char *admit_employed(const char *pairs)
{
    struct answer words = stage_names(pairs);
    struct builder ids = builder_begin(&stage.scope);
    for (size_t i = 0; i < answer_count(words, ""); i += 2) {
        builder_add_item(&ids, " ", answer_text(words, TEXT("%zu", i)));
    }
    admit(ids.text);
    return ids.text;
}

static void declare_employers(const char *pairs)
{
    struct answer words = stage_names(pairs);
    for (size_t i = 0; i < answer_count(words, ""); i += 2) {
        affiliate(answer_text(words, TEXT("%zu", i)), answer_text(words, TEXT("%zu", i + 1)));
    }
}

/* Casts a ballot for each row, from m1 on, because the rows are anonymous. A row that ranks fewer
 * than two candidates compares nothing, and so becomes an abstention. */
static unsigned cast_rows(char *rows, struct answer candidates)
{
    unsigned cast = 0;
    (void)strsep(&rows, "\n"); /* the names */
    while (rows != NULL && *rows != '\0') {
        char *row = strsep(&rows, "\n");
        unsigned ranks[LIMIT_OPTIONS];
        unsigned opinions = 0;
        for (size_t i = 0; i < answer_count(candidates, ""); i++) {
            assert_non_null(row);
            ranks[i] = (unsigned)strtoul(strsep(&row, ","), NULL, 10); /* 0 for "No opinion" */
            opinions += ranks[i] > 0;
        }
        if (opinions < 2) {
            vote(TEXT("m%u", ++cast), "abstain", ELECTION);
        } else {
            cast_ranks(TEXT("m%u", ++cast), candidates, ranks, ELECTION);
        }
    }
    return cast;
}

/* The files do not name the endorsers, so three voters with invented employers stand in. */
static void replay_election(const struct election *election)
{
    char *rows = read_published(election->ballots);
    const char *voters = TEXT("m1..m%u", election->voters);
    const char *candidates = admit_employed(election->candidates);
    const char *continuing = admit_employed(election->continuing);
    const uint64_t change_ms = time_in(60 * DAY);
    admit(TEXT("%s %s", voters, election->leaving));
    seat("voters", voters);
    seat_for("steering", continuing, YEAR + 60 * DAY);
    seat_for("steering", election->leaving, change_ms - time_in(0));
    adopt("kubernetes");
    declare_employers(TEXT("%s %s m1 A m2 B m3 C", election->candidates, election->continuing));

    wait_for(5 * DAY);
    stand(candidates, ELECTION);
    answer_foreach (name, stage_names(candidates), "") {
        approve("m1..m3", TEXT("%s." ELECTION, answer_text(name, "")));
    }
    wait_for_step(ELECTION);
    assert_int_equal(cast_rows(rows, stage_names(candidates)), election->cast);
    wait_for_count(ELECTION);
    expect_order(ELECTION, election->order);

    stage_run_until(change_ms + 1);
    expect_status(ELECTION, "accepted");
    expect_election(ELECTION, "skipped", election->skipped);
    expect_holders("steering", TEXT("%s %s", continuing, election->seated));
    stage_run_until(change_ms + 2 * YEAR);
    expect_holders("steering", election->seated);
    wait_for(1);
    expect_holders("steering", "");
}

/* The committee had 13 seats, so at most four for one employer. Three of those who stayed worked
 * for Google, and so matchstick was skipped. Two things differ from the real election. The six
 * seats were new, and here have placeholders, whose terms end. And the last three winners got only
 * one year, to stagger the terms. */
STORY(kubernetes_2017)
{
    write_in("groups.steering", "seats", "13");
    replay_election(&(struct election){
        .ballots = "kubernetes-2017.csv",
        .voters = 392,
        .cast = 309,
        .candidates = "timothysc Heptio errordeveloper Weave calebamiles CoreOS duglin IBM "
                      "pwittrock Google kris-nova Microsoft derekwaynecarr RedHat spiffxp Samsung "
                      "jdumars Microsoft michellen Microsoft idvoretskyi CNCF lxpollitt Tigera "
                      "matchstick Google quinton-hoole Huawei zehicle RackN arschles Microsoft "
                      "sebgoa Bitnami mattfarina Samsung prydonius Bitnami justinsb Independent",
        .continuing = "joebeda Heptio brendandburns Microsoft smarterclayton RedHat "
                      "bgrant0607 Google thockin Google sarahnovotny Google philips CoreOS",
        .leaving = "new1 new2 new3 new4 new5 new6",
        .order = "derekwaynecarr michellen pwittrock matchstick timothysc quinton-hoole spiffxp "
                 "calebamiles jdumars kris-nova justinsb lxpollitt sebgoa idvoretskyi prydonius "
                 "errordeveloper mattfarina arschles zehicle duglin",
        .seated = "derekwaynecarr michellen pwittrock timothysc quinton-hoole spiffxp",
        .skipped = "['matchstick']"});
}

/* The template is unchanged. Two winners work for Google, which the cap just allows. Placeholders
 * hold the three seats at stake. */
STORY(kubernetes_2024)
{
    replay_election(&(struct election){
        .ballots = "kubernetes-2024.csv",
        .voters = 660,
        .cast = 233,
        .candidates = "aojea Google katcosgrove Dell natalisucks Cisco bentheelder Google "
                      "xmudrii Kubermatic palnabarun Broadcom saschagrunert RedHat",
        .continuing = "justaugustus Cisco pacoxu DaoCloud pohly Intel soltysh DefenseUnicorns",
        .leaving = "old1 old2 old3",
        .order = "bentheelder aojea saschagrunert natalisucks katcosgrove palnabarun xmudrii",
        .seated = "bentheelder aojea saschagrunert",
        .skipped = "[]"});
}

/* --- Debian's General Resolution "Init systems and systemd" --- */

#define DEVELOPERS 1011u
#define CHOICES    "f b a d h e g none" /* the columns; the last was "Further Discussion" */

/* The Leader, hartmans, proposed a, b and c without seconds, and withdrew c. */
static const struct {
    const char *id, *proposer, *seconds;
} rivals[] = {
    {"d", "iwj", "rra spwhitton sjr paddatrapper kaction noodles matthew jrtc27 zigo jmtd"},
    {"e", "kaction", "iwj matthew jcc paddatrapper abe bgupta sjr"},
    {"f", "tbm",
     "biebl ansgar jcristau enrico mak ana rra intrigeri lfilipoz jmm paultag jordi pkern holger "
     "jbicha"},
    {"g", "guillem",
     "sjr gregoa js guilhem mones mbehrle steve agi paddatrapper kilobyte kitterman"},
    /* iwj proposed this too. But a member can have only one option, so its first seconder submits
     * it. */
    {"h", "js", "holger mtecknology guilhem matthew paddatrapper gregoa spwhitton"},
};

/* The published number of voters who preferred the row to the column. */
static const unsigned beats[8][8] = {
    {0, 185, 246, 223, 227, 278, 243, 307}, {207, 0, 243, 211, 216, 286, 240, 299},
    {159, 131, 0, 113, 120, 250, 165, 225}, {192, 177, 235, 0, 137, 309, 261, 281},
    {187, 168, 222, 163, 0, 301, 246, 271}, {116, 104, 88, 53, 51, 0, 121, 173},
    {168, 145, 176, 93, 91, 207, 0, 216},   {110, 111, 166, 114, 124, 214, 168, 0}};

/* Returns the ranks of each voter, such as "21-31---", from the lines "V: RANKS LOGIN NAME". */
static json_t *read_tally_sheet(void)
{
    json_t *ballots = scope_json(&stage.scope, json_object());
    char ranks[8 + 1];
    char login[32 + 1];
    for (char *rest = read_published("debian-2019.txt"); rest != NULL;) {
        if (sscanf(strsep(&rest, "\n"), "V: %8s %32s", ranks, login) == 2) {
            json_object_set_new(ballots, login, json_string(ranks));
        }
    }
    return ballots;
}

/* Admits the voters, the proposers and the seconds. ada and m1, m2, ... stand for the others. */
static void admit_developers(json_t *ballots)
{
    json_t *named = scope_json(&stage.scope, json_copy(ballots));
    for (size_t i = 0; i < COUNT_OF(rivals); i++) {
        const char *who = TEXT("%s %s", rivals[i].proposer, rivals[i].seconds);
        answer_foreach (name, stage_names(who), "") {
            json_object_set(named, answer_text(name, ""), json_null());
        }
    }
    const char *login;
    json_t *ranks;
    json_object_foreach(named, login, ranks)
    {
        admit(login);
    }
    admit(TEXT("m1..m%zu", DEVELOPERS - 1 - json_object_size(named)));
}

static void propose_all(void)
{
    propose("hartmans", "a", CATEGORY("leader"));
    propose("hartmans", "c", MAIN("a") TRACK("leader-rival"));
    act("hartmans", "proposal.withdraw", "{'id':'c'}");
    propose("hartmans", "b", MAIN("a") TRACK("leader-rival"));
    REFUSED("track_not_for_author", propose("iwj", "d", MAIN("a") TRACK("leader-rival")));
    for (size_t i = 0; i < COUNT_OF(rivals); i++) {
        wait_for(3 * DAY);
        propose(rivals[i].proposer, rivals[i].id, MAIN("a") TRACK("rival"));
        approve(rivals[i].seconds, rivals[i].id);
    }
    REFUSED("options_of_member_full", propose("iwj", "i", MAIN("a") TRACK("rival")));
    wait_for_step("a");
}

STORY(debian_2019)
{
    json_t *ballots = read_tally_sheet();
    struct answer choices = stage_names(CHOICES);
    assert_int_equal(json_object_size(ballots), 425);
    admit_developers(ballots);
    seat("leader", "hartmans");
    adopt("debian");
    propose_all();

    const char *login;
    json_t *digits;
    json_object_foreach(ballots, login, digits)
    {
        unsigned ranks[8];
        for (size_t i = 0; i < COUNT_OF(ranks); i++) {
            char digit = json_string_value(digits)[i];
            ranks[i] = digit == '-' ? 0 : (unsigned)(digit - '0');
        }
        cast_ranks(login, choices, ranks, "a");
    }
    wait_for_count("a");

    struct answer pairs = answer_at(decision_on("a"), "tally.result.pairs");
    for (size_t i = 0; i < 8 * 8; i++) {
        const char *pair = TEXT("%s.%s", answer_text(choices, TEXT("%zu", i / 8)),
                                answer_text(choices, TEXT("%zu", i % 8)));
        assert_int_equal(answer_u64(pairs, pair), beats[i / 8][i % 8]);
    }
    expect_order("a", "b f h d g a"); /* e lost to "Further Discussion", and was dropped */
    expect_result("a", "passed: b");
    expect_proposal("b", "standing.state", "'in_force'");
    answer_foreach (loser, stage_names("a d e f g h"), "") {
        expect_status(answer_text(loser, ""), "rejected");
    }
    propose("iwj", "again", CATEGORY("resolution") REPLACES("b")); /* not only the Leader may */
}
