/* See debates.h. */
#include "generator/debates.h"

#include "common/base/numbers.h"
#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"

#define ENTRY_BYTES 1024u

/* The texts are JSON with single quotes, in which @ stands for some active member. */
#define SECOND                                                                               \
    "{'name':'second','kind':'review','by':['members'],'approvals':1,'objections':'ignore'," \
    "'within':1200000,'late':'reject'}"
#define TALK "{'name':'talk','kind':'discussion','at_least':1200000,'at_most':3600000,'late':'next'"
#define VOTE "{'name':'vote','kind':'vote','by':['members'],'open_for':300000"
#define CHOICE                                                                 \
    VOTE ",'policy':'choice','routes':{'passed':'enact','tied':'casting'}},"   \
         "{'name':'casting','kind':'vote','by':['members'],'open_for':300000," \
         "'policy':'casting'},{'name':'enact','kind':'enact'}"
#define SECONDED_VOTE "'steps':[" SECOND "," VOTE ",'policy':'simple'}]"
#define AT_MEETING    ",'meeting':{'notice':3600000}"
#define NOTICE        "{'name':'notice','kind':'discussion','notice':1200000}"
#define RUNOFF        VOTE ",'policy':'absolute','routes':{'runoff':'vote'}}"
/* This vote is long enough to make an absent guest inactive. */
#define ASSENT \
    "{'name':'assent','kind':'vote','by':['guests'],'policy':'simple','open_for':2592000000}"
#define VARIANTS   5u
#define RESTRICTED "restricted" /* a group whose keys need STATE_VERSION_6 */

