// The member `illustrations` of dossier.json: the answers of syntax 2, and what they show.
import { z } from 'zod';
import { embedsMax, embedsOf, limitFault, sourceMax } from '../dossier/answers/rules.ts';

const line = z.string().max(2000);
const text = z.string().max(20_000);
const id = z.string().regex(/^[\w-]{1,80}$/);
const picture = z.object({
  filename: z.string().regex(/^[\w-]{1,100}\.(jpg|png)$/),
  sha256: z.string().regex(/^[0-9a-f]{64}$/),
});

const item = z.object({
  label: line,
  text: line,
  value: z.number().nullable(),
  unit: z.enum(['cents', 'share', 'number']).optional(),
  precision: z.enum(['exact', 'atLeast', 'atMost', 'range', 'unknown']).optional(),
  note: line,
  isHighlighted: z.boolean().optional(),
  figures: z
    .array(z.object({ value: line, label: line }))
    .max(4)
    .readonly()
    .optional(),
});

const texts = z.object({
  title: line,
  claim: line.optional(),
  items: z.array(item).min(1).max(200),
  caption: line.optional(),
  caveat: text.optional(),
  remark: text.optional(),
  definition: text,
  perimeter: text,
  source: text,
});

const block = z.object({
  id,
  kind: z.enum(['figures', 'chart', 'map', 'champions']),
  day: z.iso.date(),
  fr: texts,
  en: texts,
  credit: line,
  shape: z.enum(['bars', 'columns', 'steps', 'dots']).optional(),
  isWide: z.boolean().optional(),
  picture: picture.nullable(),
  logos: z.array(picture.nullable()).max(200),
});

const layout = z.object({ width: z.number().nullable(), isBeside: z.boolean() });

/** `layouts` has the size and row of each picture of `text`. */
const answer = z
  .object({
    key: line,
    text: z.string().max(sourceMax),
    layouts: z.array(layout).max(embedsMax).exactOptional(),
  })
  .refine((one) => limitFault({ ...one, syntax: 2 }) === null);

export const illustrationsShape = z.object({
  answers: z
    .array(answer)
    .max(1000)
    .refine((all) => all.flatMap((one) => embedsOf({ ...one, syntax: 2 })).length <= embedsMax),
  images: z.array(z.object({ id, picture })).max(embedsMax),
  blocks: z.array(block).max(embedsMax),
  /** The first page. */
  overview: z.array(block).max(5).optional(),
  cover: z.object({ picture, alt: z.object({ fr: line, en: line }), credit: line.nullable() }).nullable(),
  colour: z
    .string()
    .regex(/^#[0-9a-f]{6}$/i)
    .nullable(),
  logo: picture.nullable(),
  /** Of the plan's building. */
  place: picture.optional(),
});

export type Illustrations = z.output<typeof illustrationsShape>;
export type FilePicture = z.output<typeof picture>;

export function picturesIn(illustrations: Illustrations | undefined): FilePicture[] {
  if (!illustrations) return [];
  const { images, blocks, overview = [], cover, logo, place } = illustrations;
  const all = [
    ...images.map((one) => one.picture),
    ...[...blocks, ...overview].flatMap((one) => [one.picture, ...one.logos]),
    cover?.picture,
    logo,
    place,
  ];
  return [
    ...new Map(all.flatMap((one) => (one ? [[one.sha256 + one.filename, one] as const] : []))).values(),
  ];
}
