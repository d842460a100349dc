import type { VNode } from 'preact';
import { MethodLink, privateFigureRefusals, privateFigureWords } from '#evidence/parts.tsx';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import type { FormRefusal, WordedRefusal } from '#kit/forms/faults.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { WaiverNote } from '../../candidatures/waiver.component.tsx';
import { listWaivers } from '../../candidatures/waivers.queries.ts';
import { Cited } from '../../core/citation.component.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import type { CallIndicator } from '../../model/call-content.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { reasonMax } from '../answers/rules.ts';
import { findFigureChoice, type SavedFigure } from '../draft.queries.ts';
import { acceptCount, chooseFigure } from './actions.ts';
import { type RegisterCount, registerCount } from './counts.queries.ts';
import { type CountKind, countKinds, proposedCount } from './counts.rules.ts';
import { figureEntry } from './entry.page.ts';
import { countText, FigureSource, figureText, saidFigure } from './figure.component.tsx';
import { countUnits, registerCountWords } from './messages.ts';
import { evidenceSlug, figuresForFile, type OfferedFigure, otherFigures } from './queries.ts';
import { ShortFigureEntry } from './short-entry.page.tsx';
import { figureUpdate } from './update.page.ts';

type Props = {
  readonly visit: Visit;
  /** The page of the figure. */
  readonly path: string;
  readonly count: RegisterCount;
  readonly unit: Said;
  /** The dossier has no answer yet, so taking the count is the page's main action. */
  readonly isProposed: boolean;
};

/** A number that the register can vouch for, with what it counts, where and when; the team takes it or leaves it. */
export function CountedInRegister({ visit, path, count, unit, isProposed }: Props) {
  const { lang, ctx } = visit;
  const w = inLang(registerCountWords, lang);
  const places = count.territories.map((one) => `${one.name} (${one.code})`).join(', ');
  return (
    <section class="panel" aria-labelledby="counted">
      <h2 id="counted">{w.title}</h2>
      <p>
        <strong>{countText(count, unit, lang)}</strong>.{' '}
        {w.countedOn(formatPartialDate(civilDay(ctx.now()), lang))}.
      </p>
      <p>{count.counted !== 'jobs' ? w[count.counted] : w.jobs(count.year, count.known, count.all)}</p>
      <p>
        {w.perimeter} {places || w.wholeRegister}. <a href={visit.href(count.path)}>{w.see}</a>
      </p>
      <MethodLink visit={visit} section={count.counted === 'research' ? 'origins' : 'territory'} />
      <acceptance.Form
        visit={visit}
        thing={{ path, kind: '', seen: String(count.value), isPresented: true }}
        button={{ label: w.accept, kind: isProposed ? undefined : 'secondary' }}
      />
    </section>
  );
}

/** The directory's other counts, which the team may find right for this indicator. */
function OtherCounts({
  visit,
  path,
  counts,
}: Pick<Props, 'visit' | 'path'> & { readonly counts: readonly RegisterCount[] }): VNode | null {
  if (counts.length === 0) return null;
  const { lang } = visit;
  const w = inLang(registerCountWords, lang);
  const said = (count: RegisterCount): string => countText(count, countUnits[count.counted], lang);
  return (
    <details>
      <summary>{w.others}</summary>
      <DataTable
        caption={w.title}
        rows={counts}
        columns={[
          { head: w.value, cell: said },
          {
            head: dossierWords.perimeter[lang],
            text: true,
            cell: (count) => count.territories.map((one) => one.name).join(', ') || w.wholeRegister,
          },
          {
            head: w.action,
            cell: (count) => (
              <acceptance.Form
                visit={visit}
                thing={{ path, kind: count.counted, seen: String(count.value), isPresented: true }}
                intro=""
                about={said(count)}
                button={{ label: w.useCount, kind: 'secondary' }}
              />
            ),
          },
        ]}
      />
    </details>
  );
}

