// Adds a document to a text that is being written. See document.tsx.
import { useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { ChooseFile, hashOf, whyUnread } from './document.tsx';
import { Input } from './input.tsx';

function linkTo(name: string, address: URL, hash: string) {
  const text = name.replace(/\s+/g, ' ').replace(/[\\[\]*_`<>~|&!]/g, '\\$&');
  const target = address.href.replace(/[()\\|]/g, (mark) => `%${mark.charCodeAt(0).toString(16)}`);
  return `[${text}](${target} "sha256:${hash}")`;
}

export function AddDocument({ insert }: { insert: (markdown: string) => void }) {
  const [file, setFile] = useState<{ name: string; hash: string }>();
  const [address, setAddress] = useState('');
  const [problem, setProblem] = useState('');
  const take = (chosen: File) => {
    setFile(undefined);
    setProblem('');
    hashOf(chosen).then(
      (hash) => setFile({ name: chosen.name, hash }),
      (error: unknown) => setProblem(whyUnread(error)),
    );
  };
  const add = () => {
    const url = /^https?:\/\//i.test(address.trim()) && URL.canParse(address.trim());
    if (!file) setProblem(t('Choose the file first.'));
    else if (!url) setProblem(t('Enter an address that begins with https://.'));
    else insert(linkTo(file.name, new URL(address.trim()), file.hash));
  };
  return (
    <div class="card flat stack tight" role="group" aria-label={t('Add a document')}>
      <p class="small">
        {t(
          'Nothing is uploaded. Your text gets a link with the fingerprint of the file, so that members can check their copies. Keep the file at that address.',
        )}
      </p>
      <p>
        <ChooseFile label={t('Choose the file')} take={take} /> <bdi>{file?.name}</bdi>
      </p>
      <Input
        label={t('Address where members get it')}
        inputmode="url"
        value={address}
        change={(text) => {
          setAddress(text);
          setProblem('');
        }}
      />
      <p role="alert" class={problem ? 'wrong' : 'hidden'}>
        {problem}
      </p>
      <p>
        <button type="button" onClick={add}>
          {t('Insert the link')}
        </button>
      </p>
    </div>
  );
}
