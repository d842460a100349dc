// Applies a list's search, filters, order and groups at once. Turbo fetches the page without its menus, and only what differs is redrawn.
import { cache, morphChildren, navigator, visit } from '@hotwired/turbo';
import { closeMenus, editorElement, placeEditor, startMenus } from './menus.island.ts';
import { mainOnlyHeader, withoutTable } from './names.ts';
import { startPanel } from './panel.island.ts';
import { setSelection, startSelection } from './selection.island.ts';

const typingPauseMs = 250;

/** The address that is on its way, and the link or form that asked for it. */
let update: { readonly url: URL; readonly source: Element } | null = null;
let typing: ReturnType<typeof setTimeout> | undefined;

export function startLists(): void {
  startMenus();
  startPanel();
  startSelection();
  applyFormsAtOnce();
  skipUnchangedLanguage();
  document.addEventListener('turbo:click', followOwnLink, true);
  document.addEventListener('turbo:before-fetch-request', (event) => {
    const { url, fetchOptions } = (event as CustomEvent<FetchDetail>).detail;
    if (event.target !== document.documentElement || !isAwaited(url)) return;
    const hasGrid = document.querySelector('[data-grid][data-state=ready]') !== null;
    fetchOptions.headers[mainOnlyHeader] = hasGrid ? withoutTable : 'yes';
  });
  document.addEventListener('turbo:before-render', (event) => {
    const { detail } = event as CustomEvent<RenderDetail>;
    const isList =
      update !== null && isAwaited(new URL(location.href)) && detail.newBody.querySelector('.list');
    if (isList || detail.newBody.hasAttribute('data-main-only')) detail.render = redraw;
  });
  for (const name of ['turbo:load', 'turbo:render']) document.addEventListener(name, fitRows);
  addEventListener('resize', fitRows);
  fitRows();
}

/** Turbo sets `lang` on the root at each visit, and Chromium then restyles every element, even for the same value. */
function skipUnchangedLanguage(): void {
  const root = document.documentElement;
  const setAttribute = root.setAttribute.bind(root);
  root.setAttribute = (name, value) => {
    if (name !== 'lang' || value !== root.lang) setAttribute(name, value);
  };
}

interface FetchDetail {
  readonly url: URL;
  readonly fetchOptions: { readonly headers: Record<string, string> };
}

interface RenderDetail {
  readonly newBody: HTMLElement;
  render: (current: HTMLElement, fresh: HTMLElement) => void;
}

function followOwnLink(event: Event): void {
  const url = new URL((event as CustomEvent<{ url: string }>).detail.url);
  const link = event.target as Element;
  const isOwn = link.closest('.list, .list-head') && !link.closest('.list-panel, [data-turbo-frame]');
  clearTimeout(typing);
  update = null;
  if (!isOwn || url.pathname !== location.pathname) return;
  link.setAttribute('data-keep-focus', '');
  begin(url, link);
}

function isAwaited({ pathname, search }: URL): boolean {
  return pathname === location.pathname && pathname === update?.url.pathname && search === update.url.search;
}

function begin(url: URL, source: Element): void {
  update = { url, source };
  // A kept copy of the page would be shown first, with the ticks that it had.
  cache.clear();
}

function applyFormsAtOnce(): void {
  const formOf = ({ target }: Event): HTMLFormElement | null =>
    target instanceof HTMLInputElement && target.name !== '' && target.form?.hasAttribute('data-list-form')
      ? target.form
      : null;
  const isTyped = ({ target }: Event): boolean =>
    (target as Element).matches(':is([type=search], [type=text]):not([data-when=done])');
  document.addEventListener('submit', (event) => {
    const form = event.target as HTMLFormElement;
    if (!form.hasAttribute('data-list-form')) return;
    event.preventDefault();
    apply(form, 'advance', event.submitter);
    if (form.dataset['listForm'] === 'closes') closeMenus(null);
  });
  document.addEventListener('change', (event) => {
    const form = formOf(event);
    if (form && !isTyped(event)) apply(form, 'advance');
  });
  document.addEventListener('input', (event) => {
    const form = formOf(event);
    if (!form || !isTyped(event)) return;
    clearTimeout(typing);
    typing = setTimeout(() => apply(form, 'replace'), typingPauseMs);
  });
}

