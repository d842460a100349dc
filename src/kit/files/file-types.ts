import { pictureAccept } from './photo-upload.ts';

/** What people may deposit: the type a file name declares, and the media type it is served with. */
export const mediaTypes = {
  pdf: 'application/pdf',
  png: 'image/png',
  jpeg: 'image/jpeg',
  odt: 'application/vnd.oasis.opendocument.text',
  ods: 'application/vnd.oasis.opendocument.spreadsheet',
  odp: 'application/vnd.oasis.opendocument.presentation',
  docx: 'application/vnd.openxmlformats-officedocument.wordprocessingml.document',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  pptx: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
  csv: 'text/csv; charset=utf-8',
  tsv: 'text/tab-separated-values',
  zip: 'application/zip',
  txt: 'text/plain; charset=utf-8',
  xml: 'application/xml',
  svg: 'image/svg+xml',
  json: 'application/json',
  geojson: 'application/geo+json',
} as const;

export type FileType = keyof typeof mediaTypes;

/** What a field for any document takes: texts, workbooks, slides and pictures. */
export const documentTypes = [
  'pdf',
  'odt',
  'docx',
  'ods',
  'xlsx',
  'odp',
  'pptx',
  'csv',
  'png',
  'jpeg',
] as const satisfies readonly FileType[];

/** The same, for a file field's `accept`. */
export const documentExtensions: string = [...documentTypes.map((type) => `.${type}`), pictureAccept].join();

/** `jpg` is the one second spelling in use. Null when the name ends in no known extension. */
export function declaredType(name: string): FileType | null {
  const extension = /\.([a-z0-9]+)$/i.exec(name)?.[1]?.toLowerCase() ?? '';
  if (extension === 'jpg') return 'jpeg';
  return Object.hasOwn(mediaTypes, extension) ? (extension as FileType) : null;
}

/** The same name if it declares this type, else with the type's extension in place of its own. */
export function nameForType(name: string, type: FileType): string {
  if (declaredType(name) === type) return name;
  const extension = type === 'jpeg' ? '.jpg' : `.${type}`;
  const stem = [...name.replace(/\.[a-z]{3,5}$/i, '')];
  while (Buffer.byteLength(stem.join('') + extension) > nameBytesMax) stem.pop();
  return stem.join('') + extension;
}

const nameBytesMax = 200;

/**
 * A name one can show, write in a zip and send in a header: 1 to 200 bytes of UTF-8 (one folder entry holds 255, and an
 * export adds a number), no separator, no control sign, no leading dot, no direction mark (`U+202E` would show
 * `gpj.exe` as `exe.jpg`), no lone surrogate.
 */
export function isFileName(name: string): boolean {
  const bytes = Buffer.byteLength(name);
  if (bytes === 0 || bytes > nameBytesMax || !name.isWellFormed()) return false;
  return !/^[.\s]|\s$|[\\/]|\p{Cc}|[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/u.test(name);
}