const figureRefusals: Readonly<Record<string, Said>> = {
  COUNT_CHANGED: dossierWords.COUNT_CHANGED,
  DRAFT_CLOSED: dossierWords.DRAFT_CLOSED,
  FIGURE_NOT_OFFERED: dossierWords.FIGURE_NOT_OFFERED,
  FIGURE_REQUIRED: dossierWords.FIGURE_REQUIRED,
  REASON_REQUIRED: dossierWords.REASON_REQUIRED,
  REASON_TOO_LONG: dossierWords.REASON_TOO_LONG,
  SHARE_OUT_OF_RANGE: privateFigureRefusals.SHARE_OUT_OF_RANGE,
  VERSION_REQUIRED: dossierWords.VERSION_REQUIRED,
};

interface Shown {
  readonly candidature: Candidature;
  readonly indicator: CallIndicator;
}

interface Choices extends Shown {
  readonly path: string;
  readonly offered: readonly OfferedFigure[];
  /** The territory's figures for other indicators. */
  readonly others: readonly OfferedFigure[];
  readonly saved: SavedFigure | null;
}

const figurePath = ({ params }: Visit): string =>
  `/candidatures/${params['slug']}/dossier/chiffres/${params['key']}`;

async function load(visit: Visit): Promise<Choices> {
  const { ctx } = visit;
  const candidature = await ownDossier(visit);
  const indicator = found(candidature.call.content.indicators.find((one) => one.key === visit.params['key']));
  const offered = await figuresForFile(ctx, candidature, indicator);
  const others = (await otherFigures(ctx, candidature.organisationId, indicator)).filter(
    ({ id }) => !offered.some((one) => one.id === id),
  );
  const saved = await findFigureChoice(ctx, candidature.id, indicator.key);
  return { candidature, indicator, offered, others, saved, path: figurePath(visit) };
}

interface Chosen {
  /** A figure's id, or `none`. */
  readonly figure: string;
  readonly reason: string;
  readonly version: number;
}

function listedFigures({ url }: Visit, { offered, others }: Choices): readonly OfferedFigure[] {
  return url.searchParams.has('autres') ? [...offered, ...others] : offered;
}

/** One of the figures, or none with a reason. The action checks that a figure is offered. */
function choiceFields(visit: Visit, shown: Choices): FormField<Chosen> {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const figures = listedFigures(visit, shown).map((one) => ({
    value: one.id,
    label: figureText(saidFigure(one), lang) + (one.recordedAs ? ` (${one.recordedAs[lang]})` : ''),
    hint: (
      <>
        <FigureSource visit={visit} figure={saidFigure(one)} />{' '}
        {one.isPrivate && (
          <a href={visit.href(`${shown.path}?saisie=${one.id}`)}>
            {privateFigureWords.correctFigure[lang]}
            <span class="visually-hidden">, {figureText(saidFigure(one), lang)}</span>
          </a>
        )}
      </>
    ),
  }));
  return ask
    .group<Chosen>({
      figure: ask
        .one(w.figureChoose, [...figures, { value: 'none', label: w.figureNone }], (one) => one, {
          kind: 'radio',
        })
        .asText()
        .check((figure) => figure === '' && 'FIGURE_REQUIRED'),
      reason: ask
        .long(w.blankReason, { max: reasonMax })
        .codes({ TOO_LONG: 'REASON_TOO_LONG' })
        .ifBlank('')
        .shownWhen('figure', ['none']),
      version: ask.version().codes({ REQUIRED: 'VERSION_REQUIRED' }),
    })
    .check(
      ({ figure, reason }) =>
        figure === 'none' && reason === '' && { field: 'reason', code: 'REASON_REQUIRED' },
    );
}

