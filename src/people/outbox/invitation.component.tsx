import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { eventParameter } from '#kit/lists/list.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { againParameter, type InvitedEvent, type OfferedEvent } from './invitation.rules.ts';
import { FoldedList } from './mailing.component.tsx';
import { invitationWords } from './mailing.messages.ts';
import { formAddress, type Mailing } from './mailing.rules.ts';

interface Props {
  readonly visit: Visit;
  /** The selection's query. */
  readonly query: string;
}

export function EventChoice({ visit, query, events }: Props & { events: readonly OfferedEvent[] }): VNode {
  const w = inLang(invitationWords, visit.lang);
  if (events.length === 0)
    return (
      <Notice kind="info" text={w.noEvent}>
        <p>
          <a href={visit.href('/territoire/evenements')}>{w.events}</a>
        </p>
      </Notice>
    );
  return (
    <section aria-labelledby="events">
      <h2 id="events">{w.choose}</h2>
      <ul class="list-recipients">
        {events.map(({ id, title, when }) => (
          <li key={id}>
            <a href={visit.href(formAddress(visit.path, query, eventParameter, id))}>{title}</a>{' '}
            <span class="muted">{when}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface ChosenProps extends Props {
  readonly event: InvitedEvent;
  readonly mailing: Mailing;
}

export function ChosenEvent({ visit, query, event, mailing }: ChosenProps): VNode {
  const w = inLang(invitationWords, visit.lang);
  const unwilling = mailing.reached.filter((one) => one.hasNotAgreed);
  const again = mailing.addresses.filter((address) => event.invited.has(address)).length;
  return (
    <>
      <p>
        <strong>{event.title}</strong> · {event.when} ·{' '}
        <a href={visit.href(formAddress(visit.path, query, eventParameter, null))}>{w.change}</a>
      </p>
      {again > 0 && <Notice kind="info" text={w.invitedBefore(again)} />}
      {mailing.missed.some((one) => one.excluded === w.invited) && (
        <p>
          <a href={visit.href(formAddress(visit.path, query, againParameter, 'oui'))}>{w.inviteAgain}</a>
        </p>
      )}
      {unwilling.length > 0 && (
        <Notice kind="warning" text={w.notAgreed}>
          <FoldedList
            lang={visit.lang}
            items={unwilling.map((one, rank) => (
              <li key={rank}>
                <bdi>{one.name}</bdi>
              </li>
            ))}
          />
        </Notice>
      )}
    </>
  );
}
