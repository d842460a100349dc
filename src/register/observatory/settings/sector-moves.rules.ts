import type { Said } from '#kit/base/i18n.ts';
import { deniedValues } from '#register/actors/actors/values.rules.ts';
import { type FieldValue, isDenial } from '#register/actors/model/actor-fields.rules.ts';
import { readLabel, sectorKey } from '#register/actors/model/sector-labels.rules.ts';
import {
  isSectorParent,
  noParent,
  readField,
  type SectorParent,
} from '#register/actors/model/subdomain.rules.ts';

export type SectorMove =
  | { readonly kind: 'merge'; readonly into: string }
  | { readonly kind: 'refile'; readonly parent: SectorParent }
  | { readonly kind: 'delete' };

/** One move for a whole selection, or for each sector the suggested one, or back under its previous parent. */
export type AskedMove = SectorMove | 'suggested' | 'back';

/** From a form: `merge:<code>`, `refile:<parent>`, `delete`, `suggested` or `back`. */
export function readMove(text: string): AskedMove | null {
  const [kind, code = ''] = text.split(':');
  if (kind === 'merge') return { kind, into: code };
  if (kind === 'refile') return isSectorParent(code) ? { kind, parent: code } : null;
  if (kind === 'delete') return { kind };
  return kind === 'suggested' || kind === 'back' ? kind : null;
}

interface StoredSector {
  readonly code: string;
  readonly domain: SectorParent;
  readonly nameFr: string;
}

function suggestedMove(sector: StoredSector, firstSpelling: StoredSector): SectorMove | null {
  const { kind, sectors } = readLabel(sector.nameFr);
  const [parent = noParent] = sectors;
  if (kind === 'empty') return { kind: 'delete' };
  if (kind === 'same' && sectors.length === 1) return { kind: 'merge', into: parent };
  if (firstSpelling !== sector) return { kind: 'merge', into: firstSpelling.code };
  // Earlier imports put what they did not know under industry. Any other parent was recognised or chosen.
  return sector.domain === 'industry' && parent !== 'industry' ? { kind: 'refile', parent } : null;
}

/** What an import would now do with these sectors, by code, for those where it differs. */
export function suggestedMoves(sectors: readonly StoredSector[]): Map<string, SectorMove> {
  const moves = new Map<string, SectorMove>();
  for (const spellings of Map.groupBy(sectors, (one) => sectorKey(one.nameFr)).values())
    for (const sector of spellings) {
      const move = suggestedMove(sector, spellings[0] ?? sector);
      if (move) moves.set(sector.code, move);
    }
  return moves;
}

/** Whether one of these names is a spelling of another sector's. */
export function isSpellingOf(label: Said, others: readonly Said[]): boolean {
  const keys = [label.fr, label.en].map(sectorKey);
  return others.some((other) => keys.includes(sectorKey(other.fr)) || keys.includes(sectorKey(other.en)));
}

/** Of an actor's values, those that show this sector. */
export function valuesOfSector(values: readonly FieldValue[], code: string): FieldValue[] {
  const denied = deniedValues(values);
  return values.filter((one) => {
    if (one.field !== 'domains' || typeof one.content !== 'string' || denied.has(one)) return false;
    return (readField(one.content).own?.code ?? one.content) === code;
  });
}

/** The denials that would hide this sector, with the values that they hide now and that must not come back. */
export function valuesAgainst(values: readonly FieldValue[], content: string): FieldValue[] {
  const sectors = values.filter((one) => one.field === 'domains');
  const hidden = [content, readField(content).domain];
  const denials = sectors.filter((one) => isDenial(one.content) && hidden.includes(one.content.not ?? ''));
  const stillDenied = deniedValues(sectors.filter((one) => !denials.includes(one)));
  return [...denials, ...[...deniedValues(sectors)].filter((one) => !stillDenied.has(one))];
}
