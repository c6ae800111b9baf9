/* See kinds.h. */
#include "proof/audit/kinds.h"

static const struct {
    const char *kind;
    enum audit_senders senders;
} kinds[] = {
    {"ballot.cast", AUDIT_SENDERS_ROLL},
    {"cluster.archive", AUDIT_SENDERS_CHAIRS},
    {"cluster.describe", AUDIT_SENDERS_CHAIRS},
    {"cluster.set", AUDIT_SENDERS_CHAIRS},
    {"cluster.set-aside", AUDIT_SENDERS_CHAIRS},
    {"cluster.signers", AUDIT_SENDERS_CHAIRS},
    {"cluster.time", AUDIT_SENDERS_CHAIRS},
    {"cluster.upgrade", AUDIT_SENDERS_CHAIRS},
    {"comment.acknowledge", AUDIT_SENDERS_CONTRIBUTORS},
    {"comment.add", AUDIT_SENDERS_CONTRIBUTORS},
    {"comment.edit", AUDIT_SENDERS_CONTRIBUTORS},
    {"comment.hide", AUDIT_SENDERS_CHAIRS},
    {"comment.reopen", AUDIT_SENDERS_CONTRIBUTORS},
    {"comment.resolve", AUDIT_SENDERS_CONTRIBUTORS},
    {"comment.unhide", AUDIT_SENDERS_CHAIRS},
    {"constitution.apply", AUDIT_SENDERS_CHAIRS},
    {"decision.state", AUDIT_SENDERS_CHAIRS},
    {"delegation.end", AUDIT_SENDERS_MEMBERS},
    {"delegation.set", AUDIT_SENDERS_MEMBERS},
    {"departure.object", AUDIT_SENDERS_MEMBERS},
    {"departure.record", AUDIT_SENDERS_MEMBERS},
    {"group.add", AUDIT_SENDERS_MEMBERS},
    {"group.call-election", AUDIT_SENDERS_MEMBERS},
    {"group.elect", AUDIT_SENDERS_MEMBERS},
    {"group.pause", AUDIT_SENDERS_MEMBERS},
    {"group.remove", AUDIT_SENDERS_KEY_HOLDERS},
    {"group.return", AUDIT_SENDERS_MEMBERS},
    {"link.close", AUDIT_SENDERS_CHAIRS},
    {"link.open", AUDIT_SENDERS_CHAIRS},
    {"meeting.attend", AUDIT_SENDERS_MEMBERS},
    {"meeting.call", AUDIT_SENDERS_CHAIRS},
    {"meeting.cancel", AUDIT_SENDERS_CHAIRS},
    {"meeting.close", AUDIT_SENDERS_MEMBERS},
    {"meeting.open-vote", AUDIT_SENDERS_MEMBERS},
    {"meeting.set-occurrence", AUDIT_SENDERS_CHAIRS},
    {"meeting.take-up", AUDIT_SENDERS_MEMBERS},
    {"meeting.update", AUDIT_SENDERS_CHAIRS},
    {"meeting.write-minutes", AUDIT_SENDERS_CHAIRS},
    {"member.add-key", AUDIT_SENDERS_KEY_HOLDERS},
    {"member.admit", AUDIT_SENDERS_CHAIRS},
    {"member.affiliate", AUDIT_SENDERS_CONTRIBUTORS},
    {"member.answer", AUDIT_SENDERS_CHAIRS},
    {"member.ask", AUDIT_SENDERS_NAMED_KEY},
    {"member.confirm", AUDIT_SENDERS_CHAIRS},
    {"member.describe", AUDIT_SENDERS_CONTRIBUTORS},
    {"member.dispute", AUDIT_SENDERS_NAMED_KEY},
    {"member.invite", AUDIT_SENDERS_CHAIRS},
    {"member.join", AUDIT_SENDERS_NAMED_KEY},
    {"member.leave", AUDIT_SENDERS_KEY_HOLDERS},
    {"member.recover", AUDIT_SENDERS_CHAIRS},
    {"member.remove-key", AUDIT_SENDERS_KEY_HOLDERS},
    {"member.rename", AUDIT_SENDERS_CONTRIBUTORS},
    {"member.replace-keys", AUDIT_SENDERS_CHAIRS},
    {"member.revoke", AUDIT_SENDERS_CHAIRS},
    {"member.rotate-key", AUDIT_SENDERS_KEY_HOLDERS},
    {"member.sign-in", AUDIT_SENDERS_NAMED_KEY},
    {"member.stop", AUDIT_SENDERS_NAMED_KEY},
    {"member.subscribe", AUDIT_SENDERS_KEY_HOLDERS},
    {"member.update", AUDIT_SENDERS_CHAIRS},
    {"node.add", AUDIT_SENDERS_CHAIRS},
    {"node.announce", AUDIT_SENDERS_NODE_KEY},
    {"node.invite", AUDIT_SENDERS_CHAIRS},
    {"node.join", AUDIT_SENDERS_NODE_KEY},
    {"node.lead", AUDIT_SENDERS_CHAIRS},
    {"node.remove", AUDIT_SENDERS_CHAIRS},
    {"node.uninvite", AUDIT_SENDERS_CHAIRS},
    {"node.update", AUDIT_SENDERS_CHAIRS},
    {"notice.acknowledge", AUDIT_SENDERS_MEMBERS},
    {"policy.put", AUDIT_SENDERS_CHAIRS},
    {"poll.cancel", AUDIT_SENDERS_CHAIRS},
    {"poll.close", AUDIT_SENDERS_CHAIRS},
    {"poll.extend", AUDIT_SENDERS_CHAIRS},
    {"poll.open", AUDIT_SENDERS_CHAIRS},
    {"poll.withdraw", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.decline", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.join", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.move", AUDIT_SENDERS_CHAIRS},
    {"proposal.reject", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.repeat", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.review", AUDIT_SENDERS_MEMBERS},
    {"proposal.revise", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.share", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.submit", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.transfer", AUDIT_SENDERS_CONTRIBUTORS},
    {"proposal.withdraw", AUDIT_SENDERS_CONTRIBUTORS},
    {"recovery.withdraw", AUDIT_SENDERS_CHAIRS},
    {"task.add", AUDIT_SENDERS_MEMBERS},
    {"task.update", AUDIT_SENDERS_CONTRIBUTORS},
    {"text.restore", AUDIT_SENDERS_CHAIRS},
    {"text.withhold", AUDIT_SENDERS_CHAIRS},
    {"track.put", AUDIT_SENDERS_CHAIRS},
    {"trustee.add", AUDIT_SENDERS_MEMBERS},
    {"trustee.complain", AUDIT_SENDERS_TRUSTEES},
    {"trustee.confirm", AUDIT_SENDERS_TRUSTEES},
    {"trustee.deal", AUDIT_SENDERS_TRUSTEES},
    {"trustee.join", AUDIT_SENDERS_TRUSTEES},
    {"trustee.mix", AUDIT_SENDERS_TRUSTEES},
    {"trustee.part", AUDIT_SENDERS_TRUSTEES},
    {"trustee.result", AUDIT_SENDERS_TRUSTEES},
    {"trustee.share", AUDIT_SENDERS_TRUSTEES},
};

enum audit_senders audit_senders_of(struct slice kind)
{
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (slice_is_text(kind, kinds[i].kind)) {
            return kinds[i].senders;
        }
    }
    return AUDIT_SENDERS_UNKNOWN;
}

bool audit_kind_begins(struct slice kind, const char *area)
{
    size_t size = strlen(area);
    return kind.size > size && memcmp(kind.data, area, size) == 0;
}

bool audit_changes_member(struct slice kind)
{
    return slice_is_text(kind, "member.admit") || slice_is_text(kind, "member.update") ||
           slice_is_text(kind, "member.revoke");
}
