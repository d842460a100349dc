import {
  assignCovering,
  type Coverage,
  explainer,
  type Instance,
  matrixOf,
  type Pair,
  pairKey,
  type ReviewGroup,
  reviewGroups,
} from '#jury/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { canonicalJson } from '#kit/formats/canonical-json.ts';
import { placeOf } from '#register/public.ts';
import { expertiseNames } from '../../model/expertises.rules.ts';

/** What a pair costs, the lower the better, and the sentence that says why. */
export interface Affinity {
  readonly cost: number;
  readonly why: Said;
}

/** Each expertise asked for and not known to the expert; then working in the candidature's region (J6.8). */
export const affinityCosts = { missing: 4, sameRegion: 3 } as const;

/**
 * How well an expert suits a dossier: what they know of what it asks for, and how far they are from it. A distance that is not known
 * costs as much as the same region: independence is shown, not supposed.
 */
export function affinityOf(
  expert: { readonly expertises: readonly string[]; readonly territories: readonly string[] },
  dossier: { readonly needs: readonly string[]; readonly territories: readonly string[] },
): Affinity {
  const known = dossier.needs.filter((need) => expert.expertises.includes(need));
  const place = distance(expert.territories, dossier.territories);
  const missing = dossier.needs.length - known.length;
  const cost = affinityCosts.missing * missing + (place === 'elsewhere' ? 0 : affinityCosts.sameRegion);
  if (dossier.needs.length === 0) return { cost, why: places[place] };
  const [fr, en] = [expertiseNames(known, 'fr'), expertiseNames(known, 'en')];
  return {
    cost,
    why: {
      fr: `${known.length === 0 ? 'Aucune des compétences demandées.' : `Compétences : ${fr}.`} ${places[place].fr}`,
      en: `${known.length === 0 ? 'None of the required skills.' : `Skills: ${en}.`} ${places[place].en}`,
    },
  };
}

const places = {
  elsewhere: { fr: 'Autre région.', en: 'Another region.' },
  same: { fr: 'Même région.', en: 'Same region.' },
  dossierUnknown: { fr: 'Territoire du dossier non connu.', en: 'The application’s territory is not known.' },
  expertUnknown: {
    fr: 'Le profil de l’expert n’indique pas de territoire.',
    en: 'The expert’s profile gives no territory.',
  },
} as const;

function distance(expert: readonly string[], dossier: readonly string[]): keyof typeof places {
  const regions = (codes: readonly string[]) => codes.flatMap((code) => [...(placeOf(code)?.regions ?? [])]);
  const [here, there] = [regions(expert), regions(dossier)];
  if (there.length === 0) return 'dossierUnknown';
  if (here.length === 0) return 'expertUnknown';
  return here.some((region) => there.includes(region)) ? 'same' : 'elsewhere';
}

/** What the office chooses before the solver works. `max`: dossiers an expert examines at most. */
export interface Terms {
  readonly objective: Instance['objective'];
  readonly reviews: number;
  readonly min: number;
  readonly max: number;
  readonly seed: number;
  /** Every expert examines every dossier that no conflict keeps from them. The counts are then ignored. */
  readonly everybody?: true;
  /** A dossier gets fewer reviews, or goes without a skill, where no expert who may read it can supply them. */
  readonly partial?: true;
}

export interface JuryToAssign {
  readonly dossiers: readonly {
    readonly id: string;
    readonly title: Said;
    readonly needs: readonly string[];
    readonly territories: readonly string[];
  }[];
  readonly experts: readonly {
    readonly id: string;
    readonly name: string;
    readonly expertises: readonly string[];
    readonly territories: readonly string[];
  }[];
  /** Keys of the pairs that a conflict keeps apart, and of those that the office bars. */
  readonly conflicts: ReadonlySet<string>;
  readonly barred: ReadonlySet<string>;
  /** Entrusted already, or taken by hand: they stay, and the rest is chosen around them. */
  readonly kept: readonly Pair[];
  readonly byHand: readonly Pair[];
}

export interface ProposedPair extends Pair {
  readonly standing: 'kept' | 'by_hand' | 'chosen';
  readonly why: Said;
}

export type Proposal =
  | {
      readonly feasible: true;
      readonly pairs: readonly ProposedPair[];
      readonly cost: number;
      readonly worst: number;
      readonly proven: boolean;
      /** More than one: no expert links them, so their scores cannot be calibrated together (JRY-12). */
      readonly groups: readonly ReviewGroup[];
    }
  | { readonly feasible: false; readonly why: Said };

