import type { Said } from '#kit/base/i18n.ts';
import { isSameOrganisation, placeOf } from '#register/public.ts';

/** What else ties an expert to somebody. */
export interface ExpertTie {
  readonly kind: 'past_mandate' | 'funder' | 'other';
  readonly name: string;
  readonly siren: string | null;
  /** The last year or day of it, as precisely as it is known; null for one that lasts, or is not known to have ended. */
  readonly until: string | null;
}

/** Who an expert is, as far as it is known: the last version of their profile, and the organisations they ever served here. */
export interface ExpertIdentity {
  readonly name: string | null;
  readonly organisation: string;
  readonly siren: string | null;
  readonly territories: readonly string[];
  readonly ties: readonly ExpertTie[];
  readonly served: readonly { readonly id: string; readonly name: string }[];
}

/** Who a candidature is: its carriers by name and SIREN, where it lies, who signed a letter for it. */
export interface CandidatureIdentity {
  readonly organisationId: string;
  readonly names: readonly string[];
  readonly sirens: readonly string[];
  readonly territories: readonly string[];
  /** Signed letters, those set aside too: what was signed was meant. */
  readonly letters: readonly {
    readonly structure: string;
    readonly siren: string | null;
    /** It promises money, staff, a place… */
    readonly promises: boolean;
  }[];
}

export type Ground = 'organisation' | 'territory' | 'past_mandate' | 'letter' | 'funder' | 'other';

/** A conflict, with its proof: the name, number or place on which both sides meet, the same in every language. */
export interface FoundConflict {
  readonly ground: Ground;
  readonly reason: string;
}

export type NameTest = (name: string, other: string) => boolean;

interface Named {
  readonly name: string;
  readonly siren: string | null;
}

/**
 * What keeps an expert from a candidature by their identities alone (J5.2, JRY-07): one organisation, one place, a mandate held
 * there now or before, a letter that their organisation signed, a funder who is the candidate or promised to support it.
 */
export function findConflicts(
  expert: ExpertIdentity,
  candidature: CandidatureIdentity,
  agree: NameTest = isSameOrganisation,
): FoundConflict[] {
  const own = (one: Named) => isAmong(one, candidature.names, candidature.sirens, agree);
  const isSame = (one: Named, other: Named): boolean => isAmong(one, [other.name], [other.siren], agree);
  const employer = { name: expert.organisation, siren: expert.siren };
  const found: FoundConflict[] = [];
  const add = (ground: Ground, reason: string) => found.push({ ground, reason });
  if (own(employer)) add('organisation', said(employer));
  for (const place of sharedPlaces(expert.territories, candidature.territories)) add('territory', place);
  for (const { id, name } of expert.served)
    if (id === candidature.organisationId || own({ name, siren: null })) add('past_mandate', name);
  for (const tie of expert.ties) if (own(tie)) add(tie.kind, said(tie));
  for (const letter of candidature.letters) {
    const signatory = { name: letter.structure, siren: letter.siren };
    if (isSame(signatory, employer)) add('letter', said(signatory));
    if (letter.promises)
      for (const tie of expert.ties)
        if (tie.kind === 'funder' && isSame(signatory, tie)) add('funder', said(signatory));
  }
  return [...new Map(found.map((one) => [`${one.ground} ${one.reason}`, one])).values()];
}

/** A declaration speaks of a candidature when it names who carries it, its SIREN, or its title. */
export function speaksOfCandidature(declared: Named, candidature: CandidatureIdentity): boolean {
  return isAmong(declared, candidature.names, candidature.sirens);
}

/** A declaration speaks of an expert when it names them, or their organisation. */
export function speaksOfExpert(declared: Named, expert: ExpertIdentity): boolean {
  const names = [expert.organisation, ...(expert.name === null ? [] : [expert.name])];
  return isAmong(declared, names, expert.siren === null ? [] : [expert.siren]);
}

function isAmong(
  one: Named,
  names: readonly string[],
  sirens: readonly (string | null)[],
  agree: NameTest = isSameOrganisation,
): boolean {
  return (one.siren !== null && sirens.includes(one.siren)) || names.some((name) => agree(name, one.name));
}

function said({ name, siren }: Named): string {
  return siren === null ? name : `${name} (${siren})`;
}

/** The smaller of each two places that share a commune: « Grenoble (38185) » for an expert of Grenoble and a métropole around it. */
function sharedPlaces(one: readonly string[], other: readonly string[]): string[] {
  return one.flatMap((code) =>
    other.flatMap((against) => {
      const [a, b] = [placeOf(code), placeOf(against)];
      if (a === null || b === null || ![...a.communes].some((one) => b.communes.has(one))) return [];
      const smaller = a.communes.size <= b.communes.size ? a : b;
      return [`${smaller.name} (${smaller.code})`];
    }),
  );
}

/** What a conflict rests on, as a sentence that its proof follows. */
export const groundNames: Readonly<Record<Ground, Said>> = {
  organisation: { fr: 'Même organisation', en: 'Same organisation' },
  territory: { fr: 'Même territoire', en: 'Same territory' },
  past_mandate: { fr: 'Ancien mandat chez le candidat', en: 'Former position with the applicant' },
  letter: { fr: 'Lettre de soutien signée', en: 'Letter of support signed' },
  funder: { fr: 'Financeur commun', en: 'Shared funder' },
  other: { fr: 'Lien déclaré', en: 'Declared interest' },
};

/** Where a conflict comes from (J5.1). */
export const originNames = {
  declared_by_expert: { fr: 'Déclaré par l’expert', en: 'Declared by the expert' },
  declared_by_candidate: { fr: 'Déclaré par le candidat', en: 'Declared by the applicant' },
  computed: { fr: 'Détecté automatiquement', en: 'Detected automatically' },
  imposed: { fr: 'Ajouté par la direction du programme', en: 'Added by the programme office' },
} as const satisfies Readonly<Record<string, Said>>;
