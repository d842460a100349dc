import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { reviewWords as w } from './messages.ts';

export function reviewPath(slug: string, year: number, format?: 'pdf' | 'pptx'): string {
  return `/candidatures/${slug}/suivi/bilan?annee=${year}${format ? `&format=${format}` : ''}`;
}

/** It stays in view beside a page's main button, and may lead to a file. */
export function plainButton({ href }: Visit, path: string, label: string): VNode {
  return (
    <a key={path} class="button" data-kind="secondary" data-turbo="false" href={href(path)}>
      {label}
    </a>
  );
}

export function reviewButtons(visit: Visit, slug: string, year: number): VNode[] {
  return [
    plainButton(visit, reviewPath(slug, year), w.title[visit.lang](year)),
    plainButton(visit, reviewPath(slug, year, 'pptx'), w.pptx[visit.lang]),
  ];
}
