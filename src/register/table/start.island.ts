// Fetches the grid on the one page that has it. If that fails, the plain list stays.
declare const GRID_HREF: string;

export function startGrid(): void {
  for (const event of ['turbo:load', 'turbo:render']) document.addEventListener(event, open);
  open();
}

function open(): void {
  const root = document.querySelector<HTMLElement>('[data-grid]:not([data-state])');
  if (!root || document.documentElement.hasAttribute('data-turbo-preview')) return;
  root.dataset['state'] = 'loading';
  import(GRID_HREF)
    .then((grid: { mountGrid(root: HTMLElement): Promise<void> }) => grid.mountGrid(root))
    .catch((error: unknown) => {
      root.dataset['state'] = 'failed';
      reportError(error);
    });
}
