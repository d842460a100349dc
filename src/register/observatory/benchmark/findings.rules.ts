// The findings that a national list supports: ranks, specialities, weaknesses, and growth between two of its versions.
import type { Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { exactValue } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type Finding, inBoth } from '../findings/model/finding.rules.ts';
import { type Area, type Comparison, ownTally } from './comparison.rules.ts';
import { tallyOf } from './counts.rules.ts';
import {
  barsOf,
  closeTo,
  labelOf,
  type Measure,
  measuresOf,
  measureText,
  quoted,
  rankedBars,
  rankWithoutLargest,
  shareText,
  shareValue,
  standingOf,
} from './measures.rules.ts';
import {
  groupName,
  joined,
  listName,
  noteOf,
  perimeterCaveat,
  sumCaveat,
  sumDefinition,
} from './notes.rules.ts';
import { rareTags, specialitiesOf, type TagShare } from './specialities.rules.ts';
import { tagName } from './tags.rules.ts';
import { benchmarkWords, numberText, rankText, subjects } from './words.rules.ts';

const companiesMin = 5;
const groupMin = 8;
const barsMax = 7;

function mayPublish({ list }: Comparison, { period = '' }: Pick<Measure, 'period'> = {}): boolean {
  return list.isPublic && !list.needsRecount && !list.hiddenPeriods.includes(period);
}

function listedCompanies({ list, own }: Comparison): Pick<Finding, 'listedCompanies'> {
  return list.counts.subject === 'organisations' ? {} : { listedCompanies: own.tally.companies };
}

/** The first ones, so that no bar hides who is ahead, and the territory wherever it stands. */
function leaders(own: Area, others: readonly Area[], of: (area: Area) => number, count: number): Area[] {
  return [
    own,
    ...others
      .filter((one) => of(one) > 0)
      .sort((a, b) => of(b) - of(a))
      .slice(0, count - 1),
  ];
}

/** The caption names the list, so that the sentence fits a slide's title. */
function rankSentence(comparison: Comparison, measure: Measure, tied: number, isWeak: boolean): Said {
  const { isComposite, level, floor, list } = comparison;
  const isLarge = level === 'epci' && floor === 400_000 && !list.counts.invented;
  const group = isLarge
    ? { fr: 'grandes intercommunalités', en: 'large urban areas' }
    : groupName(comparison);
  const place = { fr: `{rank} rang${tied > 0 ? ' ex æquo' : ''}`, en: `${tied > 0 ? 'joint ' : ''}{rank}` };
  const only = isWeak ? { fr: 'seulement ', en: 'only ' } : { fr: '', en: '' };
  const among = isComposite
    ? {
        fr: `Pris d’un bloc, ${only.fr}au ${place.fr} face à {others}`,
        en: `Taken as one, ${only.en}${place.en} against {others}`,
      }
    : {
        fr: `${isWeak ? 'Seulement au' : 'Au'} ${place.fr} des {group}`,
        en: `Ranked ${only.en}${place.en} of {group}`,
      };
  const without =
    isWeak || rankWithoutLargest(comparison, measure) === null
      ? { fr: '', en: '' }
      : {
          fr: ', mais au {without} sans sa première entreprise',
          en: ', but {without} without its top company',
        };
  return {
    fr: `${among.fr} ${group.fr} pour ${measure.phrase.fr}${without.fr}`,
    en: `${among.en} ${group.en} for ${measure.phrase.en}${without.en}`,
  };
}

function closeCaveat(comparison: Comparison, measure: Measure, isWeak: boolean): Said | false {
  const close = closeTo(comparison, measure, isWeak ? 'ahead' : 'behind');
  const names = inBoth((lang) =>
    close
      .slice(0, 3)
      .map((one) => labelOf(one, comparison)[lang])
      .join(', '),
  );
  return (
    close.length > 0 && {
      fr: `Presque à égalité avec\u00a0: ${names.fr}${close.length > 3 ? '…' : '.'}`,
      en: `Almost level with: ${names.en}${close.length > 3 ? '…' : '.'}`,
    }
  );
}

