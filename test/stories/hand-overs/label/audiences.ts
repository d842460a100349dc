// Who needs each kind of value in an application for a label, and why the others do without it.
import type { Audience } from '../marks.ts';

const groups = {
  council: ['councillorLink', 'councillorPdf'],
  slides: ['slides', 'talkPptx'],
  office: ['officePage'],
  filed: ['filedPdf', 'filedZip'],
  expert: ['expertPage', 'expertPdf', 'expertZip'],
  committee: ['briefingPage', 'briefingPdf'],
  decision: ['act', 'actMail'],
  mission: ['missionPage'],
} as const;

type Group = keyof typeof groups;
export type Reader = (typeof groups)[Group][number];
type Readers = Audience<Reader>;

export const readers: readonly Reader[] = Object.values(groups).flat();

const usualReasons: Readonly<Record<Group, string>> = {
  council:
    'A council’s papers are public and in French. They give the note, the key figures and its own pledges.',
  slides:
    'The slides give the key figures, the supporters and the request, in French. Only the PPTX has notes.',
  office: 'The office examines the filed version, of which this is no part.',
  filed: 'It is no part of the filed version.',
  expert: 'Experts score the filed version, of which this is no part.',
  committee:
    'The briefing gives labels, figures, rules, commitments, votes and scores. The rest is in the dossier.',
  decision: 'A decision names the applicant and the label, and gives the authority’s own reasons.',
  mission: 'The mission’s page is public. It gives the leader, the building and the published pledges.',
};

/** These groups or single readers need the value. The others do without, for `reason` or for their usual one. */
export function only(needing: readonly (Group | Reader)[], reason?: string): Readers {
  const entries = (Object.keys(groups) as Group[]).flatMap((group) =>
    groups[group].map((reader) => [
      reader,
      needing.includes(group) || needing.includes(reader) || (reason ?? usualReasons[group]),
    ]),
  );
  return Object.fromEntries(entries);
}

/** Those who read the whole dossier, and these too. */
export function examinersAnd(...others: readonly (Group | Reader)[]): Readers {
  return only(['office', 'filed', 'expert', ...others]);
}

export const examiners: Readers = examinersAnd();
export const compared: Readers = examinersAnd('committee');
export const keyFigure: Readers = examinersAnd('committee', 'council', 'slides');
export const pledge: Readers = examinersAnd('committee', 'mission');
export const councilPledge: Readers = examinersAnd('committee', 'mission', 'council', 'slides');
export const mission: Readers = only(['mission'], 'The mission is set up after the decision.');
export const seat: Readers = only(
  ['office', 'filed', 'expertPage'],
  'Experts read the seats on their page. Their files, which are issued once, and the briefing give each rule’s result.',
);
export const seatHolder: Readers = only(['office', 'filed'], 'Only the office reads who holds a seat.');
export const teamOnly: Readers = only([], 'It is the team’s own work or correspondence.');
