import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { franceLayout, outlinesCredit } from '#register/public.ts';
import { isMember } from '../model/label-on.rules.ts';
import type { NetworkRow } from './labels.queries.ts';
import { networkWords } from './messages.ts';

const classes = { held: 'm-member', perhaps: 'm-commune', none: 'm-land' } as const;
const widths = { wide: 720, narrow: 288 } as const;

/** The network on France. The list beside it says the same in words: the drawing is one image to a screen reader. */
export function FranceMap({ lang, network }: { lang: Lang; network: readonly NetworkRow[] }): VNode {
  const w = inLang(networkWords, lang);
  const members = network.filter((one) => isMember(one.standing));
  const held = new Set(members.flatMap((one) => one.departments));
  const perhaps = new Set(network.flatMap((one) => one.departments));
  const places = [...new Set([...members, ...network])].flatMap(({ title, departments: [department] }) =>
    // The year that ends a title is in the list.
    department === undefined ? [] : [{ name: title[lang].replace(/, \d{4}$/, ''), department }],
  );
  return (
    <figure class="stack" data-gap="small">
      <div class="picture-frame france-map">
        {Object.entries(widths).map(([format, width]) => {
          const { height, departments, captions, dots, names } = franceLayout(places, width);
          return (
            <svg
              key={format}
              class="picture"
              data-map={format}
              role="img"
              aria-label={w.mapSaid(held.size)}
              viewBox={`0 0 ${width} ${height}`}
            >
              {departments.map(({ code, name, path }) => (
                <path
                  key={code}
                  class={classes[held.has(code) ? 'held' : perhaps.has(code) ? 'perhaps' : 'none']}
                  stroke-width="0.6"
                  d={path}
                >
                  <title>{name}</title>
                </path>
              ))}
              {captions.map(({ text, x, y }) => (
                <text key={text} class="p-note p-small" x={x} y={y} text-anchor="middle">
                  {text}
                </text>
              ))}
              {names.map(({ leader }) => leader && <path key={leader} class="p-link" d={leader} />)}
              {dots.map(({ x, y }) => (
                <circle key={`${x} ${y}`} class="p-symbol" cx={x} cy={y} r="4" />
              ))}
              {names.map(({ text, x, y, anchor }) => (
                <text
                  key={`${x} ${y}`}
                  class="p-halo"
                  data-name
                  x={x}
                  y={y}
                  text-anchor={anchor}
                  font-weight="600"
                >
                  {text}
                </text>
              ))}
            </svg>
          );
        })}
      </div>
      <figcaption>
        <ul class="picture-key">
          {(['held', 'perhaps', 'none'] as const).map((kind) => (
            <li key={kind}>
              <svg class="picture" aria-hidden="true" viewBox="0 0 32 20">
                <rect class={classes[kind]} x="2" y="2" width="28" height="16" />
              </svg>
              {kind === 'held' ? w.keyHeld : kind === 'perhaps' ? w.keyPerhaps : w.keyNone}
            </li>
          ))}
        </ul>
        <small class="muted">{w.mapCredit(outlinesCredit)}</small>
      </figcaption>
    </figure>
  );
}
