// Makes a member's mails follow the language of their pages.
import { useEffect } from 'preact/hooks';
import { keep, readKept } from './kept.ts';
import { useIdentity } from './keys.ts';
import { isOwnLanguage, language } from './language.tsx';

async function send(member: string) {
  const name = `mail-language-${member}`;
  if (readKept(name) === language) return;
  const { changeMail, hasMailer } = await import('./mail.ts');
  if (await hasMailer()) await changeMail({ language });
  keep(name, language);
}

/** Tells the mailer the language after a join, a sign-in or a switch. A guest has not chosen it. */
export function useMailLanguage() {
  const member = useIdentity()?.member;
  useEffect(() => {
    if (member && isOwnLanguage()) send(member).catch(() => {}); // the next visit tries again
  }, [member]);
}
