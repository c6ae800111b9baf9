/* Tests affiliations, caps and inactive holders. tests/attacks/elections.c has the elections. */
#include "unit/support/offices.h"

static struct machine_fixture fixture;

#define BOARD(members_) "{'group':'board','members':[" members_ "]}"
#define IN_BOARD        "{'group':'board'}"

/* The group `root` appoints the board. The board has the power `nodes`, and votes for 10 days on
 * proposals of the category `c`. */
static json_t *file_with(const char *pairs)
{
    return constitution_file(
        "{'groups':{" OFFICES_ROOT ",'board':{%s}},"
        "'powers':{" OFFICES_POWERS ",'group:board':['root'],'nodes':['board'],'polls':['root']},"
        "'tracks':{'board':{'categories':['c'],'steps':[{'name':'vote','kind':'vote',"
        "'by':['board'],'policy':'majority','open_for':864000000}]}}}",
        pairs);
}

static void adopt(const char *pairs)
{
    constitution_put(&fixture, "chair", file_with(pairs));
    offices_expect_notices(NULL);
}

static void affiliate(const char *member, const char *affiliation)
{
    machine_ok(&fixture, member, "member.affiliate", "{'affiliation':'%s'}", affiliation);
}

static void add(const char *member)
{
    machine_ok(&fixture, "chair", "group.add", BOARD("'%s'"), member);
}

static void expect_board(const char *path, const char *expected)
{
    offices_expect("group.get", IN_BOARD, path, "%s", expected);
}

static void affiliations_need_a_constitution(void **state)
{
    (void)state;
    offices_refused("affiliation_unbound", "ann", "member.affiliate", "{'affiliation':'Acme'}");
    adopt("");
    affiliate("ann", "Acme");
    offices_expect("member.get", "{'id':'ann'}", "affiliation", "'Acme'");
    offices_refused("member_unknown", "ann", "member.affiliate", "{'affiliation':'B','id':''}");
    affiliate("ann", "");
    offices_expect("member.get", "{'id':'ann'}", "affiliation", "null");
}

static void a_cap_is_a_number_or_a_fraction_below_one(void **state)
{
    static const char *const wrong[] = {"'cap':0",        "'cap':1001",  "'cap':'2'",
                                        "'cap':'3/3'",    "'cap':'0/3'", "'cap':'1/3 '",
                                        "'cap':'1/1001'", "'cap':[1,3]"};
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        offices_file_refused("group_cap_form", file_with(wrong[i]));
    }
    adopt("'cap':'1/3','seats':7");
    expect_board("most_alike", "2");
    adopt("'cap':'1/3','seats':2");
    expect_board("most_alike", "1");
}

static void spellings_in_another_case_are_one_affiliation(void **state)
{
    static const char *const pairs[][2] = {{"Red Hat", "REDHAT"},
                                           {"Škoda Öl", "šKODA öL"},
                                           {"Яндекс Ё", "яНДЕКС ё"},
                                           {"ΟΔΟΣ", "οδος"}};
    (void)state;
    adopt("'cap':1,'initial':['ann']");
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        affiliate("ann", pairs[i][0]);
        affiliate("bob", pairs[i][1]);
        offices_refused("group_cap_reached", "chair", "group.add", BOARD("'bob'"));
        offices_go_to(fixture.time_ms + DAY);
    }
    affiliate("bob", "οδός");
    add("bob");
    /* Neither has an affiliation. */
    machine_ok(&fixture, "chair", "group.add", BOARD("'cy','dee'"));
}

/* With a cap of one half, two holders can share an affiliation only in a group of four. */
static void a_fraction_without_seats_is_of_the_holders(void **state)
{
    (void)state;
    adopt("'cap':'1/2','initial':['ann','cy']");
    affiliate("ann", "Acme");
    affiliate("bob", "Acme");
    offices_refused("group_cap_reached", "chair", "group.add", BOARD("'bob'"));
    add("dee");
    add("bob");
    offices_expect_notices(NULL);
    machine_ok(&fixture, "dee", "group.remove", BOARD("'dee'"));
    offices_expect_notices("cap dee");
    machine_ok(&fixture, "cy", "group.remove", BOARD("'cy'"));
    offices_expect_notices("");
    offices_expect_holders("board", "ann, bob");
}

static void a_lower_cap_unseats_nobody(void **state)
{
    (void)state;
    adopt("'cap':2,'initial':['ann','bob']");
    affiliate("ann", "Acme");
    affiliate("bob", "Acme");
    constitution_put(&fixture, "chair", file_with("'cap':1"));
    offices_expect_notices("cap; constitution chair rules");
    expect_board("over_cap", "true");
    offices_expect_holders("board", "ann, bob");
    adopt("");
    expect_board("over_cap", "false");
}

static void an_inactive_holder_keeps_seat_and_share_but_no_power(void **state)
{
    (void)state;
    adopt("'pause':true,'seats':3,'cap':1,'initial':['ann','bob']");
    affiliate("ann", "Acme");
    affiliate("cy", "Acme");
    machine_ok(&fixture, "ann", "group.pause", IN_BOARD);
    offices_refused("group_inactive_already", "ann", "group.pause", IN_BOARD);
    offices_refused("group_not_held", "cy", "group.pause", IN_BOARD);
    offices_refused("group_not_inactive", "cy", "group.return", IN_BOARD);
    offices_refused("power_missing", "ann", "cluster.set", "{'auto_replace_s':0}");
    expect_board("can_vote", "false");
    offices_refused("group_cap_reached", "chair", "group.add", BOARD("'cy'"));
    add("dee");
    offices_refused("group_full", "chair", "group.add", BOARD("'chair'"));
    offices_expect_holders("board", "(ann), bob, dee");
    machine_ok(&fixture, "ann", "group.return", IN_BOARD);
    offices_expect_holders("board", "ann, bob, dee");
}