const figureChoice = fieldForm({
  load,
  fields: choiceFields,
  form: (visit, choices) => {
    const { path, saved } = choices;
    const listed = listedFigures(visit, choices);
    const suggested = listed.length > 1 ? '' : (listed[0]?.id ?? '');
    const kept =
      saved === null ? (visit.url.searchParams.get('chiffre') ?? suggested) : (saved.figureId ?? 'none');
    return {
      path,
      hidden: { version: String(saved?.version ?? 0) },
      values: { figure: kept, reason: saved?.blankReason },
      button: dossierWords.save[visit.lang],
    };
  },
  act: (visit, choices, { values }) => choose(visit, choices, values),
  refusals: figureRefusals,
  back: (_, { candidature }) => `/candidatures/${candidature.slug}/dossier`,
});

async function choose(
  visit: Visit,
  { candidature, indicator, offered }: Choices,
  { figure, reason, version }: Chosen,
): Promise<Result<unknown, FormRefusal<string>>> {
  const w = inLang(dossierWords, visit.lang);
  const stale = (theirs: SavedFigure | null): WordedRefusal => ({
    code: 'FIGURE_STALE',
    sentence: `${w.FIGURE_STALE} ${w.figureTheirs} ${choiceText(visit, offered, theirs)}`,
  });
  const choice = figure === 'none' ? { blankReason: reason } : { figureId: figure };
  const input = { slug: candidature.slug, indicator: indicator.key, choice, version };
  const done = await chooseFigure(visit.ctx, visit.viewer, input);
  if (done.ok) return done;
  return refuse(
    ...done.refusals.map((one) =>
      one.code === 'STALE'
        ? stale(one.theirs)
        : { code: one.code, field: one.code === 'DRAFT_CLOSED' ? null : 'figure' },
    ),
  );
}

