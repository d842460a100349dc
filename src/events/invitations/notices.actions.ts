// What guests who have not answered are sent when their event changes. These steps run under the event's lock.
import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { addBulkMessages, dropMessages, newLink, storeLinks } from '#people/writes.ts';
import { isOver } from '../core/rules.ts';
import { calendarAttachment } from '../registrations/calendar.rules.ts';
import { eventMail, mailedEntries, urlOf } from '../registrations/mail.rules.ts';
import { calendarCancelSentence, calendarSentence } from '../registrations/messages.ts';
import type { Locked } from '../registrations/seats.actions.ts';
import { eventInvitationLinkKind } from './link-kind.rules.ts';
import { guestLinkSentence, guestMailWords } from './messages.ts';
import { readGuests } from './queries.ts';
import type { Guest } from './rules.ts';
import { cancellationTopic, invitationTopic } from './waiting-mail.queries.ts';

/** Unless it cancels, a notice has a personal link and is stored as an invitation. */
async function mailGuests(
  locked: Locked,
  guests: readonly Guest[],
  kind: keyof typeof guestMailWords,
  note = '',
): Promise<void> {
  const { ctx, site, tx, event } = locked;
  const at = ctx.now();
  if (guests.length === 0 || site.mail === 'none' || isOver(event, at)) return;
  const invites = kind !== 'cancelled';
  const entries = kind === 'invited' ? null : mailedEntries(locked, event);
  const aboutFile = invites ? calendarSentence : calendarCancelSentence;
  const notices = guests.map((guest) => {
    const { email, lang, companyId } = guest;
    const link = newLink(eventInvitationLinkKind, at);
    const url = urlOf(locked, `/agenda/invitation/${link.secret}`, lang);
    const closing = [invites && `${guestLinkSentence[lang]}\n${url}`, entries && aboutFile[lang]]
      .filter(Boolean)
      .join('\n\n');
    const message = {
      ...eventMail(locked, { email, lang }, guestMailWords[kind][lang], { note, closing }),
      ...(companyId && { companyId }),
      ...(entries && { attachment: calendarAttachment(entries[lang]) }),
      about: mailAbout(invites ? invitationTopic : cancellationTopic, event.id),
    };
    return { guest, link, message };
  });
  const origin = { publicUrl: site.publicUrl, lang: 'fr', at } as const;
  const queued = await addBulkMessages(
    tx,
    notices.map((one) => one.message),
    origin,
  );
  if (!invites) return;
  const rows = notices
    .filter(({ message }) => queued.has(message))
    .map(({ guest, link, message }) => ({
      link,
      id: newId(at),
      event_id: event.id,
      message_id: queued.get(message),
      email: guest.email,
      name: guest.name,
      organisation: guest.organisation,
      lang: guest.lang,
      at: guest.at,
    }));
  await storeLinks(tx, rows);
}

function waitingInvitations({ event }: Locked): ReturnType<typeof sql> {
  return sql`state = 'waiting' and id in (select message_id from events.invitation where event_id = ${event.id})`;
}

/** An invitation that has not left gives the old date or place. It is replaced, even if the other guests are not told. */
export async function announceMove(locked: Locked, tellsGuests: boolean): Promise<void> {
  const guests = await readGuests({ db: locked.tx }, locked.event.id);
  await dropMessages(locked.tx, waitingInvitations(locked), 'outdated');
  const informed = guests.filter((one) => one.wasMailed && (tellsGuests || one.hasMailWaiting));
  const uninformed = guests.filter((one) => !one.wasMailed && one.hasMailWaiting);
  await mailGuests(locked, informed, 'moved');
  await mailGuests(locked, uninformed, 'invited');
}

/** Only those whose invitation has left are told. */
export async function announceState(
  locked: Locked,
  kind: 'cancelled' | 'restored',
  tellsGuests: boolean,
  note: string,
): Promise<void> {
  // Those that an earlier release queued are not checked when they leave.
  if (kind === 'cancelled')
    await dropMessages(locked.tx, sql`about is null and ${waitingInvitations(locked)}`, 'outdated');
  if (!tellsGuests) return;
  const guests = await readGuests({ db: locked.tx }, locked.event.id);
  await mailGuests(
    locked,
    guests.filter((one) => one.wasMailed),
    kind,
    note,
  );
}
