import { sha256 } from '#kit/base/ids.ts';
import type {
  CompanyItem,
  ListedCompany,
  MailedSource,
} from '#register/community/companies/company.rules.ts';

export const topics = ['introductions', 'calls', 'events', 'gaps'] as const;

export type MonthlySources = Readonly<Record<(typeof topics)[number], readonly MailedSource[]>>;

export interface MonthlyLine extends Pick<CompanyItem, 'title' | 'details' | 'due' | 'path'> {
  readonly topic: (typeof topics)[number];
  readonly company: ListedCompany;
}

export function isOffer({ topic }: MonthlyLine): boolean {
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
