// What every comparison says of its list, its group and its perimeter.
import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { censusYear } from '#register/actors/places/communes.rules.ts';
import { type FindingNote, inBoth } from '../findings/model/finding.rules.ts';
import { type Area, type Comparison, shortName } from './comparison.rules.ts';
import { toDate } from './counts.rules.ts';
import {
  isTooFew,
  labelOf,
  largestShare,
  type Measure,
  quoted,
  rankWithoutLargest,
  shareText,
} from './measures.rules.ts';
import { benchmarkWords, levels, numberText, rankText } from './words.rules.ts';

export function listName({ list }: Comparison): Said {
  return quoted(list.source.title);
}

/** Follows a number: « intercommunalités de plus de 400 000 habitants ». */
export function groupName({ level, floor, list }: Comparison): Said {
  const { fr, en } = list.counts.invented
    ? { fr: 'territoires fictifs', en: 'fictitious territories' }
    : levels[level];
  const size = numberText(floor);
  if (floor === 0) return { fr, en };
  return { fr: `${fr} de plus de ${size.fr} habitants`, en: `${en} of over ${size.en} inhabitants` };
}

export function joined(...texts: readonly (Said | null | false)[]): Said | null {
  const said = texts.flatMap((one) => one || []);
  return said.length === 0 ? null : inBoth((lang) => said.map((one) => one[lang]).join(' '));
}

export function perimeterCaveat(comparison: Comparison): Said | null {
  const { list, places, group } = comparison;
  if (list.counts.invented) return benchmarkWords.invented;
  const cut = group.filter(({ wholePopulation }) => wholePopulation !== undefined);
  const names = cut.map(shortName).join(', ');
  return joined(
    places.length > 1 && compositeCaveat(comparison),
    cut.length > 0 && {
      fr: `Sans les communes du territoire\u00a0: ${names}.`,
      en: `Without the territory’s towns: ${names}.`,
    },
  );
}

function compositeCaveat({ places, level }: Comparison): Said {
  const [kind = level, other] = new Set(places.map((one) => one.kind));
  const parts = other ? { fr: 'collectivités', en: 'areas' } : levels[kind];
  return {
    fr: `Le territoire réunit ${places.length} ${parts.fr}\u00a0: il est comparé d’un bloc à des ${levels[level].fr}.`,
    en: `The territory is made of ${places.length} ${parts.en}, and is compared as one with single ${levels[level].en}.`,
  };
}

function columnCaveat({ own, group }: Comparison): Said | null {
  const [here = 0, ...others] = [own, ...group].map(({ tally }) => tally.summed?.blank ?? 0);
  const all = others.reduce((sum, count) => sum + count, here);
  return joined(
    {
      fr: 'Chaque organisation compte en entier dans sa commune.',
      en: 'Each organisation counts in full in its own town.',
    },
    all > 0 && {
      fr: `Ce sont des minimums\u00a0: le chiffre manque pour ${counted(all, 'fr', 'organisation')} des territoires comparés, dont ${here > 0 ? numberText(here).fr : 'aucune'} ici.`,
      en: `These are minimums: the figure is missing for ${counted(all, 'en', 'organisation')} in the places compared, ${here > 0 ? numberText(here).en : 'none'} of them here.`,
    },
  );
}

/** For a sum that is drawn for these places. */
export function sumCaveat(comparison: Comparison, areas: readonly Area[], measure: Measure): Said | null {
  const names = (some: readonly Area[]): Said =>
    inBoth((lang) => some.map((one) => labelOf(one, comparison)[lang]).join(', '));
  const { own, list } = comparison;
  const share = isTooFew(own, measure) ? null : largestShare(own, measure);
  const lower = rankWithoutLargest(comparison, measure);
  const without = share !== null && lower !== null && rankText(lower);
  const few = areas.filter((one) => isTooFew(one, measure));
  const led = areas.filter((one) => one !== own && !few.includes(one) && largestShare(one, measure) !== null);
  return joined(
    measure.isColumn === true && columnCaveat(comparison),
    share !== null && {
      fr: `Une seule entreprise fait ${shareText(share).fr} de la somme du territoire.`,
      en: `One company accounts for ${shareText(share).en} of the territory’s sum.`,
    },
    without && {
      fr: `Sans elle, il serait au ${without.fr} rang.`,
      en: `Without it, the territory would rank ${without.en}.`,
    },
    led.length > 0 && {
      fr: `Une entreprise fait plus du tiers de la somme pour\u00a0: ${names(led).fr}.`,
      en: `One company makes over a third of the sum for: ${names(led).en}.`,
    },
    few.length > 0 && {
      fr: `Somme non montrée, car elle vient d’une ou deux entreprises\u00a0: ${names(few).fr}.`,
      en: `Not shown, as the sum comes from one or two companies: ${names(few).en}.`,
    },
    measure.period === toDate && {
      fr: 'Ces totaux peuvent inclure des prêts et des subventions, et être plus anciens que la liste.',
      en: 'These totals may include loans and grants, and may be older than the list.',
    },
    measure.period === list.day.slice(0, 4) && {
      fr: 'L’année peut être incomplète dans la liste.',
      en: 'The list may not cover the whole year.',
    },
  );
}

