import type { VNode } from 'preact';
import { isCompanyRole } from '../context/viewer.ts';
import type { Visit } from '../http/visit.ts';
import { Deferred } from '../ui/deferred.tsx';
import { type Mails, mailedText, toSelf, unsentNote } from './mailed.ts';

interface Props {
  readonly visit: Visit;
  readonly mails: Mails | undefined;
}

/** Says that a form sends mail, and to how many. On a site that sends none, it tells staff so. */
export function MailNote({ visit, mails }: Props): VNode | null {
  const isUnsent = visit.site.mail === 'none';
  const role = visit.viewer.acting?.role;
  const isStaff = role !== undefined && role !== 'beneficiary' && !isCompanyRole(role);
  if (!mails || (isUnsent && (!isStaff || mails === toSelf))) return null;
  if (typeof mails === 'function')
    return <Deferred visit={visit} draw={async () => <MailNote visit={visit} mails={await mails()} />} />;
  if (mails.to === 0) return null;
  if (isUnsent) return <p class="muted">{unsentNote[visit.lang]}</p>;
  return <p class="mail-note muted">{mailedText(mails, visit.lang)}</p>;
}
