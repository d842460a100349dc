import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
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
import {
  consentWording,
  type SubscribeSettings,
  storedDetails,
  subscribePath,
  type TypedDetails,
} from './rules.ts';

function obstacleOf({ site }: Visit, { isOpen }: SubscribeSettings): 'FORM_CLOSED' | 'NO_MAIL' | null {
  if (!isOpen) return 'FORM_CLOSED';
  return site.mail === 'none' ? 'NO_MAIL' : null;
}

function outcomeText({ url, lang }: Visit): string | null {
  if (url.searchParams.has('efface')) return subscribeWords.left[lang];
  return url.searchParams.has('envoi') ? subscribeWords.checkMail[lang] : null;
}

type TypedSubscriber = TypedDetails & { readonly profile: string | null };

export function subscriberFields({ profiles }: SubscribeSettings): FormField<TypedSubscriber> {
  return ask.group<TypedSubscriber>({
    ...detailsFields('person'),
    profile:
      profiles.length === 0
        ? ask.fixed<string | null>(null)
        : ask.one(subscribeWords.profile, profiles, (label) => ({ value: label, label })).optional(),
  });
}

export function consentNote(visit: Visit): FormField<null> {
  const wording = consentWording(visit.site.identity.name, visit.lang);
  return ask.note('', privacyNote(visit, `${wording} ${subscribeWords.privacy[visit.lang]}`));
}

export async function subscribe(
  { ctx, site, lang }: Visit,
  email: string,
  typed: TypedSubscriber,
  key: string,
): ReturnType<typeof requestConfirmation> {
  const request = {
    ...storedDetails(typed),
    email,
    tags: typed.profile === null ? [] : [typed.profile],
    lang,
    source: 'form',
    wording: consentWording(site.identity.name, lang),
  } as const;
  const done = await requestConfirmation(ctx, site.publicUrl, request, key);
  // A form that is sent twice leads to the same page both times.
  return !done.ok && done.refusals.some((one) => one.code === 'ALREADY_DONE') ? ok(null) : done;
}

/** /territoire/rejoindre */
export const subscribeForm: ActScreens = fieldScreens({
  load: ({ ctx }: Visit) => readSubscribeSettings({ db: ctx.db, territory: found(ctx.territory) }),
  fields: (visit: Visit, settings: SubscribeSettings) => ({
    email: ask.email(subscribeWords.email, { autocomplete: 'email' }),
    subscriber: subscriberFields(settings),
    privacy: consentNote(visit),
  }),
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
    const obstacle = obstacleOf(visit, settings);
    return obstacle ? refuse(obstacle) : subscribe(visit, values.email, values.subscriber, key);
  },
  refusals: subscribeRefusals,
  next: () => `${subscribePath}?envoi`,
});
