// A questionnaire being answered, in its owner's form.

import type { Lang } from '../base/i18n.ts';
import { civilDay } from '../dates/instant.ts';
import type { Revision } from '../forms/declare-form.tsx';
import { hasRefusedForm } from '../forms/page-forms.tsx';
import { postedForm } from '../forms/uploaded-form.ts';
import { type Form, formOf } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import {
  addedLineKeys,
  addedLinePrefix,
  answerName,
  namesOf,
  rowKeys,
  type Texts,
  textsOf,
} from './answers.ts';
import { type CompanyTexts, tiedTexts } from './company-fields.ts';
import type { OwnField } from './conditions.ts';
import { budgetSides, limits, type Questionnaire } from './definition.ts';
import { type Evaluation, evaluate } from './evaluate.ts';
import { type Prefill, prefill, type SiretLookUp, type SiretSource, siretSources } from './prefill.ts';
import { type Change, followVersion, formerKeys, formerName, itemChanges } from './versions.ts';

/** The name of the buttons that ask for the form again: `refresh`, `add <key>`, `remove <key> <row>`. */
export const redrawField = 'redraw';

export interface FillingSetup {
  readonly questionnaire: Questionnaire;
  readonly ownFields?: readonly OwnField[];
  /** The draft, or `answerTexts` of what was filed, with the owner's own fields. */
  readonly stored?: Texts;
  /** Shown where nothing is stored. */
  readonly suggested?: Texts;
  /** Only for one of the company's own people: it fills in the tied questions of a draft. */
  readonly company?: CompanyTexts | undefined;
  /** The versions under which the draft was saved and the posted form was drawn, if they may be earlier. */
  readonly storedUnder?: Questionnaire;
  readonly postedUnder?: Questionnaire;
  /** What is stored was filed: only another SIRET fills anything in. */
  readonly isFiled?: boolean;
  /** The day on which ages are counted, if not today: a correction keeps the day of filing. */
  readonly filedOn?: string;
  /** Whether these answers are those of somebody who has no company yet. */
  readonly isFounder?: (texts: Texts) => boolean;
  readonly lookUp?: SiretLookUp;
  /** The files of a file question. Without it, no file is required. */
  readonly files?: (key: string) => readonly { readonly id: string; readonly filename: string }[];
  /** The file questions are fields of the form itself, which names them with `fileFields`. This is their hint. */
  readonly fileHint?: string;
  readonly attachments?: Attachments;
  /** Says how to attach a file where it cannot be done at its question. */
  readonly attachNote?: string;
  /** Where the form is sent, if that is not the request's own path. */
  readonly path?: string;
}

/** The addresses at which a file is attached from its question. The first three exist once the record does. */
export interface Attachments {
  /** Takes `slot` and `files`. */
  readonly upload?: string;
  /** Takes `act=remove-file` and `piece`. */
  readonly removal?: string;
  fileAddress?(id: string): string;
  /** Takes the whole form with its files, for a browser without scripts. */
  readonly formUpload?: string;
  /** The types and sizes that are accepted. */
  readonly hint: string;
}

export interface Filling extends FillingSetup {
  readonly lang: Lang;
  readonly today: string;
  /** Where the form is sent. */
  readonly address: string;
  readonly ownFields: readonly OwnField[];
  /** What the form holds now, the owner's fields included. */
  readonly texts: Texts;
  /** For the form's `values` and `saved`. */
  readonly values: Texts;
  readonly saved: Texts;
  /** For the form's `revise`. */
  readonly revision: Revision | null;
  readonly changes: ReadonlyMap<string, Change>;
  readonly sources: readonly SiretSource[];
  readonly prefill: Prefill;
}

