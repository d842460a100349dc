// An organisation's history as its own people read it: no note, no change of a value, no merge, and no mail but the reader's own.
import { offered } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CompanyVisit } from '../companies/company.rules.ts';
import { readContacts } from '../contacts/queries.ts';
import { type HistoryEntry, newestFirst } from './history.rules.ts';
import { historyWords } from './messages.ts';
import { readAnswersOf, readMailTo } from './queries.ts';
import type { HistorySource } from './record.component.ts';
import { introductions } from './sources.component.ts';

const ownMail: HistorySource = async ({ ctx, lang }, subject, limit) =>
  (await readMailTo(ctx, subject, subject.reader?.email ?? '', limit)).map(({ at, title }) => ({
    kind: 'mail',
    when: at,
    label: historyWords.received[lang],
    title,
  }));

/** Without the team's decision on them. */
const surveyAnswers: HistorySource = async ({ ctx, lang }, subject, limit) =>
  (await readAnswersOf(ctx, subject, limit)).map(({ at, name, title }) => ({
    kind: 'survey',
    when: at,
    label: historyWords.answer[lang],
    title,
    details: [name && historyWords.by[lang](name)],
  }));

/** The latest `limit` entries at most, the newest first. `sources` are those of the team's panel. */
export async function companyHistory(
  visit: CompanyVisit,
  sources: readonly HistorySource[],
  limit: number,
): Promise<HistoryEntry[]> {
  const contacts = await readContacts(visit.ctx, [visit.company.id]);
  const subject = { ...visit.company, addresses: contacts.flatMap((one) => one.email ?? []) };
  const read = await Promise.all(
    [...sources, ownMail, introductions, surveyAnswers].map((source) => source(visit, subject, limit)),
  );
  return newestFirst(offered(visit.ctx, read.flat()), civilDay).slice(0, limit);
}
