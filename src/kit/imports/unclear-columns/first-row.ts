// A first row without any known heading may be the first record of a list that has no header.
import type { SheetHead } from '../../tables/read-sheets.ts';
import type { ChoiceFault } from '../answers.ts';
import { mostly, samplesOf } from '../column-values.ts';
import { namesOtherThing, reducedField } from '../guess.ts';
import type { Ask } from '../questions.ts';
import { headingWords } from '../status-words.ts';
import { headingField, type ImportTarget } from '../target.ts';

/** With the answer `data`, the file is read without a header. */
export const firstRowField = 'firstRow';

const words = {
  question: { fr: 'Que contient la première ligne ?', en: 'What does the first row contain?' },
  headings: { fr: 'Les titres des colonnes', en: 'The column headings' },
  data: { fr: 'Des données à importer', en: 'Data to import' },
  chooseNone: {
    fr: 'Indiquez que le fichier n’a pas de ligne d’en-tête.',
    en: 'Say that the file has no header row.',
  },
} as const;

const headingWord =
  /\b(?:noms?|names?|titre|title|listes?|list|start ?ups?|entreprises?|societes?|compan(?:y|ies)|structures?|organi\w+|acteurs?|laureats?|exposants?|membres?|members?|adherents?|partenaires?|partners?|participants?|personnes?|projets?|pepites?|col(?:onne|umn)?|champ|field)\b/;

/** Whether every cell of the row is a name above other names, and none reads as a heading. */
function mayBeData(target: ImportTarget, { head }: SheetHead, headerLine: number): boolean {
  const [first, ...below] = head;
  if (first?.line !== headerLine || below.length === 0) return false;
  return first.cells.every((cell, index) => {
    const cells = samplesOf(below, index);
    if (cell === '') return true;
    const isHeading =
      (headingField(target, cell) ?? reducedField(target, cell)) !== null ||
      namesOtherThing(cell) ||
      headingWord.test(headingWords(cell));
    const isCapital = (text: string): boolean => /^\P{Ll}/u.test(text);
    const isWrittenAlike = cells.some((one) => isCapital(one) === isCapital(cell));
    return (
      !isHeading &&
      isWrittenAlike &&
      mostly('name', [cell]) &&
      mostly('name', cells) &&
      !mostly('website', cells)
    );
  });
}

/** The pages read the file again once the answer is `data`. Any other caller is told to choose the header. */
export function askFirstRow(
  target: ImportTarget,
  sheet: SheetHead,
  headerLine: number,
  ask: Ask,
): ChoiceFault[] {
  if (!mayBeData(target, sheet, headerLine)) return [];
  const options = (['headings', 'data'] as const).map((value) => ({ value, label: words[value] }));
  const example = sheet.head[0]?.cells.filter(Boolean).join(', ').slice(0, 80).toWellFormed();
  const answer = ask({ name: firstRowField, label: words.question, options, remembered: true }, example);
  return answer === 'data' ? [{ field: 'entete', sentence: words.chooseNone }] : [];
}
