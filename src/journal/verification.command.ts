import type { Lang } from '#kit/base/i18n.ts';
import { sayFindings } from './verification.messages.ts';
import type { FullVerdict } from './verification.queries.ts';

/** What `totem verify` prints about the records and the database's definitions. */
export function findingsLines({ records, definitions }: FullVerdict, lang: Lang): string[] {
  return sayFindings(records, definitions, lang).flatMap(({ summary, faults }) => [
    ...summary,
    ...faults.map((fault) => `  ${fault}`),
  ]);
}
