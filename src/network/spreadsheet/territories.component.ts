import type { Ask } from '#kit/imports/questions.ts';
import { askTerritories } from '#label/parts.tsx';
import type { LabelStart, ProposedTerritory } from '#label/public.ts';
import { territoryOfMember } from '../members/label-on-day.rules.ts';
import { type Member, nameKey } from '../model/member.rules.ts';

interface TerritoryLinks {
  /** That of the member which the territory already has, if any. */
  keptName(name: string): string;
  /** The territory to give to the member of that kept name. */
  proposedFor(name: string): ProposedTerritory | undefined;
}

/** A territory has one member, whatever a file calls it. */
export function territoryLinks(
  members: readonly Member[],
  starts: readonly LabelStart[],
  known: readonly ProposedTerritory[],
  ask: Ask,
): TerritoryLinks {
  const territoryOf = askTerritories(known, ask);
  const byName = new Map(members.map((one) => [nameKey(one.name), one]));
  const names = new Map(members.map((one) => [territoryOfMember(one, starts), one.name]));
  const proposed = new Map<string, ProposedTerritory>();
  return {
    keptName: (name) => {
      const member = byName.get(nameKey(name));
      if (member && (member.kind !== 'spreadsheet' || member.territoryId || member.labelSlug)) return name;
      const territory = territoryOf(name);
      const kept = names.get(territory.id ?? territory.name);
      if (kept) return member ? name : kept;
      names.set(territory.id ?? territory.name, name);
      proposed.set(nameKey(name), territory);
      return name;
    },
    proposedFor: (name) => proposed.get(nameKey(name)),
  };
}
