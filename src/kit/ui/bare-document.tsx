import type { ComponentChildren, VNode } from 'preact';
import type { Visit } from '../http/visit.ts';
import { Brand } from './frame-parts.tsx';

interface BareProps {
  readonly visit: Visit;
  readonly title: string;
  readonly head?: ComponentChildren;
  readonly isFramed?: boolean;
  /** With the name, logo and colours of the visit's frame. */
  readonly isBranded?: boolean;
  readonly children: ComponentChildren;
}

/** Without the site's menu and the signed-in person, which come from the database. */
export function BareDocument({ visit, title, head, isFramed, isBranded, children }: BareProps): VNode {
  const identity = isBranded ? visit.site.identity : null;
  const colours = identity?.palette && { 'data-brand': '', style: identity.palette };
  return (
    <html lang={visit.lang} data-light={isFramed || undefined}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{identity ? `${title} · ${identity.name}` : title}</title>
        <meta name="color-scheme" content="light dark" />
        <link rel="stylesheet" href={visit.site.styleHref} />
        <link rel="icon" href={identity?.logo ?? '/assets/mark.svg'} />
        {head}
      </head>
      <body data-turbo="false" class={isFramed ? 'framed' : undefined} {...colours}>
        {identity && !isFramed && (
          <header class="site-header">
            <div class="site-header-bar">
              <Brand visit={visit} path={identity.home} />
            </div>
          </header>
        )}
        <main class="page" id="main">
          {children}
        </main>
      </body>
    </html>
  );
}