/** What would make a true rank misleading if it went unsaid. */
function rankCaveat(
  { own, group, country }: Comparison,
  measure: Measure,
  rank: number,
  isWeak: boolean,
): Said | false {
  const average = measureText(measure, country);
  if (isWeak)
    return (
      measure.of(own) > measure.of(country) && {
        fr: `C’est plus que la moyenne nationale de la liste (${average.fr}).`,
        en: `This is above the list’s national average (${average.en}).`,
      }
    );
  const bySize = standingOf(own, group, ({ population }) => population).rank;
  if (measure.isPerInhabitant)
    return (
      measure.of(country) > measure.of(own) && {
        fr: `C’est moins que la moyenne nationale de la liste (${average.fr}).`,
        en: `This is below the list’s national average (${average.en}).`,
      }
    );
  return (
    bySize <= rank && {
      fr: `Le territoire est au ${rankText(bySize).fr} rang par sa population.`,
      en: `The territory ranks ${rankText(bySize).en} by population.`,
    }
  );
}

const densityStrength = 95;
const perInhabitantStrength = 72;
const totalStrength = 62;

/** Each place behind the first, a reservation, and a sum of funds make a rank weaker. */
function rankStrength({ list }: Comparison, measure: Measure, rank: number, hasReservation: boolean): number {
  const isDensity = measure.key === 'density' && ['startups', 'companies'].includes(list.counts.subject);
  const usual = measure.isPerInhabitant ? perInhabitantStrength : totalStrength;
  const penalty = 4 * Math.min(rank - 1, 12) + (hasReservation ? 15 : 0) + (measure.period ? 4 : 0);
  return Math.max(5, (isDensity ? densityStrength : usual) - penalty);
}

/** One university may have all of a town's students, so a column needs no number of rows. Its blanks must not make a weakness. */
function hasEnough({ own: { tally } }: Comparison, { period, isColumn }: Measure, isWeak: boolean): boolean {
  const { known = 0, blank = 0 } = tally.summed ?? {};
  if (isColumn) return known > 0 && !(isWeak && blank > 0);
  return (period ? (tally.raised[period]?.companies ?? 0) : tally.companies) >= companiesMin;
}

/** The smallest places of a group are last in any total, which says nothing of them. */
function isInLastThird({ own, group }: Comparison, measure: Measure): boolean {
  const size = group.length + 1;
  return measure.isPerInhabitant && 3 * (size + 1 - standingOf(own, group, measure.of).rank) <= size;
}

/** What keeps a rank from being a finding, where it is not the rank itself. */
export function rankObstacle(
  comparison: Comparison,
  measure: Measure,
): 'smallGroup' | 'blankRows' | 'fewRows' | null {
  if (comparison.group.length + 1 < groupMin) return 'smallGroup';
  if (hasEnough(comparison, measure, isInLastThird(comparison, measure))) return null;
  return measure.isColumn ? 'blankRows' : 'fewRows';
}

function rankFinding(comparison: Comparison, measure: Measure): Finding[] {
  const { own, group, list, isComposite } = comparison;
  const { column = '', word } = list.counts;
  const { rank, ahead, tied } = standingOf(own, group, measure.of);
  const size = group.length + 1;
  const isWeak = isInLastThird(comparison, measure);
  if (rankObstacle(comparison, measure) || (3 * (rank + tied) > size && !isWeak)) return [];
  const drawn = leaders(own, group, measure.of, barsMax);
  const count = numberText(isComposite ? group.length : size);
  const names = groupName(comparison);
  const reserve = rankCaveat(comparison, measure, rank, isWeak);
  const isCut = rank > barsMax;
  const without = rankWithoutLargest(comparison, measure);
  return [
    {
      key: `${isWeak ? 'weak' : 'rank'}-${measure.key}-${list.key}`,
      kind: isWeak ? 'weakness' : 'rank',
      sentence: rankSentence(comparison, measure, tied, isWeak),
      values: {
        rank: rankText(rank),
        [isComposite ? 'others' : 'group']: count,
        figure: measureText(measure, own),
        list: listName(comparison),
        ...(measure.isColumn && { column: word ? inBoth(() => word) : quoted(column) }),
        ...(ahead[0] && { first: labelOf(ahead[0], comparison) }),
        ...(without !== null && { without: rankText(without) }),
      },
      claim: `${rank} ${tied} ${without} ${comparison.floor} ${ahead.slice(0, 3).map(({ code }) => code)}`,
      caption: {
        fr: `${measure.name.fr}, ${isComposite ? 'face à' : 'parmi les'} ${count.fr} ${names.fr}, selon ${listName(comparison).fr}${isCut ? '\u00a0: les six en tête, puis le territoire' : ''}`,
        en: `${measure.name.en}, ${isComposite ? 'against' : 'among the'} ${count.en} ${names.en}, according to ${listName(comparison).en}${isCut ? ': the top six, then the territory' : ''}`,
      },
      picture: { kind: 'bars', items: rankedBars(comparison, drawn, measure) },
      caveat: joined(
        perimeterCaveat(comparison),
        closeCaveat(comparison, measure, isWeak),
        sumCaveat(comparison, drawn, measure),
        reserve,
      ),
      note: noteOf(comparison, sumDefinition(comparison, measure)),
      ...(measure.key === 'companies' && listedCompanies(comparison)),
      isPublishable: mayPublish(comparison, measure),
      hasPublicList: comparison.list.isPublic,
      strength: rankStrength(comparison, measure, rank, reserve !== false || without !== null),
    },
  ];
}

