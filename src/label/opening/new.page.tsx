import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { sentenceOf } from '#kit/forms/fields.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { page } from '#kit/ui/page.tsx';
import { perimeterText, territoryPerimeter } from '#register/public.ts';
import { withLateFiling } from '../calls/late-filing.queries.ts';
import { type CallDates, type CallDoor, callDoor } from '../calls/opening-period.rules.ts';
import { type Call, findCall, lastEdition, listCalls } from '../calls/queries.ts';
import { openingWords } from '../candidatures/messages.ts';
import { doorSaid } from '../candidatures/status.component.tsx';
import { labelWords } from '../core/messages.ts';
import { labelPermissions } from '../core/permissions.ts';
import { figureText, saidFigure } from '../dossier/figures/figure.component.tsx';
import { type OfferedFigure, rivalFigures } from '../dossier/figures/queries.ts';
import { openCandidature } from './actions.ts';
import { type OpeningFault, readOpening, summaryMax } from './form.rules.ts';

interface Opening {
  /** The visit under the role of the territory that applies. */
  readonly acting: Visit;
  readonly call: Call;
  readonly territory: string;
  /** For each indicator of the summary, the figures of evidence. */
  readonly offered: ReadonlyMap<string, readonly OfferedFigure[]>;
}

async function openingOf(acting: Visit, call: Call): Promise<Opening> {
  const { organisationId } = present(acting.viewer.acting, 'the gate asks for a mandate');
  const offered = new Map<string, readonly OfferedFigure[]>();
  for (const one of call.content.parameters.summaryFirst ? call.content.indicators : [])
    offered.set(one.key, await rivalFigures(acting.ctx, organisationId, one));
  const territory = perimeterText(await territoryPerimeter(acting.ctx, organisationId));
  return { acting, call, territory, offered };
}

/** Opens the draft, or submits the summary where the call wants one first. */
const openingForm = declareForm<Opening, string, string>({
  load: async (visit) => {
    const { text } = await visit.form();
    const version = /^\d{1,6}$/.test(text('version')) ? Number(text('version')) : undefined;
    const { call } = found(await findCall(visit.ctx, text('call'), version));
    return openingOf(forTerritory(visit, text('organisation')), call);
  },
  form: ({ lang }, opening) => {
    const w = inLang(openingWords, lang);
    const { acting, call, territory } = opening;
    const { organisationSlug = '', organisationName } = acting.viewer.acting ?? {};
    const { summaryFirst } = call.content.parameters;
    return {
      path: '/candidatures/nouvelle',
      hidden: { organisation: organisationSlug, call: call.slug, version: String(call.version) },
      values: { carrier: organisationName, territory },
      questions: [
        { kind: 'text', name: 'titleFr', label: w.titleFr, hint: w.titleFrHint, maxlength: 150 },
        { kind: 'text', name: 'titleEn', label: w.titleEn, optional: true, maxlength: 150 },
        { kind: 'text', name: 'carrier', label: w.carrier, hint: w.carrierHint, maxlength: 150 },
        ...aimQuestions(lang, call),
        { kind: 'long', name: 'aboutFr', label: w.aboutFr, optional: true, maxlength: 2000 },
        { kind: 'long', name: 'aboutEn', label: w.aboutEn, optional: true, maxlength: 2000 },
        ...(summaryFirst ? summaryQuestions(lang, opening) : []),
      ],
      button: summaryFirst ? w.fileSummary : w.openDraft,
    };
  },
  act: async ({ lang, site }, { acting, call }, { form, once }) => {
    const read = readOpening(form, call.content);
    if (!read.ok) return refuse(...read.refusals.map((fault) => wordedFault(fault, lang)));
    const linkTo = (path: string): string => `${site.publicUrl}${path}`;
    const done = await openCandidature(acting.ctx, acting.viewer, {
      call,
      opening: read.value,
      once,
      linkTo,
    });
    if (done.ok)
      return ok(`/candidatures/${done.value.slug}/${read.value.summary === null ? 'dossier' : 'synthese'}`);
    return refuse(
      ...done.refusals.map(({ code }) =>
        wordedFault({ field: code === 'TITLE_TAKEN' ? 'titleFr' : null, code }, lang),
      ),
    );
  },
  refusals: {},
  next: (path) => path,
  back: () => '/candidatures',
});

/** What is asked for, where the call gives several things, and where. */
export function aimQuestions(lang: Lang, { content: { variants } }: Call): Question[] {
  const w = inLang(openingWords, lang);
  const choices = variants.map((one) => ({ value: one.key, label: one.name[lang] }));
  const hint = [...new Set(variants.map((one) => (one.abroad ? w.abroadHint : w.territoryHint)))].join(' ');
  const variant: Question = {
    kind: 'choice',
    name: 'variant',
    label: w.variant,
    prompt: w.noVariant,
    choices,
  };
  return [
    ...(variants.length > 1 ? [variant] : []),
    { kind: 'long', name: 'territory', label: w.territory, hint: hint || w.territoryHint, lines: 2 },
  ];
}

function summaryQuestions(lang: Lang, { call, offered }: Opening): Question[] {
  const w = inLang(openingWords, lang);
  const indicators = call.content.indicators.map(({ key, name }): Question => {
    const choices = choicesOf(offered.get(key) ?? [], lang);
    const figure: Question = {
      kind: 'choice',
      name: `figure-${key}`,
      label: w.figure,
      prompt: w.noFigure,
      choices,
    };
    const reason: Question = { kind: 'text', name: `reason-${key}`, label: w.reason, maxlength: 2000 };
    const questions = choices.length > 0 ? [figure, reason] : [{ ...reason, label: w.reasonAlone }];
    return { kind: 'group', name: key, label: name[lang], questions };
  });
  return [
    {
      kind: 'section',
      name: 'indicators',
      label: w.indicators,
      hint: w.indicatorsLead,
      questions: indicators,
    },
    {
      kind: 'long',
      name: 'summary',
      label: w.summary,
      hint: w.summaryHint,
      lines: 14,
      maxlength: summaryMax,
    },
  ];
}

