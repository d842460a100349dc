declare module '@hotwired/turbo' {
  /** Fetches an address and draws it; the same address with `replace` is morphed. */
  export function visit(
    address: string,
    options: { action: 'replace' | 'advance'; shouldCacheSnapshot?: boolean },
  ): void;
  export const cache: { clear(): void; exemptPageFromCache(): void };
  /** A visit marked as scrolled leaves the window where it is. */
  export const navigator: { readonly currentVisit?: { scrolled: boolean } };
  /** Changes the children of `current` into those of `fresh`, keeping the elements that are in both. */
  export function morphChildren(
    current: Element,
    fresh: Element,
    options: {
      ignoreActiveValue: boolean;
      callbacks: { beforeNodeMorphed(node: Partial<Element>, fresh?: Node): boolean };
    },
  ): void;
}
