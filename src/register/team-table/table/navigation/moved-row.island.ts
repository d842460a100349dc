// When something else scrolls it, AG Grid puts its rows in order again. Moving a row takes the focus from its cell.

/** Gives the focus back to a cell that lost it in this way, as under the selection's bar in a low window. */
export function keepFocusInMovedRow(box: HTMLElement): void {
  box.addEventListener('focusout', ({ target, relatedTarget }) => {
    if (relatedTarget || !(target instanceof HTMLElement)) return;
    const row = target.closest('.ag-row');
    if (!row?.parentElement) return;
    // The event comes just before the move. After a click outside the grid, none follows.
    const moves = new MutationObserver((changes) => {
      const isMoved = changes.some(({ addedNodes }) => [...addedNodes].includes(row));
      if (isMoved && document.activeElement === document.body) target.focus({ preventScroll: true });
    });
    moves.observe(row.parentElement, { childList: true });
    setTimeout(() => moves.disconnect());
  });
}
