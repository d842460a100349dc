/** Ctrl+K, or ⌘K, moves to the header's search box. */
export function startSearchShortcut(): void {
  document.addEventListener('keydown', (event) => {
    if (
      !(event.ctrlKey || event.metaKey) ||
      event.altKey ||
      event.shiftKey ||
      event.key.toLowerCase() !== 'k'
    )
      return;
    const box = document.querySelector<HTMLInputElement>('.site-search input');
    if (!box) return;
    event.preventDefault();
    // On a narrow screen, the public site's box is inside its menu.
    if (box.offsetParent === null) box.closest<HTMLElement>('[popover]')?.showPopover();
    box.focus();
    box.select();
  });
}
