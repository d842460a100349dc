import type { VNode } from 'preact';
import { mailOutcome } from '#kit/forms/mail-outcome.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { shortlistWords } from './messages.ts';

export const notifiedQuery = (count: number): string => (count > 0 ? `?prevenus=${count}` : '');

/** On the page that follows the shortlist's form. */
export function NotifiedNotice({ visit }: { readonly visit: Visit }): VNode | null {
  const count = Number(visit.url.searchParams.get('prevenus'));
  if (!Number.isSafeInteger(count) || count < 1) return null;
  return <Notice {...mailOutcome(visit, shortlistWords.notified[visit.lang](count))} />;
}
