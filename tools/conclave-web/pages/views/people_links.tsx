// Open links, with which anybody can ask to join.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex, toHex } from 'conclave-client/bytes.ts';
import { keyOfSecret } from 'conclave-client/key_seed.ts';
import { newSecret } from 'conclave-client/letters.ts';
import { useState } from 'preact/hooks';
import { linkOf } from '../lib/enrol.ts';
import { useKept } from '../lib/kept.ts';
import { t, tx } from '../lib/language.tsx';
import { usePages } from '../lib/pages.ts';
import { NAME_MAX } from '../lib/people.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { dateOf } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Input } from '../parts/input.tsx';
import { Badge, Heading, Loaded, Section } from '../parts/parts.tsx';
import { PassLink } from '../parts/pass_link.tsx';
import { Name } from '../parts/person.tsx';
import { Code } from '../parts/qr_code.tsx';
import { Step } from '../parts/step.tsx';

const DAY_MS = 86_400_000;

function OpenLink({
  link,
  address,
  reload,
}: {
  link: Api.OpenLink;
  address?: string;
  reload: () => void;
}) {
  const { name, by, state, asked, most, until, key } = link;
  const isOpen = state === 'open';
  const close = (refuse: boolean) => () =>
    ({ kind: 'link.close', body: { key: fromHex(key), refuse } }) as const;
  return (
    <li class="stack tight">
      <p class="row spread">
        <b>
          <bdi>{name ?? t('Link without a name')}</bdi>
        </b>
        <Badge tone={isOpen ? 'good' : ''}>{isOpen ? t('Open##a state') : t('Ended')}</Badge>
      </p>
      <p class="small">
        {tx('Made by {name}, until {date}. Requests: {asked} of {most}.', {
          name: <Name id={by} />,
          date: dateOf(Number(until)),
          asked: Number(asked),
          most: Number(most),
        })}
      </p>
      {isOpen && address && (
        <>
          <Code text={address} label={t('QR code of the link below')} />
          <PassLink label={t('The open link')} link={address} message={t('Ask to join us.')} />
        </>
      )}
      {state !== 'closed' && (
        <div class="row top">
          {isOpen && (
            <Act label={t('Close this link')} danger command={close(false)} onDone={reload}>
              <p>{t('Nobody else can ask with it. Requests that wait can still be answered.')}</p>
            </Act>
          )}
          {asked !== '0' && (
            <Act
              label={t('Close it, and decline its requests')}
              danger
              command={close(true)}
              onDone={reload}
            >
              <p>{t('Everybody who asked with it and still waits is declined.')}</p>
            </Act>
          )}
        </div>
      )}
    </li>
  );
}

function Links() {
  const { loaded, showMore } = usePages('links', {}, 'id', ({ type }) =>
    /^(link|ask)\./.test(type),
  );
  // Open links are meant to be public, so this browser keeps them, by their keys.
  const [addresses, setAddresses] = useKept<Record<string, string>>('open links', {});
  const [name, setName] = useState('');
  const [days, setDays] = useState('30');
  const [most, setMost] = useState('100');
  const make = async () => {
    const secret = newSecret();
    const key = (await keyOfSecret('link', secret)).publicKey;
    setAddresses({ ...addresses, [toHex(key)]: linkOf(secret) });
    const until = Date.now() + Number(days) * DAY_MS;
    await submitOnce('link.open', {
      key,
      until,
      most: Number(most),
      name: name.trim() || undefined,
    });
    setName('');
    await loaded.reload();
  };
  return (
    <>
      <Step label={t('Make the link')} run={make}>
        <Input
          label={t('Where it goes (optional)')}
          help={t('Such as “poster”')}
          value={name}
          change={setName}
          maxlength={NAME_MAX}
        />
        <div class="filters">
          <Input
            label={t('Days that it works')}
            type="number"
            min={1}
            max={365}
            value={days}
            change={setDays}
            required
          />
          <Input
            label={t('Requests at most')}
            type="number"
            min={1}
            value={most}
            change={setMost}
            required
          />
        </div>
      </Step>
      <Loaded from={loaded}>
        {({ items, more }) =>
          items.length > 0 && (
            <Section title={t('Links so far')}>
              <ul class="list">
                {items.map((link) => (
                  <OpenLink
                    key={link.id}
                    link={link}
                    address={addresses[link.key]}
                    reload={loaded.reload}
                  />
                ))}
              </ul>
              {more && <button onClick={showMore}>{t('Show more')}</button>}
            </Section>
          )
        }
      </Loaded>
    </>
  );
}

export const OpenLinks = () => (
  <div class="stack wide entry">
    <Heading title={t('Open links')}>
      {t('Anybody who has such a link can ask to join. You answer them in People.')}
    </Heading>
    <ChairsOnly powers={['membership', 'register']}>
      <Links />
    </ChairsOnly>
  </div>
);
