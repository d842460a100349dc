import type { ComponentChildren, VNode } from 'preact';
import { Mark, MarksKey } from '#evidence/parts.tsx';
import { isOffered } from '#kit/context/areas.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { RichText } from '#kit/ui/rich-text/rich-text.tsx';
import { isHighlight, pages, type Section, type SectionKind, sectionAreas } from '../core/page.rules.ts';
import { hrefOf, langOf, PageText, TextLink } from '../core/text.component.tsx';
import { CaseNotes, type PageCase } from './case.component.tsx';
import { drawHighlight } from './highlights.component.tsx';
import { PageFigure } from './image.component.tsx';
import { actorLinks } from './items.component.tsx';
import { pageWords } from './messages.ts';
import { sectionBodies } from './section-bodies.component.tsx';

/** The territory's page folds dates and procedure. It folds its table of organisations once it has cards to show instead. */
function foldedKinds({ path }: Visit, sections: readonly Section[], hasCounts: boolean): SectionKind[] {
  if (path !== pages.territory.path) return [];
  const hasCards = sections.some(({ kind }) => kind === 'cards' || kind === 'highlights');
  return hasCards || hasCounts ? ['timeline', 'steps', 'actors'] : ['timeline', 'steps'];
}

const leadingKinds: readonly SectionKind[] = ['totals', 'findings', 'champions', 'chain'];
const openingKinds: readonly SectionKind[] = ['highlights', 'cards', ...leadingKinds];

const columnGroups: Partial<Record<SectionKind, string>> = { column: 'text', rounds: 'rows', events: 'rows' };

/**
 * The sections of a page. Columns that follow each other stand side by side, as do rounds and events. `first` comes
 * before them all, but after the figures and champions that open a page, or that follow its first cards.
 */
export async function drawSections(
  visit: Visit,
  pageCase: PageCase,
  first?: VNode,
): Promise<ComponentChildren> {
  const { sections } = pageCase;
  const folded = foldedKinds(visit, sections, pageCase.cards.length > 0);
  const drawn = await Promise.all(sections.map((section) => drawSection(visit, section, folded, pageCase)));
  const rows: ComponentChildren[][] = [];
  let group: string | undefined;
  for (const [at, section] of sections.entries()) {
    if (!drawn[at]) continue;
    if (!columnGroups[section.kind] || columnGroups[section.kind] !== group) rows.push([]);
    rows.at(-1)?.push(drawn[at]);
    group = columnGroups[section.kind];
  }
  const kinds = sections.filter((_, at) => drawn[at]).map((section) => section.kind);
  const end = kinds.findIndex((kind) => !openingKinds.includes(kind));
  const opening = end < 0 ? kinds : kinds.slice(0, end);
  const firstAt = opening.findLastIndex((kind) => leadingKinds.includes(kind)) + 1;
  if (first) rows.splice(firstAt, 0, [first]);
  return (
    <>
      {rows.map((row, at) =>
        row.length > 1 ? (
          <div key={String(at)} class="columns">
            {row}
          </div>
        ) : (
          row
        ),
      )}
      {sections.some((section, at) => drawn[at] && showsMarks(section)) && <MarksKey visit={visit} />}
      <CaseNotes visit={visit} pageCase={pageCase} />
    </>
  );
}

function showsMarks({ kind, sources = [], items = [] }: Section): boolean {
  return kind === 'figures' || sources.some((one) => one.mark) || items.some((one) => one.indicator);
}

async function drawSection(
  visit: Visit,
  section: Section,
  folded: readonly SectionKind[],
  pageCase: PageCase,
): Promise<VNode | null> {
  const { id, kind } = section;
  const title = section.title ?? (kind === 'documents' ? pageWords.documents : undefined);
  const { lang } = visit;
  if (!isOffered(visit.ctx, { area: sectionAreas[kind] })) return null;
  const sources = <Sources visit={visit} section={section} />;
  if (isHighlight(kind)) return drawHighlight(visit, kind, section, sources, pageCase);
  const body = await sectionBodies[kind]?.(visit, section);
  if (body === false) return null;
  const heading = title && (
    <h2 id={id} lang={langOf(title, visit)}>
      {title[lang]}
    </h2>
  );
  const figures = section.images?.map((image) => <PageFigure key={image.id} visit={visit} image={image} />);
  const content = (
    <>
      <SectionText visit={visit} section={section} topHeading={title ? 3 : 2} />
      {body}
      {(kind === 'text' || kind === 'column') && figures}
      {await actorLinks(visit, section.actors)}
      {section.links
        ?.filter(({ address }) => isOffered(visit.ctx, { path: address }))
        .map(({ label, address }) => (
          <p key={address} lang={langOf(label, visit)}>
            <TextLink visit={visit} address={address}>
              {label[lang]}
            </TextLink>
          </p>
        ))}
      {sources}
    </>
  );
  if (kind === 'picture')
    return (
      <section
        class="page-section page-picture"
        data-side={section.side}
        data-section={id}
        aria-labelledby={title && id}
      >
        <div class="stack">
          {heading}
          {content}
        </div>
        {figures}
      </section>
    );
  const isFolded = heading && folded.includes(kind);
  const drawn = (
    <section class="stack page-section" data-kind={kind} data-section={id} aria-labelledby={title && id}>
      {!isFolded && heading}
      {content}
    </section>
  );
  return isFolded ? <Fold title={heading}>{drawn}</Fold> : drawn;
}

function SectionText(props: { visit: Visit; section: Section; topHeading: number }): VNode | null {
  const { visit, section, topHeading } = props;
  const { text, syntax, pictures = [] } = section;
  if (!text) return null;
  if (!syntax) return <PageText visit={visit} text={text} topHeading={topHeading} />;
  // A page's pictures are served by their hash.
  const source = pictures.reduce(
    (all, one) => all.replaceAll(`(image:${one.id}`, `(image:${one.sha256}`),
    text[visit.lang],
  );
  return (
    <RichText
      visit={visit}
      text={source}
      lang={langOf(text, visit)}
      pictures={pictures.map((one) => ({ ...one, id: one.sha256 }))}
      images="/images"
      topHeading={topHeading}
      href={(address) => hrefOf(visit, address)}
    />
  );
}

function Sources({ visit, section }: { readonly visit: Visit; readonly section: Section }): VNode {
  const { lang } = visit;
  return (
    <>
      {section.sources?.map(({ publisher, url, published, mark }) => (
        <p key={publisher} class="muted">
          <small>
            {pageWords.sourceIs[lang]}{' '}
            <TextLink visit={visit} address={url}>
              {publisher}
            </TextLink>
            {published && `, ${formatPartialDate(published, lang)}`}{' '}
            {mark && <Mark visit={visit} mark={mark} />}
          </small>
        </p>
      ))}
    </>
  );
}
