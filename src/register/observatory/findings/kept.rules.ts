import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Audience, type Finding, isWeakness, sentenceOf } from './model/finding.rules.ts';
import { type Title, titleHolds, withTitle } from './title.rules.ts';

/** The team's page. */
export const findingsPath = '/acteurs/constats';

export function publicFindingPath(key: string): string {
  return `/territoire/constats/${key}`;
}

export function pictureFilePath(key: string): string {
  return `${publicFindingPath(key)}?format=png`;
}

/** How a finding read when it was kept. Release 0.11 stored no `figures`. */
export type LastRead = Said & { readonly figures?: string | undefined };

export interface KeptRow {
  readonly key: string;
  readonly lastRead: LastRead;
  readonly title: Title | null;
  /** Read for a weakness only. */
  readonly isPublished: boolean;
}

/** `unsupported`: the rules do not propose it any more. `private`: its source is. */
export type Withdrawal = 'unsupported' | 'private';

export interface KeptFinding extends KeptRow {
  /** Today's, under the team's title if that still holds. */
  readonly finding: Finding | null;
  /** Null while it may be shown. */
  readonly withdrawal: Withdrawal | null;
  /** The team's title may have become false, so Totem's statement is shown alone. */
  readonly isTitleStale: boolean;
}

export function checkKept(row: KeptRow, proposals: readonly Finding[]): KeptFinding {
  const proposal = proposals.find((one) => one.key === row.key);
  if (!proposal) return { ...row, finding: null, withdrawal: 'unsupported', isTitleStale: false };
  const isTitleStale = row.title !== null && !titleHolds(proposal, row.title, row.lastRead);
  const finding = withTitle(proposal, isTitleStale ? null : row.title);
  return { ...row, finding, withdrawal: proposal.isPublishable ? null : 'private', isTitleStale };
}

/** Publishing the champions renames the leading companies, which changes nothing if their number and their share stay. */
export function figuresOf({ kind, values }: Finding): string | undefined {
  return kind === 'champions' ? `${values['count']?.fr} ${values['share']?.fr}` : undefined;
}

export function saysOtherwise(finding: Finding, lastRead: LastRead, lang: Lang): boolean {
  return lastRead.figures
    ? lastRead.figures !== figuresOf(finding)
    : sentenceOf(finding, lang) !== lastRead[lang];
}

export function isShownTo(audience: Audience, { finding, withdrawal, isPublished }: KeptFinding): boolean {
  return finding !== null && !withdrawal && (audience === 'dossier' || isPublished || !isWeakness(finding));
}

/** The strongest that may be published. Three findings of one kind would make one argument, so other kinds go first. */
export function bestThree(strongest: readonly Finding[]): Finding[] {
  const open = strongest.filter((one) => one.isPublishable && !isWeakness(one));
  const isThirdOfKind = (one: Finding, at: number): boolean =>
    open.slice(0, at).filter(({ kind }) => kind === one.kind).length >= 2;
  return [...open.filter((one, at) => !isThirdOfKind(one, at)), ...open.filter(isThirdOfKind)].slice(0, 3);
}
