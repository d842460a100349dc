import type { ListedCall } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Json } from '#kit/formats/canonical-json.ts';
import { formWords } from '#kit/forms/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { isAmbiguousDate } from '#kit/tables/ambiguity.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { assertPreparesCalls } from '../../core/permissions.ts';
import { type JsonObject, listUnder, textIn, textUnder, under } from '../../model/draft-field.rules.ts';
import { isDateField } from '../calls/call-fields.rules.ts';
import type { PublishFault } from '../calls/call-file.queries.ts';
import type { CallFault } from '../calls/call-file.rules.ts';
import { draftCallWords, publishCallWords } from '../calls/editor.messages.ts';
import { callWords } from '../calls/messages.ts';
import { faultPlace, isCriterion } from './draft-parts.rules.ts';
import { type EditionDraft, findEditionDraft } from './queries.ts';

/** The draft at this address, for the programme office. */
export async function openDraft(visit: Visit): Promise<EditionDraft> {
  assertPreparesCalls(visit.viewer);
  return found(await findEditionDraft(visit.ctx, visit.params['slug'] ?? ''));
}

/** The way back from a page of a draft; without a draft, from the list of drafts. */
export function draftCrumbs(lang: Lang, draft?: EditionDraft): Crumb[] {
  return [
    { path: '/appels', label: callWords.calls[lang] },
    ...(draft
      ? [
          { path: '/appels/brouillons', label: draftCallWords.drafts[lang] },
          { path: `/appels/brouillons/${draft.slug}`, label: draftName(draft, lang) },
        ]
      : []),
  ];
}

export function draftName({ file, slug }: EditionDraft, lang: Lang): string {
  return textIn(under(file, 'name'), lang) || slug;
}

type Props = {
  readonly visit: Visit;
  readonly slug: string;
  readonly file: JsonObject;
  readonly faults: readonly PublishFault[];
};

/** What keeps a draft from being published, each with the field where it is mended. */
export function DraftFaults({ visit, slug, file, faults }: Props) {
  return (
    <ul>
      {faults.map((fault) => {
        const { page, field } = placeOf(file, fault);
        const anchor = field === null ? '' : `#f-${field}`;
        return (
          <li key={`${fault.code} ${fault.at}`}>
            <a href={`${visit.href(`/appels/brouillons/${slug}/${page}`)}${anchor}`}>
              {faultSaid(file, fault, visit.lang)}
            </a>
          </li>
        );
      })}
    </ul>
  );
}

/** The page of the draft where a fault is mended. */
export function placeOf(file: JsonObject, fault: PublishFault) {
  return faultPlace(file, fault as CallFault);
}

function faultSaid(file: JsonObject, fault: PublishFault, lang: Lang): string {
  const w = inLang(draftCallWords, lang);
  const { page, named, empty } = placeOf(file, fault);
  if (fault.code === 'SHAPE' && named !== null) {
    const field = named[lang].charAt(0).toUpperCase() + named[lang].slice(1);
    const what = isCriterion(page) ? `${page} › ${field}` : field;
    if (empty) return w.empty(what);
    if (!isDateField(fault.at)) return w.wrong(what);
    const typed = fault.at.split('.').reduce<Json>((held, name) => under(held, name), file);
    const isAmbiguous = typeof typed === 'string' && isAmbiguousDate(typed);
    return isAmbiguous ? `${what} — ${formWords.ambiguousDate[lang]}` : w.wrongDate(what);
  }
  const said = inLang(publishCallWords, lang)[fault.code](inWords(file, fault.at, lang));
  return fault.obtained ? `${said} ${w.obtained(obtainedSaid(file, fault.obtained, lang))}` : said;
}

function obtainedSaid(file: JsonObject, { broken, unknown }: Required<PublishFault>['obtained'], lang: Lang) {
  const w = inLang(callWords, lang);
  const said = (keys: readonly string[]) => keys.map((key) => inWords(file, key, lang)).join(' ; ');
  return [
    broken.length === 0 ? w.caseKept : w.caseBroken(said(broken)),
    ...(unknown.length === 0 ? [] : [w.caseUnknown(said(unknown))]),
  ].join(' ');
}

/** Keys are for machines: a person reads what the rule, the case or the variant says. */
function inWords(file: JsonObject, at: string, lang: Lang): string {
  const named = [...listUnder(file, 'rules'), ...listUnder(file, 'cases'), ...listUnder(file, 'variants')];
  return at
    .split(/( × |: |, )/)
    .map((token) => {
      const one = named.find((each) => textUnder(each, 'key') === token);
      return (one && textIn(under(one, 'says') ?? under(one, 'name'), lang)) || token;
    })
    .join('');
}

export function listedDraft(draft: EditionDraft): ListedCall {
  return {
    id: draft.id,
    path: `/appels/brouillons/${draft.slug}`,
    title: { fr: draftName(draft, 'fr'), en: draftName(draft, 'en') },
    organiser: null,
    territoryId: null,
    phase: 'draft',
    opensOn: null,
    closesOn: null,
    text: null,
    publishedAt: null,
    isRehearsal: false,
  };
}
