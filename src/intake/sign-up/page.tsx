import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { isOffered } from '#kit/context/areas.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { registrationWords } from '#kit/fields/registration.messages.ts';
import { toOne } from '#kit/forms/mailed.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { openingCookie, readLink } from '#people/public.ts';
import { formatSiret } from '#sirene/public.ts';
import { askForAccount, confirmSignUp } from './actions.ts';
import { Contact } from './contact.component.tsx';
import { signUpFields } from './fields.component.ts';
import { signUpLinkKind } from './link-kind.rules.ts';
import { signUpRefusals as refusals, signUpWords } from './messages.ts';
import { contactOf } from './queries.ts';
import type { CallContact, NewSignUp, SignUp, SignUpCall, SignUpKind } from './rules.ts';
import { suggestedApplicant } from './suggested.queries.ts';

export function crumbsOf({ list, path, title }: SignUpCall, lang: Lang): Crumb[] {
  return [
    { path: list.path, label: list.label[lang] },
    { path, label: title[lang] },
  ];
}

type ShownCall = SignUpCall & { readonly shownContact: CallContact; readonly suggested: Partial<NewSignUp> };

/** <call>/inscription. With `?envoi=`, what happens next. */
export function signUpScreens(kind: SignUpKind): ActScreens {
  const load = async (visit: Visit): Promise<ShownCall> => {
    const call = found(await kind.atAddress(visit));
    return {
      ...call,
      shownContact: await contactOf(visit.ctx, call),
      suggested: await suggestedApplicant(visit),
    };
  };
  const screens = fieldScreens<ShownCall, string, boolean, FormField<NewSignUp>>({
    refusals,
    load,
    fields: signUpFields,
    page: (visit, call) => {
      const { lang } = visit;
      const w = inLang(signUpWords, lang);
      const { help } = call.applicant;
      return {
        kicker: call.title[lang],
        title: w.signUp,
        lead: w.signUpLead,
        crumbs: crumbsOf(call, lang),
        values: call.suggested,
        closed: call.closed?.[lang] ?? null,
        before: visit.viewer.personId === null && (
          <p>
            <a href={visit.href(`/connexion?vers=${call.path}`)}>{w.haveAccount}</a>
          </p>
        ),
        after: (
          <section>
            <h2>{help.title[lang]}</h2>
            {help.texts.map((text) => (
              <p key={text.fr}>{text[lang]}</p>
            ))}
            <Contact lang={lang} contact={call.shownContact} />
          </section>
        ),
      };
    },
    mails: toOne,
    act: (visit, call, sent) => askForAccount(actionContextOf(visit), visit.site, call, sent),
    next: (needsApproval, _, call) =>
      `${call.path}/inscription?envoi=${needsApproval ? 'validation' : 'courriel'}`,
  });
  return {
    ...screens,
    show: async (visit) =>
      visit.url.searchParams.has('envoi') ? drawSent(visit, await load(visit)) : screens.show(visit),
  };
}

function drawSent(visit: Visit, call: ShownCall): Response {
  const { lang } = visit;
  const w = inLang(signUpWords, lang);
  const needsApproval = visit.url.searchParams.get('envoi') === 'validation';
  const waiting = visit.site.mail === 'smtp' ? w.awaitsCheckText : w.awaitsManagerText;
  return page(visit, {
    title: needsApproval ? w.awaitsManager : w.checkMail,
    heading: {},
    notice: { kind: 'success', text: needsApproval ? waiting : w.checkMailText },
    crumbs: crumbsOf(call, lang),
    body: (
      <>
        {!needsApproval && <MailNotice visit={visit} />}
        <Contact lang={lang} contact={call.shownContact} />
      </>
    ),
  });
}

interface Link {
  readonly signUp: SignUp;
  readonly call: SignUpCall;
}

async function findLink(visit: Visit, kinds: readonly SignUpKind[]): Promise<Link | null> {
  const link = await readLink<SignUp>(visit.ctx, signUpLinkKind, visit.params['token'] ?? '');
  if (link?.state !== 'open') return null;
  const signUp = link.row;
  for (const kind of kinds.filter(({ area }) => isOffered(visit.ctx, { area }))) {
    const call = await kind.withKey(visit, signUp.call);
    if (call) return { signUp, call };
  }
  return null;
}

// The address of the page is a secret.
const headers = { 'cache-control': 'no-store' };

/** /inscriptions/:token. Opening the link changes nothing, because mail scanners open every link. */
export function confirmationScreens(kinds: readonly SignUpKind[]): ActScreens {
  const screens = fieldScreens<Link, string, { readonly landing: string; readonly session: string | null }>({
    refusals,
    load: async (visit) => found(await findLink(visit, kinds)),
    page: ({ lang }, { signUp, call }) => {
      const w = inLang(signUpWords, lang);
      return {
        title: signUp.organisation_id === null ? w.confirm : w.join,
        crumbs: crumbsOf(call, lang),
        headers,
        before: (
          <dl class="facts">
            <Fact term={w.call}>{call.title[lang]}</Fact>
            <Fact term={w.organisation}>{signUp.organisation}</Fact>
            {signUp.siret && <Fact term="SIRET">{formatSiret(signUp.siret)}</Fact>}
            {signUp.registration && (
              <Fact term={registrationWords.registration[lang]}>{signUp.registration}</Fact>
            )}
            <Fact term={w.email}>{signUp.email}</Fact>
          </dl>
        ),
      };
    },
    act: async (visit, link) => {
      const done = await confirmSignUp(actionContextOf(visit), visit.site, link, visit.lang);
      if (!done.ok) return done;
      const { organisationId, session } = done.value;
      return ok({ session, landing: await link.call.landing(visit.ctx, organisationId, link.signUp) });
    },
    next: ({ landing }) => landing,
    headers: ({ site }, { session }): Record<string, string> =>
      session ? { 'set-cookie': openingCookie(session, site.publicUrl) } : {},
  });
  const unlessGone =
    (screen: Screen): Screen =>
    async (visit) =>
      (await findLink(visit, kinds)) ? screen(visit) : drawGone(visit);
  return { ...screens, show: unlessGone(screens.show), post: unlessGone(screens.post) };
}

function drawGone(visit: Visit): Response {
  const w = inLang(signUpWords, visit.lang);
  return page(visit, {
    title: w.linkGone,
    heading: { lead: w.linkGoneText },
    status: 404,
    headers,
    actions: [{ path: '/connexion', label: w.haveAccount, main: true }],
    body: null,
  });
}
