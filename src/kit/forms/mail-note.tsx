import type { ComponentChildren, VNode } from 'preact';
import { isCompanyRole } from '../context/viewer.ts';
import type { Visit } from '../http/visit.ts';
import { Deferred } from '../ui/deferred.tsx';
import { Notice, type NoticeProps } from '../ui/notice.tsx';
import { type Mailed, type Mails, mailedText, missingMailWords, toSelf } from './mailed.ts';

/** The requests whose page already says that the site sends no mail. */
const withNotice = new WeakSet<Request>();

/** What the forms that are not folded would mail, for each request. */
const unfoldedMails = new WeakMap<Request, Mails[]>();

interface MissingMailProps extends Pick<NoticeProps, 'role' | 'children'> {
  readonly visit: Visit;
  /** What to do instead. By default, to tell the people oneself. */
  readonly advice?: ComponentChildren;
}

/** Says that this site sends no mail, if so. The page's forms then do not repeat it. */
export function MissingMail({ visit, advice, role, children }: MissingMailProps): VNode | null {
  if (visit.site.mail !== 'none') return null;
  withNotice.add(visit.request);
  return (
    <Notice kind="warning" role={role}>
      <p>
        <strong>{missingMailWords.title[visit.lang]}</strong>{' '}
        {advice ?? missingMailWords.tellThem[visit.lang]}
      </p>
      {children}
    </Notice>
  );
}

interface Props {
  readonly visit: Visit;
  readonly mails: Mails | undefined;
  readonly isFolded?: boolean;
}

/** Says that a form sends mail, and to how many. On a site that sends none, it tells staff so, once on a page. */
export function MailNote(props: Props): VNode | null {
  const { visit, mails } = props;
  if (!mails) return null;
  if (visit.site.mail === 'none') return <UnsentNote {...props} />;
  if (typeof mails === 'function')
    return <Deferred visit={visit} draw={async () => <MailNote visit={visit} mails={await mails()} />} />;
  return mails.to === 0 ? null : <p class="mail-note muted">{mailedText(mails, visit.lang)}</p>;
}

/** Drawn after the rest of the page, so that it gives way to the page's own notice, and a folded form to an open one. */
function UnsentNote({ visit, mails = null, isFolded }: Props): VNode | null {
  const { request, viewer } = visit;
  const role = viewer.acting?.role;
  if (role === undefined || role === 'beneficiary' || isCompanyRole(role)) return null;
  const unfolded = unfoldedMails.get(request) ?? [];
  unfoldedMails.set(request, unfolded);
  if (!isFolded) unfolded.push(mails);
  const draw = async (): Promise<VNode | null> => {
    if (withNotice.has(request) || (isFolded && (await mailsOthers(unfolded)))) return null;
    return (await mailsOthers([mails])) ? <MissingMail visit={visit} /> : null;
  };
  return <Deferred visit={visit} draw={draw} />;
}

async function mailsOthers(forms: readonly Mails[]): Promise<boolean> {
  for (const mails of forms) {
    const mailed: Mailed | null = typeof mails === 'function' ? await mails() : mails;
    if (mailed && mailed !== toSelf && mailed.to !== 0) return true;
  }
  return false;
}
