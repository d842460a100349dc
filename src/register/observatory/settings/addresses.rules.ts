import { plainText } from '#kit/base/text.ts';

export const addressLinesMax = 50;

export interface AddressLine {
  readonly name: string;
  /** Empty removes the actor's point; null when the line has no separator. */
  readonly address: string | null;
}

/** « Name ; address » on each line, or two columns or more pasted from a spreadsheet. */
export function readAddressLines(text: string): AddressLine[] {
  return text
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const [name = '', ...rest] = line.split(line.includes('\t') ? '\t' : ';');
      const tidy = (part: string): string => part.replace(/[\s\p{Cc}]+/gu, ' ').trim();
      return { name: tidy(name), address: rest.length === 0 ? null : tidy(rest.join(' ')) };
    });
}

/** The address with the actor's commune, if it lacks it. Null when the service would refuse it: it takes 3 to 200 characters. */
export function addressQuery(address: string, commune: string | null): string | null {
  const start = address.replace(/^[^\p{L}\p{N}]+/u, '');
  const complete =
    commune === null || plainText(start).includes(plainText(commune)) ? start : `${start} ${commune}`;
  return start.length < 3 || complete.length > 200 ? null : complete;
}
