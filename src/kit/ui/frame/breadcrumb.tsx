import type { VNode } from 'preact';
import type { Lang } from '../../base/i18n.ts';
import { isOffered } from '../../context/areas.ts';
import { frameWords } from '../../http/messages.ts';
import type { Visit } from '../../http/visit.ts';

export interface Crumb {
  readonly path: string;
  readonly label: string;
}

export interface CrumbLink {
  readonly href: string;
  readonly label: string;
}

/** Those that this reader can follow. */
export function shownCrumbs({ site, href }: Visit, crumbs: readonly Crumb[]): CrumbLink[] {
  return crumbs
    .filter((crumb) => isOffered(site, crumb) && (site.record?.opens(crumb.path) ?? true))
    .map(({ path, label }) => ({ href: href(path), label }));
}

interface Props {
  readonly lang: Lang;
  readonly links: readonly CrumbLink[];
  readonly title: string;
}

export function Breadcrumb({ lang, links, title }: Props): VNode {
  return (
    <nav class="breadcrumb" aria-label={frameWords.breadcrumb[lang]}>
      <ol>
        {links.map(({ href, label }) => (
          <li key={href}>
            <a href={href}>{label}</a>
          </li>
        ))}
        <li aria-current="page">{title}</li>
      </ol>
    </nav>
  );
}