static void inactive_holders_leave_like_others(void **state)
{
    (void)state;
    adopt("'pause':true,'seats':4,'term':5000,'initial':['ann','bob','cy','dee']");
    machine_ok(&fixture, "ann", "group.pause", IN_BOARD);
    machine_ok(&fixture, "bob", "group.pause", IN_BOARD);
    machine_ok(&fixture, "cy", "group.pause", IN_BOARD);
    machine_ok(&fixture, "ann", "group.remove", BOARD("'ann'"));
    machine_ok(&fixture, "chair", "member.update", "{'id':'bob','status':'retired'}");
    machine_ok(&fixture, "chair", "member.update", "{'id':'bob','status':'active'}");
    offices_refused("group_not_inactive", "bob", "group.return", IN_BOARD);
    machine_ok(&fixture, "chair", "group.add", BOARD("'ann','chair'"));
    offices_expect_holders("board", "chair, ann, (cy), dee");
    offices_go_to(fixture.time_ms + 5001);
    offices_expect_holders("board", "");
    offices_refused("group_not_inactive", "cy", "group.return", IN_BOARD);
}

static void a_day_allows_eight_pauses(void **state)
{
    (void)state;
    adopt("'pause':true,'initial':['ann']");
    for (unsigned i = 0; i < 8; i++) {
        machine_ok(&fixture, "ann", "group.pause", IN_BOARD);
        machine_ok(&fixture, "ann", "group.return", IN_BOARD);
    }
    offices_refused("pauses_day_full", "ann", "group.pause", IN_BOARD);
}

/* Holds a vote of 10 days, in which ann and `other` vote. `other` may be NULL. The poll is closed
 * `late_ms` after its deadline. */
static void hold_vote(const char *id, const char *other, uint64_t late_ms)
{
    offices_propose(id, "'category':'c'");
    if (other != NULL) {
        machine_ok(&fixture, other, "ballot.cast",
                   "{'poll':'%s-vote','answers':[{'q':'%s','a':'yes'}]}", id, id);
    }
    offices_go_to(fixture.time_ms + 10 * DAY + 1 + late_ms);
    offices_go_to(fixture.time_ms + 1);
}

static void three_missed_votes_in_a_row_make_a_holder_inactive(void **state)
{
    (void)state;
    adopt("'inactive_after':3,'initial':['ann','bob','cy']");
    hold_vote("A", NULL, 0);
    hold_vote("B", "bob", 0);
    hold_vote("C", NULL, 2 * HOUR); /* the cluster was down */
    offices_expect_holders("board", "ann, bob, cy");
    hold_vote("D", NULL, 0);
    offices_expect_holders("board", "ann, bob, (cy)");
    offices_expect("group.holders", IN_BOARD, "items.1.missed", "1");
    offices_refused("group_no_pause", "cy", "group.return", IN_BOARD);
    add("cy");
    hold_vote("E", NULL, 0);
    offices_expect_holders("board", "ann, bob, cy");
}

/* bob's ballot in C ends his absence, although no rule counts missed votes at that time. */
static void switching_inactive_after_off_resets_the_missed_votes(void **state)
{
    (void)state;
    adopt("'inactive_after':3,'pause':true,'initial':['ann','bob','cy']");
    machine_ok(&fixture, "cy", "group.pause", IN_BOARD);
    hold_vote("A", NULL, 0);
    hold_vote("B", NULL, 0);
    adopt("'inactive_after':4");
    offices_expect("group.holders", IN_BOARD, "items.1.missed", "2");
    adopt("");
    hold_vote("C", "bob", 0);
    adopt("'inactive_after':3");
    hold_vote("D", NULL, 0);
    offices_expect_holders("board", "ann, bob, (cy)");
    hold_vote("E", NULL, 0);
    hold_vote("F", NULL, 0);
    offices_expect_holders("board", "ann, (bob), (cy)");
}

static void straw_polls_make_nobody_inactive(void **state)
{
    (void)state;
    adopt("'inactive_after':1,'initial':['ann']");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'S','title':'T','classes':['board'],'open_for_ms':3456000000,"
               "'questions':[{'id':'q','title':'T','policy':'majority'}]}");
    offices_go_to(fixture.time_ms + 40 * DAY + 1);
    offices_go_to(fixture.time_ms + 1);
    offices_expect_holders("board", "ann");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        OFFICES_TEST(affiliations_need_a_constitution, &fixture),
        OFFICES_TEST(a_cap_is_a_number_or_a_fraction_below_one, &fixture),
        OFFICES_TEST(spellings_in_another_case_are_one_affiliation, &fixture),
        OFFICES_TEST(a_fraction_without_seats_is_of_the_holders, &fixture),
        OFFICES_TEST(a_lower_cap_unseats_nobody, &fixture),
        OFFICES_TEST(an_inactive_holder_keeps_seat_and_share_but_no_power, &fixture),
        OFFICES_TEST(inactive_holders_leave_like_others, &fixture),
        OFFICES_TEST(a_day_allows_eight_pauses, &fixture),
        OFFICES_TEST(three_missed_votes_in_a_row_make_a_holder_inactive, &fixture),
        OFFICES_TEST(switching_inactive_after_off_resets_the_missed_votes, &fixture),
        OFFICES_TEST(straw_polls_make_nobody_inactive, &fixture),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
