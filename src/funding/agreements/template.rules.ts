import type { Lang } from '#kit/base/i18n.ts';
import { fieldKey, fillPlaceholders, placeholdersIn } from '#kit/base/merge-fields.ts';
import type { Call } from '../model/call.rules.ts';
import { namesAnswer } from './answer-fields.rules.ts';

export const letterKinds = ['award', 'refusal'] as const;
export type LetterKind = (typeof letterKinds)[number];

export interface LetterTemplate {
  /** `fr` or `en` for a standard template. */
  readonly id: string;
  readonly kind: LetterKind;
  /** Also the language of the agreement that goes with the letter. */
  readonly lang: Lang;
  readonly title: string;
  readonly body: string;
}

/** The name of each field between braces. A template may use either language's. */
const fieldNames = {
  beneficiary: { fr: 'beneficiaire', en: 'beneficiary' },
  project: { fr: 'projet', en: 'project' },
  call: { fr: 'appel', en: 'call' },
  funder: { fr: 'financeur', en: 'funder' },
  asked: { fr: 'montant_demande', en: 'amount_requested' },
  amount: { fr: 'montant', en: 'amount' },
  reference: { fr: 'reference', en: 'reference' },
  reasons: { fr: 'motifs', en: 'reasons' },
  date: { fr: 'date', en: 'date' },
} as const;
type Field = keyof typeof fieldNames;
export type LetterValues = Readonly<Record<Field, string>>;

/** A refusal has no amount. */
function fieldsFor(kind: LetterKind): Field[] {
  return (Object.keys(fieldNames) as Field[]).filter((one) => kind === 'award' || one !== 'amount');
}

/** Case and accents are ignored. */
function fieldNamed(typed: string, kind: LetterKind): Field | undefined {
  const name = fieldKey(typed);
  return fieldsFor(kind).find((one) => fieldNames[one].fr === name || fieldNames[one].en === name);
}

export function placeholders(kind: LetterKind, lang: Lang): string[] {
  return fieldsFor(kind).map((one) => `{${fieldNames[one][lang]}}`);
}

/** A template may also quote the answers to `calls`. */
export function unknownPlaceholders(body: string, kind: LetterKind, calls: readonly Call[] = []): string[] {
  const unknown = placeholdersIn(body).filter((name) => !fieldNamed(name, kind) && !namesAnswer(name, calls));
  return [...new Set(unknown.map((name) => `{${name}}`))];
}

export function usesField({ body, kind }: LetterTemplate, field: Field): boolean {
  return placeholdersIn(body).some((name) => fieldNamed(name, kind) === field);
}

export function mergedLetter(
  { body, kind }: LetterTemplate,
  values: LetterValues,
  answer: (name: string) => string | null = () => null,
): string {
  return fillPlaceholders(body, (name) => {
    const field = fieldNamed(name, kind);
    return field ? values[field] : answer(name);
  });
}

/** Offered to everybody, and the starting text of a new template. */
export const standardTemplates: readonly LetterTemplate[] = [
  {
    id: 'fr',
    kind: 'award',
    lang: 'fr',
    title: 'Lettre standard',
    body: `Madame, Monsieur,

Vous avez présenté le projet « {projet} » à l’appel « {appel} ». Nous avons le plaisir de vous informer qu’une aide de {montant} vous est attribuée.

Motifs de la décision : {motifs}

Veuillez agréer, Madame, Monsieur, nos salutations distinguées.`,
  },
  {
    id: 'en',
    kind: 'award',
    lang: 'en',
    title: 'Standard letter (English)',
    body: `Dear Sir or Madam,

You submitted the project “{project}” to the call “{call}”. We are pleased to inform you that you have been awarded {amount}.

Reasons for the decision: {reasons}

Yours faithfully,`,
  },
  {
    id: 'fr',
    kind: 'refusal',
    lang: 'fr',
    title: 'Lettre standard',
    body: `Madame, Monsieur,

Vous avez présenté le projet « {projet} » à l’appel « {appel} ». Nous avons le regret de vous informer que votre demande n’est pas retenue.

Motifs de la décision : {motifs}

Veuillez agréer, Madame, Monsieur, nos salutations distinguées.`,
  },
  {
    id: 'en',
    kind: 'refusal',
    lang: 'en',
    title: 'Standard letter (English)',
    body: `Dear Sir or Madam,

You submitted the project “{project}” to the call “{call}”. We regret to inform you that your application was not successful.

Reasons for the decision: {reasons}

Yours faithfully,`,
  },
];
