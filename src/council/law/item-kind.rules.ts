import type { Said } from '#kit/base/i18n.ts';
import type { ProfileName } from './profile.rules.ts';

/** What an agenda item is, in the order offered. These values are stored and published. */
export const itemKinds = [
  'deliberation',
  'accounts',
  'initial_budget',
  'election_president',
  'election_bureau',
  'election_delegates',
  'designation_L2121_33',
  'nomination',
  'information',
  'other_business',
] as const;
export type ItemKind = (typeof itemKinds)[number];

type ItemCategory = 'deliberation' | 'election' | 'appointment' | 'information' | 'other_business';

const categories: Readonly<Record<ItemKind, ItemCategory>> = {
  deliberation: 'deliberation',
  accounts: 'deliberation',
  initial_budget: 'deliberation',
  election_president: 'election',
  election_bureau: 'election',
  election_delegates: 'election',
  designation_L2121_33: 'appointment',
  nomination: 'appointment',
  information: 'information',
  other_business: 'other_business',
};

export const postsMax = 99;
export const postLengthMax = 200;

export function categoryOf(kind: ItemKind): ItemCategory {
  return categories[kind];
}

/** The kind that a form names, or null. */
export function kindIn(text: string): ItemKind | null {
  return itemKinds.find((kind) => kind === text) ?? null;
}

/** Elections and appointments are voted by candidate, never for or against. */
export function fillsPosts(kind: ItemKind): boolean {
  return categories[kind] === 'election' || categories[kind] === 'appointment';
}

/** Information and other business take no vote, deliberation, number or explanatory note. */
export function decidesNothing(kind: ItemKind): boolean {
  return kind === 'information' || kind === 'other_business';
}

/**
 * The president and the executive committee are elected by secret ballot (L2122-7, L5211-2 CGCT). The council cannot
 * waive it, and a sole candidate is voted on too.
 */
export function requiresBallot(kind: ItemKind): boolean {
  return kind === 'election_president' || kind === 'election_bureau';
}

/** The council cannot merely take note of the accounts or the budget (L1612-12, L2312-2 CGCT), nor of an election. */
export function needsVote(kind: ItemKind): boolean {
  return kind !== 'deliberation' && kind !== 'nomination' && !decidesNothing(kind);
}

export function isCommune(profile: ProfileName): boolean {
  return profile === 'commune' || profile === 'commune_under_3500';
}

/** Why this item cannot fill that many posts one after the other; null when it can. */
export function postsFault(
  kind: ItemKind,
  posts: number | null,
  profile: ProfileName,
): 'POSTS_INVALID' | 'ONE_PRESIDENT' | 'DEPUTIES_BY_LIST' | null {
  if (posts === null || posts < 1 || posts > postsMax) return 'POSTS_INVALID';
  if (posts > 1 && kind === 'election_president') return 'ONE_PRESIDENT';
  return posts > 1 && kind === 'election_bureau' && isCommune(profile) ? 'DEPUTIES_BY_LIST' : null;
}

export interface BallotLaw extends Said {
  readonly article: string;
}

const alwaysSecret: Said = {
  fr: 'scrutin secret obligatoire, même avec un seul candidat, parmi les membres du conseil',
  en: 'a secret ballot is required, even with a sole candidate; only council members can be elected',
};
const waivable: Said = {
  fr: 'scrutin secret, sauf si le conseil y renonce à l’unanimité ; pas de scrutin s’il n’y a qu’un candidat par poste',
  en: 'secret ballot, unless the council unanimously waives it; no ballot if there is only one candidate for each post',
};

/** The lawful ballot of an election or an appointment, with its articles; null for any other item. */
export function ballotLawOf(kind: ItemKind, profile: ProfileName): BallotLaw | null {
  if (!fillsPosts(kind)) return null;
  if (profile === 'association')
    return {
      article: 'loi du 1er juillet 1901 ; statuts [I]',
      fr: 'vote par candidat, secret ou public selon les statuts',
      en: 'a vote by candidate, secret or by roll call as the articles of association provide',
    };
  const commune = isCommune(profile);
  switch (kind) {
    case 'election_president':
      return { article: commune ? 'L2122-4, L2122-7 CGCT' : 'L2122-7, L5211-2 CGCT', ...alwaysSecret };
    case 'election_bureau':
      return commune
        ? {
            article: 'L2122-4, L2122-7-2 CGCT',
            fr: `${alwaysSecret.fr} ; plusieurs adjoints sont élus au scrutin de liste`,
            en: `${alwaysSecret.en}; several deputy mayors are elected as a list`,
          }
        : {
            // CE, 3 June 2009, n° 319101: no list ballot.
            article: 'L2122-7, L5211-2, L5211-10 CGCT',
            fr: `${alwaysSecret.fr} ; les postes sont pourvus un par un`,
            en: `${alwaysSecret.en}; posts are filled one at a time`,
          };
    case 'election_delegates':
      return { article: commune ? 'L2121-21, L5211-7, L5711-1 CGCT' : 'L2121-21, L5711-1 CGCT', ...waivable };
    case 'designation_L2121_33':
      return { article: 'L2121-21, L2121-33 CGCT', ...waivable };
    default:
      return { article: 'L2121-21 CGCT', ...waivable };
  }
}
