// A SIRET fills in what is known of its establishment. The owner says what is known.
import type { Lang } from '../base/i18n.ts';
import { parseSiret } from '../base/siren.ts';
import type { Field } from '../fields/field.ts';
import { formValue } from '../fields/form.ts';
import { answerName, type Texts } from './answers.ts';
import type { OwnField } from './conditions.ts';
import { fieldOf, type Questionnaire, type UnitFact } from './definition.ts';

/** Public data only. `createdOn` is YYYY-MM-DD; what is not known is left out. */
export type UnitFacts = Readonly<Partial<Record<UnitFact, string | null>>>;

/** Null for a SIRET that is not known. */
export type SiretLookUp = (siret: string, lang: Lang) => Promise<UnitFacts | null>;

export interface SiretSource {
  /** Of the SIRET's field. */
  readonly name: string;
  /** Of the hidden field that holds the SIRET last used, so that an answer which was cleared stays so. */
  readonly usedName: string;
  readonly targets: readonly { readonly name: string; readonly field: Field; readonly fact: UnitFact }[];
}

/** The SIRET fields that fill in others. */
export function siretSources({ items }: Questionnaire, ownFields: readonly OwnField[]): SiretSource[] {
  const all = [
    ...ownFields.map((field) => ({ name: field.key, field: field as Field, prefill: field.prefill })),
    ...items.flatMap((one) =>
      one.kind === 'question'
        ? [{ name: answerName(one.key), field: fieldOf(one), prefill: one.prefill }]
        : [],
    ),
  ];
  return all
    .filter(({ field }) => field.type === 'siret')
    .map(({ name, field: { key } }) => ({
      name,
      usedName: `prefilled.${key}`,
      targets: all.flatMap((one) => (one.prefill?.from === key ? [{ ...one, fact: one.prefill.fact }] : [])),
    }))
    .filter((one) => one.targets.length > 0);
}

export interface Prefill {
  /** The fields to change. */
  readonly filled: Texts;
  /** By field name: what the SIRET gives, whether or not it was kept. */
  readonly suggested: Texts;
  /** The SIRET fields that hold a valid number of which nothing is known. */
  readonly unknown: readonly string[];
}

/** A new SIRET fills the blanks, and replaces what the previous one gave. What was typed is never replaced. */
export async function prefill(
  sources: readonly SiretSource[],
  texts: Texts,
  lookUp: SiretLookUp,
  lang: Lang,
): Promise<Prefill> {
  const [filled, suggested]: [Record<string, string>, Record<string, string>] = [{}, {}];
  const unknown: string[] = [];
  for (const { name, usedName, targets } of sources) {
    const [siret, used] = [name, usedName].map((one) => parseSiret((texts[one] ?? '').slice(0, 40)));
    if (!siret) continue;
    const facts = await lookUp(siret, lang);
    const previous = used && used !== siret ? await lookUp(used, lang) : null;
    if (!facts) unknown.push(name);
    if (used !== siret) filled[usedName] = siret;
    for (const target of targets) {
      const [given, before] = [facts, previous].map((one) => textFor(target.field, one?.[target.fact], lang));
      if (given) suggested[target.name] = given;
      const held = texts[target.name] ?? '';
      if (used !== siret && (held === '' || held === before) && held !== given)
        filled[target.name] = given ?? '';
    }
  }
  return { filled, suggested, unknown };
}

/** Blank for a fact that the field cannot hold. */
export function textFor(field: Field, fact: string | null | undefined, lang: Lang): string {
  const read = field.parseAnswer(fact ?? '', lang);
  return read.ok ? formValue(field, read.value, lang) : '';
}
