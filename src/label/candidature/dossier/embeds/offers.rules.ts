// Which data blocks answer a question, and how one is added to its text.
import { foldedText } from '#kit/base/text.ts';
import { type Embed, embedSource, type RichPart, richParts } from '#kit/formats/rich-text.ts';
import type { BlockChoice } from '#register/public.ts';
import type { CallQuestion } from '../../../model/call-content.rules.ts';
import { embedsOf, type WrittenText } from '../answers/rules.ts';

/** Words of a question, in either language and without accents, then the ids of the blocks that answer it. Narrow subjects come first. */
const subjects: readonly (readonly [RegExp, RegExp])[] = [
  [/\b(budget|moyens|ressources|resources|plan de financement)/, /^plan-(budget|funders)$/],
  [
    /\b(projet|project|actions?|calendrier|feuille de route|road ?map)\b/,
    /^plan-(timeline|actions|targets)$/,
  ],
  [/\b(equipe|team|gouvernance|governance)\b/, /^plan-(team|board)$/],
  [/\b(lieu|batiment|building)/, /^plan-place$/],
  [/\b(faible|faiblesse|weak|freins?\b|manques?\b|diagnosti)/, /^finding-weak-/],
  [/\b(champion|pepite|success|reussite|locomotive|scale.?up)/, /^(finding-champions-|champions$)/],
  [
    /\b(levee|fonds|capital\b|invest|financement|funding|raised)/,
    /^(finding-(rank|champions)-fund|funding$)/,
  ],
  [
    /\b(emplois?|jobs?|croissance|grandir|grow|growth|dynami\w+)\b/,
    /^(finding-(growth-|champions-jobs)|outcomes-)/,
  ],
  [/\b(recherche|laborato|universit|research|accelerat|incubat)/, /^(finding-cooperation-|origins$)/],
  [/\b(cooperat|partenari|partner|fluid|grands? groupes?|liens?\b)/, /^finding-cooperation-/],
  [
    /\b(variet|diversit|filiere|secteur|sector|speciali|chaine)/,
    /^(finding-(speciality-|chain$)|landscape$)/,
  ],
  [/\b(densit|perimetre|geograph|carte\b|map\b)/, /^map$/],
  [/\b(mobilis|feder|communaute\b|community|soutiens|supporters|entrepreneurs\b)/, /^community$/],
  [
    /\b(atouts?|forces|strengths?|remarquables?|remarkable|ecosystemes?|ecosystems?)\b/,
    /^(finding-(?!weak-)|figures$|champions$)/,
  ],
];

const offersMax = 6;

/** Without those that the answer already shows. Within a subject, findings come first. */
export function blocksFor(
  { ask }: Pick<CallQuestion, 'ask'>,
  choices: readonly BlockChoice[],
  answer: WrittenText | null,
): BlockChoice[] {
  const asked = foldedText(`${ask.fr} ${ask.en}`);
  const shown = new Set((answer ? embedsOf(answer) : []).map(({ id }) => id));
  const isFinding = ({ id }: BlockChoice): number => Number(id.startsWith('finding-'));
  const otherPeriods = choices.filter(({ id }) => id.startsWith('outcomes-')).slice(1);
  const unused = choices
    .filter((one) => !shown.has(one.id) && !otherPeriods.includes(one))
    .sort((a, b) => isFinding(b) - isFinding(a));
  const matching = subjects
    .filter(([words]) => words.test(asked))
    .flatMap(([, ids]) => unused.filter(({ id }) => ids.test(id)));
  return [...new Set(matching)].slice(0, offersMax);
}

export function blockEmbed({ id, label, caption }: BlockChoice): Embed {
  return { kind: 'block', id, label: caption ?? label };
}

/** A form that is sent twice adds its line once. */
export function withEmbed(text: string, embed: Embed): string {
  const parts = richParts(text);
  const isThere = (part: RichPart): boolean =>
    'id' in part && embedSource({ kind: part.kind, id: part.id, label: part.label }) === embedSource(embed);
  if (parts.some(isThere)) return text;
  const slot = parts.findIndex((part) => embed.kind === 'image' && part.kind === 'image' && part.id === '');
  // It takes the width and the row of the missing picture.
  const line = embedSource({ ...parts[slot], ...embed });
  return parts
    .map(({ source }) => source)
    .toSpliced(slot < 0 ? parts.length : slot, 1, line)
    .join('\n\n');
}
