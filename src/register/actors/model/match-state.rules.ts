import type { Said } from '#kit/base/i18n.ts';
import type { Candidate, MatchReason, TellableUnit } from '#sirene/public.ts';

/** Where an actor stands with its legal unit: what the team has to do comes first. */
export const matchStates = {
  to_review: { fr: 'À examiner', en: 'To review' },
  no_unit: { fr: 'Aucune unité trouvée', en: 'No match found' },
  not_asked: { fr: 'SIREN pas encore recherché', en: 'Not matched yet' },
  linked_by_rule: { fr: 'Lié automatiquement', en: 'Linked automatically' },
  linked_by_team: { fr: 'Lié par l’équipe', en: 'Linked by the team' },
  none_of_these: { fr: 'Candidats refusés', en: 'Suggestions rejected' },
  not_a_unit: { fr: 'N’est pas une unité légale', en: 'Not a legal unit' },
} as const satisfies Record<string, Said>;
export type MatchState = keyof typeof matchStates;

export type Answer = 'linked' | 'none_of_these' | 'not_a_unit';
/** How a link came to be: two by the program, three by a person. `online`: from what the online register answered that day. */
export type LinkMethod = 'identifier' | 'rule' | 'candidate' | 'typed' | 'online';

/** The states in which a question waits for an answer; pages draw their buttons from the same table as acts decide by. */
const open: readonly MatchState[] = ['to_review', 'no_unit'];

export function isOpen(state: MatchState): boolean {
  return open.includes(state);
}

/** The fingerprints of what the matcher is asked and of what it looks through. */
export interface Asking {
  readonly facts: string;
  readonly reference: string;
}

export interface LastAsking extends Asking {
  readonly answer: Answer | null;
  /** The answer was taken back with the import that had brought the actor. */
  readonly reopened: 'by_undone_import' | 'no';
}

/**
 * Is the matcher asked again? A link holds, whatever moves. An open question is asked again when the actor or the reference changed.
 * An answered one only when what changed may bring somebody who was not shown; « not a legal unit » is no matter of editions.
 */
export function askedAgain(
  now: Asking,
  last: LastAsking | null,
  links: number,
): 'yes' | 'no' | 'if_somebody_new' {
  if (links > 0) return 'no';
  if (last === null || last.reopened === 'by_undone_import') return 'yes';
  const factsMoved = last.facts !== now.facts;
  const referenceMoved = last.reference !== now.reference;
  if (last.answer === null) return factsMoved || referenceMoved ? 'yes' : 'no';
  if (last.answer === 'not_a_unit') return factsMoved ? 'if_somebody_new' : 'no';
  return factsMoved || referenceMoved ? 'if_somebody_new' : 'no';
}

/** Why a legal unit was proposed for an actor: what the matcher says, and what the register adds. */
export type LinkReason =
  | MatchReason
  /** The actor carries this SIREN. */
  | { readonly code: 'identifier' }
  /** It carries it, and no name of the actor is like one of the unit. */
  | { readonly code: 'name_unlike' }
  /** By a name of the actor that is not the one shown. */
  | { readonly code: 'other_name'; readonly text: string }
  /** The actor carries another SIREN, which the reference lacks. */
  | { readonly code: 'carries_another'; readonly siren: string }
  /** Somebody took this link back: the rule does not make it again. */
  | { readonly code: 'undone_before' }
  /** Another actor has it, or wants it by its name too. */
  | { readonly code: 'wanted_by_others' }
  /** The online register told of it on that day (YYYY-MM-DD), in that state: the reference here need not have it. */
  | { readonly code: 'heard_online'; readonly on: string; readonly state: TellableUnit['state'] };

/** A legal unit that the matcher saw, as it is kept: with what it was judged on, to be read years later. */
export interface SeenCandidate {
  readonly siren: string;
  /** 0 to 1. */
  readonly score: number;
  readonly features: {
    /** 0 to 1 for what the names alone say; null when no name met. */
    readonly name: number | null;
    readonly place: Candidate['place'];
    readonly website: Candidate['host'];
    readonly identifier: 'carried' | 'not_carried';
  };
  readonly reasons: readonly LinkReason[];
  /** Of the unit, that day; known for the first candidate only. */
  readonly state: TellableUnit['state'];
}

/**
 * The reasons as they may be told of a unit today: a name that it no longer lets be told (partial diffusion, CADA 20232868), and a
 * place that is masked, are left out; so is everything of a unit that may not be told at all.
 */
export function toldReasons(
  reasons: readonly LinkReason[],
  unit: TellableUnit | null,
): readonly LinkReason[] {
  if (unit === null)
    return reasons.filter((one) => !('text' in one && 'kind' in one) && one.code !== 'place');
  const names = [unit.legalName, unit.acronym, ...unit.names].filter((name) => name !== null);
  return reasons.filter((one) => {
    if (one.code === 'place') return unit.commune !== null || unit.communeCode !== null;
    if (!('text' in one) || !('kind' in one)) return true;
    return names.some((name) => (one.kind === 'part' ? name.includes(one.text.trim()) : name === one.text));
  });
}
