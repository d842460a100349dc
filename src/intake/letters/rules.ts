import type { Lang } from '#kit/base/i18n.ts';
import { fieldKey, fillPlaceholders, placeholdersIn } from '#kit/base/merge-fields.ts';

/** Where every kind of call edits its templates. */
export const templatesPath = '/financements/modeles';

export const letterKinds = ['award', 'refusal'] as const;
export type LetterKind = (typeof letterKinds)[number];

export interface LetterTemplate {
  /** `fr` or `en` for a plain standard template. */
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
  score: { fr: 'note', en: 'score' },
  signatory: { fr: 'signataire', en: 'signatory' },
} as const;
type Field = keyof typeof fieldNames;
export type LetterValues = Readonly<Partial<Record<Field, string>>>;

const grantFields: readonly Field[] = ['asked', 'amount', 'reference'];

/** A refusal has no amount. */
function fieldsFor(kind: LetterKind): Field[] {
  return (Object.keys(fieldNames) as Field[]).filter((one) => kind === 'award' || one !== 'amount');
}

/** Case and accents are ignored. */
function fieldNamed(typed: string, kind: LetterKind): Field | undefined {
  const name = fieldKey(typed);
  return fieldsFor(kind).find((one) => fieldNames[one].fr === name || fieldNames[one].en === name);
}

export function placeholders(kind: LetterKind, lang: Lang, isForGrants: boolean): string[] {
  return fieldsFor(kind)
    .filter((one) => isForGrants || !grantFields.includes(one))
    .map((one) => `{${fieldNames[one][lang]}}`);
}

/** A template may also quote an applicant's answers, which `namesAnswer` recognises. */
export function unknownPlaceholders(
  body: string,
  kind: LetterKind,
  namesAnswer: (name: string) => boolean = () => false,
): string[] {
  const unknown = placeholdersIn(body).filter((name) => !fieldNamed(name, kind) && !namesAnswer(name));
  return [...new Set(unknown.map((name) => `{${name}}`))];
}

/** What a call that gives no money cannot fill in. */
export function fieldsNotInPlaces({ body, kind }: LetterTemplate): string[] {
  const foreign = placeholdersIn(body).filter((name) => {
    const field = fieldNamed(name, kind);
    return !field || grantFields.includes(field);
  });
  return [...new Set(foreign.map((name) => `{${name}}`))];
}

export function usesField({ body, kind }: LetterTemplate, field: Field): boolean {
  return placeholdersIn(body).some((name) => fieldNamed(name, kind) === field);
}

/** Without a last line that holds only the signatory, for a letter that ends with a signature block. */
export function withoutSignatureLine(template: LetterTemplate): LetterTemplate {
  const lines = template.body.trimEnd().split('\n');
  const last = lines.pop()?.trim() ?? '';
  const isSignature = /^\{[^{}]+\}$/.test(last) && usesField({ ...template, body: last }, 'signatory');
  return isSignature && lines.length > 0 ? { ...template, body: lines.join('\n').trimEnd() } : template;
}

export function mergedLetter(
  { body, kind }: Pick<LetterTemplate, 'body' | 'kind'>,
  values: LetterValues,
  answer: (name: string) => string | null = () => null,
): string {
  return fillPlaceholders(body, (name) => {
    const field = fieldNamed(name, kind);
    return field ? (values[field] ?? null) : answer(name);
  });
}

/** The merged text, then the reasons and the signatory if the template leaves them out. */
export function letterAsMail(
  template: LetterTemplate,
  values: LetterValues,
  answer?: (name: string) => string | null,
): string {
  const added = (['reasons', 'signatory'] as const).filter((field) => !usesField(template, field));
  const parts = [mergedLetter(template, values, answer), ...added.map((field) => values[field])];
  return parts.filter(Boolean).join('\n\n');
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
  {
    id: 'fr-score',
    kind: 'refusal',
    lang: 'fr',
    title: 'Refus avec la note du jury',
    body: `Madame, Monsieur,

Nous avons le regret de vous informer que votre candidature à l’appel « {appel} » n’est pas retenue.

Note du jury : {note}

Motifs de la décision : {motifs}

Veuillez agréer, Madame, Monsieur, nos salutations distinguées.`,
  },
  {
    id: 'en-score',
    kind: 'refusal',
    lang: 'en',
    title: 'Refusal with the jury’s score (English)',
    body: `Dear Sir or Madam,

We regret to inform you that your application to the call “{call}” was not successful.

Jury’s score: {score}

Reasons for the decision: {reasons}

Yours faithfully,`,
  },
];
