// Fits a dossier file to the version of the call that the draft answers.
import type { Said } from '#kit/base/i18n.ts';
import {
  type DossierFile,
  documentsIn,
  type FileItem,
} from '../../candidature/downloads/dossier-file.rules.ts';
import type { CallContent, CallIndicator } from '../../model/call-content.rules.ts';
import { annexName, annexSlot } from '../../model/completeness.rules.ts';

export interface ReportLine {
  readonly name: string;
  readonly text: string;
  readonly isMarkdown?: boolean;
}

/** Shown before an import, and kept after it, in the language of whoever imported. */
export type ImportReport = Readonly<
  Record<'replaced' | 'leftOut' | 'reworded' | 'moved', readonly ReportLine[]>
>;

type Asked = Pick<FileItem, 'key' | 'name'>;

interface Fitted<Given, Place> {
  readonly placed: readonly { readonly given: Given; readonly place: Place }[];
  readonly unplaced: readonly Given[];
}

export interface Fit {
  readonly answers: Fitted<DossierFile['answers'][number], Asked>;
  readonly figures: Fitted<DossierFile['figures'][number], CallIndicator>;
  readonly documents: Fitted<DossierFile['documents'][number], Asked>;
}

const alike = new Intl.Collator('fr', { sensitivity: 'base', ignorePunctuation: true });

export function isSameWording(one: Said, other: Said): boolean {
  return alike.compare(one.fr, other.fr) === 0 || (one.en !== '' && alike.compare(one.en, other.en) === 0);
}

/** By wording first, then by key. A file that names no call has keys of its own, which say nothing here. */
function fitItems<Given extends Asked, Place extends Asked>(
  items: readonly Given[],
  places: readonly Place[],
  sharesKeys: boolean,
): Fitted<Given, Place> {
  const tests: ((given: Given, place: Place) => boolean)[] = [
    (given, place) => given.key === place.key && isSameWording(given.name, place.name),
    (given, place) => isSameWording(given.name, place.name),
    (given, place) => sharesKeys && given.key === place.key,
  ];
  const free = new Set(places);
  const found = new Map<Given, Place>();
  for (const fits of tests)
    for (const given of items.filter((one) => !found.has(one))) {
      const place = [...free].find((one) => fits(given, one));
      if (!place) continue;
      free.delete(place);
      found.set(given, place);
    }
  return {
    placed: [...found].map(([given, place]) => ({ given, place })),
    unplaced: items.filter((one) => !found.has(one)),
  };
}

/** What the file leaves empty is in neither list. */
export function fitToCall(file: DossierFile, call: CallContent): Fit {
  const sharesKeys = file.call.slug !== null;
  const questions = call.criteria.flatMap((one) => one.questions).map(({ key, ask }) => ({ key, name: ask }));
  const slots = call.pieces.map(({ slot, name }) => ({ key: slot, name }));
  const annexes = { key: annexSlot, name: annexName };
  const answers = file.answers.filter((one) => one.text.trim() !== '' || one.blankReason);
  const figures = file.figures.filter((one) => one.values.length > 0 || one.blankReason);
  const documents = documentsIn(file).filter((one) => one.files.length > 0 || one.blankReason);
  return {
    answers: fitItems(answers, questions, sharesKeys),
    figures: fitItems(figures, call.indicators, sharesKeys),
    documents: fitItems(documents, [...slots, annexes], sharesKeys),
  };
}