/* The groups, policies and tracks that are added to a file. Each file has one variant of each. */
static const struct entry {
    const char *owner; /* the schema's name for its section of the file */
    const char *key;
    const char *variants[VARIANTS];
} entries[] = {
    {"file groups",
     "guests",
     {"{'inactive_after':1,'initial':[{'id':'@'}]}", "{}",
      "{'inactive_after':2,'pause':true,'initial':[{'id':'@'}]}"}},
    {"file groups",
     "elected",
     {"{'seats':1,'term':360000000}", "{'seats':2,'term':360000000,'holdover':3600000,'cap':1}",
      "{'seats':3,'term':720000000,'cap':'1/3','pause':true}", "{'seats':3,'cap':2}"}},
    {"file groups",
     RESTRICTED,
     {"{'requires':['guests']}", "{'excludes':['elected']}", "{'member_for':3600000}",
      "{'seats':2,'term':7200000,'max_terms':1,'initial':[{'id':'@'}]}",
      "{'requires':['guests'],'ends_with_required':true}"}},
    {"file policies",
     "simple",
     {"{'method':'yesno','pass':[1,2,'>']}",
      "{'method':'yesno','pass':[1,2,'>'],'close_when':'missing < 1',"
      "'early_close':{'min_open_ms':600000}}"}},
    {"file policies",
     "counted",
     {"{'method':'yesno','conditions':['yes > no'],'close_when':'yes > 1/2 of roll'}",
      "{'method':'yesno','conditions':['yes >= 9','present >= 1/2 of roll else no_quorum']}",
      "{'method':'yesno','conditions':['yes >= 3 by affiliation','yes in guests > no in "
      "guests']}"}},
    {"file policies",
     "attended",
     {"{'method':'yesno','pass':[1,2,'>'],'conditions':['present >= 2 else no_quorum']}"}},
    {"file policies", "absolute", {"{'method':'approval','most':1,'pass':[1,2,'>']}"}},
    {"file powers", "preside", {"[]", "['members']", "['members']", "['members']", "['guests']"}},
    {"file meetings",
     "assembly",
     {"{'title':'Assembly','at':1767225600000,'for_ms':86400000,'repeat':'weekly'}"}},
    {"file policies", "casting", {"{'method':'approval','pass':[0,1,'>']}"}},
    {"file policies",
     "choice",
     {"{'method':'approval','pass':[1,4,'>']}", "{'method':'ranked','unranked':'last'}",
      "{'method':'ranked','unranked':'skip','quorum':[1,2,'heads']}",
      "{'method':'approval','pass':[0,1,'>=']}"}},
    {"file tracks",
     "debate",
     {"{'categories':['debate'],'may':['group:guests'],'steps':[" TALK
      ",'takes':['rival','strict-rival','change','close','rest']}," CHOICE "]}",
      "{'categories':['debate'],'may':['group:guests'],'managers':['author'],'steps':[" TALK
      ",'quiet':600000,'takes':['rival','strict-rival','change','close','rest']}," CHOICE "]}",
      "{'categories':['debate'],'may':['group:guests'],'steps':[" TALK AT_MEETING
      ",'takes':['rival','strict-rival','change','close','rest']}," CHOICE "]}"}},
    {"file tracks",
     "item",
     {"{'categories':['item'],'may':['group:guests'],'steps':[" TALK AT_MEETING
      ",'takes':['change','close','rest']}," VOTE AT_MEETING ",'policy':'simple'}]}",
      "{'categories':['item'],'may':['group:guests'],'steps':[" NOTICE "," TALK AT_MEETING
      ",'takes':['change','close','rest']}," VOTE AT_MEETING
      ",'policy':'attended','delegation':{'most':1}}]}"}},
    {"file tracks", "ruling", {"{'categories':['ruling'],'steps':[" ASSENT "]}"}},
    {"file tracks", "rival", {"{'effects':[{'option.add':{}}],'steps':[]}"}},
    {"file tracks",
     "strict-rival",
     {"{'effects':[{'option.add':{}}],'steps':[" SECOND "]}",
      "{'effects':[{'option.add':{}}],'conditions':['yes >= 3/4 of yes + no'],'steps':[" SECOND
      "]}"}},
    {"file tracks",
     "change",
     {"{'effects':[{'proposal.amend':{}}]," SECONDED_VOTE "}",
      "{'effects':[{'proposal.amend':{}}],'steps':[{'name':'floor','kind':'vote','policy':'simple',"
      "'open_for':300000" AT_MEETING "}]}"}},
    {"file tracks", "close", {"{'effects':[{'proposal.move':{'to':'vote'}}]," SECONDED_VOTE "}"}},
    {"file tracks",
     "rest",
     {"{'effects':[{'proposal.move':{'to':'postpone'}}]," SECONDED_VOTE "}",
      "{'effects':[{'proposal.move':{'to':'reject'}}]," SECONDED_VOTE "}"}},
    {"file tracks",
     "election",
     {"{'elects':{'group':'elected','before':7200000},'steps':[" TALK
      ",'takes':['nominate']}," CHOICE "]}",
      "{'elects':{'group':'elected','before':7200000,'vacancy':'rest'},'steps':[" TALK
      ",'takes':['nominate']}," CHOICE "]}",
      "{'elects':{'group':'elected','before':7200000},'steps':[" TALK
      ",'takes':['nominate']}," RUNOFF "]}",
      "{'elects':{'group':'elected','before':259200000},'steps':[" TALK AT_MEETING
      ",'takes':['nominate'],'routes':{'no_meeting':'vote'}},{'name':'floor','kind':'vote',"
      "'by':['members'],'open_for':180000,'policy':'absolute'" AT_MEETING
      ",'routes':{'passed':'enact','runoff':'floor','no_meeting':'vote'}}," RUNOFF "]}"}},
    {"file tracks",
     "nominate",
     {"{'effects':[{'option.add':{'member':'$member'}}],'steps':[]}",
      "{'effects':[{'option.add':{'member':'$member'}}],'steps':[" SECOND "]}"}}};

static const char *const amending_steps[] = {
    "{'name':'lazy','kind':'review','by':['members'],'approvals':0,'at_least':1200000,"
    "'routes':{'done':'enact','objected':'vote','late':'vote'}}," VOTE ",'policy':'counted'}",
    "{'name':'sign-off','kind':'review','by':['members'],'conditions':['approve > 1/2 of roll',"
    "'object < 1'],'within':1200000,'late':'next','routes':{'objected':'vote'}}," VOTE
    ",'policy':'counted'}",
    TALK ",'takes':['rival','strict-rival','change','close']}," CHOICE,
    VOTE ",'policy':'counted'}," ASSENT};

bool debates_are_held(const struct history *history)
{
    return history->options.seed % 2 == 0;
}

static void write_json(const char *quoted, const char *member, struct buffer *out)
{
    struct buffer text;
    const char *what;
    buffer_init(&text, ENTRY_BYTES);
    for (const char *at = quoted; *at != '\0'; at++) {
        const char *part = *at == '@' ? member : *at == '\'' ? "\"" : at;
        buffer_append(&text, part, *at == '@' ? strlen(member) : 1);
    }
    json_t *value = json_loadb((const char *)text.data, text.size, 0, NULL);
    ASSERT(value != NULL && convert_to_msgpack(out, value, &what));
    json_decref(value);
    buffer_close(&text);
}

