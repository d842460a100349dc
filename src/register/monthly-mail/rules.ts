// What the monthly mail says: see docs/reference/company.md.
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { CompanyItem, ListedCompany, MailedSource } from '../companies/company.rules.ts';
import { monthlyWords } from './messages.ts';

export const sourceTopics = ['calls', 'events', 'gaps'] as const;
const topics = ['introductions', ...sourceTopics] as const;

export type MonthlySources = Readonly<Record<(typeof sourceTopics)[number], readonly MailedSource[]>>;

export interface MonthlyLine extends Pick<CompanyItem, 'title' | 'details' | 'due' | 'path'> {
  readonly topic: (typeof topics)[number];
  readonly company: ListedCompany;
}

function isOffer({ topic }: MonthlyLine): boolean {
  return topic === 'calls' || topic === 'events';
}

/** A call or an event has the same key for each of a person's companies, and after a change of title. */
export function lineKey(line: MonthlyLine): string {
  const { path = '', company, title } = line;
  return sha256(isOffer(line) ? path.replace(/\?.*/, '') : `${company.id} ${title}`).slice(0, 16);
}

/** None unless something is new or an introduction waits. A call is announced once; events and gaps are repeated beside other news. */
export function linesToSend(lines: readonly MonthlyLine[], told: readonly string[]): MonthlyLine[] {
  const known = new Set(told);
  const isNew = (line: MonthlyLine): boolean => line.topic === 'introductions' || !known.has(lineKey(line));
  const distinct = [...new Map(lines.map((line) => [lineKey(line), line])).values()];
  return distinct.some(isNew) ? distinct.filter((line) => line.topic !== 'calls' || isNew(line)) : [];
}

interface Writing {
  readonly lang: Lang;
  readonly publicUrl: string;
  readonly territory: ListedCompany['territory'];
  readonly companyNames: readonly string[];
}

export function monthlyMail(
  lines: readonly MonthlyLine[],
  { lang, publicUrl, territory, companyNames }: Writing,
): MailText {
  const w = inLang(monthlyWords, lang);
  const urlOf = (path: string): string =>
    path.startsWith('/') ? publicUrl + addressIn(lang, scopedPath('territory', territory, path)) : path;
  const textOf = (line: MonthlyLine): string => {
    const { title, details = [], due, company } = line;
    const owner = companyNames.length > 1 && !isOffer(line) && company.name;
    return `- ${[title, owner, ...details, due && w.until(formatPartialDate(due, lang))].filter(Boolean).join(' · ')}`;
  };
  const sections = topics.flatMap((topic) => {
    const own = lines.filter((line) => line.topic === topic);
    const byPage = Map.groupBy(own, ({ path = '' }) => path.replace(/#.*/, ''));
    const entries = [...byPage].flatMap(([path, same]) => [...same.map(textOf), urlOf(path)]);
    return own.length === 0 ? [] : [w[topic], ...entries].join('\n');
  });
  return {
    subject: w.subject(territory.name, companyNames.join(', ')).slice(0, 150).toWellFormed(),
    body: [...sections, `-- \n${territory.name}\n${w.why}`].join('\n\n'),
  };
}
