// /territoire/suivre-une-recherche/:token: the confirmation, then the page to extend or stop. Opening it changes nothing.
import { inLang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { followedSearchRetention } from '#people/public.ts';
import { confirmFollowing, stopFollowing } from './actions.ts';
import { outcomePath } from './form.page.tsx';
import { SearchLine } from './links.component.tsx';
import { followRefusals, followWords } from './messages.ts';
import { describeSearch } from './news.queries.ts';
import { confirmedSearchesOf, findByLink } from './queries.ts';
import { type FollowedSearch, filtersOf } from './rules.ts';

interface LinkPage {
  /** Signs as the link. */
  readonly ctx: Ctx;
  readonly followed: FollowedSearch;
  /** It is confirmed, and its address follows other searches. */
  readonly hasOthers: boolean;
}

async function load({ ctx, params }: Visit): Promise<LinkPage> {
  const followed = await findByLink(ctx, params['token'] ?? '');
  if (!followed) throw new Stop('NOT_FOUND', followWords.linkGone);
  return {
    ctx: { ...ctx, author: { kind: 'link', id: followed.id, mandateId: null } },
    followed,
    hasOthers: followed.checkedAt !== null && (await confirmedSearchesOf(ctx, followed.email)).length > 1,
  };
}

const common = { load, refusals: followRefusals, back: ({ path }: Visit): string => path };

const confirmForm: DeclaredForm<LinkPage> = fieldForm({
  ...common,
  form: ({ lang, path }, { followed }) => ({
    path,
    hidden: { act: 'confirm' },
    button: followed.checkedAt
      ? { label: followWords.extend[lang], kind: 'secondary' }
      : followWords.confirm[lang],
  }),
  act: (_, { ctx, followed }) => confirmFollowing(ctx, followed),
});

const stopForm: DeclaredForm<LinkPage> = fieldForm({
  ...common,
  fields: { scope: ask.hidden() },
  form: ({ lang, path }, { followed, hasOthers }) => {
    const w = inLang(followWords, lang);
    const one: Button = followed.checkedAt ? { label: w.stop } : { label: w.cancel, kind: 'quiet' };
    const all: Button = { label: w.stopAll, kind: 'secondary', name: 'scope', value: 'all' };
    return { path, hidden: { act: 'stop' }, button: hasOthers ? [one, all] : one };
  },
  act: (_, { ctx, followed }, { values }) =>
    stopFollowing(ctx, followed, values.scope === 'all' ? 'all' : 'one'),
  // A mailbox provider posts `List-Unsubscribe=One-Click`, and must not be redirected (RFC 8058 §3.1).
  next: async (_, visit, { followed }) =>
    (await hiddenField(visit, 'act')) === ''
      ? new Response(followWords.stopped[visit.lang])
      : outcomePath(filtersOf(followed.search), 'efface'),
});

async function draw(visit: Visit, thing: LinkPage): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(followWords, lang);
  const { email, search, checkedAt, expiresAt } = thing.followed;
  const filters = filtersOf(search);
  const { months } = followedSearchRetention;
  const isExtensible = civilDay(expiresAt) <= addMonths(civilDay(ctx.now()), months - 1);
  const props = { visit, thing };
  return page(visit, {
    title: checkedAt ? w.ownTitle : w.confirmTitle,
    heading: { lead: checkedAt ? w.sentTo(email, formatDay(expiresAt, lang)) : w.lead },
    layout: 'company page',
    headers: { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' },
    body: (
      <>
        <SearchLine visit={visit} filters={filters} said={await describeSearch(ctx, filters, lang)} />
        {!checkedAt && <confirmForm.Form {...props} />}
        <stopForm.Form {...props} />
        {checkedAt && isExtensible && <confirmForm.Form {...props} />}
      </>
    ),
  });
}

export const showFollowLink: Screen = async (visit) => draw(visit, await load(visit));

export const postFollowLink: Screen = byField('act', {
  confirm: confirmForm.postOn(draw),
  '': stopForm.postOn(draw),
});
