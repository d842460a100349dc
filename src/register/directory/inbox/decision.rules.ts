import type { Said } from '#kit/base/i18n.ts';

export const inboxPath = '/territoire/a-traiter';

/** In the inbox's order: people who wait for an answer come before what a program found. */
export const originIds = [
  'corrections',
  'chiffres',
  'personnes',
  'acces',
  'ajouts',
  'mises-en-relation',
  'enquetes',
  'logos',
  'liens',
  'doublons',
  'sirene',
  'donnees-ouvertes',
] as const;

export type OriginId = (typeof originIds)[number];
export type Verdict = 'accepted' | 'amended' | 'refused';

export function itemKey(origin: OriginId, id: string): string {
  return `${origin}.${id}`;
}

/** The inbox filtered on an origin, with one of its items open. */
export function originPath(origin: OriginId, id?: string): string {
  return `${inboxPath}?origine=${origin}${id ? `&fiche=${encodeURIComponent(itemKey(origin, id))}` : ''}`;
}

export interface Decision {
  readonly id: string;
  readonly rank: number;
  readonly batch: string;
  readonly origin: OriginId;
  readonly verdict: Verdict;
  readonly reason: string;
  readonly count: number;
  readonly firstKey: string;
  /** The first few. */
  readonly names: readonly string[];
  readonly subject: Said;
  readonly at: Date;
  readonly mandateId: string;
  readonly undoneAt: Date | null;
  readonly kept: readonly Said[];
}

/** Up to this many items of an origin are decided one by one, so that each can be undone alone. */
export const separateMax = 20;

/** The items that each decision covers. `groupOf` gives those that one action can take together. */
export function splitSelection<Row>(rows: readonly Row[], groupOf?: (row: Row) => string): Row[][] {
  if (!groupOf || rows.length <= separateMax) return rows.map((row) => [row]);
  return [...Map.groupBy(rows, groupOf).values()];
}

/** The key to open once this one is decided: the following one, or the previous one at the end of the list. */
export function keyAfter(keys: readonly string[], key: string): string | null {
  const rank = keys.indexOf(key);
  return keys[rank + 1] ?? keys[rank - 1] ?? null;
}
