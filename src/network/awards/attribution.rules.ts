// Under which labelled territory an award is counted.

import type { Said } from '#kit/base/i18n.ts';
import { departmentOf } from '#register/public.ts';

export const awardsPath = '/reseau/aides';

export interface LabelledTerritory {
  readonly slug: string;
  readonly title: Said;
  /** The same for the successive labels of one team. */
  readonly teamId: string;
  readonly lacksTerritory?: boolean;
  /** Null until the label has ended. */
  readonly lastDay: string | null;
  readonly isFictitious?: boolean;
  readonly isThematic: boolean;
  readonly communes: ReadonlySet<string>;
  /** For a label that names no communes. */
  readonly departments?: readonly string[];
}

export interface AwardFacts {
  readonly day: string;
  readonly applicantId: string;
  /** The teams whose public directory has the beneficiary's SIREN. */
  readonly listedBy: ReadonlySet<string>;
  /** The teams of which the place given is a present or former name. */
  readonly namedTeams?: readonly string[] | undefined;
  /** The communes in which the beneficiary may be: several for a group of communes, or for namesakes. */
  readonly communes: readonly string[];
}

/** From the strongest. */
const bases = ['office', 'applicant', 'siren', 'commune', 'none'] as const;
export type Basis = (typeof bases)[number];

export interface StoredAttribution {
  /** Null is « elsewhere ». */
  readonly labelSlug: string | null;
  readonly basis: Basis;
}

export interface Attribution extends StoredAttribution {
  /** The office has to choose. Meanwhile the award stays under `labelSlug`. */
  readonly isDoubtful: boolean;
  /** The slugs of the labels that today's facts point to. */
  readonly candidates: readonly string[];
}

const endOf = ({ lastDay }: LabelledTerritory): string => lastDay ?? '9999';

/** For each team, its first label that had not ended on that day. An award made before a label counts under it. */
function labelsOpenOn(labels: readonly LabelledTerritory[], day: string): LabelledTerritory[] {
  const byTeam = new Map<string, LabelledTerritory>();
  for (const label of labels) {
    const other = byTeam.get(label.teamId);
    if (endOf(label) >= day && (!other || endOf(label) < endOf(other))) byTeam.set(label.teamId, label);
  }
  return [...byTeam.values()];
}

function among(labels: readonly LabelledTerritory[], basis: Basis, isSure = true): Attribution {
  const candidates = labels.map((one) => one.slug);
  const isDoubtful = candidates.length > 1 || !isSure;
  return { labelSlug: isDoubtful ? null : (candidates[0] ?? null), basis, isDoubtful, candidates };
}

function fromFacts(facts: AwardFacts, labels: readonly LabelledTerritory[]): Attribution {
  const matching = (test: (label: LabelledTerritory) => boolean): LabelledTerritory[] =>
    labelsOpenOn(labels.filter(test), facts.day);
  const applying = matching((one) => one.teamId === facts.applicantId);
  if (applying.length > 0) return among(applying, 'applicant');
  const listing = matching((one) => facts.listedBy.has(one.teamId));
  if (listing.length > 0) return among(listing, 'siren');
  // A thematic label covers one sector, so a commune does not tell that a company belongs to it.
  const holding = matching((one) => !one.isThematic && facts.communes.some((code) => one.communes.has(code)));
  if (holding.length === 0) {
    const named = matching((one) => !one.isFictitious && Boolean(facts.namedTeams?.includes(one.teamId)));
    if (named.length > 0) return among(named, 'commune', false);
    // A territory may cover only a part of its departments, so the office confirms.
    const departments = new Set(facts.communes.map(departmentOf));
    const near = matching(
      (one) => !one.isThematic && Boolean(one.departments?.some((code) => departments.has(code))),
    );
    return near.length > 0 ? among(near, 'commune', false) : among([], 'none');
  }
  const isInside = holding.every((one) => facts.communes.every((code) => one.communes.has(code)));
  return among(holding, 'commune', isInside);
}

/**
 * A stored result stands until a stronger basis replaces it, so a company that closes or moves takes no past award with it.
 * A second territory that claims it on as strong a basis makes it doubtful.
 */
export function attribute(
  facts: AwardFacts,
  labels: readonly LabelledTerritory[],
  stored: StoredAttribution | null,
): Attribution {
  const found = fromFacts(facts, labels);
  if (!stored) return found;
  const { labelSlug, basis } = stored;
  if (labelSlug !== null && !labels.some((one) => one.slug === labelSlug)) return found;
  const strength = bases.indexOf(basis) - bases.indexOf(found.basis);
  if (strength > 0) return found;
  // Earlier releases took all the labels without a territory for one team's.
  const isMisplaced =
    found.labelSlug !== null &&
    found.labelSlug !== labelSlug &&
    labels.some((one) => one.slug === labelSlug && one.lacksTerritory);
  const isDoubtful =
    strength === 0 && (isMisplaced || (found.isDoubtful && found.candidates.includes(labelSlug ?? '')));
  return { labelSlug, basis, isDoubtful, candidates: found.candidates };
}
