// Who needs each kind of value in a funding application and its terms, and why the others do without it.
import type { Audience } from '../marks.ts';

const groups = {
  notice: ['noticePage', 'noticePdf'],
  member: ['memberPage'],
  filed: ['memberPdf', 'applicationPdf', 'receipt'],
  manager: ['managerPage'],
  letter: ['letter'],
  agreement: ['agreement'],
  mail: ['awardMail'],
  public: ['publicPage'],
} as const;

type Group = keyof typeof groups;
export type Reader = (typeof groups)[Group][number];
export const readers: readonly Reader[] = Object.values(groups).flat();

const usualReasons: Readonly<Record<Group, string>> = {
  notice: 'The committee votes before this is decided.',
  member: 'The committee votes before this is decided.',
  filed: 'It is no part of the application.',
  manager: 'The page gives it in the documents that it links to.',
  letter: 'The letter gives the decision and its terms. The agreement has the rest.',
  agreement: 'It served to decide, and binds nobody.',
  mail: 'The mail names the award and its instalments, and carries the letter.',
  public: 'It is between the parties.',
};

/** These groups or single readers need the value. The others do without, for `reason` or for their usual one. */
export function only(needing: readonly (Group | Reader)[], reason?: string): Audience<Reader> {
  const entries = (Object.keys(groups) as Group[]).flatMap((group) =>
    groups[group].map((reader) => [
      reader,
      needing.includes(group) || needing.includes(reader) || (reason ?? usualReasons[group]),
    ]),
  );
  return Object.fromEntries(entries);
}

export function examinersAnd(...others: readonly (Group | Reader)[]): Audience<Reader> {
  return only(['notice', 'member', 'filed', 'manager', ...others]);
}

/** What is proposed reaches those who vote on it and those who sign it. */
export function termAnd(...others: readonly (Group | Reader)[]): Audience<Reader> {
  return only(['notice', 'member', 'manager', 'agreement', ...others]);
}

export type AmendmentReader = 'amendmentNotice' | 'amendmentMember' | 'amendmentPdf' | 'amendedPublicPage';

export const amended: Audience<AmendmentReader> = {
  amendmentNotice: true,
  amendmentMember: true,
  amendmentPdf: true,
  amendedPublicPage: true,
};
export const amendedPrivately: Audience<AmendmentReader> = {
  ...amended,
  amendedPublicPage: usualReasons.public,
};
const afterVote = 'It completes the document, and is no term that the committee votes on.';
export const amendedParty: Audience<AmendmentReader> = {
  ...amendedPrivately,
  amendmentNotice: afterVote,
  amendmentMember: afterVote,
};
