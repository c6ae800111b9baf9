/* Commands inside other values: the effects of proposals, and the acts that notices report. See
 * rows.h. */
#include "common/schema/answers/rows.h"

#define COMMAND(kind_) MAY(kind_, BODY_OF(kind_), "")

/* clang-format off */
const struct shape shapes_of_effects[] = {
    SHAPE("fixed_effect",
        "An effect that a track can fix. It has exactly one pair. The texts `$author` and "
        "`$member` stand for ids.",
        ALL_OF("fixed_command"), ALL_OF("attaching_effect")),
    SHAPE("effect",
        "What happens when its proposal is enacted. It has exactly one pair. Authors cannot write "
        "`group.elect` or an `attaching_effect`, and no effect can set `ballot_checks`.",
        ALL_OF("effect_command"), ALL_OF("attaching_effect")),
    SHAPE("attaching_effect",
        "The first effect of an attached proposal. Its further effects are those of the new text. "
        "`id` is the main proposal. A track has neither `id` nor `revision`.",
        MAY("option.add", OBJECT(MAY("id", ID, ""), MAY("member", TEXT, "The candidate")), ""),
        MAY("proposal.amend",
            OBJECT(MAY("id", ID, ""), MAY("revision", NUMBER, "The one that it amends"),
                   MAY("title", TEXT, "The main proposal's new title")), ""),
        MAY("proposal.move",
            OBJECT(MAY("id", ID, ""), F("to", ID, "A step, `postpone` or `reject`")), "")),
    SHAPE("fixed_command", "The commands that a track can fix as effects.",
        COMMAND("cluster.archive"), COMMAND("cluster.set"),
        COMMAND("comment.hide"), COMMAND("comment.unhide"),
        COMMAND("group.add"), COMMAND("group.elect"), COMMAND("group.remove"),
        COMMAND("group.call-election"),
        COMMAND("meeting.call"), COMMAND("meeting.cancel"), COMMAND("meeting.set-occurrence"),
        COMMAND("meeting.update"),
        COMMAND("member.admit"), COMMAND("member.remove-key"), COMMAND("member.revoke"),
        COMMAND("member.affiliate"), COMMAND("member.update"),
        COMMAND("node.add"), COMMAND("node.lead"), COMMAND("node.remove"), COMMAND("node.update"),
        COMMAND("task.update")),
    SHAPE("effect_command", "The commands that can be effects.",
        ALL_OF("fixed_command"),
        COMMAND("constitution.apply"), COMMAND("member.replace-keys"),
        COMMAND("poll.cancel"), COMMAND("poll.close"), COMMAND("poll.open"),
        COMMAND("text.restore"), COMMAND("text.withhold")),
    SHAPE("act", "A command that a notice reports. It has exactly one pair.",
        ALL_OF("effect_command"),
        COMMAND("cluster.set-aside"), COMMAND("cluster.signers"), COMMAND("cluster.time"),
        COMMAND("cluster.describe"), COMMAND("cluster.upgrade"), COMMAND("poll.extend"),
        COMMAND("comment.reopen"), COMMAND("comment.resolve"),
        COMMAND("member.answer"), COMMAND("member.recover"), COMMAND("member.stop"),
        COMMAND("recovery.withdraw"), COMMAND("member.leave"),
        COMMAND("departure.object"), COMMAND("departure.record"),
        COMMAND("member.confirm"), COMMAND("member.invite"),
        COMMAND("node.invite"), COMMAND("node.join"), COMMAND("node.uninvite"),
        COMMAND("proposal.move"), COMMAND("proposal.reject"), COMMAND("proposal.repeat"),
        COMMAND("proposal.transfer"),
        COMMAND("task.add")),

    END_OF_SHAPES
};
/* clang-format on */
