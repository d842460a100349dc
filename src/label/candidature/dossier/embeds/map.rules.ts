import type { Lang } from '#kit/base/i18n.ts';
import { documentColours } from '#kit/pdf/document-colours.ts';
import type { AnswerBlock } from '../../../model/rich-answer.rules.ts';

/** A block's map, with its discs in the territory's colour. */
export function colouredMap(svg: string, colour: string | null | undefined): string {
  return svg.replaceAll('fill="currentColor"', `fill="${documentColours(colour ?? undefined).deep}"`);
}

export function svgIn({ svg, svgEn }: Pick<AnswerBlock, 'svg' | 'svgEn'>, lang: Lang): string | undefined {
  return (lang === 'en' && svgEn) || svg;
}
