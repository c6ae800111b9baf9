# bash completion for conclave; made by `conclave completion bash`.
_conclave() {
    local current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD-1]}
    local path='' words='' options='' i
    local -a found=()
    for ((i = 1; i < COMP_CWORD; i++)); do
        case ${COMP_WORDS[i]} in
        --context|--endpoint|-e|--key|-k|--passphrase-fd|--ca|--cert|--cert-key|--timeout)
            i=$((i + 1))
            [[ ${COMP_WORDS[i]} != = ]] || i=$((i + 1)) ;;
        [:=]*) i=$((i + 1)) ;; # bash splits HOST:PORT and NAME=VALUE there
        -*) ;;
        *) found+=("${COMP_WORDS[i]}") ;;
        esac
    done
    path=${found[0]:-}${found[1]:+/${found[1]}}
    case ${found[0]:-} in
    login|todo|vote|delegate|tally|search|report|insight|notify|calendar|mcp|agent|invite|join|status|top|watch|init|restore|receipt|verify|audit|witness|request|log|export|help|version|completion) path=${found[0]} ;;
    esac
    case $previous in
    --key|-k|--file|--out|--ca|--cert|--cert-key|--dir)
        COMPREPLY=() # bash completes file names itself
        return ;;
    esac
    options=' --context --endpoint --key --passphrase-fd --ca --cert --cert-key --timeout --json --stale --no-color --quiet --help --version'
    case $path in
    '') words="login context todo poll vote delegate tally decision ballot proposal track task policy constitution import comment meeting text search report insight notify calendar mcp agent invite join link member group notice key recovery status top watch cluster host init certs backup restore trustee receipt verify audit witness request log export help version completion" ;;
    login) options+=" --name --pair --code --member --read-only --wait --as --device --passphrase --fingerprint --cluster --keep-current" ;;
    context) words="list show use rename remove" ;;
    context/list) options+=" --names" ;;
    context/use) options+=" --unset" ;;
    poll) words="open extend close cancel withdraw waiting list show key roll" ;;
    poll/open) options+=" --title --description --question --proposal --option --candidate --winners --none --order --policy --for --until --group --class --category --delegation --delegation-steps --sealed --secret --second --least --open-within --file" ;;
    poll/extend) options+=" --for --until --reason" ;;
    poll/close) options+=" --yes" ;;
    poll/cancel) options+=" --reason" ;;
    poll/withdraw) options+=" --question --option --reason" ;;
    poll/waiting) options+=" --after --limit" ;;
    poll/list) options+=" --state --all --since --limit --recent --after" ;;
    poll/roll) options+=" --missing --limit --after" ;;
    vote) options+=" --why --veto --review --file --prompt --model-version --check --sealed --secret --trustees --no-receipt --yes" ;;
    delegate) options+=" --poll --category --until --nobody --end" ;;
    decision) words="list show check state export" ;;
    decision/list) options+=" --poll --in-force --overdue --all --since --limit --recent --after" ;;
    decision/show) options+=" --format" ;;
    decision/check) options+=" --wait --sha256 --track --cluster --fresh" ;;
    ballot) words="list rankings show" ;;
    ballot/list) options+=" --limit --after" ;;
    ballot/rankings) options+=" --limit --after" ;;
    proposal) words="submit revise diff review second amend motion rival nominate transfer withdraw move reject repeat reviews steps list show" ;;
    proposal/submit) options+=" --from --metadata --check --track --to --replaces --title --category --body --file --remove --add --effects --member --yes" ;;
    proposal/revise) options+=" --replaces --title --category --body --file --remove --add --effects --member --no-effects --main-revision --yes" ;;
    proposal/review) options+=" --approve --object --reason --revision --yes" ;;
    proposal/second) options+=" --revision --yes" ;;
    proposal/amend) options+=" --body --revision --title --file --id --track --yes --remove --add --effects --no-effects" ;;
    proposal/motion) options+=" --body --title --file --id --track --yes" ;;
    proposal/rival) options+=" --body --revision --title --file --id --track --yes --remove --add --effects --no-effects" ;;
    proposal/nominate) options+=" --body --title --file --id --track --yes" ;;
    proposal/transfer) options+=" --to" ;;
    proposal/withdraw) options+=" --reason" ;;
    proposal/move) options+=" --to --why" ;;
    proposal/reject) options+=" --reason" ;;
    proposal/repeat) options+=" --reason" ;;
    proposal/reviews) options+=" --after --limit" ;;
    proposal/steps) options+=" --after --limit" ;;
    proposal/list) options+=" --stage --unvoted --to --all --since --limit --recent --after" ;;
    proposal/show) options+=" --revision" ;;
    track) words="put list show" ;;
    track/list) options+=" --limit --after" ;;
    track/show) options+=" --version-number" ;;
    task) words="add update list show" ;;
    task/add) options+=" --owner --due --note" ;;
    task/update) options+=" --status --note --title --owner --due" ;;
    task/list) options+=" --mine --owner --on --overdue --all --since --limit --recent" ;;
    policy) words="put list show" ;;
    policy/list) options+=" --limit --after" ;;
    policy/show) options+=" --version-number" ;;
    constitution) words="new plan apply propose list show" ;;
    constitution/new) options+=" --template" ;;
    constitution/plan) options+=" --all" ;;
    constitution/apply) options+=" --reason --replaces --yes" ;;
    constitution/propose) options+=" --id --title --reason --revise --replaces --yes" ;;
    constitution/list) options+=" --limit --after" ;;
    constitution/show) options+=" --version-number --explain" ;;
    import) words="minutes election" ;;
    import/minutes) options+=" --dry-run --skip --map --new-version --active --class --keys" ;;
    import/election) options+=" --check --format --method --seats --unranked --overvotes --gaps --repeats --none --without --contest --ranks --candidates --ranking --count --header --map --id" ;;
    comment) words="add reply edit acknowledge hide reopen resolve unhide threads list show" ;;
    comment/add) options+=" --kind --file --reply-to --voter" ;;
    comment/reply) options+=" --kind --file" ;;
    comment/edit) options+=" --file" ;;
    comment/hide) options+=" --reason" ;;
    comment/threads) options+=" --after --limit" ;;
    comment/list) options+=" --open --since --last --hidden --limit --after" ;;
    comment/show) options+=" --hidden" ;;
    meeting) words="call update occurrences skip move restore agenda attend leave minutes cancel attendance business sittings list show" ;;
    meeting/call) options+=" --at --for --repeat --zone --place --group --agenda" ;;
    meeting/update) options+=" --title --at --for --repeat --zone --place --agenda --add" ;;
    meeting/occurrences) options+=" --limit --after" ;;
    meeting/skip) options+=" --reason" ;;
    meeting/move) options+=" --at --zone --reason" ;;
    meeting/agenda) options+=" --since --set" ;;
    meeting/minutes) options+=" --format --out" ;;
    meeting/cancel) options+=" --reason" ;;
    meeting/attendance) options+=" --at --member --after --limit" ;;
    meeting/business) options+=" --at --after --limit" ;;
    meeting/sittings) options+=" --after --limit" ;;
    meeting/list) options+=" --all --since --limit --recent --after" ;;
    text) words="find withhold restore withholdings" ;;
    text/find) options+=" --entry --of" ;;
    text/withhold) options+=" --ground --reason --entry --of --yes" ;;
    text/restore) options+=" --reason" ;;
    text/withholdings) options+=" --after --limit" ;;
    search) options+=" --limit" ;;
    report) options+=" --period --since --until --zone --format --out --prometheus" ;;
    insight) options+=" --since --answers" ;;
    notify) options+=" --command --mail --webhook --secret --slack --discord --teams --matrix --room --token --quiet-hours --digest --zone --from --site --config --state --once --undelivered --resend --serve --relay --relay-login --relay-ca --reply-to --listen --invitations" ;;
    calendar) options+=" --mine --all --out --remind --site" ;;
    mcp) options+=" --read-only --polls --confirm --rate --model-version" ;;
    agent) options+=" --time-limit --budget --attempts --retry-after --kinds --once --state --polls --rate --read-only --model-version" ;;
    invite) options+=" --name --id --mail --kind --status --for --site --again --check" ;;
    join) options+=" --name --device --dispute --passphrase" ;;
    link) words="open asks answer close list" ;;
    link/open) options+=" --name --most --for --site" ;;
    link/asks) options+=" --limit --after" ;;
    link/close) options+=" --refuse" ;;
    link/list) options+=" --limit --after" ;;
    member) words="admit update confirm clean-up rotate-key affiliate rename revoke list show" ;;
    member/admit) options+=" --public-key --kind --status --file --make-keys --check --name --model --weight --group --class --role" ;;
    member/update) options+=" --status --kind --reason --add-group --remove-group --no-classes --no-roles --add-class --remove-class --add-role --remove-role --name --model --weight --group --class --role" ;;
    member/clean-up) options+=" --since --reason --check" ;;
    member/rotate-key) options+=" --new-key" ;;
    member/affiliate) options+=" --id --reason" ;;
    member/revoke) options+=" --reason" ;;
    member/list) options+=" --invited --limit --after" ;;
    group) words="add remove resign pause return list show holders" ;;
    group/add) options+=" --reason" ;;
    group/remove) options+=" --all --reason" ;;
    group/resign) options+=" --reason" ;;
    group/list) options+=" --limit --after" ;;
    group/holders) options+=" --limit --after" ;;
    notice) words="list acknowledge" ;;
    notice/list) options+=" --unread --recent --limit --after" ;;
    key) words="new show passphrase list request add code restore link remove" ;;
    key/new) options+=" --passphrase" ;;
    key/show) options+=" --public" ;;
    key/passphrase) options+=" --remove" ;;
    key/request) options+=" --name --passphrase" ;;
    key/add) options+=" --yes" ;;
    key/restore) options+=" --name --passphrase" ;;
    key/link) options+=" --site --hand-over" ;;
    key/remove) options+=" --member --reason" ;;
    recovery) words="request confirm stop effect withdraw list" ;;
    recovery/request) options+=" --passphrase" ;;
    recovery/confirm) options+=" --letters" ;;
    recovery/stop) options+=" --code" ;;
    recovery/effect) options+=" --letters" ;;
    recovery/list) options+=" --limit --after" ;;
    top) options+=" --interval --once" ;;
    watch) options+=" --from --poll --mine --count --for" ;;
    cluster) words="show status token tokens end-token add replace promote demote remove transfer address ticket upgrade signers time archive describe set set-aside" ;;
    cluster/token) options+=" --nodes --for" ;;
    cluster/add) options+=" --peer --client --standby --out" ;;
    cluster/replace) options+=" --peer --client --out" ;;
    cluster/demote) options+=" --force --spare" ;;
    cluster/remove) options+=" --force" ;;
    cluster/address) options+=" --peer --client --force" ;;
    cluster/ticket) options+=" --out" ;;
    cluster/upgrade) options+=" --to --keep-operators" ;;
    cluster/signers) options+=" --renew" ;;
    cluster/time) options+=" --yes" ;;
    cluster/archive) options+=" --before" ;;
    cluster/describe) options+=" --name --logo --no-logo --site" ;;
    cluster/set) options+=" --reads --auto-replace --ballot-checks --confirm-joins" ;;
    cluster/set-aside) options+=" --part" ;;
    host) words="found join invitation list env backup upgrade leave heal" ;;
    host/found) options+=" --name --officer --officer-name --reads --nodes --for --also --operator --operator-key --restore --address --peer-port --client-port --http-address --site --web-listen --web-http-address --certificate --certificate-key --acme --acme-server --proxies --dir" ;;
    host/join) options+=" --token-file --name --replace --standby --address --peer-port --client-port --http-address --site --web-listen --web-http-address --certificate --certificate-key --acme --acme-server --proxies --dir" ;;
    host/invitation) options+=" --dir" ;;
    host/upgrade) options+=" --also --raise --keep-operators" ;;
    host/leave) options+=" --delete --force" ;;
    init) options+=" --name --chair --chair-name --node --tls --out --reads --passphrase" ;;
    certs) words="ca node client renew rotate retire list show" ;;
    certs/ca) options+=" --dir --cluster --name --days --algorithm" ;;
    certs/node) options+=" --dir --host --days --algorithm" ;;
    certs/client) options+=" --dir --days --algorithm" ;;
    certs/renew) options+=" --dir --days --new-key" ;;
    certs/rotate) options+=" --dir --name --days --algorithm" ;;
    certs/retire) options+=" --dir" ;;
    certs/list) options+=" --days" ;;
    certs/show) options+=" --days" ;;
    backup) words="save inspect verify" ;;
    backup/save) options+=" --incremental --fast --force" ;;
    backup/verify) options+=" --cluster --metrics --assembly" ;;
    restore) options+=" --node --out --name --tls --cluster --despite-entry" ;;
    trustee) words="new add name run point list" ;;
    trustee/new) options+=" --no-add --cluster" ;;
    trustee/add) options+=" --public-key" ;;
    trustee/name) options+=" --none" ;;
    trustee/point) options+=" --cluster" ;;
    receipt) options+=" --index --position --request --pending --out --cluster" ;;
    verify) options+=" --export --cluster --public-key --chair-key" ;;
    audit) options+=" --receipts --cluster" ;;
    witness) options+=" --once --interval --for --count --name --witness-key --cluster" ;;
    log) options+=" --from --since --until --author --kind --limit" ;;
    export) options+=" --format --out --from --to --belenios" ;;
    esac
    case $previous/$path in
    --context/* | use/context/* | show/context/* | rename/context/* | remove/context/*)
        words=$(conclave context list --names 2>/dev/null) ;;
    esac
    if [[ $current == -* ]]; then
        words=$options
    fi
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}
complete -o bashdefault -o default -F _conclave conclave
