import type { Lang, Said } from '#kit/base/i18n.ts';

/** A territory selects among its own companies; a programme office among those of every territory. */
export interface Owner {
  readonly kind: 'territory' | 'programme';
  readonly id: string;
  readonly slug: string;
  readonly name: string;
}

/** A published selection. All of it is public. */
export interface Cohort {
  readonly id: string;
  /** Unique in the instance. */
  readonly slug: string;
  readonly title: Said;
  readonly owner: Owner;
  /** The day at which the companies were assessed, YYYY-MM-DD. */
  readonly asOf: string;
  /** The last closed financial year. */
  readonly year: number;
  readonly publishedAt: Date;
  readonly ruleSetId: string;
  readonly ruleVersion: number;
  /** The three counts are those of the day of publication. Those of a call's winners are today's. */
  readonly selected: number;
  readonly undecided: number;
  readonly examined: number;
  /** Of those examined, how many the owner picked, and set aside, by hand. */
  readonly handPicked: number;
  readonly setAside: number;
  /** Salted SHA-256 of the rules, the facts and the members. */
  readonly hash: string;
  /** The count of champions, as a figure of `evidence`. */
  readonly figureId: string;
  /** The reason, once it is withdrawn. */
  readonly withdrawn: string | null;
  /** The page of the call whose winners it is made of. Such a cohort has the call's title, and its members can change. */
  readonly callPath?: string | null;
}

/**
 * `archived`: it left the directory and has no profile to link to. `unnamed`: it also asked to leave, or its legal unit objects to being
 * published. It still counts, under a placeholder name and slug.
 */
export const memberStatuses = ['listed', 'archived', 'unnamed'] as const;

export interface CohortMember {
  readonly actorId: string;
  readonly slug: string;
  readonly name: string;
  readonly status: (typeof memberStatuses)[number];
  /** Its team hid it since the publication. It is then not `listed`. */
  readonly isTeamOnly?: boolean;
  /** Set when another site of the network lists it: it has no profile here. */
  readonly elsewhere?: { readonly url: string; readonly siren: string | null };
  /** Set when a listed member has a closing date. */
  readonly activeUntil?: string;
  /** The track that admitted it, or `handTrack`. */
  readonly track: { readonly id: string; readonly title: Said };
  /** Set when the owner picked it by hand. An unnamed member has no reason, which could name it. */
  readonly handPick?: { readonly reason: string | null };
  /** Set when it joined after the publication: with which change of the members, and when. */
  readonly joined?: { readonly number: number; readonly at: Date };
}

export function winnerOf(call: Said): Said {
  return { fr: `Lauréat de l’appel « ${call.fr} »`, en: `Winner of the call “${call.en}”` };
}

/** Stands for a track where a company was picked by hand. */
export const handTrack = {
  id: 'hand-picked',
  title: { fr: 'Choix de l’équipe', en: 'Picked by the team' },
} as const;

/** Stored for a pick that the team gave no reason for, since a reason cannot be blank. Pages do not repeat it. */
export const unstatedReason = 'Choix de l’équipe';

/** No rule admitted any of its members, so pages must not present rules as its method. */
export function isTeamChoice({
  callPath,
  selected,
  handPicked,
}: Pick<Cohort, 'callPath' | 'selected' | 'handPicked'>): boolean {
  return !callPath && selected > 0 && handPicked === selected;
}

export interface CohortWithMembers extends Cohort {
  /** By name, never by rank. Merged profiles appear once. */
  readonly members: readonly CohortMember[];
}

export const unnamedCompany: Said = { fr: 'Entreprise non nommée', en: 'Unnamed company' };

export function memberName({ name, status }: Pick<CohortMember, 'name' | 'status'>, lang: Lang): string {
  return status === 'unnamed' ? unnamedCompany[lang] : name;
}

/** Who entered and who left since the same owner's previous cohort. */
export interface CohortChanges {
  readonly previous: Cohort;
  readonly entered: readonly CohortMember[];
  readonly left: readonly CohortMember[];
}

/** The public page with a cohort's rules, members and hash. */
export function cohortPath({ slug }: Pick<Cohort, 'slug'>): string {
  return `/champions/cohortes/${slug}`;
}

/** For its owner: the members' pictures, and the mail that carries their badges. */
export function announcementPath(cohort: Pick<Cohort, 'slug'>): string {
  return `${cohortPath(cohort)}/annonce`;
}

/** The parameter of a cohort's page that names the news item just published about it. */
export const newsParameter = 'actualite';

/** The picture that a member shares. */
export function picturePath(cohort: Pick<Cohort, 'slug'>, company: string): string {
  return `${cohortPath(cohort)}/entreprises/${company}/champion.png`;
}