const acceptance = fieldForm({
  load: async (visit) => ({
    path: figurePath(visit),
    kind: await hiddenField(visit, 'kind'),
    seen: await hiddenField(visit, 'seen'),
    isPresented: (await hiddenField(visit, 'present')) !== '',
  }),
  form: ({ lang }, { path, kind, seen, isPresented }) => ({
    path: `${path}/registre`,
    hidden: { kind, seen, present: isPresented ? 'yes' : '' },
    intro: registerCountWords.presentMeans[lang],
    button: { label: registerCountWords.accept[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer, site, params: { slug = '', key = '' } }, { kind, seen, isPresented }, { once }) =>
    acceptCount(ctx, viewer, {
      slug,
      indicator: key,
      kind,
      seen,
      isPresented,
      once,
      publicUrl: site.publicUrl,
    }),
  refusals: figureRefusals,
  back: (_, { path }) => path,
});

/** GET /candidatures/:slug/dossier/chiffres/:key: the rival figures of one indicator, to choose from. */
export const showFigureChoice: Screen = async (visit) =>
  visit.url.searchParams.has('saisie') ? figureEntry.show(visit) : draw(visit, await load(visit));

/** POST of the same: keeps the choice or the blank with its reason. */
export const postFigureChoice: Screen = byField('act', {
  enter: figureEntry.post,
  update: figureUpdate.postOn(showFigureChoice),
  '': figureChoice.postOn(draw),
});

/** POST /candidatures/:slug/dossier/chiffres/:key/registre: adds the register's count to the known figures. */
export const postCount: Screen = acceptance.postOn(showFigureChoice);

interface ProposalsProps {
  readonly visit: Visit;
  readonly choices: Choices;
  readonly count: RegisterCount | null;
  readonly isFirst: boolean;
}

/** The directory's count, beside a box for another number. */
function Proposals({
  visit,
  choices: { path, indicator, candidature },
  count,
  isFirst,
}: ProposalsProps): VNode {
  return (
    <div class="figure-proposals">
      {count && (
        <CountedInRegister
          visit={visit}
          path={path}
          count={count}
          unit={indicator.unit}
          isProposed={isFirst}
        />
      )}
      <ShortFigureEntry
        visit={visit}
        path={path}
        indicator={indicator}
        carrier={candidature.carrier}
        isBesideCount={count !== null}
      />
    </div>
  );
}

async function readCounts(
  { ctx }: Visit,
  { id }: Candidature,
  proposed: CountKind | null,
): Promise<{ count: RegisterCount | null; otherCounts: RegisterCount[] }> {
  const all: (RegisterCount | null)[] = [];
  for (const kind of countKinds) all.push(await registerCount(ctx, id, kind));
  const counts = all.filter((one) => one !== null);
  return {
    count: counts.find((one) => one.counted === proposed) ?? null,
    otherCounts: counts.filter((one) => one.counted !== proposed),
  };
}

async function draw(visit: Visit, choices: Choices): Promise<Response> {
  const { candidature, indicator, path, offered, others, saved } = choices;
  const { ctx, lang } = visit;
  const w = inLang(dossierWords, lang);
  const showsOthers = visit.url.searchParams.has('autres');
  const proposed = proposedCount(evidenceSlug(indicator));
  const { count, otherCounts } = await readCounts(visit, candidature, proposed);
  const waiver = (await listWaivers(ctx, candidature.id)).find((one) => one.item === indicator.key);
  const gone = saved !== null && saved.figureId !== null && !offered.some((one) => one.id === saved.figureId);
  const proposesFirst = (saved === null || gone) && !showsOthers && (count !== null || offered.length === 0);
  const proposals = mayStillChange(candidature.state) && (
    <>
      <Proposals visit={visit} choices={choices} count={count} isFirst={proposesFirst} />
      <OtherCounts visit={visit} path={path} counts={otherCounts} />
    </>
  );
  return page(visit, {
    title: indicator.name[lang],
    ...dossierFrame(lang, candidature),
    heading: {
      kicker: `${indicator.criterion}. ${w.figureTitle}`,
      lead: indicator.definition[lang],
      details: (
        <>
          <Cited visit={visit} sources={indicator.sources} />
          {waiver && <WaiverNote visit={visit} waiver={waiver} />}
        </>
      ),
    },
    body: (
      <>
        {!gone && (
          <p>
            <strong>
              {saved ? `${w.figureInDossier} ${choiceText(visit, offered, saved)}` : w.figureUnchosen}
            </strong>
          </p>
        )}
        {proposesFirst && proposals}
        {offered.length > 0 && <p>{w.figureLead}</p>}
        {mayStillChange(candidature.state) && (
          <p class="row">
            <a class="button" data-kind="secondary" href={visit.href(`${path}?saisie=nouveau`)}>
              {w.figureNew}
            </a>
            {others.length > 0 && !showsOthers && (
              <a href={visit.href(`${path}?autres=oui`)}>{w.figureOthers}</a>
            )}
          </p>
        )}
        {gone && <Notice kind="warning" text={w.figureReplaced} />}
        {mayStillChange(candidature.state) ? (
          <figureChoice.Form
            visit={visit}
            thing={choices}
            button={{ label: w.save, kind: proposesFirst ? 'secondary' : undefined }}
          />
        ) : (
          <Notice kind="warning" text={w.closed} />
        )}
        {count === null && proposed && (
          <p class="muted">{registerCountWords[proposed === 'research' ? 'noResearch' : 'nothing'][lang]}</p>
        )}
        {!proposesFirst && proposals}
        <p>
          <a href={visit.href(`/candidatures/${candidature.slug}/dossier`)}>{w.backToTasks}</a>
        </p>
      </>
    ),
  });
}

function choiceText(visit: Visit, offered: readonly OfferedFigure[], choice: SavedFigure | null): string {
  const w = inLang(dossierWords, visit.lang);
  if (choice?.blankReason != null) return w.leftBlank(choice.blankReason);
  const figure = offered.find((one) => one.id === choice?.figureId);
  return figure ? figureText(saidFigure(figure), visit.lang) : w.emptyText;
}