/** With fewer companies, a place's share says little. */
const comparedMin = 10;

function shareBars(comparison: Comparison, { at }: TagShare): Pick<Finding, 'picture'> {
  const { own, group, country } = comparison;
  const of = ({ tally }: Area): number => (tally.tags[at] ?? 0) / tally.companies;
  const large = group.filter(({ tally }) => tally.companies >= comparedMin);
  const whole = { label: benchmarkWords.wholeList, value: shareValue(of(country)) };
  const items = barsOf(comparison, leaders(own, large, of, barsMax - 1), { of, value: shareValue });
  return { picture: { kind: 'bars', items: [...items, whole] } };
}

/** One place may fill most of a list. Says the share elsewhere, if the territory then stands out much less. */
function elsewhereCaveat(comparison: Comparison, { at, total, ratio }: TagShare): Said | false {
  const { others, country } = comparison;
  const large = others.find(({ tally }) => 3 * tally.companies > country.tally.companies);
  if (!large) return false;
  const share = (total - (large.tally.tags[at] ?? 0)) / (country.tally.companies - large.tally.companies);
  const name = labelOf(large, comparison);
  const [text, whole] = [shareText(share), total / country.tally.companies];
  return (
    (ratio < 1 ? 1.25 * share < whole : share > 1.25 * whole) && {
      fr: `Hors ${name.fr}, la part en France est de ${text.fr}.`,
      en: `Without ${name.en}, the share in France is ${text.en}.`,
    }
  );
}

/** Of a tag that is frequent here, or rare. */
function tagFinding(comparison: Comparison, speciality: TagShare, position: number): Finding {
  const { own, country, list } = comparison;
  const { tag, at, count, total, ratio } = speciality;
  const { many } = subjects[list.counts.subject];
  const isWeak = ratio < 1;
  const only = isWeak && count > 0 ? { fr: 'seulement ', en: 'only ' } : { fr: '', en: '' };
  const isConcentrated = !isWeak && total <= 100 && 10 * count >= total;
  const name = tagName(tag);
  const group = groupName(comparison);
  const left = list.counts.unplaced.tags[at] ?? 0;
  const values = {
    sector: name,
    count: numberText(count),
    companies: numberText(own.tally.companies),
    total: numberText(total),
    share: shareText(count / own.tally.companies),
    national: shareText(total / country.tally.companies),
    ratio: inBoth((lang) => formatNumber((isWeak ? Math.round : Math.floor)(10 * ratio) / 10, lang, 1)),
    list: listName(comparison),
  };
  const bars = {
    fr: ` Le graphique montre les premières des ${group.fr} qui ont au moins ${comparedMin} entreprises dans la liste.`,
    en: ` The chart shows the leading ${group.en} that have at least ${comparedMin} companies in the list.`,
  };
  return {
    key: `${isWeak ? 'weak-sector' : 'speciality'}-${tag.key.replace(/[^a-z0-9]/g, '').slice(0, 36) || at}-${list.key}`,
    kind: isWeak ? 'weakness' : 'speciality',
    sentence: isConcentrated
      ? {
          fr: `{sector}\u00a0: {count} des {total} ${many.fr} recensées en France sont ici`,
          en: `{sector}: {count} of the {total} ${many.en} listed in France are here`,
        }
      : {
          fr: `{sector}\u00a0: ${only.fr}{share} des ${many.fr} recensées ici, contre {national} en France`,
          en: `{sector}: ${only.en}{share} of the ${many.en} listed here, against {national} in France`,
        },
    values,
    claim: `${Math.floor((10 * count) / own.tally.companies)} ${Math.floor((10 * count) / total)} ${Math.floor(ratio)}`,
    caption: {
      fr: `${values.count.fr} des ${values.companies.fr} ${many.fr} du territoire dans ${values.list.fr}, soit ${values.ratio.fr} fois la part de ce secteur dans toute la liste`,
      en: `${values.count.en} of the territory’s ${values.companies.en} ${many.en} in ${values.list.en}, or ${values.ratio.en} times this sector’s share of the whole list`,
    },
    ...(isConcentrated ? { picture: { kind: 'dots', count, total } } : shareBars(comparison, speciality)),
    caveat: joined(
      perimeterCaveat(comparison),
      !isConcentrated && elsewhereCaveat(comparison, speciality),
      isConcentrated &&
        left > 0 && {
          fr: `La liste en compte ${left} de plus, à l’étranger ou sans commune reconnue.`,
          en: `The list has ${left} more, abroad or without a recognised town.`,
        },
    ),
    note: noteOf(comparison, {
      fr: `Entreprises auxquelles la liste donne le secteur ou le mot-clé «\u00a0${tag.label}\u00a0», parmi d’autres. Sur les ${list.counts.tags.length} secteurs et mots-clés essayés, le hasard seul donnerait un tel écart à moins d’un territoire sur cent.${isConcentrated ? '' : bars.fr}`,
      en: `Companies to which the list gives the sector or tag “${tag.label}”, among others. Over the ${list.counts.tags.length} sectors and tags that were tried, chance alone would give such a gap to fewer than one territory in a hundred.${isConcentrated ? '' : bars.en}`,
    }),
    ...listedCompanies(comparison),
    isPublishable: mayPublish(comparison),
    hasPublicList: comparison.list.isPublic,
    strength: Math.max(30, 60 + Math.min(count, 25) - 4 * position + (isConcentrated ? 8 : 0)),
  };
}

