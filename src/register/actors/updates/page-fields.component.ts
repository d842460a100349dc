// The fields of an organisation's page, for a claim link and for the company's own tab.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { actorFieldNames } from '../actors/fields.messages.ts';
import { contentText } from '../actors/values.component.tsx';
import { addsUp, type ShownFacts } from '../actors/values.rules.ts';
import type { OwnField } from '../core/actor.rules.ts';
import { shippedFields } from '../model/shipped-fields.rules.ts';
import { layerHint } from '../model/taxonomy.rules.ts';
import { claimWords } from './claims.messages.ts';
import { type CorrectableField, correctableFields, mayBeRemoved, removalOf } from './corrections.rules.ts';
import type { PageAnswers } from './page-answers.rules.ts';

type Fields = Record<string, FormField<string> | FormField<readonly string[]>>;

const mainFields: readonly CorrectableField[] = ['name', 'summary_fr', 'summary_en', 'website', 'commune'];

/** `readPageEdit` checks the answer. */
function valueQuestion(field: CorrectableField, hint?: Said | string): FormField<string> {
  const { label, vocabulary, long, type } = shippedFields[field];
  const look = { hint, autocomplete: 'off' };
  const prompt = addsUp(field) ? claimWords.unchanged : undefined;
  const asked: FormField<string> = vocabulary
    ? ask.choice(label, vocabulary, { hint, ...(prompt && { prompt }) })
    : long
      ? ask.long(label, { ...look, lines: 4 })
      : type === 'date'
        ? ask.date(label)
        : ask.text(label, look);
  return mayBeRemoved(field) ? asked.optional().asText() : asked.asText();
}

/** Only a field with several values has boxes. */
function removalBoxes(field: CorrectableField, shown: ShownFacts): FormField<readonly string[]> {
  const contents = addsUp(field) ? (shown.get(field) ?? []) : [];
  const boxes = ask.several(claimWords.toRemove, contents, (one, lang) => ({
    value: removalOf(one),
    label: claimWords.remove[lang](actorFieldNames[field][lang], contentText(field, one, lang).slice(0, 80)),
  }));
  return boxes
    .optional()
    .askedIf(contents.length > 0)
    .asText()
    .map<readonly string[]>(
      (text) => text.split('\n'),
      (ticked) => ticked.join('\n'),
    );
}

function otherField(field: CorrectableField, shown: ShownFacts, lang: Lang, note = ''): Fields {
  const held = (shown.get(field) ?? []).map((one) => contentText(field, one, lang)).join(', ');
  const added = addsUp(field) && held !== '' ? claimWords.added[lang](held) : '';
  const hint = `${added} ${note}`.trim() || undefined;
  return { [field]: valueQuestion(field, hint), [`remove-${field}`]: removalBoxes(field, shown) };
}

/** The rarer fields are folded. A claim link also asks for a reason. */
export function pageFields(
  shown: ShownFacts,
  lang: Lang,
  use: 'claim' | 'company',
  ownSectors: readonly OwnField[] = [],
): FormField<PageAnswers> {
  const others = correctableFields.filter(
    (field) => field !== 'domains' && field !== 'layer' && !mainFields.includes(field),
  );
  const folded: Fields = Object.assign(
    {
      postcode: ask
        .text(claimWords.postcode, { hint: claimWords.postcodeHint, width: 'short' })
        .optional()
        .asText(),
    },
    ...others.map((field) => otherField(field, shown, lang)),
  );
  const sectors = ownSectors.map((one) => one.name[lang]).join(', ');
  const fields: Fields = {
    name: valueQuestion('name'),
    summary_fr: valueQuestion('summary_fr', claimWords.summaryHint),
    summary_en: valueQuestion('summary_en'),
    website: valueQuestion('website'),
    links: ask.long(claimWords.links, { hint: claimWords.linksHint, lines: 2 }).optional().asText(),
    commune: valueQuestion('commune'),
    ...otherField('domains', shown, lang, sectors && claimWords.ownSectors[lang](sectors)),
    ...otherField('layer', shown, lang, layerHint[lang]),
    ...ask.section(claimWords.more, folded, { kind: 'group', folded: 'always' }),
    ...(use === 'claim' && { reason: reasonField(claimWords.reason) }),
  };
  return ask.group<PageAnswers>(fields);
}

export function reasonField(label: Said): FormField<string> {
  return ask.long(label, { hint: claimWords.reasonHint, lines: 2 }).optional().asText();
}
