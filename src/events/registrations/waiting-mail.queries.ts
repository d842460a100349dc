// A message to a registrant leaves only while what it says is true.
import { sha256 } from '#kit/base/ids.ts';
import { type MailAbout, type MailTopic, mailAbout } from '#kit/context/mail-topic.ts';
import { findEventAnywhere } from '../core/queries.ts';
import { isOver, type TerritoryEvent } from '../core/rules.ts';
import { whenText } from '../core/schedule.rules.ts';
import { findRegistration } from './queries.ts';
import { isActive, type RegistrationValues } from './rules.ts';

/** The kind of message, then what it states. A confirmation outlives a move: the notice that follows does not say who has a seat. */
function versionOf(kind: string, event: TerritoryEvent, row: RegistrationValues): string {
  const facts = [kind, event.state, kind.startsWith('event') ? isActive(row) : row.state];
  if (kind === 'reminder' || kind === 'eventMoved') facts.push(whenText(event, 'fr'), sha256(event.place));
  return facts.join(' ');
}

export const registrationTopic: MailTopic = {
  name: 'event.registration',
  holds: async (ctx, { id, version, recipient }) => {
    const row = await findRegistration(ctx, id);
    const event = row && (await findEventAnywhere(ctx, row.eventId));
    if (!row || !event || row.email !== recipient || isOver(event, ctx.now())) return false;
    return version === versionOf(version?.split(' ')[0] ?? '', event, row);
  },
};

export function aboutRegistration(kind: string, event: TerritoryEvent, row: RegistrationValues): MailAbout {
  return mailAbout(registrationTopic, row.id, versionOf(kind, event, row));
}
