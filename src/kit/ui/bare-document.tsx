import type { ComponentChildren, VNode } from 'preact';
import type { Visit } from '../http/visit.ts';

interface BareProps {
  readonly visit: Visit;
  readonly title: string;
  readonly head?: ComponentChildren;
  readonly isFramed?: boolean;
  readonly children: ComponentChildren;
}

/** Without the site's header, whose name, menu and signed-in person come from the database. */
export function BareDocument({ visit, title, head, isFramed, children }: BareProps): VNode {
  return (
    <html lang={visit.lang} data-light={isFramed || undefined}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{title}</title>
        <meta name="color-scheme" content="light dark" />
        <link rel="stylesheet" href={visit.site.styleHref} />
        <link rel="icon" href="/assets/mark.svg" />
        {head}
      </head>
      <body data-turbo="false" class={isFramed ? 'framed' : undefined}>
        <main class="page" id="main">
          {children}
        </main>
      </body>
    </html>
  );
}
