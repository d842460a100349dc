// Pointing at a row of the list shows its card on the map, and pointing at a town of the map marks its rows.

export function startMapCards(): void {
  document.addEventListener('pointerover', follow);
  document.addEventListener('focusin', follow);
}

function follow({ target }: Event): void {
  const card = document.querySelector<HTMLElement>('.map-card');
  const pointed = target instanceof Element && target.closest<HTMLElement>('.list-and-map [data-towns]');
  if (!card || !pointed) return;
  const isRow = pointed.matches('.actor-card');
  const towns = pointed.dataset['towns']?.split(' ') ?? [];
  const isHere = (one: HTMLElement): boolean =>
    one.dataset['towns']?.split(' ').some((code) => code !== '' && towns.includes(code)) === true;
  let mark: DOMRect | undefined;
  for (const one of document.querySelectorAll<HTMLElement>('.list-and-map [data-towns]')) {
    const isOtherSide = one.matches('.actor-card') !== isRow;
    one.toggleAttribute('data-pointed', one === pointed || (isOtherSide && isHere(one)));
    if (isRow && isOtherSide && isHere(one) && one.getBoundingClientRect().width > 0)
      mark = one.getBoundingClientRect();
  }
  card.hidden = !mark;
  if (mark) show(card, pointed, mark);
}

function show(card: HTMLElement, row: HTMLElement, mark: DOMRect): void {
  const profile = row.querySelector<HTMLAnchorElement>('.card-title a');
  const make = (tag: string, fields: object): HTMLElement =>
    Object.assign(document.createElement(tag), fields);
  const { introduction } = row.dataset;
  card.replaceChildren(
    row.querySelector('.logo')?.cloneNode() ?? '',
    make('strong', { textContent: profile?.textContent }),
    make('p', { textContent: row.querySelector('.card-meta')?.textContent }),
    make('p', {}),
  );
  card.lastElementChild?.append(
    introduction
      ? make('a', { className: 'button', href: introduction, textContent: card.dataset['introduction'] })
      : '',
    make('a', { className: 'pill', href: profile?.href, textContent: card.dataset['profile'] }),
  );
  const pane = card.offsetParent?.getBoundingClientRect();
  if (!pane) return;
  const left = mark.left + mark.width / 2 - card.offsetWidth / 2 - pane.left;
  const above = mark.top - card.offsetHeight - 8;
  card.style.left = `${Math.max(8, Math.min(left, pane.width - card.offsetWidth - 8))}px`;
  card.style.top = `${(above > Math.max(0, pane.top) ? above : mark.bottom + 8) - pane.top}px`;
}
