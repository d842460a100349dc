import type { ComponentChildren, VNode } from 'preact';

interface CardProps {
  /** Of the heading, for links to the card. */
  readonly id?: string;
  readonly title?: ComponentChildren;
  readonly level?: 'h2' | 'h3';
  /** Where the whole of what the card sums up is read. `href` comes from `visit.href`. */
  readonly link?: { readonly href: string; readonly label: string } | false | null | undefined;
  readonly children: ComponentChildren;
}

/** A white box with a heading, and a link at the end of that heading's line. */
export function Card({ id, title, level: Heading = 'h2', link, children }: CardProps): VNode {
  return (
    <section class="panel" aria-labelledby={title ? id : undefined}>
      {title && (
        <div class="panel-head">
          <Heading id={id}>{title}</Heading>
          {link && <a href={link.href}>{link.label}</a>}
        </div>
      )}
      {children}
    </section>
  );
}

/** Cards of the same height, side by side where there is room. */
export function CardColumns({ children }: { readonly children: ComponentChildren }): VNode {
  return (
    <div class="columns" data-align="stretch">
      {children}
    </div>
  );
}

export interface CardRow {
  /** An icon or a logo. */
  readonly picture?: ComponentChildren;
  readonly text: ComponentChildren;
  readonly href?: string | undefined;
  /** A smaller line under the text. */
  readonly detail?: ComponentChildren;
  /** At the end of the line: a figure, a bar, a badge or a button. */
  readonly end?: ComponentChildren;
}

/** A card's short list, one line for each thing. */
export function CardRows({ rows }: { readonly rows: readonly CardRow[] }): VNode | null {
  if (rows.length === 0) return null;
  return (
    <ul class="card-rows">
      {rows.map(({ picture, text, href, detail, end }, rank) => (
        <li key={rank}>
          {picture}
          <div class="card-row-text">
            {href ? <a href={href}>{text}</a> : text} {detail && <small>{detail}</small>}
          </div>{' '}
          {end && <div class="card-row-end">{end}</div>}
        </li>
      ))}
    </ul>
  );
}
