// dossier.json: what a territory's site signs, and the programme office's site reads.

import { z } from 'zod';
import { structureKey } from '#kit/base/structure-key.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import { questionnaireShape } from '#kit/questionnaire/definition.ts';
import { measureKeys } from '../../model/call-content.rules.ts';
import { promiseKinds } from '../../model/deposit-content.rules.ts';
import { holderKeys } from '../../model/governance.rules.ts';
import { commitmentKinds } from '../commitments/commitment-form.rules.ts';
import { answerMax, reasonMax } from '../dossier/answers/rules.ts';
import { seatGroupsMax } from '../dossier/governance/form.rules.ts';
import { letterFile } from '../letters/files/rules.ts';
import { letterBodyMax } from '../letters/letter-form.rules.ts';
import { planShape } from '../plan/shape.rules.ts';
import { illustrationsShape, picturesIn } from './illustrations.rules.ts';

export const dossierFileName = 'dossier.json';

/** Grows only when an earlier release would misread the file. A new optional member leaves it unchanged. */
export const dossierFormat = 1;

const line = (max: number): z.ZodString => z.string().max(max).regex(/\S/);
const text = z.string().max(10_000);
const said = z.object({ fr: text, en: text });
const lang = z.enum(['fr', 'en']);
const date = z.string().refine(isPartialDate).nullable();
const instant = z.iso.datetime().startsWith('2');
const cents = z
  .string()
  .regex(/^\d{1,18}$/)
  .nullable();
