/* Random constitutions, whose steps and terms last seconds. */
#include <stdio.h>

#include <sodium.h>

#include "sim/sim_constitution.h"

/* The mistakes for which a file must be refused. */
enum flaw {
    FLAW_NONE,
    FLAW_MANAGED,  /* the amending track has managers */
    FLAW_PACKING,  /* a group without `rules` holds `membership` */
    FLAW_OUTDATED, /* it replaces a file that is not in force */
    FLAWS
};

struct draft {
    struct sim *sim;
    FILE *out;
    struct sim_random usual; /* gives the same numbers for each file of a run */
    enum flaw flaw;
};

/* Draws a setting. Most settings are the usual ones, so that an amendment changes some tracks and
 * leaves the others alone. */
static unsigned draw(struct draft *draft, unsigned bound)
{
    struct sim_random *random = &draft->sim->constitution->random;
    uint64_t usual = sim_random_below(&draft->usual, bound);
    return (unsigned)(sim_random_below(random, 12) == 0 ? sim_random_below(random, bound) : usual);
}

/* Writes `text`, and a number from `least` on. */
static void number(struct draft *draft, const char *text, unsigned least, unsigned choices)
{
    fprintf(draft->out, "%s%u", text, least + draw(draft, choices));
}

/* Writes `text`, and one of the choices. */
#define ONE_OF(draft, text, ...)                            \
    one_of(draft, text, (const char *const[]){__VA_ARGS__}, \
           sizeof((const char *const[]){__VA_ARGS__}) / sizeof(const char *))

static void one_of(struct draft *draft, const char *text, const char *const *choices, size_t count)
{
    fprintf(draft->out, "%s%s", text, choices[draw(draft, (unsigned)count)]);
}

/* --- Groups --- */

/* Writes up to `most` active members as the first holders, and ends the group. */
static void end_group(struct draft *draft, unsigned most, bool has_terms)
{
    const struct sim_model *model = draft->sim->model;
    struct sim_random *random = &draft->sim->constitution->random;
    uint64_t first = sim_random_below(random, model->member_count);
    unsigned count = 0;
    fputs(",'initial':[", draft->out);
    for (unsigned i = 0; i < model->member_count && count < most; i++) {
        const struct sim_member *member = &model->members[(first + i) % model->member_count];
        if (!member->active || member->key_count == 0) {
            continue;
        }
        fprintf(draft->out, "%s{'id':'%s'", count++ == 0 ? "" : ",", member->id);
        if (has_terms && count > 1) {
            fprintf(draft->out, ",'until':%llu",
                    (unsigned long long)(model->time_ms + count * 2500u));
        }
        fputs("}", draft->out);
    }
    fputs("]}", draft->out);
}

/* The chair is the only operator, because the checks of liveness need its commands for nodes. */
static void write_groups(struct draft *draft)
{
    fprintf(draft->out,
            "'groups':{'operators':{'initial':['%s']},'general':{},'expert:technical':{}",
            draft->sim->chair.id);
    number(draft, ",'council':{'seats':", 3, 2);
    number(draft, ",'term':", 3000, 6000);
    ONE_OF(draft, "", "", ",'holdover':1500");
    end_group(draft, 3, true);
    number(draft, ",'officers':{'seats':", 3, 3);
    end_group(draft, 3, false);
    number(draft, ",'board':{'cap':1,'seats':", 2, 2);
    ONE_OF(draft, "", "}", ",'term':8000}", ",'term':8000,'max_terms':1}",
           ",'excludes':['operators'],'member_for':3000}", ",'requires':['general']}");
    number(draft, ",'panel':{'pause':true,'inactive_after':2,'seats':", 3, 3);
    end_group(draft, 3, false);
    fputs("},'powers':{'nodes':['operators'],'register':['officers'],'moderate':['officers'],"
          "'group:panel':['officers','council'],'group:council':['officers'],"
          "'polls:panel':['panel'],'meetings':['council'],'recover':['officers','council'],"
          "'depart':['officers','council']",
          draft->out);
    ONE_OF(draft, "", "", "", ",'preside':['officers','council']");
    ONE_OF(draft, ",'polls':", "['members']", "['officers']");
    if (draw(draft, 3) == 0) {
        fputs(",'rules':['operators'],'membership':['operators']", draft->out);
    } else if (draft->flaw == FLAW_PACKING) {
        fputs(",'membership':['officers']", draft->out);
    }
    fputs("}", draft->out);
}

/* --- Policies and tracks --- */

