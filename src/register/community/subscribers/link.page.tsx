// /territoire/rejoindre/:token: the confirmation, then the person's own details. Opening it changes nothing.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { fullName } from '#kit/imports/person-names.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { unsubscribedAmong } from '#people/public.ts';
import { confirmRequest, leave, requestConfirmation, saveOwnDetails, subscribeAgain } from './actions.ts';
import { detailsFields } from './fields.component.ts';
import { subscribeLanguages, subscribeRefusals, subscribeWords } from './messages.ts';
import { findByLink, type LinkedSubscriber, readSubscribeSettings } from './queries.ts';
import { consentWording, storedDetails, subscribePath, typedDetails } from './rules.ts';

interface LinkPage {
  /** Signs as the link. */
  readonly ctx: Ctx;
  readonly row: LinkedSubscriber;
}

async function load({ ctx, params }: Visit): Promise<LinkPage> {
  const row = await findByLink(ctx, params['token'] ?? '');
  if (!row) throw new Stop('NOT_FOUND', subscribeWords.linkGone);
  return { ctx: { ...ctx, author: { kind: 'link', id: row.id, mandateId: null } }, row };
}

async function loadConfirmed(visit: Visit): Promise<LinkPage> {
  const thing = await load(visit);
  if (thing.row.state !== 'listed') throw new Stop('NOT_FOUND');
  return thing;
}

const common = { refusals: subscribeRefusals, back: ({ path }: Visit): string => path };

/** An event's form asks for the name in one piece. The first name is then proposed, for the person to correct. */
function hasOnlyFullName({ name, firstName, consent }: LinkedSubscriber): boolean {
  return name !== null && firstName === null && consent?.source !== 'form';
}

const confirmForm: DeclaredForm<LinkPage> = fieldForm({
  ...common,
  load,
  fields: (_: Visit, { row }: LinkPage) => ({
    firstName: hasOnlyFullName(row)
      ? detailsFields('person').firstName
      : ask.fixed<string | null>(row.firstName),
  }),
  form: ({ lang, path }, { row }) => ({
    path,
    hidden: { act: 'confirm' },
    values: { firstName: /^(\S+) \S+$/.exec(fullName('', row.name ?? ''))?.[1] ?? null },
    button: subscribeWords.confirm[lang],
  }),
  act: (_, { ctx, row }, { values }) => confirmRequest(ctx, { ...row, firstName: values.firstName }),
});

const againForm: DeclaredForm<LinkPage> = fieldForm({
  ...common,
  load: loadConfirmed,
  form: ({ lang, path, site }) => ({
    path,
    hidden: { act: 'subscribe' },
    intro: consentWording(site.identity.name, lang),
    button: subscribeWords.subscribeAgain[lang],
  }),
  act: ({ lang, site }, { ctx, row }) =>
    subscribeAgain(ctx, {
      email: row.email,
      lang: row.lang ?? lang,
      source: 'form',
      wording: consentWording(site.identity.name, lang),
    }),
});

const detailsForm: DeclaredForm<LinkPage> = fieldForm({
  ...common,
  load: loadConfirmed,
  fields: {
    ...detailsFields('person'),
    lang: ask.choice(subscribeWords.lang, subscribeLanguages, { kind: 'radio' }),
  },
  form: ({ lang, path }, { row }) => ({
    path,
    hidden: { act: 'correct' },
    folded: subscribeWords.correct[lang],
    saved: { ...typedDetails(row), lang: row.lang ?? lang },
    button: subscribeWords.save[lang],
  }),
  act: (_, { ctx, row }, { values }) =>
    saveOwnDetails(ctx, row.id, { ...storedDetails(values), lang: values.lang }),
  back: ({ path }) => `${path}?fait=enregistrement`,
});