/** Who would examine what, and why each; or what makes it impossible, with the names (JRY-09 to 12). */
export function propose(jury: JuryToAssign, terms: Terms): Proposal {
  const affinities = new Map(
    jury.dossiers.flatMap((dossier) =>
      jury.experts.map((expert) => [
        pairKey({ dossier: dossier.id, expert: expert.id }),
        affinityOf(expert, dossier),
      ]),
    ),
  );
  const isOpen = (key: string) => !jury.conflicts.has(key) && !jury.barred.has(key);
  const instance: Instance = {
    objective: terms.objective,
    seed: terms.seed,
    dossiers: jury.dossiers.map(({ id }) => ({ id, reviews: reviewsOf(jury, terms, id) })),
    experts: jury.experts.map(({ id }) => ({ id, min: terms.everybody ? 0 : terms.min, max: terms.max })),
    pairs: jury.dossiers.flatMap(({ id: dossier }) =>
      jury.experts.flatMap(({ id: expert }) => {
        const key = pairKey({ dossier, expert });
        return isOpen(key) ? [{ dossier, expert, cost: affinities.get(key)?.cost ?? 0 }] : [];
      }),
    ),
  };
  const kept = jury.kept.filter((pair) => !jury.conflicts.has(pairKey(pair)));
  const known = new Set(kept.map(pairKey));
  const taken = terms.everybody
    ? instance.pairs.map(({ dossier, expert }) => ({ dossier, expert }))
    : jury.byHand;
  const byHand = taken.filter((pair) => isOpen(pairKey(pair)) && !known.has(pairKey(pair)));
  const hands = new Set(byHand.map(pairKey));
  const found = assignCovering(instance, [...kept, ...byHand], requiredCoverages(jury, terms));
  if (!found.feasible)
    return {
      feasible: false,
      why: named(found.kind === 'bounds' ? found.why : saidMissing(found.missing, found.certain), jury),
    };
  const why = whyOf(instance, found.pairs);
  const pairs = found.pairs.map((pair): ProposedPair => {
    const key = pairKey(pair);
    const [affinity, place] = [affinities.get(key)?.why, why(pair)];
    const standing = known.has(key) ? 'kept' : hands.has(key) ? 'by_hand' : 'chosen';
    return {
      ...pair,
      standing,
      why: {
        fr: [affinity?.fr, standing === 'by_hand' ? 'Choisi par la direction du programme.' : place.fr].join(
          ' ',
        ),
        en: [affinity?.en, standing === 'by_hand' ? 'Chosen by the programme office.' : place.en].join(' '),
      },
    };
  });
  const { cost, worst, proven } = found;
  const groups = reviewGroups({ reviews: pairs.map((pair) => ({ ...pair, score: 0 })) });
  return { feasible: true, pairs, cost, worst, proven, groups };
}

function readersOf({ experts, conflicts, barred }: JuryToAssign, dossier: string): string[] {
  return experts.flatMap(({ id: expert }) => {
    const key = pairKey({ dossier, expert });
    return conflicts.has(key) || barred.has(key) ? [] : [expert];
  });
}

function reviewsOf(jury: JuryToAssign, terms: Terms, dossier: string): number {
  if (terms.everybody) return 0;
  return terms.partial ? Math.min(terms.reviews, readersOf(jury, dossier).length) : terms.reviews;
}

function canCover(jury: JuryToAssign, { dossier, experts }: Coverage): boolean {
  return readersOf(jury, dossier).some((id) => experts.has(id));
}

function requiredCoverages(jury: JuryToAssign, terms: Terms): Coverage[] {
  return terms.everybody ? [] : coveragesOf(jury).filter((one) => !terms.partial || canCover(jury, one));
}

export interface Shortfall {
  readonly title: Said;
  readonly reviews: number;
  readonly skills: readonly string[];
}

/** The dossiers that a partial assignment leaves short of reviews or skills. */
export function shortfallsOf(jury: JuryToAssign, terms: Terms): Shortfall[] {
  if (!terms.partial || terms.everybody) return [];
  const lacking = Map.groupBy(
    coveragesOf(jury).filter((one) => !canCover(jury, one)),
    (one) => one.dossier,
  );
  return jury.dossiers
    .map(({ id, title }) => ({
      title,
      reviews: reviewsOf(jury, terms, id),
      skills: (lacking.get(id) ?? []).map((one) => one.need),
    }))
    .filter((one) => one.reviews < terms.reviews || one.skills.length > 0);
}

function coveragesOf({ dossiers, experts }: JuryToAssign): Coverage[] {
  // Experts invited by address have no profile yet: their skills are unknown, not missing.
  if (experts.every((one) => one.expertises.length === 0)) return [];
  return dossiers.flatMap((dossier) =>
    dossier.needs.map((need) => ({
      dossier: dossier.id,
      need,
      experts: new Set(experts.filter((one) => one.expertises.includes(need)).map((one) => one.id)),
    })),
  );
}

