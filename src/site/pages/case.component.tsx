// The sections that make a territory's case: three figures, its findings and its chain, with their numbered notes.
import type { VNode } from 'preact';
import { listCohorts } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { BlockDrawing, NoteList } from '#kit/ui/block.tsx';
import {
  FillLayersLink,
  FindingCard,
  mayFillLayers,
  type OpeningFigure,
  openingFigures,
  plainCounts,
} from '#register/parts.tsx';
import {
  directoryChain,
  type Finding,
  findingBlock,
  findingsPath,
  keptFindings,
  noteText,
  publicFindingPath,
  registerPermissions,
  type ShownFinding,
  sentenceOf,
} from '#register/public.ts';
import type { Section } from '../core/page.rules.ts';
import { PageText } from '../core/text.component.tsx';
import type { Highlight } from './companies.component.tsx';
import { highlightWords } from './highlights.messages.ts';
import type { Page } from './queries.ts';

/** What a page's sections share, so that a finding is shown once and the notes are numbered through the page. */
export interface PageCase {
  /** True of the territory's page if it has findings or the chain: it then opens with a banner. */
  readonly isOpening: boolean;
  /** The key figures' section, if it is drawn in that banner. */
  readonly banner?: { readonly section: Section; readonly figures: readonly OpeningFigure[] } | undefined;
  /** The others. */
  readonly sections: readonly Section[];
  /** Kept findings, or plain counts, which have no key. */
  readonly cards: readonly (ShownFinding & { readonly key?: string })[];
  /** The kept finding that is the title of the champions. */
  readonly leading?: Finding | undefined;
  readonly steps?: Finding | undefined;
  readonly notes: readonly string[];
}

async function showsOwnChampions({ ctx }: Visit, sections: readonly Section[]): Promise<boolean> {
  if (!hasArea(ctx, 'champions') || !sections.some((one) => one.kind === 'champions' && !one.title))
    return false;
  const [cohort] = await listCohorts(ctx);
  return !cohort || cohort.owner.id === ctx.territory?.id;
}

/** Its counts are public in the directory; its sentence is not, until the team keeps it. */
async function countedChain({ ctx }: Visit): Promise<Finding | undefined> {
  const counted = await directoryChain(ctx, civilDay(ctx.now()));
  return counted ? { ...counted, sentence: highlightWords.chain } : undefined;
}

export async function readCase(visit: Visit, { name, content: { sections } }: Page): Promise<PageCase> {
  const { ctx, lang } = visit;
  const has = (kind: Section['kind']): boolean => sections.some((one) => one.kind === kind);
  if (!has('findings') && !has('chain')) return { isOpening: false, sections, cards: [], notes: [] };
  const isOpening = name === 'territory';
  const [first] = sections;
  const isInBanner = isOpening && first?.kind === 'totals' && !first.title && !first.links && !first.sources;
  const banner = isInBanner ? { section: first, figures: await openingFigures(ctx, lang) } : undefined;
  const kept = await keptFindings(ctx);
  const share = kept.find((one) => one.key === 'champions-funds');
  const leading = share && isOpening && (await showsOwnChampions(visit, sections)) ? share : undefined;
  const steps = has('chain')
    ? (kept.find((one) => one.kind === 'chain') ?? (await countedChain(visit)))
    : undefined;
  const others = kept.filter((one) => one !== leading && one !== steps);
  const cards = !has('findings') ? [] : others.length > 0 ? others : await plainCounts(ctx);
  const notes = [
    ...(banner?.figures ?? []).map((one) => one.note),
    ...[...cards, leading, steps].flatMap((one) => (one ? noteText(one, lang) : [])),
  ];
  const below = sections.slice(banner ? 1 : 0);
  return { isOpening, banner, sections: below, cards, leading, steps, notes: [...new Set(notes)] };
}

interface Props {
  readonly visit: Visit;
  readonly pageCase: PageCase;
}

export function NoteMark({ pageCase, note }: { readonly pageCase: PageCase; readonly note: string }): VNode {
  const number = pageCase.notes.indexOf(note) + 1;
  return (
    <sup class="case-mark">
      <a href={`#note-${number}`} aria-label={`Note ${number}`}>
        {number}
      </a>
    </sup>
  );
}

export function CaseFigures({ visit, pageCase }: Props): VNode | null {
  if (!pageCase.banner?.figures.length) return null;
  const { section, figures } = pageCase.banner;
  return (
    <div class="case-figures" data-section={section.id}>
      <ul aria-label={highlightWords.totals[visit.lang]}>
        {figures.map(({ value, label, caveat, note, path }) => (
          <li key={label}>
            <strong>{path ? <a href={visit.href(path)}>{value}</a> : value}</strong>{' '}
            <span>
              {label}
              <NoteMark pageCase={pageCase} note={note} />
            </span>{' '}
            {caveat && <small>{caveat}</small>}
          </li>
        ))}
      </ul>
      {section.text && <PageText visit={visit} text={section.text} topHeading={2} />}
    </div>
  );
}

export async function findings(
  visit: Visit,
  _: Section,
  { cards, notes }: PageCase,
): Promise<Highlight | null> {
  const { lang } = visit;
  const w = inLang(highlightWords, lang);
  if (cards.length === 0) return null;
  const body = (
    <>
      <div class="block-cards" data-count={cards.length}>
        {cards.map((one, at) => (
          <FindingCard key={at} finding={one} lang={lang} noteNumber={notes.indexOf(noteText(one, lang)) + 1}>
            {one.key && (
              <p class="case-share no-print">
                <a href={visit.href(publicFindingPath(one.key))}>
                  {w.share}
                  <span class="visually-hidden">, {sentenceOf(one, lang)}</span>
                </a>
              </p>
            )}
          </FindingCard>
        ))}
      </div>
      {may(visit.viewer, registerPermissions, 'register.configure') && (
        <p class="case-caption no-print">
          <a href={visit.href(findingsPath)}>{w.chooseFindings}</a>
        </p>
      )}
    </>
  );
  return { title: w.findings, body };
}

/** While the companies have no layer, the team alone sees the section, with the way to give them one. */
export async function chain(visit: Visit, _: Section, { steps, cards }: PageCase): Promise<Highlight | null> {
  const { lang } = visit;
  if (!steps)
    return cards.length > 0 && mayFillLayers(visit)
      ? { title: highlightWords.chain[lang], body: <FillLayersLink visit={visit} /> }
      : null;
  return {
    title: sentenceOf(steps, lang),
    body: <BlockDrawing block={findingBlock(steps, lang)} lang={lang} />,
    more: { path: '/acteurs/paysage', label: highlightWords.landscape[lang] },
    finding: steps,
  };
}

export function CaseNotes({ visit, pageCase: { notes } }: Props): VNode | null {
  if (notes.length === 0) return null;
  return (
    <div class="case-notes">
      <NoteList notes={notes} label={highlightWords.notes[visit.lang]} />
    </div>
  );
}
