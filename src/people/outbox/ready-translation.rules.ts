import type { Lang } from '#kit/base/i18n.ts';
import type { InvitedEvent } from './invitation.rules.ts';
import type { Draft } from './merge.rules.ts';

/** An event's ready invitation, if its author left it as it was, goes to each guest in their own language. */
export function withReadyTranslation(draft: Draft, event: InvitedEvent | null, authorLang: Lang): Draft {
  if (!event || draft.other || draft.lang !== authorLang) return draft;
  const { subject, body } = draft.main;
  const isReady = subject === event.text.subject && body.replaceAll('\r\n', '\n') === event.text.body;
  return isReady ? { ...draft, other: event.otherText } : draft;
}
