// A block as HTML. Labels and values are text, so a drawing is its own alternative.

import type { ComponentChildren, VNode } from 'preact';
import { addressIn, type Lang } from '../base/i18n.ts';
import type { Block, BlockContent, BlockOf, Item, Row } from '../blocks/block.ts';
import { timelineScale, yearsOf } from '../blocks/charts.ts';
import { dotsOf, dotsText } from '../blocks/dots.ts';
import { cellText, itemText, periodText } from '../blocks/text.ts';
import { valueText } from '../blocks/value.ts';
import { DataTable } from './data-table.tsx';
import { FictitiousKey, listedName } from './fictitious-name.tsx';

interface DrawingProps<Content = BlockContent> {
  readonly block: Content & { readonly title?: string };
  readonly lang: Lang;
  /** Without it, stored images are left out. */
  readonly imageAddress?: ((image: { readonly sha256: string }) => string) | undefined;
  /** Makes the address of a `path`. By default, the path in the reader's language. */
  readonly href?: ((path: string) => string) | undefined;
}

interface ViewProps extends DrawingProps<Block> {
  /** Of the title's heading; null where the title is already above the block. */
  readonly level?: 2 | 3 | 4 | null;
  /** In bold, under the title. */
  readonly subtitle?: string | undefined;
  /** The number of its note, which the page prints under the id `note-<number>`. Without it the note is in the block. */
  readonly noteNumber?: number | undefined;
  /** Several cards go in an element of the class `block-cards`. */
  readonly isCard?: boolean;
  /** Its note is behind a summary. */
  readonly foldsNote?: boolean;
  /** At its foot. */
  readonly children?: ComponentChildren;
}

const words = {
  source: { fr: 'Source et méthode', en: 'Source and method' },
  values: { fr: 'Les valeurs de l’image', en: 'The picture’s values' },
} as const;

const toneCount = 6;

export function BlockView({
  level = 3,
  subtitle,
  noteNumber,
  isCard,
  foldsNote,
  children,
  ...props
}: ViewProps): VNode {
  const { block, lang } = props;
  const Heading = `h${level ?? 3}` as const;
  const note = !noteNumber && block.note;
  return (
    <div
      class={isCard ? 'block block-card' : 'block'}
      data-kind={block.kind === 'chart' ? block.shape : block.kind}
    >
      {level && <Heading class="block-title">{block.title}</Heading>}
      {subtitle && <p class="block-subtitle">{subtitle}</p>}
      {(block.caption || noteNumber) && (
        <p class="block-caption">
          {block.caption || words.source[lang]}
          {noteNumber && (
            <sup>
              <a href={`#note-${noteNumber}`} aria-label={`Note ${noteNumber}`}>
                {noteNumber}
              </a>
            </sup>
          )}
        </p>
      )}
      <BlockDrawing {...props} />
      {block.caveat && <p class="block-caveat">{block.caveat}</p>}
      {note && foldsNote ? (
        <details class="block-note">
          <summary>{words.source[lang]}</summary>
          {note}
        </details>
      ) : (
        note && <p class="block-note">{note}</p>
      )}
      {children}
    </div>
  );
}

/** The notes that `noteNumber` leads to, from 1. */
export function NoteList(props: { readonly notes: readonly string[]; readonly label?: string }): VNode {
  return (
    <ol class="block-notes" aria-label={props.label}>
      {props.notes.map((note, rank) => (
        <li key={rank} id={`note-${rank + 1}`}>
          {note}
        </li>
      ))}
    </ol>
  );
}

/** A block's content, without its title, caption, caveat and note. */
export function BlockDrawing({ block, ...props }: DrawingProps): VNode {
  switch (block.kind) {
    case 'figures':
      return <Figures {...props} block={block} />;
    case 'table':
      return <Table {...props} block={block} />;
    case 'profiles':
      return <Profiles {...props} block={block} />;
    case 'timeline':
      return <Timeline {...props} block={block} />;
    case 'picture':
      return <Picture {...props} block={block} />;
    case 'chart': {
      const Chart = { bars: Bars, columns: Bars, steps: Steps, dots: Dots, parts: Parts }[block.shape];
      return <Chart {...props} block={block} />;
    }
  }
}

type PropsOf<Kind extends Block['kind']> = DrawingProps<Extract<BlockContent, { kind: Kind }>>;

function linked(
  text: ComponentChildren,
  path: string | undefined,
  { href, lang }: DrawingProps,
): ComponentChildren {
  return path ? <a href={href ? href(path) : addressIn(lang, path)}>{text}</a> : text;
}

function stateOf({ isMissing, isHighlighted, value }: Item): string | undefined {
  if (value.precision === 'unknown') return 'unknown';
  if (isMissing) return 'missing';
  return isHighlighted ? 'own' : undefined;
}

