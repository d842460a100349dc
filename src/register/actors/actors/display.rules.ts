import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Actor, ActorRelation, OwnField } from '../core/actor.rules.ts';
import { isSizeUnknown } from '../core/unknown-size.rules.ts';
import { domains, kinds } from '../core/vocabulary.rules.ts';
import { reconciliationTypes } from '../model/entity-types.rules.ts';
import type { FacetNames } from '../model/facet-label.rules.ts';
import { domainOfOwn, isParentless } from '../model/subdomain.rules.ts';

/**
 * Is this a research unit, which has supervisors (« tutelles ») and no legal person of its own? Whoever is merely carried by
 * another actor, as an incubator by its park, may well have one.
 */
export function isSupervised(
  actor: Pick<Actor, 'slug' | 'kind'>,
  relations: readonly ActorRelation[],
): boolean {
  return (
    actor.kind === 'academic' &&
    relations.some((one) => one.type === 'supervised_by' && one.from.slug === actor.slug)
  );
}

const notKnown: Said = { fr: 'forme juridique non connue', en: 'legal form not known' };

/** What a legal form is called, by the first digit of its code (INSEE, catégories juridiques, level I). */
export function legalFormName(code: string | null): Said {
  const types: Readonly<Record<string, Said>> = reconciliationTypes.siren;
  return types[`legal_form_${code?.[0] ?? ''}`] ?? notKnown;
}

export interface SummaryIn {
  readonly text: string;
  /** The language it is in, to be said on the page when it is not the reader's. */
  readonly lang: Lang;
}

/** What is said of an actor, in the reader's language, else in the other one; null when no source says it. */
export function summaryIn({ summary }: Pick<Actor, 'summary'>, lang: Lang): SummaryIn | null {
  const other: Lang = lang === 'fr' ? 'en' : 'fr';
  for (const one of [lang, other]) {
    const text = summary[one];
    if (text !== null) return { text, lang: one };
  }
  return null;
}

/** Of the fields that an actor was filed under, those that stand, by name: one that was withdrawn is neither shown nor offered. */
export function standingFields(codes: readonly string[], nameOf: FacetNames): OwnField[] {
  return codes.flatMap((code) => {
    const name = nameOf('domain', code);
    return name === null ? [] : [{ code, name }];
  });
}

/** The fields of an actor as they are read: each of the vocabulary, then the territory’s own under it. */
export function fieldsInOrder(actor: Pick<Actor, 'domains' | 'subdomains'>): OwnField[] {
  const filed = actor.domains.flatMap((domain) => [
    { code: domain, name: domains[domain] },
    ...actor.subdomains.filter((own) => domainOfOwn(own.code) === domain),
  ]);
  return [...filed, ...actor.subdomains.filter((own) => isParentless(own.code))];
}

/** The shipped kind, then the territory's own if the actor has one. */
export function kindText({ kind, ownKind }: Pick<Actor, 'kind' | 'ownKind'>, lang: Lang): string {
  if (ownKind && isSizeUnknown({ ownKind })) return ownKind.name[lang];
  return ownKind ? `${kinds[kind][lang]} · ${ownKind.name[lang]}` : kinds[kind][lang];
}

/** The sectors as the territory names them: its own where the actor has some, in place of the shipped one above them. */
export function sectorsOf(actor: Pick<Actor, 'domains' | 'subdomains'>): OwnField[] {
  const filed = actor.domains.flatMap((domain) => {
    const own = actor.subdomains.filter((one) => domainOfOwn(one.code) === domain);
    return own.length > 0 ? own : [{ code: domain, name: domains[domain] }];
  });
  return [...filed, ...actor.subdomains.filter((own) => isParentless(own.code))];
}

/** For a card that names one: that of a kept finding, if the actor has it. `kept` are codes. */
export function mainSector(
  actor: Pick<Actor, 'domains' | 'subdomains'>,
  kept: readonly string[],
): OwnField | undefined {
  const own = sectorsOf(actor);
  return (
    kept.flatMap((code) => own.filter((one) => one.code === code || domainOfOwn(one.code) === code))[0] ??
    own[0]
  );
}

/** The kind as the territory names it: its own if the actor has one. */
export function kindOf({ kind, ownKind }: Pick<Actor, 'kind' | 'ownKind'>): OwnField {
  return ownKind ?? { code: kind, name: kinds[kind] };
}
