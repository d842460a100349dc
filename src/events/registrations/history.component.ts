import type { HistorySource } from '#register/parts.tsx';
import { publicEventPath, registrationsPath } from '../core/rules.ts';
import { participationWords } from './history.messages.ts';
import { participationsOf } from './history.queries.ts';

/** For an organisation's history: the territory's events that its people came to. */
export const eventHistory: HistorySource = async ({ ctx, lang }, subject, limit) =>
  (await participationsOf(ctx, subject, limit)).map((event) => ({
    kind: 'event',
    when: event.startsAt,
    label: participationWords[event.state][lang],
    title: (lang === 'en' && event.titleEn) || event.title,
    path: subject.reader ? publicEventPath(event) : registrationsPath(event),
    details: [event.people.join(', '), event.isCancelled ? participationWords.cancelled[lang] : null],
  }));
