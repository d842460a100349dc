// Every sentence which says that a mail goes, or went, passes here. A site without a mail server says something else.
import type { Said } from '../base/i18n.ts';
import type { Visit } from '../http/visit.ts';
import type { NoticeProps } from '../ui/notice.tsx';
import { missingMailWords } from './mailed.ts';

type Reader = Pick<Visit, 'site' | 'lang'>;

/** `sent`, or else `instead`: by default, that no mail was sent. */
export function ifMailed(
  { site, lang }: Reader,
  sent: string,
  instead: string = missingMailWords.notSent[lang],
): string {
  return site.mail === 'none' ? instead : sent;
}

/** The notice that follows a sending. `advice` says what works without mail. */
export function mailOutcome(
  reader: Reader,
  sent: string,
  advice: Said = missingMailWords.tellThem,
): NoticeProps {
  const text = ifMailed(reader, sent);
  if (text === sent) return { kind: 'success', text };
  return { kind: 'warning', role: 'status', text: `${text} ${advice[reader.lang]}` };
}
