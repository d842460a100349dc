import type { VNode } from 'preact';
import { addressIn } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { barLengths } from '#kit/pdf/pdf-document.ts';
import { FindingDrawing, Logo } from '#register/parts.tsx';
import { inBoth } from '#register/public.ts';
import type { BlockNotes } from '../../../model/block-notes.rules.ts';
import { type AnswerBlock, fileId } from '../../../model/rich-answer.rules.ts';
import { blockCaption, blockCaveat, isApart, sourceLine } from '../../../model/rich-answer-text.rules.ts';
import { colouredMap, svgIn } from './map.rules.ts';
import { embedWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly block: AnswerBlock;
  /** The path below which this reader finds the dossier's pictures. */
  readonly images: string;
  /** Of the page, which then prints its source and method. */
  readonly notes?: BlockNotes | undefined;
}

/** A block's values, then their date and source. */
export function BlockContent(props: Props): VNode {
  const { visit, block, notes } = props;
  const { remark, claim } = block[visit.lang];
  const caveat = blockCaveat(block, visit.lang);
  const byKind = { figures: Figures, chart: Bars, map: TownMap, champions: Champions }[block.kind];
  const Display = block.shape && remark ? Finding : byKind;
  const caption = blockCaption(block, visit.lang);
  if (notes) {
    const number = notes.numberOf(block);
    return (
      <div class="answer-block">
        <p class="finding-caption">
          {caption || embedWords.source[visit.lang]}
          <sup>
            <a href={`#note-${number}`} aria-label={`Note ${number}`}>
              {number}
            </a>
          </sup>
        </p>
        <Display {...props} />
        {caveat && <p class="finding-caveat">{caveat}</p>}
      </div>
    );
  }
  return (
    <div class="answer-block">
      {claim && <p class="finding-caption">{caption}</p>}
      <Display {...props} />
      {caveat && !remark && <p class="finding-caveat">{caveat}</p>}
      <p class="answer-note">{sourceLine(block, visit.lang)}</p>
      <details class="answer-note">
        <summary>{embedWords.definition[visit.lang]}</summary>
        <p>{block[visit.lang].definition}</p>
      </details>
    </div>
  );
}

function Finding({ visit: { lang }, block }: Props): VNode {
  const { shape = 'bars' } = block;
  const items = block[lang].items.map(({ label, text, note, value, isHighlighted = false }) => ({
    label: inBoth(() => label),
    text: inBoth(() => text),
    ...(note && { note: inBoth(() => note) }),
    value: value ?? 0,
    isHighlighted,
  }));
  const [count = 0, total = 0] = items.map(({ value }) => value);
  return (
    <FindingDrawing
      lang={lang}
      picture={shape === 'dots' ? { kind: shape, count, total } : { kind: shape, items }}
    />
  );
}

function Figures({ visit, block }: Props): VNode {
  const { items } = block[visit.lang];
  return (
    <ul class="answer-figures" data-count={items.length}>
      {items.map(({ text, label, note, path }) => (
        <li key={label}>
          <strong>{text}</strong> <b>{path ? <a href={addressIn(visit.lang, path)}>{label}</a> : label}</b>{' '}
          <span class="answer-note">{note}</span>
        </li>
      ))}
    </ul>
  );
}

function Bars({ visit, block }: Props): VNode {
  const items = block[visit.lang].items.toSorted((a, b) => Number(isApart(a)) - Number(isApart(b)));
  const lengths = barLengths(items);
  return (
    <ul
      class="answer-bars"
      data-shape={block.shape}
      style={{ '--count': items.filter((one) => !isApart(one)).length }}
    >
      {items.map((item, rank) => (
        <li
          key={item.label}
          data-apart={isApart(item) || undefined}
          style={lengths[rank] ? { '--size': lengths[rank].toFixed(3) } : undefined}
        >
          <span>{isApart(item) ? embedWords.notDrawn[visit.lang](item.label) : item.label}</span>{' '}
          <span>
            <strong>{item.text}</strong> {item.note && <span class="answer-note">({item.note})</span>}
          </span>
          {lengths[rank] !== null && (
            <svg aria-hidden="true" width="100%" height="8">
              <rect width={`${(100 * (lengths[rank] ?? 0)).toFixed(1)}%`} height="8" rx="4" />
            </svg>
          )}
        </li>
      ))}
    </ul>
  );
}

function TownMap(props: Props): VNode {
  const { visit, block, images } = props;
  const drawn = svgIn(block, visit.lang);
  const svg = drawn && Buffer.from(colouredMap(drawn, visit.site.identity.colour)).toString('base64');
  const src = block.picture
    ? visit.href(`${images}/${fileId(block.picture)}`)
    : svg && `data:image/svg+xml;base64,${svg}`;
  if (src && block.isWide)
    return (
      <>
        <div class="answer-map">
          <img src={src} alt={block[visit.lang].title} />
        </div>
        <details class="answer-note">
          <summary>{embedWords.values[visit.lang]}</summary>
          <Bars {...props} />
        </details>
      </>
    );
  return (
    <div class="answer-map">
      {src && (
        <div>
          <img src={src} alt={embedWords.mapAlt[visit.lang]} />
          <p class="answer-note">{block.credit}</p>
        </div>
      )}
      <Bars {...props} />
    </div>
  );
}

function Champions({ visit, block, images }: Props): VNode {
  return (
    <ul class="answer-champions">
      {block[visit.lang].items.map(({ label, text, note, figures = [] }, rank) => {
        const logo = block.logos?.[rank];
        return (
          <li key={label}>
            <Logo
              name={label}
              logo={null}
              size="medium"
              src={logo ? visit.href(`${images}/${fileId(logo)}`) : null}
            />
            <p>
              <strong>{label}</strong> <span>{text}</span>{' '}
              {figures.length > 0 && (
                <span class="answer-champion-figures">
                  {figures.map((one) => (
                    <span key={one.label}>
                      <b>{one.value}</b> {one.label}{' '}
                    </span>
                  ))}
                </span>
              )}
              <span class="answer-note">{note}</span>
            </p>
          </li>
        );
      })}
    </ul>
  );
}