const hash = z.string().regex(/^[0-9a-f]{64}$/);
const address = z
  .url({ protocol: /^https?$/ })
  .max(490)
  .regex(/^[^\s@?#]+$/);
const id = z.uuid().lowercase();
const count = z.int().min(0).max(1_000_000);
const attachment = z.object({ filename: line(200), sha256: hash });

function listOf<Shape extends z.ZodType>(
  shape: Shape,
  keyOf: (one: z.output<Shape>) => string,
): z.ZodArray<Shape> {
  return z
    .array(shape)
    .max(1000)
    .refine((all) => new Set(all.map(keyOf)).size === all.length);
}

/** A question, an indicator or a document of the call, as it was worded on the territory's site. */
const item = z.object({ key: line(200), name: said, blankReason: line(reasonMax).nullable() });

const figure = z
  .object({
    value: z.number().nullable(),
    precision: z.enum(['exact', 'about', 'more_than']),
    text: said.nullable(),
    unit: said,
    definition: z
      .string()
      .regex(/^[a-z_]{1,40}$/)
      .exactOptional(),
    perimeter: said,
    places: z
      .array(z.string().regex(/^[\dA-Z]{2,9}$/))
      .max(1000)
      .exactOptional(),
    shortPerimeter: said.exactOptional(),
    // A count of the directory says here how many companies it covers.
    note: said.nullable(),
    asOf: date,
    mark: z.enum(['S', 'P', 'I', '?']),
    source: z
      .object({
        publisher: text,
        title: said,
        url: z
          .url({ protocol: /^https?$/ })
          .max(100_000)
          .nullable(),
        internal: z.literal(true).exactOptional(),
        published: date,
      })
      .nullable(),
  })
  .refine((one) => one.value !== null || one.text !== null);

const seatGroup = z.object({
  college: line(150),
  capacity: z.string().max(150),
  holder: z.enum(holderKeys),
  seats: count.min(1).max(500),
  name: line(150).nullable(),
  laureates: count.nullable(),
  presides: z.boolean(),
  byRight: z.boolean().nullable(),
});

const commitment = z
  .object({
    id,
    wording: z.object({ fr: line(2000), en: text.nullable() }),
    owner: line(200),
    kind: z.enum(commitmentKinds),
    amountCents: cents,
    due: date,
    target: z
      .object({
        indicator: line(200),
        name: said,
        value: z.number().min(0),
        isLocal: z.literal(true).optional(),
      })
      .nullable(),
    // It was proposed to a council, and no vote in favour is confirmed.
    isProposed: z.literal(true).exactOptional(),
  })
  .refine((one) => one.amountCents === null || one.kind === 'cash' || one.kind === 'in_kind');

const letter = z
  .object({
    id,
    invitationId: id,
    version: count.min(1),
    structureName: line(200).refine((name) => structureKey(name) !== ''),
    capacity: line(200),
    signatoryName: line(200).nullable(),
    body: line(letterBodyMax),
    promise: z
      .object({ kind: z.enum(promiseKinds), wording: line(1000), amountCents: cents, due: date })
      .nullable(),
    publication: z.enum(['published', 'withheld']),
    lang,
    signedAt: instant,
    sha256: hash,
    fileSha256: hash.exactOptional(),
  })
  .refine((one) => one.body.includes(one.fileSha256 ?? ''));

const vote = z.object({
  id,
  assembly: line(500),
  date: z.iso.date().nullable(),
  number: z.string().max(200),
  object: line(2000),
  outcome: z.enum(['adopted', 'rejected', 'not_adopted', 'noted', 'appointed']),
  for: count.nullable(),
  against: count.nullable(),
  abstain: count.nullable(),
  // A council that uses Totem has a page for it. Any other has signed a PDF.
  page: z
    .object({ slug: z.string().regex(/^[\w-]{1,300}$/), wording: said, isRehearsal: z.boolean() })
    .nullable(),
  file: attachment.nullable(),
});

export const dossierFileShape = z.object({
  kind: z.literal('totem-dossier'),
  format: z.literal(dossierFormat),
  id,
  exportedAt: instant,
  site: z.object({ url: address, territoryId: id, example: z.boolean() }),
  // Only the name is known of a call whose questions were typed, or taken from a template.
  call: z.object({ name: said, slug: line(200).nullable(), version: count.nullable(), id: id.nullable() }),
  title: z.object({ fr: line(300), en: line(300) }),
  carrier: line(300),
  label: z.object({ key: line(200), name: said }).exactOptional(),
  summary: said.exactOptional(),
  perimeter: z.string().max(200_000),
  // Escaping a plain text as Markdown can double its length.
  answers: listOf(item.extend({ text: z.string().max(2 * answerMax) }), (one) => one.key),
  // The last value is presented. The others are the same figure at earlier dates.
  figures: listOf(item.extend({ definition: said, values: z.array(figure).max(20) }), (one) => one.key),
  documents: listOf(
    item.extend({
      blankReason: z
        .string()
        .trim()
        .regex(/^.{3,2000}$/su)
        .nullable(),
      files: z.array(attachment).max(1000),
    }),
    (one) => one.key,
  ),
  questionnaire: z
    .object({
      under: questionnaireShape,
      texts: z.record(z.string().max(200), z.string().max(1_000_000)),
      lang,
    })
    .nullable(),
  governance: z
    .object({
      seats: z.array(seatGroup).max(seatGroupsMax),
      means: z.partialRecord(z.enum(measureKeys), z.number().min(0)),
    })
    .nullable(),
  // Its funding lines and targets have the ids of `commitments`.
  plan: planShape.exactOptional(),
  commitments: listOf(commitment, (one) => one.id),
  letters: listOf(letter, (one) => one.invitationId),
  // By `invitationId`. A letter's `publication` is hashed, so a later refusal is given apart.
  hiddenLetters: listOf(id, (one) => one).exactOptional(),
  votes: listOf(vote, (one) => one.id),
  illustrations: illustrationsShape.exactOptional(),
});

export type DossierFile = z.output<typeof dossierFileShape>;
export type FileItem = z.output<typeof item>;
export type FileFigure = z.output<typeof figure>;
export type FileLetter = z.output<typeof letter>;
export type FileVote = z.output<typeof vote>;
export type Attachment = z.output<typeof attachment>;

/** Files made by releases 0.8 to 0.10 repeat their PDF, pictures and letters under these keys. */
const repeatedKeys = ['totem-typeset-dossier', 'totem-signed-letters'];

/** Those that the team attached. */
export function documentsIn({ documents }: DossierFile): DossierFile['documents'] {
  return documents.filter(({ key }) => !repeatedKeys.includes(key));
}

/** Every file that must be in the archive. */
export function attachmentsIn(file: DossierFile): Attachment[] {
  return [
    ...documentsIn(file).flatMap((one) => one.files),
    ...file.votes.flatMap((one) => one.file ?? []),
    ...file.letters.flatMap((one) => letterFile(one) ?? []),
    ...picturesIn(file.illustrations),
  ];
}
