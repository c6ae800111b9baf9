// The group's name and logo, who may read, and the address of its privacy notice.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { useKept } from '../lib/kept.ts';
import { t } from '../lib/language.tsx';
import { may, useReader } from '../lib/reader.ts';
import { Act } from './act.tsx';
import { useHello } from './brand.tsx';
import { IdInput, Input } from './input.tsx';
import { Field, Section } from './parts.tsx';

type Props = { cluster: Api.Paths['cluster'] };

const LOGO_BYTES_MAX = 32 * 1024;
const ADDRESS_BYTES_MAX = 254; // LIMIT_HOSTING_BYTES

/** Returns the picture as the largest square PNG that fits. This also drops a photo's metadata. */
async function logoOf(file: File) {
  const picture = await createImageBitmap(file).catch(() => {
    throw new Error(t('This file is not a PNG, JPEG or WebP picture.'));
  });
  for (let size = 192; ; size /= 2) {
    const canvas = new OffscreenCanvas(size, size);
    const scale = size / Math.max(picture.width, picture.height);
    const [width, height] = [picture.width * scale, picture.height * scale];
    canvas
      .getContext('2d')
      ?.drawImage(picture, (size - width) / 2, (size - height) / 2, width, height);
    const png = await canvas.convertToBlob();
    if (png.size <= LOGO_BYTES_MAX) return new Uint8Array(await png.arrayBuffer());
  }
}

function NameAndLogo({ cluster, onDone }: Props & { onDone: () => void }) {
  const [typed, setTyped] = useState(cluster.name);
  const [file, setFile] = useState<File | undefined>(undefined);
  const name = typed.trim();
  const command = async () => {
    if (name === '') throw new Error(t('Please enter a name.'));
    if (name === cluster.name && !file) throw new Error(t('Nothing has changed.'));
    const body = { name, logo: file && (await logoOf(file)) };
    return { kind: 'cluster.describe' as const, body };
  };
  return (
    <>
      <Input label={t('Name of the group')} maxlength={128} value={typed} change={setTyped} />
      <Field label={t('Logo (optional)')}>
        {(attributes) => (
          <input
            type="file"
            accept="image/png,image/jpeg,image/webp"
            onChange={({ currentTarget }) => setFile(currentTarget.files?.[0])}
            {...attributes}
          />
        )}
      </Field>
      <Act
        key={`${name} ${file?.name}`}
        label={t('Save name and logo')}
        command={command}
        onDone={onDone}
        atOnce
      />
      {cluster.logo && (
        <Act
          label={t('Remove the logo')}
          command={() => ({ kind: 'cluster.describe', body: { logo: new Uint8Array() } })}
        >
          <p>{t('The pages then show the sign of Conclave.')}</p>
        </Act>
      )}
    </>
  );
}

function Readers({ cluster }: Props) {
  const { chair } = useReader();
  const [hasChosen, setChosen] = useKept('privacy chosen', false); // for first_run.tsx
  const isPublic = cluster.reads === 'public';
  const wouldEndPages = useHello()?.gateway_key === false && isPublic;
  const reads = isPublic ? 'members' : 'public';
  return (
    <Section title={t('Who may read')} id="reads">
      <p>
        {isPublic
          ? t('At the moment anybody can read, also who voted how.')
          : t('Only members can read.')}
      </p>
      {cluster.constitution && (
        <p>
          <a href="/rules">{t('The rules decide this.')}</a>
        </p>
      )}
      {chair && wouldEndPages && (
        <p class="note warn">
          {t('To change this, ask whoever runs this site to give it a key of its own.')}
        </p>
      )}
      {chair && !wouldEndPages && (
        <Act
          key={reads}
          label={isPublic ? t('Let only members read') : t('Let anybody read')}
          danger={!isPublic}
          command={() => ({ kind: 'cluster.set', body: { reads } })}
          onDone={() => setChosen(true)}
        >
          <p>
            {isPublic
              ? t('Visitors must then sign in. What they have already copied stays with them.')
              : t('All earlier names, texts and open ballots become public too.')}
          </p>
        </Act>
      )}
      {chair && isPublic && !hasChosen && (
        <p>
          <a href="/" onClick={() => setChosen(true)}>
            {t('Keep it public')}
          </a>
        </p>
      )}
    </Section>
  );
}

/** Returns a typed address in ASCII. A refused command stays in the log, so a login is not sent. */
function httpsAddress(typed: string) {
  const url = URL.canParse(typed) ? new URL(typed) : null;
  if (url?.protocol !== 'https:' || url.username || url.password)
    throw new Error(t('Please enter an address that begins with https:// and has no password.'));
  if (url.href.length > ADDRESS_BYTES_MAX) throw new Error(t('This address is too long.'));
  return url.href;
}

function PrivacyNotice({ cluster }: Props) {
  const [typed, setTyped] = useState(cluster.privacy ?? '');
  const [saved, setSaved] = useState<string | null>(null);
  const command = () => {
    const privacy = typed.trim() && httpsAddress(typed.trim());
    if (privacy === (cluster.privacy ?? '')) throw new Error(t('Nothing has changed.'));
    return { kind: 'cluster.describe' as const, body: { privacy } };
  };
  return (
    <Section title={t('Privacy notice')} id="privacy">
      <p>
        {t('Write on a page of your own who keeps members’ data, why, and for how long.')}{' '}
        {t('Every page and each invitation will link to it.')}
      </p>
      <IdInput
        label={t('Address of your privacy notice')}
        inputmode="url"
        value={typed}
        change={setTyped}
      />
      <Act label={t('Save the address')} command={command} onDone={() => setSaved(typed)} atOnce />
      <p role="status">{saved === typed && t('Your change is saved.')}</p>
    </Section>
  );
}

export function GroupIdentity() {
  const reader = useReader();
  const [isSaved, setSaved] = useState(false);
  const cluster = useAnswer(
    'cluster',
    { words: true },
    ({ type }) => type.startsWith('cluster.') || type === 'constitution.adopted',
  ).value;
  return cluster ? (
    <>
      {may(reader, 'nodes') && (
        <Section title={t('Your group')}>
          <NameAndLogo
            key={`${cluster.name} ${cluster.logo}`}
            cluster={cluster}
            onDone={() => setSaved(true)}
          />
          <p role="status">{isSaved && t('Your change is saved.')}</p>
        </Section>
      )}
      <Readers cluster={cluster} />
      {may(reader, 'nodes') && <PrivacyNotice cluster={cluster} />}
    </>
  ) : null;
}
