// Fetches the grid on the pages that have it. Until it has drawn its rows, or if that fails, the plain table stays.
declare const GRID_HREF: string;

interface Grid {
  showGrid(root: HTMLElement | null): void;
}

let grid: Grid | null = null;

export function startGrid(): void {
  document.addEventListener('turbo:render', open);
  open();
}

function findRoot(): HTMLElement | null {
  return document.querySelector('[data-grid]');
}

function open(): void {
  if (findRoot()) {
    // A copy that Turbo kept would hold a lifeless grid, with cells that may have changed since.
    const meta = Object.assign(document.createElement('meta'), {
      name: 'turbo-cache-control',
      content: 'no-cache',
    });
    if (!document.querySelector('meta[name=turbo-cache-control]')) document.head.append(meta);
  }
  if (grid) grid.showGrid(findRoot());
  else if (findRoot())
    import(GRID_HREF)
      .then((loaded: Grid) => {
        grid = loaded;
        loaded.showGrid(findRoot());
      })
      .catch(reportError);
}
