import type { Said } from '#kit/base/i18n.ts';
import type { Finding } from './model/finding.rules.ts';
import { type Rewording, reworded, stillHolds } from './rewording.rules.ts';

/** The team's page. */
export const findingsPath = '/acteurs/constats';

export function publicFindingPath(key: string): string {
  return `/territoire/constats/${key}`;
}

export function pictureFilePath(key: string): string {
  return `${publicFindingPath(key)}?format=png`;
}

export interface KeptRow {
  readonly key: string;
  readonly lastRead: Said;
  readonly rewording: Rewording | null;
}

/** `unsupported`: the rules do not propose it any more. `private`: its source is. `changed`: the team's words may have become false. */
export type Withdrawal = 'unsupported' | 'private' | 'changed';

export interface KeptFinding extends KeptRow {
  /** Today's, in the team's words. */
  readonly finding: Finding | null;
  /** Null while it is public. */
  readonly withdrawal: Withdrawal | null;
}

export function checkKept(row: KeptRow, proposals: readonly Finding[]): KeptFinding {
  const proposal = proposals.find((one) => one.key === row.key);
  if (!proposal) return { ...row, finding: null, withdrawal: 'unsupported' };
  const finding = reworded(proposal, row.rewording);
  if (!proposal.isPublishable) return { ...row, finding, withdrawal: 'private' };
  const holds = !row.rewording || stillHolds(proposal, row.rewording);
  return { ...row, finding, withdrawal: holds ? null : 'changed' };
}

/** The strongest that may be published. Three findings of one kind would make one argument, so other kinds go first. */
export function bestThree(strongest: readonly Finding[]): Finding[] {
  const open = strongest.filter((one) => one.isPublishable);
  const isThirdOfKind = (one: Finding, at: number): boolean =>
    open.slice(0, at).filter(({ kind }) => kind === one.kind).length >= 2;
  return [...open.filter((one, at) => !isThirdOfKind(one, at)), ...open.filter(isThirdOfKind)].slice(0, 3);
}
