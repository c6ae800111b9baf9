# Reads the JUnit file that ctest wrote. The first line that it prints is `passed failed skipped`: single tests of cmocka and of node --test
# are counted; any other script counts as one, or as what a line `N passed, N failed, N skipped` in its output says. Then a line for
# whatever was skipped, `TEST: why`: a whole test (exit status 77), one within it, or what a line `skipped: WHY` of its output says.

function number(line) { sub(/ test\(s\).*/, "", line); sub(/.* /, "", line); return line + 0 }

function plain(text) {
    sub(/^[ \t]*(<system-out>)?[ \t]*/, "", text)
    sub(/<\/system-out>.*/, "", text)
    gsub(/&quot;/, "\"", text); gsub(/&apos;/, "'", text); gsub(/&lt;/, "<", text); gsub(/&gt;/, ">", text); gsub(/&amp;/, "\\&", text)
    return text
}

function tell(why) { told[++lines] = name ": " (why == "" ? "it does not say why" : why) }

function end_of_test() {
    if (!open) return
    open = 0
    if (state == "skipped") {
        skipped++
        if (!said) tell(first)
        return
    }
    if (state == "failed" && bad == 0) bad = 1 # died, timed out, or leaked, after or before its summary
    if (state == "passed" && good + bad + left == 0) good = 1 # no summary: a script
    passed += good; failed += bad; skipped += left
}

/^[ \t]*<testcase / {
    end_of_test()
    open = 1; good = bad = left = said = listed = 0
    first = ""
    name = $0
    sub(/.*<testcase name="/, "", name); sub(/".*/, "", name)
    state = "passed"
    if ($0 ~ /status="fail"/) state = "failed"
    else if ($0 ~ /status="(notrun|disabled)"/) state = "skipped"
    next
}
/<skipped / { state = "skipped"; next }
/<failure / { state = "failed"; next }
!open { next }
/<system-out>/ { inside = 1 }
inside && first == "" { first = plain($0) }
/<\/system-out>/ { inside = 0 }

/(^|>)\[  PASSED  \] [0-9]+ test/ { good += number($0) }
/(^|>)\[  FAILED  \] ([^ ]+: )?[0-9]+ test/ { bad += number($0) }
/(^|>)\[  SKIPPED \] ([^ ]+: )?[0-9]+ test/ { left += number($0); listed = 1; next }
/(^|>)(#|ℹ) pass [0-9]+$/ { good += number($0) } # node --test, which prints no TAP from version 23 on
/(^|>)(#|ℹ) fail [0-9]+$/ { bad += number($0) }
/(^|>)(#|ℹ) skipped [0-9]+$/ { left += number($0) }
/(^|>)[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped(<|$)/ {
    match($0, /[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped/)
    split(substr($0, RSTART, RLENGTH), part, " ")
    good += part[1]; bad += part[3]; left += part[5]
}

/\[  SKIPPED \] / && listed { # cmocka says no why
    why = plain($0)
    sub(/.*\[  SKIPPED \] /, "", why)
    said = 1; tell(why)
}
/(^|>) *(not )?ok [0-9]+ - .* # SKIP/ {
    why = plain($0)
    sub(/^(not )?ok [0-9]+ - /, "", why)
    if (!sub(/ # SKIP /, ": ", why)) sub(/ # SKIP$/, "", why)
    said = 1; tell(why)
}
/(^|>) *﹣ .* # / {
    why = plain($0)
    sub(/^﹣ /, "", why)
    sub(/ (\([0-9.]+ms\) )?# /, ": ", why)
    said = 1; tell(why)
}
/(^|>)([^ ]+: )?skipped: / {
    why = plain($0)
    sub(/^.*skipped: /, "", why)
    said = 1; tell(why)
}

END {
    end_of_test()
    print passed + 0, failed + 0, skipped + 0
    for (i = 1; i <= lines; i++) print told[i]
}
