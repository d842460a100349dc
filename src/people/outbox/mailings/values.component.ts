// What the form of a mailing holds when it opens, or after a fault.
import { civilDay, formatHour } from '#kit/dates/instant.ts';
import { hiddenField } from '#kit/fields/field-form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type AudienceGroup, thanksTemplate } from '#kit/lists/list.ts';
import { type DraftValues, subjectMax, textMax } from '../draft.component.tsx';
import type { InvitedEvent } from '../invitation.rules.ts';
import { type Draft, type TypedMessage, typedMessage } from '../merge.rules.ts';
import { type MessageTemplate, templateParameter } from '../templates.rules.ts';
import type { OfferedGroup } from './fields.component.ts';
import { type StoredMailing, storedDraft } from './rules.ts';

interface Start {
  readonly origin: StoredMailing | null;
  readonly news: Omit<Draft, 'missing'> | null;
  readonly template: MessageTemplate | null;
  readonly event: InvitedEvent | null;
  readonly reminderChoice: boolean;
  readonly groups: readonly OfferedGroup[];
  readonly skippedGroups: readonly AudienceGroup[];
}

const thanks = {
  fr: {
    subject: 'Merci de votre participation',
    body: 'Bonjour,\n\nMerci d’avoir participé à notre événement. Nous espérons vous revoir bientôt.',
  },
  en: {
    subject: 'Thank you for coming',
    body: 'Hello,\n\nThank you for coming to our event. We hope to see you again soon.',
  },
} as const;

export function startingValues({ ctx, lang, url }: Visit, start: Start): DraftValues {
  const { origin, news, template, event, groups, skippedGroups } = start;
  const ready = url.searchParams.get(templateParameter) === thanksTemplate ? thanks[lang] : event?.text;
  const blank = { lang, main: ready ?? { subject: '', body: '' }, other: null };
  const { missing = '', closed, paymentLink = true, repeats = false } = origin?.content ?? {};
  const sendAt = origin?.sendAt && origin.sendAt > ctx.now() ? origin.sendAt : null;
  return {
    ...typedMessage((origin && storedDraft(origin)) ?? news ?? template ?? blank, lang),
    missing,
    closed: closed || 'skip',
    paymentLink,
    repeats,
    reminder: start.reminderChoice,
    ...Object.fromEntries(groups.map(({ group }) => [`to-${group}`, !skippedGroups.includes(group)])),
    when: sendAt ? 'later' : 'now',
    sendDay: sendAt && civilDay(sendAt),
    sendHour: sendAt && formatHour(sendAt, 'en'),
    templateTitle: template?.title ?? null,
    act: '',
    seen: '',
    templateSeen: '',
  };
}

/** The texts as they were typed, so that the preview follows an unfinished mail. */
export async function uncheckedValues(visit: Visit): Promise<TypedMessage> {
  const text = async (name: string, max: number = subjectMax): Promise<string> =>
    (await hiddenField(visit, name)).slice(0, max).toWellFormed();
  return {
    subject: await text('subject'),
    text: await text('text', textMax),
    textLang: await text('textLang'),
    otherSubject: (await text('otherSubject')) || null,
    otherText: (await text('otherText', textMax)) || null,
    missing: await text('missing'),
  };
}
