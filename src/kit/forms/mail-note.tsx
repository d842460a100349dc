import type { VNode } from 'preact';
import type { Visit } from '../http/visit.ts';
import { Deferred } from '../ui/deferred.tsx';
import { type Mails, mailedText } from './mailed.ts';

interface Props {
  readonly visit: Visit;
  readonly mails: Mails | undefined;
}

/** Says that a form sends mail, and to how many. Nothing on a site that sends none. */
export function MailNote({ visit, mails }: Props): VNode | null {
  if (!mails || visit.site.mail === 'none') return null;
  if (typeof mails === 'function')
    return <Deferred visit={visit} draw={async () => <MailNote visit={visit} mails={await mails()} />} />;
  return mails.to === 0 ? null : <p class="mail-note muted">{mailedText(mails, visit.lang)}</p>;
}
