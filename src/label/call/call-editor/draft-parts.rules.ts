import type { Said } from '#kit/base/i18n.ts';
import type { Json } from '#kit/formats/canonical-json.ts';
import {
  type DraftField,
  type JsonObject,
  listUnder,
  textUnder,
  under,
} from '../../model/draft-field.rules.ts';
import {
  aboutFields,
  criterionFields,
  frameFields,
  ruleFields,
  textFields,
} from '../calls/call-fields.rules.ts';
import type { CallFault } from '../calls/call-file.rules.ts';
import { actOnItem, blankOf, type ItemAct } from './draft-form.rules.ts';

/** The pages of a draft beside one per criterion, by the end of their address. */
const pages: Readonly<Record<string, readonly DraftField[]>> = {
  cadre: frameFields,
  texte: textFields,
  regles: ruleFields,
  constats: aboutFields,
};
export const draftPages = ['cadre', 'texte', 'regles', 'constats'] as const;

type DraftPage = (typeof draftPages)[number];

export function isDraftPage(page: string): page is DraftPage {
  return (draftPages as readonly string[]).includes(page);
}

/** What a page of a draft holds; null where the draft has no such page. */
export function pageFields(file: JsonObject, page: string): readonly DraftField[] | null {
  if (criteriaKeys(file).includes(page)) return criterionFields;
  return Object.hasOwn(pages, page) ? (pages[page] ?? null) : null;
}

export function isCriterion(page: string): boolean {
  return /^C[1-9]$/.test(page);
}

export function criteriaKeys(file: JsonObject): readonly string[] {
  return listUnder(file, 'criteria').map((one) => textUnder(one, 'key'));
}

/** The part of a file that a page writes: the sources as a list, the figures of a criterion with it. */
export function partOf(file: JsonObject, page: string): JsonObject {
  const criterion = criterionOf(file, page);
  if (criterion) return { ...criterion, indicators: figuresOf(file, page) };
  const fields = pageFields(file, page) ?? [];
  const part = Object.fromEntries(fields.map(({ name }) => [name, under(file, name)] as const));
  return page === 'texte' ? { ...part, sources: sourceList(file) } : part;
}

/** The file with this part in place of what the page held. */
export function withPart(file: JsonObject, page: string, part: JsonObject): JsonObject {
  if (isCriterion(page)) {
    const { indicators, ...rest } = part;
    const figures = listUnder({ indicators: indicators ?? [] }, 'indicators').map((one) => ({
      ...(one as JsonObject),
      criterion: page,
    }));
    const criterion = { ...rest, key: page };
    const all = listUnder(file, 'criteria');
    const isThere = criteriaKeys(file).includes(page);
    // Taken away by a colleague while somebody wrote in it: who writes decides, and it comes back.
    const criteria = isThere
      ? all.map((one) => (textUnder(one, 'key') === page ? criterion : one))
      : [...all, criterion];
    return {
      ...file,
      criteria,
      indicators: criteriaKeys({ criteria }).flatMap((key) =>
        key === page ? figures : figuresOf(file, key),
      ),
    };
  }
  if (page !== 'texte') return { ...file, ...part };
  const sources = listUnder(part, 'sources').map((one) => {
    const { ref, ...source } = one as JsonObject;
    return [String(ref), source] as const;
  });
  return { ...file, ...part, sources: Object.fromEntries(sources) };
}

/** A part after a button of one of its lists. */
export function actOnPart(file: JsonObject, page: string, part: JsonObject, act: ItemAct): JsonObject {
  const [first] = sourceList(file);
  return actOnItem(pageFields(file, page) ?? [], part, act, {
    prefix: isCriterion(page) ? `${page.toLowerCase()}-` : '',
    cites: first ? [{ ref: textUnder(first, 'ref'), mark: 'S' }] : [],
  });
}

/** The file with one more criterion, under the first key free; unchanged when C1 to C9 are taken. */
export function withNewCriterion(file: JsonObject): JsonObject {
  const known = criteriaKeys(file);
  const key = Array.from({ length: 9 }, (_, rank) => `C${rank + 1}`).find((one) => !known.includes(one));
  if (key === undefined) return file;
  const [first] = sourceList(file);
  const cites = first ? [{ ref: textUnder(first, 'ref'), mark: 'S' }] : [];
  const { indicators: _none, ...blank } = blankOf(criterionFields, cites);
  return { ...file, criteria: [...listUnder(file, 'criteria'), { key, ...blank }] };
}

export function withoutCriterion(file: JsonObject, key: string): JsonObject {
  return {
    ...file,
    criteria: listUnder(file, 'criteria').filter((one) => textUnder(one, 'key') !== key),
    indicators: listUnder(file, 'indicators').filter((one) => textUnder(one, 'criterion') !== key),
  };
}

