import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { FormSpec } from '#kit/forms/form-spec.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { actorFieldNames } from '../actors/fields.messages.ts';
import { contentText } from '../actors/values.component.tsx';
import { type ShownActor, shownActor } from '../actors/values.queries.ts';
import { addsUp } from '../actors/values.rules.ts';
import { AccessOffer } from '../core/access-offer.component.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { domains, kinds, layers } from '../core/vocabulary.rules.ts';
import { movedNotice } from '../duplicates/redirect.page.tsx';
import type { ActorField, FieldContent } from '../model/actor-fields.rules.ts';
import type { CorrectionKind } from '../model/updates.rules.ts';
import { type ClaimRefusal, requestClaim, type SendFault, sendCorrection } from './claims.actions.ts';
import { claimWords } from './claims.messages.ts';
import { ownDomain } from './claims.rules.ts';
import { type ClaimFound, findClaim } from './corrections.queries.ts';
import { correctableFields, mayBeRemoved, removalOf } from './corrections.rules.ts';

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
          <AccessOffer visit={visit} />
          {visit.site.mail === 'none' && <MailNotice visit={visit} forCompany />}
          {own === null && <h2>{w.noneTitle}</h2>}
          <p>{own === null ? w.none : w.own(own.domain)}</p>
        </>
      ),
      questions: [
        { kind: 'email', name: 'email', label: w.email, hint: own === null ? '' : w.emailHint(own.domain) },
        { kind: 'note', name: 'privacy', label: w.privacy },
      ],
      button: w.ask,
    };
  },
  act: async ({ ctx, lang, site, href }, { actor: { slug } }, { form, once }) => {
    const linkHref = (token: string): string => site.publicUrl + href(`/acteurs/${slug}/correction/${token}`);
    const done = await requestClaim(ctx, { slug, email: form.text('email'), lang, once, linkHref });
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

const vocabularies: Partial<Record<ActorField, Readonly<Record<string, Said>>>> = {
  kind: kinds,
  layer: layers,
  domains,
};

/** What is shown beside what should be: a blank field changes nothing. */
function fieldQuestions(field: ActorField, contents: readonly FieldContent[], lang: Lang): Question[] {
  const w = inLang(claimWords, lang);
  const shown = contents.map((one) => contentText(field, one, lang)).join(', ');
  const hint = contents.length === 0 ? w.shownNone : addsUp(field) ? w.added(shown) : w.shownNow(shown);
  const asked = { name: field, label: actorFieldNames[field][lang], hint };
  const vocabulary = vocabularies[field];
  const kind = field.startsWith('summary') ? 'long' : field.startsWith('active') ? 'date' : 'text';
  const questions: Question[] = [
    vocabulary
      ? { ...asked, kind: 'choice', prompt: w.unchanged, choices: choicesOf(inLang(vocabulary, lang)) }
      : { ...asked, kind },
  ];
  if (field === 'commune')
    questions.push({
      kind: 'number',
      name: 'postcode',
      label: w.postcode,
      hint: w.postcodeHint,
      optional: true,
    });
  if (!mayBeRemoved(field) || contents.length === 0) return questions;
  const choices = contents.map((one) => ({
    value: removalOf(one),
    label: w.remove(asked.label, shortened(contentText(field, one, lang))),
  }));
  return [...questions, { kind: 'ticks', name: `remove-${field}`, label: w.toRemove, choices }];
}

function shortened(text: string): string {
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}

type RequestContent = (lang: Lang, actor: ShownActor | null) => Omit<FormSpec, 'path'>;

/** One of the three things that a personal link can send. The profile is null once the link no longer works. */
function requestForm(kind: CorrectionKind, content: RequestContent): DeclaredForm<ShownActor | null> {
  return declareForm<ShownActor | null, Exclude<SendFault['code'], 'ALREADY_DONE'>, Response | null>({
    load: async (visit) => (await behindLink(visit)).actor,
    form: ({ lang, path }, actor) => ({ ...content(lang, actor), path, hidden: { asks: kind } }),
    act: async (visit, _, { form, once }) => {
      const { slug = '', token = '' } = visit.params;
      const done = await sendCorrection(visit.ctx, {
        slug,
        token,
        kind,
        once,
        text: (field) => form.text(field),
        removed: (field) => form.all(`remove-${field}`),
      });
      if (done.ok) return ok(null);
      return done.refusals.some((one) => one.code === 'LINK_GONE') ? ok(await showCorrection(visit)) : done;
    },
    refusals: claimWords,
    next: (answer, { path }) => answer ?? path,
    back: ({ path }) => path,
  });
}

function reasonQuestion(label: Said, lang: Lang): Question {
  return {
    kind: 'long',
    name: 'reason',
    label: label[lang],
    hint: claimWords.reasonHint[lang],
    optional: true,
  };
}

const confirmation = requestForm('confirms', (lang) => ({
  intro: claimWords.exactText[lang],
  button: { label: claimWords.exact[lang], kind: 'secondary' },
}));

const correction = requestForm('corrects', (lang, actor) => ({
  intro: claimWords.correctText[lang],
  questions: [
    ...correctableFields.flatMap((field) => fieldQuestions(field, actor?.facts.get(field) ?? [], lang)),
    reasonQuestion(claimWords.reason, lang),
  ],
  button: claimWords.send[lang],
}));

const withdrawal = requestForm('withdraws', (lang) => ({
  intro: claimWords.withdrawText[lang],
  questions: [reasonQuestion(claimWords.withdrawReason, lang)],
  button: { label: claimWords.withdraw[lang], kind: 'danger' },
}));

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
): Promise<{ readonly claim: ClaimFound | null; readonly actor: ShownActor | null }> {
  const { slug = '', token = '' } = visit.params;
  const claim = /^[a-z0-9-]+$/.test(slug)
    ? await findClaim(visit.ctx.db, slug, token, visit.ctx.now())
    : null;
  return { claim, actor: claim?.door === 'open' ? await shownActor(visit.ctx.db, slug) : null };
}

async function formPage(visit: Visit, actor: ShownActor): Promise<Response> {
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
