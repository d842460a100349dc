// Which of a dossier's commitments are a council's. Owners are typed freely, so one council may have several names.
import { plainWords } from '#kit/base/text.ts';
import { compareOrganisations, isSameOrganisation } from '#register/public.ts';
import type { OtherOwner, StoredNote } from './rules.ts';

const linkingWords = new Set('au aux d de des du en et l la le les sur'.split(' '));
const authorityWords = new Set(
  'agglo agglomeration ca cc collectivite communaute commune communes conseil cu departement departemental mairie metro metropole metropolitain municipal region regional urbaine ville'.split(
    ' ',
  ),
);

function wordsOf(name: string): string[] {
  const words = plainWords(name.replace(/\([^()]*\)/g, ' ')).split(' ');
  return words.filter((word) => word !== '' && !linkingWords.has(word));
}

/** « La Métro », « GAM » and « Métropole de Grenoble » may all stand for « Grenoble-Alpes Métropole ». */
function mayStandFor(short: readonly string[], full: readonly string[]): boolean {
  if (short.join('') === full.map((word) => word[0]).join('')) return true;
  const areAuthorities = [short, full].every((words) => words.some((word) => authorityWords.has(word)));
  return areAuthorities && short.every((word) => authorityWords.has(word) || full.includes(word));
}

/** `councils` are those of all the dossier's notes. */
export function ownerAnswer(
  { council, owners }: Pick<StoredNote, 'council' | 'owners'>,
  owner: string,
  councils: readonly string[],
): OtherOwner['answer'] | 'same' {
  const verdict = compareOrganisations(owner, council);
  if (owner === council || verdict === 'same') return 'same';
  const given = owners.find(({ name }) => name === owner);
  if (given) return given.answer;
  const [a, b] = [wordsOf(owner), wordsOf(council)];
  if (verdict === 'ask' || mayStandFor(a, b) || mayStandFor(b, a)) return 'doubtful';
  return councils.some((other) => isSameOrganisation(other, owner)) ? 'no' : 'unlikely';
}

export function isUnanswered({ answer }: OtherOwner): boolean {
  return answer === 'doubtful' || answer === 'unlikely';
}