/** Call it in the form's `load`. It reads the posted form. */
export async function openFilling(visit: Visit, setup: FillingSetup): Promise<Filling> {
  const { lang } = visit;
  const { questionnaire, ownFields = [], storedUnder = questionnaire, postedUnder = questionnaire } = setup;
  const sources = siretSources(questionnaire, ownFields);
  const followed = followVersion(storedUnder, questionnaire, setup.stored ?? {}, lang);
  const used = setup.isFiled ? sources.map((one) => [one.usedName, followed[one.name] ?? '']) : [];
  const stored: Texts = { ...followed, ...Object.fromEntries(used) };
  // Another form of the page may have been sent, and refused.
  const posted = hasRefusedForm(visit) ? null : await postedForm(visit);
  const typed = posted
    ? followVersion(postedUnder, questionnaire, textsOf(posted), lang)
    : { ...tiedTexts(questionnaire, setup.company ?? {}, lang), ...setup.suggested, ...stored };
  const found = setup.lookUp
    ? await prefill(sources, typed, setup.lookUp, lang)
    : { filled: {}, suggested: {}, unknown: [] };
  const asked = posted?.text(redrawField) ?? '';
  const texts = withRowChange(questionnaire, { ...typed, ...found.filled }, stored, asked);
  const today = civilDay(visit.ctx.now());
  return {
    ...setup,
    lang,
    today,
    filedOn: setup.filedOn ?? today,
    address: visit.href(setup.path ?? visit.path),
    ownFields,
    texts,
    values: texts,
    saved: posted
      ? stored
      : Object.fromEntries(Object.entries(stored).filter(([name]) => !(name in found.filled))),
    // Nothing is filed that its author has not seen: only a form that comes back is prefilled.
    revision: posted && { form: formWith(posted, asked ? texts : typed), isRedrawn: asked !== '' },
    changes: itemChanges(posted && postedUnder !== questionnaire ? postedUnder : storedUnder, questionnaire),
    sources,
    prefill: found,
  };
}

function formWith(posted: Form, texts: Texts): Form {
  const fields = new URLSearchParams();
  for (const [name, text] of Object.entries(texts)) {
    const isUntouched = name in posted.values && !name.startsWith('reply') && posted.text(name) === text;
    for (const one of isUntouched ? posted.all(name) : [text]) fields.append(name, one);
  }
  return formOf(fields, posted.lang);
}

function withRowChange({ items }: Questionnaire, texts: Texts, stored: Texts, asked: string): Texts {
  const [verb, key, ...place] = asked.split(' ', 4);
  const item = items.find((one) => one.key === key);
  if (!item) return texts;
  const withBlanks = (held: Texts): Texts => ({
    ...Object.fromEntries(namesOf(item, held).map((name) => [name, ''])),
    ...held,
  });
  if (verb === 'remove') {
    const row = `${answerName(item.key, ...place)}.`;
    return withBlanks(
      Object.fromEntries(Object.entries(texts).filter(([name]) => !`${name}.`.startsWith(row))),
    );
  }
  const side = budgetSides.find((one) => one === place[0]);
  const keysIn = (held: Texts): string[] => {
    if (item.kind === 'rows') return rowKeys(item, held);
    return item.kind === 'budget' && side ? addedLineKeys(item, side, held) : [];
  };
  if (keysIn(texts).length >= limits.rows) return texts;
  const next =
    1 + Math.max(0, ...[...keysIn(texts), ...keysIn(stored)].map((one) => Number(one.replace(/\D/g, ''))));
  const path = side ? [side, `${addedLinePrefix[side]}${next}`] : [String(next)];
  return withBlanks({ ...withBlanks(texts), [answerName(item.key, ...path)]: '' });
}

/** `evaluate` on what the form holds, or on other texts. */
export function evaluateFilling(filling: Filling, texts: Texts = filling.texts): Evaluation {
  const { questionnaire, lang, ownFields, files, filedOn, today } = filling;
  return evaluate(questionnaire, texts, {
    lang,
    ownFields,
    filedOn,
    today,
    isFounder: filling.isFounder?.(texts),
    ...(files && { hasFile: (key) => files(key).length > 0 }),
  });
}

/** What a draft keeps of the questionnaire, unchecked: hidden and former answers too. */
export function draftTexts(filling: Filling, texts: Texts = filling.texts): Texts {
  const { questionnaire, sources } = filling;
  const names = [
    ...questionnaire.items.flatMap((item) => namesOf(item, texts)),
    ...formerKeys(texts).map(formerName),
    ...sources.map((one) => one.usedName),
  ];
  return Object.fromEntries(names.flatMap((name) => (texts[name] ? [[name, texts[name]]] : [])));
}
