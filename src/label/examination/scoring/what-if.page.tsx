import { CorrectionLink } from '#evidence/parts.tsx';
import { scoreText } from '#jury/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber, typedNumber } from '#kit/base/numbers.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { ErrorSummary, TextField } from '#kit/forms/fields.tsx';
import { type FormState, untouched } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { scaleOf, type WhatIf, weightsOf } from '../../model/score-scale.rules.ts';
import { officeJury } from '../jury/access.page.ts';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';
import { titleOf } from './ranking.component.tsx';
import { whatIfWords } from './results.messages.ts';
import { type KeptWhatIf, keptWhatIfs, type ReadResults, readResults } from './results.queries.ts';
import { keepWhatIf } from './what-if.actions.ts';
import {
  rankedIf,
  readWhatIf,
  roomOf,
  type WhatIfRow,
  weightField,
  whatIfFields,
  whatIfValues,
} from './what-if.rules.ts';

type WhatIfFormProps = {
  readonly visit: Visit;
  readonly jury: ReviewedJurySession;
  readonly state: FormState;
  /** What is asked now: what the fields hold. Null when it could not be read. */
  readonly asked: WhatIf | null;
};

/** Weights, threshold, number of labels, budget: sent as an address, so that a hypothesis can be passed on. */
export function WhatIfForm({ visit, jury, state, asked }: WhatIfFormProps) {
  const { lang } = visit;
  const w = inLang(whatIfWords, lang);
  const values = asked === null ? {} : whatIfValues(asked);
  const shown = (name: string) => typedNumber(values[name] ?? '', lang);
  const field = { state, sentences: w, width: 'short', inputmode: 'decimal' } as const;
  const most = formatNumber(scaleOf(jury.content).max, lang);
  const limits = [
    [whatIfFields.threshold, w.threshold(most)],
    [whatIfFields.places, w.places],
    [whatIfFields.budget, w.budget],
    [whatIfFields.each, w.each],
  ] as const;
  return (
    <form class="form" method="get" action={visit.href(`/jury/${jury.slug}/hypotheses`)}>
      <ErrorSummary lang={lang} state={state} sentences={w} />
      <fieldset class="field">
        <legend>{w.weights}</legend>
        <p class="field-hint">{w.weightsHint}</p>
        <div class="columns">
          {jury.content.criteria.map((one) => (
            <TextField
              key={one.key}
              {...field}
              name={weightField(one.key)}
              label={`${one.key}. ${one.name[lang]}`}
              value={shown(weightField(one.key))}
            />
          ))}
        </div>
      </fieldset>
      <fieldset class="field">
        <legend>{w.limits}</legend>
        <p class="field-hint">{w.limitsHint}</p>
        <div class="columns">
          {limits.map(([name, label]) => (
            <TextField key={name} {...field} name={name} label={label} value={shown(name)} />
          ))}
        </div>
      </fieldset>
      <div class="form-actions">
        <button type="submit" class="button">
          {w.see}
        </button>
      </div>
    </form>
  );
}

/** Saves the settings on display under a name. They travel as hidden fields. */
const saving = declareForm<{ jury: ReviewedJurySession; asked: WhatIf }, string, { id: string }>({
  load: async (visit) => {
    const jury = await officeJury(visit);
    return { jury, asked: found(readAsked(visit, jury, (await visit.form()).values).asked) };
  },
  form: ({ lang }, { jury, asked }) => {
    const w = inLang(whatIfWords, lang);
    return {
      path: `/jury/${jury.slug}/hypotheses`,
      hidden: Object.fromEntries(
        Object.entries(whatIfValues(asked)).map(([name, value]) => [name, String(value ?? '')]),
      ),
      questions: [
        { kind: 'text', name: 'nom', label: w.name, hint: w.keepHint, maxlength: 200, width: 'medium' },
      ],
      button: { label: w.keep, kind: 'secondary' },
    };
  },
  act: ({ ctx, viewer }, { jury, asked }, { form, once }) =>
    keepWhatIf(ctx, viewer, jury, { name: form.text('nom'), asked, once }),
  refusals: { NAME_WANTED: whatIfWords.NAME_WANTED, NAME_TOO_LONG: whatIfWords.NAME_TOO_LONG },
  next: ({ id }, { path }) => `${path}?hypothese=${id}`,
  back: ({ path }) => path,
});

type WhatIfRankingProps = {
  readonly visit: Visit;
  readonly jury: ReviewedJurySession;
  readonly results: ReadResults;
  readonly asked: WhatIf;
};

const tones = { kept: 'success', below: 'blank', full: 'blank', tie: 'warning', unknown: 'todo' } as const;