static void write_policies(struct draft *draft)
{
    ONE_OF(draft, ",'policies':{'easy':{'method':'yesno','pass':", "[1,2,'>']", "[1,3,'>=']");
    number(draft,
           "},'quick':{'method':'yesno','pass':[1,2,'>'],'quorum':[1,3,'heads'],'revote':'final',"
           "'early_close':{'min_open_ms':",
           0, 600);
    ONE_OF(draft, "}},'strict':{'method':'yesno',", "'pass':[2,3,'>=']",
           "'pass':[1,2,'>'],'base':'eligible'", "'pass':[1,2,'>'],'quorum':[3,4,'heads']",
           "'pass':[1,2,'>'],'quorum':[1,2,'weight']");
    if (draft->sim->model->rules >= 7 && draw(draft, 2) == 0) {
        number(draft, ",'close_when':'missing < 1','early_close':{'min_open_ms':", 0, 600);
        fputs("}", draft->out);
    }
    ONE_OF(draft, "},'counted':{'method':'yesno','conditions':['yes > no',", "'yes >= 3'",
           "'yes >= 2 by affiliation'", "'no in panel < 1 else to_revision'",
           "'yes + abstain >= 1/3 of roll by weight else no_quorum'");
    number(draft, "],'close_when':'present >= 1/3 of roll','min_open_ms':", 0, 400);
    ONE_OF(draft, "},'choice':{'method':", "'approval','pass':[0,1,'>=']",
           "'approval','conditions':['yes >= 2']", "'ranked','unranked':'last'");
    fputs("},'casting':{'method':'approval','pass':[0,1,'>']},'assent':{'method':'yesno',"
          "'conditions':['yes > no']},'floor':{'method':'yesno','conditions':"
          "['present >= 1/4 of roll else no_quorum','yes > no']}}",
          draft->out);
}

/* Writes the vote without its policy, and the step `enact`. The list of steps stays open. */
static void write_vote(struct draft *draft)
{
    number(draft, ",'name':'vote','kind':'vote','open_for':", 600, 1200);
    ONE_OF(draft, "", "", ",'delegation':{'steps':2,'quorum':true}", ",'delegation':{}");
    ONE_OF(draft, "},{'name':'enact','kind':'enact','after':", "0}", "0}", "300}", "900}");
}

static void write_motions(struct draft *draft)
{
    fputs(",'tracks':{'motion':{'categories':['budget','travel'],'managers':['officers'],"
          "'may':['meetings','polls','group:panel'],'steps':[{'name':'review','kind':'review'",
          draft->out);
    ONE_OF(draft, ",'by':", "['members']", "['general','expert:technical']", "['panel','council']");
    number(draft, ",'approvals':", 1, 2);
    ONE_OF(draft, ",'objections':", "0", "1", "'ignore'");
    ONE_OF(draft, ",'keep_reviews':", "false", "false", "true");
    number(draft, ",'within':", 800, 2000);
    ONE_OF(draft, ",'late':", "'remind'", "'escalate'", "'return'", "'reject'", "'next'");
    number(draft, "},{'name':'discussion','kind':'discussion','at_least':", 0, 600);
    number(draft, ",'at_most':", 600, 900);
    ONE_OF(draft, ",'late':", "'next'", "'next'", "'escalate'");
    fputs(draft->sim->model->rules >= 6 ? ",'ready':true" : "", draft->out);
    fputs("},{'policy':'easy','policies':{'budget':'quick'}", draft->out);
    write_vote(draft);
    number(draft, ",{'name':'work','kind':'work','late':'escalate','within':", 500, 3000);
    fputs("}]}", draft->out);
}

static void write_offices(struct draft *draft)
{
    fputs(",'offices':{'managers':['officers','author'],'may':['meetings','membership',"
          "'recover','group:panel','group:officers','group:council','group.call-election'],"
          "'steps':[{'policy':'quick'",
          draft->out);
    ONE_OF(draft, ",'by':", "['members']", "['panel']", "['council','general']");
    write_vote(draft);
    fputs("]},'election':{'effects':[{'group.elect':{'group':'council','members':['$member']}}],"
          "'steps':[{'policy':'easy'",
          draft->out);
    write_vote(draft);
    ONE_OF(draft, "]},'expel':{'recuse':true,'from':['council','officers'],'effects':[",
           "{'member.revoke':{'id':'$member'}}",
           "{'member.update':{'id':'$member','status':'suspended'}}");
    ONE_OF(draft, "],'steps':[{'policy':'easy','by':", "['members']", "['council','panel']");
    write_vote(draft);
    fputs("]},'join':{'admits':true,'managers':['officers'],'steps':[{'policy':'easy'", draft->out);
    write_vote(draft);
    fputs("]}", draft->out);
}

/* Writes a track on which silence or a sign-off enacts, and an objection leads to the votes of two
 * bodies. */
static void write_consent(struct draft *draft)
{
    ONE_OF(draft,
           ",'consent':{'categories':['routine'],'may':['meetings','polls','group:panel'],"
           "'steps':[{'kind':'review','by':['members'],",
           "'name':'lazy','approvals':0,'at_least':900,'routes':{'done':'enact','objected':'vote'}",
           "'name':'sign-off','conditions':['approve >= 1/6 of roll','object < 1'],'within':1200,"
           "'routes':{'done':'enact','objected':'vote','late':'postpone'}");
    number(draft,
           "},{'name':'vote','kind':'vote','policy':'counted','attempts':2,"
           "'routes':{'no_quorum':'vote','failed':'vote'},'open_for':",
           600, 600);
    fputs("},{'name':'assent','kind':'vote','by':['panel'],'policy':'assent','open_for':700},"
          "{'name':'enact','kind':'enact'}]},'ruling':{'categories':['ruling'],'steps':["
          "{'name':'vote','kind':'vote','by':['panel'],'policy':'assent','open_for':500}]}",
          draft->out);
}

