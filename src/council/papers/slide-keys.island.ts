/** A presenter's remote control sends the page keys. */
const directions: Readonly<Record<string, string>> = {
  ArrowRight: 'next',
  PageDown: 'next',
  ArrowLeft: 'prev',
  PageUp: 'prev',
};

/** Follows the links between slides from the keyboard. */
export function startSlideKeys(): void {
  document.addEventListener('keydown', (event) => {
    const direction = directions[event.key];
    if (!direction || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const link = document.querySelector<HTMLAnchorElement>(`.slide-foot a[rel="${direction}"]`);
    if (!link) return;
    event.preventDefault();
    link.click();
  });
}
