// The widths and the order that a person gave the grid's columns.

export interface Layout {
  readonly widths: Readonly<Record<string, number>>;
  readonly order: readonly string[];
}

/** From what the browser kept, which may be anything. */
export function readLayout(stored: string | null): Layout {
  try {
    const { widths, order } = JSON.parse(stored ?? '');
    const sized = Object.entries(widths).filter(([, width]) => Number.isFinite(width));
    return { widths: Object.fromEntries(sized) as Layout['widths'], order: order.map(String) };
  } catch {
    return { widths: {}, order: [] };
  }
}

/** The remembered ids change places among themselves. One that was never moved keeps its own. */
export function inOrder(ids: readonly string[], order: readonly string[]): string[] {
  const moved = [...new Set(order)].filter((id) => ids.includes(id));
  let next = 0;
  return ids.map((id) => (moved.includes(id) ? (moved[next++] ?? id) : id));
}

/** Hidden columns keep their places, for when they are shown again. */
export function withOrder(layout: Layout, shown: readonly string[]): Layout {
  return { ...layout, order: inOrder([...new Set([...layout.order, ...shown])], shown) };
}
