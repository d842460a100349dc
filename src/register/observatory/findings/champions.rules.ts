// The champions' share of the funds and of the jobs.
import type { Said } from '#kit/base/i18n.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import { statedTotalCaveat } from '#register/actors/figures/data/stated-total.rules.ts';
import { leadingCount } from '../dashboards/observatory/rules.ts';
import {
  type Counted,
  directoryNote,
  joinCaveats,
  largestPartCaveat,
  numberText,
  shareText,
} from './directory.rules.ts';
import { type Finding, inBoth } from './model/finding.rules.ts';

export interface CompanyValue {
  readonly isChampion: boolean;
  /** Cents or jobs. Null if it is unknown, or is not public. */
  readonly value: number | null;
  /** It is a total of funds that a source stated. */
  readonly isStated?: boolean;
}

const topics = {
  funds: {
    unit: 'cents',
    verb: { fr: 'ont levé {share} des fonds connus', en: 'raised {share} of known funding' },
    leading: { fr: 'entreprises les mieux financées', en: 'best-funded companies' },
    caption: { fr: 'Fonds levés depuis la création', en: 'Funds raised since founding' },
    definition: {
      fr: 'Total public des fonds levés par chaque entreprise en activité qui a son siège dans le territoire.',
      en: 'The public total raised by each active company that is based in the territory.',
    },
  },
  jobs: {
    unit: 'number',
    verb: { fr: 'réunissent {share} des emplois connus', en: 'hold {share} of known jobs' },
    leading: { fr: 'premiers employeurs de l’annuaire', en: 'largest employers in the directory' },
    caption: { fr: 'Emplois, au dernier effectif connu', en: 'Jobs, at the latest known headcount' },
    definition: {
      fr: 'Dernier effectif exact et public de chaque entreprise en activité, sans les tranches. Un grand employeur ne compte que pour ses emplois locaux.',
      en: 'The latest exact, public headcount of each active company, without brackets. A large employer counts only for its local jobs.',
    },
  },
} as const;

const championsMin = 3;
const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Without a published selection, the largest ten or five stand for it, where they are at most half of those known. */
function split(companies: readonly CompanyValue[], hasSelection: boolean): [number[], number[]] {
  const known = (some: readonly CompanyValue[]): number[] => some.flatMap((one) => one.value ?? []);
  if (hasSelection)
    return [
      known(companies.filter((one) => one.isChampion)),
      known(companies.filter((one) => !one.isChampion)),
    ];
  const all = known(companies).sort((a, b) => b - a);
  const count = 2 * leadingCount(all.length) <= all.length ? leadingCount(all.length) : 0;
  return [all.slice(0, count), all.slice(count)];
}

/** Proposed where the figure is known for most companies and most champions, and these weigh more than their number. */
export function championsFinding(
  topic: keyof typeof topics,
  companies: readonly CompanyValue[],
  selection: Said | null,
  counted: Counted,
): Finding[] {
  const { unit, verb, leading, caption, definition } = topics[topic];
  const text = (amount: number): Said => inBoth((lang) => valueText(exactValue(amount, unit), lang));
  const [own, others] = split(companies, selection !== null);
  const known = own.length + others.length;
  const selected = companies.filter((one) => one.isChampion).length;
  const isKnown = 2 * known > companies.length && 2 * own.length > selected;
  const [part, rest] = [sumOf(own), sumOf(others)];
  const share = part / (part + rest);
  if (!isKnown || Math.min(own.length, others.length) < championsMin || !(share > own.length / known))
    return [];
  const [count, otherCount, withFigure, all] = [
    numberText(own.length),
    numberText(others.length),
    numberText(known),
    numberText(companies.length),
  ];
  const [amount, total] = [text(part), text(part + rest)];
  const who = selection
    ? { fr: '{count} champions', en: '{count} champions' }
    : { fr: `Les {count} ${leading.fr}`, en: `The {count} ${leading.en}` };
  const ownLabel = selection
    ? inBoth((lang) => `${count[lang]} champions`)
    : { fr: `Les ${count.fr} en tête`, en: `The top ${count.en}` };
  const chosen = selection && {
    fr: ` Les champions sont ceux de « ${selection.fr} » pour lesquels ce chiffre est public.`,
    en: ` The champions are those of “${selection.en}” for which this figure is public.`,
  };
  const othersLabel = { fr: `${otherCount.fr} autres`, en: `${otherCount.en} others` };
  const hasStatedTotal = companies.some((one) => one.isStated);
  const coverage = {
    fr: `Chiffre connu pour ${withFigure.fr} entreprises sur ${all.fr}.`,
    en: `Known for ${withFigure.en} companies out of ${all.en}.`,
  };
  return [
    {
      key: `champions-${topic}`,
      kind: 'champions',
      sentence: inBoth((lang) => `${who[lang]} ${verb[lang]}`),
      values: { count, share: shareText(share), amount, total },
      claim: `${selection?.fr ?? ''} ${Math.floor(share * 10)}`,
      caption: {
        fr: `${caption.fr}\u00a0: ${amount.fr} sur ${total.fr}`,
        en: `${caption.en}: ${amount.en} out of ${total.en}`,
      },
      picture: {
        kind: 'bars',
        items: [
          { label: ownLabel, value: exactValue(part, unit), isHighlighted: true },
          { label: othersLabel, value: exactValue(rest, unit) },
        ],
      },
      caveat: joinCaveats(
        largestPartCaveat([...own, ...others], {
          fr: `du total de ${total.fr}`,
          en: `the total of ${total.en}`,
        }) ?? largestPartCaveat(own, { fr: `de ces ${amount.fr}`, en: `these ${amount.en}` }),
        known < companies.length && coverage,
        hasStatedTotal && statedTotalCaveat,
      ),
      note: directoryNote(
        counted,
        inBoth((lang) => definition[lang] + (chosen?.[lang] ?? '')),
      ),
      champions: { count: own.length, hasStatedTotal },
      isPublishable: true,
      strength: (selection ? 35 : 15) + Math.round(20 * share),
    },
  ];
}
