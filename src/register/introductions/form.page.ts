import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { found } from '#kit/http/stop.ts';
import { undoDays } from '#people/public.ts';
import { findActor } from '../actors/actor.queries.ts';
import type { Actor } from '../core/actor.rules.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { sentText, refusals as submissionRefusals } from '../submissions/form.page.tsx';
import { submissionWords } from '../submissions/messages.ts';
import { addressFaults } from '../updates/claims.rules.ts';
import { requestIntroduction } from './actions.ts';
import { introductionWords } from './messages.ts';

export const refusals = {
  ...submissionRefusals,
  CLOSED: introductionWords.closed,
  NO_RECIPIENT: introductionWords.skipped,
};

const messageMax = 2000;

/** /acteurs/:slug/mise-en-relation. It sends no mail until the team decides, and does not tell whether the team has a contact. */
export const requestForm: ActScreens = actScreens<Actor, keyof typeof refusals, null>({
  load: async ({ ctx, params }) => found(await findActor(ctx, params['slug'] ?? '')).actor,
  page: (visit, actor) => {
    const { lang, url } = visit;
    const w = inLang(introductionWords, lang);
    const sent = url.searchParams.has('envoi') ? sentText(visit) : null;
    return {
      kicker: actor.name,
      title: w.ask,
      lead: w.lead,
      crumbs: directoryCrumbs(lang, actor),
      headers: { 'x-robots-tag': 'noindex' },
      closed: actor.activeUntil === null ? null : w.closed,
      sent,
      questions: [
        { kind: 'text', name: 'author', label: w.name, autocomplete: 'name' },
        { kind: 'email', name: 'email', label: w.email },
        {
          kind: 'text',
          name: 'organisation',
          label: w.organisation,
          autocomplete: 'organization',
          optional: true,
        },
        { kind: 'long', name: 'message', label: w.yourMessage, hint: w.messageHint, maxlength: messageMax },
        { kind: 'note', name: 'privacy', label: w.privacy(undoDays) },
      ],
      button: submissionWords.send[lang],
    };
  },
  act: async ({ ctx, lang }, actor, sent) => {
    const read = new FormReader<'ADDRESS_INVALID' | 'CLOSED'>(sent.form);
    const [name, email] = [read.text('author'), read.text('email').toLowerCase()];
    if (addressFaults(email, null).length > 0) read.object('email', 'ADDRESS_INVALID');
    if (actor.activeUntil !== null) read.object(null, 'CLOSED');
    const organisation = read.optional('text', 'organisation');
    const request = read.result({
      name,
      email,
      organisation,
      message: read.text('message', messageMax),
      lang,
    });
    if (!request.ok) return request;
    const done = await requestIntroduction(ctx, actor.slug, request.value, sent);
    return done.ok || done.refusals.some((one) => one.code === 'TOO_MANY_TODAY') ? done : ok(null);
  },
  refusals,
  next: (_done, _visit, { slug }) => `/acteurs/${slug}/mise-en-relation?envoi`,
});
