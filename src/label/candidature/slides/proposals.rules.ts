// The slides that Totem proposes, each with one claim and one picture. Like a council's papers, they are in French.
import { type Champion, shortened } from '#champions/public.ts';
import { counted } from '#kit/base/grammar.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Slide, SlideName, SlideOf } from '#kit/pdf/slides.ts';
import {
  datedSource,
  dotsOf,
  type Finding,
  findingPrefix,
  mainSector,
  monogramOf,
  remarkText,
  sentenceOf,
  summaryIn,
} from '#register/public.ts';
import { withoutCodes } from '../../model/overview.rules.ts';
import { championFigures, statedCaveat, withCaveat } from '../dossier/embeds/champions.rules.ts';

export interface Proposal {
  readonly key: string;
  /** One, but for a request that has many pledges. */
  readonly slides: readonly Slide[];
  readonly minutes: number;
  /** Paragraphs for the speaker. What the slide has no room for is here. */
  readonly notes: readonly string[];
  /** Its title is a finding's sentence, whose figures follow the data. */
  readonly isFinding?: boolean;
  /** It quotes an answer, which is not public. */
  readonly isExcerpt?: boolean;
  /** Under this name, the last slide recalls its title. */
  readonly topic?: string;
}

const [championsMax, supportersMax, figuresMax, summaryMax] = [10, 24, 3, 96];

export function slideName(name: string, logo: SlideName['logo'] | undefined, slug?: string): SlideName {
  const { letters, tone } = monogramOf(name);
  return {
    name,
    initials: letters,
    tone,
    logo: logo ? { sha256: logo.sha256 } : null,
    ...(slug && { slug }),
  };
}

export function footOf({ note }: Pick<Finding, 'note'>): Pick<Slide, 'source' | 'definition'> {
  const source = `Périmètre\u00a0: ${note.perimeter.fr}. Source\u00a0: ${datedSource({ note }, 'fr')}.`;
  return { source, definition: note.definition.fr };
}

/** A chart's workbook holds euros and percentages. */
const slideUnits = {
  count: { unit: '', factor: 1 },
  cents: { unit: '€', factor: 0.01 },
  share: { unit: '%', factor: 100 },
} as const;

export function findingProposal(finding: Finding): Proposal {
  const { picture } = finding;
  const words = {
    title: sentenceOf(finding, 'fr'),
    remark: remarkText(finding, 'fr'),
    ...footOf(finding),
  };
  const proposal = (slide: Slide): Proposal => ({
    key: findingPrefix + finding.key,
    slides: [slide],
    minutes: 2,
    notes: [words.remark],
    isFinding: true,
    ...(!finding.caveat && !finding.statement?.fr && { topic: 'Le territoire' }),
  });
  if (picture.kind === 'dots') {
    const { lit, all } = dotsOf(picture);
    const label = `sur ${formatNumber(picture.total, 'fr')}${all < picture.total ? '\n(un point pour 1\u00a0%)' : ''}`;
    return proposal({ ...words, kind: 'dots', lit, all, value: formatNumber(picture.count, 'fr'), label });
  }
  if (picture.kind === 'steps') {
    const items = picture.items.map(({ text, label, note }) => ({
      label: `${text.fr} ${label.fr}`,
      note: note?.fr ?? '',
      names: [],
    }));
    return proposal({ ...words, kind: 'bands', items });
  }
  const { unit, factor } = slideUnits[picture.unit ?? 'count'];
  const items = picture.items.map(({ label, value, text, isHighlighted = false }) => ({
    label: label.fr,
    value: Number((value * factor).toFixed(2)),
    text: text.fr,
    isHighlighted,
  }));
  return proposal({
    ...words,
    kind: 'chart',
    isUpright: picture.kind === 'columns',
    items,
    ...(unit && { unit }),
  });
}

interface ChampionsContext {
  readonly hasChampions: boolean;
  /** The kept finding on their share of the funds. It gives the title. */
  readonly share: Finding | undefined;
  readonly note: Finding['note'];
  /** Those of the kept findings. */
  readonly sectors: readonly string[];
}