/** The place of a pair among those possible, as the solver says it. */
function whyOf(instance: Instance, pairs: readonly Pair[]): (pair: Pair) => Said {
  const matrix = matrixOf(instance);
  const place = ({ dossier, expert }: Pair) =>
    [matrix.dossiers.indexOf(dossier), matrix.experts.indexOf(expert)] as const;
  const chosen = new Uint8Array(matrix.costs.length);
  for (const pair of pairs) {
    const [row, column] = place(pair);
    chosen[row * matrix.experts.length + column] = 1;
  }
  const explain = explainer(matrix, chosen);
  return (pair) => explain(...place(pair));
}

function saidMissing(missing: readonly Coverage[], isCertain: boolean): Said {
  const list = (lang: 'fr' | 'en') =>
    missing.map((one) => `${one.dossier} (${expertiseNames([one.need], lang)})`).join(', ');
  return {
    fr: `${isCertain ? 'Aucune répartition ne donne' : 'Aucune répartition trouvée ne donne'} à chaque dossier les compétences qu’il demande. Il manque : ${list('fr')}. Invitez un expert qui les apporte, relevez le maximum par expert ou demandez moins.`,
    en: `${isCertain ? 'No assignment gives' : 'No assignment was found that gives'} every application the skills it requires. Missing: ${list('en')}. Invite an expert with these skills, raise the maximum per expert or require fewer skills.`,
  };
}

/** The solver knows ids: people read names. */
function named(why: Said, { dossiers, experts }: JuryToAssign): Said {
  const inWords = (lang: 'fr' | 'en') =>
    [
      ...dossiers.map((one) => [one.id, one.title[lang]] as const),
      ...experts.map((one) => [one.id, one.name] as const),
    ].reduce((text, [id, name]) => text.replaceAll(id, name), why[lang]);
  return { fr: inWords('fr'), en: inWords('en') };
}

/** The terms as an address carries them; what is missing or misshapen takes what fits this jury: two opinions, a load shared evenly. */
export function readTerms(text: (name: string) => string, jury: JuryToAssign): Terms {
  const count = <Usual>(name: string, usual: Usual, most: number): number | Usual => {
    const typed = text(name);
    return /^\d{1,9}$/.test(typed) ? Math.min(most, Number(typed)) : usual;
  };
  // More where the session entrusted more: a late dossier, or one that lost an expert, is examined like the others.
  const given = [...Map.groupBy(jury.kept, (one) => one.dossier).values()].map((pairs) => pairs.length);
  const reviews = count('avis', Math.max(1, Math.min(2, jury.experts.length), ...given), 20);
  const [min, max] = [count('min', null, 200), count('max', null, 200)];
  const rest: Omit<Terms, 'min' | 'max'> = {
    objective: text('objectif') === 'cout' ? 'cost' : 'fair',
    reviews,
    seed: count('graine', 1, 999_999_999),
    ...(text('lecture') === 'tous' && { everybody: true }),
    ...(text('partiel') === 'oui' && { partial: true }),
  };
  const within = (least: number, most: number): Terms => {
    const lowest = min ?? Math.max(0, Math.min(least, max ?? least));
    return { ...rest, min: lowest, max: Math.max(lowest, max ?? most) };
  };
  const share = (reviews * jury.dossiers.length) / Math.max(1, jury.experts.length);
  const [low, high] = [Math.floor(share), Math.ceil(share)];
  const widest = within(0, rest.partial ? jury.dossiers.length : high + 1);
  if (rest.everybody) return widest;
  // The most even bounds that conflicts, required skills and earlier assignments allow.
  const narrower = [
    within(low, high),
    within(low, high + 1),
    within(low - 1, high),
    within(low - 1, high + 1),
    within(0, high),
    within(0, high + 1),
  ];
  const bounds = (terms: Terms): string => `${terms.min} ${terms.max}`;
  const toTry = new Map(narrower.map((terms) => [bounds(terms), terms]));
  toTry.delete(bounds(widest));
  return [...toTry.values()].find((terms) => propose(jury, terms).feasible) ?? widest;
}

/** The page's terms. Until the office asks for a number of reviews, too few experts give a partial assignment rather than none. */
export function suggestedTerms(text: (name: string) => string, jury: JuryToAssign): Terms {
  const terms = readTerms(text, jury);
  if (text('avis') !== '' || shortfallsOf(jury, { ...terms, partial: true }).length === 0) return terms;
  return readTerms((name) => (name === 'partiel' ? 'oui' : text(name)), jury);
}

/** What says that a proposal is the one that somebody read: its terms and its pairs, in no other order than their own. */
export function proposalPrint(terms: Terms, proposal: Proposal): string {
  const pairs = proposal.feasible ? proposal.pairs.map((one) => `${one.dossier} ${one.expert}`) : [];
  return sha256(canonicalJson({ ...terms, pairs }));
}
