// The frame of the directory's four views: one bar, then the view.
import type { ComponentChildren, VNode } from 'preact';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { importPermissions } from '#register/actors/core/permissions.ts';
import { addressOf } from '#register/actors/model/filters.rules.ts';
import { type Extra, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { FacetForm } from '#register/actors/search/filters.component.tsx';
import type { Looking } from '#register/actors/search/filters.queries.ts';
import { lookingWords } from '#register/observatory/charts/messages.ts';

const views = ['list', 'landscape', 'graph', 'dashboard'] as const;
export type View = (typeof views)[number];

interface FrameOptions
  extends Pick<PageOptions, 'title' | 'description' | 'listedAt' | 'feed'>,
    Pick<Looking, 'request' | 'counts'> {
  readonly view: View;
  /** What the view asks besides the filters. */
  readonly extra: Extra;
  readonly besideSearch?: ComponentChildren;
  readonly body: ComponentChildren;
}

/** On a working page the frame writes the h1. Elsewhere the view does, with `ViewTitle`. */
export function viewPage(
  visit: Visit,
  { view, request, counts, extra, besideSearch, body, ...options }: FrameOptions,
): Response {
  const { lang } = visit;
  const actions = [
    { path: '/acteurs/nouveau', label: editWords.add[lang], main: true },
    { path: '/acteurs/imports/nouveau', label: editWords.importSpreadsheet[lang] },
  ];
  const mayAdd = view === 'list' && may(visit.viewer, importPermissions, 'import.keep');
  return page(visit, {
    ...options,
    layout: 'explorer page',
    ...(visit.site.menu && { actions: mayAdd ? actions : [] }),
    body: (
      <>
        <div class="explorer-bar no-print">
          <FacetForm visit={visit} request={request} counts={counts} extra={extra}>
            {besideSearch}
          </FacetForm>
          <nav class="view-switch" aria-label={lookingWords.tabs[lang]}>
            {views.map((one) => (
              <a
                key={one}
                href={visit.href(addressOf(picturePaths[one], { filters: request.filters }))}
                aria-current={one === view ? 'page' : undefined}
              >
                {lookingWords[one][lang]}
              </a>
            ))}
          </nav>
        </div>
        {body}
      </>
    ),
  });
}

export function ViewTitle({
  visit,
  text,
  isHidden,
}: {
  visit: Visit;
  text: string;
  isHidden?: boolean;
}): VNode | null {
  return visit.site.menu ? null : <h1 class={isHidden ? 'visually-hidden' : undefined}>{text}</h1>;
}
