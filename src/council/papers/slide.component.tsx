// A slide as markup, laid out like its page of the PDF (`kit/pdf/slides.typ`).
import type { VNode } from 'preact';
import { documentColours } from '#kit/pdf/document-colours.ts';
import { barLengths } from '#kit/pdf/pdf-document.ts';
import type { Slide, SlidePictures } from '#kit/pdf/slides.ts';

interface Props<Kind extends Slide['kind'] = Slide['kind']> {
  readonly slide: Extract<Slide, { kind: Kind }>;
  readonly pictures: SlidePictures;
}

function dataUrl(format: string, bytes: Buffer): string {
  return `data:image/${format};base64,${bytes.toString('base64')}`;
}

function Points({ items }: { readonly items: readonly string[] }): VNode | null {
  if (items.length === 0) return null;
  return (
    <ul class="slide-points" data-many={items.length > 6 || undefined}>
      {items.map((item) => (
        <li key={item}>{item}</li>
      ))}
    </ul>
  );
}

function Figures({ slide: { items } }: Pick<Props<'figures'>, 'slide'>): VNode {
  return (
    <ul class="slide-cards" data-count={items.length}>
      {items.map(({ label, value, note }) => (
        <li key={label}>
          <strong class="slide-figure" data-long={value.length > 9 || undefined}>
            {value}
          </strong>{' '}
          <b>{label}</b> <small>{note}</small>
        </li>
      ))}
    </ul>
  );
}

function Profiles({ slide: { items }, pictures }: Props<'profiles'>): VNode {
  return (
    <ul class="slide-cards" data-count={items.length}>
      {items.map(({ name, initials, detail, text, logo }) => {
        const png = logo && pictures.get(logo.sha256);
        return (
          <li key={name}>
            <b class="slide-profile">
              {png ? <img src={dataUrl('png', png)} alt="" /> : <span aria-hidden="true">{initials}</span>}{' '}
              {name}
            </b>{' '}
            <small>
              <strong>{detail}</strong>
            </small>{' '}
            <small>{text}</small>
          </li>
        );
      })}
    </ul>
  );
}

function Bars({ slide: { bars, map } }: Pick<Props<'bars'>, 'slide'>): VNode {
  const lengths = barLengths(bars);
  if (map && bars.length === 0)
    return (
      <img
        class="slide-map"
        style="inline-size:100%"
        src={dataUrl('svg+xml', Buffer.from(map.svg))}
        alt={map.alt}
      />
    );
  return (
    <div class="slide-columns">
      {map && <img class="slide-map" src={dataUrl('svg+xml', Buffer.from(map.svg))} alt={map.alt} />}
      <ul class="slide-bars">
        {bars.map(({ label, text }, rank) => (
          <li key={label} style={{ '--length': `${Math.round(100 * (lengths[rank] ?? 0))}%` }}>
            {label} <strong>{text}</strong>
          </li>
        ))}
      </ul>
    </div>
  );
}

function Content({ slide, pictures }: Props): VNode {
  switch (slide.kind) {
    case 'cover':
      return (
        <>
          {slide.lines.map((line) => (
            <p key={line}>{line}</p>
          ))}
        </>
      );
    case 'points':
      return <Points items={slide.items} />;
    case 'request':
      return (
        <>
          {slide.lead && (
            <p>
              <strong>{slide.lead}</strong>
            </p>
          )}
          <Points items={slide.items} />
          {slide.total && <p class="slide-total">{slide.total}</p>}
        </>
      );
    case 'figures':
      return <Figures slide={slide} />;
    case 'profiles':
      return <Profiles slide={slide} pictures={pictures} />;
    case 'bars':
      return <Bars slide={slide} />;
    case 'names':
      return (
        <div class="slide-columns">
          <p class="slide-count">
            <strong>{slide.value}</strong> {slide.label}
          </p>
          <Points items={slide.items} />
        </div>
      );
  }
}

export function SlideView({ slide, pictures, colour }: Props & { readonly colour: string | null }): VNode {
  const { deep, wash, bar } = documentColours(colour ?? undefined);
  const picture = slide.kind === 'cover' ? slide.picture : null;
  const jpeg = picture && pictures.get(picture.sha256);
  return (
    <div
      class="slide"
      lang="fr"
      data-kind={slide.kind}
      style={{ '--slide-deep': deep, '--slide-wash': wash, '--slide-bar': bar }}
    >
      <div class="slide-text">
        <h1>{slide.title}</h1>
        <div class="slide-content">
          <Content slide={slide} pictures={pictures} />
        </div>
        {slide.source && <p class="slide-source">{slide.source}</p>}
      </div>
      {jpeg && <img class="slide-picture" src={dataUrl('jpeg', jpeg)} alt={picture.alt} />}
    </div>
  );
}