/** Each item's share of the largest. An unknown or negative value has none. */
function sizesOf(items: readonly Item[]): (string | undefined)[] {
  const largest = Math.max(...items.map(({ value }) => value.amount ?? 0)) || 1;
  return items.map(({ value: { amount } }) =>
    amount && amount > 0 ? (amount / largest).toFixed(3) : undefined,
  );
}

function Figures(props: PropsOf<'figures'>): VNode {
  const { block, lang } = props;
  return (
    <ul class="block-figures" data-count={block.items.length}>
      {block.items.map((item, rank) => (
        <li key={rank} data-state={stateOf(item)}>
          <strong>{itemText(item, lang)}</strong> <span>{linked(item.label, item.path, props)}</span>{' '}
          {item.note && <small>{item.note}</small>}
        </li>
      ))}
    </ul>
  );
}

function shaded(shades: readonly number[]): string {
  const [dark, medium] = shades.map((share) => `${(100 * share).toFixed(1)}%`);
  return `linear-gradient(var(--towards), var(--part-dark) ${dark}, var(--stratum-3) 0 ${medium}, var(--part-light) 0)`;
}

/** The style sheet turns columns into bars, and puts labels above bars, where there are fewer than `--needs` rem. */
function Bars(props: PropsOf<'chart'>): VNode {
  const { block, lang } = props;
  const { items, shape } = block;
  const sizes = sizesOf(items);
  const texts = items.map(({ value }) => valueText(value, lang));
  const longest = (all: readonly string[]): number => Math.max(0, ...all.map((text) => text.length));
  const allTexts = [...texts, ...items.flatMap(({ label, note = '' }) => [label, note])];
  const longestWord = longest(allTexts.flatMap((text) => text.split(/[ –]/)));
  const longestLabel = longest(items.flatMap(({ label, note = '' }) => [label, note]));
  const needs =
    shape === 'columns'
      ? items.length * (0.5 + 0.4 * longestWord)
      : 4 + 0.5 * longest(texts) + 0.25 * Math.min(longestLabel, 100);
  return (
    <div class="block-chart" style={{ '--needs': Math.max(10, Math.round(needs)), '--text': longest(texts) }}>
      <ol class="block-bars" data-shape={shape}>
        {items.map((item, rank) => (
          <li
            key={rank}
            data-state={stateOf(item)}
            style={sizes[rank] && { '--size': sizes[rank], '--fill': item.shades && shaded(item.shades) }}
          >
            <span>
              {linked(item.label, item.path, props)}
              {item.note && <small> {item.note}</small>}
            </span>{' '}
            <span class="block-value">{texts[rank]}</span>
          </li>
        ))}
      </ol>
    </div>
  );
}

function Steps({ block: { items }, lang }: PropsOf<'chart'>): VNode {
  const sizes = sizesOf(items);
  return (
    <div class="block-chart">
      <ol class="block-steps">
        {items.map(({ label, value, note }, rank) => (
          <li key={rank} style={{ '--size': sizes[rank] ?? '0' }}>
            <span>
              <strong>{valueText(value, lang)}</strong> {label}
            </span>{' '}
            {note && <small>{note}</small>}
          </li>
        ))}
      </ol>
    </div>
  );
}

function Dots({ block, lang }: PropsOf<'chart'>): VNode {
  const [count = 0, total = 0] = block.items.map(({ value }) => value.amount ?? 0);
  const { lit, all } = dotsOf({ count, total });
  const columns = all > 75 ? 20 : Math.max(12, Math.ceil(all / 5));
  return (
    <div class="block-dots">
      <svg aria-hidden="true" viewBox={`0 0 ${columns * 10} ${Math.ceil(all / columns) * 10}`}>
        {Array.from({ length: all }, (_, at) => (
          <circle
            key={at}
            cx={(at % columns) * 10 + 5}
            cy={Math.floor(at / columns) * 10 + 5}
            r="4.2"
            data-state={at < lit ? 'own' : undefined}
          />
        ))}
      </svg>
      <p>{dotsText({ count, total }, lang)}</p>
    </div>
  );
}

function Parts(props: PropsOf<'chart'>): VNode {
  const { block, lang } = props;
  const sizes = sizesOf(block.items);
  const marks = (item: Item, rank: number): Record<string, string | number | undefined> => ({
    'data-tone': rank % toneCount,
    'data-state': stateOf(item),
  });
  return (
    <div class="block-parts">
      <div aria-hidden="true">
        {block.items.map(
          (item, rank) =>
            sizes[rank] && (
              <span key={rank} {...marks(item, rank)} style={{ '--size': sizes[rank] }}>
                <b>{valueText(item.value, lang)}</b>
              </span>
            ),
        )}
      </div>
      <ul class="block-key">
        {block.items.map((item, rank) => (
          <li key={rank} {...marks(item, rank)}>
            {linked(item.label, item.path, props)} <b>{valueText(item.value, lang)}</b>{' '}
            {item.note && <small>· {item.note}</small>}
          </li>
        ))}
      </ul>
    </div>
  );
}

