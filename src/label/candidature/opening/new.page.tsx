import { inLang } from '#kit/base/i18n.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { page } from '#kit/ui/page.tsx';
import { perimeterText, territoryPerimeter } from '#register/public.ts';
import { withLateFiling } from '../../call/calls/late-filing.queries.ts';
import { type CallDates, type CallDoor, callDoor } from '../../call/calls/opening-period.rules.ts';
import { type Call, findCall, lastEdition, listCalls } from '../../call/calls/queries.ts';
import { labelWords } from '../../core/messages.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { toOfficeWithSummary } from '../candidatures/mailed.component.ts';
import { openingWords } from '../candidatures/messages.ts';
import { ImportLink } from '../candidatures/navigation.component.tsx';
import { doorSaid } from '../candidatures/status.component.tsx';
import { type OfferedFigure, rivalFigures } from '../dossier/figures/queries.ts';
import { openCandidature } from './actions.ts';
import { type OfferedFigures, openingFields, openingRefusals } from './fields.component.ts';
import { checkedAim } from './form.rules.ts';

interface Opening {
  /** The visit under the role of the territory that applies. */
  readonly acting: Visit;
  readonly call: Call;
  readonly territory: string;
  readonly offered: OfferedFigures;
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
const openingForm = fieldForm({
  load: async (visit) => {
    const version = await hiddenField(visit, 'version');
    const slug = await hiddenField(visit, 'call');
    const { call } = found(
      await findCall(visit.ctx, slug, /^\d{1,6}$/.test(version) ? Number(version) : undefined),
    );
    return openingOf(forTerritory(visit, await hiddenField(visit, 'organisation')), call);
  },
  fields: ({ lang }, { call, offered }) => openingFields(call.content, offered, lang),
  form: ({ lang }, opening) => {
    const w = inLang(openingWords, lang);
    const { acting, call, territory } = opening;
    const { organisationSlug = '', organisationName } = acting.viewer.acting ?? {};
    const { summaryFirst } = call.content.parameters;
    return {
      path: '/candidatures/nouvelle',
      hidden: { organisation: organisationSlug, call: call.slug, version: String(call.version) },
      values: { carrier: organisationName, aim: { variant: null, territory } },
      button: summaryFirst ? w.fileSummary : w.openDraft,
    };
  },
  mails: toOfficeWithSummary,
  act: async ({ site }, { acting, call }, { values, once }) => {
    const { titleFr, titleEn, carrier, aim, aboutFr, aboutEn, summary } = values;
    const opening = {
      title: { fr: titleFr, en: titleEn ?? titleFr },
      carrier,
      ...checkedAim(aim, call.content),
      ...((aboutFr || aboutEn) && { about: { fr: aboutFr, en: aboutEn || aboutFr } }),
      summary,
    };
    const linkTo = (path: string): string => `${site.publicUrl}${path}`;
    const done = await openCandidature(acting.ctx, acting.viewer, { call, opening, once, linkTo });
    if (!done.ok) return refuse(...done.refusals.map(({ code }) => code));
    return ok(`/candidatures/${done.value.slug}/${summary === null ? 'dossier' : 'synthese'}`);
  },
  refusals: openingRefusals,
  faultFields: { TITLE_TAKEN: 'titleFr' },
  next: (path) => path,
  back: () => '/candidatures',
});

/** GET /candidatures/nouvelle?appel=french-tech-2014: the calls to choose from, then the form of the chosen one. */
export const showOpening: Screen = async (visit) => {
  const asked = visit.url.searchParams.get('appel');
  if (asked === null) return drawCalls(visit);
  const { call } = found(await findCall(visit.ctx, asked));
  return drawForm(visit, await openingOf(forTerritory(visit, visit.url.searchParams.get('pour')), call));
};

export const postOpening = openingForm.postOn(drawForm);

/** A person who leads several territories says which one applies. */
export function forTerritory(visit: Visit, slug: string | null): Visit {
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
        {isOpen && <ImportLink visit={visit} call={call.slug} />}
        {isOpen && <openingForm.Form visit={visit} thing={opening} />}
        <p>
          <a href={visit.href('/candidatures/nouvelle')}>{w.backToCalls}</a>
        </p>
      </>
    ),
  });
}
