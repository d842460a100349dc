import { contrast, mix, readableShade } from '../base/colour.ts';

/** The colours of a PDF and of its DOCX, as `#rrggbb`. */
export interface DocumentColours {
  /** Headings, key figures and the cover's band. */
  readonly deep: string;
  /** Bars and rules. */
  readonly bar: string;
  /** The background of cards and of a table's head, and the subtitle on the cover. */
  readonly wash: string;
  /** The short rule on the cover's band. */
  readonly accent: string;
}

const standard: DocumentColours = { deep: '#1c4450', bar: '#55838f', wash: '#e7eeee', accent: '#e5532a' };

/** WCAG 2.2, criterion 1.4.11, for the parts of a chart. */
const graphicContrastMin = 3;

/** Totem's own without a colour. A pale one is darkened until it can be read. */
export function documentColours(colour: string | undefined): DocumentColours {
  if (colour === undefined) return standard;
  const wash = mix(colour, '#ffffff', 0.91);
  const deep = readableShade(colour, '#000000', [wash]);
  return { deep, bar: contrast(colour, '#ffffff') >= graphicContrastMin ? colour : deep, wash, accent: wash };
}