/* Writes the steps of a track after its discussion, and ends the track. */
static void write_choice(struct draft *draft)
{
    number(draft,
           "},{'name':'vote','kind':'vote','policy':'choice','routes':{'passed':'enact',"
           "'tied':'casting'},'open_for':",
           600, 900);
    fputs("},{'name':'casting','kind':'vote','policy':'casting','open_for':700},"
          "{'name':'enact','kind':'enact'}]}",
          draft->out);
}

/* Writes a debate at a meeting, the tracks that it takes, and the election of the board. */
static void write_debates(struct draft *draft)
{
    ONE_OF(draft,
           ",'debate':{'categories':['debate'],'may':['meetings','polls','group:panel'],'steps':["
           "{'name':'talk','kind':'discussion','at_least':900,'at_most':2000,'late':'next',"
           "'takes':['rival','change','move'],'meeting':{'notice':500}",
           "", ",'quiet':300");
    write_choice(draft);
    ONE_OF(draft, ",'rival':{'effects':[{'option.add':{}}],'steps':[]", "",
           ",'conditions':['yes > no']");
    fputs("},'change':{'effects':[{'proposal.amend':{}}],'steps':[{'name':'vote','kind':'vote',"
          "'policy':'floor','open_for':600,'meeting':{'notice':500}}]}",
          draft->out);
    ONE_OF(draft, ",'move':{'effects':[{'proposal.move':{'to':", "'vote'", "'postpone'");
    fputs("}}],'steps':[{'name':'vote','kind':'vote','policy':'counted','open_for':600}]},"
          "'nominate':{'effects':[{'option.add':{'member':'$author'}}],'steps':[]},"
          "'elect':{'elects':{'group':'board','before':2000,'vacancy':'rest'},"
          "'steps':[{'name':'nominations',"
          "'kind':'discussion','at_least':2500,'at_most':2500,'late':'next','takes':['nominate']",
          draft->out);
    write_choice(draft);
}

static void write_amending(struct draft *draft)
{
    fprintf(draft->out, ",'amend':{'may':['rules'],%s",
            draft->flaw == FLAW_MANAGED ? "'managers':['officers']," : "");
    ONE_OF(draft, "'steps':[", "",
           "{'name':'sponsors','kind':'review','by':['members'],'approvals':1,"
           "'objections':'ignore','within':2000},");
    fputs("{'policy':'strict'", draft->out);
    write_vote(draft);
    fputs("]}}", draft->out);
}

char *sim_constitution_file(struct sim *sim)
{
    struct sim_constitution *constitution = sim->constitution;
    char *text = NULL;
    size_t size = 0;
    uint64_t flaw = sim_random_below(&constitution->random, 3 * FLAWS);
    struct draft draft = {.sim = sim,
                          .out = sim_checked(open_memstream(&text, &size)),
                          .usual = {constitution->file_seed},
                          .flaw = flaw < FLAWS ? (enum flaw)flaw : FLAW_NONE};
    fputs("{", draft.out);
    if (sim_is_bound(sim)) {
        uint8_t sha256[sizeof constitution->sha256];
        char hex[2 * sizeof sha256 + 1];
        memcpy(sha256, constitution->sha256, sizeof sha256);
        sha256[0] ^= draft.flaw == FLAW_OUTDATED;
        fprintf(draft.out, "'replaces':'hex:%s',",
                sodium_bin2hex(hex, sizeof hex, sha256, sizeof sha256));
        if (draw(&draft, 4) > 0) {
            fprintf(draft.out, "'base':%u,", (unsigned)constitution->version);
        }
    }
    fprintf(draft.out, "'file':{'title':'Rules','second_call':%llu,",
            (unsigned long long)SIM_SECOND_CALL_MS);
    ONE_OF(&draft, "", "", "'default_category':'travel',");
    ONE_OF(&draft, "'confirm_joins':", "false,", "true,");
    number(&draft, "'recovery':{'officers':", 1, 2);
    fprintf(draft.out, ",'wait':%llu},", (unsigned long long)(2 * DAY_MS));
    if (!sim_is_bound(sim)) {
        constitution->meeting_ms = sim->model->time_ms + 2000;
    }
    fprintf(draft.out,
            "'meetings':{'weekly':{'title':'Meet','at':%llu,'for_ms':%llu,'repeat':'weekly'}},",
            (unsigned long long)constitution->meeting_ms, (unsigned long long)(6 * DAY_MS));
    write_groups(&draft);
    write_policies(&draft);
    write_motions(&draft);
    write_offices(&draft);
    write_consent(&draft);
    write_debates(&draft);
    write_amending(&draft);
    fputs("}}", draft.out);
    ASSERT(fclose(draft.out) == 0);
    return text;
}
