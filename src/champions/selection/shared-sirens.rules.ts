// Which company counts in a selection when several profiles have one SIREN.
import type { Company, SirenHolder } from '#register/public.ts';
import { factCount } from '../other-sites/rules.ts';

/** Both lists hold territories' ids. */
export interface SirenChoice {
  readonly among: readonly string[];
  readonly counted: readonly string[];
}

export interface SharedSiren extends SirenChoice {
  readonly siren: string;
  /** In the order in which they got the SIREN. */
  readonly holders: readonly SirenHolder[];
  /** The programme office chose, knowing of every territory that gives the SIREN today. */
  readonly isSettled: boolean;
}

/** Until the office chooses, the territory that gave the SIREN first counts. Unsettled ones come first. */
export function sharedSirensOf(
  all: readonly SirenHolder[],
  choices: ReadonlyMap<string, SirenChoice>,
): SharedSiren[] {
  const shared = [...Map.groupBy(all, (one) => one.siren)].flatMap(([siren, holders]): SharedSiren[] => {
    const among = [...new Set(holders.map((one) => one.territoryId))];
    if (among.length < 2) return [];
    const choice = choices.get(siren);
    const chosen = among.filter((id) => choice?.counted.includes(id));
    const isSettled = chosen.length > 0 && among.every((id) => choice?.among.includes(id));
    return [{ siren, holders, among, counted: chosen.length > 0 ? chosen : among.slice(0, 1), isSettled }];
  });
  return shared.sort((a, b) => Number(a.isSettled) - Number(b.isSettled));
}

export function countedHolders({ holders, counted }: SharedSiren): SirenHolder[] {
  return holders.filter((one) => counted.includes(one.territoryId));
}

export function leftOutHolders({ holders, counted }: SharedSiren): SirenHolder[] {
  return holders.filter((one) => !counted.includes(one.territoryId));
}

/**
 * The profiles of one directory that share a SIREN, by SIREN. The first of each counts: the one on which the owner decided by hand,
 * or else the one with the most facts.
 */
export function sameSirenProfiles(
  companies: readonly Company[],
  decided: ReadonlyMap<string, unknown>,
): Company[][] {
  const seen = new Set<string | null>();
  const repeated = new Set<string | null>();
  for (const { siren } of companies) if (siren !== null) (seen.has(siren) ? repeated : seen).add(siren);
  const groups = Map.groupBy(
    companies.filter((one) => repeated.has(one.siren)),
    (one) => one.siren,
  );
  return [...groups.values()].map((own) =>
    own.sort((a, b) => Number(decided.has(b.id)) - Number(decided.has(a.id)) || factCount(b) - factCount(a)),
  );
}
