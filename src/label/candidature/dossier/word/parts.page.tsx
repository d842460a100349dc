import type { Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { labelPermissions } from '../../../core/permissions.ts';
import type { CallContent } from '../../../model/call-content.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { importCrumbs, type OwnImport, sentImport } from './access.page.ts';
import { placeParts } from './actions.ts';
import { likelyQuestion, questionsOf } from './headings.rules.ts';
import { importRefusals, wordImportWords as w } from './messages.ts';
import { partTitle, sizeText } from './notices.component.tsx';
import { countUnder, type Part, type Place, proposedPlaces } from './parts.rules.ts';
import { excerpt, shortened } from './readable.rules.ts';

type PlaceFields = Record<string, FormField<Place>>;

const fieldName = (rank: number): string => `part-${rank}`;

function questionChoices(call: CallContent, lang: Lang): Choice[] {
  return call.criteria
    .flatMap(({ name, questions }) => questions.map((question) => ({ ...question, group: name[lang] })))
    .map(({ key, ask, group }, rank) => ({
      value: `q:${key}`,
      label: `${rank + 1}. ${shortened(ask[lang], 90)}`,
      group,
    }));
}

function placeField(label: string, choices: readonly Choice[], hint?: string): FormField<Place> {
  const byValue = new Map(choices.map((choice) => [choice.value, choice]));
  const describe = (place: Place): Choice => byValue.get(place) ?? { value: '', label: '' };
  return ask.one(label, [...byValue.keys()] as Place[], describe, { hint, prompt: w.choose }).ifBlank('');
}

function hintOf(part: Part, under: number, call: CallContent, isAsked: boolean, lang: Lang): string {
  const likely = isAsked ? likelyQuestion(call, part.title) : null;
  const heading = under > 0 ? w.headingOf[lang](under) : w.headingOnly[lang];
  const content = part.text === '' ? heading : `${excerpt(part.text)} (${sizeText(part.text, lang)})`;
  return likely ? `${w.likely[lang](questionsOf(call).indexOf(likely) + 1)} ${content}` : content;
}

/** The parts that follow their parent unless they are moved are folded under it. */
function partFields({ candidature, imported }: OwnImport, lang: Lang): PlaceFields {
  const { parts } = imported.content;
  const call = candidature.call.content;
  const proposed = proposedPlaces(parts);
  const questions = questionChoices(call, lang);
  const groups: { part: Part; own: PlaceFields; under: PlaceFields }[] = [];
  for (const [rank, part] of parts.entries()) {
    const parent = parts[part.parent ?? -1];
    const choices = [
      ...(parent ? [{ value: 'parent', label: w.parent[lang](shortened(partTitle(parent, lang), 60)) }] : []),
      ...(rank > 0 ? [{ value: 'previous', label: w.previous[lang] }] : []),
      { value: 'out', label: w.out[lang] },
      ...questions,
    ];
    const hint = hintOf(part, countUnder(parts, rank), call, proposed[rank] === '', lang);
    const field = placeField(partTitle(part, lang), choices, hint);
    const group = groups.at(-1);
    if (group && proposed[rank] === 'parent') group.under[fieldName(rank)] = field;
    else groups.push({ part, own: { [fieldName(rank)]: field }, under: {} });
  }
  const fields = groups.flatMap(({ part, own, under }) => {
    const title = w.under[lang](Object.keys(under).length, shortened(partTitle(part, lang), 60));
    return Object.entries({ ...own, ...ask.section(title, under, { kind: 'group', folded: 'always' }) });
  });
  const rest = [
    { value: 'previous', label: w.previous[lang] },
    { value: 'out', label: w.out[lang] },
    ...questions,
  ];
  const isAsked = imported.places.filter((place) => place === '').length > 1;
  return { ...Object.fromEntries(fields), ...(isAsked && { rest: placeField(w.rest[lang], rest) }) };
}

/** /candidatures/:slug/dossier/word/:id/parties */
export const partsForm: ActScreens = fieldScreens({
  load: sentImport,
  fields: ({ lang }, own) => partFields(own, lang),
  page: (visit, { candidature, imported }) => {
    const { lang, viewer } = visit;
    const { isExternal, organisationId, slug } = candidature;
    const writesQuestions = isExternal && may(viewer, labelPermissions, 'candidature.manage', organisationId);
    const closed = mayStillChange(candidature.state) ? null : dossierWords.closed[lang];
    return {
      kicker: imported.fileName,
      title: w.parts[lang],
      lead: w.partsLead[lang],
      crumbs: importCrumbs(lang, candidature),
      before: writesQuestions && (
        <p>
          <a href={visit.href(`/candidatures/${slug}/externe/appel`)}>{w.addQuestions[lang]}</a>
        </p>
      ),
      closed: imported.state === 'applied' ? w.appliedLead[lang](imported.changes.length) : closed,
      saved: Object.fromEntries(imported.places.map((place, rank) => [fieldName(rank), place])),
      button: w.showPreview[lang],
    };
  },
  act: async ({ ctx }, own, { values }) => {
    const places = own.imported.content.parts.map((_, rank): Place => {
      const rest = rank === 0 && values['rest'] === 'previous' ? '' : values['rest'];
      return values[fieldName(rank)] || rest || '';
    });
    const missing = places.flatMap((place, rank) => (place === '' ? fieldName(rank) : []));
    if (missing.length > 0)
      return refuse(...missing.map((field) => ({ field, code: 'PLACE_REQUIRED' as const })));
    return placeParts(ctx, own, places);
  },
  refusals: importRefusals,
  next: (_done, _visit, { path }) => path,
});