function Table({ block: { head, rows, title = '' }, lang }: PropsOf<'table'>): VNode {
  const columns = head.map((name, rank) => {
    const num = rows.some(({ cells }) => cells[rank] instanceof Object);
    return { head: name, num, text: !num, cell: ({ cells }: Row) => cellText(cells[rank] ?? null, lang) };
  });
  return (
    <DataTable<Row>
      caption={title}
      hideCaption
      scroll={columns.slice(1).every(({ num }) => num)}
      rows={rows}
      rowAttributes={({ isTotal }) => ({ 'data-state': isTotal ? 'total' : undefined })}
      columns={columns}
    />
  );
}

function Profiles(props: PropsOf<'profiles'>): VNode {
  const { block, lang, imageAddress } = props;
  const List = block.isRanked ? 'ol' : 'ul';
  const list = (
    <List class="block-profiles">
      {block.items.map(
        ({ name, initials, image, tone, badge, detail, text, textLang, facts = [], path }, rank) => (
          <li key={rank} data-tone={image || initials ? undefined : ((tone ?? 0) + 1) % toneCount}>
            {image && imageAddress ? (
              <img class="logo" data-size="medium" src={imageAddress(image)} alt="" loading="lazy" />
            ) : (
              initials && (
                <span
                  class="logo"
                  data-size="medium"
                  data-tone={tone}
                  data-letters={initials}
                  aria-hidden="true"
                />
              )
            )}
            <div>
              <p>
                <strong>{linked(listedName(name), path, props)}</strong>{' '}
                {badge && <span class="block-badge">{badge}</span>}
              </p>{' '}
              {detail && <p class="block-detail">{detail}</p>} {text && <p lang={textLang}>{text}</p>}{' '}
              {facts.length > 0 && (
                <dl>
                  {facts.map(({ label, value }) => (
                    <div key={label}>
                      <dt>{label}</dt> <dd>
                        {typeof value === 'string' ? value : valueText(value, lang)}
                      </dd>{' '}
                    </div>
                  ))}
                </dl>
              )}
            </div>
          </li>
        ),
      )}
    </List>
  );
  return (
    <>
      {list}
      <FictitiousKey names={block.items.map(({ name }) => name)} lang={lang} />
    </>
  );
}

function Timeline({ block, lang }: PropsOf<'timeline'>): VNode {
  const { items } = block;
  const { min: first, max } = timelineScale(block);
  const count = max - first;
  const every = Math.ceil(count / 6);
  const share = (years: number): string => (years / count).toFixed(3);
  return (
    <div class="block-chart">
      <ol class="block-timeline" style={{ '--count': count }}>
        <li aria-hidden="true">
          <span class="block-years">
            {Array.from({ length: count }, (_, at) => (
              <small key={at}>{at % every === 0 && first + at}</small>
            ))}
          </span>
        </li>
        {items.map((item, rank) => {
          const span = yearsOf(item);
          return (
            <li key={rank} data-tone={((item.tone ?? 0) + 1) % toneCount}>
              <strong>{item.label}</strong>{' '}
              {span ? (
                <span
                  class="block-period"
                  title={periodText(item, lang)}
                  style={{ '--from': share(span[0] - first), '--size': share(span[1] - span[0]) }}
                >
                  <span class="visually-hidden">{periodText(item, lang)}</span>
                </span>
              ) : (
                <small>{periodText(item, lang)}</small>
              )}{' '}
              {item.value && <b>{valueText(item.value, lang)}</b>}
            </li>
          );
        })}
      </ol>
    </div>
  );
}

function Picture({ block, ...props }: PropsOf<'picture'>): VNode {
  const { image, alt, credit, items, values = [] } = block;
  const src =
    'svg' in image
      ? `data:image/svg+xml;base64,${Buffer.from(image.svg).toString('base64')}`
      : props.imageAddress?.(image);
  const bars = (list: BlockOf<'chart'>['items']): VNode => (
    <Bars {...props} block={{ kind: 'chart', shape: 'bars', items: list }} />
  );
  return (
    <div class="block-picture">
      {src && (
        <div>
          <img src={src} alt={alt} />
          {credit && <small>{credit}</small>}
        </div>
      )}
      {items.length > 0 && bars(items)}
      {values.length > 0 && (
        <details>
          <summary>{words.values[props.lang]}</summary>
          {bars(values)}
        </details>
      )}
    </div>
  );
}
