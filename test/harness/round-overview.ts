// Reads the cards at the top of a call's page or of its jury's.
import type { SeenPage } from './visitor.ts';

export function stagesOn(page: SeenPage): number[] {
  return page.root.querySelectorAll('main .parts-key b').map((one) => Number(one.text));
}

export function rowsOn(page: SeenPage): string[] {
  return page.root.querySelectorAll('main .card-rows li').map((one) => one.text.replace(/\s+/g, ' ').trim());
}
