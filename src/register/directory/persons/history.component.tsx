// A person's dues, events and mail, as a few figures and as one history.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { hasArea } from '#kit/context/areas.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';
import { Activity, type ActivityEntry } from '#kit/ui/record/activity.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { balanceText } from '#register/community/memberships/offer.rules.ts';
import { type Membership, membersPath } from '#register/community/memberships/rules.ts';
import { SentCopies } from '../panel/sent-copies.component.tsx';
import type { PersonMail } from './card.queries.ts';
import { personWords } from './messages.ts';
import type { PersonEvent } from './queries.ts';

interface Props {
  readonly visit: Visit;
  /** Each the latest first. */
  readonly dues: readonly Membership[];
  readonly events: readonly PersonEvent[];
  readonly mail: readonly PersonMail[];
}

function duesState({ duesCents, paid, partPaidCents }: Membership): 'free' | 'paid' | 'partPaid' | 'unpaid' {
  if (duesCents === 0n) return 'free';
  if (partPaidCents) return 'partPaid';
  return paid ? 'paid' : 'unpaid';
}

export function PersonFigures({ visit: { ctx, lang, href }, dues, events, mail }: Props): VNode | null {
  const w = inLang(personWords, lang);
  const [[membership], [event], [message]] = [dues, events, mail];
  if (!membership && !event && !message) return null;
  const figures = [
    membership && {
      label: w.duesOf(membership.year),
      value: w[duesState(membership)],
      note: membership.organisation ?? membership.name,
      href: href(`${membersPath}/${membership.id}`),
    },
    hasArea(ctx, 'events') && {
      label: w.events,
      value: events.length,
      note: event?.title,
      href: event && href(event.path),
    },
    { label: w.lastMail, value: message ? formatDay(message.at, lang) : w.noMail, note: message?.subject },
  ];
  return <FigureRow label={w.person} figures={figures.filter((one) => !!one)} />;
}

function line(...facts: readonly (string | false | null)[]): VNode {
  return <p class="record-details">{facts.filter(Boolean).join(' · ')}</p>;
}

function mailEntry(lang: Lang, one: PersonMail): ActivityEntry {
  return {
    kind: 'mail',
    picture: <Icon name="mail" />,
    text: <b>{one.subject}</b>,
    day: civilDay(one.at),
    details: (
      <>
        {line(personWords[one.state][lang])}
        {one.text !== null && (
          <SentCopies lang={lang} subject={one.subject} copies={[{ ...one, at: one.at.toISOString() }]} />
        )}
      </>
    ),
  };
}

/** Dues stand at the day of their payment, or else at the start of their year. */
export function PersonHistory({ visit: { lang, href }, dues, events, mail }: Props): VNode {
  const w = inLang(personWords, lang);
  const entries: ActivityEntry[] = [
    ...mail.map((one) => mailEntry(lang, one)),
    ...events.map((one) => ({
      kind: 'event',
      picture: <Icon name="calendar" />,
      text: <a href={href(one.path)}>{one.title}</a>,
      day: civilDay(one.startsAt),
      details: line(one.state[lang], one.name),
    })),
    ...dues.map((one) => ({
      kind: 'dues',
      picture: <Icon name="euro" />,
      text: <a href={href(`${membersPath}/${one.id}`)}>{w.duesOf(one.year)}</a>,
      day: one.paidOn ?? String(one.year),
      ...(one.paidOn === null && { when: '' }),
      details: line(
        balanceText(one, lang) ?? w[duesState(one)],
        one.duesCents === null ? w.unknownAmount : formatAmount(one.duesCents, lang),
        one.organisation ?? one.name,
      ),
    })),
  ];
  return (
    <Card id="history" title={w.history}>
      {entries.length === 0 && <p class="muted">{w.noHistory}</p>}
      <Activity lang={lang} entries={entries.toSorted((a, b) => b.day.localeCompare(a.day))} />
    </Card>
  );
}