/** The ranking as it would be, beside the real one. */
export function WhatIfRanking({ visit, jury, results, asked }: WhatIfRankingProps) {
  const { lang } = visit;
  const w = inLang(whatIfWords, lang);
  if (!results.calibration) return <p>{w.none}</p>;
  const rows = rankedIf(asked, {
    dossiers: results.dossiers.map((one) => one.id),
    criteria: results.weights,
    reviews: results.counted,
  });
  const room = roomOf(asked);
  const limited = rows.some((one) => one.outcome !== null);
  return (
    <>
      <p class="muted">
        {w.onPaper} {room !== null && w.room(formatNumber(room, lang))}
      </p>
      {!results.calibration.identifiable && <Notice kind="warning" text={w.apart} />}
      <DataTable
        caption={w.title}
        hideCaption
        rows={rows}
        columns={[
          { head: w.dossier, cell: (row) => titleOf(jury, row.id, visit) },
          { head: w.rankIf, num: true, cell: (row) => row.rankIf ?? '–' },
          { head: w.meanIf, num: true, cell: (row) => scoreText(row.meanIf, lang) },
          { head: w.rank, num: true, cell: (row) => row.rank ?? '–' },
          { head: w.mean, num: true, cell: (row) => scoreText(row.mean, lang) },
          limited && { head: w.outcome, cell: (row) => <Outcome visit={visit} outcome={row.outcome} /> },
        ]}
      />
    </>
  );
}

function Outcome({ visit, outcome }: { readonly visit: Visit; readonly outcome: WhatIfRow['outcome'] }) {
  if (outcome === null) return null;
  return (
    <span class="badge" data-tone={tones[outcome]}>
      {whatIfWords[outcome][visit.lang]}
    </span>
  );
}

interface Shown {
  readonly asked: WhatIf | null;
  /** What is wrong with the hypothesis. */
  readonly state: FormState;
  readonly status: number;
}

/**
 * GET /jury/:session/hypotheses?poids-C1=&seuil=&places=&budget=&cout=: the ranking as it would be. The address says the whole
 * hypothesis; `?hypothese=<id>` opens one that was kept.
 */
export const showWhatIf: Screen = async (visit) => {
  const jury = await officeJury(visit);
  const past = await keptWhatIfs(visit.ctx, jury.id);
  const id = visit.url.searchParams.get('hypothese');
  if (id !== null) {
    const { asked } = found(past.find((one) => one.id === id));
    return draw(visit, jury, past, { asked, state: untouched, status: 200 });
  }
  const values = Object.fromEntries(visit.url.searchParams);
  return draw(visit, jury, past, readAsked(visit, jury, values));
};

/** POST of the same: keeps what is asked, under a name. */
export const postWhatIf: Screen = async (visit) => {
  const jury = await officeJury(visit);
  const shown = readAsked(visit, jury, (await visit.form()).values);
  const again: Screen = async () => draw(visit, jury, await keptWhatIfs(visit.ctx, jury.id), shown);
  return shown.asked ? saving.postOn(again)(visit) : again(visit);
};

function readAsked(visit: Visit, jury: ReviewedJurySession, values: Readonly<Record<string, string>>): Shown {
  const read = readWhatIf(values, weightsOf(jury.content), scaleOf(jury.content), visit.lang);
  if (read.ok) return { asked: read.value, state: untouched, status: 200 };
  return { asked: null, state: { values, faults: read.refusals }, status: 422 };
}

async function draw(
  visit: Visit,
  jury: ReviewedJurySession,
  past: readonly KeptWhatIf[],
  { asked, state, status }: Shown,
): Promise<Response> {
  const { lang } = visit;
  const w = inLang(whatIfWords, lang);
  const results = await readResults(visit.ctx, jury);
  return page(visit, {
    title: w.title,
    status,
    crumbs: [
      { path: `/jury/${jury.slug}`, label: jury.title[lang] },
      { path: `/jury/${jury.slug}/resultats`, label: w.results },
    ],
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: jury.title[lang], lead: w.lead },
    body: (
      <>
        <section aria-labelledby="ask">
          <h2 id="ask">{w.ask}</h2>
          <WhatIfForm {...{ visit, jury, state, asked }} />
        </section>
        {asked && (
          <section aria-labelledby="ranking">
            <h2 id="ranking">{w.ranking}</h2>
            <WhatIfRanking {...{ visit, jury, results, asked }} />
            <saving.Form visit={visit} thing={{ jury, asked }} />
          </section>
        )}
        <section aria-labelledby="past">
          <h2 id="past">{w.past}</h2>
          {past.length === 0 ? <p>{w.pastNone}</p> : <Past visit={visit} jury={jury} past={past} />}
        </section>
      </>
    ),
  });
}

type PastProps = {
  readonly visit: Visit;
  readonly jury: ReviewedJurySession;
  readonly past: readonly KeptWhatIf[];
};

function Past({ visit, jury, past }: PastProps) {
  const w = inLang(whatIfWords, visit.lang);
  const now = visit.url.searchParams.get('hypothese');
  return (
    <ul class="stack" data-gap="small">
      {past.map(({ id, name, by, at }) => (
        <li key={id}>
          <a
            href={visit.href(`/jury/${jury.slug}/hypotheses?hypothese=${id}`)}
            aria-current={id === now ? 'true' : undefined}
          >
            {name}
          </a>
          , {w.keptBy(by ?? w.erased, formatInstant(at, visit.lang))}{' '}
          <CorrectionLink visit={visit} path={`/jury/${jury.slug}/hypotheses/${id}`} about={name} />
        </li>
      ))}
    </ul>
  );
}
