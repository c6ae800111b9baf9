// The commands of `bench/run years`. Meter.command explains the variables.
import fs from 'node:fs';

const split = (text) => text.trim().split(/\s*[;\n]\s*/);

const READING = split(`
  todo; todo model-1; delegate; tally $DONE-vote; tally $VOTING-vote
  poll list; poll list --state open; poll list --since 7d; poll waiting model-1
  poll show $DONE-vote; poll show $VOTING-vote; poll roll $VOTING-vote
  decision list; decision list --in-force; decision list --overdue; decision list --since 7d
  decision list --since 7d --json; decision list --in-force --since 7d
  poll list --since 7d --json; proposal list --since 7d --json
  decision show $DECISION; decision show $DECISION --format madr; decision show $OLD_DECISION
  ballot list $DONE-vote; ballot show $DONE-vote $VOTER
  proposal list; proposal list --stage accepted; proposal list --stage voting; proposal list --since 7d
  proposal show $DONE; proposal show $OLD; proposal show $VOTING; proposal diff $DONE
  proposal reviews $DONE; proposal steps $DONE; track list; track show charter
  task list; task list --owner model-1; task list --overdue; task list --on meeting/monday
  task list --since 7d; task show 1; policy list; policy show majority
  constitution plan; constitution plan team.yaml; constitution list; constitution show
  comment threads; comment list proposal/$DONE; comment list meeting/questions --since 7d
  comment list meeting/questions --open; comment list meeting/questions; comment show 1
  meeting list; meeting show monday; meeting show questions; meeting occurrences monday
  meeting agenda wednesday; meeting minutes friday; meeting minutes friday 2027-01-08
  meeting attendance monday; meeting business monday; meeting sittings monday
  text withholdings; search rollback --limit 20; search nowhere; calendar; calendar --all
  report --period day; report --period week; report --period month
  report --since 2027-02-01 --until 2027-02-08; insight $DONE-vote; insight $OLD-vote
  link asks; link list; member list; member show model-1; group list; group show architects
  group holders architects; notice list; key list; recovery list; departure list
  status; top --once; cluster show; cluster status; cluster tokens; cluster signers; trustee list
  watch --from 5 --count 1; log --limit 20; log --since 1h; export --from $INDEX --out $R.jsonl
  receipt $DONE-vote $VOTER --out $R.receipt; verify $R.receipt; witness witness --once`);

// By author, in this order.
const WRITING = {
  'model-1': split(`
    vote $VOTING-vote $QUESTION=yes --why $QUESTION=Good
    audit; proposal submit new-$R --title New --body Text --category routine
    proposal revise new-$R --body Better; comment add meeting/questions Why --kind question
    comment reply 1 Because; meeting attend monday; notice acknowledge
    poll open new-$R --title New --question q,title=New --for 1h; poll close new-$R --yes`),
  leader: split(`
    proposal review new-$R --approve; proposal reject new-$R --reason No
    task add meeting/monday Work --owner model-1; task update $R --status open
    meeting call new-$R New --at 2099-01-01T10:00Z; meeting update new-$R --title Other
    meeting cancel new-$R; decision state $DECISION Meaning$R
    group add process-optimizers model-$R; group remove process-optimizers model-$R
    invite --name New$R --status applicant --site https://hive.example`),
};

// Copies a receipt as often as a member has voted.
function keepReceipts(hive) {
  const folder = hive.file(`receipts/${Buffer.from(hive.cluster).toString('hex')}`);
  const name = fs.readdirSync(folder).find((each) => !each.startsWith('.'));
  for (let copy = 0; copy < (hive.day / 7) * 10; copy++) {
    fs.copyFileSync(`${folder}/${name}`, `${folder}/${copy}-${name}`);
  }
}

export async function commands(meter) {
  const { hive } = meter;
  for (const line of READING) await meter.command(line);
  for (const [member, lines] of Object.entries(WRITING)) {
    for (const line of lines) await meter.command(line, { member });
  }
  await hive.conclave('constitution', 'new', 'new.yaml', '--template', 'team');
  await meter.command('constitution propose new.yaml --yes', { rounds: 1 });
  keepReceipts(hive);
  await meter.command('todo', { name: '`todo` of a member with all receipts' });
  await meter.command(WRITING['model-1'][0], { member: 'model-1', name: '`vote` of that member' });
}
