"""The cluster's checks of a ballot (src/common/ballot).

The cluster cannot refuse a sealed ballot until it is opened, and the vote is then lost. So these
checks are made before sealing. Their arguments are answers of the HTTP API.
"""

import re
from typing import Any

from ._problem import Problem

_RATIONALE_BYTES = 8192
_VERSION = re.compile(rb"[^\x00-\x1f\x7f]{1,128}")
_FIELDS = ["q", "a", "why", "veto", "review"]


def _demand(condition: object, rule: str) -> None:
    if not condition:
        raise Problem("bad_answer", rule)


def _has_only(value: Any, kind: Any, allowed: list[Any]) -> bool:
    return type(value) is kind and all(each in allowed for each in value)


def _check_choice(rule: Any, options: list[str], choice: Any) -> None:
    if rule["method"] == "yesno":
        _demand(choice in ("yes", "no"), "the answer is yes, no or abstain")
    elif rule["method"] == "score":
        is_complete = isinstance(choice, dict) and set(choice) == set(options)
        _demand(is_complete or not options, f"give a score to each of {options}")
        low, high = int(rule["min"]), int(rule["max"])
        for score in choice.values() if options else [choice]:
            _demand(type(score) is int and low <= score <= high, f"a score is {low} to {high}")
    else:
        _demand(isinstance(choice, list), f"the answer is a list of {options}")
        if rule["method"] != "approval":
            ranks = [rank if isinstance(rank, list) and rank else [rank] for rank in choice]
            choice = [option for rank in ranks for option in rank]
            _demand(rule["method"] != "stv" or len(choice) == len(ranks), "ranks cannot be equal")
            least = 2 if rule.get("unranked") == "skip" else 1
            _demand(len(choice) >= least, f"rank at least {least} of the options")
        known = [*options, "none"] if rule.get("none") else options
        _demand(_has_only(choice, list, known), f"the options are {known}")
        most = int(rule.get("most", 0)) or len(known)
        _demand(len(set(choice)) == len(choice) <= most, f"name at most {most} options, each once")


def _check_review(rule: Any, options: list[str], voter: Any, review: Any) -> None:
    _demand(rule.get("experts", {}).get("domain") in voter["domains"], "only its experts review")
    _demand(not options or _has_only(review, dict, options), f"a review has the keys {options}")
    for verdict in review.values() if options else [review]:
        _demand(verdict in ("approve", "object"), "a review says approve or object")


def _check_veto(rule: Any, options: list[str], voter: Any, answer: Any, reason: bytes) -> bool:
    """Returns true if the answer is a veto, explicitly or by a low score."""
    veto, choice = answer.get("veto"), answer.get("a")
    approved = choice if rule["method"] == "approval" and isinstance(choice, list) else []
    others = [option for option in options if option not in approved]
    is_valid = _has_only(veto, list, others) if options else isinstance(veto, bool)
    _demand(is_valid or "veto" not in answer, "a veto is True, or lists options not approved")
    gate = rule.get("veto", {})
    trigger = gate["trigger"] if gate.get("class") in voter.get("vetoes", []) else None
    least = int(gate.get("justification", 0))
    if veto:
        _demand(trigger == "explicit", "you have no explicit veto")
        _demand(choice not in (None, "yes"), "a veto needs an answer other than yes")
        _demand(len(reason) >= least, f"a veto needs a `why` of {least} bytes")
        return True
    is_low = isinstance(trigger, list) and isinstance(choice, int) and choice <= int(trigger[1])
    return is_low and len(reason) >= least


def _check_answer(question: Any, voter: Any, answer: Any) -> None:
    rule, options = question["rule"], [option["id"] for option in question.get("options", [])]
    _demand(answer.get("review") or "a" in answer, "give an answer or a review")
    _demand(voter["elector"] or "a" not in answer, "you may only review")
    if answer.get("a", "abstain") != "abstain":
        _check_choice(rule, options, answer["a"])
    if "review" in answer:
        _check_review(rule, options, voter, answer["review"])
    why, wanted = answer.get("why", ""), rule["rationale"]
    _demand(isinstance(why, str), "`why` is a text")
    is_veto = _check_veto(rule, options, voter, answer, why.encode())
    low, high, sections = int(wanted["min"]), int(wanted["max"]), wanted["sections"]
    if not why:
        _demand(wanted["mode"] != "required" or "a" not in answer, "give your reasons as `why`")
    elif wanted["mode"] == "none":
        _demand(is_veto and len(why.encode()) <= _RATIONALE_BYTES, "it takes no such `why`")
    else:
        _demand(low <= len(why.encode()) <= high, f"`why` must have {low} to {high} bytes")
        _demand(all(each in why for each in sections), f"`why` needs the sections {sections}")


def _check_by(question: Any, member: Any, by: Any) -> None:
    model = member.get("model")
    if by is None:
        parts = [question, *question.get("options", [])]
        effects = [effect for part in parts for effect in part.get("effects") or []]
        is_excused = not model and any("constitution.apply" in effect for effect in effects)
        is_required = question["rule"].get("by") == "required" and member["kind"] == "model"
        _demand(is_excused or not is_required, "an AI model must give `by`")
        return
    version, prompt = by.get("version", model), by.get("prompt")
    _demand(by.keys() <= {"model", "version", "prompt", "question"}, "`by` has an unknown field")
    _demand(model and by.get("model") == model, f"`by` must name the registered model, {model!r}")
    is_line = isinstance(version, str) and _VERSION.fullmatch(version.encode())
    _demand(is_line, "the version in `by` is a line of 1 to 128 bytes")
    _demand(isinstance(prompt, bytes) and len(prompt) == 32, "the prompt in `by` is 32 bytes")


def check_kept(poll: Any, voter: Any, answers: Any, earlier: Any) -> None:
    """Raises if a question is left out which the earlier ballot answers, or may answer."""
    if earlier.get("answers") and not earlier.get("revision"):
        needed = [answer["q"] for answer in earlier["answers"]]
    else:  # nobody can read it yet
        needed = [question["question"] for question in poll["questions"] if voter["elector"]]
    if left := [q for q in needed if all(answer["q"] != q for answer in answers)]:
        raise Problem("answer_dropped", f"your earlier ballot counts: answer {left} too")


def check_ballot(poll: Any, voter: Any, member: Any, answers: Any, by: Any) -> None:
    """Raises `bad_answer` if the ballot would be void. `voter` is the member's roll entry."""
    left = {question["question"]: question for question in poll["questions"]}
    _demand(answers, "a ballot needs an answer")
    for answer in answers:
        _demand(_has_only(answer, dict, _FIELDS), f"an answer has only the fields {_FIELDS}")
        _demand(answer.get("q") in list(left), f"`q` must be one of {list(left)}")
        question = left.pop(answer["q"])
        try:
            _check_answer(question, voter, answer)
            _check_by(question, member, by)
        except Problem as problem:
            raise Problem(problem.code, f"question {answer['q']}: {problem.message}") from None