/** A value is never offered without who said it and when. */
function choicesOf(figures: readonly OfferedFigure[], lang: Lang) {
  return figures.map((one) => ({
    value: one.id,
    label: `${figureText(saidFigure(one), lang)} (${one.source?.publisher ?? '?'}, ${formatPartialDate(one.asOf, lang)})`,
  }));
}

/** A territory that is not understood is named in its own sentence. */
export function wordedFault({ field, code, territory }: OpeningFault, lang: Lang): FormRefusal<string> {
  const w = inLang(openingWords, lang);
  if (territory === undefined) return { field, code, sentence: sentenceOf({ field, code }, w) };
  const { typed, choices } = territory;
  const codes = choices.slice(0, 6).map((one) => `${one.code} (${one.name})`);
  const sentence =
    choices.length === 0 ? w.territoryUnknown(typed) : w.territorySeveral(typed, codes.join(', '));
  return { field, code, sentence };
}

/** GET /candidatures/nouvelle?appel=french-tech-2014: the calls to choose from, then the form of the chosen one. */
export const showOpening: Screen = async (visit) => {
  const asked = visit.url.searchParams.get('appel');
  if (asked === null) return drawCalls(visit);
  const { call } = found(await findCall(visit.ctx, asked));
  return drawForm(visit, await openingOf(forTerritory(visit, visit.url.searchParams.get('pour')), call));
};

export const postOpening = openingForm.postOn(drawForm);

/** A person who leads several territories says which one applies. */
function forTerritory(visit: Visit, slug: string | null): Visit {
  return withMandate(
    visit,
    (viewer) => viewer.acting?.organisationSlug === slug && may(viewer, labelPermissions, 'candidature.open'),
  );
}

function doorOf({ ctx, viewer }: Visit, call: CallDates & { readonly slug: string }): Promise<CallDoor> {
  const at = ctx.now();
  return withLateFiling(ctx, callDoor(call, at), {
    slug: call.slug,
    organisationId: viewer.acting?.organisationId,
    at,
  });
}

async function drawCalls(visit: Visit): Promise<Response> {
  const { lang, ctx } = visit;
  const w = inLang(openingWords, lang);
  const calls = await Promise.all(
    (await listCalls(ctx)).map(async (call) => ({ call, door: await doorOf(visit, call) })),
  );
  const open = calls.filter((one) => one.door.kind === 'open');
  const others = calls.filter((one) => one.door.kind !== 'open');
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/candidatures', label: labelWords.candidatures[lang] }],
    heading: { lead: w.lead },
    body: (
      <>
        <section aria-labelledby="open-calls">
          <h2 id="open-calls">{w.openCalls}</h2>
          {open.length === 0 && <p>{w.noOpenCall}</p>}
          <ul class="stack">
            {open.map(({ call, door }) => (
              <li key={call.slug}>
                <a href={visit.href(`/candidatures/nouvelle?appel=${call.slug}`)}>
                  {w.answer(call.name[lang])}
                </a>
                <p class="muted">
                  {doorSaid(door, lang)} {call.content.parameters.summaryFirst && w.summaryFirst}
                </p>
              </li>
            ))}
          </ul>
        </section>
        {others.length > 0 && (
          <section aria-labelledby="closed-calls">
            <h2 id="closed-calls">{w.closedCalls}</h2>
            <ul class="stack">
              {others.map(({ call, door }) => (
                <li key={call.slug}>
                  <a href={visit.href(`/appels/${call.slug}`)}>{call.name[lang]}</a>
                  <p class="muted">{doorSaid(door, lang)}</p>
                </li>
              ))}
            </ul>
          </section>
        )}
      </>
    ),
  });
}

async function drawForm(_visit: Visit, opening: Opening): Promise<Response> {
  const { acting: visit, call } = opening;
  const { lang, ctx, viewer } = visit;
  const w = inLang(openingWords, lang);
  const door = await doorOf(visit, (await lastEdition(ctx, call.slug)) ?? call);
  const isOpen = door.kind === 'open';
  const organisationId = viewer.acting?.organisationId;
  return page(visit, {
    title: w.answer(call.name[lang]),
    crumbs: [
      { path: '/candidatures', label: labelWords.candidatures[lang] },
      { path: '/candidatures/nouvelle', label: w.title },
    ],
    heading: { lead: isOpen && w.formLead(call.version) },
    notice: {
      kind: isOpen ? 'info' : 'warning',
      role: 'status',
      title: isOpen ? undefined : w.CALL_NOT_OPEN,
      text: doorSaid(door, lang),
      children: isOpen && call.content.parameters.summaryFirst && <p>{w.summaryFirst}</p>,
    },
    body: (
      <>
        {viewer.mandates
          .filter((one) => one.role === 'territory_lead' && one.organisationId !== organisationId)
          .map((one) => (
            <p key={one.id}>
              <a href={visit.href(`/candidatures/nouvelle?appel=${call.slug}&pour=${one.organisationSlug}`)}>
                {w.applyFor} {one.organisationName}
              </a>
            </p>
          ))}
        {isOpen && <openingForm.Form visit={visit} thing={opening} />}
        <p>
          <a href={visit.href('/candidatures/nouvelle')}>{w.backToCalls}</a>
        </p>
      </>
    ),
  });
}
