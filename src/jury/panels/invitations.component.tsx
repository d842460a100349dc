import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { mayInvite } from '#people/public.ts';
import { type Invited, type PastedAddresses, readJurors } from './addresses.rules.ts';
import { addressRefusals, juryWords } from './messages.ts';

export { addressRefusals, juryWords };

export function jurorsQuestion(lang: Lang): Question {
  const [label, hint] = [juryWords.addresses[lang], juryWords.addressesHint[lang]];
  return { kind: 'long', name: 'jurors', label, hint, lines: 5 };
}

/** Reads that question. A demo visitor may not write to a real person. */
export async function readInvitees(visit: Visit, read: FormReader<string>): Promise<PastedAddresses> {
  const pasted = readJurors(read);
  if (visit.site.demo)
    for (const { email } of pasted.people)
      if (read.sound('jurors') && !(await mayInvite(visit, email)))
        read.object('jurors', 'DEMO_ADDRESS', { text: email });
  return pasted;
}

/** Ids and not addresses, since the address of a page is logged. */
export function invitedQuery({ count, duplicateIds }: Invited): string {
  return `?invites=${count}${duplicateIds.map((id) => `&doublon=${id}`).join('')}`;
}

interface Props {
  readonly visit: Visit;
  readonly jurors: readonly { readonly id: string; readonly label: string }[];
}

export function InvitedNotice({ visit: { url, lang, site }, jurors }: Props): VNode | null {
  const count = url.searchParams.get('invites') ?? '';
  if (!/^\d{1,3}$/.test(count)) return null;
  const ids = new Set(url.searchParams.getAll('doublon'));
  const twice = jurors.filter((one) => ids.has(one.id)).map((one) => one.label);
  return (
    <Notice
      kind="success"
      text={worded(juryWords[site.mail === 'none' ? 'added' : 'invited'], { text: count }, lang)}
    >
      {twice.length > 0 && <p>{worded(juryWords.duplicates, { text: twice.join(', ') }, lang)}</p>}
    </Notice>
  );
}
