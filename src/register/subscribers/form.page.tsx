import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import { toSelf } from '#kit/forms/mailed.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { MailNotice } from '#people/parts.tsx';
import { requestConfirmation } from './actions.ts';
import { detailsFields } from './fields.component.ts';
import { subscribeRefusals, subscribeWords } from './messages.ts';
import { readSubscribeSettings } from './queries.ts';
import { consentWording, type SubscribeSettings, storedDetails, subscribePath } from './rules.ts';

function obstacleOf({ site }: Visit, { isOpen }: SubscribeSettings): 'FORM_CLOSED' | 'NO_MAIL' | null {
  if (!isOpen) return 'FORM_CLOSED';
  return site.mail === 'none' ? 'NO_MAIL' : null;
}

function outcomeText({ url, lang }: Visit): string | null {
  if (url.searchParams.has('efface')) return subscribeWords.left[lang];
  return url.searchParams.has('envoi') ? subscribeWords.checkMail[lang] : null;
}

/** /territoire/rejoindre */
export const subscribeForm: ActScreens = fieldScreens({
  load: ({ ctx }: Visit) => readSubscribeSettings({ db: ctx.db, territory: found(ctx.territory) }),
  fields: (visit: Visit, { profiles }: SubscribeSettings) => {
    const wording = consentWording(visit.site.identity.name, visit.lang);
    return {
      email: ask.email(subscribeWords.email, { autocomplete: 'email' }),
      ...detailsFields('person'),
      profile:
        profiles.length === 0
          ? ask.fixed<string | null>(null)
          : ask.one(subscribeWords.profile, profiles, (label) => ({ value: label, label })).optional(),
      privacy: ask.note('', privacyNote(visit, `${wording} ${subscribeWords.privacy[visit.lang]}`)),
    };
  },
  page: (visit, settings) => {
    const { lang, site, url } = visit;
    const w = inLang(subscribeWords, lang);
    const sent = outcomeText(visit);
    const obstacle = sent ? null : obstacleOf(visit, settings);
    const isAsking = !sent && !obstacle;
    return {
      title: frameWords.joinCommunity[lang],
      lead: isAsking ? w.lead : undefined,
      crumbs: [],
      closed: obstacle && subscribeRefusals[obstacle][lang],
      sent,
      button: w.join,
      after: isAsking ? (
        <p class="muted">{w.already}</p>
      ) : (
        url.searchParams.has('envoi') && site.mail === 'outbox' && <MailNotice visit={visit} forCompany />
      ),
    };
  },
  mails: toSelf,
  act: async (visit, settings, { values, key }) => {
    const { ctx, site, lang } = visit;
    const obstacle = obstacleOf(visit, settings);
    if (obstacle) return refuse(obstacle);
    const request = {
      ...storedDetails(values),
      email: values.email,
      tags: values.profile === null ? [] : [values.profile],
      lang,
      source: 'form',
      wording: consentWording(site.identity.name, lang),
    } as const;
    const done = await requestConfirmation(ctx, site.publicUrl, request, key);
    // A form that is sent twice leads to the same page both times.
    return !done.ok && done.refusals.some((one) => one.code === 'ALREADY_DONE') ? ok(null) : done;
  },
  refusals: subscribeRefusals,
  next: () => `${subscribePath}?envoi`,
});