/** A list that grows everywhere says nothing of one place, so the territory must grow faster than the list. */
function growthFinding(comparison: Comparison): Finding[] {
  const { list, places, own, country } = comparison;
  const { earlier } = list;
  const subjectsOf = [earlier?.counts.subject, list.counts.subject];
  if (!earlier || subjectsOf.filter((one) => one === 'organisations').length === 1) return [];
  const before = ownTally(earlier.counts, places).companies;
  const after = own.tally.companies;
  const allBefore = tallyOf(earlier.counts).companies;
  const allAfter = country.tally.companies;
  if (before < companiesMin || after - before < 3 || after / before <= allAfter / allBefore) return [];
  const { many, name } = subjects[list.counts.subject];
  const length = [4, 7].find((size) => earlier.day.slice(0, size) !== list.day.slice(0, size)) ?? 10;
  const dateText = (day: string): Said => inBoth((lang) => formatPartialDate(day.slice(0, length), lang));
  const values = {
    before: numberText(before),
    after: numberText(after),
    first: dateText(earlier.day),
    last: dateText(list.day),
    list: listName(comparison),
  };
  const items = [
    { label: values.first, value: exactValue(before, 'number') },
    { label: values.last, value: exactValue(after, 'number'), isHighlighted: true },
  ];
  return [
    {
      key: `growth-${list.key}`,
      kind: 'growth',
      sentence: {
        fr: `De {before} à {after} ${many.fr} recensées ici, entre {first} et {last}`,
        en: `From {before} to {after} ${many.en} listed here, between {first} and {last}`,
      },
      values,
      claim: `${earlier.day} ${list.day} ${Math.floor((10 * after) / before)}`,
      caption: {
        fr: `${name.fr} ${values.list.fr} dans le territoire, selon sa version`,
        en: `${name.en} ${values.list.en} in the territory, by version`,
      },
      picture: { kind: 'columns', items },
      caveat: joined(list.counts.invented ? benchmarkWords.invented : null, {
        fr: `Toute la liste passe de ${numberText(allBefore).fr} à ${numberText(allAfter).fr}. Une entrée dans la liste n’est pas toujours une création.`,
        en: `The whole list went from ${numberText(allBefore).en} to ${numberText(allAfter).en}. What joins the list is not always new.`,
      }),
      note: noteOf(comparison, null),
      isPublishable: mayPublish(comparison) && earlier.isPublic,
      strength: 50,
    },
  ];
}

export function findingsOf(comparison: Comparison): Finding[] {
  const { list, own, country } = comparison;
  return [
    ...measuresOf(comparison).flatMap((measure) => rankFinding(comparison, measure)),
    ...[specialitiesOf, rareTags].flatMap((rule) =>
      rule(list.counts.tags, own.tally, country.tally).map((one, at) => tagFinding(comparison, one, at)),
    ),
    ...growthFinding(comparison),
  ];
}
