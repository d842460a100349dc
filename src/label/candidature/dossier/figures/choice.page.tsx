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
import { Card } from '#kit/ui/record/card.tsx';
import { Cited } from '../../../core/citation.component.tsx';
import { dossierNavWords, dossierWords } from '../../../core/dossier.messages.ts';
import type { CallIndicator } from '../../../model/call-content.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { WaiverNote } from '../../candidatures/waiver.component.tsx';
import { listWaivers } from '../../candidatures/waivers.queries.ts';
import { reasonMax } from '../answers/rules.ts';
import { requestsAbout } from '../awaited-requests.component.tsx';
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
function CountedInRegister({ visit, path, count, unit, isProposed }: Props): VNode {
  const { lang, ctx } = visit;
  const w = inLang(registerCountWords, lang);
  const places = count.territories.map((one) => `${one.name} (${one.code})`).join(', ');
  return (
    <>
      <p>
        <strong>{countText(count, unit, lang)}</strong>
        {count.counted === 'jobs' && ` ${w.coverage(count.known, count.all)}`}
      </p>
      <acceptance.Form
        visit={visit}
        thing={{ path, kind: '', seen: String(count.value), isPresented: true }}
        button={{ label: w.accept, kind: isProposed ? undefined : 'secondary' }}
      />
      <details>
        <summary>{w.how}</summary>
        <p>
          {w.countedOn(formatPartialDate(civilDay(ctx.now()), lang))}.{' '}
          {count.counted !== 'jobs' ? w[count.counted] : w.jobs(count.year, count.known, count.all)}
        </p>
        <p>
          {w.perimeter} {places || w.wholeRegister}. <a href={visit.href(count.path)}>{w.see}</a>
        </p>
        <MethodLink visit={visit} section={count.counted === 'research' ? 'origins' : 'territory'} />
      </details>
    </>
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
    <Card id="other-counts" title={w.others}>
      <DataTable
        caption={w.othersCaption}
        hideCaption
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
    </Card>
  );
}

const figureRefusals: Readonly<Record<string, Said>> = {
  COUNT_CHANGED: dossierWords.COUNT_CHANGED,
  DRAFT_CLOSED: dossierWords.DRAFT_CLOSED,
  FIGURE_NOT_OFFERED: dossierWords.FIGURE_NOT_OFFERED,
  FIGURE_REQUIRED: dossierWords.FIGURE_REQUIRED,
  REASON_REQUIRED: dossierWords.REASON_REQUIRED,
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
        {[one.perimeter[lang], one.source?.publisher, one.asOf && formatPartialDate(one.asOf, lang)]
          .filter(Boolean)
          .join(' · ')}{' '}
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
      reason: ask.long(w.blankReason, { max: reasonMax }).ifBlank('').shownWhen('figure', ['none']),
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

interface ChoicesProps {
  readonly visit: Visit;
  readonly choices: Choices;
}

function KnownFigures({ visit, choices, isFirst }: ChoicesProps & { readonly isFirst: boolean }): VNode {
  const w = inLang(dossierWords, visit.lang);
  const listed = listedFigures(visit, choices);
  return (
    <>
      <figureChoice.Form
        visit={visit}
        thing={choices}
        button={{ label: w.save, kind: isFirst ? undefined : 'secondary' }}
      />
      {listed.length > 0 && (
        <details>
          <summary>{w.figureSources}</summary>
          <ul>
            {listed.map((one) => (
              <li key={one.id}>
                {figureText(saidFigure(one), visit.lang)}.{' '}
                <FigureSource visit={visit} figure={saidFigure(one)} />
              </li>
            ))}
          </ul>
        </details>
      )}
      {listed.length < choices.offered.length + choices.others.length && (
        <p>
          <a href={visit.href(`${choices.path}?autres=oui`)}>{w.figureOthers}</a>
        </p>
      )}
    </>
  );
}

type WayId = 'counted' | 'typed' | 'known';

/** The list of known figures comes first once there is an answer. Before that, the directory's count does. */
function firstWay({ url }: Visit, { offered, saved }: Choices, hasCount: boolean): WayId {
  const isAnswered =
    saved !== null && (saved.figureId === null || offered.some(({ id }) => id === saved.figureId));
  if (isAnswered || url.searchParams.has('autres') || url.searchParams.has('chiffre')) return 'known';
  if (hasCount) return 'counted';
  return offered.length > 0 ? 'known' : 'typed';
}

async function ways(visit: Visit, choices: Choices): Promise<VNode> {
  const { candidature, indicator, path } = choices;
  const { lang } = visit;
  const w = inLang(registerCountWords, lang);
  const proposed = proposedCount(evidenceSlug(indicator));
  const { count, otherCounts } = await readCounts(visit, candidature, proposed);
  const first = firstWay(visit, choices, count !== null);
  const way = (id: WayId, title: string, content: VNode): VNode => (
    <Card key={id} id={id} title={title}>
      {content}
    </Card>
  );
  const { [first]: main, ...others }: Record<WayId, VNode | null> = {
    counted:
      count &&
      way(
        'counted',
        w.title,
        <CountedInRegister
          {...{ visit, path, count }}
          unit={indicator.unit}
          isProposed={first === 'counted'}
        />,
      ),
    typed: way(
      'typed',
      w.own,
      <ShortFigureEntry
        {...{ visit, path, indicator }}
        carrier={candidature.carrier}
        isMain={first === 'typed'}
      />,
    ),
    known: way(
      'known',
      dossierWords.figureKnown[lang](listedFigures(visit, choices).length),
      <KnownFigures visit={visit} choices={choices} isFirst={first === 'known'} />,
    ),
  };
  return (
    <>
      {main}
      {Object.values(others)}
      <OtherCounts visit={visit} path={path} counts={otherCounts} />
      {count === null && proposed && (
        <p class="muted">{w[proposed === 'research' ? 'noResearch' : 'nothing']}</p>
      )}
    </>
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
  const { candidature, indicator, offered, saved } = choices;
  const { ctx, lang } = visit;
  const w = inLang(dossierWords, lang);
  const waiver = (await listWaivers(ctx, candidature.id)).find((one) => one.item === indicator.key);
  const gone = saved !== null && saved.figureId !== null && !offered.some((one) => one.id === saved.figureId);
  return page(visit, {
    title: indicator.name[lang],
    crumbs: [
      ...dossierFrame(lang, candidature).crumbs,
      { path: `/candidatures/${candidature.slug}/dossier/chiffres`, label: dossierNavWords.figures[lang] },
    ],
    heading: {
      kicker: `${indicator.criterion}. ${w.figureTitle}`,
      lead: indicator.definition[lang],
      details: waiver && <WaiverNote visit={visit} waiver={waiver} />,
    },
    body: (
      <>
        {await requestsAbout(visit, candidature, [indicator.key])}
        {gone ? (
          <Notice kind="warning" text={w.figureReplaced} />
        ) : (
          <p>
            <strong>
              {saved ? `${w.figureInDossier} ${choiceText(visit, offered, saved)}` : w.figureUnchosen}
            </strong>
          </p>
        )}
        {mayStillChange(candidature.state) ? (
          await ways(visit, choices)
        ) : (
          <Notice kind="warning" text={w.closed} />
        )}
        {indicator.sources.length > 0 && (
          <details>
            <summary>{registerCountWords.definitionSource[lang]}</summary>
            <Cited visit={visit} sources={indicator.sources} />
          </details>
        )}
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