/* Returns whether the state machine of the history knows all keys of a variant. */
static bool is_known(const struct history *history, const char *variant)
{
    static const struct {
        const char *key;
        uint32_t version;
    } keys[] = {{"'vacancy'", STATE_VERSION_6},
                {"'early_close'", STATE_VERSION_7},
                {"'ends_with_required'", STATE_VERSION_7},
                {"'runoff'", STATE_VERSION_7},
                {NOTICE, STATE_VERSION_7}};
    for (size_t i = 0; i < COUNT_OF(keys); i++) {
        if (history->version < keys[i].version && strstr(variant, keys[i].key) != NULL) {
            return false;
        }
    }
    return true;
}

uint32_t debates_write_entries(const struct draft *draft, struct buffer *pairs)
{
    struct sim_random random = {draft->history->file.head};
    uint32_t count = 0;
    for (size_t i = 0; debates_are_held(draft->history) && i < COUNT_OF(entries); i++) {
        const struct entry *entry = &entries[i];
        uint64_t variant = sim_random_below(&random, VARIANTS);
        while (entry->variants[variant] == NULL) {
            variant = sim_random_below(&random, VARIANTS);
        }
        if (!is_known(draft->history, entry->variants[variant])) {
            variant = 0;
        }
        if (same(entry->owner, draft->owner) &&
            (draft->history->version >= STATE_VERSION_6 ||
             (!same(entry->key, RESTRICTED) && !same(entry->key, "preside")))) {
            struct sim_random other = random;
            const char *member = people_pick(&draft->history->people, ROLES_MEMBERS, &other)->id;
            codec_write_text(pairs, entry->key);
            write_json(entry->variants[variant], member, pairs);
            count++;
        }
    }
    return count;
}

bool debates_write_amending(const struct draft *draft, struct buffer *pairs)
{
    char track[ENTRY_BYTES];
    uint64_t variant = draft->history->file.entries[FILES_TRACKS][0] %
                       (COUNT_OF(amending_steps) + 1);
    if (!debates_are_held(draft->history) || !same(draft->owner, "file tracks") ||
        variant == COUNT_OF(amending_steps)) {
        return false;
    }
    (void)snprintf(track, sizeof track, "{'may':['rules'],'steps':[%s]}", amending_steps[variant]);
    codec_write_text(pairs, "t0");
    write_json(track, "", pairs);
    return true;
}

/* --- Proposals --- */

static const char *pick_member(struct history *history)
{
    return people_pick(&history->people, ROLES_MEMBERS, &history->random)->id;
}

/* Begins the body of a proposal.submit, to which the caller adds `more` pairs. If `has_effect` is
 * true, the proposal adds a member to the group `guests`. */
static void begin_body(struct history *history, const char *id, bool has_effect, uint32_t more,
                       struct buffer *body)
{
    buffer_clear(body);
    codec_write_map(body, 3u + has_effect + more);
    codec_pair_text(body, "id", id);
    codec_pair_text(body, "title", id);
    codec_pair_text(body, "body", id);
    if (has_effect) {
        codec_write_text(body, "effects");
        write_json("[{'group.add':{'group':'guests','members':['@']}}]", pick_member(history),
                   body);
    }
}

void debates_write_main(struct history *history, const char *id, struct buffer *body)
{
    if (history->version >= STATE_VERSION_6 && chance(&history->random, 15)) {
        begin_body(history, id, false, 1, body);
        codec_write_text(body, "effects");
        write_json("[{'group.call-election':{'group':'elected','seats':'all','term':'@'}}]",
                   chance(&history->random, 50) ? "rest" : "whole", body);
        return;
    }
    bool is_ruling = chance(&history->random, 25);
    begin_body(history, id, !is_ruling && chance(&history->random, 50), 1, body);
    codec_pair_text(body, "category",
                    is_ruling                      ? "ruling"
                    : chance(&history->random, 40) ? "item"
                                                   : "debate");
}

void debates_write_attached(struct history *history, const char *id, const char *main_id,
                            const msgpack_object *takes, struct buffer *body)
{
    /* Motions are rare, because most of them end the discussion. */
    uint32_t count = value_count(takes);
    count = count > 3 && chance(&history->random, 60) ? 3 : count;
    const msgpack_object *track =
        value_get(value_item(takes, (uint32_t)sim_random_below(&history->random, count)), "track");
    bool names_member = value_is(track, "nominate");
    begin_body(history, id, !names_member && chance(&history->random, 30), 2u + names_member, body);
    codec_pair_text(body, "main", main_id);
    codec_write_text(body, "track");
    codec_write_object(body, track);
    if (names_member) {
        codec_pair_text(body, "member", pick_member(history));
    }
}
