import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { OwnAssembly } from '../assemblies/queries.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { matterField } from '../law/acts-matter.component.ts';
import { type CountName, countNames, type Deliberation } from '../model/deliberation.rules.ts';
import { namedSourceField } from '../model/source.component.tsx';
import {
  type CompletionGiven,
  completeDeliberation,
  type Numbering,
  numberDeliberation,
} from './complete.actions.ts';
import { blockWords, deliberationFormWords } from './messages.ts';
import { isPublished } from './numbering.queries.ts';
import { readDeliberation } from './queries.ts';
import { enterSiret } from './siret.actions.ts';

const words = deliberationFormWords;
const refusals = refusalsIn(words);
const sourceField = namedSourceField(words);

/** Once the number is published, only the matter is asked. */
function numberFields({
  standing,
  isFinal,
}: Deliberation & { readonly isFinal: boolean }): FormField<Omit<Numbering, 'slug' | 'once'>> {
  return ask.group({
    number: ask
      .text(words.number, { hint: words.numberHint, max: 60 })
      .codes({ TOO_LONG: 'NUMBER_OVER_15_CHARACTERS' })
      .ifBlank('')
      .askedIf(!isFinal),
    matterCode: matterField(words.matter, { hint: words.matterHint, prompt: words.matterNone }).asText(),
    source: (standing === 'historical' ? sourceField.ifBlank(null) : sourceField.optional()).askedIf(
      !isFinal,
    ),
    matterRank: ask.version().named('version'),
  });
}

/** /conseil/deliberations/:slug/numero: the form of the secretariat of that assembly, « introuvable » for others. */
export const numberForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const act = await ownDeliberation(visit);
    return { ...act, isFinal: act.number !== null && (await isPublished(visit.ctx.db, act.id)) };
  },
  fields: (_, act) => numberFields(act),
  page: ({ lang }, { slug, title, number, matter, matterRank, isFinal }) => {
    const w = inLang(words, lang);
    return {
      title: w.numberTitle,
      lead: w.numberLead,
      button: w.save,
      crumbs: [
        { path: '/conseil/deliberations', label: w.deliberations },
        { path: `/conseil/deliberations/${slug}`, label: title[lang] },
      ],
      before: (
        <>
          {isFinal && number !== null && <p>{w.numbered(number.text)}</p>}
          {matter !== null && <p>{w.matterNow(matter.code, matter.name[lang])}</p>}
        </>
      ),
      hidden: { version: String(matterRank) },
      values: { matterCode: matter?.code ?? '' },
      saved: isFinal || number === null ? undefined : { number: number.text },
    };
  },
  act: ({ ctx, viewer }, { slug }, { values, once }) =>
    numberDeliberation(ctx, viewer, { ...values, slug, once }),
  refusals,
});

async function ownDeliberation(visit: Visit): Promise<Deliberation> {
  const one = await readDeliberation(visit.ctx, visit.params['slug'] ?? '');
  if (!one || !may(visit.viewer, deliberationPermissions, 'deliberation.number', one.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  return one;
}

/** A blank count becomes unknown, so a post that leaves one out is refused. */
function completionFields(
  { date, counts }: Deliberation,
  lang: Lang,
): FormField<Omit<CompletionGiven, 'slug' | 'once'>> {
  const w = inLang(words, lang);
  const count = (name: CountName): FormField<number | null> =>
    ask
      .integer(blockWords[name], { hint: w.onRecord(`${counts[name].value ?? w.unknown}`), max: 999 })
      .ifBlank(null)
      .mustBeSent();
  return ask.group({
    date: ask
      .day(w.date, { hint: `${w.dateHint} ${w.onRecord(date ?? w.unknown)}` })
      .asText()
      .ifBlank(null)
      .mustBeSent(),
    counts: ask.group(byCountName(count)),
    wordingFr: ask.text(w.wordingFr, { max: 300 }).codes({ REQUIRED: 'WORDING_REQUIRED' }),
    wordingEn: ask.text(w.wordingEn, { max: 300 }).or(''),
    reason: ask.text(w.reason, { hint: w.reasonHint, max: 300 }).codes({ REQUIRED: 'REASON_REQUIRED' }),
    source: sourceField,
    version: ask.version(),
  });
}

function byCountName<Value>(make: (name: CountName) => Value): Record<CountName, Value> {
  return Object.fromEntries(countNames.map((name) => [name, make(name)])) as Record<CountName, Value>;
}

/** /conseil/deliberations/:slug/complement: for the secretariat, and only where the vote was not held here. */
export const completionForm: ActScreens = fieldScreens({
  load: historicalHere,
  fields: ({ lang }, deliberation) => completionFields(deliberation, lang),
  page: ({ lang }, { slug, title, date, counts, wording, versions }) => {
    const w = inLang(words, lang);
    return {
      title: w.completeTitle,
      lead: w.completeLead,
      button: w.save,
      crumbs: [
        { path: '/conseil/deliberations', label: w.deliberations },
        { path: `/conseil/deliberations/${slug}`, label: title[lang] },
      ],
      hidden: { version: String(versions.length) },
      values: {
        date,
        counts: byCountName((name) => counts[name].value),
        wordingFr: wording.fr,
        wordingEn: wording.en,
      },
    };
  },
  act: ({ ctx, viewer }, { slug }, { values, once }) =>
    completeDeliberation(ctx, viewer, {
      ...values,
      wordingEn: values.wordingEn || values.wordingFr,
      slug,
      once,
    }),
  refusals,
});

async function historicalHere(visit: Visit): Promise<Deliberation> {
  const one = await readDeliberation(visit.ctx, visit.params['slug'] ?? '');
  const organisation = one?.assembly.organisationId;
  if (
    one?.standing !== 'historical' ||
    !may(visit.viewer, deliberationPermissions, 'deliberation.complete', organisation)
  )
    throw new Stop('NOT_FOUND');
  return one;
}

/** /conseil/siret: the SIRET of the assembly this person keeps the secretariat of. */
export const siretForm: ActScreens = fieldScreens({
  load: ownAssembly,
  fields: {
    siret: ask
      .text(words.siret, { max: 40 })
      .codes({ REQUIRED: 'SIRET_REQUIRED', TOO_LONG: 'SIRET_PATTERN' }),
    source: sourceField,
  },
  page: ({ lang }, { name, siret, siretSource }) => {
    const w = inLang(words, lang);
    return {
      kicker: name,
      title: w.siretTitle,
      lead: w.siretLead,
      button: w.save,
      crumbs: [{ path: '/conseil', label: w.council }],
      saved: { siret, source: siretSource },
    };
  },
  act: ({ ctx, viewer }, _assembly, { values, once }) => enterSiret(ctx, viewer, { ...values, once }),
  refusals,
});

async function ownAssembly(visit: Visit): Promise<OwnAssembly> {
  return found(await assemblyOfOrganisation(visit.ctx, visit.viewer.acting?.organisationId ?? ''));
}
