// Fetches the side menu's counts once the page is shown, so that no page waits for them.

type Counts = Readonly<Record<string, number>>;

const largestCount = 99;

/** Kept from page to page, so that a count does not blink at each visit. */
let last: { readonly person: string; readonly counts: Counts } | undefined;
let asking: AbortController | undefined;

export function startMenuCounts(): void {
  document.addEventListener('turbo:render', draw);
  document.addEventListener('turbo:load', refresh);
}

function sideMenu(): DOMStringMap | undefined {
  return document.querySelector<HTMLElement>('[data-counts-from]')?.dataset;
}

async function refresh(): Promise<void> {
  const { countsFrom, person = '' } = sideMenu() ?? {};
  asking?.abort();
  if (!countsFrom) return;
  asking = new AbortController();
  try {
    const answer = await fetch(countsFrom, { signal: asking.signal, redirect: 'manual' });
    if (answer.ok) last = { person, counts: await answer.json() };
  } catch {
    // The first page lists the same tasks.
  }
  draw();
}

function draw(): void {
  const { person, waiting = '' } = sideMenu() ?? {};
  if (!last || last.person !== person) return;
  const { counts } = last;
  for (const place of document.querySelectorAll<HTMLElement>('[data-counts]')) {
    const paths = (place.dataset['counts'] ?? '').split(' ');
    const count = paths.reduce((sum, path) => sum + (counts[path] ?? 0), 0);
    const word = document.createElement('span');
    word.className = 'visually-hidden';
    word.textContent = ` ${waiting}`;
    if (count === 0) place.replaceChildren();
    else place.replaceChildren(count > largestCount ? `${largestCount}+` : String(count), word);
  }
}