const moveForm: DeclaredForm<LinkPage> = fieldForm({
  ...common,
  load: loadConfirmed,
  fields: {
    email: ask.email(subscribeWords.newEmail, { hint: subscribeWords.moveHint, autocomplete: 'email' }),
  },
  form: ({ lang, path }) => ({
    path,
    hidden: { act: 'move' },
    folded: subscribeWords.move[lang],
    button: subscribeWords.sendLink[lang],
  }),
  mails: toOne,
  act: async ({ lang, site }, { ctx, row }, { values: { email }, key }) => {
    if (site.mail === 'none') return refuse('NO_MAIL' as const);
    if (email === row.email) return refuse({ field: 'email', code: 'SAME_ADDRESS' as const });
    return requestConfirmation(ctx, site.publicUrl, { email, lang, replaces: row.id }, key);
  },
  back: ({ path }) => `${path}?envoi`,
});

const leaveForm: DeclaredForm<LinkPage> = fieldForm({
  ...common,
  load,
  form: ({ lang, path }, { row }) => {
    const w = inLang(subscribeWords, lang);
    const hidden = { act: 'leave' };
    if (row.state === 'requested') return { path, hidden, button: { label: w.cancel, kind: 'quiet' } };
    return {
      path,
      hidden,
      folded: w.leave,
      intro: w.leaveIntro,
      button: { label: w.confirmLeave, kind: 'danger' },
    };
  },
  act: (_, { ctx, row }) => leave(ctx, row),
  next: () => `${subscribePath}?efface`,
});

/** In the other language if the team wrote only that one. */
async function welcome({ ctx, lang }: Visit): Promise<VNode | null> {
  const { welcomeFr: fr, welcomeEn: en } = await readSubscribeSettings(ctx);
  const shown = { fr, en }[lang] ? lang : lang === 'fr' ? 'en' : 'fr';
  const text = { fr, en }[shown];
  return text ? (
    <div class="prose" lang={shown} dangerouslySetInnerHTML={{ __html: markdownHtml(text) }} />
  ) : null;
}

async function ownDetails(visit: Visit, thing: LinkPage): Promise<VNode> {
  const { ctx, lang, url } = visit;
  const w = inLang(subscribeWords, lang);
  const { email, consent } = thing.row;
  const isSubscribed = consent !== null && (await unsubscribedAmong(ctx, [email])).size === 0;
  const props = { visit, thing };
  return (
    <div class="stack">
      {url.searchParams.has('fait') && <Notice kind="success" text={w.saved} />}
      {url.searchParams.has('envoi') && <Notice kind="info" text={w.checkMail} />}
      <Notice kind={isSubscribed ? 'success' : 'info'} text={isSubscribed ? w.subscribed : w.notSubscribed} />
      {isSubscribed ? await welcome(visit) : <againForm.Form {...props} />}
      <detailsForm.Form {...props} />
      <moveForm.Form {...props} />
      <leaveForm.Form {...props} />
      <p class="muted">{w.keepLink}</p>
    </div>
  );
}

async function draw(visit: Visit, thing: LinkPage): Promise<Response> {
  const w = inLang(subscribeWords, visit.lang);
  const { state, replaces, name, email, organisation, consent, lang } = thing.row;
  const confirmTitle = replaces ? w.confirmMoveTitle : w.confirmTitle;
  return page(visit, {
    title: state === 'listed' ? w.ownTitle : confirmTitle,
    heading: { lead: [name, organisation, email].filter(Boolean).join(' · ') },
    layout: 'company page',
    headers: { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' },
    body:
      state === 'listed' ? (
        await ownDetails(visit, thing)
      ) : (
        <div class="stack">
          {consent && <p lang={lang ?? undefined}>{consent.text}</p>}
          <confirmForm.Form visit={visit} thing={thing} />
          <leaveForm.Form visit={visit} thing={thing} />
        </div>
      ),
  });
}

export const showSubscriberLink: Screen = async (visit) => draw(visit, await load(visit));

export const postSubscriberLink: Screen = byField('act', {
  confirm: confirmForm.postOn(draw),
  subscribe: againForm.postOn(draw),
  correct: detailsForm.postOn(draw),
  move: moveForm.postOn(draw),
  leave: leaveForm.postOn(draw),
});
