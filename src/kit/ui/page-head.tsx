import { type ComponentChildren, isValidElement, type VNode } from 'preact';
import type { Lang, Said } from '../base/i18n.ts';
import { type InArea, isOffered, offered } from '../context/areas.ts';
import { frameWords } from '../http/messages.ts';
import type { Visit } from '../http/visit.ts';
import { Icon, type IconName } from './icons/icon.tsx';
import { Menu } from './menu.tsx';

export interface Heading {
  /** A short line above the h1. */
  readonly kicker?: ComponentChildren;
  /** The h1; the page's title by default. */
  readonly text?: string | undefined;
  /** Of the h1, where it is not the page's. */
  readonly lang?: Lang | undefined;
  /** The badges of the record's state, beside the h1. */
  readonly state?: ComponentChildren;
  readonly lead?: ComponentChildren;
  /** Markup under the lead. */
  readonly details?: ComponentChildren;
}

interface ActionLink extends InArea {
  readonly path: string;
  readonly label: string;
  /** The page's main button. Only the first action that says so is drawn as such. */
  readonly main?: boolean;
  /** With an icon, a second action stays beside the main button. The others go in the menu. */
  readonly icon?: IconName;
  /** It deletes, withdraws or cancels: always in the menu, and last. */
  readonly destroys?: boolean;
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
  /** On a working page: its breadcrumb, and the badge of the example. */
  readonly trail?: ComponentChildren;
  readonly mark?: ComponentChildren;
}

export function PageHead({ visit, title, heading, actions, trail, mark }: HeadProps): VNode {
  const shown = shownActions(visit, actions);
  const h1 = <h1 lang={heading.lang}>{heading.text ?? title}</h1>;
  return (
    <header class="page-head" data-actions={shown.length > 0 ? '' : undefined}>
      <div>
        {trail}
        {heading.kicker && <p class="page-kicker">{heading.kicker}</p>}
        {heading.state || mark ? (
          <div class="page-title">
            {h1} {heading.state} {mark}
          </div>
        ) : (
          h1
        )}
        {heading.lead && <p class="lead">{heading.lead}</p>}
        {heading.details}
      </div>
      <Actions visit={visit} shown={shown} folded={visit.site.menu ? secondaryLinks(shown) : []} />
    </header>
  );
}

type ShownAction = ActionLink | VNode;

export function shownActions({ site }: Visit, actions: readonly PageAction[]): ShownAction[] {
  return actions.filter((one) => !!one).filter((one) => !isLink(one) || isOffered(site, one));
}

export function mainLink(shown: readonly ShownAction[]): ShownAction | undefined {
  return shown.find((one) => isLink(one) && one.main);
}

/** The links that a working page puts in its menu. Without a dark button, the first action stays in view, and so do a mere two. */
export function secondaryLinks(shown: readonly ShownAction[]): ShownAction[] {
  const links = shown.filter(isLink);
  const destroying = links.filter((one) => one.destroys);
  const others = shown.filter((one) => !isLink(one) || !one.destroys);
  const main = mainLink(others);
  if (!main && others.length <= 2) return destroying;
  const folded = others.filter((one) => isLink(one) && !one.icon && one !== (main ?? others[0]));
  return [...folded, ...destroying];
}

interface ActionsProps {
  readonly visit: Visit;
  readonly shown: readonly ShownAction[];
  /** Those of `shown` that go in the menu. */
  readonly folded: readonly ShownAction[];
}

export function Actions({ visit, shown, folded }: ActionsProps): VNode | null {
  if (shown.length === 0) return null;
  const main = mainLink(shown);
  const draw = (one: ShownAction): VNode => {
    if (!isLink(one)) return one;
    const look = folded.includes(one)
      ? { 'data-destroys': one.destroys ? '' : undefined }
      : { class: 'button', 'data-kind': one === main ? undefined : 'secondary' };
    return (
      <a key={one.path} {...look} href={visit.href(one.path)}>
        {one.icon && <Icon name={one.icon} />}
        {one.label}
      </a>
    );
  };
  return (
    <div class="page-actions no-print">
      {shown.filter((one) => !folded.includes(one)).map(draw)}
      {folded.length > 0 && (
        <Menu id="page-menu" icon="more" label={frameWords.moreActions[visit.lang]}>
          {folded.map(draw)}
        </Menu>
      )}
    </div>
  );
}

function isLink(action: ShownAction): action is ActionLink {
  return !isValidElement(action);
}

interface TabsProps {
  readonly visit: Visit;
  readonly tabs: readonly Tab[];
  /** Views of one list are small buttons, under the row of tabs. */
  readonly kind?: 'views';
  /** Tells a page's second row of tabs from its first. */
  readonly label?: Said;
}

export function Tabs({ visit, tabs, kind, label: name = frameWords.tabs }: TabsProps): VNode {
  return (
    <nav class={kind ? 'list-views no-print' : 'no-print'} aria-label={name[visit.lang]}>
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
