import { numberIn } from '#kit/base/parse-number.ts';
import { tidyValue } from '#kit/base/text.ts';

const degrees = /^([-+−]?)(\d{1,3}(?:[.,]\d+)?) ?°? ?([a-z]?)$/i;

/** `letters`: the hemispheres that may follow the number, the positive one first. */
function readDegrees(text: string, max: number, letters: string): number | null {
  const [, sign, digits, letter = ''] = degrees.exec(tidyValue(text)) ?? [];
  const side = letters.indexOf(letter.toUpperCase());
  if (digits === undefined || side < 0 || (sign && letter)) return null;
  const value = Number(numberIn(digits, 'percent', null, Infinity).toFixed(6));
  if (value > max) return null;
  return side > 0 || sign === '-' || sign === '−' ? -value : value;
}

/** « 45.1885, 5.7245 » from decimal degrees. Null when either is unreadable, both are zero, or they are swapped for France. */
export function readPosition(latitudeText: string, longitudeText: string): string | null {
  const [latitude, longitude] = [readDegrees(latitudeText, 90, 'NS'), readDegrees(longitudeText, 180, 'EWO')];
  if (latitude === null || longitude === null || (latitude === 0 && longitude === 0)) return null;
  const isSwapped = latitude > -5.5 && latitude < 10 && longitude > 41 && longitude < 51.5;
  return isSwapped ? null : `${latitude}, ${longitude}`;
}

/** The same from one text, latitude first. */
export function parsePosition(text: string): string | null {
  const tidy = tidyValue(text);
  const parts = tidy.split(/ ?; ?|, | (?=[-+−\d])/);
  const [latitude = '', longitude = '', ...more] =
    parts.length > 1 || !/\..*\./.test(tidy) ? parts : tidy.split(',');
  return more.length > 0 ? null : readPosition(latitude, longitude);
}
