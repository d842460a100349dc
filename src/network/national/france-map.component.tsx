import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { isMember } from '#label/public.ts';
import { franceLayout } from '#register/public.ts';
import { placeName } from '../model/member.rules.ts';
import { mapWords } from './messages.ts';
import type { Network, Territory } from './network.rules.ts';

const classes = { held: 'm-member', perhaps: 'm-commune', none: 'm-land' } as const;
const widths = { wide: 560, narrow: 288 } as const;

function isCertain({ label }: Territory): boolean {
  return label === null || isMember(label.standing);
}

type Format = keyof typeof widths;
type Layout = ReturnType<typeof franceLayout> & { readonly format: string };

const recentLayouts = recentResults<Layout>(8);

export function layoutOf({ territories }: Network, lang: Lang, format: Format): Layout {
  const places = [...new Set([...territories.filter(isCertain), ...territories])].flatMap(
    ({ name, departments: [department] }) =>
      department === undefined ? [] : [{ name: placeName(name[lang]), department }],
  );
  return recentLayouts(JSON.stringify([format, places]), () => ({
    format,
    ...franceLayout(places, widths[format]),
  }));
}

interface Props {
  readonly lang: Lang;
  readonly network: Network;
}

/** The network on France. The table says the same in words: the drawing is one image to a screen reader. */
export function FranceMap({ lang, network }: Props): VNode {
  const formats: Format[] = ['wide', 'narrow'];
  const layouts = formats.map((format) => layoutOf(network, lang, format));
  const w = inLang(mapWords, lang);
  const held = new Set(network.territories.filter(isCertain).flatMap((one) => one.departments));
  const perhaps = new Set(network.territories.flatMap((one) => one.departments));
  return (
    <figure class="network-map">
      <div class="picture-frame france-map">
        {layouts.map(({ format, width, height, departments, captions, dots, names }) => (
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
                lang="fr"
                x={x}
                y={y}
                text-anchor={anchor}
                font-weight="600"
              >
                {text}
              </text>
            ))}
          </svg>
        ))}
      </div>
      {perhaps.size > held.size && (
        <figcaption>
          <ul class="picture-key">
            {(['held', 'perhaps'] as const).map((kind) => (
              <li key={kind}>
                <svg class="picture" aria-hidden="true" viewBox="0 0 32 20">
                  <rect class={classes[kind]} x="2" y="2" width="28" height="16" />
                </svg>
                {kind === 'held' ? w.keyHeld : w.keyPerhaps}
              </li>
            ))}
          </ul>
        </figcaption>
      )}
    </figure>
  );
}