function criterionOf(file: JsonObject, key: string): JsonObject | undefined {
  return listUnder(file, 'criteria').find((one) => textUnder(one, 'key') === key) as JsonObject | undefined;
}

function figuresOf(file: JsonObject, criterion: string): readonly Json[] {
  return listUnder(file, 'indicators').filter((one) => textUnder(one, 'criterion') === criterion);
}

export function sourceList(file: JsonObject): readonly JsonObject[] {
  return Object.entries((under(file, 'sources') ?? {}) as JsonObject).map(([ref, source]) => ({
    ref,
    ...(source as JsonObject),
  }));
}

/** Where a fault of a draft is mended: a page, and what it names there. Null `field`: the page as a whole. */
export interface FaultPlace {
  readonly page: string;
  readonly field: string | null;
  /** « Question 2 › Intitulé (anglais) »; null where the fault's own sentence says it all. */
  readonly named: Said | null;
  /** Nothing is written there yet; otherwise what is written does not suit. */
  readonly empty: boolean;
}

const mendedOn: Partial<Record<CallFault['code'], string>> = {
  UNKNOWN_SOURCE: 'texte',
  CONTRADICTION: 'regles',
  NO_ACTIVE_VALUE: 'regles',
  UNKNOWN_VARIANT: 'regles',
  UNKNOWN_RULE: 'regles',
  CASE_FAILS: 'regles',
};

const fieldOfFault: Partial<Record<CallFault['code'], string>> = {
  THRESHOLD_WITHOUT_SCALE: 'threshold',
  THRESHOLD_OFF_SCALE: 'threshold',
};

/** The page of a draft where a fault is mended, and the words of the field. */
export function faultPlace(file: JsonObject, fault: CallFault): FaultPlace {
  const whole = { field: null, named: null, empty: false };
  if (fault.code === 'QUESTIONNAIRE') return { ...whole, page: 'questionnaire' };
  if (fault.code !== 'SHAPE') {
    const keys = listUnder(file, 'criteria').map((one) => textUnder(one, 'key'));
    const named = keys.find((key) => fault.at.split(', ').includes(key));
    const first = fault.code === 'WEIGHTS_SUM' ? keys[0] : undefined;
    const page = named ?? first ?? mendedOn[fault.code] ?? 'cadre';
    const field = pageFields(file, page)?.find((one) => one.name === (fieldOfFault[fault.code] ?? fault.at));
    return { ...whole, page, field: field?.name ?? null };
  }
  const path = fault.at.split('.');
  const { page, inside } = pageOf(file, path);
  const named = labelOf(pageFields(file, page) ?? criterionFields, inside);
  const value = path.reduce<ReturnType<typeof under>>((held, name) => under(held, name), file);
  const empty = value === null || value === '' || (Array.isArray(value) && value.length === 0);
  return { page, field: inside.join('.'), named, empty };
}

/** `criteria.0.questions.1.ask.en` is `questions.1.ask.en` on the page of the first criterion. */
function pageOf(file: JsonObject, path: readonly string[]): { page: string; inside: readonly string[] } {
  const [list = '', rank = '', ...rest] = path;
  const item = listUnder(file, list)[Number(rank)];
  if (list === 'criteria' && item) return { page: textUnder(item, 'key'), inside: rest };
  if (list === 'indicators' && item) {
    const page = textUnder(item, 'criterion');
    const before = listUnder(file, list).slice(0, Number(rank));
    const place = before.filter((one) => textUnder(one, 'criterion') === page).length;
    return { page, inside: [list, String(place), ...rest] };
  }
  if (list === 'sources') {
    const place = Object.keys(under(file, 'sources') ?? {}).indexOf(rank);
    return { page: 'texte', inside: [list, String(place), ...rest] };
  }
  const page = draftPages.find((one) => pageFields(file, one)?.some((field) => field.name === list));
  return { page: page ?? 'cadre', inside: path };
}

const languages: Readonly<Record<string, Said>> = {
  fr: { fr: ' (français)', en: ' (French)' },
  en: { fr: ' (anglais)', en: ' (English)' },
};

function labelOf(fields: readonly DraftField[], path: readonly string[]): Said | null {
  const [name = '', rank = '', ...rest] = path;
  const field = fields.find((one) => one.name === name);
  if (!field) return null;
  if (field.kind === 'group') return labelOf(field.fields, path.slice(1)) ?? field.label;
  const item = field.kind === 'list' && rank !== '' ? field : null;
  if (item) {
    const place = Number(rank) + 1;
    const inner = labelOf(item.fields, rest);
    return {
      fr: `${item.one.fr} ${place}${inner ? ` › ${inner.fr}` : ''}`,
      en: `${item.one.en} ${place}${inner ? ` › ${inner.en}` : ''}`,
    };
  }
  const { fr = '', en = '' } = languages[rank] ?? {};
  return { fr: `${field.label.fr}${fr}`, en: `${field.label.en}${en}` };
}
