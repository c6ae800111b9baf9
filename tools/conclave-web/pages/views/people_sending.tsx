// Sends the stored invitations, and shows the links that the officer must hand over.
import { fromBase64 } from 'conclave-client/bytes.ts';
import { useEffect, useState } from 'preact/hooks';
import { linkOf } from '../lib/enrol.ts';
import {
  finishRound,
  forgetRound,
  stopRound,
  storedRound,
  type Invitation,
  type Round,
} from '../lib/inviting.ts';
import { t, tx } from '../lib/language.tsx';
import { useProblem } from '../lib/problem.ts';
import { whyBadAddress } from '../lib/mail.ts';
import { bearersOf, useNames } from '../lib/names.ts';
import { saveTable } from '../lib/save.ts';
import { useHello } from '../parts/brand.tsx';
import { Action, Failure, Heading, Section } from '../parts/parts.tsx';
import { PassLink } from '../parts/pass_link.tsx';
import { Code } from '../parts/qr_code.tsx';

const linkFor = ({ secret }: Invitation) => linkOf(fromBase64(secret));

function whyByHand({ notMailed, address }: Invitation) {
  if (notMailed === 'bad_address') return whyBadAddress(address ?? '');
  if (notMailed === 'unsubscribed') return t('This address wants no email from us.');
  return notMailed && notMailed !== 'no_address' && t('We could not send this email.');
}

/** Asks first, because nobody else has these links, and under some rules nobody can renew them. */
function Forget({ forget }: { forget: () => void }) {
  const [isAsked, setAsked] = useState(false);
  return (
    <div class="stack tight">
      <div>
        <button aria-expanded={isAsked} onClick={() => setAsked(!isAsked)}>
          {t('All handed over: forget these links')}
        </button>
      </div>
      {isAsked && (
        <div class="ask bad" role="alert">
          <p>
            {t(
              'Only this browser has these links. Whoever has not got theirs cannot join, and our rules may not let you make a new one.',
            )}
          </p>
          <div class="row">
            <button class="danger filled" onClick={forget}>
              {t('Yes, forget them')}
            </button>
            <button onClick={() => setAsked(false)}>{t('Not now')}</button>
          </div>
        </div>
      )}
    </div>
  );
}

function HandOver({ people, done }: { people: Invitation[]; done: () => void }) {
  const assembly = useHello()?.name ?? '';
  const namesakes = [...bearersOf(people).values()].filter(({ length }) => length > 1).flat();
  const distinctName = useNames(namesakes.map(({ id }) => id));
  const nameOf = (each: Invitation) =>
    namesakes.includes(each) ? distinctName(each.id) : each.name;
  const rows = people.map((each) => [nameOf(each), each.address ?? '', linkFor(each)]);
  return (
    <Section title={t('Links to hand over')}>
      <div class="stack tight screen-only">
        <p>{t('Give each link only to its owner: whoever opens it first gets the account.')}</p>
        <div class="row">
          <button onClick={() => print()}>{t('Print as QR codes')}</button>
          <Action
            run={() => saveTable('invitations.csv', [t('Name'), t('Email'), t('Link')], rows)}
          >
            {t('Save as CSV')}
          </Action>
        </div>
        <Forget forget={done} />
      </div>
      <ul class="slips">
        {people.map((each) => (
          <li class="card" key={each.id}>
            <Code text={linkFor(each)} label={t('QR code for {name}', { name: nameOf(each) })} />
            <div class="stack tight">
              <b>
                <bdi>{nameOf(each)}</bdi>
              </b>
              {namesakes.includes(each) && each.address && <bdi>{each.address}</bdi>}
              <p class="small">
                {tx('Scan this to join {assembly}. It is only for you.', { assembly })}
              </p>
              <p class="small print-only id">{linkFor(each)}</p>
              <div class="stack tight screen-only">
                {whyByHand(each) && <p class="wrong">{whyByHand(each)}</p>}
                <PassLink
                  label={t('Link for {name}', { name: nameOf(each) })}
                  link={linkFor(each)}
                  message={t('{name}, this is your invitation to {assembly}.', {
                    name: each.name,
                    assembly,
                  })}
                />
              </div>
            </div>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** Shows the links that this browser still has. */
export function EarlierLinks({ officer }: { officer: string }) {
  const [people, setPeople] = useState(() => storedRound(officer)?.left ?? []);
  const forget = () => {
    forgetRound(officer);
    setPeople([]);
  };
  return people.length > 0 && <HandOver people={people} done={forget} />;
}

export function Sending({ officer, done }: { officer: string; done: () => void }) {
  const [round, setRound] = useState<Round>(() => storedRound(officer) ?? { left: [], mailed: 0 });
  const [problem, setProblem] = useProblem();
  const go = () => {
    setProblem(null);
    finishRound(officer, setRound).catch(setProblem);
  };
  useEffect(go, []);
  const forget = () => {
    forgetRound(officer);
    done();
  };
  const stop = () => {
    setRound(stopRound(officer, round));
    setProblem(null);
  };
  const byHand = round.left.filter(({ step }) => step === 'by hand');
  const count = round.left.length - byHand.length;
  if (count > 0)
    return (
      <div class="stack entry">
        <Heading title={t('Inviting …')} />
        <p role="status">
          {t(
            {
              one: '{count} invitation is still to go.',
              other: '{count} invitations are still to go.',
            },
            { count },
          )}{' '}
          {t('If this is interrupted, open this page again. Nobody is invited twice.')}
        </p>
        {problem && (
          <>
            <Failure problem={problem} retry={go} />
            <div>
              <button onClick={stop}>{t('Stop here, and show the links that are ready')}</button>
            </div>
          </>
        )}
      </div>
    );
  const all = round.mailed + byHand.filter(({ isEarlier }) => !isEarlier).length;
  return (
    <>
      <div class="screen-only">
        <Heading
          title={t(
            { one: '{count} person is invited.', other: '{count} people are invited.' },
            { count: all },
          )}
          actions={
            <a class="button" href="/people?invited=1">
              {t('See who has not joined')}
            </a>
          }
        >
          {round.mailed > 0 &&
            t(
              { one: 'We’re sending {count} email.', other: 'We’re sending {count} emails.' },
              { count: round.mailed },
            )}
        </Heading>
      </div>
      {byHand.length > 0 && <HandOver people={byHand} done={forget} />}
      <div class="screen-only">
        <button onClick={done}>{t('Invite more people')}</button>
      </div>
    </>
  );
}
