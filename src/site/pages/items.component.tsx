import type { VNode } from 'preact';
import { FigureInline } from '#evidence/parts.tsx';
import { figuresOf } from '#evidence/public.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { actorNames, countActors, everyActor } from '#register/public.ts';
import type { PageImage, Section, SectionItem } from '../core/page.rules.ts';
import { hrefOf, langOf, TextLink } from '../core/text.component.tsx';
import { pageWords } from './messages.ts';

interface Card {
  readonly path: string;
  readonly title: string;
  readonly text?: string | undefined;
}

/** Cards that each lead to one page. */
export function LinkCards({
  visit,
  cards,
  level: Title = 'h3',
}: {
  visit: Visit;
  cards: readonly Card[];
  level?: 'h2' | 'h3';
}): VNode {
  return (
    <ul class="cards">
      {cards.map(({ path, title, text }) => (
        <li key={path} class="card">
          <Title class="card-title">
            <a href={hrefOf(visit, path)}>{title}</a>
          </Title>
          {text && <p>{text}</p>}
        </li>
      ))}
    </ul>
  );
}

/** The items of a section, as cards, highlights, layers or steps. */
export async function itemList(visit: Visit, { kind, items = [], images = [] }: Section): Promise<VNode> {
  const drawn = await Promise.all(
    items.map((item) =>
      drawItem(
        visit,
        kind,
        item,
        images.find(({ id }) => id === item.image),
      ),
    ),
  );
  if (kind === 'cards') return <ul class="cards">{drawn}</ul>;
  return <ol class={kind === 'layers' ? 'strata' : kind === 'steps' ? 'thread' : 'axes'}>{drawn}</ol>;
}

/** Links to actors' profiles; one that is no longer listed is left out. */
export async function actorLinks(visit: Visit, slugs: readonly string[] = []): Promise<VNode | null> {
  const names = await actorNames(visit.ctx, slugs);
  if (names.size === 0) return null;
  return (
    <p>
      {slugs
        .filter((slug) => names.has(slug))
        .map((slug, at) => [
          at > 0 && ', ',
          <a key={slug} href={visit.href(`/acteurs/${slug}`)}>
            {names.get(slug)}
          </a>,
        ])}
      .
    </p>
  );
}

async function drawItem(
  visit: Visit,
  kind: Section['kind'],
  item: SectionItem,
  image: PageImage | undefined,
): Promise<VNode> {
  const title = <span lang={langOf(item.title, visit)}>{item.title[visit.lang]}</span>;
  const text = item.text && (
    <span class={item.unknown && 'unknown'} lang={langOf(item.text, visit)}>
      {item.text[visit.lang]}
    </span>
  );
  const linked = (content: VNode): VNode => (
    <TextLink visit={visit} address={item.address}>
      {content}
    </TextLink>
  );
  const [figure, ...register] = await Promise.all([
    figureValues(visit, item),
    actorLinks(visit, item.actors),
    actorCount(visit, item),
  ]);
  if (kind === 'steps')
    return (
      <li class="thread-step" data-state={item.unknown && 'missing'}>
        {text && <p class="thread-kind">{title}</p>}
        <p class="thread-name">
          {figure} {linked(text ?? title)}
        </p>
        {register}
      </li>
    );
  const rest = (
    <>
      {(figure || text) && (
        <p>
          {figure} {text}
        </p>
      )}
      {register}
    </>
  );
  if (kind === 'layers')
    return (
      <li class="stratum">
        <p class="stratum-name">{linked(title)}</p>
        {rest}
      </li>
    );
  return (
    <li class={kind === 'cards' ? 'card' : 'axis'}>
      {image ? (
        <div class="item-portrait">
          <img src={`/images/${image.files[0].sha256}`} alt="" width={80} height={80} loading="lazy" />
          <h3>{linked(title)}</h3>
        </div>
      ) : (
        <h3>{linked(title)}</h3>
      )}
      {rest}
    </li>
  );
}

/** Every value of the item's indicator: none is picked among rivals. */
async function figureValues(visit: Visit, item: SectionItem): Promise<VNode | null> {
  const [one] = item.indicator ? await figuresOf(visit.ctx, [item.indicator]) : [];
  if (!one) return null;
  return (
    <>
      {one.figures.map((figure, at) => [
        at > 0 && ' / ',
        <FigureInline key={figure.id} visit={visit} indicator={one.indicator} figure={figure} />,
      ])}
    </>
  );
}

async function actorCount(visit: Visit, { filter }: SectionItem): Promise<VNode | null> {
  if (!filter) return null;
  const [facet = '', value = ''] = filter.split('=');
  const { total } = await countActors(visit.ctx, { ...everyActor, [facet]: [value] });
  const singular = visit.lang === 'fr' ? total < 2 : total === 1;
  return (
    <p>
      <a href={visit.href(`/acteurs?${filter}`)}>
        {formatNumber(total, visit.lang)} {pageWords[singular ? 'listedOne' : 'listedMany'][visit.lang]}
      </a>
    </p>
  );
}
