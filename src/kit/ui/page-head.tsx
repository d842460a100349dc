import { type ComponentChildren, isValidElement, type VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { type InArea, isOffered, offered } from '../context/areas.ts';
import { frameWords } from '../http/messages.ts';
import type { Visit } from '../http/visit.ts';

export interface Heading {
  /** A short line above the h1. */
  readonly kicker?: ComponentChildren;
  /** The h1; the page's title by default. */
  readonly text?: string | undefined;
  readonly lead?: ComponentChildren;
  /** Markup under the lead, such as a state badge. */
  readonly details?: ComponentChildren;
}

interface ActionLink extends InArea {
  readonly path: string;
  readonly label: string;
  /** The page's main button. Only the first action that says so is drawn as such. */
  readonly main?: boolean;
}

/** A link drawn as a button, or markup such as a form with one button. `false` and `null` are left out. */
export type PageAction = ActionLink | VNode | false | null | undefined;

export interface Tab extends InArea {
  readonly path: string;
  readonly label: string;
  /** How many things wait there. Zero is not shown. */
  readonly count?: number | undefined;
  /** By default, the tab whose path is the page's. */
  readonly current?: boolean;
}

interface HeadProps {
  readonly visit: Visit;
  readonly title: string;
  readonly heading: Heading;
  readonly actions: readonly PageAction[];
}

export function PageHead({ visit, title, heading, actions }: HeadProps): VNode {
  const shown = actions.filter((one) => !!one).filter((one) => !isLink(one) || isOffered(visit.site, one));
  const main = shown.find((one) => isLink(one) && one.main);
  return (
    <header class="page-head" data-actions={shown.length > 0 ? '' : undefined}>
      <div>
        {heading.kicker && <p class="page-kicker">{heading.kicker}</p>}
        <h1>{heading.text ?? title}</h1>
        {heading.lead && <p class="lead">{heading.lead}</p>}
        {heading.details}
      </div>
      {shown.length > 0 && (
        <div class="page-actions no-print">
          {shown.map((one) =>
            isLink(one) ? (
              <a
                key={one.path}
                class="button"
                data-kind={one === main ? undefined : 'secondary'}
                href={visit.href(one.path)}
              >
                {one.label}
              </a>
            ) : (
              one
            ),
          )}
        </div>
      )}
    </header>
  );
}

export function isLink(action: ActionLink | VNode): action is ActionLink {
  return !isValidElement(action);
}

export function Tabs({ visit, tabs }: { visit: Visit; tabs: readonly Tab[] }): VNode {
  return (
    <nav class="no-print" aria-label={inLang(frameWords, visit.lang).tabs}>
      <ul class="view-tabs">
        {offered(visit.site, tabs).map(({ path, label, count, current = path === visit.path }) => (
          <li key={path}>
            <a href={visit.href(path)} aria-current={current ? 'page' : undefined}>
              {label}
              <Count count={count ?? 0} />
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

export function Count({ count }: { count: number }): VNode | null {
  if (count === 0) return null;
  return (
    <>
      {' '}
      <span class="waiting-count">{count}</span>
    </>
  );
}
