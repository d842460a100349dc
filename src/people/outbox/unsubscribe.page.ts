import { inLang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { redirect } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import { unsubscribeWords } from './mailing.messages.ts';
import { setSubscription } from './unsubscribe.actions.ts';
import { findUnsubscribeLink } from './unsubscribe.queries.ts';

/** /desabonnement/:token. A mailbox provider posts `List-Unsubscribe=One-Click`, and must not be redirected (RFC 8058 §3.1). */
export const unsubscribeForm: ActScreens = actScreens({
  load: async ({ ctx, params }) => {
    const link = await findUnsubscribeLink(ctx, params['token'] ?? '');
    if (link === null) throw new Stop('NOT_FOUND', unsubscribeWords.unknown);
    return link;
  },
  page: ({ lang }, { isUnsubscribed }) => {
    const w = inLang(unsubscribeWords, lang);
    return {
      title: isUnsubscribed ? w.done : w.title,
      lead: isUnsubscribed ? undefined : w.lead,
      notice: isUnsubscribed && { kind: 'success', text: w.doneLead },
      crumbs: [],
      headers: { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' },
      hidden: { act: isUnsubscribed ? 'subscribe' : 'unsubscribe' },
      button: isUnsubscribed ? { label: w.subscribe, kind: 'secondary' } : w.title,
    };
  },
  act: ({ ctx }, link, { form }) => setSubscription(ctx, link, form.text('act') === 'subscribe'),
  refusals: {},
  next: async (_, visit): Promise<Response> =>
    (await visit.form()).text('act') === ''
      ? new Response(unsubscribeWords.done[visit.lang])
      : redirect(visit, visit.path),
});
