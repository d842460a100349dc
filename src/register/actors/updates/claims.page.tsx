import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, type WithValues } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { FormSpec } from '#kit/forms/form-spec.ts';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { readShownLinks } from '../actors/links.queries.ts';
import { type ShownActor, shownActor } from '../actors/values.queries.ts';
import { AccessOffer } from '../core/access-offer.component.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { movedNotice } from '../duplicates/redirect.page.tsx';
import type { CorrectionKind } from '../model/updates.rules.ts';
import { type ClaimRefusal, requestClaim, type SendFault, sendCorrection } from './claims.actions.ts';
import { claimWords } from './claims.messages.ts';
import { ownDomain } from './claims.rules.ts';
import { type ClaimFound, findClaim } from './corrections.queries.ts';
import { type PageAnswers, type PageContent, pageAnswersOf } from './page-answers.rules.ts';
import { pageFields, reasonField } from './page-fields.component.ts';

const noStore = { 'cache-control': 'private, no-store' };

interface ClaimPage {
  readonly actor: ShownActor;
  readonly moved: VNode | null;
}

/** /acteurs/:slug/revendication: sends a personal link; 429 when this mailbox has had its share for the day. */
export const claimForm: ActScreens = actScreens<ClaimPage, ClaimRefusal['code'], null>({
  load: async (visit) => {
    const actor = found(await shownActor(visit.ctx.db, visit.params['slug'] ?? ''));
    return { actor, moved: await movedNotice(visit, actor.slug) };
  },
  page: (visit, { actor, moved }) => {
    const w = inLang(claimWords, visit.lang);
    const own = ownDomain(actor.website);
    return {
      title: w.title(actor.name),
      lead: w.lead,
      crumbs: directoryCrumbs(visit.lang, actor),
      headers: noStore,
      before: (
        <>
          {moved}
          {visit.site.mail === 'none' && <MailNotice visit={visit} forCompany />}
          {own === null && <h2>{w.noneTitle}</h2>}
          <p>{ifMailed(visit, own === null ? w.none : w.own(own.domain), w.linkByHand)}</p>
        </>
      ),
      questions: [
        { kind: 'email', name: 'email', label: w.email, hint: own === null ? '' : w.emailHint(own.domain) },
        ...(own === null
          ? []
          : [{ kind: 'tick', name: 'known', label: w.known, hint: w.knownHint } as const]),
        { kind: 'note', name: 'privacy', label: '', content: privacyNote(visit, w.privacy) },
      ],
      button: w.ask,
    };
  },
  mails: toOne,
  act: async ({ ctx, lang, site, href }, { actor: { slug } }, { form, once }) => {
    const linkHref = (token: string): string => site.publicUrl + href(`/acteurs/${slug}/correction/${token}`);
    const saysKnown = form.text('known') !== '';
    const done = await requestClaim(ctx, {
      slug,
      email: form.text('email'),
      saysKnown,
      lang,
      once,
      linkHref,
    });
    if (done.ok || done.refusals.some((one) => one.code === 'ALREADY_DONE')) return ok(null);
    return { ok: false, refusals: done.refusals.map((one) => ({ ...one, field: 'email' })) };
  },
  refusals: claimWords,
  next: (_done, _visit, { actor }) => `/acteurs/${actor.slug}/revendication/envoi`,
});

/** GET /acteurs/:slug/revendication/envoi: the same words whatever happened. */
export const showClaimSent: Screen = async (visit) => {
  const w = inLang(claimWords, visit.lang);
  const actor = found(await shownActor(visit.ctx.db, visit.params['slug'] ?? ''));
  return page(visit, {
    title: visit.site.mail === 'none' ? w.notSentTitle : w.sentTitle,
    heading: { kicker: actor.name },
    notice:
      visit.site.mail === 'none'
        ? { kind: 'info', role: 'status', text: w.notSent }
        : { kind: 'success', text: w.sent },
    crumbs: directoryCrumbs(visit.lang, actor),
    headers: noStore,
    body: (
      <>
        <MailNotice visit={visit} forCompany />
        <p>
          <a class="button" data-kind="secondary" href={visit.href(`/acteurs/${actor.slug}`)}>
            {w.back}
          </a>
        </p>
      </>
    ),
  });
};

type ClaimedPage = ShownActor & PageContent;

type RequestLook = WithValues<Omit<FormSpec, 'path'>, PageAnswers>;

/** One of the three things that a personal link can send. The page is null once the link no longer works. */
function requestForm(
  kind: CorrectionKind,
  fields: (visit: Visit, actor: ClaimedPage | null) => FormField<PageAnswers>,
  look: (lang: Lang, actor: ClaimedPage | null) => RequestLook,
): DeclaredForm<ClaimedPage | null> {
  return fieldForm<
    ClaimedPage | null,
    Exclude<SendFault['code'], 'ALREADY_DONE'>,
    Response | null,
    FormField<PageAnswers>
  >({
    load: async (visit) => (await behindLink(visit)).actor,
    fields,
    form: ({ lang, path }, actor) => {
      const shown = look(lang, actor);
      return { ...shown, path, hidden: { ...shown.hidden, asks: kind } };
    },
    act: async (visit, _, { values: answers, once }) => {
      const { slug = '', token = '' } = visit.params;
      const done = await sendCorrection(visit.ctx, { slug, token, kind, once, answers });
      if (done.ok) return ok(null);
      return done.refusals.some((one) => one.code === 'LINK_GONE') ? ok(await showCorrection(visit)) : done;
    },
    refusals: claimWords,
    next: (answer, { path }) => answer ?? path,
    back: ({ path }) => path,
  });
}