export function coverageText({ list, country }: Comparison): Said {
  const { unplaced, abroad } = list.counts;
  const [placed, away] = [numberText(country.tally.companies), numberText(abroad)];
  const unknown = unplaced.companies - abroad;
  const isOfRounds = list.counts.subject === 'funded';
  const [fr, one, many] =
    list.counts.subject === 'organisations'
      ? ['organisations', 'organisation', 'organisations']
      : ['entreprises', 'company', 'companies'];
  return {
    fr: `La liste, qui n’est pas un recensement, situe ${placed.fr} ${fr} dans une commune française. Elle en a aussi ${numberText(unknown).fr} sans commune reconnue et ${away.fr} à l’étranger, qui ne sont pas comptées.${isOfRounds ? ' Une ligne qui n’est pas une levée de fonds, comme un prix ou un programme, ne compte pas.' : ''}`,
    en: `The list, which is not a census, places ${placed.en} ${many} in a French town. It also has ${counted(unknown, 'en', one, many)} without a recognised town and ${away.en} abroad, which are not counted.${isOfRounds ? ' A row that is not a funding round, such as a prize or a programme, does not count.' : ''}`,
  };
}

export function noteOf(comparison: Comparison, definition: Said | null): FindingNote {
  const { list, places, own, level } = comparison;
  const { title, publisher } = list.source;
  const names = places.map(({ name }) => name).join(', ') || own.name;
  const once =
    list.counts.subject === 'organisations'
      ? { fr: 'Un même nom compte une fois par commune.', en: 'One name counts once in each town.' }
      : {
          fr: 'Une entreprise compte une fois dans chaque lieu où elle a un site.',
          en: 'A company counts once in each place where it has a site.',
        };
  const rule = !list.counts.invented && {
    fr: `Tous les lieux sont comptés dans le même fichier, avec les populations du recensement de ${censusYear} (Insee). ${once.fr}${level === 'epci' ? ' Un nom de ville désigne toute son intercommunalité (EPCI).' : ''}`,
    en: `Every place is counted from the same file, with the populations of INSEE’s ${censusYear} census. ${once.en}${level === 'epci' ? ' A town’s name stands for its whole group of towns (EPCI).' : ''}`,
  };
  return {
    definition:
      joined(definition, rule || benchmarkWords.invented, rule && coverageText(comparison)) ??
      benchmarkWords.invented,
    perimeter: inBoth(
      (lang) => `${names} (${counted(own.population, lang, lang === 'fr' ? 'habitant' : 'inhabitant')})`,
    ),
    source: inBoth(() => (publisher && publisher !== title ? `${title} (${publisher})` : title)),
    day: list.day,
  };
}

/** How many of the territory's companies have an amount in a sum. */
export function sumDefinition({ own, list }: Comparison, { period, isColumn }: Measure): Said | null {
  const rows = numberText(own.tally.summed?.known ?? 0);
  const column = quoted(list.counts.column ?? '');
  if (isColumn)
    return {
      fr: `Somme de la colonne ${column.fr} de la liste. Organisations additionnées ici\u00a0: ${rows.fr}.`,
      en: `The sum of the list’s column ${column.en}. Organisations added up here: ${rows.en}.`,
    };
  if (period === undefined) return null;
  const [known, all] = [
    numberText(own.tally.raised[period]?.companies ?? 0),
    numberText(own.tally.companies),
  ];
  return {
    fr: `Seuls comptent les montants que la liste donne en euros, là où l’entreprise a son siège ou tous ses sites\u00a0: ici, pour ${known.fr} de ses entreprises sur ${all.fr}.`,
    en: `Only the amounts that the list gives in euros count, where the company has its head office or all its sites: here, for ${known.en} of its ${all.en} companies.`,
  };
}
