import { addressIn, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { found } from '#kit/http/stop.ts';
import type { InvitedEvent } from '#people/public.ts';
import { newLink, storeLinks } from '#people/writes.ts';
import { lockEvent } from '../core/queries.ts';
import { publicEventPath } from '../core/rules.ts';
import type { Sender } from '../registrations/seats.actions.ts';
import { eventInvitationLinkKind } from './link-kind.rules.ts';

type Link = ReturnType<typeof newLink>;

/** The links of one mailing, which are stored in its transaction. */
export function invitationLinks(
  { ctx, site }: Sender,
  eventId: string,
): Pick<InvitedEvent, 'publicUrl' | 'personalUrl' | 'record'> {
  const at = ctx.now();
  const links = new Map<string, Link>();
  const linkOf = (address: string): Link => {
    const link = links.get(address) ?? newLink(eventInvitationLinkKind, at);
    links.set(address, link);
    return link;
  };
  const urlOf = (path: string, lang: Lang): string =>
    site.publicUrl + addressIn(lang, scopedPath('territory', ctx.territory, path));
  return {
    publicUrl: (lang) => urlOf(publicEventPath({ id: eventId }), lang),
    personalUrl: (address, lang) => urlOf(`/agenda/invitation/${linkOf(address).secret}`, lang),
    record: async (tx, guests) => {
      found(await lockEvent({ db: tx, territory: ctx.territory }, eventId));
      // An address on several rows may get several messages, all with the same link.
      const distinct = new Map(guests.toReversed().map((guest) => [guest.email, guest]));
      await storeLinks(
        tx,
        [...distinct.values()].map(({ messageId, ...guest }) => ({
          ...guest,
          link: linkOf(guest.email),
          id: newId(at),
          event_id: eventId,
          message_id: messageId,
          at,
        })),
      );
    },
  };
}