function apply(form: HTMLFormElement, action: 'advance' | 'replace', submitter?: HTMLElement | null): void {
  clearTimeout(typing);
  const url = new URL(form.getAttribute('action') ?? '', location.href);
  for (const [name, value] of new FormData(form, submitter))
    if (value !== '') url.searchParams.append(name, String(value));
  begin(url, form);
  visit(url.href, { action });
}

function redraw(current: HTMLElement, fresh: HTMLElement): void {
  const [main, freshMain] = [current.querySelector('main'), fresh.querySelector('main')];
  if (!main || !freshMain) return;
  const source = update?.source;
  update = null;
  const focused = document.activeElement;
  // An open editor stays as it is, unless the server sends it back with a fault.
  const editor = freshMain.querySelector('.list-editor') ? null : editorElement();
  const keepOpen = (event: Event): void => {
    if ((event as CustomEvent<{ attributeName: string }>).detail.attributeName === 'open')
      event.preventDefault();
  };
  if (source?.closest('.list-editor')) clearFault(source);
  main.addEventListener('turbo:before-morph-attribute', keepOpen);
  morphChildren(main, freshMain, {
    ignoreActiveValue: focused?.matches('[type=search], [type=text]') ?? false,
    callbacks: {
      beforeNodeMorphed: (node, freshNode) =>
        node !== editor &&
        !node.matches?.('.menu-search, .menu-options:has([hidden]), .shell-tabs') &&
        !isUnchanged(node, freshNode),
    },
  });
  main.removeEventListener('turbo:before-morph-attribute', keepOpen);
  setSelection([]);
  if (navigator.currentVisit) navigator.currentVisit.scrolled = true;
  if (!source?.closest('tbody')) main.querySelector('.list-rows .table-scroll')?.scrollTo({ top: 0 });
  showAddress(main.querySelector<HTMLElement>('.list')?.dataset['address']);
  placeEditor();
  if (focused?.isConnected === false) main.querySelector<HTMLElement>('#list-add > summary')?.focus();
}

/** Most of a toolbar is the same after a filter or a sort, and Turbo sends an event for each attribute that it compares. */
function isUnchanged(node: Partial<Element>, fresh: Node | undefined): boolean {
  if (!(node instanceof Element) || !fresh || !node.isEqualNode(fresh)) return false;
  return [node, ...node.querySelectorAll('input, select, textarea')].every((one) =>
    one instanceof HTMLInputElement
      ? one.checked === one.defaultChecked && one.value === one.defaultValue
      : !one.matches('select, textarea'),
  );
}

function clearFault(form: Element): void {
  form.querySelector('.field-error')?.remove();
  for (const input of form.querySelectorAll('[aria-invalid]'))
    for (const name of ['aria-invalid', 'aria-describedby']) input.removeAttribute(name);
}

/** The server's own spelling of the address, which the link to the other language follows. */
function showAddress(address: string | undefined): void {
  if (address) history.replaceState(history.state, '', address);
  for (const link of document.querySelectorAll<HTMLAnchorElement>('.lang-switch a'))
    link.search = location.search;
}

/** Tells the style sheet where the rows start, so that they end with the window. */
function fitRows(): void {
  const top = document.querySelector('.list-toolbar')?.getBoundingClientRect().bottom;
  if (top === undefined) return;
  for (const rows of document.querySelectorAll<HTMLElement>('.list-rows .table-scroll, .grid-frame'))
    rows.style.setProperty('--list-top', `${Math.round(top + scrollY)}px`);
}
