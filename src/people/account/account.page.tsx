import { isEmail } from '#kit/base/email.ts';
import { inLang, languages } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { mailConditions, toOne } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { isDemoVisitor } from '../core/demo.queries.ts';
import { fictitiousSeat, isDemoAddress } from '../core/demo.rules.ts';
import { peopleWords } from '../core/messages.ts';
import { sessionCookieName, sessionsPath } from '../core/session.rules.ts';
import { mandateRefusals, mandateWords } from '../mandates/messages.ts';
import { MailNotice } from '../outbox/mail-notice.component.tsx';
import { passkeyWords } from '../passkeys/messages.ts';
import { passkeysPath } from '../passkeys/rules.ts';
import { tokenWords } from '../tokens/messages.ts';
import { tokensPath } from '../tokens/rules.ts';
import { changeAccount, confirmEmail } from './actions.ts';
import { accountRefusals, accountWords } from './messages.ts';
import { findAccount, findEmailChange, findEmailChangeLink } from './queries.ts';
import { sessionWords } from './sessions.messages.ts';

const refusals = {
  ...accountRefusals,
  EMAIL_INVALID: mandateRefusals.EMAIL_INVALID,
  DEMO_ADDRESS_ONLY: mandateRefusals.DEMO_ADDRESS_ONLY,
};

/** /mon-compte: one's own name and address. */
export const accountForm: ActScreens = actScreens({
  refusals,
  load: async ({ ctx, viewer }) => {
    const account = await findAccount(ctx, found(viewer.personId));
    return { account, pending: await findEmailChange(ctx, account.id) };
  },
  page: (visit, { account, pending }) => {
    const w = inLang(accountWords, visit.lang);
    const labels = inLang(mandateWords, visit.lang);
    return {
      title: w.title,
      lead: w.lead,
      button: labels.save,
      crumbs: [{ path: '/mon-espace', label: peopleWords.spaceTitle[visit.lang] }],
      side: (
        <div class="panel side-links">
          <a href={visit.href(sessionsPath)}>{sessionWords.title[visit.lang]}</a>
          <a href={visit.href(passkeysPath)}>{passkeyWords.title[visit.lang]}</a>
          <a href={visit.href(tokensPath)}>{tokenWords.title[visit.lang]}</a>
          <a href={visit.href('/mon-compte/donnees')}>{accountWords.ownData[visit.lang]}</a>
        </div>
      ),
      before: (
        <>
          {pending && (
            <>
              <Notice
                kind="info"
                text={ifMailed(
                  visit,
                  w.pending(pending.email, formatInstant(pending.expires_at, visit.lang)),
                  w.unconfirmed(pending.email),
                )}
              />
              <MailNotice visit={visit} email={pending.email} />
            </>
          )}
        </>
      ),
      questions: [
        { kind: 'text', name: 'name', label: labels.name },
        { kind: 'email', name: 'email', label: labels.email, hint: w.emailHint },
        {
          kind: 'choice',
          name: 'mailLang',
          label: w.mailLang,
          optional: true,
          prompt: w.signInLang,
          choices: [
            { value: 'fr', label: w.french },
            { value: 'en', label: w.english },
          ],
        },
      ],
      saved: { name: account.name ?? '', email: account.email ?? '', mailLang: account.mail_lang ?? '' },
    };
  },
  mails: { to: 1, when: mailConditions.addressChanged },
  act: async (visit, { account }, { form, once }) => {
    const read = new FormReader<keyof typeof refusals>(form);
    const name = read.text('name', 200).replace(/\s+/g, ' ');
    const email = read.text('email').toLowerCase();
    const fictitious = account.standing === 'fictitious';
    const demo = await isDemoVisitor(visit);
    if (fictitious && fictitiousSeat(name) !== fictitiousSeat(account.name ?? ''))
      read.object('name', 'SEAT_NAME_FIXED');
    if (email !== account.email && !isEmail(email)) read.object('email', 'EMAIL_INVALID');
    // With a real address, a visitor would keep this account after the demo.
    if ((demo || fictitious) && email !== account.email && !isDemoAddress(email))
      read.object('email', 'DEMO_ADDRESS_ONLY');
    const chosen = languages.find((one) => one === form.text('mailLang')) ?? null;
    if (chosen === null && form.text('mailLang') !== '') read.object('mailLang', 'LANGUAGE_UNKNOWN');
    const mailLang = 'mailLang' in form.values ? chosen : undefined;
    const given = read.result({ personId: account.id, name, email, once, demo, lang: visit.lang, mailLang });
    if (!given.ok) return given;
    const linkHref = (token: string): string =>
      visit.site.publicUrl + visit.href(`/mon-compte/adresse/${token}`);
    const done = await changeAccount(visit.ctx, { ...given.value, linkHref });
    if (!done.ok)
      return refuse(
        ...done.refusals.map((one) => (typeof one === 'string' ? { field: 'email', code: one } : one)),
      );
    return ok(email === account.email ? '/mon-espace' : '/mon-compte');
  },
  next: (path: string) => path,
});

/** /mon-compte/adresse/:token: only for the account that asked, so that nobody confirms another's request by mistake. */
export const confirmEmailForm: ActScreens = actScreens({
  refusals,
  load: async ({ ctx, viewer, params }) =>
    found(await findEmailChangeLink(ctx, found(viewer.personId), params['token'] ?? '')),
  page: (visit, { row: change, state }) => {
    const w = inLang(accountWords, visit.lang);
    const open = state === 'open';
    return {
      title: w.confirm,
      lead: open ? w.confirmLead(change.email) : change.email,
      crumbs: [{ path: '/mon-compte', label: w.title }],
      closed: open ? null : refusals.LINK_CLOSED[visit.lang],
      questions: [],
    };
  },
  mails: toOne,
  act: async (visit, { row: change }) => {
    const done = await confirmEmail(visit.ctx, {
      personId: change.person_id,
      token: visit.params['token'] ?? '',
      sessionToken: visit.cookie(sessionCookieName) ?? '',
      lang: visit.lang,
    });
    return done.ok ? done : refuse(...done.refusals.map((code) => ({ field: null, code })));
  },
});
