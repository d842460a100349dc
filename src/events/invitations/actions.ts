import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { found } from '#kit/http/stop.ts';
import type { InvitedEvent } from '#people/public.ts';
import { newLink, storeLinks } from '#people/writes.ts';
import { lockEvent } from '../core/queries.ts';
import { publicEventPath, type TerritoryEvent } from '../core/rules.ts';
import { urlOf } from '../registrations/mail.rules.ts';
import type { Sender } from '../registrations/seats.actions.ts';
import { eventInvitationLinkKind } from './link-kind.rules.ts';

type Link = ReturnType<typeof newLink>;

/** The links of one mailing, which are stored in its transaction. */
export function invitationLinks(
  { ctx, site }: Sender,
  { id: eventId, slug }: Pick<TerritoryEvent, 'id' | 'slug'>,
): Pick<InvitedEvent, 'publicUrl' | 'personalUrl' | 'record'> {
  const at = ctx.now();
  const links = new Map<string, Link>();
  const linkOf = (address: string): Link => {
    const link = links.get(address) ?? newLink(eventInvitationLinkKind, at);
    links.set(address, link);
    return link;
  };
  const languages = new Map<string, Lang>();
  return {
    publicUrl: (lang) => urlOf({ ctx, site }, publicEventPath({ slug }), lang),
    personalUrl: (address, lang) => {
      languages.set(address, lang);
      return urlOf({ ctx, site }, `/agenda/invitation/${linkOf(address).secret}`, lang);
    },
    record: async (tx, guests) => {
      found(await lockEvent({ db: tx, territory: ctx.territory }, eventId));
      // An address on several rows may get several messages, all with the same link.
      const distinct = new Map(guests.toReversed().map((guest) => [guest.email, guest]));
      await storeLinks(
        tx,
        [...distinct.values()].map(({ messageId, ...guest }) => ({
          ...guest,
          link: linkOf(guest.email),
          lang: languages.get(guest.email) ?? null,
          id: newId(at),
          event_id: eventId,
          message_id: messageId,
          at,
        })),
      );
    },
  };
}
