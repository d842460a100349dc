import { documentColours } from '#kit/pdf/document-colours.ts';

/** A block's map, with its discs in the territory's colour. */
export function colouredMap(svg: string, colour: string | null | undefined): string {
  return svg.replaceAll('fill="currentColor"', `fill="${documentColours(colour ?? undefined).deep}"`);
}
