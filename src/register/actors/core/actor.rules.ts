import type { Said } from '#kit/base/i18n.ts';
import { slugWords } from '#kit/base/slug-of.ts';
import { plainText } from '#kit/base/text.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { PlainProperty } from './plain-fields.rules.ts';
import type { Domain, Kind, Layer, RelationType } from './vocabulary.rules.ts';

/** How well a fact is known: read in the source, read in the press or a third party, inferred, not established. */
export type Mark = 'S' | 'P' | 'I' | '?';

/** An organisation's own statement, a visitor's request to add a profile, or a layer drawn from tags. */
export type SourceOrigin = 'declaration' | 'request' | 'inference';

/** A symbol, so that the exports that print a whole source leave it out. */
export const isDeclaration = Symbol('is a declaration');

/** Where a fact was read. `consulted` is the day somebody read it; `licence` carries the attribution it asks for. */
export interface FactSource {
  readonly slug: string;
  readonly title: string;
  readonly publisher: string;
  readonly url: string | null;
  readonly published: PartialDate | null;
  readonly consulted: string;
  readonly licence: string | null;
  readonly [isDeclaration]?: true;
}

/** A field of the territory’s own, as filters name it and as it is called. */
export interface OwnField {
  readonly code: string;
  readonly name: Said;
}

/** An actor's value in one of the territory's public columns. Choices are given by name. */
export interface ColumnValue {
  readonly key: string;
  readonly name: Said;
  readonly type: string;
  readonly value: string | readonly string[];
}

/** An actor as listed. Null is « non connu »; `domains` empty too. */
export interface Actor extends Readonly<Record<PlainProperty, string | null>> {
  readonly slug: string;
  readonly name: string;
  readonly otherNames: readonly string[];
  readonly kind: Kind;
  /** Absent unless it has one of the territory's own kinds. */
  readonly ownKind?: OwnField;
  /** Absent unless it has a value in a public column. */
  readonly columns?: readonly ColumnValue[];
  /** Absent unless its page shows links besides its website. */
  readonly otherLinks?: readonly string[];
  readonly siren: string | null;
  readonly sirenSource: FactSource | null;
  readonly commune: string | null;
  readonly communeCode: string | null;
  /** Absent unless it is abroad. The country is an ISO 3166 code. */
  readonly city?: string;
  readonly country?: string;
  readonly layer: Layer | null;
  readonly domains: readonly Domain[];
  /** Under these, those of the territory’s own that stand. */
  readonly subdomains: readonly OwnField[];
  /** In each language that a source gives it in. */
  readonly summary: Said<string | null>;
  readonly source: FactSource;
  readonly mark: Mark;
  /** Why it is listed, « member_of: Minalogic »: stated, or said by its links. Empty where nobody says. */
  readonly inclusion: readonly string[];
  /** How many dated links this actor has with others, in both directions. */
  readonly relationCount: number;
}

/** One end of a relation: enough to name it and to go there. */
export interface ActorName {
  readonly slug: string;
  readonly name: string;
  /** Its closing date, where it was read. */
  readonly activeUntil?: PartialDate | null;
}

/** A typed, dated link that goes from one actor to another, with its own source. */
export interface ActorRelation {
  readonly type: RelationType;
  readonly from: ActorName;
  readonly to: ActorName;
  readonly fromDate: PartialDate | null;
  readonly untilDate: PartialDate | null;
  readonly source: FactSource;
  /** Those that say the same link of a profile merged since; empty for nearly all. */
  readonly otherSources: readonly FactSource[];
  readonly mark: Mark;
}

/** An end of a link on a graph: `asked` when the filters ask for it, not when a link alone leads to it. */
export interface LinkEnd extends ActorName {
  readonly kind: Kind;
  readonly asked: boolean;
}

export type ActorLink = Omit<ActorRelation, 'from' | 'to'> & { readonly from: LinkEnd; readonly to: LinkEnd };

/** Words that are addresses of their own below /acteurs. */
const reserved = new Set([
  'imports',
  'nouveau',
  'doublons',
  'carte',
  'paysage',
  'graphe',
  'chronologie',
  'propositions',
  'a-revoir',
  'corrections',
  'activites',
  'tableau',
  'comparaison',
  'constats',
  'chiffres',
  'faits-entreprises',
  'indicateurs',
  'rapprochements',
  'decisions',
  'suivante',
  'suggestions',
]);
const lengthMax = 80;

/** Whether a path is that of an actor's page. */
export function isActorPath(path: string): boolean {
  const slug = /^\/acteurs\/([a-z0-9-]+)$/.exec(path)?.[1];
  return slug !== undefined && !reserved.has(slug);
}

/** The word of an actor's address, from its name, that nobody bears yet; it is added to those taken. */
export function newSlug(name: string, taken: Set<string>): string {
  const bare = slugWords(plainText(name))
    .slice(0, lengthMax)
    .replace(/^-+|-+$/g, '');
  const stem = bare === '' ? 'acteur' : bare;
  let slug = stem;
  for (let rank = 2; taken.has(slug) || reserved.has(slug); rank += 1) slug = `${stem}-${rank}`;
  taken.add(slug);
  return slug;
}
