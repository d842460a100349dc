import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { signInWords } from '../core/messages.ts';
import { mailingWords } from './mailing.messages.ts';
import type { Mailing } from './mailing.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly email?: string | null | undefined;
  /** For a reader who does not run the server: no command is shown. */
  readonly forCompany?: boolean;
  /** It is the answer to the form just sent, and takes the focus. */
  readonly isOutcome?: boolean;
}

/** Says that no mail leaves this instance, and how a person gets their link instead. Nothing when mail is sent. */
export function MailNotice({ visit, email, forCompany, isOutcome }: Props): VNode | null {
  if (visit.site.mail === 'smtp') return null;
  const w = inLang(signInWords, visit.lang);
  const command = <SignInCommand lang={visit.lang} email={email} />;
  const role = isOutcome ? 'status' : undefined;
  if (visit.site.mail === 'none' && visit.viewer.personId === null && !forCompany)
    return (
      <MissingMail visit={visit} role={role} advice={w.askAdministrator}>
        <p>
          {w.forAdministrator} {command}
        </p>
      </MissingMail>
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
    <MissingMail
      visit={visit}
      role={role}
      advice={
        forCompany ? (
          w.askTeam
        ) : (
          <>
            {w.noMailHint} {command}
          </>
        )
      }
    />
  );
}

export function SignInCommand({ lang, email }: { lang: Lang; email: Props['email'] }): VNode {
  // The operator pastes the command into a shell: only a plain address may appear in it.
  const address = email && /^\w[\w.+-]*@[\w.-]+$/.test(email) ? email : signInWords.addressArgument[lang];
  return <code>totem sign-in-link {address}</code>;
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