const confirmation = requestForm(
  'confirms',
  () => ask.group<PageAnswers>({ reason: ask.hidden() }),
  (lang) => ({
    intro: claimWords.exactText[lang],
    button: { label: claimWords.exact[lang], kind: 'secondary' },
  }),
);

const correction = requestForm(
  'corrects',
  ({ lang }, actor) => pageFields(actor?.facts ?? new Map(), lang, 'claim'),
  (lang, actor) => ({
    intro: claimWords.correctText[lang],
    saved: actor && pageAnswersOf(actor),
    button: claimWords.send[lang],
  }),
);

const withdrawal = requestForm(
  'withdraws',
  () => ask.group<PageAnswers>({ reason: reasonField(claimWords.withdrawReason) }),
  (lang) => ({
    intro: claimWords.withdrawText[lang],
    button: { label: claimWords.withdraw[lang], kind: 'danger' },
  }),
);

// A personal link is a secret in an address: no cache keeps it, no index lists it, no other site receives it.
const discreet = { ...noStore, 'x-robots-tag': 'noindex' };

/** GET /acteurs/:slug/correction/:token: what an actor may ask about its profile; nothing is consumed by looking. */
export const showCorrection: Screen = async (visit) => {
  const { claim, actor } = await behindLink(visit);
  return actor === null ? noticePage(visit, claim) : formPage(visit, actor);
};

const postRequest = byField('asks', {
  confirms: confirmation.postOn(showCorrection),
  corrects: correction.postOn(showCorrection),
  withdraws: withdrawal.postOn(showCorrection),
});

/** POST: sends it, once. */
export const postCorrection: Screen = async (visit) =>
  (await behindLink(visit)).claim === null ? noticePage(visit, null) : postRequest(visit);

async function behindLink(
  visit: Visit,
): Promise<{ readonly claim: ClaimFound | null; readonly actor: ClaimedPage | null }> {
  const { slug = '', token = '' } = visit.params;
  const claim = /^[a-z0-9-]+$/.test(slug)
    ? await findClaim(visit.ctx.db, slug, token, visit.ctx.now())
    : null;
  const actor = claim?.door === 'open' ? await shownActor(visit.ctx.db, slug) : null;
  return { claim, actor: actor && { ...actor, links: await readShownLinks(visit.ctx.db, actor.id) } };
}

async function formPage(visit: Visit, actor: ClaimedPage): Promise<Response> {
  const w = inLang(claimWords, visit.lang);
  const moved = await movedNotice(visit, actor.slug);
  return page(visit, {
    title: w.formTitle(actor.name),
    heading: { lead: w.formLead },
    crumbs: directoryCrumbs(visit.lang),
    headers: discreet,
    body: (
      <>
        {moved}
        <p>
          <a href={visit.href(`${visit.path}/selection`)}>{w.seeSelection}</a>
        </p>
        <p>
          <a href={visit.href(`${visit.path}/logo`)}>{w.proposeLogo}</a>
        </p>
        <p>
          <a href={visit.href(`${visit.path}/faits`)}>{w.proposeFacts}</a>
        </p>
        <section class="stack" aria-labelledby="exact">
          <h2 id="exact">{w.exactTitle}</h2>
          <confirmation.Form visit={visit} thing={actor} />
        </section>
        <section class="stack" aria-labelledby="correct">
          <h2 id="correct">{w.correctTitle}</h2>
          <correction.Form visit={visit} thing={actor} />
        </section>
        <section class="stack" aria-labelledby="withdraw">
          <h2 id="withdraw">{w.withdrawTitle}</h2>
          <withdrawal.Form visit={visit} thing={actor} />
        </section>
      </>
    ),
  });
}

/** One plain page each for a link that leads nowhere, has expired, has served, or whose profile left. */
function noticePage(visit: Visit, claim: ClaimFound | null): Response {
  const { lang } = visit;
  const w = inLang(claimWords, lang);
  const why = claim === null || claim.door === 'open' ? 'unknown' : claim.door;
  const text =
    why === 'used' ? w.usedText(claim?.sentAt ? formatDay(claim.sentAt, lang) : '') : w[`${why}Text`];
  const fresh = claim !== null && (why === 'used' || why === 'expired');
  return page(visit, {
    title: w[`${why}Title`],
    heading: {},
    crumbs: directoryCrumbs(lang),
    status: why === 'unknown' ? 404 : why === 'used' ? 200 : 410,
    headers: discreet,
    body: (
      <Notice kind={why === 'used' ? 'success' : 'warning'} text={text}>
        {why === 'used' && <AccessOffer visit={visit} />}
        {fresh && (
          <p>
            <a href={visit.href(`/acteurs/${claim.slug}/revendication`)}>{w.again}</a>
          </p>
        )}
      </Notice>
    ),
  });
}
