import type { VNode } from 'preact';
import { renderSVG } from 'uqr';
import type { Visit } from '#kit/http/visit.ts';
import type { TerritoryEvent } from '../core/rules.ts';
import { urlOf } from '../registrations/mail.rules.ts';
import { attendanceWords } from './messages.ts';
import { ticketPath } from './rules.ts';

export function Ticket({ visit, event, id }: { visit: Visit; event: TerritoryEvent; id: string }): VNode {
  // The team opens it, so it is not in the registrant's language.
  const svg = renderSVG(urlOf(visit, ticketPath(event, id), 'fr'), { ecc: 'M', border: 4, pixelSize: 1 });
  return (
    <figure class="event-ticket">
      <div
        role="img"
        aria-label={attendanceWords.qrCode[visit.lang]}
        dangerouslySetInnerHTML={{ __html: svg }}
      />
      <figcaption>{attendanceWords.showQrCode[visit.lang]}</figcaption>
    </figure>
  );
}
