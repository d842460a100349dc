import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { signInWords } from '../core/messages.ts';
import { mailingWords } from './mailing.messages.ts';
import type { Mailing } from './mailing.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly email?: string | null | undefined;
  /** For a reader who does not run the server: no command is shown. */
  readonly forCompany?: boolean;
  /** For a form whose mail only gives news, with no link to pass on. */
  readonly forNews?: boolean;
  /** It is the answer to the form just sent, and takes the focus. */
  readonly isOutcome?: boolean;
}

/** Says that no mail leaves this instance, and how a person gets their link instead. Nothing when mail is sent. */
export function MailNotice({ visit, email, forCompany, forNews, isOutcome }: Props): VNode | null {
  if (visit.site.mail === 'smtp' || (forNews && visit.site.mail === 'outbox')) return null;
  const w = inLang(signInWords, visit.lang);
  // The operator pastes the command into a shell: only a plain address may appear in it.
  const address = email && /^\w[\w.+-]*@[\w.-]+$/.test(email) ? email : w.addressArgument;
  const command = <code>totem sign-in-link {address}</code>;
  const role = isOutcome ? 'status' : undefined;
  if (visit.site.mail === 'none' && visit.viewer.personId === null && !forCompany && !forNews)
    return (
      <Notice kind="warning" role={role}>
        <p>
          <strong>{w.noMail}.</strong> {w.askAdministrator}
        </p>
        <p>
          {w.forAdministrator} {command}
        </p>
      </Notice>
    );
  return visit.site.mail === 'outbox' ? (
    <p class="muted">
      {w.demoMail} <a href={visit.href('/boite-locale')}>{w.demoMailLink}</a>.{' '}
      {!forCompany && (
        <>
          {w.realAccountLink} {command}
        </>
      )}
    </p>
  ) : (
    <Notice kind="warning" role={role}>
      <p>
        <strong>{w.noMail}.</strong>{' '}
        {forCompany || forNews ? (
          w[forNews ? 'tellThem' : 'askTeam']
        ) : (
          <>
            {w.noMailHint} {command}
          </>
        )}
      </p>
    </Notice>
  );
}

/** For a site without a mail server. Only the addresses that the list already shows to its reader. */
export function AddressesToCopy({ lang, mailing }: { lang: Lang; mailing: Mailing }): VNode | null {
  const w = inLang(mailingWords, lang);
  const addresses = new Set(mailing.reached.flatMap((one) => (one.showAddresses ? one.addresses : [])));
  if (addresses.size === 0) return null;
  return (
    <div class="field">
      <label for="addresses">{w.addressesToCopy}</label>
      <p class="field-hint" id="addresses-hint">
        {w.addressesHint}
      </p>
      <textarea id="addresses" readonly rows={4} aria-describedby="addresses-hint">
        {[...addresses].join(', ')}
      </textarea>
    </div>
  );
}
