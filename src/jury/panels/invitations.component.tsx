import type { VNode } from 'preact';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { mayInvite } from '#people/public.ts';
import { addressFaults, type Invited, type PastedAddresses, readAddresses } from './addresses.rules.ts';
import { addressRefusals, juryWords } from './messages.ts';

export { addressRefusals, juryWords };

/** Pasted addresses. A demo visitor may not write to a real person. */
export function jurorsField(visit: Visit): FormField<PastedAddresses> {
  return ask
    .long(juryWords.addresses, { hint: juryWords.addressesHint, lines: 5, max: 20_000 })
    .map(readAddresses)
    .check(addressFaults)
    .check(async ({ people }) => {
      for (const { email } of visit.site.demo ? people : [])
        if (!(await mayInvite(visit, email))) return { code: 'DEMO_ADDRESS', text: email };
      return null;
    });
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