export function championsProposal(
  champions: readonly Champion[],
  { hasChampions, share, note, sectors }: ChampionsContext,
): Proposal[] {
  if (champions.length === 0) return [];
  // The slide shows as many as its title counts.
  const count = Number(share?.values['count']?.fr ?? (hasChampions ? champions.length : 4));
  const shown = champions.slice(0, Math.min(count, championsMax));
  const items = shown.map((one) => {
    const summary = summaryIn(one.actor, 'fr');
    const text = summary?.lang === 'fr' ? summary.text.replace(/\s+/g, ' ') : '';
    const sector = [mainSector(one.actor, sectors)?.name.fr, one.actor.commune].filter(Boolean).join(' · ');
    const figures = championFigures(one);
    return {
      ...slideName(one.actor.name, one.logo, one.actor.slug),
      detail: sector,
      text: figures.length > 0 ? '' : shortened(text, summaryMax),
      figures,
    };
  });
  const title = hasChampions
    ? `Le territoire compte ${counted(champions.length, 'fr', 'champion')}`
    : 'Ces entreprises ont levé le plus de fonds sur le territoire';
  const order = count <= championsMax ? '' : 'Ici, les dix premières entreprises par leurs fonds levés.';
  const remarks = [share && remarkText(share, 'fr'), order].filter(Boolean).join(' ');
  const slide: Slide = {
    kind: 'profiles',
    title: share ? sentenceOf(share, 'fr') : title,
    items,
    remark: withCaveat(remarks, statedCaveat(shown, 'fr')),
    ...footOf(share ?? { note }),
  };
  const lines = champions.map((one, at) =>
    [
      `${at + 1}. ${one.actor.name}`,
      ...championFigures(one).map(({ value, label }) => `${label}\u00a0: ${value}`),
    ].join(' · '),
  );
  return [
    {
      key: 'champions',
      slides: [slide],
      minutes: 2,
      notes: [slide.remark ?? '', lines.join('\n')],
      isFinding: share !== undefined,
    },
  ];
}

/** The dossier's key figures. `sources` are the numbered notes that they cite. */
export function figuresProposal(
  figures: SlideOf<'figures'>['items'],
  sources: readonly string[],
): Proposal[] {
  const [first] = figures;
  if (!first) return [];
  const items = figures.slice(0, figuresMax).map((one) => ({ ...one, note: withoutCodes(one.note) }));
  const isCount = first.label.startsWith('Nombre ') && /\d\s\p{Ll}/u.test(first.value);
  const cited = sources.filter((source) =>
    items.some(({ note }) => note.endsWith(source.split(' ', 1)[0] ?? '')),
  );
  const slide: Slide = {
    kind: 'figures',
    title: isCount ? `L’écosystème compte ${first.value}` : `${first.label}\u00a0: ${first.value}`,
    items,
    source: cited.map((source) => source.split('\n', 1)[0]).join(' '),
  };
  const lines = figures.map(({ label, value, note }) => `${label}\u00a0: ${value} (${note})`);
  return [{ key: 'figures', slides: [slide], minutes: 1, notes: [lines.join('\n'), ...sources] }];
}

/** `named` are those of the `count` supporters that agreed to be named. */
export function supportersProposal(count: number, named: readonly SlideName[]): Proposal[] {
  if (count === 0) return [];
  const [value, items] = [formatNumber(count, 'fr'), named.slice(0, supportersMax)];
  const label =
    count > 1 ? 'organisations soutiennent la candidature' : 'organisation soutient la candidature';
  const room =
    named.length > items.length ? `, ici les ${items.length} premières dans l’ordre alphabétique` : '';
  const source = `Organisations qui ont signé une lettre de soutien. Seules celles qui l’ont accepté sont nommées${room}.`;
  const slide: Slide = { kind: 'wall', title: `${value} ${label}`, value, label, items, source };
  const notes = [named.map((one) => one.name).join(', ')];
  return [{ key: 'supporters', slides: [slide], minutes: 1, notes, topic: 'Les soutiens' }];
}
