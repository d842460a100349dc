import type { HTMLElement } from 'node-html-parser';

/** What a working page has more of than the frame allows: rows of tabs, and dark buttons in view. */
export function layoutFaults(root: HTMLElement): string[] {
  const main = root.querySelector('main');
  const inView = (selector: string): HTMLElement[] =>
    (main?.querySelectorAll(selector) ?? []).filter((one) => !isFolded(one));
  const rows = inView('.view-tabs, .section-tabs').filter((one) => !isViews(one));
  const dark = inView('.button').filter(
    (one) => !['data-kind', 'aria-disabled', 'disabled'].some((name) => one.hasAttribute(name)),
  );
  return [
    ...(rows.length > 1 ? [`${rows.length} rows of tabs`] : []),
    ...(dark.length > 1 ? [`dark buttons: ${dark.map((one) => one.text.trim()).join(', ')}`] : []),
  ];
}

/** The views of a list are small buttons, unless they have a row of their own. */
function isViews(tabs: HTMLElement): boolean {
  const views = tabs.closest('.list-views');
  return views !== null && !views.hasAttribute('data-row');
}

function isFolded(element: HTMLElement): boolean {
  for (let one = element; one.parentNode; one = one.parentNode) {
    if (one.hasAttribute('hidden') || one.hasAttribute('popover')) return true;
    const parent = one.parentNode;
    if (parent.rawTagName === 'details' && !parent.hasAttribute('open') && one.rawTagName !== 'summary')
      return true;
  }
  return false;
}
